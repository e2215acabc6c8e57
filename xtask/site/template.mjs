// Makes a page from index.html, the template of all of them.
import { Liquid } from "liquidjs";
import { SETTINGS_WITH_LANG } from "../../www/element/setting-names.js";
import { MARK } from "../../www/site/mark.js";
import { bundleStyle, minifyScript } from "../esbuild.mjs";
import { LANGUAGE_TAGS, translatorFor } from "../language/po.mjs";
import { VERSION_DATE } from "../version.mjs";
import { digestOf, escaped, part, read, rootOf } from "./html.mjs";
import { previewOf } from "./previews.mjs";

/**
 * @typedef {object} Language
 * @property {string} tag
 * @property {string} name in the language itself
 * @property {string} folder from the top folder; empty for English
 * @property {(text: string, context?: string) => string | undefined} translationOf
 */

/**
 * What the pages of one copy of the site have in common.
 *
 * @typedef {object} Site
 * @property {string} [version] the folder of the program, if it has one; only such a site works offline
 * @property {string} [program] the path to the program, in a copy that doesn't work offline
 * @property {string} [url] where the site is published
 * @property {boolean} [hasFolders] whether each place has a folder; otherwise links lead there with `?at=`
 * @property {boolean} [hasFonts] whether its English pages use the files of fonts.mjs
 * @property {boolean} [isSingleFile]
 * @property {string} [policy] the Content Security Policy; empty for none
 * @property {string} [tail] HTML at the end of the body
 */

/**
 * @typedef {object} Page
 * @property {string} path from the top folder of its language
 * @property {Language} [language]
 * @property {boolean} [isTranslated] whether it exists in every language
 * @property {boolean} [isMissing] whether it stands for an address that doesn't exist
 * @property {boolean} [isShell] whether it stands for any place at its depth
 * @property {string} [root] the way to the top folder, if the path doesn't tell it
 * @property {string} [title]
 * @property {string} [description]
 * @property {"learn" | "teach" | "manual"} [section] what the header marks
 * @property {string} [head] HTML
 * @property {string[]} [styles] inline, instead of the header's style and script
 * @property {string} [content] HTML: below the playground, or instead of it
 * @property {boolean} [playground]
 * @property {boolean} [isWriteRaft] whether its element shows Write Raft
 * @property {string} [picture] HTML that the playground shows until the program has loaded, with its own styles and shapes
 */

/** @type {Language[]} English is the first. */
export const LANGUAGES = LANGUAGE_TAGS.map((tag) => {
  const [base] = tag.split("-");
  const name = new Intl.DisplayNames(tag, { type: "language" }).of(base) ?? tag;
  return { tag, name, folder: tag === "en" ? "" : `${base}/`, translationOf: translatorFor(tag) };
});

/** A style sheet of www/styles, minified. @param {string} name */
export const styleOf = (name) => bundleStyle(`styles/${name}`);

/** Inline, so that the prerendered picture appears without waiting. */
const [POSTER_SCRIPT, PICTURE_STYLE, PAGE_STYLES] = [
  minifyScript(read("www/site/poster.js"), { SETTINGS: JSON.stringify(SETTINGS_WITH_LANG) }),
  styleOf("playground"),
  ["page", "header"].map(styleOf),
];
const ADDRESS_SCRIPT = minifyScript(read("www/site/address.js"), {});
/** @param {object} attributes */
const pathOf = (attributes) =>
  `<path ${Object.entries(attributes)
    .map(([name, value]) => `${name}='${value}'`)
    .join(" ")}/>`;
const MARK_PATHS = MARK.map(pathOf).join("");
/** It has its own paper, because a tab may have any color. */
const ICON = `<svg xmlns='http://www.w3.org/2000/svg' viewBox='-2 -2 36 36' color='#171b24'><rect x='-2' y='-2' width='36' height='36' rx='7' fill='#f6f4ef'/>${MARK_PATHS}</svg>`;
/** The frame of the sandbox may inherit the page's policy. */
const SANDBOX_SCRIPT = part(read("www/write/sandbox/frame.html"), /(?<=<script>)[^]*(?=<\/script>)/);

