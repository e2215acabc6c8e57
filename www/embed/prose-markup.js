// The attributes that prose.js describes. Finds the elements that have them, and the playground that each one refers to.
/** @import { Playground } from "./types.js" */

export const RUN = "data-raft";
export const GO = "data-raft-go";
export const SHOW = "data-raft-show";
export const VALUE = "data-raft-value";
export const FOR = "data-raft-for";
const TAG = "raft-playground";

/** @type {(target: EventTarget | null) => target is Playground} */
export const isPlayground = (target) => /** @type {Partial<Element> | null} */ (target)?.localName === TAG;

/** @param {ParentNode} node */
export const playgroundsIn = (node) => /** @type {NodeListOf<Playground>} */ (node.querySelectorAll(TAG));

/**
 * The elements with this attribute: the node itself, and those below it.
 *
 * @param {ParentNode & Partial<Pick<Element, "hasAttribute">>} node
 * @param {string} attribute
 */
export function elementsWith(node, attribute) {
  const below = node.querySelectorAll(`[${attribute}]`);
  return /** @type {HTMLElement[]} */ (node.hasAttribute?.(attribute) ? [node, ...below] : [...below]);
}

/** The value of an attribute, without the spaces around it. @param {Element} element @param {string} attribute */
export const argumentOf = (element, attribute) => (element.getAttribute(attribute) ?? "").trim();

/** The playground that an element refers to. If there isn't exactly one, it throws an error for the author. @param {Element} element */
export function playgroundOf(element) {
  const id = element.getAttribute(FOR);
  if (id !== null) {
    // The root of a detached element has no such method.
    const root = /** @type {Partial<NonElementParentNode>} */ (element.getRootNode());
    const named = root.getElementById?.(id) ?? document.getElementById(id);
    if (isPlayground(named)) return named;
    throw new Error(`${FOR}="${id}": there is no playground with this id on the page. Check the id.`);
  }
  /** @type {(ParentNode & { host?: Element }) | undefined} */
  let ancestor = element;
  while (ancestor) {
    const [first, second] = playgroundsIn(ancestor);
    if (second) throw new Error(`There are several playgrounds here. Choose one with ${FOR}="its id".`);
    if (first) return first;
    ancestor = ancestor.parentNode ?? ancestor.host;
  }
  throw new Error("There is no playground on this page. Add a <raft-playground> element.");
}
