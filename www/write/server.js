// In the sandbox: everything around the learner's code that makes it a server. That is its messages, its timers, its disk, the
// key-value store, and the log that the judge reads. src/features/parts/sandbox.rs calls `Servers`, and runner.js follows this file.

const HEARTBEAT_US = 100_000;
const [SHORTEST_US, LONGEST_US] = [300_000, 600_000];
const STATES = ["follower", "candidate", "leader"];
/** Each RPC: the numbers in its request, the yes or no in its reply, and the function that gets the reply. */
const RPCS = {
  RequestVote: { numbers: ["term", "candidateId", "lastLogIndex", "lastLogTerm"], answer: "voteGranted", onReply: "onVote" },
  AppendEntries: { numbers: ["term", "leaderId", "prevLogIndex", "prevLogTerm", "leaderCommit"], answer: "success", onReply: "onAppended" },
};
/** No run of correct servers comes near these. */
const [MOST_SENT, MOST_CALLS, MOST_ENTRIES] = [200, 200_000, 2_000];

/** Something that the code must not do, although JavaScript allows it. */
class Misuse extends Error {
  constructor(message, sign = "Misuse") {
    super(message);
    this.sign = sign;
  }
}

const isIndex = (value) => Number.isSafeInteger(value) && 0 <= value;
const shown = (value) => (typeof value === "number" ? String(value) : (JSON.stringify(value) ?? String(value)).slice(0, 60));
/** Servers share no objects, except commands, which can't change. */
const copyOf = (entries) => entries.map(({ term, command }) => ({ term, command }));

/** The five servers of one run after another. */
// biome-ignore lint/correctness/noUnusedVariables: runner.js uses it, in the same script.
class Servers {
  /** `create` runs the learner's file, and `beforeCall` hears of each call of its functions. */
  constructor(create) {
    this.create = create;
    this.beforeCall = () => {};
    /** The number of those calls. */
    this.work = 0;
  }

  begin() {
    this.all = [];
    /** Messages and disks. The world only sees their numbers. */
    this.kept = [null];
    this.calls = [];
    this.commands = 0;
    /** What has ended the run, if the code has. */
    this.error = null;
  }

  keep(value) {
    return this.kept.push(value) - 1;
  }

  start(number, first) {
    const { now, seed, disk } = JSON.parse(first);
    this.guarded(() => (this.all[number] = new Server(this, number, now, seed, this.kept[Number(disk)])));
  }

  tell(number, line) {
    if (this.error) throw this.error.error;
    const lines = [];
    try {
      this.guarded(() => this.all[number].turn(JSON.parse(line), lines));
    } catch {
      // The judge still gets the lines so far, because it may know the cause.
    }
    return lines.join("\n");
  }

  stop(number) {
    this.all[number] = undefined;
  }

  guarded(work) {
    try {
      work();
    } catch (error) {
      this.error = { error, call: this.calls.at(-1) };
      throw error;
    }
  }
}

class Server {
  /** The one whose turn it is. */
  static current;

  constructor(servers, me, now, seed, disk) {
    Object.assign(this, { servers, me, now, random: seed, isNew: true, isLeader: false, applied: 0, values: new Map(), out: [] });
    this.peers = [1, 2, 3, 4, 5].filter((number) => number !== me);
    this.begin("start", {});
    const print = (...words) => this.call.printed.length < 5 && this.call.printed.push(words.map((word) => (typeof word === "string" ? word : shown(word))).join(" "));
    this.code = servers.create(me, [...this.peers], (...message) => this.send(...message), () => this.restartElectionTimer(), { log: print });
    const { onDisk } = this.code.read();
    const unknown = Array.isArray(onDisk) ? onDisk.find((name) => !(name in this.code.setters)) : onDisk;
    if (!Array.isArray(onDisk) || unknown !== undefined) {
      throw new Misuse(`\`onDisk\` must be a list of names in quotes, such as "commitIndex". ${shown(unknown)} is none of ${Object.keys(this.code.setters).join(", ")}.`);
    }
    this.onDisk = [...onDisk];
    for (const name of disk ? onDisk : []) this.code.setters[name](name === "log" ? copyOf(disk.entries) : disk[name]);
    this.restartElectionTimer();
  }

  /** The generator mulberry32. */
  roll() {
    this.random = (this.random + 0x6d2b79f5) | 0;
    let mixed = Math.imul(this.random ^ (this.random >>> 15), 1 | this.random);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  }

  restartElectionTimer() {
    this.electionAt = this.now + Math.floor(SHORTEST_US + this.roll() * (LONGEST_US - SHORTEST_US));
  }

  // ── What the code does ──

