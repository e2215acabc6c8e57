// Servers join, learn, vote, lead, leave, and are replaced all at once.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { aLeader, appears, holds, openPanel, start, state } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

/** Waits until all servers of a configuration use it, and no joint configuration is left. */
const settled = (page, voters, learners = []) =>
  holds(
    page,
    (state, [voters, learners]) => {
      const { servers } = state;
      const same = (one, other) => String(one) === String(other);
      return [...voters, ...learners].every((id) => {
        const server = servers[id - 1];
        return server && same(server.voters, voters) && same(server.learners, learners) && !server.outgoing.length;
      });
    },
    [voters, learners],
  );

async function members(query) {
  const visit = await open(query);
  await aLeader(visit.page);
  await openPanel(visit.page, "cluster");
  const control = (server, name) => visit.page.locator(`[data-member="${server}"] [data-control="${name}"]`);
  /** Clicks a control as soon as the leader would agree. */
  const change = async (server, name) => {
    const button = visit.page.locator(`[data-member="${server}"] [data-control="${name}"]:not([aria-disabled])`);
    await appears(visit.page, button);
    await button.click();
  };
  return { ...visit, control, change };
}

test("a server is added as a learner, promoted, becomes the leader, and is removed", async () => {
  const { page, errors, control, change } = await members("?seed=1&servers=3&speed=1&load=0");
  const why = await control(4, "add-learner").getAttribute("title");
  assert.match(why, /would reject.*not committed an entry of its own term.*Send it a request/);
  await page.keyboard.press("r");
  await change(4, "add-learner");
  await settled(page, [1, 2, 3], [4]);
  await change(4, "promote");
  await settled(page, [1, 2, 3, 4]);
  await change(4, "lead");
  await holds(page, (state) => state.leader === 4);
  await appears(page, page.locator('[data-member="4"] [data-control="lead"][title*="already the leader"]'));
  await page.keyboard.press("r");
  await change(2, "demote");
  await settled(page, [1, 3, 4], [2]);
  await change(3, "remove");
  await settled(page, [1, 4], [2]);
  await appears(page, page.locator('[data-member="3"]').getByText("not a member"));
  assert.deepEqual(errors, []);
});

test("several servers are replaced at once through a joint configuration", async () => {
  const { page, errors, control } = await members("?seed=1&servers=3&speed=1&load=0");
  const { leader } = await state(page);
  await page.keyboard.press("r");
  await holds(page, (state) => state.servers.every(({ machine }) => machine.x === 1));
  const replace = page.locator('[data-control="replace"]');
  await appears(page, page.locator('[data-control="replace"][title*="nothing to change"]'));
  const leaving = [1, 2, 3].filter((id) => id !== leader);
  for (const id of leaving) await control(id, "choose-voter").uncheck();
  for (const id of [4, 5]) await control(id, "choose-voter").check();
  await page.keyboard.press("Escape");
  await page.locator(".bottom [data-control='pause']").click();
  await replace.click();
  const joint = (await state(page)).servers[leader - 1];
  assert.deepEqual([joint.outgoing, joint.voters], [[1, 2, 3], [leader, 4, 5].toSorted()]);
  assert.match(await page.locator(`[data-member="${leaving[0]}"]`).innerText(), /voter, old/);
  assert.match(await page.locator('[data-member="5"]').innerText(), /voter, new/);
  await page.locator(".bottom [data-control='play']").click();
  await settled(page, [leader, 4, 5].toSorted());
  assert.deepEqual(errors, []);
});

test("timers are aligned for a split vote, and staggered to avoid one", async () => {
  const { page, errors } = await open("?seed=1&servers=5&paused&load=0");
  await openPanel(page, "cluster");
  const left = async () => new Set((await state(page)).servers.map((server) => server.timeout_us_left)).size;
  await page.locator('.panel [data-control="line-up"]').click();
  assert.equal(await left(), 1);
  await page.locator('[data-control="spread"]').click();
  assert.equal(await left(), 5);
  assert.deepEqual(errors, []);
});
