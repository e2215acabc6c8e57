// Saves the kit, the single file, or a page with the whole program in it (src/features/parts/sharing/embed/download.rs).
import { ADDRESSES, HAS_SITE } from "./program/addresses.js";
import { fetchFile, fileNames, panels, style } from "./program/load.js";
import { fetchUnlessStalled } from "./program/stalls.js";
import { save } from "./screens.js";

/**
 * Saves a file. False if this copy of the playground doesn't have it.
 *
 * @param {string} name
 * @param {string} page the HTML before the program; empty for a file of the site
 */
export async function download(name, page) {
  const content = page ? await withProgram(page) : await fileOfSite(name);
  if (content) save(name, content);
  return Boolean(content);
}

/** @param {string} name */
async function fileOfSite(name) {
  if (!HAS_SITE) return undefined;
  const response = await fetchUnlessStalled(new URL(`../${name}`, ADDRESSES["playground.js"]), { cache: "no-cache" });
  return response.status === 404 ? undefined : checked(response, name.endsWith(".html")).blob();
}

/** The page is made here, and not by the build, so that every copy can make it. program/load-inline.js reads it. @param {string} page */
async function withProgram(page) {
  const names = fileNames().filter((name) => !/sandbox|^(playground|panels)\.css$/.test(name));
  const scripts = await Promise.all([
    textScript('type="text/css" id="playground.css"', fetchUnlessStalled(style)),
    textScript('type="text/css" id="panels.css"', fetchUnlessStalled(panels)),
    ...names.map(async (name) => `<script type="application/gzip;base64" id="${name}">${await packed(name)}</script>\n`),
    textScript('type="module"', fetchFile("standalone.js")),
  ]);
  return new Blob([page, ...scripts], { type: "text/html" });
}

/** @param {string} attributes @param {Promise<Response>} file */
async function textScript(attributes, file) {
  const text = await checked(await file).text();
  return `<script ${attributes}>${text.replace(/<(\/script|!--)/gi, "<\\$1")}</script>\n`;
}

/** A file of the program, with gzip and in Base64. @param {string} name */
async function packed(name) {
  const { body } = checked(await fetchFile(name));
  const reader = new FileReader();
  reader.readAsDataURL(await new Response(body?.pipeThrough(new CompressionStream("gzip"))).blob());
  await new Promise((onload, onerror) => Object.assign(reader, { onload, onerror }));
  return String(reader.result).split(",")[1];
}

/** Some servers answer with a page for a missing file, or for signing in. @param {Response} response */
function checked(response, isPage = false) {
  if (response.ok && (isPage || !response.headers.get("content-type")?.startsWith("text/html"))) return response;
  throw new Error(`${response.url} could not be downloaded.`);
}
