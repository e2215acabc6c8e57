// Searches the manual, the glossary and Raft and Paxos. xtask/site/manual.mjs lists their sections.
import MiniSearch from "minisearch";
import stopWords from "../../crates/lessons/stop-words.txt";
import { element } from "../screens.js";
import { tr } from "../tr.js";

/** @typedef {{ id: string, page: string, heading: string, text: string }} Section its id is its address */

const MAX_RESULTS = 6;
const EXCERPT_LENGTH = 170;
/** People ask questions, and these words of a question are everywhere. */
const STOP_WORDS = new Set(stopWords.split(/\s/));

/** @type {Promise<MiniSearch<Section>> | undefined} */
let index;

/** @param {string} word */
const termOf = (word) => (STOP_WORDS.has(word.toLowerCase()) ? null : word.toLowerCase());
/** @param {string} text Chinese has no spaces, and most of its words have two characters. */
const tokenize = (text) =>
  text.replace(/\p{sc=Han}(?=(\p{sc=Han})?)/gu, (one, next) => (next ? ` ${one}${next} ` : " ")).split(/[\n\r\p{Z}\p{P}]+/u);
/** @param {string} text */
const termsOf = (text) =>
  [
    ...new Set(
      tokenize(text)
        .flatMap((word) => word.split(/[^\p{L}\p{N}]+/u))
        .map(termOf),
    ),
  ].filter(Boolean);

/** @param {URL} root */
async function load(root) {
  const search = new MiniSearch({
    fields: ["page", "heading", "text"],
    storeFields: ["page", "heading", "text"],
    tokenize,
    processTerm: termOf,
    // The beginning of a page is the best place to start.
    searchOptions: { boost: { page: 3, heading: 4 }, boostDocument: (id) => (id.includes("#") ? 1 : 2) },
  });
  await search.addAllAsync(await (await fetch(new URL("site/sections.json", root))).json(), { chunkSize: 50 });
  return search;
}

/**
 * A heading and a list of the best sections, or nothing.
 *
 * @param {string} words
 * @param {URL} root the top folder of the site
 */
export async function results(words, root) {
  index ??= load(root);
  const search = await index.catch((error) => {
    index = undefined;
    throw error;
  });
  /** @param {string} word one that no section has may be unfinished, or spelled in another way */
  const isUnknown = (word) => word.length > 2 && search.search(word).length === 0;
  const some = search.search(words, { prefix: isUnknown, fuzzy: (word) => word.length > 7 && isUnknown(word) && 1 });
  // As for lessons: those with the most of the words, and at least half.
  const wanted = termsOf(words);
  /** @param {import("minisearch").SearchResult} result */
  const isNamed = ({ heading }) => termsOf(heading).every((term) => wanted.includes(term));
  const most = Math.max(wanted.length / 2, ...some.map(({ queryTerms }) => queryTerms.length));
  const best = some.filter(({ queryTerms }) => queryTerms.length >= most);
  const found = best.slice(0, best.length && isNamed(best[0]) ? MAX_RESULTS / 2 : MAX_RESULTS);
  const items = found.map(({ id, page, heading, text, terms }) =>
    element("li", {}, [
      element("a", { href: new URL(id, root).href }, [heading]),
      element("small", {}, [page === heading ? "" : page]),
      element("p", {}, [excerpt(text, terms[0])]),
    ]),
  );
  // A section that is named after the words answers better than any lesson: www/tools.css puts it first.
  if (found.length && isNamed(found[0])) items[0].className = "named";
  return items.length ? [element("h3", {}, [tr("To read")]), element("ul", { className: "lessons" }, items)] : [];
}

/**
 * Some of a text, from the sentence that has a word.
 *
 * @param {string} text
 * @param {string} word
 */
function excerpt(text, word) {
  const at = Math.max(0, text.toLowerCase().indexOf(word));
  const sentence = text.lastIndexOf(". ", at);
  const rest = text.slice(sentence < 0 ? 0 : sentence + 2);
  return rest.length <= EXCERPT_LENGTH ? rest : `${rest.slice(0, rest.lastIndexOf(" ", EXCERPT_LENGTH))} …`;
}
