// What the picture and the chart show of a store, beyond the log that the judge reads.
/** @import { Message } from "../types.js" */
/** @import { News, Seen } from "../../types.js" */
/** @import { TopicCluster } from "./cluster.js" */

/** @param {Message} message */
const eventOf = ({ args }) =>
  `"event":"InstallSnapshot","args":${JSON.stringify(args, ["term", "leaderId", "lastIncludedIndex", "lastIncludedTerm"])}`;

/** @param {Partial<Seen>} [seen] */
const logOf = ({ lastIncludedIndex = 0, log = [] } = {}) => `"logStart":${lastIncludedIndex},"log":[${log.slice(lastIncludedIndex)}]`;

/**
 * The log with snapshots, where the judge gets the entries that they replace.
 *
 * @param {News} news
 * @param {TopicCluster} cluster
 */
export function withSnapshots({ log = "", wrong }, { calls, failure }) {
  const lines = log.replace(/^.*?"call":(\d+).*$/gm, (line, number) => {
    const { after, message } = calls[number];
    const short = line.replace(/"commands":\[.*?\],/, "").replace(/"log":\[.*?\]/, logOf(after));
    return message?.name === "InstallSnapshot" ? short.replace(/"event":"AppendEntries","args":\{.*?\}/, eventOf(message)) : short;
  });
  // A call that fails has no line. With one, its snapshot is about to arrive where the picture stops.
  const { name, server, message, before, after } = failure?.call ?? {};
  if (name !== "InstallSnapshot" || !message || after || !wrong?.at) return lines;
  return `${lines}{"time":"${((wrong.at + 1_000) / 1_000).toFixed(3)}","server":${server},${eventOf(message)},${logOf(before)}}\n`;
}

/**
 * The entries of the clients' operations, and the operations that the wrong call has answered wrongly or executed again.
 *
 * @param {News} news
 * @param {TopicCluster} cluster
 * @returns {News}
 */
export function withOperations({ moments, wrong }, cluster) {
  const { ledger, calls, notes } = cluster;
  const entries = ledger.entries.flatMap(({ command }, index) => {
    const { client, serial } = cluster.commandIn(command) ?? {};
    const at = moments?.[calls.findIndex(({ after }) => after && index <= after.commitIndex)]?.at;
    return client && at ? { operation: `${client} ${serial}`, index, at } : [];
  });
  const { before, after } = wrong?.call ?? {};
  const answered = notes.flatMap(({ call, operation }) => (call.after === after && operation) || []);
  const repeated = entries.filter(
    ({ index }) => ledger.repeats.has(index) && Number(before?.lastApplied) < index && index <= Number(after?.lastApplied),
  );
  return { entries, wrong: wrong && { ...wrong, named: [...answered, ...repeated.map(({ operation }) => operation)] } };
}
