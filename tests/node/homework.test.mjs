// The rules of the homework page that need no browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { isLocal } from "../../www/homework/homework-link.js";
import { mergeAnswers } from "../../www/homework/saved-answers.js";
import { isSameStudent } from "../../www/homework/student-number.js";

test("merged answers keep each first answer and each mark", () => {
  for (const [first, second, merged] of [
    ["", "B;v2", "B;v2"],
    ["B;v2", "", "B;v2"],
    ["B;;v2", "A;no;v2", "B;no;v2"],
    ["B;v2", "A;v2;solution", "B;v2;solution"],
    ["v2;solution", "v2", "v2;solution"],
    ["B;v2", "B;A;v2", "B;A;v2"],
    ["shown;", ";5", "shown;5"],
  ]) {
    assert.equal(mergeAnswers(first, second), merged);
  }
});

test("answers to different variants are never mixed", () => {
  assert.equal(mergeAnswers("S1;", "S3;S2;v2"), "S1;");
  assert.equal(mergeAnswers("S3;;v2", "S1;S2"), "S3;;v2");
});

test("all spellings of a number are one student, and different numbers are not", () => {
  const students = [
    ["1001", "01001", "1001.", "-1001", "1001@uni.example"],
    ["10010"],
    ["ada.lovelace", "Ada_Lovelace", "ADA-LOVELACE"],
    ["eve@one.example"],
    ["eve@other.example"],
  ];
  const spellings = students.flatMap((numbers, student) => numbers.map((number) => ({ number, student })));
  for (const one of spellings) {
    for (const other of spellings) {
      assert.equal(isSameStudent(one.number, other.number), one.student === other.student, `${one.number}, ${other.number}`);
    }
  }
});

test("only links to the own computer are local", () => {
  for (const host of ["127.0.0.1:8080", "127.1.2.3", "localhost", "raft.localhost:80", "[::1]:8080", "0.0.0.0:8000", "[::]:8000"]) {
    assert.ok(isLocal(`http://${host}/homework.html`), host);
  }
  assert.ok(isLocal("file:///course/homework.html"));
  for (const host of ["raft.example", "localhost.example", "127.example", "mylocalhost"]) {
    assert.ok(!isLocal(`https://${host}/homework.html#127.0.0.1`), host);
  }
});
