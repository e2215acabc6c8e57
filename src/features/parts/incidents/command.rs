//! The commands of the incident page.

use incident::{ClusterLogs, Millis, Naming, RaftGroup};

use super::{OpenIncident, State};
use crate::effect::Download;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::part::SharedValue;

commands! {
    "incident", "Logs of a cluster" {
        /// Show log files that were just read. If they come from the same cluster as the logs that are already open, the two sets are
        /// merged.
        Take(SharedValue<ClusterLogs>);
        /// Show example logs from a real etcd cluster.
        Example = button("incident-example", "See an example", "See an incident in the logs of a real etcd cluster").always();
        /// Show another Raft group (region) from the logs.
        Group(RaftGroup);
        /// Make the finding with this index the headline of the incident page.
        SelectInsight(usize);
        /// Select the timeline event with this index, and show its log lines.
        SelectEpisode(usize);
        /// Select the previous event on the timeline, and show its log lines.
        Previous = button("incident-previous", "", "Show the previous event").icon(icon::BACK).always();
        /// Select the next event on the timeline, and show its log lines.
        Next = button("incident-next", "", "Show the next event").icon(icon::FORWARD).always();
        /// Show the cluster at this time.
        ShowMoment(Millis);
        /// Switch the timeline between two ranges: the whole time that the logs cover, and only the time around the selected finding.
        Whole = button("incident-whole", "Whole logs", "Show the full time range of the logs").always();
        /// Simulate the same situation with and without settings that might have prevented the incident.
        Prevent = button("incident-prevent", "What would have prevented this?", "Simulate this situation with other settings").always();
        /// Switch between the real server names and placeholders such as *server-1*.
        InventNames = button("incident-names", "Invent names", "Hide the names of your servers so you can share the picture or the summary").always();
        /// Save the headline and the timeline as an SVG file.
        Save = button("incident-save", "Save picture", "Save the headline and the picture as an SVG file").always();
        /// Copy the findings as Markdown.
        CopySummary = button("incident-copy", "Copy summary", "Copy the findings as Markdown, for a post-mortem or an issue").always();
        /// Copy a shell command that saves a server's logs to a file.
        CopyCommand(&'static str);
        /// Stop the analysis of large logs. What was shown before stays.
        Cancel = button("incident-cancel", "Cancel", "Stop analyzing the logs").always();
        /// Close the logs and discard them.
        Close = button("incident-close", "Close logs", "Forget these logs").always();
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        match (self, cx.state.analysis.is_some()) {
            (Command::Cancel, is_analyzing) => return Availability::visible_if(is_analyzing),
            (Command::Take(_), _) | (_, false) => {}
            // Otherwise a summary could be copied with the real names after *Invent names* was chosen.
            _ => return Availability::Disabled("The logs are still being analyzed".into()),
        }
        let Some(open) = &cx.state.open else {
            return Availability::visible_if(matches!(
                self,
                Command::Take(_) | Command::Example | Command::CopyCommand(_)
            ));
        };
        match self {
            Command::Previous => Availability::disabled_if(
                open.neighbor(false).is_none(),
                "This is the first event in the picture",
            ),
            Command::Next => Availability::disabled_if(
                open.neighbor(true).is_none(),
                "This is the last event in the picture",
            ),
            Command::Prevent => {
                Availability::visible_if(open.incident.insights[open.insight].can_be_played())
            }
            Command::Save => Availability::visible_if(open.incident.clock.has_times()),
            _ => Availability::Enabled,
        }
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let mut show = |state: &mut State, logs| {
            player.notices.drop_since(0);
            screen.then(look::Command::Show(Scene::Incident));
            state.analyze(Rc::new(logs), None);
        };
        let shown = state.open.as_ref().map(|open| open.logs.clone());
        match self {
            Command::Take(new) => match state.analyzed.take().or(shown).filter(|old| old.goes_with(&new.0)) {
                Some(old) => {
                    let mut logs = Rc::unwrap_or_clone(old);
                    logs.join(new.unpack());
                    show(state, logs);
                }
                None => show(state, new.unpack()),
            },
            Command::Example => show(state, ClusterLogs::example()),
            Command::Cancel => {
                (state.analysis, state.analyzed) = (None, None);
                screen.focus(Focus::Turn);
            }
            Command::Close => {
                state.open = None;
                screen.focus(Focus::Turn);
            }
            Command::Group(group) => shown.into_iter().for_each(|logs| state.analyze(logs, Some(group))),
            Command::InventNames => state.switch_names(),
            Command::CopyCommand(line) => screen.effects.push(SideEffect::Copy(line.to_owned())),
            command => state.open = state.open.take().map(|open| command.apply(open, screen)),
        }
    }
}

impl Command {
    fn apply(self, mut open: OpenIncident, screen: &mut Screen) -> OpenIncident {
        match self {
            Command::SelectInsight(index) => {
                open.select_insight(index);
                screen.focus(Focus::Turn);
            }
            Command::SelectEpisode(index) => open.select_episode(index),
            Command::Previous | Command::Next => {
                open.neighbor(self == Command::Next).into_iter().for_each(|index| open.select_episode(index))
            }
            Command::ShowMoment(at) => open.moment = at,
            Command::Whole => {
                open.is_whole = !open.is_whole;
                open.moment = open.moment.clamp(open.window().from, open.window().to);
            }
            Command::Prevent if open.remedies.is_empty() => {
                open.remedies = open.incident.remedies(&open.incident.insights[open.insight])
            }
            Command::Prevent => open.remedies.clear(),
            Command::CopySummary => {
                // With *Invent names* on, the visitor wants to hide the real server names. Quoted log lines contain those names, so leave
                // the quotes out.
                let logs = (open.naming == Naming::Own).then_some(&*open.logs);
                screen.effects.push(SideEffect::Copy(open.incident.markdown(open.insight, logs)));
            }
            Command::Save => {
                let (name, text) =
                    ("raft-incident.svg".to_owned(), open.incident.svg(open.insight, open.window()));
                screen.effects.push(SideEffect::Save(Download { name, kind: "image/svg+xml", text }));
            }
            _ => {}
        }
        open
    }
}
