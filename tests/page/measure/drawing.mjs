// The main thread's processor time for drawing another moment. With `--compare=FOLDER`, another build is measured in the same run. The
// builds take turns, so that a busy computer slows both alike.
import { resolve } from "node:path";
import { harness } from "../harness.mjs";
import { serveFolder } from "../serve.mjs";

const VIEWPORT = { width: 1366, height: 650 };
/** The buttons that a lecturer presses, in turn. */
const CLICKS = ["send", "time-out", "send", "send"];

const painted = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
const run = (page, statements) => page.evaluate((text) => document.querySelector("raft-playground").run(text), statements);

/** Each way has the virtual minutes of its run. `begin` returns what a visitor does for one picture, and what isn't timed before it. */
const WAYS = {
  "dragging the timeline of a long run": {
    minutes: 10,
    async begin(page) {
      const { x, y, width, height } = await page.locator("[data-tape]").boundingBox();
      await page.mouse.move(x + width - 3, y + height / 2);
      await page.mouse.down();
      return { act: (count) => page.mouse.move(x + 2 + Math.abs(1 - ((count / 37.3) % 2)) * (width - 4), y + height / 2) };
    },
  },
  "a click in free play": {
    minutes: 0.1,
    async begin(page) {
      const button = (count) => page.locator(`.actions [data-control="${CLICKS[count % CLICKS.length]}"]`);
      return {
        async prepare(count) {
          await run(page, "wait 400ms");
          await button(count).hover();
          await painted(page);
        },
        act: () => page.mouse.down().then(() => page.mouse.up()),
      };
    },
  },
};

async function open(browser, url, way, isBrief) {
  const context = await browser.newContext({ viewport: VIEWPORT, serviceWorkers: "block" });
  const page = await context.newPage();
  await page.addInitScript(harness);
  await page.goto(`${url}?seed=1&speed=10&load=500`);
  await page.waitForFunction(() => document.querySelector("raft-playground").state, null, { polling: 50 });
  await page.evaluate((us) => window.harness.runUntil(us), isBrief ? 1e6 : way.minutes * 60e6);
  await page.evaluate(() => {
    document.querySelector("raft-playground").pause();
    window.harness.goOn();
  });
  const cdp = await context.newCDPSession(page);
  await cdp.send("Performance.enable", { timeDomain: "threadTicks" });
  const { prepare, act } = await way.begin(page);
  const busyMs = async () => (await cdp.send("Performance.getMetrics")).metrics.find(({ name }) => name === "TaskDuration").value * 1_000;
  let count = 0;
  /** The time for each of the next pictures. */
  const time = async (pictures) => {
    const times = [];
    for (const end = count + pictures; count < end; count += 1) {
      await prepare?.(count);
      const before = await busyMs();
      await act(count);
      await painted(page);
      times.push((await busyMs()) - before);
    }
    return times;
  };
  return { time, times: [], close: () => context.close() };
}

/** Prints the mean time for a picture. The first turn only warms up the compiler. */
export async function measureDrawing(browser, url, { other, isBrief }) {
  const [turns, pictures] = isBrief ? [2, 1] : [5, 12];
  const otherSite = other && (await serveFolder(resolve(other)));
  console.log("the main thread's processor time for a picture:");
  for (const [name, way] of Object.entries(WAYS)) {
    const builds = [];
    for (const address of [url, otherSite?.url].filter(Boolean)) builds.push(await open(browser, address, way, isBrief));
    for (let turn = 0; turn < turns; turn += 1) {
      for (const build of builds) build.times.push(await build.time(pictures));
    }
    const [own, compared] = builds.map(({ times }) => times.slice(1).flat()).map((all) => all.reduce((sum, ms) => sum + ms) / all.length);
    const comparison = compared ? `  (${(own / compared).toFixed(2)} of the ${compared.toFixed(1)} ms of ${other})` : "";
    console.log(`  ${name}`.padEnd(64) + `${own.toFixed(1)} ms`.padStart(12) + comparison);
    for (const build of builds) await build.close();
  }
  otherSite?.close();
}
