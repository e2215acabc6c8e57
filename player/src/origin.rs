//! Where a run comes from, so that the visitor can go back there.

/// The tool that has made a run.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum Origin {
    /// None has: the run is free play, a lesson or a scenario.
    #[default]
    Playground,
    /// It simulates a planned cluster.
    Plan {
        /// The region of each server.
        regions: Vec<String>,
    },
    /// It is a history or a future of logs that the visitor has drawn.
    DrawnLogs,
}

impl Origin {
    /// The region of each server of a plan. Other runs have none.
    pub fn regions(&self) -> &[String] {
        if let Origin::Plan { regions } = self { regions } else { &[] }
    }

    /// Whether the run comes from logs that the visitor has drawn.
    pub fn is_drawn_logs(&self) -> bool {
        matches!(self, Origin::DrawnLogs)
    }
}
