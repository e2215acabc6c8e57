/*! Pyodide: MPL-2.0, with CPython and others. See licenses.txt beside this file. */
// All that depends on Pyodide's internals. xtask/python.mjs bundles it with Pyodide as a classic script, and
// tests/judge/python.test.mjs fails if an upgrade breaks it.

/** Of the pinned version, as in its pyodide-lock.json. */
const ABI_VERSION = "2026_0";

/**
 * Starts Python without a request. Pyodide has no setting for that, so its downloads get their answers here.
 *
 * @param {WebAssembly.Module} module with the standard library in its section `library`
 * @param {Record<string, string>} sources of our modules, by their names
 * @returns {Promise<(text: string) => string>} `call` in bridge.py
 */
export async function startPython(module, sources) {
  const [library] = WebAssembly.Module.customSections(module, "library");
  const { fetch } = globalThis;
  // By `importScripts`, Pyodide recognizes and refuses a classic worker, the only kind that the sandbox can start.
  Object.assign(globalThis, { importScripts: undefined, fetch: async () => new Response(library) });
  /** @type {Promise<never>} Pyodide would wait for ever. */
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
    // A set of texts has the same order in each run.
    env: { PYTHONHASHSEED: "0" },
    jsglobals: {},
  });
  const python = await Promise.race([starting, failure]);
  globalThis.fetch = fetch;
  // `os.urandom` and `uuid` ask this, and must repeat like `Math.random`.
  crypto.getRandomValues = (array) => {
    const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
    bytes.set(bytes.map(() => 256 * Math.random()));
    return array;
  };
  for (const [name, text] of Object.entries(sources)) python.FS.writeFile(`${name}.py`, text);
  return python.pyimport("bridge").call;
}
