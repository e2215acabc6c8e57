// Finds the constants, such as texts and tables, that the first part of the program needs. Nothing is guessed: the linker has
// noted which numbers in the code and in the constants are the address of which constant (build.rs). docs/size.md says what
// this saves.
import { CODE, addresses, write } from "./instructions.mjs";
import { Reader, SECTION, list, number, sections, sized } from "./wasm.mjs";

/** The linker's notes: the table of symbols, what a symbol can be, and its flags. */
const [SYMBOLS, DATA, CUSTOM, UNDEFINED, NAMED] = [8, 1, 3, 0x10, 0x40];
/** The kinds of notes about an address of data. Only these are followed by an offset. */
const ADDRESSES = [3, 4, 5];
/** Bytes that the first part lacks (1). A few others between them (0) take less space than another segment. */
const GAP = /1(0{0,8}1)*/g;

/**
 * Splits the program's data section into that of the first part, which has these functions, and that of the rest. `linked`
 * is the program as the linker wrote it.
 */
export function splitData(section, linked, bodies) {
  const found = sections(linked);
  const all = new Map(found);
  const custom = found.filter(([id]) => id === SECTION.custom).map(([, bytes]) => new Reader(bytes));
  const notes = new Map(custom.map((reader) => [reader.name(), reader]));
  if (!notes.has("linking")) throw new Error("the linker has left no notes: see build.rs.");
  if (!section.equals(all.get(SECTION.data))) throw new Error("the linked program has other data.");

  // The constants are the first segment. Its address follows the number of segments, its kind and an instruction.
  const reader = new Reader(section);
  const [, , , base] = Array.from({ length: 5 }, () => reader.number());
  const bytes = reader.piece();
  const from = reader.at - bytes.length;
  const constants = symbols(notes.get("linking"));
  const inData = references(notes.get("reloc.DATA"));
  const used = new Set(bodies.flatMap(addresses));
  const isUsed = ({ at }) => used.has(new Reader(all.get(SECTION.code).subarray(at)).number());
  const needed = new Set(references(notes.get("reloc.CODE")).filter(isUsed).map(({ symbol }) => symbol));

  const first = Buffer.from(section).fill(0, from, reader.at);
  // A set also goes through what is added on the way.
  for (const symbol of needed) {
    if (!constants[symbol]) continue;
    const [start, end] = constants[symbol].map((at) => from + at);
    section.copy(first, start, start, end);
    for (const { at, symbol } of inData) if (start <= at && at < end) needed.add(symbol);
  }
  const lacks = bytes.map((byte, at) => Number(byte !== first[from + at]));
  const segments = [...lacks.join("").matchAll(GAP)].map(({ index, 0: gap }) =>
    Buffer.concat([number(0), write(CODE.constant, base + index), write(CODE.end), sized(bytes.subarray(index, index + gap.length))]),
  );
  return [first, list(segments)];
}

/** For each symbol that is a constant, where it starts and ends in the first segment. */
function symbols(linking) {
  linking.number();
  while (linking.number() !== SYMBOLS) linking.piece();
  const table = new Reader(linking.piece());
  return table.list(() => {
    const [kind, flags] = [table.number(), table.number()];
    if (kind !== DATA) table.number();
    if (kind === DATA || (kind !== CUSTOM && (!(flags & UNDEFINED) || flags & NAMED))) table.name();
    if (kind !== DATA || flags & UNDEFINED) return null;
    const [segment, start, size] = [table.number(), table.number(), table.number()];
    return segment === 0 ? [start, start + size] : null;
  });
}

/** The addresses of data in a section: where they are, and of which symbol. */
function references(notes) {
  notes.number();
  const all = notes.list(() => {
    const [kind, at, symbol] = [notes.number(), notes.number(), notes.number()];
    return ADDRESSES.includes(kind) && { at, symbol, offset: notes.number() };
  });
  return all.filter(Boolean);
}
