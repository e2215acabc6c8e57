//! The programs that a cluster can run, and their settings.

/// The settings that decide about elections.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timeouts {
    /// The heartbeat interval, in milliseconds.
    pub heartbeat: u64,
    /// The shortest election timeout, in milliseconds. The longest is twice that.
    pub election: u64,
    /// Whether Pre-Vote is on.
    pub pre_vote: bool,
}

/// What a cluster runs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[allow(missing_docs, reason = "they are their names")]
pub enum Product {
    Etcd,
    K3s,
    Consul,
    Nomad,
    Vault,
}

impl Product {
    /// All products.
    pub const ALL: [Product; 5] =
        [Product::Etcd, Product::K3s, Product::Consul, Product::Nomad, Product::Vault];

    /// Its name.
    #[must_use]
    pub fn name(self) -> &'static str {
        ["etcd", "k3s", "Consul", "Nomad", "Vault"][self as usize]
    }

    /// Whether the simulation was held against real servers of the program that it runs.
    #[must_use]
    pub fn is_measured(self) -> bool {
        self != Product::Vault
    }

    /// The others have hashicorp/raft.
    pub(crate) fn runs_etcd(self) -> bool {
        matches!(self, Product::Etcd | Product::K3s)
    }

    /// The program whose version decides how it behaves.
    pub(crate) fn program(self) -> &'static str {
        if self.runs_etcd() { "etcd" } else { self.name() }
    }

    /// The first version of that program with Pre-Vote by default. For HashiCorp's, it is the first with hashicorp/raft 1.7.
    pub(crate) fn first_with_pre_vote(self) -> (u32, u32) {
        [(3, 5), (3, 5), (1, 20), (1, 9), (1, 18)][self as usize]
    }

    /// The longest election timeout that it accepts, in milliseconds. Vault has no limit of its own.
    pub(crate) fn max_election(self) -> u64 {
        [50_000, 50_000, 10_000, 10_000, 1_000_000_000_000][self as usize]
    }

    /// Its settings without any flags.
    #[must_use]
    pub fn defaults(self) -> Timeouts {
        let election = if matches!(self, Product::Etcd | Product::Nomad) { 1_000 } else { 5_000 };
        Timeouts { heartbeat: election / 10, election, pre_vote: true }
    }

    /// The shortest settings that it accepts with at least this election timeout, if any.
    pub(crate) fn at_least(self, election: u64) -> Option<Timeouts> {
        let election = election.next_multiple_of(if self.runs_etcd() { 100 } else { 1_000 });
        (election <= self.max_election()).then_some(Timeouts {
            heartbeat: election / 10,
            election,
            pre_vote: true,
        })
    }

    /// The settings in the product's own syntax.
    #[must_use]
    pub fn write(self, Timeouts { heartbeat, election, pre_vote }: Timeouts) -> String {
        let flags = |before: &str| {
            let pre_vote = if pre_vote { String::new() } else { format!(" {before}pre-vote=false") };
            format!("{before}heartbeat-interval={heartbeat} {before}election-timeout={election}{pre_vote}")
        };
        let times = election / 1_000;
        match self {
            Product::Etcd => flags("--"),
            Product::K3s => flags("--etcd-arg="),
            Product::Consul => format!("performance {{ raft_multiplier = {times} }}"),
            Product::Nomad => format!("server {{ raft_multiplier = {times} }}"),
            Product::Vault => format!("storage \"raft\" {{ performance_multiplier = {times} }}"),
        }
    }
}
