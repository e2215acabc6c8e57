// How the playground behaves on a host page: it takes only the keys, scrolling and content that it uses, and its events disturb
// nothing there.

/** Elements that handle keys themselves. */
const HAS_KEYS = "a[href], button, input, select, summary, textarea, [tabindex='0']";
/** The height of a line, for wheels that scroll by lines. */
const LINE_PX = 40;
/** Content that belongs to the page, not to the fallback inside the tag. */
const OF_HOST_PAGE = "raft-playground, [data-raft], [data-raft-go], [data-raft-show], [data-raft-value], h1, h2, h3";

/** @param {Event} event */
const stopPropagation = (event) => event.stopPropagation();

/**
 * Decides which of the visitor's events cross the border of the element, until `signal` aborts.
 *
 * @param {HTMLElement} host
 * @param {ShadowRoot} root
 * @param {boolean} isEmbedded
 * @param {AbortSignal} signal
 */
export function isolateEvents(host, root, isEmbedded, signal) {
  root.addEventListener("keydown", (event) => keepUsedKey(/** @type {KeyboardEvent} */ (event)), { signal });
  root.addEventListener("click", (event) => ignoreSecondClick(/** @type {MouseEvent} */ (event)), { signal, capture: true });
  guardActionMenu(root, signal);
  closeMenusFromOutside(root, signal);
  // Typing in here must not change a form on the host page.
  root.addEventListener("input", stopPropagation, { signal });
  // Not on the root, because Chromium does not wait for listeners there.
  if (isEmbedded) host.addEventListener("wheel", (event) => scrollHostPage(event, host), { signal, passive: false });
}

/**
 * Closes an open menu when the visitor presses anything else, also on the host page or outside its frame. Once the focus has left
 * the menu, Escape no longer reaches it, so that is handled here too.
 *
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 */
function closeMenusFromOutside(root, signal) {
  const close = (/** @type {Event} */ event) => {
    for (const menu of root.querySelectorAll(".menu[open]")) if (!event.composedPath().includes(menu)) menu.removeAttribute("open");
  };
  document.addEventListener("pointerdown", close, { signal, capture: true });
  document.addEventListener("keydown", (event) => event.key === "Escape" && close(event), { signal, capture: true });
  addEventListener("blur", close, { signal });
}

/**
 * Closes the menu of a server or a message after a click on anything else. That comes after the click, because the run goes on when
 * the menu closes. A choice closes the menu too, so the second click of a double click must not reach the server or link beneath it.
 *
 * @param {ShadowRoot} root
 * @param {AbortSignal} signal
 */
function guardActionMenu(root, signal) {
  /** The menu that was open when the latest click began. @type {Element | null} */
  let menu = null;
  let wasInside = false;
  /** @param {MouseEvent} event */
  const begin = (event) => {
    if (wasInside && event.detail === 2 && !menu?.isConnected) return event.stopImmediatePropagation();
    menu = root.querySelector(".action-menu");
    wasInside = menu !== null && event.composedPath().includes(menu);
  };
  const end = () => {
    if (menu?.isConnected && !wasInside) root.querySelector(".backdrop")?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  };
  document.addEventListener("click", begin, { signal, capture: true });
  document.addEventListener("click", end, { signal });
}

/**
 * Sends an event to the host page. It bubbles, so that one listener can serve all playgrounds.
 *
 * @param {HTMLElement} host
 * @param {string} type
 * @param {unknown} detail
 */
export function dispatch(host, type, detail) {
  // The preview in the Embed dialog is not a playground of the host page.
  const composed = hostAround(host)?.localName !== host.localName;
  // In a form, "change" means that a field has changed; on a window, "error" means that a script failed.
  const bubbles = type !== "change" || !isInForm(host);
  if (type === "error") document.addEventListener(type, stopPropagation);
  host.dispatchEvent(new CustomEvent(type, { detail, bubbles, composed }));
  document.removeEventListener("error", stopPropagation);
}

/** The element in whose shadow root this one is. @param {Element} element */
const hostAround = (element) => /** @type {Partial<ShadowRoot>} */ (element.getRootNode()).host;

/** Whether the element is in a form, even across shadow roots. @param {Element | undefined} element @returns {boolean} */
const isInForm = (element) => element !== undefined && (element.closest("form") !== null || isInForm(hostAround(element)));

