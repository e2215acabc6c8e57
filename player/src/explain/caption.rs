//! Describes what has just happened, in a caption above the cluster and in announcements for screen readers.

mod events;

use experiment::{Feed, Item, News};
use language::translatable;
use scenario::{Sentence, Weight};
use sim::{Action, EventKind};

use crate::text;

pub(crate) use events::{arrived, describe_last_step, headline_at, sentence_at};

/// The state of the caption above the cluster, and of the announcements for screen readers.
#[derive(Default)]
pub struct Caption {
    /// The number of the episode (such as an election or a request) that the visitor chose to show in the headline. The second value is the
    /// moment of the visitor's latest action before the choice. It is stored so that any later action cancels the choice.
    pub(crate) chosen_episode: Option<(u64, Option<sim::Moment>)>,
    /// If the visitor jumped to an episode (such as an election) from the *What happened* list, this holds the episode's number and the
    /// moment that the visitor jumped to.
    pub(crate) visited_episode: Option<(u64, sim::Moment)>,
    /// How much a screen reader announces.
    pub verbosity: Verbosity,
    /// Whether the visitor reached the current moment by stepping or jumping. If so, the announcement describes the event at this moment.
    pub is_about_step: bool,
    /// The moment that the visitor last stepped or jumped to. The visitor's actions up to this moment are already in the past, so they
    /// aren't announced as new.
    pub arrived_at: Option<sim::Moment>,
    shown: Option<Sentence>,
    /// The sentence for the latest event, if it has to wait because the caption still shows a more important event.
    waiting: Option<Sentence>,
    /// The wall-clock time since the current caption appeared.
    shown_us: u64,
    spoken: String,
    /// How many announcements have been made for screen readers. When this count changes, the page announces the text again, even if the
    /// text is the same as before.
    announcement_count: u64,
    /// The most important pending announcement, with its weight.
    pending: Option<(Weight, String)>,
    /// The wall-clock time since the last announcement.
    silent_us: u64,
    /// How many items of the run's event feed have already been processed.
    processed: u64,
}

/// How much a screen reader announces.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Verbosity {
    /// Everything in the event list.
    Everything,
    /// Screen readers announce the decisions that servers make by Raft's rules, and all events that are more important.
    #[default]
    Decisions,
    /// New leaders, faults, and actions of the visitor.
    Changes,
    /// Screen readers announce no events.
    Nothing,
}

impl Verbosity {
    /// All levels, from the most verbose to the least verbose.
    pub const ALL: [Verbosity; 4] =
        [Verbosity::Everything, Verbosity::Decisions, Verbosity::Changes, Verbosity::Nothing];

    /// The name of the level, which is also the value that is stored in the preferences.
    pub const fn name(self) -> &'static str {
        translatable(match self {
            Verbosity::Everything => "everything",
            Verbosity::Decisions => "decisions",
            Verbosity::Changes => "only leaders and faults",
            Verbosity::Nothing => "nothing",
        })
    }

    fn admits(self, weight: Weight) -> bool {
        match self {
            Verbosity::Everything => true,
            Verbosity::Decisions => Weight::Decision <= weight,
            Verbosity::Changes => Weight::Change <= weight,
            Verbosity::Nothing => false,
        }
    }
}

/// How long a caption stays before a less important caption may replace it, so that the visitor has time to read it.
const MIN_READING_US: u64 = 1_600_000;
/// The minimum time between announcements. If they came more often, a screen reader would never finish a sentence.
const MIN_ANNOUNCEMENT_GAP_US: u64 = 3_000_000;
/// The minimum time before a less important event, such as a commit, is announced. It is longer than `MIN_ANNOUNCEMENT_GAP_US`, because a
/// busy cluster commits all the time.
const MIN_ROUTINE_GAP_US: u64 = 12_000_000;

impl Caption {
    /// An empty caption with the same verbosity.
    pub(crate) fn for_next_run(&self) -> Caption {
        Caption { verbosity: self.verbosity, ..Caption::default() }
    }

    /// Chooses how much a screen reader announces.
    pub fn choose(&mut self, verbosity: Verbosity) {
        (self.verbosity, self.pending) = (verbosity, None);
    }

    /// The current caption.
    pub fn shown(&self) -> Option<&Sentence> {
        self.shown.as_ref()
    }

    /// The latest announcement.
    pub fn spoken(&self) -> &str {
        &self.spoken
    }

    /// The number of announcements.
    pub fn announcement_count(&self) -> u64 {
        self.announcement_count
    }

    /// Updates the caption with the new items in the run's event feed. If the run was rewound, shows the latest item at the new moment
    /// instead.
    pub(crate) fn sync(&mut self, feed: &Feed) {
        if feed.count() < self.processed {
            self.show_latest(feed);
        } else if self.processed < feed.count() {
            for item in feed.since(self.processed, false) {
                let Some(sentence) = sentence(item) else {
                    continue;
                };
                self.queue_announcement(spoken_weight(item, &sentence), &sentence);
                let stays = |now: &Sentence| sentence.weight < now.weight && self.shown_us < MIN_READING_US;
                if self.shown.as_ref().is_some_and(stays) {
                    self.waiting = Some(sentence);
                } else {
                    (self.shown, self.waiting, self.shown_us) = (Some(sentence), None, 0);
                }
            }
        }
        self.processed = feed.count();
    }

