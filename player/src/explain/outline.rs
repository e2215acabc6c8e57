//! What a run is about: its outcomes, each with the decision that has caused it. A figure takes its steps from here.
//!
//! An outline knows no stories. Each reason in the record belongs to a `Topic`, the last word on a topic is its outcome, and the
//! record's chain of causes leads back from there. `choice` picks what fits into a figure, and `claim` says what a picture shows.

mod choice;
mod claim;
mod topic;
mod words;

use experiment::{Experiment, Fate, decider, is_decision};
use raft::{LogIndex, Reason, Refusal, ServerId, Term};
use sim::{Action, ClusterAction, EventKind, Moment, Status, World};

use crate::Situation;
pub use claim::Claim;
use topic::Topic;

/// The outcomes of a run so far.
#[derive(Default)]
pub struct Outline {
    beats: Vec<Beat>,
    /// In the order of time.
    outcomes: Vec<Outcome>,
    /// The last index of each log at the latest fault or repair.
    ends_at_fault: Vec<(ServerId, LogIndex)>,
    /// The role and the end of the log of each server, and when one of those has last changed.
    look: Vec<(Status, (Term, LogIndex))>,
    last_change: Option<Moment>,
    violations: usize,
}

/// A step with something to see: an action, a decision, or entries that leave a leader.
#[derive(Clone, Copy)]
struct Beat {
    moment: Moment,
    /// Whether it begins something or refuses something. The search for a cause ends there.
    is_origin: bool,
}

/// How a matter has ended.
#[derive(Clone, Copy, Debug)]
pub struct Outcome {
    /// The step that has settled it.
    pub moment: Moment,
    /// The earlier decision that has led there.
    pub cause: Option<Moment>,
    topic: Topic,
    /// The first step on its topic.
    began: Moment,
    /// The latest reason about it, with its server.
    reason: Option<(ServerId, Reason)>,
    /// Whether no fault or repair has come since. Until then, news on its topic replaces it.
    is_open: bool,
}

impl Outline {
    /// Reads the latest step of a run, and returns whether it has something to see.
    pub fn note(&mut self, run: &Experiment) -> bool {
        let mut is_beat = decider(run.happened()).is_some();
        let mut is_origin = false;
        for event in run.happened() {
            match event.kind {
                EventKind::Acted(ref action) => {
                    is_beat = true;
                    self.on_action(action, run);
                }
                EventKind::Explained { server, reason } => {
                    is_beat |= matches!(reason, Reason::SentEntries { .. } | Reason::SentSnapshot { .. });
                    is_origin |= topic::is_origin(reason);
                    if is_decision(&reason) {
                        self.on_decision(server, reason, run);
                    }
                }
                EventKind::Returned { .. } | EventKind::Stopped { .. } | EventKind::CouldNotRead { .. } => {
                    is_beat = true
                }
                _ => {}
            }
        }
        is_beat |= run.judges().violations().len() > self.violations;
        if is_beat {
            self.note_answers_and_harm(run);
            self.note_look(run.world());
            self.beats.push(Beat { moment: run.moment(), is_origin });
        }
        is_beat
    }

    /// The outcomes after a moment, in the order of time.
    pub fn outcomes_after(&self, moment: Moment) -> &[Outcome] {
        &self.outcomes[self.outcomes.partition_point(|outcome| outcome.moment <= moment)..]
    }

    /// Whether there is an action after a moment, or a role or a log changes.
    pub fn changes_after(&self, moment: Moment) -> bool {
        self.last_change > Some(moment)
    }

    /// Whether a step with something to see ends at this very moment.
    pub fn is_beat(&self, moment: Moment) -> bool {
        self.beat(moment).is_some()
    }

    fn beat(&self, moment: Moment) -> Option<Beat> {
        Some(self.beats[self.beats.binary_search_by_key(&moment, |beat| beat.moment).ok()?])
    }

