// The tasks that are downloaded when the first of them is opened, so that exercise 1 doesn't wait for them.
import { ALL_OF_RAFT } from "./all.js";
import { EXERCISES } from "./beyond/exercises.js";
import { STORE } from "./beyond/store.js";
import { onAllCores } from "./pool.js";
import { proudResult } from "./proud.js";
/** @import { Task } from "./types.js" */

/** @type {Record<string, Task>} */
export const LATER_TASKS = { ...EXERCISES, all: { ...ALL_OF_RAFT, proudResult, onAllCores }, store: { ...STORE, proudResult, onAllCores } };
