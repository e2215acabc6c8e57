// The types that the view and the judge exchange, and the types of a task. view/view.js explains the words of Write Raft.
import type { Extension } from "@codemirror/state";
import type { FailureKind, Reason } from "./kinds.js";
import type { Checklist } from "./view/checklist.js";
import type { Child } from "./view/dom.js";
import type { Sandbox } from "./sandbox/sandbox.js";
import type { Outline } from "./editor/syntax.js";
import type { FIGURE_2_SCENES } from "./judge/judge.js";
import type { STAGE_SCENES } from "./judge/beyond/topics.js";

/** A scene that a test in tasks/stages.js can play. */
export type SceneName = keyof typeof FIGURE_2_SCENES | keyof typeof STAGE_SCENES;

/** All that is needed to repeat a run: its seed, its actions as in `2300000 crash S1`, and its end. Times are in microseconds. */
export interface Replay {
  seed: number;
  actions: string[];
  end: number;
  /** See `Check`. */
  hasUnlimitedLog?: boolean;
}

/** Which runs a task's code must pass, and what the judge reports about them. */
export interface Check {
  /** The kinds of random faults, separated by spaces. */
  faults: string;
  /** The last seed of the random runs. The first one is `firstSeed`, or 1. */
  runs: number;
  firstSeed?: number;
  /** Limits the check to these scenes. The default is all scenes of the task. */
  scenes?: SceneName[];
  seconds: number;
  /** Whether a server must adopt the higher term of a late reply. Many correct programs drop such a reply first. */
  isStrict: boolean;
  /** Whether to skip the replay for the picture. */
  isVerdictOnly?: boolean;
  /** Whether a check that passes ends with a replay of its first run. */
  replaysFirstRun?: boolean;
  /** Whether `onLogFull` is never called, as in the store's stages before snapshots. */
  hasUnlimitedLog?: boolean;
  /**
   * Whether to use the first released check of the task, so that the completion codes made with it stay valid. For Figure 2, that check has
   * no adversary and no judge/rules.js. Beyond Figure 2, it ignores `peek`, the scenes marked `isNotInLegacyCheck`,
   * and a change of role for an older term.
   */
  usesLegacyCheck?: boolean;
}

/** A request to the worker: run a check, or replay one run. */
export type Job = ({ check: Check } | { replay: Replay; isStrict: boolean }) & {
  /** The learner's file, if an interpreter runs it. JavaScript is part of the worker's script instead. */
  text?: string;
};

/** Where a sandbox runs its worker: sandbox/frame.html, or lab/node/frame.mjs. Each message ends the previous worker. */
export interface Frame {
  post(message: { bytes?: ArrayBuffer[]; program?: string }, ports?: MessagePort[]): void;
  remove(): void;
}
export type OpenFrame = () => Promise<Frame>;

/** What happened inside a call. */
export interface Trace {
  /** The last line that ran, and then the lines that have called it. */
  lines: number[];
  /** The last exception that the learner's code has caught. */
  swallowed?: Pick<Failure, "stack" | "lines"> & { message: string };
}

/** A server's variables of Figure 2. `log` has the terms of the entries from 1 on. */
export interface ServerState {
  me: number;
  state: string;
  currentTerm: number;
  votedFor: number | null;
  commitIndex: number;
  log: number[];
  /** Only with snapshots. `log` still has the terms of all entries, also of those that the snapshot replaces. */
  lastIncludedIndex?: number;
  lastApplied?: number;
  nextIndex?: Record<string, number>;
  matchIndex?: Record<string, number>;
}

/** The arguments of RequestVote and of AppendEntries. A request has only the fields of its own RPC. */
export interface Args {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  leaderCommit: number;
  /** The terms of the entries. */
  entries: number[];
}

export interface Reply {
  term: number;
  voteGranted?: boolean;
  success?: boolean;
}

/** A label, and a value as it would be written in the code. */
export type Fact = [string, string];

/** A call of one of the learner's functions. */
export interface Call {
  name: string;
  server: number;
  peer?: number;
  args?: Args;
  reply?: Reply;
  result?: Reply;
  before?: ServerState;
  /** Missing if the call threw. */
  after?: ServerState;
  /** Only in the replay of a failure. */
  trace?: Trace;
}

