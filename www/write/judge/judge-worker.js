// The script of the sandbox's worker: it does the jobs that sandbox.js sends. xtask/write.mjs bundles it as judge.js.
import { Judge } from "./judge.js";
import { Cluster } from "./cluster.js";
import { Server } from "./server.js";
/** @import { Create, Simulation } from "./types.js" */
/** @import { Job, News } from "../types.js" */

/** A long run shows after this many calls that it isn't stuck. */
const CALLS_PER_SIGN = 250;

/** Lets other jobs in. */
const pause = () =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(port1.close());
    port2.postMessage(null);
  });

/**
 * @param {{ initSync: (modules: object) => void, open_simulation: () => Promise<Simulation> }} program what wasm-bindgen exports
 * @param {Create} create the learner's file, which never sees the port
 * @param {(simulation: Simulation, others: WebAssembly.Module[]) => Judge | Promise<Judge>} [judgeOf]
 * @param {number} [others] how many modules come before those of the program
 */
export function start(
  { initSync, open_simulation },
  create,
  judgeOf = (simulation) => new Judge(simulation, new Cluster(create)),
  others = 0,
) {
  // The same seed gives the same run, whatever the code uses.
  Math.random = () => Server.current?.roll() ?? 0;
  Date.now = performance.now = () => Math.floor((Server.current?.now ?? 0) / 1_000);
  const begin = (/** @type {MessageEvent} */ event) => {
    event.stopImmediatePropagation();
    const [module, ...parts] = event.data.slice(others);
    initSync({ module, parts });
    const coming = open_simulation().then((simulation) => judgeOf(simulation, event.data.slice(0, others)));
    serve(event.ports[0], coming);
  };
  addEventListener("message", begin, { once: true });
}

/** @param {MessagePort} port @param {Promise<Judge & { load?: (text: string) => News["wrong"] }>} coming */
function serve(port, coming) {
  /** @type {number | undefined} That of the latest message, which may have no job. Jobs of earlier versions are dropped. */
  let version;
  port.onmessage = async (/** @type {MessageEvent<Job & { id?: number, version: number }>} */ { data: job }) => {
    const tell = (/** @type {News} */ news) => port.postMessage(JSON.stringify({ id: job.id, ...news }));
    const listen = (/** @type {Judge} */ { cluster }) => {
      // After a silence, the page wants to know which function doesn't return.
      cluster.beforeCall = (name) => (job.isLoud ? tell({ calling: name }) : cluster.work % CALLS_PER_SIGN || tell({}));
    };
    version = job.version;
    try {
      const judge = await coming;
      if (!job.id || job.version !== version) return;
      if (job.text !== undefined) {
        const wrong = judge.load?.(job.text);
        tell({ wrong, isDone: Boolean(wrong) });
        if (wrong) return;
      }
      listen(judge);
      if ("film" in job) return tell({ ...judge.film(job.film, job.isStrict), isDone: true });
      for (const news of judge.check(job.check)) {
        tell(news);
        await pause();
        if (job.version !== version) return;
        listen(judge);
      }
    } catch (error) {
      tell({ wrong: { sign: "Broken", headline: String(error instanceof Error ? error.message : error) }, isDone: true });
    }
  };
}
