// What the judge says differently about a file in Python.
import { tr } from "../../../language/tr.js";
import { inPython } from "../names.js";
/** @import { Wording } from "../../judge/types.js" */
/** @import { FailureKind } from "../../kinds.js" */

const PLACEHOLDER_ENTRY = "Entry(0, None)";

/** @type {Wording} */
export const PYTHON_WORDING = {
  name: inPython,
  field: (name, value) => `${inPython(name)}=${value}`,
  reply: (rpc, answer) => `${rpc}Reply(term, ${inPython(answer)})`,
  newEntry: "Entry(self.current_term, command)",
  logLength: "len(log)",
  true: "True",
  null: "None",
  initialLog: tr(`a list that begins with ${PLACEHOLDER_ENTRY}`),
  missingFunction: (name) => tr(`There is no method \`${name}\`.`),
  // The hole for the name makes this another key than JavaScript's, whose list is called an array in some languages.
  entriesAreNoList: (value) => tr(`AppendEntries needs \`${inPython("entries")}\`, a list, but it is ${value}.`),
};

/** @type {Partial<Record<FailureKind, string>>} These take the place of the details from Rust that have a name of Figure 2. */
export const PYTHON_DETAILS = {
  RefusedVoteAgain: tr(
    "A server grants its vote if voted_for is None or already this candidate. This does no harm, because the second request could have been lost.",
  ),
  OtherCommand: tr(
    "Entries with the same index and term must have the same command (Log Matching). Check that the leader sends exactly the entries after prev_log_index, and that each server stores them at their index.",
  ),
};
