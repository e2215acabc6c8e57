// Decides which code is in the first part of the program: what runs on the first visit (startup.mjs).
import { CODE, calls, changed, instructions, write } from "./instructions.mjs";

/** Hash tables compare keys only when their hashes happen to be alike. */
const HASHING = ["hashbrown", "indexmap"];
/** In these crates, chance decides which code runs: addresses and hash values, for example. */
const LIBRARIES = ["core", "alloc", "std", "dlmalloc", "__rustc", ...HASHING];
/** Shorter code stays although it did not run, because it may depend on the time or on the size of the window. */
const LEAST_BYTES = 100;
/** The rest has a shortened function once more, so it only pays if at most this share of it is left. */
const MOST_LEFT = 0.4;

/**
 * The code of the first part, by the number of its function. `ran` comes from startup.mjs, and `missing` is the function to
 * call instead of code that was left out.
 */
export function firstPart({ bodies, names, table }, ran, missing) {
  if (names.size === 0) throw new Error("the program has no names: see [profile.page] in Cargo.toml.");
  // Methods of primitive types and the compiler's own functions name no crate.
  const crateOf = (f) => names.get(f)?.match(/^<?(\w+)(\[\w+\])?::/)?.[1] ?? "core";
  const isLibrary = (f) => bodies[f] && LIBRARIES.includes(crateOf(f));
  const first = new Map(table.filter((f) => HASHING.includes(crateOf(f))).map((f) => [f, bodies[f]]));
  const stop = Buffer.concat([write(CODE.call, missing), write(CODE.unreachable)]);
  for (const [f, pieces] of ran) {
    const short = isLibrary(f) ? bodies[f] : shortened(bodies[f], pieces, stop, LEAST_BYTES);
    first.set(f, short.length <= MOST_LEFT * bodies[f].length ? short : bodies[f]);
  }
  // A map also goes through what is added on the way.
  for (const body of first.values()) for (const { operand: f } of calls(body)) if (isLibrary(f)) first.set(f, bodies[f]);
  return first;
}

/**
 * A function with `stop` instead of the code that did not run, where that has at least this many bytes. No jump leads into
 * the middle of a block, so if a piece did not run, neither did the rest of its block.
 */
export function shortened(body, ran, stop, least) {
  const gaps = [];
  let [depth, gap] = [0, null];
  for (const { code, from, piece } of instructions(body)) {
    if (!ran.has(piece)) gap ??= { from, depth };
    if (gap?.depth === depth && [CODE.end, CODE.else].includes(code)) {
      if (least <= from - gap.from) gaps.push({ from: gap.from, to: from, bytes: stop });
      gap = null;
    }
    if ([CODE.block, CODE.loop, CODE.if].includes(code)) depth += 1;
    if (code === CODE.end) depth -= 1;
  }
  return changed(body, gaps);
}
