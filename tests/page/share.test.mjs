// Sharing, saving and restoring a moment.
import assert from "node:assert/strict";
import { after } from "node:test";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { reSigned } from "./sessions.mjs";
import { test } from "./test.mjs";
import { aLeader, chooseFile, control, holds, inShare, look, newPage, notice, pass, ready, saved, shows, start, state } from "./visit.mjs";

const { browser, site, open, stop } = await start();
after(stop);

/** What is visible of a session. */
const sight = async (page) => {
  const { seed, now_us, events, digest, branch, branches, end_us } = await state(page);
  return { seed, now_us, events, digest, branch, branches, end_us };
};

/** Waits until a page shows a moment. */
const comesTo = (page, digest) => holds(page, (state, digest) => state.digest === digest, digest);

/** Plays a session with a crash and a second branch, and steps back from its end. */
async function play(page) {
  await aLeader(page);
  const { leader } = await state(page);
  await page.keyboard.press(String(leader));
  await page.keyboard.press("c");
  await pass(page, 600);
  await page.keyboard.press("Space");
  await page.keyboard.press("u");
  await page.keyboard.press("Control+z");
  await page.keyboard.press("p");
  await holds(page, (state) => state.branches.length === 2);
  for (let steps = 0; steps < 5; steps += 1) await page.keyboard.press("ArrowRight");
  await page.keyboard.press("ArrowLeft");
  return sight(page);
}

/** Opens the dialog, and returns its link. */
async function link(page) {
  await page.keyboard.press("s");
  const field = page.locator("dialog input[readonly]");
  await shows(page, (root) => root.querySelector("dialog input")?.value);
  return field.inputValue();
}

/** The file that a button saves. */
const saves = (page, name) => saved(page, async () => (await inShare(page, name)).click());

test("a link opens the same moment in another browser, with its history", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  const sent = await play(page);
  const address = await link(page);
  assert.match(address, /\/#r1z\.[\w-]+$/);
  assert.equal(page.url().includes("#"), false, "the address bar does not change by itself");
  const other = await open(`index.html${new URL(address).hash}`, { colorScheme: "dark" });
  await comesTo(other.page, sent.digest);
  assert.deepEqual(await sight(other.page), sent);
  assert.equal((await state(other.page)).playing, false);
  await notice(other.page, "You opened a shared moment").waitFor();
  await other.page.keyboard.press("Home");
  await holds(other.page, (state) => state.events === 0);
  await other.page.keyboard.press("End");
  await holds(other.page, (state) => state.is_at_end);
  assert.deepEqual([...errors, ...other.errors], []);
});

test("closing the dialog returns the focus, and playback was paused", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  await aLeader(page);
  for (const leave of [() => page.keyboard.press("Escape"), () => control(page, "close-share").click()]) {
    await link(page);
    const { events } = await state(page);
    await page.keyboard.press("Space");
    await page.keyboard.press("c");
    await pass(page, 300);
    assert.equal((await state(page)).events, events, "time is paused, and no key reaches the page behind the dialog");
    await leave();
    await page.locator("dialog").waitFor({ state: "detached" });
    await holds(page, (state, events) => events < state.events, events);
    await page.keyboard.press("Space");
    assert.equal((await state(page)).playing, false, "the keys work at once");
    await page.keyboard.press("Space");
  }
  assert.deepEqual(errors, []);
});

test("the link can be copied, and put into the address bar", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const sent = await play(page);
  const address = await link(page);
  await control(page, "copy-link").click();
  await page.locator(".told", { hasText: "clipboard" }).waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), address);
  await (await inShare(page, "put-address")).click();
  await page.locator(".told", { hasText: "address bar" }).waitFor();
  assert.equal(page.url(), address);
  await page.keyboard.press("Escape");
  await page.keyboard.press("Home");
  const again = await page.context().newPage();
  await again.goto(page.url());
  await comesTo(again, sent.digest);
  assert.deepEqual(await sight(again), sent);
  assert.deepEqual(errors, []);
});

