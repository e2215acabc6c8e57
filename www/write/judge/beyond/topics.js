// The topics: for each task beyond Figure 2, the rules for its servers, and its scenes. The scenes are played in the order listed here, and
// the first one shows what goes wrong without the learner's part.
import { BackupServer } from "./backup-server.js";
import { PreVoteServer } from "./pre-vote-server.js";
import { probeAccess, probeSnapshot } from "./probes.js";
import * as clients from "../scenes/clients.js";
import * as elections from "../scenes/elections.js";
import * as snapshots from "../scenes/snapshots.js";
import { StoreServer } from "./store-server.js";
/** @import { Topic } from "./types.js" */

const SNAPSHOTS = [...snapshots.TAKE, ...snapshots.SEND, ...snapshots.INSTALL];

/** @type {Record<string, Topic>} */
export const TOPICS = {
  backup: { ServerClass: BackupServer, scenes: elections.BACKUP },
  take: { ServerClass: StoreServer, scenes: SNAPSHOTS, probes: [probeSnapshot, probeAccess] },
  send: { ServerClass: StoreServer, scenes: [...snapshots.SEND, ...snapshots.INSTALL], probes: [probeSnapshot] },
  install: { ServerClass: StoreServer, scenes: [...snapshots.SEND, ...snapshots.INSTALL], probes: [probeSnapshot] },
  once: { ServerClass: StoreServer, scenes: [clients.CALM, ...clients.RETRIES, ...clients.REPEATED_SETS] },
  answer: { ServerClass: StoreServer, scenes: [clients.CALM, ...clients.ANSWERS, ...clients.RETRIES] },
  read: { ServerClass: StoreServer, scenes: [...clients.READS, clients.CALM] },
  preVote: { ServerClass: PreVoteServer, scenes: elections.PRE_VOTE },
  store: {
    ServerClass: StoreServer,
    // The scenes are in the order in which a learner builds a store.
    scenes: [
      clients.CALM,
      ...clients.RETRIES.slice(0, -1),
      ...clients.REPEATED_SETS,
      ...clients.ANSWERS,
      ...SNAPSHOTS,
      ...snapshots.STEP_DOWN,
      ...clients.RETRIES.slice(-1),
      ...clients.READS,
    ],
    isWholeFile: true,
  },
};
