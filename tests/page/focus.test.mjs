// Keyboard focus: it follows what is opened and closed, and keys reach what the visitor sees.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, control, holds, inMenu, list, look, shows, start, state, unfoldWorld } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const paused = () => open("?seed=1&paused");

/** The element that has the focus. */
const focused = (page) =>
  look(page, (root) => {
    const on = root.activeElement;
    return on?.dataset.control ?? on?.dataset.server ?? on?.type ?? on?.className;
  });

/** The names of the servers and links, in the order in which a screen reader finds them. */
async function namesRead(page) {
  const devtools = await page.context().newCDPSession(page);
  const { nodes } = await devtools.send("Accessibility.getFullAXTree");
  const byId = new Map(nodes.map((node) => [node.nodeId, node]));
  const walk = (node) => [node.name?.value ?? "", ...(node.childIds ?? []).flatMap((id) => walk(byId.get(id)))];
  return walk(nodes[0]).filter((name) => /^(S\d, |Link S)/.test(name));
}

const isOpen = (page, menu) => look(page, (root, menu) => root.querySelector(menu).open, menu);

test("an open dialog keeps its keys, and closing it returns the focus to where it was", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await control(page, "help").click();
  await page.locator("dialog.help[open]").waitFor();
  for (const key of ["3", "c"]) await page.keyboard.press(key);
  assert.ok(
    (await state(page)).servers.every(({ running }) => running),
    "no server crashes behind the dialog",
  );
  await page.locator('.help [data-control="close"]').click();
  await page.locator(".help").waitFor({ state: "detached" });
  await page.keyboard.press("ArrowRight");
  assert.equal((await state(page)).events, 1);
  await page.keyboard.press("?");
  await page.keyboard.press("Escape");
  await page.locator(".help").waitFor({ state: "detached" });

  // Panels that are opened with a key or a menu get the focus, so that a screen reader announces them.
  await page.keyboard.press("w");
  assert.equal(await focused(page), "panel");
  assert.deepEqual(errors, []);
});

/** Whether Space plays and pauses, and the right arrow key goes to the next event. */
async function hasKeys(page) {
  const isPlaying = async () => (await state(page)).playing;
  const before = await isPlaying();
  await page.keyboard.press("Space");
  const after = await isPlaying();
  if (after) await page.keyboard.press("Space");
  const { events } = await state(page);
  await page.keyboard.press("ArrowRight");
  const now = await state(page);
  return before !== after && !now.playing && now.events === events + 1;
}

/** The state of a control, which its keys would change. */
const controlValues = (page) =>
  look(page, (root) => [...root.querySelectorAll("input, select, details")].map((one) => `${one.checked} ${one.value} ${one.open}`).join());

/** What can be clicked, by the panel or the server that shows it. The space–time diagram keeps the arrow keys. */
const CLICKED = {
  "open-world": ['[data-flaw="vote-twice"] .says', '[data-dial="loss"] [type="range"]', ".load summary", '[data-control="lossy"]'],
  "open-space-time": ['[data-control="strip-zoom-in"]'],
  "open-why": [
    ".episode-list > li > button",
    '[data-control="list-events"]',
    '[type="checkbox"]',
    '[data-chip="S2"]',
    ".sentences li >> nth=2",
  ],
  2: [".card summary", '.card [data-control="pause-server"]', '.card [data-control="close"]'],
  "": [
    ".logs tbody th",
    '[data-control="open-space-time"]',
    '[data-control="next-decision"]',
    "[data-tape]",
    '[data-server="3"]',
    '[data-control="cut"]',
  ],
};

test("after a click on any control, Space plays and the arrow keys step", async () => {
  const { page, errors } = await open("?seed=1&speed=1&load=250");
  await holds(page, ({ events }) => 120 < events);
  await page.keyboard.press("Space");
  for (const [place, controls] of Object.entries(CLICKED)) {
    for (const selector of controls) {
      for (const key of ["Escape", "End"]) await page.keyboard.press(key);
      if (place.length === 1) await page.keyboard.press(place);
      else if (place) await control(page, place).click();
      if (place === "open-world") await unfoldWorld(page);
      const one = inMenu(page.locator(place.startsWith("open") ? `.panel >> ${selector}` : selector).first());
      await one.click();
      const before = await controlValues(page);
      assert.ok(await hasKeys(page), selector);
      assert.equal(await controlValues(page), before, `${selector}: the keys change nothing else`);
    }
  }
  assert.deepEqual(errors, []);
});

test("a menu that was opened with the pointer and closed without a choice leaves the keys to the page", async () => {
  const { page, errors } = await open("?seed=1&speed=1&paused");
  await list(page, "speed").click();
  // The first closes the list, and the second the menu around it.
  for (const _ of [1, 2]) await page.keyboard.press("Escape");
  assert.ok(await hasKeys(page));
  assert.equal((await state(page)).speed, "1");
  assert.deepEqual(errors, []);
});

