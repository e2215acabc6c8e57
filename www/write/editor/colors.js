// Syntax highlighting, for the editor and for read-only code.
import { make } from "../view/dom.js";
import { highlightCode, parser, tagHighlighter, tags } from "./libraries.js";

export const highlighter = tagHighlighter([
  { tag: tags.comment, class: "comment" },
  { tag: [tags.keyword, tags.bool, tags.null], class: "keyword" },
  { tag: [tags.string, tags.regexp], class: "string" },
  { tag: tags.function(tags.definition(tags.variableName)), class: "defined" },
]);

/** Returns a highlighted element for each line of JavaScript. @param {string} text */
export function highlightLines(text) {
  const lines = [make("div")];
  /** @type {(text: string, className: string) => void} */
  const put = (text, className) => lines[lines.length - 1].append(className ? make("span", { className }, text) : text);
  highlightCode(text, parser.parse(text), highlighter, put, () => lines.push(make("div")));
  return lines;
}
