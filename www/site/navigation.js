// The playground as a site: its header, its address and its title follow where the visitor is
// (src/features/shared/route.rs). Each place gets an entry in the browser's history, and each entry keeps the session as the
// visitor left it, so that going back loses nothing.

import { VERSION } from "../element/program/addresses.js";
import { importFrom } from "../element/program/import.js";
import { copy } from "./copy.js";
import { followOverlays } from "./overlays.js";

const SHARE = '[data-control="share"]';
/** The first of these is what most visitors press next. */
const MAIN_BUTTON = ".choice a, .quiz :is(button, input), .actions > button, .moves > button, .forward > *";
/** Opening and closing the tools changes the address, but is no step to go back from. */
const PLAYGROUND = /^(playground|tools)\//;
/** The places with a text below the playground. */
const WITH_TEXTS = /^(learn|chapter|recap|paper|questions)\//;
/** These settings stay in the address, because they aren't about one run. */
const LASTING = ["theme", "for", "speed", "panels", "controls", "lang"];

/** The site's scripts are asked for with their version, so that no cache has those of another one. */
const OF_VERSION = VERSION && `?v=${VERSION}`;
/** After this time a page has what it needs, and what it fetches in advance is on its way. */
const SETTLED_MS = 1_500;

const header = () => document.getElementById("site");

/**
 * Marks the section of a path in the header, and names the place for www/styles/page.css.
 *
 * @param {string} path
 */
export function markSection(path) {
  header()?.setAttribute("data-place", path);
  for (const link of header()?.querySelectorAll("a") ?? []) {
    link.ariaCurrent = link.dataset.for?.split(" ").includes(path.split("/")[0]) ? "true" : null;
  }
}

/** Lets a page of the site work offline, a while after it has loaded. Only a built site has the link (xtask/site/offline.mjs). */
export function keepOffline() {
  const link = header()?.querySelector('[data-control="offline"]');
  if (!(link instanceof HTMLAnchorElement) || window !== parent) return;
  setTimeout(() => importFrom(new URL(`../site/keep.js${OF_VERSION}`, link.href).href).catch(() => {}), SETTLED_MS);
}

/**
 * On a page without a run to share, *Share* copies the address.
 *
 * @param {AbortSignal} [signal]
 */
export function shareAddress(signal) {
  const button = header()?.querySelector(SHARE);
  if (!(button instanceof HTMLElement)) return;
  button.addEventListener("click", () => copy(location.href, button, button.dataset.copied, button.dataset.prompt), { signal });
}

/**
 * The path of the place in the address; null if the site has no folders, or the address is its top folder.
 *
 * @param {string | undefined} root
 */
export function pathIn(root) {
  const path = root && location.pathname.slice(new URL(root).pathname.length).replace(/index\.html$/, "");
  return path || null;
}

/**
 * @typedef {object} Site
 * @property {string | undefined} root the top folder, if each place has a folder of its own
 * @property {() => string | undefined} now the current session
 * @property {() => string | undefined} before the session before the visitor's latest action
 * @property {(session: string) => Promise<unknown>} reopen
 * @property {(path: string) => void} go
 * @property {() => void} share
 * @property {() => void} dismiss closes the open card or sheet
 */

/**
 * Follows the playground, until the returned function is called.
 *
 * @param {HTMLElement} app
 * @param {Site} site
 */
