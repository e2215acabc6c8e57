// The World panel: timing, network, disks, clocks, load and presets.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, holds, item, look, shows, start, state, unfoldWorld } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** A paused page with a leader and the open panel. */
async function world(query = "?seed=3&speed=1&load=0", options = {}) {
  const visit = await open(query, options);
  const { page } = visit;
  await aLeader(page);
  await page.keyboard.press("Space");
  await page.keyboard.press("W");
  await unfoldWorld(page);
  const control = (name) => page.locator(`.world [data-control="${name}"]`);
  const field = (id) => page.locator(`.world #${id}`);
  const slider = (id) => page.locator(`.world #${id}-slider`);
  const fieldIs = (id, text) => shows(page, (root, [id, text]) => root.getElementById(id)?.value === text, [id, text]);
  const events = async () => (await state(page)).events;
  return { ...visit, control, field, slider, fieldIs, events };
}

const setTo = async (field, text) => {
  await field.fill(text);
  await field.press("Enter");
};

test("a value is typed exactly, changed with the slider's keys, and undone; an invalid one is reported in place", async () => {
  const { page, errors, field, slider, fieldIs, events } = await world();
  const before = await events();
  await setTo(field("loss"), "12.5");
  await fieldIs("loss", "12.5 %");
  assert.equal(await events(), before + 1, "one action");
  await page.locator(".everywhere", { hasText: "12.5 % lost" }).waitFor();

  await setTo(field("loss"), "a lot");
  const error = page.locator("#loss-error");
  await error.waitFor();
  assert.match(await error.innerText(), /“a lot” is not valid: enter a percentage/);
  assert.equal(await field("loss").getAttribute("aria-invalid"), "true");
  assert.equal(await field("loss").getAttribute("aria-describedby"), "loss-error");
  assert.equal(await field("loss").inputValue(), "a lot", "the invalid text stays, so that it can be corrected");
  assert.equal(await events(), before + 1, "and changes nothing");
  await field("loss").press("Escape");
  await fieldIs("loss", "12.5 %");
  await error.waitFor({ state: "detached" });

  await setTo(field("heartbeat"), "200 ms");
  await page.locator("#heartbeat-error", { hasText: "shortest election timeout must be longer than the heartbeat" }).waitFor();
  assert.equal(await events(), before + 1);

  await slider("loss").focus();
  await page.keyboard.press("ArrowRight");
  await fieldIs("loss", "15 %");
  assert.equal(await slider("loss").getAttribute("aria-valuetext"), "15 %");
  // Holding a key down is one action, however far the slider moves.
  for (let times = 0; times < 3; times += 1) await page.keyboard.down("ArrowRight");
  assert.equal(await slider("loss").getAttribute("aria-valuetext"), "30 %", "shown before it takes effect");
  assert.equal(await events(), before + 2);
  await page.keyboard.up("ArrowRight");
  await fieldIs("loss", "30 %");
  assert.equal(await events(), before + 3);

  for (const [text, count] of [
    ["15 %", 2],
    ["12.5 %", 1],
    ["0 %", 0],
  ]) {
    await item(page, "Undo").click();
    await fieldIs("loss", text);
    assert.equal(await events(), before + count);
  }
  assert.deepEqual(errors, []);
});

test("a slider or a handle has no effect before it is released", async () => {
  const { page, errors, slider, fieldIs, events, field } = await world();
  const before = await events();
  const track = await slider("latency").boundingBox();
  await slider("latency").scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await slider("latency").boundingBox()) ?? track;
  await page.mouse.move(x + width / 3, y + height / 2);
  await page.mouse.down();
  for (const part of [0.4, 0.6, 0.8]) await page.mouse.move(x + width * part, y + height / 2);
  assert.equal(await events(), before);
  assert.notEqual(await field("latency").inputValue(), "10–20 ms", "the new value is shown");
  await page.mouse.up();
  await holds(page, (state, before) => before < state.events, before);
  assert.equal(await events(), before + 1);
  await item(page, "Undo").click();
  await fieldIs("latency", "10–20 ms");

  const handle = page.locator('[data-handle="timeout-max"]');
  await handle.scrollIntoViewIfNeeded();
  const grip = await handle.boundingBox();
  const axis = await page.locator(".axis > svg").boundingBox();
  await page.mouse.move(grip.x + grip.width / 2, grip.y + grip.height / 2);
  await page.mouse.down();
  await page.mouse.move(axis.x + axis.width * 0.55, grip.y + 5);
  // One second is at three fifths of the axis.
  await page.mouse.move(axis.x + axis.width * 0.6, grip.y + 5);
  assert.match(await handle.getAttribute("aria-valuetext"), /^1 s/);
  assert.equal(await events(), before);
  await page.mouse.up();
  await fieldIs("election-timeout", "150–1000 ms");
  assert.equal(await events(), before + 1);
  assert.deepEqual(errors, []);
});

