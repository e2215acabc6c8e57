//! The form, and beside it the answer.

use planner::{Forecast, PlanReport, ReportSection};

use super::State;
use super::form::form;
use crate::features::prelude::*;
use crate::features::shared::draw::worded;
use crate::features::{lesson, plan};
use crate::ui::drawn;

/// The whole view.
pub(crate) fn plan(room: &Room<State>, on: &Callback<Command>) -> Html {
    let own = room.own;
    let percent = own.forecasts().map(Forecast::percent).min().unwrap_or(100);
    let is_stale =
        own.error.is_some() || own.forecast.as_ref().is_some_and(|forecast| forecast.percent() == 0);
    let headline = own.report.as_ref().map_or("Plan a cluster", |report| &report.headline);
    html! {
        <div class={classes!("plan", is_stale.then_some("stale"))}>
            <div class="plan-head" role="group" aria-labelledby="headline" tabindex="-1">
                <h2 id="headline">{ unbroken(headline) }</h2>
                <p>{ own.report.as_ref().map(|report| unbroken(&report.cluster)) }</p>
                <progress max="100" value={percent.to_string()} aria-label="The figures are getting sharper" />
                <p class="unseen" role="status">{ (percent == 100 && !is_stale).then_some(headline) }</p>
            </div>
            { drawn("plan-form", (own.form.clone(), own.error.is_some()), form(own, on)) }
            <div class="plan-answer">
                { own.report.as_ref().map(|report| answer(room, report, on)) }
            </div>
        </div>
    }
}

fn answer(room: &Room<State>, report: &PlanReport, on: &Callback<Command>) -> Html {
    let own = room.own;
    let what_if = |(place, (name, _)): (usize, (String, _))| {
        let is_chosen = own.other.as_ref().is_some_and(|(shown, ..)| *shown == place);
        html! { <button type="button" aria-pressed={is_chosen.to_string()} onclick={click(plan::Command::WhatIf(place), on)}>{ name }</button> }
    };
    let compared = own
        .forecast
        .as_ref()
        .zip(own.other.as_ref())
        .and_then(|(own, (_, name, other))| own.compared(name, other));
    let settings =
        report.sections.last().map_or(&[][..], |section| &section.rows[1..]).iter().zip(&report.settings);
    let copy = |(place, (row, flags)): (usize, (&Vec<String>, &String))| {
        html! {
            <li>
                <span>{ &row[0] }</span><code>{ flags }</code>
                <button type="button" aria-label={format!("Copy: {}", row[0])} onclick={click(plan::Command::CopySettings(place), on)}>{ "Copy" }</button>
            </li>
        }
    };
    let watch = own.forecast.as_ref().and_then(Forecast::typical_crash).map(lesson::Command::OpenText);
    let watch = watch.filter(|watch| !room.is_locked(watch.clone()));
    let more = |place: usize| match place {
        1 => watch.clone().map(|watch| worded(watch, "Watch the crash", on)).unwrap_or_default(),
        3 => html! { <ul class="flags">{ for settings.clone().enumerate().map(copy) }</ul> },
        _ => Html::default(),
    };
    html! {
        <>
            <div class="incident-acts">
                <b>{ "What if?" }</b>
                { for own.form.what_ifs().into_iter().enumerate().map(what_if) }
                <span class="grow" />
                { room.present([plan::Command::CopyLink, plan::Command::Save], on) }
            </div>
            <div class="compared">{ compared.map(|compared| section(&compared, room.present([plan::Command::Adopt], on))) }</div>
            { for report.sections.iter().enumerate().map(|(place, one)| section(one, more(place))) }
            <small>{ &report.method }{ " Round trips between regions: Microsoft Azure, CC BY 4.0." }</small>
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

/// A number stays on the line of its unit.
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
