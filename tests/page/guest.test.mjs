// How a playground behaves on a host page: it does not interfere with the rest of the page.
import assert from "node:assert/strict";
import { after } from "node:test";
import { test } from "./test.mjs";
import { allThere, drawn, elapse, holds, look, shows, start, until } from "./visit.mjs";

const visit = await start();
const { stop } = visit;
/** In real time, because these tests check that a hidden playground uses none of it. */
const openPage = (body, options) => visit.openPage(body, { realFrames: true, ...options });
after(stop);

const playground = (attributes = "seed=3 servers=3 speed=1", content = "") =>
  `<raft-playground loading=eager ${attributes}>${content}</raft-playground>`;
const tall = (px) => `<div style="height:${px}px"></div>`;

test("it takes no focus on load and does not scroll the page", async () => {
  const { page, errors } = await openPage(`<input id=own autofocus>${tall(900)}${playground()}${playground("seed=4 paused")}`);
  await allThere(page);
  await drawn(page);
  assert.deepEqual(await page.evaluate(() => [document.activeElement.id, scrollX, scrollY]), ["own", 0, 0]);
  assert.deepEqual(errors, []);
});

test("Tab moves into the playground, through it, and out at the other end; and back", async () => {
  const { page, errors } = await openPage(
    `<button id=before>before</button>${playground("seed=3 paused")}<button id=behind>behind</button>`,
  );
  await allThere(page);
  const at = () => page.evaluate(() => document.activeElement.id || document.activeElement.localName);
  for (const [key, from, to] of [
    ["Tab", "before", "behind"],
    ["Shift+Tab", "behind", "before"],
  ]) {
    await page.locator(`#${from}`).focus();
    const places = [];
    for (let i = 0; i < 150 && places.at(-1) !== to; i += 1) {
      await page.keyboard.press(key);
      places.push(await at());
    }
    assert.equal(places.at(-1), to, places.join(" "));
    assert.ok(10 < places.length, `${places.length} places within`);
    assert.deepEqual([...new Set(places.slice(0, -1))], ["raft-playground"]);
  }
  assert.deepEqual(errors, []);
});

test("keys that are used inside do not reach the page, and all others do", async () => {
  const { page, errors } = await openPage(playground("seed=3 paused"));
  await allThere(page);
  await page.evaluate(() => {
    window.keys = [];
    document.addEventListener("keydown", ({ key }) => window.keys.push(key));
  });
  const play = page.locator('[data-control="play"]');
  await play.focus();
  await page.keyboard.press("Space");
  await holds(page, (state) => state.playing);
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Control+ArrowUp");
  assert.deepEqual(await page.evaluate(() => window.keys.filter((key) => key !== "Control")), ["Escape", "ArrowUp"]);
  await page.evaluate(() => document.activeElement.blur());
  await page.keyboard.press("1");
  assert.equal(await page.locator(".card").count(), 0, "the playground ignores keys pressed on the host page");
  assert.deepEqual(errors, []);
});

test("Escape first closes what is open in the playground, and then the dialog around it", async () => {
  const { page, errors } = await openPage(`<dialog>${playground('seed=3 paused style="width:600px; height:400px"')}</dialog>`);
  await page.evaluate(() => document.querySelector("dialog").showModal());
  await allThere(page);
  await page.locator("[data-server='2']").click();
  await page.locator(".action-menu").waitFor();
  await page.keyboard.press("Escape");
  await page.locator(".action-menu").waitFor({ state: "detached" });
  assert.ok(await page.evaluate(() => document.querySelector("dialog").open));
  await page.keyboard.press("Escape");
  await until(page, () => !document.querySelector("dialog").open);
  assert.deepEqual(errors, []);
});

test("it keeps working after a machine translation", async () => {
  const { page, errors } = await openPage(playground('seed=3 servers=3 paused panels="caption transport"'));
  await allThere(page);
  const shown = () => look(page, (root) => [".headline", ".now b"].map((part) => root.querySelector(part).textContent));
  await look(page, (root) => {
    const texts = document.createTreeWalker(root.querySelector(".app"), NodeFilter.SHOW_TEXT);
    const found = [];
    while (texts.nextNode()) found.push(texts.currentNode);
    for (const text of found.filter(({ data, parentNode }) => data.trim() && !parentNode.closest("svg, select"))) {
      const font = document.createElement("font");
      text.replaceWith(font);
      font.textContent = `«${text.data}»`;
    }
  });
  assert.match((await shown()).join(), /^«.+»,«.+»$/);
  await page.evaluate(() => document.querySelector("raft-playground").run("elect S2\ncrash S2"));
  await shows(page, (root) => /^There is no leader/.test(root.querySelector(".headline").textContent));
  assert.match((await shown())[1], /^\d+\.\d+$/);
  assert.deepEqual(errors, []);
});

