// Code in a link, after `#code=`.
import { pack, unpack } from "./packed.js";

/** A longer text wouldn't fit into a link. */
export const MAX_CODE = 20_000;

/** @type {(page: string, name: string, text: string) => Promise<string>} */
export const linkTo = async (page, name, text) => `${page}?write=${name}#code=${await pack(text)}`;

/**
 * The code in the fragment of an address; undefined if it has none. Throws if it is damaged.
 *
 * @param {string} fragment
 */
export async function codeIn(fragment) {
  const [, packed] = fragment.match(/^#code=([\w-]*)/) ?? [];
  return packed === undefined ? undefined : unpack(packed, MAX_CODE);
}
