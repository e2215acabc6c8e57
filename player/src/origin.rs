//! Records which tool created a run, so that the visitor can return to that tool.

/// The tool that has made a run.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum Origin {
    /// No tool created the run. It is free play, a lesson or a scenario.
    #[default]
    Playground,
    /// The run simulates a cluster that the visitor has planned.
    Plan {
        /// The region of each server.
        regions: Vec<String>,
    },
    /// The visitor has drawn some server logs. The run shows how those logs could have come about, or what could happen to them next.
    DrawnLogs,
}

impl Origin {
    /// The region of each server, if the run comes from the tool *Plan a cluster*. Empty for other runs.
    pub fn regions(&self) -> &[String] {
        if let Origin::Plan { regions } = self { regions } else { &[] }
    }

    /// Whether the run comes from logs that the visitor has drawn.
    pub fn is_drawn_logs(&self) -> bool {
        matches!(self, Origin::DrawnLogs)
    }
}
