// Marks the texts of Write Raft and of www/site for translation (docs/translating.md).

/**
 * Takes one literal. The build replaces that with its translation, or removes the call (xtask/language/scripts.mjs). What
 * is left to do is the spacing, because a translator can't know what a hole begins or ends with.
 *
 * @param {string} text
 */
export const tr = (text) =>
  text
    .replace(/(?<=[，。：；？！（）、]) +| +(?=[，。：；？！（）、])|(?<=\p{sc=Han}) +(?=\p{sc=Han})/gu, "")
    .replace(/(?<=\p{sc=Han})(?=[\w`])|(?<=[\w`])(?=\p{sc=Han})/gu, " ");

/**
 * Like `tr`, but keeps the English, too. The build adds the second argument.
 *
 * @param {string} original
 * @param {string} [translation]
 */
export const quotation = (original, translation) => ({ original, translation });
