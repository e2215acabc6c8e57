// The Embed dialog: settings, preview, code, and opening the code in a page.
import assert from "node:assert/strict";
import { after } from "node:test";
import { openSnippet } from "./snippet.mjs";
import { test } from "./test.mjs";
import { control, drawn, holds, look, shows, start, state } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

const FORMS = [
  ["tag", "copy-tag"],
  ["frame", "copy-frame"],
  ["link", "copy-embed-link"],
  ["markdown", "copy-markdown"],
];
const menu = (page, name) => page.locator(`[data-menu="embed-${name}"]`);
const check = (page, name) => page.locator(`dialog.embed [data-check="${name}"]`);

/** Waits until a condition holds for the playground in the dialog. */
const preview = (page, holds, argument) =>
  shows(
    page,
    `(root, argument) => {
    const element = root.querySelector(".preview raft-playground");
    return element?.state && (${holds})(element, argument);
  }`,
    argument,
  );

const isAt = (element, digest) => element.state.digest === digest;
const hasLeft = (element, digest) => element.state.digest !== digest;

/** Steps through a scenario, and opens the dialog for that moment with all tools. */
async function openDialog(query, steps, options) {
  const visit = await open(query, options);
  await visit.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  for (let step = 0; step < steps; step += 1) await visit.page.keyboard.press("ArrowRight");
  await holds(visit.page, (state, steps) => state.events === steps, steps);
  await visit.page.keyboard.press("<");
  await visit.page.locator("dialog.embed").waitFor();
  await menu(visit.page, "start").selectOption({ index: 0 });
  await menu(visit.page, "panels").selectOption("All panels");
  return visit;
}

