// What `cargo xtask dist` can make without the wasm: a file with all translations for each language, for src/bin/prerender.rs, and
// Python's library, which pack.mjs then finds in its cache.
//
//     node xtask/while_compiling.mjs DIRECTORY
import { compactPython } from "./python.mjs";
import { catalogs } from "./scripts/files.mjs";
import { writeAll } from "./site/html.mjs";

writeAll(process.argv[2], catalogs());
await compactPython();
