//! Rules that no run of Raft breaks, whatever the servers whose logs aren't given have.

use language::tr;
use raft::{ServerId, ServerSet};

use crate::logs::{Cell, Logs, Reign, common, id, names, place, rank};

/// Why some logs can't occur.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Proof {
    /// The term of this entry is below that of the entry before it.
    Order(Cell),
    /// The term of this entry is above its server's current term.
    Ahead(Cell),
    /// Two logs have the same entry at `shared`, and different ones at `differs`, which is before it.
    Matching {
        /// The servers.
        servers: [ServerId; 2],
        /// The index of the same entry.
        shared: usize,
        /// The index of the different ones.
        differs: usize,
    },
    /// The entries of a term begin in these two places.
    Beginnings(u64, [Cell; 2]),
    /// No majority could have voted for the leader of a term.
    Election {
        /// The term.
        term: u64,
        /// Its first entry.
        first: Cell,
        /// The servers that are still in an earlier term.
        earlier: ServerSet,
        /// Entries that were ahead of the leader's log when it was elected, each on another server.
        ahead: Vec<Cell>,
    },
}

impl Proof {
    /// The cells that prove it.
    #[must_use]
    pub fn cells(&self) -> Vec<Cell> {
        match self {
            Proof::Order(cell) => vec![Cell { index: cell.index - 1, ..*cell }, *cell],
            Proof::Ahead(cell) => vec![*cell],
            Proof::Matching { servers, shared, differs } => servers
                .iter()
                .flat_map(|&server| [*differs, *shared].map(|index| Cell { server, index }))
                .collect(),
            Proof::Beginnings(_, cells) => cells.to_vec(),
            Proof::Election { first, ahead, .. } => [first].into_iter().chain(ahead).copied().collect(),
        }
    }

    /// The name of its rule in JSON.
    #[must_use]
    pub fn rule(&self) -> &'static str {
        match self {
            Proof::Order(_) => "terms-ascend",
            Proof::Ahead(_) => "current-term",
            Proof::Matching { .. } => "log-matching",
            Proof::Beginnings(..) => "leader-append-only",
            Proof::Election { .. } => "election-restriction",
        }
    }

    /// The rule, and how the logs break it.
    #[must_use]
    pub fn explanation(&self) -> String {
        self.words(ServerSet::EMPTY)
    }

    /// The rule, and how these logs break it. If the same entry counts for two servers, it also says why.
    #[must_use]
    pub fn explanation_for(&self, logs: &Logs) -> String {
        let Proof::Election { term, ahead, .. } = self else { return self.explanation() };
        let reigns = logs.reigns();
        let is_shared = |server, log: &[u64]| {
            logs.known().any(|(other, theirs)| {
                other != server
                    && ahead.iter().any(|cell| cell.server == other && cell.index <= common(log, theirs))
            })
        };
        let stuck = logs.known().filter(|(server, log)| {
            is_shared(*server, log) && latest_source(logs, &reigns, place(*server), log) < *term
        });
        self.words(stuck.map(|(server, _)| server).collect())
    }

    /// `stuck` are servers that can't have passed their entries on after an election.
    fn words(&self, stuck: ServerSet) -> String {
        match *self {
            Proof::Order(Cell { server, index }) => tr!(
                "Terms never go down within a log, because a leader's term is later than the term of any entry it \
                 inherits (§5.3). But entry {index} of {server} has an earlier term than the entry before it."
            ),
            Proof::Ahead(Cell { server, index }) => tr!(
                "A server adopts the leader's term before it accepts an entry (§5.1). But entry {index} of {server} \
                 has a later term than {server} itself."
            ),
            Proof::Matching { servers: [one, other], shared, differs } => tr!(
                "If two logs have an entry with the same index and term, they are identical up to that entry (Log \
                 Matching, §5.3). But {one} and {other} agree at entry {shared} and differ at entry {differs}."
            ),
            Proof::Beginnings(term, [one, other]) => tr!(
                "A term has one leader, which only adds entries to the end of its log (§5.2, §5.3). But term {term} begins with \
                 entry {} on {}, and with entry {} on {}.",
                one.index,
                one.server,
                other.index,
                other.server
            ),
            Proof::Election { term, first, earlier, ref ahead } => {
                let leader = match first.index - 1 {
                    0 => tr!("The leader of term {term} was elected with an empty log."),
                    last => tr!(
                        "The leader of term {term} was elected with the log of {} up to entry {last}.",
                        first.server
                    ),
                };
                let cells: Vec<String> =
                    ahead.iter().map(|cell| tr!("entry {} of {}", cell.index, cell.server)).collect();
                let parts = [
                    Some(leader),
                    (!cells.is_empty()).then(|| {
                        tr!("These entries, each on a different server, are from earlier terms, so they already existed at that election: {}. A server with one of them has a more up-to-date log than the candidate, so it refuses to vote for it (§5.4.1).", language::list(&cells))
                    }),
                    (!stuck.is_empty()).then(|| {
                        tr!("No server can have received them from {} later: only a leader passes entries on, and the logs and current terms rule out any later term in which that could have happened.", names(stuck))
                    }),
                    (!earlier.is_empty()).then(|| tr!("{} never reached that term, and so can't have voted in it.", names(earlier))),
                    Some(tr!("That leaves no majority.")),
                ];
                parts.into_iter().flatten().collect::<Vec<_>>().join(language::gap())
            }
        }
    }
}

