// What the style sheets must not do, because it slows down every frame, or works only in some browsers.
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

/** The sheets of single features that the build adds to a sheet. */
const featureSheets = (sheet) => (existsSync(`www/styles/${sheet}`) ? readdirSync(`www/styles/${sheet}`) : []);
/** The source of a sheet with those of its features. */
const sourceOf = async (sheet) =>
  (
    await Promise.all(
      [`${sheet}.css`, ...featureSheets(sheet).map((file) => `${sheet}/${file}`)].map((file) => readFile(`www/styles/${file}`)),
    )
  ).join("\n");

test("a sheet in a folder of www/styles is named after a feature, a layout or a widget, and only the parts are in the folder tools", () => {
  const first = ["src/features", "src/layout"];
  const panels = [...first.flatMap((folder) => [folder, `${folder}/lesson`]), "src/ui"];
  const folders = { playground: first, panels, tools: ["src/features/parts"] };
  // The drawer is a layout, but also a part.
  const isOfDrawer = (folder, file) => `${folder}/${file}` === "tools/drawer.css";
  for (const entry of readdirSync("www/styles", { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
    assert.ok(entry.name in folders, `the build doesn't read www/styles/${entry.name}`);
    // figure-pictures.css is for figure/pictures.rs.
    const hasModule = (file) =>
      folders[entry.name].some((folder) => existsSync(`${folder}/${file.replace("-", "/").replace(/css$/, "rs")}`));
    for (const file of featureSheets(entry.name)) assert.ok(hasModule(file) || isOfDrawer(entry.name, file), file);
  }
});

test("`:has()` looks only for classes, so that a new message does not make the browser look again", async () => {
  for (const file of ["playground", "panels"]) {
    const text = await sourceOf(file);
    const looked = [...text.matchAll(/:has\(([^()]*[(]?)/g)].map(([, looked]) => looked);
    assert.ok(looked.length > 0, file);
    assert.deepEqual(
      looked.filter((one) => /[[:*]/.test(one)),
      [],
      file,
    );
  }
});

test("the styles only use what all promised browsers know", async () => {
  for (const file of ["playground", "panels", "page", "tools"]) {
    const text = await sourceOf(file);
    // Safari knows only the line in this shorthand; the rest has properties of its own.
    assert.deepEqual(text.match(/text-decoration: [^;]+ [^;]+;/g), null, file);
    // Firefox before 128 and Safari before 17.4 ignore a text for screen readers, and the rule with it.
    const rules = text.replace(/\/\*.*?\*\//gs, "").replace(/\s+/g, " ");
    const spoken = [...rules.matchAll(/content: ([^;/]+) \/ "";/g)];
    for (const [rule, shown] of spoken) assert.ok(rules.includes(`content: ${shown}; ${rule}`), rule);
  }
});

/** The constructs that Chromium understands, and that Firefox 140 or WebKit silently get wrong, with an example of each. */
const ONLY_IN_CHROMIUM = [
  [/:host(\([^\s{]*\))?:has\(|:host\([^\s{]*:has\(|:host-context\(/, ":host([theme]):has(.steps) { height: auto }"],
  // A length in another unit than pixels must go through a registered property first (www/styles/page.css).
  [/(?<!Math\.)atan2\([^;]*\d(r?em|ch|%|[sld]?v(w|h|min|max)|cq\w+)/, "zoom: tan(atan2(var(--width), 100vw));"],
];

test("no style sheet or script has a selector or a division of lengths that works only in Chromium", async () => {
  const files = readdirSync("www", { recursive: true }).filter((file) => /\.(css|js|html)$/.test(file));
  const sources = await Promise.all(files.map((file) => readFile(`www/${file}`, "utf8")));
  for (const [pattern, example] of ONLY_IN_CHROMIUM) {
    assert.match(example, pattern);
    const faulty = files.filter((_, index) => pattern.test(sources[index]));
    assert.deepEqual(faulty, [], String(pattern));
  }
});

// Otherwise the browser draws a plate in the page's color behind the text, and the text disappears.
test("each rule that gives text the color of the page keeps its own background in forced colors", async () => {
  const sheets = [...(await Promise.all(["playground", "panels", "tools"].map(sourceOf))), await readFile("www/write/view/write.css")];
  const rules = [...sheets.join("\n").matchAll(/\scolor: var\(--(?:paper|panel)\);[^{}]*/g)].map(([rest]) => rest);
  assert.ok(rules.length > 20);
  assert.deepEqual(
    rules.filter((rest) => !rest.includes("forced-color-adjust: none")),
    [],
  );
});
