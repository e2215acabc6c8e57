//! The technical words of the page, each explained in one or two plain sentences.

use language::{is_wide, translatable, translated};
use lessons::{LESSONS, Lesson};

/// A technical word.
#[derive(PartialEq, Debug)]
pub(crate) struct GlossaryWord {
    pub(crate) name: &'static str,
    /// Other forms in which the word appears in sentences, such as its plural. Translations of the name and of these forms also match.
    forms: &'static [&'static str],
    pub(crate) meaning: &'static str,
    /// The lesson that explains the word. A reader who takes the lessons in order first sees the word in that lesson, or in the list of
    /// terms on a chapter's recap page.
    pub(crate) lesson: Option<&'static str>,
}

impl GlossaryWord {
    /// Whether the word is still new in `lesson`, because no earlier lesson explains it.
    pub(super) fn is_new_in(&self, lesson: &Lesson) -> bool {
        LESSONS
            .iter()
            .take_while(|earlier| *earlier != lesson)
            .all(|earlier| self.lesson != Some(earlier.name))
    }
}

const fn word(
    name: &'static str,
    forms: &'static [&'static str],
    lesson: Option<&'static str>,
    meaning: &'static str,
) -> GlossaryWord {
    GlossaryWord { name, forms, meaning, lesson }
}

