//! Finds the few lines of a log that matter.

use super::pattern::{Hit, Library, Pattern};
use super::{etcd, hashicorp};

/// Looks for all patterns in one pass: the first bytes of each are in a hash table.
pub(super) struct Finder {
    /// A slot has the index in `patterns` of the first pattern with this hash, plus one.
    slots: Vec<u8>,
    patterns: Vec<(Library, Pattern)>,
}

const KEY: usize = 8;

fn slot(bytes: &[u8; KEY]) -> usize {
    // Some words begin with a capital in one version only.
    ((u64::from_le_bytes(*bytes) | 0x2020_2020_2020_2020).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 50) as usize
}

fn slot_of((words, _): &Pattern) -> usize {
    slot(words.as_bytes().first_chunk().expect("a test checks the length of all wordings"))
}

impl Default for Finder {
    fn default() -> Finder {
        let of = |library, table: &'static [Pattern]| table.iter().map(move |pattern| (library, *pattern));
        let mut patterns: Vec<_> =
            of(Library::Etcd, etcd::PATTERNS).chain(of(Library::Hashicorp, hashicorp::PATTERNS)).collect();
        let mut slots = vec![0; 1 << 14];
        patterns.sort_by_key(|(_, pattern)| slot_of(pattern));
        for (index, (_, pattern)) in patterns.iter().enumerate().rev() {
            slots[slot_of(pattern)] = index as u8 + 1;
        }
        Finder { slots, patterns }
    }
}

impl Finder {
    /// The patterns in a line from left to right, each with where it begins.
    fn find<'a>(&'a self, line: &'a [u8]) -> impl Iterator<Item = (usize, Library, Pattern)> {
        let slots = line.array_windows().map(slot).enumerate().filter(|(_, slot)| self.slots[*slot] != 0);
        slots.flat_map(move |(at, slot)| {
            let same = self.patterns[usize::from(self.slots[slot] - 1)..].iter();
            let fits = move |words: &str| {
                line[at..]
                    .get(..words.len())
                    .is_some_and(|there| there.eq_ignore_ascii_case(words.as_bytes()))
            };
            same.take_while(move |(_, pattern)| slot_of(pattern) == slot)
                .filter(move |(_, (words, _))| fits(words))
                .map(move |(library, pattern)| (at, *library, *pattern))
        })
    }

    pub(super) fn matches(&self, line: &[u8]) -> bool {
        self.find(line).next().is_some()
    }

    /// Parses a line with the first pattern that accepts it.
    pub(super) fn read<'a>(&self, line: &'a str) -> Option<Hit<'a>> {
        self.find(line.as_bytes()).find_map(|(at, library, (words, read))| {
            let (before, after) = (&line[..at], &line[at + words.len()..]);
            let (own, clues, aliases) = Default::default();
            let mut hit = Hit { line, before, after, library, region: None, own, clues, aliases };
            read(&mut hit).map(|()| hit)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_wording_is_found_in_a_line() {
        let finder = Finder::default();
        for (_, (words, _)) in &finder.patterns {
            let line = format!("12:00 {words} x");
            assert!(
                finder.find(line.as_bytes()).any(|(at, _, found)| (at, found.0) == (6, words)),
                "{words}"
            );
        }
    }
}
