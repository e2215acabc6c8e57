// The topics: for each task beyond Figure 2, the rules for its servers, and its scenes. The scenes are played in the order listed here, and
// the first one shows what goes wrong without the learner's part.
import { BackupServer } from "./backup-server.js";
import { PreVoteServer } from "./pre-vote-server.js";
import { probeAccess, probeSnapshot } from "./probes.js";
import { APPLY } from "../scenes/apply.js";
import * as clients from "../scenes/clients.js";
import * as elections from "../scenes/elections.js";
import * as snapshots from "../scenes/snapshots.js";
import { StoreServer } from "./store-server.js";
/** @import { Topic } from "./types.js" */

const SENT_SNAPSHOTS = { ...snapshots.SEND, ...snapshots.INSTALL };
const SNAPSHOTS = { ...snapshots.TAKE, ...SENT_SNAPSHOTS };
const RETRIES = { ...clients.RETRIES, ...clients.RETRIES_WITH_SNAPSHOTS };

/** In the order in which a learner builds a store. */
const STORE = {
  ...clients.FAULT_FREE,
  ...clients.RETRIES,
  ...clients.REPEATED_SETS,
  ...clients.ANSWERS,
  ...SNAPSHOTS,
  ...snapshots.STEP_DOWN,
  ...clients.RETRIES_WITH_SNAPSHOTS,
  ...clients.READS,
};

/** The scenes that the store's stages can name, besides those of Figure 2. */
export const STAGE_SCENES = { ...APPLY, ...STORE };

/** @type {Record<string, Topic>} */
export const TOPICS = {
  backup: { ServerClass: BackupServer, scenes: elections.BACKUP },
  take: { ServerClass: StoreServer, scenes: SNAPSHOTS, probes: [probeSnapshot, probeAccess] },
  send: { ServerClass: StoreServer, scenes: SENT_SNAPSHOTS, probes: [probeSnapshot] },
  install: { ServerClass: StoreServer, scenes: SENT_SNAPSHOTS, probes: [probeSnapshot] },
  once: { ServerClass: StoreServer, scenes: { ...clients.FAULT_FREE, ...RETRIES, ...clients.REPEATED_SETS } },
  answer: { ServerClass: StoreServer, scenes: { ...clients.FAULT_FREE, ...clients.ANSWERS, ...RETRIES } },
  read: { ServerClass: StoreServer, scenes: { ...clients.READS, ...clients.FAULT_FREE } },
  preVote: { ServerClass: PreVoteServer, scenes: elections.PRE_VOTE },
  store: { ServerClass: StoreServer, scenes: STORE, isWholeFile: true },
};
