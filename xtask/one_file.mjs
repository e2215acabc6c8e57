// The whole page as one file, which needs no server.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { asScript, bundle } from "./esbuild.mjs";
import { WRITE_FOLDERS } from "./language/po.mjs";
import { digestOf, OF_TWINS, replace } from "./site/html.mjs";

/** @param {string | Buffer} bytes */
const packed = (bytes) => gzipSync(bytes, { level: 9 }).toString("base64");

/**
 * @param {string} dist the page as trunk has built it
 * @param {Record<string, string | Buffer>} files those of the program
 * @param {Record<string, string>} modules generated modules, by their names
 */
export async function oneFile(dist, files, modules) {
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
    },
  });
  // At the end, so that the first picture does not wait for it.
  const rest = [
    scriptTag('type="text/css" id="panels.css"', text("panels.css")),
    ...Object.entries(files).map(([name, bytes]) => scriptTag(`type="application/gzip;base64" id="${name}"`, packed(bytes))),
    scriptTag('type="module"', script.code),
  ];
  let page = replace(text("index.html"), OF_TWINS, "");
  page = replace(page, /<link rel="(modulepreload|preload)"[^>]*>\s*/g, "");
  page = replace(page, /<script type="module" src="\.\/raft-playground\.js"><\/script>\s*/, "");
  page = replace(page, /(?<=<p class="late">)[^]*?(?=<\/p>)/, "The playground does not start: it needs a newer browser.");
  page = replace(page, /(?=<\/body>)/, `${rest.join("\n")}\n`);
  // The frame of the sandbox inherits the policy.
  page = replace(page, /(?<=http-equiv="Content-Security-Policy"\s+content=")[^"]*/, policy(page + text("write/frame.html")));
  const left = page.replace(/<(script|style|template)\b[^]*?<\/\1>/g, "").match(/\b(src|href)="(?!data:|#|\?|https:)[^"]*"/);
  if (left) throw new Error(`index.html has ${left[0]}, which the single file can't include.`);
  return page;
}

/**
 * A policy that allows only the scripts and styles in this HTML, and no request.
 *
 * @param {string} html
 */
function policy(html) {
  const active = html.replace(/<template\b[^]*?<\/template>/g, "");
  /** @param {RegExp} pattern */
  const digests = (pattern) => [...active.matchAll(pattern)].map(([, content]) => digestOf(content)).join(" ");
  return [
    "default-src 'none'",
    `script-src ${digests(/<script(?: type="module")?>([^]*?)<\/script>/g)} 'wasm-unsafe-eval'`,
    `style-src ${digests(/<style>([^]*?)<\/style>/g)}`,
    "connect-src data:",
    "worker-src blob:",
    "img-src data: blob:",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}

/**
 * @param {string} attributes
 * @param {string} content what would end the element or begin a comment is escaped, which means the same in a script
 */
const scriptTag = (attributes, content) => `<script ${attributes}>${content.replace(/<(\/script|!--)/gi, "<\\$1")}</script>`;
