// The grammar of Python. The build takes the rest of CodeMirror from the view's copy of ../editor/libraries.js (xtask/scripts/bundles.mjs).
export { pythonLanguage } from "@codemirror/lang-python";
