//! The commands of *Plan a cluster*.

use planner::{Forecast, FormField, PlanForm};
use player::Place;

use super::{EDITOR, State};
use crate::effect::Download;
use crate::features::look;
use crate::features::prelude::*;
use crate::link::query;

commands! {
    "plan", "Plan a cluster" {
        /// Show the planned cluster that this string encodes. The string comes from the `plan` parameter of a link.
        Open(String);
        /// Like `Open`, for the plan that the page was loaded with. If the visitor has come back, their changes to that plan are shown.
        Arrive(String);
        /// Bring back the plan that a link, a button or another tab has replaced.
        Restore = button("plan-restore", "Restore", "Restore your earlier plan").always();
        /// Set a field of the planning form to this text.
        Enter(FormField, String);
        /// Empty a field whose text is too long to be shown.
        Clear(FormField);
        /// Answer the question about an unknown column. The string is the ping with the answer in it, from `PlanForm::answers`.
        Answer(String);
        /// Compare the planned cluster with the alternative at this index. If that alternative is already selected, stop comparing.
        WhatIf(usize);
        /// Replace the plan with the alternative that it is being compared with.
        Adopt = button("plan-adopt", "Use this plan", "Replace your plan with this one").always();
        /// Play a typical crash: the simulated crash whose outage has the median length.
        Watch = one_of(&["run-text"]);
        /// Copy one line of recommended settings. The number is an index into `PlanReport::settings`.
        CopySettings(usize);
        /// Copy a link to the plan.
        CopyLink = button("plan-link", "Copy link", "Copy a link to this plan").always();
        /// Save the report.
        Save = button("plan-save", "Save picture", "Save the results as an SVG file").always();
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        let state = cx.state;
        match self {
            Command::Restore => Availability::visible_if(cx.screen.drafts.can_restore(EDITOR)),
            Command::Adopt => Availability::visible_if(state.other.is_some()),
            Command::CopyLink if cx.screen.location.address.is_empty() => Availability::Hidden,
            Command::CopyLink | Command::Save => Availability::disabled_if(
                state.error.is_some() || state.report.is_none(),
                "Correct the plan first",
            ),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        let scenario = cx.state.typical_crash.as_ref().filter(|_| *self == Command::Watch)?;
        cx.screen.allowed.missing_for_text(scenario, cx.player)
    }

    fn needs(&self, cx: &FeatureContext<State>) -> Vec<Need> {
        let scenario = cx.state.typical_crash.as_ref().filter(|_| *self == Command::Watch);
        scenario.map_or_else(Vec::new, |scenario| cx.screen.allowed.needs_for_text(scenario))
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let what_if = |state: &State, index: usize| state.what_ifs.get(index).cloned();
        match self {
            Command::Arrive(line) => {
                screen.drafts.open(EDITOR, &line);
                if screen.drafts.is_return() && screen.drafts.text(EDITOR).is_some() {
                    screen.then(look::Command::Show(Scene::Plan));
                } else {
                    Command::Open(line).run(state, player, screen);
                }
            }
            Command::Open(line) => match PlanForm::from_line(&line) {
                Ok(form) => {
                    screen.drafts.cover(EDITOR);
                    state.set(form);
                    screen.then(look::Command::Show(Scene::Plan));
                }
                Err(why) => player.warn(format!("plan={}: {why}", text::short(&line))),
            },
            Command::Restore => {
                screen.drafts.restore(EDITOR);
                state.show_draft(screen);
            }
            Command::Enter(field, text) => {
                let form = state.form.clone().with(field, text);
                // Each product, such as etcd, has its own flags.
                if field == FormField::Product && !form.entered(FormField::Flags).is_empty() {
                    state.replace(form.with(FormField::Flags, ""), screen);
                } else {
                    state.edit(form, screen);
                }
            }
            Command::Clear(field) => {
                state.replace(state.form.clone().with(field, ""), screen);
                screen.focus(Focus::Turn);
            }
            Command::Answer(ping) => {
                state.edit(state.form.clone().with(FormField::Ping, ping), screen);
                // The button that had the focus is gone.
                screen.focus(Focus::Turn);
            }
            Command::WhatIf(index) => {
                let chosen = what_if(state, index)
                    .filter(|_| state.other.as_ref().is_none_or(|(shown, ..)| *shown != index));
                state.other =
                    chosen.and_then(|(name, form)| Some((index, name, Forecast::alone(form.read().ok()?))));
            }
            Command::Adopt => {
                if let Some((_, form)) = state.other.as_ref().and_then(|(index, ..)| what_if(state, *index)) {
                    state.replace(form, screen);
                    screen.focus(Focus::Turn);
                }
            }
            Command::Watch => {
                let Some(scenario) = &state.typical_crash else { return };
                player.open_host_text(scenario);
                // Skip to the scenario's first step, because the lines before it only set up the cluster.
                if let Some(before) = scenario.lines().position(|line| line.starts_with("say")) {
                    player.seek(Place::Line(before as u32 + 1));
                }
            }
            Command::CopySettings(index) => {
                screen.effects.extend(
                    state
                        .report
                        .as_ref()
                        .and_then(|report| report.settings.get(index))
                        .cloned()
                        .map(SideEffect::Copy),
                );
            }
            Command::CopyLink => {
                let link = format!(
                    "{}?{}",
                    screen.location.address,
                    query([("plan", &*state.form.line())].into_iter())
                );
                screen.effects.push(SideEffect::Copy(link));
            }
            Command::Save => {
                let file = |text| {
                    SideEffect::Save(Download {
                        name: "raft-plan.svg".to_owned(),
                        kind: "image/svg+xml",
                        text,
                    })
                };
                screen.effects.extend(state.report.as_ref().map(|report| file(report.svg())));
            }
        }
    }
}
