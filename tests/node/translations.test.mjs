// The translations in po/ are whole, and true to their originals. `cargo xtask translate` lists the same.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { isSameCode, joined } from "../../www/write/tasks/raft-file.js";
import { bundle } from "../../xtask/esbuild.mjs";
import { extract, textsInRust } from "../../xtask/language/extract.mjs";
import { entriesOf, TRANSLATED } from "../../xtask/language/po.mjs";
import { problemsOf } from "../../xtask/language/rules.mjs";
import { callsIn, translateScript } from "../../xtask/language/scripts.mjs";

for (const language of TRANSLATED) {
  const { missing, faults } = problemsOf(language, extract(), entriesOf(language));
  test(`every text is translated into ${language}`, () => assert.deepEqual(missing, []));
  test(`each translation into ${language} has the holes, servers, numbers, code and terms of its original`, () =>
    assert.deepEqual(faults, []));
}

test("each planted fault of a translation is found, and so is a changed sentence", () => {
  const text = "The leader S1 sends {} to {peer} in term 4: call `vote`.";
  const right = "领导者 S1 在任期\u00a04 把{0}发给 {peer}：调用 `vote`。";
  const problems = (translation, now = text) =>
    problemsOf("zh-Hans", [{ text: now, context: "", file: "a.rs" }], [{ text, context: "", translation, files: ["a.rs"] }]);
  assert.deepEqual(problems(right), { missing: [], faults: [] });
  assert.deepEqual(problems(right, `${text} Or not.`).missing, [`a.rs: ${text} Or not.`]);
  for (const [from, to] of [
    ["{0}", ""],
    ["{peer}", "{pear}"],
    ["S1", "S2"],
    ["4", "5"],
    ["`vote`", "`投票`"],
    ["领导者", "主节点"],
    ["领导者", "领导人"],
    [" S1", "S1"],
    ["\u00a0", " "],
    ["发给", "发给,"],
    ["：", "： "],
  ]) {
    assert.notDeepEqual(problems(right.replace(from, to)).faults, [], `${from} → ${to}`);
  }
});

test("only a last sentence may name the word of other books", () => {
  const faults = (translation) => problemsOf("zh-Hans", [], [{ text: "The leader.", context: "", translation, files: [] }]).faults.length;
  assert.deepEqual(["领导者。也称领导人。", "领导人。也称主节点。", "也称领导人。领导者。"].map(faults), [0, 1, 1]);
});

test("a translated page has the sections, the lessons and the numbers of its original", () => {
  const outline = (file) => {
    const sections = readFileSync(file, "utf8").split(/^#+ /m);
    return sections.map((section) => section.match(/[\w-]+\.raft|\d+(\.\d+)*/g)?.sort());
  };
  for (const language of TRANSLATED) assert.deepEqual(outline(`docs/${language}/paxos.md`), outline("docs/paxos.md"));
});

test("updating the file lists a changed text, and keeps its old translation to start from", (t) => {
  const cwd = mkdtempSync(join(tmpdir(), "translate-"));
  t.after(() => rmSync(cwd, { recursive: true }));
  // On Windows, only a junction needs no privilege.
  for (const name of ["scenarios", "www", "xtask"]) symlinkSync(resolve(name), join(cwd, name), "junction");
  // Reading all texts in Rust would take seconds.
  for (const name of ["crates", "player/src", "src"]) mkdirSync(join(cwd, name), { recursive: true });
  copyFileSync("index.html", join(cwd, "index.html"));
  mkdirSync(join(cwd, "po"));
  const file = join(cwd, "po/zh-Hans.po");
  writeFileSync(file, readFileSync("po/zh-Hans.po", "utf8").replace('msgid "Menu"', 'msgid "Old menu"'));
  assert.match(String(execFileSync(process.execPath, [resolve("xtask/translate.mjs")], { cwd })), /^index.html: Menu$/m);
  assert.match(readFileSync(file, "utf8"), /^msgstr "跳到主按钮"$[^]*^msgid "Menu"\nmsgstr ""$[^]*^#~ msgid "Old menu"\n#~ msgstr "菜单"/m);
});

test("texts that differ only in their holes can't have two translations", () => {
  const texts = ["{a} votes", "{b} votes"].map((text) => ({ text, context: "", file: "a.rs" }));
  const entries = ["{a} 票", "{b} 投票"].map((translation, at) => ({ ...texts[at], translation, files: ["a.rs"] }));
  assert.match(problemsOf("zh-Hans", texts, entries).faults.join(), /same text with other holes/);
});

test("only marked texts are taken from Rust, and none from its comments and tests", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "texts-"));
  t.after(() => rmSync(folder, { recursive: true }));
  const source = `// tr!("comment")
    const A: Control = button("id", "Label", "Name").help("Help").keys(&["x"]);
    // Translated where it is shown.
    const B: &str = "a comment is no marker";
    fn name(self) -> &str { translatable(match self.is("id") { One => "one", Other => { r#"other"# } }) }
    fn f() { format!("plain {}", tr!("a \\"{s}\\" \\
        {}", g('"', "id"))) }
    #[cfg(test)]
    mod checks { fn f() { tr!("test"); } }`;
  writeFileSync(join(folder, "a.rs"), source);
  assert.deepEqual(
    textsInRust([join(folder, "a.rs")]).map(({ text }) => text),
    ["Label", "Name", "Help", "one", "other", 'a "{s}" {}'],
  );
});

test("a translated script keeps its holes, also those with texts of their own, and an English one has no calls", () => {
  const source = "tr(`#{one} has { #{n ? tr('a `b`') : 0} }`)".replaceAll("#", "$");
  assert.deepEqual(
    callsIn(source).map(({ text }) => text),
    ["{one} has {{ {} }}", "a `b`"],
  );
  const run = (translations, tr) =>
    new Function("tr", "one", "n", `return ${translateScript(source, (text) => translations[text])}`)(tr, "S1", 1);
  assert.equal(run({ "{one} has {{ {} }}": "{{ {0} }} 属于 {one}", "a `b`": "一个 `b`" }, String), "{ 一个 `b` } 属于 S1");
  assert.equal(run({}, null), "S1 has { a `b` }");
});

/** The file of each task of Write Raft as it begins. */
async function startingFiles(language) {
  const code = await bundle("write/tasks/tasks.js", { language });
  const { NAMES, fileOf, loadTask, taskOf } = await import(`data:text/javascript,${encodeURIComponent(code)}`);
  await loadTask("store");
  return NAMES.map((name) => joined(fileOf(name, taskOf(name).start)));
}

test("in each language, a learner's file has the same code in the same lines, and no English comment", async () => {
  const english = await startingFiles("en");
  for (const language of TRANSLATED) {
    for (const [at, file] of (await startingFiles(language)).entries()) {
      assert.ok(isSameCode(file, english[at]), file);
      const kept = file.match(/\/\/ (?!function |\}).*/g).filter((comment) => english[at].includes(`${comment}\n`));
      assert.deepEqual(kept, []);
    }
  }
  assert.ok(!isSameCode("a(); // one", "b(); // one") && !isSameCode("a();", "a(); // one"));
});

test("a text that is used twice is missing once", () => {
  const use = { text: "empty log", context: "", file: "a.rs" };
  assert.deepEqual(problemsOf("zh-Hans", [use, use], []).missing, ["a.rs: empty log"]);
});
