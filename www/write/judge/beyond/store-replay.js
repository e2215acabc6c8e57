// What the picture and the chart show of a store, beyond the log that the judge reads.
import { operationOf } from "./ledger.js";
/** @import { Message } from "../types.js" */
/** @import { News, Seen } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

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

/** The operations whose answers reach their clients at this moment. @param {string} log @param {number} at */
export const answeredAt = (log, at) =>
  [...log.matchAll(/^\{"answer":.*"client":(\d+),.*"number":(\d+),"time":"([\d.]+)"\}$/gm)].flatMap(([, client, serial, ms]) =>
    Math.round(1_000 * Number(ms)) === at ? `${client} ${serial}` : [],
  );

/**
 * The entries of the clients' operations, and the servers that have answered them.
 *
 * @param {News} news
 * @param {TopicCluster} cluster
 * @returns {News}
 */
export function withOperations({ moments = [] }, cluster) {
  const { ledger, calls, allAnswers } = cluster;
  const entries = ledger.commands.flatMap((command, index) => {
    const at = moments[calls.findIndex(({ after }) => after && index <= after.commitIndex)]?.at;
    return command && at ? { operation: operationOf(command), index, at } : [];
  });
  const answers = allAnswers.map(({ operation, call }) => ({ operation, server: call.server, at: moments[calls.indexOf(call)].at }));
  return { entries, answers };
}
