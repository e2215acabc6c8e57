// The rules of §7 and Figure 13. Each function throws if a call breaks one.
import { tr } from "../../../language/tr.js";
import { Fault } from "../fault.js";
/** @import { Anything, FinishedCall, Message, RecordedCall } from "../types.js" */
/** @import { Seen } from "../../types.js" */
/** @import { SnapshotServer } from "./snapshot-server.js" */
/** @import { SeenWithSnapshot } from "./types.js" */

/** A log is full with this many applied entries. So few let the picture show whole logs. */
export const MAX_APPLIED = 6;

/** @type {(sign: string, headline: string, detail: string, variable?: string) => Fault} */
export const broken = (sign, headline, detail, variable) => new Fault(headline, { sign, detail, variable, section: "§7" });

/** Whether a call is that of a snapshot from the current leader. @param {RecordedCall} call */
const installs = ({ name, args, before }) => name === "InstallSnapshot" && Number(before?.currentTerm) <= Number(args?.term);

/** A restart keeps the snapshot. Otherwise, the log seems to be wrong, too. @param {SnapshotServer} server */
export function checkRestart({ me, loaded, offset }) {
  if (loaded <= offset) return;
  const headline = tr(`S${me} restarts with \`lastIncludedIndex\` ${offset}, but its snapshot went up to entry ${loaded}`);
  throw broken("ForgotSnapshot", headline, tr("The snapshot replaces entries, so it must survive a crash as they do."), "onDisk");
}

/**
 * `lastIncludedIndex` ≤ `lastApplied` ≤ `commitIndex`, and none goes back.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {SeenWithSnapshot} after
 */
