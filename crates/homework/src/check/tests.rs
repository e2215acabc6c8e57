use raft::{ServerId, Time};
use sim::{Action, Moment, ServerAction};

use super::*;
use crate::Number;

const TASK: &str = "basics-8-your-turn";

/// The code of a student who gives these answers, and crashes some servers at the end.
fn code(lesson: &str, answers: &[&str], crashes: u8) -> Option<Code> {
    let (lesson, number) = (Lesson::named(lesson).unwrap(), Number::read("4711").unwrap());
    let Variant { text, questions } = Variant::of(lesson, &number);
    let mut scenario = Scenario::parse(&text).unwrap();
    scenario.lines.truncate(scenario.solution());
    let mut experiment = Experiment::new(scenario).unwrap();
    while !experiment.director().has_ended() {
        experiment.step();
    }
    for server in 1..=crashes {
        experiment.step();
        experiment.act(Action::Server(ServerId::new(server), ServerAction::Crash)).unwrap();
    }
    experiment.step();
    let answer = |line| {
        let index = questions.iter().position(|question| question.line == line)?;
        questions[index].read(answers[index])
    };
    Code::of(lesson, &number, &text, &experiment, answer)
}

/// A code with another text, but the right checksum.
fn forged(code: &Code, from: &str, to: &str) -> Result<Checked, Problem> {
    let text = code.to_string();
    assert!(text.contains(from), "{text}");
    let changed = text.rsplit_once('.').unwrap().0.replace(from, to);
    check(&crate::code::with_checksum(changed).parse()?)
}

