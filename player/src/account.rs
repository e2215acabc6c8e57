//! An `Account` summarizes a run as a list of [`Episode`]s, such as elections, client requests and log repairs. Each episode records what
//! happened, why, and how long it took.
//!
//! The headline, the *What happened* list, figures (captioned picture sequences) and screen readers all take their content from these
//! episodes. No other code decides what a stretch of a run is about. The account observes each simulation step and is saved in every
//! keyframe (a checkpoint for seeking), so the account at a given moment is the same no matter how that moment was reached.
//!
//! | module | decides |
//! | --- | --- |
//! | `episode` | when an episode of each kind begins and ends, and what it records |
//! | `outlook` | whether an open episode can finish with the present links and logs |
//! | `next_index` | which followers are behind, and where their leader will continue |
//! | `own_messages` | which messages belong to a write or an election |
//! | `subject` | which episode the headline is about |
//! | `steps` | which moments become the pictures of a figure (a captioned picture sequence) |
//! | [`words`] | the text that describes all of the above |

mod copies;
mod counts;
mod episode;
mod leadership;
mod next_index;
mod outlook;
mod own_messages;
mod recording;
mod steps;
mod subject;
pub mod words;

use std::sync::Arc;

use experiment::{Experiment, Extension, ObservedStep};
use raft::{Reason, ServerId, Time};
use sim::{EventKind, Moment};

pub use copies::Copies;
pub use counts::{MessageCounts, MessageKind};
use episode::actions::Actions;
pub use episode::actions::{Author, Deed, Effect};
pub use episode::election::{Campaign, Election, ElectionOutcome, Gap, Motive, Round};
pub use episode::membership::MembershipChange;
pub use episode::message::{Delivery, HandledMessage};
pub use episode::repair::{Mismatch, Repair};
pub use episode::request::{Commit, Confirmation, Request, Retry};
pub use episode::{Cause, Episode, KeyMoment, Kind, Milestone};
use leadership::Leaders;
pub use next_index::NextIndex;
pub use outlook::{Hindrance, Obstacle, Outlook, Remedy, StaleLog};
pub use recording::RECORDED;
pub(crate) use recording::Recording;

/// How many finished episodes an `Account` keeps. Episodes that are still in progress don't count toward this limit.
const MAX_CLOSED: usize = 64;
/// How many unfinished episodes an `Account` keeps. The limit is only reached if the visitor holds back a great many messages, because each
/// held message has an unfinished episode.
const MAX_OPEN: usize = 128;

/// A summary of a run so far, as a list of episodes such as elections, client requests and log repairs.
#[derive(Clone, PartialEq)]
pub struct Account {
    /// The episodes, in the order in which they began. The `Arc` lets keyframes share the episodes that haven't changed.
    episodes: Vec<Arc<Episode>>,
    /// How many episodes have begun.
    count: u64,
    /// How many elections have been won.
    wins: u64,
    is_bounded: bool,
    /// The run's event count and virtual time just after the latest simulation step that was passed to `observe`.
    now: Moment,
    /// The message totals since the start of the run. Messages sent or lost in the current step are only added at the end of `observe`.
    sent: MessageCounts,
    actions: Actions,
    pub(crate) recording: Recording,
    leaders: Leaders,
    /// How many violations of Raft's properties had been found before the current step.
    violations: usize,
}

/// Prints only the number of episodes. A run's debug output includes its `Account`, and listing the episodes there would only repeat the
/// run's events.
impl std::fmt::Debug for Account {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "Account of {} episodes", self.count)
    }
}

impl Default for Account {
    /// The `Account` at the start of a run. The servers have no leader yet, so it begins with an election in progress.
    fn default() -> Account {
        let mut account = Account {
            episodes: Vec::new(),
            count: 0,
            wins: 0,
            is_bounded: true,
            now: Moment { events: 0, at: Time::ZERO },
            sent: MessageCounts::default(),
            actions: Actions::default(),
            recording: Recording::default(),
            leaders: Leaders::default(),
            violations: 0,
        };
        account.begin(Kind::Election(Election::without_leader(Time::ZERO)), Cause::Start);
        account
    }
}

