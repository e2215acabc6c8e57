// Reads a server's variables: those of Figure 2 for the checks, and all of them for the tab Variables.
import { tr } from "../../language/tr.js";
import { Violation } from "./violation.js";
import { isIndex, isSame, itemsOf, quoted, formatValue } from "./values.js";
import { wording } from "./wording.js";
/** @import { Anything, Observation } from "./types.js" */
/** @import { Fact } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */
/** @import { Server } from "./server.js" */

/** No run has this many commands, so a longer log is a bug. */
const MAX_ENTRIES = 2_000;
/** For Figure 2, a server that asks for pre-votes is a follower (thesis 9.6). */
const PRE_CANDIDATE = /^pre[-_ ]?(candidate|vote)$/;
const STATES = ["follower", "candidate", "leader"];
/** @type {unknown[]} */
const NO_VOTE = [null, undefined, -1, 0];

/**
 * Validates a server's variables, and saves them in its `stored`. If the log is unchanged, its copy is the same object as before.
 *
 * @param {Server} server
 * @returns {Observation}
 */
export function observe(server) {
  const { me, peers, code, offset } = server;
  const { serverState, entries: old = [] } = server.stored;
  const { currentTerm, commitIndex, nextIndex, matchIndex } = code;
  const log = itemsOf(code.log);
  /** @type {(variable: string, what: string, part?: [name: string, value: unknown]) => Violation} */
  const invalid = (variable, what, [name, value] = [wording.name(variable), code[variable]]) => {
    const headline =
      variable in code
        ? tr(`\`${name}\` must be ${what}, but it is ${quoted(value)}.`)
        : tr(`The file needs a variable \`${name}\` at its top level: ${what}.`);
    return new Violation(headline, { variable, value: quoted(value) });
  };
  const state = STATES.includes(code.state) ? code.state : (stateIn(code.state) ?? constantFor(code));
  const votedFor = NO_VOTE.includes(code.votedFor) ? null : code.votedFor;
  if (!state) throw invalid("state", tr('"follower", "candidate" or "leader"'));
  if (!isIndex(currentTerm)) throw invalid("currentTerm", tr("a whole number"));
  if (!("votedFor" in code) || (votedFor !== null && votedFor !== me && !peers.includes(votedFor)))
    throw invalid("votedFor", tr(`${wording.null} or the number of a server`));
  if (!isIndex(commitIndex)) throw invalid("commitIndex", tr("a whole number"));
  if (!log) throw invalid("log", tr("a list, or an object with `length` and `at(index)`"));
  if (offset ? !log.length : log[0]?.term !== 0)
    throw invalid("log", offset ? tr("a list that begins with a stand-in for the snapshot's last entry") : wording.initialLog);
  if (MAX_ENTRIES < log.length) throw invalid("log", tr("about the number of commands"), [wording.logLength, log.length]);
  const hasChanged = !serverState || !isSame(old, log);
  for (let index = 1; hasChanged && index < log.length; index += 1)
    if (!isIndex(log[index]?.term)) throw invalid("log", tr("an entry with a `term`"), [`log[${index}]`, log[index]]);
  const terms = hasChanged ? [...log].slice(1).map(({ term }) => term) : serverState.log;
  const progress = state === "leader" && { nextIndex: byPeer(nextIndex), matchIndex: byPeer(matchIndex) };
  const entries = hasChanged ? [...log].map((entry, index) => (isSame(old[index], entry) ? old[index] : copyOfEntry(entry, server))) : old;
  const observation = { serverState: { me, state, currentTerm, votedFor, commitIndex, log: terms, ...progress }, entries };
  server.stored = observation;
  return observation;
}

/**
 * Copies an entry, but shares the client's command with it, so that comparing logs needn't look inside the commands.
 *
 * @param {Anything} entry
 * @param {Server} server
 */
function copyOfEntry(entry, server) {
  const copied = server.copy(entry);
  if (server.cluster.commandIn(entry?.command)) copied.command = entry.command;
  return copied;
}

/** @param {Anything} value */
function stateIn(value) {
  const name = String(typeof value === "symbol" ? value.description : value).toLowerCase();
  return PRE_CANDIDATE.test(name) ? "follower" : STATES.find((state) => state === name);
}

/**
 * Finds the name of a numeric state from the file's constants, as in `const Leader = 2` or `const Role = { LEADER: 2 }`.
 *
 * @param {Record<string, Anything>} code
 */
function constantFor(code) {
  const constants = Object.entries(code).flatMap(([name, value]) =>
    value?.constructor === Object ? Object.entries(value) : [[name, value]],
  );
  // Only capitalized names count, because a variable `leader` may hold the number of a server.
  const matches = constants.flatMap(
    ([name, value]) => (value === code.state && /^[A-Z]/.test(name) && stateIn(name.replace(/^(state|role)_?/i, ""))) || [],
  );
  return matches[0];
}

/** @param {Anything} numbers an object, a list or a map */
const byPeer = (numbers) => numbers && (numbers instanceof Map ? Object.fromEntries(numbers) : { ...numbers });

/**
 * Formats a value, and abbreviates the clients' commands in it, as in ‹write 7›.
 *
 * @param {Anything} value
 * @param {Cluster} cluster
 */
export const formatShort = (value, cluster) =>
  formatValue(value, (part) => {
    const command = cluster.commandIn(part);
    if (!command || !isSame(command, part)) return undefined;
    const { client, serial, type, key, value } = command;
    return tr(`‹${(serial ? [`C${client}.${serial}`, type, key, value] : [type, value]).join(" ").trim()}›`);
  });

/** Finds the variables that a call has changed. */
export class ChangeTracker {
  /** @type {Map<string, string>} */
  #known = new Map();
  #cluster;

  /** @param {Cluster} cluster */
  constructor(cluster) {
    this.#cluster = cluster;
  }

  /** @param {Record<string, Anything>} code @returns {Fact[]} */
  changes(code) {
    /** @type {Fact[]} */
    const changes = [];
    for (const [name, value] of Object.entries(code)) {
      if (typeof value === "function" || name === "onDisk") continue;
      const text = formatShort(value, this.#cluster);
      if (text !== this.#known.get(name)) changes.push([name, text]);
      this.#known.set(name, text);
    }
    return changes;
  }
}
