// The Raft that the exercises are parts of.
/** @import { Piece } from "./types.js" */

/** A line with `«3»` is the place of exercise 3. */
export const FIGURE_2 = `\
// Each of the five servers runs this file. \`me\` is its number, and \`peers\`
// has the numbers of the other four.
let currentTerm = 0, votedFor = null;
let log = [{ term: 0 }];              // log[1] is the first entry
let state = "follower", commitIndex = 0;
let votes = new Set();                // on a candidate: who has voted for it
let nextIndex = {}, matchIndex = {};  // on a leader: a number for each peer

// The names of the variables that survive a crash.
«12»

const lastIndex = () => log.length - 1;
const lastTerm = () => log[lastIndex()].term;
const isMajority = (servers) => servers > (peers.length + 1) / 2;

// ── Elections ──

// This server has heard from no leader for 300 to 600 ms.
function onElectionTimeout() {
«3»
}

// A candidate asks for this server's vote. The result is sent back.
function RequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
  seeTerm(term);
  const voteGranted =
    isUpToDate(lastLogIndex, lastLogTerm) && vote(term, candidateId);
  if (voteGranted) restartElectionTimer();
  return { term: currentTerm, voteGranted };
}

// Returns true if this server gives the candidate its vote.
function vote(term, candidateId) {
«1»
}

// Returns true if the candidate's log is at least as up-to-date as \`log\`.
function isUpToDate(lastLogIndex, lastLogTerm) {
«11»
}

// \`peer\` has replied to the request \`args\` with { term, voteGranted }.
function onVote(peer, args, reply) {
  seeTerm(reply.term);
«4»
}

function becomeLeader() {
  state = "leader";
  for (const peer of peers) {
    nextIndex[peer] = lastIndex() + 1;
    matchIndex[peer] = 0;
  }
  onHeartbeat();
}

// Called first with the term of every request and every reply.
function seeTerm(term) {
«2»
}

// ── The log ──

// A client asks the leader to do something.
function onCommand(command) {
  log.push({ term: currentTerm, command });
  onHeartbeat();
}

// Called on the leader every 100 ms.
function onHeartbeat() {
  for (const peer of peers) sendEntries(peer);
}

function sendEntries(peer) {
«6»
}

// A leader sends entries, or none. The result is sent back.
function AppendEntries(args) {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = args;
  seeTerm(term);
  const success = follow(term) && fits(prevLogIndex, prevLogTerm);
  if (success) {
    store(prevLogIndex, entries);
    const lastNew = prevLogIndex + entries.length;
    commitIndex = Math.max(commitIndex, Math.min(leaderCommit, lastNew));
  }
  return { term: currentTerm, success };
}

// Returns true if this server accepts the leader of \`term\`.
function follow(term) {
«5»
}

// Returns true if \`log\` has the entry that comes before the new ones.
function fits(prevLogIndex, prevLogTerm) {
«7»
}

// entries[0] belongs at log[prevLogIndex + 1], and so on.
function store(prevLogIndex, entries) {
«8»
}

// \`peer\` has replied to the request \`args\` with { term, success }.
function onAppended(peer, args, reply) {
  seeTerm(reply.term);
  if (state !== "leader" || args.term !== currentTerm) return;
«9»
  commit();
}

// Raises commitIndex as far as it is safe.
function commit() {
«10»
}`;

/**
 * The whole file.
 *
 * @param {(exercise: number) => Piece} part the piece for each exercise
 * @param {string} [given]
 * @returns {Piece[]}
 */
export const pieces = (part, given = FIGURE_2) =>
  given.split(/\n«(\d+)»\n/).map((text, at) => (at % 2 ? { ...part(Number(text)), exercise: Number(text) } : { text }));

/** @param {Piece[]} file */
export const joined = (file) => file.map(({ text }) => text).join("\n");
