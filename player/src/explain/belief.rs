//! The headline about one server: what the server believes, and on what evidence. Unlike `Knowledge`, the headline may use facts that the
//! server doesn't know, to point out that its belief is wrong.

use language::tr;
use raft::{LogIndex, Pace, Role, ServerId, ServerSet, Term};
use sim::{Host, World};

use super::knowledge::Knowledge;
use crate::names::entry_name;
use crate::servers::sides;
use crate::text;

/// What a server believes about its own role and about who leads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Belief {
    /// The server has crashed.
    Nothing,
    /// The server leads this term, and no later term has a leader.
    Leads(Term),
    /// The server still leads this term, although a later term has a leader.
    StillLeads(Term),
    /// The server is a candidate in this term.
    Stands(Term),
    /// The server is asking for pre-votes.
    WouldStand,
    /// The server follows this leader, which really does lead the server's current term.
    Follows(ServerId),
    /// Like `Follows`, but the network is partitioned.
    FollowsInSplit(ServerId),
    /// The server still follows the given leader, although that leader no longer leads the server's current term.
    StillFollows(ServerId),
    /// The server is a follower that knows of no leader in this term.
    KnowsNoLeader(Term),
}

/// The evidence on which a server bases its `Belief`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Grounds {
    /// The server has crashed, so only its disk is left.
    OnlyDisk,
    /// No follower has acknowledged the leader's last entry, which has this index. The leader is waiting for each follower to reply to an
    /// earlier message before it sends that follower more entries.
    HoldsBack(LogIndex),
    /// The leader's last entry is from the leader's own term and isn't committed. The fields are the entry's index and the followers that
    /// have acknowledged the entry.
    Confirmed(LogIndex, ServerSet),
    /// The leader's last entry, which has this index, is from an earlier term and isn't committed.
    Inherited(LogIndex),
    /// The server hasn't heard from these servers recently.
    Silent(ServerSet),
    /// The server is a leader and has heard from all its followers recently.
    AllAnswer,
    /// The server is a candidate, and these other servers have granted it their vote or pre-vote.
    Votes(ServerSet),
    /// The server is a follower and has heard from its leader recently.
    HearsLeader,
    /// The server is a follower that knows of no leader. The value is its votedFor.
    Waits(Option<ServerId>),
}

impl Belief {
    /// What the server on `host` believes, compared with the real state of `world`.
    pub fn of(host: &Host, world: &World) -> Belief {
        let Some(server) = host.server() else { return Belief::Nothing };
        let term = host.term();
        let leaders = || world.hosts().iter().filter(|other| other.leading().is_some());
        match (server.role(), server.leader()) {
            (Role::Leader(_), _) if leaders().any(|other| other.term() > term) => Belief::StillLeads(term),
            (Role::Leader(_), _) => Belief::Leads(term),
            (Role::Candidate(candidate), _) if candidate.is_pre_vote() => Belief::WouldStand,
            (Role::Candidate(_), _) => Belief::Stands(term),
            (_, None) => Belief::KnowsNoLeader(term),
            (_, Some(leader)) if !leaders().any(|other| other.id() == leader && other.term() == term) => {
                Belief::StillFollows(leader)
            }
            (_, Some(leader)) if sides(world).is_empty() => Belief::Follows(leader),
            (_, Some(leader)) => Belief::FollowsInSplit(leader),
        }
    }

    /// The headline about the server `s`.
    pub fn words(self, s: ServerId) -> String {
        match self {
            Belief::Nothing => tr!("{s} has crashed. Only its disk is left."),
            Belief::Leads(term) => tr!("{s} knows that it has won term {term}."),
            Belief::StillLeads(term) => tr!("{s} still thinks that it leads term {term}."),
            Belief::Stands(term) => tr!("{s} is a candidate in term {term}."),
            Belief::WouldStand => tr!("{s} asks whether it would win."),
            Belief::Follows(leader) => tr!("{s} follows {leader}."),
            Belief::FollowsInSplit(leader) => tr!("{s} follows {leader} and doesn't know about the split."),
            Belief::StillFollows(leader) => tr!("{s} still thinks {leader} is the leader."),
            Belief::KnowsNoLeader(term) => tr!("{s} is a follower with no known leader in term {term}."),
        }
    }
}

