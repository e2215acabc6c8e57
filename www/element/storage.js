// What a page can know about the browser's storage (docs/storage.md).
/** @import { Settings } from "./settings.js" */

const PROBE = "raft-playground probe";

/** Whether the browser deletes this page's storage when it quits. Safari, and all browsers on an iPhone, do that in another site's frame. */
export function isForgotten() {
  return navigator.vendor.startsWith("Apple") && [...(location.ancestorOrigins ?? [])].some((origin) => origin !== location.origin);
}

/** Whether the storage accepts a short text. */
export function canStore() {
  try {
    localStorage.setItem(PROBE, PROBE);
    localStorage.removeItem(PROBE);
    return true;
  } catch {
    return false;
  }
}

/** Whether the visitor has come back to this page with a reload or with the browser's history. */
export function isReturn() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return ["reload", "back_forward"].includes(navigation?.type);
}

/**
 * Whose drafts a playground gets: `Home` in src/drafts.rs. An embedded playground always shows the same content, so each visit is a return.
 *
 * @param {HTMLElement} host
 * @param {Settings} settings
 */
export function draftHome(host, settings) {
  const isSite = Boolean(settings.site) && window === parent;
  // Elsewhere, the fragment is only a heading of the same page.
  const fragment = settings.ownsAddress || /^#!?\//.test(location.hash) ? location.hash : "";
  const element = host.id ? `#${host.id}` : [...document.querySelectorAll(host.localName)].indexOf(host);
  const embed = `${location.pathname}${location.search}${fragment} ${element} ${settings.get("for") ?? ""}`;
  return { embed: isSite ? undefined : embed, isReturn: !isSite || isReturn(), isForgotten: isForgotten() };
}
