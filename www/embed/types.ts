import type { forAuthors, forOthers } from "../element/facade.js";
import type { RaftPlaygroundElement } from "../element/raft-playground.js";

/** The element, with the methods that only our own scripts use. */
export interface Playground extends RaftPlaygroundElement {
  /** They reject with what is wrong, and run nothing. */
  [forAuthors]: { check(statements: string): Promise<unknown>; checkMoment(moment: string): Promise<unknown> };
  /** A method for each verb of a request, except "hello". */
  [forOthers]: Record<string, (...args: string[]) => unknown>;
}

/** A message from the host page to the frame. */
export interface FrameRequest {
  /** The version of the messages. */
  raft: number;
  id: number | string;
  verb: string;
  args?: string[];
}

/** The answer to the request with this id. */
export interface FrameReply {
  raft: number;
  id: number | string;
  event?: undefined;
  result?: unknown;
  error?: string;
}

/** An event of the element, or "hello" or "resize". */
export interface FrameEvent {
  raft: number;
  event: string;
  detail: unknown;
}

/** The result of the verb "hello". */
export interface Greeting {
  version: number;
  /** Whether the program has loaded. */
  ready: boolean;
  verbs: string[];
  events: string[];
  /** The number of messages that the frame has rejected. */
  refused: number;
}
