// Measures the built page in Chromium, each figure beside its budget (after cargo xtask dist):
//
//     node tests/page/measure.mjs [--brief] [load] [again] [actions] [frames] [diagram] [hour] [share] [embed] [features] [drawing]
//     node tests/page/measure.mjs --compare=FOLDER drawing
//     node tests/page/measure.mjs [--seed=N] FEATURE…
//
// The second form also measures the build in that folder. The third form measures only some rows of `features`. The rows of
// raft-lab need that program's path in RAFT_LAB, which `cargo xtask measure` sets.
//
// The figures depend on the machine and its load. So a figure that is too high is marked, but is no failure. --brief
// does everything once and for a moment, only to show that it still works.
import { readdir } from "node:fs/promises";
import { loadavg } from "node:os";
import { harness } from "./harness.mjs";
import { measureDrawing } from "./measure/drawing.mjs";
import { FEATURE_NAMES, measureFeatures } from "./measure/features.mjs";
import { DIST, PROGRAM, launch, serveDist } from "./serve.mjs";
import { openPanel, until } from "./visit.mjs";

const IS_BRIEF = process.argv.includes("--brief");
/** The seed for the inputs of the features. */
const SEED_OPTION = /^--seed=(\d+)$/;
const SEED = Number(process.argv.map((word) => SEED_OPTION.exec(word)?.[1]).findLast(Boolean) ?? 1);
const COMPARE_OPTION = /^--compare=(.+)$/;
const DESKTOP = { viewport: { width: 1280, height: 800 } };
/** A phone with a weak signal: 1.6 Mbit/s, 150 ms latency, and a quarter of this processor's speed. */
const SLOW_NET = { offline: false, latency: 150, downloadThroughput: IS_BRIEF ? -1 : 1_600_000 / 8, uploadThroughput: 750_000 / 8 };
const SLOW_CPU = IS_BRIEF ? 1 : 4;
const LOADS = IS_BRIEF ? 1 : 7;
const SECONDS_OF_FRAMES = IS_BRIEF ? 0.3 : 10;
/** How long a page gets to calm down before it is measured. */
const CALMING_MS = IS_BRIEF ? 0 : 1_000;
/** The tools of Details. */
const PANELS = "why space-time figure-2 world why-not clients cluster roles scenario compare experiments catch".split(" ");
const MINUTE_US = IS_BRIEF ? 1e6 : 60e6;
const NIGHT_MINUTES = IS_BRIEF ? 60 : 8 * 60;
const SECONDS_OF_SCRUBBING = IS_BRIEF ? 0.3 : 5;
/** The session that is shared. */
const SHARED = { minutes: 10, actions: IS_BRIEF ? 2 : 60, rounds: IS_BRIEF ? 1 : 5 };

const SCRIPT = '<script type="module" src="/raft-playground.js"></script>';
/** The ways to embed playgrounds: what goes into the page's head, and the code for each playground. */
const WAYS = {
  tag: {
    head: SCRIPT,
    one: (seed) => `<raft-playground seed="${seed}" loading="eager"></raft-playground>`,
  },
  "tag with a scenario": {
    head: SCRIPT,
    one: (seed) =>
      `<raft-playground seed="${seed}" panels="stage caption transport" autoplay loading="eager"><script type="text/raft">elect S2\nrequest set x 1</script></raft-playground>`,
  },
  iframe: { head: "", one: (seed) => `<iframe src="/?seed=${seed}" width="900" height="600"></iframe>` },
  "one file": { head: "", one: (seed) => `<iframe src="/raft-playground.html?seed=${seed}" width="900" height="600"></iframe>` },
};
/** How many playgrounds are on a page, and how often each page is loaded. */
const EMBEDDED = IS_BRIEF ? { counts: [1], loads: 1 } : { counts: [1, 6], loads: 3 };
/** How many playgrounds are added and removed before the first and the last memory measurement. */
const MOUNTS = { few: 1, many: IS_BRIEF ? 2 : 100 };

