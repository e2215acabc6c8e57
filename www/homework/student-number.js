// Student numbers, as the setting `for` of a playground accepts them.

export const NUMBER_RULE = "A number has letters from A to Z, digits and - . _ @, but no spaces";

/** @param {string} text */
export const isStudentNumber = (text) => /^[\w.@-]+$/.test(text);

/** Drops the spaces around a typed number, and turns the full-width digits of a Japanese keyboard into ASCII. @param {HTMLInputElement} field */
export const numberIn = (field) => field.value.normalize("NFKC").trim();

/** Two numbers have the same pattern if they have letters, digits and other characters in the same positions. @param {string} number */
export const patternOf = (number) => number.replace(/[A-Za-z]/g, "a").replace(/\d/g, "0");
