// What a visitor types survives a reload, in every multi-line field of the site. src/features/tests/drafts.rs has the rules in detail.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { after } from "node:test";
import { test } from "./test.mjs";
import { allThere, appears, control, named, pass, ready, start } from "./visit.mjs";

const { open, openPage, site, stop } = await start();
after(stop);

const VISITOR = { firstVisit: true, viewport: { width: 1366, height: 650 } };

async function makeFigure(page) {
  if (await page.locator(".figure-editor").count()) return;
  await page.locator('#site [data-control="share"]').click();
  await page.locator('dialog [data-control="make-figure"]').click();
}

async function askOwnQuestion(page) {
  await makeFigure(page);
  await appears(page, page.locator(".figure-steps"));
  if (!(await page.getByLabel("Why is that right?").count())) await control(page, "figure-ask-own").click();
}

/** Each editor: the source files that draw its fields, its page, and how to reach its fields there. */
const EDITORS = [
  { sources: ["src/features/parts/library/scenarios/text.rs", "src/features/shared/editor.rs"], path: "tools/scenario/" },
  { sources: ["src/features/parts/catch/panel.rs"], path: "tools/catch/", reach: (page) => control(page, "catch-level").click() },
  { sources: [], path: "tools/catch/", reach: (page) => control(page, "catch-all").click() },
  { sources: ["src/features/parts/exam/editor.rs"], path: "exam/" },
  { sources: [], path: "?logs=1,1,2" },
  { sources: ["src/features/parts/plan/long_text.rs"], path: "cluster/plan/" },
  { sources: [], path: "?plan=product:k3s" },
  { sources: ["src/features/parts/figure/view.rs"], path: "learn/election-first/", reach: makeFigure },
  { sources: ["src/features/parts/figure/view/controls.rs"], path: "learn/election-first/", reach: askOwnQuestion },
];

/** The multi-line fields that keep nothing, with the reasons. Write Raft's editor is no textarea, and write.test.mjs reloads it. */
const EXCEPTIONS = {
  "src/features/parts/incidents/view.rs": "The logs of a real cluster are never stored.",
  "www/homework/check.html": "A class's table is never stored.",
  "src/features/parts/sharing/embed/dialog.rs": "The snippet is read-only.",
  "www/homework/homework.html": "The completion code is read-only.",
};

test("every multi-line field in the source is tested here, or is an exception", () => {
  const files = ["src", "www"].flatMap((folder) => readdirSync(folder, { recursive: true }).map((file) => `${folder}/${file}`));
  const hasField = (file) => /<textarea\s|<Editor\s|\("textarea"/.test(readFileSync(file, "utf8"));
  const withFields = files.filter((file) => /\.(rs|js|html)$/.test(file) && hasField(file)).map((file) => file.replaceAll("\\", "/"));
  assert.deepEqual(withFields.sort(), [...EDITORS.flatMap(({ sources }) => sources), ...Object.keys(EXCEPTIONS)].sort());
});

async function fieldsOf(page, reach) {
  await ready(page);
  await reach?.(page);
  await appears(page, page.locator("textarea").first());
  return page.locator("textarea:visible").all();
}

for (const [index, { path, reach }] of EDITORS.entries()) {
  test(`a text with mistakes survives a reload in each field of ${path} (editor ${index + 1})`, async () => {
    const { page, errors } = await open(path, VISITOR);
    const typed = [];
    for (const field of await fieldsOf(page, reach)) {
      typed.push(`zorblat ${typed.length}\n;: 日志`);
      await field.fill(typed.at(-1));
    }
    await page.reload();
    const fields = await fieldsOf(page, reach);
    assert.deepEqual(await Promise.all(fields.map((field) => field.inputValue())), typed);
    assert.deepEqual(errors, []);
  });
}

test("pasted logs and a class's table never reach the storage", async () => {
  const { page } = await open("cluster/logs/", VISITOR);
  await page.locator("textarea").fill("2026-03-04T10:05:00Z [ERROR] zorblat: failed to open the file of the cluster");
  await named(page, "Close logs").waitFor();
  await page.goto(`${site.url}check.html`);
  await page.locator("#codes").fill("zorblat,raft1.none");
  await page.reload();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([{ ...localStorage }, { ...sessionStorage }, history.state])), /zorblat/);
});

