//! The visitor's own requests.

use experiment::{Fate, Feat, Feats, Receipt};
use raft::ClientId;
use sim::{Client, Moment, World};

use crate::{Player, Scene};

/// Whether a client is one of those that send the visitor's taps.
pub(crate) fn is_visitors(client: ClientId) -> bool {
    Client::is_one_shot(client) && client != World::START_PAGE
}

impl Player {
    /// Whether the visitor plays with our own cluster, without a scenario.
    pub fn is_free_play(&self) -> bool {
        self.scene == Scene::Frame
            && !self.has_scenario()
            && self.world().setup().trace.is_none()
            && !self.has_guests()
    }

    /// The requests of the figure *You*, in the order in which they were sent.
    pub fn receipts(&self) -> Vec<&Receipt> {
        let replays_taps = self.replays_taps();
        let is_own = |receipt: &&Receipt| {
            (replays_taps || !receipt.is_scripted)
                && (is_visitors(receipt.client) || receipt.client == self.request.client)
        };
        self.run.chronicle().receipts().filter(is_own).collect()
    }

    /// The things to try that have succeeded in this run.
    pub fn feats(&self) -> Feats {
        let mut feats = self.run.chronicle().feats();
        // The chronicle leaves out the first client.
        let is_done = |receipt: &Receipt| receipt.fate == Fate::Done && 0 < receipt.runs();
        feats.insert_if(
            Feat::Commit,
            self.request.is_watched.get() && self.receipt_in_focus().is_some_and(is_done),
        );
        feats
    }

    /// When the visitor has acted last. The page's own writes, with which free play begins, don't count.
    pub fn last_action(&self) -> Option<Moment> {
        let chronicle = self.run.chronicle();
        let has_acted =
            self.has_changed_run() || chronicle.receipts().any(|receipt| is_visitors(receipt.client));
        if has_acted && self.scene != Scene::Welcome {
            chronicle.last_action()
        } else {
            chronicle.intervention().map(|(moment, _)| *moment)
        }
    }

    /// Whether something has happened with the visitor's latest action, or after it.
    pub fn is_news(&self, moment: Moment) -> bool {
        self.last_action().is_some_and(|action| action <= moment)
    }

    /// Puts a request in focus, until the visitor acts again.
    pub fn tap_receipt(&mut self, number: u64) {
        self.request.tapped = Some((number, self.last_action()));
    }

    /// The request that the visitor has tapped since their latest action.
    pub fn tapped_receipt(&self) -> Option<&Receipt> {
        let (number, _) = self.request.tapped.filter(|(_, action)| *action == self.last_action())?;
        self.run.chronicle().receipt(number)
    }

    /// The request that the headline, the tally and the frames are about: the tapped one, or the one with the most surprising news.
    pub fn receipt_in_focus(&self) -> Option<&Receipt> {
        if self.scene == Scene::Welcome {
            return None;
        }
        let replayed =
            self.receipts().into_iter().rfind(|receipt| receipt.is_scripted).map(|receipt| receipt.asked);
        let action = self.last_action().max(replayed);
        let rank = |receipt: &&Receipt| {
            let surprise = match receipt.fate {
                Fate::Lost | Fate::Stale => 3,
                _ if 1 < receipt.runs() || receipt.has_lost_majority() => 2,
                Fate::Overwritten => 1,
                _ => 0,
            };
            (surprise, receipt.asked)
        };
        let news = self
            .receipts()
            .into_iter()
            .filter(|receipt| action.is_some_and(|action| action <= receipt.changed));
        self.tapped_receipt().or_else(|| news.max_by_key(rank))
    }
}
