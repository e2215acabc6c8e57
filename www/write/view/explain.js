// What went wrong, in the words of the learner's code: its function, its variable and its line.
import { sentences } from "./dom.js";
import { tr } from "../../language/tr.js";
import { isSameCode, joined } from "../tasks/raft-file.js";
import { Outline } from "../editor/syntax.js";
/** @import { DescribedCall, Fact, FileOutline, Piece, Seen, Task, Wrong } from "../types.js" */

/**
 * Texts with `code` in backticks, and with ⟦lines⟧ that the learner can go to.
 *
 * @typedef {object} Explanation
 * @property {string} headline
 * @property {string} [note] the headline without its line, if it names one
 * @property {string} [detail]
 * @property {string} [reply] to a typical mistake
 * @property {string} [aside] about a slip that the language doesn't notice
 * @property {string} [where] the learner's lines that have a part in it
 * @property {string} [inCall] names the call that the facts are about
 * @property {Fact[]} facts
 * @property {number[]} lines to mark
 * @property {"call" | "all"} [folds] what is shown only on request: the call, or before any change to an exercise all but the headline
 */

/** With these signs, the code didn't get as far as a decision. */
export const ERRORS = ["Syntax", "Unsupported", "Thrown", "Endless", "Storm", "Misuse", "NoResult", "Broken"];

/** @type {[RegExp, string][]} The variable that a wrong decision is about, by the first sign that matches. */
const VARIABLES = [
  [/^Forgot/, "onDisk"],
  [/Vote/, "votedFor"],
  [/^Committed/, "commitIndex"],
  [/Term|IgnoredReply/, "currentTerm"],
  [/LedWithout|StayedCandidate|KeptRole/, "state"],
  [/Entries|Conflict|OtherCommand|OwnLog|SkippedCheck|ChangedLog/, "log"],
];
/** The functions that the server calls. */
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

/** A text from the sandbox. @param {unknown} value */
function text(value, longest = 600) {
  const whole = ["string", "number"].includes(typeof value) ? String(value) : "";
  return longest < whole.length ? `${whole.slice(0, longest)} …` : whole;
}

/** @param {number[]} lines */
function numbers(lines) {
  const [others, last] = [
    lines
      .slice(0, -1)
      .map((line) => `⟦${line}⟧`)
      .join(tr(", ")),
    lines.at(-1),
  ];
  return others ? tr(`lines ${others} and ⟦${last}⟧`) : tr(`⟦line ${last}⟧`);
}

/** What is wrong in one line. @param {number} line @param {string} headline */
const atLine = (line, headline) => ({ headline: tr(`⟦Line ${line}⟧: ${headline}`), note: headline, lines: [line] });

/** A file with the numbers of its lines. */
class File {
  /** @param {Piece[]} pieces */
  constructor(pieces) {
    const whose = pieces.flatMap((piece) => piece.text.split("\n").map(() => piece));
    const lines = whose.map((_, at) => at + 1);
    this.open = lines.filter((line) => whose[line - 1].isOpen);
    this.own = lines.filter((line) => whose[line - 1].isOwn);
    this.isWhole = pieces.length === 1;
    this.part = whose[this.open[0] - 1].text;
    const [{ dialect }, text] = [pieces[0], joined(pieces)];
    /** @type {FileOutline} */
    this.outline = dialect?.outline(text) ?? new Outline(text);
    /** The learner's name for one of the judge's. */
    this.named = dialect?.named ?? String;
    this.print = dialect?.print ?? "console.log";
  }
}

/**
 * What keeps a file from running here, although its language allows it.
 *
 * @param {Piece[]} file
 * @returns {Wrong | undefined}
 */
export function unsupportedIn(file) {
  const [first] = new File(file).outline.unsupported;
  return (
    first && {
      sign: "Unsupported",
      headline: tr(`\`${first.word}\` can't work here`),
      detail: first.instead,
      lines: [first.line],
    }
  );
}

/**
 * @param {Wrong} wrong from the sandbox, so it may be anything
 * @param {Task} task
 * @param {Piece[]} pieces
 * @returns {Explanation}
 */
export function explain(wrong, task, pieces) {
  const told = Object.entries(inOurNames(wrong, task, pieces));
  const { reworded = String } = pieces[0].dialect ?? {};
  return /** @type {Explanation} */ (
    Object.fromEntries(told.map(([part, words]) => [part, typeof words === "string" ? reworded(words) : words]))
  );
}

