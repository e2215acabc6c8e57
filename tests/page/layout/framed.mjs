// The visits of screens.mjs in a browser from webdriver.mjs. Its window can't be as small as a phone, so the page is in a frame.
import { readFileSync } from "node:fs";
import { installClock } from "../clock.mjs";
import { DIST, serveDist } from "../serve.mjs";
import { installTimers } from "../timers.mjs";

/** In the page, before its own scripts. */
function behaveAsWindow() {
  window.parent = window;
  window.errors = [];
  // Playwright also reports only what is thrown, and not that a ResizeObserver goes on in the next frame.
  addEventListener("error", ({ error }) => error && window.errors.push(String(error)));
  localStorage.clear();
  sessionStorage.clear();
  ServiceWorkerContainer.prototype.register = () => new Promise(() => {});
  Object.defineProperty(navigator, "connection", { value: { saveData: true } });
  const sheet = new CSSStyleSheet();
  // As in Chromium without a head, and on touch screens, a scroll bar takes no room.
  sheet.replaceSync(":root { --shield-time: 0s; scrollbar-width: none }");
  document.adoptedStyleSheets = [sheet];
}

/** A page of the site that allows a test's scripts. */
export const withoutPolicy = (html) => html.replace(/<meta[^>]*Content-Security-Policy[^>]*>/, "");

/** As much of what `start` in visit.mjs returns as the layout check needs. */
export async function framedSite(browser) {
  const server = await serveDist();

  async function visit(address, html, { viewport, scripts }) {
    const calls = [behaveAsWindow, installTimers, installClock, ...scripts].map((script) => `(${script})();`).join("\n");
    server.pages.set(
      `/${address.split("?")[0]}index.html`,
      withoutPolicy(html).replace("<head>", () => `<head><meta charset="utf-8"><script>${calls}</script>`),
    );
    const frame = `<iframe src="./${address}" width="${viewport.width}" height="${viewport.height}" style="border: 0"></iframe>`;
    server.pages.set("/window.html", `<!doctype html><body style="margin: 0">${frame}`);
    await browser.goTo(`${server.url}window.html`);
    const errors = [];
    const evaluate = async (work, argument) => {
      const source = typeof work === "string" ? work : `(${work})(${JSON.stringify(argument)})`;
      const inFrame = async (source) => JSON.stringify([await frames[0].eval(source), frames[0].errors.splice(0)]);
      const [value, thrown] = JSON.parse(await browser.run(inFrame, source));
      errors.push(...thrown);
      return value;
    };
    return { page: { evaluate }, errors, close() {} };
  }

  return {
    open: (address, how) => visit(address, readFileSync(`${DIST}${address.split("?")[0]}index.html`, "utf8"), how),
    openPage: (body, how) =>
      visit("", `<!doctype html><html lang="en"><head><script type="module" src="raft-playground.js"></script></head>${body}`, how),
  };
}
