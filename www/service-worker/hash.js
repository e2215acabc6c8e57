// The hash by which the service worker knows a file. The build uses this module, too.

/** These can name the version. */
const TEXT = /(^|\/|\.(html|js|css|json|txt))$/;
export const HTML = /(^|\/|\.html)$/;
/** A shell is used in other folders than its own, so a host that rewrites links breaks it. */
export const SHELL = /\bshell-\d\.html$/;
const SEAL = /<!--raft:([\w+/]{8})-->/;

/** A second file with a shell's bytes, of a type that hosts leave alone. @param {string} shell */
export const spareOf = (shell) => shell.replace(/html$/, "txt");

/**
 * 48 bits in Base64. They guard against accidents, and HTTPS against the rest.
 *
 * @param {Uint8Array} bytes
 */
export const digestOf = async (bytes) =>
  btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.digest("SHA-256", new Uint8Array(bytes)), 0, 6)));

/**
 * The name of the given version doesn't count, so that tests can deploy one build under many names. A file of another
 * version keeps its name, and so has another hash.
 *
 * @param {string} path
 * @param {Uint8Array} bytes
 * @param {string} version
 */
export async function hashOf(path, bytes, version) {
  if (!TEXT.test(path)) return digestOf(bytes);
  const text = new TextDecoder().decode(bytes).replaceAll(version, "");
  return (HTML.test(path) && text.match(SEAL)?.[1]) || digestOf(new TextEncoder().encode(text));
}

/**
 * What the build appends to a file. Hosts change HTML in too many ways to undo, so it states its own hash in a *seal*. That comes
 * last, so a page that is cut off has none.
 *
 * @param {string} path
 * @param {Uint8Array} bytes
 * @param {string} version
 */
export async function sealOf(path, bytes, version) {
  if (!HTML.test(path) || SHELL.test(path)) return "";
  const text = new TextDecoder().decode(bytes);
  // A text that names no version can stay stored after an update.
  return SEAL.test(text) ? "" : `<!--raft:${await hashOf(path, bytes, version)}${text.includes(version) ? version : ""}-->`;
}
