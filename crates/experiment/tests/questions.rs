//! Tests for quiz questions in scenarios. The right answer is determined by running the scenario.

use std::fs;
use std::path::Path;

use experiment::{Experiment, Outcome, run};
use raft::{ServerId, Time};
use scenario::{QuizAnswer, QuizQuestion, Scenario};
use sim::{Action, ServerAction};

fn outcome(text: &str) -> Outcome {
    let scenario = Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"));
    run(&scenario, &mut |_, _| {}).expect("a setup that was parsed can work")
}

/// Runs a scenario that must pass, and returns the right answers to its questions.
fn answers(text: &str) -> Vec<String> {
    let outcome = outcome(text);
    assert!(outcome.is_success(), "{:?}\n{text}", outcome.failures);
    let answer = |question: QuizQuestion| question.answer.expect("it is decided").to_string();
    outcome.questions.into_iter().map(answer).collect()
}

/// Three servers: S1 is the leader of term 2 and has set x to 7. S3 has crashed and has an empty log.
const CLUSTER: &str = "\
servers  3
elect    S1 term 2
crash    S3
request  set x 7
until    S1 S2 value x 7
until    C1 answered
";

#[test]
fn entries_on_their_way_arrive_before_another_server_could_win() {
    let text = "servers 5\noption no-op on\nelect S1\nask Q\ndecide how many servers could crash\n";
    assert_eq!(answers(text), ["2"]);
}

#[test]
fn a_leader_without_a_majority_could_not_win_again() {
    let check = |lines: &str, decision: &str, expected: &str| {
        let text = format!(
            "servers 5\noption no-op on\nelect S1\nuntil all commit 1\n{lines}ask Q\ndecide {decision}\n"
        );
        assert_eq!(answers(&text), [expected], "{lines}");
    };
    check("", "which servers could win", "S1 S2 S3 S4 S5");
    check("crash S3 S4 S5\n", "which servers could win", "none");
    check("pause S1\n", "which servers could win", "S2 S3 S4 S5");
    check("disk S1 3600s\n", "which servers could win", "S2 S3 S4 S5");
    // The old leader still believes that it leads.
    let replaced = "cut S1 <-> all\nelect S2 with S3 S4 S5\n";
    check(replaced, "which servers could win", "S2 S3 S4 S5");
    check(replaced, "how many servers could crash", "1");
}

#[test]
fn the_run_decides_every_kind_of_answer() {
    let check = |decision: &str, expected: &str| {
        assert_eq!(answers(&format!("{CLUSTER}ask Q\ndecide {decision}\n")), [expected], "{decision}");
    };
    check("S1 leads and S2 commit 1", "yes");
    check("not S1 leads", "no");
    check("leader term", "2");
    check("S1 last term", "2");
    check("S1 entry 1 term", "2");
    check("S1 entry 2 term", "none");
    check("S1 match S2", "1");
    check("S2 match S1", "none");
    check("leader value x", "7");
    check("S3 value x", "none");
    check("C1 answer", "none");
    check("C1 answered", "yes");
    check("S1 S2 shared", "1");
    check("all shared", "0");
    check("how many servers log 1", "2");
    check("how many servers log 1 and not leads", "1");
    check("which server leads", "S1");
    check("which server is candidate", "none");
    check("which servers is running", "S1 S2");
    check("which servers could win", "S1 S2");
    check("how many servers could crash", "0");
    let choices = "ask Q\nchoice S2 leads: S2: the next one\nchoice S1 leads: S1\ndecide\n";
    assert_eq!(answers(&format!("{CLUSTER}{choices}")), ["B"]);
}

#[test]
fn a_question_is_answered_later_and_after_every_change() {
    let text = "elect S1\nask Q\ncrash S1\nwait 1s\ndecide a leader\n";
    assert_eq!(answers(text), ["yes"]);
    assert_eq!(answers(&text.replace("crash S1", "crash S1 S2 S3")), ["no"]);
}

