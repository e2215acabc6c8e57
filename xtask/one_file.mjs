// The whole page as one file, which needs no server.
import { gzipSync } from "node:zlib";
import { bundle } from "./esbuild.mjs";
import { LANGUAGE_TAGS } from "./language/po.mjs";
import { addressesModule, FRAME, glueModule, WITHOUT_PARSER_LOG, writeFolderOf } from "./scripts/bundles.mjs";
import { moduleOf, translatedModule } from "./scripts/generated.mjs";
import { startPage } from "./site/places.mjs";
import { inlineSources, render } from "./site/template.mjs";

/** @param {string | Buffer} bytes */
const packed = (bytes) => gzipSync(bytes, { level: 9 }).toString("base64");

/**
 * @param {object} content
 * @param {import("./scripts/bundles.mjs").Layout} content.layout
 * @param {string} content.glue a classic script that puts the exports of the program into the variable `program`
 * @param {Record<string, string | Buffer>} content.program the files of the program, by their names
 * @param {string} content.panels the style sheet
 * @param {Record<string, string>} content.others files by their paths, among them those that Write Raft loads
 */
export async function oneFile({ layout, glue, program, panels, others }) {
  const dataOf = (/** @type {string} */ path) => `"data:application/gzip;base64,${packed(others[path])}"`;
  const writeUrls = LANGUAGE_TAGS.map((language) => {
    const [judge, judgeBeyond] = ["judge.js", "judge-beyond.js"].map((name) => dataOf(`${writeFolderOf(language)}/${name}`));
    return [`write/urls.js?${language}`, moduleOf({ style: dataOf("write/write.css"), frame: dataOf(FRAME), judge, judgeBeyond })];
  });
  const script = await bundle("element/raft-playground.js", {
    options: WITHOUT_PARSER_LOG,
    modules: {
      "language/translated.js": translatedModule(),
      "element/program/addresses.js": addressesModule({ ...layout, program: {} }, (path) => `./${path}`),
      "element/program/load.js": 'export * from "./load-inline.js";',
      "element/program/glue.js": glueModule(glue),
      ...Object.fromEntries(writeUrls),
      // Python is larger than all the rest of the file.
      "write/python/dialect.js": "",
    },
  });
  // At the end, so that the prerendered picture does not wait for it.
  const rest = [
    scriptTag('type="text/css" id="panels.css"', panels),
    ...Object.entries(program).map(([name, bytes]) => scriptTag(`type="application/gzip;base64" id="${name}"`, packed(bytes))),
    scriptTag('type="module"', script),
  ];
  const { scripts, styles } = inlineSources([inScript(script)]);
  const policy = `default-src 'none'; script-src ${scripts}; style-src ${styles}; connect-src data:; worker-src blob:; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  const site = { url: layout.url, hasFolders: false, isSingleFile: true, policy, tail: `\n${rest.join("\n")}` };
  return render(site, { ...startPage(), root: "" });
}

/** Escapes what would end the element or begin a comment, which means the same in a script. @param {string} content */
const inScript = (content) => content.replace(/<(\/script|!--)/gi, "<\\$1");

/** @type {(attributes: string, content: string) => string} */
const scriptTag = (attributes, content) => `<script ${attributes}>${inScript(content)}</script>`;
