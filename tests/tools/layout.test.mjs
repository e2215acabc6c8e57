// The layout check in Firefox and WebKit, on one screen of each kind. `SCREENS=webkit.*phone` measures only those whose names match.
import { after } from "node:test";
import { framedSite } from "../page/layout/framed.mjs";
import { assertFits, freePlay, lessons, SCREENS } from "../page/layout/screens.mjs";
import { test } from "../page/test.mjs";
import { BROWSERS, open } from "../page/webdriver.mjs";

/** A decision at the desk, overwritten entries, and votes with refusals. */
const LESSONS = ["log-you-append", "log-figure-8", "safety-you-vote"];

const kindOf = (screen) => screen.name.split(" ")[0];
const ONE_OF_EACH_KIND = SCREENS.filter((screen) => screen === SCREENS.find((first) => kindOf(first) === kindOf(screen)));

for (const [name, setting] of Object.entries(BROWSERS)) {
  let browser;
  after(() => browser?.close());
  for (const [index, withTouch] of ONE_OF_EACH_KIND.entries()) {
    if (!`${name} ${withTouch.name}`.match(process.env.SCREENS ?? "")) continue;
    // WebDriver can't pretend to have a touch screen, so buttons have the size for a mouse.
    const screen = { ...withTouch, target: 24 };
    test(`a lesson and free play fit, with their cards and marks: ${name} ${screen.name}`, async (t) => {
      browser ??= await open(setting());
      const site = await framedSite(browser);
      async function* stops() {
        yield* lessons(site, screen, [LESSONS[index % LESSONS.length]], () => true);
        yield* freePlay(site, screen);
      }
      await assertFits(t, stops());
    });
  }
}