/** A call with the details that the view shows, and that a `Mistake` can examine. */
export interface DescribedCall extends Call {
  /** Its arguments and its result, including the fields that the learner has added. */
  facts: Fact[];
  printed: string[];
  /** Only in a replay: the name of each variable, its value before the call, and its value after it. */
  variables: [string, string, string][];
  /** The replies, except pre-votes, that the server has received since its last election timeout, each with its last index then. */
  replies: (Required<Pick<Call, "name" | "peer" | "args" | "reply">> & { lastIndex: number })[];
  /** The servers that have voted for it in its earlier elections since its start. */
  earlierVoters: number[];
  /** With snapshots: the log as the server stores it after the call. It is set even if the call broke a rule and has no `after`. */
  storedLog?: { lastIncludedIndex: number; terms: number[] };
  /** Whether it has returned a reply whose yes or no is `undefined`. */
  isUndecided: boolean;
  /** Only in a key–value store: the names of the durable variables. */
  onDisk?: string[];
}

/** What went wrong in a run, or what kept the run from starting. */
export interface Failure {
  kind: FailureKind;
  reason?: Reason;
  headline: string;
  detail?: string;
  /** The section of the paper with the broken rule. */
  section?: string;
  /** A sentence that says what is special about the run. */
  description?: string;
  at?: number;
  /** The later time at which a wrong state caused harm, if it wasn't evident at once. */
  provenAt?: number;
  call?: DescribedCall;
  /** The servers and the indexes that it is about. The picture marks these entries in their logs, or without servers in all logs. */
  servers?: number[];
  entries?: number[];
  /** The variable that is to blame, as it is spelled in JavaScript. */
  variable?: string;
  /** The field of a request that is wrong, as it is spelled in JavaScript. */
  field?: string;
  /** A value that the judge can't use, as it would be written in the code. */
  value?: string;
  /** If an answer isn't linearizable: the operations that contradict each other, each as its client and its serial number. */
  operations?: string[];
  /** The operations that the headline and the detail mention, in the format of `operations`. */
  namedOperations?: string[];
  /** Whether the playground finds this failure in the run's log, and so stops there by itself. */
  isInLog?: boolean;
  /** If the cluster makes no progress: the functions that may be to blame, and the one that the run proves to be. */
  suspects?: string[];
  cause?: string;
  /** If the cluster makes no progress: the first step that didn't happen, and the call in which it should have. */
  lead?: { step?: string; call?: DescribedCall };
  /** Sentences about risky things that the code has done in this run. */
  observations?: string[];
  /** The number of servers that are running. */
  running?: number;
  /** The stack trace of an exception. The sandbox turns it into `lines` of the learner's file, innermost first. */
  stack?: string;
  lines?: number[];
  /** Whether the sandbox couldn't start. */
  isUnavailable?: boolean;
}

/** A call in a replay, for the tabs Console and Variables. */
export interface Moment {
  at: number;
  server: number;
  name: string;
  facts: Fact[];
  /** The variables that the call has changed, with their new values. */
  changes: Fact[];
  printed: string[];
}

export interface Counts {
  elections: number;
  starts: number;
  commits: number;
}

/** A message from the worker about a job. The learner's code shares that worker, so every field is untrusted. */
export interface JobUpdate {
  id?: number;
  isDone?: boolean;
  /** The seed of the latest run that has passed. */
  runs?: number;
  failure?: Failure;
  counts?: Counts;
  /** Sentences about behavior that is allowed, but wasteful or risky. */
  remarks?: string[];
  /** The kind of each remark. Only the first remark of a kind is shown. */
  remarkKinds?: string[];
  replay?: Replay;
  /** The log of the replay, in the format of docs/trace.md. */
  log?: string;
  moments?: Moment[];
  /** In a replay of a store: the entries that hold a client's operation, and when each was committed. */
  entries?: { operation: string; index: number; at: number }[];
  /** In a replay of a store: each answer that a server has sent. */
  answers?: { operation: string; server: number; at: number }[];
  /** Whether an exception or a violation has ended the replay early. */
  isAborted?: boolean;
  /** Whether the browser's engine may be at fault: the failure's replay has no wrong decision, or WebAssembly has trapped. */
  isDoubtful?: boolean;
}

/** A typical mistake of learners: how to recognize it in a failure, and what to reply. */
export interface Mistake {
  /** The kinds of failure that this mistake causes. The default is any kind. */
  kinds?: FailureKind[];
  /** If it is set, the failure must have this reason. */
  reason?: Reason;
  /** Distinguishes mistakes that cause the same kind of failure. If it throws, as it does without a call, the mistake doesn't match. */
  when?: (call: Required<DescribedCall>, failure: Failure, code: string) => boolean;
  reply: string;
}

