// Autocompletion for JavaScript: the names in scope, and the fields of messages and entries.
import { tr } from "../../language/tr.js";
import { syntaxTree } from "./libraries.js";
import { Outline } from "./syntax.js";
/** @import { Completion, CompletionSource } from "@codemirror/autocomplete" */

/** @type {(details: Record<string, string>) => Completion[]} */
const options = (details) => Object.entries(details).map(([label, detail]) => ({ label, detail }));

const PROVIDED_NAMES = options({
  me: tr("this server's number"),
  peers: tr("the numbers of the others"),
  send: "(peer, name, args)",
  restartElectionTimer: "()",
  console: tr("prints to the Console tab"),
});
export const [REQUEST_VOTE, VOTE, APPEND_ENTRIES, APPENDED, ENTRY] = [
  options({
    term: tr("the candidate's term"),
    candidateId: tr("its number"),
    lastLogIndex: tr("the index of its last entry"),
    lastLogTerm: tr("the term of that entry"),
  }),
  options({ term: tr("the voter's term"), voteGranted: tr("true or false") }),
  options({
    term: tr("the leader's term"),
    leaderId: tr("its number"),
    prevLogIndex: tr("the index before the new entries"),
    prevLogTerm: tr("the term of that entry"),
    entries: tr("the new entries, if any"),
    leaderCommit: tr("the leader's commitIndex"),
  }),
  options({ term: tr("the follower's term"), success: tr("true or false") }),
  options({ term: tr("when the leader got it"), command: tr("what a client has asked for") }),
];
const INSTALL_SNAPSHOT = options({
  term: tr("the leader's term"),
  leaderId: tr("its number"),
  lastIncludedIndex: tr("the last entry in the snapshot"),
  lastIncludedTerm: tr("the term of that entry"),
  data: tr("the snapshot"),
});
const COMMAND = options({
  client: tr("its number"),
  serial: tr("counts its requests"),
  type: tr('"get", "set" or "add"'),
  key: tr("a name"),
  value: tr("a number"),
});
const CONSOLE = options({ log: "(…values)", warn: "(…values)", error: "(…values)", assert: "(condition, …values)" });

/**
 * Guesses the fields of `owner`, the expression before a dot, from its name.
 *
 * @param {string} owner
 * @param {string} functions the names of the enclosing functions
 * @param {boolean} hasSessions whether the file is a key–value store
 */
export function fieldsOf(owner, functions, hasSessions) {
  /** @type {(vote: Completion[], append: Completion[]) => Completion[]} */
  const byRpc = (vote, append) => (/vote/i.test(functions) ? vote : /append/i.test(functions) ? append : [...append, ...vote]);
  if (/\bcommand$/.test(owner) && hasSessions) return COMMAND;
  if (/\b(args|req|request)$/.test(owner)) return /install/i.test(functions) ? INSTALL_SNAPSHOT : byRpc(REQUEST_VOTE, APPEND_ENTRIES);
  if (/\b(reply|res|response)$/.test(owner)) return byRpc(VOTE, APPENDED);
  if (/\b(entry|(log|entries)\[.*\])$/.test(owner)) return ENTRY;
  return /\bconsole$/.test(owner) ? CONSOLE : [];
}

/**
 * Returns the completions that start with the typed word. A complete word gets none, because Enter would replace it.
 *
 * @param {{ from: number, text: string }} word
 * @param {Completion[]} all
 */
export function matchingCompletions({ from, text }, all) {
  if (all.some(({ label }) => label === text)) return null;
  const distinct = all.filter(({ label }, index) => all.findIndex((other) => other.label === label) === index);
  return { from, options: distinct.filter(({ label }) => label.toLowerCase().startsWith(text.toLowerCase())) };
}

/**
 * @param {string} before the given code in front of the editor's text
 * @param {string} after
 * @returns {CompletionSource}
 */
export const completionsBetween = (before, after) => (context) => {
  const word = context.matchBefore(/[\w$]*/);
  const node = syntaxTree(context.state).resolveInner(context.pos, -1);
  if (!word || /Comment|String|VariableDefinition|Number/.test(node.name)) return null;
  const linePrefix = context.state.sliceDoc(context.state.doc.lineAt(word.from).from, word.from);
  const owner = linePrefix.match(/^(.*[^.?])\??\.$/)?.[1];
  if (!owner && !word.text && !context.explicit) return null;
  const outline = new Outline(before + context.state.doc + after);
  const position = before.length + context.pos;
  const functions = outline.top.filter(({ body }) => body && body.from <= position && position <= body.to).map(({ name }) => name);
  const declared = outline.visibleAt(position).map(({ name, body }) => {
    const parameters = body?.parent?.getChild("ParamList");
    return { label: name, detail: parameters ? outline.textOf(parameters) : undefined, boost: 1 };
  });
  // In an object literal or a pattern, the word may be the name of a field.
  const fields =
    node.name === "PropertyDefinition" || node.matchContext(["PatternProperty"])
      ? [...APPEND_ENTRIES, ...REQUEST_VOTE, ...VOTE, ...APPENDED, ...ENTRY]
      : [];
  return matchingCompletions(
    word,
    owner ? fieldsOf(owner, functions.join(), Boolean(outline.find("onLogFull"))) : [...declared, ...PROVIDED_NAMES, ...fields],
  );
};
