//! The shapes of messages: a diamond for votes, a box for entries, a circle for their replies, and a pill
//! for clients.

use language::{tr, translated};
use raft::{AppendEntries, AppendOutcome, Body, InstallOutcome};
use sim::{Answer, Endpoint, Packet};
use yew::prelude::*;

use super::ring::{BODY, Ring, Trajectory};
use crate::features::shared::classes::term_class;
use crate::text;
use crate::ui::point::{ORIGIN, Vector, px};

/// The shape of a message.
pub(super) struct Shape {
    pub(super) class: &'static str,
    /// Half its width and half its height.
    pub(super) half: (f64, f64),
    /// Its outline and content.
    pub(super) form: Html,
}

/// The shape of a message.
pub(super) fn of(packet: &Packet) -> Shape {
    match packet {
        Packet::Raft(message) => match &message.body {
            Body::RequestVote(_) => diamond("vote ask", "?"),
            Body::RequestVoteReply(reply) if reply.vote_granted => diamond("vote yes", "✓"),
            Body::RequestVoteReply(_) => diamond("vote no", "✕"),
            Body::AppendEntries(request) => entries(request),
            Body::AppendEntriesReply(reply) => match reply.outcome {
                AppendOutcome::Matches { .. } => circle("ack yes", "✓"),
                AppendOutcome::Mismatch { .. } | AppendOutcome::StaleTerm => circle("ack no", "✕"),
            },
            Body::InstallSnapshot(_) => words("snapshot", 18.0, "3", translated("snap")),
            Body::InstallSnapshotReply(reply) => match reply.outcome {
                InstallOutcome::StaleTerm => circle("ack no", "✕"),
                InstallOutcome::Wants { .. } | InstallOutcome::Covers { .. } => circle("ack yes", "✓"),
            },
            Body::TimeoutNow => diamond("vote ask", "!"),
        },
        Packet::Request { ask, .. } => client("client request", &text::asked(*ask)),
        Packet::Answer { answer, .. } => client("client answer", &answered(*answer)),
    }
}

fn diamond(class: &'static str, symbol: &'static str) -> Shape {
    let form = html! { <g><path class="box" d="M0 -15L15 0L0 15L-15 0z" /><text y="5">{ symbol }</text></g> };
    Shape { class, half: (15.0, 15.0), form }
}

fn circle(class: &'static str, symbol: &'static str) -> Shape {
    let form = html! { <g><circle class="box" r="10.5" /><text y="5">{ symbol }</text></g> };
    Shape { class, half: (11.0, 11.0), form }
}

fn client(class: &'static str, text: &str) -> Shape {
    words(class, language::width(text) as f64 * 3.8 + 8.0, "10", text)
}

/// A box with a text, given half its width and the radius of its corners.
fn words(class: &'static str, half: f64, corner: &'static str, text: &str) -> Shape {
    let form = html! { <g>{ rounded(half, corner) }<text y="4">{ text }</text></g> };
    Shape { class, half: (half, 10.0), form }
}

/// The terms of the first few entries, and the number of the others.
fn entries(request: &AppendEntries) -> Shape {
    const MAX_ENTRIES_SHOWN: usize = 4;
    /// The width of an entry, including the gap.
    const STEP: f64 = 14.0;
    let more = request.entries.len().saturating_sub(MAX_ENTRIES_SHOWN);
    let slots = (request.entries.len() - more + usize::from(0 < more)) as f64;
    let half = (slots.max(1.0) * STEP / 2.0 + 4.0).max(11.0);
    let left = -slots * STEP / 2.0 + 1.0;
    let form = html! {
        <g>
            { rounded(half, "5") }
            for (index, entry) in request.entries.iter().take(MAX_ENTRIES_SHOWN).enumerate() {
                <rect class={classes!("cell", term_class(entry.term))} x={px(left + index as f64 * STEP)}
                    y="-6" width="12" height="12" rx="2" />
            }
            if 0 < more {
                <text x={px(half - 10.0)} y="4">{ format!("+{more}") }</text>
            }
        </g>
    };
    let class = if request.entries.is_empty() { "append heartbeat" } else { "append" };
    Shape { class, half: (half, 10.0), form }
}

/// A rectangle around the origin with rounded corners, given half its width.
fn rounded(half: f64, corner: &'static str) -> Html {
    html! { <rect class="box" x={px(-half)} y="-10" width={px(2.0 * half)} height="20" rx={corner} /> }
}

/// The text of an answer to a client.
fn answered(answer: Answer) -> String {
    match answer {
        Answer::Done { .. } | Answer::Accepted => tr!("✓ done"),
        Answer::Refused => tr!("✕ no effect"),
        Answer::SessionOpened { .. } => tr!("✓ session"),
        Answer::NoSession => tr!("✕ no session"),
        Answer::NotLeader { leader } => leader.map_or("✕".to_owned(), |leader| tr!("ask {leader}")),
    }
}

impl Shape {
    /// An arrowhead just outside the shape.
    pub(super) fn arrow(&self, heading: Vector) -> String {
        let (width, height) = self.half;
        let distance = (width / heading.x.abs().max(0.001)).min(height / heading.y.abs().max(0.001)) + 4.0;
        format!("M{} -5l9 5l-9 5z", px(distance))
    }
}

/// The path of a message, from edge to edge.
pub(super) fn way(packet: &Packet, ring: Ring) -> Trajectory {
    let half = match (packet.from(), packet.to()) {
        (Endpoint::Server(_), Endpoint::Server(_)) => 0.0,
        _ => of(packet).half.0,
    };
    between(packet.from(), packet.to(), ring, half)
}

/// The path between two ends, for something of this width.
pub(super) fn between(from: Endpoint, to: Endpoint, ring: Ring, half: f64) -> Trajectory {
    let margin = BODY + 11.0;
    let beside = BODY + 10.0 + half;
    match (from, to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => {
            Trajectory::new(ring.position(from), ring.position(to), margin, margin)
        }
        (Endpoint::Server(server), Endpoint::Client(_)) => {
            Trajectory::new(ring.position(server), ring.client(server), beside, 0.0)
        }
        (Endpoint::Client(_), Endpoint::Server(server)) => {
            Trajectory::new(ring.client(server), ring.position(server), 0.0, beside)
        }
        // Clients do not send messages to each other.
        (Endpoint::Client(_), Endpoint::Client(_)) => Trajectory::new(ORIGIN, ORIGIN, 0.0, 0.0),
    }
}