/// All glossary words. Each explanation uses only ordinary words and glossary words that come earlier in this list.
pub(crate) const WORDS: &[GlossaryWord] = &[
    word(
        "consensus",
        &[],
        Some("story-6-raft"),
        "Getting servers to agree, even if some of them crash or messages get lost.",
    ),
    word(
        "leader",
        &["leaders", "leads", "led"],
        Some("story-2-sold-twice"),
        "The server that takes all requests and copies each change to the others.",
    ),
    word("follower", &["followers"], Some("election-silence"), "A server that stores what the leader sends."),
    word(
        "majority",
        &["majorities"],
        Some("story-3-majority"),
        "More than half of all servers, such as three of five.",
    ),
    word("quorum", &["quorums"], None, "Enough servers to decide something: in Raft, a majority."),
    word(
        "split brain",
        &["split-brain"],
        Some("story-2-sold-twice"),
        "Two parts of a cluster both confirm changes, so their data differs. Raft prevents this by requiring a majority.",
    ),
    word(
        "election",
        &["elections", "elect", "elects", translatable("elected")],
        Some("story-4-leader"),
        "How the servers choose a leader. The winner needs a majority.",
    ),
    word(
        "term",
        &["terms"],
        Some("election-you-terms"),
        "A numbered period of time. Each term starts with an election, and has at most one leader.",
    ),
    word(
        "candidate",
        &["candidates"],
        Some("election-silence"),
        "A server that asks the others to make it the leader.",
    ),
    word(
        "vote",
        &["votes", "voted", translatable("voting")],
        Some("story-2-sold-twice"),
        "A server's support for a candidate. Each server has one vote per term.",
    ),
    word(
        "pre-vote",
        &["pre-votes"],
        Some("election-disruption-pre-vote"),
        "A trial vote. Before it starts an election, a server asks the others whether it could win.",
    ),
    word(
        "split vote",
        &["split votes"],
        Some("election-tie"),
        "An election in which no candidate gets a majority, because each gets only some of the votes.",
    ),
    word(
        "timer",
        &["timers", "election timer", "election timers"],
        Some("story-2-sold-twice"),
        "It shows how much longer a server will wait for a leader.",
    ),
    word(
        "election timeout",
        &["election timeouts"],
        Some("election-silence"),
        "How long a server waits to hear from a leader before it starts an election.",
    ),
    word(
        "heartbeat",
        &["heartbeats"],
        Some("election-silence"),
        "A short message that tells followers the leader is still there.",
    ),
    word("log", &["logs"], Some("story-5-log"), "A server's list of all changes to the data, in order."),
    word(
        "entry",
        &["entries"],
        Some("story-5-log"),
        "One change in a log, with the term in which a leader added it.",
    ),
    word("index", &["indexes"], Some("log-you-sell"), "An entry's position in the log, starting at 1."),
    word(
        "consistency check",
        &[],
        Some("log-turned-away"),
        "A follower takes new entries only if its entry before them has the same index and term as the leader's.",
    ),
    word(
        "committed",
        &[translatable("commit"), "commits"],
        Some("log-you-sell"),
        "An entry is committed once the leader of its term has stored it on a majority. It and all earlier entries are then final.",
    ),
    word(
        "apply",
        &["applies", "applied"],
        Some("log-you-sell"),
        "To carry out a committed entry's command on the server's data.",
    ),
    word(
        "state machine",
        &["state machines"],
        Some("log-three-indexes"),
        "The part of a server that holds the data and applies committed entries, in order.",
    ),
    word(
        "replicated state machine",
        &["replicated state machines"],
        Some("story-5-log"),
        "Copies of a state machine on several servers. They apply the same log, so they hold the same data.",
    ),
    word(
        "no-op",
        &["no-ops", translatable("empty entry")],
        Some("read-new-leader"),
        "An entry that changes no data. A new leader adds one, because committing it also commits all earlier entries.",
    ),
    word(
        "snapshot",
        &["snapshots"],
        Some("snapshot-you-delete"),
        "A saved copy of a server's data. It replaces the entries that produced that data.",
    ),
    word(
        "up-to-date",
        &[],
        Some("safety-you-vote"),
        "A log is more up-to-date if its last entry has a later term, or the same term and a higher index.",
    ),
    word(
        "configuration",
        &["configurations"],
        Some("membership-single-step"),
        "The list of servers in the cluster, and which of them can vote.",
    ),
    word(
        "joint consensus",
        &[],
        Some("membership-shop-grows"),
        "A step between two configurations. Each decision needs a majority of the old one and of the new one.",
    ),
    word(
        "learner",
        &["learners"],
        Some("membership-one-by-one"),
        "A server that gets the log, but has no vote.",
    ),
    word(
        "session",
        &["sessions"],
        Some("client-retry-session"),
        "The servers' record of a client's latest request, so that a retry doesn't take effect twice.",
    ),
    word(
        "lease",
        &["leases"],
        Some("read-lease-drift"),
        "A short time in which the leader answers reads on its own. It's only safe if the clocks are right.",
    ),
    word(
        "check-quorum",
        &[],
        Some("election-deaf-leader"),
        "A rule that makes a leader step down if it stops hearing from a majority.",
    ),
    word(
        "linearizable",
        &[],
        Some("read-you-answer"),
        "The cluster behaves like a single server. A read sees every write that was confirmed before the read began.",
    ),
    word("currentTerm", &[], Some("election-you-terms"), "The latest term that a server has seen."),
    word(
        "votedFor",
        &[],
        Some("election-you-terms"),
        "The candidate that a server has voted for in its current term, if any.",
    ),
    word(
        "commitIndex",
        &[translatable("commit index")],
        Some("log-you-sell"),
        "The last entry that a server knows to be committed. Later entries may already be committed, too.",
    ),
    word(
        "lastApplied",
        &[],
        Some("log-you-sell"),
        "The last entry that a server has applied. It never passes commitIndex.",
    ),
    word(
        "nextIndex",
        &[],
        Some("log-you-append"),
        "The next entry that the leader will send to a follower. It starts as a guess.",
    ),
    word(
        "matchIndex",
        &[],
        Some("log-you-walk-back"),
        "The last entry that a follower has confirmed. Up to that entry, its log matches the leader's log.",
    ),
    word(
        "persistent",
        &[],
        Some("log-restart"),
        "Saved on disk, so that it survives a crash. The log, currentTerm and votedFor are persistent.",
    ),
    word(
        "volatile",
        &[],
        Some("log-restart"),
        "Kept only in memory, and lost in a crash. For example, commitIndex is volatile.",
    ),
    word("RequestVote", &[], Some("election-you-terms"), "The message in which a candidate asks for a vote."),
    word("candidateId", &[], None, "In RequestVote, the server that asks for the vote."),
    word(
        "lastLogIndex",
        &[],
        Some("safety-you-vote"),
        "In RequestVote, the index of the candidate's last entry.",
    ),
    word(
        "lastLogTerm",
        &[],
        Some("safety-you-vote"),
        "In RequestVote, the term of the candidate's last entry.",
    ),
    word("voteGranted", &[], None, "In the reply to RequestVote, whether the candidate got the vote."),
    word(
        "AppendEntries",
        &[],
        Some("log-you-sell"),
        "The message in which the leader sends entries to a follower. Without entries, it's a heartbeat.",
    ),
    word(
        "leaderId",
        &[],
        None,
        "In AppendEntries, the leader that sent it, so that followers can send clients there.",
    ),
    word(
        "prevLogIndex",
        &[],
        Some("log-you-append"),
        "In AppendEntries, the index of the entry just before the new ones.",
    ),
    word(
        "prevLogTerm",
        &[],
        Some("log-you-append"),
        "In AppendEntries, the term of the entry at prevLogIndex. A follower without that entry refuses the message.",
    ),
    word(
        "leaderCommit",
        &[],
        Some("log-you-late"),
        "In AppendEntries, the leader's commitIndex. It tells followers which entries are committed.",
    ),
    word(
        "InstallSnapshot",
        &[],
        Some("task-snapshot"),
        "The message in which the leader sends its snapshot, if a follower needs entries that the snapshot has replaced.",
    ),
    word(
        "lastIncludedIndex",
        &[],
        Some("snapshot-lagging-server"),
        "The index of the last entry that a snapshot replaces.",
    ),
    word(
        "lastIncludedTerm",
        &[],
        Some("snapshot-lagging-server"),
        "The term of the last entry that a snapshot replaces.",
    ),
];

