// Homework with several lessons: the lecturer's link, the student's lessons, and one code for all of them.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { deflateRawSync } from "node:zlib";
import { test } from "./test.mjs";
import { axeFindings, chooseFile, control, drawn, holds, look, newPage, pass, saved, shows, start, state, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const OWN = "title Mine\nservers 3\nelect S2\nask Does S2 lead?\ndecide S2 leads term 1\nsay That was it.\n";

/** The main button at the end of a lesson. */
const onward = (page) => page.locator(".forward").getByRole("button", { name: "Continue" });

/** Goes to the next question, or to the end of the lesson. */
async function readOn(page) {
  const hasStopped = () => !document.querySelector("raft-playground").state?.playing;
  for (let step = 0; step < 40; step += 1) {
    await until(page, () => document.querySelector("raft-playground")?.state);
    if (await control(page, "show-answer").isVisible()) return "question";
    if (await onward(page).isVisible()) return "end";
    await page.locator('[data-control="next-sentence"]:visible').first().click();
    await until(page, hasStopped);
  }
  throw new Error("the lesson has no end");
}

async function finish(page) {
  while ((await readOn(page)) === "question") await control(page, "show-answer").click();
}

test("a lecturer makes one link, and a student hands in one code for all lessons", async () => {
  const { page, context, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html`);
  await page.getByText("Check yourself").click();
  await page.getByLabel("What happens to x?").check();
  await page.locator("#own").setInputFiles({ name: "mine.raft", mimeType: "text/plain", buffer: Buffer.from(OWN) });
  await page.locator("#like").fill("0012345");
  await page.getByRole("button", { name: "Make the link" }).click();
  const address = await page.getByRole("link", { name: "2 lessons" }).getAttribute("href");
  assert.deepEqual(await axeFindings(page), []);
  // Each of the two lessons has one question.
  const workload = await page.locator("#chosen").innerText();
  assert.match(workload, /^2 lessons, 2 points, about \d minutes$/);
  await page.getByText("These links work only on this computer.").waitFor();

  await page.goto("about:blank");
  await page.goto(address);
  await page.getByText(workload).waitFor();
  await page.getByLabel("Your student number").fill("12345");
  await page.getByRole("button", { name: "Start" }).click();
  await page.getByText("12345 doesn't look like 0012345").waitFor();
  await page.getByLabel("Your student number").fill("0099887");
  await page.keyboard.press("Enter");
  await page.getByText("lesson 1 of 2").waitFor();
  assert.equal(await readOn(page), "question");
  await control(page, "show-answer").click();
  await until(page, () => JSON.stringify({ ...localStorage }).includes("shown"));

  // The first answers stay after an interruption.
  await page.reload();
  await page.getByText("Number 0099887: lesson 1 of 2").waitFor();
  await finish(page);
  await onward(page).click();
  await page.getByText("lesson 2 of 2").waitFor();

  // The student goes on at another computer.
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.locator("#elsewhere").click();
  await page.getByText("Copied").waitFor();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  const other = await newPage(browser);
  await other.page.goto(link);
  await other.page.getByText("Number 0099887: lesson 2 of 2").waitFor();
  await finish(other.page);
  await onward(other.page).click();
  const code = await other.page.getByLabel("Hand in this code").inputValue();
  assert.match(code, /^raft1\.basics-1-crash\.0099887\.\S+\+raft1\.own-[0-9a-f]{8}\.0099887\.\S+$/);
  const [program, ...words] = process.env.BUILT_LAB ? [process.env.BUILT_LAB] : ["cargo", "xtask"];
  const { stdout } = spawnSync(program, [...words, "check-codes", "-"], { input: `0099887,${code.split("+")[0]}\n`, encoding: "utf8" });
  assert.match(stdout.split("\n")[1], /basics-1-crash,valid/);
  assert.deepEqual([...errors, ...other.errors], []);
});

test("one click sets a path, its link follows later changes, and students read the rules before they begin", async () => {
  const teaching = await readFile(new URL("../../docs/teaching.md", import.meta.url), "utf8");
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html`);
  const link = (count) => page.getByRole("link", { name: `${count} lessons` }).getAttribute("href");
  const lessons = [];
  for (const [, minutes, added] of teaching.matchAll(/^\| (\d+) \|[\d |]+`(.+)` \|$/gm)) {
    lessons.push(...added.split("`, `"));
    await page.getByRole("button", { name: `${minutes}-minute path` }).click();
    const set = new URLSearchParams((await link(lessons.length)).split("#")[1]).getAll("do");
    assert.deepEqual(set.toSorted(), lessons.toSorted());
  }
  assert.match(await page.locator("#chosen").innerText(), /^\d+ lessons, \d+ points, about \d+ minutes$/);
  assert.equal(await page.locator("#lessons label:visible", { hasText: "optional" }).count(), 0);

  await page.getByRole("button", { name: /Preview.*Sold twice/ }).click();
  await holds(page, (state) => state.scenario?.name === "story-2-sold-twice");
  await page.locator("#close").click();
  await page.getByLabel("Only one server").uncheck();
  const address = await link(lessons.length - 1);
  await page.goto("about:blank");
  await page.goto(address);
  await page.getByText("Only your first answer to each question counts.").waitFor();
  assert.deepEqual(errors, []);
});

test("Save progress takes homework to another browser, which goes on from there and keeps its own first answers", async () => {
  const homework = `${site.url}homework.html#do=basics-1-crash&do=basics-2-majority&number=4711`;
  const browserWith = async (answer) => {
    const { page } = await newPage(browser, { firstVisit: true });
    await page.goto(homework);
    assert.equal(await readOn(page), "question");
    await answer(page).click();
    await until(page, () => /answers\\":\\"[^\\]/.test(JSON.stringify({ ...localStorage })));
    return page;
  };
  const showAnswer = (page) => control(page, "show-answer");
  const first = await browserWith(showAnswer);
  await finish(first);
  await first.getByText("lesson 1 of 2 is done").waitFor();
  await first.goto(`${site.url}?at=learn/`);
  const { bytes } = await saved(first, () => control(first, "save-progress").click());

  const fresh = (await newPage(browser, { firstVisit: true })).page;
  const same = await browserWith(showAnswer);
  const other = await browserWith((page) => page.getByRole("button", { name: "That x has no value" }));
  for (const [page, news, position] of [
    [fresh, "homework (1)", "lesson 2 of 2"],
    [same, "homework (1)", "lesson 2 of 2"],
    [other, "The answers in this browser were kept", "lesson 1 of 2"],
  ]) {
    await page.goto(`${site.url}?at=learn/`);
    await chooseFile(page, { name: "a.txt", mimeType: "text/plain", buffer: bytes }, () => control(page, "load-progress").click());
    await page.getByText(news).first().waitFor();
    await page.goto(homework);
    await page.getByText(`Number 4711: ${position}`).waitFor();
  }
});

test("students with unusual numbers keep their work apart", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=basics-1-crash`);
  for (const number of ["last", "constructor", "here"]) {
    await page.getByLabel("Your student number").fill(number);
    await page.keyboard.press("Enter");
    await page.getByText(`Number ${number}: lesson 1 of 1`).waitFor();
    await page.reload();
    await page.getByText(`Number ${number}: lesson 1 of 1`).waitFor();
    await page.getByRole("button", { name: "Another student" }).click();
  }
  assert.deepEqual(errors, []);
});

test("another spelling of a student's number gives no second try", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=basics-1-crash&number=1001`);
  await finish(page);
  for (const number of ["01001", "1001.", "1001@uni.example"]) {
    await page.getByRole("button", { name: "Another student" }).click();
    await page.getByLabel("Your student number").fill(number);
    await page.keyboard.press("Enter");
    await page.getByText("Number 1001: all lessons are done.").waitFor();
  }
  assert.deepEqual(errors, []);
});

