// What a parser can tell about a file: its names with their scopes, its brackets, and what can't work in the sandbox.
import { tr } from "../../language/tr.js";
import { parser } from "./libraries.js";
/** @import { SyntaxNode, Tree } from "@lezer/common" */
/** @import { Wrong } from "../types.js" */

/**
 * @typedef {object} Declaration
 * @property {string} name
 * @property {number} line
 * @property {SyntaxNode} scope
 * @property {string} keyword such as `let` or `function`; empty for a parameter
 * @property {SyntaxNode | null} body if it is a function
 * @property {boolean} isEmpty whether that has no statement
 * @property {boolean} isRead
 * @property {number[]} changedIn the lines that change it, or something in it
 */

const FUNCTIONS = ["FunctionDeclaration", "FunctionExpression", "ArrowFunction", "MethodDeclaration"];
const BLOCKS = ["Block", "ForStatement", "SwitchBody", "CatchClause"];
const LOOPS = ["ForStatement", "WhileStatement", "DoStatement"];
const CHANGING_METHODS = /^\.(push|pop|splice|shift|unshift|add|set|delete|clear)$/;

export const NO_TIMERS = tr(
  "Time is simulated. You have two timers: `onHeartbeat` runs on the leader every 100 ms, and `onElectionTimeout` after `restartElectionTimer()`.",
);
const NO_WAITING = tr(
  "Each function must return at once, so it can't be `async` or wait for a promise. `send` returns nothing: the reply comes later, to `onVote` or `onAppended`.",
);
const NO_MODULES = tr("The file stands alone. Declare your functions at its top level, and the server finds them by their names.");
/** What can't work in the sandbox, and what to use instead. */
const UNSUPPORTED = new Map([
  ...["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "requestAnimationFrame"].map(
    (word) => /** @type {const} */ ([word, NO_TIMERS]),
  ),
  ...["async", "await", "Promise", "queueMicrotask"].map((word) => /** @type {const} */ ([word, NO_WAITING])),
  ...["import", "export", "require"].map((word) => /** @type {const} */ ([word, NO_MODULES])),
]);

/** The text of a file, in any language. */
export class Source {
  /** @param {string} text */
  constructor(text) {
    this.text = text;
  }

  /** @param {number} position */
  lineAt(position) {
    return this.text.slice(0, position).split("\n").length;
  }

  /** @param {{ from: number, to: number } | null | undefined} node */
  textOf(node) {
    return node ? this.text.slice(node.from, node.to) : "";
  }
}

export class Outline extends Source {
  /** @type {Declaration[]} */
  declarations = [];
  /** @type {number[]} The lines in which loops begin. */
  loops = [];
  /** @type {{ word: string, line: number, from: number, to: number, instead: string }[]} */
  unsupported = [];
  /** @type {SyntaxNode[]} */
  #brackets = [];

  /** @param {string} text @param {Tree} [tree] */
  constructor(text, tree = parser.parse(text)) {
    super(text);
    /** @type {SyntaxNode[]} */
    const uses = [];
    tree.iterate({
      enter: ({ node }) => {
        // As in `{ term }`, in a pattern or in an object.
        const isShort = !node.nextSibling || node.nextSibling.name === "Equals";
        if (node.name === "VariableDefinition" || (node.matchContext(["PatternProperty"]) && node.name === "PropertyName" && isShort))
          this.#declare(node);
        else if (
          node.name === "VariableName" ||
          (node.name === "PropertyDefinition" && isShort) ||
          (UNSUPPORTED.has(node.name) && !node.matchContext(["DynamicImport"]))
        )
          uses.push(node);
        else if (LOOPS.includes(node.name)) this.loops.push(this.lineAt(node.from));
        else if (/^[[\](){}]$/.test(node.name)) this.#brackets.push(node);
      },
    });
    for (const node of uses) this.#use(node);
  }

  /** The names at the top level. */
  get top() {
    return this.declarations.filter(({ scope }) => !scope.parent);
  }

  /** @param {string} name */
  find(name) {
    return this.top.find((declaration) => declaration.name === name);
  }

  /**
   * The names that can be used at a position, innermost first.
   *
   * @param {number} position
   */
  visibleAt(position) {
    const visible = this.declarations.filter(({ scope }) => !scope.parent || (scope.from <= position && position <= scope.to));
    return visible.sort((one, other) => one.scope.to - one.scope.from - (other.scope.to - other.scope.from));
  }

  /** The variables in functions that hide one at the top level. */
  get hiding() {
    return this.declarations.filter(
      ({ name, scope, keyword }) => scope.parent && /^(let|const|var)$/.test(keyword) && this.find(name)?.body === null,
    );
  }

