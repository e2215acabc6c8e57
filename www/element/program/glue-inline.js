// The glue code of a saved page (../downloads.js). The build puts this in the place of glue.js.
import { importFrom } from "./import.js";

let instances = 0;

/** @type {typeof import("./glue.js").createProgram} */
export async function createProgram(textOfFile) {
  instances += 1;
  // Another address gives another instance. Not all browsers import a blob in a page without an origin.
  const program = await importFrom(`data:text/javascript,/*${instances}*/${encodeURIComponent(await textOfFile("playground.js"))}`);
  if (program.start) return program;
  // `cargo xtask serve` builds the program in one file.
  const sheet = await new CSSStyleSheet().replace(await textOfFile("tools.css"));
  return { ...program, start: (first) => program.default({ module_or_path: first }), toolSheet: () => sheet };
}
