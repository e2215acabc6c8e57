// The methods and events of the element.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { allThere, holds, pass, start, until } from "./visit.mjs";

const { openPage, stop } = await start();
after(stop);

const eager = (attributes) => `<raft-playground id=one loading=eager ${attributes}></raft-playground>`;
const STILL = eager("seed=8 servers=3 paused");

/** Opens a page that records the events of a playground. */
async function visit(body = STILL) {
  const head = `<script>
    window.told = [];
    for (const type of ["ready", "change", "leader", "commit", "goal", "violation", "line", "error"]) {
      addEventListener(type, ({ target, detail }) => target.id === "one" && told.push([type, detail]), true);
    }
  </script>`;
  const visit = await openPage(body, { head });
  await allThere(visit.page);
  await until(visit.page, () => told.some(([type]) => type === "ready"));
  return visit;
}

const state = (page) => page.evaluate(() => document.getElementById("one").state);
const told = (page, type) => page.evaluate((type) => told.filter((news) => news[0] === type).map((news) => news[1]), type);
/** Calls a method, and returns its result or its error message. */
const ask = (page, verb, ...words) =>
  page.evaluate(
    ([verb, words]) =>
      document
        .getElementById("one")
        [verb](...words)
        .catch((why) => `rejected: ${why.message}`),
    [verb, words],
  );

test("statements run one after the other, and each promise returns the results", async () => {
  const { page, errors } = await visit();
  const answers = await page.evaluate(() => {
    const one = document.getElementById("one");
    return Promise.all(
      ["elect S1", "request set x 7", "until all value x 7", "crash leader", "expect no leader"].map((line) => one.run(line)),
    );
  });
  assert.match(answers[0][0], /^At 0\.\d+ s: .*S1/);
  assert.match(answers[2][0], /^At 0\.\d+ s/);
  assert.match(answers[3][0], /^S1 crashes/);
  assert.deepEqual(answers[4], ["This is true"]);
  assert.equal(await ask(page, "value", "S1 role"), "crashed");
  assert.equal(await ask(page, "value", "S2 value x"), "7");
  assert.equal(await ask(page, "holds", "S2 value x 7 and S1 is crashed"), true);
  assert.deepEqual(await told(page, "error"), []);
  assert.deepEqual(errors, []);
});

test("an error has its position and the closest word, and is sent as an event", async () => {
  const { page, errors } = await visit();
  for (const [verb, words, expected] of [
    ["run", "crahs leader", "line 1, column 1: “crahs”: unknown statement; did you mean “crash”?"],
    ["run", "crash S1\nrestart S1\ncrash leader", "line 3: There is no leader"],
    ["seek", "strat", "“strat” is not a moment"],
    ["seek", "line 3", "no scenario"],
    ["open", "election-frist", "there is no lesson “election-frist”. Did you mean “election-first”?"],
    ["open", "servers 3\ncrahs S1\n", "line 2, column 1: “crahs”: unknown statement; did you mean “crash”?"],
    ["holds", "S1 leeds", "did you mean “leads”?"],
    ["value", "leadr", "Did you mean “leader”?"],
  ]) {
    const answer = await ask(page, verb, words);
    assert.ok(String(answer).startsWith("rejected: ") && answer.includes(expected), `${verb} ${words}: ${answer}`);
  }
  await until(page, () => told.filter(([type]) => type === "error").length === 2);
  const [first] = await told(page, "error");
  assert.match(first.message, /did you mean “crash”\?$/);
  assert.deepEqual(errors, []);
});

