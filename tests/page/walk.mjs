// Random walks through the built page (after cargo xtask dist), or the steps of an earlier one again:
//
//     node tests/page/walk.mjs [--browser NAME] [--from SEED] [--seeds N] [--steps N] [--minutes N]
//     node tests/page/walk.mjs [--browser NAME] FILE
//
// A walk that fails is shortened to the steps that matter. They are printed and saved as a file, to be taken again.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { parseArgs } from "node:util";
import { happensAgain, repeat, wander } from "./walk/one.mjs";
import { shorten } from "./walk/shorten.mjs";
import { read } from "./walk/step.mjs";
import { NAMES, isSlow, start } from "./walk/visitor.mjs";

const FOLDER = "target/walks";
/** How long shortening a walk may take. */
const SHORTENING_MS = 300_000;
/** A task that takes longer is a fault. An unoptimised build needs another limit. */
const HOW = { longestMs: Number(process.env.LONGEST_MS ?? 1_000) };

const text = { type: "string" };
const options = {
  browser: { ...text, default: "chromium" },
  from: { ...text, default: "1" },
  seeds: text,
  steps: { ...text, default: "100" },
  minutes: text,
};

function understand() {
  const { values, positionals } = parseArgs({ options, allowPositionals: true });
  const { browser, ...numbers } = values;
  if (!NAMES.includes(browser)) throw new Error(`Unknown browser: ${browser}. Use ${NAMES.join(", ")}.`);
  for (const [name, value] of Object.entries(numbers)) {
    if (!/^\d{1,9}$/.test(value)) throw new Error(`--${name} ${value}: use a whole number.`);
    numbers[name] = Number(value);
  }
  if (positionals.length > 1) throw new Error("Only one file can be walked at a time.");
  return { browser, file: positionals[0], ...numbers };
}

const minutes = (ms) => `${(ms / 60_000).toFixed(1)} min`;

async function walkMany(visitor, { from, seeds, steps, minutes: limit }) {
  const begun = Date.now();
  const most = seeds ?? (limit ? Infinity : 100);
  const end = limit ? begun + limit * 60_000 : Infinity;
  let [walks, taken, failed, told] = [0, 0, 0, begun];
  const tally = () => `${walks} walks, ${taken} steps, ${failed} failed, ${minutes(Date.now() - begun)}`;
  for (let seed = from; walks < most && Date.now() < end; seed += 1) {
    const { lines, problem } = await wander(visitor, seed, { ...HOW, steps });
    walks += 1;
    taken += lines.length - 1;
    if (problem && (await explain(visitor, seed, lines, problem))) failed += 1;
    if (Date.now() - told > 60_000) {
      console.log(`${tally()}; seed ${seed}`);
      told = Date.now();
    }
  }
  console.log(`\n${visitor.name}: ${tally()}`);
  return failed === 0;
}

/** Prints the steps that lead to a fault. False if there is none: the machine was busy. */
async function explain(visitor, seed, lines, problem) {
  console.log(`\n✖ seed ${seed}, after ${lines.length - 1} steps: ${problem}`);
  const end = Date.now() + SHORTENING_MS;
  const fails = async (steps) => Date.now() < end && happensAgain(visitor, steps, problem, HOW);
  const isSure = await fails(lines);
  if (!isSure && isSlow(problem)) {
    console.log("  It does not happen again, so the machine was busy.");
    return false;
  }
  const steps = isSure ? await shorten(lines, fails) : lines;
  const file = `${FOLDER}/${visitor.name}-${seed}.walk`;
  await mkdir(FOLDER, { recursive: true });
  await writeFile(file, `# ${problem.split("\n")[0]}\n${steps.join("\n")}\n`);
  const title = isSure ? "These steps are enough:" : "It did not happen again with the same steps:";
  console.log([`  ${title}`, ...steps.map((step) => `    ${step}`), `  To take them again: cargo xtask walk ${file}`].join("\n"));
  return true;
}

async function walkAgain(visitor, file) {
  const steps = read(await readFile(file, "utf8"));
  const { taken, problem } = await repeat(visitor, steps, HOW);
  console.log(problem ? `✖ step ${taken}, ${steps[taken]}: ${problem}` : `✔ ${steps.length - 1} steps`);
  return !problem;
}

try {
  const { browser, file, ...how } = understand();
  const visitor = await start(browser);
  const isFine = file ? await walkAgain(visitor, file) : await walkMany(visitor, how);
  await visitor.stop();
  process.exitCode = isFine ? 0 : 1;
} catch (error) {
  console.error(`error: ${error.message}`);
  process.exitCode = 2;
}
