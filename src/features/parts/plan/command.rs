//! Plan a cluster.

use planner::{Forecast, FormField, PlanForm};

use super::State;
use crate::effect::Download;
use crate::features::look;
use crate::features::prelude::*;
use crate::link::query;

commands! {
    "plan", "Plan a cluster" {
        /// Show the plan in this line of a link.
        Open(String);
        /// Change a field.
        Enter(FormField, String);
        /// Compare with this what-if, or stop doing so.
        WhatIf(usize);
        /// Make the what-if the plan.
        Adopt = button("plan-adopt", "Use this plan", "Replace your plan with this one").always();
        /// Copy these settings of the report.
        CopySettings(usize);
        /// Copy a link to the plan.
        CopyLink = button("plan-link", "Copy link", "Copy a link that keeps this plan").always();
        /// Save the report.
        Save = button("plan-save", "Save picture", "Save the figures as an SVG file").always();
    }
}

impl Does<State> for Command {
    fn offer(&self, room: &Room<State>) -> Offer {
        let own = room.own;
        match self {
            Command::Adopt => Offer::present(own.other.is_some()),
            Command::CopyLink if room.screen.address.is_empty() => Offer::Absent,
            Command::CopyLink | Command::Save => {
                Offer::unless(own.error.is_some() || own.report.is_none(), "Correct the plan first")
            }
            _ => Offer::Yes,
        }
    }

    fn run(self, own: &mut State, player: &mut Player, screen: &mut Screen) {
        let what_if = |own: &State, place| own.form.what_ifs().into_iter().nth(place);
        let mut change = |own: &mut State, form| {
            own.set(form);
            (own.is_set, screen.habits.has_changed) = (true, true);
        };
        match self {
            Command::Open(line) => match PlanForm::from_line(&line) {
                Ok(form) => {
                    (own.form, own.is_set) = (form, true);
                    screen.then(look::Command::Show(Scene::Plan));
                }
                Err(why) => player.warn(format!("plan={}: {why}", text::short(&line))),
            },
            Command::Enter(field, text) => {
                // The settings of one product mean nothing to another.
                let form = if field == FormField::Product {
                    own.form.clone().with(FormField::Flags, "")
                } else {
                    own.form.clone()
                };
                change(own, form.with(field, text));
            }
            Command::WhatIf(place) => {
                let chosen = what_if(own, place)
                    .filter(|_| own.other.as_ref().is_none_or(|(shown, ..)| *shown != place));
                own.other =
                    chosen.and_then(|(name, form)| Some((place, name, Forecast::alone(form.read().ok()?))));
            }
            Command::Adopt => {
                if let Some((_, form)) = own.other.as_ref().and_then(|(place, ..)| what_if(own, *place)) {
                    change(own, form);
                    screen.focus(Focus::Turn);
                }
            }
            Command::CopySettings(place) => {
                screen.effects.extend(
                    own.report
                        .as_ref()
                        .and_then(|report| report.settings.get(place))
                        .cloned()
                        .map(SideEffect::Copy),
                );
            }
            Command::CopyLink => {
                let link = format!("{}?{}", screen.address, query([("plan", &*own.form.line())].into_iter()));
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
                screen.effects.extend(own.report.as_ref().map(|report| file(report.svg())));
            }
        }
    }
}
