//! Chooses the rows of the message diagram: the relevant messages, without repeats.

use raft::{Body, Term};
use sim::{Endpoint, Packet};

use super::record::{End, Mark, NoteKind, Record, Trip, What, is_reply};
use super::{Content, Ending, Row, Stretch, words};
use crate::features::prelude::*;

/// The maximum number of rows between two steps. If there are more, the middle rows are left out.
const MAX_ROWS: usize = 36;

/// Chooses the rows of the message diagram. For each step of the figure, returns a `Stretch` with the rows since the previous step.
pub(super) fn choose(record: &Record) -> Vec<Stretch> {
    let mut chooser = Chooser {
        record,
        names_clients: has_several_clients(record),
        is_shown: vec![false; record.trips.len()],
        idle_terms: Vec::new(),
        seen: Vec::new(),
        rows: Vec::new(),
    };
    let mut stretches: Vec<Stretch> = Vec::new();
    let mut roles = record.marks[0].roles.clone();
    for marks in record.marks.split_inclusive(|mark| matches!(mark.what, What::Step)) {
        chooser.idle_terms = idle_terms(marks);
        marks.iter().for_each(|mark| chooser.add(mark));
        let mut rows = std::mem::take(&mut chooser.rows);
        shorten(&mut rows);
        let after = marks[marks.len() - 1].roles.clone();
        stretches.push(Stretch { roles: std::mem::replace(&mut roles, after), rows });
    }
    stretches
}

/// Whether this event changes the situation enough that a repeated message is worth showing again.
fn changes_situation(mark: &Mark) -> bool {
    matches!(mark.what, What::Network(_) | What::Call | What::Note { kind: NoteKind::Fault, .. })
}

fn has_several_clients(record: &Record) -> bool {
    let clients = || record.trips.iter().filter_map(|trip| trip.packet.client());
    // Ignore the clients that send their request once and never retry by themselves. The diagram draws all of them as the visitor.
    let lasting = || clients().filter(|client| !sim::Client::is_one_shot(*client));
    lasting().min() != lasting().max()
}

/// The terms of all failed elections except the first and the last. The diagram omits these elections because they show nothing new.
fn idle_terms(marks: &[Mark]) -> Vec<Term> {
    let kinds = || {
        marks
            .iter()
            .filter_map(|mark| if let What::Note { kind, .. } = mark.what { Some(kind) } else { None })
    };
    let mut failed: Vec<Term> = Vec::new();
    for kind in kinds() {
        if let NoteKind::Candidacy(term) = kind
            && !failed.contains(&term)
            && kinds().all(|other| other != NoteKind::Win(term))
        {
            failed.push(term);
        }
    }
    failed.pop();
    failed.into_iter().skip(1).collect()
}

/// Builds the diagram's rows by going through the recorded events (`Mark`) one at a time.
struct Chooser<'a> {
    record: &'a Record,
    names_clients: bool,
    /// For each message in `record.trips`, whether the diagram shows it.
    is_shown: Vec<bool>,
    /// The terms of the failed elections that are left out between the previous step and the current step.
    idle_terms: Vec<Term>,
    /// The messages that were shown since the situation last changed (see `changes_situation`).
    seen: Vec<Seen>,
    /// The rows that have been chosen since the previous step.
    rows: Vec<Row>,
}

/// A message that already has a row in the diagram. A later message counts as a repeat if all of these fields are equal. One exception: if
/// the earlier message arrived, the later message is a repeat whatever its `ending`.
#[derive(PartialEq)]
struct Seen {
    link: (Endpoint, Endpoint),
    words: String,
    ending: Ending,
    is_heartbeat: bool,
}

