// The program, its styles and all that its scripts load are in a folder whose name has a digest of them. So a browser that still has
// an older script never gets a newer program with it, and can keep the files for ever.
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";

/** The file in a built page that lists the files of the program, so that npm.mjs can build the scripts without that folder. */
export const LAYOUT_FILE = ".layout.json";

/** In hexadecimal digits. @param {(string | Buffer)[]} contents */
export const digestOfFiles = (contents) => contents.reduce((hash, content) => hash.update(content), createHash("sha256")).digest("hex");

/**
 * The folder with the program, in a built page.
 *
 * @param {string} folder
 */
export const versionOf = (folder) => (existsSync(folder) ? readdirSync(folder) : []).find((name) => /^app-[0-9a-f]{12}$/.test(name)) ?? ".";

/** The date of the latest commit, as `raft-lab --version` prints it (lab/build.rs). Empty outside a clone. */
export const VERSION_DATE = spawnSync("git", ["log", "-1", "--format=%cs"], { encoding: "utf8" }).stdout?.trim() ?? "";
