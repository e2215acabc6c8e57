// For each task beyond Figure 2, a correct solution in another style than ours.

export const OTHER_SOLUTIONS = {
  // With the conflicting term, as students of the MIT labs write it.
  13: `\
function hint(prevLogIndex) {
  if (prevLogIndex >= log.length) return { XTerm: -1, XLen: log.length };
  let XIndex = prevLogIndex;
  while (log[XIndex - 1].term === log[prevLogIndex].term) XIndex--;
  return { XTerm: log[prevLogIndex].term, XIndex };
}
function goBack(peer, args, reply) {
  if (args.prevLogIndex !== nextIndex[peer] - 1 || args.prevLogIndex <= matchIndex[peer]) return;
  const own = log.findLastIndex((entry) => entry.term === reply.XTerm);
  const next = reply.XTerm === -1 ? reply.XLen : own > 0 ? own : reply.XIndex;
  if (next > matchIndex[peer]) nextIndex[peer] = next;
}`,
  // In place, with a helper.
  14: `\
function position(index) { return index - lastIncludedIndex; }
function lastIndex() { return log.length + lastIncludedIndex - 1; }
function entryAt(index) { return index > lastIndex() ? undefined : log[position(index)]; }
function entriesFrom(index) { return log.filter((_, at) => at >= position(index)); }
function deleteFrom(index) { log = log.slice(0, position(index)); }
function onLogFull() {
  log.splice(0, position(lastApplied));
  lastIncludedIndex = lastApplied;
  snapshot = saveState();
}`,
  // A fresh snapshot each time, and a reply that is judged by its term.
  15: `\
function replicate(peer) {
  if (nextIndex[peer] <= lastIncludedIndex) {
    const fresh = { lastIncludedIndex: lastApplied, lastIncludedTerm: entryAt(lastApplied).term, data: saveState() };
    send(peer, "InstallSnapshot", { term: currentTerm, leaderId: me, ...fresh });
  } else sendEntries(peer);
}
function onInstalled(peer, args, reply) {
  if (reply.term > args.term) return seeTerm(reply.term);
  if (state !== "leader" || reply.term < currentTerm || args.lastIncludedIndex <= matchIndex[peer]) return;
  matchIndex[peer] = args.lastIncludedIndex;
  nextIndex[peer] = args.lastIncludedIndex + 1;
}`,
  // As Figure 13 words it: a log that has the entry stays as it is.
  16: `\
  if (index <= lastIncludedIndex || entryAt(index)?.term === term) return;
  [log, snapshot] = [[{ term }], data];
  lastIncludedIndex = commitIndex = lastApplied = index;
  loadState(data);`,
  // A map with every result, and a shortcut at the leader.
  17: `\
let done = new Map();
const idOf = ({ client, serial }) => client + "/" + serial;
function onCommand(command, answer) {
  if (done.has(idOf(command))) answer(done.get(idOf(command)));
  else propose(command, answer);
}
function execute(command) {
  if (command.type === "get") return operate(command);
  if (!done.has(idOf(command))) done.set(idOf(command), operate(command));
  return done.get(idOf(command));
}
function saveState() { return [{ ...values }, [...done]]; }
function loadState([saved, results]) { values = { ...saved }; done = new Map(results); }`,
  // By client, and not by index.
  18: `\
function propose(command, answer) {
  waiting.set(command.client, [command.serial, answer]);
  log.push({ term: currentTerm, command });
  onHeartbeat();
}
function onApplied(_, { command }, result) {
  const [serial, answer] = waiting.get(command.client) ?? [];
  if (serial === command.serial) answer(result);
}`,
  // The whole log as the read index, and no heartbeat of its own.
  19: `\
function onRead(command, answer) {
  reads.push({ key: command.key, answer, before: round, index: lastIndex() });
}
function isReady({ before, index }) {
  let servers = 1;
  for (const last of Object.values(confirmed)) if (last > before) servers++;
  return servers >= 3 && index <= lastApplied;
}`,
  // It stays a follower, and has a set of its own.
  20: `\
let trial = null;
function onElectionTimeout() {
  trial = { term: currentTerm + 1, since: heardAt, yes: new Set() };
  ask("PreVote", trial.term);
}
function PreVote(args) {
  if (args.term <= currentTerm || hearsLeader()) return { term: currentTerm, voteGranted: false };
  return { term: currentTerm, voteGranted: isUpToDate(args.lastLogIndex, args.lastLogTerm) };
}
function onPreVote(peer, { term }, reply) {
  if (!reply.voteGranted) return seeTerm(reply.term);
  if (term !== trial?.term || term <= currentTerm || trial.since !== heardAt || state === "leader") return;
  if (trial.yes.add(peer).size === 2) startElection();
}`,
};
