//! A text with several scenarios.

use catch::{Effort, Fault, Level, Suite};
use raft::Flaw;

/// The sample solutions of some levels, each with the flaw as its title.
fn solutions(levels: impl Iterator<Item = Level>) -> String {
    levels.map(|level| format!("title {}\n{}\n\n", level.flaw.name(), level.solution)).collect()
}

#[test]
fn the_sample_solutions_catch_all_flaws_together() {
    let suite = Suite::read(&solutions(Level::all()));
    for (test, level) in suite.tests.iter().zip(Level::all()) {
        assert_eq!(test.title, level.flaw.name());
        assert!(test.scenario.is_ok() && test.catches(level.flaw), "{}", test.title);
        assert!(suite.catches(level.flaw).is_some());
    }
    assert_eq!(suite.tests.len(), Flaw::ALL.len());
}

#[test]
fn lines_are_those_of_the_whole_text() {
    let text = "# My tests\n\ntitle One\nservers 3\nexpect a leader\n\n  title  Two \nuntil a leader\nexpekt S1 leads\n";
    let suite = Suite::read(text);
    let [one, two] = &suite.tests[..] else { panic!("{suite:?}") };
    assert_eq!([(&*one.title, one.line), (&*two.title, two.line)], [("One", 1), ("Two", 7)]);
    let errors = [one, two].map(|test| test.scenario.as_ref().unwrap_err().to_string());
    assert!(
        errors[0].contains("line 5: expected a leader") && errors[1].starts_with("line 9, column 1:"),
        "{errors:?}"
    );
}

#[test]
fn a_wrong_scenario_does_not_stop_the_others() {
    let catching = solutions(Level::all().take(1));
    let suite = Suite::read(&format!("title Wrong\nexpect no violation\n{catching}"));
    assert!(matches!(suite.tests[0].scenario, Err(Fault::Invalid(_))));
    assert_eq!(suite.catches(Flaw::TruncateOnStaleAppend), Some(&suite.tests[1]));
}

#[test]
fn a_text_without_scenarios_catches_nothing() {
    for text in ["", "\n# nothing\n"] {
        assert!(Flaw::ALL.into_iter().all(|flaw| Suite::read(text).catches(flaw).is_none()));
    }
}

#[test]
fn the_example_in_the_manual_catches_what_it_says() {
    let manual = include_str!("../../../docs/catch.md");
    let example = manual.split("```").find_map(|part| part.strip_prefix("raft\n")).expect("there is one");
    let suite = Suite::read(example);
    let caught: Vec<Flaw> = Flaw::ALL.into_iter().filter(|flaw| suite.catches(*flaw).is_some()).collect();
    assert_eq!(caught, [Flaw::VoteTwice, Flaw::ForgetTerm]);
    for word in Effort::FREE.into_iter().chain(Effort::FAULTS) {
        assert!(manual.contains(&format!("`{word}`")), "{word} is missing in the table of points");
    }
}
