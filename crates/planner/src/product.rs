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

    /// Whether it runs etcd, which our simulation was held against. The others have hashicorp/raft.
    #[must_use]
    pub fn is_measured(self) -> bool {
        matches!(self, Product::Etcd | Product::K3s)
    }

    /// Its settings without any flags.
    #[must_use]
    pub fn defaults(self) -> Timeouts {
        let election = if matches!(self, Product::Etcd | Product::Nomad) { 1_000 } else { 5_000 };
        Timeouts { heartbeat: election / 10, election, pre_vote: true }
    }

    /// The shortest settings that it accepts with at least this election timeout, if any.
    pub(crate) fn at_least(self, election: u64) -> Option<Timeouts> {
        let (step, max) = if self.is_measured() { (100, 50_000) } else { (1_000, 10_000) };
        let election = election.next_multiple_of(step);
        (election <= max).then_some(Timeouts { heartbeat: election / 10, election, pre_vote: true })
    }

    /// Its defaults, changed by what a command line, a file of settings or the environment says.
    pub(crate) fn read(self, flags: &str) -> Result<Timeouts, String> {
        let flags = flags.to_lowercase().replace('_', "-");
        let value = |name: &str| {
            let value = flags.rsplit_once(name)?.1.trim_start_matches([' ', '=', ':', '"', '\'']);
            Some(value.split(|c: char| c.is_whitespace() || "\"',}\\".contains(c)).next().unwrap_or_default())
        };
        let number = |name: &str, unit: &str, max: u64| {
            let read = |text: &str| text.parse().ok().filter(|number| (1..=max).contains(number));
            value(name)
                .map(|text| read(text).ok_or(format!("{name} is “{text}”: write {unit} from 1 to {max}")))
                .transpose()
        };
        let defaults = self.defaults();
        let (names, timeouts) = if self.is_measured() {
            let heartbeat =
                number("heartbeat-interval", "milliseconds", 10_000)?.unwrap_or(defaults.heartbeat);
            let election = number("election-timeout", "milliseconds", 50_000)?.unwrap_or(defaults.election);
            if election < 5 * heartbeat {
                return Err(format!(
                    "etcd needs an election-timeout ({election}) of at least five times the heartbeat-interval ({heartbeat})"
                ));
            }
            (
                &["heartbeat-interval", "election-timeout", "pre-vote"][..],
                Timeouts { heartbeat, election, pre_vote: value("pre-vote") != Some("false") },
            )
        } else {
            let election =
                number("multiplier", "a number", 10)?.map_or(defaults.election, |times| 1_000 * times);
            (&["multiplier"][..], Timeouts { heartbeat: election / 10, election, ..defaults })
        };
        if !flags.trim().is_empty() && names.iter().all(|name| value(name).is_none()) {
            return Err(format!(
                "nothing here changes the timing of {}. Write something like {}",
                self.name(),
                self.write(defaults)
            ));
        }
        Ok(timeouts)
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
