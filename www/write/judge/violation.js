// The error that the judge throws if the learner's code breaks a rule of Raft, or misuses the functions that it is given.
/** @import { RecordedCall } from "./types.js" */
/** @import { Failure } from "../types.js" */

/** Ends a run like an exception in the learner's code, but carries the fields of a `Failure`. */
export class Violation extends Error {
  /**
   * @param {string} headline
   * @param {Partial<Pick<Failure, "kind" | "detail" | "section" | "variable" | "namedOperations">> & { call?: RecordedCall }} [details]
   *   `call` is set if an earlier call than the current one is to blame
   */
  constructor(headline, details = {}) {
    super(headline);
    this.details = { kind: "Misuse", ...details };
  }
}
