//! Counts the results that test runners print.

use std::iter::Sum;
use std::ops::Add;

/// How many tests passed and how many failed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    /// How many tests and checks passed.
    pub passed: usize,
    /// How many tests and checks failed.
    pub failed: usize,
}

impl Tally {
    /// The tally of a single check.
    pub fn check(passed: bool) -> Tally {
        Tally { passed: usize::from(passed), failed: usize::from(!passed) }
    }

    /// The tally of a command. One that fails without reporting a failed test, for example because it doesn't compile, counts as
    /// one failure.
    pub fn of(output: &str, is_success: bool) -> Tally {
        let mut tally = Tally::default();
        output.lines().for_each(|line| tally.read(line.trim()));
        Tally { failed: tally.failed.max(usize::from(!is_success)), ..tally }
    }

    /// Adds the results in a line of a test runner's output, if it has any.
    fn read(&mut self, line: &str) {
        if let Some(result) = line.strip_prefix("test result: ") {
            self.passed += number_before(result, "passed");
            self.failed += number_before(result, "failed");
        } else if let Some(summary) = line.strip_prefix("ℹ ").or(line.strip_prefix("# ")) {
            match summary.split_once(' ') {
                Some(("pass", count)) => self.passed += count.parse().unwrap_or(0),
                Some(("fail" | "cancelled", count)) => self.failed += count.parse().unwrap_or(0),
                _ => (),
            }
        }
    }
}

impl Add for Tally {
    type Output = Tally;

    fn add(self, other: Tally) -> Tally {
        Tally { passed: self.passed + other.passed, failed: self.failed + other.failed }
    }
}

impl Sum for Tally {
    fn sum<I: Iterator<Item = Tally>>(tallies: I) -> Tally {
        tallies.fold(Tally::default(), Add::add)
    }
}

/// The number before a word: 12 for `passed` in `ok. 12 passed; 0 failed`.
fn number_before(line: &str, word: &str) -> usize {
    let words: Vec<&str> = line.split([' ', ';']).filter(|word| !word.is_empty()).collect();
    let index = words.iter().position(|found| *found == word).unwrap_or(0);
    index.checked_sub(1).and_then(|before| words[before].parse().ok()).unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::Tally;

    fn check(output: &str, passed: usize, failed: usize) {
        assert_eq!(Tally::of(output, true), Tally { passed, failed });
    }

    #[test]
    fn results_of_several_test_binaries_add_up() {
        check(
            "running 12 tests\n............\n\
             test result: ok. 12 passed; 0 failed; 1 ignored; 0 measured; 0 filtered out; finished in 0.01s\n\
             test result: FAILED. 3 passed; 2 failed; 0 ignored; 0 measured; 0 filtered out; finished in 0.01s\n",
            15,
            2,
        );
    }

    #[test]
    fn both_formats_of_node_are_counted() {
        check("ℹ tests 5\nℹ suites 0\nℹ pass 3\nℹ fail 1\nℹ cancelled 1\nℹ skipped 0\n", 3, 2);
        check("# tests 3\n# pass 3\n# fail 0\n# cancelled 0\n", 3, 0);
    }

    #[test]
    fn other_lines_are_ignored() {
        check("test it::works ... ok\n# Subtest: pass 3\n12 passed\nfailures:\n", 0, 0);
    }
}
