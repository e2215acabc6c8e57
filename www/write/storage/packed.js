// Packs a text for a link: raw deflate, in base64url. Write Raft and www/homework use it.

const FORMAT = "deflate-raw";

/** @param {string} text */
export async function pack(text) {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(FORMAT));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const binary = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(binary).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/**
 * Throws if the text is damaged. Throws a RangeError if it is too long, because a few bytes can expand to a huge text.
 *
 * @param {string} packed
 * @param {number} maxLength in characters
 */
export async function unpack(packed, maxLength) {
  const bytes = Uint8Array.from(atob(packed.replaceAll("-", "+").replaceAll("_", "/")), (byte) => byte.charCodeAt(0));
  const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(FORMAT));
  const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
  let text = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    text += chunk.value;
    if (maxLength < text.length) {
      await reader.cancel();
      throw new RangeError("it is too long");
    }
  }
  return text;
}