test("the wheel scrolls the host page until the visitor has clicked into the playground", async () => {
  const { page, errors } = await openPage(`${tall(300)}${playground("seed=3 speed=1 load=250 panels=all")}${tall(3000)}`);
  await allThere(page);
  await page.evaluate(async () => {
    for (let i = 0; i < 6; i += 1) await document.querySelector("raft-playground").run("wait 1s");
    await document.querySelector("raft-playground").pause();
  });
  // A real click would count as clicking into the playground.
  await page.locator("[data-control=list-events]").dispatchEvent("click");
  await page.locator(".sentences li").nth(12).waitFor({ state: "attached" });
  await page.evaluate(() => scrollTo(0, 250));
  // All scrollable elements, and the picture.
  const places = await look(page, (root) =>
    [...root.querySelectorAll(".app *")]
      .filter((node) => ["auto", "scroll"].includes(getComputedStyle(node).overflowY) && node.clientHeight + 20 < node.scrollHeight)
      .concat(root.querySelector(".picture"))
      .map((node) => {
        const { x, y, width, height } = node.getBoundingClientRect();
        return { what: node.className, x: x + width / 2, y: y + height / 2 };
      }),
  );
  assert.ok(1 < places.length, "there is a list that could take the wheel");
  for (const { what, x, y } of places) {
    await page.evaluate(() => scrollTo(0, 250));
    await page.mouse.move(x, y);
    await page.mouse.wheel(0, 60);
    await until(page, () => 250 < scrollY).catch(() => assert.fail(`${what} takes the wheel`));
  }
  const [list] = places;
  await page.evaluate(() => scrollTo(0, 250));
  await page.locator('[data-control="play"]').focus();
  await page.mouse.move(list.x, list.y);
  await page.mouse.wheel(0, 40);
  await shows(page, (root) => [...root.querySelectorAll(".app *")].some((node) => 0 < node.scrollTop));
  assert.equal(await page.evaluate(() => scrollY), 250);
  assert.deepEqual(errors, []);
});

test("on a right-to-left page, its text stays left-to-right", async () => {
  const { page, errors } = await openPage(
    `<p>راحة</p>${playground("seed=3 paused")}<raft-playground loading=click title="An election."></raft-playground>`,
    { html: "dir=rtl lang=ar", head: "<style>* { direction: rtl }</style>" },
  );
  await allThere(page, "raft-playground[seed]");
  const wrong = await page.evaluate(() =>
    [...document.querySelectorAll("raft-playground")].flatMap((host) =>
      [...host.shadowRoot.querySelectorAll("*")]
        // The history is drawn from the right on purpose, and its list is set back to left-to-right.
        .filter((node) => getComputedStyle(node).direction !== "ltr" && !node.matches(".history, style"))
        .map((node) => `${node.localName}.${node.className}`),
    ),
  );
  assert.deepEqual(wrong, []);
  // Each sentence must end with its full stop on the right.
  const stops = await look(page, (root) => {
    const walker = document.createTreeWalker(root.querySelector(".app"), NodeFilter.SHOW_TEXT);
    const found = [];
    while (walker.nextNode()) {
      const { data } = walker.currentNode;
      if (!/\w\.$/.test(data) || data.length < 6) continue;
      const place = (from, to) => {
        const range = document.createRange();
        range.setStart(walker.currentNode, from);
        range.setEnd(walker.currentNode, to);
        return range.getBoundingClientRect();
      };
      const [word, stop] = [place(data.length - 2, data.length - 1), place(data.length - 1, data.length)];
      if (word.width && word.top === stop.top) found.push([data, word.right <= stop.left + 1]);
    }
    return found;
  });
  assert.ok(0 < stops.length, "there is a sentence");
  assert.deepEqual(
    stops.filter(([, isLast]) => !isLast),
    [],
  );
  assert.deepEqual(errors, []);
});

test("it is dark on a dark page and light on a light one", async () => {
  const { page, errors } = await openPage(
    `<div style="color-scheme:dark">${playground("seed=1 paused")}</div><div style="color-scheme:light">${playground("seed=1 paused")}</div>`,
    { colorScheme: "dark", head: `<meta name=color-scheme content="light dark">` },
  );
  await allThere(page);
  const papers = await page.evaluate(() =>
    [...document.querySelectorAll("raft-playground")].map(
      (host) => getComputedStyle(host.shadowRoot.querySelector(".app")).backgroundColor,
    ),
  );
  assert.deepEqual(papers, ["rgb(15, 18, 22)", "rgb(246, 244, 239)"]);
  assert.deepEqual(errors, []);
});

