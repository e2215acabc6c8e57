// Judges correct solutions again and again in Firefox or WebKit, each time in a new worker and without a second try:
//
//     node tests/page/measure_verdicts.mjs [webkit | firefox] [TIMES]
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { PROGRAM, serveDist } from "./serve.mjs";
import { BROWSERS, open } from "./webdriver.mjs";

const [name = "webkit", times = 200] = process.argv.slice(2);
/** WebKit has once rejected exercise 1 with this line. */
const FIRST_LINE = "if(votedFor&&votedFor!=candidateId)return false;\n";

const site = await serveDist();
site.pages.set("/empty.html", "<!doctype html><body>");
const browser = await open(BROWSERS[name]());
await browser.goTo(`${site.url}empty.html`);
const grading = new URL("write/grading.js", site.url + PROGRAM);
let rejected = 0;
for (let round = 0; round < Number(times); round += 1) {
  const exercise = round % 10 ? 0 : (round / 10) % 12;
  const begin = async (address, task, text) => {
    const { framesIn, passes, Sandbox } = await import(address);
    // A new frame compiles the wasm anew, so that each check passes through the engine's tiers.
    window.sandbox?.remove();
    let failure;
    class Watched extends Sandbox {
      hasRun = false;
      async runJob(job) {
        // Without a replay, only a trap leads to a second try.
        if (this.hasRun) return { failure: "a trap in WebAssembly" };
        this.hasRun = true;
        const lastUpdate = await super.runJob(job);
        failure = lastUpdate?.failure;
        return lastUpdate;
      }
    }
    window.sandbox = new Watched(framesIn(document.body));

    window.verdict = undefined;
    passes(window.sandbox, task, text).then((hasPassed) => (window.verdict = { hasPassed, failure }));
  };
  await browser.run(begin, grading, String(exercise + 1), (exercise ? "" : FIRST_LINE) + EXERCISES[exercise].solution);
  const { hasPassed, failure } = await browser.until(() => window.verdict);
  if (!hasPassed) console.log(`Exercise ${exercise + 1}: ${JSON.stringify(failure)}`);
  rejected += Number(!hasPassed);
  console.log(`${round + 1} checks, ${rejected} rejected`);
}
await browser.close();
process.exitCode = rejected ? 1 : 0;
