// Reads and writes WebAssembly files.

const HEADER = Buffer.from([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]);

/** The sections, by their number in the file format. */
export const SECTION = {
  custom: 0, type: 1, import: 2, function: 3, table: 4, memory: 5, global: 6, export: 7, start: 8, element: 9, code: 10, data: 11, dataCount: 12,
};

/** Reads numbers, names and pieces, one after the other. */
export class Reader {
  constructor(bytes) {
    this.bytes = bytes;
    this.at = 0;
  }
  get isDone() {
    return this.at >= this.bytes.length;
  }
  number() {
    let value = 0;
    for (let factor = 1; ; factor *= 128) {
      const byte = this.bytes[this.at++];
      value += (byte & 127) * factor;
      if (byte < 128) return value;
    }
  }
  take(length) {
    return this.bytes.subarray(this.at, (this.at += length));
  }
  piece() {
    return this.take(this.number());
  }
  name() {
    return this.piece().toString();
  }
  /** As many things as the number that comes next says. */
  list(read) {
    return Array.from({ length: this.number() }, (_, place) => read(place));
  }
}

/** The sections of a file, as [number, bytes]. */
export function sections(bytes) {
  const reader = new Reader(bytes.subarray(HEADER.length));
  const found = [];
  while (!reader.isDone) found.push([reader.number(), reader.piece()]);
  return found;
}

/** The names of functions, by number; none if the file has no names. */
export function functionNames(found) {
  const FUNCTIONS = 1;
  const names = new Map();
  for (const reader of found.filter(([id]) => id === SECTION.custom).map(([, section]) => new Reader(section))) {
    if (reader.name() !== "name") continue;
    while (!reader.isDone) {
      const kind = reader.number();
      const part = new Reader(reader.piece());
      if (kind === FUNCTIONS) part.list(() => names.set(part.number(), part.name()));
    }
  }
  return names;
}

/** The same sections without names and other notes, which a browser does not need. */
export const bare = (found) => found.filter(([id]) => id !== SECTION.custom);

/** A file with these sections. */
export const file = (found) => Buffer.concat([HEADER, ...found.flatMap(([id, bytes]) => [Buffer.from([id]), sized(bytes)])]);

/** An unsigned number. */
export function number(value) {
  const bytes = [];
  do {
    bytes.push((value % 128) + (value < 128 ? 0 : 128));
    value = Math.floor(value / 128);
  } while (value > 0);
  return Buffer.from(bytes);
}

/** A signed number, as constants in code are. */
export function signed(value) {
  const bytes = [];
  for (; value < -64 || 63 < value; value >>= 7) bytes.push((value & 127) | 128);
  return Buffer.from([...bytes, value & 127]);
}

/** Bytes after their length. */
export const sized = (bytes) => Buffer.concat([number(bytes.length), bytes]);

/** Things after their count. */
export const list = (items) => Buffer.concat([number(items.length), ...items]);
