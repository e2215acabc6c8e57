// The text of the event `answer`, such as `B;;shown;v2`: the first answer to each question, and then marks. The format is described
// in crates/homework/src/saved.rs.

const SEPARATOR = ";";
/** Marks a variant in which the servers have other names. Without any answers, it asks for such a variant of an own scenario. */
export const RENAMED_MARK = "v2";
/** Answers without one of these belong to the variant that earlier versions gave the student. */
const VARIANT_MARKS = [RENAMED_MARK, "v3"];
const MARKS = [...VARIANT_MARKS, "solution"];

/** @param {string} text */
function read(text) {
  const fields = text ? text.split(SEPARATOR) : [];
  return { given: fields.filter((field) => !MARKS.includes(field)), marks: fields.filter((field) => MARKS.includes(field)) };
}

/**
 * The answers and marks of both texts. Where they differ, the first text counts.
 *
 * @param {string} first
 * @param {string} second
 */
export function mergeAnswers(first, second) {
  if (!first) return second;
  const one = read(first);
  const other = read(second);
  // An answer such as “S2” means something else in another variant.
  if (VARIANT_MARKS.some((mark) => one.marks.includes(mark) !== other.marks.includes(mark))) return first;
  const length = Math.max(one.given.length, other.given.length);
  const given = Array.from({ length }, (_, index) => one.given[index] || other.given[index] || "");
  const marks = MARKS.filter((mark) => one.marks.includes(mark) || other.marks.includes(mark));
  return [...given, ...marks].join(SEPARATOR);
}
