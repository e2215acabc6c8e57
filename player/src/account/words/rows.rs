//! The rows of the *What happened* list: one row for each thing that happened, in chronological order and with the run's virtual time.
//!
//! Each number in a row is labeled with what it measures. A row counts only the messages that belong to its episode (`own_messages.rs`).

use experiment::{Experiment, Fate};
use language::tr;
use raft::{LogIndex, Reason, Time};
use sim::{Action, ClusterAction, LinkAction, Moment};

use super::{Speaker, Voice, Words, deeds, joined, of_action};
use crate::account::episode::on_the_clock;
use crate::account::{
    Account, Author, Cause, Copies, Election, ElectionOutcome, Episode, KeyMoment, Kind, Milestone, Request,
    Retry,
};
use crate::text::{duration, operation, servers, thousands};

/// If at least this many settings change at once, the list assumes that the visitor chose a preset, and shows the changes in a single row.
const MIN_PRESET: usize = 3;

/// When a row's event happened, relative to the cursor (the run's current moment).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum When {
    /// The event happened at this moment, which is the run's current moment or earlier.
    Past(Moment),
    /// What the row describes is still in progress at the run's current moment.
    Now,
    /// The event happens at this moment, which is after the run's current moment because the visitor has rewound the run.
    Later(Moment),
}

/// A row of the *What happened* list.
#[derive(Clone, PartialEq, Debug)]
pub struct Row<'a> {
    /// The episode (such as an election or a request) that the row describes.
    pub episode: &'a Episode,
    /// The row's index among the rows of the same episode.
    pub part: usize,
    /// If the row is about the retry of a write, the index of the log entry that the retry created.
    retry: Option<LogIndex>,
    /// Whether the row is about the action that began its episode, rather than about the episode's outcome.
    pub is_action: bool,
    /// When the row's event happened.
    pub when: When,
    /// What happened.
    pub headline: String,
    /// Why the row's event happened.
    pub detail: String,
    /// Durations and message counts, each with a label, as in *8 vote messages*.
    pub numbers: Vec<String>,
}

impl Row<'_> {
    /// The important steps (`KeyMoment`) to list under this row. If the row is about the retry of a write, these are only the steps that
    /// concern the retry's own log entry. Any other row gets the remaining steps of its episode.
    pub fn key_moments(&self) -> impl Iterator<Item = &KeyMoment> {
        let retries = self.episode.request().map_or(&[][..], |request| &request.retries);
        let retry_of = move |key: &KeyMoment| match key.milestone {
            Milestone::Decided {
                reason: Reason::AppendedCommand { index, .. } | Reason::SkippedDuplicate { index, .. },
                ..
            } => retries.iter().map(|retry| retry.index).find(|retry| *retry == index),
            _ => None,
        };
        self.episode.key_moments.iter().filter(move |key| !self.is_action && retry_of(key) == self.retry)
    }
}

/// The rows for the run's current branch: what has happened, what is in progress, and, after a rewind, what happens later.
pub fn rows(run: &Experiment) -> Vec<Row<'_>> {
    let Some((now, whole)) = Account::of(run).zip(Account::at_end_of(run)) else { return Vec::new() };
    let mut rows = Vec::new();
    for episode in whole.episodes().filter(|episode| !episode.has_come_to_nothing()) {
        let first = rows.len();
        let request = request_for_change(episode, run);
        rows.extend(dated_rows(episode, run));
        let has_past = rows[first..].iter().any(|row: &Row| matches!(row.when, When::Past(_)));
        if let Some(open) = now.episode(episode.number).filter(|open| open.is_open() && !has_past) {
            rows.push(row_for_now(open, run));
        } else if rows.len() == first && episode.start > run.moment() && request.is_none() {
            rows.push(row(
                episode,
                When::Later(episode.start),
                Words::new(beginning_of(episode), String::new()),
            ));
        }
        rows.extend(request);
        (0..).zip(&mut rows[first..]).for_each(|(part, row)| row.part = part);
    }
    let order = sim::sorted_places(rows.iter().map(|row| place_of(row, run.moment())));
    merge_gestures(order.map(|index| rows[index].clone()))
}

/// The sort key of a row. Within one step, causes sort before their effects: first an action, then a membership change, then a step-down,
/// and then everything else.
fn place_of(row: &Row, cursor: Moment) -> u64 {
    let (moment, rank) = match (row.when, &row.episode.kind) {
        (When::Now, _) => (cursor, 4),
        (When::Past(moment) | When::Later(moment), _) if row.is_action => (moment, 0),
        (When::Past(moment) | When::Later(moment), Kind::Action { .. }) => (moment, 0),
        (When::Past(moment) | When::Later(moment), Kind::Membership(_)) => (moment, 1),
        (When::Past(moment) | When::Later(moment), Kind::StepDown { .. }) => (moment, 2),
        (When::Past(moment) | When::Later(moment), _) => (moment, 3),
    };
    5 * moment.events + rank
}

