// The typical mistakes in Python that raise an exception whose message doesn't say what Raft requires.
import { tr } from "../../language/tr.js";
/** @import { Mistake } from "../types.js" */

/** @type {Mistake[]} */
export const MISTAKES = [
  {
    kind: /Thrown/,
    when: ({ name, args, before }, { headline }) =>
      /IndexError/.test(headline) && name === "AppendEntries" && before.log.length < args.prevLogIndex,
    reply: tr("This server has missed entries, so its log ends before `prevLogIndex`. That is a reason to reply no."),
  },
  {
    kind: /Thrown/,
    when: ({ name, args, before }, { headline }) =>
      /IndexError/.test(headline) && name === "AppendEntries" && before.log.length < args.prevLogIndex + args.entries.length,
    reply: tr(
      "The message has an entry that is new for this server, so the log has nothing at its index yet. Compare with `len(self.log)` first.",
    ),
  },
  {
    kind: /Thrown|Misuse/,
    when: ({ before }, { headline }) => /prevLogIndex.*⟪-/.test(headline) || Object.values(before.nextIndex ?? {}).some((next) => next < 1),
    reply: tr(
      "`nextIndex` has fallen below 1. Several requests can be rejected at the same place, and after each, the next one should begin with entry `args.prevLogIndex`.",
    ),
  },
  {
    kind: /Thrown/,
    when: ({ before }, { headline }) =>
      /IndexError/.test(headline) && Object.values(before.nextIndex ?? {}).some((next) => before.log.length + 1 < next),
    reply: tr("`nextIndex` is beyond the log. A yes confirms only the entries up to `args.prevLogIndex + len(args.entries)`."),
  },
  {
    kind: /Thrown/,
    when: ({ before }, _, code) =>
      before.state === "leader" && !Object.keys(before.nextIndex ?? {}).length && /on_disk\b.*=[^\])]*["']state["']/.test(code),
    reply: tr(
      "A leader that restarts has lost `nextIndex`, and may have been replaced. Every server starts as a follower, so `state` isn't saved.",
    ),
  },
  {
    kind: /NoResult/,
    when: (_, { headline }) => /⟪\w+\(/.test(headline),
    reply: tr("A class of your own works, too, if it has fields with these two names."),
  },
  {
    kind: /Thrown/,
    when: (_, { headline }) => /pickle/i.test(headline),
    reply: tr("Messages and the disk carry only data, in classes at the top level of the file. They can't have a `lambda`."),
  },
];
