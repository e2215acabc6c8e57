//! A level of the game.

use language::{tr, translated};
use raft::Flaw;
use scenario::flaw_does;

use crate::Effort;

/// A flaw to catch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Level {
    /// The flaw. Its name identifies the level.
    pub flaw: Flaw,
    /// The title, in English.
    pub title: &'static str,
    /// The hints in English, from a question to almost the answer.
    pub hints: [&'static str; 3],
    /// The shortest known solution.
    pub solution: &'static str,
}

impl Level {
    /// What the broken servers do wrong, as a sentence.
    #[must_use]
    pub fn task(&self) -> String {
        let mut text = translated(flaw_does(self.flaw)).to_owned();
        // A Chinese character has several bytes, and no capital.
        if let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        tr!("{text}.")
    }

    /// The starter text: the cluster of the sample solution, with the options that the flaw needs.
    #[must_use]
    pub fn start(&self) -> String {
        let is_setup = |line: &&str| ["servers", "seed", "option"].iter().any(|word| line.starts_with(word));
        self.solution.lines().take_while(is_setup).map(|line| format!("{line}\n")).collect()
    }

    /// The length of the shortest known solution.
    #[must_use]
    pub fn shortest(&self) -> Effort {
        Effort::of(self.solution)
    }
}