fn row(episode: &Episode, when: When, words: Words) -> Row<'_> {
    Row {
        episode,
        part: 0,
        retry: None,
        is_action: false,
        when,
        headline: words.headline,
        detail: words.detail,
        numbers: Vec::new(),
    }
}

fn when(moment: Moment, run: &Experiment) -> When {
    if moment <= run.moment() { When::Past(moment) } else { When::Later(moment) }
}

/// The row for the action that began a membership change. Unlike other actions, it has no episode of its own.
fn request_for_change<'a>(episode: &'a Episode, run: &Experiment) -> Option<Row<'a>> {
    let (Kind::Membership(_), Cause::Action(deed)) = (&episode.kind, &episode.cause) else { return None };
    let words = Words::new(of_action(&deed.action, deed.author == Author::Visitor), String::new());
    Some(Row { is_action: true, ..row(episode, when(episode.start, run), words) })
}

/// The rows for the outcomes that `episode` has reached by the end of the current branch. Each of these rows has a time.
fn dated_rows<'a>(episode: &'a Episode, run: &Experiment) -> Vec<Row<'a>> {
    if let Some(request) = episode.request().filter(|request| request.commit.is_some()) {
        return rows_of_write(episode, request, run);
    }
    let Some(end) = episode.end else { return Vec::new() };
    let mut words = match &episode.kind {
        // The details of a violation are only available once the run has reached it. So a violation after the current moment gets a generic
        // text.
        Kind::Violation { .. } if end > run.moment() => Words::new(tr!("A guarantee breaks."), String::new()),
        _ => episode.words(run, Voice::Visitor),
    };
    let mut numbers = Vec::new();
    match &episode.kind {
        Kind::Action { action, .. } if episode.author() == Some(Author::Visitor) => {
            words.headline = deeds::you_did(action);
        }
        Kind::Election(election) => {
            if let Some(ElectionOutcome::Won { leader, term, .. }) = election.outcome {
                words.headline = tr!("{leader} won the election for term {term}.");
            }
            numbers = numbers_of_election(election, end);
        }
        Kind::Request(request) if request.receipt.answer.is_some() => {
            numbers.push(tr!("{} from sending to answer", duration(episode.duration(end.at))));
        }
        _ => {}
    }
    vec![Row { numbers, ..row(episode, when(end, run), words) }]
}

/// The rows of a committed write: one for the commit, one for each retry, and one more if the write was later lost.
fn rows_of_write<'a>(episode: &'a Episode, request: &Request, run: &Experiment) -> Vec<Row<'a>> {
    let Some(commit) = request.commit else { return Vec::new() };
    let speaker = Speaker::new(episode, run, Voice::Visitor);
    let receipt = &request.receipt;
    let tells_only_commit = receipt.runs() <= 1
        && request.retries.is_empty()
        && matches!(receipt.fate, Fate::Done | Fate::Untold);
    let name = speaker.name(receipt.operation);
    let words = if tells_only_commit {
        speaker.words()
    } else {
        Words::new(tr!("{name} is committed."), speaker.majority_had_it(request))
    };
    let after = |time| duration(on_the_clock(episode.start.at, time));
    let time = match end_of_search(episode).filter(|found| *found <= commit.moment.at) {
        Some(found) => {
            tr!("{} to commit, including {} to find the leader", after(commit.moment.at), after(found))
        }
        None => tr!("{} from sending to commit", after(commit.moment.at)),
    };
    let messages = messages_of_write(request.copies);
    let mut rows = vec![Row {
        numbers: [time].into_iter().chain(messages).collect(),
        ..row(episode, when(commit.moment, run), words)
    }];
    rows.extend(request.retries.iter().map(|retry| Row {
        retry: Some(retry.index),
        ..row(episode, when(retry.moment, run), of_retry(request, *retry))
    }));
    if receipt.fate == Fate::Lost {
        rows.push(row(episode, when(receipt.changed, run), speaker.words()));
    }
    rows
}

/// When a write reached the leader, if its client had first asked another server.
fn end_of_search(episode: &Episode) -> Option<Time> {
    let Milestone::Acted(Action::Cluster(ClusterAction::Request { via, .. })) =
        episode.key_moments.first()?.milestone
    else {
        return None;
    };
    let (leader, time) = episode.key_moments.iter().find_map(|key| match key.milestone {
        Milestone::Decided { server, reason: Reason::AppendedCommand { .. } } => {
            Some((server, key.moment.at))
        }
        _ => None,
    })?;
    (via != Some(leader)).then_some(time)
}

fn of_retry(request: &Request, retry: Retry) -> Words {
    let write = operation(request.receipt.operation);
    if retry.has_run {
        let why = tr!("To a leader, a retry looks like a new request. Sessions prevent this (§8).");
        Words::new(tr!("The retry of {write} ran again, as entry {}.", retry.index), why)
    } else {
        let why = tr!("The client's session shows that the write has already run (§8).");
        Words::new(tr!("The retry of {write} was skipped, as entry {}.", retry.index), why)
    }
}