test("another address in the same tab opens another moment", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  const sent = await play(page);
  const { hash } = new URL(await link(page));
  await page.keyboard.press("Escape");
  await page.keyboard.press("Home");
  await page.evaluate((hash) => (location.hash = hash), hash);
  await comesTo(page, sent.digest);
  await page.evaluate(() => (location.hash = "#main"));
  await pass(page, 100);
  assert.equal((await state(page)).digest, sent.digest, "other fragments are ignored");
  assert.deepEqual(errors, []);
});

test("a damaged link, or one from another version, is reported and changes nothing", async () => {
  const { page, close } = await open("?seed=7&speed=1&load=250");
  await play(page);
  const { hash } = new URL(await link(page));
  await close();
  const wrong = [
    [hash.slice(0, -20), "it is damaged"],
    [`${hash.slice(0, 40)}${hash[40] === "A" ? "B" : "A"}${hash.slice(41)}`, "it is damaged"],
    [hash.replace("#r1z.", "#r1t."), "it is damaged"],
    [hash.replace("#r1", "#r2"), "its format is 2, but this page reads format 1"],
    [text(reSigned(unpacked(hash), (body) => body.replace(/^crash .*$/m, "implode S1"))), "unknown here"],
    [text(`raft-session 1\n${"x".repeat(1 << 20)}`), "it is too long"],
    [bomb(), "it is too long"],
  ];
  const other = await open("index.html#r1z.abc");
  await notice(other.page, "it is damaged").waitFor();
  await holds(other.page, (state) => state.events, "free play has begun");
  await other.page.keyboard.press("Space");
  const before = await sight(other.page);
  for (const [fragment, words] of wrong) {
    await other.page.keyboard.press("Escape");
    await other.page.locator(".notice").waitFor({ state: "detached" });
    await other.page.evaluate((hash) => (location.hash = hash), fragment);
    await notice(other.page, words).waitFor();
    assert.deepEqual(await sight(other.page), before, "what was shown stays");
  }
  assert.deepEqual(other.errors, []);
});

test("links and files from older versions open with one notice", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  const sent = await play(page);
  const told = unpacked(new URL(await link(page)).hash);
  await page.keyboard.press("Escape");
  const changed = reSigned(told, (body) => body.replace(/digest .{4}/, "digest 0000"));
  const differs = (since) => `Raft Playground has changed since ${since}, so this run may differ`;
  const opens = async (since) => {
    await holds(page, (state, words) => state.notices.includes(words), differs(since));
    assert.deepEqual(await sight(page), sent);
  };
  await page.evaluate((hash) => (location.hash = hash), text(changed));
  await opens("this link was made");
  await drag(page, "drop", changed);
  await opens("this file was saved");
  // With another seed, the same actions hit a different cluster: the crashed leader may now be a follower.
  const other = reSigned(told, (body) => body.replace("seed     7", "seed     8"));
  await page.evaluate((hash) => (location.hash = hash), text(other));
  await holds(page, (state) => state.seed === 8);
  const { now_us, notices } = await state(page);
  assert.equal(now_us, sent.now_us);
  assert.ok(notices.at(-1).startsWith(differs("this link was made")), notices.at(-1));
  assert.deepEqual(errors, []);
});

