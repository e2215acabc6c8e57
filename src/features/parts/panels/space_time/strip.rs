//! The diagram between two steps of a figure, laid out on one long strip.
//!
//! To scale, a round trip would vanish beside a timeout. So the events keep their order, and each takes the room that its words need.

use experiment::{Passage, SpaceTime, Stretch, What};
use player::names::entry_name;
use player::servers::{is_any_cut, sides};
use raft::{AppendOutcome, Body, Reason};
use scenario::entry_range;
use sim::{Action, Answer, Ask, ClusterAction, Endpoint, EventKind, LinkAction, MessageId, Packet, Status};

use super::words::change;
use crate::features::prelude::*;
use crate::features::shared::refusal::because;

/// In pixels: between two things on a lane, and how far an arrow moves to the right at least.
const GAP: f64 = 7.0;
const SLANT: f64 = 26.0;

/// Words between two places of the strip.
pub(super) struct Label {
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) lines: Vec<String>,
    pub(super) place: Place,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Place {
    /// On a lane: the name of the messages that leave from its end.
    Message(usize),
    /// On a lane: what its server does.
    Event(usize),
    /// Above the lanes, with a line across them: which links work.
    Network,
    /// Below the lanes, with a line across them.
    Step,
}

pub(super) struct Arrow {
    pub(super) message: Passage,
    pub(super) from: f64,
    /// `None` while it is on its way.
    pub(super) to: Option<f64>,
}

/// Positions count from the left end.
#[derive(Default)]
pub(super) struct Strip {
    pub(super) labels: Vec<Label>,
    pub(super) arrows: Vec<Arrow>,
    /// The states of each server, with the places at which they begin. The lane after these is the clients'.
    pub(super) lanes: Vec<Vec<(f64, Stretch)>>,
    /// No later event stands further left.
    now: f64,
    /// The right end of all that is on the lanes.
    reach: f64,
    /// Whether it has ended before the last step.
    pub(super) is_cut_short: bool,
}

impl Strip {
    /// From the player's moment, which is the first of the named `steps`, to the last of them.
    pub(super) fn new(
        player: &Player,
        steps: &[(Moment, String)],
        beats: &[Moment],
        max_length: f64,
    ) -> Strip {
        let mut run = player.run.clone();
        let end = steps.last().map_or(run.moment(), |(moment, _)| *moment);
        let mut diagram = SpaceTime::new(&run, run.moment().at, end.at);
        diagram.cover(&run, run.moment().at, end.at, u64::MAX);
        let shown = notable(&diagram, beats);
        let find = |id: MessageId| {
            shown.binary_search_by_key(&id, |message| message.id).ok().map(|index| shown[index])
        };

        let mut strip = Strip {
            lanes: vec![Vec::new(); diagram.lanes().len()],
            is_cut_short: diagram.is_full(),
            ..Strip::default()
        };
        strip.follow_lanes(run.world());
        if is_any_cut(run.world()) {
            strip.across(Place::Network, network(run.world()));
        }
        for (id, flight) in run.world().flights() {
            find(id).inspect(|message| strip.send(message, &flight.packet, end));
        }
        for (moment, name) in steps {
            while run.moment().events < moment.events && run.step() {
                if strip.reach > max_length {
                    strip.is_cut_short = true;
                    return strip;
                }
                for event in run.happened() {
                    if let EventKind::Arrived { id, .. } = event.kind {
                        strip.arrive(id);
                    }
                }
                strip.follow_lanes(run.world());
                run.happened().iter().for_each(|event| strip.note(&event.kind, run.world(), player));
                for event in run.happened() {
                    if let EventKind::Sent { id, packet, .. } = &event.kind
                        && let Some(message) = find(*id)
                    {
                        strip.send(message, packet, end);
                    }
                }
            }
            strip.across(Place::Step, name.clone());
        }
        strip
    }

    /// Its length, with room for the arrows that are on their way.
    pub(super) fn length(&self) -> f64 {
        self.labels.iter().map(|label| label.to).fold(self.reach + SLANT, f64::max)
    }

    pub(super) fn lane(&self, end: Endpoint) -> usize {
        match end {
            Endpoint::Server(server) => usize::from(server.number()) - 1,
            Endpoint::Client(_) => self.lanes.len(),
        }
    }

