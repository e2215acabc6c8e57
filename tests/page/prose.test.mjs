// Text with buttons, values and answers that are connected to a playground.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { allThere, axeFindings, holds, list, start, until } from "./visit.mjs";

const { openPage, stop } = await start();
after(stop);

const PLAYGROUND = `<raft-playground id=one loading=eager seed=1 servers=3 speed=1 paused></raft-playground>`;
const note = (page) => page.locator(".raft-note");
/** What a reader sees if the author of the page made a mistake. The details are in the console. */
const MISTAKE = "This does not work because of a mistake in the page.";
const CONSOLE = `<script>window.warned = []; console.warn = (text) => warned.push(text)</script>`;
const state = (page, id = "one") => page.evaluate((id) => document.getElementById(id).state, id);
const running = (page) => holds(page, (state) => state.servers.every((one) => one.running));

test("a button runs several statements, and a screen reader announces the results", async () => {
  const { page, errors } = await openPage(
    `${PLAYGROUND}<p><button data-raft="crash S1; crash S2">two crash</button>
     <button data-raft="restart S1
     restart S2">and come back</button></p>`,
  );
  await allThere(page);
  await page.getByRole("button", { name: "two crash" }).click();
  await holds(page, (state) => state.servers.filter((one) => one.running).length === 1);
  await until(page, () => document.querySelector("body > [role=status]")?.textContent.includes("S2"));
  await page.getByRole("button", { name: "and come back" }).click();
  await running(page);
  assert.equal(await note(page).count(), 0);
  assert.deepEqual(errors, []);
});

