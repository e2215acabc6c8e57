// Creates an npm package from the built page, with the element, the page, a command that serves it, and `raft-lab`.
//
//     node xtask/npm.mjs DIRECTORY PACKAGE LAB [URL]
//
// Reads the built page in DIRECTORY and `raft-lab` for Node.js in LAB, writes the folder PACKAGE, and prints its size.
import { chmodSync, cpSync, mkdirSync, readdirSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { judgingScript, scripts } from "./scripts/bundles.mjs";
import { read, writeAll } from "./site/html.mjs";
import { addTeachersPages, startPage } from "./site/places.mjs";
import { render } from "./site/template.mjs";
import { LAYOUT_FILE, versionOf } from "./version.mjs";

/** What is added to the built page, and where it is in the repository. */
const OURS = {
  "raft-playground.d.ts": "www/element/raft-playground.d.ts",
  "host.d.ts": "www/element/host.d.ts",
  "serve.mjs": "xtask/npm_serve.mjs",
  ...Object.fromEntries(["raft-lab", "judge", "frame"].map((name) => [`raft-lab/${name}.mjs`, `lab/node/${name}.mjs`])),
  "README.md": "xtask/npm.md",
  "LICENSE-MIT": "LICENSE-MIT",
  "LICENSE-APACHE": "LICENSE-APACHE",
};
/** lab/node/judge.mjs imports it. */
const JUDGING = "raft-lab/judging.js";
/** The single file and the kit hold everything a second time, and the pages of text are for a website (xtask/site.mjs). */
const LEFT_OUT =
  /^(npm|raft-playground(\.html|-kit\.zip)|\..*|site|zh|manual|glossary|paxos|offline|404\.html|sitemap\.xml|(robots|version)\.txt|service-worker\.js|manifest\.json)$/;

const [dist, folder, lab, url] = process.argv.slice(2);

try {
  await createPackage();
} catch (error) {
  console.error(`Can't create the npm package from ${dist}/: ${error instanceof Error ? error.message : error}`);
  process.exit(1);
}

async function createPackage() {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  const version = versionOf(dist);
  const leftOut = [version, ...(read("www/site/routes.txt").match(/^\w+/gm) ?? [])];
  for (const name of readdirSync(dist)) {
    if (!LEFT_OUT.test(name) && !leftOut.includes(name)) cpSync(join(dist, name), join(folder, name), { recursive: true });
  }
  // Each version of the package has its own files, and bundlers name them, so there is no folder for the version.
  cpSync(join(dist, version), folder, { recursive: true });
  const layout = JSON.parse(read(join(dist, LAYOUT_FILE)));
  writeAll(folder, await scripts(layout));
  // Bundlers wouldn't find the file of each lesson, so the program takes the part with all of them (www/element/program/addresses.js).
  rmSync(join(folder, "lessons"), { recursive: true });
  // They wouldn't find the openings either, so a lesson shows only its name while it loads.
  rmSync(join(folder, "openings"), { recursive: true });
  // The package has no folder for each place of the site.
  rmSync(join(folder, "write/index.html"));
  const site = { url, hasFolders: false };
  writeAll(folder, { "index.html": render(site, startPage()), "package.json": manifest() });
  addTeachersPages(folder, site);
  cpSync(lab, join(folder, "raft-lab"), { recursive: true });
  writeAll(folder, { [JUDGING]: await judgingScript(layout, JUDGING) });
  for (const [name, from] of Object.entries(OURS)) cpSync(from, join(folder, name));
  for (const command of ["serve.mjs", "raft-lab/raft-lab.mjs"]) chmodSync(join(folder, command), 0o755);
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" })
    .map((name) => statSync(join(folder, name)))
    .filter((file) => file.isFile());
  const bytes = files.reduce((sum, { size }) => sum + size, 0);
  console.log(`${folder} is an npm package: ${files.length} files, ${bytes.toLocaleString("en")} bytes`);
}

/** That of the repository, which npm reads when it installs from git, seen from within the package. */
function manifest() {
  const text = read("package.json").replaceAll("./dist/npm/", "./");
  const { files, scripts: _, devDependencies, ...rest } = JSON.parse(text);
  return `${JSON.stringify(rest, null, 2)}\n`;
}