export function checkIndexes({ me, loaded, cluster }, call, after) {
  const { lastIncludedIndex, lastApplied, commitIndex } = after;
  const before = /** @type {SeenWithSnapshot | undefined} */ (call.before);
  const [old, offered] = [before?.lastIncludedIndex ?? loaded, installs(call) && call.message?.args.lastIncludedIndex];
  for (const name of /** @type {const} */ (["lastApplied", "lastIncludedIndex", "commitIndex"])) {
    const isChecked = name !== "commitIndex" || call.name === "InstallSnapshot";
    if (!before || !isChecked || before[name] <= Math.max(after[name], name === "commitIndex" ? lastIncludedIndex : 0)) continue;
    const detail = tr("What is committed and applied stays so. Clients have got their answers from it.");
    throw broken("RolledBack", tr(`S${me} takes \`${name}\` back from ${before[name]} to ${after[name]}`), detail, name);
  }
  if (old < lastIncludedIndex && lastIncludedIndex !== offered) {
    if (offered !== false) {
      const headline = tr(`S${me} gets a snapshot up to entry ${offered}, but sets \`lastIncludedIndex\` to ${lastIncludedIndex}`);
      throw broken("OtherIndex", headline, tr("It is the index of the last entry in the snapshot."), "lastIncludedIndex");
    }
    const committed = before ? Math.min(commitIndex, cluster.ledger.lastIndex) : cluster.ledger.lastIndex;
    if (committed < lastIncludedIndex) {
      const headline = tr(`S${me} takes a snapshot up to entry ${lastIncludedIndex}, but has committed only ${committed}`);
      const detail = tr("An entry that isn't committed isn't in the state machine, and may still be replaced.");
      throw broken("SnapshotUncommitted", headline, detail, "lastIncludedIndex");
    }
  }
  if (lastApplied < lastIncludedIndex) {
    const headline = tr(`S${me}'s snapshot goes up to entry ${lastIncludedIndex}, but its \`lastApplied\` is ${lastApplied}`);
    const detail = tr(`It would apply entry ${lastApplied + 1} next, which is in the snapshot already, and no longer in the log.`);
    throw broken(
      "AppliedAgain",
      headline,
      before
        ? detail
        : tr(
            `${detail} After a restart, \`onStart\` must load the snapshot. Do both \`onLogFull\` and \`InstallSnapshot\` save it in a variable of \`onDisk\`?`,
          ),
      "lastApplied",
    );
  }
  if (Math.max(commitIndex, lastIncludedIndex) < lastApplied) {
    const headline = tr(
      `S${me}'s \`lastApplied\` is ${lastApplied}, but it has committed only ${Math.max(commitIndex, lastIncludedIndex)}`,
    );
    throw broken("AppliedUncommitted", headline, tr("It would skip that entry, or has applied it too early."), "lastApplied");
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
 * A snapshot makes room, and the entries after it keep their indexes.
 *
 * @param {SnapshotServer} server
 * @param {SeenWithSnapshot} after
 * @param {Anything[]} entries
 */
export function checkCompaction(server, { me, lastIncludedIndex, lastApplied }, entries) {
  const old = server.entries;
  if (firstChange(server, old, entries)) {
    const [had, has] = [old.length - 1, entries.length - 1];
    const headline =
      had === has
        ? tr(`S${me} has other entries after its snapshot than before`)
        : tr(`S${me}'s log ended at entry ${had}, and after its snapshot it ends at ${has}`);
    const detail = tr(
      `\`log[0]\` stands for entry ${lastIncludedIndex}, the snapshot's last one, so \`log[1]\` must be entry ${lastIncludedIndex + 1}.`,
    );
    throw broken(has < had ? "EntriesLost" : had < has ? "EntriesMoved" : "OtherEntries", headline, detail, "log");
  }
  if (MAX_APPLIED <= lastApplied - lastIncludedIndex) {
    const detail = tr(
      `It has room for ${MAX_APPLIED} applied entries, and \`onLogFull\` has deleted none. A real log has room for more, but it fills its disk, too.`,
    );
    throw broken("LogFull", tr(`S${me}'s log is full`), detail, "lastIncludedIndex");
  }
}

/**
 * Each entry of an AppendEntries goes to its own index. crates/sim would see only a log that conflicts with the leader's.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {Anything[]} entries
 */
export function checkPlaces(server, { message, before }, entries) {
  const { me, cluster, offset } = server;
  const { prevLogIndex, entries: sent } = /** @type {Message} */ (message).args;
  const index = firstChange(server, server.entries, entries);
  const command = cluster.commandIn(entries[index]?.command);
  const isIt = (/** @type {Anything} */ entry) => command && cluster.commandIn(entry?.command) === command;
  if (!sent.some(isIt) || isIt(sent[index - prevLogIndex - 1])) return;
  const headline = tr(`S${me} puts the leader's entry ${prevLogIndex + 1 + sent.findIndex(isIt)} at index ${index}`);
  const detail = tr(`The entries in this message follow entry ${prevLogIndex}, and \`log[0]\` stands for entry ${offset}.`);
  throw broken(prevLogIndex < Number(before?.lastIncludedIndex) ? "Misplaced Overlap" : "Misplaced", headline, detail, "log");
}

/**
 * Steps 6 and 7 of Figure 13.
 *
 * @param {SnapshotServer} server
 * @param {RecordedCall} call
 * @param {SeenWithSnapshot} after
 * @param {Anything[]} entries
 */
export function checkInstall(server, call, after, entries) {
  const { me, entries: old } = server;
  const { lastIncludedIndex: index, lastIncludedTerm: term, leaderId } = /** @type {Message} */ (call.message).args;
  const changed = firstChange(server, old, entries);
  /** @type {(sign: string, headline: string, detail: string) => Fault} */
  const fault = (sign, headline, detail) => new Fault(headline, { sign, detail, variable: "log", section: tr("Figure 13") });
  if (!installs(call)) {
    if (!changed && after.lastIncludedIndex === call.before?.lastIncludedIndex) return;
    throw fault("StaleSnapshot", tr(`S${me} installs the snapshot of a deposed leader`), "Reply immediately if term < currentTerm.");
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
    throw fault(isLost ? "SuffixLost" : "EntriesMoved", headline, detail);
  }
  const has = old[index]
    ? tr(`its entry ${index} is from term ${old[index].term}, and not ${term}`)
    : tr(`its log ends at ${old.length - 1}`);
  if (after.lastIncludedIndex < index) {
    const detail = tr(`It needs the snapshot, because ${has}. Its reply lets S${leaderId} believe that it has the entries now.`);
    throw fault("NotInstalled", tr(`S${me} doesn't install a snapshot up to entry ${index}`), detail);
  }
  if (index + 1 < entries.length) {
    const detail = tr(`Its log doesn't fit the snapshot, because ${has}. So no entry of it can stay.`);
    throw fault("SuffixKept", tr(`S${me} keeps entries after a snapshot that replaces its whole log`), detail);
  }
}

/**
 * The receiver takes an InstallSnapshot for true.
 *
 * @param {SnapshotServer} server
 * @param {Message} message
 * @param {Seen} sender
 */
export function checkSent({ cluster: { ledger } }, { args }, { me, state, currentTerm, commitIndex }) {
  if (state !== "leader")
    throw broken("NotLeader", tr(`S${me} sends InstallSnapshot, but is a ${state}`), tr("Only a leader sends snapshots."));
  const index = args.lastIncludedIndex;
  if (Math.min(commitIndex, ledger.lastIndex) < index) {
    const headline = tr(`InstallSnapshot is sent with \`lastIncludedIndex: ${index}\`, but S${me} has committed only ${commitIndex}`);
    throw broken("OtherSnapshot", headline, tr("It is the index of the last entry in the snapshot."));
  }
  for (const [field, value] of Object.entries({ term: currentTerm, leaderId: me, lastIncludedTerm: ledger.entries[index].term })) {
    if (args[field] === value) continue;
    const truth = field === "lastIncludedTerm" ? tr(`entry ${index} has term ${value}`) : tr(`this server's is ${value}`);
    throw new Fault(tr(`InstallSnapshot is sent with \`${field}: ${args[field]}\`, but ${truth}.`), { sign: `Untrue ${field}` });
  }
}

/**
 * A reply confirms the snapshot of its request, and no more.
 *
 * @param {FinishedCall} call
 */
export function checkInstalled({ server, peer = 0, args, reply, before, after }) {
  const [old, matched] = [before, after].map((seen) => Number(seen?.matchIndex?.[peer]));
  const confirmed = reply?.success ? Number(args?.leaderCommit) : 0;
  const next = Number(after.nextIndex?.[peer]);
  if (args?.term === after.currentTerm && next <= confirmed) {
    const headline = tr(
      `S${server}'s \`nextIndex[${peer}]\` is ${next}, although S${peer} has installed the snapshot up to entry ${confirmed}`,
    );
    throw broken("SentAgain", headline, tr(`So S${peer} gets that snapshot again and again, and never the entries after it.`), "nextIndex");
  }
  if (!(Math.max(old, confirmed) < matched)) return;
  const detail = reply?.success
    ? tr(`The snapshot in this request goes up to entry ${confirmed}.`)
    : tr(`S${peer} has refused this snapshot, which was sent in term ${args?.term}.`);
  throw new Fault(tr(`S${server} sets \`matchIndex[${peer}]\` to ${matched}, which S${peer} hasn't confirmed`), {
    sign: reply?.success ? "MatchTooHigh" : "MatchFromRefusal",
    detail,
    variable: "matchIndex",
    section: tr("Figure 13"),
  });
}
