// What a screen must be like. A fault reads "kind: what, by N px".

/** Runs in the page, so it refers to nothing outside itself. */
export function rulesOf({ playground, root, one, all, mode }, sightOf, numberFaults, screen) {
  const CARDS = ".popup, .card, .entry-card, .action-menu";
  /** Whichever of these is drawn is wholly in sight. */
  const WORDS =
    ".sentence, .asked, .answered, .said-reply, .known, .credit, .task-hint, .goals, .headline, .narration, .desk, .short-note, .popup :is(.variables > :first-child, .ruling, .two-sides)";
  /** These are drawn, too. Elsewhere a verdict or a question may take the sentence's place. */
  const WORDS_OF_MODE = {
    welcome: ".narration",
    playing: ".headline",
    reading: ".sentence",
    asked: ".asked",
    answered: ".said-reply",
    refuted: ".verdict-of-detour",
    "off-course": ".known",
    task: ".sentence, .goals, .task-hint",
    failed: ".known",
    solved: ".sentence, .credit",
    replaying: ".sentence",
    finished: ".known",
  };
  const BUTTONS = ":is(.quiz, .moves, .forward, .actions) :is(button, a, input), .offer, [data-control=task-hint]";
  /** A lower frame may do without its servers, and has small targets for fingers too. */
  const LOW_FRAME = 500;
  const SMALL_TARGET = 24;
  /** In a narrower frame, the drawer may take the room of all but the cluster. */
  const WIDE_FRAME = 1000;
  /** So much of a tab's content is in sight at once: about four lines. */
  const MIN_PANEL = 96;
  /** Between the outline of a partition and what is around the stage. */
  const MIN_MARGIN = 8;
  /** A link is long, and the tool *Cut* does the same with two servers. */
  const MIN_LINK = 24;
  /** There the logs are as small as their letters allow. */
  const MIN_CELL_BESIDE_DRAWER = 12;
  /** In a lower picture, links lie on each other. */
  const FLAT_RING = 280;
  /** The characters in a line of a lesson. A window from `LAPTOP` on has room for the least number, and for larger letters. */
  const LINE = { least: 32, most: 75 };
  const LAPTOP = 1280;
  /** Up to this width, earlier text gives way to a question, and each server heads its log. */
  const PHONE = 560;
  /** Between a task's instruction and its buttons, in em. That is 16 pixels unless a large screen enlarges everything. */
  const MAX_GAP_TO_BUTTONS = 16 / 15;
  /** From this width of the start page on: the ring's share of the window's height, and the gap to its sentence. */
  const LARGE_START = { width: 1900, ring: 0.55, gap: 100 };

  let sight;
  let minTarget;
  let textHasAllRoom;
  /** The pixels of each fault, at its worst. */
  let found;
  const add = (fault, pixels = 0) => found.set(fault, Math.max(pixels, found.get(fault) ?? 0));
  const addBeyond = (slack, pixels, fault) => slack < pixels && add(fault, pixels);

  function nameOf(element) {
    if (element.matches(".body")) return "a server";
    if (element.matches("[data-log] > th")) return "a row of the logs";
    if (element.matches("td.named")) return "a named cell";
    if (element.matches(".onward a")) return "Next";
    const named = element.closest("[data-control], [class]:not([class=''])") ?? element;
    return named.dataset.control ?? named.classList[0] ?? named.localName;
  }
  const quote = ({ words, element }) => `“${words.slice(0, 24)}” in ${nameOf(element)}`;
  const textsIn = (selector) => sight.texts.filter(({ element }) => element.closest(selector));
  const largest = (texts) => Math.max(0, ...texts.map(({ letters }) => letters));
  const isOnPurpose = (cover) => cover.floats || Boolean(cover.element.closest(`${CARDS}, .drawer`));

  // ── Text ──

  function textIsWhole() {
    const { SLACK, overlap, excess } = sight;
    for (const text of sight.texts) {
      const { element, letters, lines, reach, shortens } = text;
      // A box may drop words for which it has no room. A picture has no such way.
      if (!element.ownerSVGElement && lines.every((line) => overlap(line, reach) <= 1)) continue;
      if (letters < screen.letters - 0.05) add(`small letters: in ${nameOf(element)}`, screen.letters - letters);
      // An ellipsis says that there is more.
      const frame = shortens ? { ...reach, right: Infinity } : reach;
      const lost = Math.max(...lines.map((line) => excess(line, frame)));
      if (SLACK < lost) add(`cut off: ${quote(text)}`, lost);
    }
  }

  /** How deep a box lies in the circle that fills another. */
  function depthInCircle(box, circle) {
    const { x, y } = sight.middle(circle);
    return sight.thickness(circle) / 2 - Math.hypot(Math.max(box.left - x, x - box.right, 0), Math.max(box.top - y, y - box.bottom, 0));
  }

  function nothingIsOverprinted(mayCover = isOnPurpose) {
    const { SLACK, common, thickness, overlap, boxOf, coversOf, shown, drawn } = sight;
    const lines = sight.texts
      .flatMap((text) => text.lines.map((line) => ({ ...text, box: common(line, text.now) })))
      .filter(({ box }) => SLACK < thickness(box));
    const areBothSeen = (one, other) => [one, other].every(({ element }) => !coversOf(element, common(one.box, other.box)).length);
    /** Whether a line of a drawing stands on a filled shape, which hides an earlier line there. */
    const isOnShape = ({ element: { previousElementSibling: shape }, box }, earlier) =>
      shape?.matches("rect") &&
      getComputedStyle(shape).fill.startsWith("rgb(") &&
      sight.excess(common(box, earlier.box), boxOf(shape)) <= 0;
    const figures = shown(".server .body, .client :is(.face, .head)")
      .map((element) => ({ element, box: boxOf(element), owner: element.closest(".server, .client") }))
      .filter(({ element, box }) => SLACK < overlap(box, drawn.get(element).now));
    lines.forEach((line, place) => {
      const cover = coversOf(line.element, line.box).find((cover) => !mayCover(cover));
      if (cover) add(`covered: ${quote(line)} under ${nameOf(cover.element)}`, cover.depth);
      for (const other of lines.slice(place + 1)) {
        const depth = overlap(line.box, other.box);
        if (SLACK < depth && areBothSeen(line, other) && !isOnShape(other, line))
          add(`text on text: ${quote(line)}, ${quote(other)}`, depth);
      }
      for (const figure of figures) {
        const depth = Math.min(depthInCircle(line.box, figure.box), overlap(line.box, drawn.get(figure.element).now));
        if (SLACK < depth && !figure.owner.contains(line.element) && areBothSeen(line, figure)) {
          add(`text on a figure: ${quote(line)} on a ${nameOf(figure.owner)}`, depth);
        }
      }
    });
    for (const plate of shown(".plate .box")) {
      const [box, group] = [boxOf(plate), plate.closest(".plate")];
      const name = `“${group.querySelector("text")?.textContent ?? "•"}”`;
      for (const desk of shown(".desk")) addBeyond(SLACK, overlap(box, boxOf(desk)), `plate on the desk: ${name}`);
      for (const line of lines.filter((line) => SLACK < overlap(line.box, box) && !group.contains(line.element))) {
        const isBelow = line.element.ownerSVGElement && line.element.compareDocumentPosition(plate) & Node.DOCUMENT_POSITION_FOLLOWING;
        // While time passes, a message flies over what is in its way.
        if (!isBelow || (group.matches(".msg") && playground.state.playing)) continue;
        addBeyond(SLACK, (plate.matches("circle") ? depthInCircle : overlap)(line.box, box), `plate on text: ${name} on ${quote(line)}`);
      }
      for (const figure of figures) {
        const { x, y } = sight.middle(box);
        const center = { left: x, right: x, top: y, bottom: y };
        const depth = plate.matches("circle") ? depthInCircle(center, figure.box) + thickness(box) / 2 : depthInCircle(box, figure.box);
        if (SLACK < depth) add(`plate on a figure: ${name} on a ${nameOf(figure.owner)}`, depth);
      }
    }
  }

  /** Votes seem to belong to the figure that is nearest, unless they stand in the row of a server. */
  function talliesAreAtTheirServers() {
    for (const tally of sight.shown(".picture:not(.in-rows) .plate.tally .box").map(sight.boxOf)) {
      const gapTo = (selector) => Math.min(...sight.shown(selector).map((figure) => -depthInCircle(tally, sight.boxOf(figure))));
      // Outside an election, it counts the copies of a value, which any server can have.
      const own = gapTo(one(".server.candidate") ? ".server:is(.candidate, .leader) .body" : ".server .body");
      if (own < Infinity) addBeyond(sight.SLACK, own - gapTo(".client .face"), "nearer to a client than to its server: a tally");
    }
  }

  function partitionsHaveMargins() {
    const outlines = sight.shown(".island .shore > *").map((shape) => sight.common(sight.boxOf(shape), sight.drawn.get(shape).now));
    if (!outlines.length) return;
    const words = textsIn(".headline, .detail, .sentence").flatMap(({ element, lines }) => lines.map((line) => [element, line]));
    const boxes = sight.shown(".actions button, .logs").map((element) => [element, sight.boxOf(element)]);
    for (const [element, box] of [...words, ...boxes]) {
      const seen = sight.common(box, sight.drawn.get(element).now);
      const gap = Math.min(...outlines.map((outline) => -sight.overlap(outline, seen)));
      // A low frame has no room for a margin.
      const margin = playground.clientHeight < LOW_FRAME ? 0 : MIN_MARGIN;
      if (0 < sight.thickness(seen)) addBeyond(0.5, margin - gap, `too close: a partition and ${nameOf(element)}`);
    }
  }

  // ── Targets ──

  /** Whether a press here reaches an element. Messages pass by, and the shield lifts. */
  function isHit(element, x, y) {
    const passes = (hit) => hit.closest(".msg, .shield");
    const top = root.elementFromPoint(x, y);
    return element.contains(top && passes(top) ? root.elementsFromPoint(x, y).find((hit) => !passes(hit)) : top);
  }

  /** The smaller side of what reacts to a press, which may be more than is drawn. */
  function sizeByPressing(element, box) {
    const { x, y } = sight.middle(box);
    const reach = (dx, dy, half) => {
      if (minTarget <= 2 * half || !isHit(element, x + dx * (half + 1), y + dy * (half + 1))) return half;
      let [hit, missed] = [half, minTarget];
      while (0.25 < missed - hit) {
        const between = (hit + missed) / 2;
        if (isHit(element, x + dx * between, y + dy * between)) hit = between;
        else missed = between;
      }
      return missed;
    };
    return Math.min(reach(-1, 0, x - box.left) + reach(1, 0, x - box.left), reach(0, -1, y - box.top) + reach(0, 1, y - box.top));
  }

  /** What is scrolled away can't be pressed, so its styles say how far it reaches. */
  function sizeByStyles(element, box) {
    const extras = ["::before", "::after"].map((part) => getComputedStyle(element, part));
    return Math.max(sight.thickness(box), ...extras.map(({ width, height }) => Math.min(parseFloat(width), parseFloat(height)) || 0));
  }

  function targetsCanBePressed() {
    const { SLACK, boxOf, excess, middle, thickness } = sight;
    for (const target of sight.shown("button, select, input, summary, a, [role=button]:not(.msg, .link), td[data-index]")) {
      const { pointerEvents, display } = getComputedStyle(target);
      const hasWords = (node) =>
        (node.nodeType === Node.TEXT_NODE || (node.matches?.("p > span") && node.checkVisibility())) && node.textContent.trim();
      // As in WCAG, a word in a sentence is as large as its neighbors.
      const isWord = target.matches(".word") || (display === "inline" && [...target.parentNode.childNodes].some(hasWords));
      if (pointerEvents === "none" || isWord) continue;
      const element = target.closest("label") ?? target;
      const box = boxOf(element.querySelector(".halo, .hit") ?? element);
      const { now, reach } = sight.drawn.get(target);
      const name = nameOf(target);
      if (thickness(box) <= 1 || sight.coversOf(element, sight.common(box, now)).some(isOnPurpose)) continue;
      if (!target.ownerSVGElement) addBeyond(SLACK, excess(box, reach), `cut off: ${name}`);
      const { x, y } = middle(box);
      const isInSight = excess(box, now) <= SLACK;
      // The cells of a table can't cover each other, and there are many.
      if (isInSight && !target.matches("td") && !isHit(element, x, y))
        add(`covered target: ${name} under ${nameOf(root.elementFromPoint(x, y) ?? playground)}`, thickness(box) / 2);
      const fault = `small target: ${name}`;
      if (target.matches("td") && one(".drawer")) {
        addBeyond(0.5, MIN_CELL_BESIDE_DRAWER - thickness(box), fault);
        continue;
      }
      if (minTarget - thickness(box) <= (found.get(fault) ?? 0.5)) continue;
      const isAllInSight = isInSight && (excess(box, now) < -minTarget || reach.bottom <= now.bottom);
      const size = isAllInSight ? sizeByPressing(element, box) : Math.max(sizeByPressing(element, box), sizeByStyles(element, box));
      addBeyond(0.5, minTarget - size, fault);
    }
  }

  /** A link crosses others, so any place along it will do. */
  function linksCanBePressed() {
    for (const wire of sight.shown(".link[role=button] .wire")) {
      const { strokeWidth, vectorEffect, pointerEvents } = getComputedStyle(wire);
      if (pointerEvents === "none") continue;
      const matrix = wire.getScreenCTM();
      addBeyond(0.5, MIN_LINK - parseFloat(strokeWidth) * (vectorEffect === "none" ? matrix.a : 1), "small target: link");
      if (one(CARDS) || one(".picture").clientHeight < FLAT_RING || 0 < sight.excess(sight.boxOf(wire), sight.drawn.get(wire).now))
        continue;
      const isFreeAt = (part) => {
        const { x, y } = wire.getPointAtLength(part * wire.getTotalLength()).matrixTransform(matrix);
        return [0, -8, 8].some((aside) => isHit(wire.closest(".link"), x + aside, y));
      };
      if (![0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8].some(isFreeAt)) add("covered target: link", MIN_LINK);
    }
  }

  // ── What is always in sight ──

  const plannedServers = () => (one(".planned") ? Number(getComputedStyle(one(".planned")).getPropertyValue("--rows")) : 0);

  /** Whether a lesson has too little room for its usual sizes: in a low frame, or with more than five servers. */
  const isCrowded = () => 0 < plannedServers() && (playground.clientHeight < LOW_FRAME || 5 < plannedServers());

  /** Whether the text of a lesson on a phone could only grow at the cost of the picture's least size. Then it may scroll. */
  function isPictureSmallest() {
    const [frame, text] = [one(".planned"), one(".planned .lesson-text")];
    if (!text || PHONE < playground.clientWidth || text.scrollHeight <= text.clientHeight) return false;
    const { clientHeight, scrollTop } = text;
    frame.style.setProperty("--text-height", "200em");
    const hasGrown = clientHeight + 1 < text.clientHeight;
    frame.style.removeProperty("--text-height");
    text.scrollTop = scrollTop;
    return !hasGrown;
  }

  function requireBox(element, box, { now, reach }, name, mayCover = () => false) {
    const mayScroll = isCrowded() || (textHasAllRoom && element.closest(".lesson-text"));
    addBeyond(sight.SLACK, sight.excess(box, mayScroll ? reach : now), `out of sight: ${name}`);
    const covers = sight.coversOf(element, sight.common(box, now)).filter((cover) => !mayCover(cover.element));
    const cover = covers.find((cover) => !element.matches("circle") || 0 < depthInCircle(sight.boxOf(cover.element), box));
    if (cover) add(`covered: ${name} under ${nameOf(cover.element)}`, cover.depth);
  }

  function requireAll(elements, mayCover) {
    for (const element of elements) {
      const clip = sight.drawn.get(element);
      if (clip) requireBox(element, sight.boxOf(element), clip, nameOf(element), mayCover);
      else add(`hidden: ${nameOf(element)}`);
    }
  }

  const isMenu = (cover) => Boolean(cover.closest(".action-menu"));
  /** In a lesson, a card has the place of the text. */
  const replacesCaption = () => one(".planned.with-card");

  function wordsAreInSight() {
    const texts = textsIn(WORDS);
    for (const { element, lines, ...clip } of texts) {
      // In a lesson, the card of You has the place of the words among the buttons. In a crowded one, that may be any text.
      const mayCover = (cover) =>
        isMenu(cover) || (cover.closest(CARDS) && element.closest(isCrowded() ? ".lesson-text, .way" : ".turn, .way"));
      for (const line of lines) requireBox(element, line, clip, nameOf(element.closest(WORDS)), mayCover);
    }
    if (replacesCaption()) return;
    for (const block of mode() in WORDS_OF_MODE ? all(WORDS_OF_MODE[mode()]) : []) {
      if (block.textContent.trim() && !texts.some(({ element }) => block.contains(element))) add(`hidden: ${nameOf(block)}`);
    }
    if (mode() === "asked" && one(".flawed") && !textsIn(".flawed, .short-note").length) add("hidden: that Raft is wrong on purpose");
  }

  function buttonsAreInSight() {
    // A menu may take the place of the buttons.
    if (sight.shown(CARDS).length) return;
    requireAll(new Set([...sight.shown(BUTTONS), ...all(".quiz [data-control=answer], .moves button")]));
    const expect = (count, selector, name) => sight.shown(selector).length < count && add(`hidden: ${name}`);
    if (mode() === "playing") expect(all(".at-harm").length ? 2 : 4, ".actions button", "the four actions");
    if (mode() === "asked") expect(1, ".quiz button", "the answers");
    if (["reading", "answered", "refuted", "solved", "replaying"].includes(mode())) expect(1, ".forward :is(button, a)", "the main button");
  }

  /** The button that hands in a choice of servers is disabled until there is one. */
  function choicesComeFirst() {
    const answers = sight.shown(".quiz:has([aria-pressed]) [data-control=answer]");
    if (answers.slice(0, -1).some((answer) => answer.ariaDisabled === "true")) add("among the choices: the button that hands them in");
  }

  /** Without the room for What happened, a card has the place of the logs. */
  const replacesLogs = () => one(".with-card:not(.planned, .with-drawer)") && !all(".account").some((account) => account.checkVisibility());

  function logsAreInSight() {
    const areNeeded = one(".logs td.cell") && mode() !== "welcome" && !sight.shown(".desk").length && !replacesLogs();
    // A long log scrolls sideways, so its name and its last entry stand for its row.
    const parts = `.logs [data-log] > :is(${one(".in-rows") ? "" : "th, "}td.named:not(.spare), :nth-last-child(1 of .cell))`;
    if (sight.shown(parts).length) requireAll(all(parts), isMenu);
    else if (areNeeded) add("hidden: the logs");
  }

  /** Nothing clips it, so it would stick out. */
  function legendIsOnItsSheet() {
    for (const item of sight.shown(".logs .legend > *")) {
      addBeyond(sight.SLACK, sight.excess(sight.boxOf(item), sight.boxOf(item.closest(".logs"))), "sticks out: the legend");
    }
  }

  function serversAreInSight() {
    const areNeeded = (mode() === "task" && !one(".offer, .moves button")) || sight.shown(".drawer").length;
    const isTight = playground.clientHeight < LOW_FRAME && !one(".planned");
    const mayGo = !areNeeded && isTight && sight.shown(".logs [data-log], .desk").length;
    // Without logs or a lesson, a card has to lie on the picture.
    const mayCover = (cover) => isMenu(cover) || (cover.closest(".popup") && !one(".with-board, .planned"));
    if (sight.shown(".server .body").length) requireAll(all(".server .body"), mayCover);
    else if (!mayGo) add("hidden: the servers");
  }

  /** `subject` is the selector of what was pressed. */
  function cardIsBeside(subject) {
    const [element] = sight.shown(subject);
    if (element) requireBox(element, sight.boxOf(element), sight.drawn.get(element), "what the card is about");
    else if (!(replacesLogs() && one(".entry-card"))) add("hidden: what the card is about");
    const [first] = textsIn(CARDS);
    if (first) requireBox(first.element, first.lines[0], first, "the card");
    else add("hidden: the card");
  }

  function tabShowsItsContent() {
    const [panel] = sight.shown(".drawer .panel");
    if (!panel) return add("hidden: the tab's content");
    const seen = sight.common(sight.boxOf(panel), sight.drawn.get(panel).now);
    const covered = Math.max(0, ...sight.coversOf(panel, seen).map(({ depth }) => depth));
    const needed = Math.min(MIN_PANEL, panel.scrollHeight);
    addBeyond(sight.SLACK, needed - (seen.bottom - seen.top - covered), "out of sight: the tab's content");
    requireAll(sight.shown(".tabs :is([aria-selected=true], summary)"));
  }

  /** The entries that the step names are marked in the logs. */
  function namesAreMarked() {
    const said = one(".sentence")?.textContent ?? "";
    for (const [, index] of said.matchAll(/(?:\bentry|条目)\s(\d+)/gi)) {
      const isThere = one(`.logs td:not(.snapshot, .spare)[data-index="${index}"]`);
      if (isThere && !one(`td.named:is(.snapshot, [data-index="${index}"])`)) add(`not marked: entry ${index}`);
    }
  }

  // ── A lesson is set for reading ──

  function textIsForReading() {
    const SAMPLE = "The leader sends each new entry to its followers, and waits until a majority has stored it.";
    const pen = new OffscreenCanvas(1, 1).getContext("2d");
    for (const text of sight.shown(".caption :is(.sentence, .said-reply), .known")) {
      const { fontSize, fontFamily, fontWeight } = getComputedStyle(text);
      const name = nameOf(text);
      if (fontWeight !== "400") add(`bold: ${name}`);
      if (playground.clientHeight < LOW_FRAME + 20 || one(".drawer")) continue;
      const isLaptop = LAPTOP <= playground.clientWidth;
      addBeyond(0.1, (isLaptop ? 18 : 16) - parseFloat(fontSize), `small letters: in ${name}`);
      // The system's font differs from one computer to the next.
      if (screen.isEmbedded || screen.folder) continue;
      pen.font = `${fontSize} ${fontFamily}`;
      const characters = Math.round((text.clientWidth * SAMPLE.length) / pen.measureText(SAMPLE).width);
      if (LINE.most < characters || (isLaptop && characters < LINE.least)) add(`line length: ${characters} characters in ${name}`);
    }
    for (const phrase of sight.shown(".phrase")) {
      const tops = [...phrase.getClientRects()].map(({ top }) => top);
      if (8 < Math.max(...tops) - Math.min(...tops)) add(`broken line: in “${phrase.textContent}”`);
    }
  }

  function buttonsFollowTheirInstruction() {
    const [instruction] = sight.shown(".lesson");
    const [first] = sight.shown(".turn :is(.tools, .moves)").filter((row) => row.querySelector("button"));
    if (!instruction || !first) return;
    const gap = sight.boxOf(first).top - sight.boxOf(instruction).bottom;
    addBeyond(
      0.5,
      gap - parseFloat(getComputedStyle(one(".frame")).fontSize) * MAX_GAP_TO_BUTTONS,
      "far from their instruction: the buttons",
    );
  }

  /** In a small frame, each server stands at the head of its own log. */
  function serversHeadTheirLogs() {
    const isSmall = playground.clientWidth <= PHONE || playground.clientHeight <= LOW_FRAME + 20;
    if (isSmall && one(".logs td.cell") && !one(".in-rows")) add("not in rows: the servers");
    for (const row of one(".in-rows") ? sight.shown(".logs [data-log]") : []) {
      const heights = [one(`[data-server="${row.dataset.log}"] .body`), row].map((part) => sight.middle(sight.boxOf(part)).y);
      addBeyond(sight.SLACK, Math.abs(heights[0] - heights[1]), "not at the head of its log: a server");
    }
  }

  /** In the rows, a label at the height of a log would look like an entry. */
  function labelsStandBetweenRows() {
    const cells = sight.shown(".logs [data-log] > td:is(.cell, .none)").map(sight.boxOf);
    for (const plate of sight.shown(".in-rows .plate:not(.bare) > rect.box")) {
      const box = sight.boxOf(plate);
      const depth = Math.max(0, ...cells.map((cell) => sight.overlap(box, { ...cell, right: Infinity })));
      addBeyond(sight.SLACK, depth, `label in a row of the logs: “${plate.parentElement.textContent}”`);
    }
  }

  /** In the rows, no link shows where a dot is going. */
  function pausedMessagesHaveArcs() {
    const isOn = (arc, { x, y }) =>
      Array.from({ length: 101 }, (_, part) =>
        arc.getPointAtLength((part / 100) * arc.getTotalLength()).matrixTransform(arc.getScreenCTM()),
      ).some((point) => Math.hypot(point.x - x, point.y - y) < 5);
    for (const dot of playground.state.playing ? [] : sight.shown(".in-rows :is(.msg > circle.box, .lost.bare)")) {
      if (!all(".in-rows :is(path.trail, .trail > path)").some((arc) => isOn(arc, sight.middle(sight.boxOf(dot)))))
        add("without its arc: a message");
    }
  }

  // ── Large screens ──

  function questionIsLargest() {
    // At a server's decision, the sentence may be the question.
    const question = textsIn(".asked").length ? ".asked" : ".sentence";
    const size = largest(textsIn(question));
    for (const { element, letters } of sight.texts) addBeyond(0.1, letters - size, `larger than the question: ${nameOf(element)}`);
  }

  function startPageFillsTheWindow() {
    const [bodies, [sentence]] = [sight.shown(".server .body").map(sight.boxOf), textsIn(".narration")];
    if (!bodies.length || !sentence) return;
    const [top, bottom] = [Math.min(...bodies.map(({ top }) => top)), Math.max(...bodies.map(({ bottom }) => bottom))];
    addBeyond(0, LARGE_START.ring * innerHeight - (bottom - top), "too small: the ring");
    const gap = sentence.lines[0].top - bottom;
    addBeyond(0, Math.max(gap - LARGE_START.gap, -gap), "not right under the ring: its sentence");
  }

  // ── From screen to screen ──

  /** The places and sizes that later screens are compared with. */
  function placesInSight() {
    const by = (selector, name) =>
      new Map(sight.shown(selector).map((element) => [element.closest(`[data-${name}]`).dataset[name], sight.boxOf(element)]));
    // A question has its answers instead of a main button, and a task has its moves.
    const [main] = ["asked", "task"].includes(mode()) ? [] : sight.shown(".forward :is(button, a)");
    // With a split, servers can swap their seats.
    const servers = by(".server .body", "seat");
    const cells = sight.shown(".logs [data-log] > td:is(.cell, .none):not(.snapshot, .folded)");
    const keyOf = (cell) => `${cell.parentElement.dataset.log} ${cell.dataset.index} of ${all(".logs thead th").length}`;
    return {
      // In a lesson, all of this keeps its place and its size from the first step to the last.
      planned: one(".led:not(.with-tools)") && {
        // A learner is square, and takes the same room as a round voter.
        "a server": by(".server .halo", "server"),
        "a client": by(".client .face", "client"),
        "a disk": by(".disk .case", "disk"),
        "a row of the logs": by(".logs [data-log]", "log"),
        // The columns fold if a log is longer than a lesson can show.
        "a cell": new Map(one(".logs .folded") ? [] : cells.map((cell) => [keyOf(cell), sight.boxOf(cell)])),
      },
      // Elsewhere, the picture makes room for a text, for a new server and for the tools.
      step: [
        one(".led") && [mode(), ...all(".caption:not(.changing) #sentence, .task-hint").map((words) => words.textContent)],
        Math.max(all(".server").length, all(".logs [data-log]").length),
        all(".with-drawer").length,
      ].join(),
      texts: new Map(sight.shown(".led :is(.sentence, .asked, .goals)").map((words) => [nameOf(words), sight.boxOf(words)])),
      back: sight.shown(".backward > *").map(sight.boxOf)[0],
      servers,
      rows: by(".logs [data-log] > th", "log"),
      main: main && sight.boxOf(main),
      height: playground.clientHeight,
      letters: largest(textsIn(".sentence, .headline, .asked")),
      diameter: Math.max(0, ...[...servers.values()].map(sight.thickness)),
    };
  }

  function nothingMoves(before, now) {
    const { SLACK, middle } = sight;
    /** A box that grows with its words stays where it is, if its middle or one of its sides does. */
    const shift = (one, other) => {
      const sideways = [one.left - other.left, one.right - other.right, middle(one).x - middle(other).x];
      return Math.hypot(Math.min(...sideways.map(Math.abs)), middle(one).y - middle(other).y);
    };
    addBeyond(SLACK, Math.abs(now.height - before.height), "moves: the lower edge of the playground");
    if (before.main && now.main) addBeyond(SLACK, shift(before.main, now.main), "moves: the main button");
    if (before.back && now.back) addBeyond(SLACK, shift(before.back, now.back), "moves: the row of buttons");
    for (const [name, boxes] of Object.entries((before.planned && now.planned) ?? {})) {
      for (const [id, box] of boxes) {
        const earlier = before.planned[name].get(id);
        // A row is as wide as its columns.
        const sides = name === "a row of the logs" ? ["top", "bottom", "left"] : ["top", "bottom", "left", "right"];
        if (earlier)
          addBeyond(SLACK, Math.max(...sides.map((side) => Math.abs(box[side] - earlier[side]))), `moves in its lesson: ${name}`);
      }
    }
    if (before.step !== now.step) return;
    for (const [kind, name] of Object.entries({ servers: "a server", rows: "a row of the logs", texts: "a text" })) {
      for (const [id, box] of now[kind]) {
        if (before[kind].has(id)) addBeyond(SLACK, shift(before[kind].get(id), box), `moves: ${name}`);
      }
    }
  }

  /** A place is remembered while its element is gone. */
  function remembered(before, now) {
    const kept = (kind) => (before.step === now.step ? new Map([...before[kind], ...now[kind]]) : now[kind]);
    const ever = ([name, boxes]) => [name, new Map([...(before.planned?.[name] ?? []), ...boxes])];
    const planned = now.planned ? Object.fromEntries(Object.entries(now.planned).map(ever)) : before.planned;
    return { ...now, planned, main: now.main ?? before.main, servers: kept("servers"), rows: kept("rows") };
  }

  function frameIsWhole() {
    const hasDrawer = 0 < sight.shown(".drawer").length;
    serversAreInSight();
    talliesAreAtTheirServers();
    partitionsHaveMargins();
    if (hasDrawer && !one(CARDS)) tabShowsItsContent();
    if (hasDrawer && playground.clientWidth < WIDE_FRAME) return;
    wordsAreInSight();
    buttonsAreInSight();
    choicesComeFirst();
    logsAreInSight();
    legendIsOnItsSheet();
    // As a server knows them, the cluster and the logs mark only what its card is about.
    if (["reading", "asked"].includes(mode()) && !one(".as-known")) namesAreMarked();
    if (one(".led") && !screen.presents) textIsForReading();
    if (one(".planned") && mode() === "task") buttonsFollowTheirInstruction();
    if (one(".planned")) serversHeadTheirLogs();
    labelsStandBetweenRows();
    pausedMessagesHaveArcs();
    if (mode() === "asked" && screen.presents) questionIsLargest();
    if (mode() === "welcome" && LARGE_START.width <= innerWidth) startPageFillsTheWindow();
  }

  /**
   * The `faults` of the screen, and its `places`. `before` has the places of the screen before, and `onPage` those of this screen
   * when it isn't presented. `subject` selects what an open card is about, and `required` what else must be in sight.
   * `premise` is the sentence that has led to a question.
   */
  function measure({ before, onPage, subject, required, premise } = {}) {
    // A crowded lesson may have scrolled to the element that has the focus.
    one(".planned")?.scrollTo(0, 0);
    textHasAllRoom = isPictureSmallest();
    [sight, found] = [sightOf(root), new Map()];
    minTarget = playground.clientHeight < LOW_FRAME || (isCrowded() && one(".in-rows")) ? SMALL_TARGET : screen.target;
    textIsWhole();
    for (const fault of numberFaults(playground, sight)) add(fault);
    nothingIsOverprinted();
    targetsCanBePressed();
    linksCanBePressed();
    if (mode()) frameIsWhole();
    if (premise && one(".context")?.textContent !== premise) add("hidden: the premise");
    if (premise && one(".context") && !isCrowded() && PHONE < playground.clientWidth) requireAll(all(".context"));
    if (subject) cardIsBeside(subject);
    if (required && !one(required)) add(`hidden: ${required}`);
    if (required) requireAll(all(required));
    const places = placesInSight();
    if (before) nothingMoves(before, places);
    if (onPage) {
      addBeyond(0.1, onPage.letters - places.letters, "smaller than on the page: the sentence");
      addBeyond(0.5, onPage.diameter - places.diameter, "smaller than on the page: a server");
    }
    const faults = [...found].map(([fault, pixels]) => (pixels ? `${fault}, by ${Number(pixels.toFixed(pixels < 10 ? 1 : 0))} px` : fault));
    return { faults, places: before ? remembered(before, places) : places };
  }

  /** The members and the servers' boxes at the previous stop of a long run. */
  let lastStop;

  /** Every number can be read, every cell has its term, and no server moves while the members stay the same. */
  function faultsInLongRun() {
    [sight, found] = [sightOf(root), new Map()];
    nothingIsOverprinted((cover) => Boolean(cover.element.closest(".menu-body, .action-menu, .notices")));
    const covered = [...found.keys()].filter((fault) => /\d[^“]*” in /.test(fault));
    const members = all(".server").length;
    const boxes = new Map(sight.shown(".server .halo").map((halo) => [halo.closest("[data-server]").dataset.server, sight.boxOf(halo)]));
    const hasMoved = ([id, box]) =>
      ["left", "top", "right"].some((side) => sight.SLACK < Math.abs(box[side] - lastStop.boxes.get(id)?.[side]));
    const moved = members === lastStop?.members ? [...boxes].filter(hasMoved).map(([id]) => `moves: S${id}`) : [];
    lastStop = { members, boxes };
    return [...numberFaults(playground, sight), ...covered, ...moved];
  }

  return { measure, faultsInLongRun, faults: () => measure().faults };
}
