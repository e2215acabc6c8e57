//! Finds the few lines of a log that matter.

use super::wording::{Hit, Library, Wording};
use super::{etcd, hashicorp};

/// Looks for all patterns in one pass: the first bytes of each are in a hash table.
pub(super) struct Finder {
    /// A slot has the index in `wordings` of the first pattern with this hash, plus one.
    slots: Vec<u8>,
    wordings: Vec<(Library, Wording)>,
}

const KEY: usize = 8;

fn slot(bytes: &[u8; KEY]) -> usize {
    // Some words begin with a capital in one version only.
    ((u64::from_le_bytes(*bytes) | 0x2020_2020_2020_2020).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 50) as usize
}

fn slot_of((words, _): &Wording) -> usize {
    slot(words.as_bytes().first_chunk().expect("a test checks the length of all wordings"))
}

impl Default for Finder {
    fn default() -> Finder {
        let of = |library, table: &'static [Wording]| table.iter().map(move |wording| (library, *wording));
        let mut wordings: Vec<_> =
            of(Library::Etcd, etcd::WORDINGS).chain(of(Library::Hashicorp, hashicorp::WORDINGS)).collect();
        let mut slots = vec![0; 1 << 14];
        wordings.sort_by_key(|(_, wording)| slot_of(wording));
        for (place, (_, wording)) in wordings.iter().enumerate().rev() {
            slots[slot_of(wording)] = place as u8 + 1;
        }
        Finder { slots, wordings }
    }
}

impl Finder {
    /// The patterns in a line from left to right, each with where it begins.
    fn find<'a>(&'a self, line: &'a [u8]) -> impl Iterator<Item = (usize, Library, Wording)> {
        let slots = line.array_windows().map(slot).enumerate().filter(|(_, slot)| self.slots[*slot] != 0);
        slots.flat_map(move |(at, slot)| {
            let same = self.wordings[usize::from(self.slots[slot] - 1)..].iter();
            let fits = move |words: &str| {
                line[at..]
                    .get(..words.len())
                    .is_some_and(|there| there.eq_ignore_ascii_case(words.as_bytes()))
            };
            same.take_while(move |(_, wording)| slot_of(wording) == slot)
                .filter(move |(_, (words, _))| fits(words))
                .map(move |(library, wording)| (at, *library, *wording))
        })
    }

    pub(super) fn knows(&self, line: &[u8]) -> bool {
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
        for (_, (words, _)) in &finder.wordings {
            let line = format!("12:00 {words} x");
            assert!(
                finder.find(line.as_bytes()).any(|(at, _, found)| (at, found.0) == (6, words)),
                "{words}"
            );
        }
    }
}
