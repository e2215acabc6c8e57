// Code that is on published pages must always work: tests/snippets has examples.
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { test } from "./test.mjs";
import { start, until } from "./visit.mjs";
import { openSnippet } from "./snippet.mjs";

const FOLDER = fileURLToPath(new URL("../snippets/", import.meta.url));
const { browser, site, stop } = await start();
after(stop);

const files = (await readdir(FOLDER, { recursive: true })).filter((name) => name.endsWith(".html")).sort();

test("every format has a snippet", async () => {
  const forms = await Promise.all(files.map(async (name) => (await read(name)).form));
  assert.deepEqual([...new Set(forms)].sort(), ["frame", "link", "markdown", "tag"]);
  assert.ok(files.length >= 11, files.join(" "));
});

for (const name of files) {
  test(`${name} still opens`, async () => {
    const { form, now, told, snippet } = await read(name);
    const opened = await openSnippet(browser, site, form, snippet);
    await until(opened.frame, isAt, now ?? snippet.match(/pin=(?:"|)1-[0-9a-f]{16}-(S\d+-t\d+-c\d+)/)[1]);
    // The notice about the pin may appear a little after the moment is reached.
    if (told || now) await opened.says(told ?? "Raft Playground has changed since");
    else
      assert.deepEqual(
        (await opened.state()).notices.filter((words) => !words.includes("You opened a shared moment")),
        [],
      );
    assert.deepEqual(opened.errors, []);
  });
}

/** In the page: whether leader, highest term and highest commit index are those, as a pin writes them. */
function isAt(facts) {
  const state = document.querySelector("raft-playground")?.state;
  const highest = (fact) => Math.max(...state.servers.map((server) => server[fact]));
  return state && `S${state.leader ?? 0}-t${highest("term")}-c${highest("commit_index")}` === facts;
}

/** The facts in the first line of a file, and its snippet. */
async function read(name) {
  const text = await readFile(FOLDER + name, "utf8");
  const [, head, snippet] = text.match(/^<!-- (.*) -->\n([^]*)$/) ?? assert.fail(`${name}: the first line must describe the snippet`);
  const facts = Object.fromEntries([...head.matchAll(/(\w+)="([^"]*)"/g)].map(([, fact, value]) => [fact, value]));
  return { ...facts, snippet };
}
