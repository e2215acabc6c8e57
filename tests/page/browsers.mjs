// Tests the built page in Firefox and WebKit (after cargo xtask dist):
//
//     node tests/page/browsers.mjs [--brief] [firefox] [webkit]
//
// The main tests run in Chromium. These check that a visitor's first steps work in other browsers, too. The script
// prints a summary, and exits with 1 if a test failed. --brief runs only the last two tests, and `JOURNEYS=drag` those that match.
import assert from "node:assert/strict";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { changed } from "../judge/python/programs.mjs";
import { assertNativeHistories } from "./histories.mjs";
import { startHost } from "./host.mjs";
import { withoutPolicy } from "./layout/framed.mjs";
import { serveDist } from "./serve.mjs";
import { BROWSERS, open } from "./webdriver.mjs";
import { RAFT } from "./writing.mjs";

// ── Queries that run in the page ──

const state = () => document.querySelector("raft-playground").state;
const leader = () => document.querySelector("raft-playground").state?.leader;
const find = (selector) => Boolean(document.querySelector("raft-playground").shadowRoot?.querySelector(selector));
const box = (selector) => {
  const element = document.querySelector("raft-playground").shadowRoot.querySelector(selector);
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x, y, width, height };
};

// ── Actions of a visitor ──

async function clickOn(browser, selector) {
  await browser.until(find, selector);
  // It would take the click.
  await browser.until(() => !document.querySelector("raft-playground").shadowRoot.querySelector(".shield")?.getAnimations().length);
  const { x, y, width, height } = await browser.run(box, selector);
  await browser.click([x + width / 2, y + height / 2]);
}

/** A cluster with a leader, paused some time after its election. */
async function pausedCluster(browser, site) {
  await browser.goTo(`${site.url}?seed=1&speed=1&panels=all`);
  await browser.until(leader);
  await browser.until(() => document.querySelector("raft-playground").state.now_us > 2e6);
  await browser.press(" ");
  const paused = await browser.run(state);
  assert.equal(paused.playing, false, "the space bar pauses");
  return paused;
}

/** Returns the leader. */
async function freePlay(browser, site) {
  await browser.goTo(`${site.url}playground/?seed=3&autoplay=false`);
  return browser.until(leader);
}

async function scrubToTheMiddle(browser) {
  assert.ok(await browser.run(find, "[data-tape]"), "there is no tape on the page");
  const { x, y, width, height } = await browser.run(box, "[data-tape]");
  const at = (part) => [x + part * width, y + height / 2];
  await browser.drag(at(0.95), at(0.8), at(0.6), at(0.4));
}

/** Presses Run in Write Raft, because a failure is only shown after that. */
async function pressRun(browser) {
  await browser.until(() => document.querySelector("raft-playground")?.shadowRoot?.querySelector(".bar > .run"));
  await browser.run(() => document.querySelector("raft-playground").shadowRoot.querySelector(".bar > .run").click());
}

/** Waits until the result in Write Raft has these words. */
const resultHas = (browser, words) =>
  browser.until(
    (words) => document.querySelector("raft-playground")?.shadowRoot?.querySelector(".result")?.textContent.includes(words),
    words,
  );

const type = (browser, code) =>
  browser.run((value) => {
    // The editor takes over what changes in its element.
    const lines = value.split("\n").map((line) => Object.assign(document.createElement("div"), { textContent: line }));
    document
      .querySelector("raft-playground")
      .shadowRoot.querySelector(".cm-content")
      .replaceChildren(...lines);
  }, code);

