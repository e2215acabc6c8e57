// Firefox and WebKit over plain WebDriver (https://www.w3.org/TR/webdriver2/), as far as our tests need it.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { freePort } from "../command.mjs";

/** The time limit for a driver to start, and for a condition in the page. On a shared core, WebKit needs a minute to start Python. */
const PATIENCE_MS = Number(process.env.LIMIT_MS ?? 180_000);

/** The keys without a character, by their names in the DOM. */
const KEYS = {
  " ": " ",
  Escape: "\uE00C",
  End: "\uE010",
  Home: "\uE011",
  ArrowLeft: "\uE012",
  ArrowUp: "\uE013",
  ArrowRight: "\uE014",
  ArrowDown: "\uE015",
  PageUp: "\uE00E",
  PageDown: "\uE00F",
  Backspace: "\uE003",
  Tab: "\uE004",
  Enter: "\uE007",
  Control: "\uE009",
  Shift: "\uE008",
};

/** How to start each browser. */
export const BROWSERS = {
  firefox: () => ({
    driver: ["geckodriver", "--log", "fatal"],
    // The tests need no names of other machines.
    capabilities: { "moz:firefoxOptions": { args: ["-headless"], prefs: { "network.dns.disabled": true } } },
  }),
  webkit: () => ({
    // WebKit needs a screen, and its sandbox does not work for root.
    driver: ["xvfb-run", "--auto-servernum", "WebKitWebDriver"],
    capabilities: { "webkitgtk:browserOptions": { binary: miniBrowser(), args: ["--automation"] } },
    env: process.getuid() === 0 ? { WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: "1" } : {},
  }),
};

/** Finds MiniBrowser, which comes with WebKit, in a folder of its library. */
function miniBrowser() {
  const folders = readdirSync("/usr/lib").flatMap((one) => {
    const below = /-linux-gnu/.test(one) ? readdirSync(`/usr/lib/${one}`) : [];
    return below.filter((name) => /^webkit2?gtk-/.test(name)).map((name) => `/usr/lib/${one}/${name}`);
  });
  const found = folders.find((folder) => readdirSync(folder).includes("MiniBrowser"));
  assert.ok(found, "MiniBrowser, which comes with WebKit, was not found in /usr/lib");
  return `${found}/MiniBrowser`;
}

/** Starts a driver, and with it a browser. */
export async function open({ driver: [program, ...words], capabilities, env }) {
  const port = await freePort();
  // In a process group of its own, because it starts other processes, and all of them must end.
  const driver = spawn(program, [...words, `--port=${port}`], {
    detached: true,
    stdio: ["ignore", "ignore", "pipe"],
    env: { ...process.env, ...env },
  });
  // Browsers always log warnings, which only matter if the browser does not start.
  let grumbled = "";
  driver.stderr.on("data", (data) => (grumbled += data));
  const stop = () => {
    try {
      process.kill(-driver.pid);
    } catch {
      // It has already ended.
    }
  };
  process.once("exit", stop);
  try {
    const failed = new Promise((_, reject) => driver.once("error", reject));
    const base = `http://127.0.0.1:${port}`;
    await Promise.race([failed, retry(() => call("GET", `${base}/status`))]);
    const asked = { capabilities: { alwaysMatch: capabilities } };
    const { sessionId, capabilities: got } = await call("POST", `${base}/session`, asked);
    return new Browser(`${base}/session/${sessionId}`, `${got.browserName} ${got.browserVersion}`, stop);
  } catch (error) {
    stop();
    throw new Error(`${program} does not start a browser: ${error.message}\n${grumbled}`, { cause: error });
  }
}

class Browser {
  #session;
  #stop;

  constructor(session, name, stop) {
    this.#session = session;
    this.#stop = stop;
    this.name = name;
  }

  async close() {
    await this.#ask("DELETE", "").catch(() => {});
    this.#stop();
  }

  goTo(url) {
    return this.#ask("POST", "/url", { url });
  }

  reload() {
    return this.#ask("POST", "/refresh", {});
  }

  resize(width, height) {
    return this.#ask("POST", "/window/rect", { width, height });
  }

  /** The page as a PDF on A4. WebKit's driver can't print. */
  async print() {
    return Buffer.from(await this.#ask("POST", "/print", { page: { width: 21, height: 29.7 } }), "base64");
  }

  /** Sends all further commands to the first iframe, or back to the page around it. */
  switchFrame(isInside) {
    return this.#ask("POST", "/frame", { id: isInside ? 0 : null });
  }

  /** Calls a function in the page. */
  run(work, ...args) {
    return this.#ask("POST", "/execute/sync", { script: `return (${work}).apply(null, arguments)`, args });
  }

  /** Calls a function in the page until it returns something truthy, and returns that. */
  async until(work, ...args) {
    const end = Date.now() + PATIENCE_MS;
    while (Date.now() < end) {
      const answer = await this.run(work, ...args);
      if (answer) return answer;
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    throw new Error(`timed out waiting for ${String(work).replace(/\s+/g, " ")} with ${JSON.stringify(args)}`);
  }

  /** Presses keys one after the other; `Control+z` holds the first. */
  async press(...chords) {
    for (const chord of chords) {
      // The plus sign is a key of its own, too.
      const keys = chord.length === 1 ? [chord] : chord.split("+");
      const values = keys.map((key) => KEYS[key] ?? key);
      const actions = [
        ...values.map((value) => ({ type: "keyDown", value })),
        ...values.toReversed().map((value) => ({ type: "keyUp", value })),
      ];
      await this.#perform({ type: "key", id: "keyboard", actions });
    }
  }

  /** Presses the mouse at a place, moves it over the others, and releases it. */
  drag([x, y], ...places) {
    const move = ([x, y]) => ({ type: "pointerMove", x: Math.round(x), y: Math.round(y), duration: 50 });
    const actions = [move([x, y]), { type: "pointerDown", button: 0 }, ...places.map(move), { type: "pointerUp", button: 0 }];
    return this.#perform({ type: "pointer", id: "mouse", parameters: { pointerType: "mouse" }, actions });
  }

  click(place) {
    return this.drag(place);
  }

  #perform(source) {
    return this.#ask("POST", "/actions", { actions: [source] });
  }

  #ask(method, path, body) {
    return call(method, this.#session + path, body);
  }
}

async function call(method, url, body) {
  const headers = { "content-type": "application/json" };
  const answer = await fetch(url, { method, headers, body: body && JSON.stringify(body) });
  const { value } = await answer.json();
  if (answer.ok) return value;
  throw new Error(`${value.error}: ${value.message}`);
}

async function retry(work) {
  const end = Date.now() + PATIENCE_MS;
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if (Date.now() > end) throw error;
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
  }
}
