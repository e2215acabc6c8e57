//! Builds the headline above the cluster. It combines the text of one episode (such as an election or a request) with other facts that are
//! worth knowing at the run's current moment.

use experiment::{Experiment, Fate};
use language::{tr, width};
use sim::{Host, Status, World};

use super::{Speaker, Voice, Words, joined, repair_steps};
use crate::account::{Account, Author, ElectionOutcome, Episode, Kind, Obstacle};
use crate::{Commits, Remark, Situation};

/// How many characters fit on the gray line below the headline.
const MAX_DETAIL: usize = 140;

/// The text above the picture of the cluster. It describes the episode `subject`, such as an election. If `subject` is `None`, it describes
/// the current state of the cluster.
pub(crate) fn headline(subject: Option<&Episode>, run: &Experiment, voice: Voice) -> Words {
    let situation = Situation::of(run.world());
    let Some(episode) = subject else {
        let headline = match situation {
            Situation::Led(leader, ..) if voice == Voice::Beginner => tr!("{} is the leader.", leader),
            _ => tr!("{}.", situation.headline()),
        };
        return Words::new(
            headline,
            held_back(run, voice).unwrap_or_else(|| how_it_stands(situation, voice)),
        );
    };
    if let Some(words) = step_of_repair(episode, run, voice) {
        return words;
    }
    let mut words = episode.words(run, voice);
    if episode.is_open() || episode.is_harm() {
        return words;
    }
    if let Some(reminder) = reminder(episode, run, voice) {
        let both = joined([words.detail, reminder.clone()]);
        words.detail = if width(&both) <= MAX_DETAIL { both } else { reminder };
    } else if words.detail.is_empty() && matches!(episode.kind, Kind::Action { .. }) {
        words.detail = after_action(situation, voice);
    }
    words
}

/// The latest step of a repair that is making progress. Whatever else is going on takes the gray line: other repairs, and the visitor's
/// request.
fn step_of_repair(episode: &Episode, run: &Experiment, voice: Voice) -> Option<Words> {
    const MAX_OTHERS: usize = 2;
    let Kind::Repair(repair) = &episode.kind else { return None };
    let account = Account::of(run)?;
    let is_active = account.active_repairs().any(|(active, _)| active.number == episode.number);
    if voice != Voice::Visitor || !is_active || episode.outlook(run).is_blocked() {
        return None;
    }
    let mut words = repair_steps::latest(repair)?;
    if repair.is_complete {
        words.detail = episode.words(run, voice).detail;
    }
    let repairs = account.active_repairs().filter(|(other, _)| other.number != episode.number);
    let request = account.subject_apart_from_repairs().filter(|other| other.request().is_some());
    let others = repairs.filter_map(|(_, other)| repair_steps::latest(other));
    let others = others.chain(request.map(|request| request.words(run, voice)));
    let progress = joined(others.take(MAX_OTHERS).map(|words| words.headline));
    if !progress.is_empty() {
        words = Words { detail: String::new(), progress, ..words };
    }
    Some(words)
}

/// Says why an entry isn't committed although a majority has it.
fn held_back(run: &Experiment, voice: Voice) -> Option<String> {
    let (leader, entry) = Commits::of(run).held_back().filter(|_| voice != Voice::Beginner)?;
    Some(tr!(
        "Entry {} is on a majority, but it's from term {}. {} commits it only with a new entry (§5.4.2).",
        entry.index,
        entry.term,
        leader
    ))
}

fn how_it_stands(situation: Situation, voice: Voice) -> String {
    let is_about_logs = matches!(
        situation,
        Situation::Led(
            ..,
            Remark::Conflict(..) | Remark::Behind(_) | Remark::Forgetful(_) | Remark::Unaware(_)
        ) | Situation::TwoLeaders(..)
    );
    if voice == Voice::Beginner && is_about_logs { String::new() } else { situation.detail() }
}

