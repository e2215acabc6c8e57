// A file in which one part can be edited. That part is a text area, on top of the same text in colours.
import { fill, make } from "./dom.js";
import { tokens } from "./tokens.js";

/** A longer file wouldn't fit into a link. */
export const LONGEST_CODE = 20_000;

/** The lines of a text, in colours. */
export const coloured = (text) => tokens(text).map((line) => make("div", {}, line.map(({ text, kind }) => (kind ? make("span", { className: kind }, text) : text))));

/**
 * @param file its pieces, as in tasks.js
 * @param {{ label: string, changed: (text: string) => void, run: () => void }} how
 */
export function editorOf(file, { label, changed, run }) {
  const drawn = make("div", { "aria-hidden": "true" });
  const area = make("textarea", { maxLength: LONGEST_CODE, spellcheck: false, autocapitalize: "off", autocomplete: "off", "aria-label": label, "aria-describedby": "keys" });
  const open = make("div", { className: "open" }, drawn, area);
  const draw = () => fill(drawn, coloured(area.value));
  const given = ({ text, isOwn, exercise }) => make("div", isOwn ? { className: "own", title: `Your part from exercise ${exercise}` } : {}, coloured(text));
  const element = make("div", { className: "file", tabIndex: 0, role: "group", "aria-label": "The code of each server" }, file.map((piece) => (piece.isOpen ? open : given(piece))));
  const lines = () => [...element.querySelectorAll(":scope > :not(.open) > div, .open > div > div")];
  /** Only within the file, and never the page around it. */
  const reveal = (part, above = 1 / 3) => (element.scrollTop += part.getBoundingClientRect().top - element.getBoundingClientRect().top - element.clientHeight * above);

  area.value = file.find(({ isOpen }) => isOpen).text;
  draw();
  area.addEventListener("input", () => {
    draw();
    changed(area.value);
  });
  area.addEventListener("keydown", (event) => {
    if (event.isComposing) return;
    if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) run();
    else if (!indent(area, event.key, file.length === 1 ? "" : "  ")) return;
    event.preventDefault();
  });

  return {
    element,
    focus: () => area.focus({ preventScroll: true }),
    showOpen: () => 1 < file.length && reveal(open, Math.max(0.2, (1 - open.clientHeight / element.clientHeight) / 2)),
    showLine: (number) => lines()[number - 1] && reveal(lines()[number - 1]),
    mark(numbers) {
      for (const [at, line] of lines().entries()) line.classList.toggle("wrong", numbers.includes(at + 1));
    },
    /** Replaces the text. If it was typed, Ctrl+Z brings it back. */
    set(text, isTyped = false) {
      if (isTyped) {
        area.focus();
        area.select();
        if (document.execCommand(text ? "insertText" : "delete", false, text)) return;
      }
      area.value = text;
      draw();
      changed(text);
    },
  };
}

/** Keeps the indentation after Enter, and takes one step back for a closing bracket. Tab is left alone, so that it leaves. */
function indent(area, key, least) {
  const before = area.value.slice(0, area.selectionStart).split("\n").at(-1);
  // Unlike a new value, this can be undone.
  const type = (text) => document.execCommand("insertText", false, text);
  if (key === "Enter") return type(`\n${before.match(/^ */)[0] || least}${/[{([]\s*$/.test(before) ? "  " : ""}`);
  if (key !== "}" || !/^ {2,}$/.test(before) || before === least || area.selectionStart !== area.selectionEnd) return false;
  area.selectionStart -= 2;
  return type(key);
}
