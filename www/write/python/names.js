// The judge and its texts use the names of a file in JavaScript. These are the same things in Python.

/** @type {Record<string, string>} The methods for replies, which don't follow the rule in `inPython`. */
const REPLIES = { onVote: "on_request_vote_reply", onAppended: "on_append_entries_reply" };

/** A variable, a field or a function of the judge. A request, such as `RequestVote`, calls `on_request_vote`. @param {string} name */
export function inPython(name) {
  if (Object.hasOwn(REPLIES, name)) return REPLIES[name];
  return name === "start" ? name : name.replace(/^[A-Z]/, "on$&").replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);
}

/** @param {string} name */
export const inCamelCase = (name) => name.replace(/_([a-z])/g, (_, letter) => letter.toUpperCase());

/** The judge's names for a method: as one that a timer or a reply calls, and as the name of a request. @param {string} method */
export function namesForJudge(method) {
  const name = inCamelCase(method);
  return { handler: Object.keys(REPLIES).find((reply) => REPLIES[reply] === method) ?? name, request: name.slice(2) };
}

/** @type {[string | RegExp, string][]} The JavaScript in our sentences, in every language. */
const PHRASES = [
  ["{ term, voteGranted }", "RequestVoteReply(term, vote_granted)"],
  ["{ term, success }", "AppendEntriesReply(term, success)"],
  ["{ term: currentTerm, command }", "Entry(self.current_term, command)"],
  ["{ term: 0 }", "Entry(0, None)"],
  ["preVote: true", "pre_vote=True"],
  ["log.length", "len(log)"],
  ["JavaScript", "Python"],
  ["function", "method"],
  // Chinese for a method, and for a list.
  ["函数", "方法"],
  ["数组", "列表"],
  [/\bnull\b/g, "None"],
  [/(?<=`\w+): /g, "="],
];

/** One of our sentences, about a file in Python. What stands in ⟪marks⟫ is from Python already. @param {string} sentence */
export const reworded = (sentence) =>
  sentence
    .split(/[⟪⟫]/)
    .map((part, at) =>
      at % 2
        ? part
        : PHRASES.reduce((text, phrase) => text.replaceAll(...phrase), part).replace(
            /(?<=`)(RequestVote|AppendEntries)(?=`)|\b[a-z]+([A-Z][a-z]+)+\b/g,
            inPython,
          ),
    )
    .join("");