/// The line below the headline, after an action that had no notable consequence such as an election. There is little to say about such an
/// action, so the line describes the state of the cluster.
fn after_action(situation: Situation, voice: Voice) -> String {
    match situation {
        Situation::Led(.., Remark::Crashed(_)) => {
            tr!("The cluster works as long as its leader can reach a majority.")
        }
        Situation::Led(leader, .., Remark::None | Remark::Cut) => tr!("{} is the leader.", leader),
        Situation::Led(leader, ..) if voice == Voice::Beginner => tr!("{} is the leader.", leader),
        Situation::Led(..) => situation.detail(),
        _ => joined([tr!("{}.", situation.headline()), how_it_stands(situation, voice)]),
    }
}

/// A reminder of something that the visitor could overlook while the headline shows a finished episode, such as a request that is still
/// waiting.
fn reminder(subject: &Episode, run: &Experiment, voice: Voice) -> Option<String> {
    if voice == Voice::Beginner {
        return None;
    }
    let account = Account::of(run)?;
    let others = account.episodes().rev().filter(|other| other.number != subject.number);
    let of_request = others
        .filter(|other| matches!(other.author(), Some(Author::Visitor | Author::Recording)))
        .find_map(|other| unfinished_request(other, account, run));
    held_back(run, voice).or(of_request).or_else(|| about_leaders(subject, run))
}

fn unfinished_request(episode: &Episode, account: &Account, run: &Experiment) -> Option<String> {
    let receipt = &episode.request()?.receipt;
    let speaker = Speaker::new(episode, run, Voice::Visitor);
    let name = || speaker.name(receipt.operation);
    let hindrance =
        speaker.outlook.hindrances.first().map(|hindrance| (hindrance.server, hindrance.obstacle));
    let is_own = episode.author() == Some(Author::Visitor);
    match (receipt.fate, hindrance) {
        (Fate::Untold, _) if is_own && account.last_action() <= episode.end => {
            Some(tr!("{} was also committed, but you got no answer. What if you ask again?", name()))
        }
        (Fate::Waiting, Some(_)) => Some(tr!("{} is still waiting at {}.", name(), receipt.server)),
        (_, Some((leader, Obstacle::EarlierTerm))) => {
            Some(tr!("{} is from an earlier term. Send a new write so that {leader} can commit it.", name()))
        }
        (_, Some((leader, Obstacle::LacksEntry))) => {
            Some(tr!("{} isn't in {leader}'s log. Send a new write to replace it.", name()))
        }
        _ => None,
    }
}

fn about_leaders(subject: &Episode, run: &Experiment) -> Option<String> {
    let world = run.world();
    let leader = world.host(world.leader()?)?;
    let has_won =
        matches!(subject.election().and_then(|election| election.outcome), Some(ElectionOutcome::Won { .. }));
    // After all servers have restarted, none of them knows what is committed.
    let has_values = |host: &Host| host.key_value().iter().next().is_some();
    let has_no_values =
        !world.hosts().iter().any(has_values) && run.chronicle().committed().1 > leader.last_commit_index();
    match subject.kind {
        Kind::Election(_) if has_won && has_no_values && leader.log().last_term() < leader.term() => {
            Some(tr!("The entries are still on disk. Commit a new write to bring the values back."))
        }
        Kind::Election(_) => old_leader(world),
        Kind::StepDown { .. } => Some(tr!("{} leads term {}.", leader.id(), leader.term())),
        _ => None,
    }
}

/// A sentence about a leader of an earlier term that hasn't heard about the latest term yet, if there is such a leader.
pub(super) fn old_leader(world: &World) -> Option<String> {
    let latest = world.leader()?;
    let is_old = |host: &&Host| {
        host.status() == Status::Leader && Some(host.term()) < world.host(latest).map(Host::term)
    };
    let old = world.hosts().iter().find(is_old)?;
    Some(tr!("{} hasn't heard about the new term and still leads term {}.", old.id(), old.term()))
}
