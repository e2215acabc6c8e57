//! The lessons in `scenarios/` run, and everything that they say holds.

use std::fs;
use std::path::PathBuf;

use experiment::run;
use scenario::{Director, Failure, QuizAnswer, QuizQuestion, Scenario, ScenarioError, Statement};

/// The names of the lessons. Links and course pages contain them, so none may disappear.
const LESSONS: &[&str] = &[
    "apply-fails",
    "basics-1-crash",
    "basics-2-majority",
    "basics-3-leader",
    "basics-4-vote",
    "basics-5-unsaved",
    "basics-6-split",
    "basics-7-return",
    "basics-8-your-turn",
    "bug-commit-by-heartbeat",
    "bug-leader-counts-early",
    "bug-leader-deletes",
    "bug-longer-log-wins",
    "bug-lying-server",
    "bug-old-message-truncates",
    "bug-old-reply-counts",
    "bug-old-snapshot",
    "bug-one-broken-link",
    "bug-read-too-early",
    "bug-snapshot-without-sessions",
    "bug-timer-restarts",
    "bug-vote-cleared",
    "bug-your-turn",
    "client-forgotten-session",
    "client-gives-up",
    "client-linearizable",
    "client-retry",
    "election-silence",
    "election-you-terms",
    "election-tie",
    "log-you-sell",
    "log-turned-away",
    "log-you-append",
    "log-you-walk-back",
    "log-you-late",
    "safety-lost-ticket",
    "safety-you-vote",
    "safety-overlap",
    "safety-you-vote-longer",
    "safety-two-halves",
    "safety-four-copies",
    "safety-you-commit",
    "disk-two-leaders",
    "disk-you-save",
    "disk-old-leader",
    "client-finds-leader",
    "client-charged-twice",
    "read-you-answer",
    "read-new-leader",
    "snapshot-you-delete",
    "membership-shop-grows",
    "client-retry-flaw",
    "client-retry-session",
    "client-without-answer",
    "clock-slow-leader",
    "clock-without-leader",
    "disk-early-acknowledgement",
    "disk-fsync",
    "disk-lost-entry",
    "election-asked-again",
    "election-deaf-leader",
    "election-disruption-pre-vote",
    "election-equal-logs",
    "election-equal-timeouts",
    "election-figure-7",
    "election-first",
    "election-higher-term",
    "election-later-term",
    "election-leader-crash",
    "election-missing-entry",
    "election-one-vote",
    "election-same-candidate",
    "election-split-vote",
    "election-term-50",
    "election-transfer",
    "election-two-candidates",
    "election-two-of-four",
    "election-vote-again",
    "election-voter-runs",
    "log-apply-again",
    "last-challenge",
    "log-can-it-exist",
    "log-client-answer",
    "log-deposed-leader",
    "log-figure-6",
    "log-figure-7",
    "log-figure-7-build",
    "log-figure-8",
    "log-figure-8-rule-off",
    "log-heartbeat-check",
    "log-late-message",
    "log-late-reply",
    "log-next-index",
    "log-partition",
    "log-repeated-message",
    "log-replication",
    "log-restart",
    "log-skip-term",
    "log-skipped-check",
    "log-slow-follower",
    "log-three-indexes",
    "log-three-of-five",
    "log-which-rule",
    "membership-2015-bug",
    "membership-dead-majority",
    "membership-empty-voter",
    "membership-even-number",
    "membership-joint",
    "membership-leader-leaves",
    "membership-more-servers",
    "membership-one-by-one",
    "membership-removed-server",
    "membership-single-step",
    "membership-two-majorities",
    "ops-backup",
    "ops-clock-jump",
    "ops-corrupt-entry",
    "ops-last-survivor",
    "ops-preferred-leader",
    "ops-resign",
    "ops-slow-apply",
    "ops-task",
    "ops-witness",
    "read-after-election",
    "read-before-answer",
    "read-follower",
    "read-index",
    "read-lease-drift",
    "read-lease-transfer",
    "read-stale",
    "safety-majorities-overlap",
    "safety-own-term",
    "safety-two-leaders",
    "snapshot-empty-log",
    "snapshot-lagging-server",
    "snapshot-late",
    "story-1-one-server",
    "story-2-sold-twice",
    "story-3-majority",
    "story-4-leader",
    "story-5-log",
    "story-6-raft",
    "task-behind",
    "task-figure-8",
    "task-late-write",
    "task-lose-write",
    "task-maintenance",
    "task-new-leader",
    "task-not-committed",
    "task-one-link",
    "task-replace-entry",
    "task-shrink",
    "task-snapshot",
    "task-split-vote",
    "task-stale-read",
    "task-step-down",
    "task-three-dead",
    "task-three-logs",
    "timing-far-apart",
];

/// The maximum number of statements in a lesson, without annotations, blocks and the solution. Split longer ones.
const MAX_LINES: usize = 60;

