// Converts between the names in JavaScript, which the judge uses, and the names in Python.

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