test("Show me how still counts after a reload", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=task-new-leader&number=4711`);
  const readToTask = async () => {
    await holds(page, (state) => state.scenario);
    while (!(await control(page, "task-hint").isVisible())) {
      await page.locator('[data-control="next-sentence"]:visible').first().click();
      await pass(page, 500);
    }
  };
  await readToTask();
  while (await control(page, "task-hint").isVisible()) await control(page, "task-hint").click();
  await control(page, "show-answer").click();
  await page.reload();
  await readToTask();
  await page.getByText("You have seen the solution, so this task earns no point.").waitFor();
  const [leader] = (await look(page, (root) => root.querySelector(".goals").textContent)).match(/S\d/);
  await page.evaluate(
    (leader) => document.querySelector("raft-playground").run(`timeout ${leader}\nuntil ${leader} leads\nwait 100ms`),
    leader,
  );
  await page.getByText("You got 0 of 1 point.").waitFor();
  assert.deepEqual(errors, []);
});

test("homework that was begun with an earlier release keeps its variant and its answers", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=election-missing-entry&number=4712&answers=S1+S4`);
  await holds(page, (state) => state.scenario);
  await page.getByRole("button", { name: "Hand in what I have" }).click();
  await page.getByText("You got 1 of 1 point.").waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await readOn(page), "end");
  await page.getByText("lesson 1 of 1 is done. You got 1 of 1 point.").waitFor();
  assert.deepEqual(errors, []);
});