const JOURNEYS = {
  async "a lesson opens after a deployment, and with the offline copy lessons and Write Raft work without a network"(browser) {
    const host = await startHost();
    const opens = async (name) => {
      await browser.goTo(`${host.url}learn/${name}/`);
      await browser.until((name) => document.querySelector("raft-playground")?.state?.scenario?.name === name, name);
    };
    await opens("election-first");
    host.deploy();
    await opens("log-replication");
    await browser.goTo(`${host.url}offline/`);
    await browser.until(() => !document.getElementById("store").hidden);
    await browser.run(() => document.getElementById("store").click());
    await browser.until(() => document.querySelector("#stored.whole"));
    host.isDown = true;
    await opens("log-figure-8");
    await browser.goTo(`${host.url}?write=12`);
    await browser.until(find, ".servers.loaded");
  },

  async "a learner's code runs in the sandbox, without an origin and without a network"(browser, site) {
    await browser.goTo(`${site.url}?write=11`);
    await pressRun(browser);
    await resultHas(browser, "which Raft forbids");
    await browser.until(find, ".servers.loaded");
    const line = RAFT.split("\n").findIndex((line) => line.startsWith("function isUpToDate(")) + 2;
    for (const [code, words] of [
      ["return 1 +* 2;", `Line ${line}: `],
      ["\nreturn lastterm;", `Line ${line + 1}: `],
      [`try { importScripts("${site.url}parts.js"); } catch ({ name }) { throw new Error(origin + " " + name); }`, "null NetworkError"],
      ["while (true) {}", "never finishes"],
      [EXERCISES[10].solution, "followed Raft"],
    ]) {
      await type(browser, code);
      await resultHas(browser, words);
    }
  },

  async "a Raft in Python is judged, and its endless loop is stopped"(browser, site) {
    const start = async (code, words) => {
      await browser.run((text) => localStorage.setItem("raft-playground write", JSON.stringify({ "all-python": { text } })), code);
      await browser.goTo(`${site.url}?write=all-python`);
      await pressRun(browser);
      await resultHas(browser, words);
    };
    await browser.goTo(`${site.url}?write=all-python`);
    await pressRun(browser);
    await resultHas(browser, "No server ever asks for votes");
    await start(changed('"voted_for", ', ""), "restarts without its vote");
    await start(changed("self.current_term += 1", "self.on_election_timeout()"), "RecursionError");
    await start(changed("self.current_term += 1", "while True: pass"), "never returns");
  },

  async "a new visitor crashes a server, and answers a lesson's question"(browser, site) {
    await browser.goTo(site.url);
    await browser.until(state);
    await clickOn(browser, '[data-control="let-me-play"]');
    // The start page has servers, too, but in other places.
    await browser.until(find, '[data-control="send"]');
    await browser.until(
      () => !document.querySelector("raft-playground").shadowRoot.querySelector('[data-server="4"]').getAnimations().length,
    );
    await clickOn(browser, '[data-server="4"] .body');
    await clickOn(browser, '.action-menu [data-control="crash"]');
    await browser.until((words) => document.querySelector("raft-playground").shadowRoot.textContent.includes(words), "S4 has crashed");
    await browser.goTo(`${site.url}learn/basics-1-crash/`);
    await browser.until(state);
    for (let steps = 0; !(await browser.run(find, ".quiz")); steps += 1) {
      assert.ok(steps < 9, "there is a question");
      await clickOn(browser, '[data-control="next-sentence"]');
      await browser.until(() => !document.querySelector("raft-playground").state.playing);
    }
    await clickOn(browser, '[data-control="answer"]');
    await browser.until(
      (words) => document.querySelector("raft-playground").shadowRoot.textContent.includes(words),
      "Right: the answer is",
    );
  },

  async "each tool opens from its menu, and the cluster stays where it is"(browser, site) {
    await browser.goTo(`${site.url}playground/?seed=1&autoplay=false`);
    await browser.until(find, ".account");
    // The picture learns its size in the frame that first paints it.
    await browser.run(() => void requestAnimationFrame(() => requestAnimationFrame(() => (window.isPainted = true))));
    await browser.until(() => window.isPainted);
    const place = await browser.run(box, '[data-server="3"] .body');
    await clickOn(browser, '[data-control="all-tools"]');
    for (const tool of ["why-not", "clients", "cluster", "roles", "scenario", "compare", "experiments"]) {
      await clickOn(browser, ".tabs summary");
      await clickOn(browser, `.tabs [open] [data-opens="open-${tool}"]`);
      await browser.until(find, `.tabs .menu:not([open]) [data-opens="open-${tool}"][aria-current]`);
      assert.deepEqual(await browser.run(box, '[data-server="3"] .body'), place, tool);
    }
    await clickOn(browser, ".more-menu summary");
    await browser.until(find, ".more-menu [open]");
    await clickOn(browser, ".headline");
    await browser.until(find, ".more-menu .menu:not([open])");
  },

  async "the reason for an election is listed"(browser, site) {
    await browser.goTo(`${site.url}?seed=1&speed=1/5&panels=all`);
    await clickOn(browser, '[data-control="list-events"]');
    await browser.until(leader);
    const isListed = () =>
      /becomes leader of term[^]*§5\.2/.test(document.querySelector("raft-playground").shadowRoot.querySelector(".why").textContent);
    await browser.until(isListed);
  },

  async "a leader crashed with the mouse is replaced, and can restart"(browser, site) {
    await browser.goTo(`${site.url}?seed=1&speed=1&panels=all`);
    const first = await browser.until(leader);
    await clickOn(browser, `[data-server="${first}"] .body`);
    await clickOn(browser, '.action-menu [data-control="crash"]');
    await browser.until((first) => {
      const { leader } = document.querySelector("raft-playground").state;
      return leader && leader !== first;
    }, first);
    await clickOn(browser, `[data-server="${first}"] .body`);
    await clickOn(browser, '.action-menu [data-control="restart"]');
    await browser.until(() => document.querySelector("raft-playground").state.servers.every((one) => one.running));
  },

  async "pausing, stepping and going back work with the keyboard alone"(browser, site) {
    const paused = await pausedCluster(browser, site);
    await browser.press("ArrowRight");
    const next = await browser.run(state);
    assert.equal(next.events, paused.events + 1, "→ steps one event forward");
    await browser.press("ArrowLeft");
    assert.equal((await browser.run(state)).events, paused.events, "← steps one event back");
    await browser.press("ArrowRight");
    assert.equal((await browser.run(state)).digest, next.digest, "→ replays the same event");
    await browser.press("Home");
    assert.equal((await browser.run(state)).events, 0, "Home goes to the beginning");
    await browser.press("End");
    assert.ok((await browser.run(state)).now_us >= paused.now_us, "End goes to the end");
  },

  async "a server can be selected, crashed and restarted with the keyboard alone, and ? opens the help"(browser, site) {
    await pausedCluster(browser, site);
    await browser.press("2");
    await browser.until(find, ".card");
    await browser.press("c");
    assert.equal((await browser.run(state)).servers[1].running, false);
    await browser.press("c");
    assert.equal((await browser.run(state)).servers[1].running, true);
    await browser.press("?");
    await browser.until(find, ".help");
    await browser.press("Escape", "Escape");
    await browser.until(() => !document.querySelector("raft-playground").shadowRoot.querySelector(".card, .help"));
  },

  async "dragging the timeline changes the moment"(browser, site) {
    const paused = await pausedCluster(browser, site);
    await scrubToTheMiddle(browser);
    const isEarlier = ({ now_us, events }) => {
      const { state } = document.querySelector("raft-playground");
      return state.now_us < now_us && state.events < events && state;
    };
    const middle = await browser.until(isEarlier, paused);
    assert.equal(middle.playing, false);
    await browser.press("End");
    assert.ok((await browser.run(state)).events >= paused.events, "End goes to the end again");
  },

  async "a drag that strays from the timeline selects no text"(browser, site) {
    await freePlay(browser, site);
    const { x, y, height } = await browser.run(box, "[data-tape]");
    await browser.drag([x + 40, y + height / 2], [x + 60, y - 60], [x + 200, y - 200], [x + 400, y - 400], [x + 100, 20]);
    assert.equal(await browser.run(() => String(getSelection())), "");
  },

  async "Share is as high as its content"(browser, site) {
    await freePlay(browser, site);
    await browser.run(() => document.querySelector("[data-control=share]").click());
    await browser.until(find, "dialog.share[open] input");
    const spare = await browser.run(() => {
      const dialog = document.querySelector("raft-playground").shadowRoot.querySelector("dialog.share");
      const before = dialog.offsetHeight;
      dialog.style.cssText = "inset: 0 auto auto 0; height: auto";
      return before - dialog.offsetHeight;
    });
    assert.equal(spare, 0);
  },

  async "the desk has no empty first column"(browser, site) {
    await browser.goTo(`${site.url}learn/safety-you-vote/`);
    await browser.until(state);
    for (let steps = 0; steps < 20 && !(await browser.run(find, ".desk")); steps += 1) await browser.press("PageDown");
    const { width } = await browser.run(box, ".desk .side");
    assert.ok(width <= 1, `it has ${width} px`);
  },

  async "leaving the full screen ends the presentation"(browser, site) {
    await freePlay(browser, site);
    // WebKit sets `fullscreenElement` before it tells the page.
    await browser.run(() => document.addEventListener("fullscreenchange", () => (window.hasFullScreen = true)));
    await browser.press("P");
    await browser.until(() => window.hasFullScreen);
    // That is what Escape does, but not a key from WebDriver.
    await browser.run(() => void document.exitFullscreen());
    await browser.until(find, ".app:not([data-presenting])");
  },

  async "on a projector, a click on the timeline leads to the same moment as otherwise"(browser, site) {
    // By hits, because WebKit gives the box of an element with `zoom` in other units than the pointer.
    const firstQuarter = () => {
      const root = document.querySelector("raft-playground").shadowRoot;
      const { top, height } = root.querySelector(".bottom").getBoundingClientRect();
      const y = top + height / 2;
      const hits = [...Array(innerWidth).keys()].filter((x) => root.elementFromPoint(x, y)?.closest("[data-tape]"));
      return hits.length && [hits[Math.floor(hits.length / 4)], y];
    };
    const momentAfterClick = async () => {
      await browser.press("End");
      await browser.click(await browser.until(firstQuarter));
      return (await browser.run(state)).now_us;
    };
    await freePlay(browser, site);
    await browser.run(() => {
      // The window would change its size at an unknown time.
      Element.prototype.requestFullscreen = async () => {};
    });
    const usual = await momentAfterClick();
    await browser.press("P");
    await browser.until(find, ".app[data-presenting]");
    const presented = await momentAfterClick();
    assert.ok(Math.abs(presented - usual) < usual / 10, `${presented} µs instead of ${usual}`);
  },

  async "an early tap on Let me play leads to the same picture as a late one"(browser) {
    const tap = `document.querySelector("raft-playground").shadowRoot.querySelector("[data-control=let-me-play]").click()`;
    const picture = async ({ isEarly }) => {
      // A new origin has no service worker, which would answer with its stored page.
      const site = await serveDist();
      if (isEarly) site.pages.set("/index.html", `${withoutPolicy(await (await fetch(site.url)).text())}<script>${tap}</script>`);
      await browser.goTo(site.url);
      await browser.until(state);
      if (!isEarly) await clickOn(browser, '[data-control="let-me-play"]');
      await browser.until(find, '[data-control="send"]');
      await browser.run(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
      return browser.run(() =>
        document.querySelector("raft-playground").shadowRoot.querySelector(".picture svg[role]").getAttribute("viewBox"),
      );
    };
    assert.equal(await picture({ isEarly: true }), await picture({ isEarly: false }));
  },

  async "the focus goes from Restart on the stage to its server"(browser, site) {
    const first = await freePlay(browser, site);
    await browser.press(String(first), "c", "Escape", "Tab");
    await browser.until(find, ".plate.restart");
    await browser.run(() => document.querySelector("raft-playground").shadowRoot.querySelector(".plate.restart").focus());
    await browser.press("Enter");
    await browser.until(find, `[data-server="${first}"]:focus`);
  },

  async "an action in the past opens a branch, and Ctrl+Z undoes it"(browser, site) {
    const paused = await pausedCluster(browser, site);
    await scrubToTheMiddle(browser);
    await browser.press(String(paused.leader), "c");
    const parted = await browser.run(state);
    assert.notEqual(parted.branch, paused.branch, "it is another branch");
    assert.equal(parted.branches.length, 2);
    await clickOn(browser, ".tabs summary");
    await clickOn(browser, '.tabs [open] [data-opens="open-compare"]');
    await browser.until(find, "[data-branch]");
    await browser.press("Control+z");
    const undone = await browser.run(state);
    assert.equal(undone.servers[paused.leader - 1].running, true, "the leader runs as before");
  },

  async "the shipped wasm gives the same histories as the native build"(browser, site) {
    await browser.goTo(`${site.url}?seed=1&paused`);
    await browser.until(state);
    await assertNativeHistories((work, argument) => browser.run(work, argument));
  },
};

const names = process.argv.slice(2).filter((word) => word !== "--brief");
const unknown = names.filter((name) => !(name in BROWSERS));
if (unknown.length) {
  console.error(`Unknown browser: ${unknown.join(", ")}. Use ${Object.keys(BROWSERS).join(" or ")}.`);
  process.exit(2);
}
const site = await serveDist();
let [passed, failed] = [0, 0];
for (const [name, setting] of Object.entries(BROWSERS)) {
  if (names.length && !names.includes(name)) continue;
  await goThrough(setting).catch((error) => {
    failed += 1;
    console.log(`\n✖ ${error.message}`);
  });
}
site.close();
console.log(`\n${passed} passed, ${failed} failed`);
process.exitCode = failed ? 1 : 0;

async function goThrough(setting) {
  const browser = await open(setting());
  console.log(`\n${browser.name}`);
  try {
    await browser.resize(1280, 900);
    for (const [sentence, journey] of Object.entries(JOURNEYS).slice(process.argv.includes("--brief") ? -2 : 0)) {
      if (!sentence.match(process.env.JOURNEYS ?? "")) continue;
      try {
        await journey(browser, site);
        passed += 1;
        console.log(`✔ ${sentence}`);
      } catch (error) {
        failed += 1;
        console.log(`✖ ${sentence}\n    ${error.message.replace(/\n/g, "\n    ")}`);
      }
    }
  } finally {
    await browser.close();
  }
}
