// What each crate weighs in the page's wasm, as the tables of docs/size.md.
//
//     node xtask/weigh.mjs FILE_WITH_NAMES.wasm
//
// The names must be Rust's newer ones (`symbol-mangling-version=v0`), which say for which types a
// generic function was made.
import { readFileSync } from "node:fs";
import { brotliCompressSync, constants } from "node:zlib";
import { Reader, SECTION, functionNames, sections } from "./wasm.mjs";

/// Who is asked first: a function counts for the first group with a crate in its name.
const GROUPS = [
  ["page components, compiled into Yew's functions", (crates) => isPage(crates) && crates[0] === "yew"],
  ["the page", isPage],
  ["player", has("player")],
  ["homework", has("homework")],
  ["catch", has("catch")],
  ["trials", has("trials")],
  ["explore", has("explore")],
  ["swarm", has("swarm")],
  ["trace", has("trace")],
  ["incident", has("incident")],
  ["planner", has("planner")],
  ["lessons", has("lessons")],
  ["experiment", has("experiment")],
  ["scenario", has("scenario")],
  ["check", has("check")],
  ["sim", has("sim")],
  ["raft", has("raft")],
  ["serde, serde_json", has("serde_json", "serde_core", "itoa", "memchr")],
  ["Yew", has("yew", "implicit_clone", "indexmap", "slab")],
  ["wasm-bindgen, js-sys, web-sys, gloo", has("wasm_bindgen", "js_sys", "web_sys", "gloo_utils", "console_error_panic_hook")],
  ["the allocator (dlmalloc)", has("dlmalloc", "__rustc")],
  ["Rust's library (std, alloc, core)", () => true],
];

/// What functions do, whosever they are.
const KINDS = [
  ["formatting (`core::fmt`)", /\bfmt::|::fmt$|Formatter/],
  ["of which `Debug`", /fmt::Debug/],
  ["sorting", /slice::sort|merge_sort/],
  ["cloning", /clone::Clone/],
  ["dropping", /drop_in_place|drop::Drop/],
  ["comparison and hashing", /cmp::Partial|cmp::Ord|cmp::Eq|hash::Hash/],
  ["hash maps", /hashbrown|indexmap|hash::map/],
  ["B-trees", /btree/],
];

function isPage(crates) {
  return crates.includes("raft_playground") || crates.includes("playground");
}

function has(...names) {
  return (crates) => crates.some((crate) => names.includes(crate));
}

/// How many functions come from outside; they are counted before our own.
function importedFunctions(section) {
  const reader = new Reader(section);
  const limits = () => (reader.number() & 1 ? [reader.number(), reader.number()] : [reader.number()]);
  const skip = [() => reader.number(), () => (reader.number(), limits()), limits, () => reader.take(2)];
  const kinds = reader.list(() => {
    reader.name();
    reader.name();
    const kind = reader.number();
    skip[kind]();
    return kind;
  });
  return kinds.filter((kind) => kind === 0).length;
}

function compressed(pieces) {
  const bytes = Buffer.concat(pieces);
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY,
    [constants.BROTLI_PARAM_SIZE_HINT]: bytes.length,
  };
  return brotliCompressSync(bytes, { params }).length;
}

/// A function's crates in the order of its name, and the name without what tells versions apart.
function read(name) {
  const crates = [...name.matchAll(/(\w+)\[[0-9a-f]+\]::/g)].map(([, crate]) => crate);
  // What has no crate is exported by the page, or it is a method of a primitive type.
  const isMethod = name.startsWith("<");
  return [crates.length > 0 || isMethod ? crates : ["playground"], name.replaceAll(/\[[0-9a-f]+\]/g, "")];
}

const [program] = process.argv.slice(2);
const file = readFileSync(program);
const all = sections(file);
const only = (id) => all.filter(([section]) => section === id).map(([, bytes]) => bytes);
const names = functionNames(all);
const first = importedFunctions(only(SECTION.import)[0]);
const code = new Reader(only(SECTION.code)[0]);
const functions = code.list((place) => {
  const [crates, name] = read(names.get(first + place) ?? "");
  return { name, bytes: code.piece(), group: GROUPS.findIndex(([, isOurs]) => isOurs(crates)) };
});
if (names.size < functions.length) {
  console.error(`${program} does not name its functions: see [profile.page] in Cargo.toml.`);
  process.exit(1);
}

const rest = all.filter(([id]) => ![SECTION.custom, SECTION.code, SECTION.data].includes(id)).map(([, bytes]) => bytes);
const data = only(SECTION.data);
const length = (pieces) => pieces.reduce((sum, piece) => sum + piece.length, 0);
const bodies = (found) => found.map((one) => one.bytes);
const whole = [...rest, ...bodies(functions), ...data];
const wholeCompressed = compressed(whole);
const saved = (without) => wholeCompressed - compressed(without);

const thousands = (number) => number.toLocaleString("en");
function row(name, isIt, without) {
  const raw = length(whole) - length(without);
  const share = `${((100 * raw) / length(whole)).toFixed(1)} %`;
  return `| ${name} | ${isIt} | ${thousands(raw)} | ${share} | ${thousands(saved(without))} |`;
}
function functionsRow(name, isIt) {
  const others = functions.filter((one) => !isIt(one));
  return row(name, thousands(functions.length - others.length), [...rest, ...bodies(others), ...data]);
}

const byLength = [...functions].sort((a, b) => b.bytes.length - a.bytes.length);
const head = (what) => [`| ${what} | functions | bytes | share | brotli |`, "| --- | ---: | ---: | ---: | ---: |"];
const lines = [
  "## Crates",
  "",
  "What each crate contributes to the WebAssembly file. `cargo xtask weigh` generates the rest of this page",
  "from a build with function names, so don't edit it by hand.",
  "",
  "Each function counts toward the first crate in this table that its name mentions: `Vec<raft::Entry>::push`",
  "counts toward raft. Inlined code counts toward its caller. The last column shows how much smaller the",
  "compressed file would be without this part, within about 2,000 bytes. The parts don't add up to the total,",
  "because they help to compress each other.",
  "",
  ...head("by crate"),
  ...GROUPS.map(([name], group) => functionsRow(name, (one) => one.group === group)),
  row("data: text, tables, vtables", "", [...rest, ...bodies(functions)]),
  row("types, imports, exports, function table", "", [...bodies(functions), ...data]),
  `| **total** | ${thousands(functions.length)} | ${thousands(length(whole))} | 100 % | ${thousands(wholeCompressed)} |`,
  "",
  "The same functions, by purpose. Inlined code is not included.",
  "",
  ...head("by kind"),
  ...KINDS.map(([name, pattern]) => functionsRow(name, (one) => pattern.test(one.name))),
  "",
  "## Largest functions",
  "",
  "| bytes | function |",
  "| ---: | --- |",
  ...byLength.slice(0, 40).map(({ name, bytes }) => `| ${thousands(bytes.length)} | \`${shortened(name)}\` |`),
];
console.log(lines.join("\n"));

/// Without the paths of the libraries' modules, and not endless.
function shortened(name) {
  const short = name.replaceAll(/\b(core|alloc|std|yew)::(\w+::)+(?=\w)/g, "$1::");
  return short.length > 110 ? `${short.slice(0, 109)}…` : short;
}
