// Accessibility checks with axe.
import assert from "node:assert/strict";
import { after } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import {
  aLeader,
  axeFindings,
  drawn,
  holds,
  inShare,
  look,
  ONLY_COLOURS,
  openLesson,
  openPanel,
  shows,
  start,
  unfoldWorld,
} from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const LIGHT = ["light", { colorScheme: "light", forcedColors: "none" }, {}];
const OTHER_COLOURS = [
  ["dark", { colorScheme: "dark" }, ONLY_COLOURS],
  ["forced colours", { colorScheme: "light", forcedColors: "active" }, ONLY_COLOURS],
];
/** The colours don't depend on the width, so the others are checked only once. */
const VIEWS = [
  [{ width: 1280, height: 800 }, [LIGHT, ...sampleOf(OTHER_COLOURS, 2)]],
  [{ width: 390, height: 844 }, [LIGHT]],
];

const click = (page, control) =>
  look(
    page,
    (root, control) => {
      root.querySelector(`[data-control="${control}"]`).click();
    },
    control,
  );

/** The part of the page that changes when something is opened. Without a name here, it is the whole page. */
const PART = {
  "an episode and its key moments": ".drawer",
  "an event and its causes": ".drawer",
  "why not": ".drawer",
  "the three roles": async (page) => {
    await page.keyboard.press("F");
    await click(page, "open-roles");
    await page.locator(".roles").waitFor();
  },
  "the space–time diagram, and a selected arrow": ".drawer",
  "an invalid value in the World panel": ".drawer",
  "the Cluster panel": ".drawer",
  "the Clients panel": ".drawer",
  "a follower's card, with all actions": ".frame",
  "the leader's card": ".tray",
  "a message's card": ".frame",
  "a selected tool": ".frame",
  "a partition": ".stage",
  "the Share dialog": "dialog",
  "the Embed dialog, with an invalid start": "dialog",
  "the help": "dialog",
  "the console, with results and suggestions": ".drawer",
  "a step of a lesson": ".frame",
  "a scenario with a mistake": ".drawer",
};

/** Everything that can be open, with the steps that open it. */
const OPEN = {
  "the page as it opens": async () => {},
  "an episode and its key moments": async (page) => {
    await click(page, "open-why");
    await page.locator(".episode-list > li > button").last().click();
    await page.locator(".inside-episode summary").click();
  },
  "an event and its causes": async (page) => {
    await click(page, "open-why");
    await click(page, "list-events");
    await page.locator(".sentences [data-number], .sentences li").first().click();
  },
  "why not": (page) => page.keyboard.press("w"),
  "the Figure 2 panel": async (page) => {
    await page.keyboard.press("F");
    await page.locator(".figure-2").waitFor();
  },
  "the space–time diagram, and a selected arrow": async (page) => {
    await page.keyboard.press("S");
    await page.locator("[data-strip]").focus();
    for (const key of ["ArrowLeft", "ArrowLeft", "Enter"]) await page.keyboard.press(key);
    await page.locator(".space-time").waitFor();
  },
  "an invalid value in the World panel": async (page) => {
    await page.keyboard.press("W");
    await unfoldWorld(page);
    await page.locator("#loss").fill("a lot");
    await page.locator("#loss").press("Enter");
    await page.locator("#loss-error").waitFor();
    await page.locator(".load summary").click();
    await page.keyboard.press("Escape");
  },
  "the Cluster panel": async (page) => {
    await openPanel(page, "cluster");
  },
  "the Clients panel": async (page) => {
    for (const key of ["End", "G"]) await page.keyboard.press(key);
    await page.locator(".history").waitFor();
  },
  "a follower's card, with all actions": async (page) => {
    await page.keyboard.press("1");
    await page.locator(".card summary").first().click();
  },
  "the leader's card": async (page) => {
    const leader = await page.evaluate(() => document.querySelector("raft-playground").state.leader);
    await page.keyboard.press(String(leader));
  },
  "a message's card": async (page) => {
    await page.keyboard.press("r");
    await page.keyboard.press("m");
    await page.locator('[data-control="drop"]').waitFor();
  },
  "a selected tool": async (page) => {
    await page.keyboard.press("Escape");
    await page.keyboard.press("z");
  },
  "a partition": async (page) => {
    for (const key of ["1", "2", "z"]) await page.keyboard.press(key);
    await page.locator(".island").first().waitFor();
  },
  "two branches side by side": async (page) => {
    await page.keyboard.press("Home");
    await page.keyboard.press("1");
    await page.keyboard.press("c");
    await page.keyboard.press("b");
    await holds(page, (state) => state.branches.length >= 2);
  },
  "the Share dialog": async (page) => {
    await page.keyboard.press("s");
    await shows(page, (root) => root.querySelector("dialog input").value);
    await (await inShare(page, "put-address")).click();
  },
  "the Embed dialog, with an invalid start": async (page) => {
    await page.locator('dialog [data-control="embed"]').click();
    await page.locator(".preview").scrollIntoViewIfNeeded();
    await page.locator(".preview .stage").first().waitFor();
    await page.locator(".embed summary", { hasText: "Individual controls" }).click();
    await page.locator('[data-menu="embed-start"]').selectOption({ index: 2 });
    await page.locator('[data-field="start"]').fill("never");
    await page.locator('[data-field="start"]').press("Enter");
    await page.locator(".embed .error", { hasText: "never" }).waitFor();
  },
  "the help": async (page) => {
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    await page.keyboard.press("?");
  },
  "the console, with results and suggestions": async (page) => {
    await page.keyboard.press("Escape");
    await page.keyboard.press(":");
    await page.locator('[data-field="statement"]').fill("crahs S1");
    await page.keyboard.press("Enter");
    await page.locator(".answers .wrong").waitFor();
    await page.locator('[data-field="statement"]').fill("crash S");
    await page.locator(".console [role=option]").first().waitFor();
  },
  "a step of a lesson": async (page) => {
    await openLesson(page, "log-figure-7");
    await click(page, "next-sentence");
    await page.locator(".lesson").waitFor();
  },
  "a scenario with a mistake": async (page) => {
    await page.keyboard.press("O");
    await page.locator("textarea").fill("title Mine\nserfers 3\n");
    await page.locator(".errors").waitFor();
  },
};

for (const [viewport, views] of sampleOf(VIEWS, 2)) {
  test(`axe finds no problems at ${viewport.width} px, whatever is open`, async () => {
    const { page, errors } = await open("?seed=1&speed=1&load=250", { viewport });
    await aLeader(page);
    // Wait for entries in the logs and an answer to a client.
    await holds(page, (state) => state.servers.every(({ log }) => log.length));
    await page.keyboard.press("Space");
    const [told, checked] = [[], sampleOf(Object.keys(OPEN), 3)];
    for (const [what, come] of Object.entries(OPEN)) {
      await come(page);
      await drawn(page);
      for (const [colours, media, rules] of checked.includes(what) ? views : []) {
        await page.emulateMedia(media);
        for (const finding of await axeFindings(page, rules, PART[what])) told.push(`${what}, ${colours}: ${finding}`);
      }
    }
    assert.deepEqual(told, []);
    assert.deepEqual(errors, []);
  });
}
