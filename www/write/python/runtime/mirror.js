// Makes a file in Python look like one in JavaScript. The judge reads and calls a mirror of each server, which bridge.py runs.
import { tr } from "../../../language/tr.js";
import { inCamelCase, inPython, namesForJudge } from "../names.js";
import { Judge } from "../../judge/judge.js";
import { Cluster } from "../../judge/cluster.js";
import { Fault } from "../../judge/fault.js";
import { Server } from "../../judge/server.js";
import { foreign, isIndex, quoted } from "../../judge/values.js";
/** @import { Anything, Create, Run, Simulation, Verdict } from "../../judge/types.js" */
/** @import { Fact, Film, Wrong } from "../../types.js" */

/** @typedef {(text: string) => string | undefined} Call `call` in bridge.py */

const ON_DISK = tr('It lists the variables that survive a crash by their names in quotes, such as `["commitIndex"]`.');
const CONSTANTS = new Map([
  [undefined, "None"],
  [null, "None"],
  [true, "True"],
  [false, "False"],
]);
const said = (/** @type {string} */ text) => quoted({ $text: text });

/** @type {Record<string, (...values: string[]) => Fault>} Most are what `Misuse` in bridge.py stands for. */
const MISUSES = {
  class: () => new Fault(tr("The file needs a class `Raft(Server)`.")),
  variable: (name) => new Fault(tr(`\`__init__\` must set \`self.${name}\`.`), { variable: inCamelCase(name) }),
  log: (value) => new Fault(tr(`\`log\` must be a list, but it is ${said(value)}.`), { variable: "log" }),
  entry: (name, value) => new Fault(tr(`\`${name}\` must be \`Entry(term, command)\`, but it is ${value}.`), { variable: "log" }),
  onDisk: (value) => new Fault(tr(`\`onDisk\` must be a list, but it is ${said(value)}.`), { detail: ON_DISK, variable: "onDisk" }),
  onDiskName: (value) =>
    new Fault(tr(`\`onDisk\` has ${said(value)}, which names no attribute of the server.`), { detail: ON_DISK, variable: "onDisk" }),
  early: () => new Fault(tr("`send` works only after the start, not in `__init__`.")),
  peer: (value) => new Fault(tr(`\`send\` needs one of \`self.peers\` first, but got ${said(value)}.`)),
  reply: () => new Fault(tr("`send` is only for requests. To reply to one, `return` the reply.")),
  request: (value, method) =>
    new Fault(tr(`\`send\` needs a request such as \`RequestVote(…)\` second, but got ${said(value)}.`), {
      detail: tr(`If that is a request of your own, write the method \`${method}\`.`),
    }),
  sleep: () => new Fault(tr("`time.sleep` can't work here, because time is simulated.")),
};

/** The way to bridge.py. */
class Bridge {
  #call;

  /** @param {Call} call */
  constructor(call) {
    this.#call = call;
  }

  /**
   * Does a job. After all its events, it throws the first error of one, or that of Python.
   *
   * @param {unknown[]} job
   * @param {(event: Anything[]) => void} [hear]
   */
  do(job, hear = () => {}) {
    const answer = this.#call(JSON.stringify(job));
    if (!answer) throw new Fault(tr("Python has run out of stack. Is a value nested thousands of times?"), { sign: "Broken" });
    const [events, result, error] = JSON.parse(answer);
    const faults = [];
    for (const event of events) {
      try {
        hear(event);
      } catch (fault) {
        faults.push(fault);
      }
    }
    if (faults.length) throw faults[0];
    if (!error) return result;
    const { misuse: [kind, ...values] = [], message, lines, facts } = error;
    throw Object.assign(kind ? MISUSES[kind](...values) : new Error(`⟪${message}⟫`), { lines, facts });
  }

  /** A value of the judge, as Python prints it. @param {Anything} value @returns {string} */
  write(value) {
    if (typeof value !== "object" || !value) return typeof value === "string" ? `'${value}'` : (CONSTANTS.get(value) ?? String(value));
    try {
      return value.$text ?? this.do(["write", forPython(value)]);
    } catch {
      // The learner's `__repr__` has failed.
      return "…";
    }
  }
}

/** A message, an entry, a command, or a list of those. @param {Anything} value @returns {unknown} */
function forPython(value) {
  if (Array.isArray(value)) return value.map(forPython);
  if ("$" in value) return value.$;
  const { client, msg_id, type, key, from, to = value.value } = value;
  return { client, msg_id, type, key, value: to, expected: from };
}

/** @type {Map<string, string>} */
const CAMEL_CASE = new Map();

