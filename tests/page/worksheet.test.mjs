// The exercises for free play on the course pages: each can be done with the buttons that it names, and gives the stated answer.
import assert from "node:assert/strict";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { inMore, newPage, pass, start, state, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

const LAPTOP = { width: 1366, height: 650 };
const PHONE = { width: 390, height: 664 };

/** Opens a page, and returns what a student can do in its playground. `labels` collects those of the pressed buttons. */
async function student(path, viewport, removed) {
  const { page, errors } = await newPage(browser, { viewport, firstVisit: true });
  await page.goto(site.url + path);
  if (removed) await page.locator(removed).evaluate((element) => element.remove());
  const isTrue = (condition) => document.querySelector("raft-playground").holds(condition);
  const wait = (condition) => until(page, isTrue, condition, { frameMs: 100 });
  const expect = async (condition) => assert.ok(await page.evaluate(isTrue, condition), condition);
  const labels = [];
  const press = async (name, within = "") => {
    if (name === "again") await inMore(page, "button");
    const button = page.locator(`${within} [data-control="${name}"]:visible`).first();
    labels.push(await button.textContent());
    await button.click();
    await pass(page, 100);
  };
  const on = async (server, name) => {
    await page.locator(`[data-server="${server.slice(1)}"]`).click();
    await press(name, ".action-menu");
  };
  /** Waits for a leader. `next` is the index of its next entry. */
  const roles = async () => {
    await wait("a leader");
    const { leader, servers } = await state(page);
    const followers = servers.filter(({ id }) => id !== leader).map(({ id }) => `S${id}`);
    return { leader: `S${leader}`, followers, term: servers[leader - 1].term, next: servers[leader - 1].log.length + 1 };
  };
  await wait("a leader");
  return { page, errors, labels, wait, expect, press, on, roles };
}

/** By their titles, in the order of the worksheet. */
const EXERCISES = {
  async "Follow one write"({ press, wait, expect }, { next }) {
    await press("send");
    await wait(`leader commit ${next}`);
    await expect(`majority log ${next} and followers commit ${next - 1}`);
    await wait(`all commit ${next}`);
  },
  async "An impatient follower"({ on, wait }, { leader, followers: [one], term }) {
    await on(one, "time-out");
    await wait(`${one} leads term ${term + 1} and ${leader} is follower`);
  },
  async "A change of leader"({ press, on, wait, expect }, { leader, term, next }) {
    await press("send");
    await wait(`leader commit ${next}`);
    await on(leader, "crash");
    await wait("a leader");
    await press("send");
    await wait(`leader commit ${next + 1}`);
    await expect(`all entry ${next} term ${term} and ${leader} log ${next} and leader entry ${next + 1} term > ${term}`);
  },
  async "A follower misses three writes"({ press, on, wait }, { followers: [one], next }) {
    await on(one, "crash");
    for (let sent = 0; sent < 3; sent += 1) await press("send");
    await wait(`leader commit ${next + 2} and ${one} log ${next - 1}`);
    await on(one, "restart");
    await wait(`${one} log ${next + 2}`);
  },
  async "A leader without a majority"({ page, press, on, wait, expect }, { leader, followers: [last, ...three], next }) {
    for (const one of three) await on(one, "crash");
    await press("send");
    await press("send");
    await wait(`${leader} ${last} log ${next + 1}`);
    await pass(page, 1000);
    await expect(`leader commit ${next - 1} and C11 waits and C12 waits`);
    await on(three[0], "restart");
    await wait(`leader commit ${next + 1} and C11 answered and C12 answered`);
  },
  async "Elections without a winner"({ on, wait }, { leader, followers: [one, two, three], term }) {
    for (const server of [one, two, leader]) await on(server, "crash");
    await wait(`${three} term >= ${term + 3} and no leader`);
    await on(one, "restart");
    await wait("a leader");
  },
  async "One write for each side"({ press, on, wait, roles }, { leader, term, next }) {
    await press("part");
    await wait(`leader term > ${term} and ${leader} leads`);
    await on(leader, "request");
    await on((await roles()).leader, "request");
    await wait(`leader commit ${next} and all log ${next} and minority entry ${next} term ${term}`);
    await press("heal-all");
    await wait(`all entry ${next} term > ${term} and not C11 answered`);
  },
  async "A high term and an old log"({ press, on, wait, expect }, { followers: [one], term, next }) {
    await on(one, "cut-off");
    await press("send");
    await wait(`leader commit ${next} and ${one} is candidate`);
    await press("heal-all");
    await wait(`leader term > ${term}`);
    await expect(`not ${one} leads and leader log ${next}`);
  },
};

/** The names in quotation marks that are on none of these buttons. */
const missing = (text, labels) => text.match(/(?<=“)[^”]+/g).filter((name) => !labels.some((label) => label.includes(name)));

// With a printed sheet, students use the site's own free play, which has any seed.
const PLACES = [
  ["course/worksheet.html", LAPTOP],
  ["zh/course/worksheet.html", PHONE],
  ["playground/?seed=1", LAPTOP],
  ["playground/?seed=2", PHONE],
];
for (const [path, viewport] of sampleOf(PLACES, 4)) {
  test(`${path} at ${viewport.width} px: each exercise can be done as written, and gives its answer`, async () => {
    const you = await student(path, viewport);
    const sheet = await you.page.request.get(`${site.url}${path.startsWith("zh/") ? "zh/" : ""}course/worksheet.html`);
    const texts = (await sheet.text()).match(/(?<=<\/h2>\s*<p>).*/g);
    assert.equal(texts.length, Object.keys(EXERCISES).length);
    for (const [index, exercise] of sampleOf([...Object.values(EXERCISES).entries()], 6)) {
      await you.press("again");
      await you.press("play");
      await exercise(you, await you.roles());
      await you.expect("no violation");
      assert.deepEqual(missing(texts[index], you.labels.splice(0)), [], exercise.name);
    }
    assert.deepEqual(you.errors, []);
  });
}

const OVERVIEW = {
  async election({ on, wait, roles }, { leader }) {
    await on(leader, "crash");
    await on((await roles()).leader, "crash");
    await wait("no leader and not all term < 4");
    await on(leader, "restart");
    await wait("a leader");
  },
  replication: EXERCISES["A leader without a majority"],
};
for (const [id, exercise] of sampleOf(Object.entries(OVERVIEW), 2)) {
  test(`the overview's exercises on ${id} name only buttons that are there`, async () => {
    const you = await student("course.html", PHONE, `main > section:not(:has(#${id}))`);
    await exercise(you, await you.roles());
    assert.deepEqual(missing(await you.page.locator("ol.question").innerText(), you.labels), []);
  });
}

for (const folder of sampleOf(["", "zh/"], 2)) {
  test(`${folder}course/worksheet.html prints on two pages of A4 or Letter, and open answers on a third`, async () => {
    const { page } = await newPage(browser);
    await page.goto(`${site.url}${folder}course/worksheet.html`);
    const pages = async (format) => (await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g).length;
    assert.deepEqual([await pages("A4"), await pages("Letter")], [2, 2]);
    await page.locator(".exercises + details summary").click();
    assert.equal(await pages("Letter"), 3);
  });
}
