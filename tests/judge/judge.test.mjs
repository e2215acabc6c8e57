// Tests the judge of Write Raft with programs in the styles of students. Each is a change to our own Raft.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { Outline } from "../../www/write/editor/syntax.js";
import { sampleOf } from "../sweep.mjs";
import { judge } from "./judging.mjs";
import { RAFT } from "../page/writing.mjs";

/** Each pair of texts is a replacement. */
function changed(text, ...changes) {
  for (let index = 0; index < changes.length; index += 2) {
    assert.ok(text.includes(changes[index]), changes[index]);
    text = text.replaceAll(changes[index], () => changes[index + 1]);
  }
  return text;
}
const solution = (number, ...changes) => changed(EXERCISES[number - 1].solution, ...changes);
/** Twelve runs include each attack of the adversary. */
const whole = (...changes) => judge("all", changed(RAFT, ...changes), { runs: 12 });
const part = (number, text) => judge(String(number), text, { runs: 12 });

const REFUSAL = "Math.max(matchIndex[peer] + 1, args.prevLogIndex);";
const PRE_VOTE = (request, answer) => [
  "function onElectionTimeout() {",
  `let willing = new Set();
   function onElectionTimeout() {
     willing = new Set([me]);
     state = "PreCandidate";
     const args = { term: currentTerm + 1, candidateId: me, lastLogIndex: lastIndex(), lastLogTerm: lastTerm() };
     for (const peer of peers) send(peer, ${request});
   }
   function PreVote(args) { return { term: currentTerm, voteGranted: ${answer} }; }
   function onPreVote(peer, args, reply) {
     seeTerm(reply.term);
     if (state === "PreCandidate" && args.term === currentTerm + 1 && reply.voteGranted && isMajority(willing.add(peer).size)) campaign();
   }
   function campaign() {`,
];

const CORRECT = {
  "a hint in a refusal": [
    "currentTerm, success }",
    "currentTerm, success, conflictIndex: Math.min(prevLogIndex, log.length) }",
    REFUSAL,
    "Math.max(1, reply.conflictIndex);",
  ],
  "an index in each entry, and copies of the entries": [
    ...[
      "{ term: currentTerm, command }",
      "{ term: currentTerm, index: log.length, command: { ...command, id: String(me) }, seenBy: new Set([me]) }",
    ],
    ...[
      "prevLogIndex + 1 + i",
      "entry.seenBy.has(0) || entry.index",
      "log.slice(nextIndex[peer])",
      "structuredClone(log.slice(nextIndex[peer]))",
    ],
  ],
  "an id in each request": [
    "term: currentTerm, leaderId: me,",
    "term: currentTerm, leaderId: me, id: [peer].join(),",
    "  commit();",
    "  if (args.id === [peer].join()) commit();",
  ],
  "a constant log, and a variable of its own on the disk": [
    ...["let log =", "let highest = new Map([[me, 0]]);\nconst log =", '"votedFor", "log"', '"votedFor", "log", "highest"'],
    ...[
      "  seeTerm(term);",
      "  if (highest.get(me) < lastTerm()) throw new Error('lost');\n  seeTerm(term);\n  highest.set(me, Math.max(term, currentTerm));",
    ],
    ...["currentTerm += 1;", "highest.set(me, ++currentTerm);"],
  ],
  "no vote as -1, and states in capitals": ["null", "-1", '"follower"', '"FOLLOWER"', '"candidate"', '"Candidate"', '"leader"', '"LEADER"'],
  "numbers for its states": [
    '"follower"',
    "Role.FOLLOWER",
    '"candidate"',
    "Role.CANDIDATE",
    '"leader"',
    "Leader",
    "let currentTerm",
    "const Role = { FOLLOWER: 0, CANDIDATE: 1 }, Leader = 2;\nlet currentTerm",
  ],
  "no vote as undefined, and a no-op": ["null", "undefined", "  }\n  onHeartbeat();", '  }\n  onCommand("no-op");'],
  "Pre-Vote with a mark": [
    ...PRE_VOTE('"RequestVote", { ...args, preVote: true }', 'state !== "leader" && isUpToDate(args.lastLogIndex, args.lastLogTerm)'),
    ...["lastLogTerm }) {\n", "lastLogTerm, preVote }) {\n  if (preVote) return PreVote(arguments[0]);\n"],
    ...[
      "function onVote(peer, args, reply) {",
      "function onVote(peer, args, reply) {\n  if (args.preVote) return onPreVote(peer, args, reply);",
    ],
  ],
  "Pre-Vote as an RPC of its own, which says yes to all": PRE_VOTE('"PreVote", args', "true"),
};

