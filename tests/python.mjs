/** The interpreter, which `cargo xtask test` names in `PYTHON`. */
export const PYTHON = process.env.PYTHON ?? (process.platform === "win32" ? "python" : "python3");
