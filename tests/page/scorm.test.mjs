// The package for learning platforms (SCORM 1.2), played in scorm-again, the run-time of several platforms.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after } from "node:test";
import { PYTHON } from "../python.mjs";
import { files, zip } from "../../xtask/scorm.mjs";
import { DIST } from "./serve.mjs";
import { test } from "./test.mjs";
import { newPage, start, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const RUNTIME = readFileSync(createRequire(import.meta.url).resolve("scorm-again/scorm12"), "utf8");
const END = '.frame[data-mode="finished"]';
const LMS = `${site.url}lms/`;

/** In the page of the platform. It keeps its records in the browser, so they outlast the page. */
function platform() {
  const frame = document.querySelector("iframe");
  window.calls = [];
  window.record = (name) => JSON.parse(localStorage[`record ${name}`] ?? "{}");
  window.connect = (name) => {
    const api = new window.Scorm12API();
    const { core, ...rest } = window.record(name);
    const entry = core?.exit === "suspend" ? "resume" : "";
    api.loadFromJSON({ ...rest, core: { ...core, entry, student_id: window.student ?? "ada@example.org" } }, "cmi");
    const store = () => (localStorage[`record ${name}`] = JSON.stringify(api.renderCommitCMI(true).cmi));
    for (const call of ["LMSInitialize", "LMSCommit", "LMSFinish"]) {
      api.on(call, () => {
        window.calls.push(call);
        if (call !== "LMSInitialize") store();
      });
    }
    api.on("LMSSetValue.cmi.core.session_time", (_, time) => window.calls.push(time));
    window.API = api;
  };
  window.launch = (address, name) => {
    window.connect(name);
    frame.src = address;
    return new Promise((resolve) => frame.addEventListener("load", () => resolve(), { once: true }));
  };
}

/** A visit to a platform that has unpacked the package. `errors` also has each call that the run-time rejects. */
async function visit() {
  const permissions = ["clipboard-read", "clipboard-write"];
  const { page, context, errors, close } = await newPage(browser, { realFrames: true, permissions });
  const html = `<!doctype html><title>A platform</title><iframe width=900 height=700></iframe>
    <script src=runtime.js></script><script>(${platform})()</script>`;
  const contents = files(DIST);
  const unpacked = { ...contents, "": html, "runtime.js": RUNTIME };
  for (const [name, body] of Object.entries(unpacked)) {
    const contentType = name.endsWith(".js") ? "text/javascript" : "text/html";
    await context.route(
      (url) => url.href.split("?")[0] === LMS + name,
      (route) => route.fulfill({ contentType, body }),
    );
  }
  await page.goto(LMS);
  /** Opens a lesson at the address in the manifest. Its record has this name. */
  const launch = (lesson, name = lesson) => {
    const manifest = String(contents["imsmanifest.xml"]);
    const [, address] = manifest.match(/type="sco" href="([^"]*)"/);
    const [, parameters] = manifest.match(new RegExp(`identifier="${lesson}" identifierref="page" parameters="([^"]*)"`));
    return page.evaluate(([address, name]) => window.launch(address, name), [address + parameters, name]);
  };
  const record = (name) => page.evaluate((name) => window.record(name), name);
  const sco = page.frameLocator("iframe");
  return { page, errors, close, launch, record, sco, lesson: sco.frameLocator("iframe") };
}

/** Plays the open lesson to its end, with the same answer to each question, and returns the code that the playground has made. */
async function play(lesson, answer) {
  const next = lesson.locator('[data-control="next-sentence"]:visible');
  const choice = lesson.locator(".quiz").getByRole("button", { name: answer, exact: true });
  const end = lesson.locator(END);
  await lesson.locator("raft-playground").evaluate((element) => {
    delete element.dataset.code;
    element.addEventListener("complete", ({ detail }) => (element.dataset.code = detail.code));
  });
  for (;;) {
    await next.or(choice).or(end).first().waitFor();
    if (await end.isVisible()) return lesson.locator("raft-playground[data-code]").getAttribute("data-code");
    // The button may disappear when the lesson goes on by itself.
    await ((await choice.isVisible()) ? choice : next)
      .first()
      .evaluate((button) => button.click())
      .catch(() => {});
  }
}

