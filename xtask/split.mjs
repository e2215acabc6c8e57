// Splits the built program, so that the first visit begins before everything has been downloaded.
//
//     node xtask/split.mjs DIRECTORY LINKED
//
// LINKED is the same program as the linker wrote it: data.mjs reads there who needs which data.
// parts.mjs decides what is in the first part, and www/parts.js loads both. The rest has every function that the first part
// lacks or has only in a shortened form. The first part calls these through the program's table, which the rest fills anew.
// So nothing in the program itself depends on where it is split.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { splitData } from "./data.mjs";
import { CODE, calls, changed, write } from "./instructions.mjs";
import { firstPart } from "./parts.mjs";
import { firstRuns } from "./startup.mjs";
import { Reader, SECTION, bare, file, functionNames, list, number, sections, sized } from "./wasm.mjs";

/** What can be imported and exported. */
const [FUNCTION, TABLE, MEMORY, GLOBAL] = [0, 1, 2, 3];
/** The type of a table of functions. */
const FUNCTIONS = 0x70;
/** How the table is filled: with one list, from place 1 on. */
const FILL = Buffer.from([1, 0, CODE.constant, 1, CODE.end]);
/** The number that no function of the program has. It stands for `load` in www/parts.js. */
const LOAD = 2 ** 31;

/** The files of both parts; www/files.js has their addresses. */
const [FIRST, REST] = ["playground_bg.wasm", "playground_rest.wasm"];
/** What the program imports from its script. */
const GLUE = "./playground_bg.js";

const [folder, linked] = process.argv.slice(2);
const path = (name) => join(folder, name);

try {
  const whole = readFileSync(path(FIRST));
  const glue = readFileSync(path("playground.js"), "utf8");
  const program = read(whole);
  const first = firstPart(program, await firstRuns(whole, glue), LOAD);
  const data = splitData(program.all.get(SECTION.data), readFileSync(linked), [...first.values()]);
  const [firstFile, restFile] = split(program, first, data);
  writeFileSync(path(FIRST), firstFile);
  writeFileSync(path(REST), restFile);
  writeFileSync(path("playground.js"), connected(glue, program.imported));
  // The program that was tried may still wait for something.
  process.exit();
} catch (error) {
  console.error(`Can't split the program in ${folder}/: ${error.stack}`);
  process.exit(1);
}

/** The program's script. It lets parts.js provide what happens if a function is missing, and has shorter names. */
function connected(glue, imported) {
  const put = (text, what, by) => {
    if (!text.includes(what)) throw new Error(`playground.js has no ${what}`);
    return text.replace(what, by);
  };
  const named = imported.reduce((text, { name }, at) => put(text, `\n        ${name}: function`, `\n        "${short(at)}": function`), glue);
  return `${put(named, `"${GLUE}": import0,`, `"${GLUE}": import0, parts,`)}\n/** For parts.js. */\nexport const parts = {};\n`;
}

/** The name of the nth thing that the parts share. */
function short(place) {
  return place.toString(36);
}

/** What a split needs to know of the program. Functions have one series of numbers: first the imported ones. */
function read(whole) {
  const found = sections(whole);
  const all = new Map(bare(found));
  const reader = (id) => new Reader(all.get(id) ?? Buffer.from([0]));
  const numbers = (from) => from.list(() => from.number());
  const imports = reader(SECTION.import);
  const imported = imports.list(() => {
    const [from, name] = [imports.name(), imports.name()];
    if (from !== GLUE || imports.number() !== FUNCTION) throw new Error("the program imports more than functions of its script.");
    return { name, type: imports.number() };
  });
  const types = reader(SECTION.type);
  const signatures = types.list(() => ({ form: types.number(), takes: numbers(types), gives: numbers(types) }));
  const code = reader(SECTION.code);
  const exports = reader(SECTION.export);
  const elements = reader(SECTION.element);
  if (!elements.take(FILL.length).equals(FILL)) throw new Error("the program fills its table in another way.");
  const globals = reader(SECTION.global);
  const tables = reader(SECTION.table);
  return {
    all,
    names: functionNames(found),
    imported,
    signatures,
    typeOf: [...imported.map(({ type }) => type), ...numbers(reader(SECTION.function))],
    bodies: [...imported.map(() => undefined), ...code.list(() => code.piece())],
    exports: exports.list(() => ({ name: exports.name(), kind: exports.number(), at: exports.number() })),
    table: numbers(elements),
    tables: tables.list(() => {
      const from = tables.at;
      tables.take(1);
      if (tables.number() === 1) tables.number();
      tables.number();
      return tables.bytes.subarray(from, tables.at);
    }),
    globals: globals.list(() => {
      const type = globals.take(2);
      while (globals.number() !== CODE.end);
      return type;
    }),
  };
}

