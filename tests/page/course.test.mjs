// The course pages: what the text says is true in the playgrounds beside it.
import assert from "node:assert/strict";
import { after } from "node:test";
import { FACES } from "../../www/site/font-faces.js";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { axeFindings, drawn, newPage, ONLY_COLOURS, pass, ready, start, until } from "./visit.mjs";

const { browser, site, stop } = await start();
after(stop);

/**
 * For each playground: the condition that holds at first; then each button in reading order, with its text, the
 * condition that holds after it but not before, and the number of answers shown by then.
 */
const MOMENTS = {
  "course/elections.html": {
    waiting: [
      "all is follower and no leader and all term 0",
      [
        ["wait for the first candidate", "S3 is candidate and S3 term 1", 1],
        ["Finish the election", "S3 leads term 1", 1],
      ],
    ],
    voting: [
      "S1 is candidate and message S1->S2 RequestVote and message S1->S3 RequestVote",
      [
        ["drop the request to S2", "not message S1->S2 RequestVote", 0],
        ["wait for a leader", "S1 leads term 1 and S2 vote none and S3 vote S1", 1],
      ],
    ],
    crash: [
      "S1 leads term 1 and all is running",
      [
        ["Crash the leader", "S1 is crashed and no leader", 0],
        ["wait for a new one", "a leader and leader term >= 2", 0],
        ["crash the second leader", "S1 S3 is crashed and leader term >= 3", 0],
        ["crash the third", "not majority is running and no leader", 1],
        // Without a majority, the two start one election after another.
        ["wait two seconds", "no leader and not all term < 8", 1],
        ["Restart S1", "a leader and majority is running", 1],
      ],
    ],
    split: [
      "all is candidate and all term 1 and no leader",
      [
        ["Spread their timers", "one leader", 0],
        ["remove the randomness", "all is candidate and all term 1 and no leader", 0],
        ["wait three seconds", "no leader and all term >= 12", 1],
      ],
    ],
    stale: [
      "S1 leads term 1 and S5 leads term 2 and not one leader",
      [["heal the network", "one leader and S5 leads term 2 and S1 is follower", 1]],
    ],
    fit: [
      "S1 is crashed and S2 log 1 and S3 log 0 and S2 commit 1",
      [
        ["S3 asks S2", "S2 said refused-vote and S3 is candidate", 0],
        ["wait for a leader", "S2 leads", 1],
        ["switch the rule off", "S2 is follower and S2 term 1", 1],
        ["let S3 start an election", "S3 leads and S3 log 0 and violation leader-completeness", 2],
      ],
    ],
  },
  "course/replication.html": {
    way: [
      "S1 leads and all log 0",
      [
        ["S1 has it", "S1 log 1 and S2 log 0", 0],
        ["all have it", "S2 S3 log 1 and not message S2->S1 AppendEntriesReply", 0],
        ["all have it on disk", "message S2->S1 AppendEntriesReply and S1 commit 0", 0],
        ["S1 marks it as committed", "S1 commit 1 and S1 value x 7 and C1 waits", 0],
        ["the client gets its answer", "C1 answered and S2 S3 commit 0", 1],
        ["the others know", "all commit 1 and all value x 7", 1],
        ["go to the answer", "S1 value x 7 and S2 value x none and S3 value x none", 1],
      ],
    ],
    majority: [
      "S1 leads and S4 S5 is crashed",
      [
        ["Set x to 1", "C1 answered and S1 commit 1 and S1 S2 S3 log 1", 1],
        ["crash S3", "S3 is crashed", 1],
        ["set y to 2", "C2 waits and S1 S2 log 2 and S1 commit 1", 2],
        ["restart S4", "C2 answered and S4 log 2 and S1 commit 2", 3],
      ],
    ],
    repair: [
      "S1 leads term 4 and S3 log 4 and S3 entry 3 term 2",
      [
        ["S3 rejects the message", "S3 said refused-mismatch", 0],
        ["S1 goes back", "S1 next S3 3", 0],
        ["S3 copies S1’s entry", "S3 log 3 and S3 entry 3 term 3", 1],
      ],
    ],
    minority: [
      "S1 leads term 1 and S1 S2 log 2 and not one leader and leader value x 3",
      [["heal the network", "all value x 3 and one leader and C2 waits", 1]],
    ],
    count: [
      "S1 leads term 4 and S1 S2 S3 entry 2 term 2 and S1 commit 0 and S5 is crashed",
      [
        ["S1 crashes, S5 wins", "S5 leads term 5", 0],
        ["S5 repairs the logs", "S2 S3 S4 S5 entry 2 term 3", 1],
        ["S1 commits entry 3", "S1 commit 3 and S2 S3 entry 3 term 4", 1],
        ["S1 crashes, S5 starts an election", "S2 S3 said refused-vote and not S5 leads", 2],
      ],
    ],
    off: [
      "S1 applied 2 and S1 entry 2 term 2 and no violation",
      [["continue", "violation leader-completeness and violation state-machine-safety", 1]],
    ],
  },
};
const TO_START = "At the start";
const WITH_CLUSTER = ["course.html", ...Object.keys(MOMENTS), "zh/course/worksheet.html", "course/worksheet.html"];
const PAGES = [...WITH_CLUSTER, "course/recipes.html"];

