// The exercises of Figure 2, in the order in which Raft can be built. raft-file.js has the given code, and tasks.js has the titles.
import { quotation, tr } from "../../language/tr.js";
import { NAME } from "./needed-names.js";
import { comment, withoutCommentText } from "./raft-file.js";
/** @import { DescribedCall, Exercise } from "../types.js" */

const NETWORK = "partitions messages";
export const ALL_FAULTS = "crashes pauses partitions messages disks clocks";

/** Whether a server has taken its vote into a new term. @param {DescribedCall} [call] */
const keepsVote = (call) =>
  Boolean(call?.before?.votedFor && call.after?.votedFor === call.before.votedFor && call.before.currentTerm < call.after.currentTerm);

/** @type {Exercise[]} */
export const EXERCISES = [
  {
    lesson: "election-one-vote",
    why: tr(
      "Time is divided into terms, and each begins with an election. A candidate needs three of the five votes, so a term can't have two leaders, as long as each server votes only once.",
    ),
    task: tr(
      "Change `vote` so that a server votes for **only one candidate per term**. Right now, it says yes to every candidate in the current term.",
    ),
    needs: [NAME.currentTerm, NAME.votedFor],
    figure: quotation("Reply false if term < currentTerm. If votedFor is null or candidateId, … grant vote."),
    source: tr("Figure 2, RequestVote RPC"),
    hint: tr("`votedFor` is null until the server votes. Return false if the vote already belongs to another candidate."),
    faults: NETWORK,
    start: "  if (term < currentTerm) return false;\n  votedFor = candidateId;\n  return true;",
    solution: `\
  if (term < currentTerm) return false;
  if (votedFor !== null && votedFor !== candidateId) return false;
  votedFor = candidateId;
  return true;`,
    mistakes: [
      {
        change: [" && votedFor !== candidateId", ""],
        kinds: ["RefusedVoteAgain"],
        reply: tr("The network can deliver a request twice. If `votedFor` is already this candidate, the answer is still yes."),
      },
      {
        change: ["  votedFor = candidateId;\n", ""],
        kinds: ["GrantedVote", "ChangedVote"],
        when: ({ before }, { kind, reason }) => before.votedFor === null && (kind === "ChangedVote" || reason === "AlreadyVoted"),
        reply: tr(
          "The server had said yes before, but `votedFor` was still null. Remember the vote, so that the next candidate is refused.",
        ),
      },
      {
        change: ["  if (term < currentTerm) return false;\n", ""],
        kinds: ["GrantedVote"],
        reason: "StaleTerm",
        reply: tr("This request is from a term that is over. Compare `term` with `currentTerm` first."),
      },
    ],
    slips: [
      {
        change: ["votedFor !== null", "votedFor = null"],
        when: (_call, _failure, code) => /\bif\s*\([^)]*\bvotedFor\s*=[^=]/.test(withoutCommentText(code)),
        reply: tr("In your condition, `=` changes `votedFor`. To compare it, write `===` or `!==`."),
      },
      {
        change: ["&&", "||"],
        kinds: ["RefusedVote"],
        when: ({ args, after }) => args.term === after.currentTerm && after.votedFor === null,
        reply: tr(
          "`term` equals `currentTerm`, and `votedFor` is null, so the answer is yes. Go through your conditions with these values.",
        ),
      },
    ],
  },
  {
    lesson: "election-higher-term",
    why: tr(
      "A server that was cut off may have missed several elections. Every message carries its sender's term, so the first one tells the server that it is out of date.",
    ),
    task: tr("Write `seeTerm` so that a server **catches up when it sees a higher term**. Right now, it ignores other servers' terms."),
    needs: [NAME.currentTerm, NAME.votedFor, NAME.state],
    figure: quotation(
      "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to follower. votedFor: candidateId that received vote in current term (or null if none).",
    ),
    source: tr("Figure 2, All Servers, and State"),
    hint: tr(
      'Do nothing unless `term` is higher. If it is, three things change: the term, the vote, which was for the old term, and the state, which becomes "follower".',
    ),
    faults: NETWORK,
    start: "",
    solution: `\
  if (term > currentTerm) {
    currentTerm = term;
    votedFor = null;
    state = "follower";
  }`,
    mistakes: [
      {
        change: ["    votedFor = null;\n", ""],
        kinds: ["KeptVote", "RefusedVote", "RecordedRefusedVote", "NoLeader"],
        when: (_call, { kind, lead }) => kind !== "NoLeader" || keepsVote(lead?.call),
        reply: tr("`votedFor` is the vote in the current term. In a new term, the server hasn't voted yet."),
      },
      {
        change: ['    votedFor = null;\n    state = "follower";\n  }', '    state = "follower";\n  }\n  votedFor = null;'],
        kinds: ["ChangedVote", "GrantedVote"],
        when: ({ before, after }) =>
          before.currentTerm === after.currentTerm && before.votedFor !== null && before.votedFor !== after.votedFor,
        reply: tr("The term hasn't changed, so the server's vote still counts. Clear `votedFor` only when the term increases."),
      },
      {
        change: ['    state = "follower";\n', ""],
        kinds: ["KeptRole", "LedWithoutMajority", "StayedCandidate", "ChangedVote", "GrantedVote", "KeptTerm"],
        when: ({ after }) => after.state !== "follower",
        reply: tr("It was a leader or a candidate in the old term, and that doesn't count in the new one. Set `state`, too."),
      },
      {
        change: ["term > currentTerm", "term !== currentTerm"],
        when: ({ before, after }) => after.currentTerm < before.currentTerm,
        reply: tr("A late message can carry an older term. Take on only a term that is higher."),
      },
    ],
  },
  {
    lesson: "election-split-vote",
    why: tr("No server is in charge at first. Each waits for a random time, and the first one whose timer elapses becomes a candidate."),
    task: tr("Write `onElectionTimeout` so that a server **becomes a candidate and asks for votes**. The timer restarts by itself."),
    needs: [NAME.peers, NAME.votes, ['send(peer, "RequestVote", args)', "{ term, candidateId, lastLogIndex, lastLogTerm }"], NAME.last],
    figure: quotation(
      "On conversion to candidate, start election: increment currentTerm, vote for self, reset election timer, send RequestVote RPCs to all other servers.",
    ),
    source: tr("Figure 2, Candidates"),
    hint: tr(
      "Set `state`, `currentTerm`, `votedFor` and `votes = new Set([me])`. Then loop over `peers`. `lastIndex()` and `lastTerm()` describe the log.",
    ),
    faults: NETWORK,
    start: "",
    solution: `\
  state = "candidate";
  currentTerm += 1;
  votedFor = me;
  votes = new Set([me]);
  for (const peer of peers) {
    send(peer, "RequestVote", {
      term: currentTerm, candidateId: me,
      lastLogIndex: lastIndex(), lastLogTerm: lastTerm(),
    });
  }`,
    mistakes: [
      {
        change: ["  currentTerm += 1;\n", ""],
        kinds: ["KeptTerm", "ChangedVote"],
        when: (call, { kind }) =>
          kind === "KeptTerm" || (call.name === "onElectionTimeout" && call.before.currentTerm === call.after.currentTerm),
        reply: tr("The others may have used their vote in this term. A new election needs a new term: raise `currentTerm` before you ask."),
      },
      {
        change: ["  votedFor = me;\n", ""],
        kinds: ["NoOwnVote", "ChangedVote", "KeptVote", "GrantedVote", "LedWithoutMajority"],
        when: ({ name, before, after }) => (name === "onElectionTimeout" ? after : before).votedFor !== after.me,
        reply: tr("A candidate counts its own vote, so it must not give that vote to another server. Set `votedFor`."),
      },
      {
        change: ['  state = "candidate";\n', ""],
        kinds: ["NoCandidate"],
        reply: tr("Only a candidate counts the replies. Set `state`."),
      },
      {
        change: ["votes = new Set([me])", "votes.add(me)"],
        kinds: ["LedWithoutMajority"],
        reply: tr("Does `votes` still have the voters of an earlier election? Each election begins with a new set."),
      },
    ],
    slips: [
      {
        change: ["new Set([me])", "1"],
        kinds: ["Thrown"],
        when: ({ name }, _failure, code) => name === "onVote" && /\bvotes\s*=\s*[\d[]/.test(withoutCommentText(code)),
        reply: tr("`votes` must be a set, because `onVote` adds each voter to it. Begin with `new Set([me])`."),
      },
    ],
  },
  {
    lesson: "election-two-of-four",
    why: tr("Replies can come late, twice, or not at all. A candidate must count only the servers that voted for it in this election."),
    task: tr("Finish `onVote` so that a candidate **leads once a majority has voted for it**. Right now, it counts no votes."),
    needs: [NAME.votes, NAME.isMajority, ["becomeLeader()", tr("Makes this server the leader")]],
    figure: quotation("If votes received from majority of servers: become leader."),
    source: tr("Figure 2, Candidates"),
    hint: tr(
      "Return early unless this server is still a candidate, `args.term` is still its term, and the vote was granted. A set counts each voter once.",
    ),
    faults: NETWORK,
    start: "",
    solution: `\
  if (state !== "candidate") return;
  if (args.term !== currentTerm) return;
  if (!reply.voteGranted) return;
  votes.add(peer);
  if (isMajority(votes.size)) becomeLeader();`,
    mistakes: [
      {
        change: ["  if (!reply.voteGranted) return;\n", ""],
        kinds: ["LedWithoutMajority"],
        when: ({ replies }) => 1 < replies.length && replies.filter(({ reply }) => reply.voteGranted).length < 2,
        reply: tr("One of the replies that it counted was a no. Look at `reply.voteGranted`."),
      },
      {
        change: ["  if (args.term !== currentTerm) return;\n", ""],
        kinds: ["LedWithoutMajority"],
        when: ({ replies, after }) => replies.some(({ args }) => args.term < after.currentTerm),
        reply: tr("One of the replies that it counted belongs to an earlier election. Compare `args.term` with `currentTerm`."),
      },
      {
        change: ["votes.add(peer)", "votes.add(reply)"],
        kinds: ["LedWithoutMajority"],
        when: ({ replies }) => new Set(replies.map(({ peer }) => peer)).size < replies.length,
        reply: tr("The network delivered the same reply twice, and both were counted. Count the voters, not the replies."),
      },
      {
        change: ["isMajority(votes.size)", "votes.size >= peers.length / 2"],
        kinds: ["LedWithoutMajority"],
        reply: tr("A majority is more than half of all five servers: three, with the candidate itself."),
      },
    ],
    slips: [
      {
        change: ["becomeLeader()", 'state = "leader"'],
        kinds: ["Thrown"],
        when: ({ name }, _failure, code) => name === "onHeartbeat" && !/\bbecomeLeader\s*\(/.test(withoutCommentText(code)),
        reply: tr("Setting `state` isn't enough. Call `becomeLeader()`, which also prepares what a leader needs to send its messages."),
      },
    ],
  },
  {
    lesson: "election-two-candidates",
    why: tr(
      "A leader sends a message to every server each 100 ms, even if it has nothing to say. As long as these heartbeats arrive, no election is needed.",
    ),
    task: tr(
      "Change `follow` so that a server **follows a leader only if the leader's term is at least its own**, and then resets its election timer.",
    ),
    needs: [NAME.currentTerm, NAME.state, ["restartElectionTimer()", tr("Postpones the next election")]],
    figure: quotation(
      "Reply false if term < currentTerm. If AppendEntries RPC received from new leader: convert to follower. If election timeout elapses without receiving AppendEntries RPC from current leader …: convert to candidate.",
    ),
    source: tr("Figure 2, AppendEntries RPC, Candidates, and Followers"),
    hint: tr(
      "Refuse an older term first. Otherwise set `state`, because this server may be a candidate that has lost, restart the timer, and return true.",
    ),
    faults: NETWORK,
    start: '  state = "follower";\n  return true;',
    solution: `\
  if (term < currentTerm) return false;
  state = "follower";
  restartElectionTimer();
  return true;`,
    mistakes: [
      {
        change: ["  if (term < currentTerm) return false;\n", ""],
        when: ({ args, before, after, result }) =>
          args.term < before.currentTerm && (Boolean(result.success) || after.state !== before.state),
        reply: tr(
          "A leader that was cut off doesn't know that its term is over, and keeps sending. Refuse it: your reply tells it the new term.",
        ),
      },
      {
        change: ['  state = "follower";\n', ""],
        kinds: ["StayedCandidate"],
        reply: tr("Another server has won this term, so this one has lost. Set `state`."),
      },
      {
        change: ["  restartElectionTimer();\n", ""],
        kinds: ["TimerNotRestarted", "Restless"],
        reply: tr("A heartbeat must postpone the next election. Call `restartElectionTimer()`."),
      },
    ],
    slips: [
      {
        change: ["  if (term <", '  state = "follower";\n  if (term <'],
        kinds: ["YieldedToOlderTerm"],
        when: (_call, _failure, code) => /\bcurrentTerm\b/.test(withoutCommentText(code)),
        reply: tr("Your code changes `state` even if the term is older. Compare the terms first, and set `state` only after that."),
      },
      {
        change: ["term < currentTerm", "term <= currentTerm"],
        kinds: ["RefusedEntries"],
        when: ({ args, after }) => args.term === after.currentTerm,
        reply: tr("`term` equals `currentTerm`, so this is the current leader. Refuse only a term that is lower."),
      },
    ],
  },
  {
    lesson: "log-slow-follower",
    why: tr(
      "The leader adds each command to its log, and copies the log to the others. `nextIndex[peer]` is the first entry that it believes a follower lacks.",
    ),
    task: tr(
      "Change `sendEntries` so that it **sends the entries that a follower lacks**, and the leader's `commitIndex`. Right now, it sends only heartbeats.",
    ),
    needs: [
      NAME.nextIndex,
      NAME.previous,
      ["entries", tr("All entries from that index on. If there are none, the message is a heartbeat")],
    ],
    figure: quotation(
      "If last log index ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex. prevLogIndex: index of log entry immediately preceding new ones.",
    ),
    source: tr("Figure 2, Leaders, and AppendEntries RPC"),
    hint: tr(
      "`log.slice(i)` has the entries from index `i` on. The entry before them has the index `nextIndex[peer] - 1`, and `log[0]` stands for the empty log.",
    ),
    faults: NETWORK,
    start: `\
  send(peer, "AppendEntries", {
    term: currentTerm, leaderId: me,
    prevLogIndex: 0, prevLogTerm: 0,
    entries: [],
    leaderCommit: 0,
  });`,
    solution: `\
  const prevLogIndex = nextIndex[peer] - 1;
  send(peer, "AppendEntries", {
    term: currentTerm, leaderId: me,
    prevLogIndex, prevLogTerm: log[prevLogIndex].term,
    entries: log.slice(nextIndex[peer]),
    leaderCommit: commitIndex,
  });`,
    mistakes: [
      {
        change: ["slice(nextIndex[peer])", "slice(nextIndex[peer] + 1)"],
        kinds: ["LateEntries"],
        reply: tr("The first entry that the follower lacks isn't in the message. `entries[0]` must be `log[prevLogIndex + 1]`."),
      },
      {
        change: ["slice(nextIndex[peer])", "slice(prevLogIndex)"],
        kinds: ["EarlyEntries"],
        reply: tr("`log[prevLogIndex]` is the entry before the new ones, so it isn't sent. `entries[0]` must be `log[prevLogIndex + 1]`."),
      },
      {
        change: ["  send(", "  if (lastIndex() >= nextIndex[peer]) send("],
        kinds: ["NoHeartbeat"],
        reply: tr("Send the message even if it has no entries. It tells the follower that its leader is alive."),
      },
    ],
    slips: [
      {
        change: ["log.slice(nextIndex[peer])", "[log[nextIndex[peer]]]"],
        kinds: ["Misuse"],
        when: (_call, _failure, code) => /\bentries\s*[:=]\s*\[\s*log\[/.test(code),
        reply: tr(
          "If the follower is up to date, its `nextIndex` is past the end of `log`. Use `log.slice`, which then returns an empty list.",
        ),
      },
    ],
  },
  {
    lesson: "log-heartbeat-check",
    why: tr(
      "A follower may be missing entries, or have stale ones from an old leader. If it has the leader's entry just before the new ones, the two logs match up to that point.",
    ),
    task: tr(
      "Change `fits` so that a follower **accepts entries only if it has the one before them**. If it refuses, the leader tries earlier entries.",
    ),
    needs: [NAME.previous, NAME.log],
    figure: quotation("Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm."),
    source: tr("Figure 2, AppendEntries RPC"),
    hint: tr("`log[prevLogIndex]` is undefined if the log is too short. Otherwise, compare its `term`."),
    faults: NETWORK,
    start: "  return true;",
    solution: "  return log[prevLogIndex]?.term === prevLogTerm;",
    mistakes: [
      {
        change: ["?.term === prevLogTerm", " !== undefined"],
        kinds: ["SkippedCheck"],
        when: ({ args, before }) => args.prevLogIndex <= before.log.length,
        reply: tr("The server has an entry at this index, but from a different term, so it doesn't match. Compare the terms."),
      },
      {
        change: ["log[prevLogIndex]?.term === prevLogTerm", "lastIndex() === prevLogIndex && lastTerm() === prevLogTerm"],
        kinds: ["RefusedEntries"],
        reply: tr("The log may continue past `prevLogIndex`, for example if a message arrives twice. Look only at that one entry."),
      },
      {
        change: ["]?.term", "].term"],
        kinds: ["Thrown"],
        when: ({ name, args, before }) => name === "AppendEntries" && before.log.length < args.prevLogIndex,
        reply: tr("This server has missed entries, so `log[prevLogIndex]` is undefined. That case should return false."),
      },
    ],
  },
  {
    lesson: "log-late-message",
    why: tr(
      "An old leader may have left entries that were never committed. The current leader's log is the one that counts, so a follower replaces them.",
    ),
    task: tr(
      "Change `store` so that a follower **replaces the entries that conflict with the leader's**. Right now, it never replaces one.",
    ),
    needs: [NAME.log, ["log.length = i", tr("Deletes the entry at index i and all that follow")]],
    figure: quotation(
      "If an existing entry conflicts with a new one (same index but different terms), delete the existing entry and all that follow it. Append any new entries not already in the log.",
    ),
    source: tr("Figure 2, AppendEntries RPC"),
    hint: tr(
      "For each entry, look at what the log has at its index. If that has the same term, leave everything alone. Otherwise cut the log there, and push the entry.",
    ),
    faults: NETWORK,
    start: `\
  for (const [i, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + i;
    if (index > lastIndex()) log.push(entry);
  }`,
    solution: `\
  for (const [i, entry] of entries.entries()) {
    const index = prevLogIndex + 1 + i;
    if (log[index]?.term === entry.term) continue;
    log.length = index;
    log.push(entry);
  }`,
    // Our leader goes back one entry at a time, so a conflict would always be at the start of its message. This one goes back further.
    changesToOthers: {
      9: ["Math.max(matchIndex[peer] + 1, args.prevLogIndex);", `matchIndex[peer] + 1; ${comment(tr("all that isn't confirmed"))}`],
    },
    mistakes: [
      {
        change: ["    if (log[index]?.term === entry.term) continue;\n", ""],
        kinds: ["DeletedEntries"],
        when: ({ args, before }) => args.prevLogIndex + args.entries.length < before.log.length,
        reply: tr("This message was overtaken by a newer one, so the log is already longer. Cut the log only where a term differs."),
      },
      {
        change: ["    log.length = index;\n    log.push(entry);", "    log[index] = entry;"],
        kinds: ["KeptConflict"],
        when: ({ before, after }) => before.log.some((term, index) => after.log[index] !== term),
        reply: tr("The entries after a replaced one are also from the old leader. Delete them all."),
      },
      {
        change: ["    if (log[index]?.term === entry.term) continue;\n    log.length = index;\n", ""],
        kinds: ["KeptConflict", "OtherCommand"],
        when: ({ args, before, after }) => Math.max(before.log.length, args.prevLogIndex + args.entries.length) < after.log.length,
        reply: tr("The log has grown beyond the last entry in the message. An entry belongs at its index, which isn't always the end."),
      },
      {
        change: ["]?.term", "].term"],
        kinds: ["Thrown"],
        when: ({ args, before }, { headline }) => /undefined/.test(headline) && before.log.length < args.prevLogIndex + args.entries.length,
        reply: tr(
          "The message has an entry that is new for this server, so the log has nothing at its index yet. `log[index]?.term` allows for that.",
        ),
      },
    ],
  },
  {
    lesson: "log-next-index",
    why: tr(
      "A new leader guesses that every follower has its whole log. The replies correct it: `matchIndex[peer]` is the last entry that a follower has confirmed, and `nextIndex[peer]` the next one to send.",
    ),
    task: tr("Finish `onAppended` so that the leader **learns from each reply what a follower has**. Right now, it ignores the replies."),
    needs: [
      NAME.nextIndex,
      NAME.matchIndex,
      ["args", tr("The request that this reply answers. The leader may have sent newer ones since")],
    ],
    figure: quotation(
      "If successful: update nextIndex and matchIndex for follower. If AppendEntries fails because of log inconsistency: decrement nextIndex and retry.",
    ),
    source: tr("Figure 2, Leaders"),
    hint: tr(
      "A yes confirms the entries up to `args.prevLogIndex + args.entries.length`. A no means that entry `args.prevLogIndex` doesn't match, so the next message begins with that one.",
    ),
    faults: NETWORK,
    start: "",
    solution: `\
  if (reply.success) {
    const last = args.prevLogIndex + args.entries.length;
    matchIndex[peer] = Math.max(matchIndex[peer], last);
    nextIndex[peer] = matchIndex[peer] + 1;
  } else {
    nextIndex[peer] = Math.max(matchIndex[peer] + 1, args.prevLogIndex);
  }`,
    mistakes: [
      {
        change: ["args.prevLogIndex + args.entries.length", "lastIndex()"],
        kinds: ["CommittedWithoutMajority"],
        when: ({ replies }) => replies.some(({ args, lastIndex }) => args.prevLogIndex + args.entries?.length < lastIndex),
        reply: tr("The leader's log may have grown since it sent this request. The reply confirms only what was in `args`."),
      },
      {
        change: ["= Math.max(matchIndex[peer] + 1, args.prevLogIndex)", "-= 1"],
        kinds: ["Thrown"],
        when: ({ before }) => Object.values(before.nextIndex ?? {}).some((next) => next < 1),
        reply: tr(
          "`nextIndex` has fallen below 1. Several requests can be rejected at the same index. After each rejection, the next request should begin with entry `args.prevLogIndex`.",
        ),
      },
      {
        change: ["args.prevLogIndex + args.entries.length", "nextIndex[peer]"],
        kinds: ["Thrown"],
        when: ({ before }) => Object.values(before.nextIndex ?? {}).some((next) => before.log.length + 1 < next),
        reply: tr("`nextIndex` has risen beyond the leader's log. A reply confirms only the entries in `args`, and a heartbeat has none."),
      },
      {
        change: ["    nextIndex[peer] = Math.max(matchIndex[peer] + 1, args.prevLogIndex);\n", ""],
        kinds: ["Behind"],
        when: (_, { cause }) => cause === "onAppended",
        reply: tr(
          "The follower keeps saying no, and the leader keeps sending the same request. After a no, `nextIndex[peer]` must go back.",
        ),
      },
    ],
  },
  {
    lesson: "log-figure-8",
    why: tr("An entry is committed once every future leader is sure to have it. Only then is it applied and the client answered."),
    task: tr("Write `commit` so that the leader **advances its commitIndex as far as it safely can**. The function runs after each reply."),
    needs: [NAME.commitIndex, NAME.matchIndex, NAME.isMajority],
    figure: quotation(
      "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set commitIndex = N.",
    ),
    source: tr("Figure 2, Leaders"),
    hint: tr(
      "Try each `n` from `commitIndex + 1` to `lastIndex()`. Count the peers that have it, and the leader itself. Don't forget the last condition in Figure 2.",
    ),
    faults: NETWORK,
    start: "",
    solution: `\
  for (let n = commitIndex + 1; n <= lastIndex(); n += 1) {
    const others = peers.filter((peer) => matchIndex[peer] >= n).length;
    if (log[n].term !== currentTerm) continue;
    if (isMajority(others + 1)) commitIndex = n;
  }`,
    mistakes: [
      {
        change: ["if (isMajority(others + 1)) ", ""],
        kinds: ["CommittedWithoutMajority"],
        reply: tr("If the servers that have this entry crash, the others can elect a leader without it. Wait for three of five."),
      },
      {
        change: ["others + 1", "others"],
        kinds: ["NoCommit"],
        when: (_, { running }) => running === 3,
        reply: tr("The leader has the entry, too. With it, two followers are a majority."),
      },
      {
        change: ["    if (log[n].term !== currentTerm) continue;\n", ""],
        kinds: ["CommittedOldTerm"],
        reply: tr(
          "You found the most famous trap in Raft: Figure 8 of the paper. Count replicas only for entries from `currentTerm`: the earlier ones are committed with them.",
        ),
      },
    ],
  },
  {
    lesson: "election-later-term",
    why: tr(
      "A leader never takes entries from others, so it must have every committed entry when it is elected. Each one is stored on a majority, so a voter can refuse a candidate that lacks it.",
    ),
    task: tr("Change `isUpToDate` so that a server **refuses a candidate whose log is behind its own**. Right now, it accepts any log."),
    needs: [NAME.last, ["lastLogIndex, lastLogTerm", tr("The index and term of the candidate's last entry")]],
    figure: quotation(
      "If … candidate's log is at least as up-to-date as receiver's log, grant vote. §5.4.1: If the logs have last entries with different terms, then the log with the later term is more up-to-date. If the logs end with the same term, then whichever log is longer is more up-to-date.",
    ),
    source: tr("Figure 2, RequestVote RPC"),
    hint: tr("If the last terms differ, the later one wins. Otherwise, the candidate's log must be at least as long."),
    faults: `${NETWORK} crashes`,
    start: "  return true;",
    solution: `\
  if (lastLogTerm !== lastTerm()) return lastLogTerm > lastTerm();
  return lastLogIndex >= lastIndex();`,
    mistakes: [
      {
        change: ["!== lastTerm()) return lastLogTerm > lastTerm()", "> lastTerm()) return true"],
        kinds: ["GrantedVote"],
        reason: "LogBehind",
        when: ({ args, before }) => before.log.length <= args.lastLogIndex && args.lastLogTerm < (before.log.at(-1) ?? 0),
        reply: tr("A long log can be full of entries that were never committed. Compare the terms of the last entries first."),
      },
      {
        change: [">= lastIndex()", "> lastIndex()"],
        kinds: ["RefusedVote", "NoLeader", "RefusedVoteAgain", "RecordedRefusedVote"],
        when: (call) =>
          !call || (call.args.lastLogIndex === call.before.log.length && call.args.lastLogTerm === (call.before.log.at(-1) ?? 0)),
        reply: tr("The two logs are the same, and “at least as up-to-date” includes that."),
      },
      {
        change: ["return lastLogTerm > lastTerm()", "return lastLogTerm > lastTerm() && lastLogIndex >= lastIndex()"],
        kinds: ["RefusedVote", "RefusedVoteAgain", "RecordedRefusedVote"],
        reply: tr("The candidate's last entry is from a later term. Then the lengths don't matter."),
      },
    ],
  },
  {
    lesson: "log-restart",
    why: tr(
      "After a crash, a server reruns this file and remembers only what is on its disk. But other servers still rely on what it told them.",
    ),
    task: tr("Fill `onDisk` with **the variables that must survive a crash**. Three are enough."),
    needs: [["onDisk", tr("Names in quotes. These variables are saved before any message is sent")]],
    figure: quotation("Persistent state on all servers (updated on stable storage before responding to RPCs): …"),
    source: tr("Figure 2, State"),
    hint: tr(
      "What has a server promised to others? That it won't follow an older leader, that it won't vote twice, and that it has the entries that it confirmed.",
    ),
    faults: ALL_FAULTS,
    start: "const onDisk = [];",
    solution: 'const onDisk = ["currentTerm", "votedFor", "log"];',
    mistakes: [
      {
        change: ['"currentTerm", ', ""],
        kinds: ["ForgotTerm"],
        reply: tr("Without its term, a server would follow a deposed leader, or vote again in an earlier term."),
      },
      {
        change: ['"votedFor", ', ""],
        kinds: ["ForgotVote"],
        reply: tr("A server can restart while an election is still going on. Then it could vote a second time in the same term."),
      },
      {
        change: [', "log"', ""],
        kinds: ["ForgotEntries"],
        reply: tr("The leader has counted this server's copy to commit the entry."),
      },
      {
        change: ['"log"', '"log", "state"'],
        kinds: ["Thrown"],
        when: ({ before }) => before.state === "leader",
        reply: tr(
          "A leader that restarts has lost `nextIndex`, and may have been replaced. Every server starts as a follower, so `state` isn't saved.",
        ),
      },
    ],
  },
];
