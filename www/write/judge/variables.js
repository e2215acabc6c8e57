// Reads a server's variables: those of Figure 2 for the judge, and all of them for the learner.
import { tr } from "../../language/tr.js";
import { Fault } from "./fault.js";
import { copy, isIndex, isSame, quoted, written } from "./values.js";
/** @import { Anything, Sight } from "./types.js" */
/** @import { Fact } from "../types.js" */
/** @import { Cluster } from "./cluster.js" */
/** @import { Server } from "./server.js" */

/** No run has that many commands. */
const MAX_ENTRIES = 2_000;
/** For Figure 2, a server that asks for pre-votes is a follower (thesis 9.6). */
const PRE_CANDIDATE = /^pre[-_ ]?(candidate|vote)$/;
const STATES = ["follower", "candidate", "leader"];
/** @type {unknown[]} */
const NO_VOTE = [null, undefined, -1, 0];

/**
 * Reads a server's variables into its `own`. The copy of its log stays the same object if the log hasn't changed.
 *
 * @param {Server} server
 * @returns {Sight}
 */
export function look(server) {
  const { me, peers, code, offset } = server;
  const { seen, entries: old = [] } = server.own;
  const { currentTerm, log, commitIndex, nextIndex, matchIndex } = code;
  /** @type {(name: string, what: string, value?: unknown) => Fault} */
  const needs = (name, what, value = code[name]) => {
    const isMissing = /^\w+$/.test(name) && !(name in code);
    const headline = isMissing
      ? tr(`The file needs a variable \`${name}\` at its top level: ${what}.`)
      : tr(`\`${name}\` must be ${what}, but it is ${quoted(value)}.`);
    return new Fault(headline, { variable: name.match(/\w+/)?.[0] });
  };
  const state = STATES.includes(code.state) ? code.state : (stateIn(code.state) ?? constantFor(code));
  const votedFor = NO_VOTE.includes(code.votedFor) ? null : code.votedFor;
  if (!state) throw needs("state", tr('"follower", "candidate" or "leader"'));
  if (!isIndex(currentTerm)) throw needs("currentTerm", tr("a whole number"));
  if (!("votedFor" in code) || (votedFor !== null && votedFor !== me && !peers.includes(votedFor)))
    throw needs("votedFor", tr("null or the number of a server"));
  if (!isIndex(commitIndex)) throw needs("commitIndex", tr("a whole number"));
  if (!Array.isArray(log) || (offset ? !log.length : log[0]?.term !== 0))
    throw needs(
      "log",
      offset ? tr("a list that begins with a stand-in for the snapshot's last entry") : tr("a list that begins with { term: 0 }"),
    );
  if (MAX_ENTRIES < log.length) throw needs("log.length", tr("about the number of commands"), log.length);
  const isNew = !seen || !isSame(old, log);
  for (let at = 1; isNew && at < log.length; at += 1)
    if (!isIndex(log[at]?.term)) throw needs(`log[${at}]`, tr("an entry with a `term`"), log[at]);
  const terms = isNew ? log.slice(1).map(({ term }) => term) : seen.log;
  const progress = state === "leader" && { nextIndex: byPeer(nextIndex), matchIndex: byPeer(matchIndex) };
  const entries = isNew ? log.map((entry, at) => (isSame(old[at], entry) ? old[at] : copyOfEntry(entry, server.cluster))) : old;
  const sight = { seen: { me, state, currentTerm, votedFor, commitIndex, log: terms, ...progress }, entries };
  server.own = sight;
  return sight;
}

/**
 * It shares a client's command with the entry, so that no call has to compare all commands in the log.
 *
 * @param {Anything} entry
 * @param {Cluster} cluster
 */
function copyOfEntry(entry, cluster) {
  const own = copy(entry);
  if (cluster.commandIn(entry?.command)) own.command = entry.command;
  return own;
}

/** @param {Anything} value */
function stateIn(value) {
  const name = String(typeof value === "symbol" ? value.description : value).toLowerCase();
  return PRE_CANDIDATE.test(name) ? "follower" : STATES.find((state) => state === name);
}

/**
 * The state of a server that has numbers for its states, as in `const Leader = 2`, or in `const Role = { LEADER: 2 }`.
 *
 * @param {Record<string, Anything>} code
 */
function constantFor(code) {
  const constants = Object.entries(code).flatMap(([name, value]) =>
    value?.constructor === Object ? Object.entries(value) : [[name, value]],
  );
  // `leader` may be a variable with the number of a server.
  const named = constants.flatMap(
    ([name, value]) => (value === code.state && /^[A-Z]/.test(name) && stateIn(name.replace(/^(state|role)_?/i, ""))) || [],
  );
  return named[0];
}

/** @param {Anything} numbers an object, a list or a map */
const byPeer = (numbers) => numbers && (numbers instanceof Map ? Object.fromEntries(numbers) : { ...numbers });

/**
 * A value with the clients' commands in short, such as ‹write 7›.
 *
 * @param {Anything} value
 * @param {Cluster} cluster
 */
export const brief = (value, cluster) =>
  written(value, (part) => {
    const command = cluster.commandIn(part);
    if (!command || !isSame(command, part)) return undefined;
    const { client, serial, type, key, value } = command;
    return tr(`‹${(serial ? [`C${client}.${serial}`, type, key, value] : [type, value]).join(" ").trim()}›`);
  });

/** Finds the variables that a call has changed. */
export class Watcher {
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
      const text = brief(value, this.#cluster);
      if (text !== this.#known.get(name)) changes.push([name, text]);
      this.#known.set(name, text);
    }
    return changes;
  }
}