const PARTS = { load, again, actions, frames, diagram, hour, share, embed, features, drawing };

const quantile = (values, q) => [...values].sort((a, b) => a - b)[Math.min(values.length - 1, Math.floor(q * values.length))];
const median = (values) => quantile(values, 0.5);

const names = process.argv.slice(2).filter((word) => word !== "--brief" && !SEED_OPTION.test(word) && !COMPARE_OPTION.test(word));
const featureNames = names.filter((name) => FEATURE_NAMES.includes(name));
if (featureNames.length) names.push("features");
const unknown = names.filter((name) => !(name in PARTS) && !featureNames.includes(name));
if (unknown.length) {
  console.error(`Unknown part: ${unknown.join(", ")}. Use one of ${Object.keys(PARTS).join(", ")}.`);
  console.error(`To measure single features, use ${FEATURE_NAMES.join(", ")}.`);
  process.exit(2);
}
// Files are cached for a while, as with a well-configured web server.
const site = await serveDist({ brotli: !IS_BRIEF, headers: { "cache-control": "max-age=600" } });
const browser = await launch({ isBrief: false });
try {
  console.log(`Chromium ${browser.version()}; this machine's load before: ${loadavg()[0].toFixed(1)}\n`);
  for (const [name, part] of Object.entries(PARTS)) {
    if (names.length === 0 || names.includes(name)) await part();
  }
} finally {
  await browser.close();
  site.close();
}

function say(what, value, unit, budget, more = "") {
  const shown = `${value.toFixed(unit === "ms" ? 2 : 0)} ${unit}`;
  const limit = budget === undefined ? "" : `budget ${budget} ${unit}${value <= budget ? "" : ", OVER"}`;
  console.log(`${what.padEnd(64)}${shown.padStart(12)}  ${limit}${more && `  (${more})`}`);
}

/** From navigation to the prerendered picture of the cluster, and to the running cluster, on a slow phone. */
async function load() {
  const times = await loadSlowly(LOADS, ["pictured", "moving", "complete", "led"]);
  const how = `median of ${LOADS} loads; worst `;
  const tell = (what, name, budget) => say(what, median(times[name]), "ms", budget, how + Math.max(...times[name]).toFixed(0));
  console.log("at 1.6 Mbit/s, 150 ms, 4× CPU slowdown, brotli, nothing cached, from navigation on:");
  tell("  a picture of the cluster is painted", "pictured", 600);
  tell("  something moves, and a click is not lost", "moving", 800);
  tell("  the cluster can be used", "complete");
  tell("  a leader is seen, at the default speed", "led");
  Object.assign(times, await loadSlowly(LOADS, ["pictured", "complete"], "learn/log-figure-8/"));
  tell("  a lesson's first step is painted", "pictured", 1_000);
  tell("  its next step can be shown", "complete");
  Object.assign(times, await loadSlowly(LOADS, ["readable"], "?scenario=log-figure-8"));
  tell("  that step is painted from a link with ?scenario=", "readable", 1_500);
  Object.assign(times, await loadSlowly(LOADS, ["readable"], "#learn"));
  tell("  the story's first step is painted after Learn Raft, tapped at once", "readable", 1_500);
}