export function followRoutes(app, site) {
  const { root, now, before, reopen, go } = site;
  const listeners = new AbortController();
  const how = { signal: listeners.signal, capture: true };
  /** @type {Map<number, string | undefined>} Entries that were left with Back or Forward, when it was too late to change them. */
  const left = new Map();
  let here = history.state?.entry ?? 0;
  let path = app.dataset.path ?? "";
  /** The editor of figures has an entry of its own, at the address of its run. */
  let isEditing = "editing" in app.dataset;
  /** Whether the address has changed the place, which has its entry then. */
  let isLed = false;

  /** @param {string} path */
  const addressOf = (path) => {
    const query = new URLSearchParams([...new URLSearchParams(location.search)].filter(([name]) => LASTING.includes(name)));
    const search = [!root && path && `at=${path}`, String(query)].filter(Boolean).join("&");
    return (root ? root + path : location.pathname) + (search && `?${search}`);
  };
  /** @type {Promise<typeof import("./texts.js")> | undefined} */
  let texts;
  const showText = () => {
    if (WITH_TEXTS.test(pathIn(root) ?? "")) texts ??= importFrom(`${root}site/texts.js${OF_VERSION}`);
    texts?.then(({ show }) => show(pathIn(root))).catch(() => {});
  };
  const show = () => {
    // After the address has changed.
    queueMicrotask(showText);
    document.title = app.dataset.title ?? "";
    document.querySelector("main > h1")?.replaceChildren(document.title.split(" · ")[0]);
    markSection(path);
    header()?.toggleAttribute("hidden", "presenting" in app.dataset);
  };
  const observer = new MutationObserver(() => {
    const earlier = path;
    const wasEditing = isEditing;
    path = app.dataset.path ?? "";
    isEditing = "editing" in app.dataset;
    show();
    const isSameView = isEditing === wasEditing;
    if (isLed || (isSameView && path === earlier)) return;
    if (isSameView && PLAYGROUND.test(earlier) && PLAYGROUND.test(path)) return history.replaceState(history.state, "", addressOf(path));
    left.delete(here);
    history.replaceState({ entry: here, path: earlier, session: before(), isTwin: history.state?.isTwin }, "");
    here = Date.now() + Math.random();
    history.pushState({ entry: here, path, session: now() }, "", path === earlier ? location.href : addressOf(path));
  });
  observer.observe(app, { attributeFilter: ["data-path", "data-title", "data-editing", "data-presenting"] });
  const passTwin = followOverlays(app, () => ({ entry: here, path }), site.dismiss);

  /** @param {PopStateEvent} event */
  const arrive = ({ state }) => {
    if (state?.entry === here) return passTwin();
    isLed = true;
    left.set(here, now());
    // A link in the address has no entry of ours, and is opened by the element.
    here = state?.entry ?? Date.now();
    const session = left.get(here) ?? state?.session;
    if (session) reopen(session).catch(() => {});
    else if (state) go(state.path);
  };
  addEventListener("popstate", arrive, how);
  const act = () => {
    isLed = false;
  };
  for (const type of ["click", "keydown", "drop"]) addEventListener(type, act, how);
  followHeader(app, site, listeners.signal);
  show();
  return () => {
    observer.disconnect();
    listeners.abort();
  };
}

/**
 * Lets the links in the header lead on without loading a page.
 *
 * @param {HTMLElement} app
 * @param {Site} site
 * @param {AbortSignal} signal
 */
function followHeader(app, { go, share }, signal) {
  // A relative link would change with the address.
  for (const link of header()?.querySelectorAll("a") ?? []) link.setAttribute("href", link.href);
  /** @type {HTMLElement | null} What has opened a dialog by keyboard, and gets the focus back. */
  let opener = null;
  /** @param {MouseEvent} event */
  const follow = (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    if (target.matches(".skip a")) {
      event.preventDefault();
      return /** @type {HTMLElement} */ (app.querySelector(MAIN_BUTTON) ?? app).focus();
    }
    const path = target.dataset.at;
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || (path === undefined && !target.matches(SHARE))) return;
    event.preventDefault();
    if (target.parentElement?.matches("nav:popover-open")) target.parentElement.hidePopover();
    opener = event.detail === 0 && (path === undefined || path === "help/") ? target : null;
    if (path === undefined) share();
    else go(path);
  };
  const giveBack = () => {
    if (app.querySelector("dialog")) return;
    opener?.focus();
    opener = null;
  };
  header()?.addEventListener("click", follow, { signal });
  app.addEventListener("focusin", giveBack, { signal });
  /** On a phone, the menu of free play leads to that of the site. @param {MouseEvent} event */
  const openMenu = (event) => {
    if (!event.composedPath().some((target) => target instanceof Element && target.matches(".site-menu"))) return;
    const menu = header()?.querySelector("nav");
    menu?.showPopover();
    menu?.querySelector("a")?.focus();
  };
  document.addEventListener("click", openMenu, { signal });
}
