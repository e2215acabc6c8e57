use proptest::prelude::*;
use proptest::strategy::ValueTree;
use scenario::Scenario;

use super::*;
use crate::features::shared::options::Options;
use crate::features::{Command, Page, cluster, console, look, time};

fn page() -> Page {
    let options = Options { servers: 3, autoplay: Some(false), ..Options::default() };
    Page::new(&options, 8, Vec::new())
}

fn update(page: &mut Page, action: console::Command) -> Vec<SideEffect> {
    let mut out = Vec::new();
    page.update(action, &mut out);
    out
}

fn write(page: &mut Page, line: &str) {
    update(page, console::Command::Type(line.to_owned(), line.len()));
}

/// Types a line and runs it to its end.
fn run_line(page: &mut Page, line: &str) -> StatementResult {
    write(page, line);
    update(page, console::Command::CloseWords);
    update(page, console::Command::Enter);
    while page.player.is_under_way() {
        page.update(Command::Time(time::Command::Pass(16_000)), &mut Vec::new());
    }
    page.state::<console::State>()
        .line
        .answers()
        .next_back()
        .expect("there is always an answer")
        .outcome
        .clone()
}

#[track_caller]
fn done(page: &mut Page, line: &str) -> String {
    match run_line(page, line) {
        StatementResult::Done(lines) => lines.join("\n"),
        outcome => panic!("{line}: {outcome:?}"),
    }
}

#[track_caller]
fn refused(page: &mut Page, line: &str) -> String {
    match run_line(page, line) {
        StatementResult::Refused(why) => why,
        outcome => panic!("{line}: {outcome:?}"),
    }
}

#[test]
fn statements_run_and_answer_like_the_list_of_events() {
    let mut page = page();
    let elected = done(&mut page, "elect S1");
    assert!(elected.starts_with("At 0.") && elected.contains("S1"), "{elected}");
    assert_eq!(page.player.world().leader(), Some(raft::ServerId::new(1)));
    assert!(done(&mut page, "request set x 1").contains("set x to 1"));
    done(&mut page, "until C1 answered and all value x 1");
    assert_eq!(done(&mut page, "expect S1 leads and S2 value x 1"), "This is true");
    let not = refused(&mut page, "expect S1 leads and S2 value x 7");
    assert!(not.ends_with("but S2's value of x is 1"), "{not}");
    assert!(done(&mut page, "crash leader").starts_with("S1 crashes"));
    assert_eq!(refused(&mut page, "crash S1"), "S1 has crashed: restart it first");
    assert_eq!(done(&mut page, "expect refused crash S1"), "This was refused, as expected");
    assert_eq!(done(&mut page, "try crash S1"), "S1 has crashed: restart it first");
    assert_eq!(refused(&mut page, "crash leader"), "There is no leader");
    assert_eq!(done(&mut page, "say <b>S1</b> is gone."), "<b>S1</b> is gone.");
    let before = page.player.world().now();
    done(&mut page, "wait 50ms");
    assert_eq!(page.player.world().now(), before + raft::Duration::from_millis(50));
    assert!(refused(&mut page, "at 1ms").starts_with("It is "));
    assert!(refused(&mut page, "until S9 leads within 20ms").starts_with("Timed out"));
    assert!(done(&mut page, "option pre-vote on").contains("pre-vote"));
}

#[test]
fn scenario_only_statements_are_explained() {
    let mut page = page();
    for line in ["never S1 leads", "goal S2 leads", "repeat 3"] {
        assert!(refused(&mut page, line).starts_with("This statement only works in a scenario."), "{line}");
    }
    for line in ["servers 5", "seed 3", "title A vote", "start", "option complete"] {
        assert!(refused(&mut page, line).starts_with("This line sets up a new cluster"), "{line}");
    }
    assert_eq!(done(&mut page, "# nothing"), A_COMMENT);
    assert_ne!(done(&mut page, "latency 5ms"), "", "what can be set in the running world is set");
    assert_eq!(page.player.world().events(), 1);
}

