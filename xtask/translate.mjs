// Brings the files in po/ up to date with the English texts, and lists what is left to translate (docs/translating.md).
//
//     node xtask/translate.mjs
import { extract } from "./language/extract.mjs";
import { entriesOf, TRANSLATED, update } from "./language/po.mjs";
import { problemsOf } from "./language/rules.mjs";

const texts = extract();
for (const language of TRANSLATED) {
  update(language, texts);
  const entries = entriesOf(language);
  const { missing, faults } = problemsOf(language, texts, entries);
  for (const line of [...missing, ...faults]) console.log(line);
  console.log(`po/${language}.po: ${entries.length} translated, ${missing.length} to translate, ${faults.length} to correct`);
}
