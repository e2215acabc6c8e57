// The only `import()` of an address that is computed. The bundlers of host pages must leave it alone (xtask/esbuild.mjs).

/** @param {string} address */
export const importFrom = (address) => import(/* @vite-ignore */ /* webpackIgnore: true */ address);
