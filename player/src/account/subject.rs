//! Chooses the election, request or other episode that the headline describes.

use std::sync::Arc;

use experiment::Fate;
use raft::Duration;
use sim::Moment;

use super::{Account, Author, ElectionOutcome, Episode, Kind, Repair};

/// How long a repair keeps the headline after its latest progress, and after its end. At the *auto* speed, the end can be read for two and
/// a half seconds.
const REPAIR_STALLS: Duration = Duration::from_millis(1_000);
const REPAIR_IS_READ: Duration = Duration::from_millis(50);

impl Episode {
    /// Whether the episode is the violation of a guarantee, or a request that went wrong (see `Request::is_harmed`).
    pub fn is_harm(&self) -> bool {
        matches!(self.kind, Kind::Violation { .. }) || self.request().is_some_and(super::Request::is_harmed)
    }

    /// The moment of the episode's latest notable event. For a request that went wrong, this is the moment at which the request's status
    /// (`Receipt`) last changed. The episode's start or end wouldn't do, because a write can go wrong while its episode is still open.
    fn latest_news(&self) -> Moment {
        match self.request() {
            Some(request) if request.is_harmed() => request.receipt.changed,
            _ => self.latest(),
        }
    }

    /// Whether the episode is an election that was won, or an election that currently leaves the cluster without a leader.
    fn changes_leader(&self) -> bool {
        self.election().is_some_and(|election| {
            election.is_leaderless() || matches!(election.outcome, Some(ElectionOutcome::Won { .. }))
        })
    }
}

impl Account {
    /// The episode that the headline describes, unless the visitor has selected another episode. A repair that is making progress comes
    /// before everything but harm and an election without a leader, because its steps can't be read anywhere else.
    pub fn subject(&self) -> Option<&Episode> {
        let usual = self.subject_apart_from_repairs();
        let is_urgent = |episode: &&Episode| {
            episode.is_harm()
                || episode.is_open() && episode.election().is_some_and(super::Election::is_leaderless)
        };
        usual.filter(is_urgent).or(self.active_repairs().next().map(|(episode, _)| episode)).or(usual)
    }

    /// The repairs that have recently made progress since the visitor's last action, the oldest first.
    pub(super) fn active_repairs(&self) -> impl Iterator<Item = (&Episode, &Repair)> {
        self.episodes().filter_map(|episode| {
            let Kind::Repair(repair) = &episode.kind else { return None };
            let progressed = repair.progressed.filter(|_| episode.is_open() || repair.is_complete)?;
            let lasts = if episode.is_open() { REPAIR_STALLS } else { REPAIR_IS_READ };
            let is_recent = self.now.at < progressed.at + lasts && self.last_action() <= Some(progressed);
            is_recent.then_some((episode.as_ref(), repair))
        })
    }

    /// The episode that the headline describes while no repair is making progress. The first match wins:
    ///
    /// 1. A violated guarantee or a request that went wrong since the visitor's last action.
    /// 2. An open episode that the last action started, affected or unblocked.
    /// 3. The episode that began or ended most recently, out of the episodes that the last action affected, the episodes that began after
    ///    that action, and changes of leader.
    ///
    /// While there is no leader, the open election overrides rules 2 and 3, unless the episode that those rules select has changed more
    /// recently than the election.
    pub fn subject_apart_from_repairs(&self) -> Option<&Episode> {
        let action = self.last_action();
        let is_since_action = |moment: Moment| action.is_none_or(|action| action <= moment);
        let is_affected = |episode: &Episode| action.is_some() && episode.last_action == action;
        let told = || {
            // The headline may describe the automatic example write at the start of free play only until the visitor's first action.
            let is_told =
                |episode: &&Episode| !episode.is_side_effect() && (!episode.is_by_page() || action.is_none());
            self.episodes().map(Arc::as_ref).filter(is_told).filter(|episode| !episode.has_come_to_nothing())
        };

        // A lost write or a stale read tells the visitor more than the name of the violated property, so it ranks higher.
        let harm = told()
            .filter(|episode| episode.is_harm() && is_since_action(episode.latest_news()))
            .max_by_key(|episode| (harm_rank(episode), episode.latest_news()));
        // Prefer an open election to an unanswered write, because the write can't proceed until there is a leader.
        let open = || {
            told()
                .filter(|episode| episode.is_open() && is_affected(episode) && !is_given_up(episode))
                .max_by_key(|episode| (episode.changes_leader(), episode.number))
        };
        let latest = || {
            let is_news = |episode: &&Episode| match episode.kind {
                _ if is_affected(episode) => true,
                // A candidate that is cut off starts one election after another. Those elections aren't worth a headline.
                Kind::Election(_) if action.is_some() && episode.author() != Some(Author::Scenario) => {
                    episode.changes_leader() && (episode.is_open() || is_since_action(episode.latest()))
                }
                // A visitor who holds, drops or delays a message wants to see how that affects the request.
                Kind::Request(_) if self.actions.is_about_message() => is_since_action(episode.latest()),
                // The action that unblocked the request may not be the visitor's last action, for example when the visitor restarts two
                // servers together.
                Kind::Request(_) if episode.last_action > Some(episode.start) => {
                    is_since_action(episode.latest())
                }
                _ => is_since_action(episode.start),
            };
            told()
                .filter(is_news)
                .max_by_key(|episode| (latest_of(episode), is_outcome(episode), episode.number))
        };
        let other = open().or_else(latest);
        let leaderless = self.open_election().filter(|episode| {
            let is_leaderless = episode.election().is_some_and(super::Election::is_leaderless);
            let news = episode.key_moments.last().map_or(episode.start, |key| key.moment);
            is_leaderless && other.is_none_or(|other| news >= latest_of(other))
        });
        harm.or(leaderless).or(other).filter(|episode| episode.is_open() || !episode.is_by_page())
    }
}

fn harm_rank(episode: &Episode) -> u8 {
    match episode.request().map(|request| request.receipt.fate) {
        Some(Fate::Lost | Fate::Stale) => 2,
        None => 1,
        Some(_) => 0,
    }
}

/// Whether the episode is a write that will get no answer. Such an episode can stay open forever, and must not keep the headline from
/// describing the election that follows.
fn is_given_up(episode: &Episode) -> bool {
    episode.request().is_some_and(|request| request.receipt.fate == Fate::NoAnswer)
}

/// When the episode began, ended or was last affected by the visitor, whichever is latest. This makes an old election count as recent once
/// an action affects it.
fn latest_of(episode: &Episode) -> Moment {
    episode.latest().max(episode.last_action.unwrap_or(episode.start))
}

/// Whether the episode describes more than a plain action. If two episodes share a simulation step, the headline prefers such an episode,
/// because the effect of an action is more informative than the action itself.
fn is_outcome(episode: &Episode) -> bool {
    !matches!(episode.kind, Kind::Action { .. })
}
