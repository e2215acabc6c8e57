// What every translation must have in common with its original, and how Chinese is typeset (docs/translating.md).
import { compile, hashOf, isOfProgram, ofProgram } from "./catalog.mjs";
import { keyOf } from "./po.mjs";
/** @import { Entry } from "./catalog.mjs" */
/** @import { Text } from "./extract.mjs" */

/** @type {[RegExp, RegExp][]} If the English has a term, the Chinese has its word for it. */
const TERMS = [
  [/\bleaders?\b/i, /领导/],
  [/\bfollowers?\b/i, /跟随/],
  [/\bcandidates?\b/i, /候选人/],
  [/\blearners?\b/i, /学习者/],
  [/\bwitness(es)?\b/i, /见证者/],
  [/\bvoters?\b/i, /投票者/],
  [/\bterms?\b/i, /任期/],
  [/\belections?\b/i, /选举|[当落参]选/],
  [/\bpre-votes?\b/i, /预投票/],
  [/\bmajorit/i, /多数派/],
  [/\bmore than half\b/i, /过半/],
  [/\bheartbeats?\b/i, /心跳/],
  [/\bsteps? down\b/i, /退位/],
  [/\blogs?\b/i, /日志/],
  [/\b(entry|entries)\b/i, /条目/],
  [/\bcommit(s|ted)?\b/i, /提交/],
  [/\bstate machines?\b/i, /状态机/],
  [/\bsnapshots?\b/i, /快照/],
  [/\bconfigurations?\b/i, /配置/],
  [/\bsessions?\b/i, /会话|保存的运行/],
  [/\bleases?\b/i, /租约/],
  [/\blineariz/i, /线性一致/],
  [/\bcrash/i, /崩溃/],
  [/\bclients?\b/i, /客户端/],
  // Alone, 票 is a vote.
  [/\btickets?\b/i, /门票|售票处/],
  [/\bclusters?\b/i, /集群/],
];
/** Words of other books, which the search accepts, but which the page doesn't use. */
const OTHER_TERMS = /领导人|主节点|从节点|追随者|候选者|节点|选主|宕机|日志项|定时器|半数以上|脏读|硬盘/;
/** A last sentence that names another usual word, as in the glossary. */
const ALSO_CALLED = /也称[^。]+。$/;
const HAN = "\\p{Script=Han}";
const SIGNS = "[，。：；？！（）、]";
/** @type {[RegExp, string][]} */
const TYPOGRAPHY = [
  [new RegExp(`${HAN}[A-Za-z0-9]|[A-Za-z0-9]${HAN}`, "u"), "needs a space between Chinese and Latin"],
  [new RegExp(`${HAN} ${HAN}| ${SIGNS}|${SIGNS} `, "u"), "has a space too many"],
  [new RegExp(`${HAN}[,.:;?!()]`, "u"), "has half-width punctuation"],
  [/(条目|任期|索引|图) (\d|\{)/, "needs a no-break space before the number"],
];

/**
 * The holes, servers, clients, numbers and code of a text. Holes without a name count from 0.
 *
 * @param {string} text
 */
function factsOf(text) {
  let unnamed = 0;
  const numbered = text.replace(/\{\{|\}\}|\{\}/g, (found) => (found === "{}" ? `{${unnamed++}}` : " "));
  return new Set([...(numbered.match(/\{\w+\}|[SC]\d+|\d+(?:[.,]\d+)*/g) ?? []), ...(numbered.match(/`[^`]+`/g) ?? [])]);
}

/**
 * What is wrong with a translation.
 *
 * @param {string} english
 * @param {string} translation
 */
function faultsOf(english, translation) {
  const [own, theirs] = [english, translation].map(factsOf);
  return [
    ...[...own].filter((fact) => !theirs.has(fact)).map((fact) => `lacks ${fact}`),
    ...[...theirs].filter((fact) => !own.has(fact)).map((fact) => `adds ${fact}`),
  ];
}

/**
 * Where a Chinese translation leaves the terms or the typography.
 *
 * @param {string} english
 * @param {string} translation
 */
function faultsInChinese(english, translation) {
  const [words, prose] = [english, translation].map((text) =>
    text.replace(/`[^`]+`|"\w+"|\{\{.*\}\}|\{[a-z_]+\}/gi, (code) => (/^\{\w/.test(code) ? "{}" : "`")),
  );
  return [
    ...TYPOGRAPHY.filter(([pattern]) => pattern.test(prose)).map(([, fault]) => fault),
    ...TERMS.filter(([term, word]) => term.test(words) && !word.test(prose)).map(([, word]) => `lacks ${word.source}`),
    ...(prose.replace(ALSO_CALLED, "").match(OTHER_TERMS) ?? []).map((word) => `has ${word}, which is not our term`),
  ];
}

/**
 * The texts without a translation, and what is wrong with the others.
 *
 * @param {string} language
 * @param {Text[]} texts
 * @param {Entry[]} entries
 */
export function problemsOf(language, texts, entries) {
  const known = new Set(entries.map(keyOf));
  const distinct = new Map(texts.map((found) => [keyOf(found), `${found.file}: ${found.text}`]));
  const missing = [...distinct].filter(([key]) => !known.has(key)).map(([, line]) => line);
  const inCatalog = new Set(ofProgram(entries));
  const shown = new Set(texts.filter(({ file }) => isOfProgram(file)).map(keyOf));
  /** @type {Map<string, string[]>} */
  const compiled = new Map();
  const faults = entries.flatMap((entry) => {
    const { text, translation } = entry;
    const found = faultsOf(text, translation);
    if (language.startsWith("zh")) found.push(...faultsInChinese(text, translation));
    // The build knows only from the entry's files what the program needs.
    if (shown.has(keyOf(entry)) && !inCatalog.has(entry)) found.push("names no file of the program: run `cargo xtask translate`");
    // The program can't tell texts apart that differ only in their holes.
    if (inCatalog.has(entry)) {
      const [key, result] = compile(entry);
      const hash = hashOf(key);
      const [otherKey, other] = compiled.get(hash) ?? [key, result];
      compiled.set(hash, [otherKey, other]);
      if (otherKey !== key) found.push("has the hash of another text: reword the English");
      else if (other !== result) found.push("differs from that of the same text with other holes");
    }
    return found.map((fault) => `“${text}” → “${translation}” ${fault}`);
  });
  return { missing, faults };
}
