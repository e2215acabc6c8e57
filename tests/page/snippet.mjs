// Opens copied code in a new page, each format as it is meant to be used.
import assert from "node:assert/strict";
import { until, newPage } from "./visit.mjs";

const ADDRESS = "https://raft.example/";

/** Opens a snippet; `form` is tag, frame, link or markdown. */
export async function openSnippet(browser, site, form, snippet) {
  // The site stands in for the kit's folder.
  const text = snippet.replaceAll(ADDRESS, site.url).replace('src="raft-playground/', 'src="');
  const { page, errors, close } = await newPage(browser, { viewport: { width: 1000, height: 700 } });
  if (form === "tag" || form === "frame") {
    const body = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title><p>Before.</p>${text}<p>After.</p>`;
    await page.route("**/host.html", (route) => route.fulfill({ contentType: "text/html; charset=utf-8", body }));
    await page.goto(`${site.url}host.html`);
  } else {
    await page.goto(form === "link" ? text.trim() : linkOf(text));
  }
  const frame = form === "frame" ? await (await page.waitForSelector("iframe")).contentFrame() : page;
  return {
    page,
    frame,
    errors,
    state: () => frame.evaluate(() => document.querySelector("raft-playground").state),
    comesTo: (digest) => until(frame, (digest) => document.querySelector("raft-playground")?.state?.digest === digest, digest),
    says: (words) => frame.locator(".notice", { hasText: words }).first().waitFor(),
    close,
  };
}

/** The address of the only link in a line of Markdown. */
function linkOf(markdown) {
  const [, address] = markdown.match(/^\[(?:[^\\\]]|\\.)*\]\(([^\s()]+)\)\s*$/) ?? assert.fail(`no link: ${markdown}`);
  return address;
}
