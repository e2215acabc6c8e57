// Downloads the parts of the program (src/features/parts.rs) and links them to the main bundle. `cargo xtask dist` puts this
// into playground.js, so each instance of the program has its own.

/**
 * Where the files come from.
 *
 * @typedef {object} Source
 * @property {(name: string) => Promise<Response>} part
 * @property {(name: string) => Promise<Response>} [lesson] missing if the texts only come as a part
 */

/** @type {Source} */
let source;
/** @type {{ __indirect_function_table: WebAssembly.Table } & WebAssembly.Exports} */
let firstFile;
/** @type {Promise<void> | undefined} */
let started;
/** @type {Map<string, Promise<WebAssembly.Module>>} */
const compiled = new Map();
/** @type {Set<WebAssembly.Module>} Linking a module again would reset its variables. */
const linked = new Set();

/** @type {CSSStyleSheet | undefined} */
let sheet;
/** @type {Promise<unknown> | undefined} */
let styled;

/** The style of the parts, for each playground. It is empty until the first part has arrived. */
export const toolSheet = () => (sheet ??= new CSSStyleSheet());

/** What src/app/download.rs asks for. */
const downloads = {
  isOutdated: false,
  /** @param {string} name */
  lesson: (name) => source.lesson && checked(source.lesson(name)).then((response) => response.text()),
};

/**
 * Starts the main bundle, once for all scripts on the page.
 *
 * @param {{ default: Function, set_downloads: Function }} program what wasm-bindgen exports
 * @param {Promise<Response>} first
 * @param {Source} files
 */
export function startProgram(program, first, files) {
  started ??= (async () => {
    source = files;
    firstFile = await program.default({ module_or_path: first });
    program.set_downloads(downloads);
  })();
  started.catch(() => (started = undefined));
  return started;
}

/**
 * Starts the program in the sandbox of Write Raft, which can't download anything and gets its part at once.
 *
 * @param {Function} initSync what wasm-bindgen exports
 * @param {{ module: WebAssembly.Module, parts: WebAssembly.Module[] }} modules
 */
export function startWithParts(initSync, { module, parts }) {
  firstFile = initSync({ module });
  parts.forEach(link);
}

/**
 * Makes the function with which the program asks for a part.
 *
 * @param {string[]} names the files of the part: its own, and the large chunks that it shares with others
 * @param {boolean} [isStyled] whether it needs tools.css
 * @returns {(callback: number, data: number) => Promise<void>}
 */
export const loaderOf =
  (names, isStyled = true) =>
  async (callback, data) => {
    const modules = Promise.all(source ? names.map(compileOnce) : []);
    const isLinked = await Promise.all([modules, isStyled && loadStyle()])
      .then(([all]) => all.forEach(link))
      .then(
        () => true,
        () => false,
      );
    firstFile.__indirect_function_table.get(callback)(data, isLinked);
  };

/** Workers draw nothing. */
function loadStyle() {
  if (!globalThis.document) return;
  styled ??= checked(source.part("tools.css")).then(async (response) => toolSheet().replace(await response.text()));
  styled.catch(() => (styled = undefined));
  return styled;
}

/** @param {WebAssembly.Module} module */
function link(module) {
  if (!linked.has(module)) new WebAssembly.Instance(module, { __wasm_split: firstFile });
  linked.add(module);
}

/** @param {string} name */
function compileOnce(name) {
  const module = compiled.get(name) ?? compile(name);
  compiled.set(name, module);
  module.catch(() => compiled.delete(name));
  return module;
}

/** @param {string} name */
async function compile(name) {
  const response = await checked(source.part(name));
  // If the server sends a wrong type, browsers refuse to compile it on the way.
  const isWasm = response.headers.get("content-type")?.startsWith("application/wasm");
  return isWasm ? WebAssembly.compileStreaming(response) : WebAssembly.compile(await response.arrayBuffer());
}

/**
 * The address of each file has the version in it, so a file that is gone means that the site has a newer version.
 *
 * @param {Promise<Response>} coming
 */
async function checked(coming) {
  const response = await coming.catch(() => undefined);
  if (response?.ok) return response;
  downloads.isOutdated = response?.status === 404 || response?.status === 410;
  throw new Error("The download failed.");
}
