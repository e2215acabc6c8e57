// The messages between a host page (host.js) and the playground in its iframe (frame.js). They correspond to the methods
// and events of the element.
//
//     { raft: 1, id, verb, args }        a request; the first verb is "hello"
//     { raft: 1, id, result }            the reply,
//     { raft: 1, id, error }             or an error message
//     { raft: 1, event, detail }         an event; "hello" first, "resize" whenever the height changes

export const VERSION = 1;

const MIN_HEIGHT = 240;
const MAX_HEIGHT = 2_000;

/** Limits the height of a frame, in pixels. Both sides do that. @param {number} height */
export const clampHeight = (height) => Math.min(MAX_HEIGHT, Math.max(MIN_HEIGHT, height));