/// A substring of a sentence, with its glossary entry if the substring is a glossary word.
pub(crate) type Piece<'a> = (&'a str, Option<&'static GlossaryWord>);

/// Splits a sentence at the technical words. Each word is found only where it first occurs.
pub(crate) fn pieces(sentence: &str) -> Vec<Piece<'_>> {
    let mut pieces: Vec<Piece<'_>> = Vec::new();
    let (forms, mut done, mut before) = (forms(), 0, ' ');
    for (at, character) in sentence.char_indices() {
        let starts =
            done <= at && character.is_alphabetic() && (is_wide(character) || !is_within_word(before));
        before = character;
        let Some((word, length)) = starts.then(|| word_at(&sentence[at..], &forms)).flatten() else {
            continue;
        };
        if pieces.iter().all(|(_, known)| *known != Some(word)) {
            pieces.push((&sentence[done..at], None));
            pieces.push((&sentence[at..at + length], Some(word)));
            done = at + length;
        }
    }
    pieces.push((&sentence[done..], None));
    pieces.retain(|(text, _)| !text.is_empty());
    pieces
}

/// A way to write a technical word.
type Form = (&'static GlossaryWord, &'static str);

/// All ways to write the technical words, in English and in the installed language.
fn forms() -> Vec<Form> {
    let mut forms = Vec::new();
    for word in WORDS {
        for form in std::iter::once(&word.name).chain(word.forms) {
            forms.push((word, *form));
            forms.push((word, translated(form)));
        }
    }
    forms
}

/// The longest technical word at the beginning of a text, and its length there.
fn word_at(text: &str, forms: &[Form]) -> Option<(&'static GlossaryWord, usize)> {
    let begins = |form: &str| {
        let is_it = text.get(..form.len()).is_some_and(|start| start.eq_ignore_ascii_case(form));
        is_it && (form.ends_with(is_wide) || !text[form.len()..].starts_with(is_within_word))
    };
    let found = forms.iter().filter(|(_, form)| begins(form)).max_by_key(|(_, form)| form.len());
    found.map(|(word, form)| (*word, form.len()))
}