/** A message with the judge's names. @param {Record<string, unknown>} fields */
function forJudge(fields) {
  /** @type {Record<string, unknown>} */
  const renamed = {};
  for (const name in fields) {
    if (!CAMEL_CASE.has(name)) CAMEL_CASE.set(name, inCamelCase(name));
    renamed[CAMEL_CASE.get(name) ?? name] = fields[name];
  }
  return renamed;
}

/**
 * All of a server's disk except its log is one variable, `saved`.
 *
 * @param {Bridge} bridge
 * @returns {Create}
 */
const mirrorsOn = (bridge) => (me, peers, send, restartElectionTimer, console) => {
  /** @type {Record<string, Anything>} */
  const code = { log: [], texts: [] };
  /** @type {Record<string, string>} The judge's names, by the methods. */
  const requests = {};
  let printed = "";
  /** @type {Record<string, (...values: Anything[]) => void>} */
  const events = {
    values: (currentTerm, votedFor, commitIndex, state) => Object.assign(code, { currentTerm, votedFor, commitIndex, state }),
    progress: (nextIndex, matchIndex) => Object.assign(code, { nextIndex, matchIndex }),
    saved: (saved) => (code.saved = saved),
    log: (at, entries) => code.log.splice(at, Infinity, ...entries),
    texts: (texts) => code.texts.push(...texts),
    timer: restartElectionTimer,
    print: (text) => (printed += text),
    send(peer, method, request, lines) {
      // The judge would blame the message for an entry that is wrong in the log.
      const at = code.log.findIndex((/** @type {Anything} */ { term }, /** @type {number} */ at) => at && !isIndex(term));
      if (0 < at) throw MISUSES.entry(`log[${at}]`, quoted(code.log[at]));
      try {
        send(peer, requests[method], forJudge(request));
      } catch (fault) {
        throw Object.assign(Object(fault), { lines });
      }
    },
  };
  const hear = (/** @type {Anything[]} */ [kind, ...values]) => events[kind](...values);
  const invoke = (/** @type {string} */ job, /** @type {unknown[]} */ ...values) => {
    try {
      return bridge.do([job, me, ...values], hear);
    } finally {
      if (printed) for (const line of printed.replace(/\n$/, "").split("\n")) Object(console).log(line);
      printed = "";
    }
  };
  const { methods, hasLogOnDisk } = invoke("start", peers, Server.current?.random);
  for (const method of methods) {
    const { handler, request } = namesForJudge(method);
    requests[method] = request;
    code[handler] = code[request] = (/** @type {unknown[]} */ ...values) => {
      const peer = typeof values[0] === "number" ? values.shift() : null;
      const result = invoke("run", method, peer, ...values.map(forPython));
      return result ? forJudge(result) : undefined;
    };
  }
  const first = [...code.log];
  // The judge has put the disk into the mirror, and Python will tell how that differs from its first log.
  const restore = () => invoke("restore", code.saved, hasLogOnDisk ? forPython(code.log.splice(0, Infinity, ...first)) : null);
  return Object.assign(code, { onDisk: hasLogOnDisk ? ["saved", "log"] : ["saved"], restore });
};

class PythonServer extends Server {
  /** @param {ConstructorParameters<typeof Server>} how */
  constructor(...how) {
    super(...how);
    if (how[4]) this.code.restore();
    this.watcher.changes = (code) => code.texts.splice(0).map((/** @type {Fact} */ [name, text]) => [name, foreign.cut(text)]);
  }

  /** An exception comes with the variables of its moment, also the local ones. @param {Parameters<Server["run"]>} call */
  run(...call) {
    try {
      return super.run(...call);
    } catch (error) {
      Object.assign(this.call, { changes: this.watcher.changes(this.code), facts: Object(error).facts ?? [] });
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
    this.#bridge.do(["begin", this.isFilming]);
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
    foreign.write = (value) => bridge.write(value);
  }

  /** Takes another file, and returns its syntax error, if any. @param {string} text @returns {Wrong | undefined} */
  load(text) {
    try {
      if (text !== this.#text) this.#bridge.do(["load", text]);
      this.#text = text;
    } catch (error) {
      const { message, lines } = /** @type {Error & Wrong} */ (error);
      if (!lines) throw error;
      return { sign: "Syntax", headline: message, lines };
    }
  }

  /** @param {Verdict} verdict @param {Run} run @param {boolean} isStrict */
  wrongIn(verdict, run, isStrict) {
    const wrong = super.wrongIn(verdict, run, isStrict);
    return wrong?.stack === undefined ? wrong : { ...wrong, stack: "", lines: Object(this.cluster.failure?.error).lines };
  }

  /** @param {Film} film @param {boolean} isStrict */
  film(film, isStrict) {
    const news = super.film(film, isStrict);
    return { ...news, moments: news.moments?.map((moment) => ({ ...moment, name: inPython(moment.name) })) };
  }
}
