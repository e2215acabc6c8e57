// The inputs of the benchmark of features. Each function takes `Dice` and a size, so the same seed always gives the same input.
import { readFileSync, readdirSync } from "node:fs";
import { PROGRAM } from "../serve.mjs";
import { statements } from "../walk/files.mjs";

const ROOT = new URL("../../../", import.meta.url);

const listOf = (count, make) => Array.from({ length: count }, (_, index) => make(index));
const textOf = (lines) => `${lines.flat().join("\n")}\n`;

/** A lesson with nine servers, in which each step adds an entry and has two labels. */
export function lesson(dice, steps) {
  const step = (index) => [
    `request C1 S1 set x ${dice.number(0, 99)}`,
    "until C1 answered",
    `say Step ${index + 1}: S1 has stored entry ${index + 1}.`,
    `# focus group has entry ${index + 1}: {count} have it`,
    `# focus S${dice.number(2, 9)}: Label ${index + 1}`,
  ];
  return textOf([`title ${steps} steps`, "servers 9", `seed ${dice.number(1, 999)}`, "elect S1", ...listOf(steps, step)]);
}

/** Statements for five servers. Each minute has 15 requests, and five crashes that are each followed by a restart. */
export function actions(dice, minutes) {
  const round = () => {
    const server = `S${dice.number(1, 5)}`;
    const requests = listOf(3, () => `request set ${dice.one(["x", "y", "z"])} ${dice.number(0, 99)}`);
    return ["until a leader", ...requests, "wait 2s", `crash ${server}`, "wait 2s", `restart ${server}`, "wait 8s"];
  };
  return textOf(listOf(5 * minutes, round));
}

/** A scenario with those actions. It has 45 lines for each minute. */
export const scenario = (dice, minutes) => `title A long run\nservers 5\nseed ${dice.number(1, 999)}\n${actions(dice, minutes)}`;

/** Tests for Catch the bug. Each of them passes on correct Raft. */
export function catchTests(dice, count) {
  const test = (index) => {
    const voter = `S${dice.number(2, 3)}`;
    const start = [`title Test ${index + 1}`, "servers 3", "elect S1", `request set x ${dice.number(0, 99)}`];
    return [...start, `wait ${dice.number(200, 900)}ms`, `crash ${voter}`, `expect ${voter} vote S1`];
  };
  return textOf(listOf(count, test));
}

/** The logs of seven servers for Draw your own logs, with about this many entries in total. They all begin like one long log. */
export function examLogs(dice, entries) {
  const length = Math.round(entries / 7);
  const terms = listOf(length, () => dice.number(1, Math.min(length, 9))).sort((one, other) => one - other);
  return textOf(listOf(7, (index) => `S${index + 1}: ${terms.slice(0, Math.max(1, length - dice.number(0, 2))).join(" ")}`));
}

/** The trace of a correct Raft with three servers. S1 wins the first election, and then replicates one entry after another. */
export function trace(dice, events) {
  const lines = [];
  let time = 0;
  const record = (server, state, log, commitIndex, more) => {
    time += dice.number(1, 9);
    const vote = more.event === "start" ? { currentTerm: 0, votedFor: null } : { currentTerm: 1, votedFor: 1 };
    lines.push(JSON.stringify({ server, time, number: lines.length + 1, ...more, state, ...vote, log, commitIndex }));
  };
  for (const server of [1, 2, 3]) record(server, "follower", 0, 0, { event: "start" });
  record(1, "candidate", 0, 0, {});
  const request = { term: 1, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 };
  const vote = { event: "RequestVote", args: request, reply: { term: 1, voteGranted: true } };
  for (const server of [2, 3]) record(server, "follower", 0, 0, vote);
  record(1, "leader", 0, 0, { ...vote, from: 2 });
  for (let previous = 0; lines.length < events; previous += 1) {
    const entries = [{ term: 1, command: `x=${dice.number(0, 99)}` }];
    const args = { term: 1, leaderId: 1, prevLogIndex: previous, prevLogTerm: Math.min(previous, 1), entries, leaderCommit: previous };
    const append = { event: "AppendEntries", args, reply: { term: 1, success: true } };
    record(1, "leader", previous + 1, previous, {});
    for (const server of [2, 3]) record(server, "follower", previous + 1, previous, append);
    for (const from of [2, 3]) record(1, "leader", previous + 1, previous + 1, { ...append, from });
  }
  return textOf(lines);
}

