// The rules of §7 and Figure 13. Each function throws if a call breaks one.
import { tr } from "../../../language/tr.js";
import { Violation } from "../violation.js";
/** @import { Anything, FinishedCall, Message, RecordedCall, ViolationDetails } from "../types.js" */
/** @import { FailureKind } from "../../kinds.js" */
/** @import { ServerState } from "../../types.js" */
/** @import { SnapshotServer } from "./snapshot-server.js" */
/** @import { SnapshotServerState } from "./types.js" */

/** A log is full with this many applied entries. The limit is low, so that the picture can show whole logs. */
export const MAX_APPLIED = 6;

/** @type {(kind: FailureKind, headline: string, detail: string, subject?: ViolationDetails) => Violation} */
export const snapshotViolation = (kind, headline, detail, subject) => new Violation(headline, { kind, detail, section: "§7", ...subject });

/** Whether a call handles an InstallSnapshot from the current leader. @param {RecordedCall} call */
const installs = ({ name, args, before }) => name === "InstallSnapshot" && Number(before?.currentTerm) <= Number(args?.term);

/**
 * Checks that a restart keeps the snapshot. This comes first, because a lost snapshot also makes the log look wrong.
 *
 * @param {SnapshotServer} server
 */
export function checkRestart({ me, loadedIndex, offset }) {
  if (loadedIndex <= offset) return;
  const headline = tr(`S${me} restarts with \`lastIncludedIndex\` ${offset}, but its snapshot went up to entry ${loadedIndex}`);
  throw snapshotViolation("ForgotSnapshot", headline, tr("The snapshot replaces entries, so it must survive a crash as they do."), {
    variable: "onDisk",
    entries: [loadedIndex],
  });
}

/**
 * Checks that `lastIncludedIndex` ≤ `lastApplied` ≤ `commitIndex`, and that none of them decreases.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {SnapshotServerState} after
 */
export function checkIndexes({ me, loadedIndex, cluster }, call, after) {
  const { lastIncludedIndex, lastApplied, commitIndex } = after;
  const before = /** @type {SnapshotServerState | undefined} */ (call.before);
  const [old, offered] = [before?.lastIncludedIndex ?? loadedIndex, installs(call) && call.message?.args.lastIncludedIndex];
  for (const name of /** @type {const} */ (["lastApplied", "lastIncludedIndex", "commitIndex"])) {
    const isChecked = name !== "commitIndex" || call.name === "InstallSnapshot";
    if (!before || !isChecked || before[name] <= Math.max(after[name], name === "commitIndex" ? lastIncludedIndex : 0)) continue;
    const detail = tr("What is committed and applied can't be undone. Clients already got answers based on it.");
    throw snapshotViolation("RolledBack", tr(`S${me} takes \`${name}\` back from ${before[name]} to ${after[name]}`), detail, {
      variable: name,
    });
  }
  if (old < lastIncludedIndex && lastIncludedIndex !== offered) {
    if (offered !== false) {
      const headline = tr(`S${me} gets a snapshot up to entry ${offered}, but sets \`lastIncludedIndex\` to ${lastIncludedIndex}`);
      throw snapshotViolation("OtherIndex", headline, tr("It is the index of the last entry in the snapshot."), {
        variable: "lastIncludedIndex",
        entries: [offered],
      });
    }
    const committed = before ? Math.min(commitIndex, cluster.ledger.lastIndex) : cluster.ledger.lastIndex;
    if (committed < lastIncludedIndex) {
      const headline = tr(`S${me} takes a snapshot up to entry ${lastIncludedIndex}, but has committed only ${committed}`);
      const detail = tr("An entry that isn't committed isn't in the state machine, and may still be replaced.");
      throw snapshotViolation("SnapshotUncommitted", headline, detail, { variable: "lastIncludedIndex", entries: [lastIncludedIndex] });
    }
  }
  if (lastApplied < lastIncludedIndex) {
    const headline = tr(`S${me}'s snapshot goes up to entry ${lastIncludedIndex}, but its \`lastApplied\` is ${lastApplied}`);
    const detail = tr(`It would apply entry ${lastApplied + 1} next, which is in the snapshot already, and no longer in the log.`);
    throw snapshotViolation(
      "AppliedAgain",
      headline,
      before
        ? detail
        : tr(
            `${detail} After a restart, \`onStart\` must load the snapshot. Do both \`onLogFull\` and \`InstallSnapshot\` save it in a variable of \`onDisk\`?`,
          ),
      { variable: "lastApplied", entries: [lastIncludedIndex, lastApplied + 1] },
    );
  }
  if (Math.max(commitIndex, lastIncludedIndex) < lastApplied) {
    const headline = tr(
      `S${me}'s \`lastApplied\` is ${lastApplied}, but it has committed only ${Math.max(commitIndex, lastIncludedIndex)}`,
    );
    throw snapshotViolation("AppliedUncommitted", headline, tr("It would skip that entry, or has applied it too early."), {
      variable: "lastApplied",
    });
  }
}