test("if a link is too long, a file works instead, and can be chosen or dropped", async () => {
  const { page, errors, close } = await open("?seed=7&speed=1&load=250");
  // Random text cannot be compressed.
  const dice = rolled(5);
  const words = Array.from({ length: 12_000 }, () => String.fromCharCode(97 + dice() * 26)).join("");
  await drag(page, "drop", `title Long\nsay ${words}\nuntil a leader\nwait 200ms\n`);
  // A scenario starts when the visitor presses play.
  await page.locator(".lesson").waitFor();
  await page.keyboard.press("Space");
  await aLeader(page);
  await page.keyboard.press("1");
  await page.keyboard.press("c");
  await page.keyboard.press("s");
  await page.locator("dialog .error", { hasText: "save a file instead" }).waitFor();
  assert.equal(await control(page, "copy-link").getAttribute("aria-disabled"), "true");
  const sent = await sight(page);
  const { name, bytes } = await saves(page, "save-session");
  assert.match(name, /\.raft-session$/);
  const told = bytes.toString("utf8");
  assert.match(told, /^raft-session 1\nsum [0-9a-f]{8}\n/);

  const chosen = await open("?seed=1&paused");
  await chosen.page.keyboard.press("s");
  const file = { name, mimeType: "text/plain", buffer: bytes };
  await chooseFile(chosen.page, file, async () => (await inShare(chosen.page, "pick-file")).click());
  await comesTo(chosen.page, sent.digest);
  assert.deepEqual(await sight(chosen.page), sent);

  const dropped = await open("?seed=1&paused");
  await drag(dropped.page, "dragover", told);
  await dropped.page.locator(".drop").waitFor();
  await drag(dropped.page, "dragleave", told);
  await dropped.page.locator(".drop").waitFor({ state: "detached" });
  await drag(dropped.page, "dragover", told);
  await drag(dropped.page, "drop", told);
  await comesTo(dropped.page, sent.digest);
  await dropped.page.locator(".drop").waitFor({ state: "detached" });
  await drag(dropped.page, "drop", "title Dropped\nservers 3\nwait 1s\ncrash S1\n");
  await holds(dropped.page, (state) => state.servers.length === 3);
  await drag(dropped.page, "drop", "a letter to grandmother");
  await notice(dropped.page, "Can't open some.raft-session: the playground doesn't recognize its format.").waitFor();
  assert.deepEqual([...errors, ...chosen.errors, ...dropped.errors], []);
  for (const visit of [{ close }, chosen, dropped]) await visit.close();
});

test("a reload restores the session, and a new visit does not", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  const before = await play(page);
  await page.reload();
  await ready(page);
  await comesTo(page, before.digest);
  assert.deepEqual(await sight(page), before);
  assert.equal((await state(page)).playing, false, "it is still paused");
  await page.keyboard.press("Space");
  await page.reload();
  await holds(page, (state) => state.playing);
  assert.equal((await state(page)).branches.length, 2, "both branches are still there");
  await page.goto(`${site.url}?seed=7&speed=1&load=250`);
  await ready(page);
  assert.equal((await state(page)).branches.length, 1);
  assert.deepEqual(errors, []);
});

test("missing storage causes no problems", async () => {
  const { page, errors, close } = await newPage(browser);
  await page.addInitScript(() => {
    Object.defineProperty(window, "sessionStorage", {
      get: () => {
        throw new DOMException("no", "SecurityError");
      },
    });
  });
  await page.goto(`${site.url}?seed=7&paused`);
  await ready(page);
  await page.reload();
  await holds(page, (state) => state.seed === 7);
  await close();

  const other = await open("?seed=7&paused");
  await other.page.evaluate(() => {
    const keep = sessionStorage.setItem.bind(sessionStorage);
    Storage.prototype.setItem = (name, text) => keep(name, text.replace("digest", "<b>digest"));
  });
  await other.page.reload();
  await notice(other.page, "from before the reload: it is damaged").waitFor();
  assert.deepEqual([...errors, ...other.errors], []);
});

