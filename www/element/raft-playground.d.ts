// The methods, events and settings of <raft-playground>, for TypeScript 5.1 and newer. docs/embedding.md explains
// them.

/** A playground on a page. */
export interface RaftPlaygroundElement extends HTMLElement, RaftPlaygroundSettings {
  /** The version of this interface. */
  readonly version: 1;
  /** The state as plain data; null until the program has loaded. */
  readonly state: RaftPlaygroundState | null;

  /** Starts playback. */
  play(): Promise<void>;
  /** Pauses playback. */
  pause(): Promise<void>;
  /** Goes forward by one event. */
  step(): Promise<void>;
  /** Goes to a moment and pauses. */
  seek(moment: RaftPlaygroundMoment): Promise<void>;
  /**
   * Runs statements of the scenario language, one per line, such as `crash leader`. Fulfilled with the results as
   * sentences, or rejected with what is wrong.
   */
  run(statements: string): Promise<string[]>;
  /** Opens a lesson by name, or runs a scenario text. */
  open(scenario: string): Promise<void>;
  /** Whether a condition of the scenario language is true now, such as `S3 leads`. */
  holds(condition: string): Promise<boolean>;
  /** A named value, such as `leader`, as text. */
  value(name: string): Promise<string>;
  /** A promise of a link to the current moment. As an attribute, the link to open first. */
  get link(): Promise<string>;
  set link(link: string | null);
  /** The address of the playground that links lead to. */
  page: string | null;

