// Student numbers, as the setting `for` of a playground accepts them.

export const NUMBER_RULE = "A number has letters from A to Z, digits and - . _ @, but no spaces";

/** @param {string} text */
export const isStudentNumber = (text) => /^[\w.@-]+$/.test(text);

/** Drops the spaces around a typed number, and turns the full-width digits of a Japanese keyboard into ASCII. @param {HTMLInputElement} field */
export const numberIn = (field) => field.value.normalize("NFKC").trim();

/** Two numbers have the same pattern if they have letters, digits and other characters in the same positions. @param {string} number */
export const patternOf = (number) => number.replace(/[A-Za-z]/g, "a").replace(/\d/g, "0");

/** The number without what the checker ignores: capitals, zeros at the start, and the kind of punctuation. @param {string} number */
const normalized = (number) =>
  number
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-?0*|-$/g, "");

/**
 * Whether the checker gives the codes of both numbers to one student (crates/homework/src/number.rs), as it does for `1001`, `01001`
 * and `1001@uni.example`.
 *
 * @param {string} one
 * @param {string} other
 */
export function isSameStudent(one, other) {
  /** @type {(number: string, cell: string) => boolean} */
  const isIn = (number, cell) => [cell, cell.split("@")[0]].some((name) => normalized(name) === normalized(number));
  return isIn(one, other) || isIn(other, one);
}
