//! Turns a run's summary (`Account`) into text. All text about episodes is produced here, so that the headline, the *What happened* list
//! and figures agree.
//!
//! The text for an episode that has ended depends only on that episode, so it stays true as the run continues. The text for an unfinished
//! episode also says what blocks it, if anything. The `present` module adds facts that are only true at the run's current moment.

pub mod caption;
mod deeds;
mod election;
pub mod facts;
mod messages;
mod others;
mod plain;
mod present;
mod repair_steps;
mod request;
pub mod rows;
mod title;

use experiment::Experiment;
use language::{gap, tr, translated};
use raft::{Flaw, ServerId};
use scenario::{Sentence, flaw_does, narrate, narrate_verdict};
use sim::{Event, EventKind, World};

use super::{Episode, Hindrance, Kind, Motive, Obstacle, Outlook, Remedy, StaleLog};
pub(crate) use present::headline;

/// The text that describes an episode (one item in a run's summary, such as an election or a request).
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Words {
    /// One sentence that fits on one line on a laptop, and on two lines on a phone.
    pub headline: String,
    /// The main reason for the outcome. If the episode is unfinished, this text says what the episode is waiting for.
    pub detail: String,
    /// The progress of an unfinished episode. This text keeps changing, so screen readers don't announce it.
    pub progress: String,
}

/// The audience that a text is written for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Voice {
    /// The visitor who controls the cluster. The text addresses them as the sender of the requests, and may suggest what to do next.
    Visitor,
    /// A visitor who hasn't learned about Raft's terms and logs yet.
    Beginner,
    /// The reader of a figure (a captioned sequence of pictures), who hasn't performed any of the actions.
    Reader,
}

impl Words {
    fn new(headline: String, detail: String) -> Words {
        Words { headline, detail, progress: String::new() }
    }

    fn of_sentence(sentence: Sentence) -> Words {
        Words::new(tr!("{}.", sentence.headline), sentence.detail)
    }

    fn of_event(kind: EventKind) -> Words {
        narrate(&Event { at: raft::Time::ZERO, step: 0, kind }).map(Words::of_sentence).unwrap_or_default()
    }

    /// The gray line below the headline.
    pub fn gray_line(&self) -> String {
        joined([self.detail.clone(), self.progress.clone()])
    }
}

/// The sentence for an action. It addresses the visitor ("You crashed S1.") if `is_by_visitor`, and otherwise only says what happened.
pub fn of_action(action: &sim::Action, is_by_visitor: bool) -> String {
    if is_by_visitor { deeds::you_did(action) } else { deeds::what_happened(action) }
}

impl Episode {
    /// Describes what happened in the episode, and why. If the episode is unfinished, describes its state at the run's current moment
    /// instead.
    pub fn words(&self, run: &Experiment, voice: Voice) -> Words {
        let speaker = Speaker::new(self, run, voice);
        match voice {
            Voice::Beginner => speaker.for_beginner(),
            Voice::Visitor | Voice::Reader => speaker.words(),
        }
    }
}

/// An episode (such as an election or a request), with the context that is needed to describe it.
struct Speaker<'a> {
    episode: &'a Episode,
    run: &'a Experiment,
    world: &'a World,
    outlook: Outlook,
    voice: Voice,
}

impl<'a> Speaker<'a> {
    fn new(episode: &'a Episode, run: &'a Experiment, voice: Voice) -> Speaker<'a> {
        Speaker { episode, run, world: run.world(), outlook: episode.outlook(run), voice }
    }

    fn words(&self) -> Words {
        match &self.episode.kind {
            Kind::Election(election) => self.election(election),
            Kind::Request(request) => self.request(request),
            Kind::Repair(repair) => self.repair(repair),
            &Kind::StepDown { leader, term, reason, message, origin } => {
                others::step_down(leader, term, reason, message, origin)
            }
            Kind::Membership(change) => self.membership(change),
            Kind::Action { action, effect } => self.action(action, *effect),
            Kind::Message(message) => self.message(message),
            Kind::Failure { event, .. } => Words::of_event(event.clone()),
            Kind::Violation { index } => {
                Words::of_sentence(narrate_verdict(&self.run.judges().violations()[*index]))
            }
        }
    }

    /// How long the episode has taken.
    fn duration(&self) -> String {
        crate::text::duration(self.episode.duration(self.world.now()))
    }

    /// Describes what blocks a client request, the repair of a follower's log, or a membership change. Empty if nothing blocks it.
    fn obstacle(&self) -> String {
        let advice = |advice: String| if self.voice == Voice::Reader { String::new() } else { advice };
        match (self.outlook.hindrances.first(), self.outlook.remedy) {
            (Some(&Hindrance { server, obstacle }), Some(Remedy::Write)) => {
                joined([obstacle_of(server, obstacle, self.world), advice(tr!("Send one."))])
            }
            (Some(&Hindrance { server, obstacle }), _) => obstacle_of(server, obstacle, self.world),
            (None, Some(Remedy::Release)) => {
                tr!("The message is held until it is released.")
            }
            (None, _) => String::new(),
        }
    }
}

