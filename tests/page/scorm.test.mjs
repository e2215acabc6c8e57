// The package for learning platforms (SCORM 1.2), played in an imitation of Moodle. scorm-again checks each call against the standard.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after } from "node:test";
import { PYTHON } from "../python.mjs";
import { files, lessonOf, packages, paths } from "../../xtask/scorm.mjs";
import { DIST, FILES } from "./serve.mjs";
import { test } from "./test.mjs";
import { newPage, start, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const RUNTIME = readFileSync(createRequire(import.meta.url).resolve("scorm-again/scorm12"), "utf8");
const END = '.frame[data-mode="finished"]';
const LMS = `${site.url}lms/`;

/**
 * In the page of the platform, which behaves like Moodle. Its server is the browser's storage, so the record outlasts the page.
 *
 * - All launches on a page share one API object, which fails to initialize again once it has interactions.
 * - A commit sends only the values that have changed since the previous commit, and reports success even if they were lost.
 * - A preview is stored like any other visit.
 */
function platform() {
  const frame = document.querySelector("iframe");
  window.calls = [];
  window.record = () => JSON.parse(localStorage.record ?? "{}");
  const flat = (value, name = "cmi") =>
    typeof value === "object" ? Object.entries(value).flatMap(([key, one]) => flat(one, `${name}.${key}`)) : [[name, value]];
  const connect = (core) => {
    const runtime = new window.Scorm12API();
    const given = Object.fromEntries(flat({ core: { student_id: "ada@example.org", ...core } }));
    runtime.loadFromFlattenedJSON({ ...window.record(), ...given });
    runtime.LMSInitialize("");
    let changed = {};
    const values = window.record();
    const commit = () => {
      if (!window.isOffline) localStorage.record = JSON.stringify({ ...window.record(), ...changed });
      changed = {};
      return "true";
    };
    const noted = (name, call) => () => {
      window.calls.push(name);
      return call();
    };
    window.API = {
      LMSInitialize: noted("LMSInitialize", () => {
        if (window.hasInteractions) throw new TypeError("Cannot read properties of undefined");
        return "true";
      }),
      LMSGetValue: (name) => runtime.LMSGetValue(name),
      LMSSetValue(name, value) {
        window.hasInteractions ||= name.startsWith("cmi.interactions");
        if (values[name] !== value) changed[name] = value;
        values[name] = value;
        return runtime.LMSSetValue(name, value);
      },
      LMSCommit: noted("LMSCommit", commit),
      LMSFinish: noted("LMSFinish", commit),
    };
  };
  window.launch = (address, core) => {
    if (!window.API) connect(core);
    frame.src = address;
    return new Promise((resolve) => frame.addEventListener("load", () => resolve(), { once: true }));
  };
}

/** A visit to a platform that has unpacked a package with these lessons. `errors` also has each call that the run-time rejects. */
async function visit(...lessons) {
  const permissions = ["clipboard-read", "clipboard-write"];
  const { page, context, errors } = await newPage(browser, { realFrames: true, permissions });
  const html = `<!doctype html><title>A platform</title><iframe width=900 height=700></iframe>
    <script src=runtime.js></script><script>(${platform})()</script>`;
  const contents = files(DIST, lessons);
  /** How many more checks of the connection succeed. */
  const network = { checks: Number.POSITIVE_INFINITY };
  for (const [name, body] of Object.entries({ ...contents, "": html, "runtime.js": RUNTIME })) {
    const contentType = name.endsWith(".js") ? "text/javascript" : "text/html";
    const answer = (route) => {
      const isLost = route.request().resourceType() === "fetch" && network.checks-- <= 0;
      return route.fulfill(isLost ? { status: 503 } : { contentType, body });
    };
    await context.route((url) => url.href.split("?")[0] === LMS + name, answer);
  }
  await page.goto(LMS);
  const [, address] = String(contents["imsmanifest.xml"]).match(/type="sco" href="([^"]*)"/);
  const sco = page.frameLocator("iframe");
  return {
    page,
    errors,
    network,
    sco,
    lesson: sco.frameLocator("iframe"),
    launch: (core) => page.evaluate(([address, core]) => window.launch(address, core), [address, core]),
    record: () => page.evaluate(() => window.record()),
    says: (words) => sco.getByRole("status").filter({ hasText: words }).waitFor(),
  };
}

const gradeOf = (record) => [record["cmi.core.lesson_status"], Number(record["cmi.core.score.raw"])];
const valuesOf = (record, field) => Object.keys(record).flatMap((name) => (name.endsWith(`.${field}`) ? [record[name]] : []));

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

/** Goes on to the next lesson of the package. */
async function goOn(lesson, name) {
  await lesson.locator(".forward button").first().click();
  await lesson.locator("raft-playground:not([data-code])").waitFor();
  await lesson.locator("raft-playground").evaluate((element) => element.ready);
  assert.equal(await lesson.locator("raft-playground").evaluate(({ state }) => state.scenario.name), name);
}

