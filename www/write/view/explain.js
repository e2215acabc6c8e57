// Explains a failure in terms of the learner's code: the function, the variable and the lines that are involved.
import { sentences } from "./dom.js";
import { tr } from "../../language/tr.js";
import { isSameCode, joined } from "../tasks/raft-file.js";
import { findLanguageMistake } from "../editor/language-mistakes.js";
import { Outline } from "../editor/syntax.js";
/** @import { FailureKind } from "../kinds.js" */
/** @import { DescribedCall, Fact, FileOutline, Piece, ServerState, Task, Failure } from "../types.js" */

/**
 * The parts of a result. Its texts have the markup of `richText` in dom.js.
 *
 * @typedef {object} Explanation
 * @property {string} headline
 * @property {string} [note] the headline without its line number, for the editor
 * @property {string} [detail]
 * @property {string} [reply] the advice for a typical mistake
 * @property {string} [pitfall] describes a bug that the language accepts silently
 * @property {number} [pitfallLine] the line that has that bug
 * @property {string} [lead] the first step that didn't happen, and the last line that ran
 * @property {string} [where] points to the learner's lines that are involved
 * @property {string} [callLabel] names the call that `facts` describes
 * @property {Fact[]} facts
 * @property {number[]} lines the lines that the editor highlights
 */

/** @type {FailureKind[]} The kinds of failure that are programming errors, and not wrong decisions about Raft. */
export const ERROR_KINDS = ["Syntax", "Unsupported", "Thrown", "Endless", "Silent", "Storm", "Misuse", "NoResult", "Broken"];

/** In place of a variable's name: any of them may matter. */
const ALL_VARIABLES = "*";

/** The learner's functions that the judge calls. */
const HANDLERS = [
  "onElectionTimeout",
  "RequestVote",
  "onVote",
  "onCommand",
  "onHeartbeat",
  "AppendEntries",
  "onAppended",
  "onStart",
  "onLogFull",
  "InstallSnapshot",
  "onInstalled",
  "onRead",
  "PreVote",
  "onPreVote",
];

/** Converts an untrusted value from the sandbox to a string of limited length. @param {unknown} value */
function text(value, maxLength = 600) {
  const whole = ["string", "number"].includes(typeof value) ? String(value) : "";
  return maxLength < whole.length ? `${whole.slice(0, maxLength)} …` : whole;
}

/** @param {number[]} lines */
function lineLinks(lines) {
  const [others, last] = [
    lines
      .slice(0, -1)
      .map((line) => `⟦${line}⟧`)
      .join(tr(", ")),
    lines.at(-1),
  ];
  return others ? tr(`lines ${others} and ⟦${last}⟧`) : tr(`⟦line ${last}⟧`);
}

/** The fields of an explanation that points to one line. @param {number} line @param {string} headline */
const atLine = (line, headline) => ({ headline: tr(`⟦Line ${line}⟧: ${headline}`), note: headline, lines: [line] });

/** A file with its outline, and the numbers of the lines that the learner has written or can edit. */
class AnalyzedFile {
  /** @param {Piece[]} pieces */
  constructor(pieces) {
    const pieceOfLine = pieces.flatMap((piece) => piece.text.split("\n").map(() => piece));
    const lines = pieceOfLine.map((_, index) => index + 1);
    this.editableLines = lines.filter((line) => pieceOfLine[line - 1].isOpen);
    this.ownLines = lines.filter((line) => pieceOfLine[line - 1].isOwn);
    this.isWholeFile = pieces.length === 1;
    this.part = pieceOfLine[this.editableLines[0] - 1].text;
    const [{ dialect }, text] = [pieces[0], joined(pieces)];
    /** @type {FileOutline} */
    this.outline = dialect?.outline(text) ?? new Outline(text);
    /** Converts a name from JavaScript to the language of the file. */
    this.localName = dialect?.localName ?? String;
    this.print = dialect?.print ?? "console.log";
  }
}

/**
 * Finds the first construct that the language allows, but that can't work in the sandbox, such as `setTimeout`.
 *
 * @param {Piece[]} file
 * @returns {Failure | undefined}
 */
export function unsupportedIn(file) {
  const [first] = new AnalyzedFile(file).outline.unsupported;
  return (
    first && {
      kind: "Unsupported",
      headline: tr(`\`${first.word}\` can't work here`),
      detail: first.advice,
      lines: [first.line],
    }
  );
}