impl Grounds {
    /// The evidence that the server on `host` has, given its `knowledge`.
    pub fn of(host: &Host, knowledge: &Knowledge) -> Grounds {
        let Some(server) = host.server() else { return Grounds::OnlyDisk };
        let last = host.log().last_index();
        let is_open = last > server.state().commit_index();
        match server.role() {
            Role::Leader(_) if is_open && host.log().last_term() < host.term() => Grounds::Inherited(last),
            Role::Leader(_) if is_open => {
                let confirmed: ServerSet = knowledge
                    .followers
                    .iter()
                    .filter(|log| log.match_index >= last)
                    .map(|log| log.id)
                    .collect();
                let is_unanswered =
                    confirmed.is_empty() && knowledge.heard.is_empty() && holds_entries_back(host);
                if is_unanswered { Grounds::HoldsBack(last) } else { Grounds::Confirmed(last, confirmed) }
            }
            _ if !knowledge.silent.is_empty() => Grounds::Silent(knowledge.silent),
            Role::Leader(_) => Grounds::AllAnswer,
            Role::Candidate(candidate) => Grounds::Votes(candidate.granted().without(host.id())),
            Role::Follower(_) if server.leader().is_some() => Grounds::HearsLeader,
            Role::Follower(_) => Grounds::Waits(host.vote()),
        }
    }

    /// The text for the gray line below the headline.
    pub fn words(self, host: &Host) -> String {
        let s = host.id();
        let name = |index| host.log().entry(index).map_or_else(|| tr!("entry {index}"), entry_name);
        match self {
            Grounds::OnlyDisk => tr!("After a restart, it must relearn who leads and what is committed."),
            Grounds::HoldsBack(index) => tr!(
                "No follower has confirmed {}. Until they answer, {s} sends them only heartbeats.",
                name(index)
            ),
            Grounds::Confirmed(index, by) if by.is_empty() => {
                tr!("No follower has confirmed {} yet.", name(index))
            }
            Grounds::Confirmed(index, by) => {
                tr!(
                    "{} is confirmed only by {}. {s} can't tell whether the others are cut off, crashed or slow.",
                    name(index),
                    text::servers(by)
                )
            }
            Grounds::Inherited(index) => {
                tr!("Its entry {index} is from an earlier term, so {s} can commit it only with a new write.")
            }
            Grounds::Silent(servers) => tr!(
                "It hasn't heard from {} lately. The cause could be a cut link, a crash or a slow server.",
                text::servers(servers)
            ),
            Grounds::AllAnswer => {
                tr!("A leader knows only the part of each follower's log that the follower has confirmed.")
            }
            Grounds::Votes(voters) if voters.is_empty() => tr!("No other server has said Yes yet."),
            Grounds::Votes(voters) => tr!("It got a Yes from {}.", text::servers(voters)),
            Grounds::HearsLeader => tr!(
                "A follower knows only its own log. The ring around it is a timer that resets with each heartbeat."
            ),
            Grounds::Waits(Some(vote)) => {
                tr!("It voted for {vote} in this term and is waiting to hear from a leader.")
            }
            Grounds::Waits(None) => {
                tr!("It has no vote on record for this term and is waiting to hear from a leader.")
            }
        }
    }
}

/// Whether a leader is waiting for a reply from every follower. Without pipelining, it sends a follower no more entries until that follower
/// replies (thesis 10.2.2).
pub(super) fn holds_entries_back(host: &Host) -> bool {
    let Some((_, leader)) = host.leading() else { return false };
    leader.followers().next().is_some()
        && leader.followers().all(|(_, progress)| matches!(progress.pace, Pace::Probe { awaiting: Some(_) }))
}
