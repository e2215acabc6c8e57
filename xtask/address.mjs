// Adds the address where the page will be hosted to the built page, for links and for previews in chat programs and forums.
//
//     node xtask/address.mjs DIRECTORY URL
import { copyFileSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const PICTURE = "preview.png";
const [folder, address] = process.argv.slice(2);

try {
  // In a finished build, raft-playground.js includes element.js: see pack.mjs.
  const element = existsSync(join(folder, "element.js")) ? "element.js" : "raft-playground.js";
  change(element, /\bimport\.meta\.url\.match\(.*?\?\? ?""/, JSON.stringify(address));
  change("index.html", "<raft-playground address", `<raft-playground address page="${address}"`);
  change("index.html", "</head>", `${preview(readFileSync(join(folder, "index.html"), "utf8"))}\n  </head>`);
  copyFileSync(fileURLToPath(new URL("../docs/playground.png", import.meta.url)), join(folder, PICTURE));
} catch (error) {
  console.error(`Can't add the address to ${folder}/: ${error.message}`);
  process.exit(1);
}

function change(name, from, to) {
  const file = join(folder, name);
  const text = readFileSync(file, "utf8");
  const changed = text.replace(from, () => to);
  if (changed === text) throw new Error(`${name} has no ${from}, which xtask/address.mjs looks for.`);
  writeFileSync(file, changed);
}

/** Open Graph, which the others read, too; and that the picture is to be large. */
function preview(page) {
  const tags = {
    "og:type": "website",
    "og:url": address,
    "og:title": page.match(/<title>([^<]+)/)[1],
    "og:description": page.match(/name="description"\s+content="([^"]+)"/)[1],
    "og:image": address + PICTURE,
    "og:image:alt": "Five servers in a ring, the leader's messages on their way, and what has just happened",
  };
  const all = Object.entries(tags).map(([name, content]) => `    <meta property="${name}" content="${content}" />`);
  return [...all, `    <meta name="twitter:card" content="summary_large_image" />`].join("\n").trimStart();
}
