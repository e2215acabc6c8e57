//! Works out which names, IDs and addresses mean the same server.

use std::collections::BTreeSet;

use super::ClusterLogs;
use super::pattern::short;
use super::segment::{Segment, own_id};
use crate::clue::ClueKind;
use crate::time::{Millis, SECOND};

/// Sets of words for the same server. A server that its lines don't name is a set without words.
pub(super) struct Aliases<'a> {
    pub(super) logs: &'a ClusterLogs,
    /// The set of each word: the index of one of its words.
    pub(super) sets: Vec<usize>,
}

fn host(address: &str) -> Option<&str> {
    Some(address.rsplit_once(':')?.0)
}

impl Aliases<'_> {
    fn words(&self, set: usize) -> impl Iterator<Item = &(String, bool)> {
        self.logs.words.values.iter().zip(&self.sets).filter(move |(_, of)| **of == set).map(|(word, _)| word)
    }

    pub(super) fn name(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(_, is_name)| *is_name).map(|(word, _)| &**word)
    }

    pub(super) fn id(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(word, is_name)| !is_name && !word.contains(':')).map(|(word, _)| &**word)
    }

    pub(super) fn address(&self, set: usize) -> Option<&str> {
        self.words(set).find(|(word, _)| word.contains(':')).map(|(word, _)| &**word)
    }

    /// The only server whose address has this name or IP address, or else the only one whose ID is its full host name.
    pub(super) fn with_host(&self, name: &str) -> Option<usize> {
        self.only(&|word| host(word).is_some_and(|host| short(host) == name))
            .or_else(|| self.only(&|word| word != name && host(word).is_none() && short(word) == name))
    }

    fn only(&self, fits: &dyn Fn(&str) -> bool) -> Option<usize> {
        let mut sets = self
            .logs
            .words
            .values
            .iter()
            .zip(&self.sets)
            .filter(|((word, _), _)| fits(word))
            .map(|(_, set)| *set);
        sets.next().filter(|first| sets.all(|set| set == *first))
    }

    /// The IDs `db2` and `db2.example.net` mean the server at `db2.example.net:8201`.
    pub(super) fn unite_host_names(&mut self) {
        /// Each ID is compared with all words.
        const MAX_IDS: usize = 200;
        let ids = self
            .logs
            .words
            .values
            .iter()
            .enumerate()
            .filter(|(_, (word, is_name))| !is_name && host(word).is_none());
        for (word, (id, _)) in ids.take(MAX_IDS) {
            let is_there = |address: &str| {
                host(address).is_some_and(|host| host == id || short(host) == id || host == short(id))
            };
            if self.address(self.sets[word]).is_none()
                && let Some(set) = self.only(&is_there)
            {
                self.unite(word, set);
            }
        }
    }

    /// Consul announces a leader by its name, and Raft talks about the same one by its address.
    pub(super) fn unite_leaders(&mut self, segments: &[Segment]) {
        let logs = self.logs;
        let clues = |segment: &'_ Segment| -> Vec<_> {
            segment
                .lines
                .iter()
                .flat_map(|&(line, at)| logs.lines[line].clues.iter().map(move |clue| (line, at, *clue)))
                .collect()
        };
        let mut wins: Vec<Millis> = segments
            .iter()
            .flat_map(clues)
            .filter(|(.., clue)| clue.kind == ClueKind::Wins)
            .map(|(_, at, _)| at)
            .collect();
        wins.sort_unstable();
        let mut pairs = BTreeSet::new();
        for segment in segments {
            let [mut announced, mut won] = [None::<(usize, Millis)>; 2];
            for (line, at, clue) in clues(segment) {
                match (clue.kind, clue.other) {
                    (ClueKind::Wins, _) => won = own_id(logs, line).map(|own| (own, at)).or(won),
                    (ClueKind::SeesLeader, Some(name)) if logs.words.values[name].1 => {
                        announced = Some((name, at));
                        pairs.extend(won.filter(|(_, won)| at - won < SECOND).map(|(own, _)| (name, own)));
                    }
                    (ClueKind::MissesLeader | ClueKind::HadLeader, Some(address)) => {
                        let is_current = |(_, since): &(usize, Millis)| {
                            wins.get(wins.partition_point(|win| *win <= since + SECOND))
                                .is_none_or(|win| at <= *win)
                        };
                        pairs.extend(announced.take().filter(is_current).map(|(name, _)| (name, address)));
                    }
                    (ClueKind::MayCampaign | ClueKind::Starts, _) => announced = None,
                    _ => {}
                }
            }
        }
        for (name, address) in pairs {
            if self.address(self.sets[name]).is_none() {
                self.unite(name, address);
            }
        }
    }

    /// Servers with different IDs or names stay apart, although one may get the address of another.
    pub(super) fn unite(&mut self, one: usize, two: usize) {
        let (one, two) = (self.sets[one], self.sets[two]);
        let both = |word: fn(&Self, usize) -> Option<&str>| word(self, one).and(word(self, two)).is_some();
        if one != two && !both(Self::id) && !both(Self::name) {
            self.sets.iter_mut().filter(|set| **set == two).for_each(|set| *set = one);
        }
    }
}
