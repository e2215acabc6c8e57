// The given code of the exercises beyond Figure 2. A line with `«14»` is the placeholder for exercise 14.
import { EXERCISES } from "./exercises.js";
import { comment, joined, pieces } from "./raft-file.js";
import { tr } from "../../language/tr.js";

/** All of Raft, with our solutions. */
export const OUR_RAFT = joined(pieces((exercise) => ({ text: EXERCISES[exercise - 1].solution })));

/** Applies replacements to a file. Throws if one doesn't match. @param {string} file @param {[string, string][]} changes */
function changed(file, ...changes) {
  for (const [old, replacement] of changes) {
    if (!file.includes(old)) throw new Error(`The given file has no “${old}”.`);
    file = file.replace(old, replacement);
  }
  return file;
}

/** The source of our Raft's functions from `first` to `last`, with their comments. @param {string} first */
function functions(first, last = first) {
  const blocks = OUR_RAFT.split("\n\n");
  const [from, to] = [first, last].map((name) => blocks.findIndex((block) => block.includes(`function ${name}(`)));
  return blocks.slice(from, to + 1).join("\n\n");
}

export const WITH_HINTS = changed(
  OUR_RAFT,
  [
    "  const success = follow(term) && fits(prevLogIndex, prevLogTerm);\n  if (success) {",
    "  if (!follow(term)) return { term: currentTerm, success: false };\n  const success = fits(prevLogIndex, prevLogTerm);\n  if (success) {",
  ],
  [
    "  return { term: currentTerm, success };\n}\n",
    `\
  return { term: currentTerm, success, ...(success ? {} : hint(prevLogIndex)) };
}

${comment(tr("hint: this follower has no entry that fits. Its reply gets the fields that\n  this returns.\ngoBack: the leader has got that reply to its request `args`."))}
«13»
`,
  ],
  ["nextIndex[peer] = Math.max(matchIndex[peer] + 1, args.prevLogIndex);", "goBack(peer, args, reply);"],
);

export const WITH_PRE_VOTE = changed(
  OUR_RAFT,
  ["\n\n", `\nlet heardAt = -Infinity;              ${comment(tr("when it last heard from a leader"))}\n\n`],
  [
    functions("onElectionTimeout"),
    `\
${comment(tr("Starts the real election."))}
function startElection() {
  state = "candidate";
  currentTerm += 1;
  votedFor = me;
  votes = new Set([me]);
  ask("RequestVote", currentTerm);
}

${comment(tr('Sends "RequestVote" or "PreVote" for this term to all others.'))}
function ask(name, term) {
  for (const peer of peers) {
    send(peer, name, {
      term, candidateId: me,
      lastLogIndex: lastIndex(), lastLogTerm: lastTerm(),
    });
  }
}

const hearsLeader = () => state === "leader" || Date.now() - heardAt < 300;

${comment(tr('onElectionTimeout: no leader for 300 to 600 ms. A server may be a\n  "precandidate".\nPreVote: another server asks. Return { term, voteGranted }.\nonPreVote: `peer` has replied to the PreVote `args`.'))}
«20»`,
  ],
  ["  restartElectionTimer();\n  return true;", "  restartElectionTimer();\n  heardAt = Date.now();\n  return true;"],
);

export const OPERATE = `\
${comment(tr('Carries out a command, and returns its result: the new value for "add", and\nthe value until now for "set" and "get".'))}
function operate({ type, key, value }) {
  const old = values[key];
  if (type === "set") values[key] = value;
  if (type === "add") return (values[key] = (old ?? 0) + value);
  return old;
}`;

export const PEEK = `\
${comment(tr("The check calls this to compare the state machine with the committed entries."))}
function peek(key) {
  return values[key];
}`;

