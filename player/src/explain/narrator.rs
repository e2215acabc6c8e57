//! The headline of a run without a lesson: which episode it is about, and what it says.

use sim::Moment;

use crate::Player;
use crate::account::words::{Voice, Words, headline};
use crate::account::{Account, Episode};

impl Player {
    /// The account of the run up to the cursor. The log of another implementation has none.
    pub fn account(&self) -> Option<&Account> {
        Account::of(&self.run)
    }

    /// When the visitor has acted last. The page's own writes don't count.
    pub fn last_action(&self) -> Option<Moment> {
        self.account()?.last_action()
    }

    /// Makes the episode with this number the subject, until the visitor acts again. `None` leaves the choice to the account.
    pub fn choose_episode(&mut self, number: Option<u64>) {
        self.caption.chosen_episode = number.map(|number| (number, self.last_action()));
    }

    /// Makes the request with this [number](experiment::Receipt::number) the subject.
    pub fn tap_receipt(&mut self, number: u64) {
        let episode = self.account().and_then(|account| account.request(number));
        self.choose_episode(episode.map(|episode| episode.number));
    }

    /// The episode that the headline, the tally and the frames in the logs are about.
    pub fn subject(&self) -> Option<&Episode> {
        let account = self.account()?;
        let chosen = self.caption.chosen_episode.filter(|(_, action)| *action == account.last_action());
        chosen.and_then(|(number, _)| account.episode(number)).or_else(|| account.subject())
    }

    /// The request that is the subject, if one is.
    pub fn subject_receipt(&self) -> Option<&experiment::Receipt> {
        Some(&self.subject().filter(|episode| !episode.is_by_page())?.request()?.receipt)
    }

    /// What the headline says now.
    pub fn narration(&self, voice: Voice) -> Words {
        headline(self.subject(), &self.run, voice)
    }
}