/** Ends the open lesson with this result, without playing it. */
async function complete(lesson, detail) {
  await lesson.locator('[data-control="next-sentence"]:visible').first().waitFor();
  await lesson
    .locator("raft-playground")
    .evaluate((element, detail) => element.dispatchEvent(new CustomEvent("complete", { bubbles: true, detail })), detail);
}

test("the grade is the share of all points in the package, grows with each lesson, and survives a break", async () => {
  const { page, errors, launch, record, lesson, says, sco } = await visit("basics-1-crash", "basics-2-majority", "basics-3-leader");
  await launch();
  await says("Lesson 1 of 3. Only your first answer to each question counts.");
  const first = await play(lesson, "That x is 7");
  await says("Points: 1 of 3. Your result is stored.");
  assert.deepEqual(gradeOf(await record()), ["incomplete", 33.33]);
  await goOn(lesson, "basics-2-majority");
  const second = await play(lesson, "1");
  await says("Lesson 2 of 3. Points: 1 of 3. Your result is stored.");
  assert.equal(await copiedCode(page, sco), `${first}+${second}`);

  await page.reload();
  await launch();
  await says("Lesson 3 of 3.");
  const third = await play(lesson, "S1");
  await says("All lessons are done. Points: 1 of 3. Your result is stored.");
  const finished = await record();
  assert.deepEqual(gradeOf(finished), ["completed", 33.33]);
  assert.deepEqual(valuesOf(finished, "student_response"), [first, second, third]);
  assert.deepEqual(valuesOf(finished, "id"), ["basics_1_crash", "basics_2_majority", "basics_3_leader"]);

  await page.reload();
  await launch();
  await says("All lessons are done. Points: 1 of 3.");
  await lesson.locator(".course").waitFor();
  assert.deepEqual(gradeOf(await record()), ["completed", 33.33]);
  assert.deepEqual(errors, []);
});

test("a first answer reaches the platform when it is given, so closing the browser gives no second try", async () => {
  const { page, errors, launch, record, lesson, says } = await visit("election-first");
  await launch();
  const next = lesson.locator('[data-control="next-sentence"]:visible').first();
  const giveUp = lesson.getByRole("button", { name: "Show answer" });
  while (!(await giveUp.isVisible())) {
    await next.or(giveUp).first().waitFor();
    await next.evaluate((button) => button.click(), null, { timeout: 100 }).catch(() => {});
  }
  await giveUp.click();
  await until(page, () => window.record()["cmi.suspend_data"]?.includes("|shown;"));
  // A phone's browser may be closed without any event.
  await page.evaluate(() => (window.isOffline = true));
  await page.reload();
  await launch();
  await says("Only your first answer");
  assert.match(await play(lesson, "S1"), /\.shown\./);
  await says("Your result is stored.");
  assert.equal(gradeOf(await record())[0], "completed");
  assert.deepEqual(errors, []);
});

for (const [when, checks] of [
  ["before the commit", 0],
  ["during the commit", 1],
]) {
  test(`if the connection fails ${when}, the page says so, and sends the result again`, async () => {
    const { page, launch, record, lesson, says, sco, network } = await visit("basics-8-your-turn");
    await launch();
    await says("Only your first answer");
    await page.evaluate(() => (window.isOffline = true));
    network.checks = checks;
    const code = "raft1.basics-8-your-turn.4711.ed22b023.3.aa0ed342";
    await complete(lesson, { code, right: 0, task: "solved" });
    await says("Your latest work isn't stored yet.");
    assert.equal(await copiedCode(page, sco), code);
    assert.equal((await record())["cmi.core.lesson_status"], "incomplete");
    network.checks = Number.POSITIVE_INFINITY;
    await page.evaluate(() => {
      window.isOffline = false;
      document.querySelector("iframe").contentWindow.dispatchEvent(new Event("online"));
    });
    await says("Your result is stored.");
    const stored = await record();
    assert.deepEqual(gradeOf(stored), ["completed", 100 / lessonOf("basics-8-your-turn").points]);
    assert.deepEqual(valuesOf(stored, "student_response"), [code]);
    assert.match(stored["cmi.suspend_data"], /\|1\|$/);
  });
}