/** A visitor comes back in a new tab. The browser's own cache is empty, as it is outdated an hour later. */
async function again() {
  console.log("the second visit on the same phone:");
  for (const [what, first, second, event] of [
    ["  the start page works", "", "", "ready"],
    ["  the same lesson works", "learn/log-figure-8/", "learn/log-figure-8/", "ready"],
    ["  another lesson works", "learn/log-figure-8/", "learn/election-first/", "ready"],
    ["  Write Raft has judged exercise 1", "?write=1", "?write=1", "result"],
  ].slice(IS_BRIEF ? -2 : 0, IS_BRIEF ? -1 : undefined)) {
    const times = [];
    for (let run = 0; run < Math.min(LOADS, 5); run += 1) {
      const context = await browser.newContext({ viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true });
      let page = await context.newPage();
      await page.goto(site.url + first);
      await until(page, (file) => caches.match(file).then(Boolean), site.url + PROGRAM.replace(".js", "_bg.wasm"));
      await page.waitForTimeout(2 * CALMING_MS);
      await page.close();
      page = await context.newPage();
      // Opening a tab keeps both cores busy for a while.
      await page.waitForTimeout(2 * CALMING_MS);
      const cdp = await context.newCDPSession(page);
      await cdp.send("Network.clearBrowserCache");
      await cdp.send("ServiceWorker.enable");
      await cdp.send("ServiceWorker.stopAllWorkers");
      await cdp.send("Emulation.setCPUThrottlingRate", { rate: SLOW_CPU });
      // Chromium doesn't slow down the requests of a service worker.
      site.slowNet = SLOW_NET;
      await page.addInitScript((event) => addEventListener(event, () => (window.doneAt ??= performance.now())), event);
      await page.goto(site.url + second, { waitUntil: "commit" });
      await until(page, () => window.doneAt);
      times.push(await page.evaluate(() => window.doneAt));
      site.slowNet = undefined;
      await context.close();
    }
    say(what, median(times), "ms", event === "ready" ? 1_500 : undefined, `median of ${times.length} loads`);
  }
}

/** Opens the page several times, as most new visitors do, and notes when each of these things is seen first. */
async function loadSlowly(loads, seen, path = "") {
  const times = Object.fromEntries(seen.map((name) => [name, []]));
  for (let run = 0; run < loads; run += 1) {
    const context = await browser.newContext(DESKTOP);
    const page = await context.newPage();
    const cdp = await context.newCDPSession(page);
    await cdp.send("Network.enable");
    await cdp.send("Network.emulateNetworkConditions", SLOW_NET);
    await cdp.send("Emulation.setCPUThrottlingRate", { rate: SLOW_CPU });
    await page.addInitScript(noteFirsts);
    await page.goto(site.url + path, { waitUntil: "commit" });
    await page.waitForFunction((seen) => seen.every((name) => window.firsts?.[name]), seen, { timeout: 60_000 });
    const firsts = await page.evaluate(() => window.firsts);
    for (const name of seen) times[name].push(firsts[name]);
    await context.close();
  }
  return times;
}

