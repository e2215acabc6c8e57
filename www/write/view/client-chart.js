// The chart of the clients, above the picture. Each recent operation is a bar from its request to its answer, with the servers that were
// asked and its committed entries. After an answer that isn't linearizable, the chart shows the operations that contradict each other
// instead. Operations that the result mentions are always shown, and highlighted.
import { button, fill, make } from "./dom.js";
import { tr } from "../../language/tr.js";
import { microsOf, parseLog } from "../judge/run-log.js";
/** @import { Chart, JobUpdate } from "../types.js" */

/**
 * A client's request, with all its attempts. Times are in microseconds.
 *
 * @typedef {object} Operation
 * @property {string} id its client and its serial number
 * @property {string} description worded as in a result
 * @property {number} requestedAt
 * @property {{ at: number, server: number }[]} attempts
 * @property {number} answeredAt infinite if the client waits for ever
 * @property {string} answer
 */

const ROWS = 3;

/**
 * Parses the clients' operations from the log of a run.
 *
 * @param {string} log from the sandbox
 * @returns {Operation[]}
 */
export function operationsIn(log) {
  /** @type {Map<string, Operation>} */
  const operations = new Map();
  for (const { client, number: serial, done, asks, answer, time } of parseLog(log)) {
    if (!Number.isInteger(client)) continue;
    const [id, at] = [`${client} ${serial}`, microsOf(time)];
    const known = operations.get(id);
    if (!known)
      operations.set(id, {
        id,
        description: tr(`C${client}'s request ${serial} (${String(done)})`),
        requestedAt: at,
        attempts: [],
        answeredAt: Infinity,
        answer: "",
      });
    else if (asks) known.attempts.push({ at, server: asks });
    else Object.assign(known, { answeredAt: at, answer: answer === "none" ? tr("gives up") : resultOf(String(done), String(answer)) });
  }
  return [...operations.values()];
}

/** Words the answer to an operation such as `set x 1`. @param {string} description @param {string} answer */
function resultOf(description, answer) {
  if (description.startsWith("set")) return answer === "null" ? tr("→ done") : tr(`→ was ${answer}`);
  return answer === "null" ? tr("→ no value") : `→ ${answer}`;
}

/** Lists the servers that were asked, in order. @param {Operation["attempts"]} attempts */
function routeOf(attempts) {
  const servers = attempts.map(({ server }) => `S${server}`);
  return servers.length <= 3 ? servers.join(" ↻ ") : tr(`${servers[0]} ↻ … ↻ ${servers.at(-1)} (${servers.length} tries)`);
}

/**
 * Describes the answer that a client has at the time `now`. It names the answering server if that isn't the one asked last.
 *
 * @param {Operation} operation
 * @param {NonNullable<JobUpdate["answers"]>} answers from the sandbox
 * @param {number} now
 * @param {boolean} isNamed whether the result mentions the operation, perhaps for an answer that is still on its way
 */
export function answerOf({ id, attempts, answeredAt, answer }, answers, now, isNamed) {
  const servers = answers.flatMap((sent) => (sent?.operation === id && sent.at <= Math.min(answeredAt, now) ? Number(sent.server) : []));
  const server = servers.at(-1);
  if (now < answeredAt) return server && isNamed ? tr(`waits for S${server}'s answer`) : tr("waits");
  const isFromOther = server && answer.startsWith("→") && !servers.includes(Number(attempts.at(-1)?.server));
  return isFromOther ? tr(`${answer} from S${server}`) : answer;
}

/** @param {number[]} indexes */
function entriesOf(indexes) {
  const [index, list] = [indexes[0], (indexes.length <= 3 ? indexes : [indexes[0], "…", indexes.at(-1)]).join(tr(", "))];
  return 1 < indexes.length ? tr(`entries ${list}`) : index ? tr(`entry ${index}`) : "";
}

/**
 * @param {(at: number) => void} seek
 * @param {boolean} [isOptional] whether to hide the chart unless the result mentions an operation
 * @returns {Chart}
 */
