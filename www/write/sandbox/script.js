// The script that the sandbox runs: our part, and after it the learner's file. So the browser itself names the line of an error.
import { Outline } from "../editor/syntax.js";
/** @import { Piece } from "../types.js" */

/**
 * A worker in a frame without an origin can only be a script, but `cargo xtask serve` has the module that wasm-bindgen writes.
 *
 * @param {string} glue
 * @param {string} [catalog]
 */
export const asScript = (glue, catalog = "") => `(() => {
${glue.replace(/^export (\{.*\};)?/gm, "").replace(/import\.meta\.url/g, '""')}
return { initSync, open_simulation: () => open_simulation(${JSON.stringify(catalog)}) }; })()`;

/**
 * The name of the function that a piece of a file is in, if any.
 *
 * @param {Piece[]} file
 * @param {number} at
 */
export const functionAround = (file, at) => file[at - 1]?.text.match(/^function (\w+)\(.*(\n .*)*$(?![^])/m)?.[1];

/**
 * A file as an expression of the type `Create` (judge/types.d.ts), with its lines in their places. Each start of a server runs
 * it again, so its variables are new.
 *
 * @param {Piece[]} file
 */
export function asFunction(file) {
  const texts = file.map(({ text }, at) => {
    // If a learner has pasted the whole function into its body, that one is called.
    const name = file[at - 1]?.isOwn && functionAround(file, at - 1);
    return name && new Outline(file[at - 1].text).find(name)?.body ? `;return ${name}(...arguments);${text}` : text;
  });
  const code = texts.join("\n");
  const names = new Set(new Outline(code).top.map(({ name }) => name));
  const accessors = [...names].map((name) => `get ${name}() { return ${name}; }, set ${name}(${name}$) { ${name} = ${name}$; }`);
  // In a function of its own, the file may also use the names of these parameters.
  return `function (me, peers, send, restartElectionTimer, console) { "use strict"; return (() => {\n${code}\n;return { ${accessors} }; })(); }`;
}

/** @param {Piece[]} file */
export const topicOf = (file) => file.find(({ isOpen }) => isOpen)?.topic;

/**
 * @param {string[]} ours the glue code of the program, the judge, and the catalog of the language
 * @param {Piece[]} file
 * @returns the script, and the number of lines before the learner's first one. A file for an interpreter isn't in it
 */
export function programOf([glue, judge, catalog], file) {
  if (file[0].dialect) return { program: `(() => { ${judge}\njudge.start(${asScript(glue, catalog)}, pyodide); })();`, offset: Infinity };
  const start = `judge.start(program, file, ${JSON.stringify(topicOf(file))})`;
  const before = `(() => { "use strict";\n${judge}\nconst program = ${asScript(glue, catalog)};\nreturn (file) => ${start}; })()(`;
  return { program: `${before}${asFunction(file)});`, offset: before.split("\n").length };
}
