// Runs in a page before it loads, to let an hour pass in seconds and to measure response times.

/** Runs in the page, so it refers to nothing outside itself. */
export function harness() {
  const FRAME_MS = 100;
  const real = window.requestAnimationFrame.bind(window);
  const cancelReal = window.cancelAnimationFrame.bind(window);
  const waiting = new Map();
  let asked = 0;
  let now = 0;
  let isOurs = true;

  window.requestAnimationFrame = (frame) => {
    if (!isOurs) return real(frame);
    // Negative, because the browser's own numbers are positive.
    asked -= 1;
    waiting.set(asked, frame);
    return asked;
  };
  window.cancelAnimationFrame = (id) => waiting.delete(id) || cancelReal(id);

  const element = () => document.querySelector("raft-playground");
  const now_shown = () => element().shadowRoot.querySelector('[data-show="now"]')?.textContent;

  /** Resolves when everything that is due now is done. Unlike a timer, it is not rounded up. */
  const tick = () =>
    new Promise((resolve) => {
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = () => {
        port1.close();
        resolve();
      };
      port2.postMessage(null);
    });

  const frame = async () => {
    now += FRAME_MS;
    const due = [...waiting.values()];
    waiting.clear();
    for (const one of due) one(now);
    await tick();
  };

  window.harness = {
    /** Runs frames until this virtual time is reached. */
    async runUntil(us) {
      while (element().state.now_us < us) {
        // Now and then the program pauses before it requests the next frame.
        for (let breaths = 0; waiting.size === 0; breaths += 1) {
          if (breaths === 3_000) throw new Error("no frames are requested, so no time passes");
          await new Promise((resolve) => setTimeout(resolve, 10));
        }
        // Reading the state costs more than a frame.
        for (let frames = 0; frames < 30 && waiting.size; frames += 1) await frame();
      }
    },

    /** From now on, the browser runs the frames. */
    goOn() {
      isOurs = false;
      for (const one of waiting.values()) real(one);
      waiting.clear();
    },

    /** For each pointer move, the milliseconds until a frame with a different time was painted. */
    answers: [],

    watchPointer(selector) {
      // An element that moves as a whole has its position in its style.
      const shown = () => (selector ? element().shadowRoot.querySelector(selector).getAttribute("style") : now_shown());
      let moved = null;
      let before = shown();
      addEventListener("pointermove", () => (moved ??= performance.now()), { capture: true });
      const painted = new MessageChannel();
      painted.port1.onmessage = () => {
        if (moved === null || shown() === before) return;
        this.answers.push(performance.now() - moved);
        [moved, before] = [null, shown()];
      };
      const look = () => {
        painted.port2.postMessage(null);
        real(look);
      };
      real(look);
    },
  };
}
