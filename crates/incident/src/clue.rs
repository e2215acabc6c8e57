//! What a line of a log proves, whichever system wrote it.

use std::rc::Rc;

use crate::model::Severity;
use crate::time::Millis;

/// What a line says about the server that wrote it. *The other* and *the term* are those of its [`Clue`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum ClueKind {
    /// It starts, with the term from its disk.
    Starts,
    /// It belongs to the cluster with this ID.
    InCluster(u64),
    /// It serves requests that need a leader.
    Serves,
    /// It is shut down.
    Stops,
    /// It is told to shut down, and may still take part for a while.
    Leaves,
    /// It exits after a fatal error.
    Dies,
    /// It finds that its data is gone.
    LostData,
    /// It panics, because its log lacks entries that the leader counts on.
    LacksEntries,
    /// It becomes a follower in the term.
    Follows,
    /// It asks whether it could win the term (thesis 9.6).
    PreCampaigns,
    /// It asks for votes in the term, and hashicorp/raft doesn't say whether for real ones.
    MayCampaign,
    /// It votes for itself in the term, and asks the others.
    Campaigns,
    /// It becomes the leader of the term.
    Wins,
    /// It was the leader, not long ago.
    HasLed,
    /// It stops leading at this moment.
    Resigns,
    /// It stops leading, because it hears no majority (thesis 6.2).
    LosesQuorum,
    /// It leads the term, and hands over to the other (thesis 3.10).
    HandsOver,
    /// It has handed over, and another server leads.
    HasHandedOver,
    /// The other leads the term, and tells it to take over.
    TakesOver,
    /// The other leads the term.
    SeesLeader,
    /// The other was its leader, not long ago.
    HadLeader,
    /// Its election timer fires, and the other was its leader.
    MissesLeader,
    /// It leaves this term of its own, because the other has the term.
    SeesHigherTerm(Option<u64>),
    /// It answers the other's request for a vote in the term. A pre-vote has no term.
    Answers(VoteAnswer),
    /// It gets the other's answer to its request in the term.
    Counts,
    /// It gets the other's refusal of its request in the term.
    IsRefused,
    /// It can't reach the other.
    Misses(LinkError),
    /// Its request for a vote doesn't reach the other.
    VoteRequestFails(LinkError),
    /// It reaches the other again.
    Reaches,
    /// The other is a member.
    Knows,
    /// The other is added. A server repeats this when it starts.
    Adds,
    /// The other is removed. A server repeats this when it starts.
    Removes,
    /// Something took this long.
    Waits(Delay, Millis),
    /// The other's clock differs by this much.
    Drifts(Millis),
    /// How it is set up.
    Uses(Setting),
    /// Its configuration has this many voters.
    Voters(usize),
    /// Whether the other votes in its configuration.
    Votes(bool),
    /// It names a cause of trouble, which may be about the other.
    Names(Cause),
    /// It says that this trouble is over, which may be about the other.
    Ends(Cause),
    /// Its line has a level or a word of trouble.
    Complains(Alarm),
    /// A supervisor says that a process has failed, with this status.
    Exits(Option<u8>),
    /// A supervisor or the kernel says that a process was killed.
    IsKilled,
    /// It is shut down, and systemd later starts it again.
    IsRestarted,
    /// Most lines between two of these were left out (`read/thin.rs`).
    Cut,
}

/// How much a line that complains matters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Alarm {
    pub(crate) severity: Severity,
    pub(crate) weight: Weight,
    /// Whether it leaves no question open: we know its words, or it is less than a warning.
    pub(crate) is_explained: bool,
    /// Whether it is about the cluster's own servers or data.
    pub(crate) is_of_raft: bool,
}

/// How likely a line is to say why there is trouble.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Weight {
    /// A healthy cluster has it, too, or it is about something else.
    Routine,
    /// It follows from trouble elsewhere.
    Symptom,
    Unknown,
    /// It names a cause.
    Named,
}

impl ClueKind {
    pub(crate) fn link_error(self) -> Option<LinkError> {
        match self {
            ClueKind::Misses(link_error) | ClueKind::VoteRequestFails(link_error) => Some(link_error),
            _ => None,
        }
    }

    /// Whether it makes a [`Remark`], and no [`Proof`].
    pub(crate) fn is_remark(self) -> bool {
        use ClueKind::{Complains, Cut, Ends, Exits, IsKilled, IsRestarted, Leaves, Names};
        matches!(self, Names(_) | Ends(_) | Complains(_) | Exits(_) | IsKilled | IsRestarted | Leaves | Cut)
    }
}

