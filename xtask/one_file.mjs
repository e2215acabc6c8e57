// The whole page as one file, which needs no server.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { asScript, bundle } from "./esbuild.mjs";
import { WRITE_FOLDERS } from "./language/po.mjs";
import { startPage } from "./site/places.mjs";
import { inlineSources, render } from "./site/template.mjs";

/** @param {string | Buffer} bytes */
const packed = (bytes) => gzipSync(bytes, { level: 9 }).toString("base64");

/**
 * @param {string} dist the page as trunk has built it
 * @param {Record<string, string | Buffer>} files those of the program
 * @param {Record<string, string>} modules generated modules, by their names
 * @param {string} [url] where the site is published
 */
export async function oneFile(dist, files, modules, url) {
  /** @param {string} name */
  const text = (name) => readFileSync(join(dist, name), "utf8");
  /** @param {string} folder */
  const withData = (folder) =>
    text(`${folder}/files.js`).replace(
      /new URL\("([^"]+)", import\.meta\.url\)/g,
      (_, name) => `"data:application/gzip;base64,${packed(readFileSync(join(dist, folder, name)))}"`,
    );
  const program = await bundle(dist, "playground.js", { modules, options: asScript("program") });
  const script = await bundle(dist, "raft-playground.js", {
    isWhole: true,
    modules: {
      ...modules,
      "files.js": 'export * from "./one-file.js";',
      "playground.js": `export default () => { ${program.code}; return program; };`,
      ...Object.fromEntries(WRITE_FOLDERS.map((folder) => [`${folder}/files.js`, withData(folder)])),
      // Python is larger than all the rest of the file.
      ...Object.fromEntries(WRITE_FOLDERS.map((folder) => [`${folder}/python.js`, ""])),
    },
  });
  // At the end, so that the first picture does not wait for it.
  const rest = [
    scriptTag('type="text/css" id="panels.css"', text("panels.css")),
    ...Object.entries(files).map(([name, bytes]) => scriptTag(`type="application/gzip;base64" id="${name}"`, packed(bytes))),
    scriptTag('type="module"', script.code),
  ];
  const { scripts, styles } = inlineSources([inScript(script.code)]);
  const policy = `default-src 'none'; script-src ${scripts}; style-src ${styles}; connect-src data:; worker-src blob:; img-src data: blob:; base-uri 'none'; form-action 'none'`;
  return render({ url, hasFolders: false, isSingleFile: true, policy, tail: `\n${rest.join("\n")}` }, { ...startPage(), root: "" });
}

/** Escapes what would end the element or begin a comment, which means the same in a script. @param {string} content */
const inScript = (content) => content.replace(/<(\/script|!--)/gi, "<\\$1");

/** @type {(attributes: string, content: string) => string} */
const scriptTag = (attributes, content) => `<script ${attributes}>${inScript(content)}</script>`;
