// A drawing as PNG and as PDF, each with its text alternative.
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

/** A lossless bitmap on a page of its size. Real text would need the files of its fonts, which a page can't read. @param {Drawing} drawing */
export async function pdf(drawing) {
  const POINTS_PER_PIXEL = 0.75;
  const pen = await rasterize(drawing, 4);
  const { data, width, height } = pen.getImageData(0, 0, pen.canvas.width, pen.canvas.height);
  const opaque = new Uint8Array(3 * width * height);
  for (let from = 0, to = 0; from < data.length; from += 1) if (from % 4 < 3) opaque[to++] = data[from];
  const pixels = await new Response(new Blob([opaque]).stream().pipeThrough(new CompressionStream("deflate"))).blob();
  const [right, top] = [drawing.width * POINTS_PER_PIXEL, drawing.height * POINTS_PER_PIXEL];
  /** @type {(entries: string, bytes: Blob) => Blob} */
  const stream = (entries, bytes) => new Blob([`<<${entries}/Length ${bytes.size}>>\nstream\n`, bytes, "\nendstream"]);
  const utf16 = (/** @type {string} */ text) => `<feff${text.replace(/./gs, (unit) => unit.charCodeAt(0).toString(16).padStart(4, "0"))}>`;
  const objects = [
    "<</Type/Catalog/Pages 3 0 R>>",
    `<</Title${utf16(drawing.title)}/Subject${utf16(drawing.description)}>>`,
    "<</Type/Pages/Kids[4 0 R]/Count 1>>",
    `<</Type/Page/Parent 3 0 R/MediaBox[0 0 ${right} ${top}]/Contents 5 0 R/Resources<</XObject<</Picture 6 0 R>>>>>>`,
    stream("", new Blob([`${right} 0 0 ${top} 0 0 cm/Picture Do`])),
    stream(`/Subtype/Image/Width ${width}/Height ${height}/ColorSpace/DeviceRGB/BitsPerComponent 8/Filter/FlateDecode`, pixels),
  ];
  let [file, table] = [new Blob(["%PDF-1.4\n"]), `xref\n0 ${objects.length + 1}\n0000000000 65535 f \n`];
  for (const [index, object] of objects.entries()) {
    table += `${String(file.size).padStart(10, "0")} 00000 n \n`;
    file = new Blob([file, `${index + 1} 0 obj\n`, object, "\nendobj\n"]);
  }
  const trailer = `trailer\n<</Size ${objects.length + 1}/Root 1 0 R/Info 2 0 R>>\nstartxref\n${file.size}\n%%EOF\n`;
  return new Blob([file, table, trailer], { type: "application/pdf" });
}
