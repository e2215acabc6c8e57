// Adds to a finished site what needs its address: canonical addresses, a sitemap, and previews for chat programs and forums.
//
//     node xtask/publish.mjs DIRECTORY URL
//
// Chromium takes the picture of each lesson. Without it, lessons get the picture that all other pages have.
import { copyFileSync, existsSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { part, read, replace, write } from "./site/html.mjs";

const PICTURE = "preview.png";
/** The size that chat programs ask for. */
const [WIDTH, HEIGHT] = [1200, 630];
/** The page is drawn in a smaller window, so that its text can be read in a chat. */
const ZOOM = 1.5;
const CHROMIUM = process.env.CHROMIUM ?? "/usr/bin/chromium";

const [dist, address] = process.argv.slice(2);
const files = readdirSync(dist, { recursive: true, encoding: "utf8" }).map((file) => file.replaceAll(sep, "/"));
const pages = files.filter((file) => /^(?!npm\/)(.*\/)?index\.html$/.test(file)).map((file) => file.replace(/index\.html$/, ""));
const lessons = existsSync(CHROMIUM) ? pages.filter((path) => /^learn\/./.test(path)) : [];
if (!lessons.length)
  console.warn("All pages get the same preview picture. For one of each lesson, set CHROMIUM to the path of Chromium or Chrome.");

copyFileSync("docs/playground.png", join(dist, PICTURE));
if (lessons.length) await takePictures();
for (const path of pages) {
  const file = join(dist, path, "index.html");
  // Search engines want the whole address of a twin in another language.
  const page = read(file).replace(/(?<=rel="alternate" hreflang="[^"]+" href=")[^"]*/g, (href) => new URL(href, address + path).href);
  write(file, replace(page, /(?=<\/head>)/, tags(page, path)));
}
const others = files.filter((file) => /^course(\/.*)?\.html$/.test(file));
const urls = [...pages, ...others].sort().map((path) => `<url><loc>${address}${path}</loc></url>\n`);
write(
  join(dist, "sitemap.xml"),
  `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join("")}</urlset>\n`,
);
write(join(dist, "robots.txt"), `User-agent: *\nAllow: /\n\nSitemap: ${address}sitemap.xml\n`);
write(join(dist, "404.html"), withAddress(read(join(dist, "404.html"))));

/** Each lesson at its first step, which gives no answer away. The page draws that without the program. */
async function takePictures() {
  /** @type {typeof import("playwright-core")} */
  const { chromium } = createRequire(new URL("../tests/", import.meta.url))("playwright-core");
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--disable-gpu", "--disable-background-networking"] });
  try {
    const page = await browser.newPage({ viewport: { width: WIDTH / ZOOM, height: HEIGHT / ZOOM }, deviceScaleFactor: ZOOM });
    await page.route(/\.(js|wasm)$/, (route) => route.abort());
    for (const path of lessons) {
      await page.goto(pathToFileURL(resolve(dist, path, "index.html")).href);
      await page.screenshot({ path: join(dist, path, PICTURE) });
    }
  } finally {
    await browser.close();
  }
}

/**
 * The canonical address, and Open Graph, which the others read, too.
 *
 * @param {string} page
 * @param {string} path
 */
function tags(page, path) {
  // A translated lesson has the English one's picture, so that building needs no fonts.
  const lesson = lessons.find((lesson) => path.endsWith(lesson));
  const properties = {
    type: "website",
    url: address + path,
    title: part(page, /(?<=<title>)[^<]+/).replaceAll('"', "&quot;"),
    description: part(page, /(?<=name="description"\s+content=")[^"]+/),
    image: address + (lesson ?? "") + PICTURE,
    "image:alt": lesson ? "The first step of the lesson, beside its cluster" : "Five servers in a ring, and the messages between them",
  };
  return [
    `<link rel="canonical" href="${address}${path}">`,
    ...Object.entries(properties).map(([name, content]) => `<meta property="og:${name}" content="${content}">`),
    '<meta name="twitter:card" content="summary_large_image">\n',
  ].join("\n");
}

/**
 * With the address, the 404 page needs no script to find the site.
 *
 * @param {string} page
 */
function withAddress(page) {
  return replace(page, /<script[^]*?<\/script>/, "").replaceAll('href="/', `href="${address}`);
}
