// The tasks that are downloaded when the first of them is opened, so that exercise 1 doesn't wait for them.
import { ALL_OF_RAFT } from "./all.js";
import { EXERCISES } from "./beyond/exercises.js";
import { STORE } from "./beyond/store.js";
import { Checklist } from "./checklist.js";
import { proudResult } from "./proud.js";
import { RAFT_STAGES, STORE_STAGES } from "./stages.js";
/** @import { Stage } from "./stages.js" */
/** @import { Task } from "./types.js" */

/** @type {(task: Task, stages: Stage[]) => Task} */
const summit = (task, stages) => ({ ...task, proudResult, checklist: (...how) => new Checklist(stages, ...how) });

/** @type {Record<string, Task>} */
export const LATER_TASKS = { ...EXERCISES, all: summit(ALL_OF_RAFT, RAFT_STAGES), store: summit(STORE, STORE_STAGES) };