fn messages_of_write(copies: Copies) -> Option<String> {
    Some(match copies.count() {
        0 => return None,
        _ if copies.is_shared => tr!("messages shared with other entries"),
        count if copies.has_resends => tr!("{} plus resends", between_servers(count.into())),
        count => between_servers(count.into()),
    })
}

fn between_servers(count: u64) -> String {
    match count {
        1 => tr!("1 message between servers"),
        _ => tr!("{} messages between servers", thousands(count)),
    }
}

fn numbers_of_election(election: &Election, until: Moment) -> Vec<String> {
    let leaderless = duration(election.leaderless(until.at));
    let time = (!election.gaps.is_empty()).then(|| match election.outcome {
        Some(ElectionOutcome::Prevailed { .. }) => tr!("{leaderless} without a majority"),
        _ => tr!("{leaderless} without a leader"),
    });
    let messages = match election.vote_messages {
        0 => None,
        1 => Some(tr!("1 vote message")),
        count => Some(tr!("{} vote messages", thousands(count))),
    };
    time.into_iter().chain(messages).chain(why_more_messages(election)).collect()
}

/// Says why an election took more than one round of vote messages, if it did.
fn why_more_messages(election: &Election) -> Option<String> {
    let attempts = election.campaigns + election.pre_votes;
    let candidates = servers(election.candidates);
    if attempts < 2 {
        None
    } else if attempts == election.candidates.len() {
        Some(tr!("{candidates} asked for votes"))
    } else if election.pre_votes > 0 {
        Some(tr!("{candidates} asked for votes {attempts} times in all, including pre-votes"))
    } else {
        Some(tr!("{candidates} asked for votes {attempts} times"))
    }
}

fn row_for_now<'a>(episode: &'a Episode, run: &Experiment) -> Row<'a> {
    let numbers = match &episode.kind {
        Kind::Election(election) => numbers_of_election(election, run.moment()),
        Kind::Request(_) => vec![tr!("{} since sending", duration(episode.duration(run.world().now())))],
        _ => Vec::new(),
    };
    Row { numbers, ..row(episode, When::Now, episode.words(run, Voice::Visitor)) }
}

/// The headline for an unfinished episode that begins after the run's current moment. The headline describes only the beginning, because
/// the state of an unfinished episode can only be computed for the current moment.
fn beginning_of(episode: &Episode) -> String {
    match &episode.kind {
        Kind::Request(request) if request.receipt.operation.is_read() => tr!("A read is sent."),
        Kind::Request(request) => tr!("The write {} is sent.", operation(request.receipt.operation)),
        Kind::Election(election) if election.candidates.is_empty() => tr!("The cluster loses its leader."),
        Kind::Election(_) => tr!("An election begins."),
        Kind::Repair(repair) => tr!("The repair of {}'s log begins.", repair.follower),
        _ => tr!("A message is held or delayed."),
    }
}

/// The visitor's action in a row, if it has one.
fn deed_of<'a>(row: &Row<'a>) -> Option<&'a Action> {
    let Kind::Action { action, .. } = &row.episode.kind else { return None };
    Some(action).filter(|_| row.episode.author() == Some(Author::Visitor))
}

/// Merges the rows of a button that performs several actions, such as a preset or *Heal links*. The run doesn't record button presses, so
/// they are recognized as consecutive actions at the same virtual time.
fn merge_gestures<'a>(rows: impl Iterator<Item = Row<'a>>) -> Vec<Row<'a>> {
    let rows: Vec<Row> = rows.collect();
    let is_setting = |row: &Row| deed_of(row).is_some_and(|action| deeds::setting_of(action).is_some());
    let is_healing = |row: &Row| matches!(deed_of(row), Some(Action::Links(_, LinkAction::Heal)));
    let belong_together = |one: &Row, next: &Row| {
        let is_at_once = one.episode.start.at == next.episode.start.at
            && one.episode.start.events + 1 == next.episode.start.events;
        is_at_once && (is_setting(one) && is_setting(next) || is_healing(one) && is_healing(next))
    };
    let mut merged = Vec::new();
    for gesture in rows.chunk_by(belong_together) {
        let last = &gesture[gesture.len() - 1];
        let all = || joined(gesture.iter().map(|row| row.headline.clone()));
        if is_setting(last) && gesture.len() >= MIN_PRESET {
            merged.push(Row {
                headline: tr!("You changed {} settings.", gesture.len()),
                detail: String::new(),
                ..last.clone()
            });
        } else if is_healing(last) && gesture.len() > 1 {
            merged.push(Row { headline: all(), ..last.clone() });
        } else {
            merged.extend_from_slice(gesture);
        }
    }
    merged
}
