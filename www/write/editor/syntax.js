// Static analysis of a learner's JavaScript: its names and their scopes, its brackets, and the constructs that can't work in the sandbox.
import { tr } from "../../language/tr.js";
import { parser } from "./libraries.js";
/** @import { SyntaxNode, Tree } from "@lezer/common" */
/** @import { Failure } from "../types.js" */

/**
 * @typedef {object} Declaration
 * @property {string} name
 * @property {number} line
 * @property {SyntaxNode} scope
 * @property {string} keyword such as `let` or `function`; empty for a parameter
 * @property {SyntaxNode | null} body null unless it is a function
 * @property {boolean} isEmpty whether it is a function without a statement
 * @property {boolean} isRead
 * @property {number[]} changedIn the lines that assign to it or mutate it
 */

export const FUNCTIONS = ["FunctionDeclaration", "FunctionExpression", "ArrowFunction", "MethodDeclaration"];
const BLOCKS = ["Block", "ForStatement", "SwitchBody", "CatchClause"];
export const LOOPS = ["ForStatement", "WhileStatement", "DoStatement"];
const OPERATORS = ["BinaryExpression", "UnaryExpression", "ParenthesizedExpression", "ExpressionStatement"];
const CHANGING_METHODS = /^\.(push|pop|splice|shift|unshift|add|set|delete|clear)$/;

const NO_TIMERS = tr(
  "Time is simulated. You have two timers: `onHeartbeat` runs on the leader every 100 ms, and `onElectionTimeout` after `restartElectionTimer()`.",
);
const NO_WAITING = tr(
  "Each function must return at once, so it can't be `async` or wait for a promise. `send` returns nothing: the reply comes later, to `onVote` or `onAppended`.",
);
const NO_MODULES = tr("The file isn't a module. Declare your functions at the top level, where the server finds them by name.");
/** The names that can't work in the sandbox, each with advice on what to use instead. */
const UNSUPPORTED = new Map([
  ...["setTimeout", "setInterval", "setImmediate", "clearTimeout", "clearInterval", "requestAnimationFrame"].map(
    (word) => /** @type {const} */ ([word, NO_TIMERS]),
  ),
  ...["async", "await", "Promise", "queueMicrotask"].map((word) => /** @type {const} */ ([word, NO_WAITING])),
  ...["import", "export", "require"].map((word) => /** @type {const} */ ([word, NO_MODULES])),
]);

