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

import { checkControls, onClick, preventSubmit } from "./prose-controls.js";
import { LiveTexts } from "./prose-live.js";
import { FOR, GO, isPlayground, RUN, SHOW, VALUE } from "./prose-markup.js";
/** @import { RaftPlaygroundEventMap } from "../element/raft-playground.js" */
/** @import { Playground } from "./types.js" */

/** @type {(keyof RaftPlaygroundEventMap)[]} After each of these events a condition or value may have changed. */
const CHANGE_EVENTS = ["ready", "change", "leader", "commit", "goal", "violation", "line"];

/** Handles all such text in a document or a shadow root, even if it is added later. @param {Document | ShadowRoot} root */
export function watch(root) {
  const liveTexts = new LiveTexts(root);
  root.addEventListener("click", (event) => onClick(/** @type {MouseEvent} */ (event)));
  /**
   * Listens to all playgrounds. It captures, because not all of their events bubble in a form.
   *
   * @template {keyof RaftPlaygroundEventMap} Type
   * @param {Type} type
   * @param {(playground: Playground, event: RaftPlaygroundEventMap[Type]) => void} listener
   */
  const on = (type, listener) =>
    root.addEventListener(
      type,
      (event) => isPlayground(event.target) && listener(event.target, /** @type {RaftPlaygroundEventMap[Type]} */ (event)),
      true,
    );
  for (const type of CHANGE_EVENTS) on(type, (playground) => liveTexts.refresh(playground));
  on("change", (playground, { detail }) => liveTexts.setPlaying(playground, detail.playing));
  on("ready", (playground) => checkControls(root, playground));
  /** @param {ParentNode} node */
  const add = (node) => {
    liveTexts.add(node);
    preventSubmit(node);
    checkControls(node);
  };
  add(root);
  new MutationObserver((changes) => {
    for (const { type, target, addedNodes } of changes) {
      const nodes = type === "attributes" ? [target] : addedNodes;
      for (const node of nodes) if (node.nodeType === Node.ELEMENT_NODE) add(/** @type {Element} */ (node));
    }
  }).observe(root, { subtree: true, childList: true, attributeFilter: [RUN, GO, SHOW, VALUE, FOR] });
}