/** In the page: notes when the frame is painted that first shows the cluster, a moving timer, the program, a leader, a lesson. With `#learn`, it taps that link. */
function noteFirsts() {
  window.firsts = {};
  const after = new MessageChannel();
  // A message that is sent while a frame is made arrives when it is painted.
  after.port1.onmessage = ({ data }) => {
    for (const name of data) window.firsts[name] ??= performance.now();
  };
  const taps = location.hash === "#learn";
  let [timer, hasTapped] = [undefined, false];
  const look = () => {
    const element = document.querySelector("raft-playground");
    const root = element?.shadowRoot;
    const arc = root?.querySelector(".deadline svg > g")?.getAttribute("transform");
    timer ??= arc;
    const isDrawn = root?.querySelector("[data-server] .body")?.getBoundingClientRect().width > 0;
    if (taps && window.firsts.pictured && !hasTapped) hasTapped = root.querySelector(".choice a").click() ?? true;
    const seen = {
      pictured: isDrawn,
      readable: document.querySelector(".cover") ?? element?.state?.scenario,
      // On the first visit time stands still, but the leader's circle pulses.
      moving: isDrawn && (arc !== timer || root.getAnimations().length > 0),
      complete: element?.state,
      led: root?.querySelector('[data-role="leader"]'),
    };
    after.port2.postMessage(Object.keys(seen).filter((name) => seen[name]));
    if (!window.firsts.led || !window.firsts.complete || (taps && !window.firsts.readable)) requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** In free play at the default speed, in real time: from a click to the frame that shows it, and to what it leads to. */
async function actions() {
  const [shown, answered, elected] = [[], [], []];
  for (let seed = 1; seed <= Math.min(LOADS, 5); seed += 1) {
    const page = await browser.newPage(DESKTOP);
    await page.goto(`${site.url}?seed=${seed}&load=0&start=1s&autoplay=true`);
    await page.waitForFunction(() => document.querySelector("raft-playground").state?.leader, null, { timeout: 60_000 });
    const steps = [
      ["send", ".client.served", answered],
      ["crash", ".server.leader", elected],
      ["send", ".client.served", answered],
    ];
    for (const [control, goal, times] of IS_BRIEF ? steps.slice(0, 1) : steps) {
      const [first, last, terms] = await page.evaluate(timeClick, [control, goal]);
      shown.push(first);
      if (terms < 2) times.push(last);
    }
    await page.close();
  }
  console.log("free play, from a click:");
  const tell = (what, times, budget) =>
    times.length && say(what, Math.max(...times), "ms", budget, `worst of ${times.length}; median ${median(times).toFixed(0)}`);
  tell("  the action is painted", shown, 100);
  tell("  a request has its answer, also after a new leader has taken over", answered, 6_000);
  tell("  a crashed leader is replaced, if the vote doesn't split", elected, 6_000);
}

/** In the page: clicks one of the four actions. Returns the milliseconds until the headline has changed and until `goal` is there, and the terms that this took. */
async function timeClick([control, goal]) {
  const playground = document.querySelector("raft-playground");
  const root = playground.shadowRoot;
  const term = () => Math.max(...playground.state.servers.map((server) => server.term));
  const painted = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  const [before, firstTerm, start] = [root.querySelector(".headline").textContent, term(), performance.now()];
  root.querySelector(`.actions [data-control="${control}"]`).click();
  do await painted();
  while (root.querySelector(".headline").textContent === before);
  const first = performance.now() - start;
  while (!root.querySelector(goal)) await painted();
  return [first, performance.now() - start, term() - firstTerm];
}

/** The main thread's work per frame at the default speed, from Chromium's trace, with each panel open and with none. */
async function frames() {
  for (const { servers, budget, withTool } of [
    { servers: 5, budget: 50, withTool: 80 },
    { servers: 9, budget: 80 },
  ]) {
    const context = await browser.newContext(DESKTOP);
    const page = await context.newPage();
    await page.goto(`${site.url}?seed=1&servers=${servers}&panels=all`);
    console.log(`main thread, ${servers} servers, default speed, by the panel that is open:`);
    for (const panel of [...PANELS, "none"]) {
      // The panels have a client that sends requests. The playground as it opens has no drawer, and no client of its own.
      await (panel === "none" ? page.goto(`${site.url}?seed=1&servers=${servers}&load=0`) : openPanel(page, panel));
      await page.waitForFunction(() => document.querySelector("raft-playground").state?.leader, null, { timeout: 60_000 });
      await page.waitForTimeout(CALMING_MS);
      const busy = await traced(page);
      const perSecond = busy.reduce((sum, ms) => sum + ms, 0) / SECONDS_OF_FRAMES;
      const frames = `p95 ${quantile(busy, 0.95).toFixed(1)} ms, longest ${Math.max(...busy).toFixed(1)} ms`;
      say(`  ${panel}: each second`, perSecond, "ms", panel === "none" ? budget : withTool, `${busy.length} frames, ${frames}`);
    }
    await context.close();
  }
}

async function traced(page) {
  await browser.startTracing(page, { categories: ["devtools.timeline", "toplevel"] });
  await page.waitForTimeout(SECONDS_OF_FRAMES * 1_000);
  // On a busy machine, a short time can pass without a frame.
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  return busyPerFrame(JSON.parse((await browser.stopTracing()).toString()).traceEvents);
}

/** The processor time of the page's main thread from one frame to the next, in milliseconds, without waiting. */
function busyPerFrame(events) {
  const fired = events.filter((event) => event.name === "FireAnimationFrame");
  const { pid, tid } = fired[0];
  const tasks = events
    .filter((event) => event.pid === pid && event.tid === tid && event.name.endsWith("RunTask") && event.ph === "X")
    // Tasks that were cut off when tracing began or ended have no duration.
    .filter((event) => event.tdur !== undefined)
    .sort((a, b) => a.ts - b.ts);
  let next = 0;
  return fired.map(({ ts }) => {
    let busy = 0;
    while (next < tasks.length && tasks[next].ts <= ts) busy += tasks[next++].tdur;
    return busy / 1_000;
  });
}

/** Panning back and forth over thousands of messages in the diagram, zoomed out as far as possible. */
async function diagram() {
  const context = await browser.newContext(DESKTOP);
  const page = await context.newPage();
  await page.addInitScript(harness);
  await page.goto(`${site.url}?seed=1&speed=10&load=100&panels=all`);
  await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 50 });
  await page.evaluate((us) => window.harness.runUntil(us), 1.5 * MINUTE_US);
  await page.evaluate(() => window.harness.goOn());
  await page.keyboard.press("Space");
  await page.keyboard.press("S");
  await page.locator("[data-strip]").waitFor();
  for (let zoom = 0; zoom < 8; zoom += 1) await page.keyboard.press("{");
  const words = page.locator(".strip-words");
  await words.filter({ hasText: "messages shown as" }).waitFor({ timeout: 60_000 });
  await page.waitForTimeout(3 * CALMING_MS);
  const { x, y, width, height } = await page.locator("[data-strip]").boundingBox();
  const at = (part) => [x + 20 + part * (width - 40), y + height - 20];
  await page.mouse.move(...at(0));
  await page.mouse.down();
  const { answers, moves } = await drag(page, at, ".reel");
  await page.mouse.up();
  const how = `median ${median(answers).toFixed(1)}, ${moves} moves, ${moves - answers.length} without a new picture`;
  say("panning the space–time diagram, pointer to picture: p95", quantile(answers, 0.95), "ms", 16, how);
  console.log(`  ${await words.innerText()}`);
  await context.close();
}

