// The exercises beyond Figure 2. advanced-files.js has the given code around them, and tasks.js has their titles.
import { ALL_FAULTS } from "./exercises.js";
import { quotation, tr } from "../../language/tr.js";
import { chartOf } from "../view/client-chart.js";
import { WITH_HINTS, WITH_PRE_VOTE, WITH_READS, WITH_STORE } from "./advanced-files.js";
import { NAME } from "./needed-names.js";
/** @import { Exercise, Mistake } from "../types.js" */

const NETWORK = "partitions messages crashes";
/** These exercises need few random runs, because their scenes find most mistakes. */
const check = { runs: 30 };
/** @type {Pick<Exercise, "faults" | "given" | "check" | "chart">} */
const STORE = { faults: ALL_FAULTS, given: WITH_STORE, check, chart: (seek) => chartOf(seek, true) };

/** @type {(pattern: RegExp) => Mistake["when"]} */
const ifCode = (pattern) => (_call, _failure, code) => pattern.test(code);

/** @type {Record<number, Exercise>} */
export const EXERCISES = {
  13: {
    lesson: "log-skip-term",
    topic: "backup",
    why: tr(
      "After each refusal, your leader goes back one entry. A follower that has missed a thousand entries costs a thousand round trips.",
    ),
    task: tr(
      "Change `hint` and `goBack` so that the leader **moves nextIndex back to the end of a follower's log, or to the start of the follower's conflicting term**, but no further.",
    ),
    needs: [NAME.nextIndex, ["matchIndex[peer] + 1", tr("Never set nextIndex below this, even if an old refusal arrives late")]],
    figure: quotation(
      "The follower can include the term of the conflicting entry and the first index it stores for that term. With this information, the leader can decrement nextIndex to bypass all of the conflicting entries in that term.",
    ),
    source: "§5.3",
    hint: tr(
      "One field is enough, such as `conflictIndex`: the index after the last entry if the log is too short, and otherwise the first index with the term of `log[prevLogIndex]`.",
    ),
    faults: NETWORK,
    given: WITH_HINTS,
    check,
    start: `\
function hint(prevLogIndex) {
  return {};
}
function goBack(peer, args, reply) {
  nextIndex[peer] = Math.max(matchIndex[peer] + 1, args.prevLogIndex);
}`,
    solution: `\
function hint(prevLogIndex) {
  if (prevLogIndex > lastIndex()) return { conflictIndex: lastIndex() + 1 };
  const { term } = log[prevLogIndex];
  return { conflictIndex: log.findIndex((entry) => entry.term === term) };
}
function goBack(peer, args, reply) {
  nextIndex[peer] = Math.max(matchIndex[peer] + 1, reply.conflictIndex);
}`,
    mistakes: [
      {
        change: ["Math.max(matchIndex[peer] + 1, reply.conflictIndex)", "reply.conflictIndex"],
        kinds: ["BelowMatch"],
        reply: tr("This refusal is late: the follower has caught up since. Never go below `matchIndex[peer] + 1`."),
      },
      {
        change: ["log.findIndex((entry) => entry.term === term)", "1"],
        kinds: ["PastMatch"],
        reply: tr("The jump is too long. One refusal says only that one term is in conflict, so go back to the first entry of that term."),
      },
      {
        change: ["log.findIndex((entry) => entry.term === term)", "prevLogIndex"],
        kinds: ["Slow"],
        reason: "Conflict",
        reply: tr("This log is long enough, but its entries are from another term. Skip all entries of that term at once."),
      },
      {
        change: ["conflictIndex: lastIndex() + 1", "conflictIndex: prevLogIndex"],
        kinds: ["Slow"],
        reason: "Short",
        reply: tr("This log is too short. Its hint can lead the leader straight to its end."),
      },
      {
        change: ["  if (prevLogIndex > lastIndex()) return { conflictIndex: lastIndex() + 1 };\n", ""],
        kinds: ["Thrown"],
        when: ({ name, args, before }) => name === "AppendEntries" && before.log.length < args.prevLogIndex,
        reply: tr("This log ends before `prevLogIndex`, so there is no conflicting entry. That case needs a hint of its own."),
      },
    ],
  },
  14: {
    ...STORE,
    lesson: "snapshot-empty-log",
    topic: "take",
    why: tr(
      "A log can't grow for ever. Once entries are applied, the state machine has their effect, so a copy of it can replace them. But then entry 7 is no longer `log[7]`.",
    ),
    task: tr("Write `onLogFull` so that **a snapshot replaces the applied entries**. Then fix the four functions that access the log."),
    needs: [
      ["saveState()", tr("Returns a copy of the state machine")],
      ["snapshot", tr("Where to keep that copy")],
      ["lastIncludedIndex", tr("The last entry that the snapshot replaces")],
    ],
    figure: quotation(
      "The last included index is the index of the last entry in the log that the snapshot replaces (the last entry the state machine had applied), and the last included term is the term of this entry.",
    ),
    source: "§7",
    hint: tr(
      "Entry `index` is at `log[index - lastIncludedIndex]`. The new log is `{ term }` of entry `lastApplied`, and then the entries after it. Build it before you change `lastIncludedIndex`.",
    ),
    start: `\
const lastIndex = () => log.length - 1;
const entryAt = (index) => log[index];
const entriesFrom = (index) => log.slice(index);
const deleteFrom = (index) => log.splice(index);
function onLogFull() {
}`,
    solution: `\
const lastIndex = () => lastIncludedIndex + log.length - 1;
const entryAt = (index) => log[index - lastIncludedIndex];
const entriesFrom = (index) => log.slice(index - lastIncludedIndex);
const deleteFrom = (index) => log.splice(index - lastIncludedIndex);
function onLogFull() {
  snapshot = saveState();
  log = [{ term: entryAt(lastApplied).term }, ...entriesFrom(lastApplied + 1)];
  lastIncludedIndex = lastApplied;
}`,
    mistakes: [
      {
        change: ["log[index - lastIncludedIndex]", "log[index]"],
        kinds: ["Access"],
        when: ({ after }) => 0 < Number(after.lastIncludedIndex),
        reply: tr("After a snapshot, an index is no longer a position in `log`. Entry `lastIncludedIndex` is at position 0."),
      },
      {
        change: ["log.slice(index - lastIncludedIndex)", "log.slice(index - lastIncludedIndex - 1)"],
        kinds: ["Access"],
        reason: "OffByOne",
        reply: tr("This is off by one. `log[0]` is still there, so entry `index` is at `log[index - lastIncludedIndex]`."),
      },
      {
        change: ["entriesFrom(lastApplied + 1)", "entriesFrom(lastApplied)"],
        kinds: ["EntriesMoved"],
        reply: tr(
          "The entries have moved to higher indexes. The new log has one stand-in for entry `lastApplied`, and then only the entries after it.",
        ),
      },
      {
        change: ["[{ term: entryAt(lastApplied).term }, ...entriesFrom(lastApplied + 1)]", "[{ term: entryAt(lastApplied).term }]"],
        kinds: ["EntriesLost"],
        reply: tr("The entries after `lastApplied` aren't in the snapshot, so all of them must stay in the log."),
      },
      {
        change: ["lastIncludedIndex = lastApplied;", "lastIncludedIndex = lastApplied + log.length - 1;"],
        kinds: ["SnapshotUncommitted"],
        reply: tr("The snapshot has only what the state machine has applied. It ends at `lastApplied`, and not at the end of the log."),
      },
      {
        change: ["term: entryAt(lastApplied).term", "term: 0"],
        kinds: ["LostTerm"],
        reply: tr("`log[0]` stands for the last entry in the snapshot. Give it that entry's term."),
      },
      {
        change: ["  snapshot = saveState();\n", ""],
        kinds: ["WrongSnapshot"],
        reply: tr("The entries are gone, so a restart has only the snapshot. `saveState()` returns a copy of the state machine."),
      },
    ],
  },
  15: {
    ...STORE,
    lesson: "snapshot-lagging-server",
    topic: "send",
    why: tr("A follower that was down may need entries that the leader has deleted. The leader then sends its snapshot instead."),
    task: tr(
      "Change `replicate` so that the leader **sends its snapshot if a follower needs it**. Then write `onInstalled`, modeled on `onAppended`.",
    ),
    needs: [
      ['send(peer, "InstallSnapshot", args)', "{ term, leaderId, lastIncludedIndex, lastIncludedTerm, data }"],
      ["snapshot", tr("What to send as the data")],
    ],
    figure: quotation(
      "The leader must occasionally send snapshots to followers that lag behind. This happens when the leader has already discarded the next log entry that it needs to send to a follower.",
    ),
    source: "§7",
    hint: tr(
      "The next entry is gone if `nextIndex[peer] <= lastIncludedIndex`, and the last term is in `log[0]`. A reply can be late: look at its term, and at the term of its request. It confirms `args.lastIncludedIndex`.",
    ),
    start: `\
function replicate(peer) {
  sendEntries(peer);
}
function onInstalled(peer, args, reply) {
}`,
    solution: `\
function replicate(peer) {
  if (nextIndex[peer] > lastIncludedIndex) return sendEntries(peer);
  send(peer, "InstallSnapshot", {
    term: currentTerm, leaderId: me,
    lastIncludedIndex, lastIncludedTerm: log[0].term, data: snapshot,
  });
}
function onInstalled(peer, args, reply) {
  seeTerm(reply.term);
  if (args.term !== currentTerm) return;
  matchIndex[peer] = Math.max(matchIndex[peer], args.lastIncludedIndex);
  nextIndex[peer] = matchIndex[peer] + 1;
}`,
    mistakes: [
      {
        change: ["> lastIncludedIndex", ">= lastIncludedIndex"],
        kinds: ["EntriesGone"],
        when: ({ before }) =>
          Object.values(before.nextIndex ?? {}).includes(Number(before.lastIncludedIndex)) ||
          before.log.length === before.lastIncludedIndex,
        reply: tr("The entry at `lastIncludedIndex` is gone, too: `log[0]` has only its term."),
      },
      {
        change: ["  if (args.term !== currentTerm) return;\n", ""],
        kinds: ["MatchFromRefusal"],
        reply: tr("The follower refused a request from an earlier term, and this is its reply. Compare `args.term` with `currentTerm`."),
      },
      {
        change: ["args.lastIncludedIndex", "lastIncludedIndex"],
        kinds: ["MatchTooHigh"],
        when: ({ args, before }) => args.leaderCommit < Number(before.lastIncludedIndex),
        reply: tr("The leader may have taken a newer snapshot since. The reply confirms only the one in `args`."),
      },
      {
        change: ["  seeTerm(reply.term);\n", ""],
        kinds: ["IgnoredReply"],
        reply: tr("Every reply can bring a newer term. Call `seeTerm` first."),
      },
      {
        change: ["  nextIndex[peer] = matchIndex[peer] + 1;\n", ""],
        kinds: ["SentAgain"],
        reply: tr("After the reply, `nextIndex[peer]` must be the entry after the snapshot."),
      },
      {
        change: ["data: snapshot", "data: saveState()"],
        kinds: ["WrongData"],
        reason: "Ahead",
        reply: tr("`data` and `lastIncludedIndex` must match. The state machine has changed since the snapshot, so send `snapshot`."),
      },
    ],
    slips: [
      {
        change: ["  if (args.term !== currentTerm) return;", "  if (args.term !== currentTerm || !reply.success) return;"],
        kinds: ["SentAgain"],
        when: (_call, _failure, code) => code.includes("reply.success"),
        reply: tr("An InstallSnapshot reply has no `success`. If `reply.term` isn't higher than `currentTerm`, the snapshot is installed."),
      },
    ],
  },
  16: {
    ...STORE,
    lesson: "snapshot-late",
    topic: "install",
    why: tr(
      "A snapshot usually brings a follower up to date. But like any message, it can arrive late or twice, and then the follower may know more than the snapshot does.",
    ),
    task: tr(
      "Write `install` so that a follower **installs only snapshots that go past its commitIndex**. Then update the log to match the snapshot.",
    ),
    needs: [
      ["snapshot", tr("Where to keep the data")],
      ["loadState(data)", tr("Resets the state machine")],
      ["lastIncludedIndex, commitIndex, lastApplied", tr("These must match the snapshot, too")],
    ],
    figure: quotation(
      "6. If existing log entry has same index and term as snapshot's last included entry, retain log entries following it and reply. 7. Discard the entire log. 8. Reset state machine using snapshot contents.",
    ),
    source: tr("Figure 13"),
    hint: tr(
      "Ignore a snapshot that ends at or before `commitIndex`. Otherwise, the new log is `{ term }`, and then `entriesFrom(index + 1)` only if `entryAt(index)` has that term.",
    ),
    start: "",
    solution: `\
  if (index <= commitIndex) return;
  const rest = entryAt(index)?.term === term ? entriesFrom(index + 1) : [];
  log = [{ term }, ...rest];
  lastIncludedIndex = index;
  snapshot = data;
  loadState(data);
  commitIndex = index;
  lastApplied = index;`,
    mistakes: [
      {
        change: ["index <= commitIndex", "index <= lastIncludedIndex"],
        kinds: ["RolledBack"],
        when: ({ args, before }) => args.leaderCommit < Number(before.lastApplied),
        reply: tr("This snapshot is late: the server has applied later entries already. Ignore one that ends at or before `commitIndex`."),
      },
      {
        change: ["[{ term }, ...rest]", "[{ term }]"],
        kinds: ["SuffixLost"],
        reply: tr("This snapshot covers only the beginning of the log. If the log has the snapshot's last entry, keep what follows."),
      },
      {
        change: ["entryAt(index)?.term === term ? entriesFrom(index + 1) : []", "entriesFrom(index + 1)"],
        kinds: ["SuffixKept"],
        when: ({ args, before }) => args.leaderCommit < before.log.length,
        reply: tr("These entries are from a deposed leader. Keep what follows only if entry `index` has the snapshot's term."),
      },
      {
        change: ["  lastApplied = index;", ""],
        kinds: ["AppliedAgain"],
        reply: tr("The snapshot has the effect of its entries, so they count as applied. Set `lastApplied`."),
      },
      {
        change: ["  loadState(data);\n", ""],
        kinds: ["WrongState"],
        when: ({ name }) => name === "InstallSnapshot",
        reply: tr("The entries in the snapshot are skipped, but their effect is missing. `loadState(data)` gives it to the state machine."),
      },
      {
        change: ["  snapshot = data;\n", ""],
        kinds: ["WrongSnapshot"],
        reply: tr("The server needs this snapshot again after a restart, and as a leader. Keep it in `snapshot`."),
      },
      {
        change: ["index <= commitIndex", "index <= lastIndex()"],
        kinds: ["NotInstalled"],
        when: ({ args, before }) => args.leaderCommit <= before.log.length,
        reply: tr("A long log isn't enough: its entries may be from a deposed leader. Only those up to `commitIndex` are certain."),
      },
    ],
  },
  17: {
    ...STORE,
    lesson: "client-retry-session",
    topic: "once",
    chart: chartOf,
    why: tr(
      "A client without an answer can't know whether its command was executed, so it asks again. Then the log has the command twice, and Raft commits both.",
    ),
    task: tr("Change `execute` so that it **runs each command only once**, and returns the same result for a repeat."),
    needs: [
      ["sessions", tr("An empty object for what you need to remember")],
      ["saveState, loadState", tr("Change them so that snapshots include the sessions")],
    ],
    figure: quotation(
      "The state machine tracks the latest serial number processed for each client, along with the associated response. If it receives a command whose serial number has already been executed, it responds immediately without re-executing the request.",
    ),
    source: "§8",
    hint: tr(
      "Keep `{ serial, result }` in `sessions[command.client]`. An attempt can also arrive after the client's next command. The table is part of the state machine, so a snapshot needs it.",
    ),
    start: `\
function onCommand(command, answer) {
  propose(command, answer);
}
function execute(command) {
  return operate(command);
}
const saveState = () => structuredClone({ values });
const loadState = (saved) => ({ values } = structuredClone(saved));`,
    solution: `\
function onCommand(command, answer) {
  propose(command, answer);
}
function execute(command) {
  const session = sessions[command.client];
  if (session && command.serial <= session.serial) return session.result;
  const result = operate(command);
  sessions[command.client] = { serial: command.serial, result };
  return result;
}
const saveState = () => structuredClone({ values, sessions });
const loadState = (saved) => ({ values, sessions } = structuredClone(saved));`,
    mistakes: [
      {
        change: [
          "  propose(command, answer);\n}\nfunction execute(command) {\n  const session = sessions[command.client];\n  if (session && command.serial <= session.serial) return session.result;",
          "  const session = sessions[command.client];\n  if (session && command.serial <= session.serial) return answer(session.result);\n  propose(command, answer);\n}\nfunction execute(command) {",
        ],
        kinds: ["AppliedTwice"],
        reason: "Pending",
        when: ifCode(/function onCommand(?:(?!\n\})[^])*(sessions|serial)/),
        reply: tr(
          "A check in `onCommand` comes too early: the first attempt was in the log, but not applied yet. Check in `execute`, on every server.",
        ),
      },
      {
        change: ["({ values, sessions } =", "({ values } ="],
        kinds: ["AppliedTwice"],
        reason: "AfterSnapshot",
        reply: tr(
          "This server got its state from a snapshot that didn't include the table. Both `saveState` and `loadState` need `sessions`.",
        ),
      },
      {
        change: ["structuredClone({ values, sessions })", "({ values: { ...values }, sessions })"],
        kinds: ["Skipped"],
        reason: "Loaded",
        reply: tr("This server got its state from a snapshot. Is the snapshot a copy? If it shares `sessions`, later commands change it."),
      },
      {
        change: ["command.serial <= session.serial", "command.serial === session.serial"],
        kinds: ["AppliedTwice"],
        reason: "Older",
        reply: tr(
          "This attempt was so late that its client's next command was executed before it. Every serial number up to the latest is a repeat.",
        ),
      },
      {
        change: ["if (session && ", 'if (command.type === "add" && session && '],
        kinds: ["AppliedTwice"],
        reason: "Set",
        reply: tr('A repeated "set" is unsafe too: it undoes what another client wrote in between. Check every write for a repeat.'),
      },
      {
        change: ["if (session && ", "if (session?.result !== undefined && "],
        kinds: ["AppliedTwice"],
        reason: "NoResult",
        reply: tr(
          "The first attempt had the result `undefined`, because its key had no value. Detect a repeat by its serial number, not by its result.",
        ),
      },
      {
        change: ["return session.result;", "return;"],
        kinds: ["WrongAnswer"],
        reason: "Repeat",
        reply: tr("The client never got the first answer. Keep the result in the table and return it again."),
      },
      {
        change: ["  sessions[command.client] = { serial: command.serial, result };\n", ""],
        kinds: ["AppliedTwice"],
        when: (_, { reason }) => reason !== "AfterSnapshot",
        reply: tr(
          "This command was executed before, in an earlier entry. Remember each client's latest serial number, and look at it first.",
        ),
      },
    ],
    slips: [
      {
        change: ["const session = sessions[command.client];", "const session = Object.values(sessions)[0];"],
        kinds: ["Skipped"],
        when: (_call, _failure, code) => !/(\w\[|get\()(command\.)?client[\])][^]*operate/.test(code),
        reply: tr(
          "Each client numbers its own requests, so two clients use the same serial numbers. Look up the session by `command.client`.",
        ),
      },
    ],
  },
  18: {
    ...STORE,
    lesson: "client-without-answer",
    topic: "answer",
    chart: chartOf,
    why: tr(
      "The result exists only when the entry is applied, so the leader must remember who waits for it. In the meantime, it may be deposed.",
    ),
    task: tr(
      "Change `propose` and `onApplied` so that **each client gets the result of its own command**. Clients retry if they get no answer.",
    ),
    needs: [
      ["waiting", tr("A map from each request to the function that answers it")],
      ["answer(result)", tr("Sends the result to the client")],
    ],
    figure: quotation("If command received from client: append entry to local log, respond after entry applied to state machine."),
    source: tr("Figure 2, Leaders"),
    hint: tr(
      "`lastIndex()` is the index of the new entry. Another leader may put another entry there, so keep the term, too: an index and a term together name one entry.",
    ),
    start: `\
function propose(command, answer) {
  log.push({ term: currentTerm, command });
  onHeartbeat();
}
function onApplied(index, entry, result) {
}`,
    solution: `\
function propose(command, answer) {
  log.push({ term: currentTerm, command });
  waiting.set(lastIndex(), { term: currentTerm, answer });
  onHeartbeat();
}
function onApplied(index, entry, result) {
  const client = waiting.get(index);
  waiting.delete(index);
  if (client?.term === entry.term) client.answer(result);
}`,
    mistakes: [
      {
        change: ["client?.term === entry.term", 'client && state === "leader"'],
        kinds: ["Uncommitted", "WrongAnswer"],
        reason: "Replaced",
        when: ({ name }) => name === "onAppended",
        reply: tr("This server leads again, but another leader's entry has taken this index in between. Compare the entry's term."),
      },
      {
        change: ["client?.term === entry.term", "client"],
        kinds: ["Uncommitted", "WrongAnswer"],
        reason: "Replaced",
        reply: tr(
          "Another leader has put its own entry at this index, so the result belongs to another request. Compare the entry's term, too.",
        ),
      },
      {
        change: ["waiting.set(lastIndex(), { term: currentTerm, answer });", "answer(values[command.key]);"],
        kinds: ["Uncommitted"],
        reply: tr("This is too early: the entry isn't committed, and has no result yet. Answer in `onApplied`."),
      },
      {
        change: ["waiting.set(lastIndex()", "waiting.set(log.length - 1"],
        kinds: ["NoAnswer"],
        reason: "Compacted",
        when: ifCode(/log\.length|=\s*log\.push/),
        reply: tr("After a snapshot, an entry's place in `log` is no longer its index. `lastIndex()` is the index of the new entry."),
      },
      {
        change: ["client?.term", "client.term"],
        kinds: ["Thrown"],
        when: (_, { headline }) => /undefined/.test(headline),
        reply: tr(
          "Every server applies every entry, but only the server that the client asked has to answer. `waiting` may have nothing for this index.",
        ),
      },
    ],
  },
  19: {
    ...STORE,
    lesson: "read-index",
    topic: "read",
    given: WITH_READS,
    chart: chartOf,
    why: tr(
      "A read changes nothing, so it needs no entry. But without an entry, nothing proves that this server's state machine is up to date.",
    ),
    task: tr(
      "Change `onRead` and `isReady` so that the leader **answers a read only when that is safe**. It already adds an empty entry when its term begins.",
    ),
    needs: [["reads", tr("Add { key, answer } to this list, with fields of your own")], NAME.commitIndex, NAME.isMajority],
    figure: quotation(
      "First, a leader must have the latest information on which entries are committed. … Second, a leader must check whether it has been deposed before processing a read-only request.",
    ),
    source: "§8",
    hint: tr(
      "Thesis 6.4 has three conditions. The leader has committed an entry of its own term, and its `commitIndex` at that point is the read index. A majority has answered a round that began after the read arrived. `lastApplied` has reached the read index.",
    ),
    start: `\
function onRead({ key }, answer) {
  answer(values[key]);
}
function isReady(read) {
  return true;
}`,
    solution: `\
function onRead({ key }, answer) {
  reads.push({ key, answer, round: round + 1 });
  onHeartbeat();
}
function isReady(read) {
  if (entryAt(commitIndex).term !== currentTerm) return false;
  read.index ??= commitIndex;
  const others = peers.filter((peer) => confirmed[peer] >= read.round).length;
  return isMajority(others + 1) && lastApplied >= read.index;
}`,
    mistakes: [
      {
        change: ["isMajority(others + 1)", "others > 0"],
        kinds: ["Unconfirmed"],
        reason: "Minority",
        reply: tr(
          "The leader and one follower are only two of five. Two followers must answer a round that begins after the read has arrived.",
        ),
      },
      {
        change: ["round: round + 1", "round"],
        kinds: ["Unconfirmed"],
        when: ifCode(/confirmed/),
        reply: tr(
          "A heartbeat from before the read proves nothing about now. A majority must answer a round that begins after the read has arrived.",
        ),
      },
      {
        change: [
          "  const others = peers.filter((peer) => confirmed[peer] >= read.round).length;\n  return isMajority(others + 1) && ",
          "  return ",
        ],
        kinds: ["Unconfirmed"],
        reply: tr("A leader may not know that it was deposed. Start a round of heartbeats, and wait until a majority has answered it."),
      },
      {
        change: ["  if (entryAt(commitIndex).term !== currentTerm) return false;\n", ""],
        kinds: ["ReadBeforeCommit"],
        reply: tr(
          "A new leader has all committed entries, but doesn't know which they are. Wait until the entry at `commitIndex` is from `currentTerm`.",
        ),
      },
      {
        change: [" && lastApplied >= read.index", ""],
        kinds: ["ReadBeforeApply"],
        reply: tr(
          "Applying can lag behind committing. Once the leader has committed an entry of its term, note `commitIndex`, and wait until `lastApplied` has reached it.",
        ),
      },
      {
        change: ["others + 1", "others"],
        kinds: ["NoAnswer"],
        when: (_, { running }) => running === 3,
        reply: tr("Can `isReady` say yes in this run? The leader is part of its own majority."),
      },
    ],
  },
  20: {
    lesson: "election-disruption-pre-vote",
    topic: "preVote",
    why: tr("A server that is cut off raises its term with each timeout. When it returns, that term deposes a healthy leader."),
    task: tr(
      "Write the three functions so that a server **starts an election only if a majority would vote for it**. Right now, every timeout starts an election.",
    ),
    needs: [
      ['ask("PreVote", term)', tr("Asks the others if they would vote for this server in the next term")],
      ["votes, startElection()", tr("Count the replies, and then start the election")],
      ["isUpToDate, hearsLeader", tr("They decide whether this server would vote")],
    ],
    figure: quotation(
      "A candidate only increments its term if it first learns from a majority of the cluster that they would be willing to grant the candidate their votes (if the candidate's log is sufficiently up-to-date, and the voters have not received heartbeats from a valid leader for at least a baseline election timeout).",
    ),
    source: tr("Thesis 9.6"),
    hint: tr(
      '`PreVote` changes nothing, so it doesn\'t call `seeTerm`. `onPreVote` is like `onVote`: it counts only while the state is "precandidate", and only replies to a request for `currentTerm + 1`.',
    ),
    faults: NETWORK,
    given: WITH_PRE_VOTE,
    check,
    start: `\
function onElectionTimeout() {
  startElection();
}
function PreVote({ term, lastLogIndex, lastLogTerm }) {
}
function onPreVote(peer, args, reply) {
}`,
    solution: `\
function onElectionTimeout() {
  state = "precandidate";
  votes = new Set([me]);
  ask("PreVote", currentTerm + 1);
}
function PreVote({ term, lastLogIndex, lastLogTerm }) {
  const voteGranted = !hearsLeader() && isUpToDate(lastLogIndex, lastLogTerm);
  return { term: currentTerm, voteGranted };
}
function onPreVote(peer, args, reply) {
  seeTerm(reply.term);
  if (state !== "precandidate" || args.term !== currentTerm + 1) return;
  if (reply.voteGranted) votes.add(peer);
  if (isMajority(votes.size)) startElection();
}`,
    mistakes: [
      {
        change: ['ask("PreVote", currentTerm + 1)', 'ask("PreVote", ++currentTerm + 1)'],
        kinds: ["NoPreVote"],
        when: ({ name }) => name === "onElectionTimeout",
        reply: tr("The term must stay as it is until a majority has said yes. Only the request carries the next term."),
      },
      {
        change: ["  const voteGranted =", "  seeTerm(term);\n  const voteGranted ="],
        kinds: ["Bound", "ChangedVote"],
        when: ({ name }) => name === "PreVote",
        reply: tr(
          "This treats the pre-vote as a vote. Its term hasn't begun, so don't call `seeTerm`, `vote` or `restartElectionTimer` here.",
        ),
      },
      {
        change: ["startElection();\n}", "{ currentTerm += 1; votedFor = me; becomeLeader(); }\n}"],
        kinds: ["LedWithoutMajority", "NoPreVote"],
        when: ({ name, after }) => name === "onPreVote" && after.state === "leader",
        reply: tr("Pre-votes aren't votes: a server can give one to every candidate. After a majority of them, the real election begins."),
      },
      {
        change: ["!hearsLeader() && ", ""],
        kinds: ["GrantedWithLeader"],
        reply: tr("A server that has a leader needs no election. Say no if `hearsLeader()`."),
      },
      {
        change: ['state !== "precandidate" || ', ""],
        kinds: ["NoPreVote"],
        when: ({ name, reply }) => name === "onPreVote" && Boolean(reply.voteGranted),
        reply: tr(
          "The server counted replies from another round. Reset `votes` for each round. Count only replies for this term, and only as a precandidate.",
        ),
      },
      {
        change: ["new Set([me])", "new Set()"],
        kinds: ["NoElection"],
        reply: tr("Can `votes` become a majority in this run? A server counts its own pre-vote, too."),
      },
      {
        change: ["  seeTerm(reply.term);\n", ""],
        kinds: ["IgnoredReply"],
        reply: tr("The term in a reply is real, unlike that in the request. Call `seeTerm` with it."),
      },
    ],
  },
};
