// Reads and changes the code of WebAssembly functions.
import { Reader, number, signed } from "./wasm.mjs";

/** The instructions that have a name here. */
export const CODE = {
  unreachable: 0x00, block: 0x02, loop: 0x03, if: 0x04, else: 0x05, end: 0x0b, branch: 0x0c, branchIf: 0x0d, branchTable: 0x0e, return: 0x0f,
  call: 0x10, callIndirect: 0x11, get: 0x20, storeByte: 0x3a, constant: 0x41, more: 0xfc,
};
/** After these, the code may go on elsewhere. */
const FORKS = [CODE.loop, CODE.if, CODE.else, CODE.end, CODE.branchIf];

/** An instruction. */
export const write = (code, ...operands) => Buffer.concat([Buffer.from([code]), ...operands.map(code === CODE.constant ? signed : number)]);

/**
 * The instructions of a function: their `code`, their last `operand`, and their bytes `from` and `to`. Those with the same
 * `piece` run together or not at all.
 */
export function* instructions(body) {
  const reader = new Reader(body);
  // The local variables: how many, and their type.
  reader.list(() => [reader.number(), reader.number()]);
  for (let piece = 0; !reader.isDone; ) {
    const from = reader.at;
    const code = body[reader.at++];
    let operand;
    for (let left = operands(code, reader); left > 0; left -= 1) operand = reader.number();
    yield { code, operand, from, to: reader.at, piece };
    if (FORKS.includes(code)) piece += 1;
  }
}

/** The same function, in which each change puts its `bytes` in the place of those between `from` and `to`. */
export function changed(body, changes) {
  const kept = changes.flatMap(({ from, bytes }, nth) => [body.subarray(changes[nth - 1]?.to, from), bytes]);
  return Buffer.concat([...kept, body.subarray(changes.at(-1)?.to)]);
}

/** The calls in a function. Their operand is the function that is called. */
export const calls = (body) => [...instructions(body)].filter(({ code }) => code === CODE.call);

/** The numbers in a function that may be an address. */
export const addresses = (body) =>
  [...instructions(body)].filter(({ code }) => code === CODE.constant || isAccess(code)).map(({ operand }) => operand);

/** Whether an instruction reads or writes memory. */
const isAccess = (code) => 0x28 <= code && code <= 0x3e;

/** How many numbers are left to read of an instruction. */
function operands(code, reader) {
  const between = (from, to) => from <= code && code <= to;
  if (between(0x45, 0xc4) || [0x00, 0x01, CODE.else, CODE.end, CODE.return, 0x1a, 0x1b, 0xd1].includes(code)) return 0;
  if (between(0x20, 0x26) || between(0x3f, 0x42) || between(CODE.block, CODE.if)) return 1;
  if ([CODE.branch, CODE.branchIf, CODE.call, 0xd0].includes(code)) return 1;
  if (isAccess(code) || code === CODE.callIndirect) return 2;
  if (code === CODE.branchTable) return reader.number() + 1;
  if (code === 0x1c) return reader.number();
  if (between(0x43, 0x44)) {
    reader.take(code === 0x43 ? 4 : 8);
    return 0;
  }
  if (code === CODE.more) {
    const more = reader.number();
    return more <= 7 ? 0 : [8, 10, 12, 14].includes(more) ? 2 : 1;
  }
  throw new Error(`unknown instruction 0x${code.toString(16)}; add it to xtask/instructions.mjs.`);
}