/** How much memory a long run of free play takes, and how quickly the picture follows a drag along its timeline. */
async function hour() {
  console.log("free play with the page's own requests, its frames called without waiting:");
  const ofMinute = await longRun("all");
  say("  memory after 1 min", (await ofMinute.weighAt(1)) / 2 ** 20, "MB");
  const inMinute = await scrub(ofMinute.page, "1 min");

  const ofHour = await longRun("all");
  const half = await ofHour.weighAt(30);
  const whole = await ofHour.weighAt(60);
  say("  memory that the second half hour adds", (whole - half) / 1024, "KB");
  say("  memory after 60 min", whole / 2 ** 20, "MB");
  const inHour = await scrub(ofHour.page, "60 min");
  // Most of that time goes into drawing, whatever the length of the run. The length itself may cost one frame.
  say("  what the hour adds to scrubbing", inHour - inMinute, "ms", 16);

  // Only the stage is drawn, because a night with all panels would take seven minutes.
  const { page, weighAt } = await longRun("stage");
  const earlier = await weighAt(NIGHT_MINUTES - 30);
  const night = await weighAt(NIGHT_MINUTES);
  say(`  memory after ${NIGHT_MINUTES} min`, night / 2 ** 20, "MB", 64);
  say("  memory that the last half hour of those adds", (night - earlier) / 1024, "KB", 512);
  await page.context().close();
}

/**
 * Opens free play with frames that run without waiting, each as if a tenth of a second had passed.
 * `weighAt` plays until a virtual minute, and returns the bytes that the page then uses.
 */
async function longRun(panels) {
  const context = await browser.newContext(DESKTOP);
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await page.addInitScript(harness);
  await page.goto(`${site.url}?seed=1&speed=10&panels=${panels}`);
  // Not with frames, which the harness controls.
  await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 50 });
  const weighAt = async (minute) => {
    await page.evaluate((until) => window.harness.runUntil(until), minute * MINUTE_US);
    const { heap, wasm } = await weigh(page, cdp);
    return heap + wasm;
  };
  return { page, weighAt };
}

