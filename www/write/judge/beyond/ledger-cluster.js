// The cluster for the tasks beyond Figure 2. It also records the committed entries, and the answers that clients get.
import { Cluster } from "../cluster.js";
import { Violation } from "../violation.js";
import { Ledger } from "./ledger.js";
import { StoreServer } from "./store-server.js";
/** @import { ServerFactory, RecordedCall, ViolationDetails } from "../types.js" */
/** @import { Path } from "./state.js" */
/** @import { Note, Topic } from "./types.js" */

export class TopicCluster extends Cluster {
  ledger = new Ledger();
  /** @type {Note[]} */
  notes = [];
  /** @type {Map<string, RecordedCall>} For each operation, the latest call that has answered it. */
  answers = new Map();
  /** @type {{ operation: string, call: RecordedCall }[]} */
  allAnswers = [];
  /** @type {Path[]} The paths at which the servers have had the right values so far (state.js). */
  valuePaths = [];
  /** @type {Note | undefined} The first call after which a state machine had wrong values. */
  firstWrongState;

  /** @param {ServerFactory} create @param {Topic} topic */
  constructor(create, topic) {
    super(create, topic.ServerClass);
    this.topic = topic;
    this.hasSessions = topic.ServerClass === StoreServer;
  }

  begin() {
    super.begin();
    Object.assign(this, {
      ledger: new Ledger(),
      notes: [],
      answers: new Map(),
      allAnswers: [],
      valuePaths: [],
      firstWrongState: undefined,
    });
  }

  /**
   * @param {RecordedCall} call
   * @param {string} headline
   * @param {ViolationDetails} details
   */
  note(call, headline, details) {
    this.notes.push({ violation: new Violation(headline, details), call });
  }
}
