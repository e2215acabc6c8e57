// The first part of the program has functions without the code that did not run (xtask/parts.mjs).
import assert from "node:assert/strict";
import { test } from "node:test";
import { CODE, write } from "../../xtask/instructions.mjs";
import { shortened } from "../../xtask/parts.mjs";
import { SECTION, file, list, number, sized } from "../../xtask/wasm.mjs";

const [NUMBER, NOTHING] = [0x7f, 0x40];
const { block, branchIf, constant, end, get, unreachable } = CODE;

/** `(a, b) => a ? 3 : b ? 1 : 2`, with a row for each piece. */
const CHOICE = Buffer.from([
  ...[0, block, NOTHING, get, 0, branchIf, 0],
  ...[get, 1, CODE.if, NUMBER],
  ...[constant, 1, CODE.else],
  ...[constant, 2, end],
  ...[CODE.return, end],
  ...[constant, 3, end],
]);

/** What the function returns in each of its three cases if only these pieces ran. */
function results(pieces, least = 1) {
  const program = file([
    [SECTION.type, list([Buffer.from([0x60, 2, NUMBER, NUMBER, 1, NUMBER])])],
    [SECTION.function, list([number(0)])],
    [SECTION.export, list([Buffer.from("\x01f\0\0")])],
    [SECTION.code, list([sized(shortened(CHOICE, new Set(pieces), write(unreachable), least))])],
  ]);
  const { f } = new WebAssembly.Instance(new WebAssembly.Module(program)).exports;
  return [[0, 1], [0, 0], [1, 0]].map((inputs) => {
    try {
      return f(...inputs);
    } catch {
      return "stops";
    }
  });
}

test("a shortened function does what it did in the trial, and stops where code is left out", () => {
  assert.deepEqual(results([0, 1, 2, 4]), [1, "stops", "stops"]);
  assert.deepEqual(results([0, 1, 3, 4]), ["stops", 2, "stops"]);
  assert.deepEqual(results([0, 5]), ["stops", "stops", 3]);
  assert.deepEqual(results([0, 1, 2, 3, 4, 5]), [1, 2, 3]);
});

test("short code stays although it did not run", () => {
  assert.deepEqual(results([0, 1, 2, 4], 3), [1, 2, 3]);
});
