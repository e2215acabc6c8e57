// A file in which one piece can be edited. Only that piece is in CodeMirror, so selecting, undo and screen readers stay within it.
import { colored, highlighter } from "./colors.js";
import { completionsBetween } from "./completion.js";
import { make } from "../view/dom.js";
import { tr } from "../../language/tr.js";
import {
  acceptCompletion,
  autocompletion,
  bracketMatching,
  closeBrackets,
  closeBracketsKeymap,
  defaultKeymap,
  EditorState,
  EditorView,
  history,
  historyKeymap,
  indentNodeProp,
  indentOnInput,
  indentWithTab,
  isolateHistory,
  javascriptLanguage,
  keymap,
  lineNumbers,
  search,
  searchKeymap,
  syntaxHighlighting,
  tooltips,
} from "./libraries.js";
import { MAX_CODE } from "../storage/link.js";
import { markedLines, markLines, underlining } from "./marks.js";
import { functionAround } from "../sandbox/script.js";
import { joined } from "../tasks/raft-file.js";
import { doubtsIn } from "./syntax.js";
/** @import { Piece } from "../types.js" */

/**
 * @typedef {object} EditorOptions
 * @property {string} label
 * @property {Document | ShadowRoot} root where it will stand
 * @property {(text: string) => void} changed hears of the learner's changes
 * @property {(length: number) => void} refused hears of a change that would make the text too long
 * @property {() => void} run
 */

/** The words of CodeMirror, most of them in its search. It puts a number in place of `$`. */
const PHRASES = {
  Find: tr("Find"),
  Replace: tr("Replace"),
  next: tr("next"),
  previous: tr("previous"),
  all: tr("all"),
  "match case": tr("match case"),
  regexp: tr("regexp"),
  "by word": tr("by word"),
  replace: tr("replace"),
  "replace all": tr("replace all"),
  close: tr("close"),
  "current match": tr("current match"),
  "on line": tr("on line"),
  "replaced $ matches": tr("replaced $ matches"),
  "replaced match on line $": tr("replaced match on line $"),
  "Go to line": tr("Go to line"),
  go: tr("go"),
  Completions: tr("Completions"),
  "Selection deleted": tr("Selection deleted"),
};

export class Editor {
  #view;
  /** @type {HTMLElement[]} The given lines above the open piece. */
  #above;
  /** @type {HTMLElement[]} */
  #below;
  #isSetting = false;

