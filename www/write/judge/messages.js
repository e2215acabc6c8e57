// Validates and reads the messages between the learner's servers. A message may have more fields than in Figure 2, or be another RPC.
import { tr } from "../../language/tr.js";
import { Violation } from "./violation.js";
import { isIndex, itemsOf, quoted } from "./values.js";
import { wording } from "./wording.js";
/** @import { Anything, Message } from "./types.js" */
/** @import { Args, Reply, ServerState } from "../types.js" */
/** @import { Server } from "./server.js" */

/**
 * The RPCs of Figure 2: the numeric fields of the request, the boolean field of the reply, and the function that gets the reply.
 *
 * @type {Map<string, { numbers: string[], answer: "voteGranted" | "success", onReply: string }>}
 */
const RPCS = new Map([
  ["RequestVote", { numbers: ["term", "candidateId", "lastLogIndex", "lastLogTerm"], answer: "voteGranted", onReply: "onVote" }],
  [
    "AppendEntries",
    { numbers: ["term", "leaderId", "prevLogIndex", "prevLogTerm", "leaderCommit"], answer: "success", onReply: "onAppended" },
  ],
]);
const PRE_VOTE = /pre[_-]?(vote|elect)|^(is_?)?(pre|trial|probe|dry_?run)$/i;

/**
 * Validates the arguments of `send`, and copies them into a message.
 *
 * @param {Server} server
 * @param {Anything} to
 * @param {Anything} name
 * @param {Anything} givenArgs
 * @returns {Message}
 */
export function requestOf(server, to, name, givenArgs) {
  const { me, peers, code } = server;
  if (!peers.includes(to)) {
    const why = peers.includes(Number(to)) ? ` ${tr("`for … in` and `Object.keys` return strings: use `for (const peer of peers)`.")}` : "";
    throw new Violation(tr(`\`send\` needs one of \`peers\` as its first argument, but got ${quoted(to)}.${why}`));
  }
  if (!RPCS.has(name) && typeof code[name] !== "function") {
    throw new Violation(
      tr(
        `\`send\` needs "RequestVote", "AppendEntries" or the name of one of your functions as its second argument, but got ${quoted(name)}.`,
      ),
    );
  }
  const args = server.copy(givenArgs);
  const numbers = RPCS.get(name)?.numbers ?? [];
  for (const field of numbers) {
    if (isIndex(args?.[field])) continue;
    const value = quoted(args?.[field]);
    throw new Violation(tr(`${name} needs \`${wording.name(field)}\`, a whole number from 0 on, but it is ${value}.`), { field, value });
  }
  const [, sender] = numbers;
  if (sender && args[sender] !== me)
    throw new Violation(tr(`\`${wording.name(sender)}\` must be \`me\`, which is ${me}, but it is ${args[sender]}.`), { field: sender });
  if (name === "AppendEntries") checkEntries(server, args);
  const extraFields = name === "RequestVote" ? Object.entries(args).filter(([field, value]) => value && !numbers.includes(field)) : [];
  const candidates = RPCS.has(name) ? extraFields : [[name]];
  return {
    from: me,
    to,
    name,
    args,
    isPreVote: candidates.some((pair) => pair.some((word) => typeof word === "string" && PRE_VOTE.test(word))),
  };
}

/**
 * Checks that the entries in a message are those in the sender's log. Otherwise, crates/sim would blame the receiver.
 *
 * @param {Server} server
 * @param {Anything} args
 */
function checkEntries({ code, cluster, offset }, { entries, prevLogIndex }) {
  const log = itemsOf(code.log) ?? [];
  if (!Array.isArray(entries)) throw new Violation(wording.entriesAreNoList(quoted(entries)), { field: "entries", value: quoted(entries) });
  /** @param {number} first */
  const isAt = (first) =>
    entries.every(
      (entry, index) =>
        entry &&
        entry.term === log[first + index]?.term &&
        cluster.commandIn(entry.command) === cluster.commandIn(log[first + index].command),
    );
  if (isAt(prevLogIndex + 1 - offset)) return;
  const first = [...log.keys()].findIndex(isAt);
  const field = "prevLogIndex";
  if (first < 0)
    throw new Violation(tr(`\`${wording.name(field)}\` is ${prevLogIndex}, but the entries in the message are not those in its log.`), {
      field,
    });
  const kind = first + offset <= prevLogIndex ? "EarlyEntries" : "LateEntries";
  throw new Violation(
    tr(`\`${wording.name(field)}\` is ${prevLogIndex}, but the entries in the message begin with entry ${first + offset}.`),
    {
      kind,
      // The entry may be in any log.
      servers: [],
      entries: [first + offset],
      variable: "log",
    },
  );
}

