// What the element's modules know of the program, and of each other.
import type { Announcer } from "./announcer.js";
import type { Loader } from "./loader.js";
import type { PrintLink } from "./print-link.js";
import type { Opening } from "./program/openings.js";
import type { Run } from "./run.js";
import type { SavedSessions } from "./saved-sessions.js";
import type { Settings } from "./settings.js";

/** The exports of src/element.rs, where each is documented, and of the glue code around them. */
export interface Program {
  mount(
    root: Element,
    query: string,
    text: string | undefined,
    page: string,
    hasAddress: boolean,
    site: string | undefined,
    welcomes: boolean,
    home: { embed: string | undefined; isReturn: boolean; isForgotten: boolean },
    onEvent: (type: string, json: string) => void,
  ): Playground;
  prepare(query: string, text: string | undefined, forGuests: boolean): Promise<void>;
  prepare_views(name: string): Promise<void>;
  prepare_print(): Promise<void>;
  settings(): string[];
  locked(query: string): string[];
  lessons(): string[];
  course(): Promise<string>;
  workload(link: string): Promise<string>;
  review(text: string): Promise<string>;
  check_codes(
    file: Uint8Array,
    past: string,
    passes: Uint8Array,
    separator: string,
    link: string,
    onProgress: (done: number, all: number) => void,
  ): Promise<string>;
  unfinished_code(lesson: string, number: string, answers: string): Promise<string | undefined>;
  written_code(task: string, number: string, text: string): Promise<string | undefined>;
  transfer_progress(file?: string, student?: string): Promise<string>;
  install_language(catalog: string): void;
  number_instance(instance: number): void;
  set_worker(create: () => Worker): void;
  work(job: unknown): unknown;
  /** Starts a program that is in one file. */
  default(how: { module_or_path: Promise<Response> }): Promise<unknown>;
  /** Starts a program that comes in parts. */
  start?(first: Promise<Response>, files: import("./program/parts.js").Source): Promise<void>;
  /** The style of the parts, which arrives with the first of them. */
  toolSheet?(): CSSStyleSheet;
}

/** A mounted playground: `Playground` in src/element.rs. With `byMessage`, locked controls stay locked. */
export interface Playground {
  state(): string | undefined;
  session(): string | undefined;
  reopen(session: string, hasReturned: boolean): Promise<unknown>;
  open(fragment: string): Promise<unknown>;
  go(path: string): void;
  share(): void;
  dismiss(): void;
  set_printing(isPrinting: boolean, isInFrame: boolean): void;
  show_guests(
    log: string,
    servers: number[],
    entries: number[],
    atUs: number | undefined,
    plays: boolean,
    act: (now: number, statements: string, plays: boolean) => void,
  ): Promise<unknown>;
  play(byMessage?: boolean): void;
  pause(byMessage?: boolean): void;
  step(byMessage?: boolean): void;
  seek(moment: string, byMessage?: boolean): Promise<unknown>;
  run(statements: string, byMessage?: boolean): Promise<string[]>;
  check(statements: string): void;
  check_moment(moment: string): void;
  prepare_scenario(scenario: string, byMessage: boolean): Promise<void>;
  open_scenario(scenario: string, byMessage: boolean): void;
  when_loaded(): Promise<unknown>;
  link(byMessage?: boolean): Promise<string>;
  holds(condition: string): boolean;
  value(name: string): string;
  adapt(name: string, query: string): void;
  keep_shape(width: number, height: number, isInRows: boolean): void;
  show(isInView: boolean): void;
  key(event: KeyboardEvent): boolean;
  prefetch(): void;
  destroy(): void;
}

/** Where the program and its styles come from: program/load.js, or program/load-inline.js in the single file. */
export interface ProgramFiles {
  /** `attempt` is 0 at first, and higher after a panic or a failed download. Each attempt and language is another instance. */
  load(attempt: number, language: string): Promise<Program>;
  /** Begins to download the views and the text of a lesson that the program is going to ask for. */
  preload?(views: string[], lesson: string | undefined, language: string): void;
  /** Downloads the title and the first step of a lesson, if this copy has them. */
  fetchOpening?(lesson: string, language: string, signal: AbortSignal): Promise<Opening | undefined>;
  /** The style of the prerendered picture. */
  style: string | URL;
  /** The style of the rest of the main bundle. */
  panels: string | URL;
  /** The style of the parts, unless it comes with them. */
  tools?: string | URL;
}

/** How a run begins, if not just with the settings. */
export interface StartOptions {
  /** The seed of the picture that the run continues. */
  seed?: string;
  /** Opens a saved session or a link in the new playground. */
  restore?: (playground: Playground) => Promise<unknown>;
}

/** What a run gets from its element's controller. All of it outlives the run. */
export interface RunContext {
  host: HTMLElement;
  root: ShadowRoot & { early?: import("../site/types.js").Early };
  /** The style that the page has brought with the prerendered picture. */
  pictureStyle: CSSStyleSheet | undefined;
  /** The page of a lesson brings panels.css, too. */
  picturePanels: CSSStyleSheet | undefined;
  settings: Settings;
  sessions: SavedSessions;
  announcer: Announcer;
  printLink: PrintLink;
  loader: Loader;
  /** Whether this playground shows the servers of Write Raft. */
  isInWriteRaft(): boolean;
  /** Replaces the current run. */
  restart(options?: StartOptions): void;
  /** Hands the element over to a newer version, if the server has one. That aborts the run. */
  upgrade(run: Run, hasFailed: boolean): Promise<void>;
}
