// What the editor offers while the learner types: the names in scope, and the fields of messages and entries.
import { syntaxTree } from "./libraries.js";
import { Outline } from "./syntax.js";
/** @import { Completion, CompletionSource } from "@codemirror/autocomplete" */

/** @type {(details: Record<string, string>) => Completion[]} */
const options = (details) => Object.entries(details).map(([label, detail]) => ({ label, detail }));

const OURS = options({
  me: "this server's number",
  peers: "the numbers of the others",
  send: "(peer, name, args)",
  restartElectionTimer: "()",
  console: "prints to the tab Console",
});
const [REQUEST_VOTE, VOTE, APPEND_ENTRIES, APPENDED, ENTRY] = [
  options({
    term: "the candidate's term",
    candidateId: "its number",
    lastLogIndex: "the index of its last entry",
    lastLogTerm: "the term of that entry",
  }),
  options({ term: "the voter's term", voteGranted: "true or false" }),
  options({
    term: "the leader's term",
    leaderId: "its number",
    prevLogIndex: "the index before the new entries",
    prevLogTerm: "the term of that entry",
    entries: "the new entries, if any",
    leaderCommit: "the leader's commitIndex",
  }),
  options({ term: "the follower's term", success: "true or false" }),
  options({ term: "when the leader got it", command: "what a client has asked for" }),
];
const INSTALL_SNAPSHOT = options({
  term: "the leader's term",
  leaderId: "its number",
  lastIncludedIndex: "the last entry in the snapshot",
  lastIncludedTerm: "the term of that entry",
  data: "the snapshot",
});
const COMMAND = options({
  client: "its number",
  serial: "counts its requests",
  type: '"get", "set" or "add"',
  key: "a name",
  value: "a number",
});
const CONSOLE = options({ log: "(…values)", warn: "(…values)", error: "(…values)", assert: "(condition, …values)" });

/**
 * The fields of what stands before a dot.
 *
 * @param {string} owner
 * @param {string} functions the names of those around it
 * @param {boolean} hasSessions whether the file is a key–value store
 */
function fieldsOf(owner, functions, hasSessions) {
  /** @type {(vote: Completion[], append: Completion[]) => Completion[]} */
  const byRpc = (vote, append) => (/vote/i.test(functions) ? vote : /append/i.test(functions) ? append : [...append, ...vote]);
  if (/\bcommand$/.test(owner) && hasSessions) return COMMAND;
  if (/\b(args|req|request)$/.test(owner)) return /install/i.test(functions) ? INSTALL_SNAPSHOT : byRpc(REQUEST_VOTE, APPEND_ENTRIES);
  if (/\b(reply|res|response)$/.test(owner)) return byRpc(VOTE, APPENDED);
  if (/\b(entry|(log|entries)\[.*\])$/.test(owner)) return ENTRY;
  return /\bconsole$/.test(owner) ? CONSOLE : [];
}

/** @param {Completion[]} all */
const distinct = (all) => all.filter(({ label }, at) => all.findIndex((other) => other.label === label) === at);

/**
 * @param {string} before the given code in front of the editor's text
 * @param {string} after
 * @returns {CompletionSource}
 */
export const completionsBetween = (before, after) => (context) => {
  const word = context.matchBefore(/[\w$]*/);
  const node = syntaxTree(context.state).resolveInner(context.pos, -1);
  if (!word || /Comment|String|VariableDefinition|Number/.test(node.name)) return null;
  const left = context.state.sliceDoc(context.state.doc.lineAt(word.from).from, word.from);
  const owner = left.match(/^(.*[^.?])\??\.$/)?.[1];
  if (!owner && !word.text && !context.explicit) return null;
  const outline = new Outline(before + context.state.doc + after);
  const position = before.length + context.pos;
  const functions = outline.top.filter(({ body }) => body && body.from <= position && position <= body.to).map(({ name }) => name);
  const declared = outline.visibleAt(position).map(({ name, body }) => {
    const parameters = body?.parent?.getChild("ParamList");
    return { label: name, detail: parameters ? outline.textOf(parameters) : undefined, boost: 1 };
  });
  // In an object, the name of a field may come next.
  const fields =
    node.name === "PropertyDefinition" || node.matchContext(["PatternProperty"])
      ? [...APPEND_ENTRIES, ...REQUEST_VOTE, ...VOTE, ...APPENDED, ...ENTRY]
      : [];
  const all = distinct(owner ? fieldsOf(owner, functions.join(), Boolean(outline.find("onLogFull"))) : [...declared, ...OURS, ...fields]);
  // Only names that go on like this, and none after a whole one: otherwise Enter would replace a word that is finished.
  if (all.some(({ label }) => label === word.text)) return null;
  return { from: word.from, options: all.filter(({ label }) => label.toLowerCase().startsWith(word.text.toLowerCase())) };
};
