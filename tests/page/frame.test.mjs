// The page in a frame on a host page of another origin: the messages that it sends, accepts and rejects.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { test } from "./test.mjs";
import { elapse, holds, newPage, ready, start, until } from "./visit.mjs";

const { browser, site, stop } = await start({ headers: { "access-control-allow-origin": "*" } });
after(stop);

/** The same files, from another origin: the host page is at 127.0.0.1. */
const OTHER = site.url.replace("127.0.0.1", "localhost");
const QUERY = "seed=1&servers=3&speed=1&load=0&paused";

/**
 * Opens a host page with a frame that has the playground from another origin. The host page records all messages, and
 * sends requests as its author would after reading the reference.
 */
async function openAround({ query = QUERY, sandbox, script = "" } = {}) {
  const { page, errors, close } = await newPage(browser, { viewport: { width: 1000, height: 800 } });
  const around = `<!doctype html><title>Around</title><link rel=icon href="data:,"><script>
    const heard = [];
    let asked = 0;
    addEventListener("message", ({ data, origin, source }) => heard.push({ data, origin, isFrame: source === frame() }));
    // After a reload, the frame of the page before can still speak.
    const frame = () => document.querySelector("iframe")?.contentWindow;
    const say = (message) => frame().postMessage(message, "*");
    const ask = (verb, ...args) => new Promise((resolve) => {
      const id = ++asked;
      addEventListener("message", function hear({ data }) {
        if (data.raft !== 1 || data.id !== id) return;
        removeEventListener("message", hear);
        resolve(data);
      });
      say({ raft: 1, id, verb, args });
    });
    </script>${script}`;
  site.pages.set("/around.html", around);
  await page.goto(`${site.url}around.html`);
  await page.evaluate(
    ({ src, sandbox }) => {
      const iframe = document.createElement("iframe");
      if (sandbox) iframe.setAttribute("sandbox", sandbox);
      iframe.width = 900;
      iframe.height = 300;
      iframe.title = "Raft";
      iframe.src = src;
      document.body.append(iframe);
    },
    { src: `${OTHER}?${query}`, sandbox },
  );
  const frame = await (await page.waitForSelector("iframe")).contentFrame();
  return { page, frame, errors, close };
}

/** Until the page in the frame has said hello. */
const hasSaidHello = (page) => until(page, () => heard.some(({ data }) => data.raft === 1 && data.event === "hello"));
const refused = (frame) => frame.evaluate(() => document.querySelector("raft-playground").refused);

