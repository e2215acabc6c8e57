// The editor's decorations: underlines for errors while the learner types, and highlights for the lines that a result names.
import { plain } from "../view/dom.js";
import { Decoration, EditorView, StateEffect, StateField, syntaxTree } from "./libraries.js";
/** @import { EditorState, StateEffectType } from "@codemirror/state" */
/** @import { Tree } from "@lezer/common" */

/** @type {StateEffectType<{ lines: number[], note?: string }>} Replaces the highlighted lines. The note is shown below the first one. */
export const markLines = StateEffect.define();

export const markedLines = StateField.define({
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

/** @typedef {{ from: number, to: number, title: string }} Diagnostic */

/**
 * Returns an extension that underlines the diagnostics from a function.
 *
 * @param {(text: string, tree: Tree) => Diagnostic[]} diagnosticsIn
 */
export function underlineExtension(diagnosticsIn) {
  const underlined = (/** @type {EditorState} */ state) =>
    Decoration.set(
      diagnosticsIn(String(state.doc), syntaxTree(state)).map(({ from, to, title }) =>
        Decoration.mark({ class: "squiggle", attributes: { title: plain(title) } }).range(from, to),
      ),
      true,
    );
  return StateField.define({
    create: underlined,
    update: (marks, { state, startState }) => (syntaxTree(state) === syntaxTree(startState) ? marks : underlined(state)),
    provide: (field) => EditorView.decorations.from(field),
  });
}
