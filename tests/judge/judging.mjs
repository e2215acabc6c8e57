// The judge of Write Raft, right here in Node.js: a page would also play each run.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { mock } from "node:test";
import { explain, unsupportedIn } from "../../www/write/view/explain.js";
import { TopicJudge } from "../../www/write/judge/beyond/topic-judge.js";
import { Judge } from "../../www/write/judge/judge.js";
import { Cluster } from "../../www/write/judge/cluster.js";
import { Server } from "../../www/write/judge/server.js";
import { asFunction, asScript } from "../../www/write/sandbox/script.js";
import { checkOf, fileOf, loadTask, taskOf } from "../../www/write/tasks/tasks.js";
import { DIST, FILES } from "../page/serve.mjs";
import { plain } from "../page/writing.mjs";
import { assertProven } from "./proofs.mjs";

const { SANDBOX, fetchFile } = await import(DIST + FILES);
// Node.js doesn't fetch files.
const fetching = mock.method(globalThis, "fetch", (address) => readFile(address));
const glue = String(await fetchFile("sandbox.js"));
const [module, ...parts] = await Promise.all(SANDBOX.map((name) => fetchFile(name).then(WebAssembly.compile)));
fetching.mock.restore();
const program = new Function(`return ${asScript(glue)}`)();
program.initSync({ module, parts });
export const simulation = await program.open_simulation();
await loadTask("store");
/** As in the worker. */
const SimulatedDate = { now: () => Math.floor(Server.current.now / 1_000) };

/** The judge of a task with this file. Throws if that has a syntax error. */
function judgeOf(name, file) {
  // The page stops a worker that is stuck.
  let turns = 0;
  const turn = () => assert.ok(++turns < 1e6, "The loop never ends");
  const create = new Function("Date", "turn", `return ${asFunction(file).replaceAll("while (", "while (turn(), ")}`)(SimulatedDate, turn);
  const { topic } = taskOf(name);
  return topic ? new TopicJudge(simulation, create, topic) : new Judge(simulation, new Cluster(create));
}

/** Stands in for a `Sandbox`. Each twin takes its turns more often, so that later seeds overtake earlier ones. */
export function sandboxWith(name, text, slowness = 4) {
  const judge = judgeOf(name, fileOf(name, text));
  return {
    twin: () => sandboxWith(name, text, 1),
    dismiss() {},
    async do({ check }, hear = () => {}) {
      for (const news of judge.check(check)) {
        const sent = JSON.parse(JSON.stringify({ id: 1, ...news }));
        if (news.isDone) return sent;
        hear(sent);
        for (let left = slowness; left; left -= 1) await null;
      }
    },
  };
}

/**
 * Checks the learner's text for a task. The result has what is wrong, if anything, and the words that the learner reads.
 * `check` changes the task's check, and `film` is for a run of its own.
 */
export function judge(name, text, { film, ...check } = {}) {
  const file = fileOf(name, text, check);
  let [last, runs] = [{ wrong: unsupportedIn(file) }, 0];
  let judge;
  try {
    judge = judgeOf(name, file);
  } catch (error) {
    last = { wrong: { sign: "Syntax", headline: String(error) } };
  }
  if (film) return judge.film(film, true);
  for (const news of last.wrong ? [] : judge.check({ ...checkOf(name), ...check })) [last, runs] = [news, news.runs ?? runs];
  if (!last.wrong) return { ...last, words: plain(["It passes.", ...last.remarks].join("\n")) };
  const { headline, reply, detail, aside, where, inCall, facts } = explain(last.wrong, taskOf(name), file);
  if (reply) assertProven(reply, last.wrong, judge.cluster.calls);
  const words = [headline, reply, detail, aside, where, inCall, ...facts.map((fact) => fact.join(" "))].filter(Boolean).join("\n");
  return { ...last, runs, reply, words: plain(words) };
}