/**
 * Keeps a key from the host page if it was used inside, or belongs to the focused element. Tab and Escape always
 * reach the host page.
 *
 * @param {KeyboardEvent} event
 */
function keepUsedKey(event) {
  const [target] = /** @type {Element[]} */ (event.composedPath());
  if (["Tab", "Escape"].includes(event.key)) return;
  const isChord = event.ctrlKey || event.metaKey || event.altKey;
  if (event.defaultPrevented || (!isChord && target.matches(HAS_KEYS))) event.stopPropagation();
}

/**
 * Ignores the second click of a double click in a lesson or on the start page. Many beginners double-click, and by then another
 * button can be there. The same holds for the question after Reset, which may scroll to where the pointer is. In free play, a
 * second click is a second request or timeout, but it doesn't crash another server or heal the split that the first click made.
 *
 * @param {MouseEvent} event
 */
function ignoreSecondClick(event) {
  const isSecond = 0 < event.detail && event.detail % 2 === 0;
  const target = /** @type {Element} */ (event.target);
  const mayHaveMoved = target.closest(".frame:not(.with-tools) :is(.guide, .server), .progress .reset, .actions");
  const mayRepeat = target.closest(".actions :is([data-control=send], [data-control=time-out])");
  if (!isSecond || mayRepeat || !mayHaveMoved) return;
  event.stopImmediatePropagation();
  event.preventDefault();
}

/**
 * Lets the wheel scroll the host page instead of a list inside, until the visitor has clicked into the playground.
 *
 * @param {WheelEvent} event
 * @param {HTMLElement} host
 */
function scrollHostPage(event, host) {
  if (host.matches(":focus-within") || event.ctrlKey || event.defaultPrevented) return;
  const path = event.composedPath().filter((node) => node instanceof Element);
  const [inside, outside] = [path.slice(0, path.indexOf(host)), path.slice(path.indexOf(host) + 1)];
  if (!inside.some((element) => wouldScroll(element, event))) return;
  event.preventDefault();
  const page = outside.find((element) => wouldScroll(element, event)) ?? document.scrollingElement ?? document.documentElement;
  const unit = [1, LINE_PX, page.clientHeight][event.deltaMode];
  page.scrollBy({ left: event.deltaX * unit, top: event.deltaY * unit, behavior: "instant" });
}

/** @param {Element} element @param {WheelEvent} wheel */
function wouldScroll(element, { deltaX, deltaY }) {
  const { overflowX, overflowY } = getComputedStyle(element);
  /** @type {(overflow: string, delta: number, position: number, end: number) => boolean} */
  const moves = (overflow, delta, position, end) =>
    ["auto", "scroll"].includes(overflow) && (delta < 0 ? 0 < position : 0 < delta && position + 1 < end);
  return (
    moves(overflowY, deltaY, element.scrollTop, element.scrollHeight - element.clientHeight) ||
    moves(overflowX, deltaX, element.scrollLeft, element.scrollWidth - element.clientWidth)
  );
}

/**
 * Moves swallowed content back to the page. HTML has no self-closing tags, so whatever follows `<raft-playground />`
 * ends up inside it.
 *
 * @param {HTMLElement} host
 */
export function releaseSwallowedContent(host) {
  if (host.nextSibling || !host.querySelector(OF_HOST_PAGE)) return;
  const tag = host.localName;
  console.warn(`<${tag} /> is not closed, so HTML treats everything after it as its content. Write <${tag}></${tag}>.`, host);
  host.after(...[...host.childNodes].filter((node) => !(node instanceof Element && node.matches('script[type="text/raft"]'))));
}

/**
 * A scenario that is the child of no playground, and is nearest to this one. One with an id is for a script of the page.
 *
 * @param {HTMLElement} host
 */
export function strayScenarioOf(host) {
  const tag = host.localName;
  const all = [
    .../** @type {ParentNode} */ (host.getRootNode()).querySelectorAll(`${tag}, :not(${tag}) > script[type="text/raft"]:not([id])`),
  ];
  const index = all.indexOf(host);
  return [all[index + 1], index === 1 ? all[0] : undefined].find((near) => near?.localName === "script");
}
