// Distributes the random runs of a check over the computer's cores. Each extra worker is a `Sandbox` with its own frame.
/** @import { Sandbox } from "./sandbox.js" */
/** @import { Check, JobUpdate } from "../types.js" */

/** Each worker needs memory for its own copy of the simulation. */
const MAX_WORKERS = 8;
/** A worker takes this many seeds at a time. Batches are small, so that the workers finish together. */
const BATCH_SIZE = 10;
/** Most mistakes show in the first runs. Workers take this many seeds one by one, so that all cores work on them. */
const SINGLE_SEED_RUNS = 20;

/** Combines the last updates of several checks that have passed. @param {JobUpdate[]} updates @returns {JobUpdate} */
export function mergeUpdates(updates) {
  const counts = { elections: 0, starts: 0, commits: 0 };
  const remarks = new Map();
  for (const update of updates) {
    for (const name of /** @type {const} */ (["elections", "starts", "commits"])) counts[name] += Number(update.counts?.[name]);
    for (const [index, kind] of [update.remarkKinds ?? []].flat().entries())
      if (!remarks.has(kind)) remarks.set(kind, update.remarks?.[index]);
  }
  return { counts, remarkKinds: [...remarks.keys()], remarks: [...remarks.values()] };
}

/**
 * Does the random runs of a check. Batches start in the order of their seeds, and all batches before a failing one are finished, so the
 * result is the same as with a single worker.
 *
 * @param {Sandbox} sandbox has loaded the file. Stopping it also stops the extra workers
 * @param {Check} check its `runs` may be infinite
 * @param {(update: JobUpdate) => void} onUpdate
 *   gets the number of runs that have passed, the demo replay, and a failure before its replay is ready
 * @returns {Promise<(JobUpdate & { seed?: number }) | null>}
 *   the last update, with the seed that has failed, if any; null if the check was stopped
 */
export async function runInParallel(sandbox, check, onUpdate, cores = navigator.hardwareConcurrency || 1) {
  const { firstSeed = 1, runs } = check;
  const workerCount = Math.min(cores, MAX_WORKERS, Math.ceil((runs - firstSeed + 1) / BATCH_SIZE));
  const extraWorkers = new Set(Array.from({ length: workerCount - 1 }, () => sandbox.createExtraWorker()));
  const release = (/** @type {Iterable<Sandbox>} */ released) => {
    for (const extraWorker of released) if (extraWorkers.delete(extraWorker)) sandbox.releaseExtraWorker(extraWorker);
  };
  /**
   * `seed` is the one that the batch is running.
   *
   * @type {{ seed: number, worker: Sandbox, earlyFailure?: JobUpdate, lastUpdate?: JobUpdate | null }[]}
   */
  const batches = [];
  let nextSeed = firstSeed;
  let passed = 0;
  /** The batches that have failed or were stopped. One leaves again if its failure doesn't repeat in a new worker. */
  const stoppers = new Set();
  const firstNotPassed = () => batches.find(({ lastUpdate }) => !lastUpdate || lastUpdate.failure);
  /** A failure arrives long before its replay. It is reported as soon as all earlier seeds have passed. */
  const reportEarlyFailure = () => {
    const first = firstNotPassed();
    if (first?.earlyFailure && first.lastUpdate === undefined) onUpdate(first.earlyFailure);
    delete first?.earlyFailure;
  };
  const runBatches = async (/** @type {Sandbox} */ worker) => {
    // An empty check waits until the worker has started, so that no seed is held up. From seed 1, it would play `RUN_FOR_REMARKS`.
    if (worker !== sandbox) await worker.runJob({ check: { ...check, scenes: [], firstSeed: 2, runs: 0 } });
    while (!stoppers.size && nextSeed <= runs) {
      const size = nextSeed < firstSeed + SINGLE_SEED_RUNS ? 1 : BATCH_SIZE;
      const batchCheck = { ...check, scenes: [], firstSeed: nextSeed, runs: Math.min(nextSeed + size - 1, runs) };
      const index = batches.push({ seed: nextSeed, worker }) - 1;
      const batch = batches[index];
      nextSeed += size;
      batch.lastUpdate = await worker.runJob({ check: batchCheck }, (update) => {
        if (update.replay && !stoppers.size) onUpdate(update);
        if (update.failure) {
          batch.earlyFailure = update;
          stoppers.add(batch);
          reportEarlyFailure();
        }
        if (update.runs !== batch.seed) return;
        batch.seed += 1;
        onUpdate({ runs: ++passed });
      });
      reportEarlyFailure();
      if (batch.lastUpdate && !batch.lastUpdate.failure) {
        stoppers.delete(batch);
        continue;
      }
      stoppers.add(batch);
      const isNeeded = (/** @type {Sandbox} */ extraWorker) =>
        batches.slice(0, index).some(({ worker, lastUpdate }) => worker === extraWorker && !lastUpdate);
      if (batch.lastUpdate) release([...extraWorkers].filter((extraWorker) => !isNeeded(extraWorker)));
      else if (worker === sandbox) release(extraWorkers);
    }
  };
  await Promise.all([sandbox, ...extraWorkers].map(runBatches));
  release(extraWorkers);
  const stopped = firstNotPassed();
  if (!stopped) return mergeUpdates(batches.flatMap(({ lastUpdate }) => lastUpdate ?? []));
  return stopped.lastUpdate ? { ...stopped.lastUpdate, seed: stopped.seed } : null;
}
