// The editor's extensions for Python: highlighting, indentation, underlines for unsupported constructs, and autocompletion.
import { APPEND_ENTRIES, APPENDED, ENTRY, fieldsOf, matchingCompletions, REQUEST_VOTE, VOTE } from "../editor/completion.js";
import { tr } from "../../language/tr.js";
import { autocompletion, EditorState, indentService, indentUnit, syntaxTree } from "../editor/libraries.js";
import { underlineExtension } from "../editor/marks.js";
import { pythonLanguage } from "./grammar.js";
import { inPython } from "./names.js";
import { ancestorOf, isInServer, PythonOutline } from "./outline.js";
/** @import { Completion, CompletionSource } from "@codemirror/autocomplete" */

const SERVER_MEMBERS = [
  { label: "me", detail: tr("this server's number") },
  { label: "peers", detail: tr("the numbers of the others") },
  { label: "send", detail: "(peer, request)" },
  { label: "restart_election_timer", detail: "()" },
];
const namesOf = (/** @type {Completion[]} */ fields) => fields.map(({ label }) => inPython(label));
/** @type {Record<string, string[]>} The fields of the classes in lab/adapters/raft.py. */
const CLASSES = {
  RequestVote: namesOf(REQUEST_VOTE),
  RequestVoteReply: namesOf(VOTE),
  AppendEntries: namesOf(APPEND_ENTRIES),
  AppendEntriesReply: namesOf(APPENDED),
  Entry: namesOf(ENTRY),
};
/** @type {Record<string, string>} The fields whose descriptions differ from those in JavaScript. */
const FIELD_DETAILS = { voteGranted: tr("True or False"), success: tr("True or False"), leaderCommit: tr("the leader's commit_index") };
const GLOBALS = [
  ...Object.entries(CLASSES).map(([label, fields]) => ({ label, detail: `(${fields.join(", ")})` })),
  { label: "print", detail: tr("prints to the tab Console") },
  ..."None True False all any dict enumerate len list max min range reversed set sorted sum zip".split(" ").map((label) => ({ label })),
];
/** A keyword gets no completions, because Enter would replace it with a longer name. */
const KEYWORDS = /^(and|break|continue|def|del|elif|else|for|from|if|import|in|is|not|or|pass|raise|return|while)$/;

/** Matches a complete statement that ends its block, so that the next line is indented less. */
const LAST_STATEMENT = /^\s*(pass|break|continue|(return|raise)\b([^([{]*|.*[)\]}]))$/;

/** @type {CompletionSource} */
function complete(context) {
  const { state, pos } = context;
  const [word, tree] = [context.matchBefore(/\w*/), syntaxTree(state)];
  const node = tree.resolveInner(pos, -1);
  if (!word || /Comment|String|Number/.test(node.name) || KEYWORDS.test(word.text)) return null;
  const linePrefix = state.sliceDoc(state.doc.lineAt(word.from).from, word.from);
  const owner = linePrefix.match(/^(.*[^.])\.$/)?.[1];
  if ((!owner && !word.text && !context.explicit) || /\b(def|class|for|as) $/.test(linePrefix)) return null;
  const outline = new PythonOutline(String(state.doc), tree);
  const method = ancestorOf(node, "FunctionDefinition");
  const isBeingTyped = (/** @type {{ line: number, name: string }} */ { line, name }) => name === word.text && line === outline.lineAt(pos);
  /** @type {Completion[]} */
  const members = [...outline.members.values()]
    .filter((member) => !isBeingTyped(member) && !member.name.startsWith("__"))
    .map(({ name, parameters }) => ({ label: name, detail: parameters }));
  if (/\bself$/.test(owner ?? ""))
    return isInServer(node, String(state.doc)) ? matchingCompletions(word, [...SERVER_MEMBERS, ...members]) : null;
  if (owner) {
    const fields = fieldsOf(owner, outline.textOf(method?.getChild("VariableName")), false);
    return matchingCompletions(
      word,
      fields.map(({ label, detail }) => ({
        label: inPython(label),
        detail: FIELD_DETAILS[label] ?? detail,
      })),
    );
  }
  const known = outline.uses.filter((use) => !isBeingTyped(use) && (!use.scope || use.scope.from === method?.from));
  const called = outline.textOf(ancestorOf(node, "CallExpression")?.firstChild);
  const keywordArguments = Object.hasOwn(CLASSES, called) && /(^|[(,])\s*$/.test(linePrefix) ? CLASSES[called] : [];
  return matchingCompletions(word, [
    ...keywordArguments.map((field) => ({ label: `${field}=`, boost: 1 })),
    ...GLOBALS,
    ...known.map(({ name }) => ({ label: name })),
  ]);
}

/** Lines don't wrap, because a wrapped line would look like a change of indentation. */
export const extensions = [
  pythonLanguage,
  indentUnit.of("    "),
  indentService.of((context, position) => {
    const { text, from } = context.lineAt(position, -1);
    return context.simulatedBreak && LAST_STATEMENT.test(text) ? Math.max(context.lineIndent(from) - context.unit, 0) : undefined;
  }),
  EditorState.tabSize.of(4),
  underlineExtension((text, tree) =>
    new PythonOutline(text, tree).unsupported.map(({ from, to, advice }) => ({ from, to, title: advice })),
  ),
  autocompletion({ icons: false, override: [complete] }),
];