/// The entry points of this module as function pointers, so that the rest of the player can call them without linking this code in.
#[derive(Clone, Copy)]
pub(crate) struct Code {
    new: fn(Recording) -> Box<dyn Extension>,
    pub(crate) recorded_line: fn(&Recording, &experiment::Session) -> Option<String>,
    pub(crate) subject: fn(&Account) -> Option<&Episode>,
}

crate::linked! {
    static CODE: Code = Code {
        new: |recording| Box::new(Account { recording, ..Account::default() }),
        recorded_line: Recording::line,
        subject: Account::subject,
    };
    pub(crate) fn code();
    /// Links in the code that summarizes a run as an `Account`. A lesson needs no such summary until its reader changes the run, so a
    /// lesson page doesn't download this code up front.
    pub fn link();
}

impl Account {
    /// An `Account` that never drops old episodes. It is meant for figures (captioned picture sequences), whose runs have a limited length.
    pub fn complete() -> Account {
        Account { is_bounded: false, ..Account::default() }
    }

    /// The summary of `run` up to its current moment. `None` for a run that replays a trace of another Raft implementation.
    pub fn of(run: &Experiment) -> Option<&Account> {
        run.extension()
    }

    /// The summary of the run's whole current branch. If the run was rewound, the summary also has the episodes after the current moment.
    pub fn at_end_of(run: &Experiment) -> Option<&Account> {
        run.extension_at_end().or_else(|| Account::of(run))
    }

    /// A new `Account` for a run with this setup. Returns `None` if `link` hasn't been called, or if the run replays a trace of another
    /// Raft implementation: such a trace lacks the `Reason` events that an `Account` is built from.
    pub(crate) fn for_setup(setup: &sim::Setup, recording: Recording) -> Option<Box<dyn Extension>> {
        if setup.trace.is_some() { None } else { Some((code()?.new)(recording)) }
    }

    /// Attaches a new `Account` to the run, unless the run already has one.
    pub(crate) fn attach_to(run: &mut Experiment) {
        if Account::of(run).is_none()
            && let Some(account) = Account::for_setup(run.world().setup(), Recording::default())
        {
            run.attach(account);
        }
    }

    /// The episodes, in the order in which they began.
    pub fn episodes(&self) -> impl DoubleEndedIterator<Item = &Arc<Episode>> + Clone {
        self.episodes.iter()
    }

    /// The episode with this [number](Episode::number), unless it was dropped.
    pub fn episode(&self, number: u64) -> Option<&Episode> {
        self.episodes().map(Arc::as_ref).find(|episode| episode.number == number)
    }

    /// The episodes that haven't ended, the latest first.
    pub fn open_episodes(&self) -> impl Iterator<Item = &Episode> {
        self.episodes().rev().map(Arc::as_ref).filter(|episode| episode.is_open())
    }

    /// How many old episodes were dropped to save memory.
    pub fn dropped(&self) -> u64 {
        self.count - self.episodes.len() as u64
    }

    /// How many elections have been won since the start of the run.
    pub fn wins(&self) -> u64 {
        self.wins
    }

    /// All messages that were sent since the start of the run.
    pub fn messages(&self) -> MessageCounts {
        self.sent
    }

    /// Counts all messages that were sent while `episode` was in progress, including messages that have nothing to do with the episode.
    pub fn messages_during(&self, episode: &Episode) -> MessageCounts {
        episode.sent_at_end.unwrap_or(self.sent).since(episode.sent_at_start)
    }

    fn begin(&mut self, kind: Kind, cause: Cause) -> &mut Episode {
        let last_action = match &cause {
            Cause::Action(deed) => deed.by_visitor(),
            Cause::Episode { number } => self.episode(*number).and_then(|episode| episode.last_action),
            Cause::Start | Cause::Timer => None,
        };
        self.count += 1;
        self.episodes.push(Arc::new(Episode {
            number: self.count,
            start: self.now,
            term: self.leaders.heard.map(|(_, term)| term),
            end: None,
            cause,
            last_action,
            key_moments: Vec::new(),
            kind,
            sent_at_start: self.sent,
            sent_at_end: None,
        }));
        Arc::make_mut(self.episodes.last_mut().expect("it was just added"))
    }

    /// Calls `change` on each episode for which `selects` returns true. If `change` returns true, the episode ends with the current step.
    fn update(&mut self, selects: &dyn Fn(&Episode) -> bool, change: &mut dyn FnMut(&mut Episode) -> bool) {
        for episode in self.episodes.iter_mut().filter(|episode| selects(episode)) {
            let episode = Arc::make_mut(episode);
            if change(episode) {
                episode.close(self.now, self.sent);
            }
        }
    }

