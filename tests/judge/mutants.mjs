// Mutants of a program: each has one small change, which a parser has found the place for.
import { parser } from "@lezer/javascript";

const STATEMENTS = /^(Expression|If|Return|For|While|Continue|Break)Statement$/;
/** Each comparison becomes its opposite, and an order also moves its boundary. */
const FLIPS = { "===": ["!=="], "!==": ["==="], "<": [">=", "<="], "<=": [">", "<"], ">": ["<=", ">="], ">=": ["<", ">"] };
/** The names of what holds an index, and of the functions that return one. */
const INDEX = /([iI]ndex|leaderCommit|lastApplied|round|^lastNew|^last|^n|^i)(\[peer\]|\(\))?$|^(log|args\.entries|entries)\.length$/;
const OTHER = { args: "reply", reply: "args" };

const firstLine = (text) => text.split("\n", 1)[0];

/** Whether a node is read as a whole: not assigned to, called, or the beginning of something longer. */
function isRead({ parent, from }) {
  return !(parent.from === from && /^(Assignment|Member|Call|Postfix)Expression$/.test(parent.name));
}

/**
 * What may replace a node: a statement is dropped, and so is a condition or a part of one; a comparison is flipped; `args` and
 * `reply` are swapped; a name is left out of a list; an index is shifted by one.
 */
function* changesAt(node, textOf) {
  const [text, left, right] = [node, node.firstChild, node.lastChild].map((part) => part && textOf(part));
  if (STATEMENTS.test(node.name)) yield ";";
  if (node.name === "BinaryExpression" && node.getChild("LogicOp")) yield* [left, right];
  if (node.name === "IfStatement") yield right;
  if (node.name === "CompareOp") yield* FLIPS[text];
  if (node.name === "UnaryExpression" && left === "!") yield right;
  if (node.name === "VariableName" && OTHER[text]) yield OTHER[text];
  if (node.name === "ArrayExpression") {
    const names = node.getChildren("String").map(textOf);
    yield* names.map((name) => `[${names.filter((other) => other !== name).join(", ")}]`);
  }
  const isValue = /^(VariableName|MemberExpression|CallExpression)$/.test(node.name) && isRead(node) && INDEX.test(text);
  // As in `{ prevLogIndex }`, and in `matchIndex[peer] = 0`.
  const isShort = node.name === "PropertyDefinition" && !node.nextSibling && INDEX.test(text);
  const isFirst = node.name === "Number" && node.prevSibling?.name === "Equals" && INDEX.test(textOf(node.prevSibling.prevSibling));
  if (isValue || isShort || isFirst) yield* ["+", "-"].map((operator) => `${isShort ? `${text}: ` : ""}(${text} ${operator} 1)`);
}

const isStatement = (node) => Boolean(node && STATEMENTS.test(node.name));
/** The statements that an `if` without `else` runs, or undefined for any other node. */
function branchOf(node) {
  if (node?.name !== "IfStatement" || node.getChild("else")) return undefined;
  return node.lastChild.name === "Block" ? node.lastChild.getChildren("Statement") : [node.lastChild];
}
const isExit = (node) => /^(Return|Continue|Break)Statement$/.test(node?.name);
/** Such as `if (term < currentTerm) return false;` */
const isGuard = (node) => isExit(branchOf(node)?.at(-1));
const isMovable = (node) => isStatement(node) && !isGuard(node) && !isExit(node);

function neighbor(node, side) {
  let other = node[side];
  while (other?.name === "LineComment") other = other[side];
  return other;
}

/** The ways to put a statement on the wrong side of this `if`: across it if it is a guard, and otherwise into or out of its branch. */
function* movesAt(node, textOf) {
  const branch = branchOf(node);
  if (!branch || node.parent.name !== "Block") return;
  const [before, after] = ["prevSibling", "nextSibling"].map((side) => neighbor(node, side));
  const ifWith = (statements) => `if ${textOf(node.getChild("ParenthesizedExpression"))} { ${statements.map(textOf).join(" ")} }`;
  const move = (statement, where, insert) => ({
    from: Math.min(node.from, statement.from),
    to: Math.max(node.to, statement.to),
    insert,
    change: `⟦${firstLine(textOf(statement))} → ${where} ${firstLine(textOf(node))}⟧`,
  });
  if (isGuard(node)) {
    if (isMovable(after)) yield move(after, "above", `${textOf(after)} ${textOf(node)}`);
    if (isMovable(before)) yield move(before, "below", `${textOf(node)} ${textOf(before)}`);
    return;
  }
  if (isMovable(before)) yield move(before, "into", ifWith([before, ...branch]));
  if (isMovable(after)) yield move(after, "into", ifWith([...branch, after]));
  // Without its only statement, an `if` is the mutant that drops the condition.
  for (const statement of branch.length > 1 ? branch.filter(isMovable) : []) {
    yield move(statement, "out of", `${ifWith(branch.filter((other) => other !== statement))} ${textOf(statement)}`);
  }
}

/** The statements of an exercise's starting code that a learner may leave above their solution. */
export function leftoversOf(start, solution) {
  const code = `function part() {${start}}`;
  const statements = parser.parse(code).topNode.firstChild.getChild("Block").getChildren("Statement").filter(isMovable);
  const texts = statements.map(({ from, to }) => code.slice(from, to));
  return texts.filter((text) => !solution.trimStart().startsWith(text));
}

/**
 * The mutants of a text. Each has a `name` that stays the same if other lines change: its function, and its line with the
 * change. `from` and `to` are the place that `insert` replaces.
 */
export function mutantsOf(text) {
  const textOf = ({ from, to }) => text.slice(from, to);
  const mutants = [];
  parser.parse(text).iterate({
    enter({ node }) {
      const { from, to } = node;
      let outer = node;
      while (outer.parent?.parent) outer = outer.parent;
      const context = [text.slice(text.lastIndexOf("\n", from) + 1, from).trimStart(), firstLine(text.slice(to))];
      const inFunction = (change) => `${textOf(outer.getChild("VariableDefinition"))}: ${change}`;
      for (const { change, ...place } of movesAt(node, textOf)) mutants.push({ name: inFunction(change), ...place });
      for (const insert of changesAt(node, textOf)) {
        const change = context.join(`⟦${firstLine(textOf(node))} → ${firstLine(insert)}⟧`).replace(/\s*\/\/.*/, "");
        mutants.push({ name: inFunction(change), from, to, insert });
      }
    },
  });
  return mutants;
}
