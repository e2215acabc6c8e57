//! Every explanation is a prediction: the run confirms the model's answer, and every number and server in its texts.
//!
//! `cargo test -p raft-lessons by_hand -- --ignored` tries more questions of each kind and level.

use std::collections::{BTreeMap, BTreeSet};

use experiment::run;
use scenario::Scenario;

use super::*;

/// The maximum lengths that fit a phone, in a step or reply and in a question.
const MAX_TEXT_LENGTH: usize = 130;
const MAX_QUESTION_LENGTH: usize = 85;

/// Runs a scenario, and returns the answer to its question.
fn answer(text: &str) -> String {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    let outcome = run(&scenario, &mut |_, _| {}).unwrap_or_else(|error| panic!("{error}\n{text}"));
    assert!(outcome.is_success(), "{:?}\n{text}", outcome.failures);
    // A reply to the right answer gives a warning.
    assert!(outcome.warnings.is_empty(), "{:?}\n{text}", outcome.warnings);
    outcome.questions[0].answer.expect("it is decided").to_string()
}

fn is_server(word: &str) -> bool {
    word.strip_prefix('S').is_some_and(|number| number.parse::<u8>().is_ok())
}

/// What the run checks, in the words of [`statements`]: `S1`, `entry 3`, `term 2`, `client 1`, `count 3`, `value 7`.
fn checked(text: &str) -> BTreeSet<String> {
    let mut checked = BTreeSet::new();
    let servers = text.lines().find_map(|line| line.strip_prefix("servers ")?.parse::<usize>().ok());
    let servers = servers.expect("it has servers");
    let mut counts = vec![servers, servers / 2 + 1];
    let mut matched = Vec::new();
    let lines = text.lines().filter_map(|line| line.strip_prefix("expect ").or(line.strip_prefix("decide ")));
    for claim in lines.flat_map(|line| line.split(" and ")) {
        let words: Vec<&str> = claim.split(' ').collect();
        let (mut subject, mut named) = ("", 0);
        for &word in &words {
            if is_server(word) {
                named += 1;
                checked.insert(word.to_owned());
            } else if let Some(client) = word.strip_prefix('C') {
                checked.insert(format!("client {client}"));
            } else if let Ok(number) = word.parse::<usize>() {
                checked.insert(format!("{subject} {number}"));
                matched.extend(words.contains(&"match").then_some(number));
            } else {
                subject = match word {
                    "log" | "entry" | "commit" | "applied" | "snapshot" | "match" => "entry",
                    "value" | "answered" => "value",
                    "term" => "term",
                    _ => subject,
                };
            }
        }
        // A claim about a group checks its size. If a whole group lacks an entry, it has no copies.
        counts.push(named);
        counts.extend(words.contains(&"<").then_some(0));
    }
    // An entry is on the disks of the leader and of the followers that match up to it.
    let on_disks = |entry: usize| 1 + matched.iter().filter(|other| entry <= **other).count();
    for entry in matched.iter().flat_map(|entry| [*entry, entry + 1]) {
        counts.push(on_disks(entry));
    }
    checked.extend(counts.iter().map(|count| format!("count {count}")));
    checked
}

/// The servers and numbers in a text, each number with what it stands for.
fn statements(text: &str) -> Vec<String> {
    let text = text.replace("'s", "").replace([',', '.', ':'], "").to_lowercase();
    let words: Vec<&str> = text.split(' ').collect();
    let statement = |(index, word): (usize, &&str)| {
        if is_server(&word.to_uppercase()) {
            return Some(word.to_uppercase());
        }
        word.parse::<usize>().ok()?;
        let is_in_list = |word: &&&str| **word == "and" || word.parse::<usize>().is_ok();
        let before = words[..index].iter().rev().find(|word| !is_in_list(word));
        let subject = match (before.copied(), words.get(index + 1).copied()) {
            (_, Some("of" | "votes" | "are" | "old" | "new")) => "count",
            (Some("entry"), _) | (_, Some("entries")) => "entry",
            (Some("term"), _) => "term",
            (Some("client" | "clients"), _) => "client",
            (Some("of" | "takes" | "has" | "get"), _) => "count",
            _ => "value",
        };
        Some(format!("{subject} {word}"))
    };
    words.iter().enumerate().filter_map(statement).collect()
}

