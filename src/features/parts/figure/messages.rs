//! The message diagram of a figure: a sequence diagram with a lifeline for each server. Time runs downward.
//!
//! `record` replays the run, `rows` chooses the relevant messages and events, and `drawing` draws them. Each message has its own row, with
//! the label above the arrow, so arrows never overlap labels.

mod drawing;
mod record;
mod rows;
mod words;

use raft::Term;
use sim::{Endpoint, Status};

use crate::features::prelude::*;
use record::Record;

/// A sequence diagram of what happens from the first chosen step to the last.
pub(super) struct Diagram {
    /// For each step, the rows that lead up to it. The first step has no rows.
    stretches: Vec<Stretch>,
    /// The number of servers at the end of the diagram.
    servers: usize,
    has_clients: bool,
    omits_heartbeats: bool,
}

/// The properties of a figure's step that the diagram needs.
pub(super) struct DiagramStep {
    pub(super) moment: Moment,
    /// Whether the step's caption is about heartbeats. If so, heartbeats are drawn even if they change nothing.
    pub(super) needs_heartbeats: bool,
}

/// The rows between a step and the step before it.
struct Stretch {
    /// The servers' roles before the first row.
    roles: Roles,
    rows: Vec<Row>,
}

/// The status and the term of each server.
type Roles = Rc<[(Status, Term)]>;

struct Row {
    content: Content,
    words: String,
    /// The servers' roles in this row and after it.
    roles: Roles,
}

#[derive(Clone, PartialEq, Debug)]
enum Content {
    /// A message from `from` to the receivers in `to`. Identical messages to several receivers share one row.
    Message { from: Endpoint, to: Vec<Endpoint>, ending: Ending },
    /// A note on a server's lifeline about something that the server does or that happens to it.
    Note(ServerId),
    /// Text that spans all lifelines, for example to report a network change.
    Banner,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Ending {
    Arrives,
    Lost,
    /// The message is still in flight. A later row shows its arrival or loss, unless the figure ends first.
    OnItsWay,
}

impl Diagram {
    /// Builds the diagram for `steps`. `player` must be at the moment of the first step.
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