/** What each caption claims, as a condition. A caption that isn't listed counts as false. */
const CLAIMS = [
  [/^Five servers have just started/, "all is follower and all term 0"],
  [/^One timer runs out first/, "minority is candidate and no leader"],
  [/^A majority voted for the candidate/, "leader leads term 1"],
  [/^S1 has started term 1/, "S1 is candidate and S1 term 1"],
  [/^(S\d) (?:won the first election, for|won|becomes leader of|leads) term (\d+)[.,]/, "$1 leads term $2"],
  [/^(S\d) asks for votes/, "$1 is candidate"],
  [/^(All four became candidates|S1, S2, S3 and S4 ask for votes)/, "all is candidate"],
  [/^Term (\d+) is a tie/, "no leader and all term >= $1"],
  [/^There is no leader/, "no leader"],
  [/Only 2 of 5 servers are running/, "not majority is running"],
  [/^(S\d) has crashed/, "$1 is crashed"],
  [/^(S\d) is running again/, "$1 is running"],
  [/^S1 still leads term 1/, "S1 leads term 1 and S5 leads term 2"],
  [/^(S\d) stepped down, because S\d brought term/, "$1 is follower"],
  [/^S1 and S2 had entry 1/, "S1 is crashed and S3 log 0"],
  [/^A Raft rule is off\. Can you break the cluster/, "no violation"],
  [/^The write x←7 was confirmed, but is now lost/, "violation leader-completeness and leader log 0"],
  [/^Leader Completeness is broken/, "violation leader-completeness"],
  [/^State Machine Safety is broken/, "violation state-machine-safety"],
  [/^S1 is the leader, and all logs are empty/, "S1 leads and all log 0"],
  [/^S1 adds the command/, "S1 log 1 and S2 S3 log 0"],
  [/^(S2 and S3 have added the entry|Both have stored it)/, "all log 1 and all commit 0"],
  [/^S1 commits entry 1/, "S1 commit 1"],
  [/^The client has its answer/, "C1 answered and S2 S3 value x none"],
  [/^The next heartbeat told/, "all value x 7"],
  [/^S1 leads\. S4 and S5 are down/, "S1 leads and S4 S5 is crashed"],
  [/^Your write x←1 is committed/, "S1 value x 1"],
  [/^Your write y←2 is waiting at S1/, "S1 leads and S1 value y none"],
  [/^Your write y←2 is committed/, "S1 value y 2"],
  [/^The RequestVote from S1 to S2 was lost/, "not message S1->S2 RequestVote"],
  [/^S1 caught up with the leader S5/, "S5 leads and S1 is follower and logs equal"],
  [/^Your write x←4 is committed/, "majority entry 3 term 4 and C1 answered"],
  [/S1 and S3 have different logs|^S3 rejects a message/, "S1 entry 3 term 3 and S3 entry 3 term 2"],
  [/^S1 resends to S3 from entry 3/, "S1 next S3 3"],
  [/^S3 stores entry 3 from S1/, "S3 entry 3 term 3"],
  [/^Entry 2 is x = 2 on S1 and S2/, "S1 S2 entry 2 term 1 and leader value x 3"],
  [/^A majority has entry 2 from term 2/, "majority entry 2 term 2 and S1 leads term 4 and S1 commit 0"],
  [/^S1 leads term 4 and sees its old entry 2/, "S1 leads term 4 and S1 applied 2"],
];