// src/features/tests/open_sessions.rs has many more.
test("damaged links and files are rejected with a message, and none becomes markup", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  await play(page);
  const { hash } = new URL(await link(page));
  const told = unpacked(hash);
  await page.keyboard.press("Escape");
  const before = await sight(page);
  const dice = rolled(11);
  const markup = `<img src=x onerror="window.hacked=1"><script>window.hacked=1</script>`;
  const strange = Array.from({ length: 16 }, (_, number) => {
    // Not 0: that would leave the text as it is in one of the cases.
    const at = 1 + Math.floor(dice() * (told.length - 1));
    const damaged = [
      () => told.slice(0, at),
      () => told.slice(0, at) + markup + told.slice(at),
      () => told.slice(0, at) + String.fromCharCode(32 + dice() * 1_000) + told.slice(at + 2),
      () => told.slice(at) + told.slice(0, at),
      () => Array.from({ length: at }, () => String.fromCharCode(dice() * 65_536)).join(""),
      () => reSigned(told, (body) => body.replace("[scenario]", `[${markup}]`)),
      () => reSigned(told, (body) => body.replace(/^tab .*/m, `tab ${markup}`).replace(/digest ./, "digest x")),
      () => reSigned(told, (body) => body.replace(/^\[branch 2 of 1\].*/m, `[branch 2 of 9] ${markup}`)),
    ][number % 8]();
    const fragment = [text(damaged), packed(damaged), hash.slice(0, 10 + at) + markup][number % 3];
    return number % 2 ? { fragment } : { file: damaged };
  });
  const answers = new Set();
  for (const { fragment, file } of strange) {
    await look(page, (root) => {
      for (const button of root.querySelectorAll('.notice [data-control="dismiss"]')) button.click();
    });
    if (file === undefined) await page.evaluate((fragment) => (location.hash = fragment), fragment);
    else await drag(page, "drop", file);
    await shows(page, (root) => root.querySelector(".notice p"));
    const words = await look(page, (root) => root.querySelector(".notice p").textContent);
    assert.match(words, /^Can't open (this link|some.raft-session): /);
    assert.ok(words.length < 600, words);
    answers.add(words.replace(/“.*”|\d+/g, "…"));
  }
  assert.ok(answers.size >= 5, [...answers].join("\n"));
  assert.deepEqual(await sight(page), before);
  const made = await look(page, (root) => {
    return [window.hacked, root.querySelectorAll("img, script").length];
  });
  assert.deepEqual(made, [undefined, 0]);
  await page.keyboard.press("ArrowRight");
  assert.equal((await state(page)).events, before.events + 1, "the page still works");
  assert.deepEqual(errors, []);
});

test("names that look like markup stay text", async () => {
  const { page, errors } = await open("?seed=7&speed=1&load=250");
  const sent = await play(page);
  const told = unpacked(new URL(await link(page)).hash);
  await page.keyboard.press("Escape");
  const named = reSigned(told, (body) => body.replace(/^\[branch 2 of 1\].*/m, "[branch 2 of 1] <img src=x> ]&amp;"));
  await drag(page, "drop", named);
  await holds(page, (state) => state.branches[1]?.name.startsWith("<img"));
  const again = await sight(page);
  assert.equal(again.digest, sent.digest);
  assert.equal(again.branches[1].name, "<img src=x> ]&amp;");
  assert.deepEqual(errors, []);
});

// ── Links and files from other sources ──

const unpacked = (hash) => inflateRawSync(Buffer.from(hash.split(".")[1], "base64url")).toString("utf8");
const packed = (text) => `#r1z.${deflateRawSync(Buffer.from(text)).toString("base64url")}`;
const text = (text) => `#r1t.${Buffer.from(text).toString("base64url")}`;
/** A few bytes that unpack to a hundred megabytes. */
const bomb = () => packed(`raft-session 1\n${"x".repeat(100 << 20)}`);

/** Sends the event of a file that is dragged over the page or dropped on it. */
const drag = (page, event, text) =>
  look(
    page,
    (root, [event, text]) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "some.raft-session"));
      const app = root.querySelector(".app");
      app.dispatchEvent(new DragEvent(event, { dataTransfer, bubbles: true, cancelable: true, composed: true }));
    },
    [event, text],
  );

/** Repeatable random numbers from 0 to 1. */
function rolled(seed) {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}
