// `test` for pages: it has a time limit, gives back the pages that it has opened, and keeps what they showed if it fails.
import { mkdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { test as nodeTest } from "node:test";
import { setTimeout as timer } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { IS_WHOLE } from "../sweep.mjs";
import { whilePainted } from "./painting.mjs";
import { LIMIT_MS, successfulWaits, visits } from "./visit.mjs";

/** How long a test may go on without progress. It is longer than one wait, whose message says more. */
const TEST_LIMIT_MS = (IS_WHOLE ? 10 : 3) * LIMIT_MS;
/** A page that hangs gives no screenshot. */
const EVIDENCE_LIMIT_MS = 10_000;
/** `cargo xtask test` empties this folder when it begins. */
const FAILURES = join(process.env.CARGO_TARGET_DIR ?? "target", "test-failures");

/** The file that is declaring its tests. */
let declaring = process.argv[1];
/** The milliseconds that each file has taken. */
export const times = new Map();

/** Lets a further file declare its tests in this process. */
export async function load(file) {
  declaring = file;
  const begun = performance.now();
  await import(pathToFileURL(file));
  times.set(file, performance.now() - begun);
}

/** As in `node:test`. */
export function test(name, body, { limitMs = TEST_LIMIT_MS } = {}) {
  const file = declaring;
  nodeTest(name, async (t) => {
    const begun = performance.now();
    try {
      await within(limitMs, body(t));
    } catch (error) {
      const folder = join(FAILURES, basename(file, ".test.mjs"), name.replace(/\W+/g, "-").slice(0, 100));
      await keepEvidence(folder);
      t.diagnostic(`This test is in ${file}. The screenshot, the console and the state of each open page are in ${folder}`);
      throw error;
    } finally {
      await Promise.all([...visits].map(({ close }) => close()));
      times.set(file, (times.get(file) ?? 0) + performance.now() - begun);
    }
  });
}

/** The result of `work`, or an error if it makes no progress for this long. */
async function within(ms, work) {
  const over = new AbortController();
  return Promise.race([work, failWithoutProgress(ms, over.signal)]).finally(() => over.abort());
}

async function failWithoutProgress(ms, signal) {
  let before;
  do {
    before = successfulWaits;
    await timer(ms, null, { signal });
  } while (before < successfulWaits);
  throw new Error(`timed out: no progress for ${ms} ms`);
}

async function keepEvidence(folder) {
  await mkdir(folder, { recursive: true });
  // After `context.pages`, no other test gets these pages (reuse.mjs), on which the failed test may still be working.
  const pages = [...visits].flatMap(({ context, printed }) => context.pages().map((page) => ({ page, printed })));
  const files = pages.flatMap(({ page, printed }, index) =>
    Object.entries({
      "console.txt": [page.url(), ...printed].join("\n"),
      "screenshot.png": whilePainted(page, () => page.screenshot()),
      "state.json": page.locator("raft-playground").evaluateAll((all) =>
        JSON.stringify(
          all.map(({ state }) => state),
          null,
          2,
        ),
      ),
    }).map(async ([name, content]) => writeFile(join(folder, `${index + 1}-${name}`), await within(EVIDENCE_LIMIT_MS, content))),
  );
  await Promise.allSettled(files);
}