test("a link goes to a moment; with Ctrl it works like any other link", async () => {
  const { page, context, errors } = await openPage(`${PLAYGROUND}<p>See <a href="#elsewhere" data-raft-go="300ms">the moment</a>.</p>`);
  await allThere(page);
  await page.getByRole("link", { name: "the moment" }).click();
  await holds(page, (state) => 300_000 <= state.now_us);
  assert.equal(new URL(page.url()).hash, "");
  const opened = context.waitForEvent("page");
  await page.getByRole("link", { name: "the moment" }).click({ modifiers: ["ControlOrMeta"] });
  await (await opened).waitForURL(/#elsewhere$/);
  assert.deepEqual(errors, []);
});

test("a hidden answer appears when its condition is true, and values are updated", async () => {
  const { page, errors } = await openPage(
    `${PLAYGROUND}<p id=answer data-raft-show="a leader">There is a <em>leader</em>.<i>Hint</i></p>
     <p>Now <b id=word data-raft-value="leader">some<i>body</i></b> leads. <button data-raft="elect S2">elect</button></p>
     <script>window.owned = ["#answer i", "#word i"].map((path) => document.querySelector(path))</script>`,
  );
  await allThere(page);
  const answer = page.locator("#answer");
  await answer.waitFor({ state: "hidden" });
  await until(page, () => document.getElementById("word").textContent !== "no leader yet");
  assert.doesNotMatch(await page.locator("#word").innerText(), /S\d/);
  // A framework may still remove the nodes that it has rendered there.
  await page.evaluate(() => document.getElementById("answer").removeChild(owned[0]));
  await page.evaluate(() => document.getElementById("word").removeChild(owned[1]));
  assert.equal(await answer.isVisible(), false);
  await page.getByRole("button", { name: "elect", exact: true }).click();
  await answer.waitFor();
  assert.equal(await answer.innerHTML(), "There is a <em>leader</em>.", "as it was written");
  assert.equal(await answer.getAttribute("style"), null);
  await until(page, () => document.querySelector("body > [role=status]").textContent.includes("There is a leader."));
  await until(page, () => document.getElementById("word").textContent === "S2");
  // The answer stays visible, whatever happens next.
  await page.evaluate(() => document.getElementById("one").run("crash leader"));
  await until(page, () => !/S2/.test(document.getElementById("word").textContent));
  assert.ok(await answer.isVisible());
  assert.deepEqual(errors, []);
});

test("text that is added later works as well", async () => {
  const { page, errors } = await openPage(PLAYGROUND);
  await allThere(page);
  await page.evaluate(async () => {
    await document.getElementById("one").run("elect S3");
    const later = document.createElement("section");
    later.innerHTML = `<b id=word data-raft-value="leader"></b><i id=more data-raft-show="S3 leads">so it is</i><button data-raft="crash S1">go</button>`;
    document.body.append(later);
  });
  await until(page, () => document.getElementById("word").textContent === "S3" && document.getElementById("more").checkVisibility());
  await page.evaluate(() => document.getElementById("word").setAttribute("data-raft-value", "term"));
  await until(page, () => /^\d+$/.test(document.getElementById("word").textContent));
  await page.getByRole("button", { name: "go", exact: true }).click();
  await until(page, () => !document.getElementById("one").state.servers[0].running);
  assert.deepEqual(errors, []);
});

test("a button that goes to a moment and acts there works each time", async () => {
  const { page, errors } = await openPage(`${PLAYGROUND}<button data-raft-go="1s" data-raft="crash leader">Crash</button>`);
  await allThere(page);
  for (const branch of [1, 2, 3]) {
    await page.locator("body > button").click();
    await holds(page, (state, branch) => state.branch === branch && state.leader === null, branch);
    const { now_us, servers } = await state(page);
    assert.deepEqual([now_us, servers.filter(({ role }) => role === "crashed").length], [1e6, 1]);
  }
  assert.deepEqual([errors, await note(page).allInnerTexts()], [[], []]);
});

test("the author finds mistakes in the console, and the reader sees a plain sentence", async () => {
  const { page, errors } = await openPage(
    `${PLAYGROUND}<button data-raft="crash S1\ncrsh S2">a</button><button data-raft-go="soon">b</button>
     <p data-raft-show="S1 leeds">well</p><b data-raft-value="leadr">x</b>
     <button data-raft="crash S1" data-raft-for="two">which</button> <button data-raft="crash leader">no leader</button>`,
    { head: CONSOLE },
  );
  await allThere(page);
  await until(page, () => document.querySelectorAll(".raft-note").length === 4);
  // The playground is only looked up when the button is pressed, because it may be added later.
  await page.getByRole("button", { name: "which" }).click();
  await until(page, () => document.querySelectorAll(".raft-note").length === 5);
  assert.deepEqual(await note(page).allInnerTexts(), Array(5).fill(MISTAKE));
  const warned = (await page.evaluate(() => warned)).join("\n");
  for (const expected of [
    /data-raft, line 2, “crsh S2”: .*crash/,
    /data-raft-go, “soon”: \S/,
    /data-raft-show, “S1 leeds”: .*leads/,
    /data-raft-value, “leadr”: .*leader/,
    /data-raft-for="two": there is no playground/,
  ]) {
    assert.match(warned, expected);
  }
  // A refused statement is not a mistake, but the console reports it, too.
  await page.getByRole("button", { name: "no leader", exact: true }).click();
  await until(page, () => document.querySelectorAll(".raft-note").length === 6);
  assert.match(await note(page).last().innerText(), /^There is no leader/);
  assert.match(await page.evaluate(() => warned.at(-1)), /data-raft, “crash leader”: There is no leader/);
  assert.deepEqual(errors, []);
});

test("in a form it changes no field and submits nothing", async () => {
  const { page, errors } = await openPage(
    `<form><button data-raft="crash leader">crash</button><input id=name>${PLAYGROUND}<b data-raft-value="leader">x</b></form>`,
    {
      head: `<script>
        window.heard = [];
        window.onerror = () => heard.push("onerror");
        for (const type of ["change", "input", "submit"]) {
          addEventListener(type, (event) => (heard.push(type + " of " + event.target.localName), event.preventDefault()));
        }
      </script>`,
    },
  );
  await allThere(page);
  await until(page, () => document.querySelector("b").textContent !== "x");
  await page.getByRole("button", { name: "crash", exact: true }).first().click();
  await note(page).waitFor();
  await page.locator('[data-control="all-tools"]').click();
  await list(page, "speed").selectOption({ label: "1/10×" });
  await until(page, () => document.getElementById("one").state.speed === "1/10");
  assert.deepEqual(await page.evaluate(() => heard), []);
  // Enter presses the first submit button, which must not be one in the playground.
  await page.locator("#name").press("Enter");
  assert.deepEqual(await page.evaluate(() => heard), ["submit of form"]);
  assert.deepEqual(errors, []);
});

test("if one of several statements is invalid, none runs; after a correction the message disappears", async () => {
  const { page, errors } = await openPage(`${PLAYGROUND}<button data-raft="crash S1; crsh S2">go</button>`);
  await allThere(page);
  await note(page).waitFor();
  const button = page.getByRole("button", { name: "go", exact: true });
  await button.click();
  await until(page, () => document.querySelector(".raft-note"));
  assert.ok((await state(page)).servers.every((one) => one.running));
  await button.evaluate((button) => (button.dataset.raft = "crash S1; crash S2"));
  await until(page, () => !document.querySelector(".raft-note"));
  await button.click();
  await holds(page, (state) => state.servers.filter((one) => one.running).length === 1);
  assert.deepEqual(errors, []);
});

test("nothing that is written becomes markup", async () => {
  const evil = "&lt;img src=x onerror=alert(1)&gt;";
  const { page, errors } = await openPage(
    `${PLAYGROUND}<button data-raft="${evil}">a</button><b id=word data-raft-value="${evil}"></b><i id=more data-raft-show="${evil}"></i>`,
  );
  await allThere(page);
  await until(page, () => document.querySelectorAll(".raft-note").length === 3);
  await page.getByRole("button", { name: "a", exact: true }).click();
  await until(page, () => document.querySelectorAll(".raft-note").length === 3);
  assert.equal(await page.locator("img").count(), 0);
  assert.deepEqual(errors, []);
});

test("with several playgrounds, text belongs to the one in its figure, or to the one that it names", async () => {
  const two = PLAYGROUND.replace("id=one", "id=two");
  const { page, errors } = await openPage(
    `<section>${PLAYGROUND}<button data-raft="crash S1">near</button></section>
     <section>${two}<button data-raft="crash S2" data-raft-for="one">named</button></section>
     <button data-raft="crash S3">which</button>`,
    { head: CONSOLE },
  );
  await allThere(page);
  await page.getByRole("button", { name: "near" }).click();
  await page.getByRole("button", { name: "named" }).click();
  await until(page, () => document.getElementById("one").state.servers.filter((one) => one.running).length === 1);
  assert.equal((await state(page, "two")).servers.filter((one) => one.running).length, 3);
  await page.getByRole("button", { name: "which" }).click();
  await note(page).waitFor();
  assert.match(await page.evaluate(() => warned.join()), /several playgrounds here. Choose one with data-raft-for/);
  assert.deepEqual(errors, []);
});

test("only a click loads a waiting playground", async () => {
  const { page, errors } = await openPage(
    `<raft-playground loading=click servers=3 seed=1 paused></raft-playground>
     <p id=more data-raft-show="not a leader">x</p><b id=word data-raft-value="leader">no leader yet</b><button data-raft="crash S1">go</button>`,
  );
  await page.getByRole("button", { name: "Start" }).waitFor();
  await page.locator("#more").waitFor({ state: "hidden" });
  assert.equal(await page.locator("#word").innerText(), "no leader yet");
  assert.equal(await page.evaluate(() => document.querySelector("raft-playground").state), null);
  await page.getByRole("button", { name: "go", exact: true }).click();
  await holds(page, (state) => state.servers[0].running === false);
  assert.deepEqual(errors, []);
});

test("a playground out of sight runs statements at once", async () => {
  const { page, errors } = await openPage(
    `<button data-raft="elect S2; crash S2">go</button><div style="height:5000px"></div>${PLAYGROUND}`,
  );
  await allThere(page);
  await page.getByRole("button", { name: "go", exact: true }).click();
  await holds(page, (state) => state.servers[1].running === false);
  assert.equal(await page.evaluate(() => scrollY), 0);
  assert.deepEqual(errors, []);
});

test("without the script the text is readable", async () => {
  const { page } = await openPage(`<p data-raft-show="a leader">There is a leader.</p><b id=word data-raft-value="leader">a server</b>`, {
    javaScriptEnabled: false,
  });
  assert.ok(await page.getByText("There is a leader.").isVisible());
  assert.equal(await page.locator("#word").innerText(), "a server");
});

for (const colorScheme of ["light", "dark"]) {
  test(`axe finds no problems in interactive text, messages and waiting pictures, ${colorScheme}`, async () => {
    const { page, errors } = await openPage(
      `<main><h1>A page</h1>${PLAYGROUND}<raft-playground id=two loading=click title="Another"></raft-playground>
       <p data-raft-for=one data-raft-show="S1 leads">Yes.</p><p data-raft-for=one data-raft-show="no violation">Safe.</p>
       <p><button data-raft-for=one data-raft="crsh S1">go</button> <b data-raft-for=one data-raft-value=leader>x</b></p></main>`,
      { colorScheme, head: `<meta name=color-scheme content="light dark">` },
    );
    await allThere(page, "#one");
    await note(page).waitFor();
    await page.locator("main p", { hasText: "Safe." }).waitFor();
    assert.deepEqual(await axeFindings(page), []);
    assert.deepEqual(errors, []);
  });
}