test("a page from another origin says hello, controls the playground, and receives events", async () => {
  const { page, frame, errors } = await openAround();
  await hasSaidHello(page);
  const { result } = await page.evaluate(() => ask("hello"));
  assert.equal(result.version, 1);
  assert.ok(result.verbs.includes("run") && result.events.includes("leader"));
  await ready(frame);

  const run = await page.evaluate(() => ask("run", "elect S2"));
  assert.ok(
    run.result.every((sentence) => typeof sentence === "string"),
    JSON.stringify(run),
  );
  assert.deepEqual((await page.evaluate(() => ask("holds", "S2 leads"))).result, true);
  assert.deepEqual((await page.evaluate(() => ask("value", "leader"))).result, "S2");
  assert.equal((await page.evaluate(() => ask("state"))).result.leader, 2);
  assert.match((await page.evaluate(() => ask("link"))).result, /^http:\/\/localhost:\d+\/.*#r\d/);
  await until(page, () => heard.some(({ data }) => data.raft === 1 && data.event === "leader" && data.detail.leader === 2));
  await page.evaluate(() => ask("seek", "start"));
  await holds(frame, (state) => state.leader === null);
  await page.evaluate(() => ask("play"));
  await holds(frame, (state) => state.playing);
  await page.evaluate(() => ask("pause"));
  await holds(frame, (state) => !state.playing);
  await page.evaluate(() => ask("open", "log-figure-8"));
  await holds(frame, (state) => state.scenario?.name === "log-figure-8");
  const origins = await page.evaluate(() => [...new Set(heard.map(({ origin }) => origin))]);
  assert.deepEqual(origins, [new URL(OTHER).origin]);
  assert.equal(await refused(frame), 0);
  assert.deepEqual(errors, []);
});

test("an invalid request gets an error message as its reply", async () => {
  const { page, frame, errors } = await openAround();
  await hasSaidHello(page);
  await page.evaluate(() => ask("hello"));
  await ready(frame);
  const answer = (...words) => page.evaluate((words) => ask(...words), words).then(({ error }) => error);
  assert.match(await answer("run", "crsh S1"), /crash/);
  assert.match(await answer("open", "log-figur-8"), /log-figure-8/);
  assert.match(await answer("holds", "S1 leeds"), /leads/);
  assert.match(await answer("seek", "tomorrow"), /\S/);
  assert.equal(await refused(frame), 0, "these messages were accepted");
  assert.match(await answer("destroy"), /^“destroy” is not a known verb. Use one of hello, play, /);
  assert.match(await answer("constructor"), /is not a known verb/);
  assert.match(await answer("run"), /“run” needs one string in args/);
  assert.match(await answer("play", "now"), /“play” needs no arguments in args/);
  assert.match(await answer("open", "x".repeat(200_001)), /too long/);
  assert.equal(await refused(frame), 5);
  const old = await page.evaluate(
    () =>
      new Promise((resolve) => {
        addEventListener("message", ({ data }) => data.id === "old" && resolve(data.error));
        say({ raft: 2, id: "old", verb: "play", args: [] });
      }),
  );
  assert.equal(old, "This playground only supports version 1 of these messages, not 2.");
  assert.deepEqual(errors, []);
});

test("malformed messages are rejected and counted", async () => {
  const { page, frame, errors } = await openAround();
  await hasSaidHello(page);
  await ready(frame);
  await page.evaluate(async () => {
    // Before "hello", all other messages are ignored.
    say({ raft: 1, id: 1, verb: "play", args: [] });
    await ask("hello");
    const odd = [
      null,
      7,
      "play",
      [],
      {},
      { raft: "1", id: 1, verb: "play" },
      { raft: 1, verb: "play" },
      { raft: 1, id: {}, verb: "play" },
      { raft: 1, id: 1 },
      { raft: 1, id: 1, verb: "run", args: "crash S1" },
      { raft: 1, id: 1, verb: "run", args: [{}] },
      { context: "h5p", action: "explode" },
    ];
    for (const message of odd) say(message);
    await ask("state");
  });
  assert.equal(await refused(frame), 13);
  assert.equal((await page.evaluate(() => ask("hello"))).result.refused, 13, "and the host page can ask how many");
  const { playing, servers } = (await page.evaluate(() => ask("state"))).result;
  assert.deepEqual([playing, servers.every((one) => one.running)], [false, true]);
  assert.deepEqual(errors, []);
});

test("only messages from the parent page are accepted, not from sibling frames or opened pages", async () => {
  const { page, frame, errors } = await openAround();
  await hasSaidHello(page);
  await page.evaluate(() => ask("hello"));
  await ready(frame);
  await page.evaluate(async () => {
    const other = document.createElement("iframe");
    other.srcdoc = "<script>parent.frames[0].postMessage({ raft: 1, id: 1, verb: 'play', args: [] }, '*')</script>";
    document.body.append(other);
    await new Promise((resolve) => (other.onload = resolve));
  });
  await until(frame, () => document.querySelector("raft-playground").refused === 1);
  assert.equal((await page.evaluate(() => ask("state"))).result.playing, false);
  assert.deepEqual(errors, []);
});

test("with allowed origins in the address, a page from another origin only receives the height", async () => {
  const { page, frame, errors } = await openAround({ query: `${QUERY}&origin=https://school.example,https://a.example` });
  await hasSaidHello(page);
  await ready(frame);
  await page.evaluate(() => {
    say({ raft: 1, id: 1, verb: "hello", args: [] });
    say({ raft: 1, id: 2, verb: "play", args: [] });
    say({ context: "h5p", action: "hello" });
  });
  await until(frame, () => document.querySelector("raft-playground").refused === 3);
  const told = await page.evaluate(() => [...new Set(heard.map(({ data }) => data.event ?? data.subject ?? data.action))]);
  assert.deepEqual(told.sort(), ["hello", "lti.frameResize", "resize"]);
  assert.deepEqual(await frame.evaluate(() => document.querySelector("raft-playground").state.notices), []);
  assert.deepEqual(errors, []);
});

test("with its origin in the address, the host page is accepted", async () => {
  const around = new URL(site.url).origin;
  const { page, frame, errors } = await openAround({ query: `${QUERY}&origin=https://school.example&origin=${around}` });
  await hasSaidHello(page);
  await ready(frame);
  assert.equal((await page.evaluate(() => ask("hello"))).result.version, 1);
  assert.equal((await page.evaluate(() => ask("state"))).result.seed, 1);
  assert.deepEqual(errors, []);
});

// ── Its height ──

const heights = (page) => page.evaluate(() => heard.filter(({ data }) => data.event === "resize").map(({ data }) => data.detail.height));

test("the height is sent once, as a message and for LTI, and does not grow by itself", async () => {
  const { page, frame, errors } = await openAround();
  await ready(frame);
  await until(page, () => heard.some(({ data }) => data.subject === "lti.frameResize"));
  const [height] = await heights(page);
  assert.ok(240 <= height && height <= 2000, String(height));
  for (const given of [height, 2 * height, 300]) {
    await page.evaluate((given) => (document.querySelector("iframe").height = given), given);
    await until(frame, (given) => innerHeight === given, given);
  }
  await page.evaluate(() => ask("hello"));
  await until(page, () => heard.filter(({ data }) => data.event === "resize").length >= 2);
  assert.deepEqual([...new Set(await heights(page))], [height]);
  const lti = await page.evaluate(() => heard.filter(({ data }) => data.subject === "lti.frameResize").map(({ data }) => data.height));
  assert.deepEqual([...new Set(lti)], [height]);
  assert.deepEqual(errors, []);
});

/** The behaviour of H5P's own resizer on the host page. */
const H5P = `<script>
  const h5p = [];
  function listenToH5p() {
    addEventListener("message", ({ data, source }) => {
      if (data.context !== "h5p") return;
      h5p.push(data.action);
      const iframe = document.querySelector("iframe");
      const respond = (action) => source.postMessage({ context: "h5p", action }, "*");
      if (data.action === "hello") respond("hello");
      if (data.action === "prepareResize") respond("resizePrepared");
      if (data.action === "resize") iframe.style.height = data.scrollHeight + "px";
    });
  }
</script>`;

for (const [name, isFirst] of [
  ["before the frame", true],
  ["after the frame", false],
]) {
  test(`H5P's resizer adjusts the height of the frame, if it loads ${name}`, async () => {
    const script = isFirst ? `${H5P}<script>listenToH5p()</script>` : H5P;
    const { page, frame, errors } = await openAround({ script });
    await ready(frame);
    // It asks only frames whose address contains “h5p”.
    if (!isFirst) await page.evaluate(() => listenToH5p()).then(() => elapse(frame, 1_000));
    await until(page, () => h5p.includes("resize") && heard.some(({ data }) => data.event === "resize"));
    const [height] = await heights(page);
    await until(page, (height) => document.querySelector("iframe").clientHeight === height, height);
    assert.equal(await refused(frame), 0);
    assert.deepEqual(errors, []);
  });

  test(`host.js adjusts the height and controls the playground, if it loads ${name}`, async () => {
    const load = `import { RaftFrame } from "${OTHER}host.js"; globalThis.RaftFrame = RaftFrame;
      const iframe = document.querySelector("iframe");
      if (iframe) RaftFrame.of(iframe).addEventListener("ready", ({ detail }) => (globalThis.told = detail));`;
    const { page, frame, errors } = await openAround({ script: isFirst ? `<script type=module>${load}</script>` : "" });
    if (isFirst) await page.reload();
    if (isFirst) {
      await page.evaluate((src) => {
        const iframe = Object.assign(document.createElement("iframe"), { width: 900, height: 300, title: "Raft" });
        document.body.append(iframe);
        iframe.src = src;
      }, `${OTHER}?${QUERY}`);
    } else {
      await ready(frame);
      await page.addScriptTag({ type: "module", content: load });
    }
    await until(page, () => globalThis.RaftFrame);
    if (!isFirst) await until(page, () => globalThis.told?.version === 1);
    const leader = await page.evaluate(async () => {
      const playground = RaftFrame.of(document.querySelector("iframe"));
      const told = new Promise((resolve) => playground.addEventListener("leader", ({ detail }) => detail.leader && resolve(detail.leader)));
      await playground.run("elect S3");
      return [
        await told,
        await playground.value("leader"),
        (await playground.state).leader,
        playground === RaftFrame.of(document.querySelector("iframe")),
      ];
    });
    assert.deepEqual(leader, [3, "S3", 3, true]);
    assert.match(
      await page.evaluate(() =>
        RaftFrame.of(document.querySelector("iframe"))
          .run("crsh S1")
          .catch(({ message }) => message),
      ),
      /crash/,
    );
    await until(page, () => 600 < document.querySelector("iframe").clientHeight);
    assert.deepEqual(errors, []);
  });
}

test("it works in a sandbox without an origin", async () => {
  const { page, frame, errors } = await openAround({ sandbox: "allow-scripts" });
  await hasSaidHello(page);
  await ready(frame);
  assert.equal(await page.evaluate(() => heard[0].origin), "null");
  await page.evaluate(() => ask("hello"));
  await page.evaluate(() => ask("run", "elect S1"));
  assert.equal((await page.evaluate(() => ask("state"))).result.leader, 1);
  assert.deepEqual(errors, []);
});

test("a frame takes no focus and does not scroll the page", async () => {
  const { page, frame, errors } = await openAround();
  await page.evaluate(() => (document.body.style.height = "3000px"));
  await ready(frame);
  const found = await page.evaluate(() => [document.activeElement === document.body, scrollY]);
  assert.deepEqual(found, [true, 0]);
  assert.deepEqual(errors, []);
});

test("locked controls stay locked for messages", async () => {
  const { page, frame, errors } = await openAround({ query: `${QUERY}&controls=-crash` });
  await hasSaidHello(page);
  await page.evaluate(() => ask("hello"));
  await ready(frame);
  const { error } = await page.evaluate(() => ask("run", "crash S1"));
  assert.match(String(error), /\S/);
  assert.ok((await page.evaluate(() => ask("state"))).result.servers[0].running);
  assert.deepEqual(errors, []);
});

const REFERENCE = await readFile(new URL("../../docs/embedding.md", import.meta.url), "utf8");

test("a frame passes on every event of the reference", async () => {
  const { page, frame } = await openAround({ query: "scenario=basics-1-crash&for=4711&answers=shown" });
  await hasSaidHello(page);
  const { result } = await page.evaluate(() => ask("hello"));
  const [table] = REFERENCE.match(/<!-- events:[^]*<!-- \/events -->/);
  const documented = [...table.matchAll(/^\| `(\w+)`/gm)].map(([, name]) => name);
  assert.deepEqual(result.events.toSorted(), ["ready", ...documented].sort());
  await ready(frame);
  await page.evaluate(() => ask("open", "basics-1-crash"));
  await frame.evaluate(() =>
    document.querySelector("raft-playground").dispatchEvent(new CustomEvent("next", { detail: { scenario: "a" } })),
  );
  await until(page, () => heard.some(({ data }) => data.event === "next" && data.detail.scenario === "a"));
});

test("the examples of the reference work when they are copied into one page", async () => {
  const examples = [...REFERENCE.matchAll(/```(html|js)\n([^]*?)```/g)].map(([, kind, text]) =>
    kind === "js" ? `<script type="module">${text}</script>` : text,
  );
  // Each script says when it has come to its end.
  const text = examples
    .join("")
    .replace(/(<script type="module">[^]*?)<\/script>/g, "$1; ended += 1</script>")
    .replaceAll("https://raft.example/", OTHER)
    .replace("raft-playground/raft-playground.js", "raft-playground.js");
  const { page, errors } = await newPage(browser, { realFrames: true });
  page.on("console", (message) => message.text().startsWith("raft-playground:") && errors.push(message.text()));
  site.pages.set("/all.html", `<!doctype html><meta charset=utf-8><title>All</title><script>var ended = 0</script>${text}`);
  await page.goto(`${site.url}all.html`);
  await until(page, (count) => ended === count, text.split("ended += 1").length - 1);
  for (const name of ["Crash it", "wait"]) await page.getByRole("button", { name, exact: true }).click();
  await until(page, () => /^S\d$/.test(document.querySelector("[data-raft-value]").textContent));
  assert.deepEqual([errors, await page.locator(".raft-note").allInnerTexts()], [[], []]);
});
