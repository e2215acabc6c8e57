// The code editor. It shows a whole file, but only the editable piece is in CodeMirror, so selection, undo and screen readers stay in it.
import { highlightLines, highlighter } from "./colors.js";
import { completionsBetween } from "./completion.js";
import { make } from "../view/dom.js";
import { tr } from "../../language/tr.js";
import {
  acceptCompletion,
  autocompletion,
  bracketMatching,
  closeBrackets,
  closeBracketsKeymap,
  completionStatus,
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
import { markedLines, markLines, underlineExtension } from "./marks.js";
import { enclosingFunction } from "../sandbox/script.js";
import { joined } from "../tasks/raft-file.js";
import { diagnosticsIn } from "./syntax.js";
/** @import { Piece } from "../types.js" */

/**
 * @typedef {object} EditorOptions
 * @property {string} label
 * @property {Document | ShadowRoot} root the root that will contain the editor
 * @property {(text: string) => void} onChange is called when the learner has changed the text
 * @property {(length: number) => void} onTooLong is called when a change is rejected for its length
 * @property {() => void} run
 */

/** The texts of CodeMirror, mostly of its search panel. It replaces `$` with a number. */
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
  /** What appears below the editor makes it lower, and must not hide the editable piece. */
  #sizeObserver = new ResizeObserver(() => this.showOpen());

  /** @param {Piece[]} file @param {EditorOptions} options */
  constructor(file, { label, root, onChange, onTooLong, run }) {
    const index = file.findIndex(({ isOpen }) => isOpen);
    const [before, after] = [file.slice(0, index), file.slice(index + 1)];
    const linesOf = (/** @type {Piece} */ piece) =>
      Number(file[index].exercise) < Number(piece.exercise) ? laterLines(piece) : givenLines(piece);
    [this.#above, this.#below] = [before.flatMap(linesOf), after.flatMap(linesOf)];
    const open = make("div", { className: "open" });
    const scroller = make("div", { className: "file" }, ...folded(this.#above, true), open, ...folded(this.#below, false));
    /** Tooltips are children of this element, so that the scrolling area doesn't clip them. */
    this.element = make("div", { className: "editor", role: "group", "aria-label": tr("The code of each server") }, scroller);
    const indent = enclosingFunction(file, index) ? 2 : 0;
    const runNow = () => {
      run();
      return true;
    };
    const commands = [...["Mod-Enter", "Ctrl-Enter"].map((key) => ({ key, run: runNow })), { key: "Tab", run: acceptCompletion }];
    this.#view = new EditorView({
      doc: file[index].text,
      parent: open,
      root,
      extensions: [
        file[index].dialect?.extensions ?? [
          javascriptLanguage.configure({ props: [indentNodeProp.add({ Script: () => indent })] }),
          EditorState.tabSize.of(2),
          EditorView.lineWrapping,
          underlineExtension(diagnosticsIn),
          autocompletion({ icons: false, override: [completionsBetween(`${joined(before)}\n`, `\n${joined(after)}`)] }),
        ],
        syntaxHighlighting(highlighter),
        lineNumbers({ formatNumber: (line) => String(line + this.#above.length) }),
        // Without `tabindex`, axe doesn't see that the keyboard can scroll a long file.
        EditorView.contentAttributes.of({ "aria-label": label, "aria-describedby": "keys", tabindex: "0" }),
        EditorView.domEventHandlers({ beforeinput: replaceSelection }),
        EditorState.phrases.of(PHRASES),
        [history(), indentOnInput(), bracketMatching(), closeBrackets(), search({ top: true }), markedLines],
        tooltips({ parent: this.element }),
        keymap.of([...commands, indentWithTab, ...closeBracketsKeymap, ...defaultKeymap, ...searchKeymap, ...historyKeymap]),
        EditorState.transactionFilter.of((change) => {
          const { length } = change.newDoc;
          if (this.#isSetting || length <= Math.max(MAX_CODE, change.startState.doc.length)) return change;
          onTooLong(length);
          return [];
        }),
        EditorView.updateListener.of(({ docChanged, state }) => {
          if (!docChanged) return;
          this.#numberLines();
          if (!this.#isSetting) onChange(String(state.doc));
        }),
      ],
    });
    this.#numberLines();
    this.#sizeObserver.observe(scroller);
  }

  get isCompleting() {
    return completionStatus(this.#view.state) === "active";
  }

  /** Replaces the text without calling `onChange`. Ctrl+Z brings the old one back. @param {string} text */
  set(text) {
    this.#isSetting = true;
    const changes = { from: 0, to: this.#view.state.doc.length, insert: text };
    this.#view.dispatch({ changes, annotations: isolateHistory.of("full"), effects: markLines.of({ lines: [] }) });
    this.#isSetting = false;
  }

  /** @param {number[]} lines are counted in the whole file @param {string} [note] */
  mark(lines, note) {
    for (const line of [...this.#above, ...this.#below]) line.classList.toggle("wrong", lines.includes(Number(line.dataset.line)));
    const editableLines = lines.map((line) => line - this.#above.length).filter((line) => 1 <= line && line <= this.#view.state.doc.lines);
    this.#view.dispatch({ effects: markLines.of({ lines: editableLines, note }) });
  }

  /** @param {number} line is counted in the whole file */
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

  /** Scrolls the editable piece into view. It only scrolls the file, and never the host page. */
  showOpen() {
    const [scroller, open] = [this.element.children[0], this.#view.dom];
    const margin = Math.max(0, (scroller.clientHeight - open.clientHeight) / 2);
    const [editorBox, scrollerBox] = [open.getBoundingClientRect(), scroller.getBoundingClientRect()];
    if (this.#above.length && (editorBox.top < scrollerBox.top || scrollerBox.bottom < editorBox.bottom))
      scroller.scrollTop += editorBox.top - scrollerBox.top - margin;
  }

  /** Scrolls the last editable line into view, in the same way. */
  showEnd() {
    const scroller = this.element.children[0];
    scroller.scrollTop += Math.max(0, this.#view.dom.getBoundingClientRect().bottom - scroller.getBoundingClientRect().bottom);
  }

  destroy() {
    this.#sizeObserver.disconnect();
    this.#view.destroy();
  }

  #numberLines() {
    const first = this.#above.length + this.#view.state.doc.lines + 1;
    for (const [index, line] of this.#above.entries()) line.dataset.line = String(index + 1);
    for (const [index, line] of this.#below.entries()) line.dataset.line = String(first + index);
  }
}

/**
 * Handles input that replaces a selection or has several lines. Chromium would otherwise keep the colors in style attributes, which
 * violates a strict Content Security Policy.
 *
 * @param {InputEvent} event
 * @param {import("@codemirror/view").EditorView} view
 */
function replaceSelection({ inputType, data }, view) {
  if (inputType !== "insertText" || !data) return false;
  // CodeMirror learns of a selection slightly later than the browser has it.
  const { anchorNode, anchorOffset, focusNode, focusOffset, isCollapsed } =
    /** @type {Partial<Document>} */ (view.root).getSelection?.() ?? {};
  if (view.state.selection.main.empty && anchorNode && focusNode && !isCollapsed) {
    view.dispatch({ selection: { anchor: view.posAtDOM(anchorNode, anchorOffset), head: view.posAtDOM(focusNode, focusOffset) } });
  }
  const { from, to } = view.state.selection.main;
  if (from === to && !data.includes("\n")) return false;
  const typed = () =>
    view.state.update(view.state.replaceSelection(data), { userEvent: data.length === 1 ? "input.type" : "input", scrollIntoView: true });
  // The input handlers come first, so that a typed bracket wraps the selection.
  if (!view.state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, typed))) view.dispatch(typed());
  return true;
}

/** @param {Piece} piece */
const givenLines = ({ text, isOwn, exercise }) =>
  highlightLines(text).map((line) =>
    Object.assign(line, isOwn ? { className: "given own", title: tr(`Your part from exercise ${exercise}`) } : { className: "given" }),
  );

/** Hides the solution of a later exercise behind one line of text. Hidden elements keep the line numbers right. @param {Piece} piece */
const laterLines = ({ text, exercise }) =>
  text
    .split("\n")
    .map((_, index) =>
      index
        ? make("div", { hidden: true })
        : make("div", { className: "given later" }, tr(`You write this in exercise ${exercise}. Until then, our code runs here.`)),
    );

/**
 * Folds given lines away. Those between the editable piece and the nearest empty line stay visible.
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
  const summary = isAbove ? tr(`${far.length} lines of provided code above`) : tr(`${far.length} lines of provided code below`);
  const fold = 0 < far.length && make("details", {}, make("summary", {}, summary), far);
  return isAbove ? [fold, near] : [near, fold];
}
