// The addresses of what the view loads. Written like this, bundlers and xtask/one_file.mjs find them, too.

export const style = new URL("./write.css", import.meta.url);
export const frame = new URL("./frame.html", import.meta.url);
/** What the worker runs between the program and the learner's code, in this order. */
export const scripts = [new URL("./server.js", import.meta.url), new URL("./runner.js", import.meta.url)];
