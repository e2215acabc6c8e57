// The script that the sandbox runs: our part, and after it the learner's file. Then the browser itself names the line of a
// syntax error, and no parser is needed.

const FUNCTIONS = ["onElectionTimeout", "RequestVote", "onVote", "onCommand", "onHeartbeat", "AppendEntries", "onAppended"];
const VARIABLES = ["currentTerm", "votedFor", "log", "state", "commitIndex"];
const ifThere = (name) => `${name}: typeof ${name} === "undefined" ? undefined : ${name}`;

/**
 * A worker in a frame without an origin can only be a script, but `cargo xtask serve` has the module that wasm-bindgen writes.
 * It gets a scope of its own.
 */
const asScript = (glue) => `const { initSync, open_simulation } = (() => {
${glue.replace(/^export (\{.*\};)?/gm, "").replace(/import\.meta\.url/g, '""')}
return { initSync, open_simulation }; })();`;

/**
 * @param {string[]} ours the glue code of the program, server.js and runner.js
 * @returns the script, and the number of lines before the learner's first one
 */
export function programOf([glue, ...ours], code) {
  // Each start of a server runs the file again, so its variables are new.
  const before = `(() => { "use strict";\n${asScript(glue)}\n${ours.join("\n")}\nreturn (file) => { learner = file; };\n})()(function (me, peers, send, restartElectionTimer, console) { "use strict";\n`;
  const after = `
return {
  functions: { ${FUNCTIONS.map(ifThere)} },
  read: () => ({ ${[...VARIABLES, "onDisk", "nextIndex", "matchIndex"].map(ifThere)} }),
  setters: { __proto__: null, ${VARIABLES.map((name) => `${name}: ($) => (${name} = $)`)} },
}; });`;
  return { program: before + code + after, offset: before.split("\n").length - 1 };
}
