// The given code of the exercises of Figure 2, and helpers for the text of a learner's file.
import { tr } from "../../language/tr.js";
/** @import { Piece } from "../types.js" */

/** Makes a comment for the learner's file. Its translation has as many lines, so line numbers are the same in all languages. */
export const comment = (/** @type {string} */ text) => text.replace(/^/gm, "// ");

/** Replaces each comment and docstring in JavaScript or Python with `//`. @param {string} text */
export const withoutCommentText = (text) => text.replace(/(\/\/|#).*|"""[^]*?"""/g, "//");

/** Whether two texts differ at most in the wording of their comments, as two translations do. @param {string} one @param {string} other */
export const isSameCode = (one, other) => withoutCommentText(one) === withoutCommentText(other);

/** A line with `«3»` is the placeholder for exercise 3. */
export const FIGURE_2 = `\
${comment(tr("Each of the five servers runs this file. `me` is its number, and `peers`\nhas the numbers of the other four."))}
let currentTerm = 0, votedFor = null;
let log = [{ term: 0 }];              ${comment(tr("log[1] is the first entry"))}
let state = "follower", commitIndex = 0;
let votes = new Set();                ${comment(tr("on a candidate: who has voted for it"))}
let nextIndex = {}, matchIndex = {};  ${comment(tr("on a leader: a number for each peer"))}

${comment(tr("The names of the variables that survive a crash."))}
«12»

const lastIndex = () => log.length - 1;
const lastTerm = () => log[lastIndex()].term;
const isMajority = (servers) => servers > (peers.length + 1) / 2;

// ── ${tr("Elections")} ──

${comment(tr("This server has heard from no leader for 300 to 600 ms."))}
function onElectionTimeout() {
«3»
}

${comment(tr("A candidate asks for this server's vote. The result is sent back."))}
function RequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
  seeTerm(term);
  const voteGranted =
    isUpToDate(lastLogIndex, lastLogTerm) && vote(term, candidateId);
  if (voteGranted) restartElectionTimer();
  return { term: currentTerm, voteGranted };
}

${comment(tr("Returns true if this server gives the candidate its vote."))}
function vote(term, candidateId) {
«1»
}

${comment(tr("Returns true if the candidate's log is at least as up-to-date as `log`."))}
function isUpToDate(lastLogIndex, lastLogTerm) {
«11»
}

${comment(tr("`peer` has replied to the request `args` with { term, voteGranted }."))}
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

${comment(tr("Called first with the term of every request and every reply."))}
function seeTerm(term) {
«2»
}

// ── ${tr("The log")} ──

${comment(tr("A client asks the leader to do something."))}
function onCommand(command) {
  log.push({ term: currentTerm, command });
  onHeartbeat();
}

${comment(tr("Called on the leader every 100 ms."))}
function onHeartbeat() {
  for (const peer of peers) sendEntries(peer);
}

function sendEntries(peer) {
«6»
}

${comment(tr("A leader sends entries, or none. The result is sent back."))}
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

${comment(tr("Returns true if this server accepts the leader of `term`."))}
function follow(term) {
«5»
}

${comment(tr("Returns true if `log` has the entry that comes before the new ones."))}
function fits(prevLogIndex, prevLogTerm) {
«7»
}

${comment(tr("entries[0] belongs at log[prevLogIndex + 1], and so on."))}
function store(prevLogIndex, entries) {
«8»
}

${comment(tr("`peer` has replied to the request `args` with { term, success }."))}
function onAppended(peer, args, reply) {
  seeTerm(reply.term);
  if (state !== "leader" || args.term !== currentTerm) return;
«9»
  commit();
}

${comment(tr("Raises commitIndex as far as it is safe."))}
function commit() {
«10»
}`;

/**
 * Splits given code at its placeholders, and fills them.
 *
 * @param {(exercise: number) => Piece} part returns the piece for an exercise
 * @param {string} [given]
 * @returns {Piece[]}
 */
export const pieces = (part, given = FIGURE_2) =>
  given.split(/\n«(\d+)»\n/).map((text, index) => (index % 2 ? { ...part(Number(text)), exercise: Number(text) } : { text }));

/** @param {Piece[]} file */
export const joined = (file) => file.map(({ text }) => text).join("\n");