#[test]
fn the_answer_includes_what_the_reader_did() {
    let text = "elect S1\nask Q\nwait 1s\ndecide S1 leads\n";
    let mut experiment = Experiment::new(Scenario::parse(text).expect("it is one")).expect("it works");
    let answer =
        |experiment: &Experiment| experiment.director().questions().next().and_then(|asked| asked.answer);
    assert!(experiment.run_until(Time::from_micros(500_000), u64::MAX));
    let before = experiment.moment();
    assert!(experiment.run_until(Time::from_micros(2_000_000), u64::MAX));
    assert_eq!(answer(&experiment), Some(QuizAnswer::Yes));

    experiment.seek(before);
    assert_eq!(answer(&experiment), None, "it is not decided yet");
    experiment.act(Action::Server(ServerId::new(1), ServerAction::Crash)).expect("it is running");
    assert!(experiment.run_until(Time::from_micros(2_000_000), u64::MAX));
    assert_eq!(answer(&experiment), Some(QuizAnswer::No));
}

#[test]
fn a_wrong_answer_is_explained_with_the_rule_and_its_numbers() {
    let check = |question: &str, answer: &str, expected: Option<&str>| {
        let text = format!("servers 5\nelect S1\ncrash S3 S4 S5\nrequest set x 7\nwait 1s\n{question}\n");
        let mut experiment = Experiment::new(Scenario::parse(&text).expect("it is one")).expect("it works");
        assert!(experiment.run_until(Time::from_micros(3_000_000), u64::MAX));
        let director = experiment.director();
        let asked = director.questions().next().expect("it was asked");
        let answer = asked.read(answer).expect("it can be an answer");
        let why = director.why_wrong(&asked, answer, experiment.world(), experiment.judges());
        let reported = why.map(|(_, reported)| reported[0].headline.clone());
        assert_eq!(reported.as_deref(), expected, "{question}");
    };
    let why = Some("S1 counts 2 of 5 for entry 1: one more is needed");
    check("ask Q\ndecide S1 commit 1", "yes", why);
    check("ask Q\ndecide S1 commit 1", "no", None);
    check("ask Q\nchoice S1 commit 1: A\nchoice S1 commit 0: B\ndecide", "A", why);
    check("ask Q\nchoice S1 commit 1: A\nchoice S1 commit 0: B\ndecide", "B", None);
    check("ask Q\ndecide S1 commit", "1", None);
}

/// Uses the logs of Figure 7, and logs that a partition can leave behind.
#[test]
fn servers_could_win_if_a_majority_has_no_better_log() {
    let figure_7 = "\
servers  7
state    S1 term 7 log 1 1 1 4 4 5 5 6 6 6
state    S2 term 7 log 1 1 1 4 4 5 5 6 6
state    S3 term 7 log 1 1 1 4
state    S4 term 7 log 1 1 1 4 4 5 5 6 6 6 6
state    S5 term 7 log 1 1 1 4 4 5 5 6 6 6 7 7
state    S6 term 7 log 1 1 1 4 4 4 4
state    S7 term 7 log 1 1 1 2 2 2 3 3 3 3 3
crash    S1
ask      Q
decide   which servers could win
";
    let high_term = "\
state    S1 S2 term 50 log 17
state    S3 S4 S5 term 18 log 18
crash    S3
ask      Q
decide   which servers could win
";
    for seed in 1..20 {
        assert_eq!(answers(&format!("seed {seed}\n{figure_7}")), ["S2 S4 S5"], "seed {seed}");
        assert_eq!(answers(&format!("seed {seed}\n{high_term}")), ["S4 S5"], "seed {seed}");
    }
    let complete =
        "option complete\nuntil a leader\nwait 1s\ncrash leader\nask Q\ndecide which servers could win\n";
    assert_eq!(answers(complete)[0].split(' ').count(), 4, "leader stickiness only delays an election");
}

#[test]
fn a_minority_could_crash() {
    for (servers, expected) in [(1, "0"), (2, "0"), (3, "1"), (4, "1"), (5, "2"), (9, "4")] {
        let text = format!("servers {servers}\nask Q\ndecide how many servers could crash\n");
        assert_eq!(answers(&text), [expected], "{servers} servers");
    }
}

