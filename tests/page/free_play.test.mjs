// Three of the things to try, with the tools closed: by mouse, by touch and by keyboard. All twenty recipes run natively.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import {
  appears,
  axeFindings,
  control,
  drawn,
  holds,
  inMenu,
  inMore,
  look,
  named,
  openCard,
  pass,
  ready,
  shows,
  start,
  state,
  until,
} from "./visit.mjs";

const site = await start();
after(site.stop);

const LAPTOP = { viewport: { width: 1366, height: 650 } };
const PHONE = { viewport: { width: 390, height: 664 }, hasTouch: true };

/** S3 leads. */
async function play(how) {
  const { page } = await site.open("playground/?seed=7", { firstVisit: true, ...how });
  await ready(page);
  return page;
}

const says = (page, words) =>
  until(
    page,
    (words) => document.querySelector("raft-playground").shadowRoot.querySelector(".narrator").textContent.includes(words),
    words,
    { frameMs: 100 },
  );
const server = (page, number) => page.locator(`[data-server="${number}"]`);

async function tabTo(page, selector) {
  for (let presses = 0; !(await look(page, (root, selector) => root.activeElement?.matches(selector), selector)); presses += 1) {
    assert.ok(presses < 80, `Tab never reaches ${selector}`);
    await page.keyboard.press("Tab");
  }
}

