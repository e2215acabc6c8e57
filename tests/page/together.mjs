// Runs several files of page tests in one process and one browser, because starting those takes two seconds.
//
//     node tests/page/together.mjs FILE…
import assert from "node:assert/strict";
import { test } from "node:test";
import { load, times } from "./test.mjs";

let finishLoading;
const loading = new Promise((resolve) => (finishLoading = resolve));
// The other tests wait behind this one. Otherwise the first file could end, and close the browser, while the second is loading.
test("all files can be loaded", async () => assert.deepEqual(await loading, []));

const errors = [];
for (const file of process.argv.slice(2)) await load(file).catch((error) => errors.push({ file, error }));
finishLoading(errors);

// For xtask/src/test/jobs.rs.
process.on("exit", () => {
  for (const [file, ms] of times) console.log(`took ${Math.round(ms)} ms: ${file}`);
});
