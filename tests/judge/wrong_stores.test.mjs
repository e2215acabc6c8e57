// Mistakes of other designs than ours, which no mutant has. A scene must find each, and name its cause.
import assert from "node:assert/strict";
import { test } from "node:test";
import { sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";
import { changed, STORE } from "./stores.mjs";

const CONFIRM = "confirmed[peer] = Math.max(confirmed[peer] ?? 0, args.round);";
const lease = (from, ms) => [
  ...["let round = 0;", "let round = 0, since = {};", "  reads = [];\n", "  reads = [];\n  since = {};\n"],
  ...["commitIndex, round,", "commitIndex, round, sentAt: Date.now(),", CONFIRM, `${CONFIRM} since[peer] = ${from};`],
  "  reads.push(",
  `  apply();
  const isLeased = isMajority(1 + peers.filter((peer) => Date.now() - since[peer] < ${ms}).length);
  if (isLeased && entryAt(commitIndex).term === currentTerm) return answer(values[key]);
  reads.push(`,
];
const PRE_VOTE = [
  "  restartElectionTimer();\n  return true;",
  "  restartElectionTimer();\n  [heardAt, willing] = [Date.now(), null];\n  return true;",
  "function onElectionTimeout() {",
  `let heardAt = -Infinity, willing = null;
  function onElectionTimeout() {
    willing = new Set([me]);
    for (const peer of peers) send(peer, "PreVote", { term: currentTerm + 1, candidateId: me, lastLogIndex: lastIndex(), lastLogTerm: lastTerm() });
  }
  const PreVote = ({ lastLogIndex, lastLogTerm }) =>
    ({ term: currentTerm, voteGranted: state !== "leader" && Date.now() - heardAt >= 300 && isUpToDate(lastLogIndex, lastLogTerm) });
  function onPreVote(peer, args, reply) {
    seeTerm(reply.term);
    if (state !== "leader" && args.term === currentTerm + 1 && reply.voteGranted && isMajority(willing?.add(peer).size)) campaign();
  }
  function campaign() {`,
];

const MISTAKES = [
  ["finds a repeat by its result", /twice\nThe first attempt had the result undefined/, "if (session && ", "if (session?.result && "],
  ["takes a set for idempotent", /twice\nA repeated "set"/, "if (session && ", 'if (command.type === "add" && session && '],
  [
    "loses an undefined result in a snapshot of JSON",
    /twice\n.*from a snapshot[^]*got from a leader/,
    ...["if (session && ", 'if (session && "result" in session && ', "structuredClone(saved)", "JSON.parse(JSON.stringify(saved))"],
  ],
  [
    "installs a snapshot without its clients",
    /twice\n.*from a snapshot[^]*got from a leader/,
    "  loadState(data);",
    "  values = { ...data.values };",
  ],
  [
    "starts with commitIndex 0",
    /takes lastApplied back.*\n.*onStart must restore[^]*first message/,
    ...["commitIndex = lastApplied = last", "lastApplied = last", "let n = commitIndex + 1", "let n = lastApplied + 1"],
    ...["entryAt(commitIndex).term", "entryAt(commitIndex)?.term"],
  ],
  [
    "moves a message to the end of its snapshot, with all its entries",
    /puts the leader's entry \d+ at index.*\nThis message begins inside/,
    ...["const index = prevLogIndex + 1", "const index = Math.max(prevLogIndex, lastIncludedIndex) + 1"],
  ],
  [
    "lets a read join a round that is under way",
    /before the read[^]*confirm an earlier one/,
    "round: round + 1",
    "round: reads[0]?.round ?? round + 1",
  ],
  [
    "counts the replies to a round, and not the followers",
    /only two of five[^]*arrive twice/,
    ...[CONFIRM, "confirmed[args.round] = (confirmed[args.round] ?? 0) + 1;"],
    ...[
      "peers.filter((peer) => confirmed[peer] >= read.round).length",
      "Math.max(0, ...Object.keys(confirmed).map((at) => at >= read.round && confirmed[at]))",
    ],
  ],
  ["counts a lease from the arrival of replies", /rely on a lease[^]*old heartbeats/, ...lease("Date.now()", 50)],
  ["has a lease while its followers still vote", /rely on a lease[^]*right away/, ...lease("args.sentAt", 150)],
  ["has a lease, and refuses only pre-votes", /rely on a lease[^]*right away/, ...lease("args.sentAt", 150), ...PRE_VOTE],
];

for (const [mistake, expected, ...changes] of sampleOf(MISTAKES, 12)) {
  test(`a store that ${mistake} is refused`, () => {
    assert.match(judge("store", changed(STORE, ...changes), { runs: 0, isVerdictOnly: true }).output, expected);
  });
}
