//! Finds the few lines of a log that matter.

use super::alarm::Alarms;
use super::pattern::{Hit, Library, Pattern};
use super::steps::{self, StepWording};
use super::wordings::{self, Wording};
use super::{etcd, hashicorp};

/// What known words mean.
#[derive(Clone, Copy)]
pub(super) enum Meaning {
    Pattern(Library, &'static Pattern),
    Cause(&'static Wording),
    Step(&'static StepWording),
    Routine,
}

/// Looks for all known words in one pass: their first bytes are in a hash table.
pub(super) struct Finder {
    /// A slot has the index in `known` of the first words with this hash, plus one.
    slots: Vec<u16>,
    known: Vec<(&'static str, Meaning)>,
    pub(super) alarms: Alarms,
}

const KEY: usize = 8;

fn slot(bytes: &[u8; KEY]) -> usize {
    // Some words begin with a capital in one version only.
    ((u64::from_le_bytes(*bytes) | 0x2020_2020_2020_2020).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 50) as usize
}

fn slot_of((words, _): &(&str, Meaning)) -> usize {
    slot(words.as_bytes().first_chunk().expect("a test checks the length of all wordings"))
}

impl Finder {
    pub(super) fn new(has_causes: bool) -> Finder {
        let causes = if has_causes { wordings::CAUSES } else { &[] };
        let of = |library, table: &'static [Pattern]| {
            table.iter().map(move |pattern| (pattern.0, Meaning::Pattern(library, pattern)))
        };
        let mut known: Vec<_> = of(Library::Etcd, etcd::PATTERNS)
            .chain(of(Library::Hashicorp, hashicorp::PATTERNS))
            .chain(causes.iter().map(|wording| (wording.0, Meaning::Cause(wording))))
            .chain(steps::STEPS.iter().map(|wording| (wording.0, Meaning::Step(wording))))
            .chain(wordings::ROUTINE.iter().map(|words| (*words, Meaning::Routine)))
            .collect();
        let mut slots = vec![0; 1 << 14];
        known.sort_by_key(slot_of);
        for (index, words) in known.iter().enumerate().rev() {
            slots[slot_of(words)] = index as u16 + 1;
        }
        Finder { slots, known, alarms: Alarms::default() }
    }

    /// The known words in a line from left to right, each with where it begins.
    pub(super) fn find<'a>(&'a self, line: &'a [u8]) -> impl Iterator<Item = (usize, Meaning)> {
        let slots = line.array_windows().map(slot).enumerate().filter(|(_, slot)| self.slots[*slot] != 0);
        slots.flat_map(move |(at, slot)| {
            let same = self.known[usize::from(self.slots[slot] - 1)..].iter();
            let fits = move |words: &str| {
                line[at..]
                    .get(..words.len())
                    .is_some_and(|there| there.eq_ignore_ascii_case(words.as_bytes()))
            };
            same.take_while(move |known| slot_of(known) == slot)
                .filter(move |(words, _)| fits(words))
                .map(move |(_, meaning)| (at, *meaning))
        })
    }
}

/// Parses a line with the first pattern that accepts it.
pub(super) fn parse<'a>(line: &'a str, found: &[(usize, Meaning)]) -> Option<Hit<'a>> {
    found.iter().find_map(|&(at, meaning)| {
        let Meaning::Pattern(library, (words, read)) = meaning else { return None };
        let mut hit = Hit::new(line, at..at + words.len(), library);
        read(&mut hit).map(|()| hit)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_wording_is_found_in_a_line() {
        let finder = Finder::new(true);
        for (words, _) in &finder.known {
            assert!(finder.find(format!("12:00 {words} x").as_bytes()).any(|(at, _)| at == 6), "{words}");
        }
    }
}