export const WITH_STORE = `\
${comment(tr("Each of the five servers runs this file. `me` is its number, and `peers`\nhas the numbers of the other four."))}
let currentTerm = 0, votedFor = null;
let state = "follower", commitIndex = 0, lastApplied = 0;
let votes = new Set();                ${comment(tr("on a candidate: who has voted for it"))}
let nextIndex = {}, matchIndex = {};  ${comment(tr("on a leader: a number for each peer"))}
let log = [{ term: 0 }];
let snapshot = null, lastIncludedIndex = 0;
let values = {}, sessions = {};       ${comment(tr("the state machine"))}
const waiting = new Map();            ${comment(tr("the clients that wait for this server"))}

const onDisk = ["currentTerm", "votedFor", "log", "snapshot", "lastIncludedIndex"];

const lastTerm = () => entryAt(lastIndex()).term;
const isMajority = (servers) => servers > (peers.length + 1) / 2;

// ── ${tr("Elections")} ──

${functions("onElectionTimeout", "seeTerm")}

// ── ${tr("The log")} ──

${comment(tr("Called on the leader every 100 ms."))}
function onHeartbeat() {
  for (const peer of peers) replicate(peer);
}

function sendEntries(peer) {
  const prevLogIndex = nextIndex[peer] - 1;
  send(peer, "AppendEntries", {
    term: currentTerm, leaderId: me,
    prevLogIndex, prevLogTerm: entryAt(prevLogIndex)?.term,
    entries: entriesFrom(nextIndex[peer]),
    leaderCommit: commitIndex,
  });
}

function AppendEntries({ term, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
  seeTerm(term);
  const success = follow(term) && has(prevLogIndex, prevLogTerm);
  if (success) {
    for (const [i, entry] of entries.entries()) {
      const index = prevLogIndex + 1 + i;
      if (has(index, entry.term)) continue;
      deleteFrom(index);
      log.push(entry);
    }
    const lastNew = prevLogIndex + entries.length;
    commitIndex = Math.max(commitIndex, Math.min(leaderCommit, lastNew));
    apply();
  }
  return { term: currentTerm, success };
}

${comment(tr("What the snapshot has replaced is committed, so the leader has the same."))}
function has(index, term) {
  return index < lastIncludedIndex || entryAt(index)?.term === term;
}

${functions("follow")}

${functions("onAppended")}

function commit() {
${EXERCISES[9].solution.replace("log[n]", "entryAt(n)")}
  apply();
}

// ── ${tr("Snapshots")} ──

${comment(tr("`snapshot` replaces the entries up to lastIncludedIndex. log[0] stands for\nthe last of them, and has only its term. log[1] is the entry after it.\nentryAt is undefined beyond the end. deleteFrom also deletes `index` itself.\nonLogFull is called when the log has 6 entries that are applied."))}
«14»

${comment(tr("replicate: sends a follower what it needs next.\nonInstalled: `peer` has replied to the InstallSnapshot `args` with { term }."))}
«15»

function InstallSnapshot({ term, lastIncludedIndex, lastIncludedTerm, data }) {
  seeTerm(term);
  if (follow(term)) install(lastIncludedIndex, lastIncludedTerm, data);
  return { term: currentTerm };
}

${comment(tr("The leader's snapshot `data` ends with entry `index`, which is from `term`."))}
function install(index, term, data) {
«16»
}

${comment(tr("The server starts, and has read its disk."))}
function onStart() {
  if (snapshot) loadState(snapshot);
  commitIndex = lastApplied = lastIncludedIndex;
}

// ── ${tr("Clients")} ──

${comment(tr("A command is { client, serial, type, key, value }. Each client counts its\ncommands in `serial`, and repeats one until it has the answer.\nonCommand: a client asks the leader.\nexecute: each server calls it for each committed entry.\nsaveState and loadState: what a snapshot has."))}
«17»

${comment(tr("propose: on the leader. answer(result) goes back to the client that asks.\nonApplied: on each server. It has executed the entry at this index."))}
«18»

function apply() {
  while (lastApplied < commitIndex) {
    lastApplied += 1;
    const entry = entryAt(lastApplied);
    if (entry.command) onApplied(lastApplied, entry, execute(entry.command));
  }
}

${OPERATE}

${PEEK}`;

export const WITH_READS = changed(
  WITH_STORE,
  [
    "\n\nconst onDisk",
    `
let reads = [];                       ${comment(tr("on a leader: those that wait"))}
let round = 0;                        ${comment(tr("counts the rounds of heartbeats"))}
const confirmed = {};                 ${comment(tr("the last round that each peer has answered"))}

const onDisk`,
  ],
  [
    "    matchIndex[peer] = 0;\n  }\n",
    `    matchIndex[peer] = 0;\n  }\n  reads = [];\n  log.push({ term: currentTerm });  ${comment(tr("a no-op, so that it can commit soon"))}\n`,
  ],
  [
    `${comment(tr("Called on the leader every 100 ms."))}\nfunction onHeartbeat() {\n`,
    `${comment(tr("Called on the leader every 100 ms. Its state machine is slow: it catches up\nonly here."))}\nfunction onHeartbeat() {\n  apply();\n  answerReads();\n  round += 1;\n`,
  ],
  ["    leaderCommit: commitIndex,\n", "    leaderCommit: commitIndex, round,\n"],
  ["  if (reply.success) {", "  confirmed[peer] = Math.max(confirmed[peer] ?? 0, args.round);\n  if (reply.success) {"],
  ["commitIndex = n;\n  }\n  apply();", "commitIndex = n;\n  }\n  answerReads();"],
  [
    `// ── ${tr("Clients")} ──`,
    `\
// ── ${tr("Reads")} ──

${comment(tr("Called after each reply, and whenever the state machine has caught up."))}
function answerReads() {
  const ready = reads.filter(isReady);
  reads = reads.filter((read) => !ready.includes(read));
  for (const { key, answer } of ready) answer(values[key]);
}

${comment(tr("onRead: a client asks the leader for the value of a key.\nisReady: whether one of `reads` may be answered now.\nonHeartbeat() raises `round` and sends it to all. confirmed[peer] is the last\nround that a peer has answered, or undefined."))}
«19»

// ── ${tr("Clients")} ──`,
  ],
);