    /// Where the next thing on a lane can stand.
    fn free(&self, lane: usize) -> f64 {
        let last = self
            .labels
            .iter()
            .rfind(|label| [Place::Message(lane), Place::Event(lane)].contains(&label.place));
        last.map_or(self.now, |label| label.to.max(self.now)) + GAP
    }

    /// Puts words on a lane, and returns their right end.
    fn put(&mut self, lane: usize, place: fn(usize) -> Place, lines: Vec<String>) -> f64 {
        let from = self.free(lane);
        let to = from + width(&lines);
        self.reach = self.reach.max(to);
        self.labels.push(Label { from, to, lines, place: place(lane) });
        to
    }

    fn across(&mut self, place: Place, words: String) {
        let neighbor = self.labels.iter().rfind(|label| label.place == place).map_or(0.0, |label| label.to);
        self.now = neighbor.max(self.reach + GAP);
        self.reach = self.now;
        let lines = vec![words];
        self.labels.push(Label { from: self.now, to: self.now + width(&lines), lines, place });
    }

    fn send(&mut self, message: &Passage, packet: &Packet, end: Moment) {
        let lane = self.lane(message.from);
        let lines = name(packet);
        let is_broadcast = self.arrows.last().is_some_and(|last| last.message.sent == message.sent);
        let from = match self.labels.last() {
            Some(last) if is_broadcast && last.place == Place::Message(lane) && last.lines == lines => {
                last.to
            }
            _ => self.put(lane, Place::Message, lines),
        };
        let is_lost = message.end.is_some_and(|ending| ending.lost.is_some() && ending.moment <= end);
        self.arrows.push(Arrow { message: message.clone(), from, to: is_lost.then_some(from + SLANT) });
    }

    fn arrive(&mut self, id: MessageId) {
        let Some(index) = self.arrows.iter().rposition(|arrow| arrow.message.id == id) else { return };
        let Arrow { message, from, .. } = &self.arrows[index];
        self.now = self.free(self.lane(message.to)).max(from + SLANT);
        self.reach = self.reach.max(self.now);
        self.arrows[index].to = Some(self.now);
    }

    fn note(&mut self, event: &EventKind, world: &World, player: &Player) {
        match *event {
            EventKind::Explained { server, reason } if let Some(lines) = decision(reason, player) => {
                self.put(self.lane(Endpoint::Server(server)), Place::Event, lines);
            }
            EventKind::Acted(
                Action::Cluster(ClusterAction::Partition(_))
                | Action::Links(_, LinkAction::Cut | LinkAction::Heal),
            ) => {
                // Of several changes in a row, only the result matters.
                self.labels.pop_if(|last| last.place == Place::Network);
                self.across(Place::Network, network(world));
            }
            _ => {}
        }
    }

    fn follow_lanes(&mut self, world: &World) {
        for (lane, host) in world.hosts().iter().enumerate().take(self.lanes.len()) {
            let now = Stretch {
                since: Time::ZERO,
                status: host.status(),
                is_paused: host.is_paused(),
                term: host.term(),
            };
            let before = self.lanes[lane].last().map(|(_, before)| *before);
            if before == Some(now) {
                continue;
            }
            let at = self.free(lane) - GAP;
            self.lanes[lane].push((at, now));
            let Some(before) = before else { continue };
            if let Some((sign, words)) = change(&before, &now) {
                self.now = self.put(
                    lane,
                    Place::Event,
                    vec![format!("{sign} {}", language::translated_with(words, &[&host.id()]))],
                ) - SLANT;
            } else if before.status == Status::Leader {
                self.put(lane, Place::Event, vec![tr!("steps down")]);
            }
        }
    }
}

/// The messages without idle heartbeats, and without the repeats of a lost one. A heartbeat isn't idle if something comes of it.
fn notable<'a>(diagram: &'a SpaceTime, beats: &[Moment]) -> Vec<&'a Passage> {
    let has_effect = |message: &Passage| {
        message.end.is_some_and(|end| end.lost.is_none() && beats.binary_search(&end.moment).is_ok())
    };
    let has_effective_reply = |message: &Passage| {
        let Some(end) = message.end else { return false };
        let mut at_once =
            diagram.messages_since(end.moment.at).take_while(|reply| reply.sent <= end.moment.at);
        at_once.any(|reply| (reply.from, reply.to) == (message.to, message.from) && has_effect(reply))
    };
    let mut lost = Vec::new();
    let is_notable = |message: &&Passage| {
        if message.is_routine {
            return has_effect(message) || has_effective_reply(message);
        }
        if message.what == What::Request || message.end.is_none_or(|end| end.lost.is_none()) {
            return true;
        }
        let kind = (message.from, message.to, message.what, message.term);
        let is_first = !lost.contains(&kind);
        lost.extend(is_first.then_some(kind));
        is_first
    };
    diagram.messages().filter(is_notable).collect()
}

