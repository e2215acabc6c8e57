// Makes and reads the links that carry a learner's code after `#code=`.
import { pack, unpack } from "./packed.js";

/** A longer text wouldn't fit into a link. */
export const MAX_CODE = 20_000;

/** @type {(pageUrl: string, name: string, text: string) => Promise<string>} */
export const linkTo = async (pageUrl, name, text) => `${pageUrl}?write=${name}#code=${await pack(text)}`;

/**
 * Returns the code in the fragment of a URL, or undefined if it has none. Throws if the code is damaged.
 *
 * @param {string} fragment
 */
export async function codeIn(fragment) {
  const [, packed] = fragment.match(/^#code=([\w-]*)/) ?? [];
  return packed === undefined ? undefined : unpack(packed, MAX_CODE);
}
