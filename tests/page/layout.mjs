// Runs in a page: goes through lessons step by step, and measures each screen. No time has to pass for a layout, so it
// skips from step to step.

/** Runs in the page, so it refers to nothing outside itself. `least` has the smallest letters, letters in the picture (`drawn`), targets, targets in the picture (`shape`) and cells of the logs, in pixels. With `scrolls`, the answers may have to be scrolled into sight. */
export function installRuler(least) {
  const playground = document.querySelector("raft-playground");
  const root = playground.shadowRoot;
  const all = (selector) => [...root.querySelectorAll(selector)];
  const range = document.createRange();

  /** Earlier sentences leave the card when it is full. */
  const isSeen = (element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest(".unseen, .earlier, style, title");
  const size = ({ left, top, right, bottom }) => [right - left, bottom - top];
  const common = (one, other) => ({
    left: Math.max(one.left, other.left),
    top: Math.max(one.top, other.top),
    right: Math.min(one.right, other.right),
    bottom: Math.min(one.bottom, other.bottom),
  });
  const nameOf = (element) => element.dataset.control ?? (element.getAttribute("class") || element.localName).split(" ")[0];

  /** The part of the window in which an element can be seen; with `scrolled`, after scrolling. */
  function frameOf(element, scrolled, known) {
    if (!element) return { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
    if (!known.has(element)) {
      const { overflow, contain, position } = getComputedStyle(element);
      let frame = frameOf(
        position === "absolute" ? (element.offsetParent ?? element.parentElement) : element.parentElement,
        scrolled,
        known,
      );
      if (scrolled && /auto|scroll/.test(overflow)) frame = { ...frame, top: -Infinity, bottom: Infinity };
      else if (overflow !== "visible" || /content|strict/.test(contain)) frame = common(frame, element.getBoundingClientRect());
      known.set(element, frame);
    }
    return known.get(element);
  }

  /** Each line of text: as high as its letters, without the space around them. */
  function lines() {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const found = [];
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const element = node.parentElement;
      if (!node.data.trim() || !element || !isSeen(element) || element.closest("select")) continue;
      const style = getComputedStyle(element);
      const letters = parseFloat(style.fontSize) * (element.getScreenCTM?.().a ?? 1);
      if (letters === 0 || style.clipPath !== "none") continue;
      range.selectNodeContents(node);
      for (const { left, top, right, bottom } of range.getClientRects()) {
        const middle = (top + bottom) / 2;
        const box = { left, right, top: middle - letters * 0.38, bottom: middle + letters * 0.38 };
        found.push({ element, letters, box, name: `“${node.data.trim().slice(0, 24)}” in ${nameOf(element)}` });
      }
    }
    return found;
  }

  /** What can be pressed, except words in a sentence. */
  function targets() {
    const found = all("button, select, input, summary, a, [role=button]:not(.word, .msg), td[data-index]");
    const isPressed = (target) => isSeen(target) && !target.closest(".rule") && getComputedStyle(target).pointerEvents !== "none";
    return found.filter(isPressed).map((target) => {
      // The whole entry of a list can be pressed.
      const element = target.closest(":is(.lessons, .others, .audience) li, .filters label") ?? target;
      const box = (element.querySelector(".halo, .hit") ?? element).getBoundingClientRect();
      return { element, box, name: nameOf(target) };
    });
  }

  /** The points at which visitors would press a target. A link crosses others, so any place along it will do. */
  function pointsOf({ element, box }, frame) {
    const wire = element.querySelector(".wire");
    if (wire) {
      const along = [0.5, 0.4, 0.6, 0.3, 0.7].map((part) =>
        wire.getPointAtLength(part * wire.getTotalLength()).matrixTransform(wire.getScreenCTM()),
      );
      return along.flatMap(({ x, y }) => [0, -8, 8].map((aside) => ({ x: x + aside, y })));
    }
    const seen = common(box, frame);
    return size(seen).every((length) => 4 < length) ? [{ x: (seen.left + seen.right) / 2, y: (seen.top + seen.bottom) / 2 }] : [];
  }

  /** The blocks of words. Those in one column have one left edge. */
  const BLOCKS = ".guide :is(.lesson-top, .sentence, .asked, .said-reply, .known, .state, .hint, .quiz, .flawed)";

  /** A link is long, and the tool *Cut* does the same with two servers. */
  const minTarget = (element) =>
    (element.matches("td") ? least.cell : element.matches(".link") ? 24 : element.closest("svg") ? least.shape : null) ?? least.target;

  /** What a reader must see without scrolling: the current sentence or the instruction, and an open question with its answers. */
  const TO_READ = `.guide:not(.answered, :has(.known)) .sentence, .asks .asked${least.scrolls ? "" : ", .asks .quiz"}`;

  /** What is wrong with the screen. */
  function measure() {
    const faults = new Set();
    const [now, reachable] = [false, true].map((scrolled) =>
      (
        (known) => (element) =>
          frameOf(element, scrolled, known)
      )(new Map()),
    );
    const texts = lines();
    for (const { element, letters, box, name } of texts) {
      if (letters < (element.closest("svg") ? (least.drawn ?? least.letters) : least.letters) - 0.05) faults.add(`small letters: ${name}`);
      const [[width, height], [wholeWidth, wholeHeight]] = [size(common(box, reachable(element))), size(box)];
      const isShortened = getComputedStyle(element.closest("td") ?? element).textOverflow === "ellipsis";
      if (!isShortened && (width < wholeWidth - 1.5 || height < wholeHeight - 1.5)) faults.add(`cut off: ${name}`);
    }
    for (const { element, box, name } of texts.filter(({ element }) => element.closest(TO_READ))) {
      const isHit = (y) => element.closest(TO_READ).contains(root.elementFromPoint((box.left + box.right) / 2, y));
      if (!isHit(box.top + 1) || !isHit(box.bottom - 1)) faults.add(`can't be read: ${name}`);
    }
    const bodies = all(".server .body").map((element) => ({ element, box: element.getBoundingClientRect() }));
    for (const message of all(".msg .box").map((element) => element.getBoundingClientRect())) {
      const isOn = ({ box: { left, top, width } }) => {
        const [x, y] = [left + width / 2, top + width / 2];
        return (
          Math.hypot(Math.max(message.left - x, x - message.right, 0), Math.max(message.top - y, y - message.bottom, 0)) < width / 2 - 1
        );
      };
      if (bodies.some(isOn)) faults.add("a message lies on a server");
    }
    const seen = texts.map((text) => ({ ...text, box: common(text.box, now(text.element)) }));
    const touch = (one, other) => size(common(one.box, other.box)).every((length) => 1.5 < length);
    // A menu is in front of the cluster.
    const isInMenu = ({ element }) => Boolean(element.closest(".popup"));
    seen.forEach((one, place) => {
      const others = seen.slice(place + 1).filter((other) => one.element !== other.element && isInMenu(one) === isInMenu(other));
      for (const other of others) if (touch(one, other)) faults.add(`text on text: ${one.name}, ${other.name}`);
      if (!one.element.closest("svg, .popup") && bodies.some((body) => touch(one, { box: common(body.box, now(body.element)) })))
        faults.add(`text on a server: ${one.name}`);
    });

    const pressed = targets();
    for (const target of pressed) {
      const { element, box, name } = target;
      const wire = element.querySelector(".wire");
      const { strokeWidth, vectorEffect } = wire ? getComputedStyle(wire) : {};
      const smallest = wire ? parseFloat(strokeWidth) * (vectorEffect === "none" ? wire.getScreenCTM().a : 1) : Math.min(...size(box));
      if (smallest < minTarget(element) - 0.1) faults.add(`small target: ${name}`);
      const frame = now(element);
      const isInSight = ({ x, y }) => frame.left < x && x < frame.right && frame.top < y && y < frame.bottom;
      const isAside = (hit) => hit.closest(".msg, .shield") || (hit.closest(".popup") && element.closest("svg"));
      const isOnTop = ({ x, y }) => element.contains(root.elementsFromPoint(x, y).find((hit) => !isAside(hit)));
      const points = pointsOf(target, frame);
      // In a flat ring, links lie on each other. The tool *Cut* takes two servers instead.
      const isFlat = wire && root.querySelector(".picture").clientHeight < 280;
      if (!isFlat && points.length && points.every(isInSight) && !points.some(isOnTop)) faults.add(`covered target: ${name}`);
    }

    const blocks = all(BLOCKS).filter((block) => isSeen(block) && block.textContent);
    const edges = blocks.map((block) => {
      range.selectNodeContents(block);
      // In a wide window, the guide is no box, and its parts stand around the stage. As a caption, it has two columns.
      const isSpread = /contents|grid/.test(getComputedStyle(block.closest(".guide")).display);
      const column = block.closest(isSpread ? ".lesson-top, .caption, .turn, .after" : ".guide");
      return { left: (block.matches(".quiz, .flawed") ? block : range).getBoundingClientRect().left, name: nameOf(block), column };
    });
    for (const { left, name, column } of edges) {
      const first = edges.find((other) => other.column === column);
      if (1.5 < Math.abs(left - first.left)) faults.add(`left edge: ${name}, ${first.name}`);
    }

    const menu = root.querySelector(".popup")?.getBoundingClientRect();
    for (const element of all(".server .body, .logs tbody th, .logs td.cell, .forward > *")) {
      const box = element.getBoundingClientRect();
      const [[width, height], [wholeWidth, wholeHeight]] = [size(common(box, now(element))), size(box)];
      if (width < wholeWidth - 2 || height < wholeHeight - 2) faults.add(`out of sight: ${nameOf(element)}`);
      if (menu && !element.closest("svg") && touch({ box }, { box: menu })) faults.add(`under the menu: ${nameOf(element)}`);
    }
    // What the step names is marked in the cluster and in the logs. The end of a task says how things stand instead.
    const said =
      root.querySelector(".lesson-top") && !isOver() && !root.querySelector(".answered") ? root.querySelector(".sentence").textContent : "";
    for (const [, number] of said.matchAll(/\bS(\d)\b/g)) {
      if (all(`:is([data-server="${number}"], [data-log="${number}"]):not(.named)`).length) faults.add(`not marked: S${number}`);
    }
    for (const [, index] of said.matchAll(/(?:\bentry|条目)\s(\d+)/gi)) {
      const isThere = root.querySelector(`.logs td:not(.snapshot)[data-index="${index}"]`);
      if (isThere && !root.querySelector(`td.named:is(.snapshot, [data-index="${index}"])`)) faults.add(`not marked: entry ${index}`);
    }

    return faults;
  }

  /** Waits until the page has drawn what was done. */
  const done = () => window.testClock.pass(1, 1);
  /** The picture follows its size in the next frame of the browser. */
  let measured;
  const fitted = async () => {
    while (measured !== place(".picture > svg")) {
      measured = place(".picture > svg");
      await window.testClock.draw();
    }
  };
  const press = async (selector) => {
    all(selector)
      .find(isSeen)
      ?.dispatchEvent(new MouseEvent("click", { bubbles: true, composed: true }));
    await done();
  };
  const key = async (key) => {
    root.querySelector(".app").dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true, composed: true }));
    await done();
  };
  // A detour ends with a verdict, and its button leads back to the question.
  const isOver = () => Boolean(root.querySelector(".known:not(.verdict-of-detour), .turn .state, .moves"));
  /** How often a server's question was answered. Its first answer is usually the one that plays on. */
  const tries = new Map();

  /** Goes to the next step. The last answer is often wrong, and its reply needs the most room. */
  async function step() {
    const field = root.querySelector(".quiz .field:has([data-control=answer]) input");
    if (field) {
      field.value = "99";
      field.dispatchEvent(new InputEvent("input", { bubbles: true, composed: true }));
      await done();
    }
    if (root.querySelector(".desk")) {
      const asked = root.querySelector(".sentence").textContent;
      tries.set(asked, 1 + (tries.get(asked) ?? 0));
      await press(`.quiz > :nth-child(${tries.get(asked)})`);
    } else if (root.querySelector(".quiz"))
      await press(field ? ".quiz [data-control=answer]" : ".quiz > [data-control=answer]:not(:has(~ [data-control=answer]))");
    else await key("PageDown");
    if (playground.state.playing && !isOver()) await key("PageDown");
    // A long jump takes several frames.
    for (let before; !isOver() && before !== playground.state.now_us; ) {
      before = playground.state.now_us;
      await window.testClock.pass(17);
    }
    while (root.querySelector(".coming")) await new Promise((resolve) => setTimeout(resolve));
  }

  async function open(name) {
    tries.clear();
    await playground.open(name);
    await window.testClock.pass(50);
  }

  const place = (selector) => JSON.stringify(root.querySelector(selector).getBoundingClientRect());

  /** The faults of each step of a lesson, with the menu of a server and without; and the number of screens. */
  async function read(name, presents) {
    const found = [];
    let [before, screens] = [null, 0];
    await open(name);
    for (let number = 1; ; number += 1) {
      await fitted();
      const [faults, places] = [measure(), { main: place(".forward"), cluster: place(".picture > svg") }];
      // A question has its answers instead of a main button.
      if (root.querySelector(".quiz")) places.main = before?.main;
      if (before?.main && before.main !== places.main) faults.add("the main button moves");
      if (presents && before && before.cluster !== places.cluster) faults.add("the cluster moves");
      before = places;
      found.push(...[...faults].map((fault) => `${name} ${number}: ${fault}`));
      screens += 1;
      // At a question, a click on a server may answer it.
      if (!presents && (number === 1 || isOver()) && !root.querySelector(".quiz")) {
        await press(root.querySelector(".server.leader") ? ".server.leader" : ".server");
        await fitted();
        found.push(...[...measure()].map((fault) => `${name} ${number} with a menu: ${fault}`));
        screens += 1;
        await key("Escape");
      }
      if (isOver()) return { found, screens };
      if (number === 60) throw new Error(`${name} doesn't end`);
      await step();
    }
  }

  window.ruler = { read, open, step, isOver, faults: () => [...measure()] };
}
