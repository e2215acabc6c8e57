//! The data that all episodes have in common. Each submodule covers one kind of episode: what it records, and when it begins and ends.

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
use super::outlook::{self, Outlook};
use actions::{Author, Deed, Effect};
use election::{Election, ElectionOutcome, Motive};
use membership::MembershipChange;
use message::HandledMessage;
use repair::Repair;
use request::Request;

/// The maximum number of important steps (`KeyMoment`) that an episode keeps. A limit is needed because an election can go on forever. At
/// the limit, the episode keeps its earliest and latest steps, and drops those in the middle.
const MAX_KEY_MOMENTS: usize = 12;

/// A stretch of a run that is about one thing, such as an election or a client's request.
#[derive(Clone, PartialEq, Debug)]
pub struct Episode {
    /// The episode's sequence number in the run, starting at 1.
    pub number: u64,
    /// The step in which the episode began.
    pub start: Moment,
    /// The step in which the episode ended; `None` while it is open.
    pub end: Option<Moment>,
    /// Why the episode began.
    pub cause: Cause,
    /// The moment of the visitor's latest action that started the episode, changed its course or unblocked it.
    pub last_action: Option<Moment>,
    /// The most important steps of the episode, in chronological order.
    pub key_moments: Vec<KeyMoment>,
    /// What the episode is about, and its outcome.
    pub kind: Kind,
    /// The leader's term at the start of the episode. `None` if at that time there was no leader whose heartbeats could reach a majority.
    pub(super) term: Option<Term>,
    pub(super) sent_at_start: MessageCounts,
    pub(super) sent_at_end: Option<MessageCounts>,
}

/// Why an episode began.
#[derive(Clone, PartialEq, Debug)]
pub enum Cause {
    /// The servers have just started.
    Start,
    /// No action was involved: a server reacted to a timer or a message.
    Timer,
    /// An action by the visitor or the scenario, or one of the page's automatic example writes.
    Action(Deed),
    /// An earlier episode.
    Episode {
        /// The `number` of the earlier episode.
        number: u64,
    },
}

/// What an episode is about.
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Kind {
    /// The cluster has no leader, or a server challenges the current leader.
    Election(Election),
    /// A client's write or read.
    Request(Request),
    /// A leader brings a follower's log up to date.
    Repair(Repair),
    /// `leader`, which led `term`, becomes a follower because of `reason`. `message` and `origin` apply if the reason is a higher term.
    /// `message` is the kind of message that carried the higher term. `origin` says which server started that term, and why.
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
    /// A message that was manually held, dropped, delayed, duplicated or delivered.
    Message(HandledMessage),
    /// A server stops because of a problem with its disk. `event` has the details.
    Failure { server: ServerId, event: EventKind },
    /// A violation of one of Raft's properties. `index` is its position in the run's list of violations, `judges().violations()`.
    Violation { index: usize },
}

/// A step that matters to an episode.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyMoment {
    /// The moment after the step.
    pub moment: Moment,
    /// What happened in the step.
    pub milestone: Milestone,
}

/// What happened in one of an episode's important steps (a `KeyMoment`).
#[derive(Clone, PartialEq, Debug)]
#[expect(missing_docs, reason = "each variant explains its fields")]
pub enum Milestone {
    /// An action started the episode or changed its course.
    Acted(Action),
    /// A server has decided something.
    Decided { server: ServerId, reason: Reason },
    /// The vote in `term` is split. If more votes or refusals follow in that term, this milestone moves to the step of the latest vote or
    /// refusal.
    Tie { term: Term },
    /// The episode has ended.
    Outcome,
}

/// The time between two moments, each rounded down to whole milliseconds as on the page's clock. The result therefore matches what a reader
/// gets by subtracting the two displayed times.
pub(super) fn on_the_clock(from: Time, until: Time) -> Duration {
    Duration::from_millis((until.as_micros() / 1_000).saturating_sub(from.as_micros() / 1_000))
}

