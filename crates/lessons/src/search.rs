//! Finds lessons by the words of people who have a question.

use language::translatable;
use language::{is_wide, lesson_line, translated};

use crate::{Chapter, LESSONS, Lesson, translated_known};

/// A question that people have asked in public.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct AskedQuestion {
    /// The question.
    pub text: &'static str,
    /// The name of the lesson that answers it.
    pub lesson: &'static str,
    /// Other words that people use for it. A translation begins with a slash, which frees it from our terms.
    words: &'static str,
}

const fn asked(lesson: &'static str, text: &'static str, words: &'static str) -> AskedQuestion {
    AskedQuestion { text, lesson, words }
}

/// The questions, each below the places where it was asked.
#[rustfmt::skip]
pub const ASKED: &[AskedQuestion] = &[
    // eliben/raft 10, tinykv 358, openraft 2083
    asked("election-deaf-leader", "Must a leader that hears nobody step down?",
        "check-quorum CheckQuorum asymmetric partition one-way link isolated leader lost quorum"),
    // etcd 3505, 3453
    asked("membership-dead-majority", "Most members are dead. Why can't I remove them?",
        "member remove quorum loss unhealthy cluster dead node context deadline exceeded"),
    // cs.stackexchange 57087
    asked("membership-even-number", "Does Raft need an odd number of servers?", "even four cluster size fault tolerance 2f+1 tie"),
    asked("membership-even-number", "Why does one crash stop two servers?", "2 nodes pair failover"),
    // akka-raft 29, willemt/raft 116
    asked("election-same-candidate", "The same candidate asks twice. Yes again?", "duplicate repeated RequestVote votedFor idempotent"),
    // Ratis' user list
    asked("read-follower", "Can I read from a follower?", "stale read replica ReadIndex read your writes"),
    // eliben/raft 16, adjoint-io/raft 130
    asked("log-late-reply", "An older reply arrives after a newer one. What is matchIndex?",
        "decreases monotonic out of order reordered stale AppendEntries response"),
    // Stack Overflow 46376293
    asked("log-three-indexes", "commitIndex or lastApplied? Is matchIndex the follower's commit index?", "difference applied volatile"),
    // Stack Overflow 42423824
    asked("membership-more-servers", "Are 100 servers better?", "many nodes scale scalability throughput bottleneck sharding Multi-Raft"),
    // Stack Overflow 49687177
    asked("bug-lying-server", "Does Raft survive a lying server?", "Byzantine BFT PBFT malicious node liar attacker"),
    // dqlite 175, rqlite 898, microcloud 291, tarantool 7896, etcd 3009 and 3791, k3s 8217
    asked("ops-last-survivor", "How do I recover when only one server is left?",
        "force-new-cluster lost quorum disaster recovery cluster-reset peers.json split brain"),
    asked("ops-backup", "What do I lose when I restore a backup?", "data loss disaster recovery"),
    // hashicorp/raft 211, etcd 10201, raft-rs 68, tarantool 10915, ziti 3600
    asked("ops-preferred-leader", "Can one server lead whenever it's up?", "priority pin affinity weight failback"),
    // scylladb 15360, braft 321, rethinkdb 3877
    asked("ops-witness", "Can two data centers survive the loss of one?", "arbiter tie-breaker datacenters vote-only third site"),
    // nebula 2723
    asked("ops-clock-jump", "What if the leader's clock is set back?", "NTP wall clock monotonic lease"),
    // openraft 1795
    asked("ops-corrupt-entry", "What if a server can't read an entry?", "corrupt checksum read error truncate WAL bit rot"),
    // nats-server 8320
    asked("ops-slow-apply", "Can a new leader answer before it has applied everything?", "slow apply lag read barrier"),
    // kafka 23168
    asked("ops-resign", "Why is there no leader after a graceful step-down?", "resign shutdown EndQuorumEpoch"),
];

/// Words that the search ignores, as that of the manual does (`www/site/search.js`).
const STOP_WORDS: &str = include_str!("../stop-words.txt");

/// Pairs of stems: a word in a query, and the word that the lessons use for it.
const SYNONYMS: [(&str, &str); 9] = [
    ("add", "new"),
    ("die", "crash"),
    ("dead", "crash"),
    ("fail", "crash"),
    ("nod", "server"),
    ("master", "leader"),
    ("timeout", "timer"),
    ("sav", "confirm"),
    ("lost", "los"),
];

/// English needs none of these, but a translation lists the words of other books, and those to ignore: `/theirs→ours` for each.
const OTHER_WORDS: &str = translatable("/other words");

/// The lessons that contain this phrase, after those whose title has all of its words in any form. If there is none, those
/// that have the most of its words, and at least half.
#[must_use]
pub fn search(phrase: &str) -> Vec<&'static Lesson> {
    let pairs = translated(OTHER_WORDS).split('/').filter_map(|pair| pair.split_once('→'));
    let phrase = &pairs.fold(phrase.to_owned(), |phrase, (theirs, ours)| phrase.replace(theirs, ours));
    let wanted = stems(phrase);
    let is_title = |lesson: &&Lesson| {
        let title = stems(&lesson_line(lesson.title()));
        // One stem says too little: “§7” isn't Figure 7.
        1 < wanted.len() && wanted.iter().all(|word| title.contains(word))
    };
    let (mut found, others): (Vec<_>, Vec<&Lesson>) = LESSONS.iter().partition(is_title);
    found.extend(others.into_iter().filter(|lesson| lesson.fits(phrase)));
    if !found.is_empty() || wanted.is_empty() {
        return found;
    }
    let hits = |lesson: &Lesson| {
        let (searchable, known) = (
            stems(&lesson.searchable()),
            stems(&[lesson.known(), translated_known(lesson.text())].join(" ")),
        );
        let found = wanted.iter().filter(|word| searchable.contains(word) || known.contains(word));
        // Matches in the title or description break a tie.
        (found.count(), wanted.iter().filter(|word| searchable.contains(word)).count())
    };
    let hits: Vec<_> = LESSONS.iter().map(hits).collect();
    let best = hits.iter().max().filter(|(count, _)| wanted.len() <= 2 * count);
    LESSONS.iter().zip(&hits).filter(|(_, hits)| Some(*hits) == best).map(|(lesson, _)| lesson).collect()
}

