// If a step's sentence tells of a vote, a refusal or the like in this run, the picture has that mark.

/** Runs in the page, so it refers to nothing outside itself. Returns a fault for each mark that is missing. */
export function missingMarks() {
  const root = document.querySelector("raft-playground").shadowRoot;
  const all = (selector) => [...root.querySelectorAll(selector)].filter((element) => element.checkVisibility());
  const has = (selector, words = /^/) => all(selector).some((element) => words.test(element.textContent));

  /** A rule, a plan or a possibility tells of nothing that has happened. */
  const IS_GENERAL =
    /\b(would|could|can|will|must|may|if|whenever|in Raft|in this cluster|rule|your turn|each time|everything)\b|^(so |like )?(a|an|each|every) /i;
  const IS_ABOUT_SERVER = /\b(S\d|you|your|the (new )?leader|the others|the servers|they|it)\b/i;
  const SUBJECTS = [
    [
      "a vote",
      /\b(voted (for|again)|(?<!refuse[sd] to |Its )votes? for S\d|with the votes? of)/,
      () => has(".plate", /voted|^✓ (Yes|Vote)|counts once/i) || has(".of-group", /vot|elect/i) || has(".reason", /vote/),
    ],
    [
      "a refusal",
      /\b(refuse[sd]?|rejects?|ignored|says no)\b/,
      () => has(".plate", /^(S\d: )?✕ (No|Ignored|Old term|Refused|Term \d)/) || has(".client.refused"),
    ],
    [
      "a deletion",
      /\b(deleted|replace[sd]|lost (entry|its copy))\b/,
      // A snapshot stands in the place of the entries that it has replaced.
      () => has(".ghost.deleted, td.snapshot") || has(".plate", /Deleted|Replaced/),
    ],
    ["nextIndex", /nextIndex|matchIndex|one entry earlier/, () => has(".logs .pointers") || has(".logs .next")],
    ["a serial number", /serial number|#\d|(same|command a) number/, () => has(".logs", /#\d/)],
    ["a snapshot", /\bsnapshot\b/, () => has("td.snapshot", /t(erm )?\d/) || has(".plate", /Snapshot/)],
    ["the members", /\b(members?|voter|(old|new) list|configurations?|C-old|C-new)\b/, () => has(".marks .group")],
  ];

  if (["asked", "task"].includes(root.querySelector(".frame")?.dataset.mode) || root.querySelector(".with-card, .action-menu")) return [];
  const sentences = (root.querySelector(".sentence")?.textContent ?? "").replace(/\s/g, " ").split(/(?<=[.?]) /);
  const told = sentences.filter((sentence) => IS_ABOUT_SERVER.test(sentence) && !IS_GENERAL.test(sentence));
  return SUBJECTS.flatMap(([name, words, isDrawn]) => {
    const sentence = told.find((sentence) => words.test(sentence));
    return sentence && !isDrawn() ? [`not drawn: ${name}, in “${sentence}”`] : [];
  });
}
