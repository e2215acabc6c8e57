// The worker's script for the tasks beyond Figure 2. xtask/write.mjs bundles it as judge-beyond.js.
import { start as startWith } from "../judge-worker.js";
import { TopicJudge } from "./topic-judge.js";
/** @import { Create } from "../types.js" */

/** @param {Parameters<typeof startWith>[0]} program @param {Create} create @param {string} topic */
export const start = (program, create, topic) => startWith(program, create, (simulation) => new TopicJudge(simulation, create, topic));