async function weigh(page, cdp) {
  for (let i = 0; i < 3; i += 1) await cdp.send("HeapProfiler.collectGarbage");
  const { usedSize } = await cdp.send("Runtime.getHeapUsage");
  // The page may be in a folder of the site, such as learn/.
  const program = new URL(PROGRAM, new URL(page.url()).origin).href;
  const wasm = await page.evaluate(async (program) => (await (await import(program)).default()).memory.buffer.byteLength, program);
  return { heap: usedSize, wasm };
}

/** Drags back and forth over the whole timeline, with sixty moves a second, and closes the page. Returns the 95th percentile. */
async function scrub(page, length) {
  const tape = page.locator("[data-tape]");
  await page.evaluate(() => window.harness.goOn());
  const { x, y, width, height } = await tape.boundingBox();
  const at = (part) => [x + 2 + part * (width - 4), y + height / 2];
  await page.mouse.move(...at(1));
  await page.mouse.down();
  const { answers } = await drag(page, at);
  await page.context().close();
  const slow = quantile(answers, 0.95);
  say(`  scrubbing ${length}, pointer to picture: p95`, slow, "ms", 100, `median ${median(answers).toFixed(1)}`);
  return slow;
}

async function drag(page, at, selector) {
  await page.evaluate((selector) => window.harness.watchPointer(selector), selector);
  const moves = SECONDS_OF_SCRUBBING * 60;
  const begun = performance.now();
  for (let move = 1; move <= moves; move += 1) {
    // From the end to the beginning and back again, fast as a hand that looks for something.
    const phase = (move * 4) / moves;
    await page.mouse.move(...at(Math.abs(1 - (phase % 2))));
    const ahead = (move * 1_000) / 60 - (performance.now() - begun);
    if (ahead > 0) await new Promise((resolve) => setTimeout(resolve, ahead));
  }
  // On a busy machine, a short drag can be back where it began before the picture has followed it once.
  await page.mouse.move(...at(0.5));
  await page.waitForFunction(() => window.harness.answers.length, null, { polling: 50 });
  return { answers: await page.evaluate(() => window.harness.answers), moves: moves + 1 };
}

/** Creates a link to a session, and opens it in a new browser context. */
async function share() {
  const context = await browser.newContext(DESKTOP);
  const page = await context.newPage();
  await page.addInitScript(harness);
  await page.goto(`${site.url}?seed=1&speed=10&load=250&panels=all`);
  await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 50 });
  const step = (SHARED.minutes * MINUTE_US) / SHARED.actions;
  for (let action = 1; action <= SHARED.actions; action += 1) {
    await page.evaluate((until) => window.harness.runUntil(until), action * step);
    // Crashes and restarts the five servers in turn.
    if (action % 2) await page.keyboard.press(String(1 + (((action - 1) / 2) % 5)));
    await page.keyboard.press("c");
  }
  await page.keyboard.press("Space");
  await page.evaluate(() => window.harness.goOn());
  const { events, digest } = await page.evaluate(() => document.querySelector("raft-playground").state);
  console.log(`a session of ${SHARED.minutes} virtual minutes with ${SHARED.actions} actions, ${events} events:`);
  const [made, opened, worked, visited] = [[], [], [], []];
  let link;
  for (let round = 0; round < SHARED.rounds; round += 1) {
    const answer = await page.evaluate(timeLink);
    link = answer.link;
    made.push(answer.ms);
    await page.keyboard.press("Escape");
  }
  for (let round = 0; round < SHARED.rounds; round += 1) {
    const stranger = await browser.newContext(DESKTOP);
    const other = await stranger.newPage();
    await other.goto(`${site.url}?paused`);
    await other.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 50 });
    const cdp = await stranger.newCDPSession(other);
    await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
    const before = await processorMs(cdp);
    opened.push(await other.evaluate(timeOpening, new URL(link).hash));
    worked.push((await processorMs(cdp)) - before);
    const seen = await other.evaluate(() => document.querySelector("raft-playground").state.digest);
    if (seen !== digest) throw new Error(`the link opens ${seen} instead of ${digest}`);
    await other.goto("about:blank");
    await other.goto(link);
    await other.waitForFunction(() => document.querySelector("raft-playground").shadowRoot.querySelector(".notice"), null, { polling: 10 });
    visited.push(await other.evaluate(() => performance.now()));
    await stranger.close();
  }
  const tell = (what, times, budget) => say(what, median(times), "ms", budget, `worst ${Math.max(...times).toFixed(0)}`);
  tell(`  creating its link of ${link.length} characters`, made, 100);
  tell("  opening it", opened, 1_000);
  tell("  of that, processor time", worked);
  tell("  the same from navigation on, with everything cached", visited);
  await context.close();
}

