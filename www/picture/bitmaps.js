// A drawing as a PNG with its text alternative, or as the pixels for a page of a PDF.
/** @import { Drawing } from "./save.js" */

/** The largest canvas that every browser has. */
const [MAX_SIDE, MAX_AREA] = [16_384, 4096 * 4096];

/** @param {Drawing} drawing @param {number} wanted the pixels for each of the drawing */
async function rasterize({ svg, width, height }, wanted) {
  const scale = Math.min(wanted, MAX_SIDE / Math.max(width, height), Math.sqrt(MAX_AREA / width / height));
  const [image, canvas] = [new Image(), document.createElement("canvas")];
  image.src = URL.createObjectURL(new Blob([svg], { type: "image/svg+xml" }));
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  [canvas.width, canvas.height] = [width * scale, height * scale];
  const pen = canvas.getContext("2d");
  if (!pen) throw new Error("The browser has no canvas of this size.");
  pen.drawImage(image, 0, 0, canvas.width, canvas.height);
  return pen;
}

/** @param {Drawing} drawing */
export async function png(drawing) {
  const END_OF_HEADER = 33;
  const { canvas } = await rasterize(drawing, 3);
  /** @type {Blob} */
  const file = await new Promise((resolve, reject) => canvas.toBlob((blob) => (blob ? resolve(blob) : reject())));
  const texts = [textChunk("Title", drawing.title), textChunk("Description", drawing.description)];
  return new Blob([file.slice(0, END_OF_HEADER), ...texts, file.slice(END_OF_HEADER)], { type: file.type });
}

/** @type {(keyword: string, text: string) => Blob} */
function textChunk(keyword, text) {
  const chunk = new TextEncoder().encode(`iTXt${keyword}\0\0\0\0\0${text}`);
  let crc = -1;
  for (const byte of chunk) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit += 1) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  const bigEndian = (/** @type {number} */ number) => Uint8Array.of(number >> 24, number >> 16, number >> 8, number);
  return new Blob([bigEndian(chunk.length - 4), chunk, bigEndian(~crc)]);
}

/**
 * What src/platform/picture/pdf.rs makes a PDF from.
 *
 * @typedef {object} Bitmaps
 * @property {string} title
 * @property {{ width: number, height: number, columns: number, rows: number, pixels: Uint8Array, description: string }[]} pages
 */

/** @type {(drawings: Drawing[]) => Promise<Bitmaps>} */
export async function bitmaps(drawings) {
  /** That is about 360 dpi on paper, and more than a projector has. */
  const COLUMNS = 3_000;
  const pages = [];
  // One at a time, because each takes many megabytes.
  for (const drawing of drawings) {
    const pen = await rasterize(drawing, Math.min(4, COLUMNS / drawing.width));
    const { data, width: columns, height: rows } = pen.getImageData(0, 0, pen.canvas.width, pen.canvas.height);
    const opaque = new Uint8Array(3 * columns * rows);
    for (let from = 0, to = 0; from < data.length; from += 1) if (from % 4 < 3) opaque[to++] = data[from];
    const packed = await new Response(new Blob([opaque]).stream().pipeThrough(new CompressionStream("deflate"))).arrayBuffer();
    const { width, height, description } = drawing;
    pages.push({ width, height, columns, rows, pixels: new Uint8Array(packed), description: description || drawing.title });
  }
  return { title: drawings[0].title, pages };
}