  addEventListener<Type extends keyof RaftPlaygroundEventMap>(
    type: Type,
    listener: (this: RaftPlaygroundElement, event: RaftPlaygroundEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener<Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Type]) => unknown,
    options?: boolean | AddEventListenerOptions,
  ): void;
  addEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | AddEventListenerOptions): void;
  removeEventListener<Type extends keyof RaftPlaygroundEventMap>(
    type: Type,
    listener: (this: RaftPlaygroundElement, event: RaftPlaygroundEventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener<Type extends keyof HTMLElementEventMap>(
    type: Type,
    listener: (this: HTMLElement, event: HTMLElementEventMap[Type]) => unknown,
    options?: boolean | EventListenerOptions,
  ): void;
  removeEventListener(type: string, listener: EventListenerOrEventListenerObject, options?: boolean | EventListenerOptions): void;
}

/** A moment: `2.4s`, `2400ms`, `start`, `first-step`, `end`, or a line of the scenario text, `line 12`. */
export type RaftPlaygroundMoment = "start" | "first-step" | "end" | `${number}s` | `${number}ms` | `line ${number}`;

/** The settings, which are attributes and properties. Null means not set. */
export interface RaftPlaygroundSettings {
  /** The name of the lesson to open, or the text of a scenario. */
  scenario: string | null;
  /** The place of the site to open, such as `learn/` or `tools/world/`. */
  at: string | null;
  /** A student's number, for lessons as homework. */
  for: string | null;
  /** The student's first answers before an interruption, from an `answer` event. */
  answers: string | null;
  /** Shows Write Raft instead of a playground: the number of an exercise, `all`, `all-python`, `store`, or nothing for the next one. */
  write: string | null;
  /** Shows Plan a cluster: a plan from its link, or nothing for the example. */
  plan: string | null;
  /** Shows Draw your own logs: logs from its link, or nothing for the example. */
  logs: string | null;
  /** The starting moment. */
  start: RaftPlaygroundMoment | (string & {}) | null;
  /** A fingerprint of the starting moment, from the Share dialog. */
  pin: string | null;
  /** Whether playback starts automatically. */
  autoplay: string | null;
  /** The older name for the opposite of `autoplay`. */
  paused: string | null;
  /** Whether it starts as a presentation for a projector. */
  present: string | null;
  /** The playback speed: `1/100`, `1`. */
  speed: string | null;
  /** The seed. */
  seed: string | null;
  /** The number of servers. */
  servers: string | null;
  /** The interval between automatic requests. */
  load: string | null;
  /** The visible panels: names, `default`, `moment`, `all` or `none`. */
  panels: string | null;
  /** The controls that visitors may use: names, `all`, `none`, or the locked ones, as in `-crash`. */
  controls: string | null;
  /** The theme: light, dark, or the same as the host page. */
  theme: "auto" | "light" | "dark" | (string & {}) | null;
  /** When the program is loaded: at once, near the viewport, or when the visitor starts it. */
  loading: "eager" | "lazy" | "click";
}

/** The attributes in a template. JSX and Vue also pass numbers and booleans. */
export type RaftPlaygroundAttributes = {
  [Name in keyof RaftPlaygroundSettings]?:
    | RaftPlaygroundSettings[Name]
    | (Name extends "seed" | "servers" | "speed" | "load" | "write" ? number : never)
    | (Name extends "autoplay" | "paused" | "present" ? boolean : never);
} & { link?: string | null; page?: string | null };

/** The events. They bubble, even out of shadow trees. */
export interface RaftPlaygroundEventMap {
  /** The program has loaded. */
  ready: CustomEvent<{ version: number }>;
  /** The visible state has changed, apart from time passing. */
  change: CustomEvent<{
    seed: number;
    playing: boolean;
    speed: string;
    now_us: number;
    events: number;
    branch: number;
    is_at_end: boolean;
    scenario: string | null;
    selected: string | null;
    panel: string;
  }>;
  /** There is a new leader, no leader, or a new term. */
  leader: CustomEvent<{ leader: number | null; term: number; now_us: number }>;
  /** The highest commit index has risen. */
  commit: CustomEvent<{ index: number; leader: number | null; term: number; now_us: number }>;
  /** A goal of the scenario was reached. */
  goal: CustomEvent<{ line: number; condition: string; now_us: number; is_last: boolean }>;
  /** A guarantee of Raft was broken. */
  violation: CustomEvent<{
    property: string;
    at_us: number;
    events: number[];
    servers: number[];
    term: number;
    index: number | null;
  }>;
  /** Another line of the scenario is running. */
  line: CustomEvent<{ line: number; statement: string; says: string | null; now_us: number }>;
  /** A question of a lesson with `for` is answered for the first time. */
  answer: CustomEvent<{ answers: string }>;
  /** A lesson is over that was opened with `for`. `right` counts the first answers that were right. */
  complete: CustomEvent<{ code: string; right: number; questions: number; task: string | null }>;
  /** The learner's code was run, with `write`. `result` is `passed`, `wrong`, `error` or `stopped`. */
  result: CustomEvent<{ exercise: string; result: string; message: string; code: string }>;
  /** A presenter goes on after the last step of a lesson. */
  next: CustomEvent<{ scenario: string | null }>;
  /** Something failed. */
  error: CustomEvent<{ message: string }>;
}

/** The state of a playground. Within a version, fields are only added. Times are in virtual microseconds. */
export interface RaftPlaygroundState {
  version: number;
  seed: number;
  now_us: number;
  events: number;
  /** 16 hexadecimal digits that identify the history up to now. */
  digest: string;
  playing: boolean;
  speed: string;
  leader: number | null;
  servers: RaftPlaygroundServer[];
  /** The links that are cut: from one server to another. */
  cut: [number, number][];
  messages: RaftPlaygroundMessage[];
  violations: RaftPlaygroundViolation[];
  notices: string[];
  /** The latest event in words, or the event that the visitor has chosen in the list of events. It isn't always on the screen. */
  caption: string | null;
  /** The headline that the visitor sees above the cluster. Null in a lesson, and if the panel `caption` is hidden. */
  headline: string | null;
  /** The current branch. */
  branch: number;
  branches: RaftPlaygroundBranch[];
  /** The end of that branch. */
  end_us: number;
  /** Whether this is its end. Elsewhere, an action creates a new branch. */
  is_at_end: boolean;
  /** Null without a scenario. */
  scenario: RaftPlaygroundScenario | null;
}

export interface RaftPlaygroundServer {
  id: number;
  running: boolean;
  paused: boolean;
  role: string;
  term: number;
  voted_for: number | null;
  log: { index: number; term: number; command: string }[];
  commit_index: number;
  last_applied: number;
  /** The values in its state machine, by key. */
  machine: Record<string, number>;
  /** Null for leaders and crashed servers. */
  timeout_us_left: number | null;
  voters: number[];
  outgoing: number[];
  learners: number[];
}

export interface RaftPlaygroundMessage {
  id: number;
  /** The number of the server; null for a client. */
  from: number | null;
  to: number | null;
  /** The number of the client that sends or receives it, if any. */
  client: number | null;
  kind: string;
  term: number | null;
  /** The number of entries in an AppendEntries. */
  entries: number | null;
  /** Whether a reply is positive. */
  success: boolean | null;
  sent_us: number;
  arrives_us: number;
  held: boolean;
}

export interface RaftPlaygroundViolation {
  property: string;
  at_us: number;
  events: number[];
  servers: number[];
  term: number;
  index: number | null;
}

export interface RaftPlaygroundBranch {
  id: number;
  name: string;
  fork_us: number;
  end_us: number;
}

export interface RaftPlaygroundScenario {
  title: string;
  /** Its name, if it is a lesson. */
  name: string | null;
  sentences: number;
  sentence: number;
  over: boolean;
  failures: string[];
}

declare global {
  interface HTMLElementTagNameMap {
    "raft-playground": RaftPlaygroundElement;
  }
}

// For templates of React and Vue. Projects without one of them do not have that module, hence @ts-ignore.

type Listener<Type extends keyof RaftPlaygroundEventMap> = (event: RaftPlaygroundEventMap[Type]) => void;
type ReactListeners = { [Type in keyof RaftPlaygroundEventMap as `on${Type}`]?: Listener<Type> };
type VueListeners = { [Type in keyof RaftPlaygroundEventMap as `on${Capitalize<Type>}`]?: Listener<Type> };

// @ts-ignore
declare module "react" {
  namespace JSX {
    interface IntrinsicElements {
      "raft-playground": RaftPlaygroundAttributes &
        ReactListeners &
        // @ts-ignore
        DetailedHTMLProps<HTMLAttributes<RaftPlaygroundElement>, RaftPlaygroundElement>;
    }
  }
}

// @ts-ignore
declare module "vue" {
  interface GlobalComponents {
    // @ts-ignore
    "raft-playground": new () => { $props: import("vue").HTMLAttributes & RaftPlaygroundAttributes & VueListeners };
  }
}