test("who reaches a switch, a slider or a menu with the keyboard can use it, and other keys still work", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await page.keyboard.press("W");
  await unfoldWorld(page);
  const isOn = (selector) => page.locator(selector).isChecked();
  const flaw = '[data-flaw="vote-twice"] input';
  await page.locator(flaw).focus();
  await page.keyboard.press("Space");
  assert.deepEqual([await isOn(flaw), (await state(page)).playing], [true, false]);
  const { events } = await state(page);
  await page.keyboard.press("ArrowRight");
  assert.equal((await state(page)).events, events + 1, "a switch doesn't need the arrow keys");
  const slider = page.locator("#loss-slider");
  await slider.focus();
  await page.keyboard.press("ArrowRight");
  assert.notEqual(await slider.inputValue(), "0");
  await page.keyboard.press("Space");
  assert.equal((await state(page)).playing, true, "a slider doesn't need Space");
  await page.keyboard.press("Space");
  const menu = page.locator('[data-menu="links"]');
  await menu.focus();
  await page.keyboard.press("ArrowDown");
  assert.notEqual(await menu.inputValue(), "all links");
  assert.deepEqual(errors, []);
});

test("after a click, Tab goes on from there", async () => {
  const { page, errors } = await open("?seed=1&paused");
  await control(page, "next-decision").click();
  await page.keyboard.press("Tab");
  assert.ok(await look(page, (root) => root.activeElement.matches("[data-tape]")));
  await control(page, "next-decision").click();
  await page.keyboard.press("Shift+Tab");
  assert.equal(await focused(page), "play");
  assert.deepEqual(errors, []);
});

test("a key that has to wait for an answer leads to the answers", async () => {
  const { page, errors } = await open("?scenario=basics-1-crash");
  while (!(await page.locator(".quiz").count())) {
    await page.keyboard.press("PageDown");
    await holds(page, ({ playing }) => !playing);
  }
  for (const key of ["PageDown", "Space", "Tab"]) await page.keyboard.press(key);
  assert.equal(await focused(page), "answer");
  assert.deepEqual(errors, []);
});

test("a link to the paper opens with Enter", async () => {
  const { page, context, errors } = await open("?seed=1&speed=1");
  await context.route(/raft.github.io/, (route) => route.fulfill({ contentType: "text/html", body: "The paper" }));
  await aLeader(page);
  await page.keyboard.press("Space");
  await page.keyboard.press("w");
  await page.locator(".panel a.source").first().focus();
  const opened = context.waitForEvent("page");
  await page.keyboard.press("Enter");
  await opened;
  assert.deepEqual(errors, []);
});

test("Escape leaves a text field, and what was typed stays", async () => {
  const { page, errors } = await open("?seed=1&paused");
  const leaves = async (field, text) => {
    await page.keyboard.type(text);
    await page.keyboard.press("Escape");
    assert.ok(await hasKeys(page), text);
    assert.match(await field.inputValue(), new RegExp(`${text}$`));
  };
  await page.keyboard.press(":");
  await page.keyboard.type("cra");
  await page.keyboard.press("Escape");
  assert.equal(await page.locator(".console [role=option]").count(), 0, "Escape does one thing at a time");
  await leaves(page.locator('[data-field="statement"]'), "sh S1");
  await page.keyboard.press("2");
  await page.locator(".more summary").click();
  const request = page.getByRole("textbox", { name: "Request" });
  await request.fill("");
  await leaves(request, "set y 5");
  assert.equal(await page.locator(".card").count(), 1);

  // Settings take effect when they are left, so Escape restores them.
  await page.keyboard.press("W");
  await unfoldWorld(page);
  await page.locator("#loss").click();
  await page.keyboard.type("5");
  await page.keyboard.press("Escape");
  assert.equal(await page.locator("#loss").inputValue(), "0 %");
  assert.ok(await hasKeys(page));
  assert.deepEqual(errors, []);
});

for (const [how, enter, leave] of [
  ["with the pointer", (page) => control(page, "share").click(), (page) => control(page, "close-share").click()],
  ["with a shortcut", (page) => page.keyboard.press("s"), (page) => page.keyboard.press("Escape")],
  ["with the pointer and Escape", (page) => control(page, "share").click(), (page) => page.keyboard.press("Escape")],
]) {
  test(`after a link is copied ${how}, the keys work at once`, async () => {
    const visit = await paused();
    const { page, errors } = visit;
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await enter(page);
    await shows(page, (root) => root.querySelector("dialog input")?.value);
    await control(page, "copy-link").click();
    await page.locator(".told", { hasText: "clipboard" }).waitFor();
    await leave(page);
    await page.locator("dialog").waitFor({ state: "detached" });
    assert.ok(await hasKeys(page));
    assert.deepEqual(errors, []);
  });
}

