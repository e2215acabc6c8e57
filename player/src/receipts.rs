//! The visitor's own requests.

use experiment::{Fate, Feat, Feats, Receipt};
use raft::ClientId;
use sim::{Client, World};

use crate::{Player, Scene};

/// Whether a client is one of those that send the visitor's taps.
pub fn is_visitors(client: ClientId) -> bool {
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
            self.request.is_watched.get() && self.subject_receipt().is_some_and(is_done),
        );
        feats
    }
}

#[cfg(test)]
mod tests;
