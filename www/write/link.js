// Code in a link: `#code=`, and the text compressed with raw deflate, in base64url.
import { LONGEST_CODE } from "./editor.js";

const through = (bytes, Stream) => new Blob([bytes]).stream().pipeThrough(new Stream("deflate-raw"));

export async function linkTo(page, name, text) {
  const bytes = new Uint8Array(await new Response(through(text, CompressionStream)).arrayBuffer());
  return `${page}?write=${name}#code=${btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/** The code in the fragment of an address; undefined if it has none. Throws if it is damaged. */
export async function codeIn(fragment) {
  const [, packed] = fragment.match(/^#code=([\w-]*)/) ?? [];
  if (packed === undefined) return undefined;
  const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (byte) => byte.charCodeAt(0));
  const reader = through(bytes, DecompressionStream).pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    text += piece.value;
    // A few bytes can expand to very many.
    if (LONGEST_CODE < text.length) throw new Error("it is too long");
  }
  return text;
}
