// Plan a cluster: the form, the answer, and what leads on from it.
import assert from "node:assert/strict";
import { after } from "node:test";
import { installLayoutCheck } from "./layout.mjs";
import { sampleOf } from "../sweep.mjs";
import { test } from "./test.mjs";
import { appears, axeFindings, control, holds, ONLY_COLOURS, saved, shows, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const says = (page, text) => appears(page, page.getByText(text).first());
const isSharp = (page) =>
  shows(page, (root) => root.querySelector(".compared table") && root.querySelector(".plan progress").value === 100);

test("with the keyboard alone, a visitor plans a cluster, compares it, watches the crash, and comes back", async () => {
  const { page, errors } = await open("", { firstVisit: true });
  const press = (name) => page.getByRole("button", { name }).or(page.getByRole("link", { name })).press("Enter");
  for (const name of ["I run a cluster", "Plan a cluster"]) await press(name);
  await says(page, "After a crash, there is no leader for");
  await page.getByLabel("ping output").fill("rtt min/avg/max/mdev = 149.1/150.0/152.0/0.4 ms");
  await says(page, "With etcd's tuning guide, the outage after a crash grows");
  await press("5 members");
  await says(page, "What if: 5 members");
  await press("Use this plan");
  await says(page, "Any 2 of the 5 members may fail");
  await says(page, "5, in site 1, site 2");
  await press("Watch the crash");
  await says(page, "leads, and crashes in the next step");
  await holds(page, ({ servers }) => servers.length === 5);
  assert.equal(await page.locator(".fault, .link.faulty").count(), 0, "distance is no fault");
  assert.equal(await page.locator(".server .notes").count(), 5, "each server has its region");
  assert.deepEqual(await page.locator(".distance").allTextContents(), Array(10).fill("150 ms"));
  await page.reload();
  await shows(page, (root) => root.querySelectorAll(".server .notes").length === 5 && !root.querySelector(".fault"));
  await press("Your plan");
  await says(page, "Any 2 of the 5 members may fail");
  assert.deepEqual(errors, []);
});

test("regions of AWS keep their names when another one is chosen", async () => {
  const { page } = await open("?plan=members:ap-northeast-1,ap-northeast-3,eastus");
  await says(page, "both nearest to Japan East");
  await page.getByRole("combobox", { name: "Region of a member" }).last().selectOption({ label: "ap-southeast-1" });
  await page.getByRole("button", { name: "Add a member" }).click();
  await page.getByRole("combobox", { name: "Region of a member" }).nth(3).waitFor();
  await says(page, "both nearest to Japan East");
});

test("a link has a plan, a reload keeps a change, and the picture has the figures", async () => {
  const { page, close } = await open("?plan=product:Consul;members:eastus,eastus,uksouth");
  await says(page, "Consul 1.20 or later, with Pre-Vote");
  await says(page, "But without East US, there is no majority.");
  const { bytes } = await saved(page, () => control(page, "plan-save").click());
  assert.match(bytes.toString(), /^<svg[^]*raft_multiplier = 5/);
  await close();

  const again = await open("", { firstVisit: true });
  for (const name of ["I run a cluster", "Plan a cluster"]) await again.page.getByRole("link", { name }).click();
  await again.page.getByLabel("Region of a member").first().selectOption("Japan East");
  await again.page.reload();
  await says(again.page, "3 members in Japan East");
});

test("a wrong field says what to write, and the figures stay", async () => {
  const { page } = await open("?plan");
  await says(page, "After a crash");
  await page.getByLabel("Your flags").fill("--heartbeat-interval=500");
  await page.getByRole("alert").getByText("at least five times the heartbeat-interval").waitFor();
  await says(page, "After a crash");
});

for (const viewport of sampleOf(
  [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ],
  2,
)) {
  test(`a plan fits ${viewport.width} pixels, and axe finds nothing in light and dark`, async () => {
    const { page } = await open("?plan", { viewport });
    await says(page, "What if?");
    await page.getByRole("button", { name: "a disk four times as fast" }).click();
    await isSharp(page);
    await page.evaluate(installLayoutCheck, { letters: 12, target: 24 });
    assert.deepEqual(await page.evaluate(() => window.layoutCheck.faults()), []);
    assert.deepEqual(await axeFindings(page), []);
    await page.emulateMedia({ colorScheme: "dark" });
    assert.deepEqual(await axeFindings(page, ONLY_COLOURS), []);
  });
}

test("a long ping is read whole, but its lines are folded so that the browser needn't lay them out", async () => {
  const { page, errors } = await open("?plan=members:3");
  const field = page.getByLabel("ping output");
  const replies = Array.from({ length: 1_000 }, (_, index) => `64 bytes from db2: icmp_seq=${index} ttl=54 time=150 ms\r\n`).join("");
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), replies);
  await field.press("ControlOrMeta+v");
  await says(page, "The planner uses your 1,000 pasted lines, but that is too much text to show here.");
  await says(page, "has no summary");
  assert.equal(await field.inputValue(), "");
  await field.fill("rtt min/avg/max/mdev = 149.1/150.0/152.0/0.4 ms");
  await says(page, "With etcd's tuning guide, the outage after a crash grows");
  await says(page, "The planner uses your 1,000 pasted lines, but that is too much text to show here.");
  await page.getByRole("button", { name: "Clear all text" }).click();
  assert.deepEqual([await field.inputValue(), await page.locator(".plan-folded").count()], ["", 0]);
  await control(page, "plan-restore").click();
  await says(page, "The planner uses your 1,000 pasted lines, but that is too much text to show here.");
  assert.match(await field.inputValue(), /^rtt min/);
  assert.deepEqual(errors, []);
});
