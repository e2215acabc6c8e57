//! The visitor's test suite: a single text with several tests, which is checked against every flaw.

use catch::{Level, Suite, Test};
use homework::{Code, Number};

use super::{Open, State};
use crate::features::prelude::*;

/// The initial text of the test suite for a visitor who hasn't caught a bug yet.
const INITIAL_TEXT: &str = "\
# Each test begins with its title, and ends with what you expect.
title An elected server leads
servers 3
elect S1
expect S1 leads
";

/// The visitor's test suite, and which of the flaws (deliberate bugs) it catches.
pub(super) struct SuiteCheck {
    pub(super) suite: Suite,
    /// The tests that have yet to run on correct Raft, and to join the suite.
    unread: Box<dyn Iterator<Item = Test>>,
    /// The levels checked so far. Each level has one flaw (a deliberate bug), and is paired with the index of the first test that catches
    /// the flaw, if any.
    pub(super) found: Vec<(Level, Option<usize>)>,
}

impl State {
    /// Whether the visitor's test suite still has to run against some of the flaws (deliberate bugs).
    pub(super) fn is_checking(&self) -> bool {
        self.checked.as_ref().is_some_and(|checked| checked.found.len() < Level::all().count())
    }

    /// Runs the next test on correct Raft, or else the whole suite against the next flaw. That is the work of one animation frame.
    pub(super) fn continue_check(&mut self) {
        let Some(SuiteCheck { suite, unread, found }) = &mut self.checked else { return };
        if let Some(test) = unread.next() {
            suite.tests.push(test);
        } else if let Some(level) = Level::all().nth(found.len()) {
            found.push((level, suite.tests.iter().position(|test| test.catches(level.flaw))));
        }
    }

    pub(super) fn check_tests(&mut self, player: &Player, screen: &mut Screen) {
        screen.save_progress();
        let unread = Box::new(Suite::tests_in(&self.test_text(player, screen)));
        self.checked = Some(SuiteCheck { suite: Suite { tests: Vec::new() }, unread, found: Vec::new() });
    }

    /// The completion code, a string that a student submits as proof of the homework. It is only available once the test suite has run
    /// against all flaws (deliberate bugs) and caught at least one, and the student number is known.
    pub(super) fn completion_code(&self, player: &Player) -> Option<String> {
        let checked = self.checked.as_ref().filter(|_| !self.is_checking())?;
        if self.open != Open::All || checked.found.iter().all(|(_, by)| by.is_none()) {
            return None;
        }
        let number = player.student().cloned().or_else(|| Number::typed(&self.number))?;
        Some(Code::of_caught(&number, &checked.suite)?.to_string())
    }
}

/// The initial text of the test suite: the visitor's tests from the levels that they have solved, or `INITIAL_TEXT` if there are none.
pub(super) fn initial_tests(player: &Player) -> String {
    let tests = &player.progress.tests;
    let solved = Level::all().filter(|level| 0 < tests.stars(level.flaw.name()));
    let text = |level: Level| Some(format!("title {}\n{}\n", level.title, tests.text(level.flaw.name())?));
    let texts: String = solved.filter_map(text).collect();
    if texts.is_empty() { INITIAL_TEXT.to_owned() } else { texts }
}