#[test]
fn an_error_is_marked_and_the_line_can_be_corrected() {
    let mut page = page();
    let StatementResult::Wrong(from, to, why) = run_line(&mut page, "crahs S1") else {
        panic!("it is wrong")
    };
    assert_eq!((from, to), (0, 5));
    assert!(why.contains("did you mean “crash”?"), "{why}");
    assert_eq!(page.state::<console::State>().line.text(), "crahs S1");
    let StatementResult::Wrong(from, to, why) = run_line(&mut page, "request sét x") else {
        panic!("it is wrong")
    };
    assert_eq!(&"request sét x"[from..to], "sét");
    assert!(why.contains("set, add, cas, get"), "{why}");
    let StatementResult::Wrong(from, to, _) = run_line(&mut page, "crash") else { panic!("it is wrong") };
    assert_eq!((from, to), (5, 5), "at the end of the line");
    assert_eq!(page.player.world().events(), 0);
}

#[test]
fn a_suggestion_is_offered_selected_and_inserted() {
    let mut page = page();
    write(&mut page, "cra");
    assert_eq!(
        (page.state::<console::State>().line.words(), page.state::<console::State>().line.chosen()),
        (&["crash".to_owned()][..], Some(0))
    );
    let effects = update(&mut page, console::Command::Accept);
    assert_eq!(page.state::<console::State>().line.text(), "crash ");
    assert_eq!(effects, [SideEffect::Focus(Focus::Console(6))]);
    assert_eq!(
        page.state::<console::State>().line.chosen(),
        None,
        "nothing is chosen before anything is written"
    );
    update(&mut page, console::Command::Down);
    update(&mut page, console::Command::Down);
    assert_eq!(page.state::<console::State>().line.chosen(), Some(1));
    update(&mut page, console::Command::Enter);
    assert_eq!(
        page.state::<console::State>().line.text(),
        "crash S2 ",
        "who has gone to a word writes it by Enter"
    );
    update(&mut page, console::Command::Enter);
    assert!(matches!(
        &page.state::<console::State>().line.answers().next_back().unwrap().outcome,
        StatementResult::Done(_)
    ));
    write(&mut page, "cra");
    update(&mut page, console::Command::CloseWords);
    assert_eq!(
        (page.state::<console::State>().line.words().len(), page.state::<console::State>().line.chosen()),
        (0, None)
    );
    update(&mut page, console::Command::Type("cra S1".to_owned(), 2));
    let effects = update(&mut page, console::Command::Accept);
    assert_eq!(
        (page.state::<console::State>().line.text(), effects),
        ("crash S1", vec![SideEffect::Focus(Focus::Console(6))])
    );
}

#[test]
fn the_history_also_keeps_the_unfinished_line() {
    let mut page = page();
    for line in ["say one", "say two", "say two"] {
        done(&mut page, line);
    }
    write(&mut page, "say thr");
    let seen = |page: &mut Page, action| {
        update(page, action);
        page.state::<console::State>().line.text().to_owned()
    };
    assert_eq!(seen(&mut page, console::Command::Up), "say two");
    assert_eq!(seen(&mut page, console::Command::Up), "say one");
    assert_eq!(seen(&mut page, console::Command::Up), "say one", "there is none before");
    assert_eq!(seen(&mut page, console::Command::Down), "say two");
    assert_eq!(seen(&mut page, console::Command::Down), "say thr");
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    assert_eq!(seen(&mut page, console::Command::Up), "say two", "also in another run");
    assert_eq!(page.state::<console::State>().line.answers().count(), 3);
}

#[test]
fn a_long_wait_takes_several_frames_and_can_be_canceled() {
    let mut page = page();
    write(&mut page, "wait 600s");
    update(&mut page, console::Command::Enter);
    assert!(page.player.is_under_way() && page.player.is_moving());
    assert_eq!(
        page.state::<console::State>().line.answers().next_back().unwrap().outcome,
        StatementResult::UnderWay
    );
    page.update(Command::Look(look::Command::Close), &mut Vec::new());
    assert!(!page.player.is_under_way());
    let StatementResult::Refused(why) =
        &page.state::<console::State>().line.answers().next_back().unwrap().outcome
    else {
        panic!()
    };
    assert!(why.starts_with("Canceled at "), "{why}");
    assert!(!page.player.is_moving());
}

#[test]
fn the_actions_of_a_line_are_undone_together() {
    let mut page = page();
    done(&mut page, "until a leader");
    let here = page.player.world().digest();
    done(&mut page, "crash all");
    assert!(page.player.can_undo());
    page.update(Command::Time(time::Command::Undo), &mut Vec::new());
    assert_eq!(page.player.world().digest(), here);
    assert!(!page.player.can_undo(), "letting time pass does nothing to the world");
}