for (const [style, changes] of sampleOf(Object.entries(CORRECT), 3)) {
  test(`a Raft with ${style} passes`, () => assert.equal(whole(...changes).output, "It passes."));
}

test("a pre-vote that a vote wouldn't get is left out of the log, and so is its reply", () => {
  const text = changed(RAFT, ...PRE_VOTE('"PreVote", args', "true"));
  const { log, moments } = judge("all", text, { replay: { seed: 1, actions: ["0 latency 10ms..400ms"], end: 5_000_000 } });
  const lines = log.split("\n").filter((line) => line.includes("preVote"));
  const keyOf = ({ server, from = server, args }) => `${args.candidateId} asks ${from} for term ${args.term}`;
  const [replies, requests] = [true, false].map((isReply) =>
    lines
      .map((line) => JSON.parse(line))
      .filter((event) => "from" in event === isReply)
      .map(keyOf),
  );
  assert.ok(requests.length < moments.filter(({ name }) => name === "PreVote").length);
  assert.deepEqual(
    replies.filter((key) => !requests.includes(key)),
    [],
  );
});

test("an exercise passes with the whole function, with a yes or no that is only truthy, and with what the paper allows", () => {
  const truncates =
    "if (log[prevLogIndex]?.term === prevLogTerm) return true;\nlog.length = Math.min(log.length, prevLogIndex);\nreturn false;";
  for (const [number, text] of [
    [1, `function vote(term, candidateId) {\n${solution(1)}\n}`],
    [4, `const onVote = (peer, args, reply) => {\n${solution(4)}\n};`],
    [7, "return log[prevLogIndex] && log[prevLogIndex].term === prevLogTerm;"],
    [7, truncates],
    [10, solution(10, "!== currentTerm)", "!== currentTerm && others < 4)")],
  ]) {
    assert.equal(part(number, text).output, "It passes.", text);
  }
});

test("what is only wasteful or slow passes with a remark", () => {
  assert.match(part(6, solution(6, "nextIndex[peer]", "1")).output, /^It passes\.\n.*repeat entries that their follower has confirmed/);
  assert.match(
    part(2, solution(2, "votedFor = null;", "votedFor = null; restartElectionTimer();")).output,
    /^It passes\.\n.*even if the vote is refused/,
  );
  const dropsFirst = [
    '  seeTerm(reply.term);\n  if (state !== "candidate") return;',
    '  if (state !== "candidate") return;\n  seeTerm(reply.term);',
  ];
  assert.match(judge("all", changed(RAFT, ...dropsFirst), { runs: 40 }).output, /^It passes\.\n.*drop a late reply/);
});

for (const [number, remark, ...changes] of [
  [9, "A refusal changes matchIndex", "  } else {", "  } else {\n    matchIndex[peer] = 0;"],
  [4, "A candidate gives up", "!reply.voteGranted) return;", '!reply.voteGranted) return void (state = "follower");'],
  [10, "A majority has confirmed", "matchIndex[peer] >= n", "matchIndex[peer] === n"],
]) {
  test(`exercise ${number} and all of Raft pass with the remark “${remark} …”`, () => {
    for (const [name, text] of sampleOf(
      [
        [String(number), solution(number)],
        ["all", RAFT],
      ],
      2,
    ))
      assert.match(
        judge(name, changed(text, ...changes), { runs: 3, isVerdictOnly: true }).output,
        new RegExp(`^It passes\\.\\n${remark}`),
      );
  });
}