    /// Records an episode that begins and ends in the current step.
    fn record(&mut self, kind: Kind, cause: Cause) {
        let (now, sent) = (self.now, self.sent);
        self.begin(kind, cause).close(now, sent);
    }

    /// Records an episode for only the first violation of each property, because later violations are usually consequences of the first.
    fn note_violations(&mut self, step: &ObservedStep) {
        let violations = step.judges.violations();
        for index in std::mem::replace(&mut self.violations, violations.len())..violations.len() {
            if violations[..index].iter().all(|earlier| earlier.property != violations[index].property) {
                self.record(Kind::Violation { index }, self.actions.cause_of_step(self.now));
            }
        }
    }

    /// Drops episodes until at most `MAX_CLOSED` finished and `MAX_OPEN` unfinished ones are left. The page's automatic example writes are
    /// dropped first, and then the oldest episodes.
    fn drop_oldest(&mut self) {
        for (is_open, max) in [(false, MAX_CLOSED), (true, MAX_OPEN)] {
            while self.episodes().filter(|episode| episode.is_open() == is_open).count() > max {
                // Never drop an election that is still in progress. This matters because an election can last forever, for example if its
                // only candidate is cut off.
                let may_go = |episode: &Episode| {
                    episode.is_open() == is_open && !(is_open && episode.election().is_some())
                };
                let candidates = self.episodes().enumerate().filter(|(_, episode)| may_go(episode));
                let oldest = candidates.min_by_key(|(_, episode)| (!episode.is_by_page(), episode.latest()));
                let Some((index, _)) = oldest else { break };
                self.episodes.remove(index);
            }
        }
    }
}

/// Whether an event can begin or end an episode (such as an election or a request). Heartbeats and their replies can't, so they only affect
/// the message counts.
fn is_eventful(event: &EventKind) -> bool {
    match event {
        EventKind::Explained { reason, .. } => {
            !matches!(reason, Reason::SentHeartbeat { .. } | Reason::MatchedLeader { .. })
        }
        EventKind::Sent { packet, .. }
        | EventKind::Arrived { packet, .. }
        | EventKind::Lost { packet, .. } => packet.client().is_some(),
        _ => true,
    }
}

impl Extension for Account {
    /// Updates the episodes with one simulation step. Returns a server if the *Step* button should make an extra stop at this step. That
    /// happens in two cases: a leader has sent a new entry, or a message that the visitor manipulated (by delaying it, for example) has
    /// arrived.
    fn observe(&mut self, step: &ObservedStep<'_>) -> Option<ServerId> {
        let action = match &step.happened.first()?.kind {
            EventKind::Acted(action) => Some(action),
            _ => None,
        };
        self.now = Moment::of(step.world);
        self.sent.count_received(step);
        let deed = action.and_then(|action| self.note_action(action, step));
        let mut stop = self.note_messages(deed.as_ref(), step);
        let is_eventful = step.happened.iter().any(|event| is_eventful(&event.kind));
        if is_eventful {
            let was_led = self.leaders;
            self.actions.note_writes(step);
            self.note_failures(step);
            self.note_elections(deed.as_ref(), step);
            self.note_membership(deed.as_ref(), step);
            self.note_repairs(&was_led, step);
            stop = stop.or(self.note_requests(deed.as_ref(), step));
        }
        self.note_own_messages(step);
        self.note_violations(step);
        if self.is_bounded && self.episodes.len() > MAX_CLOSED && (is_eventful || stop.is_some()) {
            self.drop_oldest();
        }
        self.sent.count_sent_and_lost(step);
        stop
    }

    fn duplicate(&self) -> Box<dyn Extension> {
        Box::new(self.clone())
    }
}

/// The decisions that servers recorded in a step, each as the server and its `Reason`.
fn reasons<'a>(step: &ObservedStep<'a>) -> impl Iterator<Item = (ServerId, Reason)> + Clone + 'a {
    step.happened.iter().filter_map(|event| match event.kind {
        EventKind::Explained { server, reason } => Some((server, reason)),
        _ => None,
    })
}

#[cfg(test)]
mod tests;
