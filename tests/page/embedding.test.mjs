// Playgrounds on a host page.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import { PROGRAM } from "./serve.mjs";
import { test } from "./test.mjs";
import { allThere, control, holds, pass, ready, shows, start, state, until } from "./visit.mjs";

const { open, openPage, stop } = await start();
after(stop);

const TEXT = "title A page's own\nservers 3\nseed 4\n\nelect S1\nexpect S1 leads\n";
const eager = (attributes = "", content = "") => `<raft-playground loading=eager ${attributes}>${content}</raft-playground>`;

test("several changed settings restart a playground once", async () => {
  const { page, errors } = await open("course.html");
  await page.evaluate(() => {
    const element = document.querySelector("raft-playground");
    element.setAttribute("seed", "77");
    element.servers = 4;
  });
  await holds(page, (state) => state.seed === 77 && state.servers.length === 4);
  assert.deepEqual(errors, []);
});

test("every setting is a property, even if it was set before the script loaded", async () => {
  const { page, errors } = await openPage(eager("id=one seed=5") + eager("id=two"), {
    head: `<script>addEventListener("DOMContentLoaded", () => { document.getElementById("two").seed = 6; });</script>`,
  });
  await allThere(page);
  const found = await page.evaluate(async (program) => {
    const [one, two] = document.querySelectorAll("raft-playground");
    const { settings } = await import(program);
    const missing = settings().filter((name) => !(name in one));
    one.servers = 3;
    one.load = null;
    const { version, seed, speed, servers } = one;
    return { missing, version, seed, speed, servers: [servers, one.getAttribute("servers")], two: two.state.seed };
  }, PROGRAM);
  const expected = { missing: [], version: 1, seed: "5", speed: null, servers: ["3", "3"], two: 6 };
  assert.deepEqual(found, expected);
  await holds(page, (state) => state.servers.length === 3);
  assert.deepEqual(errors, []);
});

test("two playgrounds on a course page clean up when removed", async () => {
  const { page, errors } = await open("course.html");
  await page.evaluate(() => {
    for (const one of document.querySelectorAll("raft-playground")) one.play();
  });
  await allThere(page);
  const [first, second] = await page.evaluate(() => [...document.querySelectorAll("raft-playground")].map((element) => element.state));
  assert.notEqual(first.seed, second.seed);
  assert.notEqual(first.servers.length, second.servers.length);
  await until(page, () => window.testClock.wantsFrames());
  await page.evaluate(() => {
    for (const element of document.querySelectorAll("raft-playground")) element.remove();
  });
  await pass(page, 100);
  assert.equal(await page.evaluate(() => window.testClock.wantsFrames()), false, "no more frames are requested");
  await page.evaluate(() => {
    const element = document.createElement("raft-playground");
    element.setAttribute("seed", "5");
    element.setAttribute("servers", "7");
    element.loading = "eager";
    document.body.append(element);
  });
  await page.waitForFunction(() => document.querySelector("raft-playground")?.state?.servers.length === 7);
  assert.deepEqual(errors, []);
});

test("six playgrounds have separate clusters and share one program", async () => {
  const asked = [];
  const { page, context, errors } = await openPage("");
  context.on("request", (request) => asked.push(new URL(request.url()).pathname));
  await page.evaluate(() => {
    for (let i = 1; i <= 6; i += 1) {
      const element = Object.assign(document.createElement("raft-playground"), { seed: i, servers: i, loading: "eager" });
      element.style.height = "400px";
      document.body.append(element);
    }
  });
  await allThere(page);
  const servers = await page.evaluate(() =>
    [...document.querySelectorAll("raft-playground")].map(({ state }) => [state.seed, state.servers.length]),
  );
  assert.deepEqual(
    servers,
    [1, 2, 3, 4, 5, 6].map((i) => [i, i]),
  );
  assert.equal(asked.filter((path) => path.endsWith(".wasm")).length, 2, "the main bundle, and the views of free play");
  assert.equal(asked.filter((path) => path.endsWith(".css")).length, 2);
  assert.deepEqual(errors, []);
});

test("a playground can be moved a hundred times and continues where it was", async () => {
  const { page, errors } = await openPage(`<div id=a>${eager("seed=3 paused")}</div><div id=b></div><div id=c></div>`);
  await allThere(page);
  const found = await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    let readies = 0;
    element.addEventListener("ready", () => (readies += 1));
    await element.step();
    while (element.state.events === 0) await new Promise(requestAnimationFrame);
    const { events } = element.state;
    const shadow = document.getElementById("c").attachShadow({ mode: "open" });
    const places = [document.getElementById("b"), shadow, document.getElementById("a")];
    const mount = element.shadowRoot.querySelector(".app");
    for (let i = 0; i < 100; i += 1) {
      const place = places[i % places.length];
      if (i % 2 && place.moveBefore) place.moveBefore(element, null);
      else place.append(element);
      if (i % 5 === 0) await new Promise((resolve) => setTimeout(resolve));
    }
    return { readies, same: mount === element.shadowRoot.querySelector(".app"), events: element.state.events - events };
  });
  assert.deepEqual(found, { readies: 0, same: true, events: 0 });
  assert.deepEqual(errors, []);
});

