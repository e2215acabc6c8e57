// The random runs of a whole-file task, on several workers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { runInParallel } from "../../www/write/sandbox/pool.js";
import { checkOf } from "../../www/write/tasks/tasks.js";
import { RAFT } from "../page/writing.mjs";
import { judge, sandboxWith } from "./judging.mjs";

const SHORT = { runs: 23, seconds: 2, scenes: [], isVerdictOnly: true };
const on = (cores, text, onUpdate = () => {}) => runInParallel(sandboxWith("all", text), { ...checkOf("all"), ...SHORT }, onUpdate, cores);

test("three workers give the counts and the remarks of one, and report each run once", async () => {
  const careless = RAFT.replace(/function (onVote|onAppended)\(.*\n/g, "$&  if (args.term !== currentTerm) return;\n");
  const alone = judge("all", careless, SHORT);
  assert.ok(alone.remarks.length);
  const updates = [];
  const { counts, remarks } = await on(3, careless, ({ runs }) => runs && updates.push(runs));
  assert.deepEqual([counts, remarks], [alone.counts, alone.remarks]);
  assert.deepEqual([updates.length, updates.at(-1)], [23, 23]);
});

test("the first failure is that of the lowest seed, although another worker finds a later one first", async () => {
  const forgetful = RAFT.replace('"votedFor", ', "");
  const alone = judge("all", forgetful, SHORT);
  assert.ok(judge("all", forgetful, { ...SHORT, firstSeed: 11 }).failure && alone.runs < 10);
  const { seed, failure } = await on(3, forgetful);
  assert.deepEqual([seed, failure.at, failure.headline], [alone.runs + 1, alone.failure.at, alone.failure.headline]);
});

test("a failure is reported before its replay, as soon as the earlier seeds have passed", async () => {
  const [updates, failure] = [[], { headline: "Wrong" }];
  let pass, finishReplay;
  const fail = (onUpdate) => {
    onUpdate({ failure });
    assert.deepEqual(updates, []);
    pass({});
    return new Promise((resolve) => (finishReplay = resolve));
  };
  const createExtraWorker = () => ({ runJob: async ({ check }, onUpdate) => (check.runs ? fail(onUpdate) : {}) });
  const sandbox = { createExtraWorker, releaseExtraWorker() {}, runJob: () => new Promise((resolve) => (pass = resolve)) };
  const onUpdate = (update) => updates.push(update) && finishReplay({ failure });
  assert.equal((await runInParallel(sandbox, { runs: 20 }, onUpdate, 2)).seed, 2);
  assert.deepEqual(updates, [{ failure }]);
});

test("stopping the first sandbox removes the others, even if the runs have no end", async () => {
  const removed = new Set();
  const createExtraWorker = () => {
    let end;
    return { runJob: () => new Promise((resolve) => (end = resolve)), remove: () => removed.add(end) && end(null) };
  };
  assert.equal(
    await runInParallel(
      { createExtraWorker, releaseExtraWorker: (worker) => worker.remove(), runJob: async () => null },
      { runs: Infinity },
      () => {},
      64,
    ),
    null,
  );
  assert.equal(removed.size, 7);
});

test("after a failure that doesn't repeat, all other seeds are still run", async () => {
  const runJob = async ({ check }, onUpdate) => {
    if (check.firstSeed === 2) onUpdate({ failure: { headline: "Once" } });
    return { counts: { commits: check.runs - check.firstSeed + 1 } };
  };
  assert.equal((await runInParallel({ runJob }, { runs: 30 }, () => {}, 1)).counts.commits, 30);
});