impl Chooser<'_> {
    fn add(&mut self, mark: &Mark) {
        if changes_situation(mark) {
            self.seen.clear();
        }
        match &mark.what {
            What::Sent(index) => self.add_start(*index, mark),
            What::Ended(index) => self.add_end(*index, mark),
            What::Note { kind: NoteKind::Candidacy(term), .. } if self.idle_terms.contains(term) => {}
            What::Note { server, words, .. } => self.push(Content::Note(*server), words.clone(), mark),
            What::Network(words) => self.push(Content::Banner, words.clone(), mark),
            // A repeated heartbeat normally gets no row. But the next step's caption may be about heartbeats too, so forget which
            // heartbeats were shown.
            What::Step => self.seen.retain(|seen| !seen.is_heartbeat),
            What::Call => {}
        }
    }

    /// Handles the event in which a message is sent. A request gets its row at this point, so that copies sent to several servers can share
    /// one row. A slow or disrupted message (`is_late`) gets a second row where it arrives or is lost.
    fn add_start(&mut self, index: usize, mark: &Mark) {
        let trip = &self.record.trips[index];
        let subject = trip.request.map_or(trip, |request| &self.record.trips[request]);
        if !trip.matters || self.is_in_idle_election(subject) {
            return;
        }
        self.is_shown[index] = if trip.is_late || trip.end.is_none() {
            self.add_message(trip, self.label(trip), Ending::OnItsWay, mark)
        } else {
            is_drawn_at_end(trip) || self.add_message(trip, self.label(trip), ending_of(trip), mark)
        };
    }

    fn add_end(&mut self, index: usize, mark: &Mark) {
        let trip = &self.record.trips[index];
        if trip.is_from_before && trip.matters || trip.is_late && self.is_shown[index] {
            self.add_message(trip, tr!("{} (sent earlier)", self.label(trip)), ending_of(trip), mark);
        } else if self.is_shown[index] && is_drawn_at_end(trip) {
            self.add_message(trip, self.label(trip), ending_of(trip), mark);
        }
    }

    fn is_in_idle_election(&self, trip: &Trip) -> bool {
        let Packet::Raft(message) = &trip.packet else { return false };
        matches!(message.body, Body::RequestVote(_)) && self.idle_terms.contains(&message.term)
    }

    fn label(&self, trip: &Trip) -> String {
        match &trip.packet {
            Packet::Request { client, .. } if self.names_clients => words::with_client(&trip.words, *client),
            _ => trip.words.clone(),
        }
    }

    /// Adds a message to the rows. Returns false, and adds nothing, if the message is a repeat.
    fn add_message(&mut self, trip: &Trip, words: String, ending: Ending, mark: &Mark) -> bool {
        let from = trip.packet.from();
        let receiver = trip.packet.to();
        let seen =
            Seen { link: (from, receiver), words: words.clone(), ending, is_heartbeat: trip.is_heartbeat };
        let has_arrived = Seen { ending: Ending::Arrives, words: words.clone(), ..seen };
        if self.seen.contains(&seen) || self.seen.contains(&has_arrived) {
            return false;
        }
        self.seen.push(seen);
        match self.broadcast(from, &words, ending) {
            Some(receivers) if !receivers.contains(&receiver) => receivers.push(receiver),
            _ => self.push(Content::Message { from, to: vec![receiver], ending }, words, mark),
        }
        true
    }

    /// Looks for a row that a new message can share, so that a broadcast takes only one row. Returns that row's list of receivers. The row
    /// must be among the latest rows and have the same `sender` and `words`. Its ending (arrived, lost or in flight) must equal `wanted`.
    fn broadcast(&mut self, sender: Endpoint, words: &str, wanted: Ending) -> Option<&mut Vec<Endpoint>> {
        for row in self.rows.iter_mut().rev() {
            match &mut row.content {
                Content::Message { from, to, ending } if *from == sender && row.words == words => {
                    if *ending == wanted {
                        return Some(to);
                    }
                }
                _ => break,
            }
        }
        None
    }

    fn push(&mut self, content: Content, words: String, mark: &Mark) {
        self.rows.push(Row { content, words, roles: mark.roles.clone() });
    }
}

/// Whether a message's row is placed at the time of its arrival, instead of the time at which it was sent.
///
/// This is true for a reply to a server, so that a commit or an election win directly follows the reply that caused it. For an answer to a
/// client, it is true only if a step's caption is about the answer's arrival. Otherwise, the answer stays next to its commit.
fn is_drawn_at_end(trip: &Trip) -> bool {
    is_reply(&trip.packet) && (trip.packet.client().is_none() || trip.ends_at_step)
}

fn ending_of(trip: &Trip) -> Ending {
    match trip.end {
        Some(End::Arrives) => Ending::Arrives,
        Some(End::Lost) => Ending::Lost,
        None => Ending::OnItsWay,
    }
}

/// If there are more than `MAX_ROWS` rows, replaces the middle rows with a banner that says how many rows are left out.
fn shorten(rows: &mut Vec<Row>) {
    if rows.len() > MAX_ROWS {
        let middle = MAX_ROWS / 2..rows.len() + 1 - MAX_ROWS / 2;
        let gap = Row {
            content: Content::Banner,
            words: tr!("{} more rows are left out here", text::thousands(middle.len() as u64)),
            roles: rows[middle.end - 1].roles.clone(),
        };
        rows.splice(middle, [gap]);
    }
}