/** A drawing above the picture, which shows the same run. */
export interface Chart {
  element: HTMLElement;
  open(update: JobUpdate): void;
  /** Draws the run at this time, in microseconds. */
  draw(now: number): void;
}

/** The runtime for a file that isn't JavaScript. */
export interface Interpreter {
  /** Downloads its WebAssembly, and a script that defines `pyodide` and `judge`. */
  download(): Promise<{ bytes: ArrayBuffer; script: string }>;
  /** Returns the elements that show the download's progress, or undefined once it is complete. */
  progress(): { message: Child; bar: Child } | undefined;
}

/** What explaining a failure needs to know about a file, in any language. `find` takes names as they are spelled in JavaScript. */
export type FileOutline = Pick<Outline, "lineAt" | "loops" | "unsupported"> & {
  find(name: string): Definition | undefined;
  unmatchedBracket?: Outline["unmatchedBracket"];
  /** Describes a bug that the language accepts silently, such as a shadowed variable, if it can have caused the failure. */
  findPitfall(failure: Failure, variable: string | undefined, own: number[]): Pitfall | undefined;
};

export interface Pitfall {
  line: number;
  text: string;
}

/** A variable or a function in the learner's file. */
export interface Definition {
  name: string;
  line: number;
  body: { from: number; to: number } | null;
  /** Whether it is a function without a statement. */
  isEmpty: boolean;
  /** The lines that assign to it or mutate it. */
  changedIn: number[];
}

/** Everything that differs for a file in another programming language than JavaScript. */
export interface Dialect {
  name: string;
  /** The function that prints to the tab Console. */
  print: string;
  /** Converts the name of a variable or function from JavaScript to this language. */
  localName(name: string): string;
  outline(text: string): FileOutline;
  /** The extensions for CodeMirror. */
  extensions: Extension;
  interpreter: Interpreter;
}

/** An exercise or a whole-file task. */
export interface Task {
  /** The text under Why it matters. */
  why: string;
  /** The initial text of the editor. */
  start: string;
  /** Makes an initial text from the learner's own Raft, instead of `start`. `has` says whether that Raft declares a name. */
  startWith?: (raft: string, has: (name: string) => boolean) => string;
  mistakes: Mistake[];
  /** Slips in the code, which are looked for first. Unlike `mistakes`, they are not offered as choices. */
  slips?: (Mistake & { change: [string, string] })[];
  /** Overrides the default check, which is that of an exercise. */
  check?: Partial<Check>;
  /** Beyond Figure 2: the task's key in `TOPICS` of judge/beyond/topics.js. */
  topic?: string;
  dialect?: Dialect;
  /** In a whole-file task: the name under which Save file downloads it. */
  fileName?: string;
  /** In a whole-file task: makes the result that is shown when the code passes. */
  successResult?: typeof import("./view/success.js").successResult;
  /** In a whole-file task: makes the advice for a file that is saved. */
  nextSteps?: typeof import("./view/success.js").nextSteps;
  /** In a whole-file task: makes the list of stages and tests. */
  checklist?: (check: Check, sandbox: Sandbox, actions: ConstructorParameters<typeof Checklist>[3]) => Checklist;
  chart?: (seek: (at: number) => void) => Chart;
}

/** A task in which the learner writes one part of a given file. */
export interface Exercise extends Task {
  /** The instruction. Its goal stands between `**`. */
  task: string;
  /** The names that the solution needs, each with its meaning. */
  needs: Fact[];
  /** The rule as the paper words it. `source` says where. */
  figure: { original: string; translation?: string };
  source: string;
  hint: string;
  /** The name of the lesson that teaches the rule. */
  lesson: string;
  faults: string;
  /** The file that the exercise is part of. The default is `FIGURE_2` in tasks/raft-file.js. */
  given?: string;
  solution: string;
  /** `change` is a replacement that puts the mistake into the solution. The tests try it, and a phone offers it as a wrong choice. */
  mistakes: (Mistake & { change: [string, string] })[];
  /** Replacements in our solutions of other exercises, by their numbers, where those solutions would hide a mistake in this one. */
  changesToOthers?: Record<number, [string, string]>;
}

/** A piece of the file that the servers run: either given code, or the part of one exercise. */
export interface Piece {
  text: string;
  exercise?: number;
  /** Whether it is the piece in the editor. */
  isOpen?: boolean;
  /** Whether the learner has written it, in this exercise or an earlier one. */
  isOwn?: boolean;
  /** The task's topic and dialect. Only the open piece has them. */
  topic?: string;
  dialect?: Dialect;
}
