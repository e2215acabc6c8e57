//! What the logs of a Raft group show.

use std::sync::Arc;

use crate::replay_setup::ReplaySetup;
use crate::time::{Millis, WallClock};

/// What the logs of a Raft group show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Incident {
    /// *etcd*, *Consul*, or *TiKV, region 2*.
    pub system: String,
    /// The servers. Elsewhere, a server is an index into this list.
    pub members: Vec<Member>,
    /// The findings, in the order of time. There is at least one.
    pub insights: Vec<Insight>,
    /// The events and intervals on the timeline, in the order of time.
    pub episodes: Vec<Episode>,
    /// The errors and warnings, the most telling first. [`Incident::citations`] quotes them.
    pub ranked: Vec<Complaint>,
    /// Those of them that are fatal, or that we can't explain.
    pub complaints: Vec<Complaint>,
    /// How the logs were read, and what they lack.
    pub notes: Vec<String>,
    /// The servers whose clocks no line compares with the others. Their times are taken as they are.
    pub unchecked_clocks: Vec<usize>,
    /// Writes times in the zone of the logs.
    pub clock: WallClock,
    /// The time of the first line that proves something.
    pub from: Millis,
    /// The time of the last line that proves something.
    pub to: Millis,
}

/// A server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    /// What people call it.
    pub name: String,
    /// Its ID or address in Raft, unless no line has it.
    pub id: Option<String>,
    /// Whether its own log is there. Otherwise, others only mention it.
    pub has_log: bool,
}

/// Warnings or errors with the same message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Complaint {
    /// Their level.
    pub severity: Severity,
    /// Their message, with `…` for numbers, IDs, addresses and paths.
    pub message: String,
    /// The number of lines.
    pub count: usize,
    /// The servers in whose logs they are.
    pub servers: Vec<usize>,
    /// The time of the first one, if it has one.
    pub first: Option<Millis>,
    /// The first and the last lines.
    pub lines: Vec<usize>,
}

/// The level of a line that complains.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Severity {
    /// Less than a warning, but with words of trouble.
    Info,
    /// A warning.
    Warning,
    /// An error.
    Error,
    /// The program exits after it.
    Fatal,
}

impl Severity {
    /// Its name, also in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Severity::Info => "info",
            Severity::Warning => "warning",
            Severity::Error => "error",
            Severity::Fatal => "fatal",
        }
    }
}

/// A log line, with its file and line number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Quote<'a> {
    /// The name of the file.
    pub file: &'a str,
    /// Its number, from 1.
    pub number: u64,
    /// Its text.
    pub text: &'a str,
}

/// An event or an interval on the timeline.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Episode {
    /// What it is.
    pub kind: EpisodeKind,
    /// The server in whose lane it is. A time without a leader has none.
    pub server: Option<usize>,
    /// The lines prove it from this time on.
    pub from: Millis,
    /// The lines prove it until this time.
    pub to: Millis,
    /// It may have gone on until this time: no line says otherwise.
    pub perhaps_to: Millis,
    /// What it is, in sentences.
    pub text: String,
    /// The lines that prove it, for [`ClusterLogs::quote`](crate::ClusterLogs::quote). Of many, the first and the last ones.
    pub lines: Vec<usize>,
}

/// The words for a server that logged no shutdown, and that others missed until its next start.
pub(crate) const UNREACHABLE: &str = "became unreachable";

impl Episode {
    /// Whether a server is only known to have been unreachable. Its process may have run for a part of that time.
    pub(crate) fn is_only_unreachable(&self) -> bool {
        self.kind == EpisodeKind::Stopped && self.text.contains(UNREACHABLE)
    }
}

/// The kinds of events and intervals on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EpisodeKind {
    /// The server leads, in this term if the lines have it.
    Leads(Option<u64>),
    /// The server has led until about then, and no line says since when.
    HadLed(Option<u64>),
    /// No server can have been the leader.
    NoLeader,
    /// No leader is in the logs, but there may have been one.
    NoLeaderSeen,
    /// The server asks for votes, and doesn't win.
    Loses,
    /// The server asks for votes, and the logs don't show how that ends.
    Asks,
    /// The server was shut down or has exited, or it is unreachable until it restarts.
    Stopped,
    /// The server starts again.
    Restarts,
    /// The server's process runs, but does nothing.
    StandsStill,
    /// The server doesn't hear this one.
    NoContact(usize),
    /// The server's disk is slow.
    SlowDisk,
    /// The server's heartbeats or requests are late.
    Slow,
    /// The server has lost its data.
    LostData,
    /// The server is added to the cluster.
    Joins,
    /// The server is removed from the cluster.
    Removed,
    /// The server stops at some moment in this time, and its log shows no shutdown.
    Crashed,
    /// The server's lines name this cause of trouble.
    Cause(&'static str),
}

