//! Test helpers that describe the chart as text and column numbers.

use super::*;

impl Chart<'_> {
    pub(crate) fn lane_labels(&self) -> Vec<String> {
        let bar = |asked: &&Asked| {
            let witness = self.witness(asked).map_or(String::new(), |(number, _)| format!("({number}) "));
            format!("{witness}{}", label(asked))
        };
        let lane = |(client, lane): (&ClientId, &Vec<&Asked>)| {
            let bars: Vec<String> = lane.iter().map(bar).collect();
            format!("{}: {}", short_name(*client), bars.join(", "))
        };
        self.lanes.iter().map(lane).collect()
    }

    /// For each operation, the three columns in which it was requested, first took effect and was answered.
    pub(crate) fn spans(&self) -> Vec<(usize, usize, usize)> {
        let operations = self.lanes.values().flatten();
        let spans = operations.map(|asked| (self.span(asked), self.column(asked.effects[0].moment)));
        spans.map(|((from, until), effect)| (from, effect, until)).collect()
    }
}
