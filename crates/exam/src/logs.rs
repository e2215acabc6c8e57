//! The logs of a cluster, as far as they are given.

use std::collections::BTreeMap;
use std::fmt;

use language::{list, translatable};
use raft::{ServerId, ServerSet};

/// Logs to start from, each with its name.
pub const EXAMPLES: [(&str, &str); 5] = [
    (translatable("Figure 8 (c)"), "1,2,4;1,2;1,2;1;1,3"),
    (translatable("Figure 8 (e)"), "1,2,4;1,2,4;1,2,4;1;1,3"),
    (
        translatable("Figure 7"),
        "1,1,1,4,4,5,5,6,6,6;1,1,1,4,4,5,5,6,6;1,1,1,4;1,1,1,4,4,5,5,6,6,6,6;1,1,1,4,4,5,5,6,6,6,7,7;1,1,1,4,4,4,4;\
         1,1,1,2,2,2,3,3,3,3,3",
    ),
    (translatable("Three leaders"), "1,1;1,2;1,3"),
    (translatable("Empty logs"), "-;-;-;-;-"),
];

/// What is known of a server.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct GivenServer {
    /// The terms of its entries.
    pub log: Option<Vec<u64>>,
    /// Its current term.
    pub term: Option<u64>,
}

/// The servers of a cluster, S1 first. They are within the limits.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Logs(pub(crate) Vec<GivenServer>);

/// A place in a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Cell {
    /// The server.
    pub server: ServerId,
    /// The index, from 1.
    pub index: usize,
}

/// What the logs show of the leader of a term.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Reign<'a> {
    pub(crate) term: u64,
    /// Its log when it was elected.
    pub(crate) before: &'a [u64],
    /// Its log with all its entries that any server still has.
    pub(crate) after: &'a [u64],
}

impl Logs {
    /// The smallest and the largest cluster.
    pub const SERVERS: [usize; 2] = [3, 7];
    /// The most entries in a log.
    pub const MAX_ENTRIES: usize = 12;
    /// The most different terms of entries.
    pub const MAX_TERMS: usize = 9;
    /// The highest term.
    pub const HIGHEST_TERM: u64 = 99;

    /// The servers, S1 first.
    #[must_use]
    pub fn servers(&self) -> &[GivenServer] {
        &self.0
    }

    /// The logs that are given.
    pub fn known(&self) -> impl Iterator<Item = (ServerId, &[u64])> {
        self.0.iter().enumerate().filter_map(|(place, server)| Some((id(place), server.log.as_deref()?)))
    }

    /// The different entries, by index and then by term. Each is the end of a log's beginning.
    #[must_use]
    pub fn entries(&self) -> Vec<(usize, u64)> {
        let mut entries: Vec<_> = self.known().flat_map(|(_, log)| (1..).zip(log.iter().copied())).collect();
        entries.sort_unstable();
        entries.dedup();
        entries
    }

    /// The servers that are known to have an entry.
    #[must_use]
    pub fn holders(&self, (index, term): (usize, u64)) -> ServerSet {
        self.known().filter(|(_, log)| has(log, (index, term))).map(|(server, _)| server).collect()
    }

    /// The size of a majority.
    #[must_use]
    pub fn majority(&self) -> usize {
        self.0.len() / 2 + 1
    }

    /// The highest term that is given, of an entry or a server.
    pub(crate) fn highest_term(&self) -> u64 {
        let entries = self.known().flat_map(|(_, log)| log.iter().copied());
        entries.chain(self.0.iter().filter_map(|server| server.term)).max().unwrap_or(0)
    }

    /// The terms that have entries, in their order. The logs must agree on where each begins.
    pub(crate) fn reigns(&self) -> Vec<Reign<'_>> {
        let mut reigns = BTreeMap::<u64, Reign<'_>>::new();
        for (_, log) in self.known() {
            let mut end = 0;
            for entries in log.chunk_by(|one, next| one == next) {
                let reign =
                    Reign { term: entries[0], before: &log[..end], after: &log[..end + entries.len()] };
                end += entries.len();
                let known = reigns.entry(reign.term).or_insert(reign);
                if known.after.len() < end {
                    *known = reign;
                }
            }
        }
        reigns.into_values().collect()
    }
}

impl GivenServer {
    /// Whether it can have taken part in a term.
    pub(crate) fn has_reached(&self, term: u64) -> bool {
        self.term.is_none_or(|current| term <= current)
    }
}

/// The form of a link: `1,1,2_4/-/x`. It is a stored format.
impl fmt::Display for Logs {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let server = |GivenServer { log, term }: &GivenServer| {
            let log = log.as_deref().map_or("x".to_owned(), |log| words(log, ","));
            term.map_or(log.clone(), |term| format!("{log}_{term}"))
        };
        f.write_str(&self.0.iter().map(server).collect::<Vec<_>>().join("/"))
    }
}

/// The terms of a log, or `-` if it is empty.
pub(crate) fn words(log: &[u64], between: &str) -> String {
    if log.is_empty() {
        "-".to_owned()
    } else {
        log.iter().map(u64::to_string).collect::<Vec<_>>().join(between)
    }
}

/// How up-to-date a log is: first the term of its last entry, then its length (§5.4.1).
pub(crate) fn rank(log: &[u64]) -> (u64, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// Whether a server with this log gets the votes of a majority of these logs.
pub(crate) fn can_win(log: &[u64], voters: &[impl AsRef<[u64]>]) -> bool {
    voters.len() / 2 < voters.iter().filter(|voter| rank(voter.as_ref()) <= rank(log)).count()
}

/// Whether a log has the entry with this index and term.
pub(crate) fn has(log: &[u64], (index, term): (usize, u64)) -> bool {
    index.checked_sub(1).and_then(|place| log.get(place)) == Some(&term)
}

/// The number of entries at the beginning of two logs that are the same.
pub(crate) fn common(one: &[u64], other: &[u64]) -> usize {
    one.iter().zip(other).take_while(|(one, other)| one == other).count()
}

/// The server at a place, which counts from 0.
pub(crate) fn id(place: usize) -> ServerId {
    ServerId::new(place as u8 + 1)
}

/// The place of a server.
pub(crate) fn place(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}

/// Servers in a sentence.
pub(crate) fn names(servers: ServerSet) -> String {
    list(&servers.iter().map(|server| server.to_string()).collect::<Vec<_>>())
}
