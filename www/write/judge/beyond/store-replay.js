// Adds to the replay of a store what the picture and the chart need: snapshots, the entries of operations, and answers.
import { microsOf, parseLog } from "../run-log.js";
import { operationOf } from "./ledger.js";
/** @import { Message } from "../types.js" */
/** @import { JobUpdate, ServerState } from "../../types.js" */
/** @import { TopicCluster } from "./ledger-cluster.js" */

/** @param {Message} message */
const eventOf = ({ args: { term, leaderId, lastIncludedIndex, lastIncludedTerm } }) => ({
  event: "InstallSnapshot",
  args: { term, leaderId, lastIncludedIndex, lastIncludedTerm },
});

/** @param {Partial<ServerState>} [serverState] */
const logOf = ({ lastIncludedIndex = 0, log = [] } = {}) => ({ logStart: lastIncludedIndex, log: log.slice(lastIncludedIndex) });

/**
 * Rewrites a run's log for the picture. crates/sim has got whole logs (snapshot-server.js), but the picture shows the snapshots.
 *
 * @param {JobUpdate} update
 * @param {TopicCluster} cluster
 */
export function withSnapshots({ log = "", failure }, { calls, exception }) {
  const lines = parseLog(log).map((line) => {
    if (line.call === undefined) return line;
    const { after, message } = calls[line.call];
    const isSnapshot = message?.name === "InstallSnapshot" && line.event === "AppendEntries";
    return { ...line, commands: undefined, ...logOf(after), ...(isSnapshot && eventOf(message)) };
  });
  // A failed call has no line in the log. This adds one, so that its snapshot is about to arrive where the picture stops.
  const { name, server, message, before, after } = exception?.call ?? {};
  if (name === "InstallSnapshot" && message && !after && failure?.at)
    lines.push({ time: ((failure.at + 1_000) / 1_000).toFixed(3), server, ...eventOf(message), ...logOf(before) });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join("");
}

/** The operations whose answers reach their clients at this moment. @param {string} log @param {number} at */
export const answeredAt = (log, at) =>
  parseLog(log).flatMap(({ answer, client, number, time }) => (answer !== undefined && microsOf(time) === at ? `${client} ${number}` : []));

/**
 * Finds the entry of each client operation, and the servers that have answered it.
 *
 * @param {JobUpdate} update
 * @param {TopicCluster} cluster
 * @returns {JobUpdate}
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
