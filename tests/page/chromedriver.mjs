// Stands in for chromedriver in `cargo xtask test`, with the five commands that wasm-bindgen's test runner sends. The real one fits
// only one version of Chrome, and no Edge. `tests/clone` runs `wasm-pack test` with the real one.
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { parseArgs } from "node:util";
import { launch } from "./serve.mjs";

const { port } = parseArgs({ options: { port: { type: "string" } } }).values;
let browser;
let page;

const COMMANDS = {
  "POST /session": async () => {
    browser = await launch();
    page = await browser.newPage();
  },
  "GET /session/1": () => ({}),
  "POST /session/1/url": async ({ url }) => void (await page.goto(url, { timeout: 0 })),
  "POST /session/1/execute/sync": ({ script, args }) => page.evaluate(`(function () { ${script} })(...${JSON.stringify(args)})`),
  "DELETE /session/1/window": () => browser.close(),
};

createServer(async (request, response) => {
  try {
    const value = await COMMANDS[`${request.method} ${request.url}`](request.method === "POST" ? await json(request) : {});
    response.end(JSON.stringify({ sessionId: "1", value: value ?? null }));
  } catch (error) {
    console.log(request.method, request.url, error);
    response.writeHead(500).end();
  }
}).listen(Number(port), "127.0.0.1");
