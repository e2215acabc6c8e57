// Scripts are translated when they are built: each language gets a copy, with other texts in the calls of `tr`
// (www/language/tr.js). So English readers download nothing for it, and two languages can share a host page.
import { parser } from "@lezer/javascript";
import { read } from "../site/html.mjs";
import { translatorFor } from "./po.mjs";

/**
 * @typedef {object} Call
 * @property {number} from
 * @property {number} to
 * @property {boolean} isQuotation whether it keeps the English beside the translation
 * @property {string} literal the source of its argument
 * @property {string} text its key, with `{name}` or `{}` for each hole, and `{{` and `}}` for braces
 * @property {Map<string, string>} holes the source of each hole, by its name or its number among those without one
 */

/** @param {string} raw the inside of a literal */
const cooked = (raw) =>
  raw.replace(/\\(u\w{4}|[^])/g, (_, what) => (/^[nu]/.test(what) ? JSON.parse(`"\\${what}"`) : what.replace("\n", "")));

/**
 * The calls of `tr` and `quotation` with a literal, outer ones first.
 *
 * @param {string} source
 * @returns {Call[]}
 */
export function callsIn(source) {
  /** @type {Call[]} */
  const calls = [];
  if (!/\b(tr|quotation)\(/.test(source)) return calls;
  parser.parse(source).iterate({
    enter({ name, from, to, node }) {
      const called = name === "CallExpression" ? source.slice(from, node.firstChild?.to) : "";
      const isQuotation = called === "quotation";
      const literal = (called === "tr" || isQuotation) && node.lastChild?.firstChild?.nextSibling;
      if (!literal) return;
      if (!literal.name.endsWith("String")) throw new Error(`\`${called}\` takes one literal: ${source.slice(from, to)}`);
      const holes = new Map();
      let [text, done, unnamed] = ["", literal.from + 1, 0];
      /** @param {number} end */
      const plain = (end) => cooked(source.slice(done, end)).replace(/[{}]/g, "$&$&");
      for (const hole of literal.getChildren("Interpolation")) {
        const value = source.slice(hole.from + 2, hole.to - 1);
        const name = /^[a-z_]+$/i.test(value) ? value : "";
        holes.set(name || String(unnamed++), value);
        text += `${plain(hole.from)}{${name}}`;
        done = hole.to;
      }
      calls.push({ from, to, isQuotation, literal: source.slice(literal.from, literal.to), text: text + plain(literal.to - 1), holes });
    },
  });
  return calls;
}

/**
 * A script in another language. A text without a translation stays English, and needs no call.
 *
 * @param {string} source
 * @param {(text: string) => string | undefined} translationOf
 * @returns {string}
 */
export function translateScript(source, translationOf) {
  let [result, done] = ["", 0];
  for (const { from, to, isQuotation, literal, text, holes } of callsIn(source)) {
    if (from < done) continue;
    const translation = translationOf(text)?.replace(/[`\\]|\$(?=\{\{)/g, "\\$&");
    /** @type {(all: string, name?: string) => string} */
    const fill = (all, name) => (name === undefined ? all[0] : `\${${translateScript(holes.get(name || "0") ?? "", translationOf)}}`);
    const changed = translation
      ? `tr(\`${translation.replace(/\{\{|\}\}|\{(\w*)\}/g, fill)}\`)`
      : `(${translateScript(literal, translationOf)})`;
    result += source.slice(done, from) + (isQuotation ? `quotation(${literal}, ${translation ? changed : "undefined"})` : changed);
    done = to;
  }
  return result + source.slice(done);
}

/** @type {Map<string, string>} Many bundles share a module, and parsing it takes longer than bundling. */
const translated = new Map();

/**
 * The source of a script in a language.
 *
 * @param {string} path
 * @param {string} language
 */
export function translatedScript(path, language) {
  const key = `${language} ${path}`;
  const source = translated.get(key) ?? translateScript(read(path), translatorFor(language));
  translated.set(key, source);
  return source;
}