const file = (name, text) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

test("the same scenario file can be chosen again, and canceling the dialog keeps it", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html`);
  await page.getByLabel("Only one server").waitFor();
  const input = page.locator("#own");
  const chosen = () => input.evaluate(({ files }) => [...files].map(({ name }) => name));
  await input.setInputFiles(file("mine.raft", OWN));
  await Promise.all([page.waitForEvent("filechooser"), input.click()]);
  assert.deepEqual(await chosen(), [], "so the browser reports any choice as a change");
  await input.dispatchEvent("cancel");
  assert.deepEqual(await chosen(), ["mine.raft"]);
  assert.deepEqual(errors, []);
});

test("a lecturer's own scenario is checked when it is set, and opens as three students see it", async () => {
  const { page, errors } = await newPage(browser);
  await page.goto(`${site.url}homework.html`);
  await page.getByLabel("Only one server").waitFor();
  await page.locator("#own").setInputFiles(file("broken.raft", "title Broken\nservers 3\nelekt S1\n"));
  await page.getByText(/line 3, column 1: “elekt”.*did you mean “elect”/).waitFor();
  await page.getByRole("button", { name: "Make the link" }).click();
  await page.getByText("Fix broken.raft first").waitFor();
  assert.equal(await page.locator("#made a").count(), 0);

  await page.locator("#own").setInputFiles(file("luck.raft", "servers 5\nseed 12\nstart\nuntil a leader within 1s\nsay S3 leads.\n"));
  /** The different seeds in the previews, and the marks of the scenario in the link. */
  const variants = async () => {
    const seeds = new Set();
    for (const number of ["4711", "4712", "4713"]) {
      await page.getByRole("button", { name: `Student ${number}` }).click();
      await holds(page, (state) => state.scenario);
      seeds.add((await state(page)).seed);
      await page.locator("#close").click();
    }
    await page.getByRole("button", { name: "Make the link" }).click();
    const link = await page.getByRole("link", { name: "1 lesson" }).getAttribute("href");
    return [seeds.size, decodeURIComponent(link).match(/do=(~+)/)[1]];
  };
  await page.getByText("luck.raft works.").waitFor();
  assert.deepEqual(await variants(), [1, "~~"]);

  await page.getByLabel("other server names").check();
  await page.getByText(/line 5: S3 leads here.*add “expect S3 leads” above it/).waitFor();
  assert.deepEqual(await page.locator("#reviews mark").allTextContents(), ["S3"]);
  assert.deepEqual(await variants(), [3, "~"]);
  assert.deepEqual([await axeFindings(page), errors], [[], []]);
});

const TWO = "title Two\nservers 3\nelect S2\nask Does S2 lead?\ndecide S2 leads\nask Does S1 lead?\ndecide S1 leads\nsay That was it.\n";
const own = (text) => `~${deflateRawSync(text).toString("base64url")}`;
const answer = (page, name) => page.locator(".quiz").getByRole("button", { name, exact: true }).click();

test("two tabs share their work, and first answers stay whichever tab gave them", async () => {
  const { page, context, errors } = await newPage(browser);
  const address = `${site.url}homework.html#do=${own(TWO)}&do=basics-1-crash`;
  await page.goto(address);
  await page.getByLabel("Your student number").fill(" maximiliane.mustermann.1 ");
  await page.keyboard.press("Enter");
  await readOn(page);
  const second = await context.newPage();
  await second.goto(address);
  await readOn(second);
  await answer(second, "No");
  await page.getByText("with your answers from another tab").waitFor();
  await page.bringToFront();
  assert.equal(await readOn(page), "question");

  await page.getByRole("button", { name: "Hand in what I have" }).click();
  await page.getByLabel("Hand in this code").waitFor();
  assert.match(
    await page.getByLabel("Hand in this code").inputValue(),
    /^raft1\.own-\w+\.maximiliane-872d14e4\.\w+\.no\.shown\.unfinished\./,
  );

  await page.getByText("You got 0 of 3 points.").waitFor();
  const checker = await page.context().newPage();
  await checker.goto(`${site.url}check.html`);
  await checker.getByLabel("Students and codes").fill(await page.getByLabel("Hand in this code").inputValue());
  await checker.getByRole("button", { name: "Check", exact: true }).click();
  await checker.getByText("knows only what was handed in").waitFor();
  await checker.getByLabel("The homework’s link").fill(address);
  await checker.keyboard.press("Enter");
  await checker.getByText("0 of 3 points. Missing: What happens to x?").waitFor();
  await checker.close();

  await page.getByRole("button", { name: "Back to the lesson" }).click();
  await answer(page, "No");
  await finish(page);
  await page.getByText("lesson 1 of 2 is done. You got 1 of 2 points.").waitFor();
  await second.getByText("lesson 2 of 2").waitFor();
  await second.bringToFront();
  await finish(second);
  // The first tab still waits after lesson 1.
  await onward(page).click();
  assert.match(await page.getByLabel("Hand in this code").inputValue(), /^raft1\.own-\S+\.no\.no\.\w+\+raft1\.basics-1-crash\./);
  await page.getByText("You got 1 of 3 points.").waitFor();
  assert.deepEqual(errors, []);
});

