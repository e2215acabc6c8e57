//! The diagram of messages in a figure: a sequence diagram with a line for each server, in which time runs downward.
//!
//! `record` replays the run, `rows` chooses what belongs to its story, and `drawing` draws that. Each message has a row of its own, with
//! its label above the arrow, so no arrow can run behind a label.

mod drawing;
mod record;
mod rows;
mod words;

use raft::Term;
use sim::{Endpoint, Status};

use crate::features::prelude::*;
use record::Record;

/// What happens from the first chosen step to the last one.
pub(super) struct Diagram {
    /// One for each step. That of the first step has no rows.
    stretches: Vec<Stretch>,
    /// How many servers there are at the end.
    servers: usize,
    has_clients: bool,
    omits_heartbeats: bool,
}

/// A step of the figure, as far as the diagram depends on it.
pub(super) struct DiagramStep {
    pub(super) moment: Moment,
    /// Whether its caption is about heartbeats, so that they are drawn even if they change nothing.
    pub(super) needs_heartbeats: bool,
}

/// The rows that lead to a step.
struct Stretch {
    /// The roles before the first row.
    roles: Roles,
    rows: Vec<Row>,
}

/// The status and the term of each server.
type Roles = Rc<[(Status, Term)]>;

struct Row {
    content: Content,
    words: String,
    /// The roles from this row on.
    roles: Roles,
}

#[derive(Clone, PartialEq, Debug)]
enum Content {
    /// The same message to one receiver or several.
    Message { from: Endpoint, to: Vec<Endpoint>, ending: Ending },
    /// What a server does by itself, or what happens to it.
    Note(ServerId),
    /// Words across all lines, such as a change of the network.
    Banner,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Ending {
    Arrives,
    Lost,
    /// A later row has its end, unless the figure ends first.
    OnItsWay,
}

impl Diagram {
    /// The player is at the first of the steps.
    pub(super) fn new(player: &Player, steps: &[DiagramStep]) -> Diagram {
        let record = Record::of(player, steps);
        let stretches = rows::choose(&record);
        let is_client = |end: &Endpoint| matches!(end, Endpoint::Client(_));
        let has_client = |row: &Row| match &row.content {
            Content::Message { from, to, .. } => is_client(from) || to.iter().any(is_client),
            Content::Note(_) | Content::Banner => false,
        };
        Diagram {
            servers: record.marks.last().map_or(0, |last| last.roles.len()),
            has_clients: stretches.iter().flat_map(|stretch| &stretch.rows).any(has_client),
            omits_heartbeats: record.trips.iter().any(|trip| trip.is_heartbeat && !trip.matters),
            stretches,
        }
    }
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
