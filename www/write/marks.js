// What the editor marks in place: syntax errors while the learner types, and the lines of a result.
import { plain } from "./dom.js";
import { tr } from "../tr.js";
import { Decoration, EditorView, StateEffect, StateField, syntaxTree } from "./libraries.js";
import { Outline } from "./syntax.js";
/** @import { EditorState, StateEffectType } from "@codemirror/state" */

/** @type {StateEffectType<{ lines: number[], note?: string }>} Replaces the marked lines. The note stands below the first one. */
export const markLines = StateEffect.define();

const markedLines = StateField.define({
  create: () => Decoration.none,
  update(marks, { effects, changes, newDoc }) {
    const { lines, note } = effects.find((effect) => effect.is(markLines))?.value ?? {};
    if (!lines) return marks.map(changes);
    const mark = (/** @type {number} */ line, /** @type {number} */ at) =>
      Decoration.line({ class: "wrong", attributes: note && at === 0 ? { "data-note": note } : {} }).range(newDoc.line(line).from);
    return Decoration.set(lines.map(mark), true);
  },
  provide: (field) => EditorView.decorations.from(field),
});

/** @param {EditorState} state */
function underlined(state) {
  const [text, tree] = [String(state.doc), syntaxTree(state)];
  /** @type {(from: number, to: number, title: string) => import("@codemirror/state").Range<import("@codemirror/view").Decoration>} */
  const underline = (from, to, title) => Decoration.mark({ class: "squiggle", attributes: { title } }).range(from, to);
  const all = new Outline(text, tree).unsupported.map(({ from, word, instead }) => underline(from, from + word.length, plain(instead)));
  tree.iterate({
    enter({ type, from, to }) {
      if (!type.isError) return;
      // Something is missing after the character before.
      const end = from < to ? to : text.slice(0, from).trimEnd().length;
      if (0 < end)
        all.push(underline(Math.min(from, end - 1), end, from < to ? tr("This can't stand here") : tr("Something is missing after this")));
    },
  });
  return Decoration.set(all, true);
}

const errors = StateField.define({
  create: underlined,
  update: (marks, { state, startState }) => (syntaxTree(state) === syntaxTree(startState) ? marks : underlined(state)),
  provide: (field) => EditorView.decorations.from(field),
});

export const marks = [markedLines, errors];
