// What the files of this folder share.
import type { Seen } from "../../types.js";
import type { Fault } from "../fault.js";
import type { Server } from "../server.js";
import type { FinishedCall, RecordedCall } from "../types.js";
import type { Director } from "./director.js";
import type { StoreServer } from "./store-server.js";

export interface Topic {
  Kind: typeof Server;
  scenes: Scene[];
  /** They look into variables and functions that only the given file is sure to have. Each throws if something is wrong. */
  probes?: ((server: StoreServer, call: FinishedCall) => void)[];
  /** Whether the learner has written the whole file. Then a note alone refuses nothing: any safe design is right. */
  isSummit?: boolean;
}

/** The steps of a run, which can react to the servers. */
export type Steps<Result = void> = Generator<string, Result, undefined>;

/** A run whose faults aim at one kind of bug. */
export interface Scene {
  about: string;
  /** Whether every correct cluster gets to its end. Then nothing is repaired. */
  mustFinish?: boolean;
  /** Whether the earlier check lacks it: see `Check`. */
  isNew?: boolean;
  /** `servers` begins with the first leader. */
  play: (director: Director, servers: string[]) => Steps;
}

/** A broken rule that doesn't end the run, so that the run can show its harm. */
export interface Note {
  fault: Fault;
  call: RecordedCall;
}

export type SeenWithSnapshot = Seen & { lastIncludedIndex: number; lastApplied: number };
