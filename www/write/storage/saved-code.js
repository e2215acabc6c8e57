// Keeps a learner's code in `localStorage`. The format is released, and docs/write-internals.md describes it.

/**
 * @typedef {object} Stored
 * @property {string} [text] the current code
 * @property {number} [savedAt] when `text` was saved, in milliseconds since 1970
 * @property {boolean} [isFromLink] whether it came with a link, and hasn't been run here
 * @property {string} [solved] the latest text that has passed
 * @property {string[]} [others] texts that were replaced as a whole, the latest first
 * @property {string[]} [notRun] texts that came from a file (player/src/progress/code.rs), and haven't been run here
 */

const MAX_OTHERS = 5;

/** @typedef {ReturnType<typeof storeOf>} Store */

/** Opens the saved code. A student's homework is kept under a separate key. @param {string | null} [student] */
export function storeOf(student) {
  const key = `raft-playground write${student ? ` ${student}` : ""}`;
  /** @type {Record<string, Stored>} The tasks whose last write has failed. They stay in memory until the page is closed. */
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
  /** The tasks that have one of these texts in `notRun`. @param {unknown[]} texts */
  const tasksAwaitingRun = (texts) =>
    Object.entries({ ...readAll(), ...unsaved }).filter(([, task]) => asTexts(task?.notRun).some((text) => texts.includes(text)));

  /**
   * Updates fields of a task, and returns whether the write has succeeded. It reads first, because other tabs write, too.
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

  /** A progress file may have brought more than `MAX_OTHERS` versions, and none of them is dropped. @param {string} name */
  const versionLimit = (name) => Math.max(MAX_OTHERS, others(name).length);
  /** Keeps a text that is about to be replaced. @param {string} name @param {string | undefined} text */
  const keepVersion = (name, text) => text && save(name, { others: [...new Set([text, ...others(name)])].slice(0, versionLimit(name)) });

  return {
    text: (/** @type {string} */ name) => asText(read(name).text),
    solved: (/** @type {string} */ name) => asText(read(name).solved),
    savedAt: (/** @type {string} */ name) => Number(read(name).savedAt) || 0,
    isFromLink: (/** @type {string} */ name) => Boolean(read(name).isFromLink),
    others,
    save,
    keepVersion,
    isFromFile: (/** @type {unknown[]} */ texts) => 0 < tasksAwaitingRun(texts).length,

    /** Records that the learner has chosen Run for a task with these texts. @param {string} name @param {unknown[]} texts */
    allowToRun(name, texts) {
      save(name, { isFromLink: undefined });
      for (const [name, task] of tasksAwaitingRun(texts))
        save(name, { notRun: asTexts(task.notRun).filter((text) => !texts.includes(text)) });
    },

    /** Retries the failed writes. Returns those that fail again as lines of a progress file, because Rust only reads the storage. */
    flush: () =>
      Object.entries(unsaved)
        .filter(([task]) => !save(task, {}))
        .map(([task, fields]) => `write ${JSON.stringify({ ...fields, task, for: student })}\n`)
        .join(""),

    /** Returns the texts of these tasks as JSON, for a homework link, or "" if there are none. @param {string[]} names */
    export(names) {
      const started = names.flatMap((name) => (asText(read(name).text) ? [[name, read(name).text, read(name).savedAt ?? 0]] : []));
      return started.length ? JSON.stringify(started) : "";
    },

    /**
     * Merges the result of `export`: the newer text wins, and the other becomes a version. Throws if it is damaged.
     *
     * @param {string} exported
     */
    import(exported) {
      for (const [name, text, savedAt] of JSON.parse(exported)) {
        const stored = read(String(name));
        if (typeof text !== "string" || text === stored.text) continue;
        const isNewer = stored.text === undefined || (stored.savedAt ?? 0) < savedAt;
        keepVersion(String(name), isNewer ? asText(stored.text) : text);
        if (isNewer) save(String(name), { text, savedAt: Math.min(savedAt, Date.now()), isFromLink: true });
      }
    },
  };
}
