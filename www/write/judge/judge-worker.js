// The entry of the worker's script: it runs the jobs that sandbox/sandbox.js sends. The build bundles it as a classic script.
import { Judge } from "./judge.js";
import { Cluster } from "./cluster.js";
import { Server } from "./server.js";
/** @import { ServerFactory, Simulation } from "./types.js" */
/** @import { Job, JobUpdate } from "../types.js" */

/** During a long run, an empty update after this many calls tells the page that the worker isn't stuck. */
const CALLS_PER_KEEPALIVE = 250;

/** Lets other jobs run. `setTimeout` would be throttled. */
const yieldToEventLoop = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

/**
 * @param {{ initSync: (modules: object) => void, open_simulation: () => Promise<Simulation> }} program what wasm-bindgen exports
 * @param {ServerFactory} create the learner's file, which must never get the port
 * @param {(simulation: Simulation, extraModules: WebAssembly.Module[]) => Judge | Promise<Judge>} [judgeOf]
 * @param {number} [extraModules] the number of WebAssembly modules that precede the simulation's, such as an interpreter
 */
export function start(
  { initSync, open_simulation },
  create,
  judgeOf = (simulation) => new Judge(simulation, new Cluster(create)),
  extraModules = 0,
) {
  // Random numbers and time come from the simulation, so that the same seed always gives the same run.
  Math.random = () => Server.current?.nextRandom() ?? 0;
  Date.now = performance.now = () => Math.floor((Server.current?.now ?? 0) / 1_000);
  const begin = (/** @type {MessageEvent} */ event) => {
    event.stopImmediatePropagation();
    const [module, ...parts] = event.data.slice(extraModules);
    initSync({ module, parts });
    const judgeReady = open_simulation().then((simulation) => judgeOf(simulation, event.data.slice(0, extraModules)));
    serve(event.ports[0], judgeReady);
  };
  addEventListener("message", begin, { once: true });
}

/** @param {MessagePort} port @param {Promise<Judge & { load?: (text: string) => JobUpdate["failure"] }>} judgeReady */
function serve(port, judgeReady) {
  /** @type {number | undefined} The version in the latest message, which need not have a job. Jobs of earlier versions are dropped. */
  let version;
  port.onmessage = async (/** @type {MessageEvent<Job & { id?: number, version: number }>} */ { data: job }) => {
    const post = (/** @type {JobUpdate} */ update) => port.postMessage(JSON.stringify({ id: job.id, ...update }));
    const reportProgress = (/** @type {Judge} */ { cluster }) => {
      cluster.beforeCall = () => cluster.callCount % CALLS_PER_KEEPALIVE || post({});
    };
    version = job.version;
    try {
      const judge = await judgeReady;
      if (!job.id || job.version !== version) return;
      if (job.text !== undefined) {
        const failure = judge.load?.(job.text);
        post({ failure, isDone: Boolean(failure) });
        if (failure) return;
      }
      reportProgress(judge);
      if ("replay" in job) return post({ ...judge.replay(job.replay, job.isStrict), isDone: true });
      for (const update of judge.check(job.check)) {
        post(update);
        await yieldToEventLoop();
        if (job.version !== version) return;
        reportProgress(judge);
      }
    } catch (error) {
      const headline = String(error instanceof Error ? error.message : error);
      post({ failure: { kind: "Broken", headline }, isDoubtful: error instanceof WebAssembly.RuntimeError, isDone: true });
    }
  };
}
