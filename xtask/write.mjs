// Makes one script of the modules of Write Raft, and removes the function names from its program.
//
//     node xtask/write.mjs DIRECTORY
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { minified } from "./minify.mjs";
import * as wasm from "./wasm.mjs";

const { buildSync } = createRequire(new URL("../tests/page/", import.meta.url))("esbuild");
const path = (name) => join(process.argv[2], "write", name);

const { outputFiles, metafile } = buildSync({ entryPoints: [path("view.js")], bundle: true, format: "esm", write: false, metafile: true });
for (const module of Object.keys(metafile.inputs)) rmSync(module);
// Not shortened any further, because xtask/single.mjs reads it.
writeFileSync(path("view.js"), outputFiles[0].text);
writeFileSync(path("write.css"), minified(readFileSync(path("write.css"), "utf8"), "css"));
writeFileSync(path("simulation_bg.wasm"), wasm.file(wasm.bare(wasm.sections(readFileSync(path("simulation_bg.wasm"))))));