/// Checks that the run confirms a question's explanation, and returns its answer.
fn check(practice: Practice, level: u64, seed: u64) -> String {
    let Script { text, answers } = practice.script(level, seed);
    let right = answer(&text);
    assert_eq!(answers[0], right, "the model and the run disagree\n{text}");
    let checked = checked(&text);
    for line in text.lines() {
        let (wrong, prose) = match line.split_once(' ') {
            Some(("say", prose)) => ("", prose),
            Some(("reply", reply)) => reply.split_once(": ").expect("it has a text"),
            _ => continue,
        };
        assert!(prose.len() <= MAX_TEXT_LENGTH, "too long for a phone: {prose}");
        for statement in statements(prose) {
            // A reply may quote the reader's answer.
            let is_quoted = statement.split_once(' ').is_some_and(|(_, number)| number == wrong);
            assert!(
                is_quoted || checked.contains(&statement),
                "no line checks “{statement}” in: {line}\n{text}"
            );
        }
    }
    let (setup, question) = text.split_once("\nask ").expect("it asks");
    assert!(question.find('\n') <= Some(MAX_QUESTION_LENGTH), "the question is too long for a phone\n{text}");
    let sentences = setup.lines().filter(|line| line.starts_with("say ")).flat_map(|line| line.matches('.'));
    assert!(sentences.count() <= 2, "more than two sentences before the question\n{text}");
    let last_step = text.rsplit_once("\ndecide").is_some_and(|(_, rest)| rest.contains("\nsay "));
    assert!(last_step, "it doesn't end with an explanation\n{text}");
    // The first four kinds have fewer wrong answers in a cluster with a short log.
    assert!((practice as u8) < 4 || 3 <= answers.len(), "fewer than three plausible answers\n{text}");
    right
}

fn check_all(seeds: u64) {
    for practice in Practice::ALL {
        let mut times = BTreeMap::new();
        for level in 0..=Practice::HARDEST {
            let answers: Vec<String> = (0..seeds).map(|seed| check(practice, level, seed)).collect();
            assert!(
                answers.iter().any(|answer| *answer != answers[0]),
                "{practice:?} {level}: always the same"
            );
            for answer in answers {
                *times.entry(answer).or_insert(0) += 1;
            }
        }
        let all: u64 = times.values().sum();
        assert!(
            times.values().all(|times| times * 100 <= all * 60),
            "{practice:?} can be guessed: {times:?}"
        );
    }
}

#[test]
#[ignore = "slow"]
fn the_run_confirms_every_explanation_and_no_answer_is_usually_right() {
    check_all(25);
}

#[test]
#[ignore = "slow"]
fn by_hand_many_questions() {
    check_all(2_000);
}

#[test]
fn a_number_that_no_line_checks_is_found() {
    let checked = checked("servers 5\nexpect S1 S2 log >= 4 and S1 value x 7\ndecide S1 commit");
    let unchecked =
        |text| statements(text).into_iter().filter(|one| !checked.contains(one)).collect::<Vec<_>>();
    assert_eq!(unchecked("Entry 4 is on 2 of 5 servers, and x is 7 on S1."), [""; 0]);
    assert_eq!(
        unchecked("Entry 7 is on 4 of 5 servers, and x is 2 on S3."),
        ["entry 7", "count 4", "value 2", "S3"]
    );
}

/// One scenario can't hold an election for each server, so each gets its own here.
#[test]
fn a_candidate_gets_as_many_votes_as_the_explanation_says() {
    for (level, seed) in (0..=Practice::HARDEST).flat_map(|level| (0..10).map(move |seed| (level, seed))) {
        let text = Practice::Win.question(level, seed);
        let (before, _) = text.split_once("\nask ").expect("it asks");
        let (_, counts) = text.rsplit_once(" votes. ").expect("it counts votes");
        for count in counts.lines().take(1).flat_map(|line| line.trim_end_matches('.').split(", ")) {
            let (server, votes) = count.split_once(" could get ").expect("it is a count");
            let election = format!(
                "{before}\nask How many?\ncampaign {server}\nwait 30ms\ndecide how many servers vote {server}"
            );
            assert_eq!(answer(&election), votes, "{election}");
        }
    }
}

#[test]
fn a_reply_only_says_that_length_does_not_count_if_a_longest_log_cannot_win() {
    let mut replies = 0;
    for (level, seed) in (1..=Practice::HARDEST).flat_map(|level| (0..200).map(move |seed| (level, seed))) {
        let text = Practice::Win.question(level, seed);
        let reply = text.lines().find_map(|line| line.strip_suffix(": The term of the last entry counts first. The length only matters if those terms are equal."));
        let Some(named) = reply.and_then(|line| line.strip_prefix("reply ")) else { continue };
        replies += 1;
        let answer = answer(&text);
        let can_win = |server: &str| answer.split(' ').any(|winner| winner == server);
        assert!(!named.split(' ').all(can_win), "{named} of {answer}\n{text}");
    }
    assert!(50 < replies, "{replies}");
}

#[test]
fn in_another_language_a_question_is_the_same_scenario_and_its_lines_are_translated() {
    let english = Practice::Commit.question(0, 1);
    language::install_texts(&[
        ("How far does the leader commit?", "提交到哪里？"),
        (
            "What will be S\x10's last committed entry when all replies have arrived?",
            "S\x10 提交到哪个条目？",
        ),
    ]);
    assert_eq!(Practice::Commit.question(0, 1), english);
    Practice::Commit.translate(0, 1);
    let shown =
        |verb: &str| english.lines().find_map(|line| line.strip_prefix(verb)).map(language::lesson_line);
    assert_eq!(shown("title ").as_deref(), Some("提交到哪里？"));
    assert!(shown("ask ").is_some_and(|question| question.ends_with(" 提交到哪个条目？")));
}
