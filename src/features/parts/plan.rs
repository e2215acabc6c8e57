//! *Plan a cluster*: estimates how long a cluster is without a leader after a crash, and how long a write takes.

mod command;
mod form;
pub(crate) mod view;

use planner::{Forecast, FormField, PlanForm};

use crate::features::prelude::*;

pub use command::Command;

/// The number of events to simulate per animation frame. This takes about 10 ms on a laptop.
const EVENTS_PER_FRAME: u64 = 8_000;
/// The planned cluster is stored as one line of the visitor's preferences. That line starts with this prefix.
const PREFERENCE_PREFIX: &str = "plan ";

/// The cluster that the visitor is planning, and the forecast for it.
#[derive(Default)]
pub struct State {
    form: PlanForm,
    /// Whether the visitor or a link has filled in the form. If so, the plan from an earlier visit isn't restored.
    is_set: bool,
    /// The forecast for the most recent valid input in the form. It is kept while a field is invalid.
    forecast: Option<Forecast>,
    error: Option<(FormField, String)>,
    /// The alternative plan that is being compared: its index in `what_ifs`, its name and its forecast.
    other: Option<(usize, String, Forecast)>,
    /// The latest report. After the plan changes, the old report is kept until the new one is ready, so that the layout doesn't jump.
    report: Option<Rc<planner::PlanReport>>,
    /// A scenario that replays a typical crash. Of the crashes simulated for `report`, it is the one with the median outage.
    typical_crash: Option<String>,
    /// The alternative plans that the visitor can compare with, each with its name.
    what_ifs: Vec<(String, PlanForm)>,
    is_shown: bool,
    /// Whether the round-trip times are unknown. If so, the report only says which failures the cluster can survive.
    is_without_times: bool,
}

impl State {
    fn set(&mut self, form: PlanForm) {
        (self.error, self.is_without_times) = (None, false);
        match form.read() {
            Ok(blueprint) if self.forecast.as_ref().is_some_and(|old| *old.blueprint() == blueprint) => {
                // The form's text may have changed without changing the plan. Keep the forecast, and only update the report.
                let report = self.forecast.as_ref().and_then(|forecast| forecast.report_of(&form));
                self.report = report.map(Rc::new).or(self.report.take());
            }
            Ok(blueprint) => (self.forecast, self.other) = (Some(Forecast::new(blueprint)), None),
            Err(error) => match form.majority_report() {
                Some(report) => {
                    (self.forecast, self.other, self.typical_crash) = (None, None, None);
                    (self.report, self.is_without_times) = (Some(Rc::new(report)), true);
                }
                None => self.error = Some(error),
            },
        }
        (self.what_ifs, self.form) = (form.what_ifs(), form);
    }

    fn forecasts(&self) -> impl Iterator<Item = &Forecast> {
        self.forecast.iter().chain(self.other.iter().map(|(.., other)| other))
    }
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        view::plan(&cx.for_feature(), on)
    }

    fn sync(&mut self, player: &mut Player, _: &mut Screen) {
        let is_new = player.origin().regions().is_empty() && player.scenario_title() == Some(planner::TITLE);
        if let Some(plan) = self.forecast.as_ref().filter(|_| is_new).map(Forecast::blueprint) {
            let regions = plan.members.iter().map(|site| plan.sites[*site].clone()).collect();
            player.set_origin(player::Origin::Plan { regions });
        }
        self.is_shown = player.scene == Scene::Plan;
        if self.is_shown && self.forecast.is_none() && self.error.is_none() && !self.is_without_times {
            self.set(self.form.clone());
        }
    }

    fn tick(&mut self, _: u64, _: &mut Player, _: &mut Screen) {
        let Some(current) = self.forecast.as_mut().filter(|_| self.is_shown) else { return };
        let (before, mut work) = (current.percent(), 0);
        while work < EVENTS_PER_FRAME {
            let other = self
                .other
                .as_mut()
                .map(|(.., other)| other)
                .filter(|other| other.percent() < current.percent());
            match other.unwrap_or(current).sharpen() {
                0 => break,
                events => work += events,
            }
        }
        if before < current.percent() {
            (self.report, self.typical_crash) =
                (current.report_of(&self.form).map(Rc::new), current.typical_crash());
        }
    }

    fn is_busy(&self) -> bool {
        self.is_shown && self.forecasts().any(|forecast| forecast.percent() < 100)
    }

    fn preferences(&self, _: &Player, _: &Screen, lines: &mut Vec<String>) {
        lines.extend(
            Some(self.form.line())
                .filter(|line| !line.is_empty())
                .map(|line| format!("{PREFERENCE_PREFIX}{line}")),
        );
    }

    fn restore_preference(&mut self, line: &str, _: &mut Player, _: &mut Screen) -> bool {
        if let Some(Ok(form)) =
            line.strip_prefix(PREFERENCE_PREFIX).filter(|_| !self.is_set).map(PlanForm::from_line)
        {
            (self.form, self.forecast, self.error, self.is_without_times) = (form, None, None, false);
        }
        line.starts_with(PREFERENCE_PREFIX)
    }
}

#[cfg(test)]
mod tests;
