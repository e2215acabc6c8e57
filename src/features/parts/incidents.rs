//! The incident page, which analyzes the ordinary logs of a real cluster.

mod command;
mod picture;
pub(crate) mod view;

use incident::{ClusterLogs, Incident, Millis, Naming, RaftGroup, RemedyResult, Window};

use crate::features::prelude::*;
use crate::features::shared::frame_request::FrameRequest;
use crate::features::shared::job::{Job, Progress};

pub use command::Command;

/// The logs that are open. They are never part of a session or a link.
#[derive(Default)]
pub struct State {
    open: Option<OpenIncident>,
    invents_names: bool,
    /// The analysis that will replace `open`, and the logs that it is about.
    analysis: Option<Job<OpenIncident>>,
    analyzed: Option<Rc<ClusterLogs>>,
}

impl Feature for State {
    fn tick(&mut self, _: u64, _: &mut Player, _: &mut Screen) {
        self.continue_analysis();
    }

    fn is_busy(&self) -> bool {
        self.analysis.is_some()
    }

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

    /// Begins to analyze `group`, or the first group if that is `None`.
    fn analyze(&mut self, logs: Rc<ClusterLogs>, group: Option<RaftGroup>) {
        let Some(group) = group.or_else(|| logs.group()) else { return };
        let naming = self.naming();
        self.begin_analysis(
            logs.clone(),
            Job::new(async move |progress| OpenIncident::new(logs, group, naming, progress).await),
        );
    }

    /// Begins to analyze the open logs with the other names. The selection stays.
    fn switch_names(&mut self) {
        let Some(open) = self.open.clone() else { return };
        let naming = if self.invents_names { Naming::Own } else { Naming::Invented };
        let logs = open.logs.clone();
        let rename = async move |progress: &Progress| {
            let incident = incident_in(&open.logs, open.group, naming, progress).await;
            OpenIncident { incident, naming, remedies: Vec::new(), ..open }
        };
        self.begin_analysis(logs, Job::new(rename));
    }

    /// The analysis of short logs ends before this returns.
    fn begin_analysis(&mut self, logs: Rc<ClusterLogs>, job: Job<OpenIncident>) {
        (self.analyzed, self.analysis) = (Some(logs), Some(job));
        self.continue_analysis();
    }

    fn continue_analysis(&mut self) {
        if let Some(open) = Job::go_on(&mut self.analysis) {
            self.invents_names = open.naming == Naming::Invented;
            (self.open, self.analyzed) = (Some(open), None);
        }
    }
}

async fn incident_in(
    logs: &ClusterLogs,
    group: RaftGroup,
    naming: Naming,
    progress: &Progress,
) -> Rc<Incident> {
    Rc::new(logs.incident_with_pauses(group, naming, async |percent| progress.pause_at(percent).await).await)
}

/// The analysis of one Raft group in the logs, and the visitor's current selection in that analysis.
#[derive(Clone)]
struct OpenIncident {
    logs: Rc<ClusterLogs>,
    naming: Naming,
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
    /// Opens `group`, and selects its most serious finding (`Insight`).
    async fn new(
        logs: Rc<ClusterLogs>,
        group: RaftGroup,
        naming: Naming,
        progress: &Progress,
    ) -> OpenIncident {
        let groups = logs.groups();
        let incident = incident_in(&logs, group, naming, progress).await;
        let worst = incident.worst();
        let mut open = OpenIncident {
            logs,
            naming,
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
        open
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
