//! Chooses which moments of a run become the steps of a figure (a captioned sequence of pictures). The candidates are the key moments
//! (notable events) of each episode (a group of related events, such as an election or a write). Outcomes have priority over the events
//! that led to them.

use raft::{Duration, Reason};
use sim::{Action, LinkAction, Moment, ServerAction};

use super::{Account, Cause, Commit, Effect, ElectionOutcome, Episode, KeyMoment, Kind, Milestone};

/// A moment with the priority `Need::Detail` is only added while fewer than this many steps have been chosen. The first step of the figure
/// (picture sequence) doesn't count.
const SHORT: usize = 5;

/// An episode must be stuck for at least this long before the wait gets its own picture. A shorter wait isn't unusual, because even a
/// normal write or election can take about this long.
const MIN_STALL: Duration = Duration::from_millis(100);

/// How important it is that a moment gets its own step in a figure (a captioned sequence of pictures). The most important variant comes
/// first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Need {
    /// The author of the figure (a captioned sequence of pictures) explicitly asked to include this moment.
    Wanted,
    /// A guarantee is violated, or a request goes wrong, for example because it is lost or runs twice.
    Harm,
    /// The last outcome of the run. A figure must not end before this moment.
    Ending,
    ChangeOfLeader,
    /// A turning point: a decision that explains a failed request or a surprising winner, or a stage of a snapshot or a membership change.
    Turn,
    /// An ordinary result, such as a committed write, an answered read or a split vote. More notable results use the variants above.
    Outcome,
    /// An intermediate step on the way to an outcome.
    Detail,
    /// Never shown, because the picture would look the same as in the previous or the next step.
    None,
}

impl Episode {
    /// Whether `key`, a notable event of this episode, changes which server is the leader or which entries are committed.
    pub fn has_lasting_effect(&self, key: &KeyMoment) -> bool {
        matches!(key.milestone, Milestone::Decided { reason: Reason::Committed { .. }, .. })
            || self.need_of(key) == Need::ChangeOfLeader
    }

    /// The event at which this episode (such as an election or a write) was stuck: the last notable event before a restart or a healed link
    /// let the episode continue.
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

    /// The commit of this episode, if it is a write that was committed without any problems.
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

    /// Whether `self` and `other` are both writes that were committed without problems, with the same author and the same leader. A figure
    /// (picture sequence) combines such writes into one step.
    fn is_similar_write(&self, other: &Episode) -> bool {
        let leader = |episode: &Episode| Some(episode.routine_commit()?.leader);
        leader(self).is_some() && leader(self) == leader(other) && self.author() == other.author()
    }

    /// Whether the event `key` is a server starting an election that is neither its first nor its last attempt in this episode (group of
    /// related events). Such an attempt has failed, and only repeats an earlier attempt.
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
    /// The number of consecutive similar writes (see `is_similar_write`) that end with the episode `last`, including `last`.
    pub(super) fn writes_in_a_row(&self, last: &Episode) -> usize {
        let earlier = self.episodes().rev().skip_while(|episode| episode.number != last.number);
        earlier.take_while(|episode| episode.is_similar_write(last)).count()
    }

    /// The notable events (`KeyMoment`s) after `moment`, each with its priority and the `Episode` that it belongs to.
    fn needs_after(&self, moment: Moment) -> Vec<(Need, &Episode, &KeyMoment)> {
        let mut all = Vec::new();
        // Each leader and term for which a stuck write has already been seen. Further stuck writes at that leader show nothing new.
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
                // For a series of similar writes, a figure shows only the replication of the first write and the commit of the last write.
                let is_commit = episode.routine_commit().is_some_and(|commit| commit.moment <= key.moment);
                if is_commit && precedes_similar || !is_commit && follows_similar {
                    continue;
                }
                // Skip repetitions that show nothing new, such as a second split vote or a second refused vote in the same election.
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

    /// Chooses the moments that a figure (a captioned sequence of pictures) shows after its `first` step. Returns at most `room` moments,
    /// in chronological order. `wanted` is a moment that the figure's author asked for. `last_change` is the last moment at which the
    /// picture changes.
    pub fn steps_after(
        &self,
        first: Moment,
        wanted: Option<Moment>,
        last_change: Moment,
        room: usize,
    ) -> Vec<Moment> {
        let needs = self.needs_after(first).into_iter().filter(|(need, ..)| *need != Need::None);
        let mut candidates: Vec<(Need, Moment)> = needs.map(|(need, _, key)| (need, key.moment)).collect();
        // Some episodes are only consequences of an earlier outcome: the side effects of an election, such as the old leader stepping down,
        // and log repairs that no action caused. They don't count as the run's last outcome (`Need::Ending`).
        let is_aftermath = |episode: &Episode| {
            episode.is_side_effect()
                || matches!(episode.kind, Kind::Repair(_)) && episode.cause == Cause::Timer
        };
        // The outcome of a routine write is its commit, because the answer to the client shows nothing new.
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

    /// The notable events (`KeyMoment`s) after `moment` whose priority is higher than `Need::Detail`, in chronological order. If one
    /// simulation step has several such events, only the most important is returned.
    pub fn outcomes_after(&self, moment: Moment) -> Vec<(&Episode, &KeyMoment)> {
        let mut all = self.needs_after(moment);
        all.retain(|(need, ..)| *need < Need::Detail);
        all.sort_unstable_by_key(|(need, episode, key)| (key.moment, *need, episode.number));
        all.dedup_by_key(|(.., key)| key.moment);
        all.into_iter().map(|(_, episode, key)| (episode, key)).collect()
    }

    /// The episode (a group of related events, such as an election) that has the most important event at `moment`. In a figure (picture
    /// sequence), the caption for `moment` describes that episode.
    pub fn episode_at(&self, moment: Moment) -> Option<&Episode> {
        let need = |episode: &Episode| {
            let here = episode.key_moments.iter().filter(|key| key.moment == moment);
            // If two episodes have equal priority, prefer the more specific episode. For example, prefer a failed request to the violation
            // of a property, and prefer the effect of an action to the action itself.
            let is_general = matches!(episode.kind, Kind::Violation { .. } | Kind::Action { .. });
            Some((here.map(|key| episode.need_of(key)).min()?, is_general))
        };
        let needs = self.episodes().filter_map(|episode| Some((need(episode)?, episode.as_ref())));
        needs.min_by_key(|(need, _)| *need).map(|(_, episode)| episode)
    }
}
