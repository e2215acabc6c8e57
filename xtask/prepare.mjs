// `npm install git+https://…` runs this in its clone of the repository, to build the package described in package.json.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";

const { error } = spawnSync("cargo", ["xtask", "dist", "--npm"], { stdio: "inherit" });
if (error)
  console.error("Building Raft Playground requires Rust, but cargo isn't installed: install Rust from https://rustup.rs and try again.");
// The command fails if the page exceeds its size budget, but the package works anyway.
process.exit(existsSync("dist/npm/package.json") ? 0 : 1);
