// Free play for a whole lecture: a seeded sequence of ordinary actions, which is measured every few actions.
import { Dice } from "../walk/dice.mjs";
import { enter, PHONE, screen } from "./screens.mjs";

const ACTIONS = 150;
const ACTIONS_PER_LOOK = 4;

export const LONG_RUN_SCREENS = [
  screen("laptop", 1366, 650),
  screen("drawer", 1366, 650, { hasDrawer: true }),
  screen("phone", 390, 664, PHONE),
  screen("embed", 760, 520, { isEmbedded: true }),
  screen("presented", 1280, 720, { presents: true }),
  screen("presented", 1024, 768, { presents: true }),
  screen("presented drawer", 1024, 768, { presents: true, hasDrawer: true }),
  screen("Chinese", 390, 664, { ...PHONE, folder: "zh/" }),
];

/** In the page: presses one of the four buttons or runs a statement, and then lets time pass. */
async function act([action, wait]) {
  const { playground, press } = window.layoutCheck;
  if (action.includes(" ")) await playground.run(action).catch(() => {});
  else await press(`.actions [data-control=${action}]`);
  playground.pause();
  await playground.run(`wait ${wait}`);
  await window.testClock.pass(200, 100);
  return playground.state.servers.map(({ running }) => running);
}

/** What a lecturer opens along the way. Each is a list of keys and of selectors to press. */
const DETOURS = {
  "a server's menu": [".server"],
  "a server's card": [".server.leader", ".to-card"],
  "a message's menu": [".msg[role=button]"],
  "a message's card": ["m"],
  "a step back": [","],
  "a notice": ["c"],
};

/** In the page: returns the faults while something is open, and then closes it and returns to the end of the run. */
async function faultsOnDetour(steps) {
  const { playground, press, key, fitted, faultsInLongRun } = window.layoutCheck;
  for (const step of steps) await (/^\.\w/.test(step) ? press(step) : key(step));
  await window.testClock.pass(200, 100);
  const faults = await fitted().then(faultsInLongRun);
  if (playground.shadowRoot.querySelector(".action-menu, .with-card, .with-decision, .notice")) await key("Escape");
  await key("End");
  return faults;
}

/** A button's id or a statement. Most are requests, and a crashed server stays down for a while. */
function nextAction(dice, running) {
  const servers = (isRunning) => running.flatMap((is, index) => (is === isRunning ? [`S${index + 1}`] : []));
  const [up, down] = [servers(true), servers(false)];
  if (up.length <= down.length) return `restart ${dice.one(down)}`;
  const faults = ["crash", `crash ${dice.one(up)}`, "time-out", "part", "heal-all", "heal-all", `compact ${dice.one(up)}`];
  const restarts = down.length ? Array(2).fill(`restart ${dice.one(down)}`) : [];
  const growth = running.length < 9 && dice.one([true, false, false]) ? [`add S${running.length + 1}`] : [];
  return dice.one([...Array(12).fill("send"), ...faults, ...restarts, ...growth]);
}

/** Yields the `page` at each stop, with its `label` and `faults`. The seed also chooses between three and nine servers. */
export async function* longRun(site, screen, seed) {
  const dice = new Dice(seed);
  let running = Array(3 + ((seed + 1) % 7)).fill(true);
  const { page, errors, close } = await enter(site, screen, { seed, servers: running.length, at: "playground/" });
  if (screen.presents) await page.evaluate(() => window.layoutCheck.key("P"));
  for (let number = 0; number <= ACTIONS; number += 1) {
    if (number % ACTIONS_PER_LOOK === 0) {
      const faults = await page.evaluate(() => window.layoutCheck.fitted().then(window.layoutCheck.faultsInLongRun));
      yield { page, label: `seed ${seed} after ${number} actions`, faults: [...faults, ...errors.splice(0)] };
      const [name, steps] = Object.entries(DETOURS)[(number / ACTIONS_PER_LOOK) % Object.keys(DETOURS).length];
      yield { page, label: `seed ${seed} after ${number} actions, with ${name}`, faults: await page.evaluate(faultsOnDetour, steps) };
    }
    // A short wait stops in the middle of a write or a repair, and the break halfway gives the clock another digit.
    const wait = number === ACTIONS / 2 ? "100s" : dice.one(["25ms", "60ms", "60ms", "120ms", "400ms"]);
    running = await page.evaluate(act, [nextAction(dice, running), wait]);
  }
  await close();
}
