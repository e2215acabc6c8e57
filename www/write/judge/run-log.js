// Parses the log of a run. crates/guests/src/log.rs writes it, with a JSON object in each line.
/** @import { Anything } from "./types.js" */

/**
 * Leaves out what is no object, because a learner's code can change what the sandbox sends.
 *
 * @param {string} log
 * @returns {Record<string, Anything>[]}
 */
export const parseLog = (log) =>
  log.split("\n").flatMap((line) => {
    try {
      return line.startsWith("{") ? JSON.parse(line) : [];
    } catch {
      return [];
    }
  });

/** Converts the time of a line to microseconds. @param {string} milliseconds */
export const microsOf = (milliseconds) => Math.round(1_000 * Number(milliseconds));

/**
 * Adds the state after a call that has broken a rule about snapshots. The run ends within such a call, so its log lacks that state.
 *
 * @param {string} log
 * @param {import("../types.js").DescribedCall | undefined} call from the sandbox, and so untrusted
 * @returns {{ log: string, at: number } | undefined} the new log, and the time of that call
 */
export function withFailedCall(log, call) {
  if (!call?.storedLog || call.after) return undefined;
  try {
    const { time, event, args } = parseLog(log).findLast(({ server }) => server === call.server) ?? {};
    const known = call.variables.filter(([name]) => ["state", "currentTerm", "votedFor", "commitIndex"].includes(name));
    const state = Object.fromEntries(known.map(([name, , now]) => [name, JSON.parse(now)]));
    const line = { time, server: call.server, ...state, logStart: call.storedLog.lastIncludedIndex, log: call.storedLog.terms };
    // The last line then has the snapshot that arrived, with its term. The new line takes its place.
    const isInstalling = event === "InstallSnapshot" && call.name === event;
    const earlier = isInstalling ? log.trimEnd().replace(/\n.*$/, "") : log.trimEnd();
    const cause = isInstalling && { event, args, reply: { term: state.currentTerm } };
    return { log: `${earlier}\n${JSON.stringify({ ...line, ...cause })}\n`, at: microsOf(time) };
  } catch {
    return undefined;
  }
}
