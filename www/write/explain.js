// What went wrong, in the words of the learner's code: its function, its variable and its line.
import { tokens } from "./tokens.js";

/** The variable that a wrong decision is about, by the first sign that matches. */
const VARIABLES = [
  [/^Forgot/, "onDisk"],
  [/Vote/, "votedFor"],
  [/^Committed/, "commitIndex"],
  [/Term|IgnoredReply/, "currentTerm"],
  [/LedWithout|StayedCandidate/, "state"],
  [/Entries|Conflict|OtherCommand|OwnLog|SkippedCheck/, "log"],
];

/** For a cluster that gets nothing done: what happens, why, and the function that is to do it. */
const SYMPTOMS = {
  NoElection: () => ["No server ever asks for votes", "The election timers elapse, but nothing happens. Without a leader, no client gets an answer.", "onElectionTimeout"],
  NoCandidate: () => ["Servers ask for votes, but none becomes a candidate", "So no server wins, and no client gets an answer.", "onElectionTimeout"],
  NoLeader: () => ["There are elections, but no leader", "Candidates keep asking for votes, and no client gets an answer.", "onVote"],
  Restless: ({ number }) => [`The servers hold ${number} elections in three seconds`, "They start one although their leader sends heartbeats.", "AppendEntries"],
  NoHeartbeat: ({ number }) => [`The servers hold ${number} elections in three seconds`, "Their leader doesn't send a message every 100 ms, so they give up on it.", "onHeartbeat"],
  NoEntry: ({ leader }) => [`S${leader} leads, but its log stays empty`, "Clients send it commands, and get no answer.", "onCommand"],
  Behind: ({ server, leader, number }) => [`S${server} never gets entry ${number}`, `S${leader} leads, has the entry, and can reach S${server}.`, "onHeartbeat"],
  NoCommit: ({ server, number, running }) => [`S${server} never commits entry ${number}`, `${running} of the 5 servers have it, but its client gets no answer.`, "onAppended"],
  Uninformed: ({ server, leader, number }) => [`S${server} never learns that entry ${number} is committed`, `S${leader} has committed it. A follower learns this from \`leaderCommit\`.`, "AppendEntries"],
  NoAnswer: () => ["No client gets an answer", "The cluster had 20 seconds without any fault.", "onCommand"],
};

/** A text from the sandbox. */
const text = (value, longest = 400) => (["string", "number"].includes(typeof value) ? String(value).slice(0, longest) : "");

/** A value as it would be written in the code. */
const written = (value) =>
  text(JSON.stringify(value, (_, part) => (Array.isArray(part) && 8 < part.length ? [`${part.length - 6} earlier`, ...part.slice(-6)] : part)))
    .replace(/"(\w+)":/g, "$1: ").replaceAll(",", ", ").replace(/^\{(.+)\}$/, "{ $1 }").replace(/"(\d+ earlier)"/, "($1)").replace("entries:", "entries (terms):");

/** Each line of a file with its number, whether the learner has written it, and its code without comments and texts. */
function linesOf(file) {
  const lines = file.flatMap(({ text, isOpen, isOwn }) => tokens(text).map((line) => ({ isOpen, isOwn: isOpen || isOwn, line })));
  const code = (line) => line.filter(({ kind }) => kind !== "comment" && kind !== "string").map(({ text }) => text).join("");
  return lines.map(({ line, ...whose }, at) => ({ ...whose, number: at + 1, code: code(line) }));
}

/** A browser notices a missing bracket only lines later, where the learner has written nothing. */
function unbalanced(open) {
  const all = open.map(({ code }) => code).join("");
  for (const [begins, ends] of ["{}", "()", "[]"]) {
    const more = all.split(begins).length - all.split(ends).length;
    if (more) return `Your code has more \`${0 < more ? begins : ends}\` than \`${0 < more ? ends : begins}\`.`;
  }
  return "";
}

/** The one slip that JavaScript doesn't notice. */
function shadowed(lines, isWhole) {
  for (const { code, number, isOwn } of lines) {
    const [, before, name] = code.match(/^(.*?)\b(?:let|const|var)\s+(currentTerm|votedFor|log|state|commitIndex|votes|nextIndex|matchIndex)\b/) ?? [];
    // All of Raft has the first one, too.
    if (name && isOwn && (!isWhole || /^\s/.test(before))) return `Line ${number} declares a second \`${name}\`, which hides the server's. Without \`let\` or \`const\`, it changes the real one.`;
  }
  return "";
}

/** What a call got, what it returned, and how the variables changed. */
function factsOf({ name, peer, args, reply, result, before, after, printed }, variable) {
  const facts = Object.entries({ peer, args, reply, returned: result }).filter(([, value]) => value !== undefined).map(([label, value]) => [label, written(value)]);
  for (const own of ["state", "currentTerm", "votedFor", "log", "commitIndex", "nextIndex", "matchIndex"]) {
    const [old, now] = [before?.[own], (after ?? before)?.[own]].map((value) => value !== undefined && written(value));
    const matters = own === variable || ["state", "currentTerm"].includes(own) || (!after && own !== "matchIndex") || (own === "matchIndex" && variable === "commitIndex");
    const label = own === "log" ? "log (terms)" : own;
    if (old && now && old !== now) facts.push([label, `${old} → ${now}`]);
    else if (now && matters && name !== "start") facts.push([label, now]);
  }
  return [...facts, ...[printed].flat().slice(0, 5).filter(Boolean).map((line) => ["console.log", text(line)])];
}

