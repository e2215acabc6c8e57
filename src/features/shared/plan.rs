//! The layout plan of a lesson. It reserves space for everything that any step shows, so the layout doesn't shift between steps.
//!
//! `page/plan.rs` computes the plan from a dry run of the scenario, so authors don't have to specify it.

use std::rc::Rc;

use raft::{ClientId, ServerSet, Term};
use scenario::Scenario;

/// The space that one scenario needs for its picture and its text.
#[derive(Clone, Debug)]
pub(crate) struct Plan {
    /// The scenario that this plan was computed for.
    pub(crate) scenario: Rc<Scenario>,
    pub(crate) stage: StagePlan,
    pub(crate) logs: LogsPlan,
    pub(crate) desk: Option<Desk>,
    pub(crate) text: TextPlan,
}

/// What the picture of the cluster must reserve space for.
#[derive(Clone, Default, Debug)]
pub(crate) struct StagePlan {
    pub(crate) servers: ServerSet,
    /// The clients that are involved in at least one step.
    pub(crate) clients: Vec<ClientId>,
    /// Each distinct network partition in the scenario, as the sets of servers on its sides.
    pub(crate) splits: Vec<Vec<ServerSet>>,
    /// Whether the servers show their stored values, as they do for beginners.
    pub(crate) has_values: bool,
    pub(crate) has_shop: bool,
    /// The height of the log table's footer in pixels, when the servers are laid out in rows.
    pub(crate) below_logs_px: u32,
    /// The largest number of facts that any step lists below the cluster. A fact is a duration or an option, and takes one row.
    pub(crate) facts: usize,
}

/// What the table of logs must reserve space for.
#[derive(Clone, Default, Debug)]
pub(crate) struct LogsPlan {
    /// The highest log index that gets a column. It is 0 if the logs stay empty or aren't shown.
    pub(crate) last: u64,
    /// How many columns all steps have. It is 0 if the logs are so long that they may fold.
    pub(crate) columns: u64,
    /// The highest term of any entry.
    pub(crate) term: Term,
    /// The width of the longest command, in hundredths of an em.
    pub(crate) command: u32,
    /// The servers that need an extra line below their log, for markers such as commitIndex that point at an entry.
    pub(crate) pointed: ServerSet,
    /// The number of text lines to reserve below the logs. `foot_lines` is for a table that a scenario's `show` statement requests.
    /// `mark_lines` is for a step's annotations, such as a row of deleted entries.
    pub(crate) foot_lines: usize,
    pub(crate) mark_lines: usize,
    /// Whether any step shows an extra row below the logs, with deleted entries or with the log that a server should end up with. The
    /// heading of such a row needs a wide first column.
    pub(crate) has_ghost: bool,
    /// The width of the longest text that shows a state machine's contents, in hundredths of an em.
    pub(crate) state: u32,
    /// Whether any step shows the value of one key in each server's state machine. If so, the column of state machines shows only those
    /// values.
    pub(crate) has_values: bool,
}

/// How much the “desk” shows. The desk is the view in which the reader takes the role of a server and makes that server's decisions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Desk {
    /// Only the term, the vote and the message.
    Brief,
    WithLog,
}

/// The height of the text area on a phone, in lines of text.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct TextPlan {
    /// The minimum height. With fewer lines, the reader would have to scroll to see a step, an answer, a verdict or a hint.
    pub(crate) needed: usize,
    /// The preferred height, which also leaves room for the text of the previous step.
    pub(crate) wanted: usize,
}

impl Plan {
    /// Whether the scenario shows any log entries. If so, the layout for small screens draws each server at the start of its own log.
    pub(crate) fn has_logs(&self) -> bool {
        self.logs.last > 0
    }
}

impl StagePlan {
    /// The height in pixels of everything below the servers, when they are laid out in rows. The style sheet needs this height to
    /// align the logs with the servers.
    pub(crate) fn below_rows_px(&self) -> u32 {
        self.below_logs_px + self.clients_px() + self.facts_px()
    }

    /// The height in pixels of the strip with the clients, when the servers are laid out in rows.
    pub(crate) fn clients_px(&self) -> u32 {
        match (self.has_shop, self.clients.is_empty()) {
            (true, _) => 58,
            (false, false) => 38,
            (false, true) => 0,
        }
    }

    /// The height in pixels of the list of durations and options below the cluster, when the servers are laid out in rows.
    pub(crate) fn facts_px(&self) -> u32 {
        if self.facts == 0 { 0 } else { 19 * self.facts as u32 + 16 }
    }
}