impl Episode {
    /// What, if anything, keeps the episode from finishing at the run's current moment. An episode that has ended gets an empty `Outlook`.
    pub fn outlook(&self, run: &experiment::Experiment) -> Outlook {
        let world = run.world();
        let outlook = match &self.kind {
            _ if !self.is_open() => None,
            Kind::Election(_) => Some(outlook::of_election(world)),
            Kind::Request(request) => {
                outlook::of_request(&request.receipt, run.chronicle().committed(), world)
            }
            Kind::Repair(repair) => outlook::of_repair(repair.follower, repair.leader, world),
            Kind::Membership(change) => outlook::of_membership_change(change.leader, change.index, world),
            Kind::Message(message) => outlook::of_message(message.id, world),
            Kind::StepDown { .. } | Kind::Action { .. } | Kind::Failure { .. } | Kind::Violation { .. } => {
                None
            }
        };
        outlook.unwrap_or_default()
    }

    /// Whether the episode hasn't ended yet.
    pub fn is_open(&self) -> bool {
        self.end.is_none()
    }

    /// The moment at which the episode ended or, if it is still open, the moment at which it began.
    pub fn latest(&self) -> Moment {
        self.end.unwrap_or(self.start)
    }

    /// How long the episode took or, if it is still open, how long it has lasted up to `now`.
    pub fn duration(&self, now: Time) -> Duration {
        on_the_clock(self.start.at, self.end.map_or(now, |end| end.at))
    }

    /// The details of the election, if the episode is an election.
    pub fn election(&self) -> Option<&Election> {
        if let Kind::Election(election) = &self.kind { Some(election) } else { None }
    }

    /// The details of the request, if the episode is a client's request.
    pub fn request(&self) -> Option<&Request> {
        if let Kind::Request(request) = &self.kind { Some(request) } else { None }
    }

    /// The term that determines the episode's color in the *What happened* list and on the timeline.
    pub fn term(&self) -> Option<Term> {
        match &self.kind {
            Kind::Election(Election { outcome: Some(ElectionOutcome::Won { term, .. }), .. })
            | Kind::StepDown { term, .. } => Some(*term),
            Kind::Election(election) => election.rounds.last().map(|round| round.term),
            Kind::Request(request) => request.receipt.entries.last().map(|entry| entry.term).or(self.term),
            _ => self.term,
        }
    }

    /// Whether the episode reached its goal: the election was won, the request or membership change succeeded, or the repair completed.
    pub fn has_succeeded(&self) -> bool {
        match &self.kind {
            Kind::Election(election) => matches!(election.outcome, Some(ElectionOutcome::Won { .. })),
            Kind::Request(request) => matches!(request.receipt.fate, Fate::Done | Fate::Untold),
            Kind::Repair(repair) => repair.is_complete,
            Kind::Membership(change) => change.is_committed,
            _ => false,
        }
    }

    /// Who performed the action that started the episode. `None` if no action started it.
    pub fn author(&self) -> Option<Author> {
        if let Cause::Action(deed) = &self.cause { Some(deed.author) } else { None }
    }

    /// Whether the episode is one of the example writes that the page sends automatically, so that the visitor has something to watch.
    pub fn is_by_page(&self) -> bool {
        self.request().is_some() && self.author() == Some(Author::Page)
    }

    /// Whether the episode is a log repair that was interrupted before the follower had compared or stored any entry. Such a repair isn't
    /// worth showing.
    pub(super) fn has_come_to_nothing(&self) -> bool {
        let Kind::Repair(repair) = &self.kind else { return false };
        let has_begun = repair.refusals > 0 || repair.stored.is_some() || repair.snapshot.is_some();
        !self.is_open() && !repair.is_complete && !has_begun
    }

    /// Whether the episode is only a side effect of an election: the old leader steps down, or the new leader repairs a log.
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

    /// Ends the episode. A request's episode can be ended a second time, if a later step proves the request's answer wrong. The `Outcome`
    /// milestone then moves to that later step. `end` stays the same, so the episode's duration doesn't grow.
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