/// The stems of a text's words, without stop words: *crash* stands for *crashes* and *crashed*.
fn stems(text: &str) -> Vec<String> {
    let text = text.to_ascii_lowercase().replace('’', "'");
    let words = text.split(|c: char| !c.is_alphanumeric() && c != '\'' || is_wide(c));
    let words = words.filter(|word| {
        !word.is_empty() && !STOP_WORDS.split_ascii_whitespace().any(|stop_word| stop_word == *word)
    });
    let stem = |word: &str| {
        let endings = ["'s", "ing", "ed", "es", "e", "s"].into_iter();
        let cut = endings.filter_map(|ending| word.strip_suffix(ending)).find(|stem| 2 < stem.len());
        let stem = cut.unwrap_or(word);
        SYNONYMS.iter().find(|(theirs, _)| *theirs == stem).map_or(stem, |(_, ours)| ours).to_owned()
    };
    // Chinese has no spaces, and most of its words have two characters.
    let characters: Vec<char> = text.chars().collect();
    let pairs = characters.windows(2).filter(|pair| pair.iter().all(|c| is_wide(*c) && c.is_alphanumeric()));
    words.map(stem).chain(pairs.map(String::from_iter)).collect()
}

impl Lesson {
    /// Whether it contains a phrase.
    #[must_use]
    pub fn fits(&self, words: &str) -> bool {
        let [chapter, about] = [Chapter::title, Chapter::about].map(|text| self.chapter().map_or("", text));
        [&self.searchable(), self.topic, translated(chapter), about, translated(about)]
            .join("\n")
            .to_ascii_lowercase()
            .contains(&words.trim().to_ascii_lowercase())
    }

    /// The questions that it answers.
    pub fn answers(&self) -> impl Iterator<Item = &'static AskedQuestion> {
        ASKED.iter().filter(|asked| asked.lesson == self.name)
    }

    fn searchable(&self) -> String {
        let name = self.name.replace('-', " ");
        let [title, about] = [self.title(), self.about()].map(lesson_line);
        let own = [self.title(), self.about(), self.name, &name, &title, &about].into_iter();
        own.chain(
            self.answers()
                .flat_map(|asked| [asked.text, asked.words, translated(asked.text), translated(asked.words)]),
        )
        .collect::<Vec<_>>()
        .join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn found(words: &str) -> Vec<&'static str> {
        search(words).into_iter().map(|lesson| lesson.name).collect()
    }

    #[test]
    fn the_search_finds_a_phrase() {
        assert_eq!(
            found("figure 8"),
            ["log-figure-8", "log-figure-8-rule-off", "task-figure-8", "safety-own-term"]
        );
        assert_eq!(found("LEASE drift "), ["read-lease-drift"]);
        assert_eq!(
            found("§7"),
            ["snapshot-lagging-server", "task-snapshot", "snapshot-empty-log", "snapshot-late"]
        );
        assert_eq!(found(" ").len(), LESSONS.len());
        assert_eq!(found("paxos"), [""; 0]);
        assert_eq!(found("what is the price of paxos leaders"), [""; 0]);
    }

    #[test]
    fn chinese_is_found_without_spaces_and_by_the_words_of_other_books() {
        language::install_texts(&[
            ("#The first election", "第一次选举"),
            (OTHER_WORDS, "选主→选举/宕机→崩溃"),
        ]);
        for words in ["第一次选举", "选主", "第一次怎样选举", "first election"] {
            assert!(found(words).contains(&"election-first"), "{words}");
        }
        assert_eq!(found("拜占庭将军"), [""; 0]);
    }

    #[test]
    fn the_lesson_that_is_named_after_a_subject_comes_first() {
        let first_title = |words| search(words)[0].title();
        assert_eq!(first_title("add a server"), "A new server that votes too early");
        assert_eq!(first_title("raft figure 8 explained"), "Figure 8, with the rule");
        assert_eq!(search("log compaction")[0].topic, "Snapshots (§7)");
    }

    #[test]
    fn each_question_that_people_ask_finds_its_answer() {
        for asked in ASKED {
            assert_eq!(found(asked.text), [asked.lesson]);
        }
    }

    #[test]
    fn a_question_in_other_words_finds_it_among_a_few() {
        for (words, lesson) in [
            ("should an isolated leader step down", "election-deaf-leader"),
            ("cannot remove dead member", "membership-dead-majority"),
            ("why odd number of nodes", "membership-even-number"),
            ("two node cluster", "membership-even-number"),
            ("candidate asks for a vote twice", "election-same-candidate"),
            ("reading from followers", "read-follower"),
            ("replies out of order matchIndex", "log-late-reply"),
            ("difference between lastApplied and commitIndex", "log-three-indexes"),
            ("is a cluster of 100 nodes faster?", "membership-more-servers"),
            ("byzantine faults", "bug-lying-server"),
            ("what happens when the leader dies", "election-leader-crash"),
            ("why do timers have to be random", "election-split-vote"),
            ("can a saved write get lost", "task-lose-write"),
        ] {
            let found = found(words);
            assert!(found.contains(&lesson) && found.len() <= 8, "{words}: {found:?}");
        }
    }
}
