// Static analysis of a learner's Python: the members of its server, likely bugs, and the constructs that can't work in the sandbox. The
// parser rejects some valid Python, so syntax errors are left to CPython.
import { tr } from "../../language/tr.js";
import { Source } from "../editor/syntax.js";
import { pythonLanguage } from "./grammar.js";
import { MODULES } from "./modules.js";
import { inPython } from "./names.js";
/** @import { SyntaxNode, Tree } from "@lezer/common" */
/** @import { FileOutline, Definition, Failure } from "../types.js" */

const CHANGING_METHODS = /^\.(append|extend|insert|pop|remove|clear|add|update|discard)$/;
/** The nodes that can group several targets on the left of `=`. */
const GROUPS = ["TupleExpression", "ArrayExpression", "ParenthesizedExpression"];

const NO_TIMERS = tr(
  "Time is simulated. You have two timers: `on_heartbeat` runs on the leader every 100 ms, and `on_election_timeout` after `restart_election_timer()`.",
);
const NO_WAITING = tr(
  "Each method must return at once, so it can't be `async` or wait. `send` returns nothing: the reply comes later, to `on_request_vote_reply` or `on_append_entries_reply`.",
);
const NO_THREADS = tr(
  "A server handles one call at a time, so it needs no threads and no locks. Its timers call `on_heartbeat` and `on_election_timeout`.",
);
const NO_FILES = tr("A server has no files. The attributes listed in `on_disk` survive a crash.");
/** The names that can't work in the sandbox, each with the reason. */
const UNSUPPORTED = new Map([
  ["time.sleep", NO_TIMERS],
  ...["async", "await", "asyncio"].map((word) => /** @type {const} */ ([word, NO_WAITING])),
  ...["threading", "_thread", "multiprocessing", "concurrent", "queue"].map((word) => /** @type {const} */ ([word, NO_THREADS])),
  ["open", NO_FILES],
]);
const AVAILABLE_MODULES = tr(`Besides \`raft\`, the page has these modules: ${MODULES.join(", ")}.`);

/** @param {SyntaxNode | null} node @param {string} name @returns {SyntaxNode | null} */
export const ancestorOf = (node, name) => node && (node.parent?.name === name ? node.parent : ancestorOf(node.parent, name));

/** Whether a node is inside the server's class. @param {SyntaxNode} node @param {string} text */
export function isInServer(node, text) {
  const owner = ancestorOf(node, "ClassDefinition");
  return Boolean(owner && /\b(Server|class Raft)\b/.test(text.slice(owner.from, owner.getChild("Body")?.from)));
}

/** Whether a node is the target of an assignment or of `del`. @param {SyntaxNode} node @returns {boolean} */
function isTarget(node) {
  const { parent } = node;
  if (!parent) return false;
  if (GROUPS.includes(parent.name)) return isTarget(parent);
  const operator = parent.getChildren(parent.name === "UpdateStatement" ? "UpdateOp" : "AssignOp").at(-1);
  return parent.name === "DeleteStatement" || (/^(Assign|Update)Statement$/.test(parent.name) && node.to <= (operator?.from ?? 0));
}

/** Whether two names differ only in their case, their underscores, and at most two letters in one place. @param {string[]} names */
function isSimilar(...names) {
  const [one, other] = names.map((name) => [...name.toLowerCase().replaceAll("_", "")]);
  while (one.length && one[0] === other[0]) for (const letters of [one, other]) letters.shift();
  while (one.length && one.at(-1) === other.at(-1)) for (const letters of [one, other]) letters.pop();
  return Math.max(one.length, other.length) <= 2 && 4 < names[0].length;
}

/** @implements {FileOutline} */
export class PythonOutline extends Source {
  /** @type {Map<string, Definition & { parameters?: string }>} The methods and attributes of the server. */
  members = new Map();
  /**
   * Each use of a plain name, which isn't an attribute.
   *
   * @type {{ name: string, line: number, scope: SyntaxNode | null, isSet: boolean }[]}
   */
  uses = [];
  /** @type {FileOutline["unsupported"]} */
  unsupported = [];
  /** @type {Record<string, number[]>} */
  #loops = { WhileStatement: [], ForStatement: [] };
  /** @type {SyntaxNode[]} */
  #divisions = [];

