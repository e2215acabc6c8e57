// Adds the scripts, the styles and the translations to the program in one file, as Trunk and `cargo xtask serve` build it. The
// scripts have source maps, so that a browser's debugger shows the files of www/.
//
//     node xtask/unpacked.mjs DIRECTORY
import { wholePython } from "./python.mjs";
import { scripts, standaloneScript } from "./scripts/bundles.mjs";
import { catalogs, programStyles, publicFiles, toolFiles } from "./scripts/files.mjs";
import { writeAll } from "./site/html.mjs";

const ofProgram = { ...programStyles(), ...catalogs(), "standalone.js": await standaloneScript() };
const names = ["playground.js", "playground_bg.wasm", ...Object.keys(ofProgram)];
/** The sandbox runs the page's own glue code. */
const program = { ...Object.fromEntries(names.map((name) => [name, name])), "sandbox.js": "playground.js" };
const layout = { version: "", program, sandbox: ["playground_bg.wasm"] };

const built = await Promise.all([toolFiles(), scripts(layout, { minify: false, sourcemap: "inline" })]);
writeAll(process.argv[2], Object.assign({ "python/python.wasm": wholePython() }, ofProgram, publicFiles(), ...built));