/**
 * @param {object} wrong from the sandbox, so it may be anything
 * @returns {{ headline, detail, reply, where, facts, lines }} texts with `code` in backticks, and the lines to mark
 */
export function explain(wrong, task, file) {
  try {
    return explained(wrong, task, linesOf(file));
  } catch {
    return { headline: "The sandbox's answer makes no sense", detail: "Does your code change what JavaScript has built in?", facts: [], lines: [] };
  }
}

function explained(wrong, task, lines) {
  const { call } = wrong;
  const sign = text(wrong.sign);
  const [open, own] = [lines.filter(({ isOpen }) => isOpen), lines.filter(({ isOwn }) => isOwn)];
  const isWhole = open.length === lines.length;
  const lineOf = (name) => lines.find(({ code }) => code.includes(`function ${name}(`) || code.startsWith(`const ${name} =`))?.number;
  const part = isWhole ? [] : open.map(({ number }) => number);
  const told = (headline, detail, more) => ({ headline, detail, facts: [], lines: [], ...more });

  if (sign === "Broken") return told("Your code can't run here", text(wrong.headline));
  if (sign === "Syntax") {
    const line = open.find(({ number }) => number === wrong.line)?.number;
    const place = line ?? open.at(-1).number;
    return told(`Line ${place}: ${text(wrong.headline)}`, unbalanced(open) || (line ? "" : "Something before the end of this line is not finished."), { lines: [place] });
  }
  if (sign === "Endless") {
    // In an exercise, the function that we have called is often a given one.
    const name = isWhole && text(wrong.name).replace("start", "");
    const loops = own.filter(({ code }) => /\b(while|for|do)\b/.test(code)).map(({ number }) => number);
    const where = loops.length ? `Look at the loop in ${numbers(loops)}.` : "";
    return told(name ? `\`${name}\` never returns` : "Your code never comes to its end", `It was stopped. ${where}`, { lines: loops });
  }

  const fits = ({ sign: known, when }) => {
    try {
      return known.test(sign) && (!when || when(call, wrong));
    } catch {
      // This run has no such call.
      return false;
    }
  };
  const isUnchanged = open.map(({ code }) => code).join("\n") === linesOf([{ text: task.start }]).map(({ code }) => code).join("\n");
  const reply = shadowed(lines, isWhole) || (isUnchanged ? "" : (task.mistakes.find(fits)?.reply ?? ""));
  if (Object.hasOwn(SYMPTOMS, sign)) {
    const counts = Object.fromEntries(["server", "leader", "number", "running"].map((name) => [name, Number(wrong[name])]));
    const [headline, detail, name] = SYMPTOMS[sign](counts);
    const line = isWhole && lineOf(name);
    return told(headline, `${detail} ${text(wrong.about)}`, { reply, where: line ? `Begin with \`${name}\`, in line ${line}.` : "", lines: line ? [line] : [] });
  }

  const name = text(call?.name);
  const server = `S${Number(call?.server)}`;
  const inCall = !call ? "" : name === "start" ? `When ${server} starts` : `On ${server}, in \`${name}\`${lineOf(name) ? ` (line ${lineOf(name)})` : ""}`;
  if (wrong.stack !== undefined) {
    // The innermost line of the learner's own code says the most.
    const stack = wrong.lines ?? [];
    const line = stack.find((number) => lines[number - 1].isOwn) ?? stack[0];
    const given = line && !lines[line - 1].isOwn ? "This line is given. It fails because of a value that comes from your part." : "";
    const missing = sign === "NoResult" && !isWhole ? "Does your function return true or false in every case?" : "";
    const facts = call ? factsOf(call) : [];
    return told(`${line ? `Line ${line}: ` : ""}${text(wrong.headline)}`, given || missing, { reply, where: facts.length ? `${inCall}:` : "", facts, lines: line ? [line] : part });
  }
  const variable = VARIABLES.find(([known]) => known.test(sign))?.[1];
  const changes = new RegExp(`\\b${variable}(\\[.*\\]|\\.length)?\\s*([-+?]*=[^=]|\\+\\+|--)|\\b${variable}\\.(push|splice|pop)\\(`);
  // The first value of a variable is rarely the mistake.
  const setting = (isWhole ? own : open).filter(({ code }) => changes.test(code) && !code.startsWith("let ")).map(({ number }) => number);
  const where = [setting.length && !isUnchanged && `You set \`${variable}\` in ${numbers(setting)}.`, inCall && `${inCall}:`].filter(Boolean).join(" ");
  const source = text(wrong.section) && ` (${text(wrong.section)})`;
  const marked = setting.length ? setting : isWhole ? [lineOf(name)].filter(Boolean) : part;
  return told(text(wrong.headline), text(wrong.detail).replace(/([Tt])he trace/g, "$1his run") + source, { reply, where, facts: call ? factsOf(call, variable) : [], lines: marked });
}

const numbers = (lines) => `${lines.length === 1 ? "line" : "lines"} ${new Intl.ListFormat("en-GB").format(lines.map(String))}`;