/**
 * @param {Failure} failure comes from the sandbox, and is untrusted
 * @param {Task} task
 * @param {Piece[]} pieces
 * @returns {Explanation}
 */
export function explain(failure, task, pieces) {
  try {
    const file = new AnalyzedFile(pieces);
    const explanation = { headline: text(failure.headline), detail: text(failure.detail), facts: [], lines: [] };
    if (failure.kind === "Broken") return { ...explanation, headline: tr("Your code can't run here"), detail: explanation.headline };
    if (failure.kind === "Unsupported") return { ...explanation, ...atLine(Number(failure.lines?.[0]), explanation.headline) };
    const slip = file.outline instanceof Outline ? findLanguageMistake(file.outline, failure, file.ownLines) : undefined;
    if (failure.kind === "Syntax") return { ...explanation, ...syntaxError(failure, file), pitfall: slip?.text, pitfallLine: slip?.line };
    if (failure.kind === "Silent") return explanation;
    if (failure.kind === "Endless") return { ...explanation, ...endlessLoop(failure, file) };
    const isUnchanged = isSameCode(file.part, task.start);
    const variable = text(failure.variable) || undefined;
    const swallowed = swallowedIn(failure.call ?? failure.lead?.call, file);
    // These explain a failure better than its likeness to a typical mistake.
    const isExplained = isUnchanged || slip || variable === "peers" || (swallowed && !failure.call);
    const reply = isExplained
      ? ""
      : [...(task.slips ?? []), ...task.mistakes].find((mistake) => matches(mistake, failure, file.part))?.reply;
    const pitfall = file.outline.findPitfall(failure, variable, file.ownLines) ?? slip;
    const observed = sentences([pitfall?.text ?? "", swallowed, ...(failure.observations ?? []).slice(0, 3).map((one) => text(one))]);
    const section = text(failure.section);
    // Some decisions have a headline that says all, and a result needs a reason.
    const detail = sentences([
      explanation.detail || (ERROR_KINDS.includes(failure.kind) ? "" : task.why),
      section && tr(`(${section})`),
      text(failure.description),
    ]);
    /** @type {Explanation} */
    const found = { ...explanation, detail, reply, pitfall: observed || undefined, pitfallLine: pitfall?.line };
    return failure.call
      ? withCallAndLines(found, failure, failure.call, file, isUnchanged ? undefined : variable)
      : { ...found, ...whereToBegin(failure, file), ...(!isUnchanged && leadIn(failure, file)) };
  } catch {
    const language = pieces[0].dialect?.name ?? "JavaScript";
    return {
      headline: tr("The sandbox's answer makes no sense"),
      detail: tr(`Does your code change what ${language} has built in?`),
      facts: [],
      lines: [],
    };
  }
}

/** @param {Task["mistakes"][number]} mistake @param {Failure} failure @param {string} code */
function matches({ kinds, reason, when }, failure, code) {
  if ((kinds && !kinds.includes(failure.kind)) || (reason && reason !== failure.reason)) return false;
  try {
    return !when || when(/** @type {Required<DescribedCall>} */ (failure.call), failure, code);
  } catch {
    return false;
  }
}

/**
 * An unmatched bracket takes precedence, because a browser reports it only lines later, perhaps in given code.
 *
 * @param {Failure} failure
 * @param {AnalyzedFile} file
 */
function syntaxError(failure, { editableLines, part, isWholeFile, outline }) {
  const unmatched = (isWholeFile ? outline : new Outline(part)).unmatchedBracket;
  if (unmatched) {
    const { bracket, partner, isOpening } = unmatched;
    const line = editableLines[unmatched.line - 1];
    if (!isOpening) return atLine(line, tr(`this \`${bracket}\` has no \`${partner}\` to close`));
    return { headline: tr(`A \`${partner}\` is missing: the \`${bracket}\` in ⟦line ${line}⟧ is never closed`), lines: [line] };
  }
  const line = editableLines.find((number) => number === failure.lines?.[0]);
  const last = editableLines[editableLines.length - 1];
  if (line) return atLine(line, text(failure.headline));
  // The error is in the given code that follows, so the browser's message would name a token that the learner didn't write.
  const headline = /Unexpected|Invalid|unterminated|missing|expected/i.test(failure.headline)
    ? tr(`Something before the end of ⟦line ${last}⟧ is not finished`)
    : text(failure.headline);
  return { headline, lines: [last] };
}

