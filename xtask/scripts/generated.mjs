// The modules of www/ that the build generates, because only it knows their content. Their files in www/ describe their exports.
import { readdirSync } from "node:fs";
import { LANGUAGE_TAGS, TRANSLATED, translatorFor } from "../language/po.mjs";
import { callsIn } from "../language/scripts.mjs";
import { read } from "../site/html.mjs";

/** Written like this, the bundlers of host pages find the file. @param {string} address from the script */
export const urlOf = (address) => `new URL(${JSON.stringify(address)}, import.meta.url)`;

/** @param {[key: string, code: string][]} entries */
export const objectOf = (entries) => `{ ${entries.map(([key, code]) => `${JSON.stringify(key)}: ${code}`).join(", ")} }`;

/** A module with these exports. A script gets only those that it uses. @param {Record<string, string>} code by the name of its export */
export const moduleOf = (code) =>
  Object.entries(code)
    .map(([name, value]) => `export const ${name} = /* @__PURE__ */ (() => (${value}))();`)
    .join("\n");

/** The source of www/language/translated.js. */
export function translatedModule({ hasWriteRaft = true } = {}) {
  const scripts = readdirSync("www/element").filter((file) => file.endsWith(".js"));
  const texts = scripts.flatMap((file) => callsIn(read(`www/element/${file}`))).map(({ text }) => text);
  const translations = TRANSLATED.map((tag) => {
    const translationOf = translatorFor(tag);
    return [tag, Object.fromEntries(texts.map((text) => [text, translationOf(text)]))];
  });
  return moduleOf({
    LANGUAGES: JSON.stringify(LANGUAGE_TAGS),
    SCREEN_TEXTS: JSON.stringify(Object.fromEntries(translations)),
    WRITE_IN: objectOf((hasWriteRaft ? LANGUAGE_TAGS : []).map((tag) => [tag, `() => import("../write/view/view.js?${tag}")`])),
  });
}
