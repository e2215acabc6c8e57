// The glue code of a page that is saved from `cargo xtask serve` (../downloads.js). That build puts this in the place of glue.js,
// because its scripts don't wait for the compiler.
import { importFrom } from "./import.js";

let instances = 0;

/** @type {typeof import("./glue.js").createProgram} */
export async function createProgram(textOfFile) {
  instances += 1;
  // Another address gives another instance. Not all browsers import a blob in a page without an origin.
  const program = await importFrom(`data:text/javascript,/*${instances}*/${encodeURIComponent(await textOfFile("playground.js"))}`);
  const sheet = await new CSSStyleSheet().replace(await textOfFile("tools.css"));
  return { ...program, start: (first) => program.default({ module_or_path: first }), toolSheet: () => sheet };
}