test("the adversary and the newer rules find more, and the legacy check still passes it", () => {
  const firstOnly = `if (entries.length && log[prevLogIndex + 1]?.term !== entries[0].term) log.length = prevLogIndex + 1;
    log.push(...entries.slice(log.length - prevLogIndex - 1));`;
  for (const [name, text, expected] of [
    ["all", changed(RAFT, " || args.term !== currentTerm", ""), /request (of|from) an earlier.*\n.*an adversary/],
    ["5", `state = "follower";\n${solution(5)}`, /for a request from term \d+\nYour code changes state even if/],
    ["7", solution(7, "===", ">="), /don't fit its log/],
    ["8", firstOnly, /conflicts with the leader's log/],
  ]) {
    assert.match(judge(name, text, { runs: 24 }).output, expected);
    assert.equal(judge(name, text, { runs: 24, usesLegacyCheck: true }).failure, undefined, text);
  }
});

test("code that is safe, but breaks a rule of Figure 2, is refused", () => {
  assert.match(part(5, `restartElectionTimer();\n${solution(5)}`).output, /^S\d restarts its election timer for a deposed leader/);
  assert.match(part(2, solution(2, "state =", 'if (state === "leader") state =')).output, /^S\d enters term \d+, but stays a candidate/);
  assert.match(whole("if (voteGranted) restart", "restart").output, /refuses its vote to S\d, but restarts its election timer/);
  const onlyIfTheyFit = [
    "  restartElectionTimer();\n  return true;",
    "  return true;",
    "if (success) {",
    "if (success) {\nrestartElectionTimer();",
  ];
  assert.match(whole(...onlyIfTheyFit).output, /even one whose entries don't fit[^]*in AppendEntries/);
});

test("a function is named as the place to begin only if the run shows that it is the cause", () => {
  assert.match(
    whole('  state = "candidate";', '  if (state === "candidate") return;\n  state = "candidate";').output,
    /stopped asking[^]*Begin with onElectionTimeout/,
  );
  assert.match(whole("isMajority(votes.size)", "isMajority(0)").output, /but stays a candidate[^]*Begin with onVote/);
  const { output } = whole("leaderCommit: commitIndex", "leaderCommit: 0");
  assert.match(output, /never learns/);
  assert.doesNotMatch(output, /Begin with/);
});

test("all of Raft names a vote that arrives twice, a sort of numbers as texts, and the learner's own values", () => {
  const counts = judge("all", changed(RAFT, "votes.add(peer)", "votes.add(reply)", "null", "-1"), { runs: 100 });
  assert.match(counts.output, /yes twice[^]*\nvotes Set/);
  const median =
    "const n = [lastIndex(), ...Object.values(matchIndex)].sort()[2];\nif (commitIndex < n && log[n].term === currentTerm) commitIndex = n;";
  assert.match(
    judge("all", changed(RAFT, solution(10), median), { runs: 100 }).output,
    /sorts numbers as strings[^]*You set commitIndex in line \d+\./,
  );
  assert.match(whole('"votedFor", ', "", "null", "-1").output, /You set onDisk in line 10\.[^]*votedFor \d → -1/);
});

test("a storm of messages is called one", () => {
  const { output } = whole("  commit();", "  commit();\n  sendEntries(peer);\n  sendEntries(peer);");
  assert.match(output, /^The servers send too many messages[^]*most requests came from onAppended/);
});

test("what can't work here is named with its line, and with what to use instead", () => {
  const line = RAFT.split("\n").findIndex((line) => line.startsWith("function onVote")) + 1;
  assert.match(
    whole("function onVote", "async function onVote").output,
    new RegExp(`^Line ${line}: async can't work here\n.*the reply comes later`),
  );
  assert.match(part(3, "// setTimeout\nsetTimeout(() => {}, 10);").output, /^Line 21: setTimeout can't work here\n.*onHeartbeat/);
  assert.match(part(1, "if (term) {\nreturn true;").output, /^A } is missing: the { in line \d+ is never closed$/);
  assert.deepEqual(new Outline("const setTimeout = 1, a = { async: setTimeout }; a.await;").unsupported, []);
});

test("a variable that hides the server's is named only where it can be the cause, and beside the hint about Raft", () => {
  const hides = part(1, solution(1, "  votedFor = candidateId;", "  { let votedFor = candidateId; }"));
  assert.match(hides.output, /Remember the vote[^]*declares a second votedFor/);
  const counts = part(
    10,
    "for (let n = commitIndex + 1; n <= lastIndex(); n++) { let votes = 1; for (const p of peers) if (matchIndex[p] >= n) votes++; if (isMajority(votes)) commitIndex = n; }",
  );
  const indented = whole("    if (log[n].term !== currentTerm) continue;\n", "", "\n", "\n  ");
  for (const { output } of [counts, indented]) {
    assert.match(output, /Figure 8/);
    assert.doesNotMatch(output, /declares a second/);
  }
});

test("the console has its other methods, and shows sets, maps and whole objects with their server and their time", () => {
  const prints = `const a = { log, text: "x".repeat(99) }; a.a = a; console.log("%s of %d", new Set([me]), 5, new Map([[1, a]]));
    console.assert(false, "no"); console.assert(true); console.group("g"); console.count(); console.groupEnd(); console.warn(1n); console.table([1]);`;
  const { moments } = judge("3", prints, { replay: { seed: 1, actions: [], end: 700_000 } });
  const { at, server, printed } = moments.find(({ printed }) => printed.length);
  assert.ok(300_000 <= at && at <= 600_000);
  const first = `Set { ${server} } of 5 Map { 1 => { log: [{ term: 0 }], text: "${"x".repeat(99)}", a: (itself) } }`;
  assert.deepEqual(printed, [first, "Assertion failed. no", "g", "  default: 1", "Warning: 1n", "[1]"]);
});

test("the kinds of failure that Rust finds are exactly those in the types of the judge", () => {
  const textsIn = (file, part) => {
    const [source] = readFileSync(new URL(`../../${file}`, import.meta.url), "utf8").match(part);
    return [...source.matchAll(/"(.*?)"/g)].map(([, text]) => text);
  };
  const union = (name) => new Set(textsIn("www/write/kinds.ts", RegExp(`type ${name} =[^;]*`)));
  const codes = textsIn("crates/sim/src/mistake.rs", /fn code\([^]*?\n {4}\}/).map((code) => code.split(" "));
  assert.deepEqual(union("DecisionKind"), new Set(codes.map(([kind]) => kind)));
  assert.deepEqual(union("DecisionReason"), new Set(codes.flatMap(([, ...reasons]) => reasons)));
  assert.deepEqual(union("PropertyKind"), new Set(textsIn("crates/check/src/verdict.rs", /fn id\([^]*?\n {4}\}/)));
});

test("a failure has the server, the entry and the variable that it is about, whether Rust or JavaScript finds it", () => {
  const inRust = judge("10", solution(10, "if (isMajority(others + 1)) ", "")).failure;
  assert.deepEqual([inRust.kind, inRust.variable], ["CommittedWithoutMajority", "commitIndex"]);
  assert.ok(inRust.servers.includes(inRust.call.server));
  assert.deepEqual(inRust.entries, [inRust.call.after.commitIndex]);
  const inJavaScript = judge("6", solution(6, "slice(nextIndex[peer])", "slice(nextIndex[peer] + 1)")).failure;
  assert.deepEqual([inJavaScript.kind, inJavaScript.variable, inJavaScript.entries], ["LateEntries", "log", [2]]);
  const { kind, reason } = judge("1", solution(1, "  if (term < currentTerm) return false;\n", "")).failure;
  assert.deepEqual([kind, reason], ["GrantedVote", "StaleTerm"]);
});
