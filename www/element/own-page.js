// What a playground does only on its own page: it survives a reload, follows the site's addresses, and downloads in advance.
import { downloadFonts, useStoredFonts } from "../site/fonts.js";
import { followRoutes } from "../site/navigation.js";
import { keepFirstAnswers } from "./first-answers.js";
import { inAdvance } from "./in-advance.js";
/** @import { PlaygroundRun } from "./playground-run.js" */
/** @import { Run } from "./run.js" */
/** @import { Playground } from "./types.js" */

/**
 * @param {PlaygroundRun} run one that is ready
 * @param {Playground} playground
 * @param {HTMLElement} app the root element of its view
 */
export function actAsOwnPage(run, playground, app) {
  const { host, sessions, settings } = run.context;
  const { signal } = run;

  // A hidden page may never be shown again, without any further event.
  const save = () => {
    const session = playground.session();
    if (session) sessions.saveForReload(session);
  };
  addEventListener("pagehide", save, { signal });
  document.addEventListener("visibilitychange", () => document.hidden && save(), { signal });

  if (settings.site) {
    keepFirstAnswers(host, settings, () => run.state?.scenario?.name, signal);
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

  if (window === parent) inAdvance(signal, () => playground.prefetch());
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
    .then(() => inAdvance(run.signal, () => downloadFonts(fonts)))
    .catch(() => {});
}
