// The types of the judge for the tasks beyond Figure 2.
import type { ServerState } from "../../types.js";
import type { Violation } from "../violation.js";
import type { Server } from "../server.js";
import type { FinishedCall, RecordedCall } from "../types.js";
import type { Director } from "./director.js";
import type { StoreServer } from "./store-server.js";

/** How a task beyond Figure 2 is checked. */
export interface Topic {
  ServerClass: typeof Server;
  /** By name, in the order in which they are played. */
  scenes: Record<string, Scene>;
  /** Extra checks after each call, which rely on names in the given file. Each throws if something is wrong. */
  probes?: ((server: StoreServer, call: FinishedCall) => void)[];
  /** Whether the learner has written the whole file. Then a `Note` alone isn't a failure, because any safe design is right. */
  isWholeFile?: boolean;
}

/** Yields the steps of a run to the simulation, which lets a scene react to the servers between two steps. */
export type Steps<Result = void> = Generator<string, Result, undefined>;

/** A scripted run whose faults aim at one kind of bug. */
export interface Scene {
  description: string;
  /** Whether every correct cluster answers all its requests. If one doesn't, it fails without a chance to recover. */
  mustFinish?: boolean;
  /** See `usesLegacyCheck` in `Check`. */
  isNotInLegacyCheck?: boolean;
  /** `servers` begins with the first leader. */
  play: (director: Director, servers: string[]) => Steps;
}

/** A violation that doesn't end the run, so that the run can go on to show the harm. */
export interface Note {
  violation: Violation;
  call: RecordedCall;
}

export type SnapshotServerState = ServerState & { lastIncludedIndex: number; lastApplied: number };
