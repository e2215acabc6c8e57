// A cluster that also knows what is committed, and what its clients were told.
import { Cluster } from "../cluster.js";
import { Fault } from "../fault.js";
import { Ledger } from "./ledger.js";
import { StoreServer } from "./store-server.js";
/** @import { Create, RecordedCall } from "../types.js" */
/** @import { Place } from "./state.js" */
/** @import { Note, Topic } from "./types.js" */

export class TopicCluster extends Cluster {
  ledger = new Ledger();
  /** @type {Note[]} */
  notes = [];
  /** @type {Map<string, RecordedCall>} The latest call that has answered each operation. */
  answers = new Map();
  /** @type {{ operation: string, call: RecordedCall }[]} */
  allAnswers = [];
  /** @type {Place[]} Where the servers have had the right values so far. */
  places = [];
  /** @type {Note | undefined} The first one. */
  wrongState;
  /** See `isEarlier` in `Check`. */
  isBeforePeek = false;

  /** @param {Create} create @param {Topic} topic */
  constructor(create, topic) {
    super(create, topic.Kind);
    this.topic = topic;
    this.hasSessions = topic.Kind === StoreServer;
  }

  begin() {
    super.begin();
    Object.assign(this, { ledger: new Ledger(), notes: [], answers: new Map(), allAnswers: [], places: [], wrongState: undefined });
  }

  /**
   * @param {RecordedCall} call
   * @param {string} headline
   * @param {ConstructorParameters<typeof Fault>[1]} more
   */
  note(call, headline, more) {
    this.notes.push({ fault: new Fault(headline, more), call });
  }
}