/** The lessons in the code of *Hand in what I have*, each with whether it is finished. */
async function handInEarly(page) {
  await page.getByRole("button", { name: "Hand in what I have" }).click();
  await page.getByRole("dialog").waitFor();
  const codes = (await page.getByLabel("Hand in this code").inputValue()).split("+");
  await page.keyboard.press("Escape");
  return codes.map((code) => `${code.split(".")[1]} ${code.includes(".unfinished.") ? "unfinished" : "finished"}`);
}

test("a student who hands in early gets a code only for the lessons that they have opened", async () => {
  const { page, context, errors } = await newPage(browser);
  const address = `${site.url}homework.html#do=basics-1-crash&do=election-one-vote&do=log-figure-8&number=4711`;
  await page.goto(address);
  await readOn(page);
  assert.deepEqual(await handInEarly(page), ["basics-1-crash unfinished"]);
  await finish(page);
  assert.deepEqual(await handInEarly(page), ["basics-1-crash finished"]);

  // The first tab still waits after lesson 1, but an answer in another tab shows that lesson 2 was opened.
  const second = await context.newPage();
  await second.goto(address);
  await readOn(second);
  await control(second, "show-answer").click();
  await until(page, () => JSON.stringify({ ...localStorage }).includes('answers\\":\\"shown'));
  await page.bringToFront();
  assert.deepEqual(await handInEarly(page), ["basics-1-crash finished", "election-one-vote unfinished"]);
  assert.deepEqual(errors, []);
});

test("a lesson that can't be opened gets no code, and the finished lessons can still be handed in", async () => {
  const code = "raft1.log-three-of-five.4711.b3c81e78.5.191b22c7";
  for (const lesson of ["~K8ksyUlV", "no-such-lesson"]) {
    const { page, close } = await newPage(browser);
    await page.goto(`${site.url}homework.html#do=log-three-of-five&do=${lesson}&number=4711&code=${code}`);
    await page.locator("#state .error, .notice, .mistake").first().waitFor();
    assert.deepEqual(await handInEarly(page), ["log-three-of-five finished"], lesson);
    await close();
  }
});

test("on a phone, the keyboard reaches the code through the menu, and returns from it", async () => {
  const { page, errors } = await newPage(browser, { viewport: { width: 390, height: 664 } });
  await page.goto(`${site.url}homework.html#do=basics-1-crash&number=4711`);
  await holds(page, (state) => state.scenario);
  const focused = () => page.evaluate(() => document.activeElement.id);
  for (const key of ["Tab", "Enter", "Tab"]) await page.keyboard.press(key);
  assert.deepEqual([await focused(), await misfits(page), await axeFindings(page)], ["early", [], []]);
  await page.keyboard.press("Enter");
  await page.getByText("You got 0 of 1 point.").waitFor();
  assert.deepEqual([await focused(), await misfits(page), await axeFindings(page)], ["code", [], []]);
  await page.keyboard.press("Escape");
  assert.deepEqual([await focused(), errors], ["menu", []]);
});

test("on a phone, the cluster stays visible after each answer", async () => {
  const { page } = await newPage(browser, { viewport: { width: 390, height: 664 }, isMobile: true, hasTouch: true });
  const lessons = ["basics-1-crash", "log-three-of-five", "election-one-vote", own(TWO)];
  await page.goto(`${site.url}homework.html#${lessons.map((lesson) => `do=${lesson}`).join("&")}&number=4711`);
  const hidden = (root) => {
    const isSeen = (server) => {
      const { x, y, width, height } = server.getBoundingClientRect();
      return 20 <= width && root.elementFromPoint(x + width / 2, y + height / 2)?.closest(".stage");
    };
    const servers = [...root.querySelectorAll(".stage .server")];
    return servers.length ? servers.filter((server) => !isSeen(server)).length : "all";
  };
  for (const lesson of lessons) {
    while ((await readOn(page)) === "question") {
      await control(page, "show-answer").click();
      await holds(page, ({ playing }) => !playing);
      assert.equal(await look(page, hidden), 0, lesson);
    }
    assert.equal(await look(page, hidden), 0, `the end of ${lesson}`);
    await onward(page).click();
  }
});

