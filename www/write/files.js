// The addresses of what the view loads. Written like this, bundlers and xtask/single.mjs find them, too.

export const style = new URL("./write.css", import.meta.url);
export const frame = new URL("./frame.html", import.meta.url);
/** What the worker runs before the learner's code, in this order. */
export const scripts = [new URL("./simulation.js", import.meta.url), new URL("./server.js", import.meta.url), new URL("./runner.js", import.meta.url)];
export const simulation = new URL("./simulation_bg.wasm", import.meta.url);