test("a write on the smaller side is overwritten, and its tick survives a new visit", async () => {
  const page = await play(LAPTOP);
  await control(page, "part").click();
  await control(page, "send").click();
  await says(page, "including itself. S1 leads term 2.");
  await control(page, "send").click();
  await says(page, "Your write x←8 is still waiting at S3.");
  assert.equal(await page.locator(".client .outcome").textContent(), "x←9 ✓");
  await appears(page, page.locator(".episode-list > :last-child", { hasText: "Your write x←8 is waiting at S3." }));
  assert.match(await page.locator(".copies").last().textContent(), /Entry 2 \(x←8\): 2 of 5, can't be committed/);
  await control(page, "heal-all").click();
  await says(page, "Your write x←8 was overwritten.");
  assert.deepEqual(await page.locator(".deleted-row").allTextContents(), ["✕ Deleted from S3, S4 x←8 term 1"]);

  await page.goto(page.url().replace("seed=7", "seed=11"));
  await ready(page);
  await drawn(page);
  const places = () =>
    look(page, (root) => [...root.querySelectorAll(".server .body, .logs tbody tr")].map((one) => one.getBoundingClientRect().top));
  const closed = await places();
  await (await inMore(page, "[data-control=things-to-try]")).click();
  await appears(page, page.locator("[data-try=overwritten].ticked"));
  await drawn(page);
  for (const [index, top] of (await places()).entries()) assert.ok(Math.abs(top - closed[index]) < 2, `${top}, ${closed[index]}`);
  assert.deepEqual(await axeFindings(page), []);
});

test("on a phone, a stale read pauses the run, and with the rule the read waits", async () => {
  const page = await play({ viewport: { width: 390, height: 664 }, hasTouch: true });
  await (await inMore(page, "[data-control=things-to-try]")).tap();
  await page.locator("[data-try=stale-read] input").tap();
  await page.locator(".tries > button").tap();
  await control(page, "part").tap();
  await says(page, "hasn't heard about the new term");
  await server(page, (await state(page)).leader).tap();
  await named(page, "Send here").tap();
  await says(page, "The request was answered after");
  await server(page, 3).tap();
  await page.locator(".to-card").tap();
  await control(page, "read").tap();
  await page.locator(".knows [data-control=close]").tap();
  await says(page, "S3 answered “x = 7”, but the write x←8 had already completed.");
  assert.deepEqual([(await state(page)).playing, await page.locator("td.harmed").count()], [false, 1]);
  await named(page, "Replay with the rule").press("Enter");
  await says(page, "Split the network → Send x←8");
  await says(page, "With the rule, S3 does not answer the read yet.There could be a newer leader");
  assert.equal((await state(page)).playing, false);
  // The button has kept the focus, and is now “Play on”.
  await page.keyboard.press("Enter");
  await says(page, "Your read is waiting at S3.With the rule: ");
});

test("by keyboard alone, a visitor commits a value of their own, cuts a link, and lets a server depose the leader", async () => {
  const page = await play(LAPTOP);
  const enter = async (selector) => {
    await tabTo(page, selector);
    await page.keyboard.press("Enter");
    await drawn(page);
  };
  await enter("[data-control=you]");
  assert.deepEqual(await axeFindings(page), []);
  await page.keyboard.type("42\n");
  await says(page, "Your write x←42 is committed.");
  await shows(page, (root) => root.querySelector("[data-say=outcome][data-spoken^='Your write set x to 42 is committed']"));
  await tabTo(page, "[data-link]");
  for (const key of ["ArrowDown", "ArrowDown", "Enter"]) await page.keyboard.press(key);
  assert.equal(await page.locator(".link.cut").getAttribute("data-link"), "1-4");
  await enter("[data-server='4']");
  await enter("[data-control=cut-off]");
  await says(page, "S4 asks for votes, but can't win.");
  await enter("[data-control=heal-all]");
  await says(page, "S4 couldn't hear the leader, so it started a new term.");
});

test("a laptop shows ten entries with their commands", async () => {
  const page = await play(LAPTOP);
  await control(page, "send").click({ clickCount: 9 });
  await says(page, "Your write x←16 is committed");
  const isWhole = await look(page, (root) =>
    [...root.querySelectorAll("[data-log='3'] .cell i")].map((label) => label.scrollWidth <= label.clientWidth),
  );
  assert.deepEqual(isWhole, Array(10).fill(true));
});

test("the bar of an embed is one whole row at every width", async () => {
  const { page } = await site.openPage("<style>body { margin: 0 }</style><raft-playground seed=1></raft-playground>", { firstVisit: true });
  await ready(page);
  for (const width of [358, 565, 640, 760, 965, 1250, 1500]) {
    await page.setViewportSize({ width, height: 800 });
    await drawn(page);
    const [bar, last] = [await page.locator(".top").boundingBox(), await control(page, "all-tools").boundingBox()];
    assert.ok(last.x + last.width <= width && bar.height < 2 * last.height, `${width} px`);
  }
});

test("a tap or a right-click on a server holds time, until the background or Escape closes its menu", async () => {
  const page = await play(LAPTOP);
  const card = page.getByRole("group", { name: "S3, leader, term 1", exact: true });
  await server(page, 3).click({ button: "right" });
  await appears(page, card);
  assert.equal((await state(page)).playing, false);
  assert.deepEqual(await axeFindings(page), []);
  const background = await page.locator(".backdrop").boundingBox();
  await page.mouse.click(background.x + background.width - 8, background.y + 8);
  assert.equal((await state(page)).playing, true);
  assert.equal(await card.count(), 0);

  await server(page, 3).click();
  await appears(page, card);
  await page.keyboard.press("Escape");
  assert.equal((await state(page)).playing, true);
});

test("with the keyboard alone, a server's menu times it out, and the steps lead to its win", async () => {
  const page = await play(LAPTOP);
  await tabTo(page, '[data-server="1"]');
  await page.keyboard.press("Enter");
  await appears(page, page.locator(".action-menu [data-control=time-out]:focus"));
  await page.keyboard.press("Enter");
  assert.equal(await look(page, (root) => root.activeElement?.dataset.server), "1");
  for (let presses = 0; (await state(page)).servers[0].role !== "leader"; presses += 1) {
    assert.ok(presses < 12);
    await page.keyboard.press(".");
    await appears(page, page.locator(".decides"));
  }
  assert.match(await page.locator(".decides").textContent(), /S1 decides.*Figure 2/);
  assert.deepEqual(await axeFindings(page), []);
});

test("the caption and the four buttons stay the same elements while the card of requests opens and closes", async () => {
  const page = await play(LAPTOP);
  const before = await page.locator(".caption, .actions button").elementHandles();
  assert.equal(before.length, 5);
  await control(page, "you").press("Enter");
  await page.locator(".popup.requests").getByRole("button", { name: "Close" }).click();
  await page.locator(".popup.requests").waitFor({ state: "detached" });
  for (const handle of before) assert.ok(await handle.evaluate((element) => element.isConnected), await handle.textContent());
});

test("choosing an episode goes there, and one click returns to the present", async () => {
  const page = await play(LAPTOP);
  await control(page, "crash").click();
  await says(page, "won term 2");
  const rows = page.locator(".account .episode-list > li");
  const [count, { now_us }] = [await rows.count(), await state(page)];
  await rows.first().locator("> button").click();
  await says(page, "won the first election");
  assert.equal(await rows.count(), count, "the later episodes stay in the list");
  assert.equal(await page.locator(".tape .episode").count(), 3, "and on the timeline: two elections and a write");
  await page.getByRole("button", { name: "Back to the present" }).click();
  await holds(page, (state, now_us) => state.playing && state.now_us >= now_us, now_us);
});

test("an episode stays in sight when it opens in a long list, and More closes after Present", async () => {
  const page = await play(LAPTOP);
  for (let write = 0; write < 9; write++) {
    await control(page, "send").click();
    await says(page, "is committed");
  }
  const row = page.locator(".account .episode-list > li > button").nth(1);
  await row.press("Enter");
  await page.locator(".to-present").waitFor();
  assert.ok((await row.boundingBox()).y >= (await page.locator(".account .episodes").boundingBox()).y - 1);
  await page.getByText("More", { exact: true }).click();
  await control(page, "present").click();
  await page.locator(".frame.present").waitFor();
  assert.equal(await page.locator(".menu[open]").count(), 0);
});

test("a phone has at most eight controls besides the picture, the logs and the seven of playback, whether time runs or not", async () => {
  const page = await play(PHONE);
  const controls = page.locator(":is(a, button, select, summary, [role=slider], [role=button]):not(.stage *, .logs *, .skip *):visible");
  const ofPlayback = controls.and(page.locator(".bottom *"));
  for (const next of ["pause", "play"]) {
    assert.equal(await ofPlayback.count(), 7);
    assert.ok((await controls.count()) <= 8 + 7, String(await controls.allTextContents()));
    await control(page, next).tap();
  }
});

test("on a phone, Details is a sheet, and the browser's Back closes it or a card before it leaves free play", async () => {
  const { page } = await site.open("", { ...PHONE, firstVisit: true });
  await control(page, "let-me-play").tap();
  await control(page, "all-tools").tap();
  await page.locator(".drawer .episode-list").waitFor();
  const { height } = page.viewportSize();
  assert.ok((await page.locator(".top").boundingBox()).y <= 0.2 * height);
  assert.ok((await page.locator(".panel").boundingBox()).height > height / 2);
  await page.goBack();
  await page.locator(".by-hand").waitFor();
  for (const close of [() => page.goBack(), () => control(page, "close").tap()]) {
    // The servers glide back from their row.
    await page.locator('[data-server="2"]').press("Enter");
    await page.locator(".to-card").press("Enter");
    await appears(page, page.locator(".with-card"));
    await close();
    await page.locator(".by-hand:not(.with-card)").waitFor();
  }
  await page.goBack();
  await appears(page, page.locator(".welcome"));
});

test("an element without a height fits the window down to 420 pixels, and a control that the host names stays out of the menu", async () => {
  const { page } = await site.openPage('<raft-playground seed=1 controls="all again"></raft-playground>', { firstVisit: true });
  await ready(page);
  for (const [height, expected] of [
    [900, 680],
    [664, 664],
    [300, 420],
  ]) {
    await page.setViewportSize({ width: 390, height });
    assert.equal((await page.locator("raft-playground").boundingBox()).height, expected);
  }
  assert.deepEqual([await control(page, "again").isVisible(), await control(page, "things-to-try").isVisible()], [true, false]);
});

test("the state has the headline that is on the screen", async () => {
  const page = await play(LAPTOP);
  await control(page, "crash").click();
  await says(page, "There is no leader.");
  assert.equal((await state(page)).headline, "There is no leader.");
});

test("with two leaders, the card for typed requests names the one that gets the request", async () => {
  const page = await play(LAPTOP);
  await control(page, "part").click();
  await until(page, () => document.querySelector("raft-playground").state.servers.filter(({ role }) => role === "leader").length === 2);
  const target = (await control(page, "send").innerText()).match(/S\d/)[0];
  await control(page, "you").click();
  await appears(page, page.locator(".requests .hint", { hasText: `Your next request goes to ${target}.` }));
});

test("the links of six servers are drawn, and a click cuts one", async () => {
  const { page } = await site.open("playground/?seed=7&servers=6", { firstVisit: true, ...LAPTOP });
  assert.equal(await page.locator(".few-links .link[role=button]").count(), 15);
  await page.getByRole("button", { name: "Link S1–S2: intact" }).dispatchEvent("click");
  await page.getByRole("button", { name: "Link S1–S2: cut in both directions" }).waitFor({ state: "attached" });
});

test("automatic requests that come too fast say how many wait, and then that the queue is full", async () => {
  const page = await play(LAPTOP);
  const run = (lines) => page.evaluate((lines) => document.querySelector("raft-playground").run(lines), lines);
  const others = (pattern) => shows(page, (root, pattern) => RegExp(pattern).test(root.querySelector(".picture").textContent), pattern);
  await run("option load-interval 20ms\nwait 500ms");
  await others("\\d+ waiting");
  await run("wait 10s");
  await others("queue is full");
});

test("a field grows with its request, so that it hides no digit", async () => {
  const { page } = await site.open("?seed=7", LAPTOP);
  await openCard(page, '[data-server="1"]');
  const field = inMenu(page.locator(".card .field input").first());
  await field.click();
  await field.fill("set x 1234567");
  assert.ok(await field.evaluate(({ scrollWidth, clientWidth }) => scrollWidth <= clientWidth));
});

test("a double click crashes only one server, and doesn't heal the split that it has made", async () => {
  const page = await play(LAPTOP);
  await named(page, "Crash the leader").dblclick();
  await named(page, "Split the network").dblclick();
  const { servers, cut } = await state(page);
  assert.deepEqual([servers.filter(({ running }) => !running).length, 0 < cut.length], [1, true]);
});

test("the election waits while More is open, and a phone then shows each vote of the split", async () => {
  const page = await play(PHONE);
  await control(page, "crash").click();
  const align = await inMore(page, "[data-control=line-up]");
  await named(page, "Play").waitFor();
  const { now_us } = await state(page);
  await pass(page, 1000);
  assert.equal((await state(page)).now_us, now_us);
  await align.click();
  await says(page, "Term 2 is a tie");
  assert.deepEqual((await page.locator(".server .vote").allTextContents()).sort(), ["voted S1", "voted S2", "voted S4", "voted S5"]);
});

test("the key ? opens the help at its shortcuts, and the button opens it at its symbols", async () => {
  const page = await play(LAPTOP);
  const firstHeading = () => page.locator("dialog.help h3").first().innerText();
  await page.keyboard.press("?");
  assert.equal(await firstHeading(), "Keyboard shortcuts");
  await page.keyboard.press("Escape");
  await page.locator("#site [data-control=help]").click();
  assert.equal(await firstHeading(), "Symbols");
});
