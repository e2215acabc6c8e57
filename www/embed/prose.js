// Text that controls a playground, and text that follows it. It is plain HTML, which also works without this script:
//
//     <button data-raft="crash leader">crash the leader</button>      runs statements of the scenario language
//     <a href="#figure" data-raft-go="2.4s">the moment</a>            goes to a moment
//     <p data-raft-show="S3 leads">Well done.</p>                     appears once the condition is true
//     Now <span data-raft-value="leader">a server</span> leads.       always shows the current value
//
// data-raft-for="id" selects a playground. Without it, the only one nearby is used: in the same figure or section, or
// else on the page. Rejected statements are reported next to the text, and the author finds mistakes in the console.
// Everything is written as text, never as markup, and no node of the host page is removed, because a framework may
// own it.

import { forAuthors } from "../element/facade.js";

const ACT = "data-raft";
const GO = "data-raft-go";
const SHOW = "data-raft-show";
const VALUE = "data-raft-value";
const FOR = "data-raft-for";
const NAME = "raft-playground";
/** After each of these events a condition or value may have changed. */
const CHANGES = ["ready", "change", "leader", "commit", "goal", "violation", "line"];
/** During playback they are also checked at this interval. */
const LOOK_MS = 150;

/** Handles all such text in a document or a shadow root, even if it is added later. */
export function watch(root) {
  const kept = new Kept(root);
  root.addEventListener("click", act);
  // Capturing, because not all of these events bubble in a form.
  const hear = (type, heard) => root.addEventListener(type, ({ target, detail }) => isPlayground(target) && heard(target, detail), true);
  for (const type of CHANGES) hear(type, (playground) => kept.look(playground));
  hear("change", (playground, { playing }) => kept.go(playground, playing));
  hear("ready", (playground) => checkActs(root, playground));
  const add = (node) => {
    kept.add(node);
    keepFromForms(node);
    checkActs(node);
  };
  add(root);
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      const found = type === "attributes" ? [target] : addedNodes;
      for (const node of found) if (node.nodeType === Node.ELEMENT_NODE) add(node);
    }
  }).observe(root, { subtree: true, childList: true, attributeFilter: [ACT, GO, SHOW, VALUE, FOR] });
}

// ── Links and buttons ──

async function act(event) {
  const isPlain = !event.defaultPrevented && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  const found = event.composedPath().find((node) => node.matches?.(`[${ACT}], [${GO}]`));
  if (!found || !isPlain) return;
  event.preventDefault();
  forget(found);
  let playground;
  try {
    playground = playgroundOf(found);
    await check(found, playground);
  } catch (why) {
    if (!playground || playground.state) return mistake(found, why);
    return tell(found, why, "The playground could not be loaded.");
  }
  const statements = statementsOf(found).map(({ words }) => words);
  try {
    if (found.hasAttribute(GO)) await playground.seek(momentOf(found));
    if (statements.length) announce(found, await playground.run(statements.join("\n")));
  } catch ({ message }) {
    // The author needs to know which statement it was, the reader does not.
    tell(found, { message: `${ACT}, “${statements.join("; ")}”: ${message}` }, message.replace(/^line \d+: /, ""));
  }
}

/** A button in a form submits it by default, and Enter in a field presses the first such button. */
function keepFromForms(node) {
  for (const button of [...within(node, ACT), ...within(node, GO)]) {
    if (button.localName === "button" && !button.hasAttribute("type")) button.type = "button";
  }
}

const momentOf = (found) => found.getAttribute(GO).trim();

/** The statements, with line numbers if there are several lines. */
function statementsOf(found) {
  const lines = (found.getAttribute(ACT) ?? "").split("\n");
  return lines.flatMap((line, i) => {
    const place = lines.length === 1 ? "" : `, line ${i + 1}`;
    return line
      .split(";")
      .map((part) => ({ words: part.trim(), place }))
      .filter(({ words }) => words);
  });
}

