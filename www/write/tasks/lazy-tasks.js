// The tasks that are downloaded when the first of them is opened, so that exercise 1 doesn't wait for them.
import { ALL_OF_RAFT } from "./all-of-raft.js";
import { EXERCISES } from "./advanced-exercises.js";
import { STORE } from "./store-task.js";
import { Checklist } from "../view/checklist.js";
import { proudResult } from "../view/success.js";
import { RAFT_STAGES, STORE_STAGES } from "./stages.js";
/** @import { Stage } from "./stages.js" */
/** @import { Task } from "../types.js" */

/** @type {(task: Task, stages: Stage[]) => Task} */
const summit = (task, stages) => ({ ...task, proudResult, checklist: (...how) => new Checklist(stages, ...how) });

/** @type {Record<string, Task>} */
export const LATER_TASKS = { ...EXERCISES, all: summit(ALL_OF_RAFT, RAFT_STAGES), store: summit(STORE, STORE_STAGES) };
