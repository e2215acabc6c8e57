// Converts between the names in JavaScript, which the judge and its messages use, and the names in Python.

/** @type {Record<string, string>} The reply handlers, whose names don't follow the rule in `inPython`. */
const REPLIES = { onVote: "on_request_vote_reply", onAppended: "on_append_entries_reply" };

/** The Python name of a variable, a field or a function. The handler of `RequestVote` is `on_request_vote`. @param {string} name */
export function inPython(name) {
  if (Object.hasOwn(REPLIES, name)) return REPLIES[name];
  return name === "start" ? name : name.replace(/^[A-Z]/, "on$&").replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** @param {string} name */
export const inCamelCase = (name) => name.replace(/_([a-z])/g, (_, letter) => letter.toUpperCase());

/** The two JavaScript names that a method may stand for: the handler of a timer or a reply, and an RPC. @param {string} method */
export function namesForJudge(method) {
  const name = inCamelCase(method);
  return { handler: Object.keys(REPLIES).find((reply) => REPLIES[reply] === method) ?? name, request: name.slice(2) };
}

/**
 * Pieces of JavaScript in the judge's messages, in every human language, and their Python equivalents.
 *
 * @type {[string | RegExp, string][]}
 */
const PHRASES = [
  ["{ term, voteGranted }", "RequestVoteReply(term, vote_granted)"],
  ["{ term, success }", "AppendEntriesReply(term, success)"],
  ["{ term: currentTerm, command }", "Entry(self.current_term, command)"],
  ["{ term: 0 }", "Entry(0, None)"],
  ["preVote: true", "pre_vote=True"],
  ["log.length", "len(log)"],
  ["JavaScript", "Python"],
  ["function", "method"],
  // The Chinese words for function and method, and for array and list.
  ["函数", "方法"],
  ["数组", "列表"],
  [/\bnull\b/g, "None"],
  [/(?<=`\w+): /g, "="],
];

/** Rewrites a message for a file in Python. Text in ⟪marks⟫ is Python already, and stays unchanged. @param {string} sentence */
export const reworded = (sentence) =>
  sentence
    .split(/[⟪⟫]/)
    .map((part, index) =>
      index % 2
        ? part
        : PHRASES.reduce((text, phrase) => text.replaceAll(...phrase), part).replace(
            /(?<=`)(RequestVote|AppendEntries)(?=`)|\b[a-z]+([A-Z][a-z]+)+\b/g,
            inPython,
          ),
    )
    .join("");
