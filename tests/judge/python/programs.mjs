// Our solution in Python, and the typical mistakes of the exercises as changes to it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";

export const [SOLUTION, TYPED] = ["solution", "typed"].map((name) => readFileSync(new URL(`${name}.py`, import.meta.url), "utf8"));

/** Each pair of texts is a replacement. */
export function changed(...changes) {
  let text = SOLUTION;
  for (let index = 0; index < changes.length; index += 2) {
    assert.ok(text.includes(changes[index]), changes[index]);
    text = text.replaceAll(changes[index], () => changes[index + 1]);
  }
  return text;
}

const COUNTING = (first, more) => ["self.votes = {self.me}", first, "self.votes.add(peer)", more];
const STORED = "            if index < len(self.log) and self.log[index].term == entry.term:\n                continue\n";
const [CUT, APPEND] = ["            del self.log[index:]\n", "            self.log.append(entry)"];
const [CONFIRMED, REFUSED] = ["last = args.prev_log_index + len(args.entries)", "max(self.match_index[peer] + 1, args.prev_log_index)"];
const SEND = "            self.send(peer, AppendEntries(";

/** By exercise, in the order of exercises.js: the words that name the cause, and the changes. */
// biome-ignore format: one line for each
export const MISTAKES = [
  [
    [/voted for S\d.*refuses when asked again/, "not in (None, args.candidate_id)", "is not None"],
    [/forgets its vote/, "        self.voted_for = args.candidate_id\n", ""],
    [/Raft forbids\nIt is already in term/, "if args.term < self.current_term:", "if False:"],
  ],
  [
    [/In a new term, the server hasn't voted yet/, "term\n            self.voted_for = None\n", "term\n"],
    [/forgets its vote/, '            self.voted_for = None\n            self.state = "follower"\n', '            self.state = "follower"\n        self.voted_for = None\n'],
    [/stays a candidate\nA server that sees a higher term/, 'None\n            self.state = "follower"\n', "None\n"],
    [/Adopt a term only if it is higher/, "if term > self.current_term", "if term != self.current_term"],
  ],
  [
    [/starts an election, but stays in term/, "        self.current_term += 1\n", ""],
    [/doesn't vote for itself/, "        self.voted_for = self.me\n", ""],
    [/none becomes a candidate[^]*Begin with on_election_timeout/, '        self.state = "candidate"\n', ""],
    [/leader of term \d+ without a majority\n.*voters of an earlier election/, "self.votes = {self.me}", "self.votes.add(self.me)"],
  ],
  [
    [/leader of term \d+ without a majority\n.*got a no.*reply.vote_granted/, " or not reply.vote_granted", ""],
    [/Compare args.term with current_term/, '"candidate" or args.term != self.current_term', '"candidate"'],
    [/Count the voters/, ...COUNTING("self.votes = [self.me]", "self.votes.append(peer)")],
    [/without a majority\nIt has 2 of the 3 votes/, "self.is_majority(len(self.votes))", "len(self.votes) >= len(self.peers) // 2"],
  ],
  [
    [/timer for a deposed leader/, "if term < self.current_term:", "if False:"],
    [/stays a candidate, but S\d leads/, 'False\n        self.state = "follower"\n', "False\n"],
    [/after it has heard from its leader/, "        self.restart_election_timer()\n        return True", "        return True"],
  ],
  [
    [/^Line 79: prev_log_index is 0, but .* with entry 2/, "[previous + 1 :]", "[previous + 2 :]"],
    [/^Line 79: prev_log_index is 0, but .* with entry 0/, "[previous + 1 :]", "[previous:]"],
    [/every 100 ms[^]*Begin with on_heartbeat/, SEND, `            if entries:\n    ${SEND}`],
  ],
  [
    [/that don't fit its log/, " and self.log[args.prev_log_index].term == args.prev_log_term", ""],
    [/that fit its log/, "args.prev_log_index < len(self.log)", "args.prev_log_index == self.last_index()"],
    [/^Line 98: IndexError.*\n.*log ends before prev_log_index/, "args.prev_log_index < len(self.log) and ", ""],
  ],
  [
    [/deletes only entries that conflict/, STORED, ""],
    [/An earlier entry conflicts/, CUT + APPEND, "            self.log[index : index + 1] = [entry]"],
    [/conflicts with the leader's log/, STORED + CUT, ""],
    [/^Line 102: IndexError.*\n.*nothing at its index yet/, "if index < len(self.log) and ", "if "],
  ],
  [
    [/commits entry \d+ without a majority\n.*confirms only what was in args/, CONFIRMED, "last = self.last_index()"],
    [/next_index has fallen below 1/, `= ${REFUSED}`, "-= 1"],
    [/next_index is beyond the log/, CONFIRMED, "last = self.next_index[peer]"],
    [/refuses prev_log_index=\d+ again and again/, `self.next_index[peer] = ${REFUSED}`, "pass"],
  ],
  [
    [/commits entry \d+ without a majority\nAs far as/, " and self.is_majority(others + 1)", ""],
    [/The leader has the entry, too/, "others + 1", "others"],
    [/the most famous trap/, "self.log[n].term == self.current_term and ", ""],
  ],
  [
    [/Its own log is more up-to-date/, "if args.last_log_term != ", "if args.last_log_term > "],
    [/refuses to vote .* but should/, ">= self.last_index()", "> self.last_index()"],
    [/refuses to vote .* but should/, "return args.last_log_term > self.log[-1].term", "return args.last_log_term > self.log[-1].term and args.last_log_index >= self.last_index()"],
  ],
  [
    [/its term must survive[^]*on_disk in line 7/, '"current_term", ', ""],
    [/its vote must survive[^]*on_disk in line 7/, '"voted_for", ', ""],
    [/its log must survive[^]*on_disk in line 7/, ', "log"', ""],
    [/state isn't saved/, '"log"]', '"log", "state"]'],
  ],
];
