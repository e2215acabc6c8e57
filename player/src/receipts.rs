//! Finds the visitor's own requests. A `Receipt` records a request and what became of it.

use experiment::{Fate, Feat, Feats, Receipt};
use raft::ClientId;
use sim::{Client, World};

use crate::account::Author;
use crate::{Player, Scene};

/// Whether `client` is one of the clients that send the visitor's requests in free play. These are one-shot clients: they never retry by
/// themselves.
pub fn is_visitors(client: ClientId) -> bool {
    Client::is_one_shot(client) && client != World::START_PAGE
}

impl Player {
    /// Whether the visitor is in free play, which means that they use the playground's own Raft implementation without a scenario.
    pub fn is_free_play(&self) -> bool {
        self.scene == Scene::Frame
            && !self.has_scenario()
            && self.world().setup().trace.is_none()
            && !self.has_guests()
    }

    /// Whether the visitor is looking at an embedded moment of free play, and hasn't chosen *Try it yourself* yet.
    pub fn only_watches(&self) -> bool {
        self.shows.moment && self.is_free_play()
    }

    /// Whether the visitor's client stands for someone else: the visitor only watches, or the host page's author sent the latest request.
    pub fn shows_recorded_client(&self) -> bool {
        let is_recorded = || {
            let account = self.account().filter(|account| !account.recording.is_empty())?;
            Some(account.request(self.receipts().last()?.number)?.author()? == Author::Recording)
        };
        self.only_watches() || is_recorded() == Some(true)
    }

    /// Whether this client's latest request came from the open scenario, before the visitor did anything.
    pub fn is_request_of_scenario(&self, client: raft::ClientId) -> bool {
        let Some(asked) = self.run.operations().latest(client).filter(|_| self.has_scenario()) else {
            return false;
        };
        self.manual_actions().all(|moment| asked.called.events < moment.events)
    }

    /// Whether a class is shown anything other than free play. The page then has only the text, the picture and the remote's buttons.
    pub fn presents_lesson(&self) -> bool {
        self.shows.to_class && !self.is_free_play()
    }

    /// The requests that belong to the client labeled *You* in the picture, in the order in which they were sent.
    pub fn receipts(&self) -> Vec<&Receipt> {
        let replays_taps = self.replays_taps();
        let is_own = |receipt: &&Receipt| {
            (replays_taps || !receipt.is_scripted)
                && (is_visitors(receipt.client) || receipt.client == self.request.client)
        };
        self.run.chronicle().receipts().filter(is_own).collect()
    }

    /// The suggested experiments ("things to try") that the visitor has completed in this run.
    pub fn feats(&self) -> Feats {
        let mut feats = self.run.chronicle().feats();
        // `chronicle().feats()` doesn't count committed writes from the first client, `C1`, because the page itself writes as that client.
        // If the visitor's requests also come from `C1`, count such a write here.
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
