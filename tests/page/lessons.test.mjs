// Lessons, read to their end with the keyboard alone, as beginners see them. That every lesson can be read to its end,
// whatever the reader does, is tested natively (src/features/tests/open_lessons.rs).
import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { after } from "node:test";
import { test } from "./test.mjs";
import { holds, look, newPage, pass, ready, start } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

/** What the reader can do next. */
const turn = (page) =>
  look(page, (root) => ({
    answers: root.querySelectorAll(".quiz [data-control='answer']:not([aria-disabled])").length,
    asks: Boolean(root.querySelector(".quiz")),
    types: Boolean(root.querySelector(".quiz input")),
    goesOn: Boolean(root.querySelector("[data-control='next-sentence']:not([aria-disabled])")),
  }));

/** Presses Tab until the focus is on the nth answer, or in the field for one, and returns whether it was found. */
async function tabTo(page, place) {
  for (let [steps, passed] = [0, 0]; steps < 80; steps += 1) {
    await page.keyboard.press("Tab");
    const isThere = await look(page, (root) => Boolean(root.activeElement?.matches(".quiz :is([data-control='answer'], input)")));
    if (isThere && ++passed === place) return;
  }
  assert.fail("an answer cannot be reached");
}

/** Lets the cluster play until it waits for the reader, or the lesson is over. */
async function settle(page) {
  await pass(page, 60);
  await holds(page, ({ playing, scenario }) => !playing || scenario?.over, null, { frameMs: 100, framesPerLook: 4 });
}

/** Two lessons for each kind of question: what is said, how many, which server, which servers, and any other. */
async function lessons() {
  const kinds = new Map();
  for (const file of (await readdir("scenarios")).sort().filter((file) => file.endsWith(".raft"))) {
    const text = await readFile(`scenarios/${file}`, "utf8");
    for (const [, rule] of text.matchAll(/^decide\b(.*)/gm)) {
      const kind = rule.trim() && (rule.match(/how many|which servers?/)?.[0] ?? "whether");
      kinds.set(kind, [...(kinds.get(kind) ?? []), file.slice(0, -5)]);
    }
  }
  assert.equal(kinds.size, 5);
  return new Set([...kinds.values()].flatMap((names) => [names[0], names.at(-1)]));
}

test("lessons with all kinds of questions can be read with the keyboard alone, whatever the answers are", async () => {
  const { page, errors } = await newPage(browser, { firstVisit: true });
  await page.goto(site.url);
  await ready(page);
  await page.evaluate(() => document.querySelector("raft-playground").open("basics-1-crash"));
  // Faster takes fewer frames. At this speed, messages are still drawn.
  for (let presses = 0; presses < 3; presses += 1) await page.keyboard.press("+");
  await holds(page, ({ speed }) => speed === "1/5");
  for (const [at, name] of [...(await lessons())].entries()) {
    await page.evaluate((name) => document.querySelector("raft-playground").open(name), name);
    await settle(page);
    for (let now = await turn(page); now.asks || now.goesOn; now = await turn(page)) {
      if (now.asks) {
        // The first answer in one lesson, and the last in the next.
        await page.locator(".lesson").first().focus();
        await tabTo(page, now.types || at % 2 ? 1 : now.answers);
        if (now.types) await page.keyboard.type("99");
        await page.keyboard.press("Enter");
        if ((await turn(page)).asks) {
          // Several servers can be chosen, so this was only the first.
          await page.locator(".quiz [aria-pressed='true']").waitFor();
          await page.getByRole("button", { name: "Answer", exact: true }).press("Enter");
        }
      } else {
        await page.keyboard.press("PageDown");
      }
      await settle(page);
    }
    const { scenario } = await page.evaluate(() => document.querySelector("raft-playground").state);
    assert.deepEqual([scenario.name, scenario.over, scenario.failures], [name, true, []]);
  }
  assert.deepEqual(errors, []);
});
