//! *Plan a cluster*: estimates how long a cluster is without a leader after a crash, and how long a write takes.

mod command;
mod form;
mod long_text;
pub(crate) mod view;

use std::collections::BTreeMap;

use planner::{Forecast, FormField, PlanForm};

use crate::drafts::Editor;
use crate::features::prelude::*;

pub use command::Command;

/// The number of events to simulate per animation frame. This takes about 10 ms on a laptop.
const EVENTS_PER_FRAME: u64 = 8_000;
const EDITOR: Editor = Editor::Plan;
/// Older versions stored the plan as a line of the preferences, with this prefix.
const PREFERENCE_PREFIX: &str = "plan ";
/// A draft has this key while a question about a column is unanswered. Older versions didn't ask, so their drafts lack it.
const OPEN_QUESTION: &str = "open-question";

/// The cluster that the visitor is planning, and the forecast for it.
#[derive(Default)]
pub struct State {
    form: PlanForm,
    /// For each field, how many bytes at the start of its text aren't shown. See `long_text`.
    folded: [usize; FormField::ALL.len()],
    /// Whether the form has been filled in, from a link or from an earlier visit.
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
        (self.error, self.is_without_times, self.is_set) = (None, false, true);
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
        self.folded =
            FormField::ALL.map(|field| long_text::folded_bytes(form.entered(field), self.folded(field)));
        (self.what_ifs, self.form) = (form.what_ifs(), form);
    }

    fn folded(&self, field: FormField) -> &str {
        &self.form.entered(field)[..self.folded[field as usize]]
    }

    /// Shows the visitor's draft, or else the plan that an older version has stored, or else the example.
    fn show_draft(&mut self, screen: &Screen) {
        self.set(
            screen.drafts.text(EDITOR).and_then(form_of).or_else(|| older_plan(screen)).unwrap_or_default(),
        );
    }

    /// Changes the form after the visitor has edited a field.
    fn edit(&mut self, form: PlanForm, screen: &mut Screen) {
        write_draft(&form, screen);
        self.set(form);
    }

    /// Changes the form in a way that discards some of its text, so that the old form can be restored.
    fn replace(&mut self, form: PlanForm, screen: &mut Screen) {
        write_draft(&self.form, screen);
        screen.drafts.replace(EDITOR, Some(&draft_of(&form)));
        self.set(form);
    }

    fn forecasts(&self) -> impl Iterator<Item = &Forecast> {
        self.forecast.iter().chain(self.other.iter().map(|(.., other)| other))
    }
}

fn older_plan(screen: &Screen) -> Option<PlanForm> {
    let line = screen.preferences.unclaimed.iter().find_map(|line| line.strip_prefix(PREFERENCE_PREFIX))?;
    PlanForm::from_line(line).ok()
}

fn write_draft(form: &PlanForm, screen: &mut Screen) {
    // The first draft hides the plan of an older version, so that plan becomes the earlier text.
    if let (None, Some(older)) = (screen.drafts.latest(EDITOR), older_plan(screen)) {
        screen.drafts.write(EDITOR, &draft_of(&older));
        screen.drafts.cover(EDITOR);
    }
    screen.drafts.write(EDITOR, &draft_of(form));
}

/// The text of each field as JSON. A link has only what the planner has understood, but a draft also keeps mistakes.
fn draft_of(form: &PlanForm) -> String {
    let mut fields = BTreeMap::from(FormField::ALL.map(|field| (field.name(), form.entered(field))));
    fields.extend(form.has_question().then_some((OPEN_QUESTION, "")));
    serde_json::to_string(&fields).expect("it has only text")
}

fn form_of(draft: &str) -> Option<PlanForm> {
    let mut fields: BTreeMap<String, String> = serde_json::from_str(draft).ok()?;
    let has_asked = fields.contains_key(OPEN_QUESTION);
    let fill =
        |form: PlanForm, field: FormField| form.with(field, fields.remove(field.name()).unwrap_or_default());
    let form = FormField::ALL.into_iter().fold(PlanForm::default(), fill);
    Some(if has_asked { form } else { form.as_stored_earlier() })
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        view::plan(&cx.for_feature(), on)
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        let is_new = player.origin().regions().is_empty() && player.scenario_title() == Some(planner::TITLE);
        if let Some(plan) = self.forecast.as_ref().filter(|_| is_new).map(Forecast::blueprint) {
            let regions = plan.members.iter().map(|site| plan.sites[*site].clone()).collect();
            player.set_origin(player::Origin::Plan { regions });
        }
        self.is_shown = player.scene == Scene::Plan;
        if self.is_shown && !self.is_set {
            self.show_draft(screen);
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
}

#[cfg(test)]
mod tests;
