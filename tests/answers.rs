//! The right answer to a question follows from what its lesson says.

use experiment::{Outcome, run};
use lessons::LESSONS;
use scenario::{AnswerKind, QuizAnswer, Scenario};

/// What the paper and the thesis leave open. A lesson whose answers depend on one of them sets it, and says so before it
/// asks.
const LEFT_OPEN: [&str; 6] =
    ["no-op", "leader-stickiness", "pre-vote", "check-quorum", "sessions", "backtracking"];

fn outcome(text: &str) -> Outcome {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    run(&scenario, &mut |_, _| {}).expect("the setup is valid")
}

/// The right answer to each question, if the run gets that far.
fn answers(text: &str) -> Vec<Option<QuizAnswer>> {
    outcome(text).questions.into_iter().map(|question| question.answer).collect()
}

/// The text with another line before the first line that begins like this.
fn with_before(text: &str, prefix: &str, line: &str) -> String {
    text.replacen(&format!("\n{prefix}"), &format!("\n{line}\n{prefix}"), 1)
}

#[test]
#[ignore = "slow"]
fn no_answer_depends_on_an_option_that_the_lesson_does_not_set() {
    let mut found = Vec::new();
    for lesson in LESSONS.iter().filter(|lesson| lesson.text().contains("\nask ")) {
        let text = lesson.text();
        let usual = answers(text);
        for option in LEFT_OPEN.iter().filter(|option| !text.contains(&format!("option {option} "))) {
            // From the beginning, and from the first question on.
            for prefix in ["start", "ask "] {
                let others = answers(&with_before(text, prefix, &format!("option {option} on")));
                let differs =
                    usual.iter().zip(&others).any(|(usual, other)| other.is_some() && usual != other);
                if differs {
                    found.push(format!("{}: with {option}: {others:?} instead of {usual:?}", lesson.name));
                }
            }
        }
    }
    assert!(found.is_empty(), "\n{}\nSet the option, and say so before the question", found.join("\n"));
}

#[test]
#[ignore = "slow"]
fn no_answer_depends_on_the_seed_while_everything_else_happens_as_told() {
    let mut found = Vec::new();
    for lesson in LESSONS.iter().filter(|lesson| lesson.text().contains("\nask ")) {
        let text = lesson.text();
        let usual = answers(text);
        let seed = text.lines().find(|line| line.starts_with("seed ")).expect("every lesson has one");
        for other in 100..140 {
            let outcome = outcome(&text.replacen(seed, &format!("seed {other}"), 1));
            let others: Vec<_> = outcome.questions.iter().map(|question| question.answer).collect();
            if outcome.is_success() && others != usual {
                found.push(format!("{}: with seed {other}: {others:?} instead of {usual:?}", lesson.name));
            }
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

/// With two, half of the readers who guess are right, and they learn nothing from it, unless the wrong one plays on.
#[test]
fn no_question_has_fewer_than_three_possible_answers() {
    let mut found = Vec::new();
    for lesson in LESSONS {
        for question in outcome(lesson.text()).questions {
            let has_too_few = match question.kind {
                AnswerKind::YesOrNo => true,
                AnswerKind::Choice => question.choices.len() < 3,
                AnswerKind::Number | AnswerKind::Server | AnswerKind::Servers => false,
            };
            if has_too_few && question.detours.is_empty() {
                found.push(format!("scenarios/{}.raft:{}: {}", lesson.name, question.line, question.text));
            }
        }
    }
    assert!(
        found.is_empty(),
        "\n{}\nAsk for the server, the number, the moment or the reason",
        found.join("\n")
    );
}
