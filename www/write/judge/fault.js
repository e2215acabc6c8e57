// What ends a run, other than an exception in the learner's code.
/** @import { RecordedCall } from "./types.js" */

/** Something that the code must not do, although JavaScript allows it. */
export class Fault extends Error {
  /**
   * @param {string} headline
   * @param {{ sign?: string, detail?: string, section?: string, variable?: string, named?: string[], call?: RecordedCall }} [more]
   *   as in `Wrong`, with `call` if an earlier one is to blame
   */
  constructor(headline, more = {}) {
    super(headline);
    this.more = { sign: "Misuse", ...more };
  }
}
