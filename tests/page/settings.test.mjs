// Settings: the visible panels, the theme, and the starting moment.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { allThere, axeFindings, drawn, holds, look, newPage, ready, shows, start, state, until } from "./visit.mjs";

const { browser, site, open, openPage, stop } = await start();
after(stop);

const MOMENT = "seed=1&start=400ms";
const PARTS = {
  header: ".top",
  caption: ".caption",
  transport: ".transport",
  tape: ".tape",
  logs: ".logs",
  panel: ".panel",
  tabs: ".tab-list",
};

/** The visible parts of the page. */
const shown = (page) =>
  look(
    page,
    (root, parts) => {
      const isShown = ([, selector]) => root.querySelector(selector)?.checkVisibility();
      return Object.entries(parts)
        .filter(isShown)
        .map(([name]) => name);
    },
    PARTS,
  );

const chosenTab = (page) =>
  look(page, (root) => {
    return root.querySelector("[role=tab][aria-selected=true][data-control]")?.dataset.control;
  });

const notices = async (page) => (await state(page)).notices;

test("only the named panels are visible, and the first one is open", async () => {
  const check = async (panels, expected, tab) => {
    const { page, errors, close } = await open(`?${MOMENT}&panels=${panels}`);
    assert.deepEqual(await shown(page), expected, panels);
    assert.equal(await chosenTab(page), tab, panels);
    assert.deepEqual([errors, await notices(page)], [[], []]);
    await close();
  };
  const all = Object.keys(PARTS);
  await check("all", all, "open-why");
  await check("stage", []);
  await check("caption+transport", ["caption", "transport"]);
  await check("logs", ["logs"]);
  await check("clients", ["panel"]);
  await check("space-time+why", ["panel", "tabs"], "open-space-time");
  await check(
    "-header+-tape",
    all.filter((part) => !["header", "tape"].includes(part)),
    "open-why",
  );
  await check("logs+clients+transport", ["transport", "logs", "panel"]);
});

test("no shortcut and no button opens a hidden panel", async () => {
  const { page, errors } = await open(`?${MOMENT}&panels=header+caption+why`);
  const before = await shown(page);
  const asked = await state(page);
  for (const key of ["S", "G", "W", "O", "w", ":", "b", "1", "Enter"]) await page.keyboard.press(key);
  assert.deepEqual(await shown(page), before);
  assert.deepEqual((await state(page)).digest, asked.digest);
  await page.locator(".more-menu summary").click();
  assert.equal(await page.locator("[data-control='show-library'], [data-control='show-text']").count(), 0);
  assert.deepEqual(errors, []);
});

test("the theme can be set, whatever the host page uses", async () => {
  const colours = (page) =>
    look(page, (root) => {
      const app = root.querySelector(".app");
      const { backgroundColor, color } = getComputedStyle(app);
      return [backgroundColor, color];
    });
  const [light, dark] = [
    ["rgb(246, 244, 239)", "rgb(23, 27, 36)"],
    ["rgb(15, 18, 22)", "rgb(236, 238, 242)"],
  ];
  const check = async (theme, colorScheme, expected) => {
    const { page, close } = await open(`?${MOMENT}&theme=${theme}`, { colorScheme });
    assert.deepEqual(await colours(page), expected, `${theme} in ${colorScheme}`);
    await close();
  };
  await check("dark", "light", dark);
  await check("light", "dark", light);
  await check("auto", "dark", dark);
  await check("auto", "light", light);
});