test("play, pause, step, seek, open and link work", async () => {
  const { page, context, errors } = await visit();
  await ask(page, "play");
  await until(page, () => document.getElementById("one").state.playing);
  await ask(page, "pause");
  await until(page, () => !document.getElementById("one").state.playing);
  const before = await state(page);
  await ask(page, "step");
  await until(page, (events) => document.getElementById("one").state.events === events + 1, before.events);
  await ask(page, "seek", "2.4s");
  await until(page, () => document.getElementById("one").state.now_us === 2_400_000);
  const there = await state(page);
  const link = await page.evaluate(() => document.getElementById("one").link);
  assert.match(link, /#r1[zt]\.[\w-]+$/);
  await ask(page, "open", "election-first");
  await until(page, () => document.getElementById("one").state.scenario?.name === "election-first");
  await ask(page, "open", "title Mine\nservers 4\nelect S4\nsay S4 leads.\n");
  await until(page, () => document.getElementById("one").state.scenario?.title === "Mine");
  await ask(page, "seek", "line 4");
  await until(page, () => document.getElementById("one").state.leader === 4);
  const other = await context.newPage();
  await other.goto(link);
  await holds(other, (state, digest) => state.digest === digest, there.digest);
  assert.deepEqual(errors, []);
});

test("each promise is settled: by another action, by a new run, and when the element is removed", async () => {
  for (const [what, expected] of [
    [(one) => one.pause(), /^Canceled at /],
    [(one) => one.open("election-first"), /^Canceled at /],
    [(one) => one.setAttribute("seed", "9"), /removed before it could reply/],
    [(one) => one.remove(), /removed before it could reply/],
  ]) {
    const { page, errors, close } = await visit();
    const { now_us } = await state(page);
    await page.evaluate(() => {
      const one = document.getElementById("one");
      window.asked = ["wait 80000s", "crash S1"].map((line) =>
        one.run(line).then(
          () => "done",
          (why) => why.message,
        ),
      );
    });
    // Wait until the first statement is running.
    await holds(page, (state, before) => before < state.now_us, now_us);
    await page.evaluate(`(${what})(document.getElementById("one"))`);
    const answers = await page.evaluate(() => Promise.all(asked));
    for (const answer of answers) assert.match(answer, expected, String(what));
    assert.deepEqual(errors, []);
    await close();
  }
});

test("events have plain data, and a listener can call the playground at once", async () => {
  const { page, errors } = await visit(
    `<raft-playground id=one loading=eager><script type="text/raft">
title Told
servers 3
seed 8

goal a leader
until a leader
request set x 1
until all value x 1
say That is all.
</script></raft-playground>`,
  );
  await page.evaluate(() => {
    window.asked = [];
    addEventListener("leader", ({ target }) => target.value("leader").then((word) => asked.push([target.state.leader, word])), true);
  });
  assert.equal((await told(page, "change")).at(-1).scenario, "Told");
  await ask(page, "play");
  await until(page, () => document.getElementById("one").state.scenario.over);
  await until(page, () => told.some(([type, detail]) => type === "line" && detail.says === "That is all."));
  const leader = (await told(page, "leader")).at(-1);
  assert.equal(leader.leader, (await state(page)).leader);
  assert.equal((await told(page, "commit")).at(-1).index, 1);
  const [goal] = await told(page, "goal");
  assert.deepEqual([goal.line, goal.condition, goal.is_last], [6, "a leader", true]);
  assert.ok((await page.evaluate(() => asked)).some(([shown, word]) => `S${shown}` === word));
  assert.ok((await told(page, "change")).length < 12, "not one for each frame");
  assert.deepEqual(await told(page, "error"), []);
  assert.deepEqual(errors, []);
});

test("out of sight time stops, but method calls still work", async () => {
  const { page, errors } = await visit(`${eager("seed=8 servers=3 speed=1")}<div style="height: 5000px"></div>`);
  await until(page, () => document.getElementById("one").state.leader);
  await page.evaluate(() => scrollTo(0, 5000));
  await until(page, () => {
    const now = document.getElementById("one").state.now_us;
    const isStill = now === window.last;
    window.last = now;
    return isStill;
  });
  const before = await state(page);
  await pass(page, 300);
  assert.equal(await page.evaluate(() => window.testClock.wantsFrames()), false, "no frames are requested");
  assert.equal((await state(page)).now_us, before.now_us);
  const [said] = await ask(page, "run", "wait 60s");
  assert.match(said, /^At \d+\.\d+ s/);
  assert.equal((await state(page)).now_us, before.now_us + 60_000_000);
  assert.deepEqual(errors, []);
});
