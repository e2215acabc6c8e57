// The timers of the pages under test. A pause or a deadline of the product, such as the run after typing or the watchdog of the
// sandbox, ends only when the test lets that much time pass. So none ends early on a busy machine, and no test waits for one.

/** Runs in each frame before its own scripts, so it refers to nothing outside itself. */
export function installTimers() {
  /** A shorter timer only defers work, and stays the browser's. */
  const MAX_REAL_MS = 100;
  const timers = new Map();
  let now = 0;
  // The browser counts up from 1, and clock.mjs down from -1.
  let lastId = 1e9;

  for (const kind of ["Timeout", "Interval"]) {
    const [set, clear] = [window[`set${kind}`].bind(window), window[`clear${kind}`].bind(window)];
    window[`set${kind}`] = (call, ms = 0, ...rest) => {
      // A timer with an argument stands in for frames, which clock.mjs controls.
      if (ms <= MAX_REAL_MS || rest.length) return set(call, ms, ...rest);
      timers.set(++lastId, { call, end: now + ms, period: kind === "Interval" && ms });
      return lastId;
    };
    window[`clear${kind}`] = (id) => timers.delete(id) || clear(id);
  }

  window.testTimers = {
    /** How many timers are running. */
    count: () => timers.size,
    /** As if the page had stood still for this long: an interval ends once, however many of its periods have passed. */
    holdUp(ms) {
      now += ms;
      for (const timer of timers.values()) timer.end = Math.max(timer.end, now);
      this.pass(0);
    },
    /** Calls the timers that end within this many milliseconds, in order. */
    pass(ms) {
      const end = now + ms;
      for (;;) {
        const [[id, timer] = []] = [...timers].sort(([, one], [, other]) => one.end - other.end);
        if (!timer || end < timer.end) break;
        now = timer.end;
        if (timer.period) timer.end += timer.period;
        else timers.delete(id);
        try {
          timer.call();
        } catch (error) {
          reportError(error);
        }
      }
      now = end;
    },
  };
}
