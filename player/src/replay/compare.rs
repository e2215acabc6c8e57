//! Plays the same actions with and without a Raft rule, to find the first decision that differs.

use experiment::{Experiment, Landmark, Ran, Redo};
use raft::{ElectionCause, Flaw, Flaws, ReadProof, Reason, Refusal, ServerId, Term, Time};
use scenario::{Line, ReasonKind, Scenario, Statement, Weight, weigh};
use sim::{Action, Event, EventKind, Moment, ServerAction, Setting};

use super::{Replay, Rerun, TurningPoint, moves, words};
use crate::explain::decision::Decision;

/// The most events to simulate per run. Both runs are simulated while the visitor waits after pressing a button.
const MAX_EVENTS: u64 = 50_000;

/// What has happened in a run.
#[derive(Default)]
struct Record {
    actions: Vec<(Moment, Event)>,
    decisions: Vec<Explained>,
    /// Each simulation step in which a server acted, with all the step's events, including disk and network events.
    steps: Vec<(Moment, ServerId, Vec<EventKind>)>,
}

/// A decision that a server has made during the recorded run, with its reason.
struct Explained {
    moment: Moment,
    server: ServerId,
    term: Term,
    reason: Reason,
    event: Event,
}

/// After a task, the task's `again` block replays the reader's actions with other settings. This function compares that `replay` with a run
/// of the same actions without those settings. `replay` must be at its first step.
pub(super) fn task(task: &Scenario, replay: &Experiment) -> Option<Replay> {
    let mut unchanged = task.clone();
    let Statement::Again(settings, block) = &mut unchanged.lines.last_mut()?.statement else { return None };
    let mut flaws = Flaws::NONE;
    for setting in std::mem::take(settings) {
        if let Setting::Flaw(flaw, false) = setting {
            flaws.set(flaw, true);
        }
    }
    // Find the reader's actions by their line number. `Scenario::replay` gives all of them the number of the `again` block's first line.
    let number = block.0.first()?.number;
    let as_move = |pair: &[Line]| match (&pair[0].statement, &pair[1].statement) {
        (Statement::Wait(pause), Statement::Try(what)) if pair[1].number == number => {
            Some((*pause, what.clone()))
        }
        _ => None,
    };
    let played: Vec<_> = replay.scenario().lines.windows(2).filter_map(as_move).collect();
    let (mut with, mut without) = (replay.clone(), Experiment::at_first_step(unchanged.replay(&played)?)?);
    let (start, other_start) = (with.world().now(), without.world().now());
    // Stop comparing when the replay reaches the scenario's next sentence (`say` line), because from there on the author's text explains
    // what happens.
    let is_told = |run: &Experiment| {
        run.last(Landmark::Sentence) != replay.last(Landmark::Sentence) || run.director().has_ended()
    };
    let own = Record::of(&mut with, Time::from_micros(u64::MAX), &is_told)?;
    // Let the run that lacks the Raft rule continue a little longer than the replay, so that a decision that is merely delayed doesn't
    // count as a difference.
    let until = other_start + with.world().now().since(start) + Scenario::MAX_PAUSE;
    let other = Record::of(&mut without, until, &|_| false)?;
    // If the replay differs by having random election timeouts, any server may start its first election. So the identity of the candidate
    // isn't a meaningful difference. Look for the first granted vote instead.
    let breaks_ties = has_fixed_timeout(&without)
        && !has_fixed_timeout(&with)
        && other.decisions.iter().any(Explained::is_election);
    let matters = if breaks_ties { Explained::is_vote } else { Explained::matters };
    let first = own.first_by_rule(&other, flaws).or_else(|| own.first_new(&other, &matters));
    // Keep only the reader's actions. Any later actions come from the author's script.
    let actions = other.actions.get(..played.len()).unwrap_or(&other.actions);
    let mut moves = moves::of_task(task, actions, without);
    moves.iter_mut().for_each(|(at, _)| *at = start + at.since(other_start));
    Some(Replay { moves, turning_point: first.and_then(|first| first.explain(&mut with, flaws)) })
}

fn has_fixed_timeout(run: &Experiment) -> bool {
    let config = run.world().setup().config;
    config.election_timeout_min == config.election_timeout_max
}