/// A finding: what happened, why, and what to look at next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Insight {
    /// What it is.
    pub kind: InsightKind,
    /// When it begins.
    pub from: Millis,
    /// When it ends.
    pub to: Millis,
    /// What happened and why, in one sentence.
    pub headline: String,
    /// What else the lines prove about it. It may be empty.
    pub detail: String,
    /// What to look at next. It may be empty.
    pub advice: String,
    /// The servers that caused it, as far as the lines prove that.
    pub causes: Vec<usize>,
    /// The lines that prove it.
    pub lines: Vec<usize>,
    /// The one line that says the most.
    pub(crate) key_line: Option<usize>,
    /// Whether it says why, and not only what happened.
    pub(crate) names_cause: bool,
    /// Whether it has the last words of a process that didn't come back. They outrank every inference.
    pub(crate) is_exit: bool,
    /// The kind that it is as serious as. That is its own, unless a cause that hasn't ended changes the order.
    pub(crate) rank: InsightKind,
    pub(crate) replay_setup: Option<ReplaySetup>,
    /// All insights of an incident share these.
    pub(crate) omissions: Arc<[String]>,
}

/// The kinds of findings, from the least to the most serious.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum InsightKind {
    /// The logs show no trouble.
    Calm,
    /// A server was added, removed or shut down, or a leader handed over.
    Planned,
    /// The logs have errors, but none that is known to have done harm.
    Errors,
    /// Heartbeats or requests were late, or clocks differ.
    Slow,
    /// A server was gone, but the logs show no change of leader.
    Absent,
    /// A disk was slow, but the logs show no change of leader.
    SlowDisk,
    /// A link failed, but the logs show no change of leader.
    Link,
    /// A server asked for votes in vain.
    Campaign,
    /// Lines name a cause of trouble that has ended, or that may only concern clients.
    Cause,
    /// A leader was lost.
    LeaderLost,
    /// A program of Kubernetes lost its lease.
    Lease,
    /// Lines name a cause of trouble, and the logs don't show its end.
    Failure,
    /// A server has lost its data.
    LostData,
    /// There is no leader at the end of the logs.
    Outage,
}

impl Insight {
    /// What it doesn't cover, in sentences: the files, lines, servers and times that were skipped, cut off or missing.
    #[must_use]
    pub fn omissions(&self) -> &[String] {
        &self.omissions
    }

    /// Its omissions as one paragraph, which every view shows next to the headline.
    #[must_use]
    pub fn caveat(&self) -> Option<String> {
        (!self.omissions.is_empty())
            .then(|| format!("Not everything was checked. {}", self.omissions.join(" ")))
    }

    pub(crate) fn seriousness(&self) -> (bool, InsightKind, Millis) {
        (self.is_exit, self.rank, self.to - self.from)
    }
}

impl Incident {
    /// The indexes of the most serious insights, in the order of time. Of equal ones, the longer is more serious.
    #[must_use]
    pub fn most_serious(&self, number: usize) -> Vec<usize> {
        let mut indexes: Vec<usize> = (0..self.insights.len()).collect();
        indexes.sort_by_key(|index| std::cmp::Reverse(self.insights[*index].seriousness()));
        indexes.truncate(number);
        indexes.sort_unstable();
        indexes
    }

    /// The index of the most serious insight.
    #[must_use]
    pub fn worst(&self) -> usize {
        self.most_serious(1)[0]
    }

    /// The notes that aren't in the [`Insight::caveat`] already.
    pub fn other_notes(&self) -> impl Iterator<Item = &String> {
        self.notes
            .iter()
            .filter(|note| self.insights.first().is_none_or(|first| !first.omissions.contains(note)))
    }

    /// A time of day, with its date if the logs have several.
    #[must_use]
    pub fn moment(&self, at: Millis) -> String {
        let (clock, time) = (self.clock, self.clock.time(at));
        if clock.date(self.from) == clock.date(self.to) { time } else { format!("{} {time}", clock.date(at)) }
    }

    /// The headline of the most serious insight.
    #[must_use]
    pub fn headline(&self) -> &str {
        &self.insights[self.worst()].headline
    }
}

impl EpisodeKind {
    /// Its name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EpisodeKind::Leads(_) => "leads",
            EpisodeKind::HadLed(_) => "had-led",
            EpisodeKind::NoLeader => "no-leader",
            EpisodeKind::NoLeaderSeen => "no-leader-seen",
            EpisodeKind::Loses => "loses-election",
            EpisodeKind::Asks => "asks-for-votes",
            EpisodeKind::Stopped => "stopped",
            EpisodeKind::Restarts => "restarts",
            EpisodeKind::StandsStill => "stands-still",
            EpisodeKind::NoContact(_) => "no-contact",
            EpisodeKind::SlowDisk => "slow-disk",
            EpisodeKind::Slow => "slow",
            EpisodeKind::LostData => "lost-data",
            EpisodeKind::Joins => "joins",
            EpisodeKind::Removed => "removed",
            EpisodeKind::Crashed => "crashed",
            EpisodeKind::Cause(_) => "cause",
        }
    }
}

impl InsightKind {
    /// Its name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            InsightKind::Calm => "calm",
            InsightKind::Planned => "planned",
            InsightKind::Slow => "slow",
            InsightKind::Absent => "absent",
            InsightKind::SlowDisk => "slow-disk",
            InsightKind::Link => "link",
            InsightKind::Campaign => "campaign",
            InsightKind::LeaderLost => "leader-lost",
            InsightKind::LostData => "lost-data",
            InsightKind::Errors => "errors",
            InsightKind::Cause => "cause",
            InsightKind::Lease => "lease",
            InsightKind::Failure => "failure",
            InsightKind::Outage => "outage",
        }
    }
}
