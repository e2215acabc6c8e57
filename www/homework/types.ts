/** The elements of homework.html and check.html of which the scripts need more than an `HTMLElement` has, by their ids. */
interface SpecialElements {
  own: HTMLInputElement;
  like: HTMLInputElement;
  rename: HTMLInputElement;
  number: HTMLInputElement;
  code: HTMLTextAreaElement;
  codes: HTMLTextAreaElement;
  file: HTMLInputElement;
  link: HTMLInputElement;
  preview: HTMLDialogElement;
  done: HTMLDialogElement;
  download: HTMLAnchorElement;
}

export type ElementWithId<Id extends string> = Id extends keyof SpecialElements ? SpecialElements[Id] : HTMLElement;

/** What a student has done. */
export interface Work {
  /** The completion codes of the finished lessons. */
  codes: string[];
  /** The first answers in the unfinished lesson, as the event `answer` has them. */
  answers: string;
}

/** What the browser stores about one homework. These names are released. */
export interface StoredHomework {
  /** The number of the student who has used this browser most recently. Null if they have left. */
  here: string | null;
  students: (Work & { number: string | null })[];
}

/** What `check_codes` in src/element.rs returns, as JSON. */
export type CheckedCodes = [
  summary: string,
  grades: string[][],
  results: string[][],
  solutionsToRun: [task: string, code: string][],
  csvLines: string[],
  completeness: string,
  totals: [ofStudents: number[], most: number],
  warning: string | null,
];

/** What `course` in src/element.rs returns, as JSON. `path` has the minutes of the shortest path with the lesson. */
export type Course = [topic: string, name: string, title: string, points: number, minutes: number, path: number | null][];

/** The name of a lesson or a task, or else the text of a lecturer's own scenario. */
export interface SetLesson {
  name?: string;
  text?: string;
  /** Whether each student gets other names and another seed in the own scenario. */
  isRenamed?: boolean;
}