test("in a narrow box stepping, speed and time are available, whatever style the page has", async () => {
  const { page, context, errors } = await openPage(
    playground(
      'start=200ms panels="caption transport" controls=time style="width:380px; height:380px"',
      '<script type="text/raft">servers 3\nseed 3\nelect S1\n</script>',
    ),
    {
      colorScheme: "dark",
      head: `<style>
        html { font-size: 62.5% }
        body { letter-spacing: .15em; text-transform: uppercase; text-indent: 3em; text-shadow: 1px 1px red; word-spacing: 1em }
        * { letter-spacing: .1em }
      </style>`,
    },
  );
  await allThere(page);
  for (const part of ['.bottom [data-control^="previous-"]', '.bottom [data-control^="next-"]', ".time-menu .now b"]) {
    assert.ok(await page.locator(part).isVisible(), part);
  }
  const style = await look(page, (root) => {
    const { letterSpacing, textTransform, textIndent, textShadow, wordSpacing, fontSize } = getComputedStyle(root.querySelector(".app"));
    return [letterSpacing, textTransform, textIndent, textShadow, wordSpacing, fontSize];
  });
  assert.deepEqual(style, ["normal", "none", "0px", "none", "0px", "15px"]);

  // Forced colours are dark here, though the page itself is light.
  await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
  const colours = await look(page, (root) => {
    const colour = (part, name) => getComputedStyle(root.querySelector(part))[name];
    return [colour(".server:not(.leader) .name", "fill"), colour(".server:not(.leader) .body", "fill")];
  });
  assert.deepEqual(colours, ["rgb(255, 255, 255)", "rgb(0, 0, 0)"]);

  const devtools = await context.newCDPSession(page);
  await devtools.send("Page.enable");
  await devtools.send("Page.setFontSizes", { fontSizes: { standard: 32, fixed: 26 } });
  await shows(page, (root) => getComputedStyle(root.querySelector(".app")).fontSize === "30px");
  assert.deepEqual(errors, []);
});

/** Checks that virtual time stands still and that no frames are requested. */
async function standsStill(page) {
  const found = await page.evaluate(async () => {
    const element = document.querySelector("raft-playground");
    const before = element.state.now_us;
    let asked = 0;
    const original = window.requestAnimationFrame;
    window.requestAnimationFrame = (frame) => {
      asked += 1;
      return original(frame);
    };
    for (let i = 0; i < 10; i += 1) await new Promise((resolve) => original(resolve));
    window.requestAnimationFrame = original;
    return [element.state.now_us - before, asked, element.state.playing];
  });
  assert.deepEqual(found, [0, 0, true]);
}

const goesOn = async (page) => {
  const before = await page.evaluate(() => document.querySelector("raft-playground").state.now_us);
  await holds(page, (state, before) => before < state.now_us, before);
};
/** Waits until the playground has noticed that it is hidden. */
const isStill = (page) =>
  until(page, async () => {
    const element = document.querySelector("raft-playground");
    const before = element.state.now_us;
    for (let i = 0; i < 5; i += 1) await new Promise(requestAnimationFrame);
    return element.state.now_us === before;
  });

for (const [how, hide, show] of [
  ["scrolled away", () => scrollTo(0, 3000), () => scrollTo(0, 0)],
  ["not displayed", () => (slide().style.display = "none"), () => (slide().style.display = "")],
  ["made invisible above it", () => (slide().style.visibility = "hidden"), () => (slide().style.visibility = "")],
  ["made transparent above it", () => (slide().style.opacity = 0), () => (slide().style.opacity = "")],
  [
    "faded out above it",
    () => Object.assign(slide().style, { transition: "opacity 100ms", opacity: 0 }),
    () => (slide().style.opacity = ""),
  ],
  ["hidden as an element", () => (slide().firstElementChild.hidden = true), () => (slide().firstElementChild.hidden = false)],
]) {
  test(`${how}, it pauses and requests no frames; and it continues when it is visible again`, async () => {
    const { page, errors } = await openPage(`<section id=slide>${playground()}</section>${tall(4000)}`, {
      head: "<script>const slide = () => document.getElementById('slide')</script>",
    });
    await allThere(page);
    await goesOn(page);
    await page.evaluate(hide);
    await isStill(page);
    await standsStill(page);
    const { branch, now } = await page.evaluate(() => {
      const { branch, now_us: now } = document.querySelector("raft-playground").state;
      return { branch, now };
    });
    await page.evaluate(show);
    await goesOn(page);
    const after = await page.evaluate(() => document.querySelector("raft-playground").state);
    assert.deepEqual([after.branch, now < after.now_us], [branch, true]);
    assert.deepEqual(errors, []);
  });
}

