// The files that visitors drop on the page: scenarios, logs and sessions of this repository, and halves of them.
import { readFileSync, readdirSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";

const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const SESSIONS = "tests/released/links.json";
const HALF = "half of ";

const inFolder = (folder, end) =>
  readdirSync(ROOT + folder)
    .filter((name) => name.endsWith(end))
    .map((name) => `${folder}/${name}`);

/** The names of all files. A session is named after its place in the list of released links. */
export function names() {
  const sessions = JSON.parse(readFileSync(ROOT + SESSIONS, "utf8")).map((_, at) => `${SESSIONS}#${at}`);
  const whole = [
    ...inFolder("scenarios", ".raft"),
    ...inFolder("scenarios/regressions", ".raft"),
    ...inFolder("tests/trace", ".jsonl"),
    ...sessions,
  ];
  return [...whole, ...whole.map((name) => HALF + name)];
}

export async function bytesOf(name) {
  if (name.startsWith(HALF)) {
    const whole = await bytesOf(name.slice(HALF.length));
    return whole.subarray(0, whole.length / 2);
  }
  const [file, place] = name.split("#");
  const bytes = await readFile(ROOT + file);
  return place ? Buffer.from(JSON.parse(bytes)[place].session) : bytes;
}

/** Every statement of the lessons. */
export function statements() {
  const texts = inFolder("scenarios", ".raft").map((name) => readFileSync(ROOT + name, "utf8"));
  return [
    ...new Set(
      texts
        .flatMap((text) => text.split("\n"))
        .map((line) => line.trim())
        .filter(Boolean),
    ),
  ];
}
