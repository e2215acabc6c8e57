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
