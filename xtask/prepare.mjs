// `npm install git+https://…` runs this in its clone of the repository, to build the package described in package.json.
import { spawnSync } from "node:child_process";

const { error, status } = spawnSync("cargo", ["xtask", "dist", "--npm"], { stdio: "inherit" });
if (error)
  console.error("Building Raft Playground requires Rust, but cargo isn't installed: install Rust from https://rustup.rs and try again.");
process.exit(status ?? 1);
