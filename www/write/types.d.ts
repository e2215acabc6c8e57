// What the view and the judge in the sandbox tell each other, and what a task is made of.
import type { Extension } from "@codemirror/state";
import type { Checklist } from "./view/checklist.js";
import type { Part } from "./view/dom.js";
import type { Sandbox } from "./sandbox/sandbox.js";
import type { Outline } from "./editor/syntax.js";

/** A run that can be repeated: its seed, its actions as in `2300000 crash S1`, and its end. Times are in microseconds. */
export interface Film {
  seed: number;
  acts: string[];
  end: number;
  /** See `Check`. */
  isRoomy?: boolean;
}

/** How a task is checked. */
export interface Check {
  /** The names of the random faults. */
  faults: string;
  /** The seeds of the random runs go from `firstSeed`, or 1, to this. */
  runs: number;
  firstSeed?: number;
  /** Only these fixed runs, by their names in stages.js. */
  scenes?: string[];
  seconds: number;
  /** Whether a late reply's term must be looked at, too. Many correct programs drop such a reply first. */
  isStrict: boolean;
  /** Only the verdict is wanted, without a picture. */
  isBrief?: boolean;
  /** A check that passes ends with the picture of its first run. */
  isWatched?: boolean;
  /** A log is never full, as in the store's stages before snapshots. */
  isRoomy?: boolean;
  /**
   * The task's first check, which students have completion codes from. For Figure 2, it has no adversary and no judge/rules.js.
   * Beyond it, it has no `peek`, and no scene that `isNew`.
   */
  isEarlier?: boolean;
}

export type Job = ({ check: Check } | { film: Film; isStrict: boolean }) & {
  isLoud?: boolean;
  /** The file, for a worker with an interpreter. */
  text?: string;
};

/** A server's variables of Figure 2. `log` has the terms of the entries from 1 on. */
export interface Seen {
  me: number;
  state: string;
  currentTerm: number;
  votedFor: number | null;
  commitIndex: number;
  log: number[];
  /** With snapshots. `log` still has the terms of all entries. */
  lastIncludedIndex?: number;
  lastApplied?: number;
  nextIndex?: Record<string, number>;
  matchIndex?: Record<string, number>;
}

/** The fields of Figure 2 in both requests. Each has only its own. */
export interface Args {
  term: number;
  candidateId: number;
  lastLogIndex: number;
  lastLogTerm: number;
  leaderId: number;
  prevLogIndex: number;
  prevLogTerm: number;
  leaderCommit: number;
  /** Their terms. */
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
  before?: Seen;
  /** Missing if the call didn't return. */
  after?: Seen;
}

/** A call as the view gets it. */
export interface DescribedCall extends Call {
  /** What it got and returned, with the learner's own fields. */
  facts: Fact[];
  printed: string[];
  /** Only from a film: each variable with its value before the call, and after it. */
  variables: [string, string, string][];
  /** The replies that its server has got since its last election began, other than pre-votes, and where its log ended then. */
  heard: (Required<Pick<Call, "name" | "peer" | "args" | "reply">> & { lastIndex: number })[];
  /** The log of a server with snapshots after the call, also if a broken rule has left that without `after`. */
  ownLog?: { lastIncludedIndex: number; terms: number[] };
  /** In a store. */
  onDisk?: string[];
}

/** What went wrong in a run, or kept it from beginning. */
export interface Wrong {
  /** A stable name, such as `KeptTerm`. */
  sign: string;
  headline: string;
  detail?: string;
  /** Of the paper. */
  section?: string;
  /** What is special about the run. */
  about?: string;
  at?: number;
  /** If only a later moment shows that a state is wrong. */
  provenAt?: number;
  call?: DescribedCall;
  /** The variable whose value is wrong. */
  variable?: string;
  /** If an answer isn't linearizable: the operations that contradict each other, each as its client and its serial number. */
  operations?: string[];
  /** The operations that its sentences name, in the same form. */
  named?: string[];
  /** Whether the picture stops there by itself. */
  isInLog?: boolean;
  /** If a cluster gets nothing done: the functions that have a part in that, and the one that the run shows to be the cause. */
  suspects?: string[];
  cause?: string;
  /** How many servers run. */
  running?: number;
  /** Of an exception. The view turns it into `lines` of the learner's file, innermost first. */
  stack?: string;
  lines?: number[];
  /** Whether the sandbox couldn't start. */
  isUnavailable?: boolean;
}

/** A call in the run that the picture shows. */
export interface Moment {
  at: number;
  server: number;
  name: string;
  facts: Fact[];
  /** The variables that have another value after it. */
  changes: Fact[];
  printed: string[];
}

export interface Counts {
  elections: number;
  starts: number;
  commits: number;
}