#[test]
fn recorded_actions_give_the_same_result_in_the_terminal() {
    let mut page = page();
    for line in [
        "elect S2",
        "request set x 1",
        "wait 30ms",
        "crash S3",
        "intercept drop from S1",
        "until all term 2 within 3s",
    ] {
        run_line(&mut page, line);
    }
    page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    let text = page.player.actions_as_scenario().expect("nothing is forgotten");
    let outcome =
        experiment::run(&Scenario::parse(&text).expect("it reads"), &mut |_, _| {}).expect("it works");
    assert!(outcome.is_success(), "{:?}", outcome.failures);
    assert_eq!(outcome.digest, page.player.world().digest());
}

/// Random lines of keywords and other text.
fn random_line() -> impl Strategy<Value = String> {
    let known = prop::sample::select(vec![
        "crash",
        "S1",
        "S2",
        "leader",
        "all",
        "until",
        "wait",
        "5ms",
        "1s",
        "elect",
        "request",
        "set",
        "x",
        "1",
        "C1",
        "drop",
        "->",
        "any",
        "option",
        "pre-vote",
        "on",
        "flaw",
        "vote-twice",
        "expect",
        "refused",
        "not",
        "and",
        "a",
        "term",
        "at",
        "within",
        "say",
        "partition",
        "|",
        "add",
        "S4",
        "replace",
        "try",
        "restart",
        "intercept",
        "off",
        "duplicate",
        "latency",
        "loss",
        "50%",
        "state",
        "clock",
        "timers",
        "together",
        "#3",
    ]);
    let word = prop_oneof![8 => known.prop_map(str::to_owned), 1 => "\\PC{0,6}", 1 => Just("<img src=x onerror=alert(1)>".to_owned())];
    let words = prop::collection::vec(word, 0..7).prop_map(|words| words.join(" "));
    let valid = prop::sample::select(vec![
        "crash S1",
        "restart all",
        "elect S2 with S3",
        "until a leader within 1s",
        "wait 20ms",
        "request add x 2",
        "partition S1 | S2 S3",
        "heal all -> all",
        "expect S1 leads and not S2 leads",
        "timers together",
        "expect refused restart S2",
        "add S4",
        "drop any",
        "say so",
        "try pause leader",
        "option no-op on",
        "flaw vote-twice",
        "at 90s",
        "state S1 term 9",
        "never S1 leads",
        "duplicate all S1->S2",
    ]);
    prop_oneof![valid.prop_map(str::to_owned), words]
}

#[test]
#[ignore = "slow"]
fn a_thousand_random_lines_all_get_an_answer() {
    let mut runner = proptest::test_runner::TestRunner::deterministic();
    let mut page = page();
    let mut seen = [0; 3];
    for number in 0..1_000_usize {
        let line = random_line().new_tree(&mut runner).expect("there is always one").current();
        let answered_before = page.state::<console::State>().line.answered;
        for cursor in [line.len() / 2, line.len() + 1] {
            update(&mut page, console::Command::Type(line.clone(), cursor));
            update(&mut page, console::Command::Down);
        }
        if number % 3 == 0 {
            update(&mut page, console::Command::Accept);
        }
        update(&mut page, console::Command::CloseWords);
        update(&mut page, console::Command::Enter);
        for _ in 0..40 {
            page.update(Command::Time(time::Command::Pass(16_000)), &mut Vec::new());
        }
        page.change(|player| player.stop());
        if line.trim().is_empty() {
            continue;
        }
        assert_eq!(page.state::<console::State>().line.answered, answered_before + 1, "{line}");
        match &page.state::<console::State>().line.answers().next_back().unwrap().outcome {
            StatementResult::UnderWay => panic!("{line}: nothing came of it"),
            StatementResult::Done(lines) => {
                assert!(lines.iter().all(|lines| !lines.is_empty()), "{line}");
                seen[0] += 1;
            }
            StatementResult::Refused(why) => {
                assert!(!why.is_empty(), "{line}");
                seen[1] += 1;
            }
            StatementResult::Wrong(from, to, why) => {
                assert!(!why.is_empty() && from <= to, "{line}");
                seen[2] += 1;
            }
        }
    }
    assert!(seen.iter().all(|count| 20 < *count), "{seen:?}");
    assert_eq!(page.state::<console::State>().line.answers().count(), MAX_ANSWERS);
}
