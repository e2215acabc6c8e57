// The addresses of what the view loads. Written like this, bundlers and xtask/one_file.mjs find them, too.

export const style = new URL("./write.css", import.meta.url);
export const frame = new URL("./frame.html", import.meta.url);
/** What the worker runs besides the program and the learner's code. xtask/write.mjs makes it of the folder judge. */
export const judge = new URL("./judge.js", import.meta.url);
/** The same for the tasks beyond Figure 2. */
export const judgeBeyond = new URL("./judge-beyond.js", import.meta.url);
