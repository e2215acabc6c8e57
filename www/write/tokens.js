// Enough of JavaScript's syntax for colours, and to tell code from comments.

const KEYWORDS = "break|case|const|continue|do|else|false|for|function|if|in|let|new|null|of|return|switch|this|true|typeof|undefined|var|while";
const TOKEN = new RegExp(
  [
    String.raw`(?<comment>//.*|/\*[^]*?(?:\*/|$))`,
    String.raw`(?<string>(?<quote>["'\x60])(?:\\.|(?!\k<quote>).)*\k<quote>?)`,
    String.raw`(?<keyword>\b(?:${KEYWORDS})\b)`,
    String.raw`[\w$]+|[^]`,
  ].join("|"),
  "g",
);

/** The lines of a text, each as a list of pieces with their `kind`: "comment", "string", "keyword", or none. */
export function tokens(text) {
  const lines = [[]];
  for (const { 0: token, groups } of text.matchAll(TOKEN)) {
    const kind = ["comment", "string", "keyword"].find((kind) => groups[kind] !== undefined);
    token.split("\n").forEach((text, at) => {
      if (at) lines.push([]);
      const last = lines.at(-1).at(-1);
      if (last && last.kind === kind) last.text += text;
      else if (text) lines.at(-1).push({ text, kind });
    });
  }
  return lines;
}
