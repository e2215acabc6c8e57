/*! Pyodide: MPL-2.0, with CPython and others. See licenses.txt beside this file. */
// Starts Pyodide. Everything that depends on its internals is in this file and in c-api.js. xtask/python.mjs bundles them with
// Pyodide as a classic script, and tests/judge/python.test.mjs fails if an upgrade breaks it.
import { bridgeOn } from "./c-api.js";

/** The ABI of the pinned version of Pyodide, as in its pyodide-lock.json. */
const ABI_VERSION = "2026_0";

/**
 * Starts Python without any network request. Pyodide has no setting for that, so `fetch` and `instantiateStreaming` are replaced.
 *
 * @param {WebAssembly.Module} module has the standard library in its custom section `library`
 * @param {Record<string, string>} sources the source of each of our Python modules, by name
 * @returns {Promise<import("./c-api.js").Call>}
 */
export async function startPython(module, sources) {
  const [library] = WebAssembly.Module.customSections(module, "library");
  const { fetch } = globalThis;
  // Pyodide refuses to run in a classic worker, the only kind that the sandbox can start. It recognizes one by `importScripts`.
  Object.assign(globalThis, { importScripts: undefined, fetch: async () => new Response(library) });
  /** @type {Promise<never>} Pyodide would wait for ever if the instantiation fails. */
  const failure = new Promise((_, reject) => {
    WebAssembly.instantiateStreaming = async (_, imports) => ({
      module,
      instance: await WebAssembly.instantiate(module, imports).catch((error) => {
        reject(error);
        throw error;
      }),
    });
  });
  // @ts-expect-error: the second one has no types.
  const [{ loadPyodide }, { default: createPyodideModule }] = await Promise.all([import("pyodide"), import("pyodide/pyodide.asm.mjs")]);
  const starting = loadPyodide({
    createPyodideModule,
    indexURL: "https://python.invalid/",
    lockFileContents: JSON.stringify({ info: { abi_version: ABI_VERSION }, packages: {} }),
    // A fixed hash seed gives a set of strings the same order in each run.
    env: { PYTHONHASHSEED: "0" },
    jsglobals: {},
  });
  const python = await Promise.race([starting, failure]);
  globalThis.fetch = fetch;
  // `os.urandom` and `uuid` use this function, so it must be as deterministic as `Math.random` is in the worker.
  crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => 256 * Math.random()));
    return array;
  };
  for (const [name, text] of Object.entries(sources)) python.FS.writeFile(`${name}.py`, text);
  return bridgeOn(Object(python)._module, (expression) => python.runPython(`id(${expression})`));
}
