// The random runs of a summit, on several workers.
import assert from "node:assert/strict";
import { test } from "node:test";
import { inParallel } from "../../www/write/sandbox/pool.js";
import { checkOf } from "../../www/write/tasks/tasks.js";
import { RAFT } from "../page/writing.mjs";
import { judge, sandboxWith } from "./judging.mjs";

const SHORT = { runs: 23, seconds: 2, scenes: [], isBrief: true };
const on = (cores, text, hear = () => {}) => inParallel(sandboxWith("all", text), { ...checkOf("all"), ...SHORT }, hear, cores);

test("three workers give the counts and the remarks of one, and report each run once", async () => {
  const careless = RAFT.replace(/function (onVote|onAppended)\(.*\n/g, "$&  if (args.term !== currentTerm) return;\n");
  const alone = judge("all", careless, SHORT);
  assert.ok(alone.remarks.length);
  const heard = [];
  const { counts, remarks } = await on(3, careless, ({ runs }) => runs && heard.push(runs));
  assert.deepEqual([counts, remarks], [alone.counts, alone.remarks]);
  assert.deepEqual([heard.length, heard.at(-1)], [23, 23]);
});

test("the first failure is that of the lowest seed, although another worker finds a later one first", async () => {
  const forgetful = RAFT.replace('"votedFor", ', "");
  const alone = judge("all", forgetful, SHORT);
  assert.ok(judge("all", forgetful, { ...SHORT, firstSeed: 11 }).wrong && alone.runs < 10);
  const { seed, wrong } = await on(3, forgetful);
  assert.deepEqual([seed, wrong.at, wrong.headline], [alone.runs + 1, alone.wrong.at, alone.wrong.headline]);
});

test("a verdict is told before its picture, as soon as the earlier seeds have passed", async () => {
  const [heard, wrong] = [[], { headline: "Wrong" }];
  let pass, draw;
  const fail = (hear) => {
    hear({ wrong });
    assert.deepEqual(heard, []);
    pass({});
    return new Promise((resolve) => (draw = resolve));
  };
  const twin = () => ({ do: async ({ check }, hear) => (check.runs ? fail(hear) : {}) });
  const sandbox = { twin, dismiss() {}, do: () => new Promise((resolve) => (pass = resolve)) };
  const hear = (news) => heard.push(news) && draw({ wrong });
  assert.equal((await inParallel(sandbox, { runs: 20 }, hear, 2)).seed, 2);
  assert.deepEqual(heard, [{ wrong }]);
});

test("stopping the first sandbox removes the others, even if the runs have no end", async () => {
  const removed = new Set();
  const twin = () => {
    let end;
    return { do: () => new Promise((resolve) => (end = resolve)), remove: () => removed.add(end) && end(null) };
  };
  assert.equal(await inParallel({ twin, dismiss: (twin) => twin.remove(), do: async () => null }, { runs: Infinity }, () => {}, 64), null);
  assert.equal(removed.size, 7);
});
