// The parts with the views of each kind of screen (src/features/shared/views.rs). The element chooses them from its settings, because the
// program could only ask for them once it has arrived itself. The program downloads what else a run turns out to need.

/** The names of these parts. */
export const VIEWS = ["lesson", "playing", "details"];

/** Whether a file of the program is one of these parts. @param {string} path @param {string[]} [views] */
export const isFileOfViews = (path, views = VIEWS) => views.includes(path.match(/\bplayground-(\w+)\.\w+\.wasm$/)?.[1] ?? "");

/**
 * The views of the first screen.
 *
 * @param {{ get: (name: string) => string | null, scenarioText?: string, welcomes: boolean }} settings
 * @returns {string[]}
 */
export function firstViews(settings) {
  const place = settings.get("at") ?? "";
  const scenario = settings.scenarioText?.trim() || settings.get("scenario") || "";
  const hasScenario = scenario !== "" || /^(learn|practice)\/./.test(place);
  const panels = settings.get("panels");
  if ((panels && !/^(default|moment)/.test(panels)) || place.startsWith("tools/")) return hasScenario ? VIEWS : ["playing", "details"];
  // A scenario without steps ends as free play.
  if (/\s/.test(scenario) && !/^\s*(say|ask)\s/m.test(scenario)) return ["lesson", "playing"];
  if (hasScenario) return ["lesson"];
  // The help opens over the start page, which comes with the lessons.
  if (settings.welcomes || place.startsWith("help")) return ["lesson"];
  // The other places have no cluster.
  return place === "" || place.startsWith("playground") ? ["playing"] : [];
}
