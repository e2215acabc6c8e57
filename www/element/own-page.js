// What a playground does only on its own page: it survives a reload, follows the site's addresses, and downloads in advance.
import { downloadFonts, useStoredFonts } from "../site/fonts.js";
import { followRoutes } from "../site/navigation.js";
/** @import { PlaygroundRun } from "./playground-run.js" */
/** @import { Run } from "./run.js" */
/** @import { Playground } from "./types.js" */

/** Downloads in advance begin after this time, so that they don't compete with the visitor's first tap. */
const PREFETCH_DELAY_MS = 1_000;

/**
 * @param {PlaygroundRun} run one that is ready
 * @param {Playground} playground
 * @param {HTMLElement} app the root element of its view
 */
export function actAsOwnPage(run, playground, app) {
  const { sessions, settings } = run.context;
  const { signal } = run;

  // A hidden page may never be shown again, without any further event.
  const save = () => {
    const session = playground.session();
    if (session) sessions.saveForReload(session);
  };
  addEventListener("pagehide", save, { signal });
  document.addEventListener("visibilitychange", () => document.hidden && save(), { signal });

  if (settings.site) {
    const stop = followRoutes(app, {
      root: settings.folder,
      now: () => playground.session(),
      before: () => sessions.checkpoint,
      reopen: (session) => playground.reopen(session, true),
      go(path) {
        run.saveCheckpoint();
        playground.go(path);
      },
      share: () => playground.share(),
      dismiss: () => playground.dismiss(),
    });
    run.onAbort(stop);
  }

  inAdvance(run, () => playground.prefetch());
}

/**
 * Gives the site's own page its fonts: at once if they are stored, and otherwise as a download in advance.
 *
 * @param {Run} run one that has just started
 */
export function loadFonts(run) {
  const { fonts } = run.context.settings;
  if (!fonts || window !== parent) return;
  useStoredFonts(fonts);
  Promise.all([run.ready, run.firstResult])
    .then(() => inAdvance(run, () => downloadFonts(fonts)))
    .catch(() => {});
}

/**
 * Starts a download when the page is idle, unless the page is in a frame or the browser asks to save data.
 *
 * @param {Run} run one that is ready
 * @param {() => unknown} download
 */
function inAdvance({ signal }, download) {
  if (window !== parent || /** @type {{ connection?: { saveData: boolean } }} */ (navigator).connection?.saveData) return;
  // Safari has no requestIdleCallback.
  const whenIdle = globalThis.requestIdleCallback ?? setTimeout;
  setTimeout(() => whenIdle(() => signal.aborted || download()), PREFETCH_DELAY_MS);
}
