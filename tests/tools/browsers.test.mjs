// The journeys of tests/page/browsers.mjs, in the browsers that the other tests don't use.
import assert from "node:assert/strict";
import { start } from "../command.mjs";
import { test } from "../page/test.mjs";

/** Beside other tests, the journeys in WebKit come close to the usual limit of ten minutes. */
const limitMs = 20 * 60_000;

for (const browser of ["firefox", "webkit"]) {
  const check = async () => {
    const command = start(["cargo", "xtask", "browsers", browser]);
    assert.equal(await command.status, 0, command.printed);
    assert.match(command.printed, /^\d\d passed, 0 failed$/m);
  };
  test(`the playground works in ${browser}`, check, { limitMs });
}