/// Whether this character continues a word. Chinese has no spaces between words, so any Chinese character may begin a new word.
fn is_within_word(character: char) -> bool {
    character.is_alphanumeric() && !is_wide(character) || character == '-'
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The words of a text, in lowercase.
    fn words(text: &str) -> impl Iterator<Item = String> {
        let words = text.split(|character: char| !is_within_word(character));
        words.filter(|word| !word.is_empty()).map(str::to_lowercase)
    }

    fn found(sentence: &str) -> Vec<(&str, &'static str)> {
        pieces(sentence).into_iter().filter_map(|(text, word)| Some((text, word?.name))).collect()
    }

    #[test]
    fn explanations_are_short_and_use_only_ordinary_words_and_earlier_ones() {
        /// The everyday words that a glossary explanation may use, in addition to all words that appear in the lessons for beginners.
        const ORDINARY: &str = "added adds agree also an any at began behaves between by carry change \
            clocks confirmed effect getting per right safe \
            changes command committing confirm copy created current decision differs earlier example final \
            guess hearing higher holds in knowing later latest list make makes memory most old ones or order part \
            parts passes period position prevents produced raft read reads refuses requiring retry seen sees \
            send several short single some something starting step stored stores such support tells time trial twice \
            winner write";
        let basics = LESSONS.iter().filter(|lesson| lesson.is_basic());
        let ordinary: Vec<String> = basics.flat_map(|lesson| words(lesson.text())).collect();
        let mut unknown = Vec::new();
        for (index, word) in WORDS.iter().enumerate() {
            let length = words(word.meaning).count();
            assert!(length <= 24, "{}: {length} words", word.name);
            assert!(word.meaning.ends_with('.'), "{}", word.name);
            for (text, known) in pieces(word.meaning) {
                match known {
                    Some(known) if WORDS[..=index].contains(known) => {}
                    Some(known) => unknown.push(format!("{}: {}", word.name, known.name)),
                    None => unknown.extend(
                        words(text)
                            .filter(|used| {
                                !ordinary.contains(used) && !words(ORDINARY).any(|word| word == **used)
                            })
                            .filter(|used| word_at(used, &forms()).is_none())
                            .map(|used| format!("{}: {used}", word.name)),
                    ),
                }
            }
        }
        assert_eq!(unknown, [""; 0]);
    }

    #[test]
    fn each_word_is_marked_where_it_first_occurs() {
        assert_eq!(
            found("The leader commits entry 3, and the other entries before it. Then the leader goes on."),
            [("leader", "leader"), ("commits", "committed"), ("entry", "entry")]
        );
        assert_eq!(
            found("Elected! It leads term 2."),
            [("Elected", "election"), ("leads", "leader"), ("term", "term")]
        );
    }

    #[test]
    fn the_longest_word_counts_and_parts_of_words_do_not() {
        assert_eq!(found("Its election timeout ended"), [("election timeout", "election timeout")]);
        assert_eq!(found("A Pre-Vote is not binding"), [("Pre-Vote", "pre-vote")]);
        assert_eq!(found("It is determined to catalog S1’s pre-leader, in terms1"), []);
        assert_eq!(found("§5.4 – élection, logé"), []);
    }

    #[test]
    fn chinese_words_are_found_without_spaces() {
        language::install_texts(&[
            ("leader", "领导者"),
            ("election", "选举"),
            ("election timeout", "选举超时"),
        ]);
        assert_eq!(
            found("新领导者在选举超时之前发送AppendEntries，于是没有选举。"),
            [
                ("领导者", "leader"),
                ("选举超时", "election timeout"),
                ("AppendEntries", "AppendEntries"),
                ("选举", "election")
            ]
        );
    }

    #[test]
    #[ignore = "slow"]
    fn marking_does_not_change_the_text() {
        let sentences = LESSONS.iter().flat_map(|lesson| lesson.text().lines());
        for sentence in sentences.chain(["", "term", "“term” … Größe ✓ log"]) {
            let text: String = pieces(sentence).into_iter().map(|(text, _)| text).collect();
            assert_eq!(text, sentence);
        }
    }

    /// The texts that a lesson shows, each with a flag that says whether its glossary words link to their explanations.
    fn texts(lesson: &Lesson) -> impl Iterator<Item = (&'static str, bool)> {
        lesson.text().lines().filter_map(|line| match line.split_once(' ')? {
            ("say", text) => Some((text, !lesson.is_basic())),
            ("choice" | "reply", text) => Some((text.split_once(": ")?.1, false)),
            // The reader sees only the label of a `# focus` line.
            ("#", text) if text.starts_with("focus ") => Some((text.split_once(": ")?.1, false)),
            ("#" | "title" | "ask" | "hint", text) => Some((text, false)),
            _ => None,
        })
    }

    #[test]
    #[ignore = "slow"]
    fn no_lesson_uses_a_word_without_a_link_before_the_one_that_explains_it() {
        let mut wrong = Vec::new();
        for word in WORDS {
            let uses = |text: &str| pieces(text).iter().any(|(_, found)| *found == Some(word));
            // The optional lessons for beginners come before the chapter on elections, and have their own explanation of "term".
            let first = if word.name == "term" { Some("basics-3-leader") } else { word.lesson };
            for lesson in LESSONS.iter().take_while(|lesson| Some(lesson.name) != first) {
                let early = texts(lesson).filter(|(text, is_linked)| !is_linked && uses(text));
                wrong
                    .extend(early.map(|(text, _)| {
                        format!("{}: “{}” is too early in: {text}", lesson.name, word.name)
                    }));
            }
            // A lesson for beginners can count as a word's explanation without containing the word, because it uses everyday language.
            let has_it = |lesson: &Lesson| lesson.is_basic() || texts(lesson).any(|(text, _)| uses(text));
            let explains = |name| LESSONS.iter().any(|lesson| lesson.name == name && has_it(lesson));
            wrong.extend(
                word.lesson
                    .filter(|name| !explains(*name))
                    .map(|name| format!("{name} doesn't explain “{}”", word.name)),
            );
        }
        assert!(wrong.is_empty(), "\n{}", wrong.join("\n"));
    }
}
