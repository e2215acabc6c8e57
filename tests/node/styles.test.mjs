// What the style sheets must not do, because it slows down every frame.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";

test("`:has()` looks only for classes, so that a new message does not make the browser look again", async () => {
  for (const file of ["playground.css", "panels.css"]) {
    const text = await readFile(new URL(`../../www/${file}`, import.meta.url), "utf8");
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
  for (const file of ["playground.css", "panels.css", "page.css", "tools.css"]) {
    const text = await readFile(new URL(`../../www/${file}`, import.meta.url), "utf8");
    // Safari knows only the line in this shorthand; the rest has properties of its own.
    assert.deepEqual(text.match(/text-decoration: [^;]+ [^;]+;/g), null, file);
    // Firefox before 128 and Safari before 17.4 ignore a text for screen readers, and the rule with it.
    const spoken = [...text.matchAll(/content: ([^;/]+) \/ "";/g)];
    for (const [rule, shown] of spoken) assert.ok(text.includes(`content: ${shown}; ${rule}`), rule);
  }
});
