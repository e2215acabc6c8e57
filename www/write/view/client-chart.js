// The clients above the picture: their latest operations, each as a bar from its request to its answer, with the servers that it
// has asked and its committed entries. After an answer that isn't linearizable, only the operations that contradict each other. Those
// that the result names are always there, and marked.
import { button, fill, make } from "./dom.js";
import { tr } from "../../language/tr.js";
/** @import { Chart, News } from "../types.js" */

/**
 * Times are in microseconds.
 *
 * @typedef {object} Operation
 * @property {string} id its client and its serial number
 * @property {string} words as in a result
 * @property {number} called
 * @property {{ at: number, server: number }[]} attempts
 * @property {number} ended infinite if it never does
 * @property {string} answer
 */

const ROWS = 3;

/**
 * Reads the lines about clients that crates/guests/src/log.rs writes.
 *
 * @param {string} log from the sandbox
 * @returns {Operation[]}
 */
export function operationsIn(log) {
  /** @type {Map<string, Operation>} */
  const operations = new Map();
  for (const [line] of log.matchAll(/^\{("answer":[^,]*,|"asks":\d,)?"client":\d+,("done":"[\w -]*",)?"number":\d+,"time":"[\d.]+"\}$/gm)) {
    const { client, number: serial, done, asks, time } = JSON.parse(line.replace(/"answer":[^,]*,/, ""));
    const [id, at, answer] = [`${client} ${serial}`, Math.round(1_000 * time), line.match(/"answer":([^,]*)/)?.[1]];
    const known = operations.get(id);
    if (!known)
      operations.set(id, {
        id,
        words: tr(`C${client}'s request ${serial} (${String(done)})`),
        called: at,
        attempts: [],
        ended: Infinity,
        answer: "",
      });
    else if (asks) known.attempts.push({ at, server: asks });
    else Object.assign(known, { ended: at, answer: answer === '"none"' ? tr("gives up") : resultOf(String(done), String(answer)) });
  }
  return [...operations.values()];
}

/** @param {string} words of the operation @param {string} answer */
function resultOf(words, answer) {
  if (words.startsWith("set")) return answer === "null" ? tr("→ done") : tr(`→ was ${answer}`);
  return answer === "null" ? tr("→ no value") : `→ ${answer}`;
}

/** The servers that were asked, in their order. @param {Operation["attempts"]} attempts */
function routeOf(attempts) {
  const servers = attempts.map(({ server }) => `S${server}`);
  return servers.length <= 3 ? servers.join(" ↻ ") : tr(`${servers[0]} ↻ … ↻ ${servers.at(-1)} (${servers.length} tries)`);
}

/**
 * What a client has got by now. It names the server, if the route would suggest another one.
 *
 * @param {Operation} operation
 * @param {NonNullable<News["answers"]>} answers from the sandbox
 * @param {number} now
 * @param {boolean} isNamed whether the result may speak of an answer that hasn't arrived
 */
export function answerOf({ id, attempts, ended, answer }, answers, now, isNamed) {
  const servers = answers.flatMap((sent) => (sent?.operation === id && sent.at <= Math.min(ended, now) ? Number(sent.server) : []));
  const server = servers.at(-1);
  if (now < ended) return server && isNamed ? tr(`waits for S${server}'s answer`) : tr("waits");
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
 * @param {boolean} [isAside] whether the task isn't about clients. Then it is there only if the result is
 * @returns {Chart}
 */
export function chartOf(seek, isAside = false) {
  /** @type {Operation[]} */
  let all = [];
  /** @type {Operation[]} */
  let contradiction = [];
  /** @type {Operation[]} */
  let named = [];
  /** @type {NonNullable<News["entries"]>} */
  let entries = [];
  /** @type {NonNullable<News["answers"]>} */
  let answers = [];
  let wrongAt = 0;
  let drawn = "";
  const [caption, rows] = [make("small"), make("div", { className: "rows" })];
  const element = make("div", { className: "operations", role: "group", "aria-label": tr("Clients"), hidden: isAside }, caption, rows);

  /** @param {number} now */
  function draw(now) {
    const contradicts = 0 < contradiction.length && wrongAt <= now;
    const begun = all.filter(({ called }) => called <= now);
    // Those that wait stay in sight, if the named ones leave room.
    const rank = (/** @type {Operation} */ one) => (named.includes(one) ? now + 1 : Math.min(one.ended, now));
    const latest = begun.toSorted((one, other) => rank(one) - rank(other)).slice(-ROWS);
    const shown = begun.filter((operation) => [...(contradicts ? contradiction : latest), ...named].includes(operation));
    const bars = shown.map((operation) => {
      const { id, called, attempts, ended, words } = operation;
      const isNamed = named.includes(operation);
      const stored = entriesOf(entries.flatMap((entry) => (entry?.operation === id && entry.at <= now ? Number(entry.index) : [])));
      const end = ended <= now ? ended : Infinity;
      return {
        name: words,
        isNamed,
        stored,
        called,
        end,
        route: routeOf(attempts.filter(({ at }) => at <= now)),
        answer: answerOf(operation, answers, now, isNamed),
      };
    });
    if (drawn === JSON.stringify([contradicts, bars])) return;
    drawn = JSON.stringify([contradicts, bars]);
    // The columns show the order of requests and answers, and not their times.
    const times = [...new Set(bars.flatMap(({ called, end }) => [called, end - 0.5]))].sort((one, other) => one - other);
    const focused = [...rows.querySelectorAll("button")].findIndex((bar) => bar.matches(":focus"));
    element.classList.toggle("contradiction", contradicts);
    caption.textContent = contradicts
      ? tr("No order of the requests explains these answers")
      : bars.length
        ? tr("Clients: the latest requests, and the servers asked")
        : tr("No client has asked yet");
    fill(
      rows,
      bars.flatMap(({ name, isNamed, stored, called, end, route, answer }, row) => {
        const words = `${name} ${stored}`.trim();
        const properties = {
          className: isNamed ? "named" : "",
          title: tr("Go to this moment"),
          "aria-label": tr(`${words}: ${route.replaceAll("↻", tr("then"))}, ${answer.replace("→", tr("answer"))}`),
        };
        const bar = button([make("span", {}, route), make("b", {}, answer)], () => seek(end < Infinity ? end : called), properties);
        const label = make("span", { "aria-hidden": true }, isNamed ? make("mark", {}, name) : name, " ", make("small", {}, stored));
        label.style.gridArea = `${row + 1} / 1`;
        bar.style.gridArea = `${row + 1} / ${times.indexOf(called) + 2} / auto / ${times.indexOf(end - 0.5) + 3}`;
        return [label, bar];
      }),
    );
    rows.querySelectorAll("button")[Math.min(focused, bars.length - 1)]?.focus();
  }

  draw(-1);
  return {
    element,
    draw,
    open({ log, wrong, ...news }) {
      const among = (/** @type {unknown} */ ids) => all.filter(({ id }) => Array.isArray(ids) && ids.includes(id));
      all = operationsIn(String(log));
      [contradiction, named, wrongAt] = [among(wrong?.operations), among(wrong?.named), Number(wrong?.at)];
      entries = Array.isArray(news.entries) ? news.entries : [];
      answers = Array.isArray(news.answers) ? news.answers : [];
      element.hidden = isAside && !contradiction.length && !named.length;
    },
  };
}