/** The code that the button in the status line copies. */
async function copiedCode(page, sco) {
  await sco.getByRole("button", { name: "Copy code" }).click();
  await sco.getByRole("button", { name: "Copied" }).waitFor();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("the first result of a lesson stays when the student repeats it", async () => {
  const { page, errors, launch, record, lesson, sco } = await visit();
  await launch("basics-1-crash");
  await until(page, () => window.record("basics-1-crash").core?.lesson_status === "incomplete");
  await sco.getByRole("status").filter({ hasText: "Only your first answer to each question counts." }).waitFor();
  const code = await play(lesson, "That x is 7");
  await until(page, () => window.record("basics-1-crash").core.lesson_status === "completed");
  const first = await record("basics-1-crash");
  assert.deepEqual([first.core.score.raw, first.suspend_data], ["100", code]);
  await page.reload();
  await launch("basics-1-crash");
  await sco.getByRole("status").filter({ hasText: "only your first result counts" }).waitFor();
  assert.notEqual(await play(lesson, "That x has no value"), code);
  await sco.getByRole("status").filter({ hasText: "Points: 0 of 1. You have repeated this lesson." }).waitFor();
  assert.equal(await copiedCode(page, sco), code);
  await page.reload();
  const { core, suspend_data, interactions } = await record("basics-1-crash");
  assert.deepEqual([core.lesson_status, core.score.raw, suspend_data], ["completed", "100", code]);
  assert.deepEqual(interactions, first.interactions);
  assert.deepEqual(errors, []);
});

test("another lesson never changes a score: not the next one in the playground, and not one with the same record", async () => {
  const { errors, launch, record, lesson, sco } = await visit();
  await launch("basics-1-crash", "the only record");
  const first = await play(lesson, "That x is 7");
  await sco.getByRole("status").filter({ hasText: "Your result is stored. Points: 1 of 1." }).waitFor();
  await lesson.getByRole("link", { name: "Next lesson" }).click();
  await lesson.locator(END).waitFor({ state: "detached" });
  const second = await play(lesson, "1");
  await sco.getByRole("status").filter({ hasText: "To get a score, open this lesson from the list" }).waitFor();
  await launch("basics-3-leader", "the only record");
  const third = await play(lesson, "S1");
  await sco.getByRole("status").filter({ hasText: "keeps the score of an earlier lesson" }).waitFor();
  const { core, suspend_data, interactions } = await record("the only record");
  assert.deepEqual([core.lesson_status, core.score.raw], ["completed", "100"]);
  assert.equal(suspend_data, [first, second, third].join(" "));
  const stored = Object.values(interactions).map(({ id, type, student_response, result }) => [id, type, student_response, result]);
  assert.deepEqual(stored, [
    ["basics_1_crash", "fill-in", first, "100"],
    ["basics_2_majority", "fill-in", second, "0"],
    ["basics_3_leader", "fill-in", third, "0"],
  ]);
  assert.deepEqual(errors, []);
});

test("a student who leaves early is told where that was, and the platform how long it took", async () => {
  const { page, errors, launch, record, lesson, sco } = await visit();
  await launch("basics-1-crash");
  await lesson.locator('[data-control="next-sentence"]:visible').first().click();
  await until(page, () => window.API.cmi.core.lesson_location === "basics-1-crash step 1 of 5");
  // The platform opens another lesson in the same frame.
  await launch("basics-2-majority");
  await until(page, () => window.record("basics-2-majority").core?.lesson_status === "incomplete");
  const { core } = await record("basics-1-crash");
  assert.deepEqual([core.lesson_status, core.score.raw, core.exit], ["incomplete", "", "suspend"]);
  await launch("basics-1-crash");
  await sco.getByRole("status").filter({ hasText: "Last time you stopped at step 1 of 5." }).waitFor();
  // Or it removes the frame.
  await page.evaluate(() => document.querySelector("iframe").remove());
  const calls = await page.evaluate(() => window.calls);
  const visits = Array(3).fill(["LMSInitialize", "LMSCommit", "0000:00:##.##", "LMSFinish"]).flat();
  assert.deepEqual(
    calls.map((call) => call.replace(/\d\d\.\d\d$/, "##.##")),
    visits,
  );
  assert.deepEqual(errors, []);
});

test("a page that the browser brings back connects to the platform again", async () => {
  const { page, errors, launch } = await visit();
  await launch("basics-1-crash");
  await until(page, () => window.record("basics-1-crash").core);
  const calls = await page.evaluate(() => {
    const sco = document.querySelector("iframe").contentWindow;
    sco.dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true }));
    window.connect("basics-1-crash");
    sco.dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
    return window.calls.length;
  });
  await until(page, (before) => window.calls.slice(before).join() === "LMSInitialize,LMSCommit", calls);
  assert.deepEqual(errors, []);
});