  send(peer, type, given) {
    if (!this.peers.includes(peer)) throw new Misuse(`\`send\` needs one of \`peers\` first, but got ${shown(peer)}.`);
    if (!Object.hasOwn(RPCS, type)) throw new Misuse(`\`send\` needs "RequestVote" or "AppendEntries" second, but got ${shown(type)}.`);
    if (MOST_SENT < this.out.length) throw new Misuse(`One call sends more than ${MOST_SENT} messages.`);
    const args = {};
    for (const name of RPCS[type].numbers) {
      if (!isIndex(given?.[name])) throw new Misuse(`${type} needs \`${name}\`, a whole number from 0 on, but it is ${shown(given?.[name])}.`);
      args[name] = given[name];
    }
    const sender = RPCS[type].numbers[1];
    if (args[sender] !== this.me) throw new Misuse(`\`${sender}\` must be \`me\`, which is ${this.me}, but it is ${args[sender]}.`);
    if (type === "AppendEntries") args.entries = this.entriesIn(given);
    // Checked after the call, because the code may send first and change its variables afterwards.
    this.call.sent.push({ type, args });
    this.post(peer, { type, args });
  }

  /** The judge would only see what follows from the wrong entries, on another server. */
  entriesIn({ entries, prevLogIndex }) {
    if (!Array.isArray(entries)) throw new Misuse(`AppendEntries needs \`entries\`, a list, but it is ${shown(entries)}.`);
    const { log } = this.code.read();
    const isAt = (first) => entries.every((entry, at) => entry?.term === log[first + at]?.term && entry?.command === log[first + at]?.command);
    if (isAt(prevLogIndex + 1)) return copyOf(entries);
    const first = log.findIndex((_, index) => isAt(index));
    const [what, sign] = first < 0 ? ["are not those in its log", "Misuse"] : [`begin with \`log[${first}]\``, first <= prevLogIndex ? "EarlyEntries" : "LateEntries"];
    throw new Misuse(`\`prevLogIndex\` is ${prevLogIndex}, but the entries in the message ${what}.`, sign);
  }

  post(to, message) {
    this.out.push(`{"dest":"n${to}","body":{"is":${this.servers.keep({ from: this.me, ...message })}}}`);
  }

  // ── What happens to it ──

  /** One event, and everything that the server does in response. */
  turn({ now, message }, lines) {
    this.now = now;
    if (this.isNew) this.finish(lines, '"event":"start",');
    if (message) this.receive(message, lines);
    if (this.isLeader && this.heartbeatAt <= now) {
      this.heartbeatAt = now + HEARTBEAT_US;
      this.run("onHeartbeat", {});
      this.finish(lines);
    } else if (!this.isLeader && this.electionAt <= now) {
      this.restartElectionTimer();
      this.run("onElectionTimeout", {});
      this.finish(lines);
    }
    lines.push(`{"wait":${this.isLeader ? this.heartbeatAt : this.electionAt}}`);
  }

  receive({ src, body }, lines) {
    if (src) return this.serve(Number(src.slice(1)), body, lines);
    const { from, type, args, reply } = this.servers.kept[body.is];
    const { answer, onReply } = RPCS[type];
    const own = { ...args, ...(args.entries && { entries: copyOf(args.entries) }) };
    const told = { ...args, entries: args.entries?.map(({ term }) => term) };
    const event = (reply) => `"event":"${type}","args":${JSON.stringify(told)},"reply":${JSON.stringify(reply)},`;
    if (reply) {
      this.run(onReply, { peer: from, args: told, reply }, from, own, { ...reply });
      return this.finish(lines, `"from":${from},${event(reply)}`);
    }
    const result = this.run(type, { args: told }, own);
    if (!isIndex(result?.term) || typeof result[answer] !== "boolean") {
      const what = isIndex(result?.term) ? `\`${answer}\` is ${shown(result[answer])}` : `it returned ${shown(result)}`;
      throw new Misuse(`\`${type}\` must return a \`term\`, and true or false as \`${answer}\`, but ${what}.`, "NoResult");
    }
    this.call.result = { term: result.term, [answer]: result[answer] };
    this.post(from, { type, args, reply: this.call.result });
    this.finish(lines, event(this.call.result));
  }

  serve(client, request, lines) {
    // Maelstrom's code for a request that had no effect.
    if (!this.isLeader) return this.answer(client, request.msg_id, { type: "error", code: 11 }, lines);
    this.run("onCommand", {}, Object.freeze({ id: ++this.servers.commands, client, ...request }));
    this.finish(lines);
  }

  begin(name, about) {
    Server.current = this;
    this.call = { name, server: this.me, ...about, before: this.seen, printed: [], sent: [] };
    this.number = this.servers.calls.push(this.call) - 1;
    this.servers.work += 1;
    this.servers.beforeCall(name);
    if (MOST_CALLS < this.number) throw new Misuse(`The servers have handled more than ${MOST_CALLS} messages. Does each reply lead to new requests?`);
  }

  run(name, about, ...words) {
    this.begin(name, about);
    const handler = this.code.functions[name];
    if (typeof handler !== "function") throw new Misuse(`There is no function \`${name}\`.`);
    return handler(...words);
  }

  // ── After each call ──

