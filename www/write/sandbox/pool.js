// Shares the random runs of a check among the computer's cores. Each further worker has a frame of its own.
/** @import { Sandbox } from "./sandbox.js" */
/** @import { Check, News } from "../types.js" */

/** Each one has its own copy of the simulation. */
const MAX_WORKERS = 8;
/** A worker takes this many seeds at a time, so that none waits long for the others. */
const BATCH = 10;
/** Most mistakes show in the first runs. A worker takes these one by one, so that all cores look there. */
const FIRST_RUNS = 20;

/** The last news of several checks that have passed, as if they were one. @param {News[]} all @returns {News} */
export function merged(all) {
  const counts = { elections: 0, starts: 0, commits: 0 };
  const remarks = new Map();
  for (const news of all) {
    for (const name of /** @type {const} */ (["elections", "starts", "commits"])) counts[name] += Number(news.counts?.[name]);
    for (const [at, kind] of [news.kinds ?? []].flat().entries()) if (!remarks.has(kind)) remarks.set(kind, news.remarks?.[at]);
  }
  return { counts, kinds: [...remarks.keys()], remarks: [...remarks.values()] };
}

/**
 * Does the random runs of a check. The batches begin in order, and each before a failure is finished, so the result is that of
 * a single worker.
 *
 * @param {Sandbox} sandbox has the file. Stopping it stops the others
 * @param {Check} check its `runs` may be infinite
 * @param {(news: News) => void} hear gets the number of runs that have passed, the picture for the meantime, and an early verdict
 * @returns {Promise<(News & { seed?: number }) | null>} with the seed that has failed; null if it was stopped
 */
export async function inParallel(sandbox, check, hear, cores = navigator.hardwareConcurrency || 1) {
  const { firstSeed = 1, runs } = check;
  const workers = Math.min(cores, MAX_WORKERS, Math.ceil((runs - firstSeed + 1) / BATCH));
  const twins = new Set(Array.from({ length: workers - 1 }, () => sandbox.twin()));
  const dismiss = (/** @type {Iterable<Sandbox>} */ some) => {
    for (const twin of some) if (twins.delete(twin)) sandbox.dismiss(twin);
  };
  /** @type {{ seed: number, worker: Sandbox, early?: News, last?: News | null }[]} Each with the seed that it is at. */
  const batches = [];
  let [next, passed, isOver] = [firstSeed, 0, false];
  const firstNotPassed = () => batches.find(({ last }) => !last || last.wrong);
  /** A verdict comes long before its picture, and counts as soon as no earlier seed can fail. */
  const tellEarly = () => {
    const first = firstNotPassed();
    if (first?.early && first.last === undefined) hear(first.early);
    delete first?.early;
  };
  const work = async (/** @type {Sandbox} */ worker) => {
    // No seed waits for a twin that is still starting. This check is empty: one from seed 1 would play the run for the remarks.
    if (worker !== sandbox) await worker.do({ check: { ...check, scenes: [], firstSeed: 2, runs: 0 } });
    while (!isOver && next <= runs) {
      const size = next < firstSeed + FIRST_RUNS ? 1 : BATCH;
      const part = { ...check, scenes: [], firstSeed: next, runs: Math.min(next + size - 1, runs) };
      const at = batches.push({ seed: next, worker }) - 1;
      const batch = batches[at];
      next += size;
      batch.last = await worker.do({ check: part }, (news) => {
        if (news.film && !isOver) hear(news);
        if (news.wrong) {
          [batch.early, isOver] = [news, true];
          tellEarly();
        }
        if (news.runs !== batch.seed) return;
        batch.seed += 1;
        hear({ runs: ++passed });
      });
      tellEarly();
      if (batch.last && !batch.last.wrong) continue;
      isOver = true;
      const isNeeded = (/** @type {Sandbox} */ twin) => batches.slice(0, at).some(({ worker, last }) => worker === twin && !last);
      if (batch.last) dismiss([...twins].filter((twin) => !isNeeded(twin)));
      else if (worker === sandbox) dismiss(twins);
    }
  };
  await Promise.all([sandbox, ...twins].map(work));
  dismiss(twins);
  const ended = firstNotPassed();
  if (!ended) return merged(batches.flatMap(({ last }) => last ?? []));
  return ended.last ? { ...ended.last, seed: ended.seed } : null;
}
