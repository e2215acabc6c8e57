// What is checked in each task beyond Figure 2: the rules for its servers, and its scenes. The first scene shows what goes wrong
// without the learner's part.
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
  backup: { Kind: BackupServer, scenes: elections.BACKUP },
  take: { Kind: StoreServer, scenes: SNAPSHOTS, probes: [probeSnapshot, probeAccess] },
  send: { Kind: StoreServer, scenes: [...snapshots.SEND, ...snapshots.INSTALL], probes: [probeSnapshot] },
  install: { Kind: StoreServer, scenes: [...snapshots.SEND, ...snapshots.INSTALL], probes: [probeSnapshot] },
  once: { Kind: StoreServer, scenes: [clients.CALM, ...clients.RETRIES, ...clients.REPEATED_SETS] },
  answer: { Kind: StoreServer, scenes: [clients.CALM, ...clients.ANSWERS, ...clients.RETRIES] },
  read: { Kind: StoreServer, scenes: [...clients.READS, clients.CALM] },
  preVote: { Kind: PreVoteServer, scenes: elections.PRE_VOTE },
  store: {
    Kind: StoreServer,
    // In the order in which a store can be built.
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
    isSummit: true,
  },
};