  /** @param {string} text @param {Tree} [tree] */
  constructor(text, tree = pythonLanguage.parser.parse(text)) {
    super(text);
    tree.iterate({
      enter: ({ node }) => {
        if (node.name === "ImportStatement") this.#import(node);
        else if (node.name === "FunctionDefinition") this.#define(node);
        else if (node.name === "MemberExpression") this.#member(node);
        else if (node.name === "VariableName") this.#use(node);
        else if (["async", "await"].includes(node.name)) this.#markUnsupported(node.name, node);
        else if (/^(Arith|Update)Op$/.test(node.name) && /^\/=?$/.test(this.textOf(node))) this.#divisions.push(node.parent ?? node);
        else this.#loops[node.name]?.push(this.lineAt(node.from));
      },
    });
  }

  /** The lines of the loops that may be endless. A `for` rarely is, so it only counts if there is no `while`. */
  get loops() {
    return this.#loops.WhileStatement.length ? this.#loops.WhileStatement : this.#loops.ForStatement;
  }

  /** @param {string} name as it is spelled in JavaScript or in Python */
  find(name) {
    return this.members.get(inPython(name));
  }

  /** @param {Failure} failure @param {string | undefined} variable */
  findPitfall(failure, variable) {
    return this.#missingSelf(failure, variable) ?? this.#misspelled() ?? this.#enumAsText() ?? this.#floatDivision(failure);
  }