test("a dialog that was opened with Tab and Enter returns the focus to the menu that has its button", async () => {
  const { page, errors } = await open("?seed=1&paused");
  for (const name of ["share", "help"]) {
    await control(page, name).press("Enter");
    await page.locator("dialog[open]").waitFor();
    await page.keyboard.press("Escape");
    await page.locator("dialog").waitFor({ state: "detached" });
    assert.ok(await look(page, (root) => root.activeElement.matches(".more-menu summary")), name);
  }
  assert.deepEqual(errors, []);
});

test("a shortcut moves the focus, and Escape returns it", async () => {
  const { page, errors } = await open("?seed=1&paused");
  // A server that was selected by its number doesn't take the next key for itself.
  for (const key of ["2", "Escape"]) await page.keyboard.press(key);
  assert.ok(await hasKeys(page));
  assert.equal(await page.locator(".card").count(), 0);
  await control(page, "next-decision").focus();
  for (const key of [":", "Escape"]) await page.keyboard.press(key);
  assert.equal(await focused(page), "next-decision");
  // A server that was reached with Tab keeps the focus.
  await page.locator('[data-server="3"]').focus();
  for (const key of ["Enter", "Escape"]) await page.keyboard.press(key);
  assert.equal(await focused(page), "3");
  assert.deepEqual(errors, []);
});

test("a menu closes after a choice, on Escape and on a click elsewhere, and then Space plays", async () => {
  const { page, errors } = await open("?seed=1&paused");
  const playing = async () => (await state(page)).playing;
  await page.locator(".more-menu summary").click();
  await control(page, "again").click();
  assert.equal(await isOpen(page, ".more-menu .menu"), false, "after a choice");
  await page.locator(".verdict summary").click();
  await page.locator(".verdict li").first().click();
  assert.equal(await isOpen(page, ".verdict"), true, "a click inside the list does not close it");
  await page.keyboard.press("Escape");
  assert.equal(await isOpen(page, ".verdict"), false, "on Escape");
  await page.keyboard.press("Space");
  assert.deepEqual([await isOpen(page, ".verdict"), await playing()], [false, true]);
  await page.locator(".verdict summary").click();
  await page.locator(".headline").click();
  assert.equal(await isOpen(page, ".verdict"), false, "on a click elsewhere");

  // With the keyboard alone the focus stays with the menu.
  await page.locator(".more-menu summary").focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Escape");
  assert.equal(await look(page, (root) => root.activeElement.localName), "summary");
  assert.deepEqual(errors, []);
});

test("after choosing a speed with the pointer, Space plays and the arrow keys step", async () => {
  const { page, errors } = await open("?seed=1&speed=1&paused");
  const speed = list(page, "speed");
  await speed.click();
  await speed.selectOption({ index: 2 });
  const chosen = (await state(page)).speed;
  await page.keyboard.press("ArrowRight");
  const { speed: now, events } = await state(page);
  assert.deepEqual([now, events], [chosen, 1]);
  assert.deepEqual(errors, []);
});

test("a screen reader finds headings, a summary, and the servers before the links", async () => {
  const { page, errors } = await open("?seed=1&paused");
  const headings = await page.locator("h1, h2").allInnerTexts();
  for (const name of ["Cluster", "Logs", "What happened, and why", "Playback"]) assert.ok(headings.includes(name), name);
  await page.getByText("5 servers. There is no leader. The latest term is 0. No entry is committed.").waitFor();
  const names = await namesRead(page);
  assert.equal(
    names.findIndex((name) => name.startsWith("Link")),
    5,
    names.join("; "),
  );
  assert.deepEqual(errors, []);
});

test("with increased contrast, links and empty log cells stand out, and no text is pale", async () => {
  const { page, errors } = await open("?seed=1&paused", { contrast: "more" });
  await page.keyboard.press("q");
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme, contrast: "more" });
    const found = await look(page, (root) => {
      const light = (colour) => {
        const parts = colour
          .match(/[\d.]+/g)
          .slice(0, 3)
          .map((part) => part / 255);
        const [r, g, b] = parts.map((part) => (part <= 0.04045 ? part / 12.92 : ((part + 0.055) / 1.055) ** 2.4));
        return 0.2126 * r + 0.7152 * g + 0.0722 * b;
      };
      const style = (selector) => getComputedStyle(root.querySelector(selector));
      const paper = light(style(".app").backgroundColor);
      const contrast = (colour) => (Math.max(light(colour), paper) + 0.05) / (Math.min(light(colour), paper) + 0.05);
      return [style(".link .line").stroke, style("td.none").borderTopColor, style(".detail").color].map(contrast);
    });
    const [link, cell, words] = found;
    assert.ok(3 <= link && 3 <= cell && 7 <= words, `${colorScheme}: ${found.map((ratio) => ratio.toFixed(1))}`);
  }
  assert.deepEqual(errors, []);
});
