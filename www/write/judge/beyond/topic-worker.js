// The entry of the worker's script for the tasks beyond Figure 2. The build bundles it as a classic script.
import { start as startWith } from "../judge-worker.js";
import { TopicJudge } from "./topic-judge.js";
/** @import { ServerFactory } from "../types.js" */

/** @param {Parameters<typeof startWith>[0]} program @param {ServerFactory} create @param {string} topic */
export const start = (program, create, topic) => startWith(program, create, (simulation) => new TopicJudge(simulation, create, topic));