#[test]
fn an_ambiguous_answer_is_a_failure() {
    let check = |text: &str, expected: &str| {
        let failures: Vec<String> = outcome(text).failures.iter().map(ToString::to_string).collect();
        assert_eq!(failures, [expected], "{text}");
    };
    check(
        "ask Q\nchoice a leader: A\nchoice S1 leads: B\ndecide\n",
        "line 4: expected one of the choices to be true, but none is",
    );
    check(
        "ask Q\nchoice no leader: A\nchoice S1 term 0: B\ndecide\n",
        "line 4: expected only one of the choices to be true, but both are: no leader; S1 term 0",
    );
    check(
        "servers 2\nask Q\ndecide which server is follower\n",
        "line 3: expected one server, but found S1 S2",
    );
}

#[test]
fn a_reply_to_the_right_answer_is_a_warning() {
    let outcome = outcome("ask Q\nreply yes: Wrong.\nreply no: No leader yet.\ndecide a leader\n");
    let warnings: Vec<String> = outcome.warnings.iter().map(ToString::to_string).collect();
    assert_eq!(warnings, ["line 3: the right answer is no, so this reply is not shown"]);
    assert!(outcome.is_success());
}

#[test]
fn a_violation_that_a_question_is_about_is_no_failure() {
    let text = "\
servers  3
flaw     vote-twice
elect    S1 with S2
ask      Which guarantee will break?
choice   violation election-safety: Election Safety
choice   violation log-matching: Log Matching
pause    S1
drop     all from S1
crash    S2
restart  S2
elect    S3 term 1 with S2
decide
expect   violation durability
";
    assert_eq!(answers(text), ["A"]);
}

/// Inserts two questions after every second group of consecutive `say` lines. A scenario may simulate only a limited number of events to
/// find its answers, and questions after every group would exceed that limit.
fn with_questions(text: &str, first_moment: usize) -> String {
    let mut asked = String::new();
    // Add no questions after the first `button` line, which belongs to a task. The remaining lines may describe a replay of the task, and a
    // replay can't have questions.
    let mut is_task = false;
    let mut moments = 0;
    let mut lines = text.lines().filter(|line| !line.starts_with('#')).peekable();
    while let Some(line) = lines.next() {
        asked += &format!("{line}\n");
        is_task |= line.starts_with("button ");
        // Consecutive `say` lines count as one moment.
        if line.starts_with("say") && !is_task && !lines.peek().is_some_and(|next| next.starts_with("say")) {
            if moments % 2 == first_moment {
                asked += "ask Q\nreply S1: No.\ndecide which servers could win\n";
                asked += "ask Q\nchoice a leader: A\nchoice no leader: B\ndecide\n";
            }
            moments += 1;
        }
    }
    asked
}

#[test]
#[ignore = "slow"]
fn questions_change_no_run() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../scenarios");
    let files =
        fs::read_dir(folder).expect("the folder is there").map(|file| file.expect("it has a name").path());
    for file in files.filter(|file| file.extension().is_some_and(|extension| extension == "raft")) {
        let text = fs::read_to_string(&file).expect("a scenario is text");
        let without = outcome(&text);
        let with = [0, 1].map(|first_moment| outcome(&with_questions(&text, first_moment)));
        assert!(!with[0].questions.is_empty());
        let end = |outcome: &Outcome| (outcome.digest, outcome.events, outcome.time, outcome.is_success());
        assert_eq!(with.each_ref().map(end), [end(&without); 2], "{}", file.display());
    }
}

#[test]
fn questions_cannot_take_forever() {
    let question = "ask Q\ndecide how many servers could crash\n";
    let text = format!("servers 9\noption load-interval 100us\ncut all -> all\n{}", question.repeat(3_000));
    let failure = &outcome(&text).failures[0];
    assert!(failure.message.ends_with("take more than 200000 events to answer"), "{failure}");
}
