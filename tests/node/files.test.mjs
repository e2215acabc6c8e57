// How the files of www/ are named.
import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { test } from "node:test";

/** These mean the same in every folder. The Finder of macOS writes the first. */
const IN_ANY_FOLDER = [".DS_Store", "tsconfig.json", "types.ts"];

test("no two files of www have the same name", () => {
  const files = readdirSync("www", { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const names = files.map(({ name }) => name).filter((name) => !IN_ANY_FOLDER.includes(name));
  assert.ok(100 < names.length);
  assert.deepEqual(
    names.filter((name, index) => names.indexOf(name) !== index),
    [],
  );
});