/** The processor time that the page's main thread has used. */
async function processorMs(cdp) {
  const { metrics } = await cdp.send("Performance.getMetrics");
  return metrics.find(({ name }) => name === "TaskDuration").value * 1_000;
}

/** In the page: how long it takes from the press of the button to the link. */
async function timeLink() {
  const root = document.querySelector("raft-playground").shadowRoot;
  const begun = performance.now();
  document.querySelector('#site [data-control="share"]').click();
  while (!root.querySelector("dialog input")?.value) await new Promise((resolve) => setTimeout(resolve));
  return { ms: performance.now() - begun, link: root.querySelector("dialog input").value };
}

/** In the page: how long it takes from the address to the moment that it leads to. */
async function timeOpening(hash) {
  const root = document.querySelector("raft-playground").shadowRoot;
  const begun = performance.now();
  location.hash = hash;
  while (!root.querySelector(".notice")) await new Promise((resolve) => setTimeout(resolve));
  return performance.now() - begun;
}

/** Every feature of the page and of raft-lab, on a usual input and on one that is ten times as large. */
function features() {
  return measureFeatures(browser, weigh, { names: featureNames, seed: SEED, isBrief: IS_BRIEF });
}

function drawing() {
  const other = process.argv.map((word) => COMPARE_OPTION.exec(word)?.[1]).findLast(Boolean);
  return measureDrawing(browser, site.url, { other, isBrief: IS_BRIEF });
}

// ── On a host page ──

/** Each way to embed, with one and with six playgrounds, and the memory that removed playgrounds leave behind. */
async function embed() {
  // Compress the files first: that takes the server seconds, during which it answers no requests.
  for (const name of await readdir(DIST)) {
    if (/\.(html|js|css|wasm)$/.test(name)) await fetch(site.url + name);
  }
  console.log("on a host page, at 1.6 Mbit/s, 150 ms, 4× CPU slowdown, brotli, nothing cached; all of them eager:");
  const cells = (...cells) => cells.map((cell) => String(cell).padStart(14)).join("");
  console.log("  ".padEnd(26) + cells("bytes", "to poster", "running", "to ready", "of"));
  for (const [way, { head, one }] of Object.entries(WAYS)) {
    for (const count of EMBEDDED.counts) {
      const seen = [];
      for (let load = 0; load < EMBEDDED.loads; load += 1) {
        const all = Array.from({ length: count }, (_, i) => one(i + 1)).join("\n");
        seen.push(await visitGuests(`<!doctype html><title>A lesson</title><link rel="icon" href="data:,">${head}${all}`, count));
      }
      const middle = (name) => Math.round(median(seen.map((one) => one[name]))).toLocaleString("en");
      const times = ["poster", "running", "ready"].map((name) => `${middle(name)} ms`);
      console.log(`  ${way}, ${count}`.padEnd(26) + cells(middle("bytes"), ...times, `${EMBEDDED.loads} loads`));
    }
  }
  await comings();
}