/// `redo` has just rerun a branch without its flaws (deliberate bugs). Compares the new branch with the original branch. Returns `None` if
/// there is nothing to report, or if there are too many events to compare.
pub(crate) fn branches(run: &Experiment, redo: &Redo) -> Option<Rerun> {
    let (mut with, mut without) = (run.clone(), run.clone());
    without.switch_to(redo.of()).ok()?;
    let record = |copy: &mut Experiment| {
        copy.seek(run.branch().fork());
        Record::of(copy, run.end().at + Scenario::MAX_PAUSE, &|_| false)
    };
    let (own, other) = (record(&mut with)?, record(&mut without)?);
    let turning_point = match own.first_by_rule(&other, redo.flaws()) {
        Some(first) => first.explain(&mut with, redo.flaws()),
        None => own.first_other_step(&other, redo.flaws()),
    };
    let turn = turning_point.as_ref().map(|point| point.moment);
    let first = own.actions.first().map(|(moment, _)| *moment).into_iter().chain(turn).min()?;
    // Playback can only stop after an event, so the replay's end must be an event.
    with.seek(run.end().max(turn.unwrap_or(first)));
    with.step();
    Some(Rerun {
        branch: run.branch().id(),
        start: Moment { events: first.events - 1, ..first },
        end: with.moment(),
        replay: Replay { moves: moves::of_free_play(&own.actions), turning_point },
    })
}

impl Record {
    fn of(run: &mut Experiment, until: Time, is_over: &dyn Fn(&Experiment) -> bool) -> Option<Record> {
        let mut record = Record::default();
        let ran = run.run(until, MAX_EVENTS, |run| {
            let is_over = is_over(run);
            if !is_over {
                record.add(run);
            }
            is_over
        });
        (ran != Ran::OutOfSteps).then_some(record)
    }

    fn add(&mut self, run: &Experiment) {
        let (moment, mut actor) = (run.moment(), None);
        for event in run.happened() {
            match event.kind {
                EventKind::Acted(
                    Action::Set(Setting::Flaw(..)) | Action::Server(_, ServerAction::Set(Setting::Flaw(..))),
                ) => return,
                EventKind::Acted(_) => self.actions.push((moment, event.clone())),
                EventKind::Explained { server, reason } if let Some(host) = run.world().host(server) => {
                    self.decisions.push(Explained {
                        moment,
                        server,
                        term: host.term(),
                        reason,
                        event: event.clone(),
                    });
                    actor = Some(server);
                }
                EventKind::Wrote { server, .. } | EventKind::Synced { server, .. } => actor = Some(server),
                _ => {}
            }
        }
        let kinds = run.happened().iter().map(|event| event.kind.clone());
        self.steps.extend(actor.map(|server| (moment, server, kinds.collect())));
    }

    /// The first decision of this run that is missing from the run `other` because one of `flaws` (deliberate bugs) directly prevents the
    /// decision there. Other missing decisions are ignored, because their only cause may be that a timer fired at a different time.
    fn first_by_rule(&self, other: &Record, flaws: Flaws) -> Option<&Explained> {
        let made =
            self.first_new(other, &|decision| flaws.iter().any(|flaw| prevents(flaw, decision.reason)));
        made.into_iter().chain(self.first_wait_for_majority(other)).min_by_key(|decision| decision.moment)
    }

    /// The first decision of this run for which `counts` returns true and that is missing from the run `other`. Two decisions count as the
    /// same if they have the same server, kind and term. Times and log indexes are ignored, because switching a Raft rule on also shifts
    /// them.
    fn first_new(&self, other: &Record, counts: &dyn Fn(&Explained) -> bool) -> Option<&Explained> {
        let key = |decision: &Explained| (decision.server, ReasonKind::of(&decision.reason), decision.term);
        let known: Vec<_> = other.decisions.iter().filter(|decision| counts(decision)).map(key).collect();
        self.decisions.iter().find(|decision| counts(decision) && !known.contains(&key(decision)))
    }