/**
 * Checks that the fields of a request match its sender's state. Otherwise, crates/sim would blame the receiver that trusts them. This runs
 * after the call, because the code may send first and update its variables afterwards.
 *
 * @param {Message} request
 * @param {ServerState} sender
 */
export function checkRequestFields({ name, args, isPreVote }, { state, currentTerm, commitIndex, log }) {
  if (!RPCS.has(name)) return;
  const termAt = (/** @type {number} */ index) => (index === 0 ? 0 : log[index - 1]);
  if (name === "AppendEntries" && log.length < args.prevLogIndex) {
    throw new Violation(
      tr(
        `AppendEntries is sent with \`${wording.field("prevLogIndex", args.prevLogIndex)}\`, but this server's log ends at ${log.length}.`,
      ),
      { field: "prevLogIndex" },
    );
  }
  /** @type {Record<string, number | undefined>} */
  const expected =
    name === "RequestVote"
      ? { term: isPreVote ? args.term : currentTerm, lastLogIndex: log.length, lastLogTerm: termAt(log.length) }
      : { term: currentTerm, prevLogTerm: termAt(args.prevLogIndex), leaderCommit: Math.min(args.leaderCommit, commitIndex) };
  for (const field in expected) {
    const value = expected[field];
    if (args[field] === value) continue;
    const isAhead = name === "RequestVote" && field === "term" && args.term === currentTerm + 1 && state !== "leader";
    const detail = isAhead
      ? tr(`A candidate raises its term before it asks. If this is a pre-vote, add \`${wording.field("preVote", wording.true)}\`.`)
      : undefined;
    throw new Violation(tr(`${name} is sent with \`${wording.field(field, args[field])}\`, but this server's value is ${value}.`), {
      detail,
      field,
    });
  }
}

/**
 * The name of the learner's function that gets the reply to a request with this name.
 *
 * @param {string} name
 * @param {Record<string, Anything>} code
 */
export const replyHandlerOf = (name, code) => RPCS.get(name)?.onReply ?? (code[`on${name}Reply`] ? `on${name}Reply` : `on${name}`);

/**
 * Extracts the fields of Figure 2 from a request. Returns undefined for any other RPC.
 *
 * @param {Message} message
 * @returns {Args | undefined}
 */
export function argsOf({ name, args, isPreVote }) {
  const numbers = RPCS.get(isPreVote ? "RequestVote" : name)?.numbers;
  if (!numbers?.every((field) => isIndex(args?.[field]))) return undefined;
  /** @type {Anything} */
  const known = {};
  for (const field of numbers) known[field] = args[field];
  if (name === "AppendEntries") known.entries = args.entries.map((/** @type {Anything} */ entry) => entry.term);
  return known;
}

/**
 * Extracts the fields of Figure 2 from a reply. Any truthy value counts as a yes.
 *
 * @param {Message} request
 * @param {Anything} reply
 * @returns {Reply | undefined}
 */
export function replyOf({ name, isPreVote }, reply) {
  const answer = RPCS.get(isPreVote ? "RequestVote" : name)?.answer;
  if (answer && isIndex(reply?.term) && answer in reply)
    return answer === "success"
      ? { term: reply.term, success: Boolean(reply.success) }
      : { term: reply.term, voteGranted: Boolean(reply.voteGranted) };
  if (!answer || !RPCS.has(name)) return undefined;
  const [expected, value] = [wording.reply(name, answer), quoted(reply)];
  throw new Violation(tr(`\`${wording.name(name)}\` must return \`${expected}\`, but it returned ${value}.`), { kind: "NoResult", value });
}
