//! What all episodes have in common. Each module inside has one kind: what it records, and when it begins and ends.

pub(super) mod actions;
pub(super) mod election;
pub(super) mod membership;
pub(super) mod message;
pub(super) mod repair;
pub(super) mod request;

use experiment::Fate;
use raft::{Duration, Reason, ServerId, Term, Time};
use sim::{Action, EventKind, Moment};

use super::counts::{MessageCounts, MessageKind};
use actions::{Author, Deed, Effect};
use election::{Election, ElectionOutcome, Motive};
use membership::MembershipChange;
use message::HandledMessage;
use repair::Repair;
use request::Request;

/// An election can go on for ever, so an episode keeps only its first and its latest key moments.
const MAX_KEY_MOMENTS: usize = 12;

/// A stretch of a run that is about one thing.
#[derive(Clone, PartialEq, Debug)]
pub struct Episode {
    /// Its number in the run, from 1.
    pub number: u64,
    /// The step in which it began.
    pub start: Moment,
    /// The step in which it has ended; `None` while it is open.
    pub end: Option<Moment>,
    /// Why it began.
    pub cause: Cause,
    /// The visitor's latest action that has started, joined or unblocked it.
    pub last_action: Option<Moment>,
    /// The few steps that tell its story, in the order of time.
    pub key_moments: Vec<KeyMoment>,
    /// What it is about, and its outcome.
    pub kind: Kind,
    /// The term of the leader that a majority heard when it began.
    pub(super) term: Option<Term>,
    pub(super) sent_at_start: MessageCounts,
    pub(super) sent_at_end: Option<MessageCounts>,
}

/// Why an episode began.
#[derive(Clone, PartialEq, Debug)]
pub enum Cause {
    /// The servers have just started.
    Start,
    /// The cluster has done it by itself, after a timer or a message.
    Timer,
    /// An action.
    Action(Deed),
    /// An earlier episode.
    Episode {
        /// Its number.
        number: u64,
    },
}

/// What an episode is about.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Kind {
    /// The cluster needs a leader, or a server challenges the one that it has.
    Election(Election),
    /// A client's write or read.
    Request(Request),
    /// A leader brings a follower's log up to date.
    Repair(Repair),
    /// The leader of a term becomes a follower for this reason. A higher term comes with a message, and its `origin` is the
    /// server that began it.
    StepDown {
        leader: ServerId,
        term: Term,
        reason: Reason,
        message: Option<MessageKind>,
        origin: Option<(ServerId, Motive)>,
    },
    /// The members of the cluster change.
    Membership(MembershipChange),
    /// An action on a server, a link or a setting, with its immediate effect.
    Action { action: Action, effect: Effect },
    /// A message that was held, dropped, delayed, copied or delivered by hand.
    Message(HandledMessage),
    /// A server stops because of its disk. The event says why.
    Failure { server: ServerId, event: EventKind },
    /// The violation with this index in the judges' list.
    Violation { index: usize },
}

/// A step that matters to an episode.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyMoment {
    /// The moment after the step.
    pub moment: Moment,
    /// What has happened in it.
    pub milestone: Milestone,
}

/// What has happened in a key moment.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Milestone {
    /// An action has started or joined the episode.
    Acted(Action),
    /// A server has decided something.
    Decided { server: ServerId, reason: Reason },
    /// The votes of this term have split. This key moment moves on with each further vote or refusal in that term.
    Tie { term: Term },
    /// The episode has ended.
    Outcome,
}

/// The time between two moments as the page's clock shows them, in whole milliseconds. So a reader who subtracts the two times gets
/// the same number.
pub(super) fn on_the_clock(from: Time, until: Time) -> Duration {
    Duration::from_millis((until.as_micros() / 1_000).saturating_sub(from.as_micros() / 1_000))
}

impl Episode {
    /// Whether its outcome is still to come.
    pub fn is_open(&self) -> bool {
        self.end.is_none()
    }