  /** @param {Piece[]} file @param {EditorOptions} options */
  constructor(file, { label, root, changed, refused, run }) {
    const at = file.findIndex(({ isOpen }) => isOpen);
    const [before, after] = [file.slice(0, at), file.slice(at + 1)];
    const linesOf = (/** @type {Piece} */ piece) =>
      Number(file[at].exercise) < Number(piece.exercise) ? laterLines(piece) : givenLines(piece);
    [this.#above, this.#below] = [before.flatMap(linesOf), after.flatMap(linesOf)];
    const open = make("div", { className: "open" });
    const scroller = make("div", { className: "file" }, ...folded(this.#above, true), open, ...folded(this.#below, false));
    /** Popups stand outside of what scrolls. */
    this.element = make("div", { className: "editor", role: "group", "aria-label": tr("The code of each server") }, scroller);
    const indent = functionAround(file, at) ? 2 : 0;
    const runNow = () => {
      run();
      return true;
    };
    const commands = [...["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: runNow })), { key: "Tab", run: acceptCompletion }];
    this.#view = new EditorView({
      doc: file[at].text,
      parent: open,
      root,
      extensions: [
        file[at].dialect?.extensions ?? [
          javascriptLanguage.configure({ props: [indentNodeProp.add({ Script: () => indent })] }),
          EditorState.tabSize.of(2),
          EditorView.lineWrapping,
          underlining(doubtsIn),
          autocompletion({ icons: false, override: [completionsBetween(`${joined(before)}\n`, `\n${joined(after)}`)] }),
        ],
        syntaxHighlighting(highlighter),
        lineNumbers({ formatNumber: (line) => String(line + this.#above.length) }),
        // Without `tabindex`, axe doesn't see that the keyboard can scroll a long file.
        EditorView.contentAttributes.of({ "aria-label": label, "aria-describedby": "keys", tabindex: "0" }),
        EditorView.domEventHandlers({ beforeinput: typeOver }),
        EditorState.phrases.of(PHRASES),
        [history(), indentOnInput(), bracketMatching(), closeBrackets(), search({ top: true }), markedLines],
        tooltips({ parent: this.element }),
        keymap.of([...commands, indentWithTab, ...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap]),
        EditorState.transactionFilter.of((change) => {
          const { length } = change.newDoc;
          if (this.#isSetting || length <= Math.max(MAX_CODE, change.startState.doc.length)) return change;
          refused(length);
          return [];
        }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (!docChanged) return;
          this.#number();
          if (!this.#isSetting) changed(String(state.doc));
        }),
      ],
    });
    this.#number();
  }

  /** Replaces the text, without `changed`. Ctrl+Z brings the old one back. @param {string} text */
  set(text) {
    this.#isSetting = true;
    const changes = { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, annotations: isolateHistory.of("full"), effects: markLines.of({ lines: [] }) });
    this.#isSetting = false;
  }

  /** @param {number[]} lines of the whole file @param {string} [note] */
  mark(lines, note) {
    for (const line of [...this.#above, ...this.#below]) line.classList.toggle("wrong", lines.includes(Number(line.dataset.line)));
    const own = lines.map((line) => line - this.#above.length).filter((line) => 1 <= line && line <= this.#view.state.doc.lines);
    this.#view.dispatch({ effects: markLines.of({ lines: own, note }) });
  }

  /** @param {number} line of the whole file */
  goTo(line) {
    const given = [...this.#above, ...this.#below].find(({ dataset }) => Number(dataset.line) === line);
    if (given) {
      given.closest("details")?.setAttribute("open", "");
      given.tabIndex = -1;
      given.scrollIntoView({ block: "center" });
      return given.focus();
    }
    const { doc } = this.#view.state;
    const { from, text } = doc.line(Math.max(1, Math.min(line - this.#above.length, doc.lines)));
    const anchor = from + text.length - text.trimStart().length;
    this.#view.focus();
    this.#view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
  }

  /** Scrolls to the open piece, unless it is in sight: only within the file, and never the page around it. */
  showOpen() {
    const [scroller, open] = [this.element.children[0], this.#view.dom];
    const room = Math.max(scroller.clientHeight * 0.25, (scroller.clientHeight - open.clientHeight) / 2);
    const [own, sight] = [open.getBoundingClientRect(), scroller.getBoundingClientRect()];
    if (this.#above.length && (own.top < sight.top || sight.bottom < own.bottom)) scroller.scrollTop += own.top - sight.top - room;
  }

  destroy() {
    this.#view.destroy();
  }

  #number() {
    const first = this.#above.length + this.#view.state.doc.lines + 1;
    for (const [at, line] of this.#above.entries()) line.dataset.line = String(at + 1);
    for (const [at, line] of this.#below.entries()) line.dataset.line = String(first + at);
  }
}

/**
 * Replaces a selection with what is typed, and inserts several lines. Chromium would keep the colors in style attributes, which a strict policy reports.
 *
 * @param {InputEvent} event
 * @param {import("@codemirror/view").EditorView} view
 */
function typeOver({ inputType, data }, view) {
  if (inputType !== "insertText" || !data) return false;
  // The editor hears of a selection a moment after the browser has it.
  const { anchorNode, anchorOffset, focusNode, focusOffset, isCollapsed } =
    /** @type {Partial<Document>} */ (view.root).getSelection?.() ?? {};
  if (view.state.selection.main.empty && anchorNode && focusNode && !isCollapsed) {
    view.dispatch({ selection: { anchor: view.posAtDOM(anchorNode, anchorOffset), head: view.posAtDOM(focusNode, focusOffset) } });
  }
  const { from, to } = view.state.selection.main;
  if (from === to && !data.includes("\n")) return false;
  const typed = () =>
    view.state.update(view.state.replaceSelection(data), { userEvent: data.length === 1 ? "input.type" : "input", scrollIntoView: true });
  // A bracket goes around the selection.
  if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, typed))) view.dispatch(typed());
  return true;
}

/** @param {Piece} piece */
const givenLines = ({ text, isOwn, exercise }) =>
  colored(text).map((line) =>
    Object.assign(line, isOwn ? { className: "given own", title: tr(`Your part from exercise ${exercise}`) } : { className: "given" }),
  );

/** One line stands for the solution of a later exercise. The others only keep their numbers. @param {Piece} piece */
const laterLines = ({ text, exercise }) =>
  text
    .split("\n")
    .map((_, at) =>
      at
        ? make("div", { hidden: true })
        : make("div", { className: "given later" }, tr(`You write this in exercise ${exercise}. Until then, ours runs here.`)),
    );

/**
 * Given lines in a fold, except for those next to the open piece, up to an empty line.
 *
 * @param {HTMLElement[]} lines
 * @param {boolean} isAbove
 */
function folded(lines, isAbove) {
  const isEmpty = (/** @type {HTMLElement} */ line) => !line.textContent;
  const edge = isAbove ? lines.findLastIndex(isEmpty) + 1 : lines.findIndex(isEmpty);
  const [near, far] = isAbove
    ? [lines.slice(edge), lines.slice(0, edge)]
    : edge < 0
      ? [lines, []]
      : [lines.slice(0, edge), lines.slice(edge)];
  const summary = isAbove ? tr(`${far.length} given lines above`) : tr(`${far.length} given lines below`);
  const fold = 0 < far.length && make("details", {}, make("summary", {}, summary), far);
  return isAbove ? [fold, near] : [near, fold];
}