/** Checks the text in advance, so that the author sees mistakes in the console: for one playground, or for all. */
function checkActs(node, only) {
  for (const found of new Set([...within(node, ACT), ...within(node, GO)])) {
    let playground;
    try {
      playground = playgroundOf(found);
    } catch {
      // The playground may be added later. Until then, a click reports that it is missing.
      continue;
    }
    if (only ? playground !== only : !playground.state) continue;
    forget(found);
    check(found, playground).catch((why) => playground.state && mistake(found, why));
  }
}

async function check(found, playground) {
  const author = playground[forAuthors];
  if (found.hasAttribute(GO)) await author.checkMoment(momentOf(found)).catch(naming(GO, momentOf(found)));
  for (const { words, place } of statementsOf(found)) await author.check(words).catch(naming(ACT + place, words));
}

/** Adds the attribute and its value to an error. */
function naming(where, words) {
  return ({ message }) => {
    throw new Error(`${where}, “${words}”: ${message}`);
  };
}

// ── Values and conditions ──

/** The texts with a value or a condition. */
class Kept {
  #root;
  #words = new Set();
  #answers = new Set();
  /** The playgrounds with changes, and those that are playing. */
  #changed = new Set();
  #going = new Set();
  #timer = null;
  #isDue = false;

  constructor(root) {
    this.#root = root;
  }

  add(node) {
    const [words, answers] = [within(node, VALUE), within(node, SHOW)];
    const found = [...words, ...answers];
    found.forEach(forget);
    for (const word of words) this.#words.add(word);
    for (const answer of answers) {
      this.#answers.add(answer);
      hide(answer);
    }
    if (found.length === 0) return;
    for (const playground of this.#root.querySelectorAll(NAME)) {
      const { state } = playground;
      if (!state) continue;
      this.look(playground);
      this.go(playground, state.playing);
    }
  }

  /** Updates the texts before the next frame, once for all changes until then. */
  look(playground) {
    // Without such texts there is nothing to do.
    if (this.#isEmpty) return;
    this.#changed.add(playground);
    if (this.#isDue) return;
    this.#isDue = true;
    requestAnimationFrame(() => this.#lookNow());
  }

  /** During playback there are no events for most changes. */
  go(playground, isPlaying) {
    if (isPlaying && !this.#isEmpty) this.#going.add(playground);
    else this.#going.delete(playground);
    if (this.#timer === null && this.#going.size) this.#timer = setTimeout(() => this.#lookAgain(), LOOK_MS);
  }

  #lookAgain() {
    this.#timer = null;
    for (const playground of this.#going) {
      this.look(playground);
      this.go(playground, playground.isConnected);
    }
    if (this.#isEmpty) this.#going.clear();
  }

  get #isEmpty() {
    return this.#words.size + this.#answers.size === 0;
  }

  #lookNow() {
    this.#isDue = false;
    // A playground that is not loaded stays that way.
    const changed = [...this.#changed].filter((playground) => playground.state);
    this.#changed.clear();
    this.#each(this.#words, VALUE, changed, async (word, playground) => {
      write(word, await playground.value(word.getAttribute(VALUE).trim()));
    });
    this.#each(this.#answers, SHOW, changed, async (answer, playground) => {
      if (!(await playground.holds(answer.getAttribute(SHOW).trim()))) return;
      this.#answers.delete(answer);
      show(answer);
    });
  }

  /** Updates all texts with this attribute. Removed ones are forgotten, and each mistake is reported once. */
  #each(all, attribute, changed, work) {
    for (const one of all) {
      if (!one.isConnected || !one.hasAttribute(attribute)) {
        all.delete(one);
        continue;
      }
      const wrong = (why) => {
        all.delete(one);
        mistake(one, why);
      };
      try {
        const playground = playgroundOf(one);
        if (!changed.includes(playground)) continue;
        // If the playground was removed or has stopped, the author cannot fix anything.
        const words = one.getAttribute(attribute).trim();
        work(one, playground)
          .catch(naming(attribute, words))
          .catch((why) => playground.state && wrong(why));
      } catch (why) {
        wrong(why);
      }
    }
  }
}

