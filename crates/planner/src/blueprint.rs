//! A cluster that is planned.

use crate::product::{Product, Timeouts};

/// Each value that was taken from what people entered: what it is, and how it was read.
pub(crate) type Reading = Vec<[String; 2]>;

/// Each pair of the numbers below `count`, with the lower one first.
pub(crate) fn pairs_below(count: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..count).flat_map(|two| (0..two).map(move |one| (one, two)))
}

/// The configuration of a planned cluster. All its times are in microseconds.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Blueprint {
    /// What it runs.
    pub product: Product,
    /// The names of the places where its members and clients are. Places of the same name fail together.
    pub sites: Vec<String>,
    /// The round trip from each site to each, also to itself.
    pub round_trips: Vec<Vec<u64>>,
    /// The site of each member.
    pub members: Vec<usize>,
    /// The sites with clients.
    pub clients: Vec<usize>,
    /// How long a write to disk usually takes.
    pub disk: u64,
    /// The 99th percentile of a write to disk.
    pub disk_tail: u64,
    /// Its settings.
    pub timeouts: Timeouts,
    /// Whether its sites were inferred from round trips.
    pub is_by_ping: bool,
}

impl Blueprint {
    /// The round trip between two members.
    pub(crate) fn between(&self, one: usize, two: usize) -> u64 {
        self.round_trips[self.members[one]][self.members[two]]
    }

    pub(crate) fn longest_round_trip(&self) -> u64 {
        pairs_below(self.members.len()).map(|(one, two)| self.between(one, two)).max().unwrap_or(0)
    }

    /// The first member in each site: the places where the leader may be.
    pub(crate) fn leaders(&self) -> Vec<usize> {
        (0..self.members.len())
            .filter(|member| (0..*member).all(|other| !self.are_together(other, *member)))
            .collect()
    }

    pub(crate) fn site_of(&self, member: usize) -> &str {
        &self.sites[self.members[member]]
    }

    /// Whether two members are at one site.
    pub(crate) fn are_together(&self, one: usize, two: usize) -> bool {
        self.site_of(one) == self.site_of(two)
    }

    /// How many members may fail.
    pub(crate) fn fault_tolerance(&self) -> usize {
        (self.members.len() - 1) / 2
    }

    /// The sites without which there is no majority, in the order of their names.
    pub(crate) fn critical_sites(&self) -> Vec<&str> {
        let size = |leader: &usize| {
            (0..self.members.len()).filter(|member| self.are_together(*member, *leader)).count()
        };
        let mut sites: Vec<&str> = self
            .leaders()
            .into_iter()
            .filter(|leader| self.fault_tolerance() < size(leader))
            .map(|leader| self.site_of(leader))
            .collect();
        sites.sort_unstable();
        sites
    }
}