/** @param {Failure} failure @param {AnalyzedFile} file */
function endlessLoop({ call }, { outline, ownLines, isWholeFile }) {
  // In an exercise, the function that the judge has called is often given code, so it isn't named.
  const called = isWholeFile ? outline.find(text(call?.name)) : undefined;
  const loops = outline.loops.filter((line) => ownLines.includes(line));
  const headline = called ? tr(`\`${called.name}\` never returns`) : tr("Your code never finishes");
  const lines = lineLinks(loops);
  const where = 1 < loops.length ? tr(`Your loops are in ${lines}.`) : loops.length ? tr(`Look at the loop in ${lines}.`) : "";
  return { headline, detail: tr(`It was stopped after a million loop iterations. ${where}`), lines: loops };
}

/**
 * If the cluster makes no progress, points to the function that is the cause, or else to a suspect that is still empty.
 *
 * @param {Failure} failure
 * @param {AnalyzedFile} file
 */
function whereToBegin({ cause, suspects = [] }, { outline, isWholeFile }) {
  const found = isWholeFile && outline.find(cause ?? suspects.find((name) => outline.find(name)?.isEmpty) ?? "");
  return found ? { where: tr(`Begin with \`${found.name}\`, in ⟦line ${found.line}⟧.`), lines: [found.line] } : {};
}

/** Describes an exception that the learner's code has caught in a call. @param {DescribedCall | undefined} call @param {AnalyzedFile} file */
function swallowedIn(call, { ownLines }) {
  const { message, lines = [] } = call?.trace?.swallowed ?? {};
  const [line, error] = [lines.find((line) => ownLines.includes(line)), text(message, 200)];
  if (!error) return "";
  return line
    ? tr(`In this call, your code caught an exception from ⟦line ${line}⟧: ${error}.`)
    : tr(`In this call, your code caught an exception: ${error}.`);
}

/**
 * If the cluster makes no progress, shows the call in which the first missing step should have happened.
 *
 * @param {Failure} failure
 * @param {AnalyzedFile} file
 */
function leadIn({ lead: { step, call } = {} }, file) {
  if (!call) return {};
  const [line, ...callers] = new Set(call.trace?.lines.filter((line) => file.ownLines.includes(line)));
  const lastLine = line ? tr(`The last of your lines that ran in this call is ⟦line ${line}⟧.`) : "";
  const chain = callers.length ? tr(`The call comes from ${lineLinks(callers.slice(0, 5))}.`) : "";
  const lead = sentences([text(step), lastLine, chain]);
  return { lead, callLabel: labelOf(call, file), facts: factsOf(call, ALL_VARIABLES, file), ...(line && { lines: [line] }) };
}

/** @param {DescribedCall} call @param {AnalyzedFile} file */
function labelOf(call, { localName, outline, ownLines }) {
  const [name, server] = [localName(text(call.name)), `S${Number(call.server)}`];
  const begins = outline.find(name)?.line ?? 0;
  if (name === "start") return tr(`When ${server} starts:`);
  return ownLines.includes(begins) ? tr(`On ${server}, in \`${name}\` (⟦line ${begins}⟧):`) : tr(`On ${server}, in \`${name}\`:`);
}

/**
 * Adds the failing call, and the learner's lines that are involved. Lines of given code are never named, because they can't be edited.
 *
 * @param {Explanation} explanation
 * @param {Failure} failure
 * @param {DescribedCall} call
 * @param {AnalyzedFile} file
 * @param {string} [variable]
 * @returns {Explanation}
 */