/** Opens a page and records its errors, including violations of its content security policy. */
async function open(path, options) {
  const visit = await newPage(browser, options);
  await visit.page.goto(site.url + path);
  return visit;
}

/** Scrolls to a playground as a reader does, and waits until it has loaded. */
async function come(page, id) {
  // Not with the locator, which waits until the element has stopped moving.
  await page.locator(`#${id}`).evaluate((element) => element.scrollIntoView({ block: "center" }));
  await until(page, (id) => document.getElementById(id).state, id);
}

const section = (page, id) => page.locator("section", { has: page.locator(`#${id}`) });

/** Waits until a condition of the scenario language holds in a playground. */
const untilHolds = (page, id, condition) =>
  until(page, async ([id, condition]) => document.getElementById(id).holds(condition), [id, condition]);

const holds = (page, id, condition) => page.evaluate(([id, condition]) => document.getElementById(id).holds(condition), [id, condition]);

/** The number of visible answers in a section. */
const answers = (page, id) =>
  section(page, id).evaluate(
    (section) => [...section.querySelectorAll("[data-raft-show]")].filter((answer) => answer.checkVisibility()).length,
  );

/** Presses a button of the text, also in an answer that is still hidden, and waits until its statements have run. */
async function press(page, id, words) {
  await section(page, id).evaluate((section, words) => {
    const button = [...section.querySelectorAll("button")].find(({ textContent }) => textContent === words);
    const [playground, last] = [section.querySelector("raft-playground"), button.dataset.raft ? "run" : "seek"];
    window.isDone = false;
    playground[last] = (argument) => {
      delete playground[last];
      return playground[last](argument).finally(() => Object.assign(window, { isDone: true }));
    };
    button.click();
  }, words);
  await until(page, () => window.isDone);
  await pass(page, 20);
}

/** The captions in and below a playground that aren't true now. */
async function falseCaptions(page, id) {
  const captions = await section(page, id).locator("#sentence, figcaption").allInnerTexts();
  assert.notDeepEqual(captions, []);
  const found = [];
  for (const caption of captions.map((text) => text.replace(/\s+/g, " "))) {
    const claims = CLAIMS.flatMap(([words, condition]) => caption.match(words)?.[0].replace(words, condition) ?? []);
    if (!claims.length || !(await holds(page, id, claims.join(" and ")))) found.push(caption);
  }
  return found;
}

test("a caption that stays while its cluster changes is found", async () => {
  const { page } = await open("course/elections.html");
  await come(page, "crash");
  await page.locator("#crash").evaluate((element) => element.insertAdjacentHTML("afterend", "<figcaption>S1 leads term 1.</figcaption>"));
  await press(page, "crash", TO_START);
  assert.deepEqual(await falseCaptions(page, "crash"), []);
  await press(page, "crash", "wait for a new one");
  assert.deepEqual(await falseCaptions(page, "crash"), ["S1 leads term 1."]);
});