/** @type {typeof explain} */
function inOurNames(wrong, task, pieces) {
  try {
    const file = new File(pieces);
    const told = { headline: text(wrong.headline), detail: text(wrong.detail), facts: [], lines: [] };
    if (wrong.sign === "Broken") return { ...told, headline: tr("Your code can't run here"), detail: told.headline };
    if (wrong.sign === "Unsupported") return { ...told, ...atLine(Number(wrong.lines?.[0]), told.headline) };
    if (wrong.sign === "Syntax") return { ...told, ...syntaxError(wrong, file) };
    if (wrong.sign === "Endless") return { ...told, ...endless(wrong, file) };
    const isUnchanged = isSameCode(file.part, task.start);
    const reply = isUnchanged ? "" : task.mistakes.find((mistake) => fits(mistake, wrong, file.part))?.reply;
    const variable = text(wrong.variable) || VARIABLES.find(([sign]) => sign.test(wrong.sign))?.[1];
    const section = text(wrong.section);
    const detail = sentences([told.detail, section && tr(`(${section})`), text(wrong.about)]);
    /** @type {Explanation} */
    const found = { ...told, detail, reply, aside: file.outline.slip(wrong, variable, file.own) };
    if (!file.isWhole || isUnchanged) found.folds = isUnchanged && !file.isWhole ? "all" : "call";
    return wrong.call
      ? located(found, wrong, wrong.call, file, isUnchanged ? undefined : variable)
      : { ...found, ...beginning(wrong, file) };
  } catch {
    return {
      headline: tr("The sandbox's answer makes no sense"),
      detail: tr("Does your code change what JavaScript has built in?"),
      facts: [],
      lines: [],
    };
  }
}

/** @param {Task["mistakes"][number]} mistake @param {Wrong} wrong @param {string} code */
function fits({ sign, when }, wrong, code) {
  try {
    return sign.test(wrong.sign) && (!when || when(/** @type {Required<DescribedCall>} */ (wrong.call), wrong, code));
  } catch {
    return false;
  }
}

/** A browser notices a missing bracket only lines later, where the learner has written nothing. @param {Wrong} wrong @param {File} file */
function syntaxError(wrong, { open, part, isWhole, outline }) {
  const lonely = (isWhole ? outline : new Outline(part)).lonelyBracket;
  if (lonely) {
    const { bracket, partner, isOpening } = lonely;
    const line = open[lonely.line - 1];
    if (!isOpening) return atLine(line, tr(`this \`${bracket}\` has no \`${partner}\` to close`));
    return { headline: tr(`A \`${partner}\` is missing: the \`${bracket}\` in ⟦line ${line}⟧ is never closed`), lines: [line] };
  }
  const line = open.find((number) => number === wrong.lines?.[0]);
  const last = open[open.length - 1];
  if (line) return atLine(line, text(wrong.headline));
  // The browser would name a token of ours.
  const headline = /Unexpected|Invalid|unterminated|missing|expected/i.test(wrong.headline)
    ? tr(`Something before the end of ⟦line ${last}⟧ is not finished`)
    : text(wrong.headline);
  return { headline, lines: [last] };
}

/** @param {Wrong} wrong @param {File} file */
function endless({ cause }, { outline, own, isWhole }) {
  // In an exercise, the function that we have called is often a given one.
  const called = isWhole ? outline.find(text(cause)) : undefined;
  const loops = outline.loops.filter((line) => own.includes(line));
  const headline = called ? tr(`\`${called.name}\` never returns`) : tr("Your code never comes to its end");
  const lines = numbers(loops);
  const where = 1 < loops.length ? tr(`Your loops are in ${lines}.`) : loops.length ? tr(`Look at the loop in ${lines}.`) : "";
  return { headline, detail: tr(`It was stopped. ${where}`), lines: loops };
}

/**
 * Where to begin in a cluster that gets nothing done: with the cause, or with a function that is still empty.
 *
 * @param {Wrong} wrong
 * @param {File} file
 */
function beginning({ cause, suspects = [] }, { outline, isWhole }) {
  const found = isWhole && outline.find(cause ?? suspects.find((name) => outline.find(name)?.isEmpty) ?? "");
  return found ? { where: tr(`Begin with \`${found.name}\`, in ⟦line ${found.line}⟧.`), lines: [found.line] } : {};
}

/**
 * Adds the call that went wrong, and the learner's lines that have a part in it. A given line is never named: it can't be changed.
 *
 * @param {Explanation} told
 * @param {Wrong} wrong
 * @param {DescribedCall} call
 * @param {File} file
 * @param {string} [variable]
 * @returns {Explanation}
 */