    fn on_action(&mut self, action: &Action, run: &Experiment) {
        let world = run.world();
        self.last_change = Some(run.moment());
        if matches!(
            action,
            Action::Message(..) | Action::Cluster(ClusterAction::Request { .. } | ClusterAction::GiveUp(_))
        ) {
            return;
        }
        let is_outage = matches!(Situation::of(world), Situation::TooFew(..) | Situation::NoMajoritySide);
        let is_repair =
            matches!(action, Action::Server(_, sim::ServerAction::Restart | sim::ServerAction::Resume));
        for outcome in &mut self.outcomes {
            outcome.is_open &= match outcome.topic {
                Topic::Outage => is_outage,
                // An election ends with its term.
                Topic::Tie(_) => true,
                _ => false,
            };
        }
        self.ends_at_fault = world.hosts().iter().map(|host| (host.id(), host.log().last_index())).collect();
        if is_outage && !is_repair {
            self.add(Topic::Outage, None, run);
        }
    }

    fn on_decision(&mut self, server: ServerId, reason: Reason, run: &Experiment) {
        if let Some(topic) = self.topic_of(server, reason, run) {
            self.add(topic, Some((server, reason)), run);
        }
        // The rest of a leader's log still waits after a commit.
        if matches!(reason, Reason::Committed { .. })
            && let Some(rest) = waiting(server, run)
        {
            self.add(rest, Some((server, reason)), run);
        }
    }

    /// What a decision is about; `None` if it is only on the way to something.
    fn topic_of(&self, server: ServerId, reason: Reason, run: &Experiment) -> Option<Topic> {
        use Reason::*;
        let world = run.world();
        let is_tied = |term| claim::tie(run).is_some_and(|(_, tied)| tied == term);
        match reason {
            StartedElection { term, .. } | GrantedVote { term, .. } | CountedVote { term, .. }
                if is_tied(term) =>
            {
                Some(Topic::Tie(term))
            }
            StartedElection { .. } | StartedPreVote { .. } if !world.reaches_majority(server) => {
                Some(Topic::InVain)
            }
            StartedElection { term, .. } | StartedPreVote { term, .. } => Some(Topic::Campaign(term)),
            // A candidate without a majority loses in any case.
            RefusedVote { candidate, .. } if !world.reaches_majority(candidate) => None,
            RefusedVote { candidate, term, because: Refusal::LogBehind { .. }, .. } => {
                let has_won = world.leader() == Some(candidate);
                (!has_won).then_some(Topic::LogBehind { candidate, term })
            }
            RefusedVote { term, because, .. } => {
                let is_decided =
                    is_tied(term) || run.chronicle().elections().win.is_some_and(|(.., won)| won == term);
                (!is_decided).then_some(Topic::Refusal { term, because: std::mem::discriminant(&because) })
            }
            BecameLeader { term, .. } => Some(Topic::Win { leader: server, term }),
            HigherTerm { old, .. } => {
                let was_leader = self
                    .look
                    .get(usize::from(server.number()) - 1)
                    .is_some_and(|(status, _)| *status == Status::Leader);
                was_leader.then_some(Topic::StepDown(old))
            }
            AppendedCommand { .. } | FollowerMatched { .. } => waiting(server, run),
            WithheldCommit { index, entry_term, .. } => {
                (!run.judges().is_committed(index, entry_term)).then_some(Topic::OldTerm(server))
            }
            AppendedEntries { leader, first, .. } if self.has_missed(first, leader, run) => {
                Some(Topic::CatchUp)
            }
            AppendedEntries { leader, .. } => waiting(leader, run),
            InstalledSnapshot { .. } => Some(Topic::Snapshot),
            Committed { term, .. } => Some(Topic::Commit { leader: server, term }),
            DeletedConflict { leader_term, .. } => Some(Topic::Deletion(leader_term)),
            DelayedRead { .. } | BeganRead { .. } => Some(Topic::Read(server)),
            _ => Topic::of_rare(reason),
        }
    }