/** What the judge says during a job. The learner's code shares its worker, so this may be anything. */
export interface News {
  id?: number;
  isDone?: boolean;
  /** The seed of the latest run that has passed. */
  runs?: number;
  /** The function that is being called, if the job `isLoud`. */
  calling?: string;
  wrong?: Wrong;
  counts?: Counts;
  /** About what is allowed, but wasteful or risky. */
  remarks?: string[];
  /** That of each remark. Only the first of a kind is shown. */
  kinds?: string[];
  film?: Film;
  /** The film as a trace. */
  log?: string;
  moments?: Moment[];
  /** The film's entries with a client's operation, and when each was committed. */
  entries?: { operation: string; index: number; at: number }[];
  /** In a film of a store: each answer that a server has sent. */
  answers?: { operation: string; server: number; at: number }[];
  /** Whether the learner's code has ended the film. */
  isOver?: boolean;
}

/** A typical mistake. */
export interface Mistake {
  /** The signs that a run with it shows. */
  sign: RegExp;
  /** Tells mistakes with the same sign apart. If it throws because the run has no such call, it doesn't fit. */
  when?: (call: Required<DescribedCall>, wrong: Wrong, code: string) => boolean;
  reply: string;
}

/** A drawing above the picture, about the same run. */
export interface Chart {
  element: HTMLElement;
  open(news: News): void;
  /** Follows the picture to this time. */
  draw(now: number): void;
}

/** What runs a file that isn't JavaScript. */
export interface Interpreter {
  /** Its WebAssembly, and a script that defines `pyodide` and `judge`. */
  download(): Promise<{ bytes: ArrayBuffer; script: string }>;
  /** Shows the download, unless that is over. */
  progress(): { words: Part; bar: Part } | undefined;
}

/** What a result needs to know about a file. `find` takes the judge's names. */
export type FileOutline = Pick<Outline, "lineAt" | "loops" | "unsupported"> & {
  find(name: string): Named | undefined;
  lonelyBracket?: Outline["lonelyBracket"];
  /** A sentence about a slip that the language doesn't notice, if it can be the cause. */
  slip(wrong: Wrong, variable: string | undefined, own: number[]): string | undefined;
};

/** A variable or a function of a server. */
export interface Named {
  name: string;
  line: number;
  body: { from: number; to: number } | null;
  /** Whether it is a function without a statement. */
  isEmpty: boolean;
  /** The lines that change it, or something in it. */
  changedIn: number[];
}

/** All that differs for a file that isn't JavaScript. */
export interface Dialect {
  name: string;
  /** The function that prints to the tab Console. */
  print: string;
  /** Its name for one of the judge's. */
  named(name: string): string;
  /** One of our sentences with its names. */
  reworded(sentence: string): string;
  outline(text: string): FileOutline;
  /** For the editor. */
  extensions: Extension;
  interpreter: Interpreter;
  /** A button that saves the file, and what to do with that. */
  saving(text: () => string): Part;
  nextStep(): Part;
}

export interface Task {
  task: string;
  /** What stands in the editor at first. */
  start: string;
  /** Another `start`, which builds on the learner's own Raft. `has` tells whether that declares a name. */
  startWith?: (raft: string, has: (name: string) => boolean) => string;
  mistakes: Mistake[];
  /** What differs from the check of an exercise. */
  check?: Partial<Check>;
  /** Beyond Figure 2: what judge/beyond/topics.js checks. */
  topic?: string;
  dialect?: Dialect;
  /** What a summit shows when it has passed. */
  proudResult?: typeof import("./view/success.js").proudResult;
  /** The stages and the tests of a summit. */
  checklist?: (check: Check, sandbox: Sandbox, actions: ConstructorParameters<typeof Checklist>[3]) => Checklist;
  chart?: (seek: (at: number) => void) => Chart;
}

export interface Exercise extends Task {
  why: string;
  /** The rule in the paper's words, and where it stands. */
  figure: { original: string; translation?: string };
  source: string;
  hint: string;
  /** The lesson that teaches it. */
  lesson: string;
  faults: string;
  /** The file, if it isn't that of Figure 2. */
  given?: string;
  solution: string;
  /** `change` makes the mistake in the solution. The tests try it, and a phone offers its line as a wrong choice. */
  mistakes: (Mistake & { change: [string, string] })[];
  /** Changes to the solutions of other exercises, where ours would hide a mistake in this one. */
  around?: Record<number, [string, string]>;
}

/** A piece of the file that the servers run. */
export interface Piece {
  text: string;
  exercise?: number;
  /** Whether it is in the editor. */
  isOpen?: boolean;
  /** Whether the learner has written it, in this exercise or an earlier one. */
  isOwn?: boolean;
  /** Those of the task, in the open piece. */
  topic?: string;
  dialect?: Dialect;
}
