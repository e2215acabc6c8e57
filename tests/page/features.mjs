// Finds the features of the web platform in source text, and looks them up in MDN's data.
import { createRequire } from "node:module";
import { RUNS_IN } from "../../xtask/browsers.mjs";

/** @typedef {Record<string, number>} Versions the oldest version of each browser, by MDN's name for it */

const MDN = createRequire(import.meta.url)("@mdn/browser-compat-data");

/** @param {string} path such as `css.properties.color` */
const dataOf = (path) => path.split(".").reduce((data, key) => (data && Object.hasOwn(data, key) ? data[key] : undefined), MDN);

/** @param {string} path */
const below = (path) => Object.keys(dataOf(path) ?? {}).flatMap((key) => (key === "__compat" ? [] : `${path}.${key}`));

/** Whether all these browsers have a feature, without a flag or a prefix. @param {Versions} oldest @param {string} path */
const isIn = (oldest, path) =>
  Object.entries(oldest).every(([browser, version]) =>
    [dataOf(path).__compat?.support[browser] ?? []].flat().some(({ version_added: added, flags, prefix, alternative_name: other }) => {
      return Number.parseFloat(String(added).replace("≤", "")) <= version && !flags && !prefix && !other;
    }),
  );

/** @param {string} text @param {RegExp} pattern */
const all = (text, pattern) => [...text.matchAll(pattern)].map((match) => match.slice(1));

/** Finds paths by their last name. @param {string[]} paths */
function byName(paths) {
  const names = new Map();
  for (const path of paths) {
    const name = path.slice(path.lastIndexOf(".") + 1);
    names.set(name, [...(names.get(name) ?? []), path]);
  }
  return (/** @type {string} */ name) => names.get(name) ?? [];
}

const GLOBALS = [...below("api"), ...below("javascript.builtins"), ...below("webassembly.api")];
const globalsNamed = byName(GLOBALS);
// Our own methods have names such as `run` and `draw`, and so do those of interfaces that are too new to get an object of.
const membersNamed = byName(GLOBALS.filter((path) => isIn(RUNS_IN, path)).flatMap(below));
const functionsNamed = byName([...below("css.types"), ...below("css.types").flatMap(below)]);

// Each of the following returns uses. A use is a list of the features that it may be, because text has no types.

/** @param {string} text */
export function inStyle(text) {
  const css = text.replace(/\/\*[^]*?\*\//g, "").replace(/"[^"]*"/g, '""');
  const uses = all(css, /@([\w-]+)([^{;]*)/g).flatMap(([rule, rest]) => [
    [`css.at-rules.${rule}`],
    ...all(rest, /\(([\w-]+)/g).map(([name]) => [`css.at-rules.${rule}.${name}`]),
  ]);
  for (const [selector] of all(css, /(?<![^{};])([^{};@]*)\{/g)) {
    uses.push(...all(selector, /:([\w-]+)/g).map(([name]) => [`css.selectors.${name}`]));
  }
  for (const [name, value] of all(css, /(?<=[{;]\s*)([\w-]+)\s*:([^;{}]+)(?=[;}])/g)) {
    const property = `css.properties.${name}`;
    uses.push([property], ...all(value, /([\w-]+)\(/g).map(([name]) => functionsNamed(name)));
    uses.push(...all(value, /([\w-]+)/g).map(([word]) => [`${property}.${word}`]));
    if (name === "content" && value.includes(" / ")) uses.push([`${property}.alt_text`]);
  }
  return uses;
}

/** @param {string} text HTML, or Rust with Yew's `html!` */
export const inMarkup = (text) => [
  ...all(text, /<script[^>]*>([^]*?)<\/script>/g).flatMap(([script]) => inScript(script)),
  ...all(text, /<style>([^]*?)<\/style>/g).flatMap(([style]) => inStyle(style)),
  ...all(text, /<([a-z][a-z\d]*)\b((?:[^<>{]|\{[^}]*\})*)/g).flatMap(([tag, rest]) => [
    [`html.elements.${tag}`],
    ...all(rest.replace(/"[^"]*"|=\{[^}]*\}/g, ""), /([\w-]+)/g).map(([name]) => [
      `html.elements.${tag}.${name}`,
      `html.global_attributes.${name}`,
    ]),
  ]),
];

/** @param {string} text */
export function inScript(text) {
  const code = text.replace(/\/\*[^]*?\*\/|(?<!\S)\/\/.*/g, "");
  const isOurs = (/** @type {string} */ name) => new RegExp(`(class|function|const|import \\{[^}]*) ${name}\\b`).test(code);
  const globals = all(code, /(?<![.\w#])([A-Z]\w+(?=\.\w|\()|[a-z]+[A-Z]\w+(?=\())/g).flat();
  // A plain word that isn't called is usually a field of our own.
  const members = all(code, /(?<!\.)\.(\w+(?=(?:\?\.)?\()|[a-z]+[A-Z]\w+)/g).flat();
  return [
    ...[...new Set(globals)].filter((name) => !isOurs(name)).map((name) => [...globalsNamed(name), `api.Window.${name}`]),
    ...all(code, /\b([A-Z]\w+)\.(\w+)/g).map(([of, name]) => [`api.${of}.${name}_static`, `javascript.builtins.${of}.${name}`]),
    ...members.map((name) => [...membersNamed(name), ...globalsNamed(name)]),
    ...all(code, /`([^`]*)`/g).flatMap(([literal]) => inStyle(literal)),
    ...all(code, /addEventListener\("(\w+)"/g).map(([name]) => membersNamed(`${name}_event`)),
  ];
}

/**
 * The uses that one of the browsers lacks, each by its first feature.
 *
 * @param {string[][]} uses
 * @param {Versions} oldest
 */
export function tooNew(uses, oldest) {
  const known = [...new Set(uses.map(String))].map((use) => use.split(",").filter((path) => dataOf(path)?.__compat));
  return [...new Set(known.filter((paths) => paths.length > 0 && !paths.some((path) => isIn(oldest, path))).map(([path]) => path))];
}
