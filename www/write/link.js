// Code in a link, after `#code=`.
import { LONGEST_CODE } from "./editor.js";
import { pack, unpack } from "./packed.js";

export const linkTo = async (page, name, text) => `${page}?write=${name}#code=${await pack(text)}`;

/** The code in the fragment of an address; undefined if it has none. Throws if it is damaged. */
export async function codeIn(fragment) {
  const [, packed] = fragment.match(/^#code=([\w-]*)/) ?? [];
  return packed === undefined ? undefined : unpack(packed, LONGEST_CODE);
}
