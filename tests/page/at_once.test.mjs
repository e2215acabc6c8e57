// A host page can use a playground at once, before its program and the parts that it needs have arrived.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after } from "node:test";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";

const { openPage, stop } = await start();
after(stop);

/** With the fewest parts, and with the most. */
const SETTINGS = [
  { panels: "none", autoplay: "false" },
  { panels: "all", autoplay: "true" },
];

const reference = (name) => readFileSync(new URL(`../../docs/${name}.md`, import.meta.url), "utf8");
const EMBEDDING = reference("embedding");
/** The code in the first column of a table. */
const firstColumn = (table) => [...table.matchAll(/^\| (`.*?) \|/gm)].flatMap(([, cell]) => cell.match(/[^`]+(?=`(,|$))/g));
const METHODS = firstColumn(EMBEDDING.match(/### Methods and properties\n([^]*?)<!-- values/)[1]);
const VALUES = firstColumn(EMBEDDING.match(/<!-- values([^]*?)<!-- \/values/)[1]);
/** These have every kind of statement: see crates/experiment/tests/reference.rs. Each also has a last line to go to. */
const SCENARIOS = [...reference("scenario-language").matchAll(/```raft\n([^]*?)```/g)].map(([, text]) => {
  const [body, ...solution] = text.split(/^(?=solution)/m);
  return { text: [body, "wait 1us\n", ...solution].join(""), end: `line ${body.split("\n").length}` };
});

/** How to call each method. */
const CALLS = {
  "play()": (raft) => raft.play(),
  "pause()": (raft) => raft.pause(),
  "step()": (raft) => raft.step(),
  "seek(moment)": (raft) => raft.seek("100ms"),
  "run(statement)": (raft) => raft.run("crash S1"),
  "open(scenario)": (raft) => raft.open("log-replication"),
  "holds(condition)": (raft) => raft.holds("no violation"),
  "value(name)": (raft) => raft.value("term"),
  state: (raft) => raft.state,
  link: (raft) => raft.link,
  version: (raft) => raft.version,
};

/** Adds a playground with each of the settings, and calls `act` with each, in the page. */
async function tryAll(act, argument, text = "") {
  const { page, errors } = await openPage("", { realFrames: true });
  await page.evaluate(`(${addAll})(${act}, ${JSON.stringify([argument, SETTINGS, text])})`);
  assert.deepEqual(errors, []);
}

/** In the page. */
async function addAll(act, [argument, all, text]) {
  await customElements.whenDefined("raft-playground");
  const add = async (settings) => {
    const raft = document.createElement("raft-playground");
    for (const [name, value] of Object.entries({ loading: "eager", seed: 1, speed: 1, style: "height: 240px", ...settings }))
      raft.setAttribute(name, value);
    if (text) raft.append(Object.assign(document.createElement("script"), { type: "text/raft", textContent: text }));
    document.body.append(raft);
    await act(raft, argument);
  };
  await Promise.all(all.map(add));
}

test("every method can be called at once", async () => {
  assert.deepEqual(METHODS, Object.keys(CALLS));
  await tryAll(`async (raft) => { for (const call of [${Object.values(CALLS)}]) await call(raft); }`);
});

test("every value can be read", async () => {
  assert.ok(VALUES.length > 30);
  await tryAll(async (raft, names) => {
    for (const name of names) await raft.value(name);
  }, VALUES);
});

test("every statement runs, in a scenario inside the element and in one that the host page opens", async () => {
  await tryAll(
    async (raft, [{ end }, ...opened]) => {
      const seek = async (end) => {
        // What is opened is there in the next task.
        await new Promise((resolve) => setTimeout(resolve));
        await raft.seek(end);
        await new Promise((resolve) => setTimeout(resolve));
        if (!raft.state.now_us) throw new Error(`${raft.state.scenario?.title} did not run`);
      };
      await seek(end);
      for (const { text, end } of opened) {
        await raft.open(text);
        await seek(end);
      }
    },
    SCENARIOS,
    SCENARIOS[0].text,
  );
});

test("a changed attribute takes effect when the playground is ready", async () => {
  await tryAll(async (raft) => {
    while (!raft.shadowRoot.querySelector(".mount")) await new Promise((resolve) => setTimeout(resolve));
    raft.panels = "stage why";
    raft.speed = "1/10";
    raft.controls = "time";
    while (raft.state?.speed !== "1/10") await new Promise((resolve) => setTimeout(resolve));
  });
});
