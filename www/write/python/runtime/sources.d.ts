// The build generates this module from the Python files in this folder, and from lab/adapters/raft.py (xtask/python.mjs).

/** The source of each of our Python modules, by its name. */
export const SOURCES: Record<string, string>;
