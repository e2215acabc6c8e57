// The oldest browsers that we name have what the page uses, according to MDN's data.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { extname } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { PROMISED, RUNS_IN } from "../../xtask/browsers.mjs";
import { inMarkup, inScript, inStyle, tooNew } from "./features.mjs";
import { DIST, PROGRAM } from "./serve.mjs";

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const read = (file) => readFileSync(ROOT + file, "utf8");

/** What the page uses although a promised browser lacks it, by the reason. A name also stands for its values. */
const OPTIONAL = {
  "the code asks first": "ancestorOrigins requestIdleCallback saveData Symbol.dispose",
  "esbuild adds a prefix": "user-select print-color-adjust",
  "each browser has one of them": "-webkit-progress-bar -webkit-progress-value -moz-progress-bar",
  "a fallback comes before it": "content.alt_text ui-monospace",
  "Safari has no forced colors, and an iPhone has no mouse":
    "forced-color-adjust cursor resize auxclick_event selectstart_event wheel_event",
  "it only refines the layout, print, speed or typing": `autocapitalize break-after break-before content-visibility field-sizing justify-content.safe
    overflow-anchor overflow-clip-margin at-rules.page at-rules.property at-rules.starting-style reading-flow scrollbar-gutter
    scrollbar-width text-wrap.pretty types.round zoom`,
  "it is a name of our own": "Error.isError Iterator.take MediaSource.handle Navigator.share Notification.actions global_attributes.is",
};
/** What the older browsers lack besides: dark mode and pausing, as the manual says, and refinements. */
const LATER = "light-dark checkVisibility properties.rx text-wrap shadowrootmode";

const without = (names, features) => features.filter((path) => !names.split(/\s+/).some((name) => `${path}.`.includes(`.${name}.`)));

test("the oldest browsers have the styles, markup and APIs that the page uses", () => {
  const finders = { ".css": inStyle, ".js": inScript, ".html": inMarkup, ".rs": inMarkup };
  const files = ["www/", "src/"].flatMap((folder) => readdirSync(ROOT + folder, { recursive: true }).map((file) => folder + file));
  const uses = [...files, "index.html"].flatMap((file) => finders[extname(file)]?.(read(file)) ?? []);
  // The Rust code reaches the browser only through this script.
  const all = uses.concat(inScript(readFileSync(DIST + PROGRAM, "utf8")));
  const optional = Object.values(OPTIONAL).join(" ");
  assert.deepEqual(without(optional, tooNew(all, PROMISED)), []);
  assert.deepEqual(without(`${optional} ${LATER}`, tooNew(all, RUNS_IN)), []);
});

test("the oldest browsers have the WebAssembly features that the compiler may use", () => {
  // Not `simd128`, which WebKit can miscompile (docs/write-internals.md).
  const names = {
    "bulk-memory": "bulk-memory-operations",
    multivalue: "multi-value",
    "mutable-globals": "api.Global",
    "nontrapping-fptoint": "non-trapping-float-to-int-conversions",
    "reference-types": "reference-types",
    "sign-ext": "sign-extension-operations",
  };
  const flags = JSON.parse(read(".cargo/config.toml").match(/^rustflags = (.*)/m)?.[1] ?? "[]");
  const config = execFileSync("rustc", ["--print=cfg", "--target=wasm32-unknown-unknown", ...flags], { cwd: ROOT, encoding: "utf8" });
  assert.deepEqual(config.match(/(?<=target_feature=")[^"]+/g), Object.keys(names));
  const uses = Object.values(names).map((name) => [`webassembly.${name}`]);
  assert.deepEqual(tooNew(uses, RUNS_IN), []);
});

test("a planted feature that is too new is found", () => {
  const check = (uses, feature, oldest = PROMISED) => assert.deepEqual(tooNew(uses, oldest), [feature]);
  check(inMarkup("<nav id=menu popover>"), "html.global_attributes.popover", { firefox: 121 });
  check(inStyle("a { color: red; anchor-name: --a }"), "css.properties.anchor-name");
  check(inStyle("a { & b { color: contrast-color(red); } }"), "css.types.color.contrast-color");
  check(inStyle("details:open { color: red }"), "css.selectors.open");
  check(inStyle("@scope (a) { b { color: red } }"), "css.at-rules.scope");
  check(inScript("Promise.try(work)"), "javascript.builtins.Promise.try");
  check(inScript("mine.isSubsetOf(yours)"), "javascript.builtins.Set.isSubsetOf");
  check(inScript("new CloseWatcher()"), "api.CloseWatcher");
});

test("every text names the same oldest browsers", () => {
  const { chrome, firefox, safari } = PROMISED;
  // The npm package has no manual, and a browser that is too old needs the answer on the spot.
  for (const file of ["docs/embedding.md", "xtask/npm.md", "index.html"]) {
    const named = read(file).match(/(\d+), Firefox (\d+), Safari ([\d.]+),/);
    assert.deepEqual(named?.slice(1).map(Number), [chrome, firefox, safari], file);
  }
  assert.ok(read("docs/embedding.md").includes(`Chrome ${RUNS_IN.chrome} to ${chrome - 1} and Safari ${RUNS_IN.safari} to `));
});