/** That trace in one file for each server. */
export function traceFiles(dice, events) {
  const lines = trace(dice, events).trimEnd().split("\n");
  const fileOf = (server) => [`S${server}.log`, textOf(lines.filter((line) => line.startsWith(`{"server":${server}`)))];
  return Object.fromEntries([1, 2, 3].map(fileOf));
}

/** The logs of three etcd members, by file name. They repeat a recorded incident of 0.1 MB, each time later and in higher terms. */
export function incidentLogs(dice, megabytes) {
  const folder = new URL("crates/incident/tests/logs/etcd-json-quorum-lost/", ROOT);
  const delays = listOf(10 * megabytes, (round) => 1_000 * (round * 600 + dice.number(0, 300)));
  const repeated = (text, round) =>
    text
      .replace(/(?<="ts":")[^"]+/g, (time) => new Date(Date.parse(time) + delays[round]).toISOString())
      .replace(/(?<=term:? )\d+/g, (term) => Number(term) + 20 * round);
  const logOf = (name) => {
    const text = readFileSync(new URL(name, folder), "utf8");
    return [name, listOf(delays.length, (round) => repeated(text, round)).join("")];
  };
  return Object.fromEntries(readdirSync(folder).map(logOf));
}

/** The output of `ping`, with this many replies. */
export function ping(dice, replies) {
  const reply = (index) => `64 bytes from site-2: icmp_seq=${index + 1} ttl=54 time=${dice.number(380, 420) / 10} ms`;
  return textOf([...listOf(replies, reply), "rtt min/avg/max/mdev = 38.0/40.0/42.0/1.2 ms"]);
}

/** A search with this many words from the lessons. */
export function query(dice, count) {
  const sentences = statements().filter((line) => line.startsWith("say "));
  const words = sentences.join(" ").match(/\b[a-z]{5,}\b/g);
  return listOf(count, () => dice.one(words)).join(" ");
}

/** A progress file with this many lines: finished lessons, and the review schedules of their questions. */
export function progress(dice, lines) {
  const files = readdirSync(new URL("scenarios/", ROOT)).filter((name) => name.endsWith(".raft"));
  const line = (index) => {
    const name = files[index % files.length].replace(".raft", "");
    const question = Math.floor(index / files.length);
    return question === 0 ? `done ${name}` : `review ${name} ${question} ${dice.number(20_000, 20_500)} ${dice.number(1, 30)} 2 250`;
  };
  return textOf(["raft-progress 1", ...listOf(lines - 1, line)]);
}

/** Functions that a learner has added to their code in Write Raft, with this many lines in total. */
export function helperFunctions(dice, lines) {
  return textOf(listOf(lines / 4, (index) => [`function helper${index}(term) {`, `  return term + ${dice.number(1, 99)};`, "}", ""]));
}

/** The lessons of the homework, with the answers that students give to the question of each. */
const HOMEWORK = {
  "basics-1-crash": ["A", "B"],
  "basics-2-majority": ["2", "3"],
  "basics-3-leader": ["S1", "S2"],
  "basics-4-vote": ["A", "B", "C"],
  "log-three-of-five": ["2", "5"],
};

/** A class's table, with five valid completion codes for each student. Each code depends on the student's variant, so a page makes them. */
export async function classTable(dice, students, openPage) {
  const first = dice.number(1_000_000, 8_000_000);
  const rows = listOf(students, (index) =>
    Object.entries(HOMEWORK).map(([name, all]) => [name, `${first + index}`, `${dice.one(all)};v2`]),
  );
  const page = await openPage("?paused");
  const codes = await page.evaluate(
    async ([program, rows]) => {
      const { unfinished_code } = await import(program);
      return Promise.all(rows.map((row) => Promise.all(row.map((answer) => unfinished_code(...answer)))));
    },
    [PROGRAM, rows],
  );
  await page.context().close();
  return textOf(["student,1,2,3,4,5", ...codes.map((row, index) => [first + index, ...row.map(finished)].join(","))]);
}

/** Turns the code of an unfinished lesson into that of a finished one, with the checksum of crates/homework/src/hash.rs. */
function finished(unfinished) {
  const [code] = unfinished.split(".unfinished.");
  let hash = 0xcbf29ce484222325n;
  for (const byte of Buffer.from(code)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  const sum = BigInt.asUintN(32, hash ^ (hash >> 32n));
  return `${code}.${sum.toString(16).padStart(8, "0")}`;
}
