// Lets the judge check a file in Python. bridge.py runs each server, and this file keeps a mirror of it: an object with the same variables
// and functions as a learner's file in JavaScript.
import { tr } from "../../../language/tr.js";
import { inCamelCase, inPython, namesForJudge } from "../names.js";
import { Judge } from "../../judge/judge.js";
import { Cluster } from "../../judge/cluster.js";
import { Violation } from "../../judge/violation.js";
import { Server } from "../../judge/server.js";
import { endless } from "../../judge/tracer.js";
import { printer, isIndex, quoted } from "../../judge/values.js";
import { wording } from "../../judge/wording.js";
import { PYTHON_DETAILS, PYTHON_WORDING } from "./python-wording.js";
/** @import { Anything, ServerFactory, Run, Simulation, Verdict } from "../../judge/types.js" */
/** @import { Fact, Replay, Failure } from "../../types.js" */
/** @import { Call } from "./c-api.js" */

const ON_DISK = tr('It lists the variables that survive a crash by their names in quotes, such as `["commit_index"]`.');
const CONSTANTS = new Map([
  [undefined, "None"],
  [null, "None"],
  [true, "True"],
  [false, "False"],
]);
const quotedRepr = (/** @type {string} */ text) => quoted({ $text: text });

/**
 * The violations by their keys, most of which come from `Misuse` in bridge.py.
 *
 * @type {Record<string, (...values: string[]) => Violation>}
 */
const MISUSES = {
  class: () => new Violation(tr("The file needs a class `Raft(Server)`.")),
  variable: (name) => new Violation(tr(`\`__init__\` must set \`self.${name}\`.`), { variable: inCamelCase(name) }),
  log: (value) =>
    new Violation(tr(`\`log\` must have a length and an index, but it is ${quotedRepr(value)}.`), {
      detail: tr("Use a list, or give your class `__len__` and `__getitem__`."),
      variable: "log",
      value,
    }),
  endless,
  entry: (name, value) =>
    new Violation(tr(`\`${name}\` must be \`Entry(term, command)\`, but it is ${value}.`), { variable: "log", value }),
  onDisk: (value) =>
    new Violation(tr(`\`on_disk\` must be a list, but it is ${quotedRepr(value)}.`), { detail: ON_DISK, variable: "onDisk", value }),
  onDiskName: (value) =>
    new Violation(tr(`\`on_disk\` has ${quotedRepr(value)}, which names no attribute of the server.`), {
      detail: ON_DISK,
      variable: "onDisk",
      value,
    }),
  early: () => new Violation(tr("`send` works only after the start, not in `__init__`.")),
  peer: (value) =>
    new Violation(tr(`\`send\` needs one of \`self.peers\` as its first argument, but got ${quotedRepr(value)}.`), { value }),
  reply: () => new Violation(tr("`send` is only for requests. To reply to one, `return` the reply.")),
  request: (value, method) =>
    new Violation(tr(`\`send\` needs a request such as \`RequestVote(…)\` as its second argument, but got ${quotedRepr(value)}.`), {
      detail: tr(`If that is a request of your own, write the method \`${method}\`.`),
      value,
    }),
  sleep: () => new Violation(tr("`time.sleep` can't work here, because time is simulated.")),
};

/** Sends jobs to bridge.py. */
class Bridge {
  #call;

  /** @param {Call} call */
  constructor(call) {
    this.#call = call;
  }

  /**
   * Runs a job in Python, and passes all its events to `onEvent`. Then it throws the first error from `onEvent`, or else Python's error.
   *
   * @param {unknown[]} job
   * @param {(event: Anything[]) => void} [onEvent]
   */
  runJob(job, onEvent = () => {}) {
    const answer = this.#call(job);
    if (!answer) throw new Violation(tr("Python has run out of stack. Is a value nested thousands of times?"), { kind: "Broken" });
    const [events, result, error] = answer;
    const errors = [];
    for (const event of events) {
      try {
        onEvent(event);
      } catch (error) {
        errors.push(error);
      }
    }
    if (errors.length) throw errors[0];
    if (!error) return result;
    const { misuse: [kind, ...values] = [], message, lines, facts } = error;
    throw Object.assign(kind ? MISUSES[kind](...values) : new Error(message), { lines, facts });
  }