export function chartOf(seek, isOptional = false) {
  /** @type {Operation[]} */
  let operations = [];
  /** @type {Operation[]} */
  let contradiction = [];
  /** @type {Operation[]} */
  let named = [];
  /** @type {NonNullable<JobUpdate["entries"]>} */
  let entries = [];
  /** @type {NonNullable<JobUpdate["answers"]>} */
  let answers = [];
  let failedAt = 0;
  let lastDrawn = "";
  const [caption, rows] = [make("small"), make("div", { className: "rows" })];
  const element = make("div", { className: "operations", role: "group", "aria-label": tr("Clients"), hidden: isOptional }, caption, rows);

  /** @param {number} now */
  function draw(now) {
    const contradicts = 0 < contradiction.length && failedAt <= now;
    const started = operations.filter(({ requestedAt }) => requestedAt <= now);
    // Operations that the result mentions rank first, then those that still wait, and then the latest answered ones.
    const rank = (/** @type {Operation} */ one) => (named.includes(one) ? now + 1 : Math.min(one.answeredAt, now));
    const latest = started.toSorted((one, other) => rank(one) - rank(other)).slice(-ROWS);
    const shown = started.filter((operation) => [...(contradicts ? contradiction : latest), ...named].includes(operation));
    const bars = shown.map((operation) => {
      const { id, requestedAt, attempts, answeredAt, description } = operation;
      const isNamed = named.includes(operation);
      const entryLabel = entriesOf(entries.flatMap((entry) => (entry?.operation === id && entry.at <= now ? Number(entry.index) : [])));
      const end = answeredAt <= now ? answeredAt : Infinity;
      return {
        name: description,
        isNamed,
        entryLabel,
        requestedAt,
        end,
        route: routeOf(attempts.filter(({ at }) => at <= now)),
        answer: answerOf(operation, answers, now, isNamed),
      };
    });
    if (lastDrawn === JSON.stringify([contradicts, bars])) return;
    lastDrawn = JSON.stringify([contradicts, bars]);
    // The columns show the order of requests and answers, and not their times.
    const times = [...new Set(bars.flatMap(({ requestedAt, end }) => [requestedAt, end - 0.5]))].sort((one, other) => one - other);
    const focused = [...rows.querySelectorAll("button")].findIndex((bar) => bar.matches(":focus"));
    element.classList.toggle("contradiction", contradicts);
    caption.textContent = contradicts
      ? tr("No order of the requests explains these answers")
      : bars.length
        ? tr("Clients: the latest requests, and the servers asked")
        : tr("No client has asked yet");
    fill(
      rows,
      bars.flatMap(({ name, isNamed, entryLabel, requestedAt, end, route, answer }, row) => {
        const words = `${name} ${entryLabel}`.trim();
        const properties = {
          className: isNamed ? "named" : "",
          title: tr("Go to this moment"),
          "aria-label": tr(`${words}: ${route.replaceAll("↻", tr("then"))}, ${answer.replace("→", tr("answer"))}`),
        };
        const bar = button([make("span", {}, route), make("b", {}, answer)], () => seek(end < Infinity ? end : requestedAt), properties);
        const label = make("span", { "aria-hidden": true }, isNamed ? make("mark", {}, name) : name, " ", make("small", {}, entryLabel));
        label.style.gridArea = `${row + 1} / 1`;
        bar.style.gridArea = `${row + 1} / ${times.indexOf(requestedAt) + 2} / auto / ${times.indexOf(end - 0.5) + 3}`;
        return [label, bar];
      }),
    );
    rows.querySelectorAll("button")[Math.min(focused, bars.length - 1)]?.focus();
  }

  draw(-1);
  return {
    element,
    draw,
    open({ log, failure, ...update }) {
      const withIds = (/** @type {unknown} */ ids) => operations.filter(({ id }) => Array.isArray(ids) && ids.includes(id));
      operations = operationsIn(String(log));
      [contradiction, named, failedAt] = [withIds(failure?.operations), withIds(failure?.namedOperations), Number(failure?.at)];
      entries = Array.isArray(update.entries) ? update.entries : [];
      answers = Array.isArray(update.answers) ? update.answers : [];
      element.hidden = isOptional && !contradiction.length && !named.length;
    },
  };
}