/**
 * The first index at which two logs differ, or 0.
 *
 * @param {SnapshotServer} server
 * @param {Anything[]} old
 * @param {Anything[]} entries
 */
function firstChange({ cluster }, old, entries) {
  const differs = (/** @type {number} */ at) =>
    old[at]?.term !== entries[at]?.term || cluster.commandIn(old[at]?.command) !== cluster.commandIn(entries[at]?.command);
  return [...Array(Math.max(old.length, entries.length)).keys()].find(differs) ?? 0;
}

/**
 * Checks that taking a snapshot makes room in the log, and that the remaining entries keep their indexes.
 *
 * @param {SnapshotServer} server
 * @param {SnapshotServerState} after
 * @param {Anything[]} entries
 */
export function checkCompaction(server, { me, lastIncludedIndex, lastApplied }, entries) {
  const old = server.entries;
  if (firstChange(server, old, entries)) {
    const [had, has] = [old.length - 1, entries.length - 1];
    const headline =
      had === has
        ? tr(`S${me} changes its entries when it takes a snapshot`)
        : tr(`S${me}'s log ended at entry ${had}, and after its snapshot it ends at ${has}`);
    const detail = tr(
      `\`log[0]\` stands for entry ${lastIncludedIndex}, the snapshot's last one, so \`log[1]\` must be entry ${lastIncludedIndex + 1}.`,
    );
    const kind = has < had ? "EntriesLost" : had < has ? "EntriesMoved" : "OtherEntries";
    throw snapshotViolation(kind, headline, detail, {
      variable: "log",
      entries: [lastIncludedIndex, lastIncludedIndex + 1, ...(had === has ? [] : [had])],
    });
  }
  if (MAX_APPLIED <= lastApplied - lastIncludedIndex) {
    const detail = tr(
      `It has room for ${MAX_APPLIED} applied entries, and \`onLogFull\` has deleted none. A real log holds more, but would eventually fill the disk.`,
    );
    throw snapshotViolation("LogFull", tr(`S${me}'s log is full`), detail, { variable: "lastIncludedIndex" });
  }
}

/**
 * Checks that each entry of an AppendEntries is stored at its own index. crates/sim would only report a conflict with the leader's log.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {Anything[]} entries
 */
export function checkEntryIndexes(server, { message, before }, entries) {
  const { me, cluster, offset } = server;
  const { prevLogIndex, entries: sent } = /** @type {Message} */ (message).args;
  const index = firstChange(server, server.entries, entries);
  const command = cluster.commandIn(entries[index]?.command);
  const hasCommand = (/** @type {Anything} */ entry) => command && cluster.commandIn(entry?.command) === command;
  if (!sent.some(hasCommand) || hasCommand(sent[index - prevLogIndex - 1])) return;
  const rightIndex = prevLogIndex + 1 + sent.findIndex(hasCommand);
  const headline = tr(`S${me} puts the leader's entry ${rightIndex} at index ${index}`);
  const detail = tr(`The entries in this message follow entry ${prevLogIndex}, and \`log[0]\` stands for entry ${offset}.`);
  throw snapshotViolation("Misplaced", headline, detail, {
    reason: prevLogIndex < Number(before?.lastIncludedIndex) ? "Overlap" : undefined,
    variable: "log",
    entries: [rightIndex, index, prevLogIndex, offset],
  });
}

/**
 * Checks steps 6 and 7 of Figure 13.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {SnapshotServerState} after
 * @param {Anything[]} entries
 */
