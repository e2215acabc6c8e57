// Numbers must be readable, because a part of a number is another number.

/** Runs in the page, so it refers to nothing outside itself. It returns the faults of what is in `sight`. */
export function numberFaults(playground, sight) {
  const { SLACK, boxOf, excess, overlap } = sight;
  /** Half of the narrowest digit. */
  const MAX_LOST = 2;
  const range = document.createRange();
  const faults = [];

  /** Each number of a text, with its box. */
  function* numbersOf({ node, lines }) {
    for (const { 0: digits, index } of node?.data.matchAll(/\d+(\.\d+)?/g) ?? []) {
      range.setStart(node, index);
      range.setEnd(node, index + digits.length);
      const { left, right, top, bottom } = range.getBoundingClientRect();
      const line = lines.find((line) => top < line.bottom && line.top < bottom);
      if (line) yield { digits, line, box: { ...line, left, right } };
    }
  }

  const whole = [];
  for (const text of sight.texts) {
    const { element, reach, shortens, letters } = text;
    const cell = element.closest(".logs td:not([colspan]), .logs th[scope=col]");
    for (const { digits, line, box } of numbersOf(text)) {
      // An ellipsis takes the place of the last letters that would fit.
      const frame = shortens && reach.right + SLACK < line.right ? { ...reach, right: reach.right - letters } : reach;
      if (overlap(box, frame) <= SLACK) continue;
      const name = `${digits} of “${text.words.slice(0, 24)}”`;
      if (MAX_LOST < excess(box, frame)) faults.push(`cut number: ${name}`);
      else if (cell && MAX_LOST < excess(box, boxOf(cell))) faults.push(`number outside its cell: ${name}`);
      else whole.push({ element, digits });
    }
  }
  for (const field of sight.shown("input")) {
    if (/\d/.test(field.value) && field.clientWidth + SLACK < field.scrollWidth) faults.push(`cut number: the field “${field.value}”`);
  }
  // A lesson for beginners comes before terms are taught.
  for (const cell of sight.shown(".frame:not(.for-beginners) .logs:not(.as-known) [data-log] td.cell")) {
    const [server, index] = [cell.parentElement.dataset.log, cell.dataset.index].map(Number);
    const entry = playground.state.servers[server - 1].log.find((entry) => entry.index === index);
    const isTerm = ({ element, digits }) => cell.contains(element) && !element.closest("i") && (!entry || Number(digits) === entry.term);
    if (!whole.some(isTerm)) faults.push(`no term: entry ${index} of S${server}`);
  }
  return faults;
}