for (const [path, moments] of Object.entries(MOMENTS)) {
  for (const [id, [first, acts]] of sampleOf(Object.entries(moments).toReversed(), 3)) {
    test(`${path}: in “${id}” the buttons work in any order, and no caption contradicts its picture`, async () => {
      const { page, errors } = await open(path);
      await come(page, id);
      const buttons = (await section(page, id).getByText(TO_START).count()) ? [[TO_START, first], ...acts] : acts;
      const pairs = buttons.flatMap((one) => buttons.flatMap((other) => [one, other]));
      const found = new Set();
      for (const [words, condition] of [...buttons.toReversed(), ...(IS_WHOLE ? pairs : [])]) {
        await press(page, id, words);
        const texts = [...(await falseCaptions(page, id)), ...(await page.locator(".raft-note, .notice").allInnerTexts())];
        if (!(await holds(page, id, condition))) texts.push(`expected ${condition}`);
        for (const text of texts) found.add(`after “${words}”: ${text}`);
      }
      assert.deepEqual([...found, ...errors], []);
    });
  }

  for (const [id, [first, acts]] of sampleOf(Object.entries(moments), 3)) {
    test(`${path}: in “${id}” every button does what the text says`, async () => {
      const { page, errors, close } = await open(path);
      await come(page, id);
      await untilHolds(page, id, first);
      assert.equal(await answers(page, id), 0, "no answer is given away");
      const hasLogs = await page
        .locator(`#${id}`)
        .getAttribute("panels")
        .then((panels) => panels.includes("logs"));
      assert.equal(await page.locator(`#${id} .logs`).count(), hasLogs ? 1 : 0, "the logs are shown only if the page asks for them");
      for (const [words, condition, shown] of acts) {
        assert.ok(!(await holds(page, id, condition)), `before “${words}”`);
        await section(page, id).getByRole("button", { name: words, exact: true }).first().click();
        await untilHolds(page, id, condition);
        await until(
          page,
          ([id, shown]) => {
            const section = document.getElementById(id).closest("section");
            const answers = [...section.querySelectorAll("[data-raft-show]")];
            return answers.filter((answer) => answer.checkVisibility()).length === shown;
          },
          [id, shown],
        );
        assert.deepEqual(await page.locator(".raft-note").allInnerTexts(), [], `“${words}”`);
      }
      assert.deepEqual(errors, []);
      await close();
    });
  }

  test(`${path}: every button and answer is tested`, async () => {
    const { page } = await open(path);
    const found = await page.evaluate(() =>
      [...document.querySelectorAll("section:has(raft-playground)")].map((section) => [
        section.querySelector("raft-playground").id,
        [...section.querySelectorAll("[data-raft], [data-raft-go]")].map((act) => act.textContent.trim()),
      ]),
    );
    assert.deepEqual(
      found.map(([id]) => id),
      Object.keys(moments),
    );
    assert.equal(found.length, 6);
    for (const [id, words] of found) {
      const tried = [TO_START, ...moments[id][1].map(([words]) => words)];
      assert.deepEqual(
        words.filter((act) => !tried.includes(act)),
        [],
        id,
      );
      assert.equal(moments[id][1].at(-1)[2], await page.locator(`section:has(#${id}) [data-raft-show]`).count(), id);
    }
  });
}

for (const viewport of sampleOf(
  [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ],
  2,
)) {
  test(`axe finds no problems in the course at ${viewport.width} px, light or dark`, async () => {
    const told = [];
    for (const path of sampleOf(PAGES, 4)) {
      const { page, errors, close } = await open(path, { viewport });
      for (const id of Object.keys(MOMENTS[path] ?? {})) await come(page, id);
      // Check a visible answer, too.
      if (path.includes("elections")) {
        await come(page, "voting");
        await section(page, "voting").getByRole("button", { name: "wait for a leader" }).click();
        await section(page, "voting").getByText("Yes. With its own vote").waitFor();
      }
      for (const [colorScheme, rules] of [
        ["light", {}],
        ["dark", ONLY_COLOURS],
      ]) {
        await page.emulateMedia({ colorScheme });
        await drawn(page);
        for (const finding of await axeFindings(page, rules)) told.push(`${path}, ${colorScheme}: ${finding}`);
      }
      const wider = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
      if (0 < wider) told.push(`${path}: ${wider} px too wide`);
      assert.deepEqual(errors, [], path);
      await close();
    }
    assert.deepEqual(told, []);
  });
}

