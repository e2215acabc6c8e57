// All of Raft in Python. If python/judging.mjs can't even start it, an upgrade of Pyodide has broken www/write/python/runtime/pyodide.js.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { EXERCISES } from "../../www/write/tasks/exercises.js";
import { BYTES } from "../../www/write/python/interpreter.js";
import { MODULES } from "../../www/write/python/modules.js";
import { START } from "../../www/write/python/start.js";
import { RAFT } from "../page/writing.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { judge as inJavaScript } from "./judging.mjs";
import { judge, shipped } from "./python/judging.mjs";
import { changed, MISTAKES, SOLUTION, TYPED } from "./python/programs.mjs";

/** One run with the adversary. */
const ONE_RUN = { scenes: [], firstSeed: 3, runs: 3, isVerdictOnly: true };
const CRASH = { seed: 1, actions: ["900000 request C1 set x 7", "1200000 crash S2", "1300000 restart S2"], end: 1_500_000 };
const TIMEOUT = "    def on_election_timeout(self) -> None:\n";
const inTimeout = (...lines) => [TIMEOUT, TIMEOUT + lines.map((line) => `        ${line}\n`).join("")];
const inInit = (...lines) => ["        self.votes = set()\n", ["self.votes = set()", ...lines].map((line) => `        ${line}\n`).join("")];
const atTop = (text) => ["class Raft(Server):", `${text}\nclass Raft(Server):`];
const printedBy = (text) =>
  judge(text, { replay: CRASH }).moments.flatMap(({ server, printed }) => printed.map((line) => `S${server} ${line}`));

test("the interpreter that ships is the pinned Pyodide, with its licenses and with each module that the page offers", () => {
  const { pyodide } = JSON.parse(readFileSync(new URL("../../package.json", import.meta.url))).devDependencies;
  assert.match(pyodide, /^\d+\.\d+\.\d+$/);
  assert.match(
    String(shipped("licenses.txt")),
    RegExp(`Pyodide ${pyodide}[^]*Mozilla Public License Version 2.0[^]*PYTHON SOFTWARE FOUNDATION LICENSE`),
  );
  assert.ok(Math.abs(shipped("python.wasm").length / BYTES - 1) < 0.05, "The progress bar needs another size");
  const uses = "statistics.median_low([3, 1, 2]), collections.Counter('aab').most_common(1), pprint.pformat(typing.get_type_hints(Entry))";
  const [line] = printedBy(changed(...atTop(`import ${MODULES.join(", ")}\nprint(${uses}, json.dumps(dataclasses.asdict(Entry(1))))`)));
  assert.equal(line, `S1 2 [('a', 2)] {'command': raft.Command | None, 'term': <class 'int'>} {"term": 1, "command": null}`);
});

test("our solution has exactly the counts and the log of the one in JavaScript", () => {
  const check = { runs: IS_WHOLE ? 300 : 6, isVerdictOnly: true };
  const [python, script] = [judge(SOLUTION, check), inJavaScript("all", RAFT, check)];
  assert.deepEqual([python.output, python.counts], ["It passes.", script.counts]);
  assert.equal(judge(SOLUTION, { replay: CRASH }).log, inJavaScript("all", RAFT, { replay: CRASH }).log);
});

const STYLES = {
  "dataclasses of its own, an enum and match": TYPED,
  "entries as dictionaries, and numbers for its states": changed(
    ...["Entry(0, None)", '{"term": 0}', "Entry(self.current_term, command)", '{"term": self.current_term, "command": command}'],
    ...["].term", ']["term"]', "entry.term", 'entry["term"]', '"follower"', "FOLLOWER", '"candidate"', "CANDIDATE", '"leader"', "LEADER"],
    ...atTop("FOLLOWER, CANDIDATE, LEADER = range(3)"),
  ),
  "a nested class without __eq__ for entries, named tuples for replies, and a defaultdict on its disk": changed(
    ...[
      "Entry(",
      "Raft.Row(",
      "    on_disk = [",
      '    class Row:\n        def __init__(self, term, command):\n            self.term, self.command = term, command\n    on_disk = ["seen", ',
    ],
    ...atTop('from collections import defaultdict, namedtuple\nRequestVoteReply = namedtuple("RequestVoteReply", "term vote_granted")'),
    ...inInit("self.seen = defaultdict(list)"),
    ...["        if term > self.current_term:\n", "        if term > self.current_term:\n            self.seen[term].append(1.0)\n"],
    ...inTimeout("assert all(type(one[0]) is float for one in self.seen.values()) and not self.seen[-1]", "del self.seen[-1]"),
  ),
  "Pre-Vote as a request of its own": changed(
    ...atTop("class PreVote(RequestVote): pass"),
    TIMEOUT,
    `${TIMEOUT}        self.willing = {self.me}
        for peer in self.peers:
            self.send(peer, PreVote(self.current_term + 1, self.me, self.last_index(), self.log[-1].term))
    def on_pre_vote(self, args):
        return RequestVoteReply(self.current_term, self.is_up_to_date(args))
    def on_pre_vote_reply(self, peer, args, reply):
        self.see_term(reply.term)
        if reply.vote_granted and args.term == self.current_term + 1 and self.state != "leader":
            self.willing.add(peer)
            if self.is_majority(len(self.willing)):
                self.campaign()
    def campaign(self):\n`,
    ...inInit("self.willing = set()"),
  ),
};
for (const [style, text] of Object.entries(STYLES)) {
  test(`a Raft with ${style} passes`, () =>
    assert.match(judge(text, IS_WHOLE ? { runs: 30, isVerdictOnly: true } : ONE_RUN).output, /^It passes/));
}