/** The source text of a file, in any programming language. */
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
  /** @type {{ word: string, line: number, from: number, to: number, advice: string }[]} */
  unsupported = [];
  /** @type {{ word: string, line: number, isShorthand: boolean }[]} The uses of names that the file doesn't declare there. */
  unknownNames = [];
  /** @type {{ word: string, line: number }[]} The functions that an operator or a condition gets without a call. */
  uncalled = [];
  /** @type {SyntaxNode[]} */
  #brackets = [];

  /** @param {string} text @param {Tree} [tree] */
  constructor(text, tree = parser.parse(text)) {
    super(text);
    /** @type {SyntaxNode[]} */
    const uses = [];
    tree.iterate({
      enter: ({ node }) => {
        // A shorthand property, as in `{ term }`, declares a variable in a pattern, and uses one in an object.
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

  /** The declarations at the top level. */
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

  /** The local variables that shadow a variable at the top level. */
  get shadowing() {
    return this.declarations.filter(
      ({ name, scope, keyword }) => scope.parent && /^(let|const|var)$/.test(keyword) && this.find(name)?.body === null,
    );
  }

  /**
   * Describes a shadowed variable, or a `sort` without a comparator, if that can have caused the failure.
   *
   * @param {Failure} failure
   * @param {string | undefined} variable
   * @param {number[]} ownLines the lines that the learner has written
   */
  findPitfall({ kind, headline }, variable, ownLines) {
    const found = this.shadowing.find(
      ({ name, line, isRead }) =>
        ownLines.includes(line) && (!isRead || name === variable || (kind === "Thrown" && headline.includes(`'${name}'`))),
    );
    if (found)
      return {
        line: found.line,
        text: tr(
          `⟦Line ${found.line}⟧ declares a second \`${found.name}\`, which shadows the server's variable. To change the original, remove \`${found.keyword}\`.`,
        ),
      };
    const lines = this.text.split("\n");
    const sorting = variable === "commitIndex" ? ownLines.filter((line) => /^[^/]*\.(sort|toSorted)\(\)/.test(lines[line - 1])) : [];
    return sorting.length
      ? {
          line: sorting[0],
          text: tr(`⟦Line ${sorting[0]}⟧ sorts numbers as strings, so 10 comes before 9. Use \`sort((a, b) => a - b)\`.`),
        }
      : undefined;
  }

  /**
   * The learner's lines that change a server's variable. If some of them change a variable of the lines that have failed, only those.
   *
   * @param {number[]} failedLines
   * @param {number[]} ownLines
   */
  changesBehind(failedLines, ownLines) {
    const words = failedLines.flatMap((line) => this.text.split("\n")[line - 1]?.match(/\w+/g) ?? []);
    const changesOf = (/** @type {Declaration[]} */ some) =>
      ownLines.filter((line) => some.some(({ changedIn }) => changedIn.includes(line)));
    const direct = changesOf(this.top.filter(({ name }) => words.includes(name)));
    return direct.length ? direct : changesOf(this.top);
  }

  /** A bracket without its partner, if there is one. */
  get unmatchedBracket() {
    /** @type {SyntaxNode[]} */
    const open = [];
    /** @param {SyntaxNode} node */
    const describe = ({ name, from }) => ({
      bracket: name,
      line: this.lineAt(from),
      partner: ")]}([{"["([{)]}".indexOf(name)],
      isOpening: "([{".includes(name),
    });
    for (const node of this.#brackets) {
      const last = open.at(-1);
      if ("([{".includes(node.name)) open.push(node);
      else if (last && describe(last).partner === node.name) open.pop();
      // If a `{` is open, the closing bracket is more likely the stray one. Otherwise, the open bracket is.
      else return describe(last && last.name !== "{" ? last : node);
    }
    return open.length ? describe(open[open.length - 1]) : undefined;
  }

  /** @param {SyntaxNode} node */
  #declare(node) {
    const owner = closest(node, (parent) => !/Pattern/.test(parent.name));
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
    const advice = UNSUPPORTED.get(word);
    if (!declaration) {
      const line = this.lineAt(node.from);
      this.unknownNames.push({ word, line, isShorthand: node.name === "PropertyDefinition" });
      return void (advice && this.unsupported.push({ word, line, from: node.from, to: node.to, advice }));
    }
    if (declaration.body && OPERATORS.includes(node.parent?.name ?? "")) this.uncalled.push({ word, line: this.lineAt(node.from) });
    let target = node;
    while (target.parent?.name === "MemberExpression" && target.parent.from === node.from) target = target.parent;
    const parent = target.parent;
    const isAssigned = parent?.name === "AssignmentExpression" && parent.from === node.from;
    const isIncremented =
      /^(Postfix|Unary)Expression$/.test(parent?.name ?? "") && parent && /^(\+\+|--)|(\+\+|--)$/.test(this.textOf(parent));
    const isMutated = parent?.name === "CallExpression" && CHANGING_METHODS.test(this.textOf({ from: node.to, to: target.to }));
    if (isAssigned || isIncremented || isMutated) declaration.changedIn.push(this.lineAt(node.from));
    else declaration.isRead = true;
  }
}

/** Finds the syntax errors and the unsupported constructs, which the editor underlines. @param {string} text @param {Tree} tree */
export function diagnosticsIn(text, tree) {
  const all = new Outline(text, tree).unsupported.map(({ from, to, advice }) => ({ from, to, title: advice }));
  tree.iterate({
    enter({ type, from, to }) {
      if (!type.isError) return;
      // An empty error node means that something is missing, so the character before it is underlined.
      const end = from < to ? to : text.slice(0, from).trimEnd().length;
      const title = from < to ? tr("This isn't allowed here") : tr("Something is missing after this");
      if (0 < end) all.push({ from: Math.min(from, end - 1), to: end, title });
    },
  });
  return all;
}

/**
 * The closest ancestor of a node that `fits`, or else the root.
 *
 * @param {SyntaxNode} node
 * @param {(parent: SyntaxNode) => boolean} fits
 */
export function closest(node, fits) {
  let parent = node.parent ?? node;
  while (parent.parent && !fits(parent)) parent = parent.parent;
  return parent;
}