test("students are told if the platform refuses their result, or if there is no platform", async () => {
  const { page, errors, launch, lesson, says, sco } = await visit("basics-1-crash");
  await launch();
  await says("Only your first answer");
  // Platforms answer this when the student's session has expired.
  await page.evaluate(() => (window.API.LMSCommit = () => "false"));
  const code = await play(lesson, "That x is 7");
  await says("Your latest work isn't stored yet.");
  assert.equal(await copiedCode(page, sco), code);
  await page.goto(`${LMS}scorm.html`);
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

test("a preview stores nothing, and doesn't show the student's own variant", async () => {
  const { page, errors, launch, record, lesson, says } = await visit("basics-1-crash");
  await launch({ lesson_mode: "browse", credit: "no-credit" });
  assert.match(await play(lesson, "That x has no value"), /\.preview\./);
  await says("Points: 0 of 1. This is a preview, so nothing is stored.");
  await page.reload();
  assert.deepEqual(await record(), {});
  await launch();
  await play(lesson, "That x is 7");
  await says("Your result is stored.");
  assert.deepEqual(gradeOf(await record()), ["completed", 100]);
  assert.deepEqual(errors, []);
});

test("a second launch on the same page, which Moodle can't initialize, asks for a reload", async () => {
  const { page, errors, launch, lesson, says, sco } = await visit("basics-1-crash", "basics-2-majority");
  await launch();
  await play(lesson, "That x is 7");
  await says("Your result is stored.");
  await launch();
  await Promise.all([page.waitForEvent("load"), sco.getByRole("button", { name: "Reload the page" }).click()]);
  await launch();
  await says("Lesson 2 of 2.");
  assert.deepEqual(errors, []);
});

test("a visit ends with its duration, and a page that the browser brings back connects again", async () => {
  const { page, errors, launch, record, says } = await visit("basics-1-crash");
  await launch();
  await says("Only your first answer");
  await page.evaluate(() => {
    const sco = document.querySelector("iframe").contentWindow;
    sco.dispatchEvent(new PageTransitionEvent("pagehide", { persisted: true }));
    sco.dispatchEvent(new PageTransitionEvent("pageshow", { persisted: true }));
  });
  await until(page, () => window.calls.join() === "LMSInitialize,LMSCommit,LMSFinish,LMSInitialize,LMSCommit");
  const stored = await record();
  assert.deepEqual([stored["cmi.core.lesson_status"], stored["cmi.core.exit"]], ["incomplete", "suspend"]);
  assert.match(stored["cmi.core.session_time"], /^0000:\d\d:\d\d\.\d\d$/);
  assert.deepEqual(errors, []);
});

test("long user names stay apart, and the records of an earlier package with the same lesson open whole", async () => {
  const { page, errors, launch, lesson, record, says } = await visit("basics-1-crash");
  const launchWith = async (record) => {
    await page.reload();
    await page.evaluate((record) => (localStorage.record = JSON.stringify(record)), record);
    await launch({ student_id: "maximiliane.mustermann.1" });
  };
  await launchWith({});
  assert.match(await play(lesson, "That x is 7"), /\.maximiliane-872d14e4\./);
  await launchWith({ "cmi.core.lesson_location": "basics-1-crash step 2 of 4|shown" });
  const code = await play(lesson, "That x is 7");
  assert.match(code, /\.maximiliane-musterma\.\w+\.shown\./);
  await launchWith({ "cmi.suspend_data": code, "cmi.core.score.raw": "100", "cmi.core.lesson_status": "completed" });
  await says("Points: 1 of 1. Your result is stored.");
  assert.deepEqual(gradeOf(await record()), ["completed", 100]);
  assert.deepEqual(errors, []);
});

test("a shown solution earns no point, and a long code is stored in several answers", async () => {
  const { errors, launch, record, lesson, says } = await visit("basics-8-your-turn");
  await launch();
  const code = `raft1.basics-8-your-turn.4711.5f0c9b21.${"820-1404250-crash_S2.".repeat(200)}0e6b8d13`;
  await complete(lesson, { code, right: 0, task: "shown" });
  await says("Your result is stored.");
  const stored = await record();
  assert.deepEqual(gradeOf(stored), ["completed", 0]);
  assert.deepEqual(valuesOf(stored, "id").slice(0, 2), ["basics_8_your_turn", "basics_8_your_turn_part_2"]);
  assert.ok(valuesOf(stored, "student_response").every((response) => response.length <= 255));
  assert.equal(valuesOf(stored, "student_response").join(""), code);
  assert.deepEqual(errors, []);
});

test("the packages have the points and the learning paths that the program knows", async () => {
  const { page } = await newPage(browser);
  await page.goto(`${site.url}homework.html`);
  const course = JSON.parse(await page.evaluate(async (files) => (await (await import(files)).load()).course(), FILES));
  assert.deepEqual(
    course.map(([, name]) => [name, lessonOf(name).points]),
    course.map(([, name, , points]) => [name, points]),
  );
  const onPath = (minutes) => course.filter((lesson) => lesson[5] !== null && lesson[5] <= minutes).map(([, name]) => name);
  assert.deepEqual(
    paths(),
    [10, 30, 90].map((minutes) => ({ minutes: String(minutes), lessons: onPath(minutes) })),
  );
});

test("a package is one learning object in a zip archive that another library reads, and is the same each time", () => {
  const lessons = ["log-replication", "election-first"];
  assert.equal(String(files(DIST, lessons)["imsmanifest.xml"]).match(/<item /g).length, 1);
  const archive = packages(DIST, lessons)["raft-playground-scorm.zip"];
  const list = "import io, sys, zipfile; z = zipfile.ZipFile(io.BytesIO(sys.stdin.buffer.read())); print(z.testzip(), *z.namelist())";
  assert.equal(
    String(execFileSync(PYTHON, ["-c", list], { input: archive })),
    "None imsmanifest.xml scorm.html scorm.js scorm-record.js raft-playground.html\n",
  );
  assert.ok(archive.equals(packages(DIST, lessons)["raft-playground-scorm.zip"]));
});
