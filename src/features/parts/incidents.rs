//! The incident page, which analyzes the ordinary logs of a real cluster.

mod command;
mod picture;
pub(crate) mod view;

use incident::{ClusterLogs, Incident, Millis, Naming, RaftGroup, RemedyResult, Window};

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;

pub use command::Command;

/// The logs that are open. They are never part of a session or a link.
#[derive(Default)]
pub struct State {
    open: Option<OpenIncident>,
    invents_names: bool,
}

impl Feature for State {
    fn frame_request(&self, _: &ViewContext) -> Option<FrameRequest<'_>> {
        self.open.as_ref().map(|_| FrameRequest::LinkBack)
    }

    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        view::incident(&cx.for_feature(), on)
    }
}

impl State {
    fn naming(&self) -> Naming {
        if self.invents_names { Naming::Invented } else { Naming::Own }
    }
}

/// The analysis of one Raft group in the logs, and the visitor's current selection in that analysis.
struct OpenIncident {
    logs: ClusterLogs,
    groups: Vec<RaftGroup>,
    group: RaftGroup,
    incident: Rc<Incident>,
    /// The index of the insight (a finding about the logs) that the headline shows.
    insight: usize,
    /// The index of the selected event on the timeline (`Episode`). If set, the page shows that event's log lines instead of the lines that
    /// support the headline.
    episode: Option<usize>,
    /// Whether the picture spans the whole time range of the logs.
    is_whole: bool,
    /// The time in the logs for which the cluster's state is shown.
    moment: Millis,
    /// The simulated results of settings that might have prevented the incident. Empty until the visitor asks for them.
    remedies: Vec<RemedyResult>,
}

impl OpenIncident {
    /// Opens `group`, or the first group if that is `None`, and selects the group's most serious finding (`Insight`).
    fn new(logs: ClusterLogs, group: Option<RaftGroup>, naming: Naming) -> Option<OpenIncident> {
        let groups = logs.groups();
        let group = group.or_else(|| logs.group())?;
        let incident = Rc::new(logs.incident(group, naming));
        let worst = incident.worst();
        let mut open = OpenIncident {
            logs,
            groups,
            group,
            incident,
            insight: 0,
            episode: None,
            is_whole: false,
            moment: 0,
            remedies: Vec::new(),
        };
        open.select_insight(worst);
        Some(open)
    }

    fn select_insight(&mut self, index: usize) {
        if let Some(insight) = self.incident.insights.get(index) {
            (self.insight, self.episode, self.is_whole, self.moment) =
                (index, None, false, insight.from.midpoint(insight.to));
            self.remedies.clear();
        }
    }

    fn select_episode(&mut self, index: usize) {
        let window = self.window();
        if let Some(episode) = self.incident.episodes.get(index) {
            let [from, to] = [episode.from, episode.to].map(|at| at.clamp(window.from, window.to));
            (self.episode, self.moment) = (Some(index), from.midpoint(to));
        }
    }

    fn window(&self) -> Window {
        self.incident.window((!self.is_whole).then_some(self.insight))
    }

    /// The index of the next visible event on the timeline, counting from the selected event. If `is_next` is false, returns the previous
    /// visible event instead.
    fn neighbor(&self, is_next: bool) -> Option<usize> {
        let (window, episodes) = (self.window(), &self.incident.episodes);
        let mut visible = (0..episodes.len()).filter(|index| window.shows(&episodes[*index]));
        match is_next {
            true => visible.find(|index| self.episode < Some(*index)),
            false => visible.rfind(|index| self.episode.is_none_or(|chosen| *index < chosen)),
        }
    }
}

#[cfg(test)]
mod tests;
