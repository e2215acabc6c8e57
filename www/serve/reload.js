// In the pages of `cargo xtask serve`: shows the progress and the errors of the build, and reloads when there is a new one.
const INTERVAL_MS = 500;

/** Only the page that waits for the first build has it. */
const activities = document.getElementById("activities");
const errors = Object.assign(document.createElement("pre"), { role: "alert" });
errors.style.cssText =
  "position:fixed;inset:auto 0 0;z-index:99;max-height:60%;overflow:auto;margin:0;padding:1em;background:#3b0d0a;color:#fff;font-size:13px";
let shownBuild = activities ? "" : undefined;

/** @param {string} lines */
function showProgress(lines) {
  if (!activities) return;
  activities.textContent = lines;
  const steps = lines.match(/^compiling the page.*?: (\d+) of (\d+)/m);
  if (steps) document.querySelector("progress")?.setAttribute("value", String(Number(steps[1]) / Number(steps[2])));
}

async function follow() {
  try {
    const [build, progress, error] = (await (await fetch("/.serve/status")).text()).split("\0");
    shownBuild ??= build;
    if (build && build !== shownBuild) return location.reload();
    showProgress(progress);
    // Only a change is drawn, so that the text can be selected.
    if (error !== errors.textContent) {
      errors.textContent = error;
      if (error) document.body.append(errors);
      else errors.remove();
    }
  } catch {
    showProgress("cargo xtask serve has ended. The terminal says why.");
  }
  setTimeout(follow, INTERVAL_MS);
}

await follow();

export {};
