// Offers to add the work that a visitor brings from the site's old address (www/site/moving.js), and leads on.
import { importFrom } from "../element/program/import.js";
import { tr } from "../language/tr.js";
import { digestOf } from "../service-worker/hash.js";
import { unpack } from "../write/storage/packed.js";
import { OURS, storedData } from "./moving.js";

/** More than browsers store for one address. */
const MAX_LENGTH = 2e7;
/** Under this key is a digest of the work that was added, so that an old bookmark doesn't offer it again. */
const BROUGHT = `${OURS}brought`;
const WORK = /^raft-playground (progress|write|homework)(?: (.+))?$/;
/** These are only added under keys that are free. */
const DRAFT = /^raft-playground (draft|figure|answers) /;
const PREFERENCES = [`${OURS}language`, `${OURS}habits`];

const by = (/** @type {string} */ id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {URLSearchParams} luggage
 * @param {{ top: string, version: string, orderCopy: () => Promise<unknown> }} site
 */
export async function arrive(luggage, { top, version, orderCopy }) {
  const address = top + (luggage.get("to") ?? "");
  /** @type {Record<string, string> | undefined} */
  const data = await unpack(luggage.get("data") ?? "", MAX_LENGTH)
    .then((text) => ({ ...JSON.parse(text) }))
    .catch(() => undefined);
  const own = storedData();
  const work = Object.entries(data ?? {}).filter(([key]) => WORK.test(key) || DRAFT.test(key));
  // Browsers list their keys in any order.
  const digest = await digestOf(new TextEncoder().encode(JSON.stringify(work.toSorted())));
  const isHere = own[BROUGHT] === digest || (work.every(([key, text]) => text === own[key]) && !luggage.has("copy"));
  // The visitor is still at the old address if the network has failed on the way.
  if (luggage.get("from") === top || (data && isHere)) return location.replace(address);

  const fail = (/** @type {unknown} */ error) => {
    by("move-failure").textContent =
      typeof error === "string" ? error : tr("That didn't work. Your work is still saved at the old URL. Open that URL again.");
  };
  const bring = async () => {
    for (const key of PREFERENCES) if (data?.[key] && !own[key]) localStorage.setItem(key, data[key]);
    for (const [key, text] of work) if (DRAFT.test(key) && !(key in own)) localStorage.setItem(key, text);
    await add(work, `${top}${version}/files.js`);
    if (luggage.has("copy")) await orderCopy();
    localStorage.setItem(BROUGHT, digest);
    location.replace(address);
  };
  by("text").classList.add("arriving");
  by("moved").hidden = false;
  by("moved-copy").hidden = !luggage.has("copy");
  by("go-on").setAttribute("href", address);
  by("bring").hidden = !data;
  by("bring").addEventListener("click", () => bring().catch(fail));
  if (data) by("bring").focus();
  else fail(undefined);
}

/**
 * Merges as *Load progress* does, so nothing here is lost, and no code runs before the visitor says so.
 *
 * @param {[string, string][]} work
 * @param {string} loader the address of www/element/program/load.js
 */
async function add(work, loader) {
  const lines = [];
  for (const [key, text] of work) {
    const [, kind, name] = key.match(WORK) ?? [];
    if (kind === "progress") lines.push(...text.trim().split("\n").slice(1));
    for (const [task, fields] of kind === "write" ? Object.entries(JSON.parse(text)) : []) {
      lines.push(`write ${JSON.stringify({ ...fields, task, for: name })}`);
    }
    if (kind === "homework") lines.push(`homework ${JSON.stringify({ lessons: name, stored: JSON.parse(text) })}`);
  }
  if (lines.length === 0) return;
  /** @type {typeof import("../element/program/load.js")} */
  const { load } = await importFrom(loader);
  await (await load(0, document.documentElement.lang)).transfer_progress(`raft-progress 1\n${lines.join("\n")}\n`);
}
