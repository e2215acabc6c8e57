// What can be seen at one moment. Only geometry and computed styles decide that, never a class.

/** Runs in the page, so it refers to nothing outside itself. It is valid until the page changes. */
export function sightOf(root) {
  /** Boxes that share less only touch. */
  const SLACK = 1.5;
  /** How far letters reach above and below the middle of their line, in parts of their size. */
  const INK = 0.38;

  const common = (one, other) => ({
    left: Math.max(one.left, other.left),
    top: Math.max(one.top, other.top),
    right: Math.min(one.right, other.right),
    bottom: Math.min(one.bottom, other.bottom),
  });
  const thickness = ({ left, top, right, bottom }) => Math.min(right - left, bottom - top);
  /** How deep two boxes lie in each other; negative if they are apart. */
  const overlap = (one, other) => thickness(common(one, other));
  /** How far a box sticks out of another. */
  const excess = (box, frame) => Math.max(frame.left - box.left, frame.top - box.top, box.right - frame.right, box.bottom - frame.bottom);
  const middle = ({ left, top, right, bottom }) => ({ x: (left + right) / 2, y: (top + bottom) / 2 });
  const grown = ({ left, top, right, bottom }, by) => ({ left: left - by, top: top - by, right: right + by, bottom: bottom + by });
  /** Firefox adds the room that the sharpest corner of a stroke could take. */
  const countsStrokes = CSS.supports("-moz-appearance: none");
  function withoutStroke(shape) {
    const { x, y, width, height } = shape.getBBox();
    const matrix = shape.getScreenCTM();
    if (!matrix) return grown(new DOMRect(), 0);
    const corners = [x, x + width].flatMap((across) => [y, y + height].map((down) => new DOMPoint(across, down).matrixTransform(matrix)));
    return grown(new DOMQuad(...corners).getBounds(), 0);
  }
  /** Unlike a `DOMRect`, it is cheap to read. */
  const boxOf = (element) =>
    countsStrokes && element instanceof SVGGraphicsElement && element.ownerSVGElement
      ? withoutStroke(element)
      : grown(zoomed(element.getBoundingClientRect(), element), 0);

  /** Each element that is drawn, with the part of the window that shows it `now`, and the part that scrolling can `reach`. */
  const drawn = new Map();
  /** Each piece of text with its lines, which are as high as their letters. */
  const texts = [];
  /** The boxes that hide what is behind them. */
  const opaque = [];
  const range = document.createRange();

  /** The clip of an element's content, given its own. */
  function clipInside(element, style, clip) {
    const isContained = /content|strict|paint/.test(style.contain);
    if (style.overflow === "visible" && !isContained) return clip;
    const box = grown(boxOf(element), parseFloat(style.overflowClipMargin) || 0);
    const [now, reach] = [{ ...clip.now }, { ...clip.reach }];
    for (const [overflow, from, to, scrolled] of [
      [style.overflowX, "left", "right", element.scrollLeft + (style.direction === "rtl" ? element.scrollWidth - element.clientWidth : 0)],
      [
        style.overflowY,
        "top",
        "bottom",
        element.scrollTop + (style.flexDirection === "column-reverse" ? element.scrollHeight - element.clientHeight : 0),
      ],
    ]) {
      if (overflow === "visible" && !isContained) continue;
      for (const frame of [now, reach]) [frame[from], frame[to]] = [Math.max(frame[from], box[from]), Math.min(frame[to], box[to])];
      if (/auto|scroll/.test(overflow)) [reach[from], reach[to]] = [box[from] - scrolled, Infinity];
    }
    // A box that takes sideways drags for itself pans its content, as a diagram over time does.
    if (style.touchAction === "pan-y") [reach.left, reach.right] = [-Infinity, Infinity];
    return { now, reach, shortens: clip.shortens || style.textOverflow === "ellipsis" };
  }

  /** What `clip-path` leaves of an element's clip. Of other shapes than `inset`, it knows only the box. */
  function clipByPath(element, path, clip) {
    const box = element.getBoundingClientRect();
    const [top = "0", right = top, bottom = top, left = right] = path.match(/^inset\((.*?)( round.*)?\)/)?.[1].split(" ") ?? [];
    const pixels = (length, whole) => (parseFloat(length) || 0) * (length.endsWith("%") ? whole / 100 : 1);
    const rest = {
      left: box.left + pixels(left, box.width),
      top: box.top + pixels(top, box.height),
      right: box.right - pixels(right, box.width),
      bottom: box.bottom - pixels(bottom, box.height),
    };
    return { ...clip, now: common(clip.now, rest), reach: common(clip.reach, rest), isEmpty: thickness(rest) <= 1 };
  }

  const alphaOf = (color) => Number(color.match(/(?:^rgba.*,|\/) ([\d.]+)\)$/)?.[1] ?? 1);

  /** WebKit has no `currentCSSZoom`. */
  const zoomOf = (element) => (element ? (element.currentCSSZoom ?? getComputedStyle(element).zoom * zoomOf(element.parentElement)) : 1);

  /** WebKit also gives a box in the pixels of its own zoom. */
  function zoomed(box, element) {
    const zoom = element.currentCSSZoom ? 1 : zoomOf(element);
    return zoom === 1 ? box : new DOMRect(box.x * zoom, box.y * zoom, box.width * zoom, box.height * zoom);
  }

  function addText(element, words, boxes, style, clip, node) {
    const matrix = element.getScreenCTM?.();
    const letters = parseFloat(style.fontSize) * (matrix ? Math.hypot(matrix.a, matrix.b) : zoomOf(element));
    if (letters === 0 || alphaOf(matrix ? style.fill : style.color) === 0) return;
    // A line with an ellipsis comes twice: whole, and shortened.
    const isNew = (box, index) => box.left !== boxes[index - 1]?.left || box.top !== boxes[index - 1].top;
    // WebKit has a box for each font in a line.
    const joined = [];
    for (const box of [...boxes].filter(isNew).map((box) => zoomed(box, element))) {
      const last = joined.at(-1);
      if (last && Math.abs(box.top - last.top) < letters * INK) last.width = Math.max(last.right, box.right) - last.left;
      else joined.push(DOMRect.fromRect(box));
    }
    const lines = joined.map(({ left, right, top, height }) => ({
      left,
      right,
      top: top + height / 2 - letters * INK,
      bottom: top + height / 2 + letters * INK,
    }));
    if (lines.length) texts.push({ element, node, words, letters, lines, ...clip });
  }

  function addWritten(node, style, clip) {
    range.selectNodeContents(node);
    // A range doesn't know that `textLength` has narrowed its letters.
    const measured = node.parentElement.hasAttribute("textLength") ? node.parentElement : range;
    addText(node.parentElement, node.data.trim(), measured.getClientRects(), style, clip, node);
  }

  /** Words from a style sheet have no box to ask for. They fill an element that has no others, such as the short label of a button. */
  function addGenerated(element, clip) {
    for (const part of ["::before", "::after"]) {
      const style = getComputedStyle(element, part);
      const words = style.content.match(/^"([^"]+)"/)?.[1].trim();
      if (words && style.display !== "none" && style.position === "static") addText(element, words, element.getClientRects(), style, clip);
    }
  }

  /** `around` has the clip for each way to position an element, and the nearest `layer` that floats above the page. */
  function visit(element, around) {
    const style = getComputedStyle(element);
    const hasBox = element.checkVisibility();
    if (hasBox ? style.opacity === "0" : style.display !== "contents") return;
    const isShape = Boolean(element.ownerSVGElement);
    let [clip, inside] = [around.static, around];
    if (hasBox && !isShape) {
      const { position, clipPath } = style;
      const floats = position !== "static" && position !== "relative";
      clip = floats && element.matches(":modal, :popover-open") ? whole : (around[position] ?? clip);
      if (clipPath !== "none") clip = clipByPath(element, clipPath, clip);
      if (clip.isEmpty) return;
      const content = clipInside(element, style, clip);
      const holdsAll = /content|strict|paint|layout/.test(style.contain);
      inside = {
        static: content,
        absolute: holdsAll || position !== "static" ? content : around.absolute,
        fixed: holdsAll ? content : around.fixed,
        layer: floats || 0 < Number(style.zIndex) ? element : around.layer,
      };
    }
    const isVisible = style.visibility === "visible";
    if (isVisible) drawn.set(element, clip);
    if (isVisible && hasBox && !isShape && 0.9 <= alphaOf(style.backgroundColor)) {
      opaque.push({ element, box: common(boxOf(element), clip.now), layer: inside.layer });
    }
    const textsBefore = texts.length;
    for (let child = element.firstChild; child; child = child.nextSibling) {
      if (child.nodeType === Node.ELEMENT_NODE) visit(child, inside);
      else if (isVisible && child.nodeType === Node.TEXT_NODE && child.data.trim()) addWritten(child, style, inside.static);
    }
    if (isVisible && !isShape && texts.length === textsBefore && element.textContent) addGenerated(element, inside.static);
  }

  const now = { left: 0, top: 0, right: innerWidth, bottom: innerHeight };
  const whole = { now, reach: { ...now, top: -scrollY, bottom: document.documentElement.scrollHeight - scrollY } };
  const host = clipInside(root.host, getComputedStyle(root.host), whole);
  for (const child of root.children) visit(child, { static: host, absolute: host, fixed: whole });

  /** The opaque boxes in front of this part of an element, each with its `depth` in it. */
  function coversOf(element, part) {
    const isInFront = (cover) => {
      if (overlap(part, cover.box) <= SLACK || cover.element.contains(element) || element.contains(cover.element)) return false;
      const { x, y } = middle(common(part, cover.box));
      return root.elementsFromPoint(x, y).find((hit) => hit === cover.element || hit.contains(element)) === cover.element;
    };
    return opaque
      .filter(isInFront)
      .map((cover) => ({ ...cover, depth: overlap(part, cover.box), floats: cover.layer?.contains(element) === false }));
  }

  /** The elements that match and are drawn. */
  const shown = (selector) => [...root.querySelectorAll(selector)].filter((element) => drawn.has(element));

  return { SLACK, common, thickness, overlap, excess, middle, boxOf, drawn, texts, coversOf, shown };
}