test("the verdict of §5.6 follows the settings", async () => {
  const { page, errors, field, fieldIs } = await world();
  const verdict = (is) => page.locator(`.world [data-timing="${is}"]`).waitFor();
  const leaderOnlyStays = () => page.locator(".timing .pill", { hasText: "no second leader" }).waitFor();
  await verdict("tight");
  await setTo(field("each-way"), "3–6 ms");
  await verdict("steady");
  await page.locator(".axis .gap text", { hasText: "10 ×" }).waitFor();
  await setTo(field("each-way"), "150–200 ms");
  await leaderOnlyStays();
  await page.locator('[data-handle="timeout-max"]').focus();
  for (let times = 0; times < 3; times += 1) await page.keyboard.press("PageUp");
  await page.locator('[data-handle="timeout-min"]').focus();
  for (let times = 0; times < 8; times += 1) await page.keyboard.press("ArrowRight");
  await fieldIs("election-timeout", "400–2000 ms");
  await verdict("tight");
  await setTo(field("election-timeout"), "150–300");
  await fieldIs("election-timeout", "150–300 ms");
  await leaderOnlyStays();
  assert.deepEqual(errors, []);
});

test("the table of links matches the stage, and selects the links to change", async () => {
  const { page, errors, control, field, fieldIs } = await world();
  const cell = (row, column) => page.locator(`.world [data-cell="${row}-${column}"]`);
  await cell(1, 3).click();
  assert.equal(await cell(1, 3).getAttribute("aria-pressed"), "true");
  await setTo(field("loss"), "40");
  await shows(page, (root) => root.querySelector('[data-cell="1-3"]').innerText === "40%");
  assert.equal(await cell(3, 1).innerText(), "·", "the other direction has not changed");
  assert.match(await page.locator('[data-link="1-3"]').getAttribute("aria-label"), /S1 to S3: 40 % lost/);
  await control("cut-links").click();
  await shows(page, (root) => root.querySelector('[data-cell="1-3"]').innerText === "✕");
  assert.match(await page.locator('[data-link="1-3"]').getAttribute("aria-label"), /cut from S1 to S3/);
  assert.match(await cell(1, 3).getAttribute("aria-label"), /S1 to S3: cut, 40 % lost/);
  assert.equal(await control("cut-links").getAttribute("aria-disabled"), "true", "it is cut already");

  await cell(0, 3).click();
  await shows(page, (root) => root.querySelector('label[for="loss-slider"]').innerText.includes("varies"));
  assert.equal(await field("loss").inputValue(), "0–40 %");
  await setTo(field("loss"), "0");
  await control("heal-links").click();
  await shows(page, (root) => root.querySelector('[data-cell="1-3"]').innerText === "·");

  // On the stage, and in the table.
  await page.keyboard.press("Escape");
  await page.locator('[data-link="2-4"]').dispatchEvent("click");
  await shows(page, (root) => root.querySelector('[data-cell="4-2"]').innerText === "✕");
  assert.equal(await cell(2, 4).innerText(), "✕");
  await page.locator('[data-menu="links"]').selectOption("from S2");
  assert.equal(await cell(2, 0).getAttribute("aria-pressed"), "true");
  await fieldIs("loss", "0 %");
  assert.deepEqual(errors, []);
});

test("the chaos preset is one action, and calm resets everything", async () => {
  const { page, errors, control, events } = await world("?seed=3&speed=5&load=250");
  const pressed = (name) => page.locator(`.world [data-control="${name}"][aria-pressed="true"]`).waitFor();
  await pressed("calm");
  const values = () => page.locator(".world .dial input:not([type=range])").evaluateAll((fields) => fields.map((field) => field.value));
  const before = await values();
  const start = await events();
  await control("chaos").click();
  await pressed("chaos");
  assert.ok(start + 4 < (await events()), "it changes several settings");
  assert.notDeepEqual(await values(), before);
  await item(page, "Undo").click();
  await pressed("calm");
  assert.deepEqual([await values(), await events()], [before, start], "undone as one");
  await control("chaos").click();
  await page.locator(".bottom [data-control='play']").click();
  await holds(page, (state, now) => now + 10_000_000 < state.now_us, (await state(page)).now_us);
  await page.locator(".bottom [data-control='pause']").click();
  assert.equal(await page.locator('[data-verdict="partial"]').count(), 1, "nothing is broken, but clients have retried");
  await control("calm").click();
  await pressed("calm");
  assert.deepEqual(await values(), before);
  assert.deepEqual(errors, []);
});