/** Copies a snippet with its button, and returns what is on the clipboard. */
async function copied(page, id) {
  await page.evaluate(() => navigator.clipboard.writeText(""));
  await control(page, id).click();
  await shows(page, (root) => root.querySelector(".embed .told").textContent);
  await page.waitForFunction(() => navigator.clipboard.readText());
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Checks that the snippet shows that moment on a new page, with only the chosen panels and locks. */
async function isAsChosen(form, snippet, digest) {
  const { frame, comesTo, errors, close } = await openSnippet(browser, site, form, snippet);
  await comesTo(digest);
  const shown = (selector) => frame.locator(selector).first().isVisible();
  assert.deepEqual(
    { form, header: await shown(".top"), tape: await shown(".tape"), play: await shown('[data-control="play"]') },
    { form, header: false, tape: false, play: true },
  );
  await frame.evaluate(() => document.querySelector("raft-playground").shadowRoot.querySelector("[data-server]").focus());
  const page = form === "frame" ? frame.page() : frame;
  await page.keyboard.press("1");
  await frame.locator(".card").first().waitFor();
  await page.keyboard.press("c");
  assert.equal(await frame.locator('[data-control="crash"]').count(), 0, `${form}: a locked control has no button`);
  assert.equal(await frame.evaluate(() => document.querySelector("raft-playground").state.digest), digest, form);
  await page.keyboard.press("ArrowRight");
  await holds(frame, (state, digest) => state.digest !== digest, digest);
  assert.deepEqual(errors, []);
  await close();
}

test("the preview shows all choices, and each of the four formats opens the same", async () => {
  const { page, errors } = await openDialog("?scenario=election-leader-crash&speed=1/20", 120);
  const { digest } = await state(page);
  await preview(page, isAt, digest);
  await menu(page, "panels").selectOption("Cluster and explanations");
  await preview(page, (element) => !element.shadowRoot.querySelector(".top") && element.shadowRoot.querySelector("[data-control=play]"));
  await check(page, "server").check();
  await menu(page, "size").selectOption("Full width × 420");
  await menu(page, "theme").selectOption({ index: 2 });
  const box = () => page.locator(".preview > div").evaluate((box) => [box.parentElement.clientWidth - box.clientWidth, box.clientHeight]);
  assert.deepEqual(await box(), [2, 420]);
  await preview(page, (element) => element.getAttribute("theme") === "dark" && element.getAttribute("controls") === "-server");
  await preview(page, isAt, digest);
  for (const [form, id] of FORMS) {
    const snippet = await copied(page, id);
    assert.equal(snippet, await page.locator(`[data-snippet="${id}"]`).inputValue(), "what is shown is what is copied");
    await isAsChosen(form, snippet, digest);
  }
  assert.equal((await state(page)).digest, digest, "this page has not moved");
  assert.deepEqual(errors, []);
});

test("a session with manual actions is embedded as a link with its history", async () => {
  const { page, errors } = await open("?seed=7&load=250&paused");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  for (let step = 0; step < 30; step += 1) await page.keyboard.press("ArrowRight");
  for (const key of ["2", "c", "Escape", "<"]) await page.keyboard.press(key);
  const { digest, events } = await state(page);
  await menu(page, "panels").selectOption("All panels");
  await preview(page, isAt, digest);
  const snippet = await copied(page, "copy-tag");
  assert.match(snippet, /<raft-playground link="r1z\.[\w-]+" /);
  const { page: other, comesTo, close: closeOther } = await openSnippet(browser, site, "tag", snippet);
  await comesTo(digest);
  await other.locator(".app").press("ArrowLeft");
  await holds(other, (state, events) => state.events === events - 1, events);
  await closeOther();
  assert.deepEqual(errors, []);
});

test("a moment of free play opens without its actions, and Try it yourself adds them", async () => {
  const { page, errors } = await open("playground/?seed=7");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await control(page, "send").click();
  await page.keyboard.press("<");
  const { digest } = await state(page);
  await preview(page, isAt, digest);
  const { page: other, comesTo, close } = await openSnippet(browser, site, "tag", await copied(page, "copy-tag"));
  await comesTo(digest);
  assert.match(await other.locator(".headline").textContent(), /^A client's write /);
  assert.equal(await other.locator('.top, .account, .more-menu, [data-control="send"]').count(), 0);
  await control(other, "try-yourself").press("Enter");
  await other.locator('[data-control="send"]:focus').press("Enter");
  await other.locator(".headline", { hasText: "Your write" }).waitFor();
  await close();
  assert.deepEqual(errors, []);
});

test("it can start at another moment or line, and an invalid one is reported", async () => {
  const { page, errors } = await openDialog("?scenario=election-first&speed=1", 20);
  const before = await state(page);
  await menu(page, "start").selectOption({ index: 2 });
  const field = page.locator('[data-field="start"]');
  await field.fill("0.3s");
  await field.press("Enter");
  await preview(page, (element) => element.state.now_us === 300000);
  assert.match(await page.locator('[data-snippet="copy-tag"]').inputValue(), / start="0\.3s" .* pin="1-/);
  await field.fill("yesterday");
  await field.press("Enter");
  await page.locator(".embed .error", { hasText: "“yesterday” is not a moment" }).waitFor();
  assert.equal(await page.locator(".preview, .snippet").count(), 0, "an invalid start has no preview and no code");
  await menu(page, "start").selectOption({ index: 1 });
  await preview(page, (element) => element.state.events === 0);
  assert.deepEqual([(await state(page)).digest, errors], [before.digest, []]);
});

test("typed text stays when the dialog is rendered again", async () => {
  const { page, errors } = await openDialog("?scenario=election-first&speed=1", 20);
  await menu(page, "start").selectOption({ index: 2 });
  const field = page.locator('[data-field="start"]');
  await field.fill("0.");
  await page.evaluate(() => document.querySelector("raft-playground").step());
  await holds(page, (state) => state.events === 21);
  await drawn(page);
  assert.equal(await field.inputValue(), "0.");
  assert.deepEqual(errors, []);
});

test("the dialog works with the keyboard alone, and no key reaches the page behind it", async () => {
  const { page, errors } = await openDialog("?scenario=election-first&speed=1", 20);
  const { digest } = await state(page);
  const focused = () =>
    look(page, (root) => {
      const { dataset } = root.activeElement ?? { dataset: {} };
      return dataset.control ?? dataset.menu ?? dataset.check ?? dataset.snippet ?? dataset.field ?? "";
    });
  await preview(page, isAt, digest);
  const passed = [];
  for (let tabs = 0; tabs < 150 && (await focused()) !== "server"; tabs += 1) {
    await page.keyboard.press("Tab");
    passed.push(await focused());
    if ((await focused()) === "embed-autoplay") await page.keyboard.press("Space");
  }
  for (const stop of [
    "embed-start",
    "embed-size",
    "embed-panels",
    "header",
    "server",
    "save-kit",
    "copy-tag",
    "save-page",
    "copy-markdown",
  ]) {
    assert.ok(passed.includes(stop), `${stop} can be reached: ${passed.join(" ")}`);
  }
  await preview(page, (element) => element.hasAttribute("autoplay") && element.getAttribute("autoplay") !== "false");
  await check(page, "embed-autoplay").press("Space");
  await preview(page, isAt, digest);
  await control(page, "copy-markdown").focus();
  await page.keyboard.press("Enter");
  await page.locator(".embed .told", { hasText: /clipboard/ }).waitFor();
  const inner = page.locator('.preview [data-control="previous-decision"]').first();
  await inner.focus();
  await page.keyboard.press("Enter");
  await preview(page, hasLeft, digest);
  for (const key of ["c", "n", "ArrowRight"]) await page.keyboard.press(key);
  assert.equal((await state(page)).digest, digest, "keys pressed in the preview do not reach this page");
  await control(page, "close-embed").focus();
  await page.keyboard.press("Escape");
  await page.locator("dialog").waitFor({ state: "detached" });
  assert.equal(await focused(), "", "it was opened with a key, so the focus returns to the page");
  await page.keyboard.press("ArrowRight");
  await holds(page, (state, digest) => state.digest !== digest, digest);
  assert.deepEqual(errors, []);
});

test("events of the preview do not reach the host page", async () => {
  const { page } = await openDialog("?scenario=election-first&speed=1", 20);
  await page.evaluate(() => {
    window.told = [];
    for (const type of ["ready", "change", "leader", "commit", "line", "error"]) {
      document.addEventListener(type, () => window.told.push(type));
    }
  });
  await menu(page, "panels").selectOption("Cluster and playback");
  await preview(page, (element) => element.getAttribute("panels") === "transport");
  await page.locator('.preview [data-control="next-event"]').first().click();
  await preview(page, (element) => element.state.events === 21);
  assert.deepEqual(await page.evaluate(() => window.told), []);
});

for (const width of [320, 390]) {
  test(`at ${width} px only the preview is wider than the screen`, async () => {
    const { page, errors } = await openDialog("?scenario=election-first&speed=1", 5, { viewport: { width, height: 640 } });
    // The preview loads when it is near the screen.
    await page.locator(".preview").scrollIntoViewIfNeeded();
    await preview(page, (element) => element.state.events === 5);
    const wide = await look(page, (root) => {
      const dialog = root.querySelector("dialog");
      return [...dialog.querySelectorAll("*")]
        .filter((one) => one.getBoundingClientRect().right > innerWidth + 1)
        .map((one) => one.outerHTML.slice(0, 80));
    });
    assert.deepEqual(wide, []);
    assert.deepEqual(errors, []);
  });
}
