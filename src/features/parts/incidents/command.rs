//! What the ordinary logs of a real cluster show.

use incident::{ClusterLogs, Millis, RaftGroup};

use super::{OpenIncident, State};
use crate::effect::Download;
use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::part::SharedValue;

commands! {
    "incident", "Logs of a cluster" {
        /// Show logs that were read. They are added to the open ones if they are of the same cluster.
        Take(SharedValue<ClusterLogs>);
        /// Show the logs of an example.
        Example = button("incident-example", "See an example", "See an incident in the logs of a real etcd cluster").always();
        /// Show another region.
        Group(RaftGroup);
        /// Put this insight into the headline.
        SelectInsight(usize);
        /// Show the lines of this episode.
        SelectEpisode(usize);
        /// Show the lines of the previous episode in the picture.
        Previous = button("incident-previous", "", "Show the previous event").icon(icon::BACK).always();
        /// Show the lines of the next episode in the picture.
        Next = button("incident-next", "", "Show the next event").icon(icon::FORWARD).always();
        /// Show the cluster at this time.
        ShowMoment(Millis);
        /// Show the whole time range of the logs, or only the time around the headline.
        Whole = button("incident-whole", "Whole logs", "Show the full time range of the logs").always();
        /// Run our cluster in the same situation, with and without remedies.
        Prevent = button("incident-prevent", "What would have prevented this?", "Simulate this situation with other settings").always();
        /// Call the servers by invented names, or by their own.
        InventNames = button("incident-names", "Invent names", "Hide the names of your servers so you can share the picture or the summary").always();
        /// Save the picture.
        Save = button("incident-save", "Save picture", "Save the headline and the picture as an SVG file").always();
        /// Copy the findings as Markdown.
        CopySummary = button("incident-copy", "Copy summary", "Copy the findings as Markdown, for a post-mortem or an issue").always();
        /// Copy a command that saves logs.
        CopyCommand(&'static str);
        /// Forget the logs.
        Close = button("incident-close", "Close logs", "Forget these logs").always();
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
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
        let naming = state.naming();
        let mut show = |logs| {
            player.notices.drop_since(0);
            screen.then(look::Command::Show(Scene::Incident));
            OpenIncident::new(logs, None, naming)
        };
        state.open = match (self, state.open.take()) {
            (Command::Take(logs), Some(mut open)) if open.logs.goes_with(&logs.0) => {
                open.logs.join(logs.unpack());
                show(open.logs)
            }
            (Command::Take(logs), _) => show(logs.unpack()),
            (Command::Example, _) => show(ClusterLogs::example()),
            (Command::Close, _) => {
                screen.focus(Focus::Turn);
                None
            }
            (Command::Group(group), Some(open)) => OpenIncident::new(open.logs, Some(group), naming),
            (Command::InventNames, Some(mut open)) => {
                state.invents_names = !state.invents_names;
                open.incident = Rc::new(open.logs.incident(open.group, state.naming()));
                open.remedies.clear();
                Some(open)
            }
            (Command::CopyCommand(line), open) => {
                screen.effects.push(SideEffect::Copy(line.to_owned()));
                open
            }
            (Command::CopySummary, Some(open)) => {
                // The lines have the real names.
                let logs = (!state.invents_names).then_some(&open.logs);
                screen.effects.push(SideEffect::Copy(open.incident.markdown(open.insight, logs)));
                Some(open)
            }
            (command, open) => open.map(|open| command.apply(open, screen)),
        };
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
