// The scenes of the store's first stage, in which servers apply entries but don't answer clients yet.
import { tr } from "../../../language/tr.js";
/** @import { Director } from "../beyond/director.js" */
/** @import { Scene, Steps } from "../beyond/types.js" */

/**
 * Ends a scene with a request that all servers must apply. This replaces the director's own ending, which waits for answers.
 *
 * @param {Director} director
 * @param {string[]} servers the leader first
 * @returns {Steps}
 */
function* applyOneMore(director, servers) {
  yield* director.ask(1, servers[0]);
  yield* director.pass(30);
  // The client must not retry, because at this stage a repeat would be applied twice.
  yield* director.do("give-up C1");
  const last = director.lastIndex(servers[0]);
  yield* director.until(() => servers.every((server) => last <= Number(director.stateOf(server)?.lastApplied)));
  director.hasRecovered = true;
}

/** @satisfies {Record<string, Scene>} */
export const APPLY = {
  everyServerApplies: {
    description: tr("There are no faults in this run."),
    mustFinish: true,
    *play(director, servers) {
      yield* director.append(servers[0], 2);
      yield* applyOneMore(director, servers);
    },
  },
  followerAppliesAfterRestart: {
    description: tr("In this run, a follower restarts, and then learns of several committed entries at once."),
    *play(director, servers) {
      yield* director.append(servers[0], 2);
      yield* director.pass(200);
      yield* director.do(`crash ${servers[1]}`);
      yield* director.append(servers[0], 2);
      yield* director.do(`restart ${servers[1]}`);
      yield* applyOneMore(director, servers);
    },
  },
};
