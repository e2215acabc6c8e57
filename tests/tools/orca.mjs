// Chromium on a virtual screen, with the real screen reader Orca. Keys go through the X server, so that Orca gets them first.
import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as timer } from "node:timers/promises";

const LIMIT_MS = Number(process.env.LIMIT_MS ?? 60_000);

/** The settings in a new home folder: a voice that needs no sound card, and an unbuffered log of what is said. */
const settings = (log) => ({
  ".config/speech-dispatcher/speechd.conf": 'AudioOutputMethod "libao"\nAddModule "mute" "sd_generic" "mute.conf"\nDefaultModule mute\n',
  ".config/speech-dispatcher/modules/mute.conf": 'GenericExecuteSynth "true"\nAddVoice "en" "MALE1" "mute"\n',
  ".libao": "default_driver=null\n",
  ".local/share/orca/orca-customizations.py": `import orca.debug, orca.settings
orca.debug.debugLevel = orca.debug.LEVEL_INFO
orca.debug.debugFile = open(${JSON.stringify(log)}, "a", buffering=1)
orca.settings.enableKeyEcho = orca.settings.sayAllOnLoad = False
`,
});

const ENTITIES = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'" };

/** The utterances in a piece of Orca's log. */
const utterancesIn = (log) =>
  [...log.matchAll(/SPEECH DISPATCHER: Speaking '<speak>(.*?)<\/speak>/gs)]
    .map(([, words]) => words.replace(/<mark .*?>/g, "").replace(/&(\w+);/g, (all, name) => ENTITIES[name] ?? all))
    .map((words) => words.replace(/\s+/g, " ").trim())
    .filter(Boolean);

/** Starts the desktop. Call `stop` to end all its programs. */
export async function startOrca() {
  const home = mkdtempSync(join(tmpdir(), "orca-"));
  const log = join(home, "log");
  for (const [path, text] of Object.entries(settings(log))) {
    mkdirSync(dirname(join(home, path)), { recursive: true });
    writeFileSync(join(home, path), text);
  }
  const env = { PATH: "/usr/bin:/bin", HOME: home, XDG_RUNTIME_DIR: home, LANG: "C.UTF-8", ACCESSIBILITY_ENABLED: "1" };
  const programs = [];
  const run = (program, ...parameters) => {
    programs.unshift(spawn(program, parameters, { env, detached: true, stdio: ["ignore", "pipe", "ignore"] }));
    return programs[0];
  };
  const firstLineOf = async ({ stdout }) => String((await once(stdout, "data"))[0]).trim();
  const endPrograms = () => {
    for (const { pid, exitCode } of programs.splice(0)) if (pid && exitCode === null) process.kill(-pid, "SIGKILL");
  };
  process.once("exit", endPrograms);
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => process.exit(1));

  let readUpTo = 0;
  const unread = [];
  const readLog = () => {
    const text = existsSync(log) ? readFileSync(log, "latin1") : "";
    const end = text.lastIndexOf("</speak>") + "</speak>".length;
    unread.push(...utterancesIn(Buffer.from(text.slice(readUpTo, end), "latin1").toString()));
    readUpTo = Math.max(readUpTo, end);
  };
  /** What Orca has said since the last call. */
  const heard = () => {
    readLog();
    return unread.splice(0);
  };
  /** Waits until Orca has said something that matches, and returns all that it has said since the last call. */
  const hears = async (pattern) => {
    for (const end = Date.now() + LIMIT_MS; Date.now() < end; await timer(100)) {
      readLog();
      if (pattern.test(unread.join(" "))) return unread.splice(0).join(" ");
    }
    throw new Error(`Orca didn't say ${pattern}, but: ${unread.join(" | ")}`);
  };

  env.DISPLAY = `:${await firstLineOf(run("Xvfb", "-displayfd", "1", "-screen", "0", "1366x900x24", "-nolisten", "tcp"))}`;
  env.DBUS_SESSION_BUS_ADDRESS = await firstLineOf(run("dbus-daemon", "--session", "--print-address", "--nofork"));
  run("openbox");
  run("speech-dispatcher", "--run-single", "--timeout", "0");
  run("orca", "--disable", "braille");
  await hears(/Screen reader on/);

  const { chromium } = createRequire(new URL("../page/serve.mjs", import.meta.url))("playwright-core");
  const browser = await chromium.launchPersistentContext(join(home, "chromium"), {
    // Not the one in CHROMIUM, which may be the headless shell.
    executablePath: "/usr/bin/chromium",
    headless: false,
    viewport: null,
    serviceWorkers: "block",
    env,
    args: ["--force-renderer-accessibility", "--disable-gpu", "--start-maximized", "--test-type"],
  });
  const [page] = browser.pages();
  page.setDefaultTimeout(LIMIT_MS);
  // The focus begins in the address bar, and would stay there.
  await page.goto("data:text/html,<title>Start</title><button autofocus>Ready</button>");
  await page.bringToFront();
  await hears(/Ready push button/);
  return {
    page,
    heard,
    hears,
    /** Presses a key, by its name in X11, such as `Return` or `shift+Tab`. */
    press: (key) => void execFileSync("xdotool", ["key", key], { env }),
    type: (text) => void execFileSync("xdotool", ["type", "--delay", "60", "--", text], { env }),
    async stop() {
      await browser.close();
      endPrograms();
      // If the desktop portal is installed, D-Bus starts it, and it leaves a file system mounted in this folder.
      spawnSync("fusermount3", ["-u", "-z", join(home, "doc")]);
      rmSync(home, { recursive: true, force: true, maxRetries: 3 });
    },
  };
}