export function checkInstall(server, call, after, entries) {
  const { me, entries: old } = server;
  const { lastIncludedIndex: index, lastIncludedTerm: term, leaderId } = /** @type {Message} */ (call.message).args;
  const changed = firstChange(server, old, entries);
  /** @type {(kind: FailureKind, headline: string, detail: string, subject?: ViolationDetails) => Violation} */
  const violation = (kind, headline, detail, subject) =>
    new Violation(headline, { kind, detail, variable: "log", section: tr("Figure 13"), ...subject });
  if (!installs(call)) {
    if (!changed && after.lastIncludedIndex === call.before?.lastIncludedIndex) return;
    throw violation("StaleSnapshot", tr(`S${me} installs the snapshot of a deposed leader`), "Reply immediately if term < currentTerm.");
  }
  if (old[index]?.term === term) {
    if (!changed) return;
    const detail = tr(
      `Its entry ${index} is the snapshot's last one, so the entries that follow are right. The leader may have counted them.`,
    );
    const isLost = entries.length < old.length;
    const headline = isLost
      ? tr(`S${me} throws away entry ${old.length - 1} when it installs a snapshot`)
      : tr(`S${me} moves its entries to other indexes when it installs a snapshot`);
    throw violation(isLost ? "SuffixLost" : "EntriesMoved", headline, detail, { entries: isLost ? [index, old.length - 1] : [index] });
  }
  const has = old[index]
    ? tr(`its entry ${index} is from term ${old[index].term}, and not ${term}`)
    : tr(`its log ends at ${old.length - 1}`);
  if (after.lastIncludedIndex < index) {
    const detail = tr(`It needs the snapshot, because ${has}. Its reply lets S${leaderId} believe that it has the entries now.`);
    throw violation("NotInstalled", tr(`S${me} doesn't install a snapshot up to entry ${index}`), detail, {
      servers: [me, leaderId],
      entries: [index],
    });
  }
  if (index + 1 < entries.length) {
    const detail = tr(`Its log doesn't match the snapshot, because ${has}. So it must discard all its entries.`);
    throw violation("SuffixKept", tr(`S${me} keeps entries after a snapshot that replaces its whole log`), detail, {
      entries: old[index] ? [index] : [],
    });
  }
}

/**
 * Checks that an InstallSnapshot matches its sender's state, because the receiver must trust it.
 *
 * @param {SnapshotServer} server
 * @param {Message} message
 * @param {ServerState} sender
 */
export function checkSent({ cluster: { ledger } }, { args }, { me, state, currentTerm, commitIndex }) {
  if (state !== "leader")
    throw snapshotViolation("NotLeader", tr(`S${me} sends InstallSnapshot, but is a ${state}`), tr("Only a leader sends snapshots."));
  const index = args.lastIncludedIndex;
  if (Math.min(commitIndex, ledger.lastIndex) < index) {
    const headline = tr(`InstallSnapshot is sent with \`lastIncludedIndex: ${index}\`, but S${me} has committed only ${commitIndex}`);
    throw snapshotViolation("OtherSnapshot", headline, tr("It is the index of the last entry in the snapshot."));
  }
  for (const [field, value] of Object.entries({ term: currentTerm, leaderId: me, lastIncludedTerm: ledger.entries[index].term })) {
    if (args[field] === value) continue;
    const truth = field === "lastIncludedTerm" ? tr(`entry ${index} has term ${value}`) : tr(`this server's is ${value}`);
    throw new Violation(tr(`InstallSnapshot is sent with \`${field}: ${args[field]}\`, but ${truth}.`), {
      kind: "Untrue",
      field,
      ...(field === "lastIncludedTerm" && { servers: [], entries: [index] }),
    });
  }
}

/**
 * Checks how a leader handles the reply to an InstallSnapshot, which confirms exactly the snapshot in its request.
 *
 * @param {FinishedCall} call
 */
export function checkInstalled({ server, peer = 0, args, reply, before, after }) {
  const [old, matched] = [before, after].map((serverState) => Number(serverState?.matchIndex?.[peer]));
  const confirmed = reply?.success ? Number(args?.leaderCommit) : 0;
  const next = Number(after.nextIndex?.[peer]);
  if (args?.term === after.currentTerm && next <= confirmed) {
    const headline = tr(
      `S${server}'s \`nextIndex[${peer}]\` is ${next}, although S${peer} has installed the snapshot up to entry ${confirmed}`,
    );
    throw snapshotViolation("SentAgain", headline, tr(`So S${peer} gets that snapshot again and again, and never the entries after it.`), {
      variable: "nextIndex",
      servers: [server, peer],
      entries: [confirmed],
    });
  }
  if (!(Math.max(old, confirmed) < matched)) return;
  const detail = reply?.success
    ? tr(`The snapshot in this request goes up to entry ${confirmed}.`)
    : tr(`S${peer} has refused this snapshot, which was sent in term ${args?.term}.`);
  throw new Violation(tr(`S${server} sets \`matchIndex[${peer}]\` to ${matched}, which S${peer} hasn't confirmed`), {
    kind: reply?.success ? "MatchTooHigh" : "MatchFromRefusal",
    detail,
    servers: [server, peer],
    entries: reply?.success ? [confirmed] : [],
    variable: "matchIndex",
    section: tr("Figure 13"),
  });
}
