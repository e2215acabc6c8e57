// The property test of the service worker: whatever happens between a visitor, a host and a network, only our files are stored, a whole copy
// opens offline until its owner removes it, and a good network brings the newest version. tests/page/offline.test.mjs has a browser.
import assert from "node:assert/strict";
import { setMaxListeners } from "node:events";
import { test } from "node:test";
import { bundle } from "../../xtask/esbuild.mjs";
import { IS_WHOLE, sampleOf } from "../sweep.mjs";
import { ADDRESSES, EDITS } from "./worker-hosts.mjs";
import { buildOf, LESSONS, TOP, World } from "./worker-world.mjs";

// Many downloads listen to one signal.
setMaxListeners(100);

const CODE = await bundle("service-worker/main.js", { options: { format: "iife", minify: false } });
const BUILDS = await Promise.all([0, 1, 2, 3, 4, 5].map(buildOf));
const TROUBLES = ["html", "404", "503", "redirect", "hang", "stall", "cut", "down", "stale"];
const FOLDERS = ["", "zh/"];
const LINKS = ["course", "course/", "check.html", "check", "check/", "manual", "zh", "zh/learn/one"];
const RELEASED_CACHE = `raft-playground ${TOP} app-ffffffffffff`;

/** Whether a text is a whole file of one of these builds. A host may have edited it, unless it is a shell. */
function isOurs(path, text, builds = BUILDS) {
  const own = path === "course/" ? "course.html" : path;
  const edits = /shell/.test(path) ? [EDITS.nothing] : Object.values(EDITS);
  return builds.some(({ files }) => files.has(own) && edits.some((edit) => edit(files.get(own), TOP + own) === text));
}
const works = ({ version, files }) =>
  version && files.every(([path, text]) => isOurs(path, text) && (!/app-/.test(text) || text.includes(version)));

/** Park and Miller's generator. */
function diceOf(seed) {
  let state = (seed * 2_654_435_761) % 2_147_483_647;
  const below = (count) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % count;
  };
  return { below, pick: (list) => list[below(list.length)] };
}

/** Plays a random history, and throws at the first claim that fails. */
async function play(code, seed) {
  const { below, pick } = diceOf(seed);
  const world = new World(code, BUILDS[0]);
  /** The languages that the owner has asked for, and those whose copy was whole. */
  const [chosen, whole] = [new Set(), new Set()];
  if (below(4) === 0) {
    const poisoned = ["raft-playground.js", "site/shell-2.html", "app-ffffffffffff/playground.js", "wanted?"];
    world.caches.set(RELEASED_CACHE, new Map(poisoned.map((path) => [TOP + path, "Please sign in"])));
    chosen.add("");
  }

  const visit = () => world.visit(pick(FOLDERS), pick(LESSONS));
  const after = async (turns, act) => {
    for (let left = turns; left > 0; left -= 1) await new Promise(setImmediate);
    return act();
  };
  const store = async (folder) => (await world.ask({ action: "store", folder })).isWanted && chosen.add(folder);
  const remove = async (folder) => {
    whole.delete(folder);
    await world.ask({ action: "remove", folder });
  };
  const removed = async (folder, ...meanwhile) => {
    await Promise.all(meanwhile);
    chosen.delete(folder);
    const files = [...world.caches.values()].flatMap((texts) => [...texts.keys()]);
    if (chosen.size === 0)
      assert.equal(
        files.find((address) => /lessons|manual/.test(address)),
        undefined,
        "Remove leaves no file",
      );
  };
  const STEPS = {
    visit,
    "visit again": visit,
    deploy() {
      [world.earlier, world.build] = [world.build, pick(BUILDS)];
    },
    "change the host": () => Object.assign(world, { edit: pick(Object.values(EDITS)), addressOf: pick(Object.values(ADDRESSES)) }),
    "follow links": () => Promise.all(LINKS.map((path) => world.request(path, "navigate"))),
    "let the network fail"() {
      const [trouble, share, start] = [pick(TROUBLES), pick([1, 1, 3, 12]), pick([0, 0, 1, 2, 9, 20])];
      let count = 0;
      // A 404 for the worker alone is how a host removes it.
      const isMeant = (path) => trouble === "404" && share > 1 && path === "service-worker.js";
      world.trouble = (path) => (++count > start && below(share) === 0 && !isMeant(path) ? trouble : undefined);
    },
    "fill the disk"() {
      world.quota = [...world.caches.values()].reduce((sum, { size }) => sum + size, below(12));
    },
    mend: () => Object.assign(world, { trouble: () => undefined, quota: Infinity }),
    "deploy and visit"() {
      STEPS.deploy();
      return visit();
    },
    store: () => store(pick(FOLDERS)),
    "store during an update": () => Promise.all([STEPS.deploy(), world.update(), after(below(6), STEPS.store)]),
    "stop the workers": () => Promise.all([STEPS["deploy and visit"](), after(below(12), () => world.stopWorkers())]),
    reload: () => world.ask({ action: "reload" }).then(visit),
    cancel: (folder = pick(FOLDERS)) =>
      world.active &&
      removed(
        folder,
        store(folder),
        after(below(4), () => remove(folder)),
      ),
    "remove during an update": (folder = pick(FOLDERS)) =>
      world.active &&
      below(2) &&
      removed(
        folder,
        STEPS.deploy(),
        world.update(),
        after(below(6), () => remove(folder)),
      ),
  };

  async function checkClaims() {
    for (const [name, texts] of world.caches) {
      const builds = BUILDS.filter(({ listing }) => name.includes(listing.build));
      for (const [address, text] of name === RELEASED_CACHE ? [] : texts) {
        assert.ok(address.includes("wanted?") || isOurs(address.slice(TOP.length), text, builds), `only its build is stored: ${address}`);
      }
    }
    const { trouble, kept } = world;
    Object.assign(world, { trouble: () => "down", kept: new Map() });
    for (const folder of FOLDERS) {
      const { isWanted, missing } = await world.ask({ action: "look", folder });
      if (world.active) assert.equal(isWanted, chosen.has(folder), "the owner's choice counts");
      if (isWanted && missing === 0) whole.add(folder);
      if (!whole.has(folder)) continue;
      assert.equal(missing, 0, "a whole copy stays whole");
      assert.ok(works(await world.open(folder, pick(LESSONS), pick(["/", ""]))), "a whole copy opens offline");
    }
    Object.assign(world, { trouble, kept });
  }

  STEPS["change the host"]();
  const history = [];
  try {
    for (let left = 25; left > 0; left -= 1) {
      history.push(pick(Object.keys(STEPS)));
      await world.finish(Promise.resolve(STEPS[history.at(-1)]()).then(checkClaims));
    }
    history.push("mend, and visit twice");
    STEPS.mend();
    await world.finish(visit());
    const second = await world.finish(visit());
    assert.ok(works(second), "the second visit works");
    assert.ok(isOurs(second.page.match(/<([\w./-]*) of /)[1], second.page, [world.build]), "the second visit has the newest version");
    await world.finish(checkClaims());
    assert.deepEqual(whole, chosen, "what is wanted becomes whole");
    assert.equal(world.caches.size, 1, "no other version takes up room");
    await world.finish(Promise.all([STEPS["follow links"](), world.request("course.html", "navigate")]));
    world.trouble = () => "down";
    assert.ok((await world.finish(STEPS["follow links"]())).every(Boolean), "a visited page opens offline at each of its addresses");
  } catch (error) {
    throw new Error(`seed ${seed}: ${error.message}\n${history.join(", ")}`, { cause: error });
  }
}

