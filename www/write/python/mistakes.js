// The typical mistakes in Python that raise an exception whose message doesn't say what Raft requires.
import { tr } from "../../language/tr.js";
/** @import { Mistake } from "../types.js" */

/** @type {Mistake[]} */
export const MISTAKES = [
  {
    kinds: ["Thrown"],
    when: ({ name, args, before }, { headline }) =>
      /IndexError/.test(headline) && name === "AppendEntries" && before.log.length < args.prevLogIndex,
    reply: tr("This server has missed entries, so its log ends before `prev_log_index`. Reply no in that case."),
  },
  {
    kinds: ["Thrown"],
    when: ({ name, args, before }, { headline }) =>
      /IndexError/.test(headline) && name === "AppendEntries" && before.log.length < args.prevLogIndex + args.entries.length,
    reply: tr(
      "The message has an entry that is new for this server, so the log has nothing at its index yet. Compare with `len(self.log)` first.",
    ),
  },
  {
    kinds: ["Thrown", "Misuse"],
    when: ({ before }, { field, value }) =>
      (field === "prevLogIndex" && Number(value) < 0) || Object.values(before.nextIndex ?? {}).some((next) => next < 1),
    reply: tr(
      "`next_index` has fallen below 1. Several requests can be rejected at the same index. After each rejection, the next request should begin with entry `args.prev_log_index`.",
    ),
  },
  {
    kinds: ["Thrown"],
    when: ({ before }, { headline }) =>
      /IndexError/.test(headline) && Object.values(before.nextIndex ?? {}).some((next) => before.log.length + 1 < next),
    reply: tr("`next_index` is beyond the log. A yes confirms only the entries up to `args.prev_log_index + len(args.entries)`."),
  },
  {
    kinds: ["Thrown"],
    when: ({ before }, _, code) =>
      before.state === "leader" && !Object.keys(before.nextIndex ?? {}).length && /on_disk\b.*=[^\])]*["']state["']/.test(code),
    reply: tr(
      "A leader that restarts has lost `next_index`, and may have been replaced. Every server starts as a follower, so `state` isn't saved.",
    ),
  },
  {
    kinds: ["NoResult"],
    when: (_, { value = "" }) => /^\w+\(/.test(value),
    reply: tr("A class of your own works, too, if it has fields with these two names."),
  },
  {
    kinds: ["Thrown"],
    when: (_, { headline }) => /pickle/i.test(headline),
    reply: tr("Messages and the disk carry only data, in classes at the top level of the file. They can't have a `lambda`."),
  },
];
