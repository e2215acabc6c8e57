// `npm install git+https://…` runs this in its clone of the repository, to build the package described in package.json.
import { spawnSync } from "node:child_process";
import { relative } from "node:path";

// npm also runs it after `npm install` in the repository itself, which should only install the packages.
const { INIT_CWD = "..", npm_command: command = "" } = process.env;
if (["install", "ci"].includes(command) && relative(".", INIT_CWD) === "") process.exit();

const { error, status } = spawnSync("cargo", ["xtask", "dist", "--npm"], { stdio: "inherit" });
if (error)
  console.error("Building Raft Playground requires Rust, but cargo isn't installed: install Rust from https://rustup.rs and try again.");
process.exit(status ?? 1);
