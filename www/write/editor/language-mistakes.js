// Finds mistakes in the use of JavaScript. Such a mistake explains a failure better than any hint about Raft.
import { tr } from "../../language/tr.js";
import { withoutCommentText } from "../tasks/raft-file.js";
/** @import { Failure, Pitfall } from "../types.js" */
/** @import { Outline } from "./syntax.js" */

/** Names from Python and Java, which an exception mentions, and what JavaScript has instead. */
const FOREIGN_NAMES = new Map([
  ["True", "true"],
  ["False", "false"],
  ["None", "null"],
  ["len", "list.length"],
  ["range", "for (let i = 0; i < n; i += 1)"],
  ["equals", "a === b"],
  ["append", "list.push(item)"],
  ["put", "map.set(key, value)"],
  ["containsKey", "map.has(key)"],
  ["contains", "set.has(item)"],
  ["remove", "map.delete(key)"],
  ["size", "set.size"],
  ["length", "list.length"],
]);

/** @type {[RegExp, string][]} Syntax from Python and Java, and what JavaScript has instead. */
const FOREIGN_SYNTAX = [
  [/\b(int|long|boolean)(?= +\w+ *=)/, "let"],
  [/\w+\[[^[\]?]*:[^[\]]*\]/, "list.slice(from, to)"],
  [/\belif\b/, "else if"],
  [/\band\b/, "&&"],
  [/\bor\b/, "||"],
  [/\bnot\b/, "!"],
];

/** @type {(foreign: string, own: string) => string} */
const instead = (foreign, own) => tr(`JavaScript has no \`${foreign}\`. Write it like this: \`${own}\`.`);

/** Describes why a name is unknown. @param {Outline["unknownNames"][number]} use @param {Outline} outline */
function unknownName({ word, isShorthand }, outline) {
  const foreign = FOREIGN_NAMES.get(word);
  const similar = outline.top.find(({ name }) => name.toLowerCase() === word.toLowerCase());
  if (foreign) return instead(word, foreign);
  if (/^(follower|(pre)?candidate|leader)$/.test(word)) return tr(`A role is a text, so it needs quotes: \`"${word}"\`.`);
  if (similar) return tr(`Capital letters matter. The name is \`${similar.name}\`.`);
  if (isShorthand)
    return tr(
      `\`{ ${word} }\` needs a variable named \`${word}\`, but this function has none. Give the value after a colon: \`${word}: …\`.`,
    );
  return tr(
    `There is no variable \`${word}\` in this function. It can use only its own parameters and variables, and those at the top of the file.`,
  );
}

/** What explains an exception in this line. @param {string} code @param {string} message the browser's @param {Outline} outline */
function causeOfException(code, message, outline) {
  const method = message.match(/\.(\w+) is not a function/)?.[1] ?? "";
  const foreign = FOREIGN_NAMES.get(method);
  if (foreign && code.includes(`.${method}(`)) return instead(`${method}()`, foreign);
  const [member, name = ""] = code.match(/\b(?:this|self)\.(\w+)/) ?? [];
  if (outline.find(name) && !/\bclass\b/.test(outline.text))
    return tr(`The server's variables belong to no object. Write \`${name}\` instead of \`${member}\`.`);
  return undefined;
}

/** What is wrong in this line in any run, although it throws no exception. @param {string} code @param {Outline} outline */
function silentMistake(code, outline) {
  /** Whether a variable begins as this kind of value, and never becomes a list or a number. @type {(name: string, start: string) => boolean} */
  const is = (name, start) =>
    new RegExp(`\\b${name} = ${start}`).test(outline.text) &&
    !new RegExp(`\\b${name} *= *([\\d[]|(new )?Array|\\w+\\.map)`).test(outline.text);
  for (const [, name] of code.matchAll(/(?<!\.)\b(\w+)(?:\.length\b| *\+[+=]| *\+ *\d)/g)) {
    if (is(name, "new Set")) return tr(`\`${name}\` is a set. Add to it with \`${name}.add(…)\`, and count it with \`${name}.size\`.`);
    if (is(name, "\\{\\}"))
      return tr(`\`${name}\` is an object, so it has no length. To visit each follower, write \`for (const peer of peers)\`.`);
  }
  if (/\bfor *\((\w+ )?\w+ in peers\)/.test(code) && !/\bpeers\[/.test(outline.text))
    return tr("`for … in` goes through the positions in a list. To get the servers, write `for (const peer of peers)`.");
  if (/\blog\[[^[\]]*\] *[!=]==? *\w*[tT]erm\b/.test(code) && outline.text.includes("log = [{ term"))
    return tr("An entry of `log` is an object. To compare its term, write `log[index].term`.");
  return undefined;
}

/**
 * @param {Outline} outline
 * @param {Failure} failure
 * @param {number[]} ownLines the lines that the learner has written
 * @returns {Pitfall | undefined}
 */
export function findLanguageMistake(outline, { kind, headline, lines: named }, ownLines) {
  const lines = outline.text.split("\n").map((line) => withoutCommentText(line).replace(/"[^"]*"|'[^']*'/g, '""'));
  const message = kind === "Thrown" ? String(headline) : "";
  const missing = message.match(/^(\w+) is not defined|find variable: (\w+)/)?.slice(1) ?? [];
  const unknown = outline.unknownNames.find(({ word, line }) => missing.includes(word) && ownLines.includes(line));
  /** @type {(line: number) => string | undefined} */
  const mistakeIn = (line) => {
    const code = lines[line - 1];
    if (kind === "Syntax") {
      const [pattern, own] = FOREIGN_SYNTAX.find(([pattern]) => pattern.test(code)) ?? [];
      return pattern && instead(`${code.match(pattern)?.[0]}`, `${own}`);
    }
    if (unknown) return line === unknown.line ? unknownName(unknown, outline) : undefined;
    const cause = message && causeOfException(code, message, outline);
    const name = outline.uncalled.find((use) => use.line === line)?.word;
    return cause || (name ? tr(`\`${name}\` is a function. To get its result, call it: \`${name}(…)\`.`) : silentMistake(code, outline));
  };
  for (const line of ownLines) {
    const mistake = mistakeIn(line);
    // The headline of an exception already names its line.
    if (mistake) return { line, text: named?.includes(line) ? mistake : tr(`⟦Line ${line}⟧: ${mistake}`) };
  }
  return undefined;
}