/** Opens a page with playgrounds, and measures the bytes received and the times that `noteGuests` notes, of the last one. */
async function visitGuests(html, count) {
  const context = await browser.newContext(DESKTOP);
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  await cdp.send("Network.enable");
  await cdp.send("Network.emulateNetworkConditions", SLOW_NET);
  await cdp.send("Emulation.setCPUThrottlingRate", { rate: SLOW_CPU });
  let bytes = 0;
  const unpacked = new Set();
  cdp.on("Network.requestWillBeSent", ({ requestId, request }) => request.url.startsWith("data:") && unpacked.add(requestId));
  cdp.on("Network.loadingFinished", ({ requestId, encodedDataLength }) => {
    if (!unpacked.has(requestId)) bytes += encodedDataLength;
  });
  site.pages.set("/lesson.html", html);
  await page.addInitScript(noteGuests);
  await page.goto(`${site.url}lesson.html`, { waitUntil: "commit" });
  await page.waitForFunction((count) => window.noted?.ready.length === count, count, { timeout: 240_000, polling: 200 });
  const noted = await page.evaluate(() => window.noted);
  await context.close();
  const [poster, running, ready] = [noted.poster, noted.running, noted.ready].map((times) => Math.max(...times));
  return { bytes, poster, running, ready };
}

/**
 * In the page and each of its frames: notes in the top window when each playground shows something, when its cluster runs,
 * and when all its controls work.
 */
function noteGuests() {
  window.top.noted ??= { poster: [], running: [], ready: [] };
  const { noted } = window.top;
  const known = new Map();
  const now = () => window.top.performance.now();
  const look = () => {
    for (const element of document.querySelectorAll("raft-playground")) {
      const seen = known.get(element) ?? {};
      known.set(element, seen);
      // The cluster itself, or a placeholder.
      const isShown = element.shadowRoot?.querySelector("[data-server], .waiting svg, .screen");
      const noteOnce = (stage) => {
        if (seen[stage]) return;
        seen[stage] = now();
        noted[stage].push(seen[stage]);
      };
      if (isShown) noteOnce("poster");
      if (element.shadowRoot?.querySelector(".app[tabindex]")) noteOnce("running");
      if (element.state) noteOnce("ready");
    }
    requestAnimationFrame(look);
  };
  requestAnimationFrame(look);
}

/** The memory of a page after one playground was added and removed, and after a hundred. */
async function comings() {
  const context = await browser.newContext(DESKTOP);
  const page = await context.newPage();
  const cdp = await context.newCDPSession(page);
  site.pages.set("/lesson.html", `<!doctype html><title>A lesson</title><link rel="icon" href="data:,">${SCRIPT}<div id="place"></div>`);
  await page.goto(`${site.url}lesson.html`);
  const come = (times) => page.evaluate(comeAndGo, times);
  await come(MOUNTS.few);
  const few = await weigh(page, cdp);
  await come(MOUNTS.many - MOUNTS.few);
  const many = await weigh(page, cdp);
  const mb = (bytes) => `${(bytes / 2 ** 20).toFixed(1)} MB`;
  for (const [what, name] of [
    ["JavaScript's heap", "heap"],
    ["wasm memory", "wasm"],
  ]) {
    const told = `${mb(few[name])} after ${MOUNTS.few}, ${mb(many[name])} after ${MOUNTS.many}`;
    console.log(`  mounted and removed, ${what}: ${told}`);
  }
  await context.close();
}

/** In the page: adds and removes playgrounds. */
async function comeAndGo(times) {
  for (let i = 0; i < times; i += 1) {
    const element = document.createElement("raft-playground");
    for (const [name, value] of [
      ["seed", i + 1],
      ["load", 250],
      ["loading", "eager"],
    ])
      element.setAttribute(name, value);
    document.getElementById("place").append(element);
    while (!element.state) await new Promise((resolve) => setTimeout(resolve, 1));
    for (let frame = 0; frame < 10; frame += 1) await new Promise(requestAnimationFrame);
    element.remove();
    await new Promise((resolve) => setTimeout(resolve));
  }
}