/// A cause of trouble that a line spells out. `infer/causes.rs` explains each.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Cause {
    CertificateExpired,
    CertificateNotYetValid,
    /// It has expired or is not yet valid, and the line doesn't say which.
    CertificateOutOfDate,
    UnknownAuthority,
    WrongName,
    /// The other end doesn't say why.
    CertificateRefused,
    PlainHttp,
    OtherCluster,
    Unresolved,
    NoRoute,
    DiskFull,
    Corrupt,
    Removed,
    /// The other one was removed.
    RemovedPeer,
    OwnCluster,
    Forced,
    WrongMembers,
    WrongToken,
    /// The other one has a loopback address, and some have real ones.
    Loopback,
    NoSuchAddress,
    PortInUse,
    Denied,
    ReadOnly,
    /// Another version has written the data.
    OtherVersion,
    TwoBootstraps,
    OtherExpect,
    NoPeers,
    NoVoter,
    Sealed,
    /// The process of a Vault starts, which it always does sealed.
    StartsSealed,
    Quota,
    Overloaded,
    NoLeader,
    /// The first write of a member that starts times out.
    Unpublished,
    Lease,
}

impl Cause {
    pub(crate) fn is_symptom(self) -> bool {
        matches!(self, Cause::NoLeader | Cause::Unpublished)
    }

    /// Whether a line about `other` at the same time tells more about the same trouble.
    pub(crate) fn is_vaguer_than(self, other: Cause) -> bool {
        match self {
            Cause::CertificateOutOfDate | Cause::CertificateRefused => other < self,
            _ => false,
        }
    }

    /// Whether a healthy server may also meet it, in a task that doesn't matter.
    pub(crate) fn needs_exit(self) -> bool {
        matches!(self, Cause::NoSuchAddress | Cause::PortInUse | Cause::Denied | Cause::ReadOnly)
    }
}

/// An answer to a request for a vote.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum VoteAnswer {
    Yes,
    /// The candidate's log is not up to date (§5.4.1).
    Behind,
    /// One vote in each term (§5.2).
    HasVoted,
    /// Thesis 4.2.3.
    HasLeader,
    NoMember,
    /// The line gives no reason.
    No,
}

/// How a server fails to reach another.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum LinkError {
    /// An open connection ends at this moment.
    Closed,
    /// Nothing listens at the port.
    Refused,
    /// There is no answer in time.
    Timeout,
    /// The gossip of Consul and Nomad, which also talks about clients.
    Gossip,
    /// The line has no error. Another one may.
    Unsaid,
    Other,
}

/// What can take too long.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Delay {
    Write,
    Heartbeat,
    Request,
    /// The time since the other's last answer.
    Contact,
}

/// A setting of a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Setting {
    ElectionTimeout(Millis),
    Heartbeat(Millis),
    PreVote(bool),
    /// The product, with its default election timeout.
    Product(&'static str, Millis),
}

/// One thing that a line proves. `S` stands for a server: first as the line calls it, later as its number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Clue<S> {
    pub(crate) kind: ClueKind,
    pub(crate) other: Option<S>,
    pub(crate) term: Option<u64>,
}

/// A clue with its server and its time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Proof {
    pub(crate) at: Millis,
    /// The latest time that it can really have.
    pub(crate) latest: Millis,
    pub(crate) by: usize,
    pub(crate) kind: ClueKind,
    pub(crate) other: Option<usize>,
    pub(crate) term: Option<u64>,
    /// Its index among the lines that were kept.
    pub(crate) line: usize,
}

impl Proof {
    pub(crate) fn is_campaign(&self) -> bool {
        matches!(self.kind, ClueKind::PreCampaigns | ClueKind::Campaigns)
    }

    pub(crate) fn link_error(&self) -> Option<LinkError> {
        self.kind.link_error()
    }

    /// Whether its server has a leader. In hashicorp/raft, a follower may only show that one looks for the end of its log.
    pub(crate) fn has_leader(&self) -> bool {
        matches!(
            (self.kind, self.other),
            (ClueKind::Wins | ClueKind::SeesLeader | ClueKind::Serves, _) | (ClueKind::Reaches, None)
        )
    }

    /// Whether its server's process ends.
    pub(crate) fn is_end(&self) -> bool {
        matches!(self.kind, ClueKind::Stops | ClueKind::Dies)
    }
}

/// A line that names a cause or complains. It says nothing about Raft's state, and another program may have written it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Remark {
    /// `None` if its line has no time, and others have.
    pub(crate) at: Option<Millis>,
    /// The server in whose log it is.
    pub(crate) by: Option<usize>,
    pub(crate) kind: ClueKind,
    pub(crate) other: Option<usize>,
    pub(crate) line: usize,
    /// The number of lines that it stands for.
    pub(crate) count: usize,
    /// Whether its prefix names a program or a container, and that is none of the cluster.
    pub(crate) is_foreign: bool,
    /// Whether many ordinary lines follow it.
    pub(crate) has_passed: bool,
    pub(crate) message: Rc<Message>,
}

/// What a complaint says.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct Message {
    /// For a sentence. With invented names, it is the template.
    pub(crate) said: String,
    /// Without numbers, IDs, addresses and paths. With invented names, it has only wording that we know.
    pub(crate) template: String,
    /// Messages with the same key count as the same error. It is never shown.
    pub(crate) key: String,
}

/// The proofs between two times. `proofs` must be sorted by time.
pub(crate) fn between(proofs: &[Proof], from: Millis, to: Millis) -> &[Proof] {
    let begin = proofs.partition_point(|proof| proof.at < from);
    &proofs[begin..proofs.partition_point(|proof| proof.at <= to).max(begin)]
}
