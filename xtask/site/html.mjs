// What the scripts that write the site's pages share.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

/** What a page says about itself to search engines. */
export const DESCRIPTION = /(?<=name="description"\s+content=")[^"]*/;
/** The title of a page, without the name of the site. */
export const TITLE = /(?<=<title>)[^<]*(?= · )/;
/** What leads to a page in another language, which only the whole site has. */
export const OF_TWINS = /<a data-control="language".*?<\/a>|<link rel="alternate"[^>]*>/g;
/** The first picture in a page. */
export const PICTURE = /<div class="mount"[^]*(?=<p class="unseen" role="status">)/;

/** @param {string} path */
export const read = (path) => readFileSync(path, "utf8");

/**
 * @param {string} path
 * @param {string | Buffer} content
 */
export function write(path, content) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
}

/** @param {string} text */
export const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll('"', "&quot;");

/**
 * The way from a page back to the top folder.
 *
 * @param {string} path
 */
export const rootOf = (path) => "../".repeat(path.split("/").length - 1) || "./";

/**
 * How a security policy names an inline script or style.
 *
 * @param {string} content
 */
export const digestOf = (content) => `'sha256-${createHash("sha256").update(content).digest("base64")}'`;

/**
 * The part of a page that must be there.
 *
 * @param {string} page
 * @param {RegExp} pattern
 */
export function part(page, pattern) {
  const found = page.match(pattern);
  if (!found) throw new Error(`A page has no ${pattern}, which a script in xtask/ looks for.`);
  return found[0];
}

/**
 * Replaces a part that must be there.
 *
 * @param {string} page
 * @param {RegExp} pattern
 * @param {string} replacement
 */
export function replace(page, pattern, replacement) {
  part(page, pattern);
  return page.replace(pattern, () => replacement);
}

/**
 * A page without a playground of its own. It has the start page's header, icon and security policy.
 *
 * @param {string} dist
 * @param {object} page
 * @param {string} page.root the way to the top folder
 * @param {string} page.title
 * @param {string} page.description
 * @param {string} page.head its styles and scripts
 * @param {string} page.main
 */
export function plainPage(dist, { root, title, description, head, main }) {
  const index = read(join(dist, "index.html"));
  const shared = index.match(/<(meta\s+(http-equiv|name="(viewport|color-scheme|theme-color)")|link\s+rel="icon")[^>]*>/g) ?? [];
  const header = part(index, /<header id="site">[^]*?<\/header>/).replace(/href="(\.\/)?/g, `href="${root}`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${shared.join("\n")}
<title>${escaped(title)} · Raft Playground</title>
<meta name="description" content="${escaped(description)}">
${head}
</head>
<body>
${header}
<main class="manual">
${main}
</main>
</body>
</html>
`;
}