function located(told, { lines: stack = [] }, call, file, variable) {
  const { outline, open, own, isWhole } = file;
  const [name, server] = [file.named(text(call.name)), `S${Number(call.server)}`];
  const begins = outline.find(name)?.line ?? 0;
  const inFunction = own.includes(begins) ? tr(`On ${server}, in \`${name}\` (⟦line ${begins}⟧):`) : tr(`On ${server}, in \`${name}\`:`);
  const facts = factsOf(call, variable, file);
  const inCall = facts.length ? (name === "start" ? tr(`When ${server} starts:`) : inFunction) : "";
  // The innermost line of the learner's own code says the most.
  const [line, ...callers] = new Set(stack.filter((line) => own.includes(line)));
  const through = isWhole && callers.length ? tr(`The call comes from ${numbers(callers.slice(0, 5))}.`) : "";
  if (line) return { ...told, ...atLine(line, told.headline), where: through, inCall, facts };
  if (stack.length && !isWhole) {
    const where = tr(`The given code fails because of a value that comes from your part, which begins in ⟦line ${open[0]}⟧.`);
    return { ...told, where, inCall, facts };
  }
  const isBlank = !isWhole && call.facts.some(([label, value]) => label === "returned" && /(voteGranted|success): undefined/.test(value));
  const aside = told.aside ?? (isBlank ? tr("Your function has returned nothing here, which counts as no.") : undefined);
  const declared = outline.find(variable ?? "");
  const isIn = (/** @type {string} */ name, /** @type {number} */ line) => {
    const body = outline.find(name)?.body;
    return body && outline.lineAt(body.from) <= line && line <= outline.lineAt(body.to);
  };
  const called = name === "start" ? "onStart" : call.name;
  const isElsewhere = (/** @type {number} */ line) => HANDLERS.some((other) => other !== called && isIn(other, line));
  // A store sets its variables in `onStart`, so their declarations aren't to blame.
  const isDeclared = (name === "start" && !outline.find("onStart")) || variable === "onDisk";
  const isGiven = (/** @type {number} */ line) => isWhole && isIn("operate", line);
  const setting = isDeclared
    ? [declared?.line ?? 0]
    : [...new Set(declared?.changedIn)].filter((line) => !isElsewhere(line) && !isGiven(line));
  const lines = setting.filter((line) => open.includes(line));
  const where = lines.length ? tr(`You set \`${variable}\` in ${numbers(lines)}.`) : "";
  return { ...told, aside, where, inCall, facts, lines: lines.length || !isWhole ? lines : [begins || []].flat() };
}

/**
 * What a call got, what it returned, and how the variables changed.
 *
 * @param {DescribedCall} call
 * @param {string | undefined} variable
 * @param {File} file
 * @returns {Fact[]}
 */
function factsOf({ name, facts, variables, before, after, ownLog, onDisk, printed }, variable, { named, print }) {
  /** @type {Fact[]} */
  const all = facts.map(([label, value]) => [text(label), text(value, 400)]);
  for (const [own, ...values] of variables) {
    const [old, now] = own === "log" ? termsOf(before, after, ownLog) : values.map((value) => text(value, 200));
    const isIn = (/** @type {(string | undefined)[]} */ ...names) => names.some((name) => name && named(name) === own);
    const isSuspect = isIn("matchIndex") ? variable === "commitIndex" : !after && isIn("votedFor", "log", "commitIndex", "nextIndex");
    const label = own === "log" ? tr("log (terms)") : text(own);
    // A store builds its state from its disk, so it matters what a restart has left as it was.
    const matters = name === "start" ? onDisk && isIn(variable, "values", ...onDisk) : isSuspect || isIn(variable, "state", "currentTerm");
    if (old !== now) all.push([label, `${old} → ${now}`]);
    else if (matters) all.push([label, now]);
  }
  return [...all, ...printed.map((line) => /** @type {Fact} */ ([print, text(line)]))];
}

/**
 * A log before and after a call. Of long logs only the ends, from the same index on.
 *
 * @param {Seen | undefined} old
 * @param {Seen | undefined} now
 * @param {DescribedCall["ownLog"]} own
 */
function termsOf(old, now, own) {
  const states = [old ?? now, now ?? old];
  const common = Math.max(Math.min(...states.map((seen) => seen?.log.length ?? 0)) - 6, 0);
  return states.map((seen, at) => {
    const left = at && !now ? own : undefined;
    const replaced = Number((left ?? seen)?.lastIncludedIndex);
    const terms = left ? left.terms.slice(replaced ? 0 : common) : seen?.log.slice(replaced || common);
    const before = replaced ? tr(`(snapshot up to ${replaced})`) : common && tr(`(${common} earlier)`);
    return text(`[${[before || [], terms ?? []].flat().join(", ")}]`, 200);
  });
}
