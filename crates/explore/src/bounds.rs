//! The bounds of a search.

use crate::start::Start;

/// The bounds of a search. Within them, everything happens in every order.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Bounds {
    /// The highest term in which a server may start an election.
    pub terms: u64,
    /// The total number of campaigns.
    pub campaigns: u8,
    /// The servers that campaign first, second and so on. Later campaigns are open to all. In a new cluster, S1 can always
    /// be the first, because the servers are interchangeable.
    pub campaigners: Vec<u8>,
    /// The total number of commands.
    pub commands: u8,
    /// How often heartbeat timers expire in total.
    pub beats: u8,
    /// The total number of crashes.
    pub crashes: u8,
    /// Whether S1 and S2 never hear from each other.
    pub cut: bool,
    /// Whether to keep messages that can no longer have an effect.
    pub keep_dead: bool,
}

impl Bounds {
    /// Bounds for a search from `start`: how many servers may time out, how many commands there may be, and how many
    /// crashes.
    #[must_use]
    pub fn from(start: &Start, timeouts: u8, commands: u8, crashes: u8) -> Bounds {
        let term = start.hosts.iter().map(|host| host.term().0).max().unwrap_or(0);
        Bounds {
            terms: term + u64::from(timeouts),
            campaigns: timeouts,
            campaigners: if start.is_fresh { vec![1] } else { Vec::new() },
            commands,
            crashes,
            ..Bounds::default()
        }
    }
}