#[test]
fn a_code_contains_the_first_answers_and_replays_them() {
    let code = code("log-three-of-five", &["5"], 0).unwrap();
    let text = code.to_string();
    assert!(text.starts_with("raft1.log-three-of-five.4711."), "{text}");
    assert!(text.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-_.".contains(&byte)), "{text}");
    assert_eq!(text.parse(), Ok(code.clone()));
    let Checked { replies, is_solved, .. } = check(&code).unwrap();
    assert!(is_solved && !replies[0].is_right());
    assert!(replies[0].question.reply_to(replies[0].given.unwrap()).is_some());
}

#[test]
fn a_question_after_show_me_has_no_answer() {
    let code = code("log-three-of-five", &["?"], 0).unwrap();
    assert!(code.to_string().contains(".shown."));
    let Checked { replies, .. } = check(&code.to_string().parse().unwrap()).unwrap();
    assert!(replies[0].given.is_none() && !replies[0].is_right());
}

#[test]
fn a_task_is_done_once_its_goal_is_reached_and_the_replay_reaches_it_too() {
    assert_eq!(code(TASK, &["3"], 3), None);
    let code = code(TASK, &["3"], 4).unwrap();
    assert_eq!(code.to_string().parse(), Ok(code.clone()));
    let Checked { replies, is_solved, .. } = check(&code).unwrap();
    assert!(is_solved && replies[0].is_right());
}

#[test]
fn a_task_that_the_lesson_did_not_reach_is_not_done() {
    let (lesson, number) = (Lesson::named(TASK).unwrap(), Number::read("4711").unwrap());
    let text = Variant::of(lesson, &number).text;
    let mut experiment = Experiment::new(Scenario::parse(&text).unwrap()).unwrap();
    for server in 1..=7 {
        experiment.act(Action::Server(ServerId::new(server), ServerAction::Crash)).unwrap();
    }
    while !experiment.director().has_ended() {
        experiment.step();
    }
    assert_eq!(Code::of(lesson, &number, &text, &experiment, |_| None), None);
}

#[test]
#[ignore = "slow"]
fn actions_that_do_not_reach_the_goal_do_not_solve_the_task() {
    let code = code(TASK, &["3"], 4).unwrap();
    assert!(!forged(&code, "crash_S4", "crash_S3").unwrap().is_solved, "S3 has crashed already");
    assert!(!forged(&code, "crash_S4", "timeout_S4").unwrap().is_solved);
    let last = code.to_string().split('.').rev().nth(1).unwrap().to_owned();
    assert!(!forged(&code, &format!(".{last}"), "").unwrap().is_solved);
    let later = last.replacen('-', "9999999999999-", 1);
    assert!(!forged(&code, &last, &later).unwrap().is_solved, "it takes too long to replay");
}

#[test]
fn a_damaged_code_is_told_from_a_forged_one() {
    let code = code("log-three-of-five", &["5"], 0).unwrap();
    let text = code.to_string();
    let problem = |text: &str| text.parse::<Code>().err();
    assert_eq!(problem(&text.replace(".5.", ".2.")), Some(Problem::Damaged));
    for length in "raft1.".len()..text.len() {
        assert_eq!(problem(&text[..length]), Some(Problem::Damaged), "{length}");
    }
    for other in ["", "4711", "raft", "rafting.trip", "I forgot it"] {
        assert_eq!(problem(other), Some(Problem::NotACode), "{other}");
    }
    for (from, to) in [(".5", ""), (".5", ".5.5"), (".5", ".yes"), (".5", ".5.9-9-crash_S1"), (".5", ".-zz")]
    {
        assert_eq!(forged(&code, from, to).err(), Some(Problem::Forged), "{to}");
    }
    assert_eq!(
        forged(&code, "log-three", "log-four").err(),
        Some(Problem::UnknownLesson("log-four-of-five".into()))
    );
}

#[test]
fn a_code_of_another_version_is_neither_damaged_nor_forged() {
    let code = code("log-three-of-five", &["5"], 0).unwrap();
    assert_eq!(forged(&code, "raft1", "raft2").err(), Some(Problem::OtherVersion));
    let other_text = Code { digest: code.digest ^ 1, ..code };
    assert_eq!(check(&other_text).err(), Some(Problem::OtherVersion));
}

#[test]
fn spaces_and_line_breaks_do_no_harm() {
    let text = code("log-three-of-five", &["5"], 0).unwrap().to_string();
    let (one, other) = text.split_at(30);
    assert!(format!(" {one}\r\n {other}\u{a0}").parse::<Code>().is_ok());
}

#[test]
fn a_forged_moment_far_in_the_future_does_no_harm() {
    let (lesson, number) = (Lesson::named("log-figure-7-build").unwrap(), Number::read("4711").unwrap());
    let variant = Variant::of(lesson, &number);
    let mut scenario = Scenario::parse(&variant.text).unwrap();
    scenario.lines.truncate(scenario.solution());
    let mut experiment = Experiment::new(scenario).unwrap();
    while !experiment.director().has_ended() {
        experiment.step();
    }
    let Moment { events, at } = experiment.moment();
    let crash = |server: u64| (Moment { events: events + server - 1, at }, format!("crash S{server}"));
    let mut actions: Vec<_> = (1..=3).map(crash).collect();
    for server in 1..=3 {
        let at = Time::from_micros(u64::MAX);
        actions.push((Moment { events: events + 2 + server, at }, format!("restart S{server}")));
    }
    let digest = crate::hash::short_hash(&variant.text);
    let code = Code { lesson: lesson.name.to_owned(), number, digest, answers: Vec::new(), actions };
    assert!(!check(&code.to_string().parse().unwrap()).unwrap().is_solved);
}

/// The code of a student for a lecturer's own scenario.
fn own_code(text: &str, number: &str, answer: &str) -> Code {
    let number = Number::read(number).unwrap();
    let Variant { text: variant, questions } = Variant::of_own(text, &number);
    let mut experiment = Experiment::new(Scenario::parse(&variant).unwrap()).unwrap();
    while !experiment.director().has_ended() {
        experiment.step();
    }
    let answer = |_| questions[0].read(answer);
    Code::of_named(&own_name(text), &number, &variant, &experiment, answer).unwrap()
}

#[test]
fn an_own_scenario_has_codes_too() {
    let text = "title A\nservers 3\nelect S1\nask Does S1 lead?\ndecide S1 leads term 1\n";
    let code = own_code(text, "4711", "yes");
    let name = own_name(text);
    assert!(code.to_string().starts_with(&format!("raft1.{name}.4711.")), "{code}");
    assert_eq!(check(&code).err(), Some(Problem::NoText(name)));
    let released = "raft1.own-0999e84c.4711.b4fc5e8b.yes.5c23bcc9".parse().unwrap();
    assert_eq!(check_own(&released, text).unwrap().points(), 1, "codes stay valid for ever");
    // The lecturer's file may have come back from a mail program.
    for text in [text.to_owned(), text.replace('\n', " \r\n")] {
        let Checked { lesson, replies, is_solved, .. } = check_own(&code, &text).unwrap();
        assert!(*lesson == Lesson::OWN && is_solved && replies[0].is_right());
    }
    assert!(matches!(check_own(&code, &text.replace("title A", "title B")), Err(Problem::NoText(_))));
}

#[test]
fn the_lecturer_reads_the_words_of_an_answer_with_the_servers_of_the_lesson_and_of_the_student() {
    let code = code("log-you-sell", &["B", "B"], 0).unwrap();
    let class = crate::Class::check(format!("4711,{code}").as_bytes());
    let summary = class.summary();
    let checked = check(&code).unwrap();
    let written: Vec<QuizQuestion> = Scenario::parse(&checked.text).unwrap().questions().collect();
    let with_reply =
        |question: &QuizQuestion| format!("“{}”: {}", question.choices[1].1, question.replies[0].2);
    assert!(summary.contains(&format!("1 right: “{}”", written[0].choices[1].1)), "{summary}");
    assert!(summary.contains(&format!("1 answered {}", with_reply(&written[1]))), "{summary}");
    let seen = with_reply(&checked.replies[1].question);
    assert_ne!(seen, with_reply(&written[1]));
    let replies = &class.results().nth(1).unwrap()[7];
    assert!(replies.starts_with(&format!("B: {seen}")), "{replies}");
}

#[test]
fn a_code_continues_only_work_with_the_same_first_answers_and_the_same_use_of_the_solution() {
    let continues = |rest: &str, saved: &str| {
        let code: Code =
            crate::code::with_checksum(format!("raft1.task.4711.00000000.{rest}")).parse().unwrap();
        code.continues(&crate::SavedAnswers::read(saved))
    };
    assert!(continues("S1_S4.shown", "S1 S4;;v2") && continues("shown", "shown;v2;solution"));
    assert!(continues("3.9-9-crash_S1", "3;v2"));
    assert!(!continues("3", "shown;v2") && !continues("3.9-9-crash_S1", "3;v2;solution"));
}
