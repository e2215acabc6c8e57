// Reads and writes the translations in po/, one file for each language, named after its tag.
import { readdirSync } from "node:fs";
import { po } from "gettext-parser";
import { read, write } from "../site/html.mjs";
import { isOfProgram } from "./catalog.mjs";
/** @import { GetTextTranslation } from "gettext-parser" */
/** @import { Entry } from "./catalog.mjs" */
/** @import { Text } from "./extract.mjs" */

export const TRANSLATED = readdirSync("po").flatMap((file) => file.match(/.*(?=\.po$)/) ?? []);
export const LANGUAGE_TAGS = ["en", ...TRANSLATED];

/** @type {Map<string, (text: string, context?: string) => string | undefined>} English has no translations. */
const translators = new Map([["en", () => undefined]]);

/** @param {string} language */
const parse = (language) => po.parse(read(`po/${language}.po`));

/**
 * The translations that ship. A fuzzy one was made for another English text.
 *
 * @param {string} language
 * @returns {Entry[]}
 */
export const entriesOf = (language) =>
  Object.values(parse(language).translations)
    .flatMap((context) => Object.values(context))
    .filter(({ msgid, msgstr, comments }) => msgid && msgstr[0] && !comments?.flag?.includes("fuzzy"))
    .map(({ msgid, msgctxt = "", msgstr, comments }) => ({
      text: msgid,
      context: msgctxt,
      translation: msgstr[0],
      files: comments?.reference?.split("\n") ?? [],
    }));

/** The same words have a translation of their own in each context. @param {{ text: string, context: string }} words */
export const keyOf = ({ text, context }) => `${context}#${text}`;

/**
 * A function that finds the translation of a text.
 *
 * @param {string} language
 */
export function translatorFor(language) {
  const known = translators.get(language);
  if (known) return known;
  const all = new Map(entriesOf(language).map((entry) => [keyOf(entry), entry.translation]));
  const translationOf = (/** @type {string} */ text, context = "") => all.get(keyOf({ text, context }));
  translators.set(language, translationOf);
  return translationOf;
}

/**
 * A function that tells which files a text's entry names: the first of the program that has it, and the first other one.
 *
 * @param {Text[]} texts
 */
export function filesByText(texts) {
  /** @type {Map<string, string[]>} */
  const all = new Map();
  for (const { text, context, file } of texts) {
    const key = keyOf({ text, context });
    const known = all.get(key) ?? [];
    if (!known.some((other) => isOfProgram(other) === isOfProgram(file))) all.set(key, [...known, file]);
  }
  return (/** @type {{ text: string, context: string }} */ words) => all.get(keyOf(words)) ?? [];
}

/**
 * Makes a file list these texts. The translation of a text that is gone stays as an obsolete entry, to start from, until all are
 * translated again.
 *
 * @param {string} language
 * @param {Text[]} texts
 */
export function update(language, texts) {
  const file = parse(language);
  const gone = { ...file.obsolete };
  for (const [context, entries] of Object.entries(file.translations)) gone[context] = { ...gone[context], ...entries };
  /** @type {Record<string, Record<string, GetTextTranslation>>} */
  const translations = { "": { "": gone[""][""] }, lesson: {} };
  const filesOf = filesByText(texts);
  for (const { text, context } of texts) {
    const known = gone[context]?.[text];
    translations[context][text] ??= {
      msgid: text,
      msgctxt: context || undefined,
      msgstr: known?.msgstr ?? [""],
      comments: { ...known?.comments, reference: filesOf({ text, context }).join("\n") },
    };
  }
  for (const [context, entries] of Object.entries(translations)) for (const text of Object.keys(entries)) delete gone[context]?.[text];
  const isWhole = texts.every(({ text, context }) => translations[context][text].msgstr[0]);
  write(`po/${language}.po`, po.compile({ ...file, translations, obsolete: isWhole ? {} : gone }, { foldLength: 0 }));
}
