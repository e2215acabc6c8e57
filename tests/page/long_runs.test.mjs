// Free play stays readable for a whole lecture. layout/long_run.mjs has the actions, and layout/numbers.mjs the rules.
import { after } from "node:test";
import { IS_WHOLE } from "../sweep.mjs";
import { LONG_RUN_SCREENS, longRun } from "./layout/long_run.mjs";
import { assertFits } from "./layout/screens.mjs";
import { test } from "./test.mjs";
import { start } from "./visit.mjs";

const site = await start();
after(site.stop);

/** Each begins with another number of servers. */
const SEEDS = [1, 2, 3, 4, 5, 6, 7];
const SAMPLE = { "phone 390x664": [1], "presented 1024x768": [6] };

for (const screen of LONG_RUN_SCREENS.filter(({ name }) => name.match(process.env.SCREENS ?? ""))) {
  for (const seed of IS_WHOLE ? SEEDS : (SAMPLE[screen.name] ?? [])) {
    test(`in a long run, numbers are whole, cells have terms and servers stand still: ${screen.name}, seed ${seed}`, (t) =>
      assertFits(t, longRun(site, screen, seed)));
  }
}
