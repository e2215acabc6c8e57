// The page's judge for Python sees what real processes see.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { after, test } from "node:test";
import { PYTHON } from "../python.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { judge } from "./python/judging.mjs";
import { changed, MISTAKES } from "./python/programs.mjs";

const folder = mkdtempSync(join(tmpdir(), "processes-"));
copyFileSync("lab/adapters/raft.py", join(folder, "raft.py"));
after(() => rmSync(folder, { recursive: true }));

/** What `raft-lab try` says about a few seeds. It is stopped before it shortens a run. */
function inProcesses(text, seeds = IS_WHOLE ? 3 : 1) {
  writeFileSync(join(folder, "my_raft.py"), text);
  const words = ["try", `--seeds=${seeds}`, "--seconds=3", "--", PYTHON, "raft.py", "my_raft.py"];
  const lab = spawn(resolve(process.env.BUILT_LAB ?? "target/debug/raft-lab"), words, { cwd: folder });
  let output = "";
  const read = (bytes) => {
    output += bytes;
    if (/goes wrong/.test(String(bytes))) lab.kill("SIGINT");
  };
  for (const stream of [lab.stdout, lab.stderr]) stream.on("data", read);
  return new Promise((done) => lab.on("close", () => done(output)));
}

const SAME_TERM = "self.log[index].term == entry.term";
/** Each works only if two servers have the same object. */
const SHARING = [
  [SAME_TERM, "self.log[index] is entry"],
  [SAME_TERM, "self.log[index].command is entry.command"],
  [SAME_TERM, `${SAME_TERM} and self.log[index].command.type is entry.command.type`],
  ...["'a vote'", "100_000"].map((mark) => [
    ...["class Raft(", `MARK = ${mark}\nclass Raft(`, "return RequestVoteReply(self.current_term, granted)"],
    ...["reply = RequestVoteReply(self.current_term, granted)\n        reply.mark = MARK\n        return reply"],
    ...["or not reply.vote_granted", "or not reply.vote_granted or reply.mark is not MARK"],
  ]),
];

test("code that needs a shared object is refused in the page, as it is in processes", async () => {
  for (const changes of SHARING) assert.ok(judge(changed(...changes), { runs: 30, isVerdictOnly: true }).failure, changes[1]);
  for (const changes of sampleOf(SHARING.toReversed(), 5))
    assert.doesNotMatch(await inProcesses(changed(...changes), 200), /nothing went wrong/, changes[1]);
});

test("no typical mistake that processes refuse passes in the page", async () => {
  for (const [, ...changes] of sampleOf(MISTAKES.flat(), 20)) {
    const output = await inProcesses(changed(...changes));
    assert.match(output, /seed \d|nothing went wrong|no mistake is proven/i);
    const isPassed = /nothing went wrong|no mistake is proven/.test(output);
    assert.ok(isPassed || judge(changed(...changes), { runs: 100, isVerdictOnly: true }).failure, changes[0]);
  }
});

const withLog = (kind) =>
  changed(
    ...["class Raft(", `${kind}\nclass Raft(`, "self.log = [Entry(0, None)]", "self.log = Log(self)\n        self.rows = self.log"],
    ...["self.log.append(", "self.rows.append("],
  );
const OWN_LOG = `class Log:
    def __init__(self, server): self.server, self.entries = server, [Entry(0, None)]
    def __len__(self): return len(self.entries)
    def __getitem__(self, index): return self.entries[index]
    def __delitem__(self, index): del self.entries[index]
    def append(self, entry):
        assert self.server.log is self
        self.entries.append(entry)`;
const TUPLE = changed(
  ...[
    "[Entry(0, None)]",
    "(Entry(0, None),)",
    "del self.log[index:]",
    "self.log = self.log[:index]",
    "self.log.append(entry)",
    "self.log += (entry,)",
  ],
  ...["self.log.append(Entry(self.current_term, command))", "self.log += (Entry(self.current_term, command),)"],
  ...["    def last_index(", "    def _send(self): pass\n    def last_index("],
);

test("a log may be any sequence, and anything else is refused with the same way out", async () => {
  for (const text of [withLog(OWN_LOG), TUPLE]) assert.match(judge(text, { runs: 6, isVerdictOnly: true }).output, /^It passes/);
  for (const text of sampleOf([withLog(OWN_LOG), TUPLE], 2)) assert.match(await inProcesses(text), /nothing went wrong/);
  const unreadable = withLog(OWN_LOG.replace("__len__", "size"));
  for (const output of [judge(unreadable).output, await inProcesses(unreadable)])
    assert.match(output.replaceAll("`", ""), /log must have a length and an index[^]*give your class __len__ and __getitem__/);
});

test("is between numbers gets a remark, but not between a value and None", () => {
  const outputOf = (...changes) => judge(changed(...changes), { runs: 0, isVerdictOnly: true }).output;
  assert.match(
    outputOf("args.term != self.current_term", "args.term is not self.current_term"),
    /^It passes.\nLine 61 compares .* with is/,
  );
  assert.equal(
    outputOf("self.voted_for not in (None, args.candidate_id)", "self.voted_for is not None and self.voted_for != args.candidate_id"),
    "It passes.",
  );
});

test("a stuck Raft shows the exception that it has swallowed, a changed self.peers is named, and a typo gets no false hint", () => {
  const outputOf = (...changes) => judge(changed(...changes), { runs: 6 }).output;
  const swallowing = [
    "        self.commit()\n",
    "        try: self.commit()\n        except Exception: pass\n",
    "self.commit_index + 1",
    "self.comit_index + 1",
  ];
  assert.match(outputOf(...swallowing), /caught an exception from line 121: AttributeError[^]*Not committed: .* line 118/);
  assert.match(outputOf("self.votes.add(peer)", "self.votes.add(peer); self.peers.pop()"), /has changed peers/);
  assert.doesNotMatch(outputOf("self.votes.add(peer)", "self.vots.add(peer)"), /nothing reads/);
});
