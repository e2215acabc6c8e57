// Packs the files of a release, and lists their checksums.
//
//     node xtask/release.mjs SITE PACKAGE FOLDER
//
// Reads the built site in SITE and the npm package in PACKAGE, replaces FOLDER, and prints the size of each file.
import { execSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { KIT } from "./kit.mjs";
import { packages, zip } from "./scorm.mjs";
import { writeAll } from "./site/html.mjs";

const SINGLE_FILE = "raft-playground.html";

const [site, npmPackage, folder] = process.argv.slice(2);

function siteArchive() {
  const paths = readdirSync(site, { recursive: true, encoding: "utf8" }).map((path) => path.replaceAll("\\", "/"));
  const pages = paths.filter((path) => !/^(npm\/|\.)/.test(path) && statSync(join(site, path)).isFile()).sort();
  const sources = [...pages.map((path) => [path, join(site, path)]), ...["LICENSE-MIT", "LICENSE-APACHE"].map((name) => [name, name])];
  return zip(Object.fromEntries(sources.map(([path, source]) => [`raft-playground/${path}`, readFileSync(source)])));
}

// On Windows, only a shell can start npm.
const tarball = String(execSync("npm pack --silent", { cwd: npmPackage })).trim();
const files = {
  "raft-playground-site.zip": siteArchive(),
  [KIT]: readFileSync(join(site, KIT)),
  [SINGLE_FILE]: readFileSync(join(site, SINGLE_FILE)),
  ...packages(site),
  [tarball]: readFileSync(join(npmPackage, tarball)),
};
const sums = Object.entries(files).map(([name, bytes]) => `${createHash("sha256").update(bytes).digest("hex")}  ${name}\n`);
rmSync(folder, { recursive: true, force: true });
writeAll(folder, { ...files, SHA256SUMS: sums.join("") });

console.log(`${folder} has these files, and their checksums in SHA256SUMS:`);
for (const [name, bytes] of Object.entries(files)) console.log(`${(bytes.length / 1e6).toFixed(1).padStart(7)} MB  ${name}`);