  /** Formats a value of the judge as Python's `repr` would. @param {Anything} value @returns {string} */
  format(value) {
    if (typeof value !== "object" || !value) return typeof value === "string" ? `'${value}'` : (CONSTANTS.get(value) ?? String(value));
    try {
      return value.$text ?? this.runJob(["write", forPython(value)]);
    } catch {
      // The learner's `__repr__` has failed.
      return "…";
    }
  }
}

/** Encodes a message, an entry, a command, or a list of those, for `decoded` in copies.py. @param {Anything} value @returns {unknown} */
function forPython(value) {
  if (Array.isArray(value)) return value.map(forPython);
  if ("$" in value) return value.$;
  const { client, msg_id, type, key, from, to = value.value } = value;
  return { client, msg_id, type, key, value: to, expected: from };
}

/** Reads the result of `entry_for_judge` in copies.py. @param {unknown[]} parts */
const entryOf = (parts) => (parts.length === 1 ? { term: parts[0] } : { term: parts[0], command: { client: parts[1], msg_id: parts[2] } });

/**
 * Reads the result of `message_for_judge` in copies.py.
 *
 * @param {[index: number, fields: Record<string, unknown>, entries: unknown[][] | null]} parts
 */
function forJudge([index, message, entries]) {
  if (entries) message.entries = entries.map(entryOf);
  message.$ = index;
  return message;
}

/**
 * Returns the factory for mirrors. In a mirror, the one variable `saved` stands for everything on the disk except the log.
 *
 * @param {Bridge} bridge
 * @returns {ServerFactory}
 */
const mirrorsOn = (bridge) => (me, peers, send, restartElectionTimer, console, tracer) => {
  /** @type {Record<string, Anything>} */
  const code = { log: [], texts: [] };
  /** @type {Record<string, string>} The name of the RPC that each method handles. */
  const requests = {};
  let printed = "";
  /** The entries before this index are known to have a term. */
  let checked = 1;
  /** @type {Record<string, (...values: Anything[]) => void>} */
  const events = {
    values: (currentTerm, votedFor, commitIndex, state) => Object.assign(code, { currentTerm, votedFor, commitIndex, state }),
    progress: (nextIndex, matchIndex) => Object.assign(code, { nextIndex, matchIndex }),
    saved: (saved) => (code.saved = saved),
    log(index, entries) {
      code.log.length = index;
      checked = Math.max(1, Math.min(checked, index));
      for (const [$, parts] of entries) code.log.push(Object.assign(entryOf(parts), { $ }));
    },
    texts: (texts) => code.texts.push(...texts),
    timer: restartElectionTimer,
    peers: (left) => peers.splice(0, Infinity, ...left),
    trace(lines, error) {
      for (const [depth, line] of lines.entries()) tracer.line(depth, line);
      if (error) tracer.caught({ summary: error.message, lines: error.lines });
    },
    identity(line) {
      const { cluster } = /** @type {Server} */ (Server.current);
      const remark = tr(
        `⟦Line ${line}⟧ compares numbers or entries with \`is\`. Equal values from messages, or numbers above 256, can be different objects. Write \`==\` or \`!=\`.`,
      );
      cluster.observe("is", remark);
      cluster.remark("is", remark);
    },
    print: (text) => (printed += text),
    send(peer, method, request, line) {
      // A malformed entry is reported as a mistake in the log. Otherwise, the judge would blame the message.
      for (; checked < code.log.length; checked += 1)
        if (!isIndex(code.log[checked].term)) throw MISUSES.entry(`log[${checked}]`, quoted(code.log[checked]));
      try {
        send(peer, requests[method], forJudge(request));
      } catch (error) {
        throw Object.assign(Object(error), { lines: [line] });
      }
    },
  };
  const onEvent = (/** @type {Anything[]} */ event) => events[event.shift()](...event);
  const invoke = (/** @type {unknown[]} */ ...job) => {
    try {
      return bridge.runJob(job, onEvent);
    } finally {
      if (printed) for (const line of printed.replace(/\n$/, "").split("\n")) Object(console).log(line);
      printed = "";
    }
  };
  const { methods, hasLogOnDisk } = invoke("start", me, peers, Server.current?.random);
  for (const method of methods) {
    const { handler, request } = namesForJudge(method);
    requests[method] = request;
    code[handler] = code[request] = (/** @type {unknown[]} */ ...values) => {
      const peer = typeof values[0] === "number" ? values.shift() : null;
      const result = invoke("run", me, method, peer, ...values.map(forPython));
      return result ? forJudge(result) : undefined;
    };
  }
  const first = [...code.log];
  // The judge has restored the mirror from the disk. Its log is reset, because Python reports changes relative to the initial log.
  const restore = () => invoke("restore", me, code.saved, hasLogOnDisk ? forPython(code.log.splice(0, Infinity, ...first)) : null);
  return Object.assign(code, { onDisk: hasLogOnDisk ? ["saved", "log"] : ["saved"], restore });
};

