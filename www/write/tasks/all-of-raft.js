// The whole-file task All of Raft: its initial file, and its typical mistakes.
import { ALL_FAULTS } from "./exercises.js";
import { tr } from "../../language/tr.js";
import { comment } from "./raft-file.js";
/** @import { Dialect, Mistake, Task } from "../types.js" */

const EMPTY = `\
${comment(tr('Each of the five servers runs this file. It has:\n  me                      its number, from 1 to 5\n  peers                   the numbers of the other four\n  send(peer, name, args)  sends "RequestVote" or "AppendEntries"\n  restartElectionTimer()  with a new random time, 300 to 600 ms\nRequests and replies can be lost, come late, or arrive twice. They and the\nentries may have fields of your own.\nWhen commitIndex rises, the entries are applied and the clients answered.'))}

let currentTerm = 0, votedFor = null;
let log = [{ term: 0 }];  ${comment(tr("log[1] is the first entry: { term, command }"))}
let state = "follower";   ${comment(tr('or "candidate", or "leader"'))}
let commitIndex = 0;

${comment(tr("The names of the variables that survive a crash."))}
const onDisk = [];

${comment(tr("The election timer has elapsed. A leader has none."))}
function onElectionTimeout() {
}

${comment(tr("Return { term, voteGranted }."))}
function RequestVote({ term, candidateId, lastLogIndex, lastLogTerm }) {
}

${comment(tr("`peer` has replied to the RequestVote `args`."))}
function onVote(peer, args, reply) {
}

${comment(tr("A client asks the leader."))}
function onCommand(command) {
}

${comment(tr("Called on the leader every 100 ms."))}
function onHeartbeat() {
}

${comment(tr("Return { term, success }."))}
function AppendEntries({ term, leaderId, prevLogIndex, prevLogTerm, entries, leaderCommit }) {
}

${comment(tr("`peer` has replied to the AppendEntries `args`."))}
function onAppended(peer, args, reply) {
}
`;

const peersIn = (/** @type {{ peer: number }[]} */ replies) => new Set(replies.map(({ peer }) => peer)).size;

/**
 * The typical mistakes. They are recognized from the run alone, because the code may have any structure.
 *
 * @param {Dialect["localName"]} localName spells the names in their replies
 * @returns {Mistake[]}
 */
export const mistakesWith = (localName) => [
  {
    kinds: ["CommittedWithoutMajority"],
    when: ({ replies, after }) => replies.some(({ args, reply }) => reply.success && args.term < after.currentTerm),
    reply: tr(
      `The leader got a yes to a request from an earlier term. Its log has changed since, so that yes confirms nothing. Compare \`args.term\` with \`${localName("currentTerm")}\`.`,
    ),
  },
  {
    kinds: ["CommittedWithoutMajority"],
    when: ({ replies, after }) => 2 <= peersIn(replies.filter(({ reply, lastIndex }) => reply.success && after.commitIndex <= lastIndex)),
    reply: tr("The leader's log may have grown since it sent this request. The reply confirms only what was in `args`."),
  },
  {
    kinds: ["Thrown", "Misuse"],
    when: ({ replies, before }) =>
      replies.some(({ args }) => args.term < before.currentTerm && before.log.length < args.prevLogIndex + args.entries?.length) &&
      Object.values(before.nextIndex ?? {}).some((next) => before.log.length + 1 < next),
    reply: tr(
      `\`${localName("nextIndex")}\` is beyond the log, after a reply to a request of an earlier term. The log was longer then. Compare \`args.term\` with \`${localName("currentTerm")}\`.`,
    ),
  },
  {
    kinds: ["LedWithoutMajority"],
    when: ({ replies, after }) => replies.some(({ args, reply }) => reply.voteGranted && args.term < after.currentTerm),
    reply: tr(
      `In this election, the candidate got a yes to a request from an earlier term. Compare \`args.term\` with \`${localName("currentTerm")}\`.`,
    ),
  },
  {
    kinds: ["LedWithoutMajority"],
    when: ({ replies }) =>
      replies.some(
        ({ peer, reply }, index) =>
          reply.voteGranted && replies.slice(0, index).some((other) => other.peer === peer && other.reply.voteGranted),
      ),
    reply: tr("The network delivered one server's yes twice in this election. Count the voters, not the replies."),
  },
  {
    kinds: ["LedWithoutMajority"],
    when: ({ replies }) => 2 <= peersIn(replies) && replies.some(({ reply }) => reply.voteGranted === false),
    reply: tr(`In this election, the candidate got a no. Is it counted as a vote? Look at \`reply.${localName("voteGranted")}\`.`),
  },
  {
    kinds: ["LedWithoutMajority"],
    when: ({ replies, earlierVoters }) =>
      2 <= new Set([...earlierVoters, ...replies.flatMap(({ peer, reply }) => (reply.voteGranted ? peer : []))]).size,
    reply: tr("Does the candidate still count the voters of an earlier election? Each election begins with only its own vote."),
  },
  {
    kinds: ["RefusedVote", "RecordedRefusedVote"],
    when: ({ before, after }) => before.currentTerm < after.currentTerm && after.votedFor !== null && after.votedFor === before.votedFor,
    reply: tr(`\`${localName("votedFor")}\` is the vote in the current term. In a new term, the server hasn't voted yet.`),
  },
  {
    when: ({ name, before, after }) => name !== "start" && after.currentTerm < before.currentTerm,
    reply: tr("A late message can carry an older term. Adopt a term only if it is higher."),
  },
  {
    kinds: ["NoCommit"],
    when: (_, { running }) => running === 3,
    reply: tr("The leader has the entry, too, so the leader and two followers are a majority."),
  },
  {
    kinds: ["CommittedOldTerm"],
    reply: tr(
      `You found the most famous trap in Raft: Figure 8 of the paper. Count replicas only for entries from \`${localName("currentTerm")}\`.`,
    ),
  },
  {
    kinds: ["Thrown"],
    when: (_, { headline }, code) =>
      RegExp(`\\bclass\\b[^]*[\\s;{}]${headline.match(/\.(\w+) is not a function/)?.[1]}\\(.*\\) *\\{`).test(code),
    reply: tr("Messages and the disk carry only data. An instance of a class comes back from them as a plain object, without its methods."),
  },
  {
    kinds: ["Storm"],
    reply: tr(
      `If each reply leads to a new request, every heartbeat and every duplicate starts one more chain of them. Send again only if the reply has moved \`${localName("nextIndex")}\`.`,
    ),
  },
];

/** @type {Task} */
export const ALL_OF_RAFT = {
  why: tr(
    "Figure 2 is one page, and every line of it matters. Your Raft must survive 1,000 runs with crashes, lost messages and an adversary.",
  ),
  start: EMPTY,
  fileName: "my_raft.js",
  mistakes: mistakesWith(String),
  check: { faults: ALL_FAULTS, runs: 1_000, seconds: 10, isStrict: false },
};
