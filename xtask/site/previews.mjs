// The pictures that chat programs and forums show for the pages of a published site.
import { existsSync } from "node:fs";

export const PREVIEW = "preview.png";
/** It takes the picture of each lesson. Without it, lessons get the picture that all other pages have. */
export const CHROMIUM = [process.env.CHROMIUM ?? "/usr/bin/chromium"].find(existsSync);

/**
 * The picture of a page. A translated lesson has the English one's, so that building needs no fonts.
 *
 * @param {string} path from the top folder of its language
 */
export const previewOf = (path) =>
  CHROMIUM && /^learn\/./.test(path)
    ? { path: path + PREVIEW, description: "The first step of the lesson, beside its cluster" }
    : { path: PREVIEW, description: "Five servers in a ring, and the messages between them" };
