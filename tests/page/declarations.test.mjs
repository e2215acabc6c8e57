// The TypeScript declarations match the element.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after } from "node:test";
import ts from "typescript";
import { test } from "./test.mjs";
import { aLeader, holds, start } from "./visit.mjs";

const { open, stop } = await start();
after(stop);

const source = ts.createSourceFile(
  "raft-playground.d.ts",
  await readFile("www/element/raft-playground.d.ts", "utf8"),
  ts.ScriptTarget.ES2022,
);
const interfaces = Object.fromEntries(source.statements.filter(ts.isInterfaceDeclaration).map((one) => [one.name.text, one]));
const names = (name) => [...new Set(interfaces[name].members.map((member) => member.name.text))];

test("the element has exactly the declared methods, properties and settings", async () => {
  const { page } = await open("?seed=1");
  const there = await page.evaluate(() => {
    const own = Object.getOwnPropertyNames(customElements.get("raft-playground").prototype);
    return own.filter((name) => !/^constructor$|Callback$/.test(name));
  });
  const declared = [...names("RaftPlaygroundElement"), ...names("RaftPlaygroundSettings")];
  const inherited = ["addEventListener", "removeEventListener"];
  assert.deepEqual(there.sort(), declared.filter((name) => !inherited.includes(name)).sort());
});

test("the state matches its type, at the beginning and later", async () => {
  const { page } = await open("?seed=1&speed=1&load=250");
  await aLeader(page);
  await holds(page, (state) => state.servers.every(({ log }) => log.length));
  for (const key of ["1", "c"]) await page.keyboard.press(key);
  await holds(page, (state) => state.messages.length > 0);
  const state = await page.evaluate(() => document.querySelector("raft-playground").state);
  assert.deepEqual(differences(state, ts.factory.createTypeReferenceNode("RaftPlaygroundState"), "state"), []);
  assert.ok(state.servers[0].log.length && state.branches.length, "there is something to compare");
});

/** The differences between a value and its declared type. */
function differences(value, type, where) {
  const wrong = [`${where} is ${JSON.stringify(value)?.slice(0, 60)}`];
  const check = (isRight) => (isRight ? [] : wrong);
  if (ts.isUnionTypeNode(type)) {
    const all = type.types.map((one) => differences(value, one, where));
    return all.find((found) => found.length === 0) ?? all.sort((a, b) => a.length - b.length)[0];
  }
  if (ts.isLiteralTypeNode(type)) return check(type.literal.kind === ts.SyntaxKind.NullKeyword && value === null);
  if (ts.isArrayTypeNode(type)) {
    if (!Array.isArray(value)) return wrong;
    return value.flatMap((one, i) => differences(one, type.elementType, `${where}[${i}]`));
  }
  if (ts.isTupleTypeNode(type)) {
    if (!Array.isArray(value) || value.length !== type.elements.length) return wrong;
    return type.elements.flatMap((one, i) => differences(value[i], one, `${where}[${i}]`));
  }
  if (ts.isTypeLiteralNode(type)) return membersOf(value, type.members, where);
  if (ts.isTypeReferenceNode(type) && type.typeName.text === "Record") {
    return check(value !== null && Object.values(value).every((one) => typeof one === "number"));
  }
  if (ts.isTypeReferenceNode(type)) return membersOf(value, interfaces[type.typeName.text].members, where);
  const primitive = {
    [ts.SyntaxKind.NumberKeyword]: "number",
    [ts.SyntaxKind.StringKeyword]: "string",
    [ts.SyntaxKind.BooleanKeyword]: "boolean",
  };
  return check(typeof value === primitive[type.kind]);
}

function membersOf(value, members, where) {
  if (value === null || typeof value !== "object") return [`${where} is not an object`];
  const declared = members.map((member) => member.name.text);
  const undeclared = Object.keys(value)
    .filter((key) => !declared.includes(key))
    .map((key) => `${where}.${key} is not declared`);
  return [...undeclared, ...members.flatMap((member) => differences(value[member.name.text], member.type, `${where}.${member.name.text}`))];
}
