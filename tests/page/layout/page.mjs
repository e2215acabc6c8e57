// Where the visitor is, and what they can do there. No time has to pass for a layout, so it skips from step to step.

/** Runs in the page, so it refers to nothing outside itself. */
export function pageOf(playground) {
  const root = playground.shadowRoot;
  const one = (selector) => root.querySelector(selector);
  const all = (selector) => [...root.querySelectorAll(selector)];
  const pressable = (selector) =>
    all(selector).filter((element) => element.checkVisibility({ visibilityProperty: true }) && element.ariaDisabled !== "true");

  /** Where the visitor is; nothing on a page without a frame. */
  const mode = () => one(".frame")?.dataset.mode;

  /** Whether reading alone leads no further. */
  const isOver = () => ["task", "failed", "off-course", "finished"].includes(mode());

  /** Waits until the page has drawn what was done, with the parts that it needs for that. */
  async function done() {
    await window.testClock.pass(1, 1);
    while (one(".coming")) await new Promise((resolve) => setTimeout(resolve));
  }

  let fittedTo;
  /** The picture and the logs follow their sizes in the next frame of the browser. */
  async function fitted() {
    // The picture may still be drawn for a size that it had between two steps.
    const views = () => all(".picture > svg").map((svg) => svg.getAttribute("viewBox"));
    const sizes = () =>
      String([all(".app, .picture, .cover-probe, .logs, .panel").map((box) => [box.clientWidth, box.clientHeight]), views()]);
    for (let frames = 0; fittedTo !== sizes(); frames += 1) {
      if (frames === 20) throw new Error("the layout does not come to rest");
      fittedTo = sizes();
      await window.testClock.draw();
    }
    for (const glide of root.getAnimations()) if (glide instanceof CSSTransition) glide.finish();
  }

  /** Clicks an element, or the first one that a selector finds, without scrolling to it. Returns whether there was one. */
  async function press(target) {
    const element = typeof target === "string" ? pressable(target)[0] : target;
    if (!element) return false;
    element.dispatchEvent(new MouseEvent("click", { bubbles: true, composed: true, cancelable: true }));
    await done();
    return true;
  }

  async function key(key) {
    one(".app").dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, composed: true }));
    await done();
  }

  /** How often each of a server's decisions was answered. Its first answer is usually the one with a detour. */
  const tries = new Map();

  /** Elsewhere the last answer is often wrong, and its reply needs the most room. */
  async function answer() {
    const field = one(".quiz .field:has([data-control=answer]) input");
    if (field) {
      field.value = "99";
      field.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true }));
      await done();
    }
    const answers = all(".quiz [data-control=answer]:not([aria-disabled=true])");
    const question = String(all(".sentence, .asked, .desk").map((words) => words.textContent));
    const tried = tries.get(question) ?? 0;
    tries.set(question, tried + 1);
    await press(answers.at(one(".desk") ? tried : -1 - tried) ?? "[data-control=show-answer]");
  }

  const sentence = () => one("#sentence")?.textContent;
  let isSolutionShown = false;
  let sentenceLeft;

  /** Lets the open task play its solution, up to the first step of that. */
  async function showSolution() {
    isSolutionShown = true;
    sentenceLeft = sentence();
    // In front of a class, the second press shows it.
    if (!(await press(one("[data-control=show-answer]")))) for (const _ of [1, 2]) await key("PageDown");
    await arrive();
  }

  /** Skips to the step that the lesson plays to. */
  async function arrive() {
    const isUnderWay = () => !isOver() && mode() !== "solved";
    // A step that needs no time is reached by itself, and a key would leave it.
    await window.testClock.pass(17, 17);
    // A solution goes on playing while its step is read, and a key would leave that step, too.
    const isAtNewStep = isSolutionShown && mode() === "reading" && sentence() !== sentenceLeft;
    if (playground.state.playing && isUnderWay() && !isAtNewStep) await key("PageDown");
    // A long jump takes several frames.
    for (let before; isUnderWay(); await window.testClock.pass(17, 17)) {
      const { now_us } = playground.state;
      if (before === now_us) break;
      before = now_us;
    }
    await done();
  }

  /** Goes to the next step. */
  async function step() {
    sentenceLeft = sentence();
    await (mode() === "asked" ? answer() : key("PageDown"));
    await arrive();
  }

  async function open(name) {
    tries.clear();
    isSolutionShown = false;
    // While it opens, the picture can have other sizes.
    fittedTo = undefined;
    await playground.open(name);
    await window.testClock.pass(50);
    await done();
  }

  return { playground, root, one, all, pressable, mode, isOver, fitted, press, key, arrive, showSolution, step, open };
}
