//! The view of *Plan a cluster*: the form, with the report next to it.

use planner::{Forecast, PlanReport, ReportSection, ReportTopic};

use super::form::form;
use super::{EDITOR, State};
use crate::features::plan;
use crate::features::prelude::*;
use crate::features::shared::draft_bar;
use crate::features::shared::draw::{labeled_button, line_to_copy};
use crate::ui::drawn;

/// Draws the *Plan a cluster* page: its headline, the form and the report.
pub(crate) fn plan(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let state = cx.state;
    let percent = state.forecasts().map(Forecast::percent).min().unwrap_or(100);
    let is_stale =
        state.error.is_some() || state.forecast.as_ref().is_some_and(|forecast| forecast.percent() == 0);
    let headline = state.report.as_ref().map_or("Plan a cluster", |report| &report.headline);
    html! {
        <div class={classes!("plan", is_stale.then_some("stale"))}>
            <div class="plan-head" role="group" aria-labelledby="headline" tabindex="-1">
                <h2 id="headline">{ unbroken(headline) }</h2>
                if state.error.is_some() && state.report.is_some() {
                    <p class="error">{ "These results are from before your last change. Fix the marked field." }</p>
                } else {
                    <p>{ state.report.as_ref().map(|report| unbroken(&report.cluster)) }</p>
                }
                <progress max="100" value={percent.to_string()} aria-label="Refining the results" />
                <p class="unseen" data-say="">{ (percent == 100 && !is_stale).then_some(headline) }</p>
            </div>
            { drawn("plan-form", (state.form.clone(), state.error.is_some()), form(state, on)) }
            <div class="plan-answer">
                { draft_bar::earlier(&cx.view, EDITOR, plan::Command::Restore, on) }
                if cx.screen.drafts.text(EDITOR).is_some() {
                    { draft_bar::warning(&cx.view, plan::Command::CopyLink, "Copy link", on) }
                }
                { state.report.as_ref().map(|report| answer(cx, report, on)) }
            </div>
        </div>
    }
}

fn answer(cx: &FeatureContext<State>, report: &PlanReport, on: &Callback<Command>) -> Html {
    let state = cx.state;
    let what_if = |(index, (name, _)): (usize, &(String, _))| {
        let is_chosen = state.other.as_ref().is_some_and(|(shown, ..)| *shown == index);
        html! { <button type="button" aria-pressed={is_chosen.to_string()} onclick={click(plan::Command::WhatIf(index), on)}>{ name }</button> }
    };
    let compared = state
        .forecast
        .as_ref()
        .zip(state.other.as_ref())
        .and_then(|(current, (_, name, other))| current.compared(name, other));
    let copy = |(index, (name, flags))| line_to_copy(name, flags, plan::Command::CopySettings(index), on);
    let can_watch = state.typical_crash.is_some() && !cx.view.is_locked(plan::Command::Watch);
    let more = |topic| match topic {
        ReportTopic::Crashes if can_watch => labeled_button(plan::Command::Watch, "Watch the crash", on),
        ReportTopic::Settings => {
            html! { <ul class="flags">{ for report.named_settings().enumerate().map(copy) }</ul> }
        }
        _ => Html::default(),
    };
    html! {
        <>
            <div class="incident-acts">
                if !state.is_without_times {
                    <b>{ "What if?" }</b>
                }
                { for state.what_ifs.iter().enumerate().map(what_if) }
                <span class="grow" />
                { cx.view.visible_buttons([plan::Command::CopyLink, plan::Command::Save], on) }
            </div>
            <div class="compared">{ compared.map(|compared| section(&compared, cx.view.visible_buttons([plan::Command::Adopt], on))) }</div>
            { for report.sections.iter().map(|one| section(one, more(one.topic))) }
            <small>{ &report.method }{ " The round-trip times between regions are published by Microsoft Azure under the CC BY 4.0 license." }</small>
        </>
    }
}

fn section(ReportSection { title, rows, text, .. }: &ReportSection, more: Html) -> Html {
    html! {
        <section>
            <h3>{ title }</h3>
            if let Some((head, rows)) = rows.split_first() {
                <div class="figures" role="group" aria-label={title.clone()} tabindex="0">
                    <table>
                        <thead><tr>{ for head.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                        <tbody>
                            for row in rows {
                                <tr><th scope="row">{ &row[0] }</th>{ for row[1..].iter().map(|cell| html! { <td>{ unbroken(cell) }</td> }) }</tr>
                            }
                        </tbody>
                    </table>
                </div>
            }
            <p>{ unbroken(text) }</p>
            { more }
        </section>
    }
}

/// Joins each number to its unit with a non-breaking space.
fn unbroken(text: &str) -> String {
    let mut joined = String::new();
    for word in text.split(' ') {
        let is_unit = matches!(word.trim_end_matches(['.', ',', ')']), "s" | "ms");
        joined.extend([
            if joined.is_empty() {
                ""
            } else if is_unit {
                "\u{a0}"
            } else {
                " "
            },
            word,
        ]);
    }
    joined
}