test("an embedded playground finds its draft again by its id or its position, and the site doesn't get it", async () => {
  const element = (id) => `<raft-playground ${id} loading=eager logs="1,1"></raft-playground>`;
  const { page } = await openPage(element("") + element("id=second") + element(""), VISITOR);
  await allThere(page);
  await page.locator("textarea").nth(0).fill("zorblat first");
  await page.locator("textarea").nth(1).fill("zorblat second");
  await page.reload();
  await allThere(page);
  const texts = await page.locator("textarea").evaluateAll((fields) => fields.map(({ value }) => value.replace(/^S1[^]*/, "original")));
  assert.deepEqual(texts, ["zorblat first", "zorblat second", "original"]);
  await page.goto(`${site.url}exam/`);
  assert.doesNotMatch(await (await fieldsOf(page))[0].inputValue(), /zorblat/);
});

function fullStorage() {
  const refuse = () => {
    throw new DOMException("The quota has been exceeded.", "QuotaExceededError");
  };
  const storage = new Proxy({ getItem: () => null, setItem: refuse, removeItem() {} }, { set: refuse });
  Object.defineProperty(window, "localStorage", { value: storage });
}

function forbiddenStorage() {
  Object.defineProperty(window, "localStorage", {
    get() {
      throw new DOMException("Access is denied.", "SecurityError");
    },
  });
}

function frameInSafari() {
  Object.defineProperty(navigator, "vendor", { value: "Apple Computer, Inc." });
  DOMStringList.prototype[Symbol.iterator] = () => ["https://course.example"].values();
}

const RISKS = [
  [fullStorage, "Your work isn't saved"],
  [forbiddenStorage, "Your work isn't saved"],
  [frameInSafari, "This browser deletes your work"],
];

for (const [script, words] of RISKS) {
  test(`with ${script.name}, each editor says so, and offers a link or a file`, async () => {
    const { page, errors } = await open("", { ...VISITOR, scripts: [script] });
    for (const { path, reach } of EDITORS.filter(({ sources }) => sources.length)) {
      await page.goto(site.url + path);
      await (await fieldsOf(page, reach))[0].fill("40 80 75");
      await appears(page, page.locator(".unsaved", { hasText: words }).getByRole("button"));
    }
    assert.deepEqual(errors, []);
  });

  test(`with ${script.name}, homework promises nothing, and offers a link`, async () => {
    const { page } = await open("", { ...VISITOR, scripts: [script] });
    await page.goto(`${site.url}homework.html#do=election-first`);
    await page.getByText("This browser won't keep your work").waitFor();
    await enterNumber(page, "1001");
    await page.locator("#unsaved", { hasText: words }).getByRole("button").waitFor();
  });
}

async function enterNumber(page, number) {
  await page.locator("#number").fill(number);
  await page.keyboard.press("Enter");
  await page.locator("#state", { hasText: number }).waitFor();
}

test("a transfer link leaves the address bar, so a reload stays with the next student, and the link still works", async () => {
  const { page } = await open("", VISITOR);
  const homework = `${site.url}homework.html#do=election-first&do=log-figure-8`;
  const link = `${homework}&number=1001&code=raft1.first`;
  const showsStudent = (text) => page.locator("#state", { hasText: text }).waitFor();
  await page.goto(link);
  await showsStudent("1001: lesson 2");
  assert.equal(page.url(), homework);
  await page.locator("#another").click();
  await enterNumber(page, "2002");
  await page.reload();
  await showsStudent("2002: lesson 1");
  await page.goto(link);
  await showsStudent("1001: lesson 2");
});

test("a reload keeps a tab's own student, and another homework doesn't open as the student who was here before", async () => {
  const { page, context } = await open("", VISITOR);
  const [first, second] = ["election-first", "log-figure-8"].map((lesson) => `${site.url}homework.html#do=${lesson}`);
  const visit = async (link) => {
    const tab = await context.newPage();
    await tab.goto(link);
    return tab;
  };
  await page.goto(first);
  await enterNumber(page, "1001");
  await enterNumber(await visit(second), "2002");
  await enterNumber(await visit(first), "2002");
  await page.reload();
  await page.locator("#state", { hasText: "1001" }).waitFor();
});

test("a lesson keeps its answers when the language changes", async () => {
  const { page } = await open("learn/log-you-late/", VISITOR);
  await page.locator(".quiz [data-control=answer]").last().click();
  await page.locator(".quiz").waitFor({ state: "detached" });
  await pass(page, 3000);
  const step = () => page.evaluate(() => document.querySelector("raft-playground").state.scenario);
  const before = await step();
  await Promise.all([page.waitForEvent("load"), page.locator("#site [hreflang]:visible").first().click()]);
  await ready(page);
  assert.match(await page.evaluate(() => Object.values(sessionStorage).join()), /\nanswer 1 /);
  assert.deepEqual({ ...(await step()), title: "", sentence: "" }, { ...before, title: "", sentence: "" });
  assert.equal(await page.locator(".quiz").count(), 0);
});
