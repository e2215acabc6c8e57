// What a learner has written. It stays in this browser (docs/write.md).

/**
 * @typedef {object} Stored
 * @property {string} [text] as it is now
 * @property {number} [savedAt] when that was written, in milliseconds since 1970
 * @property {boolean} [isFromLink] whether it came with a link, and hasn't been run here
 * @property {string} [solved] the latest text that has passed
 * @property {string[]} [others] texts that were replaced as a whole, the latest first
 * @property {string[]} [notRun] texts that came from a file (player/src/progress/code.rs), and haven't been run here
 */

const MAX_OTHERS = 5;

/** @typedef {ReturnType<typeof storeOf>} Store */

/** A student's homework has a key of its own. @param {string | null} [student] */
export function storeOf(student) {
  const key = `raft-playground write${student ? ` ${student}` : ""}`;
  /** @type {Record<string, Stored>} The tasks whose last write has failed. They last until the page is closed. */
  const unsaved = {};
  /** @returns {Record<string, Stored>} */
  const readAll = () => {
    try {
      return { ...JSON.parse(localStorage.getItem(key) ?? "{}") };
    } catch {
      // The browser blocks the storage, or something else has written there.
      return {};
    }
  };
  const read = (/** @type {string} */ name) => unsaved[name] ?? readAll()[name] ?? {};
  const asText = (/** @type {unknown} */ value) => (typeof value === "string" ? value : undefined);
  const asTexts = (/** @type {unknown} */ list) => [list].flat().flatMap((text) => asText(text) ?? []);
  const others = (/** @type {string} */ name) => asTexts(read(name).others);
  /** The tasks in which one of these texts waits for Run. @param {unknown[]} texts */
  const waiting = (texts) =>
    Object.entries({ ...readAll(), ...unsaved }).filter(([, task]) => asTexts(task?.notRun).some((text) => texts.includes(text)));

  /**
   * Returns whether it will still be there tomorrow. It reads first, because other tabs write, too.
   *
   * @param {string} name
   * @param {Stored} fields
   */
  function save(name, fields) {
    unsaved[name] = { ...read(name), ...("text" in fields && { savedAt: Date.now(), isFromLink: undefined }), ...fields };
    try {
      localStorage.setItem(key, JSON.stringify({ ...readAll(), [name]: unsaved[name] }));
      return delete unsaved[name];
    } catch {
      return false;
    }
  }

  /** A file may have brought more versions. @param {string} name */
  const room = (name) => Math.max(MAX_OTHERS, others(name).length);
  /** Keeps a text that is about to be replaced. @param {string} name @param {string | undefined} text */
  const keep = (name, text) => text && save(name, { others: [...new Set([text, ...others(name)])].slice(0, room(name)) });

  return {
    text: (/** @type {string} */ name) => asText(read(name).text),
    solved: (/** @type {string} */ name) => asText(read(name).solved),
    savedAt: (/** @type {string} */ name) => Number(read(name).savedAt) || 0,
    isFromLink: (/** @type {string} */ name) => Boolean(read(name).isFromLink),
    others,
    save,
    keep,
    isFromFile: (/** @type {unknown[]} */ texts) => 0 < waiting(texts).length,

    /** The learner runs a task with these texts. @param {string} name @param {unknown[]} texts */
    agree(name, texts) {
      save(name, { isFromLink: undefined });
      for (const [name, task] of waiting(texts)) save(name, { notRun: asTexts(task.notRun).filter((text) => !texts.includes(text)) });
    },

    /** Repeats the writes that have failed. Returns the rest as lines of a file, because the program only sees the storage. */
    flush: () =>
      Object.entries(unsaved)
        .filter(([task]) => !save(task, {}))
        .map(([task, fields]) => `write ${JSON.stringify({ ...fields, task, for: student })}\n`)
        .join(""),

    /** The texts of these tasks, for another computer. Empty if there are none. @param {string[]} names */
    export(names) {
      const begun = names.flatMap((name) => (asText(read(name).text) ? [[name, read(name).text, read(name).savedAt ?? 0]] : []));
      return begun.length ? JSON.stringify(begun) : "";
    },

    /** Of two texts, the newer one counts, and the other one is kept. Throws if they are damaged. @param {string} exported */
    import(exported) {
      for (const [name, text, savedAt] of JSON.parse(exported)) {
        const own = read(String(name));
        if (typeof text !== "string" || text === own.text) continue;
        const isNewer = own.text === undefined || (own.savedAt ?? 0) < savedAt;
        keep(String(name), isNewer ? asText(own.text) : text);
        if (isNewer) save(String(name), { text, savedAt: Math.min(savedAt, Date.now()), isFromLink: true });
      }
    },
  };
}
