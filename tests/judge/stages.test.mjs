// The stages of the two whole-file tasks.
import assert from "node:assert/strict";
import { test } from "node:test";
import { STAGE_SCENES, TOPICS } from "../../www/write/judge/beyond/topics.js";
import { FIGURE_2_SCENES } from "../../www/write/judge/judge.js";
import * as apply from "../../www/write/judge/scenes/apply.js";
import * as clients from "../../www/write/judge/scenes/clients.js";
import * as elections from "../../www/write/judge/scenes/elections.js";
import * as snapshots from "../../www/write/judge/scenes/snapshots.js";
import { RAFT_STAGES, STORE_STAGES } from "../../www/write/tasks/stages.js";
import { Suite } from "../../www/write/sandbox/suite.js";
import { Outline } from "../../www/write/editor/syntax.js";
import { checkOf, taskOf } from "../../www/write/tasks/tasks.js";
import { sampleOf } from "../sweep.mjs";
import { judge, sandboxWith } from "./judging.mjs";
import { PATIENT, storeAfter } from "./staged_store.mjs";
import { changed, STORE } from "./stores.mjs";

const namesIn = (stages) => stages.flatMap(({ tests }) => tests.flatMap(({ scenes = [] }) => scenes));

test("the stages have each scene of the whole check, with logs that get full, and name no other", () => {
  const figure2 = Object.keys(FIGURE_2_SCENES);
  assert.deepEqual(namesIn(RAFT_STAGES), figure2);
  assert.deepEqual(
    namesIn(STORE_STAGES).filter((name) => !STAGE_SCENES[name]),
    figure2,
  );
  const staged = namesIn(STORE_STAGES.filter(({ hasUnlimitedLog }) => !hasUnlimitedLog));
  const missing = Object.keys(TOPICS.store.scenes).filter((name) => !staged.includes(name));
  assert.deepEqual(missing, [], "Add these scenes to www/write/tasks/stages.js");
});

test("no two scenes have the same name, so none replaces another in a topic", () => {
  const names = [FIGURE_2_SCENES, ...[apply, clients, elections, snapshots].flatMap(Object.values)].flatMap(Object.keys);
  assert.deepEqual(names, [...new Set(names)]);
});

test("a store that has done the first stages passes those, fails the next one, and leaves the rest untried", async () => {
  for (const done of sampleOf([0, 1, 2, 3, 4], 3)) {
    const suite = new Suite(STORE_STAGES, checkOf("store"), sandboxWith("store", storeAfter(done)));
    const { failure } = await suite.run(() => {});
    const tried = STORE_STAGES.map(({ tests }) => tests.every((test) => suite.statuses.has(test)));
    assert.deepEqual([suite.currentStage, tried.indexOf(false)], [done, done + 1], failure.headline);
  }
});

test("a stage needs no later one, also with another Raft and other timeouts", () => {
  const cases = [PATIENT, []].flatMap((raft) => [1, 2, 3, 4, 5, 6].map((rolls) => [raft, "restartElectionTimer();".repeat(rolls)]));
  for (const [raft, rolls] of sampleOf(cases, cases.length)) {
    for (const [index, stage] of STORE_STAGES.slice(0, 4).entries()) {
      const check = { scenes: namesIn([stage]), hasUnlimitedLog: stage.hasUnlimitedLog, runs: 0, isVerdictOnly: true };
      assert.match(judge("store", `${storeAfter(index + 1, raft)}\n${rolls}`, check).output, /^It passes/, stage.name);
    }
  }
});

test("the picture of an early stage has unlimited logs, too, also after a click", () => {
  const { replay } = judge("store", storeAfter(3), { scenes: ["logFillsUp"], hasUnlimitedLog: true, runs: 0, replaysFirstRun: true });
  assert.equal(judge("store", storeAfter(3), { replay }).failure, undefined);
  assert.equal(judge("store", storeAfter(3), { replay: { ...replay, hasUnlimitedLog: false } }).failure.kind, "LogFull");
});

test("the stage Install finds a table of clients that outlives a snapshot, and a candidate that doesn't step down", () => {
  const { tests } = STORE_STAGES.find(({ name }) => name === "Install");
  for (const [name, expected, ...change] of [
    ["A repeat is in the snapshot", /twice/, "  loadState(data);", "  loadState(sessions[9] ? { ...data, sessions } : data);"],
    ["A candidate gets a snapshot", /stays a candidate/, "if (follow(term)) install", "if (term === currentTerm) install"],
  ]) {
    const check = { scenes: tests.find((test) => test.name === name).scenes, runs: 0, isVerdictOnly: true };
    assert.match(judge("store", changed(STORE, ...change), check).output, expected);
  }
});

test("the store's first file shows onRead, but leaves the reads to onCommand", () => {
  const { start } = taskOf("store");
  assert.ok(start.includes("function onRead(command, answer)") && !new Outline(start).find("onRead"));
});