  /** Its variables, as they are now. */
  look() {
    const { state, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex } = this.code.read();
    const need = (isRight, name, value, what) => {
      if (!isRight) throw new Misuse(`\`${name}\` must be ${what}, but it is ${shown(value)}.`);
    };
    need(STATES.includes(state), "state", state, '"follower", "candidate" or "leader"');
    need(isIndex(currentTerm), "currentTerm", currentTerm, "a whole number");
    need(votedFor === null || votedFor === this.me || this.peers.includes(votedFor), "votedFor", votedFor, "null or the number of a server");
    need(isIndex(commitIndex), "commitIndex", commitIndex, "a whole number");
    need(Array.isArray(log) && log[0]?.term === 0, "log", log, "a list that begins with { term: 0 }");
    need(log.length <= MOST_ENTRIES, "log.length", log.length, "about the number of commands");
    const old = this.seen?.entries;
    const isSame = old?.length === log.length && old.every(({ term, command }, at) => term === log[at]?.term && command === log[at].command);
    for (let at = 1; !isSame && at < log.length; at += 1) need(isIndex(log[at]?.term), `log[${at}]`, log[at], "an entry with a `term`");
    const entries = isSame ? old : copyOf(log);
    const terms = isSame ? this.seen.log : entries.slice(1).map(({ term }) => term);
    const progress = state === "leader" && nextIndex && { nextIndex: { ...nextIndex }, matchIndex: { ...matchIndex } };
    return { me: this.me, state, currentTerm, votedFor, commitIndex, log: terms, entries, ...progress };
  }

  /** Saves what has changed, and only then logs the event, sends the messages and applies what is committed. */
  finish(lines, event = "") {
    const [before, now] = [this.seen, this.look()];
    this.seen = now;
    this.call.after = now;
    const { state, currentTerm, votedFor, commitIndex, log, entries } = now;
    const wasLeader = this.isLeader;
    this.isLeader = state === "leader";
    if (this.isLeader !== wasLeader) {
      if (this.isLeader) this.heartbeatAt = this.now + HEARTBEAT_US;
      else this.restartElectionTimer();
    }
    if (before && this.onDisk.some((name) => now[name] !== before[name])) lines.push(`{"disk":"${this.servers.keep(now)}"}`);
    const commands = before?.log === log ? "" : `"commands":[${entries.slice(1).map(({ command }) => Number(command?.id) || 0)}],`;
    const variables = `"state":"${state}","currentTerm":${currentTerm},"votedFor":${votedFor},"log":[${log}],"commitIndex":${commitIndex}`;
    lines.push(`{"server":${this.me},"call":${this.number},${event}${commands}${variables}}`);
    this.isNew = false;
    this.checkSent(now);
    lines.push(...this.out.splice(0));
    // The judge would take the missing entries for a snapshot.
    const { args, result } = this.call;
    if (result?.success && log.length < args.prevLogIndex) {
      throw new Misuse(`S${this.me} accepts entries that follow entry ${args.prevLogIndex}, but its log ends at ${log.length}`, "Gap");
    }
    if (log.length < commitIndex && log.length < before?.log.length) {
      throw new Misuse(`S${this.me} deletes entry ${commitIndex}, which is committed`, "DeletedEntries");
    }
    if (log.length < commitIndex) throw new Misuse(`\`commitIndex\` is ${commitIndex}, but the log ends at ${log.length}.`);
    for (; this.applied < commitIndex; this.applied += 1) this.apply(entries[this.applied + 1].command, lines);
  }

  /** The judge takes a request for true, so it would blame the server that believes it. */
  checkSent({ currentTerm, commitIndex, log }) {
    for (const { type, args } of this.call.sent) {
      const termAt = (index) => (index === 0 ? 0 : log[index - 1]);
      const truth = type === "RequestVote" ? { lastLogIndex: log.length, lastLogTerm: termAt(log.length) } : { prevLogTerm: termAt(args.prevLogIndex) };
      if (commitIndex < args.leaderCommit) truth.leaderCommit = commitIndex;
      for (const [name, value] of Object.entries({ term: currentTerm, ...truth })) {
        if (args[name] !== value) throw new Misuse(`${type} is sent with \`${name}: ${args[name]}\`, but this server's is ${shown(value)}.`);
      }
    }
  }

  apply(command, lines) {
    // A leader may add an entry without a command (§8).
    if (!command?.id) return;
    const { client, msg_id, type, key, value, from, to } = command;
    const before = this.values.get(key);
    let answer = { type: `${type}_ok` };
    if (type === "write") this.values.set(key, value);
    else if (before === undefined) answer = { type: "error", code: 20 };
    else if (type === "read") answer.value = before;
    else if (before === from) this.values.set(key, to);
    else answer = { type: "error", code: 22 };
    if (this.isLeader) this.answer(client, msg_id, answer, lines);
  }

  answer(client, request, body, lines) {
    lines.push(JSON.stringify({ dest: `c${client}`, body: { ...body, in_reply_to: request } }));
  }
}

// The same seed gives the same run, whatever the code uses.
Math.random = () => Server.current.roll();
Date.now = () => Math.floor(Server.current.now / 1_000);
