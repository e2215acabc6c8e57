// The scenes by the names that www/write/tasks/stages.js gives them, and those that only the store's first stage needs.
import { tr } from "../../../language/tr.js";
import * as clients from "../scenes/clients.js";
import * as snapshots from "../scenes/snapshots.js";
/** @import { Director } from "./director.js" */
/** @import { Scene, Steps } from "./types.js" */

/**
 * Ends a scene with a request that all servers must apply. The usual end waits for answers, which come a stage later.
 *
 * @param {Director} director
 * @param {string[]} servers the leader first
 * @returns {Steps}
 */
function* applied(director, servers) {
  yield* director.ask(1, servers[0]);
  yield* director.pass(30);
  // A repeat would be applied twice.
  yield* director.do("give-up C1");
  const last = director.lastIndex(servers[0]);
  yield* director.until(() => servers.every((server) => last <= Number(director.stateOf(server)?.lastApplied)));
  director.hasRecovered = true;
}

/** @type {Scene[]} */
const APPLY = [
  {
    description: tr("There are no faults in this run."),
    mustFinish: true,
    *play(director, servers) {
      yield* director.append(servers[0], 2);
      yield* applied(director, servers);
    },
  },
  {
    description: tr("In this run, a follower restarts, and then learns of several committed entries at once."),
    *play(director, servers) {
      yield* director.append(servers[0], 2);
      yield* director.pass(200);
      yield* director.do(`crash ${servers[1]}`);
      yield* director.append(servers[0], 2);
      yield* director.do(`restart ${servers[1]}`);
      yield* applied(director, servers);
    },
  },
];

/** @type {Record<string, Scene[]>} */
const ARRAYS = { ...clients, ...snapshots, CALM: [clients.CALM], APPLY };

/** Undefined for a fixed run of Figure 2. @param {string} name an array and an index, such as `READS 2` */
export function sceneNamed(name) {
  const [array, index] = name.split(" ");
  return ARRAYS[array]?.[Number(index)];
}