/// The simplest reason why these logs can't occur.
pub(crate) fn find(logs: &Logs) -> Option<Proof> {
    let pairs = || {
        logs.known()
            .flat_map(|one| logs.known().filter(move |other| one.0 < other.0).map(move |other| [one, other]))
    };
    let election = || {
        let reigns = logs.reigns();
        reigns
            .iter()
            .find_map(|reign| election(logs, *reign, &|place, log| latest_source(logs, &reigns, place, log)))
    };
    (logs
        .0
        .iter()
        .enumerate()
        .find_map(|(place, server)| within(id(place), server.log.as_deref()?, server.term)))
    .or_else(|| pairs().find_map(matching))
    .or_else(|| pairs().find_map(beginnings))
    .or_else(election)
}

/// The last term in which the server at a place can have got a log, or have led with it.
fn latest_source(logs: &Logs, reigns: &[Reign<'_>], place: usize, log: &[u64]) -> u64 {
    // Of a term without entries, nothing is known: its leader may have copied any log.
    let is_source = |term: &u64| {
        reigns.iter().find(|reign| reign.term == *term).is_none_or(|reign| reign.after.starts_with(log))
    };
    (1..=logs.0[place].term.unwrap_or(u64::MAX)).rev().find(is_source).unwrap_or(0)
}

fn within(server: ServerId, log: &[u64], current: Option<u64>) -> Option<Proof> {
    let falls = log
        .windows(2)
        .position(|pair| pair[1] < pair[0])
        .map(|place| Proof::Order(Cell { server, index: place + 2 }));
    falls.or_else(|| {
        let place = log.iter().position(|term| current.is_some_and(|current| current < *term))?;
        Some(Proof::Ahead(Cell { server, index: place + 1 }))
    })
}

fn matching([(one, a), (other, b)]: [(ServerId, &[u64]); 2]) -> Option<Proof> {
    let same = common(a, b);
    let shared = (same..a.len().min(b.len())).find(|place| a[*place] == b[*place])?;
    Some(Proof::Matching { servers: [one, other], shared: shared + 1, differs: same + 1 })
}

fn beginnings(pair: [(ServerId, &[u64]); 2]) -> Option<Proof> {
    pair[0].1.iter().find_map(|term| {
        let [one, other] = pair.map(|(server, log)| {
            Some(Cell { server, index: log.iter().position(|other| other == term)? + 1 })
        });
        (one?.index != other?.index).then_some(Proof::Beginnings(*term, [one?, other?]))
    })
}

/// Counts the servers that can't have voted for a leader. `latest_source` is the last term in which the server at a place can
/// have got a log.
pub(crate) fn election(
    logs: &Logs,
    reign: Reign<'_>,
    latest_source: &dyn Fn(usize, &[u64]) -> u64,
) -> Option<Proof> {
    let Reign { term, before, after } = reign;
    let (mut earlier, mut ahead, mut older) = (ServerSet::EMPTY, Vec::new(), Vec::new());
    for (place, server) in logs.0.iter().enumerate() {
        let log = server.log.as_deref().unwrap_or_default();
        // These entries existed at the election.
        let old = &log[..log.partition_point(|other| *other < term)];
        let cell = Cell { server: id(place), index: old.len() };
        if !server.has_reached(term) {
            earlier.insert(cell.server);
        } else if rank(before) < rank(old) && old == log && latest_source(place, log) < term {
            ahead.push(cell);
        } else if rank(before) < rank(old) {
            older.push((cell, old));
        }
    }
    // Each of the others was kept through this term by its server, or by one that led later and passed it on. No server that is
    // counted so far has led later: that term would be a source of its log. And no server has two branches.
    older.sort_by_key(|(_, log)| std::cmp::Reverse(log.len()));
    for (place, (cell, log)) in older.iter().enumerate() {
        if !older[..place].iter().any(|(_, longer)| longer.starts_with(log)) {
            ahead.push(*cell);
        }
    }
    let (server, _) = logs.known().find(|(_, log)| log.starts_with(after))?;
    let first = Cell { server, index: before.len() + 1 };
    (logs.0.len() < earlier.len() as usize + ahead.len() + logs.majority()).then_some(Proof::Election {
        term,
        first,
        earlier,
        ahead,
    })
}