test("a playground can be removed and put back a hundred times", async () => {
  const { page, errors } = await openPage(eager("seed=3 paused"));
  await allThere(page);
  await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    for (let i = 0; i < 100; i += 1) {
      element.remove();
      await null;
      // Sometimes it is removed while it loads, sometimes after that.
      if (i % 3 === 0) await new Promise((resolve) => setTimeout(resolve));
      document.body.append(element);
      if (i % 10 === 0) while (!element.state) await new Promise((resolve) => setTimeout(resolve, 1));
    }
  });
  await allThere(page);
  assert.equal(await page.locator(".app").count(), 1);
  await page.evaluate(() => document.querySelector("raft-playground").step());
  await holds(page, (state) => 0 < state.events);
  assert.deepEqual(errors, []);
});

test("a new theme only changes the style, and a playground that is put back continues", async () => {
  const { page, errors } = await openPage(
    eager(`start=200ms controls=time`, `<script type="text/raft">servers 3\nseed 3\nelect S1\n</script>`),
  );
  await allThere(page);
  const before = await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    await element.run("crash leader\nuntil a leader within 2s");
    window.app = element.shadowRoot.querySelector(".app");
    element.theme = "dark";
    return element.state;
  });
  await until(page, () => getComputedStyle(app).backgroundColor === "rgb(15, 18, 22)");
  assert.ok(await page.evaluate(() => app.isConnected), "the element has not been replaced");
  const takeAwayAndPutBack = (start) =>
    page.evaluate(async (start) => {
      const element = document.querySelector("raft-playground");
      element.remove();
      while (element.state) await new Promise((resolve) => setTimeout(resolve));
      element.start = start;
      document.body.append(element);
    }, start);
  await takeAwayAndPutBack("200ms");
  await allThere(page);
  const after = await page.evaluate(() => document.querySelector("raft-playground").state);
  assert.deepEqual([after.digest, after.now_us, after.leader], [before.digest, before.now_us, before.leader]);
  assert.equal(await page.locator(".notice").count(), 0);
  // With other settings it starts over.
  await takeAwayAndPutBack("0ms");
  await holds(page, (state) => state.now_us === 0);
  assert.deepEqual(errors, []);
});

test("a new speed, other panels and other controls keep the cluster", async () => {
  const { page, errors } = await openPage(eager(`start=200ms panels=transport scenario="servers 3; seed 3; elect S1"`));
  await allThere(page);
  const before = await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    await element.run("crash leader\nuntil a leader within 2s");
    Object.assign(element, { speed: "1/5", panels: "logs transport", controls: "-play -pause" });
    return element.state;
  });
  await page.locator(".logs").waitFor();
  const { digest, speed, scenario } = await state(page);
  assert.deepEqual([digest, speed, scenario], [before.digest, "1/5", before.scenario]);
  assert.equal(await control(page, "play").isVisible(), false);
  assert.deepEqual(errors, []);
});

test("the recipe for exams shows a moment that can't be played on", async () => {
  const [snippet] = (await readFile(new URL("../../docs/teaching.md", import.meta.url), "utf8")).match(/<raft-playground.*>/);
  const { page: author, close: leave } = await open("?seed=3&start=900ms");
  const link = await author.evaluate(() => document.querySelector("raft-playground").link);
  const { digest } = await state(author);
  await leave();
  const { page, errors } = await openPage(snippet.replace("…", link));
  await allThere(page);
  await page.locator("[data-server]").first().click();
  for (const key of ["Space", "ArrowRight", "c", "t", "End", "PageDown"]) await page.keyboard.press(key);
  await pass(page, 1_000);
  assert.equal((await state(page)).digest, digest);
  assert.deepEqual(errors, []);
});

test("content after a self-closing tag is given back to the page, with a warning", async () => {
  const { page, errors } = await openPage(
    `<section><raft-playground id=one loading=eager /> <h2>The next section</h2>
     <raft-playground id=two loading=click /> <p><button data-raft="crash S1" data-raft-for=one>Crash it</button></p></section>`,
    { head: `<script>window.warned = []; console.warn = (text) => warned.push(text)</script>` },
  );
  await allThere(page, "#one");
  assert.ok(await page.getByText("The next section").isVisible());
  const found = await page.locator("section > *").evaluateAll((all) => all.map((one) => one.localName));
  assert.deepEqual(found, ["raft-playground", "h2", "raft-playground", "p"]);
  const warned = await page.evaluate(() => warned);
  assert.equal(warned.length, 2);
  assert.match(warned[0], /Write <raft-playground><\/raft-playground>\.$/);
  assert.deepEqual(errors, []);
});

