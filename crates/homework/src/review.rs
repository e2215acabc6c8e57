//! Finds what students would meet in a lecturer's own scenario.

use experiment::{Experiment, run};
use raft::{ServerId, Time};
use scenario::{QuizLine, Scenario, Statement};
use sim::{Host, Status};

use crate::own::normalized;
use crate::variant::keeps_names;
use crate::{Number, Variant};

/// The numbers whose variants are compared. A sentence that holds by chance in one of five runs is noticed almost always,
/// and so is one that fails in one of five.
const NUMBERS: std::ops::Range<u32> = 4711..4731;

/// What is wrong with a scenario as homework.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Review {
    /// Errors: why students couldn't do it.
    pub mistakes: Vec<String>,
    /// Warnings: what may be false for some students if the lecturer asks for other names, and how to prevent that.
    pub doubts: Vec<String>,
    /// The names that can be replaced then. There are none if a sentence has a range of servers.
    pub names: Vec<String>,
}

/// Runs a scenario as it is written, and as several students get it.
#[must_use]
pub fn review(text: &str) -> Review {
    let mistakes = mistakes(text);
    let doubts = if mistakes.is_empty() { doubts(text) } else { Vec::new() };
    let servers = Scenario::parse(text)
        .ok()
        .filter(|_| !keeps_names(text, ""))
        .map_or(0, |scenario| scenario.setup.servers);
    Review {
        mistakes,
        doubts,
        names: (1..=servers).map(|number| ServerId::new(number).to_string()).collect(),
    }
}

fn mistakes(text: &str) -> Vec<String> {
    let scenario = match Scenario::parse(text) {
        Ok(scenario) => scenario,
        Err(errors) => return errors.0.iter().map(ToString::to_string).collect(),
    };
    if scenario.lines.is_empty() {
        return vec!["nothing happens in it. Add lines such as “say …” and “ask …”".to_owned()];
    }
    match run(&scenario, &mut |_, _| {}) {
        Ok(outcome) => outcome.failures.iter().map(ToString::to_string).collect(),
        Err(error) => vec![error.to_string()],
    }
}

fn doubts(text: &str) -> Vec<String> {
    let numbers = NUMBERS.filter_map(|number| Number::read(&number.to_string()));
    let variants: Vec<_> = numbers.map(|number| (Variant::of_own(text, &number).text, number)).collect();
    if variants.iter().any(|(variant, _)| *variant == normalized(text)) {
        let why = "it works with few other seeds, so some students get it unchanged. Let fewer lines depend on chance: “elect S1” \
                   chooses a leader";
        return vec![why.to_owned()];
    }
    let variants: Vec<_> = variants.iter().map(|(text, number)| (named(text), number)).collect();
    let doubt = |(index, (line, server, status)): (usize, (u32, ServerId, Status))| {
        let (number, (_, other, is)) = variants.iter().find_map(|(named, number)| {
            Some((number, *named.get(index).filter(|(.., other)| *other != status)?))
        })?;
        let ([here, condition], [there, _]) = (status_phrases(status), status_phrases(is));
        Some(format!(
            "line {line}: {server} {here} here, but for student {number}, this line names {other}, which {there}. If that makes \
             the sentence false, add “expect {server} {condition}” above it"
        ))
    };
    named(text).into_iter().enumerate().filter_map(doubt).collect()
}

/// What a server does, in a sentence and in a condition.
fn status_phrases(status: Status) -> [&'static str; 2] {
    match status {
        Status::Leader => ["leads", "leads"],
        Status::Candidate => ["is a candidate", "is candidate"],
        Status::Follower => ["is a follower", "is follower"],
        Status::Crashed => ["has crashed", "is crashed"],
    }
}

/// Each server that a sentence names: the line, the server, and what it does when a student reads that.
fn named(text: &str) -> Vec<(u32, ServerId, Status)> {
    let Ok(scenario) = Scenario::parse(text) else { return Vec::new() };
    let mut sentences = scenario.lines.clone().into_iter().peekable();
    let Ok(mut experiment) = Experiment::new(scenario) else { return Vec::new() };
    let mut named = Vec::new();
    let mut has_ended = |now: &Experiment| {
        let reached = now.director().line().map_or(0, |line| line.number);
        while let Some(line) = sentences.next_if(|line| line.number <= reached) {
            if let Statement::Say(words) | Statement::Quiz(QuizLine::Ask(words)) = &line.statement {
                let status = |server| now.world().host(server).map_or(Status::Crashed, Host::status);
                named.extend(servers_in(words.as_str()).map(|server| (line.number, server, status(server))));
            }
        }
        now.director().has_ended()
    };
    if !has_ended(&experiment) {
        experiment.run(Time::from_micros(u64::MAX), u64::MAX, has_ended);
    }
    named
}

fn servers_in(words: &str) -> impl Iterator<Item = ServerId> {
    let numbers = words.as_bytes().windows(2).filter(|pair| matches!(pair, [b'S', b'1'..=b'9']));
    numbers.map(|pair| ServerId::new(pair[1] - b'0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    const CRASH: &str = "title A\nservers 5\nseed 12\nstart\nuntil a leader within 1s\nsay S3 leads.\ncrash S3\nsay S3 is gone.\n";

    #[test]
    fn a_sentence_that_is_true_by_chance_is_named_with_the_line_that_makes_it_true() {
        let Review { mistakes, doubts, names } = review(CRASH);
        assert_eq!(names, ["S1", "S2", "S3", "S4", "S5"]);
        assert_eq!((mistakes.len(), doubts.len()), (0, 1), "{doubts:?}");
        assert!(
            doubts[0].starts_with("line 6: S3 leads here") && doubts[0].contains("“expect S3 leads”"),
            "{doubts:?}"
        );
        assert_eq!(
            review(&CRASH.replace("say S3 leads", "expect S3 leads\nsay S3 leads")),
            Review { names, ..Review::default() }
        );
    }

    #[test]
    fn what_stops_a_student_is_a_mistake() {
        for (text, expected) in [
            ("title Broken\nservers 3\nelekt S1", "line 3, column 1: “elekt”"),
            ("servers 3\nelect S1\nexpect S2 leads", "line 3: "),
            ("title Empty", "nothing happens"),
        ] {
            let mistakes = review(text).mistakes;
            assert!(mistakes[0].starts_with(expected), "{mistakes:?}");
        }
    }
}