for (const path of sampleOf(WITH_CLUSTER, 2)) {
  test(`${path} has its typefaces, and a whole playground on the first screen of a laptop and of a phone`, async () => {
    const { page, errors } = await open(path);
    await ready(page);
    const loaded = await page.evaluate(async () => [...(await document.fonts.ready)].filter(({ status }) => status === "loaded").length);
    assert.equal(loaded, path.startsWith("zh/") ? 0 : FACES.length);
    for (const [width, height] of [
      [1366, 650],
      [390, 664],
    ]) {
      await page.setViewportSize({ width, height });
      await drawn(page);
      const playground = page.locator("raft-playground").first();
      const box = await playground.boundingBox();
      assert.ok(box.y + box.height <= height, `at ${width} px it ends at ${box.y + box.height}`);
      await playground.locator('[data-server="1"]').waitFor();
    }
    assert.deepEqual(errors, []);
  });
}

test("free play in an iframe has automatic requests, unless its address says load=0", async () => {
  for (const [query, hasRequests] of [
    ["", true],
    ["&load=0", false],
  ]) {
    site.pages.set("/framed.html", `<!doctype html><iframe src="./?seed=1&start=1s${query}"></iframe>`);
    const { page, close } = await open("framed.html");
    const [frame] = page.mainFrame().childFrames();
    await ready(frame);
    assert.equal(await frame.evaluate(() => document.querySelector("raft-playground").holds("leader log >= 1")), hasRequests);
    await close();
  }
});

test("a lesson works with the keyboard alone", async () => {
  const { page, errors } = await open("course/elections.html");
  const focused = () =>
    page.evaluate(() => {
      const on = document.activeElement;
      return on.matches("raft-playground") ? on.id : on.textContent.trim();
    });
  const tabTo = async (what, key = "Tab") => {
    for (let step = 0; step < 200; step += 1) {
      if ((await focused()) === what) return;
      await page.keyboard.press(key);
    }
    assert.fail(`“${what}” cannot be reached by ${key}`);
  };
  // Into the first playground, and out of it again to the button below.
  await tabTo("waiting");
  await until(page, () => document.querySelector("#waiting").state);
  await tabTo("wait for the first candidate");
  await page.keyboard.press("Enter");
  await untilHolds(page, "waiting", "S3 is candidate");
  assert.equal(await focused(), "wait for the first candidate", "the focus stays where it was");
  await tabTo("Finish the election");
  await page.keyboard.press("Space");
  await untilHolds(page, "waiting", "S3 leads");
  assert.match(await section(page, "waiting").innerText(), /Leader: S3\./);
  await tabTo("waiting", "Shift+Tab");
  assert.deepEqual(errors, []);
});

test("without scripts a lesson is readable, and every playground has a link", async () => {
  const { page } = await open("course/replication.html", { javaScriptEnabled: false });
  const text = await page.locator("main").innerText();
  assert.match(text, /Only the leader\. The followers had the entry/);
  const links = page.locator("raft-playground a");
  assert.equal(await links.count(), 6);
  for (const link of await links.all()) {
    assert.ok(await link.isVisible());
    assert.equal((await page.request.get(new URL(await link.getAttribute("href"), page.url()).href)).status(), 200);
  }
});

test("the course has no broken links", async () => {
  for (const path of PAGES) {
    const { page, close } = await open(path);
    const links = await page.evaluate(() => [...document.querySelectorAll("a[href], link[href]")].map(({ href }) => href));
    for (const href of new Set(links.filter((href) => href.startsWith(site.url)))) {
      const answer = await page.request.get(href);
      assert.equal(answer.status(), 200, `${path}: ${href}`);
      const { hash } = new URL(href);
      if (hash) assert.match(await answer.text(), new RegExp(`id="${hash.slice(1)}"`), `${path}: ${href}`);
    }
    await close();
  }
});
