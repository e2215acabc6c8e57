// A part fills in a `linked!` hook of the main bundle by calling its link function (player/src/linked.rs). Without that call, the page
// would lack labels or counts in silence. The compiler drops a function that nothing calls, so the release build shows who links what.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { test } from "node:test";

const BUILT = resolve(process.env.CARGO_TARGET_DIR ?? "target", "parts");
const CRATES = { src: "raft_playground", "player/src": "player" };

/** Lessons and figures both follow the steps of a scenario. */
const WITH_STEPS = ["figure", "lesson"];
/** The parts that need each hook. */
const NEEDED_BY = {
  "player::account::link": ["playing"],
  "player::named::step::link_steps": WITH_STEPS,
  "player::reading::questions::link_reasons": ["cards"],
  "player::replay::link": ["cards"],
  "raft_playground::features::logs::counts::link_counts": ["inside", "playing"],
  "raft_playground::features::logs::steps::link_steps": WITH_STEPS,
  "raft_playground::features::page::plan::link_planner": WITH_STEPS,
  "raft_playground::features::server::command::link_settings": ["inside"],
  "raft_playground::features::stage::focus::link_episodes": ["playing"],
  "raft_playground::features::stage::focus::link_sight": ["inside"],
  "raft_playground::features::stage::focus::step::link_sentences": WITH_STEPS,
  "raft_playground::features::stage::picture::link_pad": ["playing"],
  "raft_playground::features::stage::picture::link_planned": WITH_STEPS,
};

/** The full names of the link functions in the source. */
function hooks() {
  return Object.entries(CRATES).flatMap(([folder, crate]) =>
    readdirSync(folder, { recursive: true })
      .filter((file) => file.endsWith(".rs"))
      .flatMap((file) => {
        const module = [crate, ...file.replace(/\.rs$/, "").split(/[/\\]/)].join("::");
        const calls = readFileSync(`${folder}/${file}`, "utf8").matchAll(/^\w+::linked! \{.*?fn (\w+)\(\);\s*\}/gms);
        return [...calls].map(([, link]) => `${module}::${link}`);
      }),
  );
}

/** The beginning of a function's symbol, in which each part of its path follows that part's length. */
const mangled = (path) => `_ZN${path.replace(/(\w+)(::)?/g, (_, name) => name.length + name)}17h`;

test("the table has each hook of the source", () => {
  assert.deepEqual(hooks().sort(), Object.keys(NEEDED_BY).sort());
});

for (const [hook, parts] of Object.entries(NEEDED_BY)) {
  test(`${hook} is called by ${parts.join(" and ")}`, () => {
    const lacksHook = (part) => !readFileSync(`${BUILT}/${part}.tsv`, "utf8").includes(mangled(hook));
    assert.deepEqual(parts.filter(lacksHook), []);
  });
}
