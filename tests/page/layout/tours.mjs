// The ways through the page. Each tour stops at every screen on its way, and yields its `label` and its `faults`.

/** Runs in the page, so it refers to nothing outside itself. */
export function toursOf({ playground, one, pressable, mode, isOver, fitted, press, key, arrive, showSolution, step, open }, { measure }) {
  const MAX_STEPS = 60;
  /** In long frames, which cost less. */
  const wait = (ms) => window.testClock.pass(ms, 100);

  /** The places of the last screen. */
  let before;
  /** The places of screens before they were presented, by label. */
  const onPage = new Map();

  async function look(label, how = {}) {
    await fitted();
    const { faults, places } = measure({ before, onPage: onPage.get(label), ...how });
    // What a card has moved returns when it closes, which is no second fault.
    if (!how.subject) before = places;
    return { label: mode() ? `${label} (${mode()})` : label, faults };
  }

  /** The cards of a server, an entry and a message. */
  async function* cards(label) {
    const target = (selector) => pressable(selector).findLast((element) => getComputedStyle(element).pointerEvents !== "none");
    const kinds = [
      ["a server's card", () => target(".server.leader") ?? target(".server"), ({ dataset }) => `[data-server="${dataset.server}"] .body`],
      [
        "an entry's card",
        () => target(".logs td.cell:not(.folded)"),
        (cell) => `[data-log="${cell.parentElement.dataset.log}"] [data-index="${cell.dataset.index}"]`,
      ],
      ["a message's card", () => target(".msg[role=button]"), () => ".msg.selected .box"],
    ];
    for (const [name, find, subjectOf] of kinds) {
      const element = find();
      if (!element) continue;
      const subject = subjectOf(element);
      await press(element);
      if (one(".action-menu")) {
        yield look(`${label} with the menu before ${name}`, { subject });
        if (await press(one(".to-card"))) await waitFor(".card");
        else await key("Escape");
      }
      if (!one(".popup, .card, .entry-card")) continue;
      yield look(`${label} with ${name}`, { subject });
      if (!(await press(one("[data-control=close-entry]")))) await key("Escape");
      // The browser may report this size, even if the next screen has the same one as the card.
      await fitted();
    }
  }

  /** The decisions of an election. */
  async function* decisions() {
    await press(".actions [data-control=time-out]");
    for (let number = 1; number <= 8; number += 1) {
      await key(".");
      // With Details, the headline tells the decision, and there is no card.
      await waitFor(one(".drawer") ? ".with-decision" : ".deliberation");
      yield look(`decision ${number}`, one(".drawer") ? {} : { subject: ".server.selected .body" });
    }
    await press("[data-control=play]");
    await wait(4_000);
  }

  /** The hints of a task; if `isThorough`, also its buttons from first to last, which seldom solves it. Then its solution begins. */
  async function* task(label, isThorough) {
    for (let hint = 1; hint < MAX_STEPS && (await press("[data-control=task-hint]")); hint += 1) yield look(`${label} hint ${hint}`);
    for (let move = 0; isThorough && mode() === "task" && (await press(pressable(".offer")[move])); move += 1) {
      await wait(1_500);
      yield look(`${label} move ${move + 1}`);
    }
    if (["solved", "finished"].includes(mode())) return;
    if (isThorough) await press("[data-control=start-over]");
    await showSolution();
  }

  /** The beginning of a replay, which has no step of its own. */
  async function* replay(label) {
    await key("PageDown");
    yield look(`${label} replay`);
    await arrive();
  }

  async function* lesson(name, isThorough) {
    await open(name);
    yield* steps(name, isThorough);
  }

  /** Each step of the open lesson, with wrong answers, hints, the solution and its replay; if `isThorough`, also with cards and wrong moves. */
  async function* steps(name, isThorough) {
    before = undefined;
    let hasTried = false;
    let sentence;
    let readAt;
    for (let number = 1; number < MAX_STEPS; number += 1) {
      const label = `${name} ${number}`;
      const isNewTask = mode() === "task" && !hasTried;
      // A reader who decides as a server gets a new situation with its question.
      const isNewSituation = one(".desk") && playground.state.now_us !== readAt;
      yield look(label, { premise: mode() === "asked" && !isNewSituation && sentence });
      sentence = mode() === "reading" && one(".sentence")?.textContent;
      readAt = playground.state.now_us;
      // At a question, a click on a server may answer it.
      if (isThorough && mode() !== "asked" && (number === 1 || isNewTask || mode() === "finished")) yield* cards(label);
      if (mode() === "finished") return;
      hasTried ||= isNewTask;
      if (isNewTask) yield* task(label, isThorough);
      else if (mode() === "solved") yield* replay(label);
      else await step();
    }
    yield { label: name, faults: [`no end: still ${mode()} after ${MAX_STEPS} steps`] };
  }

  async function remember(label) {
    await fitted();
    onPage.set(label, measure().places);
  }

  /** Notes the sizes of a lesson up to its first question, to compare them when it is presented. */
  async function rehearse(name) {
    await open(name);
    for (let number = 1; number < MAX_STEPS; number += 1) {
      await remember(`${name} ${number}`);
      if (isOver() || mode() === "asked") return;
      await step();
    }
  }

  /** Each tool of Details. */
  async function* details(label) {
    await press(one("[data-control=all-tools]"));
    // A menu has the tools that have no tab, and on a phone the logs, which are checked elsewhere.
    const tools = () => one(".tabs")?.querySelectorAll("[data-opens]:not([data-opens=open-logs])") ?? [];
    if (!tools().length) yield { label, faults: ["hidden: the tabs of Details"] };
    before = undefined;
    let wasFolded = false;
    for (let index = 0; index < tools().length; index += 1) {
      await press(one(".tabs summary"));
      await press(tools()[index]);
      // A diagram learns its size from the browser, and is drawn in the frame after that.
      for (const _ of [1, 2]) await window.testClock.draw();
      // The largest tools fold the logs.
      if (one(".with-folded-logs") || wasFolded) before?.rows.clear();
      wasFolded = Boolean(one(".with-folded-logs"));
      yield look(`${label} with the tool ${tools()[index].dataset.opens}`);
    }
    await press(one("[data-control=all-tools]"));
  }

  async function waitFor(selector) {
    for (let frames = 0; !one(selector); frames += 1) {
      if (frames === 1_000) throw new Error(`${selector} never appears`);
      await wait(100);
    }
  }

  /** The first entry, the cards, a split and a crash. */
  async function* freePlay(isThorough) {
    before = undefined;
    yield look("free play");
    await waitFor(".server.leader");
    for (const action of ["send", "part", "send", "heal-all", "crash"]) {
      if (!(await press(`.actions [data-control=${action}]`))) continue;
      const label = `free play${one(".island") ? ", split," : ""} after ${action}`;
      await wait(2_000);
      yield look(label);
      if (isThorough && action === "send") yield* cards(label);
    }
    if (isThorough) yield* decisions();
    if (await toggleTries()) yield* brokenRaft();
  }

  async function toggleTries() {
    if (!one(".frame:not(.present) > .more-menu")) return false;
    await press(one(".more-menu summary"));
    return press(one("[data-control=things-to-try]"));
  }

  /** From the open list of things to try: a rule is off, and the run pauses at the harm. */
  async function* brokenRaft() {
    await press(one("[data-try=lost-write] input"));
    await toggleTries();
    await waitFor(".server.leader");
    await press(one(".plate.restart"));
    yield look("free play without a rule");
    for (const action of ["part", "send"]) await press(`.actions [data-control=${action}]`);
    await waitFor(".at-harm");
    yield look("free play at the harm");
  }

  /** The start page, and the election after a crash. */
  async function* welcome() {
    before = undefined;
    await waitFor(".server.leader");
    // After a crash at this moment, two servers stand at once.
    await wait(800);
    yield look("start page");
    await press(one(".invites") ?? ".server.leader");
    await waitFor(".server.candidate");
    for (let moment = 1; moment <= 3; moment += 1) {
      yield look(`start page, election ${moment}`);
      await wait(500);
    }
  }

  /** A page that has only one screen. */
  async function* still(label, required) {
    before = undefined;
    yield look(label, { required });
  }

  /** The screen of the last stop, after something around the playground has changed. */
  async function* again(label) {
    yield look(label);
  }

  return { lesson, steps, details, freePlay, welcome, still, again, rehearse, remember };
}