test("a playground that is folded or hidden at first loads or continues when it is shown", async () => {
  const { page, errors } = await openPage(
    `<details><summary>More</summary><raft-playground id=folded seed=1 speed=1></raft-playground></details>
     <div id=around hidden>${playground("id=hidden seed=2 speed=1")}</div>`,
  );
  await until(page, () => document.getElementById("hidden").state);
  await drawn(page);
  const times = () => page.evaluate(() => ["folded", "hidden"].map((id) => document.getElementById(id).state?.now_us ?? null));
  const [folded, hidden] = await times();
  assert.equal(folded, null, "a playground in a closed <details> does not load");
  await drawn(page);
  assert.deepEqual(await times(), [null, hidden]);
  await page.evaluate(() => {
    document.querySelector("details").open = true;
    document.getElementById("around").hidden = false;
  });
  await until(page, () => document.getElementById("folded").state);
  await page.evaluate(() => document.getElementById("hidden").scrollIntoView());
  await until(page, (hidden) => hidden < document.getElementById("hidden").state.now_us, hidden);
  assert.deepEqual(errors, []);
});

test("on a transparent slide, it works only when the host page calls it, also after a move to another slide", async () => {
  const { page, errors } = await openPage(`<div style="opacity:0">${playground()}</div><div id=other style="opacity:0"></div>`);
  await allThere(page);
  await isStill(page);
  await standsStill(page);
  await page.evaluate(() => document.querySelector("raft-playground").run("until a leader within 2s"));
  await holds(page, ({ leader }) => leader);
  await page.evaluate(async () => {
    await document.querySelector("raft-playground").play();
    document.getElementById("other").append(document.querySelector("raft-playground"));
  });
  await isStill(page);
  await page.evaluate(() => (document.getElementById("other").style.opacity = 1));
  await goesOn(page);
  assert.deepEqual(errors, []);
});

test("a step works while it is out of sight", async () => {
  const { page, errors } = await openPage(`${tall(4000)}${playground("seed=3 servers=3 paused")}`);
  await allThere(page);
  await isStill(page);
  await page.evaluate(() => document.querySelector("raft-playground").step());
  await holds(page, (state) => 0 < state.events);
  assert.deepEqual(errors, []);
});

test("in print, a dark playground is on white, and entries keep their fills", async () => {
  const { page } = await openPage(playground("scenario=log-figure-8 theme=dark"));
  await page.locator("td.cell").first().waitFor();
  await page.emulateMedia({ media: "print" });
  const styles = await look(page, (root) => [root.host, root.querySelector("td.cell")].map((one) => ({ ...getComputedStyle(one) })));
  assert.equal(styles[0].backgroundColor, "rgb(255, 255, 255)");
  assert.deepEqual([styles[1].colorScheme, styles[1].printColorAdjust], ["light", "exact"]);
});

test("in print there are the stage and its link, but no buttons", async () => {
  const { page, errors } = await openPage(
    `<p>As we see:</p>${playground("seed=3 servers=3 paused")}
     <raft-playground loading=click servers=3><script type="text/raft">servers 3\nelect S1\n</script></raft-playground>
     <raft-playground loading=click scenario=log-figure-8></raft-playground>`,
  );
  await allThere(page, "raft-playground[seed]");
  const links = page.locator(".printed a");
  assert.equal(await links.nth(1).getAttribute("href"), page.url(), "a scenario inside the tag links to its host page");
  assert.equal(await links.first().isVisible(), false, "the link is only shown in print");
  await elapse(page, 800);
  await shows(page, (root) => root.querySelector(".printed a").href.includes("#r"));
  await page.emulateMedia({ media: "print" });
  assert.ok(await links.first().isVisible());
  assert.match(await links.first().innerText(), /^http:\/\/127\.0\.0\.1:\d+\/\?seed=3&servers=3&paused$/);
  assert.match(await links.last().innerText(), /\/\?scenario=log-figure-8$/);
  assert.ok(await page.locator(".picture > svg").first().isVisible());
  assert.equal(await page.locator("button:visible").count(), 0);
  const pdf = await page.pdf();
  const text = pdf.toString("latin1");
  assert.ok(/\/URI \(http:\/\/127\.0\.0\.1:\d+\/#r1/.test(text), "the link can be clicked");
  assert.deepEqual(errors, []);
});

test("print gets the picture of a playground that wasn't scrolled to, and a Chinese one links to Chinese", async () => {
  const { page } = await openPage(
    `${playground("paused lang=zh")}${tall(4000)}<raft-playground id=far lang=zh scenario=log-figure-8></raft-playground>`,
  );
  await allThere(page, "raft-playground[paused]");
  await elapse(page, 800);
  await shows(page, (root) => root.querySelector(".printed a").href.includes("?lang=zh-Hans#r"));
  // Browsers lay out the pages before any other task.
  await page.evaluate(() =>
    addEventListener("afterprint", () => (window.printed = window.far.shadowRoot.querySelectorAll("[data-server]").length)),
  );
  await page.pdf();
  assert.equal(await page.evaluate(() => window.printed), 5);
  assert.match(await page.locator("#far .printed a").textContent(), /\?scenario=log-figure-8&lang=zh$/);
});
