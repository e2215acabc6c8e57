/** @import { ElementWithId } from "./types.js" */

/**
 * An element that homework.html or check.html always has.
 *
 * @template {string} Id
 * @param {Id} id
 */
export const byId = (id) => /** @type {ElementWithId<Id>} */ (document.getElementById(id));