class PythonServer extends Server {
  /** @param {ConstructorParameters<typeof Server>} parameters */
  constructor(...parameters) {
    super(...parameters);
    if (parameters[4]) this.code.restore();
    this.changeTracker.changes = (code) => code.texts.splice(0).map((/** @type {Fact} */ [name, text]) => [name, printer.truncate(text)]);
  }

  /** The learner's code never sees the judge's messages and entries: copies.py makes its own. @param {Anything} value */
  copy(value) {
    return value;
  }

  /** Adds the variables at the time of an exception to the call, including the local ones. @param {Parameters<Server["run"]>} call */
  run(...call) {
    try {
      return super.run(...call);
    } catch (error) {
      Object.assign(this.call, { changes: this.changeTracker.changes(this.code), facts: Object(error).facts ?? [] });
      throw error;
    }
  }
}

class PythonCluster extends Cluster {
  #bridge;

  /** @param {Bridge} bridge */
  constructor(bridge) {
    super(mirrorsOn(bridge), PythonServer);
    this.#bridge = bridge;
  }

  begin() {
    super.begin();
    this.#bridge.runJob(["begin", this.isReplaying, this.tracer.isOn]);
  }
}

export class PythonJudge extends Judge {
  #bridge;
  #text = "";

  /** @param {Simulation} simulation @param {Call} call */
  constructor(simulation, call) {
    const bridge = new Bridge(call);
    super(simulation, new PythonCluster(bridge));
    this.#bridge = bridge;
    printer.format = (value) => bridge.format(value);
    Object.assign(wording, PYTHON_WORDING);
  }

  /** Compiles another file, and returns its syntax error, if any. @param {string} text @returns {Failure | undefined} */
  load(text) {
    try {
      if (text !== this.#text) this.#bridge.runJob(["load", text]);
      this.#text = text;
    } catch (error) {
      const { message, lines } = /** @type {Error & Failure} */ (error);
      if (!lines) throw error;
      return { kind: "Syntax", headline: message, lines };
    }
  }

  /** @param {Verdict} verdict @param {Run} run @param {boolean} isStrict */
  failureIn(verdict, run, isStrict) {
    const failure = super.failureIn(verdict, run, isStrict);
    if (!failure) return undefined;
    if (failure.stack === undefined) return { ...failure, detail: PYTHON_DETAILS[failure.kind] ?? failure.detail };
    return { ...failure, stack: "", lines: Object(this.cluster.exception?.error).lines };
  }

  /** @param {Replay} replay @param {boolean} isStrict */
  replay(replay, isStrict) {
    const update = super.replay(replay, isStrict);
    return { ...update, moments: update.moments?.map((moment) => ({ ...moment, name: inPython(moment.name) })) };
  }
}
