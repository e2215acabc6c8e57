// Adds the sitemap and the pictures for previews to a site that xtask/site.mjs has made for this address.
//
//     node xtask/publish.mjs DIRECTORY URL
import { copyFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join, resolve, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { write } from "./site/html.mjs";
import { CHROMIUM, PREVIEW } from "./site/previews.mjs";

/** The size that chat programs ask for. */
const [WIDTH, HEIGHT] = [1200, 630];
/** The page is drawn in a smaller window, so that its text can be read in a chat. */
const ZOOM = 1.5;

const [dist, address] = process.argv.slice(2);
const files = readdirSync(dist, { recursive: true, encoding: "utf8" }).map((file) => file.replaceAll(sep, "/"));
const pages = files.filter((file) => /^(?!npm\/)(.*\/)?index\.html$/.test(file)).map((file) => file.replace(/index\.html$/, ""));
const lessons = CHROMIUM ? pages.filter((path) => /^learn\/./.test(path)) : [];
if (!lessons.length)
  console.warn("All pages get the same preview picture. For one of each lesson, set CHROMIUM to the path of Chromium or Chrome.");

copyFileSync("docs/playground.png", join(dist, PREVIEW));
if (lessons.length) await takePictures();
const others = files.filter((file) => /^course(\/.*)?\.html$/.test(file));
const urls = [...pages, ...others].sort().map((path) => `<url><loc>${address}${path}</loc></url>\n`);
write(
  join(dist, "sitemap.xml"),
  `<?xml version="1.0" encoding="UTF-8"?>\n<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">\n${urls.join("")}</urlset>\n`,
);
write(join(dist, "robots.txt"), `User-agent: *\nAllow: /\n\nSitemap: ${address}sitemap.xml\n`);

/** Each lesson at its first step, which gives no answer away. The page draws that without the program. */
async function takePictures() {
  /** @type {typeof import("playwright-core")} */
  const { chromium } = createRequire(new URL("../tests/", import.meta.url))("playwright-core");
  const browser = await chromium.launch({ executablePath: CHROMIUM, args: ["--disable-gpu", "--disable-background-networking"] });
  try {
    const page = await browser.newPage({ viewport: { width: WIDTH / ZOOM, height: HEIGHT / ZOOM }, deviceScaleFactor: ZOOM });
    await page.route(/\.(js|wasm)(\?|$)/, (route) => route.abort());
    for (const path of lessons) {
      await page.goto(pathToFileURL(resolve(dist, path, "index.html")).href);
      await page.screenshot({ path: join(dist, path, PREVIEW) });
    }
  } finally {
    await browser.close();
  }
}