function within(node, attribute) {
  const found = [...node.querySelectorAll(`[${attribute}]`)];
  if (node.hasAttribute?.(attribute)) found.unshift(node);
  return found;
}

/** Writes a value into the existing text nodes. */
function write(word, value) {
  if (word.textContent === value) return;
  const texts = document.createTreeWalker(word, NodeFilter.SHOW_TEXT);
  const first = texts.nextNode();
  if (!first) return void word.append(value);
  first.data = value;
  while (texts.nextNode()) texts.currentNode.data = "";
}

/** The original display values of hidden texts. */
const hidden = new WeakMap();

function hide(answer) {
  if (hidden.has(answer)) return;
  const { style } = answer;
  hidden.set(answer, [style.getPropertyValue("display"), style.getPropertyPriority("display")]);
  style.setProperty("display", "none", "important");
}

function show(answer) {
  answer.style.setProperty("display", ...hidden.get(answer));
  if (!answer.getAttribute("style")) answer.removeAttribute("style");
  announce(answer, [answer.textContent]);
}

// ── Finding the playground, and messages ──

const isPlayground = (node) => node.localName === NAME;

function playgroundOf(found) {
  const id = found.getAttribute(FOR);
  const root = found.getRootNode();
  if (id !== null) {
    const named = root.getElementById?.(id) ?? document.getElementById(id);
    if (named && isPlayground(named)) return named;
    throw new Error(`${FOR}="${id}": there is no playground with this id on the page. Check the id.`);
  }
  for (let around = found; around; around = around.parentNode ?? around.host) {
    const [first, second] = around.querySelectorAll?.(NAME) ?? [];
    if (second) throw new Error(`There are several playgrounds here. Choose one with ${FOR}="its id".`);
    if (first) return first;
  }
  throw new Error("There is no playground on this page. Add a <raft-playground> element.");
}

/** Reports a mistake in the page: details for the author, and a general message for the reader. */
const mistake = (beside, why) => tell(beside, why, "This does not work because of a mistake in the page.");

/** Writes details to the console and a plain sentence next to the text. */
function tell(beside, { message }, sentence) {
  console.warn(`raft-playground: ${message}`, beside);
  note(beside, sentence);
}

const notes = new WeakMap();

/** Shows a message next to an element. */
function note(beside, text) {
  forget(beside);
  const said = Object.assign(document.createElement("span"), { lang: "en", dir: "ltr", role: "status" });
  said.className = "raft-note";
  said.style.cssText =
    "margin-inline:.4em;padding:.1em .5em;border:1px solid;border-radius:6px;font:.87em/1.5 system-ui,sans-serif;" +
    "color:#b3261e;background:#fff";
  said.textContent = text;
  beside.after(said);
  notes.set(beside, said);
}

function forget(beside) {
  notes.get(beside)?.remove();
  notes.delete(beside);
}

const regions = new WeakMap();
const UNSEEN = { position: "absolute", width: "1px", height: "1px", overflow: "hidden", "clip-path": "inset(50%)" };

/** Announces a result to screen readers, because the playground may be out of sight. */
function announce(beside, sentences) {
  const { ownerDocument } = beside;
  let region = regions.get(ownerDocument);
  if (!region) {
    region = Object.assign(ownerDocument.createElement("div"), { lang: "en", dir: "ltr", role: "status" });
    for (const [name, value] of Object.entries(UNSEEN)) region.style.setProperty(name, value);
    ownerDocument.body.append(region);
    regions.set(ownerDocument, region);
  }
  // A new answer must not interrupt the sentence before it.
  const last = region.lastElementChild;
  const next = Object.assign(ownerDocument.createElement("p"), { textContent: sentences.join(" ") });
  region.replaceChildren(...(last ? [last, next] : [next]));
}
