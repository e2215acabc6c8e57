// A sweep tries one claim on many cases. `cargo xtask test full` runs all of them, and every other run a fixed sample.
import { readFileSync } from "node:fs";

/** `cargo xtask test full` sets `SWEEP`. `LESSONS=log-figure` runs the whole sweep for the lessons whose names match. */
export const IS_WHOLE = process.env.SWEEP === "whole" || "LESSONS" in process.env;

/** All cases, or the first of every `stride`. */
export const sampleOf = (cases, stride) => cases.filter((_, index) => IS_WHOLE || index % stride === 0);

/** The names of the lessons, in the order of the course. */
export const LESSONS = readFileSync(new URL("../www/site/routes.txt", import.meta.url), "utf8")
  .match(/(?<=^learn\/)[\w-]+/gm)
  .filter((name) => name.match(process.env.LESSONS ?? ""));