  /**
   * A variable that hides one of the server's, or a sort without a function, if that can be the cause.
   *
   * @param {Wrong} wrong
   * @param {string | undefined} variable
   * @param {number[]} own the learner's lines
   */
  slip({ sign, headline }, variable, own) {
    const found = this.hiding.find(
      ({ name, line, isRead }) =>
        own.includes(line) && (!isRead || name === variable || (sign === "Thrown" && headline.includes(`'${name}'`))),
    );
    if (found)
      return tr(
        `⟦Line ${found.line}⟧ declares a second \`${found.name}\`, which hides the server's. To change that one, leave out \`${found.keyword}\`.`,
      );
    const lines = this.text.split("\n");
    const sorting = variable === "commitIndex" ? own.filter((line) => /^[^/]*\.(sort|toSorted)\(\)/.test(lines[line - 1])) : [];
    return sorting.length
      ? tr(`⟦Line ${sorting[0]}⟧ sorts numbers as texts, so 10 comes before 9. Use \`sort((a, b) => a - b)\`.`)
      : undefined;
  }

  /** A bracket without its partner, if there is one. */
  get lonelyBracket() {
    /** @type {SyntaxNode[]} */
    const open = [];
    /** @param {SyntaxNode} node */
    const told = ({ name, from }) => ({
      bracket: name,
      line: this.lineAt(from),
      partner: ")]}([{"["([{)]}".indexOf(name)],
      isOpening: "([{".includes(name),
    });
    for (const node of this.#brackets) {
      const last = open.at(-1);
      if ("([{".includes(node.name)) open.push(node);
      else if (last && told(last).partner === node.name) open.pop();
      // A brace that is open is rarely what a `)` was meant to close.
      else return told(last && last.name !== "{" ? last : node);
    }
    return open.length ? told(open[open.length - 1]) : undefined;
  }

  /** @param {SyntaxNode} node */
  #declare(node) {
    const owner = closest(node, (around) => !/Pattern/.test(around.name));
    const isNamed = /^(Function|Class)Declaration$/.test(owner.name);
    const keyword = isNamed ? "function" : (["let", "const", "var"].find((word) => owner.getChild(word)) ?? "");
    const scope = closest(isNamed ? owner : node, ({ name }) => FUNCTIONS.includes(name) || (keyword !== "var" && BLOCKS.includes(name)));
    const value = isNamed ? owner : node.nextSibling?.name === "Equals" ? node.nextSibling.nextSibling : null;
    const body = value && (isNamed || FUNCTIONS.includes(value.name)) ? value.lastChild : null;
    const isEmpty = body?.name === "Block" && !body.getChild("Statement");
    this.declarations.push({
      name: this.textOf(node),
      line: this.lineAt(node.from),
      scope,
      keyword,
      body,
      isEmpty,
      isRead: false,
      changedIn: [],
    });
  }

  /** @param {SyntaxNode} node */
  #use(node) {
    const word = this.textOf(node);
    const declaration = this.visibleAt(node.from).find(({ name }) => name === word);
    const instead = UNSUPPORTED.get(word);
    if (!declaration)
      return void (instead && this.unsupported.push({ word, line: this.lineAt(node.from), from: node.from, to: node.to, instead }));
    let target = node;
    while (target.parent?.name === "MemberExpression" && target.parent.from === node.from) target = target.parent;
    const around = target.parent;
    const isAssigned = around?.name === "AssignmentExpression" && around.from === node.from;
    const isCounted = /^(Postfix|Unary)Expression$/.test(around?.name ?? "") && around && /^(\+\+|--)|(\+\+|--)$/.test(this.textOf(around));
    const isFilled = around?.name === "CallExpression" && CHANGING_METHODS.test(this.textOf({ from: node.to, to: target.to }));
    if (isAssigned || isCounted || isFilled) declaration.changedIn.push(this.lineAt(node.from));
    else declaration.isRead = true;
  }
}

/** What the editor underlines. @param {string} text @param {Tree} tree */
export function doubtsIn(text, tree) {
  const all = new Outline(text, tree).unsupported.map(({ from, to, instead }) => ({ from, to, title: instead }));
  tree.iterate({
    enter({ type, from, to }) {
      if (!type.isError) return;
      // Something is missing after the character before.
      const end = from < to ? to : text.slice(0, from).trimEnd().length;
      const title = from < to ? tr("This can't stand here") : tr("Something is missing after this");
      if (0 < end) all.push({ from: Math.min(from, end - 1), to: end, title });
    },
  });
  return all;
}

/**
 * The closest node around one that fits, or else the whole file.
 *
 * @param {SyntaxNode} node
 * @param {(around: SyntaxNode) => boolean} fits
 */
function closest(node, fits) {
  let around = node.parent ?? node;
  while (around.parent && !fits(around)) around = around.parent;
  return around;
}