/// The width of some lines of 12 pixels, with their padding.
fn width(lines: &[String]) -> f64 {
    let letters = lines.iter().map(|line| language::width(line) + line.matches(['←', '★', '✕', '✓']).count());
    12.0 + 6.2 * letters.max().unwrap_or(0) as f64
}

/// The name of a message, and a line with its entries and its term.
fn name(packet: &Packet) -> Vec<String> {
    let message = match packet {
        Packet::Raft(message) => message,
        Packet::Request { ask: Ask::Operation(operation), .. } => return vec![text::operation(*operation)],
        Packet::Request { ask: Ask::Session, .. } => return vec![tr!("New session")],
        Packet::Answer { answer: Answer::NotLeader { .. }, .. } => return vec![tr!("Not the leader")],
        Packet::Answer { answer: Answer::Refused | Answer::NoSession, .. } => return vec![tr!("No effect")],
        Packet::Answer { .. } => return vec![tr!("Done")],
    };
    let term = format!("t{}", message.term);
    let name = match &message.body {
        Body::AppendEntries(request) => {
            let entries = match (request.entries.first(), request.entries.last()) {
                (Some(first), Some(last)) if first.index < last.index => entry_range(first.index, last.index),
                (Some(only), _) => entry_name(only),
                _ => tr!("heartbeat"),
            };
            return vec!["AppendEntries".to_owned(), entries + translated(", ") + &term];
        }
        Body::RequestVote(request) if request.purpose == raft::VotePurpose::PreVote => "PreVote".to_owned(),
        Body::RequestVote(_) => "RequestVote".to_owned(),
        Body::RequestVoteReply(reply) => {
            text::capitalize(&if reply.vote_granted { tr!("yes") } else { tr!("no") })
        }
        Body::AppendEntriesReply(reply) => match reply.outcome {
            AppendOutcome::Matches { .. } => tr!("OK"),
            AppendOutcome::Mismatch { .. } => tr!("No match"),
            AppendOutcome::StaleTerm => tr!("Old term"),
        },
        _ => text::kind(packet).to_owned(),
    };
    vec![name, term]
}

/// The decisions that no message and no lane shows.
fn decision(reason: Reason, player: &Player) -> Option<Vec<String>> {
    Some(match reason {
        Reason::BecameLeader { term, .. } => vec![format!("★ {}", translated("leader")), tr!("term {term}")],
        Reason::Committed { index, .. } => vec![tr!("commits"), tr!("entry {index}")],
        Reason::DeletedConflict { from, last, .. } => vec![tr!("deletes"), entry_range(from, last)],
        Reason::RefusedVote { candidate, .. } => vec![tr!("No to {}", candidate), because(reason, player)?],
        _ => return None,
    })
}

/// Which links are cut.
fn network(world: &World) -> String {
    const MAX_LINKS: usize = 4;
    let names = |side: &ServerSet| side.iter().map(|server| server.to_string()).collect::<Vec<_>>().join(" ");
    let sides: Vec<String> = sides(world).iter().map(names).collect();
    if !sides.is_empty() {
        return tr!("split: {}", sides.join(" | "));
    }
    let all = player::servers::all_servers(world);
    let links = sim::Links { from: all, to: all, both_ways: false }.iter();
    let cut = |(from, to): (ServerId, ServerId)| match (world.link(from, to).cut, world.link(to, from).cut) {
        (true, true) if from < to => Some(format!("{from}–{to}")),
        (true, false) => Some(format!("{from}→{to}")),
        _ => None,
    };
    let cuts: Vec<String> = links.filter_map(cut).collect();
    match cuts.len() {
        0 => tr!("all links work"),
        1..=MAX_LINKS => tr!("cut: {}", cuts.join(translated(", "))),
        count => tr!("{count} links are cut"),
    }
}