test("long user names stay apart, and a learner who began with a cut one keeps it", async () => {
  const { page, errors, launch, lesson } = await visit();
  await page.evaluate(() => (window.student = "maximiliane.mustermann.1"));
  await launch("basics-1-crash", "new");
  assert.match(await play(lesson, "That x is 7"), /\.maximiliane-872d14e4\./);
  await page.reload();
  await page.evaluate(() => {
    window.student = "maximiliane.mustermann.1";
    localStorage["record old"] = JSON.stringify({ core: { lesson_location: "basics-1-crash step 2 of 4|shown" } });
  });
  await launch("basics-1-crash", "old");
  assert.match(await play(lesson, "That x is 7"), /\.maximiliane-musterma\.\w+\.shown\./);
  assert.deepEqual(errors, []);
});

test("a task is a point, unless its solution was shown", async () => {
  const { page, launch, record, lesson, sco } = await visit();
  await launch("basics-8-your-turn");
  await lesson.locator('[data-control="next-sentence"]:visible').first().click();
  await until(page, () => window.API.cmi.core.lesson_location);
  const detail = { code: "raft1.basics-8-your-turn.4711.ed22b023.3.aa0ed342", right: 1, questions: 1, task: "shown" };
  await lesson
    .locator("raft-playground")
    .evaluate((element, detail) => element.dispatchEvent(new CustomEvent("complete", { bubbles: true, detail })), detail);
  await sco.getByRole("status").filter({ hasText: "Your result is stored." }).waitFor();
  assert.equal((await record("basics-8-your-turn")).core.score.raw, "50");
});

test("a long code is stored in several answers, because SCORM limits the length of texts", async () => {
  const { page, errors, launch, record, lesson, sco } = await visit();
  await launch("basics-8-your-turn");
  await lesson.locator('[data-control="next-sentence"]:visible').first().click();
  await until(page, () => window.API.cmi.core.lesson_location);
  const code = `raft1.basics-8-your-turn.4711.5f0c9b21.${"820-1404250-crash_S2.".repeat(200)}0e6b8d13`;
  await lesson.locator("raft-playground").evaluate((element, code) => {
    element.dispatchEvent(new CustomEvent("complete", { bubbles: true, detail: { code, right: 0, questions: 0 } }));
  }, code);
  await sco.getByRole("status").filter({ hasText: "Your result is stored." }).waitFor();
  const { suspend_data, ...rest } = await record("basics-8-your-turn");
  assert.equal(suspend_data, "", "there is room for 4,096 characters");
  const interactions = Object.values(rest.interactions);
  assert.deepEqual(
    interactions.slice(0, 2).map(({ id }) => id),
    ["basics_8_your_turn", "basics_8_your_turn_part_2"],
  );
  assert.ok(interactions.every(({ student_response }) => student_response.length <= 255));
  assert.equal(interactions.map(({ student_response }) => student_response).join(""), code);
  assert.deepEqual(errors, []);
});

test("students are told if their result can't be stored", async () => {
  const { page, errors, launch, lesson, sco } = await visit();
  await launch("basics-1-crash");
  await until(page, () => window.record("basics-1-crash").core);
  // Platforms answer this when the student's session has expired.
  await page.evaluate(() => (window.API.LMSCommit = () => "false"));
  const code = await play(lesson, "That x is 7");
  await sco.getByRole("status").filter({ hasText: "Copy the completion code before you leave." }).waitFor();
  assert.equal(await copiedCode(page, sco), code);
  await page.goto(`${LMS}scorm.html?scenario=basics-1-crash`);
  await page.getByRole("status").filter({ hasText: "No learning platform was found" }).waitFor();
  const codeWithoutPlatform = await play(page.frameLocator("iframe"), "That x is 7");
  // A platform's frame may block the clipboard.
  await page.evaluate(() => {
    navigator.clipboard.writeText = () => Promise.reject(new Error("not allowed"));
  });
  await page.getByRole("button", { name: "Copy code" }).click();
  await until(page, (code) => String(getSelection()) === code, codeWithoutPlatform);
  assert.deepEqual(errors, []);
});

test("a package has the chosen lessons, in their order", () => {
  const lessons = (...chosen) =>
    [...String(files(DIST, chosen)["imsmanifest.xml"]).matchAll(/parameters="\?scenario=([^"]+)"/g)].map(([, name]) => name);
  assert.deepEqual(lessons("log-replication", "election-first"), ["log-replication", "election-first"]);
  assert.deepEqual(lessons().slice(0, 2), ["story-1-one-server", "story-2-sold-twice"]);
});

test("the package is a zip archive that another library reads, and the same each time", () => {
  const archive = zip(files(DIST));
  const list = "import io, sys, zipfile; z = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())); print(z.testzip(), *z.namelist())";
  assert.equal(String(execFileSync(PYTHON, ["-c", list], { input: archive })), "None imsmanifest.xml scorm.html raft-playground.html\n");
  assert.ok(archive.equals(zip(files(DIST))));
});
