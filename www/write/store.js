// What a learner has written. It stays in this browser (docs/write.md).

/** For each task `text`, as it is now, and `solved`, the latest text that has passed. A student's homework has a key of its own. */
export function storeOf(student) {
  const key = `raft-playground write${student ? ` ${student}` : ""}`;
  /** The tasks whose last write has failed. They last until the page is closed. */
  const unsaved = {};
  const read = () => {
    try {
      return { ...JSON.parse(localStorage.getItem(key)) };
    } catch {
      // The browser blocks the storage, or something else has written there.
      return {};
    }
  };
  const field = (name, field) => {
    const value = (unsaved[name] ?? read()[name])?.[field];
    return typeof value === "string" ? value : undefined;
  };
  return {
    text: (name) => field(name, "text"),
    solved: (name) => field(name, "solved"),
    /** Returns whether it will still be there tomorrow. It reads first, because other tabs write, too. */
    save(name, fields) {
      const all = read();
      unsaved[name] = all[name] = { ...all[name], ...unsaved[name], ...fields };
      try {
        localStorage.setItem(key, JSON.stringify(all));
        return delete unsaved[name];
      } catch {
        return false;
      }
    },
  };
}