    /// Whether a follower has missed an entry, and isn't only the last to get it: it is committed, and its leader has had it since an
    /// earlier term, or since before the latest fault or repair.
    fn has_missed(&self, index: LogIndex, leader: ServerId, run: &Experiment) -> bool {
        let Some(host) = run.world().host(leader) else { return false };
        let is_inherited = host.log().term_at(index) < Some(host.term());
        let is_from_before =
            self.ends_at_fault.iter().any(|(server, end)| *server == leader && index <= *end);
        index <= host.last_commit_index().max(run.chronicle().committed().1)
            && (is_inherited || is_from_before)
    }

    fn note_answers_and_harm(&mut self, run: &Experiment) {
        for receipt in run.chronicle().receipts().filter(|receipt| receipt.changed == run.moment()) {
            let harm = Topic::Harm(receipt.number);
            if receipt.operation.is_read() && matches!(receipt.fate, Fate::Done | Fate::Stale) {
                self.add(Topic::Read(receipt.server), None, run);
            }
            let is_harmed = matches!(receipt.fate, Fate::Lost | Fate::Stale) || receipt.runs() > 1;
            if is_harmed && self.outcomes.iter().all(|outcome| outcome.topic != harm) {
                self.add(harm, None, run);
            }
        }
        let violations = run.judges().violations().len();
        // Later violations follow from the first.
        if std::mem::replace(&mut self.violations, violations) == 0 && violations > 0 {
            self.add(Topic::Violation, None, run);
        }
    }

    fn note_look(&mut self, world: &World) {
        let look: Vec<_> = world.hosts().iter().map(|host| (host.status(), host.log().end())).collect();
        if look != self.look {
            self.look = look;
            self.last_change = Some(Moment::of(world));
        }
    }

    /// Makes the latest step the outcome of a topic. It keeps the cause with which the topic has begun.
    fn add(&mut self, topic: Topic, reason: Option<(ServerId, Reason)>, run: &Experiment) {
        let open = self.outcomes.iter().rposition(|outcome| outcome.is_open && outcome.topic == topic);
        let earlier = open.map(|index| self.outcomes.remove(index));
        let settled: Vec<_> =
            self.outcomes.extract_if(.., |other| topic.settles(other.topic, other.is_open)).collect();
        // The chain of causes isn't enough for two topics. A leader may send an entry only with its next heartbeat, so that of a commit can
        // miss the request. And a tie has a chain for each candidate: it became possible when the last one stood.
        let beginning = match (topic, reason, settled.last()) {
            (Topic::Commit { .. }, _, Some(request)) => Some(request.began),
            (Topic::Tie(_), Some((_, Reason::StartedElection { .. })), _) => Some(run.moment()),
            (Topic::Tie(term), ..) => {
                settled.iter().rfind(|other| other.topic == Topic::Campaign(term)).map(|last| last.moment)
            }
            _ => None,
        };
        let cause = beginning.or(earlier.and_then(|earlier| earlier.cause)).or_else(|| self.cause_of(run));
        let began = earlier.map_or(run.moment(), |earlier| earlier.began);
        self.outcomes.push(Outcome { moment: run.moment(), cause, topic, began, reason, is_open: true });
    }

    /// The nearest origin among the causes of the latest step, or else the nearest beat.
    fn cause_of(&self, run: &Experiment) -> Option<Moment> {
        let chain = run.chain(run.moment());
        let causes = || chain.iter().rev().filter_map(|link| self.beat(link.moment?));
        causes().find(|beat| beat.is_origin).or_else(|| causes().next()).map(|beat| beat.moment)
    }
}

/// The topic of a leader's last entry, unless that is committed.
fn waiting(leader: ServerId, run: &Experiment) -> Option<Topic> {
    let host = run.world().host(leader)?;
    claim::uncommitted(host, run)?;
    Some(if host.log().last_term() < host.term() {
        Topic::OldTerm(leader)
    } else {
        Topic::Uncommitted(leader)
    })
}
