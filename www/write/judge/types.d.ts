// What the files of the judge share, and the exports of src/sandbox.rs.
import type { Call, DescribedCall, Fact, Film, Seen, Wrong } from "../types.js";
import type { Cluster } from "./cluster.js";

/** A value from the learner's code. */
// biome-ignore lint/suspicious/noExplicitAny: it can be anything, and the judge checks it where it matters.
export type Anything = any;

/** Runs the learner's file. The result has a getter and a setter for each name at its top level (program.js). */
export type Create = (
  me: number,
  peers: number[],
  send: (peer: Anything, name: Anything, args: Anything) => void,
  restartElectionTimer: () => void,
  console: object,
) => Record<string, Anything>;

/** A request, or a reply with its request. No server has a reference into it. */
export interface Message {
  from: number;
  to: number;
  name: string;
  args: Anything;
  reply?: Anything;
  /** Whether it only asks if the sender would win (thesis 9.6). */
  isPreVote: boolean;
  /** Whether the log leaves out both the request and its reply. */
  isUnlogged?: boolean;
  /** The server that has handled the request, just before. */
  receiver?: Seen;
  /** The number of the call that has sent the request, if a rule needs it. */
  sentIn?: number;
}

/** A server's variables of Figure 2, and a copy of its log. */
export interface Sight {
  seen: Seen;
  entries: Anything[];
}

/** What went wrong, if anything, and a run that shows it. */
export interface Outcome {
  wrong?: Wrong;
  film: () => Film;
}

export type Failure = Required<Outcome>;

/** A call with all that the judge knows about it. */
export interface RecordedCall extends Call {
  /** By the server's clock. */
  now: number;
  message?: Message;
  command?: Command;
  returned?: Anything;
  /** What else it has done. */
  facts: Fact[];
  sent: Message[];
  restartsTimer: boolean;
  /** Only in a film. */
  printed: string[];
  changes: Fact[];
  ownLog?: DescribedCall["ownLog"];
}

export type FinishedCall = RecordedCall & { after: Seen };

/** A request of a client, as in Maelstrom. */
export interface Command {
  id: number;
  client: number;
  msg_id: number;
  /** In a session, it stands in place of `msg_id`, and is the same in each attempt. */
  serial?: number;
  type: string;
  key: number | string;
  value?: number;
  from?: number;
  to?: number;
}

/** A wrong decision or a broken guarantee in the log of a run. */
export interface Finding {
  sign: string;
  server: number | null;
  /** The line that shows it. */
  event: string | null;
  at: number;
  headline: string;
  detail: string;
  section: string;
}

export interface Verdict {
  wrong: Finding | null;
  /** Mistakes with the same effect as a lost message. */
  harmless: Finding[];
  /** Whether no client got an answer after everything was repaired. */
  isStuck: boolean;
  healed: number | null;
  end: number;
}

export interface Run {
  verdict(): string;
  contradiction(): string;
  acts(): string;
  log(): string;
  /** Frees this run. */
  shortened(cluster: Cluster, calls: number): Run;
  free(): void;
}

export interface Simulation {
  attempt(cluster: Cluster, seed: number, faults: string, seconds: number): Run;
  direct(cluster: Cluster, seed: number): Run;
}
