// What a parser can tell about a file in Python: the methods and attributes of its server, its slips, and what can't work in the
// sandbox. The parser refuses some valid Python, so only CPython reports syntax errors.
import { tr } from "../../language/tr.js";
import { NO_TIMERS, Source } from "../editor/syntax.js";
import { pythonLanguage } from "./grammar.js";
import { MODULES } from "./modules.js";
import { inPython } from "./names.js";
/** @import { SyntaxNode, Tree } from "@lezer/common" */
/** @import { FileOutline, Named, Wrong } from "../types.js" */

const CHANGING_METHODS = /^\.(append|extend|insert|pop|remove|clear|add|update|discard)$/;
/** Names on the left of `=` may stand in these. */
const GROUPS = ["TupleExpression", "ArrayExpression", "ParenthesizedExpression"];

const NO_WAITING = tr(
  "Each method must return at once, so it can't be `async` or wait. `send` returns nothing: the reply comes later, to `onVote` or `onAppended`.",
);
const NO_THREADS = tr(
  "A server does one call after another, so it needs no threads and no locks. Its timers call `onHeartbeat` and `onElectionTimeout`.",
);
const NO_FILES = tr("A server has no files. The attributes that `onDisk` names survive a crash.");
/** What can't work in the sandbox, and why. */
const UNSUPPORTED = new Map([
  ["time.sleep", NO_TIMERS],
  ...["async", "await", "asyncio"].map((word) => /** @type {const} */ ([word, NO_WAITING])),
  ...["threading", "_thread", "multiprocessing", "concurrent", "queue"].map((word) => /** @type {const} */ ([word, NO_THREADS])),
  ["open", NO_FILES],
]);
const ONLY_SOME = tr(`Besides \`raft\`, the page has these modules: ${MODULES.join(", ")}.`);

/** @param {SyntaxNode | null} node @param {string} name @returns {SyntaxNode | null} */
export const around = (node, name) => node && (node.parent?.name === name ? node.parent : around(node.parent, name));

/** Whether it is in the class of the server. @param {SyntaxNode} node @param {string} text */
export function isInServer(node, text) {
  const owner = around(node, "ClassDefinition");
  return Boolean(owner && /\b(Server|class Raft)\b/.test(text.slice(owner.from, owner.getChild("Body")?.from)));
}

/** Whether a statement gives a value to this part of it. @param {SyntaxNode} node @returns {boolean} */
function isTarget(node) {
  const { parent } = node;
  if (!parent) return false;
  if (GROUPS.includes(parent.name)) return isTarget(parent);
  const sign = parent.getChildren(parent.name === "UpdateStatement" ? "UpdateOp" : "AssignOp").at(-1);
  return parent.name === "DeleteStatement" || (/^(Assign|Update)Statement$/.test(parent.name) && node.to <= (sign?.from ?? 0));
}

/** Whether two names differ only in their case, their underscores, and at most two letters in one place. @param {string[]} names */
function isAlike(...names) {
  const [one, other] = names.map((name) => [...name.toLowerCase().replaceAll("_", "")]);
  while (one.length && one[0] === other[0]) for (const letters of [one, other]) letters.shift();
  while (one.length && one.at(-1) === other.at(-1)) for (const letters of [one, other]) letters.pop();
  return Math.max(one.length, other.length) <= 2 && 4 < names[0].length;
}