  /**
   * Finds a forgotten `self.`: a local variable with the name of an attribute, which is never read or which the failure is about.
   *
   * @param {Failure} failure
   * @param {string} [variable]
   */
  #missingSelf({ kind, headline }, variable) {
    const found = this.uses.find(({ name, scope, isSet }) => {
      if (!isSet || !scope || this.members.get(name)?.body !== null) return false;
      const others = this.uses.filter((other) => other.name === name && other.scope?.from === scope.from);
      // It is no bug if the value is passed on, as in `commit_index = min(…)` followed by `self.commit_index = commit_index`.
      const isPassedOn = new RegExp(`self\\.${name}\\b[^\\n]*=.*[^.]\\b${name}\\b|\\b${name} = self\\.${name}\\b`).test(this.textOf(scope));
      const isMeant = name === inPython(variable ?? "") && !isPassedOn;
      return others.every(({ isSet }) => isSet) || isMeant || (kind === "Thrown" && headline.includes(`local variable '${name}'`));
    });
    return (
      found && {
        line: found.line,
        text: tr(`⟦Line ${found.line}⟧ sets a local variable \`${found.name}\`. To change the server's, write \`self.${found.name}\`.`),
      }
    );
  }

  /** Finds an attribute that is set outside of `__init__`, is never read, and has almost the name of another one. */
  #misspelled() {
    const attributes = [...this.members.values()].filter(({ body }) => !body);
    for (const { name, line, changedIn } of attributes) {
      // Anything but a plain `=`, such as `+=` or `.add(…)`, reads it first.
      const isOnlySet = changedIn.includes(line) && !RegExp(`\\.${name}\\b(?! *=[^=])`).test(this.text);
      const meant = isOnlySet && attributes.find((other) => other.name !== name && isSimilar(other.name, name));
      if (meant)
        return { line, text: tr(`⟦Line ${line}⟧ sets \`self.${name}\`, which nothing reads. Did you mean \`self.${meant.name}\`?`) };
    }
  }

  #enumAsText() {
    const [, kind] = this.text.match(/self\.state\b.*= *(\w+)\.\w+/) ?? [];
    const isPlain = RegExp(`^class ${kind}\\((enum\\.)?(Int)?Enum\\)`, "m").test(this.text);
    const position = isPlain ? this.text.search(/^[^#\n]*self\.state *(==|!=|(not )?in *[([{]) *["']/m) : -1;
    if (position < 0) return undefined;
    const line = this.lineAt(position);
    return { line, text: tr(`⟦Line ${line}⟧ compares \`self.state\` with a string, but no member of \`${kind}\` equals one.`) };
  }

  /** Finds a `/` where an integer is needed. A comparison may use a float, as in `votes > 5 / 2`. @param {Failure} failure */
  #floatDivision({ kind, headline, value = "", lines }) {
    const isFloat = /\bfloat\b|\d\.\d/.test(kind === "Thrown" ? headline : value);
    // `5 / 2 + 1` is 3.5, so three servers are no majority. `len(self.peers) / 2 + 1` is exactly 3, and harmless.
    const raisesMajority = (/** @type {SyntaxNode} */ node) =>
      (kind === "NoLeader" || kind === "NoCommit") &&
      /\/ *2 *\+ *1$/.test(this.textOf(node.parent)) &&
      !/^len\(self\.peers\)/.test(this.textOf(node));
    const isCompared = (/** @type {SyntaxNode} */ node) => Boolean(node.parent?.getChild("CompareOp"));
    const suspects = this.#divisions
      .filter((node) => (isFloat ? !isCompared(node) : raisesMajority(node)))
      .map(({ from }) => this.lineAt(from));
    const line = suspects.find((line) => lines?.includes(line)) ?? suspects[0];
    return line
      ? { line, text: tr(`⟦Line ${line}⟧ divides with \`/\`, which gives a float: 5 / 2 is 2.5. For a whole number, write \`//\`.`) }
      : undefined;
  }

  /** @param {string} word @param {SyntaxNode} node */
  #markUnsupported(word, { from, to }, advice = UNSUPPORTED.get(word)) {
    if (advice) this.unsupported.push({ word, line: this.lineAt(from), from, to, advice });
  }

  /** @param {SyntaxNode} statement */
  #import(statement) {
    const isFrom = statement.firstChild?.name === "from";
    const names = statement.getChildren("VariableName");
    // Only the first part of a dotted module name is checked.
    const modules = names.filter(({ prevSibling }) => (isFrom ? ["from"] : ["import", ","]).includes(prevSibling?.name ?? ""));
    for (const node of modules) {
      const word = this.textOf(node);
      if (word !== "raft" && !MODULES.includes(word)) this.#markUnsupported(word, node, UNSUPPORTED.get(word) ?? AVAILABLE_MODULES);
    }
    if (isFrom) for (const node of names.slice(1)) this.#markUnsupported(`${this.textOf(modules[0])}.${this.textOf(node)}`, node);
  }

  /** @param {SyntaxNode} node */
  #define(node) {
    if (!isInServer(node, this.text) || ancestorOf(node, "FunctionDefinition")) return;
    const [name, body] = [this.textOf(node.getChild("VariableName")), node.getChild("Body")];
    const isEmpty = !body?.getChildren("Statement").some((statement) => !/^(pass$|\.\.\.$|["'])/.test(this.textOf(statement)));
    const isProperty = /^@property\b/.test(this.textOf(node.prevSibling));
    const parameters = isProperty ? undefined : this.textOf(node.getChild("ParamList")).replace(/^\(\s*self,?\s*/, "(");
    this.members.set(name, { name, line: this.lineAt(node.from), body: node, isEmpty, changedIn: [], parameters });
  }

  /** @param {string} name @param {SyntaxNode} node */
  #attribute(name, node) {
    const [line, method] = [this.lineAt(node.from), this.textOf(ancestorOf(node, "FunctionDefinition")?.getChild("VariableName"))];
    const member = this.members.get(name) ?? { name, line, body: null, isEmpty: false, changedIn: [] };
    this.members.set(name, member);
    if (method && method !== "__init__") member.changedIn.push(line);
    else member.line = line;
  }

  /** @param {SyntaxNode} node */
  #member(node) {
    const text = this.textOf(node);
    this.#markUnsupported(text, node);
    if (!/^self\.\w+$/.test(text) || !isInServer(node, this.text)) return;
    let whole = node;
    while (whole.parent?.name === "MemberExpression" && whole.parent.from === node.from) whole = whole.parent;
    const isMutated = whole.parent?.name === "CallExpression" && CHANGING_METHODS.test(this.textOf({ from: node.to, to: whole.to }));
    if (isMutated || isTarget(whole)) this.#attribute(text.slice("self.".length), node);
  }

  /** @param {SyntaxNode} node */
  #use(node) {
    const [name, scope, isSet] = [this.textOf(node), ancestorOf(node, "FunctionDefinition"), isTarget(node)];
    if (name === "open" && node.parent?.name === "CallExpression") this.#markUnsupported(name, node);
    // The name of a keyword argument, as in `f(term=1)`, isn't a variable.
    if (node.parent?.name === "ArgList" && node.nextSibling?.name === "AssignOp") return;
    if (isSet && !scope && isInServer(node, this.text)) this.#attribute(name, node);
    else this.uses.push({ name, line: this.lineAt(node.from), scope, isSet });
  }
}
