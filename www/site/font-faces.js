// The files in site/fonts/, for the build and for fonts.js.

/** The names differ from the originals', so an installed version with other widths or ligatures is never used. */
export const FACES = [
  { family: "Raft Sans", weight: "400", file: "sans-400.woff2" },
  { family: "Raft Sans", weight: "600", file: "sans-600.woff2" },
  { family: "Raft Serif", weight: "700", file: "serif-700.woff2" },
];