/**
 * The sources of a policy that allow the inline scripts and styles of a page with a playground, after these.
 *
 * @param {string[]} scripts
 * @param {string[]} [styles]
 */
export const inlineSources = (scripts, styles = []) => ({
  scripts: `${[...scripts, POSTER_SCRIPT, SANDBOX_SCRIPT].map(digestOf).join(" ")} 'wasm-unsafe-eval'`,
  styles: [...styles, ...PAGE_STYLES].map(digestOf).join(" "),
});

/** Everything that the site needs. docs/embedding.md has the same for a server's header. */
export const policyOf = ({ scripts, styles } = inlineSources([ADDRESS_SCRIPT])) =>
  `default-src 'none'; script-src 'self' ${scripts} blob:; style-src 'self' ${styles}; connect-src 'self'; frame-src 'self'; worker-src 'self' blob:; img-src 'self' data: blob:; font-src 'self'; manifest-src 'self'; base-uri 'none'; form-action 'none'`;

/** The scripts and styles of a page that aren't in the folder of the version. With it in the address, no cache has an older one. */
const UNVERSIONED = /<(script|link)\b[^>]* (src|href)="(?![^"]*app-)[^"]+\.(js|css)(?=")/g;

/** Its indentation is for its readers. */
const TEMPLATE = read("index.html").replace(/\n\s+/g, "\n");
const liquid = new Liquid({
  templates: { "index.html": TEMPLATE },
  jsTruthy: true,
  strictFilters: true,
  outputEscape: (value) => escaped(String(value ?? "")),
});
liquid.registerFilter("tr", function (text) {
  return /** @type {Language} */ (this.context.getSync(["language"])).translationOf(text) ?? text;
});
const PARSED = liquid.parse(TEMPLATE);

/**
 * The HTML of a page.
 *
 * @param {Site} site
 * @param {Page} page
 * @param {string} [source] a template that fills the blocks of index.html
 * @returns {string}
 */
export function render(site, { language = LANGUAGES[0], ...page }, source) {
  const root = page.root ?? rootOf(page.path);
  // Without a folder for each language, one page has the header in both (www/language/languages.js).
  const isBilingual = site.hasFolders === false && page.playground;
  const inOther = isBilingual && language === LANGUAGES[0] && render(site, { ...page, language: LANGUAGES[1] });
  const html = liquid.renderSync(source ? liquid.parse(source) : PARSED, {
    program: site.version ? `${site.version}/` : "",
    hasFolders: true,
    versionDate: VERSION_DATE,
    policy: policyOf(),
    ...site,
    styles: page.playground ? PAGE_STYLES : [],
    mark: MARK_PATHS,
    icon: `data:image/svg+xml,${ICON.replace(/[<>#]/g, encodeURIComponent)}`,
    addressScript: site.version && site.hasFolders !== false && !page.isMissing && ADDRESS_SCRIPT,
    file: page.path.match(/([^/]+)(?<!\bindex)\.html$/)?.[1],
    posterScript: POSTER_SCRIPT,
    pictureStyle: PICTURE_STYLE,
    ...page,
    language,
    isBilingual,
    fonts: site.hasFonts && language === LANGUAGES[0],
    otherHeader: inOther && part(inOther, /(?<=<header id="site"[^>]*>)[^]*?(?=<\/header>)/),
    root,
    top: page.root ? (language.folder && "../") + page.root : rootOf(language.folder + page.path),
    other: LANGUAGES.find((other) => other !== language),
    alternates: page.isTranslated && site.hasFolders !== false ? LANGUAGES : [],
    preview: site.url && site.hasFolders !== false && !source && !page.isMissing && !page.isShell && previewOf(page.path),
  });
  return site.version ? html.replace(UNVERSIONED, `$&?v=${site.version}`) : html;
}
