//! Which episode the headline is about.

use std::sync::Arc;

use experiment::Fate;
use sim::Moment;

use super::{Account, Author, ElectionOutcome, Episode, Kind};

impl Episode {
    /// Whether a guarantee has broken in it, or a client has come to harm.
    pub fn is_harm(&self) -> bool {
        matches!(self.kind, Kind::Violation { .. }) || self.request().is_some_and(super::Request::is_harmed)
    }

    /// When it has last made news. A write can be harmed before it is settled.
    fn latest_news(&self) -> Moment {
        match self.request() {
            Some(request) if request.is_harmed() => request.receipt.changed,
            _ => self.latest(),
        }
    }

    /// Whether it changes who leads, or has left the cluster without a leader.
    fn changes_leader(&self) -> bool {
        self.election().is_some_and(|election| {
            election.is_leaderless() || matches!(election.outcome, Some(ElectionOutcome::Won { .. }))
        })
    }
}

impl Account {
    /// The episode to tell now, unless the visitor has selected another one. The first match wins:
    ///
    /// 1. Harm since the visitor's last action.
    /// 2. An open episode that this action has started, joined or unblocked.
    /// 3. Whichever began or ended last, among the episodes that this action has affected, those that began later, and changes
    ///    of the leader.
    ///
    /// While there is no leader, the election takes the place of the second and the third whenever it has newer news.
    pub fn subject(&self) -> Option<&Episode> {
        let action = self.last_action();
        let is_since_action = |moment: Moment| action.is_none_or(|action| action <= moment);
        let is_affected = |episode: &Episode| action.is_some() && episode.last_action == action;
        let told = || {
            // The write with which free play begins is told until the visitor acts.
            let is_told =
                |episode: &&Episode| !episode.is_side_effect() && (!episode.is_by_page() || action.is_none());
            self.episodes().map(Arc::as_ref).filter(is_told).filter(|episode| !episode.has_come_to_nothing())
        };

        // A client's harm says more than the name of the property that it violates.
        let harm = told()
            .filter(|episode| episode.is_harm() && is_since_action(episode.latest_news()))
            .max_by_key(|episode| (harm_rank(episode), episode.latest_news()));
        // An unanswered write waits for the election, so the election comes first.
        let open = || {
            told()
                .filter(|episode| episode.is_open() && is_affected(episode) && !is_given_up(episode))
                .max_by_key(|episode| (episode.changes_leader(), episode.number))
        };
        let latest = || {
            let is_news = |episode: &&Episode| match episode.kind {
                _ if is_affected(episode) => true,
                // A candidate that is cut off stands again and again, which is no news.
                Kind::Election(_) if action.is_some() && episode.author() != Some(Author::Scenario) => {
                    episode.changes_leader() && (episode.is_open() || is_since_action(episode.latest()))
                }
                // The visitor handles a message to see what then becomes of the request.
                Kind::Request(_) if self.actions.is_about_message() => is_since_action(episode.latest()),
                // An earlier action may have let it through, as when two servers are restarted together.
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

/// Whether it is a write that will get no answer. It can stay open for ever, and must not hide the election that follows.
fn is_given_up(episode: &Episode) -> bool {
    episode.request().is_some_and(|request| request.receipt.fate == Fate::NoAnswer)
}

/// An election that the last action has joined has been news since then.
fn latest_of(episode: &Episode) -> Moment {
    episode.latest().max(episode.last_action.unwrap_or(episode.start))
}

/// Within one step, what an action has done says more than the action.
fn is_outcome(episode: &Episode) -> bool {
    !matches!(episode.kind, Kind::Action { .. })
}