/** @implements {FileOutline} */
export class PythonOutline extends Source {
  /** @type {Map<string, Named & { parameters?: string }>} The methods and attributes of the server. */
  members = new Map();
  /** @type {{ name: string, line: number, scope: SyntaxNode | null, isSet: boolean }[]} Each use of a name without a dot before it. */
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
        else if (["async", "await"].includes(node.name)) this.#refuse(node.name, node);
        else if (/^(Arith|Update)Op$/.test(node.name) && /^\/=?$/.test(this.textOf(node))) this.#divisions.push(node.parent ?? node);
        else this.#loops[node.name]?.push(this.lineAt(node.from));
      },
    });
  }

  /** A `for` seldom goes on for ever. */
  get loops() {
    return this.#loops.WhileStatement.length ? this.#loops.WhileStatement : this.#loops.ForStatement;
  }

  /** @param {string} name the judge's, or the learner's */
  find(name) {
    return this.members.get(inPython(name));
  }

  /** @param {Wrong} wrong @param {string | undefined} variable */
  slip(wrong, variable) {
    return this.#withoutSelf(wrong, variable) ?? this.#misspelled() ?? this.#enumAsText() ?? this.#fraction(wrong);
  }

  /**
   * A local variable with the name of an attribute, which nothing reads or which the result is about.
   *
   * @param {Wrong} wrong
   * @param {string} [variable]
   */
  #withoutSelf({ headline }, variable) {
    const found = this.uses.find(({ name, scope, isSet }) => {
      if (!isSet || !scope || this.members.get(name)?.body !== null) return false;
      const others = this.uses.filter((other) => other.name === name && other.scope?.from === scope.from);
      // As in `commit_index = min(…)`, and then `self.commit_index = commit_index`.
      const isPassedOn = new RegExp(`self\\.${name}\\b[^\\n]*=.*[^.]\\b${name}\\b|\\b${name} = self\\.${name}\\b`).test(this.textOf(scope));
      const isMeant = name === inPython(variable ?? "") && !isPassedOn;
      return others.every(({ isSet }) => isSet) || isMeant || headline.includes(`local variable '${name}'`);
    });
    return (
      found && tr(`⟦Line ${found.line}⟧ sets a local variable \`⟪${found.name}⟫\`. To change the server's, write \`⟪self.${found.name}⟫\`.`)
    );
  }

  /** An attribute that is only set outside of `__init__`, and whose name is almost that of another. */
  #misspelled() {
    const attributes = [...this.members.values()].filter(({ body }) => !body);
    for (const { name, line, changedIn } of attributes) {
      const isOnlySet = changedIn.includes(line) && this.text.split(RegExp(`\\.${name}\\b`)).length - 1 === changedIn.length;
      const meant = isOnlySet && attributes.find((other) => other.name !== name && isAlike(other.name, name));
      if (meant) return tr(`⟦Line ${line}⟧ sets \`⟪self.${name}⟫\`, which nothing reads. Did you mean \`⟪self.${meant.name}⟫\`?`);
    }
  }

  #enumAsText() {
    const [, kind] = this.text.match(/self\.state\b.*= *(\w+)\.\w+/) ?? [];
    const isPlain = RegExp(`^class ${kind}\\((enum\\.)?(Int)?Enum\\)`, "m").test(this.text);
    const at = isPlain ? this.text.search(/^[^#\n]*self\.state *(==|!=|(not )?in *[([{]) *["']/m) : -1;
    return at < 0
      ? undefined
      : tr(`⟦Line ${this.lineAt(at)}⟧ compares \`self.state\` with a text, but no member of \`⟪${kind}⟫\` equals one.`);
  }

  /** A `/` where a whole number is needed. A comparison may have a fraction, as in `votes > 5 / 2`. @param {Wrong} wrong */
  #fraction({ sign, headline, lines }) {
    const isFloat = /\bfloat\b|\d\.\d/.test(headline) && ["Thrown", "Misuse", "NoResult"].includes(sign);
    // Half of the four peers is whole. But with one more than half of five, three servers are no majority.
    const raisesMajority = (/** @type {SyntaxNode} */ node) =>
      /^NoLeader|NoCommit/.test(sign) && /\/ *2 *\+ *1$/.test(this.textOf(node.parent)) && !/^len\(self\.peers\)/.test(this.textOf(node));
    const isCompared = (/** @type {SyntaxNode} */ node) => Boolean(node.parent?.getChild("CompareOp"));
    const suspects = this.#divisions
      .filter((node) => (isFloat ? !isCompared(node) : raisesMajority(node)))
      .map(({ from }) => this.lineAt(from));
    const line = suspects.find((line) => lines?.includes(line)) ?? suspects[0];
    return line ? tr(`⟦Line ${line}⟧ divides with \`/\`, which gives a float: 5 / 2 is 2.5. For a whole number, write \`//\`.`) : undefined;
  }

  /** @param {string} word @param {SyntaxNode} node */
  #refuse(word, { from, to }, instead = UNSUPPORTED.get(word)) {
    if (instead) this.unsupported.push({ word, line: this.lineAt(from), from, to, instead });
  }

  /** @param {SyntaxNode} statement */
  #import(statement) {
    const isFrom = statement.firstChild?.name === "from";
    const names = statement.getChildren("VariableName");
    // The first part of each module's name.
    const modules = names.filter(({ prevSibling }) => (isFrom ? ["from"] : ["import", ","]).includes(prevSibling?.name ?? ""));
    for (const node of modules) {
      const word = this.textOf(node);
      if (word !== "raft" && !MODULES.includes(word)) this.#refuse(word, node, UNSUPPORTED.get(word) ?? ONLY_SOME);
    }
    if (isFrom) for (const node of names.slice(1)) this.#refuse(`${this.textOf(modules[0])}.${this.textOf(node)}`, node);
  }

  /** @param {SyntaxNode} node */
  #define(node) {
    if (!isInServer(node, this.text) || around(node, "FunctionDefinition")) return;
    const [name, body] = [this.textOf(node.getChild("VariableName")), node.getChild("Body")];
    const isEmpty = !body?.getChildren("Statement").some((statement) => !/^(pass$|\.\.\.$|["'])/.test(this.textOf(statement)));
    const isProperty = /^@property\b/.test(this.textOf(node.prevSibling));
    const parameters = isProperty ? undefined : this.textOf(node.getChild("ParamList")).replace(/^\(\s*self,?\s*/, "(");
    this.members.set(name, { name, line: this.lineAt(node.from), body: node, isEmpty, changedIn: [], parameters });
  }

  /** @param {string} name @param {SyntaxNode} node */
  #attribute(name, node) {
    const [line, method] = [this.lineAt(node.from), this.textOf(around(node, "FunctionDefinition")?.getChild("VariableName"))];
    const member = this.members.get(name) ?? { name, line, body: null, isEmpty: false, changedIn: [] };
    this.members.set(name, member);
    if (method && method !== "__init__") member.changedIn.push(line);
    else member.line = line;
  }

  /** @param {SyntaxNode} node */
  #member(node) {
    const text = this.textOf(node);
    this.#refuse(text, node);
    if (!/^self\.\w+$/.test(text) || !isInServer(node, this.text)) return;
    let whole = node;
    while (whole.parent?.name === "MemberExpression" && whole.parent.from === node.from) whole = whole.parent;
    const isFilled = whole.parent?.name === "CallExpression" && CHANGING_METHODS.test(this.textOf({ from: node.to, to: whole.to }));
    if (isFilled || isTarget(whole)) this.#attribute(text.slice("self.".length), node);
  }

  /** @param {SyntaxNode} node */
  #use(node) {
    const [name, scope, isSet] = [this.textOf(node), around(node, "FunctionDefinition"), isTarget(node)];
    if (name === "open" && node.parent?.name === "CallExpression") this.#refuse(name, node);
    // The name of an argument, as in `f(term=1)`, is no variable.
    if (node.parent?.name === "ArgList" && node.nextSibling?.name === "AssignOp") return;
    if (isSet && !scope && isInServer(node, this.text)) this.#attribute(name, node);
    else this.uses.push({ name, line: this.lineAt(node.from), scope, isSet });
  }
}