    /// If the leader in `other` committed an entry without a majority, finds where the leader in this run starts to wait for a majority
    /// instead. Waiting has no `Reason` of its own, so this returns the decision to append that entry.
    fn first_wait_for_majority(&self, other: &Record) -> Option<&Explained> {
        let alone = |decision: &Explained| match decision.reason {
            Reason::Committed { index, holders, membership, .. } if !membership.is_quorum(holders) => {
                Some((decision.server, index))
            }
            _ => None,
        };
        let entry = other.decisions.iter().find_map(alone)?;
        let appends = |own: &&Explained| matches!(own.reason, Reason::AppendedCommand { index, .. } if (own.server, index) == entry);
        self.decisions.iter().find(appends).filter(|_| self.decisions.iter().find_map(alone).is_none())
    }

    /// Finds the first simulation step that differs between this run and `other`. The runs are identical up to that step. This is needed
    /// for Raft rules whose effect isn't recorded as a decision with a `Reason`, such as the rules about disk writes.
    fn first_other_step(&self, other: &Record, flaws: Flaws) -> Option<TurningPoint> {
        let mut pairs = self.steps.iter().zip(&other.steps);
        let ((moment, server, _), (other_moment, other_server, _)) =
            pairs.find(|((.., own), (.., other))| own != other)?;
        Some(words::of_rules(
            *moment,
            if other_moment.at < moment.at { *other_server } else { *server },
            flaws,
        ))
    }
}

impl Explained {
    fn is_election(&self) -> bool {
        matches!(self.reason, Reason::StartedElection { .. })
    }

    fn is_vote(&self) -> bool {
        matches!(self.reason, Reason::GrantedVote { .. })
    }

    /// Whether the decision is significant: the server acts, rather than just taking note of something.
    fn matters(&self) -> bool {
        use ReasonKind::{
            CountedVote, FollowsLeader, HigherTerm, LearnedCommit, OpenedSession, Started, WasRefusedVote,
        };
        weigh(&self.event) != Some(Weight::Routine)
            && !matches!(
                ReasonKind::of(&self.reason),
                Started
                    | HigherTerm
                    | FollowsLeader
                    | CountedVote
                    | WasRefusedVote
                    | LearnedCommit
                    | OpenedSession
            )
    }

    fn explain(&self, run: &mut Experiment, flaws: Flaws) -> Option<TurningPoint> {
        run.seek(self.moment);
        words::of_decision(&Decision::latest(run)?, self.reason, run.world(), flaws)
    }
}

/// Whether a flaw can keep a server from making this decision.
fn prevents(flaw: Flaw, reason: Reason) -> bool {
    use Flaw::*;
    match reason {
        Reason::RefusedVote { because, .. } => match because {
            Refusal::AlreadyVoted { .. } => matches!(flaw, VoteTwice | ForgetTerm | ClearVoteOnHeartbeat),
            Refusal::LogBehind { .. } => matches!(flaw, SkipElectionRestriction | CompareLogByIndexOnly),
            Refusal::StaleTerm { .. } => matches!(flaw, ForgetTerm | NoPreVoteReply),
        },
        Reason::StartedElection { cause: ElectionCause::NoLeader { .. }, .. } => {
            flaw == RestartTimerOnAnyMessage
        }
        Reason::IgnoredCandidate { .. } => flaw == NoLeaderStickiness,
        Reason::RefusedStaleLeader { .. } => flaw == ForgetTerm,
        Reason::RefusedMismatch { own_term: Some(_), .. } => flaw == SkipConsistencyCheck,
        Reason::WithheldCommit { .. } => flaw == CommitOldTerm,
        Reason::IgnoredOldSnapshot { .. } => flaw == SnapshotGoesBack,
        Reason::SkippedDuplicate { .. } => matches!(flaw, NoSessions | SnapshotForgetsSessions),
        Reason::RefusedWithoutSession { .. } => matches!(flaw, NoSessions | ReuseSessionId),
        Reason::DelayedRead { .. } => flaw == ReadBeforeOwnCommit,
        Reason::BeganRead { proof: ReadProof::Round(_), .. } => flaw == ReadWithoutQuorum,
        Reason::ChangedMembership { membership, .. } => {
            flaw == ChangeTwoServersAtOnce && membership.is_joint()
        }
        Reason::RefusedChange { .. } => flaw == ChangeMembershipBeforeOwnCommit,
        _ => false,
    }
}
