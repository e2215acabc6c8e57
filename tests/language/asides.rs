//! `if`, `again`, `button` and `you`.

use scenario::{QuizAnswer, Scenario};

const DECISION: &str = "servers  3
you      S3
ask      Do you vote?
reply    right: It's free.
if       no
  repeat   2
    wait     1ms
  end
  expect   no leader
end
elect    S1
decide   S3 vote S1
";
const TASK: &str = "servers  3
never    S2 leads: S2 has won.
goal     S1 leads
button   Power outage: crash all; wait 50ms; try restart all
solution
campaign S1
until    S1 leads
again    flaw vote-twice off; option sessions on
say      Once more.
until    S1 leads
";

fn failures(text: &str) -> Vec<u32> {
    let outcome = experiment::run(&Scenario::parse(text).expect(text), &mut |_, _| {}).expect(text);
    outcome.failures.iter().chain(&outcome.warnings).map(|failure| failure.line).collect()
}

#[test]
fn they_are_printed_as_they_are_read() {
    for text in [DECISION, TASK] {
        assert_eq!(Scenario::parse(text).expect(text).to_string(), text);
    }
}

#[test]
fn a_run_plays_every_block_and_reports_its_line() {
    assert_eq!([DECISION, TASK].map(failures).concat(), [0; 0]);
    assert_eq!(failures(&DECISION.replace("no leader", "a leader")), [9]);
    assert_eq!(failures(&DECISION.replace("if       no", "if       yes")), [5], "that answer is right");
    assert_eq!(failures(&format!("{TASK}expect S2 leads")), [11]);
}

#[test]
fn a_detour_belongs_to_its_answer_and_begins_with_the_question() {
    let scenario = Scenario::parse(DECISION).unwrap();
    assert_eq!(scenario.detour(3, QuizAnswer::Yes), None);
    assert!(
        scenario
            .detour(3, QuizAnswer::No)
            .unwrap()
            .to_string()
            .contains("you      S3\nsay      Do you vote?\n")
    );
}

#[test]
fn a_misplaced_one_gets_an_error_that_says_what_to_do() {
    let many = format!("ask A?\n{}decide a leader", "if no\nend\n".repeat(Scenario::MAX_BLOCKS + 1));
    for (text, problem) in [
        ("say A\nif yes\nend", "directly after a question"),
        ("ask A?\nif yes\nwait 1s", "this block has no end"),
        ("ask A?\nif 3\nend\ndecide a leader", "the answer to this question is yes or no"),
        ("ask A?\nif yes\nask B?\nend\ndecide a leader", "can't be in an “if” block"),
        ("again option sessions on\nsay A", "belongs after the solution"),
        ("solution\nagain option sessions on\nwait 1s", "needs a “say”"),
        ("solution\nagain crash S1", "expected a flaw or an option"),
        ("button Go crash S1", "expected “:”"),
        ("button Go: say Hello", "expected an action"),
        ("button Go: crash S1;", "expected a statement"),
        (&many, "at most 16"),
    ] {
        let errors = Scenario::parse(text).expect_err(text).to_string();
        assert!(errors.contains(problem), "{text}: {errors}");
    }
}
