// The site's fonts on a page with a playground, where they must never delay the program. Until they arrive, and on a host page, the
// system's fonts stand in (www/styles/tokens.css). xtask/site/fonts.mjs builds the files.
import { FACES } from "./font-faces.js";

let hasFonts = false;

/**
 * Adds all faces or none, so that the text changes only once.
 *
 * @param {string} folder
 * @param {(address: string) => Promise<Response | undefined>} get
 */
async function addFonts(folder, get) {
  if (hasFonts) return;
  const load = async (/** @type {(typeof FACES)[number]} */ { family, weight, file }) => {
    const answer = await get(folder + file);
    if (!answer?.ok) throw new Error(`${file} is missing.`);
    return new FontFace(family, await answer.arrayBuffer(), { weight }).load();
  };
  // The page works without them, so a failure needs no message.
  const faces = await Promise.all(FACES.map(load)).catch(() => undefined);
  if (hasFonts || !faces) return;
  hasFonts = true;
  for (const face of faces) document.fonts.add(face);
}

/** Uses the fonts if the service worker has stored them, without a request. @param {string} folder */
export const useStoredFonts = (folder) => addFonts(folder, (address) => caches.match(address, { ignoreVary: true }));

/** @param {string} folder */
export const downloadFonts = (folder) => addFonts(folder, (address) => fetch(address, { priority: "low" }));
