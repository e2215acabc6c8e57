// The rules of §7 and Figure 13. Each function throws if a call breaks one.
import { Fault } from "../fault.js";
/** @import { Anything, FinishedCall, Message, RecordedCall } from "../types.js" */
/** @import { Seen } from "../../types.js" */
/** @import { SnapshotServer } from "./snapshots.js" */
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
  const headline = `S${me} restarts with \`lastIncludedIndex\` ${offset}, but its snapshot went up to entry ${loaded}`;
  throw broken("ForgotSnapshot", headline, "The snapshot replaces entries, so it must survive a crash as they do.", "onDisk");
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
    const detail = "What is committed and applied stays so. Clients have got their answers from it.";
    throw broken("RolledBack", `S${me} takes \`${name}\` back from ${before[name]} to ${after[name]}`, detail, name);
  }
  if (old < lastIncludedIndex && lastIncludedIndex !== offered) {
    if (offered !== false) {
      const headline = `S${me} gets a snapshot up to entry ${offered}, but sets \`lastIncludedIndex\` to ${lastIncludedIndex}`;
      throw broken("OtherIndex", headline, "It is the index of the last entry in the snapshot.", "lastIncludedIndex");
    }
    const committed = before ? Math.min(commitIndex, cluster.ledger.lastIndex) : cluster.ledger.lastIndex;
    if (committed < lastIncludedIndex) {
      const headline = `S${me} takes a snapshot up to entry ${lastIncludedIndex}, but has committed only ${committed}`;
      const detail = "An entry that isn't committed isn't in the state machine, and may still be replaced.";
      throw broken("SnapshotUncommitted", headline, detail, "lastIncludedIndex");
    }
  }
  if (lastApplied < lastIncludedIndex) {
    const headline = `S${me}'s snapshot goes up to entry ${lastIncludedIndex}, but its \`lastApplied\` is ${lastApplied}`;
    const detail = `It would apply entry ${lastApplied + 1} next, which is in the snapshot already, and no longer in the log.`;
    throw broken(
      "AppliedAgain",
      headline,
      before ? detail : `${detail} After a restart, \`onStart\` must load the snapshot.`,
      "lastApplied",
    );
  }
  if (Math.max(commitIndex, lastIncludedIndex) < lastApplied) {
    const headline = `S${me}'s \`lastApplied\` is ${lastApplied}, but it has committed only ${Math.max(commitIndex, lastIncludedIndex)}`;
    throw broken("AppliedUncommitted", headline, "It would skip that entry, or has applied it too early.", "lastApplied");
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
        ? `S${me} has other entries after its snapshot than before`
        : `S${me}'s log ended at entry ${had}, and after its snapshot it ends at ${has}`;
    const detail = `\`log[0]\` stands for entry ${lastIncludedIndex}, the snapshot's last one, so \`log[1]\` must be entry ${lastIncludedIndex + 1}.`;
    throw broken(has < had ? "EntriesLost" : "EntriesMoved", headline, detail, "log");
  }
  if (MAX_APPLIED <= lastApplied - lastIncludedIndex) {
    const detail = `It has room for ${MAX_APPLIED} applied entries, and \`onLogFull\` has deleted none. A real log has room for more, but it fills its disk, too.`;
    throw broken("LogFull", `S${me}'s log is full`, detail, "lastIncludedIndex");
  }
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
  const fault = (sign, headline, detail) => new Fault(headline, { sign, detail, variable: "log", section: "Figure 13" });
  if (!installs(call)) {
    if (!changed && after.lastIncludedIndex === call.before?.lastIncludedIndex) return;
    throw fault("StaleSnapshot", `S${me} installs the snapshot of a deposed leader`, "Reply immediately if term < currentTerm.");
  }
  if (old[index]?.term === term) {
    if (!changed) return;
    const detail = `Its entry ${index} is the snapshot's last one, so the entries that follow are right. The leader may have counted them.`;
    const isLost = entries.length < old.length;
    const headline = isLost ? `S${me} throws away entry ${old.length - 1}` : `S${me} moves its entries to other indexes`;
    throw fault(isLost ? "SuffixLost" : "EntriesMoved", `${headline} when it installs a snapshot`, detail);
  }
  const has = old[index] ? `its entry ${index} is from term ${old[index].term}, and not ${term}` : `its log ends at ${old.length - 1}`;
  if (after.lastIncludedIndex < index) {
    const detail = `It needs the snapshot, because ${has}. Its reply lets S${leaderId} believe that it has the entries now.`;
    throw fault("NotInstalled", `S${me} doesn't install a snapshot up to entry ${index}`, detail);
  }
  if (index + 1 < entries.length) {
    const detail = `Its log doesn't fit the snapshot, because ${has}. So no entry of it can stay.`;
    throw fault("SuffixKept", `S${me} keeps entries after a snapshot that replaces its whole log`, detail);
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
  if (state !== "leader") throw broken("NotLeader", `S${me} sends InstallSnapshot, but is a ${state}`, "Only a leader sends snapshots.");
  const index = args.lastIncludedIndex;
  if (Math.min(commitIndex, ledger.lastIndex) < index) {
    const headline = `InstallSnapshot is sent with \`lastIncludedIndex: ${index}\`, but S${me} has committed only ${commitIndex}`;
    throw broken("OtherSnapshot", headline, "It is the index of the last entry in the snapshot.");
  }
  for (const [field, value] of Object.entries({ term: currentTerm, leaderId: me, lastIncludedTerm: ledger.entries[index].term })) {
    if (args[field] === value) continue;
    const whose = field === "lastIncludedTerm" ? `entry ${index} has term` : "this server's is";
    throw new Fault(`InstallSnapshot is sent with \`${field}: ${args[field]}\`, but ${whose} ${value}.`, { sign: `Untrue ${field}` });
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
    const headline = `S${server}'s \`nextIndex[${peer}]\` is ${next}, although S${peer} has installed the snapshot up to entry ${confirmed}`;
    throw broken("SentAgain", headline, `So S${peer} gets that snapshot again and again, and never the entries after it.`, "nextIndex");
  }
  if (!(Math.max(old, confirmed) < matched)) return;
  const detail = reply?.success
    ? `The snapshot in this request goes up to entry ${confirmed}.`
    : `S${peer} has refused this snapshot, which was sent in term ${args?.term}.`;
  throw new Fault(`S${server} sets \`matchIndex[${peer}]\` to ${matched}, which S${peer} hasn't confirmed`, {
    sign: reply?.success ? "MatchTooHigh" : "MatchFromRefusal",
    detail,
    variable: "matchIndex",
    section: "Figure 13",
  });
}
