//! Which key moments become the steps of a figure: outcomes first, and then what has led to them.

use raft::{Duration, Reason};
use sim::{Action, LinkAction, Moment, ServerAction};

use super::{Account, Cause, Commit, Effect, ElectionOutcome, Episode, KeyMoment, Kind, Milestone};

/// Details only fill up a short figure, to this many steps after the first.
const SHORT: usize = 5;

/// A write or an election takes up to about this long in any case, so a shorter wait doesn't deserve a step.
const MIN_STALL: Duration = Duration::from_millis(100);

/// How much a figure needs a step, the most needed first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Need {
    /// The author has asked for it.
    Wanted,
    /// A guarantee breaks, or a client comes to harm.
    Harm,
    /// A figure must not break off before its last outcome.
    Ending,
    ChangeOfLeader,
    /// The decision that explains harm or a surprising winner, or a stage of a snapshot or of a change of members.
    Turn,
    /// Any other outcome, or a commit.
    Outcome,
    /// The way to an outcome.
    Detail,
    /// It would look like the step before or after it.
    None,
}

impl Episode {
    /// Whether a key moment changes who leads, or what is committed.
    pub fn has_lasting_effect(&self, key: &KeyMoment) -> bool {
        matches!(key.milestone, Milestone::Decided { reason: Reason::Committed { .. }, .. })
            || self.need_of(key) == Need::ChangeOfLeader
    }

    /// The last step before a restart or a healed link has let it go on. That step shows where it was stuck.
    fn stall(&self) -> Option<&KeyMoment> {
        let is_remedy = |key: &KeyMoment| {
            matches!(
                key.milestone,
                Milestone::Acted(
                    Action::Server(_, ServerAction::Restart) | Action::Links(_, LinkAction::Heal)
                )
            )
        };
        let pair = self.key_moments.windows(2).find(|pair| is_remedy(&pair[1]))?;
        (pair[1].moment.at.since(self.start.at) >= MIN_STALL).then_some(&pair[0])
    }

    /// Its commit, if it is a write that was committed without any trouble.
    fn routine_commit(&self) -> Option<Commit> {
        let request = self.request()?;
        let has_trouble = request.is_harmed()
            || !request.retries.is_empty()
            || self.stall().is_some()
            || self.key_moments.iter().any(|key| {
                matches!(key.milestone, Milestone::Decided { reason: Reason::WithheldCommit { .. }, .. })
            });
        request.commit.filter(|_| !has_trouble)
    }

    /// Whether both are routine writes of one author at one leader, which a figure shows in one step.
    fn is_similar_write(&self, other: &Episode) -> bool {
        let leader = |episode: &Episode| Some(episode.routine_commit()?.leader);
        leader(self).is_some() && leader(self) == leader(other) && self.author() == other.author()
    }

    /// Whether a server only stands again in vain, and will stand once more.
    fn is_idle_campaign(&self, key: &KeyMoment) -> bool {
        let candidate = |key: &KeyMoment| match key.milestone {
            Milestone::Decided { server, reason: Reason::StartedElection { .. } } => Some(server),
            _ => None,
        };
        let own = || self.key_moments.iter().filter(|other| candidate(other) == candidate(key));
        candidate(key).is_some()
            && own().any(|other| other.moment < key.moment)
            && own().any(|other| other.moment > key.moment)
    }

    fn need_of(&self, key: &KeyMoment) -> Need {
        let is_caused_by_action = matches!(self.cause, Cause::Action(_));
        match (&self.kind, &key.milestone) {
            (Kind::Request(request), milestone) => match milestone {
                Milestone::Outcome if request.is_harmed() => Need::Harm,
                Milestone::Decided { reason: Reason::DeletedConflict { .. }, .. } if self.is_open() => {
                    Need::Harm
                }
                Milestone::Decided { reason: Reason::WithheldCommit { .. }, .. } if request.is_harmed() => {
                    Need::Harm
                }
                Milestone::Decided { reason: Reason::WithheldCommit { .. }, .. } => Need::Turn,
                Milestone::Decided {
                    reason: Reason::AppendedCommand { .. } | Reason::ServedRead { .. },
                    ..
                } if request.is_harmed() || self.is_open() => Need::Turn,
                Milestone::Decided { reason: Reason::Committed { .. }, .. } => Need::Outcome,
                Milestone::Outcome if request.commit.is_none() => Need::Outcome,
                Milestone::Acted(_) => Need::None,
                _ if !request.is_harmed() && self.stall() == Some(key) => Need::Turn,
                _ => Need::Detail,
            },
            (Kind::Violation { .. }, _) => Need::Harm,
            (Kind::Election(election), milestone) => match milestone {
                Milestone::Outcome if matches!(election.outcome, Some(ElectionOutcome::Won { .. })) => {
                    Need::ChangeOfLeader
                }
                Milestone::Decided { reason: Reason::RefusedVote { .. }, .. }
                    if election.stale_campaign.is_some() =>
                {
                    Need::Turn
                }
                Milestone::Outcome | Milestone::Tie { .. } => Need::Outcome,
                _ if self.stall() == Some(key) => Need::Turn,
                _ if self.is_idle_campaign(key) => Need::None,
                _ => Need::Detail,
            },
            (Kind::Membership(_), _) => Need::Turn,
            (Kind::Repair(repair), Milestone::Outcome) if !repair.is_complete => Need::None,
            (Kind::Repair(repair), Milestone::Outcome) if repair.deleted.is_some() => Need::Turn,
            (Kind::Repair(_), Milestone::Outcome | Milestone::Acted(_)) if is_caused_by_action => {
                Need::Outcome
            }
            (Kind::Repair(_), Milestone::Decided { reason: Reason::InstalledSnapshot { .. }, .. })
            | (Kind::Action { effect: Effect::Decided { reason: Reason::TookSnapshot { .. }, .. }, .. }, _) => {
                Need::Turn
            }
            (Kind::Action { effect: Effect::AllCrashed, .. }, _) => Need::Turn,
            (Kind::Repair(_) | Kind::Action { .. }, _) => Need::Detail,
            (Kind::Message(message), _) if message.action == sim::MessageAction::Drop => Need::None,
            (_, Milestone::Outcome) => Need::Outcome,
            _ => Need::Detail,
        }
    }
}