/** The content of both files. `first` has the code of the first part, and `data` both data sections. */
function split({ all, imported, signatures, typeOf, bodies, exports, table, tables, globals }, first, data) {
  if (all.has(SECTION.start)) throw new Error("the program has a start function.");
  const isInRest = (f) => bodies[f] && !first.get(f)?.equals(bodies[f]);
  const ofFirst = unique(first.keys());
  const ofRest = [...bodies.keys()].filter(isInRest);
  const calledBy = (bodies) => bodies.flatMap(calls).map(({ operand }) => operand);
  const withCalls = (body, call) => sized(changed(body, calls(body).map((old) => ({ ...old, bytes: call(old.operand) }))));
  const typeNumber = (f) => number(typeOf[f]);

  // JavaScript keeps the functions that it gets from the first part, so these only pass the call on.
  const passed = unique(exports.filter(({ kind, at }) => kind === FUNCTION && isInRest(at)).map(({ at }) => at));
  const inTable = [...table, ...unique([...passed, ...calledBy([...first.values()])].filter(isInRest))];
  const allTables = [Buffer.concat([Buffer.from([FUNCTIONS, 0]), number(1 + inTable.length)]), ...tables.slice(1)];
  const filled = (numberOf) => Buffer.concat([FILL, list(inTable.map((f) => number(numberOf(f))))]);
  /** Until the rest is there, one function for each type stands in for the missing ones. */
  const isMissing = (f) => bodies[f] && !first.has(f);
  const missingTypes = unique(inTable.filter(isMissing).map((f) => typeOf[f]));

  /** What the rest uses of the first part. */
  const borrowed = unique([...inTable, ...calledBy(ofRest.map((f) => bodies[f]))].filter((f) => !isInRest(f)));
  const shared = [
    ...borrowed.map((at) => ({ kind: FUNCTION, at, type: typeNumber(at) })),
    ...allTables.map((type, at) => ({ kind: TABLE, at, type })),
    { kind: MEMORY, at: 0, type: all.get(SECTION.memory).subarray(1) },
    ...globals.map((type, at) => ({ kind: GLOBAL, at, type })),
  ].map((one, place) => ({ ...one, name: short(place) }));

  const inFirst = numbered([...imported.keys(), LOAD, ...ofFirst, ...passed.map((f) => `pass ${f}`), ...missingTypes.map((type) => `type ${type}`)]);
  const throughTable = (f) => Buffer.concat([write(CODE.constant, 1 + inTable.lastIndexOf(f)), write(CODE.callIndirect, typeOf[f], 0)]);
  const call = (f) => (isInRest(f) ? throughTable(f) : write(CODE.call, inFirst(f)));
  const exporting = ({ name, kind, at }) => entry(name, kind, number(kind === FUNCTION ? inFirst(isInRest(at) ? `pass ${at}` : at) : at));
  const glue = imported.map(({ type }, at) => entry(GLUE, short(at), FUNCTION, number(type)));
  const plain = signatures.findIndex(({ takes, gives }) => takes.length + gives.length === 0);
  const own = {
    [SECTION.import]: list([...glue, entry("parts", "load", FUNCTION, number(plain))]),
    [SECTION.function]: list([...[...ofFirst, ...passed].map(typeNumber), ...missingTypes.map(number)]),
    [SECTION.table]: list(allTables),
    [SECTION.export]: list([...exports, ...shared].map(exporting)),
    [SECTION.element]: filled((f) => inFirst(isMissing(f) ? `type ${typeOf[f]}` : f)),
    [SECTION.code]: list([
      ...ofFirst.map((f) => withCalls(first.get(f), call)),
      ...passed.map((f) => code(...signatures[typeOf[f]].takes.map((_, local) => write(CODE.get, local)), call(f))),
      ...missingTypes.map(() => code(call(LOAD), write(CODE.unreachable))),
    ]),
    [SECTION.data]: data[0],
  };

  const inRest = numbered([...borrowed, ...ofRest]);
  const rest = [
    [SECTION.type, all.get(SECTION.type)],
    [SECTION.import, list(shared.map(({ name, kind, type }) => entry("shared", name, kind, type)))],
    [SECTION.function, list(ofRest.map(typeNumber))],
    [SECTION.element, filled(inRest)],
    [SECTION.code, list(ofRest.map((f) => withCalls(bodies[f], (other) => write(CODE.call, inRest(other)))))],
    [SECTION.data, data[1]],
  ];
  return [file([...all].map(([id, bytes]) => [id, own[id] ?? bytes])), file(rest)];
}

/** A function without local variables. */
function code(...instructions) {
  return sized(Buffer.concat([list([]), ...instructions, write(CODE.end)]));
}

/** Each function once. Sorted numbers compress better. */
function unique(functions) {
  return [...new Set(functions)].sort((one, other) => one - other);
}

/** Gives things new numbers. */
function numbered(things) {
  const places = new Map(things.map((thing, place) => [thing, place]));
  return (thing) => places.get(thing);
}

/** An import or an export: its names, its kind, and more. */
function entry(...parts) {
  return Buffer.concat(parts.map((part) => (typeof part === "string" ? sized(Buffer.from(part)) : typeof part === "number" ? Buffer.from([part]) : part)));
}