test("each typical mistake of Figure 2 is refused, and its cause is named without a name of JavaScript", () => {
  assert.deepEqual(
    MISTAKES.map(({ length }) => length),
    EXERCISES.map(({ mistakes }) => mistakes.length),
  );
  for (const [cause, ...changes] of sampleOf(MISTAKES.flat().reverse(), 9)) {
    const { output } = judge(changed(...changes), { runs: 100 });
    assert.match(output, cause);
    assert.doesNotMatch(output, /\b[a-z]+[A-Z]|\b(null|undefined|NaN)\b|[⟪$]/);
  }
});

// biome-ignore format: one line for each
const PYTHON_ERRORS = [
  [/^No server ever asks for votes[^]*Begin with on_election_timeout, in line 29/, SOLUTION, START],
  [/^Line 32: SyntaxError: expected ':'$/, ...inTimeout("if self.me")],
  [/^Line 33: IndentationError: unexpected indent$/, ...inTimeout("pass", "  pass")],
  [/^Line 55: AttributeError: 'RequestVote' object has no attribute 'lastLogTerm'. Did you mean: 'last_log_term'\?\nThe call comes from line 41.\nOn S\d, in on_request_vote \(line 39\):\nargs RequestVote\(term=1,/, "if args.last_log_term", "if args.lastLogTerm"],
  [/^Line 26: NameError: name 'current_term' is not defined. Did you mean: 'self.current_term'\?/, "if term > self.", "if term > "],
  [/Line 28 sets a local variable voted_for. To change the server's, write self.voted_for/, "term\n            self.voted_for", "term\n            voted_for"],
  [/^Line 33: UnboundLocalError.*\nLine 33 sets a local variable current_term/, "self.current_term += 1", "current_term += 1"],
  [/Line 123 sets self.comit_index, which nothing reads. Did you mean self.commit_index\?/, "self.commit_index = n", "self.comit_index = n"],
  [/^log\[1\] must be Entry\(term, command\), but it is Entry\(term=<write 1>, command=1\).\nYou set log in lines? 71/, "Entry(self.current_term, command)", "Entry(command, self.current_term)"],
  [/^Line 78: IndexError[^]*The call comes from line 68[^]*\nprevious 1\n/, "len(self.log))\n            self.match", "2)\n            self.match"],
  [/Line \d+ compares self.state with a string, but no member of Role equals one/, SOLUTION, TYPED.replace("is not Role.LEADER", '!= "leader"')],
  [/but it returned Yes\(term=1, ok=True\).\nA class of your own works/, "return AppendEntriesReply", "return Yes", ...atTop("class Yes:\n  def __init__(self, term, ok): self.term, self.ok = term, ok")],
  [/^Line 34: TypeError: list indices .* not float\nLine 33 divides with \/.* write \/\//, ...inTimeout("big = len(self.peers) > 5 / 2", "middle = len(self.peers) / 2", "self.peers[middle]")],
  [/^commit_index must be a whole number, but it is 1.0.\nLine 123 divides/, "self.commit_index = n", "self.commit_index = 2 * n / 2"],
  [/no leader\n.*\nLine 23 divides/, "// 2", "/ 2"],
  [/^on_request_vote must return RequestVoteReply\(term, vote_granted\), but it returned \(1, True\)/, "RequestVoteReply(self", "(self"],
  [/^on_append_entries must return .* but it returned None/, "return AppendEntriesReply", "AppendEntriesReply"],
  [/^Line 44: send is only for requests/, "return RequestVoteReply(self.current_term, granted)", "self.send(args.candidate_id, RequestVoteReply(1, granted))"],
  [/^Line 32: send needs a request such as RequestVote\(…\) as its second argument, but got 'RequestVote'/, ...inTimeout('self.send(1, "RequestVote")')],
  [/^Line 32: send needs one of peers as its first argument, but got \d/, ...inTimeout("self.send(self.me, RequestVote(1, self.me, 0, 0))")],
  [/^Line 16: send works only after the start/, ...inInit("self.send(1, None)")],
  [/^Line 32: .*[pP]ickl.*\nMessages and the disk carry only data/, ...inTimeout("self.send(self.peers[0], RequestVote(1, self.me, 0, lambda: 0))")],
  [/^on_disk has 'votedFor', which names no attribute[^]*\["commit_index"\][^]*line 7/, '"voted_for", "log"', '"votedFor"'],
  [/^on_disk must be a list, but it is 'log'/, '["current_term", "voted_for", "log"]', '("log")'],
  [/^__init__ must set self.commit_index/, "        self.commit_index = 0\n", ""],
  [/^log must be a list that begins with Entry\(0, None\), but it is \[\]/, "[Entry(0, None)]", "[]"],
  [/^The file needs a class Raft\(Server\)/, "class Raft", "class Node"],
  [/^There is no method on_command/, "def on_command", "def on_client"],
  [/^Line 32: RecursionError/, ...inTimeout("self.on_election_timeout()")],
  [/^Line 32: SystemExit: 3/, ...inTimeout("raise SystemExit(3)")],
  [/^Line 33: time.sleep can't work here\nTime is simulated.*on_heartbeat/, ...inTimeout("import time", "time.sleep(1)")],
  [/^Line 33: time.sleep can't work here, because/, ...inTimeout("import time as clock", "clock.sleep(1)")],
  [/^Line 6: asyncio can't work here\nEach method must return at once/, ...atTop("import math, asyncio")],
  [/^Line 6: threading can't work here\n.*no threads/, ...atTop("from threading import Lock")],
  [/^Line 31: async can't work here/, "def on_election_timeout", "async def on_election_timeout"],
  [/^Line 6: numpy can't work here\nBesides raft, the page has these modules: /, ...atTop("import numpy as np")],
];

test("a programming error is named with its line, in the learner's names and in CPython's words", () => {
  const results = PYTHON_ERRORS.map(([expected, ...changes]) => [
    expected,
    judge(changed(...changes), { runs: 3, isVerdictOnly: true }).output,
  ]);
  assert.deepEqual(
    results.filter(([expected, output]) => !expected.test(output)),
    [],
  );
});

test("an exception shows the variables of its moment", () => {
  const { output } = judge(changed(...inTimeout("self.votes = {9}", "raise ValueError")), { runs: 0 });
  assert.match(output, /votes set\(\) → \{9\}/);
});

test("a local copy of an attribute, and a fraction in a comparison, are not reported as bugs", () => {
  const text = changed(
    ...["servers >= (len(self.peers) + 1) // 2 + 1", "servers > (len(self.peers) + 3) / 2"],
    ...["        self.voted_for = self.me\n", "        voted_for = self.me\n        self.voted_for = voted_for\n"],
  );
  for (const variant of [text, text.replace(">= self.last_index()", "> self.last_index()")])
    assert.doesNotMatch(judge(variant, { runs: 0, isVerdictOnly: true }).output, /It passes|local variable|divides/);
});

test("nothing but on_disk survives a crash, and servers share nothing", () => {
  const text = changed(
    ...atTop("import functools, raft\nseen = []\ndef remember(seen=[]): return seen\n@functools.cache\ndef cached(): return []"),
    ...["    on_disk = [", '    shared = []\n    on_disk = ["starts", '],
    ...inInit(
      "self.starts = {'all': [1]}",
      "places = [seen, remember(), cached(), self.shared, vars(raft).setdefault('mine', []), getattr(Server, 'mine', [])]",
      "print(places)",
      "for place in places: place.append(1)",
      "Server.mine = [1]",
    ),
    ...[
      "        self.see_term(args.term)\n        success",
      "        self.starts['all'].append(1)\n        args.entries.append(None); args.entries.pop()\n        self.see_term(args.term)\n        success",
    ],
  );
  assert.deepEqual(new Set(printedBy(text).map((line) => line.slice(3))), new Set(["[[], [], [], [], [], []]"]));
  const second = judge(text, { replay: CRASH }).moments.filter(({ server }) => server === 2);
  const restart = second.findLastIndex(({ name }) => name === "start");
  const before = new Map(second.slice(0, restart).flatMap(({ changes }) => changes));
  const after = new Map(second[restart].changes);
  assert.match(after.get("starts"), /\[1, 1, /);
  assert.deepEqual(
    ["starts", "log", "commit_index"].map((name) => after.get(name) === before.get(name)),
    [true, true, false],
  );
});

test("each copy of a message or an entry has the values and types of a pickle's, and shares no more than that", () => {
  const probe = `import dataclasses, enum, sys
copies, pickle = sys.modules["copies"], sys.modules["pickle"]
class Kind(enum.StrEnum): WRITE = "write"
class Row(Entry): pass
def parts(value):
    inner = value if isinstance(value, (list, tuple)) else vars(value).values() if dataclasses.is_dataclass(value) else ()
    return [value, *(part for item in inner for part in parts(item))]
def check(value, index):
    data = pickle.dumps(value)
    ours, theirs = [
        [(type(a), repr(a), a is b, a is c) for a, b, c in zip(parts(copy()), parts(copy()), parts(value), strict=True)]
        for copy in (lambda: copies.decoded(index), lambda: pickle.loads(data))
    ]
    assert ours == theirs, value
def probe():
    given = copies.decoded({"client": 9, "msg_id": 300, "type": "write", "key": "a key", "value": 1})
    others = [{}, {"value": True}, {"value": [1]}, {"type": Kind.WRITE}, {"client": []}]
    for command in [None, "no-op", *(dataclasses.replace(given, **other) for other in others), given]:
        for entry in Entry(1, command), Entry(999, command), Entry(True, command), Row(1, command):
            check(entry, copies.keep_entry(entry)[0])
            for forced in {}, {"term": 2}, {"note": []}:
                vars(entry).update(forced)
                for term, entries in (1, [entry]), (1, (entry,)), (1.0, [entry]), (257, []), (1, []):
                    message = AppendEntries(term, 1, 0, 0, entries, 0)
                    check(message, copies.message_for_judge(message)[0])
    print("it holds")`;
  assert.deepEqual(printedBy(changed(...atTop(probe), ...inInit("if self.me == 1: probe()"))), ["S1 it holds"]);
});

test("unusual texts and numbers get from Python to the judge, also after its memory has grown", () => {
  const lines = ["big = bytes(80_000_000)", "print('é选票🗳\\0\\ud800')", "print(*range(2_500), sep='')"];
  assert.deepEqual(printedBy(changed(...inInit(`if self.me == 1: ${lines.join("; ")}`))), [
    "S1 é选票🗳\0\ud800",
    `S1 ${[...Array(2_500).keys()].join("")}`,
  ]);
  for (const [term, shown] of [
    ["-1", "-1"],
    ["-2**40", "-1099511627776"],
    ["10**400", "Infinity"],
  ])
    assert.match(judge(changed(...inInit(`self.current_term = ${term}`)), ONE_RUN).output, RegExp(`a whole number, but it is ${shown}\\.`));
  // CPython stores a number in digits of 30 bits.
  for (const index of [257, 2 ** 30 - 1, 2 ** 30, 2 ** 40])
    assert.match(judge(changed(...inInit(`self.commit_index = ${index}`)), ONE_RUN).output, RegExp(`commit_index is ${index},`));
});

test("a run repeats exactly, with random, the time, uuid, and sets of texts and of objects", () => {
  const text = changed(
    ...atTop(
      "import dataclasses, logging, random, time, uuid\n@dataclasses.dataclass\nclass Boxes:\n  class Box:\n    def __init__(self, n): self.n = n\nlogging.getLogger('a').addHandler(logging.StreamHandler())",
    ),
    ...inTimeout(
      "print(random.random(), time.time(), uuid.uuid4(), {*'abcdef'}, {Boxes.Box(n) for n in range(9)})",
      "logging.getLogger('a').warning('once')",
    ),
  );
  const first = printedBy(text);
  judge(TYPED, { replay: CRASH });
  assert.deepEqual(printedBy(text), first);
  assert.match(first.slice(0, 3).join("\n"), /^S\d 0\.\d+ 0\.\d+ [\da-f-]{36} .* \{Box\(n=0\), .*\nS\d once(\nS\d 0|$)/);
});

test("a change inside an entry is seen", () => {
  const text = TYPED.replace("    def on_heartbeat(self) -> None:\n", "$&        self.log[1].term += len(self.log) > 2\n");
  assert.match(judge(text, { runs: 0, isVerdictOnly: true }).output, /changes entry 1 of its own log/);
});

// This one is last, because the page wouldn't use the interpreter again.
test("a value that overflows the stack is named as the cause", () => {
  const lines = ["deep = []", "for _ in range(200_000): deep = [deep]", "self.send(self.peers[0], RequestVote(1, self.me, 0, deep))"];
  assert.match(judge(changed(...inTimeout(...lines)), { runs: 0 }).output, /^Your code can't run here\nPython has run out of stack/);
});
