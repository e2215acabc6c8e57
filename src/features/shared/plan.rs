//! The plan of a lesson: what any of its steps needs room for. With that, nothing moves from the first step to the last.
//!
//! `page/plan.rs` makes the plan by rehearsing the scenario, so authors write nothing for it.

use std::rc::Rc;

use raft::{ClientId, ServerSet};
use scenario::Scenario;

/// The room for the picture and the text of one scenario.
#[derive(Debug)]
pub(crate) struct Plan {
    /// The scenario that was rehearsed.
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) stage: StagePlan,
    pub(crate) logs: LogsPlan,
    pub(crate) desk: Option<Desk>,
    pub(crate) text: TextPlan,
}

/// What the cluster needs room for.
#[derive(Clone, Default, Debug)]
pub(crate) struct StagePlan {
    pub(crate) servers: ServerSet,
    /// The clients that some step is about.
    pub(crate) clients: Vec<ClientId>,
    /// The sides of each different split.
    pub(crate) splits: Vec<Vec<ServerSet>>,
    /// Whether beginners see values at the servers.
    pub(crate) has_values: bool,
    pub(crate) has_shop: bool,
    /// In rows, the height of the table's foot, in pixels.
    pub(crate) below_logs_px: u32,
    /// The most rows in the panel of facts.
    pub(crate) facts: usize,
}

/// What the logs need room for.
#[derive(Clone, Default, Debug)]
pub(crate) struct LogsPlan {
    /// The last index with a column. It is 0 if the logs stay empty, or aren't shown.
    pub(crate) last: u64,
    /// The width of each column, in narrow ones. It is empty if the logs are so long that they fold.
    pub(crate) widths: Vec<u64>,
    /// The indexes whose commands are worth a wide column, each with the letters of its longest command.
    pub(crate) commands: Vec<(u64, usize)>,
    /// The indexes that some step names.
    pub(crate) named: Vec<u64>,
    /// The servers that have a line of pointers below their log.
    pub(crate) pointed: ServerSet,
    /// The lines below the logs: for a table that `show` asks for, and for the marks.
    pub(crate) foot_lines: usize,
    pub(crate) mark_lines: usize,
    /// Whether some step has a ghost row, whose heading needs a wide first column.
    pub(crate) has_ghost: bool,
    /// The letters of the longest state machine.
    pub(crate) state_letters: usize,
    /// Whether some step has values as its mark. Then the state machines show nothing else.
    pub(crate) has_values: bool,
}

/// The desk at which the reader decides as a server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Desk {
    /// Only the term, the vote and the message.
    Brief,
    WithLog,
}

/// The height of the text area on a phone, in lines of text.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct TextPlan {
    /// With fewer lines, the reader would have to scroll to a sentence, an answer, a verdict or a hint.
    pub(crate) needed: usize,
    /// This also has room for the step before.
    pub(crate) wanted: usize,
}

impl Plan {
    /// Whether a small frame shows each server at the head of its own log.
    pub(crate) fn has_logs(&self) -> bool {
        self.logs.last > 0
    }
}

impl StagePlan {
    /// In rows, the height of what is below the servers, in pixels. The style sheet needs it to align the logs with the servers.
    pub(crate) fn below_rows_px(&self) -> u32 {
        self.below_logs_px + self.clients_px() + self.facts_px()
    }

    /// In rows, the height of the strip with the clients.
    pub(crate) fn clients_px(&self) -> u32 {
        match (self.has_shop, self.clients.is_empty()) {
            (true, _) => 58,
            (false, false) => 38,
            (false, true) => 0,
        }
    }

    /// In rows, the height of the panel of facts.
    pub(crate) fn facts_px(&self) -> u32 {
        if self.facts == 0 { 0 } else { 19 * self.facts as u32 + 16 }
    }
}
