//! The levels, from `levels.txt`.

use raft::Flaw;
use scenario::flaw_does;

use crate::Effort;

/// A section for each level, in order of difficulty: `=== FLAW`, the title, three hints, and the sample solution.
const LEVELS: &str = include_str!("../levels.txt");
const SECTION_PREFIX: &str = "=== ";

/// A flaw to catch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Level {
    /// The flaw. Its name identifies the level.
    pub flaw: Flaw,
    /// The title.
    pub title: &'static str,
    /// The hints, from a question to almost the answer.
    pub hints: [&'static str; 3],
    /// The shortest known solution.
    pub solution: &'static str,
}

impl Level {
    /// All levels, in an order in which each one needs little more than those before it.
    pub fn all() -> impl Iterator<Item = Level> {
        LEVELS.split(SECTION_PREFIX).skip(1).filter_map(Level::read)
    }

    fn read(section: &'static str) -> Option<Level> {
        let mut parts = section.splitn(6, '\n');
        let mut next = || parts.next();
        Some(Level {
            flaw: Flaw::named(next()?)?,
            title: next()?,
            hints: [next()?, next()?, next()?],
            solution: next()?.trim(),
        })
    }

    /// The level of a flaw.
    ///
    /// # Panics
    ///
    /// Never: a test finds a level for each flaw.
    #[must_use]
    pub fn of(flaw: Flaw) -> Level {
        Level::all().find(|level| level.flaw == flaw).expect("each flaw has a level")
    }

    /// The level after it.
    #[must_use]
    pub fn next(&self) -> Option<Level> {
        Level::all().skip_while(|level| level != self).nth(1)
    }

    /// What the broken servers do wrong, as a sentence.
    #[must_use]
    pub fn task(&self) -> String {
        let text = flaw_does(self.flaw);
        let (first, rest) = text.split_at(1);
        format!("{}{rest}.", first.to_ascii_uppercase())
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
