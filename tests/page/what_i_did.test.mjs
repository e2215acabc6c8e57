// Actions that are recorded in the page lead to the same state when they run in the terminal.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { after } from "node:test";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { test } from "./test.mjs";
import { aLeader, control, saved, shows, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** What the terminal program prints for a scenario. */
async function inTheTerminal(scenario) {
  // `cargo xtask test` has already compiled it, and passes its path in BUILT_LAB.
  const [program, ...words] = process.env.BUILT_LAB ? [process.env.BUILT_LAB] : ["cargo", "xtask"];
  const running = promisify(execFile)(program, [...words, "run", "--json", "-"], { cwd: ROOT });
  running.child.stdin.end(scenario);
  return JSON.parse((await running).stdout);
}

test("recorded actions give the same digest in the terminal", async () => {
  const { page, errors } = await open("?seed=5&speed=1&load=250");
  await aLeader(page);
  await page.keyboard.press("Space");
  const { leader } = await state(page);
  await page.keyboard.press(String(leader));
  await page.keyboard.press("c");
  await page.keyboard.press("Home");
  await page.keyboard.press("1");
  await page.keyboard.press("t");
  await page.keyboard.press(":");
  await page.locator('[data-field="statement"]:focus').waitFor();
  for (const line of ["request set x 1", "until a leader", "wait 20ms"]) {
    await page.keyboard.type(line);
    await page.keyboard.press("Enter");
    await shows(
      page,
      (root, line) => {
        const newest = root.querySelector(".answers > div");
        return newest?.className === "done" && newest.textContent.includes(line);
      },
      line,
    );
  }
  const here = await state(page);
  assert.ok(here.leader && 1 < here.branches.length);

  await control(page, "what-i-did").click();
  await page
    .locator(".scenario")
    .getByText(/request +set x 1/)
    .first()
    .waitFor();
  const { name, bytes } = await saved(page, () => control(page, "save-what-i-did").click());
  assert.match(name, /what-i-did\.raft$/);
  assert.match(bytes.toString("utf8"), /^seed +5\noption +load-interval 250ms/m);
  assert.equal((await inTheTerminal(bytes)).digest, here.digest);
  assert.deepEqual(errors, []);
});