impl Account {
    /// How many similar writes directly follow each other, up to and including this episode.
    pub(super) fn writes_in_a_row(&self, last: &Episode) -> usize {
        let earlier = self.episodes().rev().skip_while(|episode| episode.number != last.number);
        earlier.take_while(|episode| episode.is_similar_write(last)).count()
    }

    /// The key moments after a moment, each with its episode and how much a figure needs it.
    fn needs_after(&self, moment: Moment) -> Vec<(Need, &Episode, &KeyMoment)> {
        let mut all = Vec::new();
        // The leaders that a write has been stuck at. Further writes there show nothing new.
        let mut stuck = Vec::new();
        for (index, episode) in self.episodes.iter().enumerate() {
            let is_like = |index: Option<usize>| {
                index.and_then(|index| self.episodes.get(index)).is_some_and(|other| {
                    other.start > moment && episode.start > moment && episode.is_similar_write(other)
                })
            };
            let follows_similar = is_like(index.checked_sub(1));
            let precedes_similar = is_like(Some(index + 1));
            let mut has_refusal = false;
            let mut has_tie = false;
            for key in episode.key_moments.iter().filter(|key| key.moment > moment) {
                // Of several similar writes, a figure shows how the first one travels, and the commit of the last one.
                let is_commit = episode.routine_commit().is_some_and(|commit| commit.moment <= key.moment);
                if is_commit && precedes_similar || !is_commit && follows_similar {
                    continue;
                }
                // A second tie or refusal in one episode shows nothing new.
                let need = episode.need_of(key);
                let is_repetition = match &key.milestone {
                    &Milestone::Decided { server, reason: Reason::AppendedCommand { term, .. } }
                        if need == Need::Turn =>
                    {
                        let is_known = stuck.contains(&(server, term));
                        stuck.push((server, term));
                        is_known
                    }
                    Milestone::Tie { .. } => std::mem::replace(&mut has_tie, true),
                    Milestone::Decided { reason: Reason::RefusedVote { .. }, .. } => {
                        std::mem::replace(&mut has_refusal, true)
                    }
                    _ => false,
                };
                all.push((if is_repetition { need.max(Need::Detail) } else { need }, episode.as_ref(), key));
            }
        }
        all
    }

    /// At most `room` moments after the first step of a figure, in the order of time. The author may have `wanted` one. `last_change`
    /// is the last moment that looks different from the one before it.
    pub fn steps_after(
        &self,
        first: Moment,
        wanted: Option<Moment>,
        last_change: Moment,
        room: usize,
    ) -> Vec<Moment> {
        let needs = self.needs_after(first).into_iter().filter(|(need, ..)| *need != Need::None);
        let mut candidates: Vec<(Need, Moment)> = needs.map(|(need, _, key)| (need, key.moment)).collect();
        // A repair that nobody has caused is only the aftermath of an outcome.
        let is_aftermath = |episode: &Episode| {
            episode.is_side_effect()
                || matches!(episode.kind, Kind::Repair(_)) && episode.cause == Cause::Timer
        };
        // The answer to a routine write only repeats its commit.
        let outcome =
            |episode: &Episode| episode.routine_commit().map(|commit| commit.moment).or(episode.end);
        let outcomes =
            self.episodes().filter(|episode| !is_aftermath(episode)).filter_map(|episode| outcome(episode));
        let is_unfinished = self.open_episodes().any(|episode| episode.start > first);
        let ending = outcomes.chain(is_unfinished.then_some(last_change)).max();
        candidates.extend(ending.map(|moment| (Need::Ending, moment)));
        candidates.extend(wanted.map(|moment| (Need::Wanted, moment)));
        candidates.retain(|(_, moment)| *moment > first);
        candidates.sort_unstable();

        let mut steps = Vec::new();
        for (need, moment) in candidates {
            let limit = if need == Need::Detail { room.min(SHORT) } else { room };
            if steps.len() < limit
                && let Err(index) = steps.binary_search(&moment)
            {
                steps.insert(index, moment);
            }
        }
        steps
    }

    /// The key moments after a moment that deserve a step, in the order of time, and at most one for each moment.
    pub fn outcomes_after(&self, moment: Moment) -> Vec<(&Episode, &KeyMoment)> {
        let mut all = self.needs_after(moment);
        all.retain(|(need, ..)| *need < Need::Detail);
        all.sort_unstable_by_key(|(need, episode, key)| (key.moment, *need, episode.number));
        all.dedup_by_key(|(.., key)| key.moment);
        all.into_iter().map(|(_, episode, key)| (episode, key)).collect()
    }

    /// The episode that a figure's step at this moment is about.
    pub fn episode_at(&self, moment: Moment) -> Option<&Episode> {
        let need = |episode: &Episode| {
            let here = episode.key_moments.iter().filter(|key| key.moment == moment);
            // A client's harm says more than the name of the property, and what an action has done says more than the action.
            let is_general = matches!(episode.kind, Kind::Violation { .. } | Kind::Action { .. });
            Some((here.map(|key| episode.need_of(key)).min()?, is_general))
        };
        let needs = self.episodes().filter_map(|episode| Some((need(episode)?, episode.as_ref())));
        needs.min_by_key(|(need, _)| *need).map(|(_, episode)| episode)
    }
}