    /// When it ended, or began if it is open.
    pub fn latest(&self) -> Moment {
        self.end.unwrap_or(self.start)
    }

    /// How long it took, or has taken until `now`.
    pub fn duration(&self, now: Time) -> Duration {
        on_the_clock(self.start.at, self.end.map_or(now, |end| end.at))
    }

    /// Its details, if it is an election.
    pub fn election(&self) -> Option<&Election> {
        if let Kind::Election(election) = &self.kind { Some(election) } else { None }
    }

    /// Its details, if it is a request.
    pub fn request(&self) -> Option<&Request> {
        if let Kind::Request(request) = &self.kind { Some(request) } else { None }
    }

    /// The term whose color it has in the list and on the timeline.
    pub fn term(&self) -> Option<Term> {
        match &self.kind {
            Kind::Election(Election { outcome: Some(ElectionOutcome::Won { term, .. }), .. })
            | Kind::StepDown { term, .. } => Some(*term),
            Kind::Election(election) => election.rounds.last().map(|round| round.term),
            Kind::Request(request) => request.receipt.entries.last().map(|entry| entry.term).or(self.term),
            _ => self.term,
        }
    }

    /// Whether it has ended with what it was for.
    pub fn has_succeeded(&self) -> bool {
        match &self.kind {
            Kind::Election(election) => matches!(election.outcome, Some(ElectionOutcome::Won { .. })),
            Kind::Request(request) => matches!(request.receipt.fate, Fate::Done | Fate::Untold),
            Kind::Repair(repair) => repair.is_complete,
            Kind::Membership(change) => change.is_committed,
            _ => false,
        }
    }

    /// Who has started it, if an action has.
    pub fn author(&self) -> Option<Author> {
        if let Cause::Action(deed) = &self.cause { Some(deed.author) } else { None }
    }

    /// Whether it is one of the writes that the page sends so that there is something to see.
    pub fn is_by_page(&self) -> bool {
        self.request().is_some() && self.author() == Some(Author::Page)
    }

    /// Whether it is a repair that ended before the follower had compared or stored any entry. That isn't worth telling.
    pub(super) fn has_come_to_nothing(&self) -> bool {
        let Kind::Repair(repair) = &self.kind else { return false };
        let has_begun = repair.refusals > 0 || repair.stored.is_some() || repair.snapshot.is_some();
        !self.is_open() && !repair.is_complete && !has_begun
    }

    /// Whether it is only a part of an election: the step-down of the old leader, or a repair by the new one.
    pub fn is_side_effect(&self) -> bool {
        matches!(self.kind, Kind::StepDown { .. } | Kind::Repair(_))
            && matches!(self.cause, Cause::Episode { .. })
    }

    pub(super) fn mark(&mut self, moment: Moment, milestone: Milestone) {
        if let Milestone::Tie { .. } = milestone {
            self.key_moments.retain(|key| key.milestone != milestone);
        }
        if self.key_moments.len() == MAX_KEY_MOMENTS {
            self.key_moments.remove(MAX_KEY_MOMENTS / 2);
        }
        self.key_moments.push(KeyMoment { moment, milestone });
    }

    /// Notes that an action has changed the course of the episode.
    pub(super) fn join(&mut self, deed: &Deed) {
        self.last_action = deed.by_visitor().or(self.last_action);
        self.mark(deed.moment, Milestone::Acted(deed.action.clone()));
    }

    /// A later step can prove the answer to a request wrong. That replaces its outcome, but doesn't make it take longer.
    pub(super) fn close(&mut self, now: Moment, sent: MessageCounts) {
        self.key_moments.retain(|key| key.milestone != Milestone::Outcome);
        self.mark(now, Milestone::Outcome);
        self.end.get_or_insert(now);
        self.sent_at_end.get_or_insert(sent);
    }

    pub(super) fn reopen(&mut self) {
        self.key_moments.retain(|key| key.milestone != Milestone::Outcome);
        self.end = None;
        self.sent_at_end = None;
    }
}
