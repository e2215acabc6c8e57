// The error that the judge throws if the learner's code breaks a rule of Raft, or misuses the functions that it is given.
/** @import { ViolationDetails } from "./types.js" */
/** @import { Failure } from "../types.js" */

/** Ends a run like an exception in the learner's code, but carries the fields of a `Failure`. */
export class Violation extends Error {
  /** @param {string} headline @param {ViolationDetails} [details] */
  constructor(headline, details = {}) {
    super(headline);
    /** @type {ViolationDetails & Pick<Failure, "kind">} */
    this.details = { kind: "Misuse", ...details };
  }
}
