// Checks the types of these files like `tsc --checkJs --strict`, with the globals of a page, a service worker or Node.js.
//
//     node xtask/typecheck.mjs browser|worker|node FILE…
//
// Unlike tsc, it reports no errors in the files that they import, which may be exceptions (xtask/unchecked.txt).
import { createRequire } from "node:module";
import { fileURLToPath } from "node:url";

/** TypeScript, and the types of Node.js and Playwright. */
const PACKAGES = fileURLToPath(new URL("../tests/node_modules/", import.meta.url));
/** @type {typeof import("typescript")} */
const ts = createRequire(PACKAGES)("typescript");

/** @type {Record<string, import("typescript").CompilerOptions>} */
const GLOBALS = {
  browser: { lib: ["lib.es2023.d.ts", "lib.dom.d.ts", "lib.dom.iterable.d.ts", "lib.dom.asynciterable.d.ts"], types: [] },
  worker: { lib: ["lib.es2023.d.ts", "lib.webworker.d.ts"], types: [] },
  node: { lib: ["lib.es2023.d.ts"], types: ["node"], typeRoots: [`${PACKAGES}@types`] },
};

const [platform, ...files] = process.argv.slice(2);
/** @type {import("typescript").CompilerOptions} */
const options = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  paths: { "*": [`${PACKAGES}@types/*`, `${PACKAGES}*`] },
  ...GLOBALS[platform],
};
const host = ts.createCompilerHost(options);
// As tsc does: the comments of the type libraries take long to parse.
host.jsDocParsingMode = ts.JSDocParsingMode.ParseForTypeErrors;
const program = ts.createProgram(files, options, host);
const sources = files.flatMap((file) => program.getSourceFile(file) ?? []);
const errors = [
  ...program.getOptionsDiagnostics(),
  ...sources.flatMap((source) => [...program.getSyntacticDiagnostics(source), ...program.getSemanticDiagnostics(source)]),
];
process.stdout.write(ts.formatDiagnostics(errors, host));
process.exitCode = errors.length === 0 ? 0 : 1;