/** The controls of the page that a finger would miss, and the page itself if it scrolls sideways. */
const misfits = (page) =>
  page.evaluate(() => {
    const controls = [...document.querySelectorAll("a[href], button, summary, textarea, input:not([type=checkbox]), #lessons label")];
    const small = controls.filter((control) => control.checkVisibility() && control.getBoundingClientRect().height < 44);
    const { scrollWidth, clientWidth } = document.documentElement;
    return [...small.map(({ outerHTML }) => outerHTML), ...(clientWidth < scrollWidth ? ["the page"] : [])];
  });

test("the homework pages fit a phone, and have the colours of the playground", async () => {
  for (const colorScheme of ["light", "dark"]) {
    const { page, close } = await newPage(browser, { viewport: { width: 390, height: 844 }, colorScheme });
    const fits = async () => assert.deepEqual([await misfits(page), await axeFindings(page)], [[], []]);
    await page.goto(`${site.url}check.html`);
    await page.getByLabel("Students and codes").fill("4711,raft1.log-three-of-five.4711.b3c81e78.5.191b22c7");
    await page.getByRole("button", { name: "Check" }).click();
    await page.locator("#results").waitFor();
    await fits();

    await page.goto(`${site.url}homework.html`);
    await page.getByLabel("Only one server").waitFor();
    await page.locator("#own").setInputFiles(file("mine.raft", OWN));
    await page.getByRole("button", { name: "Make the link" }).click();
    const address = await page.getByRole("link", { name: "1 lesson" }).getAttribute("href");
    assert.equal(await page.getByRole("link", { name: "Raft Playground" }).getAttribute("href"), "./");
    await fits();

    await page.goto("about:blank");
    await page.goto(address);
    await page.getByLabel("Your student number").fill("4711");
    await fits();
    await page.keyboard.press("Enter");
    await holds(page, (state) => state.scenario);
    assert.deepEqual(await misfits(page), []);
    const colours = (selector) => page.$eval(selector, (one) => ["color", "background-color"].map((name) => getComputedStyle(one)[name]));
    assert.deepEqual(await colours("body"), await colours("raft-playground"));
    await close();
  }
});

test("a cut link is reported", async () => {
  const { page } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=~K8ksyUlV&number=4711`);
  await page.getByText("This link is damaged").waitFor();
});

test("a link that inflates beyond the limit of a scenario is refused", async () => {
  const { page } = await newPage(browser);
  await page.goto(`${site.url}homework.html#do=~${deflateRawSync("#".repeat(20e6)).toString("base64url")}&number=4711`);
  await page.getByText("one of its scenarios is larger than 1 MB").waitFor();
});

test("a remote gets through the plan for a lecture, and a reload comes back to the same view", async () => {
  const teaching = await readFile(new URL("../../docs/teaching.md", import.meta.url), "utf8");
  const [plan] = teaching.match(/homework\.html#\S+/);
  const { page, errors } = await newPage(browser);
  await page.goto(site.url + plan);
  const lesson = (name) => holds(page, (state, name) => state.scenario?.name === name, name);
  const [first, second] = new URLSearchParams(plan.split("#")[1]).getAll("do");
  await lesson(first);
  for (let press = 0; press < 40 && (await state(page))?.scenario?.name === first; press += 1) {
    await page.keyboard.press("PageDown");
    // During a task, the cluster doesn't stop.
    await pass(page, 300);
  }
  await lesson(second);
  // The playground fills the screen by now.
  await page.getByRole("button", { name: "does it fit?" }).dispatchEvent("click");
  // A reload ends the full screen, and the order of the labels in the picture depends on its size.
  const text = (root) => root.querySelector(".app").innerText.split("\n").sort().join("\n");
  const whenDrawn = async () => {
    await lesson("log-you-append");
    await page.locator(".desk").getByRole("rowheader", { name: "Your log" }).waitFor({ state: "attached" });
    await shows(page, () => true);
    await drawn(page);
    return look(page, text);
  };
  const before = await whenDrawn();
  await page.reload();
  assert.equal(await whenDrawn(), before);
  assert.deepEqual(errors, []);
});