test("`lang` sets the language whatever the host page uses, and `page` is where links lead", async () => {
  const tags = ["lang=en page=https://raft.example/play/", "lang=zh", ""].map(
    (more) => `<raft-playground loading=eager paused ${more}></raft-playground>`,
  );
  const { page, errors } = await openPage(tags.join(""), { html: "lang=zh" });
  await allThere(page);
  assert.deepEqual(await page.locator(".app").evaluateAll((apps) => apps.map(({ lang }) => lang)), ["en", "zh-Hans", "en"]);
  assert.match(await page.evaluate(() => document.querySelector("raft-playground").link), /^https:\/\/raft\.example\/play\/#r1/);
  assert.deepEqual(errors, []);
});

test("far down a page, `loading=eager` loads at once, and `loading=lazy` when it is near", async () => {
  const far = (loading) => `<div style="height: 4000px"></div><raft-playground id=${loading} loading=${loading} paused></raft-playground>`;
  const { page } = await openPage(far("eager") + far("lazy"));
  await until(page, () => eager.state);
  assert.ok(await page.locator("#lazy").getByRole("button", { name: "Start" }).isVisible());
  await page.locator("#lazy").scrollIntoViewIfNeeded();
  await until(page, () => lazy.state);
});

test("`write` without a value opens the first exercise that isn't solved", async () => {
  const { page } = await newPage(browser);
  await page.addInitScript(() => (localStorage["raft-playground write"] = JSON.stringify({ 1: { solved: "x" }, 3: { solved: "x" } })));
  await page.goto(`${site.url}?write`);
  assert.match(await page.locator(".chapters [aria-current=page]").getAttribute("href"), /write=2$/);
});

test("a run can start paused at a time or at a line", async () => {
  const check = async (query, expected) => {
    const { page, errors, close } = await open(`?seed=1&${query}`);
    const { now_us, playing, scenario, notices } = await state(page);
    assert.deepEqual({ now_us, playing, sentence: scenario?.sentence, notices }, expected, query);
    assert.deepEqual(errors, []);
    await close();
  };
  await check("start=2.4s", { now_us: 2_400_000, playing: false, sentence: undefined, notices: [] });
  const { page, close } = await open("?seed=1&scenario=log-replication&start=start");
  const beginning = (await state(page)).now_us;
  await close();
  const is = (now_us, sentence, notices = []) => ({ now_us, playing: false, sentence, notices });
  await check("scenario=log-replication&start=line+999", is(beginning, 0, ["the scenario has no statement at or after line 999"]));
});

test("a pin is compared at the starting moment, and differences are reported", async () => {
  const first = await open(`?${MOMENT}`);
  const { digest, leader, servers, events } = await state(first.page);
  await first.close();
  const [term, commit] = ["term", "commit_index"].map((name) => Math.max(...servers.map((server) => server[name])));
  const pin = (leader, term) =>
    `1-${digest.replace(/^./, (digit) => (term === 9 ? (digit === "0" ? "1" : "0") : digit))}-S${leader}-t${term}-c${commit}-e${events}`;
  const check = async (pin, expected) => {
    const { page, close } = await open(`?${MOMENT}&pin=${pin}`);
    assert.deepEqual(await notices(page), expected);
    await close();
  };
  await check(pin(leader, term), []);
  await check(pin(leader, 9), [
    `This moment has changed since the page was written, because Raft Playground was updated: the term was 9 then and is ${term} now`,
  ]);
  await check("2-x", ["pin=2-x: it uses format 2, but this version of Raft Playground only supports 1"]);
});

test("a link in the settings opens like one in the address", async () => {
  const sent = await open(`?${MOMENT}`);
  await sent.page.keyboard.press("s");
  await shows(sent.page, (root) => root.querySelector("dialog input")?.value);
  const link = await look(sent.page, (root) => root.querySelector("dialog input").value);
  const { digest } = await state(sent.page);
  await sent.close();
  for (const value of [link, link.split("#")[1]]) {
    const { page, errors, close } = await open(`?panels=transport&link=${encodeURIComponent(value)}`);
    await holds(page, (state, digest) => state.digest === digest, digest);
    assert.deepEqual(await shown(page), ["transport"], "the other settings still apply");
    assert.deepEqual(errors, []);
    await close();
  }
});

/** Sizes at which there is room for the stage and a small transport, and little else. */
const SIZES = [
  [320, 240],
  [640, 240],
  [480, 270],
];

/** Opens the page in a frame of this size, on a host page. */
async function framed(query, width, height) {
  const frame = `<iframe title="A cluster" src="index.html?${query}" width=${width} height=${height} style="border: 0"></iframe>`;
  const visit = await openPage(frame);
  const page = visit.page.frames()[1];
  await ready(page);
  return { ...visit, page };
}

test("in a small frame the stage gets the space, with play, step and speed", async () => {
  for (const query of [MOMENT, "scenario=log-replication"]) {
    const { page, errors, close } = await framed(`${query}&panels=all`, 320, 240);
    for (const [width, height] of SIZES) {
      await page
        .page()
        .locator("iframe")
        .evaluate((frame, size) => ([frame.width, frame.height] = size), [width, height]);
      await until(page, ([width, height]) => innerWidth === width && innerHeight === height, [width, height]);
      await drawn(page);
      const size = `${width} × ${height}, ${query}`;
      const seen = await look(page, (root) => {
        const box = (selector) => root.querySelector(selector).getBoundingClientRect();
        const buttons = [...root.querySelectorAll(".bottom :is(button, summary)")].filter((button) => button.checkVisibility());
        return {
          picture: box(".picture > svg").height,
          buttons: buttons.map((button) => {
            const { left, right, top, bottom, width, height } = button.getBoundingClientRect();
            const name = button.dataset.control ?? "the time";
            return { name, left, right, top, bottom, width, height };
          }),
          overflows: document.documentElement.scrollWidth > innerWidth,
        };
      });
      assert.ok(seen.picture > height * 0.55, `${size}: the picture is ${seen.picture} high`);
      assert.ok(!seen.overflows, size);
      const names = seen.buttons.map(({ name }) => name);
      const speed = width < 360 ? ["the time"] : ["slower", "the time", "faster"];
      const undo = query === MOMENT && width >= 480 ? ["undo"] : [];
      assert.deepEqual(names, ["previous-decision", "play", "next-decision", ...speed, ...undo], size);
      for (const { name, left, right, top, bottom, width: w, height: h } of seen.buttons) {
        assert.ok(w >= 24 && h >= 24, `${size}: ${name} can be hit`);
        assert.ok(left >= 0 && right <= width && top >= 0 && bottom <= height, `${size}: ${name} is in sight`);
      }
      assert.deepEqual(await axeFindings(page), [], size);
    }
    assert.deepEqual(errors, []);
    await close();
  }
});

test("in the smallest frame a menu or a card covers the stage, and can be closed", async () => {
  const { page, errors } = await framed(MOMENT, 320, 240);
  await page.locator("[data-server='1']").click();
  await page.locator(".action-menu").waitFor();
  assert.ok(await page.locator("[data-control='play']").isVisible());
  await page.page().keyboard.press("Escape");
  await page.locator(".action-menu").waitFor({ state: "detached" });
  await page.locator("[data-server='1']").click();
  await page.locator(".to-card").click();
  await page.locator(".card").waitFor();
  assert.ok(await page.locator("[data-control='play']").isVisible());
  await page.page().keyboard.press("Escape");
  await page.locator(".card").waitFor({ state: "detached" });
  await page.locator("[data-control='next-decision']").click();
  assert.deepEqual(errors, []);
});