test("it works inside a shadow root, and its events are heard outside, once", async () => {
  const { page, errors } = await openPage("<div id=host></div>");
  const heard = await page.evaluate(async () => {
    const root = document.getElementById("host").attachShadow({ mode: "open" });
    const heard = [];
    document.addEventListener("ready", ({ detail, target }) => heard.push([detail, target.id]));
    const element = Object.assign(document.createElement("raft-playground"), { loading: "eager", servers: 3 });
    root.append(element);
    await element.pause();
    return heard;
  });
  assert.deepEqual(heard, [[{ version: 1 }, "host"]]);
  await page.locator("[data-server='3']").click();
  await page.locator(".action-menu").waitFor();
  assert.deepEqual(errors, []);
});

test("a scenario inside the tag is opened, and so is its replacement", async () => {
  const { page, errors } = await openPage(eager("", `<script type="text/raft">${TEXT}</script>`));
  await holds(page, (state) => state.scenario?.title === "A page's own");
  await page.evaluate(() => {
    document.querySelector("raft-playground script").textContent = "title Another\nservers 2\nseed 1\n\nwait 10ms\n";
  });
  await until(page, () => {
    const { state } = document.querySelector("raft-playground");
    return state?.scenario?.title === "Another" && state.servers.length === 2;
  });
  assert.deepEqual(errors, []);
});

// ── Loading ──

const FAR = `<div style="height:4000px"></div>`;

test("a playground far down the page only loads a picture until it is near", async () => {
  const { page, context, errors } = await openPage(`${FAR}<raft-playground title="An election"></raft-playground>${FAR}`);
  const asked = [];
  context.on("request", (request) => asked.push(request.url()));
  const button = page.getByRole("button", { name: "Start" });
  await button.waitFor();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  assert.deepEqual(
    asked.filter((url) => /wasm|css|playground\.js$/.test(url) && !/raft-playground/.test(url)),
    [],
  );
  assert.equal(await page.locator("raft-playground strong").innerText(), "An election");
  const before = await page.locator("raft-playground").boundingBox();
  await page.evaluate(() => scrollTo(0, 3000));
  await ready(page);
  const { width, height } = await page.locator("raft-playground").boundingBox();
  assert.deepEqual([width, height], [before.width, before.height], "and nothing around it moves");
  assert.deepEqual(errors, []);
});

test("a playground with loading=click stays a picture until it is clicked", async () => {
  const { page, errors } = await openPage(`<raft-playground loading=click></raft-playground>`);
  await page.getByRole("button", { name: "Start" }).waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await allThere(page);
  await shows(page, (root) => root.activeElement?.matches(".app"));
  assert.deepEqual(errors, []);
});

test("a method call loads a waiting playground and gets its reply", async () => {
  const { page, errors } = await openPage(`${FAR}<raft-playground loading=click servers=3 paused></raft-playground>`);
  await page.getByRole("button").waitFor();
  const found = await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    const [, said] = await Promise.all([element.step(), element.holds("a leader")]);
    return said;
  });
  assert.equal(found, false);
  await holds(page, (state) => 0 < state.events);
  const refused = await page.evaluate(() =>
    document
      .createElement("raft-playground")
      .play()
      .catch(({ message }) => message),
  );
  assert.equal(refused, "The playground is not on a page. Add the element to the document first.");
  assert.deepEqual(errors, []);
});

// ── Missing features and failures ──

test("without WebAssembly the fallback content appears with the reason", async () => {
  const { page, errors } = await openPage(eager("", "<p>Here three servers elect a leader.</p>"), {
    head: "<script>delete globalThis.WebAssembly</script>",
  });
  await page.getByText("Here three servers elect a leader.").waitFor();
  await page.getByRole("alert").getByText("This browser does not support WebAssembly.").waitFor();
  const said = await page.evaluate(() =>
    document
      .querySelector("raft-playground")
      .play()
      .catch(({ message }) => message),
  );
  assert.equal(said, "This browser does not support WebAssembly.");
  assert.deepEqual(errors, []);
});

test("without JavaScript the fallback content appears", async () => {
  const { page } = await openPage(eager("", "<p>Here three servers elect a leader.</p>"), { javaScriptEnabled: false });
  assert.ok(await page.getByText("Here three servers elect a leader.").isVisible());
});

test("it works without storage, clipboard and workers", async () => {
  const { page, errors } = await openPage(eager("seed=2"), {
    head: `<script>
      for (const name of ["sessionStorage", "localStorage"]) {
        Object.defineProperty(window, name, { get() { throw new DOMException("refused", "SecurityError"); } });
      }
      Object.defineProperty(navigator, "clipboard", { value: undefined });
      delete window.Worker;
    </script>`,
  });
  await allThere(page);
  await page.locator("raft-playground").scrollIntoViewIfNeeded();
  await holds(page, (state) => 0 < state.events);
  assert.deepEqual(errors, []);
});

test("a program that fails to load sends an error event", async () => {
  const { page, context } = await openPage("");
  await context.route("**/*.wasm", (route) => route.abort());
  const message = await page.evaluate(
    () =>
      new Promise((resolve) => {
        document.addEventListener("error", ({ detail }) => resolve(detail.message));
        document.body.append(Object.assign(document.createElement("raft-playground"), { loading: "eager" }));
      }),
  );
  assert.match(message, /\S/);
  await page.getByText("could not be loaded").waitFor();
});
