// The commands of raft-lab that the benchmark times.
import { fileURLToPath } from "node:url";
import { PYTHON } from "../../python.mjs";
import * as inputs from "./inputs.mjs";

const OWN_RAFT = ["adapters/raft_lab.py", "examples/raft.py"].map((name) =>
  fileURLToPath(new URL(`../../../lab/${name}`, import.meta.url)),
);

/** A command that reads the input's files. */
const reading = (input, usual, unit, ...words) => ({ input, usual, unit, words: ({ files }) => [...words, ...files] });

/** For a command whose size is a number of runs, the input is the first seed. */
const firstSeed = (dice) => String(dice.number(1, 1_000));

/** `words(input)` returns the arguments of a command. The other fields are those of `PAGE_FEATURES`. */
export const LAB_FEATURES = {
  "lab-run": reading(inputs.scenario, 10, "minutes", "run"),
  "lab-run-why": reading(inputs.scenario, 10, "minutes", "run", "--why"),
  "lab-run-lesson": reading(inputs.lesson, 10, "steps", "run"),
  "lab-check-codes": reading(inputs.classTable, 300, "students", "check-codes", "--grades"),
  "lab-catch": reading(inputs.catchTests, 5, "tests", "catch"),
  "lab-trace": reading(inputs.trace, 10_000, "events", "trace"),
  "lab-incident": reading(inputs.incidentLogs, 5, "MB", "incident"),
  "lab-plan": reading(inputs.ping, 1_000, "pings", "plan", "--members=5", "--ping"),
  "lab-logs": { ...reading(inputs.examLogs, 8, "entries", "logs", "--file"), isExhaustive: true },
  "lab-explore": { ...reading(inputs.scenario, 1, "minutes", "explore", "--timeouts=1", "--requests=0"), isExhaustive: true },
  "lab-experiment": {
    input: (dice) => `seed ${firstSeed(dice)}\n`,
    usual: 200,
    unit: "trials",
    words: ({ size, files }) => ["experiment", "commit", ...files, `--trials=${size}`],
  },
  "lab-swarm": { input: firstSeed, usual: 20, unit: "seeds", words: ({ size, text }) => ["swarm", `--from=${text}`, `--seeds=${size}`] },
  "lab-try": {
    input: firstSeed,
    usual: 2,
    unit: "seconds",
    words: ({ size, text }) => [
      "try",
      `--from=${text}`,
      "--seeds=1",
      "--faults=crashes,partitions",
      `--seconds=${size}`,
      "--",
      PYTHON,
      ...OWN_RAFT,
    ],
  },
};