test("no visits, deployments, rollbacks, hosts, bad answers and full disks cost a copy, or keep the newest version away", async () => {
  for (let seed = 1; seed <= (IS_WHOLE ? 300 : 20); seed += 1) await play(CODE, seed);
});

test("wrong bytes are told from a download that fails", async () => {
  for (const [trouble, expected] of Object.entries({ html: true, cut: true, 503: false, down: false })) {
    const world = new World(CODE, BUILDS[0]);
    await world.update();
    world.trouble = () => trouble;
    const { failure, isChanged = false } = await world.ask({ action: "store", folder: "" });
    assert.deepEqual([failure, isChanged], ["NetworkError", expected], trouble);
  }
});

const PLANTED = {
  "stores what doesn't match": ["response.status === 200 && await isOurs(path, body)", "response.status === 200"],
  "trusts an earlier cache": ["body && await isOurs(path, body) ? response", "body ? response"],
  "believes the browser's own cache": ['["default", "reload"]', '["default"]'],
  "takes over after a failed download": ["if (isWanted || isOfNetwork(error)) throw error;", "if (!isOfNetwork(error)) throw error;"],
  "takes over without room": ["if (isWanted || isOfNetwork(error)) throw error;", "if (isOfNetwork(error)) throw error;"],
  "believes any 404": ['version && isGone && versionFrom(await ask("version.txt")) === version', "isGone"],
  "waits for a host that hangs": ["let timer = setTimeout(abort, SILENCE_MS);", "let timer;"],
  "doesn't go on by itself": ['host === "current" && (await missing(', "false && (await missing("],
  "removes only its own files": ["await deleteCaches((await ourCaches()).filter((name) => name !== CACHE));", ""],
  "refuses a page that the host has edited": ["text.match(SEAL)?.[1]", 'text.startsWith("<" + path) && text.match(SEAL)?.[1]'],
  "stores a page that is cut off": ["{8})-->/", "{8})/"],
  "takes any seal for the right one": ["text.match(SEAL)?.[1]", "SEAL.test(text) && HASHES[path]"],
  "stores a shell that the host has edited": [
    "text.match(SEAL)?.[1]",
    "(SHELL.test(path) && /href='/.test(text) ? HASHES[path] : text.match(SEAL)?.[1])",
  ],
  "has no spare for a shell": ["[path, spareOf(path)]", "[path]"],
  "redirects in a circle": ["event.respondWith(page(`", "event.respondWith(((to) => Response.redirect(TOP + to))(`"],
  "knows no page without .html": ["isKnown(withHtml(path))", "false"],
  "refuses course.html for course/": [", HASHES[withHtml(path)]", ""],
};

for (const [bug, [right, wrong]] of sampleOf(Object.entries(PLANTED), 4)) {
  test(`the property test finds a worker that ${bug}`, async () => {
    assert.ok(CODE.includes(right), right);
    await assert.rejects(async () => {
      for (let seed = 1; seed <= 200; seed += 1) await play(CODE.replace(right, wrong), seed);
    }, /^Error: seed/);
  });
}