test("clocks, disks and the load can be set", async () => {
  const { page, errors, control, field, slider, fieldIs } = await world();
  await setTo(field("clock-2"), "95");
  await fieldIs("clock-2", "95 %");
  await page.locator('[data-menu="disk-of"]').selectOption("S2");
  await setTo(field("disk"), "20–40 ms");
  await page.locator('[data-menu="disk-of"]').selectOption("S1");
  await fieldIs("disk", "1–3 ms");
  await page.locator('[data-menu="disk-of"]').selectOption("all");
  await shows(page, (root) => root.querySelector('label[for="disk-slider"]').innerText.includes("varies"));
  await fieldIs("disk", "1–40 ms");
  await control("load-on").click();
  await fieldIs("load", "250 ms");
  await slider("load").focus();
  await page.keyboard.press("Home");
  await fieldIs("load", "off");
  await page.getByText("More: clients, snapshots, messages").click();
  await setTo(field("max-batch"), "1");
  await fieldIs("max-batch", "1");
  await setTo(field("compact-after"), "0");
  await page.locator("#compact-after-error", { hasText: "1 or more, or never" }).waitFor();
  assert.deepEqual(errors, []);
});

test("the panel works with the keyboard alone", async () => {
  const { page, errors, field, fieldIs } = await world();
  const on = () =>
    look(page, (root) => {
      const on = root.activeElement;
      return on?.id || on?.dataset.handle || on?.dataset.cell || on?.dataset.control || on?.dataset.menu || on?.tagName || "";
    });
  const tabTo = async (place) => {
    const passed = [];
    for (let steps = 0; steps < 140; steps += 1) {
      await page.keyboard.press("Tab");
      passed.push(await on());
      if (passed.at(-1) === place) return;
    }
    assert.fail(`Tab does not reach ${place}, only ${passed.join(" ")}`);
  };
  await tabTo("jittery");
  await page.keyboard.press("Enter");
  await page.locator('[data-control="jittery"][aria-pressed="true"]').waitFor();
  assert.equal(await on(), "jittery", "the focus stays where it is");
  await tabTo("timeout-min");
  await page.keyboard.press("ArrowRight");
  await fieldIs("election-timeout", "160–300 ms");
  assert.equal(await on(), "timeout-min");
  await tabTo("heartbeat");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("40");
  await page.keyboard.press("Enter");
  await fieldIs("heartbeat", "40 ms");
  await tabTo("loss-slider");
  await page.keyboard.press("ArrowRight");
  await fieldIs("loss", "0.1 %");
  await tabTo("0-1");
  await page.keyboard.press("ArrowDown");
  assert.equal(await on(), "2-1", "there is no link from S1 to itself");
  await page.keyboard.press("Enter");
  await page.locator('[data-cell="2-1"][aria-pressed="true"]').waitFor();
  await tabTo("cut-links");
  await page.keyboard.press("Enter");
  await shows(page, (root) => root.querySelector('[data-cell="2-1"]').innerText === "✕");
  await tabTo("clock-1-slider");
  await page.keyboard.press("ArrowLeft");
  await fieldIs("clock-1", "99 %");
  await field("heartbeat").press("ControlOrMeta+z");
  await page.keyboard.press("Escape");
  assert.deepEqual(errors, []);
});

test("on a phone the panel scrolls as a whole, and all targets are large enough", async () => {
  const { page, errors } = await world("?seed=3&speed=1&load=0", { viewport: { width: 390, height: 844 }, hasTouch: true });
  const small = await page
    .locator(".world :is(button, select, summary, input, [role=slider])")
    .evaluateAll((targets) =>
      targets
        .map((target) => [target.outerHTML.slice(0, 80), target.getBoundingClientRect()])
        .filter(([, { width, height }]) => width && (width < 24 || height < 24)),
    );
  assert.deepEqual(small, []);
  assert.ok(
    await look(page, (root) => {
      const panel = root.querySelector(".world");
      return panel.scrollWidth <= panel.clientWidth;
    }),
    "nothing scrolls sideways",
  );
  assert.deepEqual(errors, []);
});
