// Tells the element the address where the site is published, so that the links of an embedded playground lead there.
//
//     node xtask/address.mjs DIRECTORY URL
import { existsSync } from "node:fs";
import { join } from "node:path";
import { part, read, write } from "./site/html.mjs";

const [dist, address] = process.argv.slice(2);
// In a finished build, raft-playground.js includes element.js: see pack.mjs.
const file = join(dist, existsSync(join(dist, "element.js")) ? "element.js" : "raft-playground.js");
const script = read(file);
write(
  file,
  script.replace(part(script, /\bimport\.meta\.url\.match\(.*?\?\? ?""/), () => JSON.stringify(address)),
);