function withCallAndLines(explanation, { kind, lines: stack = [] }, call, file, variable) {
  const { outline, editableLines, ownLines, isWholeFile } = file;
  const name = file.localName(text(call.name));
  const begins = outline.find(name)?.line ?? 0;
  const facts = factsOf(call, variable, file);
  const callLabel = facts.length ? labelOf(call, file) : "";
  // The innermost frame in the learner's own code is the most useful one.
  const [line, ...callers] = new Set(stack.filter((line) => ownLines.includes(line)));
  const callChain = isWholeFile && callers.length ? tr(`The call comes from ${lineLinks(callers.slice(0, 5))}.`) : "";
  if (line) return { ...explanation, ...atLine(line, explanation.headline), where: callChain, callLabel, facts };
  if (stack.length && !isWholeFile) {
    const changes = outline instanceof Outline ? outline.changesBehind(stack, editableLines) : [];
    const lines = changes.length ? changes : editableLines.slice(0, 1);
    const where = tr(`Your code produced a value that made the provided code fail. Look at ${lineLinks(lines)}.`);
    return { ...explanation, where, callLabel, facts, lines };
  }
  const returnedNothing = !isWholeFile && call.isUndecided;
  const pitfall = explanation.pitfall ?? (returnedNothing ? tr("Your function returned nothing here, which counts as no.") : undefined);
  const declared = outline.find(variable ?? "");
  const isIn = (/** @type {string} */ name, /** @type {number} */ line) => {
    const body = outline.find(name)?.body;
    return body && outline.lineAt(body.from) <= line && line <= outline.lineAt(body.to);
  };
  const called = name === "start" ? "onStart" : call.name;
  const isElsewhere = (/** @type {number} */ line) => HANDLERS.some((other) => other !== called && isIn(other, line));
  // A store sets its variables in `onStart`, so there the declarations aren't to blame for a wrong start.
  const isDeclared = (name === "start" && !outline.find("onStart")) || variable === "onDisk";
  const isGiven = (/** @type {number} */ line) => isWholeFile && isIn("operate", line);
  const assignments = isDeclared
    ? [declared?.line ?? 0]
    : [...new Set(declared?.changedIn)].filter((line) => !isElsewhere(line) && !isGiven(line));
  // A repeated request is refused because of a condition, and not because of the vote that was recorded.
  const lines = kind === "RefusedVoteAgain" ? [] : assignments.filter((line) => editableLines.includes(line));
  const where = lines.length ? tr(`You set \`${file.localName(String(variable))}\` in ${lineLinks(lines)}.`) : "";
  return { ...explanation, pitfall, where, callLabel, facts, lines: lines.length || !isWholeFile ? lines : [begins || []].flat() };
}

/**
 * Lists a call's arguments and result, and the variables that it has changed or that matter for the failure.
 *
 * @param {DescribedCall} call
 * @param {string | undefined} variable
 * @param {AnalyzedFile} file
 * @returns {Fact[]}
 */
function factsOf({ name, facts, variables, before, after, storedLog, onDisk, printed }, variable, { localName, print }) {
  /** @type {Fact[]} */
  const all = facts.map(([label, value]) => [text(label), text(value, 400)]);
  for (const [variableName, ...values] of variables) {
    const [old, now] = variableName === "log" ? termsOf(before, after, storedLog) : values.map((value) => text(value, 200));
    const isIn = (/** @type {(string | undefined)[]} */ ...names) => names.some((name) => name && localName(name) === variableName);
    const isSuspect = isIn("matchIndex") ? variable === "commitIndex" : !after && isIn("votedFor", "log", "commitIndex", "nextIndex");
    const label = variableName === "log" ? tr("log (terms)") : text(variableName);
    // A store rebuilds its state from its disk, so after a restart even the unchanged variables matter.
    const matters = name === "start" ? onDisk && isIn(variable, "values", ...onDisk) : isSuspect || isIn(variable, "state", "currentTerm");
    if (old !== now) all.push([label, `${old} → ${now}`]);
    else if (matters || variable === ALL_VARIABLES) all.push([label, now]);
  }
  return [...all, ...printed.map((line) => /** @type {Fact} */ ([print, text(line)]))];
}

/**
 * Formats the terms in a log before and after a call. Long logs are cut at the same index, so that they can be compared.
 *
 * @param {ServerState | undefined} old
 * @param {ServerState | undefined} now
 * @param {DescribedCall["storedLog"]} storedLog
 */
function termsOf(old, now, storedLog) {
  const states = [old ?? now, now ?? old];
  const common = Math.max(Math.min(...states.map((serverState) => serverState?.log.length ?? 0)) - 6, 0);
  return states.map((serverState, index) => {
    const stored = index && !now ? storedLog : undefined;
    const replaced = Number((stored ?? serverState)?.lastIncludedIndex);
    const terms = stored ? stored.terms.slice(replaced ? 0 : common) : serverState?.log.slice(replaced || common);
    const before = replaced ? tr(`(snapshot up to ${replaced})`) : common && tr(`(${common} earlier)`);
    return text(`[${[before || [], terms ?? []].flat().join(", ")}]`, 200);
  });
}
