// Does long work beside the page (src/app/helper.rs).
import { load } from "./files.js";

const program = load();

/** The page hears only of errors that are thrown outside a promise. */
const report = (error) => setTimeout(() => { throw error; });
program.catch(report);

addEventListener("message", ({ data }) => program.then(({ work }) => work(data)).then(postMessage, report));