/// Formats a count as in *2 of 5 servers*. Learners and removed servers don't count, so if there are any, the text says *voters* instead.
fn share(count: u32, voters: u32, world: &World) -> String {
    if voters as usize == world.hosts().len() {
        tr!("{count} of {voters} servers")
    } else {
        tr!("{count} of {voters} voters")
    }
}

fn obstacle_of(server: ServerId, obstacle: Obstacle, world: &World) -> String {
    match obstacle {
        Obstacle::TooFew { reached, voters } if 2 * reached > voters => {
            tr!(
                "{server} needs a majority of both the old and the new members. It can't reach both majorities."
            )
        }
        Obstacle::TooFew { reached, voters } => {
            tr!(
                "{server} needs a majority, but can reach only {}, including itself.",
                share(reached, voters, world)
            )
        }
        Obstacle::LogBehind { log } => stale_log(server, log),
        Obstacle::Ignored => tr!("The others still hear their leader, so they ignore {server}."),
        Obstacle::NoReplies => {
            tr!("{server}'s messages arrive, but it doesn't get replies from a majority.")
        }
        Obstacle::Paused => tr!("{server} is paused."),
        Obstacle::EarlierTerm => {
            tr!("The entry is from an earlier term, so {server} can't commit it until there is a new write.")
        }
        Obstacle::LacksEntry => {
            tr!("The leader {server} doesn't have the entry, so a new write will replace it.")
        }
        Obstacle::NoCommitInTerm => {
            tr!("A new leader may have missed a commit, so {server} must first commit a write.")
        }
        Obstacle::KeepsDoomedEntry => tr!("{server} still has the entry, but it can never be committed."),
        Obstacle::LostEntries => {
            tr!("{server} lost entries that it had confirmed. This leader only resends them in a snapshot.")
        }
    }
}

/// Like [`stale_log`], for an election that is over. The candidate may have caught up since.
fn stale_log_then(server: ServerId, log: StaleLog) -> String {
    match log {
        StaleLog::Empty { voter } => tr!("{server}'s log was empty, and {voter}'s wasn't."),
        StaleLog::OlderTerm { voter, own, theirs } => {
            tr!("{server}'s log ended in term {own}, and {voter}'s in term {theirs}.")
        }
        StaleLog::Shorter { voter, .. } | StaleLog::ShorterWithFlaw { voter } => {
            tr!("{server}'s log was shorter than {voter}'s.")
        }
    }
}

/// Explains why a candidate's log is too old. A voter compares the last terms first, and the lengths only if the terms are equal (§5.4.1).
fn stale_log(server: ServerId, log: StaleLog) -> String {
    match log {
        StaleLog::Empty { voter } => tr!("{server}'s log is empty, and {voter}'s isn't."),
        StaleLog::OlderTerm { voter, own, theirs } => {
            tr!("{server}'s log ends in term {own}, and {voter}'s in term {theirs}.")
        }
        StaleLog::Shorter { voter, term } => {
            tr!("{server}'s log ends in term {term} like {voter}'s, but is shorter.")
        }
        StaleLog::ShorterWithFlaw { voter } => {
            tr!("{server}'s log is shorter than {voter}'s, and with the rule off, only the length counts.")
        }
    }
}

/// Why a server has begun a new term.
fn why_it_stood(server: ServerId, motive: Motive) -> String {
    match motive {
        Motive::Removed => tr!("{server} doesn't know that it was removed, so it started a new term."),
        Motive::CutOff => tr!("{server} couldn't hear the leader, so it started a new term."),
        Motive::Forced => tr!("{server} was forced to time out, so it started a new term."),
        Motive::Handover => tr!("The leader handed over to {server}, which started a new term."),
        Motive::TimedOut => tr!("{server}'s timer ran out, so it started a new term."),
    }
}

/// Explains a safety failure by naming a flaw (a deliberate bug) that is switched on. If several flaws are on, `likely` is preferred.
fn why_broken(likely: Flaw, world: &World) -> String {
    match world.setup().flaws().iter().min_by_key(|flaw| *flaw != likely) {
        Some(flaw) => with_rule_off(flaw),
        None => tr!("Raft is only safe if servers follow every rule and disks keep their data."),
    }
}

fn with_rule_off(flaw: Flaw) -> String {
    tr!("With the rule off, {}.", translated(flaw_does(flaw)))
}

/// Joins sentences into one text, skipping empty strings.
pub fn joined(sentences: impl IntoIterator<Item = String>) -> String {
    sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect::<Vec<_>>().join(gap())
}
