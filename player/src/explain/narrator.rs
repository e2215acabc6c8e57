//! Produces the headline for a run without a lesson. The headline describes one episode, such as an election or a request.

use sim::Moment;

use crate::Player;
use crate::account::words::{Voice, Words, headline};
use crate::account::{Account, Episode};

impl Player {
    /// The summary of the run up to its current moment, as a list of episodes such as elections and requests. `None` for a run that replays
    /// a trace of another Raft implementation.
    pub fn account(&self) -> Option<&Account> {
        Account::of(&self.run)
    }

    /// Gives the run a summary (`Account`) if it has none yet. This is needed when the [code for summaries](crate::account::link) was
    /// loaded after the run began.
    pub fn attach_account(&mut self) {
        if !self.is_under_way() {
            Account::attach_to(&mut self.run);
        }
    }

    /// The moment of the visitor's latest action. The example writes that the page sends don't count.
    pub fn last_action(&self) -> Option<Moment> {
        self.account()?.last_action()
    }

    /// Jumps to `moment`, which belongs to the episode (such as an election or a request) with this `number`. The headline describes that
    /// episode for as long as the run stays at that moment.
    pub fn visit_episode(&mut self, number: u64, moment: Moment, opens_decision: bool) {
        self.deselect();
        if opens_decision {
            self.go_to_decision(moment)
        } else {
            self.go_to_moment(moment)
        }
        self.caption.visited_episode = Some((number, moment.max(self.beginning())));
    }

    /// Undoes the selection made by `visit_episode`, so that the player again chooses automatically which election, request or other
    /// episode the headline describes.
    pub fn end_visit(&mut self) {
        self.caption.visited_episode = None;
    }

    /// Makes the headline describe the request with this [number](experiment::Receipt::number), until the visitor acts again.
    pub fn tap_receipt(&mut self, number: u64) {
        let episode = self.account().and_then(|account| account.request(number));
        self.caption.chosen_episode = episode.map(|episode| (episode.number, self.last_action()));
        self.end_visit();
    }

    /// The election, request or other episode that the page currently focuses on. The headline, the tally and the outlines drawn in the
    /// logs all refer to this episode.
    pub fn subject(&self) -> Option<&Episode> {
        let account = self.account()?;
        let chosen = self.caption.chosen_episode.filter(|(_, action)| *action == account.last_action());
        let visited = self.caption.visited_episode.filter(|(_, moment)| *moment == self.run.moment());
        let number = visited.map(|(number, _)| number).or(chosen.map(|(number, _)| number));
        number
            .and_then(|number| account.episode(number))
            .or_else(|| (crate::account::code()?.subject)(account))
    }

    /// The record (`Receipt`) of the request that the headline describes. `None` if the headline is about something else, or about one of
    /// the page's example writes.
    pub fn subject_receipt(&self) -> Option<&experiment::Receipt> {
        Some(&self.subject().filter(|episode| !episode.is_by_page())?.request()?.receipt)
    }

    /// The text of the headline that describes the run at its current moment.
    pub fn narration(&self, voice: Voice) -> Words {
        headline(self.subject(), &self.run, voice)
    }
}
