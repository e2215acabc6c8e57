// A text in a link: compressed with raw deflate, in base64url. Write Raft and homework.js use it.

const FORMAT = "deflate-raw";

/** @param {string} text */
export async function pack(text) {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const letters = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(letters).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/**
 * Throws if the text is damaged, and a RangeError if it is too long: a few bytes can expand to very many.
 *
 * @param {string} packed
 * @param {number} longest the most characters that the text may have
 */
export async function unpack(packed, longest) {
  const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (byte) => byte.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(FORMAT));
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    text += piece.value;
    if (longest < text.length) {
      await reader.cancel();
      throw new RangeError("it is too long");
    }
  }
  return text;
}
