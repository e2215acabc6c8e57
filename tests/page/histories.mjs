// xtask/split rewrites every function of the shipped wasm. These runs show that it still does what the native build does, for
// histories.test.mjs in Chromium, and for browsers.mjs in Firefox and WebKit.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { LESSONS, sampleOf } from "../sweep.mjs";

/** Thousands of events, with snapshots, sessions and a bad network. */
const LONG_RUN = `seed 9
option load-interval 20ms
option compact-after 30
option sessions on
start
loss all -> all 10%
repeat 8
  until a leader
  wait 700ms
  crash leader
  wait 700ms
  restart all
end`;

/** Without the line `solution` and those that need it, the page plays a task to its end, too. */
const withSolution = (name) => readFileSync(`scenarios/${name}.raft`, "utf8").replace(/^(solution$|label .*|again [^]*)/gm, "");

function nativeEnd(scenario) {
  const [program, ...words] = process.env.BUILT_LAB ? [process.env.BUILT_LAB] : ["cargo", "xtask"];
  const { events, digest } = JSON.parse(execFileSync(program, [...words, "run", "--json", "-"], { input: scenario }));
  return { events, digest };
}

/** In the page. */
async function shippedEnd(scenario) {
  const playground = document.querySelector("raft-playground");
  await playground.open(scenario);
  await playground.seek("end");
  const { events, digest } = playground.state;
  return { events, digest };
}

/** `inPage` calls a function with an argument in a page with a playground and the browser's own frames. */
export async function assertNativeHistories(inPage) {
  for (const scenario of [LONG_RUN, ...sampleOf(LESSONS, 12).map(withSolution)]) {
    assert.deepEqual({ scenario, ...(await inPage(shippedEnd, scenario)) }, { scenario, ...nativeEnd(scenario) });
  }
}
