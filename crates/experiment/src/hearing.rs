//! Tracks the last message that each server received from each other server. Raft's own state keeps little of this information,
//! and a new leader even starts as if it had just heard from every server.

use raft::{AppendOutcome, Body, InstallOutcome, Message, Reason, ServerId, Term, Time};
use sim::{EventKind, Packet, Setup, Status, World};

/// What a received message reveals about its sender.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Heard {
    /// When the message arrived, according to the receiver's clock.
    pub at: Time,
    /// The sender's term.
    pub term: Term,
    /// The sender's role. `None` if the message doesn't reveal the role, as with a refusal.
    pub role: Option<Status>,
}

impl Heard {
    /// Extracts what `message` reveals about its sender. `at` is the arrival time on the receiver's clock.
    #[must_use]
    pub fn of(message: &Message, at: Time) -> Heard {
        let role = match &message.body {
            Body::RequestVote(_) => Some(Status::Candidate),
            Body::AppendEntries(_) | Body::InstallSnapshot(_) | Body::TimeoutNow => Some(Status::Leader),
            Body::RequestVoteReply(reply) if reply.pre_vote || !reply.vote_granted => None,
            Body::AppendEntriesReply(reply) if reply.outcome == AppendOutcome::StaleTerm => None,
            Body::InstallSnapshotReply(reply) if reply.outcome == InstallOutcome::StaleTerm => None,
            Body::RequestVoteReply(_) | Body::AppendEntriesReply(_) | Body::InstallSnapshotReply(_) => {
                Some(Status::Follower)
            }
        };
        Heard { at, term: message.term, role }
    }
}

const MAX_SERVERS: usize = Setup::MAX_SERVERS as usize;

/// The last message between each pair of servers, indexed by receiver and then by sender.
#[derive(Clone, Default, Debug)]
pub(crate) struct Hearing(Box<[[Option<Heard>; MAX_SERVERS]; MAX_SERVERS]>);

impl Hearing {
    pub(crate) fn get(&self, receiver: ServerId, sender: ServerId) -> Option<Heard> {
        *self.0.get(place(receiver))?.get(place(sender))?
    }

    pub(crate) fn note(&mut self, event: &EventKind, world: &World) {
        match event {
            EventKind::Arrived { packet: Packet::Raft(message), .. } => {
                let Some(receiver) = world.host(message.to).filter(|host| host.term() == message.term) else {
                    return;
                };
                let latest = &mut self.0[place(message.to)][place(message.from)];
                let earlier_role =
                    latest.filter(|earlier| earlier.term == message.term).and_then(|earlier| earlier.role);
                let heard = Heard::of(message, receiver.local_time(world.now()));
                *latest = Some(Heard { role: heard.role.or(earlier_role), ..heard });
            }
            EventKind::Explained { server, reason: Reason::Started { .. } } => {
                self.0[place(*server)].fill(None)
            }
            _ => {}
        }
    }
}

fn place(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}
