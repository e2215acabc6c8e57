// The scenes about elections: how a new leader finds a follower's last matching entry (§5.3), and Pre-Vote (thesis 9.6).
import { tr } from "../../../language/tr.js";
/** @import { Director } from "../beyond/director.js" */
/** @import { Scene, Steps } from "../beyond/types.js" */

/** Gives all servers the same entries from two terms. @param {Director} director @param {string[]} servers @returns {Steps} */
function* buildCommonLog(director, [leader, ...others]) {
  yield* director.append(leader, 3);
  yield* director.reelect(leader, others);
  yield* director.append(leader, 2);
  yield* director.pass(60);
}

/** Lets a follower miss seven entries and an election. @param {Director} director @param {string[]} servers @returns {Steps} */
function* fallBehind(director, servers) {
  const [leader, follower, ...others] = servers;
  yield* buildCommonLog(director, servers);
  yield* director.do(`crash ${follower}`);
  yield* director.append(leader, 7);
  yield* director.reelect(leader, others);
  yield* director.do("heal", `restart ${follower}`);
}

/**
 * Leaves a deposed leader with `count` entries that conflict with the next leader's.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @param {number} count
 * @returns {Steps}
 */
function* leaveConflict(director, servers, count) {
  const [leader, next, ...others] = servers;
  yield* buildCommonLog(director, servers);
  yield* director.reelect(leader, [next, ...others]);
  yield* director.do("cut all -> all");
  yield* director.append(leader, count);
  yield* director.do(`crash ${leader}`);
  yield* director.elect(next, others);
  yield* director.append(next, count);
  yield* director.reelect(next, others);
}

/** @satisfies {Record<string, Scene>} */
export const BACKUP = {
  shortLog: { description: tr("In this run, a follower misses some entries and an election."), play: fallBehind },
  manyConflictingEntries: {
    description: tr("In this run, a deposed leader returns with entries that were never committed."),
    play: (director, servers) => leaveConflict(director, servers, 7),
  },
  oneConflictingEntry: {
    description: tr("In this run, a deposed leader returns with an entry that was never committed."),
    play: (director, servers) => leaveConflict(director, servers, 1),
  },
  lateRefusal: {
    description: tr("In this run, a refusal arrives after the follower has caught up."),
    *play(director, servers) {
      const [leader, follower] = servers;
      yield* fallBehind(director, servers);
      yield* director.do(`intercept hold ${follower}->${leader}`);
      yield* director.pass(150);
      yield* director.do("intercept off");
      yield* director.until(() => director.stateOf(leader)?.matchIndex?.[follower[1]] === director.lastIndex(leader));
      yield* director.do("deliver all");
    },
  },
};

/**
 * Lets only one server ask for pre-votes, and holds the replies to it.
 *
 * @param {Director} director
 * @param {string[]} servers
 * @returns {Steps}
 */
function* holdPreVotes(director, [, asker, ...others]) {
  yield* director.connect(asker, others);
  yield* director.do(`intercept hold to ${asker}`);
  yield* director.pass(1_300);
  yield* director.do("intercept off");
}

/** @satisfies {Record<string, Scene>} */
export const PRE_VOTE = {
  isolatedFollower: {
    description: tr("In this run, a follower is cut off for two seconds."),
    *play(director, [leader, follower]) {
      yield* director.append(leader, 2);
      yield* director.do(`partition ${follower}`);
      yield* director.pass(2_000);
    },
  },
  followerMissesHeartbeats: {
    description: tr("In this run, a follower doesn't hear the leader, but reaches all others."),
    *play(director, [leader, follower]) {
      yield* director.do(`cut ${leader} -> ${follower}`);
      yield* director.pass(1_500);
    },
  },
  outdatedFollowerAsks: {
    description: tr("In this run, a follower misses entries and an election, and then reaches two others that have no leader."),
    *play(director, [leader, follower, next, ...others]) {
      yield* director.do(`crash ${follower}`);
      yield* director.append(leader, 2);
      yield* director.pass(60);
      yield* director.elect(next, others);
      yield* director.pass(30);
      yield* director.connect(follower, others);
      yield* director.do(`restart ${follower}`);
      yield* director.pass(2_000);
    },
  },
  preVotesAfterLeaderReturns: {
    description: tr("In this run, pre-votes arrive after the server that asked for them hears from its leader again."),
    *play(director, servers) {
      yield* holdPreVotes(director, servers);
      yield* director.connect(servers[0], servers.slice(1));
      yield* director.pass(150);
      yield* director.do(`deliver all to ${servers[1]}`);
    },
  },
  preVotesAfterTheirTerm: {
    description: tr("In this run, pre-votes arrive after the term that they were for."),
    *play(director, servers) {
      const [, asker, next, ...others] = servers;
      yield* holdPreVotes(director, servers);
      yield* director.elect(next, [asker, ...others]);
      yield* director.pass(60);
      yield* director.do(`cut all <-> ${asker}`);
      yield* director.pass(700);
      yield* director.do(`deliver all to ${asker}`);
    },
  },
};