/// The names and texts of all scenarios in a folder, by name.
pub(crate) fn scenarios(folder: &str) -> Vec<(String, String)> {
    let path = PathBuf::from("..").join(folder);
    let files = fs::read_dir(path).expect("the folder is there");
    let mut scenarios: Vec<(String, String)> = files
        .map(|file| file.expect("a file has a name").path())
        .filter(|path| path.extension().is_some_and(|extension| extension == "raft"))
        .map(|path| {
            let name = path.file_stem().expect("a file has a name").to_string_lossy().into_owned();
            (name, fs::read_to_string(path).expect("a scenario is text"))
        })
        .collect();
    scenarios.sort();
    scenarios
}

/// Reports all problems in a folder as `scenarios/name.raft:line: message`.
fn check_folder(folder: &str, wrong: impl Fn(&str) -> Vec<Failure>) {
    let mut found = Vec::new();
    for (name, text) in scenarios(folder) {
        for Failure { line, message } in wrong(&text) {
            found.push(format!("{folder}/{name}.raft:{line}: {message}"));
        }
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

/// Checks the lessons.
fn check_all(wrong: impl Fn(&str) -> Vec<Failure>) {
    check_folder("scenarios", wrong);
}

/// The failures of a scenario, and its warnings, such as a start that no run of Raft leads to.
fn failures(text: &str) -> Vec<Failure> {
    match parse(text) {
        Ok(scenario) => {
            let outcome = run(&scenario, &mut |_, _| {}).expect("the setup was checked");
            [outcome.failures, outcome.warnings].concat()
        }
        Err(failures) => failures,
    }
}

fn parse(text: &str) -> Result<Scenario, Vec<Failure>> {
    let failure = |error: ScenarioError| Failure { line: error.line, message: error.to_string() };
    Scenario::parse(text).map_err(|errors| errors.0.into_iter().map(failure).collect())
}

#[test]
fn every_lesson_is_in_the_library() {
    let names: Vec<String> = scenarios("scenarios").into_iter().map(|(name, _)| name).collect();
    for lesson in LESSONS {
        assert!(names.iter().any(|name| name == lesson), "scenarios/{lesson}.raft is missing");
    }
}

#[test]
fn all_expectations_of_the_lessons_hold() {
    check_all(failures);
}

/// Regression tests for faults in this or other Raft implementations.
#[test]
fn no_regression_returns() {
    check_folder("scenarios/regressions", |text| {
        let mut wrong = failures(text);
        if !text.contains("expect") && !text.contains("until") {
            wrong.push(Failure { line: 1, message: "it expects nothing".to_owned() });
        }
        wrong
    });
}

#[test]
fn a_lesson_is_short_and_has_a_title_and_text_and_expectations() {
    check_all(|text| {
        let scenario = match parse(text) {
            Ok(scenario) => scenario,
            Err(failures) => return failures,
        };
        let has = |is: fn(&Statement) -> bool| scenario.lines.iter().any(|line| is(&line.statement));
        let breaks = !Director::new(scenario.clone()).expected_violations().is_empty();
        let length = scenario
            .lines_without_annotations()
            .take_while(|line| line.statement != Statement::Solution)
            .count();
        let claims = [
            (scenario.title.is_some(), "it has no title"),
            (length <= MAX_LINES, "it has more than 60 statements"),
            (has(|statement| statement.prose().is_some()), "it says nothing"),
            (has(|statement| matches!(statement, Statement::Expect(_))), "it expects nothing"),
            (
                breaks || compares(text) || without_flaws(text) == text,
                "it has a flaw, and expects no violation of it",
            ),
        ];
        let wrong = claims.into_iter().filter(|(holds, _)| !holds);
        wrong.map(|(_, problem)| Failure { line: 1, message: problem.to_owned() }).collect()
    });
}

/// Answers don't change the run, so one run shows what every reader is told.
#[test]
fn a_lesson_decides_its_questions_and_replies_to_wrong_answers() {
    check_all(|text| {
        let Ok(scenario) = Scenario::parse(text) else { return Vec::new() };
        if !scenario.lines.iter().any(|line| matches!(line.statement, Statement::Quiz(_))) {
            return Vec::new();
        }
        let outcome = run(&scenario, &mut |_, _| {}).expect("the setup was checked");
        let wrong = |line, message: &str| Failure { line, message: message.to_owned() };
        let mut found = outcome.warnings;
        for question in &outcome.questions {
            if question.answer.is_none() {
                found.push(wrong(question.line, "the run doesn't decide this question"));
            }
            if question.replies.is_empty() {
                found.push(wrong(question.line, "no wrong answer has a reply"));
            }
            for (line, answer, reply) in &question.replies {
                if !question.accepts(*answer) || question.reply_to(*answer) != Some(reply) {
                    found.push(wrong(*line, "no reader gets this reply"));
                }
            }
        }
        found
    });
}

/// The questions of a scenario to which some wrong answer gets no reply. Typed numbers are a sample.
fn without_reply(text: &str) -> Vec<Failure> {
    let scenario = Scenario::parse(text).expect(text);
    let servers = |bits: u32| (1..=9).filter(|n| bits & 1 << (n - 1) != 0).map(raft::ServerId::new).collect();
    let answers = [QuizAnswer::Yes, QuizAnswer::No, QuizAnswer::None]
        .into_iter()
        .chain((0..8).map(QuizAnswer::Choice))
        .chain((-1..=12).chain([1_000]).map(QuizAnswer::Number))
        .chain((1..1 << scenario.setup.servers).map(|bits| QuizAnswer::Servers(servers(bits))));
    let questions = run(&scenario, &mut |_, _| {}).expect(text).questions;
    let failure = |question: &QuizQuestion| {
        assert_eq!(question.reply_to(question.answer.expect(text)), None, "the right answer needs no reply");
        let mut wrong =
            answers.clone().filter(|given| question.accepts(*given) && question.answer != Some(*given));
        let given = wrong.find(|given| question.reply_to(*given).is_none())?;
        Some(Failure {
            line: question.line,
            message: format!("“{given}” gets no reply to “{}”", question.text),
        })
    };
    questions.iter().filter_map(failure).collect()
}

#[test]
fn every_wrong_answer_to_a_lesson_gets_a_reply() {
    check_all(without_reply);
}

#[test]
#[ignore = "slow"]
fn every_wrong_answer_to_a_practice_question_gets_a_reply() {
    for kind in lessons::Practice::ALL {
        for (level, seed) in
            (0..=lessons::Practice::HARDEST).flat_map(|level| (0..8).map(move |seed| (level, seed)))
        {
            assert_eq!(without_reply(&kind.question(level, seed)), [], "{kind:?} {level} {seed}");
        }
    }
}

#[test]
fn each_goal_and_never_of_a_lesson_has_a_label_that_fits_one_line() {
    check_all(|text| {
        let Ok(scenario) = Scenario::parse(text) else { return Vec::new() };
        let rules = scenario
            .lines
            .iter()
            .filter(|line| matches!(line.statement, Statement::Goal(_) | Statement::Never(_)));
        let fits = |line| scenario.label_of(line).is_some_and(|label| label.as_str().chars().count() <= 45);
        let message = "it needs a label of at most 45 characters";
        rules
            .filter(|line| !fits(line.number))
            .map(|line| Failure { line: line.number, message: message.to_owned() })
            .collect()
    });
}

#[test]
fn labels_and_replies_are_printed_as_they_are_read_and_only_stand_after_their_lines() {
    let text = "show     indexes\ngoal     a leader\nlabel    A server leads\nask      Which term?\nreply    other: No.\ndecide   S1 term\n";
    assert!(Scenario::parse(text).expect("it is valid").to_string().ends_with(text));
    for (text, problem) in [
        ("say Now.\nlabel A", "directly after a “goal” or a “never”"),
        ("goal a leader\nlabel A\nlabel B", "directly after a “goal” or a “never”"),
        ("say Now.\nreply other: No.", "directly after a question"),
        ("show arcs", "timers, commits, indexes, delays"),
    ] {
        let errors = Scenario::parse(text).expect_err(text).to_string();
        assert!(errors.contains(problem), "{errors}");
    }
}

#[test]
fn every_topic_has_a_task() {
    for topic in lessons::chapters().map(|chapter| chapter.lessons) {
        assert!(topic.iter().any(|lesson| lesson.is_task()), "{}", topic[0].topic);
    }
}

#[test]
#[ignore = "slow"]
fn a_task_has_two_hints_and_a_solution_and_does_not_solve_itself() {
    // The task for beginners says what to click.
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task() && !lesson.is_basic()) {
        let (name, text) = (lesson.name, lesson.text());
        let (task, _) = text.split_once("\nsolution\n").expect(name);
        assert_eq!(task.matches("\nhint ").count(), 2, "{name}");
        let is_reached = |text: &str| {
            let outcome = run(&Scenario::parse(text).expect(name), &mut |_, _| {}).expect(name);
            outcome.goals.iter().all(|goal| goal.reached)
        };
        assert!(is_reached(text) && !is_reached(&format!("{task}\nwait 60s")), "{name}");
    }
}

/// The flaw alone causes the violations.
#[test]
fn without_its_flaw_a_lesson_has_no_violation() {
    check_all(|text| {
        let harmless = without_flaws(text);
        let Ok(scenario) = Scenario::parse(&harmless) else {
            return vec![Failure { line: 1, message: "without its flaws it cannot be read".to_owned() }];
        };
        let outcome = run(&scenario, &mut |_, _| {}).expect("the setup was checked");
        if harmless == text || outcome.violations.is_empty() && !outcome.is_success() {
            return Vec::new();
        }
        vec![Failure { line: 1, message: "it goes the same way without its flaw".to_owned() }]
    });
}

/// Whether a lesson turns its flaw off to show the difference, because the flaw breaks no property.
fn compares(text: &str) -> bool {
    text.lines().any(|line| line.starts_with("flaw ") && line.ends_with(" off"))
}

/// Replaces flaws with blank lines, so that the line numbers stay the same.
fn without_flaws(text: &str) -> String {
    let line = |line: &str| if line.starts_with("flaw ") { "\n".to_owned() } else { format!("{line}\n") };
    text.lines().map(line).collect()
}