    /// Sets the caption to the latest sentence in `feed`. Called after a jump to another moment of the run.
    pub(crate) fn show_latest(&mut self, feed: &Feed) {
        (self.shown, self.waiting) = (feed.latest(false).find_map(sentence), None);
        self.shown_us = MIN_READING_US;
    }

    /// Advances the wall-clock timers. The caption may become replaceable, and the pending announcement is made if it is due.
    pub(crate) fn tick(&mut self, elapsed_us: u64) {
        self.is_about_step = false;
        self.shown_us += elapsed_us;
        self.silent_us += elapsed_us;
        let is_due = |(weight, _): &(Weight, String)| {
            let is_urgent = Weight::Turn <= *weight || self.verbosity == Verbosity::Everything;
            (if is_urgent { MIN_ANNOUNCEMENT_GAP_US } else { MIN_ROUTINE_GAP_US }) <= self.silent_us
        };
        if self.pending.as_ref().is_some_and(is_due) {
            self.announce();
        }
    }

    /// Shows the waiting caption and makes the pending announcement at once, because playback has stopped. The caption then describes the
    /// latest event, as it would after a jump to this moment.
    pub(crate) fn flush(&mut self) {
        if self.waiting.is_some() {
            (self.shown, self.shown_us) = (self.waiting.take(), MIN_READING_US);
        }
        self.announce();
    }

    /// Announces the most important pending item.
    fn announce(&mut self) {
        if let Some((_, words)) = self.pending.take() {
            self.announce_now(words);
        }
    }

    /// Announces the result of a visitor's action, however unimportant.
    pub(crate) fn announce_result(&mut self, words: String) {
        self.pending = None;
        if self.verbosity != Verbosity::Nothing {
            self.announce_now(words);
        }
    }

    fn announce_now(&mut self, words: String) {
        self.spoken = words;
        self.announcement_count += 1;
        self.silent_us = 0;
    }

    /// Makes `sentence` the pending announcement, unless the verbosity excludes it or a more important announcement is already pending.
    fn queue_announcement(&mut self, weight: Weight, sentence: &Sentence) {
        let is_less = |(kept, _): &(Weight, String)| weight < *kept;
        if self.verbosity.admits(weight) && !self.pending.as_ref().is_some_and(is_less) {
            self.pending = Some((weight, sentence.headline.clone()));
        }
    }
}

/// How important a sentence is for screen readers. An action on a message or a link only prepares the situation that a scenario wants to
/// show, so such an action gets the low weight `Weight::Step`.
fn spoken_weight(item: &Item, sentence: &Sentence) -> Weight {
    match &item.news {
        News::Happened(event)
            if matches!(event.kind, EventKind::Acted(Action::Message(..) | Action::Links(..))) =>
        {
            Weight::Step
        }
        _ => sentence.weight,
    }
}

/// The sentence for an item of the event feed. `None` for the text of a lesson, which is displayed elsewhere.
fn sentence(item: &Item) -> Option<Sentence> {
    match item.news {
        News::Line(..) => None,
        _ => text::sentence(item),
    }
}

#[cfg(test)]
mod tests {
    use raft::ServerId;
    use sim::{ServerAction, Setup};

    use super::*;
    use crate::Player;

    fn on_s1(action: ServerAction) -> Action {
        Action::Server(ServerId::new(1), action)
    }

    /// A player in which the visitor has just crashed S1, so that the caption has the highest weight.
    fn crashed() -> Player {
        let mut player = Player::new(Setup::default());
        player.act(on_s1(ServerAction::Crash));
        player
    }

    #[test]
    fn a_caption_stays_until_it_is_read_or_outweighed() {
        let mut player = crashed();
        let crash = player.caption.shown.clone();
        player.send(None);
        assert_eq!(player.caption.shown, crash, "a request is less important");
        player.act(on_s1(ServerAction::Restart));
        let restart = player.caption.shown.clone();
        assert_ne!(restart, crash);
        player.caption.tick(MIN_READING_US);
        player.send(None);
        assert_ne!(player.caption.shown, restart);
    }

    #[test]
    fn a_crash_is_announced_at_once_and_later_events_less_often() {
        let Player { mut caption, mut run, .. } = crashed();
        let first = caption.spoken().to_owned();
        assert_ne!(first, "", "actions are announced at once");
        caption.tick(MIN_READING_US);
        run.act(on_s1(ServerAction::Restart)).unwrap();
        caption.sync(run.feed());
        caption.tick(MIN_ANNOUNCEMENT_GAP_US - MIN_READING_US - 1);
        assert_eq!(caption.spoken(), first);
        caption.tick(1);
        assert_ne!(caption.spoken(), first);
    }

    #[test]
    fn actions_of_the_visitor_are_always_announced_unless_speech_is_off() {
        for verbosity in Verbosity::ALL {
            let mut player = Player::new(Setup::default());
            player.caption.choose(verbosity);
            player.send(None);
            player.act(on_s1(ServerAction::Crash));
            assert_eq!(
                player.caption.announcement_count(),
                if verbosity == Verbosity::Nothing { 0 } else { 2 },
                "{verbosity:?}"
            );
        }
    }

    #[test]
    fn when_time_stops_the_caption_is_about_the_latest_event() {
        let mut player = Player::new(Setup::default());
        player.set_playing(true);
        while player.caption.waiting.is_none() {
            player.frame(16_667, &mut |_| {});
            player.settle();
        }
        player.set_playing(false);
        assert_eq!(player.caption.shown, player.run.feed().latest(false).find_map(sentence));
    }
}
