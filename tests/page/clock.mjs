// The clock of the pages under test. Time passes only while a test waits for something to happen: frame by frame,
// without waiting for the screen. So a cluster does the same on every machine, however busy it is.

/** Runs in the page before its own scripts and after timers.mjs, so it refers to nothing outside itself. */
export function installClock() {
  // An iframe keeps the browser's time: a test waits in the page, and could not let the iframe's time pass.
  if (window !== window.parent) return;
  const FRAME_MS = 1000 / 60;
  /** While time stands still, a frame only shows what the test has done. */
  const STILL_MS = 40;
  /** A condition is checked this often even if the browser makes no frames. */
  const POLL_MS = 100;
  /** The time limit for one frame. The page learns its sizes only in a frame, and a busy browser makes few of them. */
  const PAINT_LIMIT_MS = 5_000;
  const realFrame = window.requestAnimationFrame.bind(window);
  const callbacks = new Map();
  let lastId = 0;
  let now = 0;
  let isPassing = false;

  const drawFrame = () => {
    const due = [...callbacks.values()];
    callbacks.clear();
    for (const callback of due) {
      try {
        callback(now);
      } catch (error) {
        reportError(error);
      }
    }
  };
  let isDue = false;
  const drawLater = () => {
    if (isDue) return;
    isDue = true;
    setTimeout(() => {
      isDue = false;
      if (!isPassing) drawFrame();
      move();
    }, STILL_MS);
  };
  window.requestAnimationFrame = (callback) => {
    lastId += 1;
    callbacks.set(lastId, callback);
    if (!isPassing) drawLater();
    return lastId;
  };
  window.cancelAnimationFrame = (id) => callbacks.delete(id);

  // The program rests until something happens: the only timers with a length and an argument (src/platform/frames.rs).
  const rests = new Map();
  let lastRest = 0;
  const [realTimeout, realClear] = [window.setTimeout.bind(window), window.clearTimeout.bind(window)];
  window.setTimeout = (call, ms = 0, ...rest) => {
    if (!ms || rest.length === 0) return realTimeout(call, ms, ...rest);
    // Real timers have positive numbers.
    lastRest -= 1;
    rests.set(lastRest, { call, end: now + ms });
    return lastRest;
  };
  window.clearTimeout = (id) => rests.delete(id) || realClear(id);
  const wake = () => {
    for (const [id, { call, end }] of rests) {
      if (end <= now && rests.delete(id)) call();
    }
  };

  // What the browser moves by itself follows this clock, too.
  Object.defineProperty(AnimationTimeline.prototype, "currentTime", { get: () => now });
  const moving = new Set();
  const move = () => {
    for (const animation of moving) {
      if (animation.effect.target.isConnected) animation.currentTime = now - animation.start;
      else moving.delete(animation);
    }
  };
  const animate = Element.prototype.animate;
  Element.prototype.animate = function (...how) {
    const animation = animate.apply(this, how);
    animation.pause();
    moving.add(animation);
    Object.defineProperty(animation, "startTime", { set: (start) => (animation.start = start) });
    const cancel = animation.cancel.bind(animation);
    animation.cancel = () => {
      moving.delete(animation);
      cancel();
    };
    return animation;
  };

  /** Resolves when everything that a frame set off is done. Unlike a timer, it is not rounded up. */
  const nextTask = () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        resolve();
      };
      port2.postMessage(null);
    });
  /** The next frame of the browser. It makes none for a window that it takes for hidden. */
  const nextFrame = (limitMs) =>
    new Promise((resolve) => {
      realFrame(resolve);
      // timers.mjs leaves a timer with an argument to the browser.
      realTimeout(resolve, limitMs, null);
    });
  const passFrame = async (ms) => {
    now += ms;
    window.testTimers.pass(ms);
    wake();
    if (callbacks.size === 0) return nextTask();
    isPassing = true;
    drawFrame();
    await nextTask();
    isPassing = false;
  };
  const passUntil = async (isOver, ms) => {
    try {
      while (!(await isOver())) await passFrame(ms);
    } finally {
      move();
      if (callbacks.size) drawLater();
    }
  };

  window.testClock = {
    /** Whether the page has asked for a frame, now or after a rest. */
    wantsFrames: () => 0 < callbacks.size + rests.size,
    /** Lets time pass until a condition holds. Gives up, with `false`, after `limitMs` of real time. */
    async until(condition, { limitMs, frameMs = FRAME_MS, framesPerLook = 1 }) {
      const end = performance.now() + limitMs;
      let [frames, holds] = [0, false];
      const look = async () => {
        holds = Boolean(await condition());
        // No frames are requested, so the page waits for something else: a file or the browser.
        if (!holds && callbacks.size + rests.size === 0) await nextFrame(POLL_MS);
        return holds || end < performance.now();
      };
      await passUntil(() => frames++ % framesPerLook === 0 && look(), frameMs);
      return holds;
    },
    /** Lets this many milliseconds pass. */
    pass(ms, frameMs = FRAME_MS) {
      const end = now + ms;
      return passUntil(() => end <= now, frameMs);
    },
    /** Shows what was done, without letting time pass; resolves when the browser has painted it. */
    async draw() {
      drawFrame();
      move();
      for (let frame = 0; frame < 2; frame += 1) await nextFrame(PAINT_LIMIT_MS);
    },
  };
}
