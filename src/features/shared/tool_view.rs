//! What the visitor has chosen to see in a tool. It is shared state, because a session stores it before the tool's code has loaded.

use super::panels::ScenarioTab;

/// The choices in *Scenario*, *Messages* and *Figure 2*.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) struct ToolView {
    /// The open tab of the Scenario panel. A session stores it as a part of the route.
    pub(crate) scenario_tab: ScenarioTab,
    /// How many milliseconds *Messages* shows, if the visitor has zoomed.
    pub(crate) span_ms: Option<u64>,
    /// The section of *Figure 2* that the visitor has opened. If `None`, the section of the most recently fired rule is open.
    pub(crate) section: Option<String>,
}

impl ToolView {
    pub(crate) fn lines(&self) -> impl Iterator<Item = String> {
        let zoom = self.span_ms.map(|span_ms| format!("zoom {span_ms}"));
        zoom.into_iter().chain(self.section.as_ref().map(|name| format!("section {name}")))
    }

    /// Reads what [`ToolView::lines`] has stored. The tools ignore values that they don't have.
    pub(crate) fn restore(&mut self, view: &[String]) {
        let after = |start: &str| view.iter().find_map(|line| line.strip_prefix(start));
        self.span_ms = after("zoom ").and_then(|span_ms| span_ms.parse().ok());
        self.section = after("section ").map(str::to_owned);
    }
}
