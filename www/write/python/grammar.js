// xtask/write.mjs replaces this file with a bundle, which takes the rest of CodeMirror from ../libraries.js.
export { pythonLanguage } from "@codemirror/lang-python";
