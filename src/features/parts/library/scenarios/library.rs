//! The list of lessons, with a search field.

use lessons::{ASKED, Lesson, Practice, study};

use super::State;
use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::shared::draw::labeled_button;
use crate::features::{lesson, opening, practice, scenarios};
use crate::ui::input_value;

/// The list of lessons.
pub(crate) fn library(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let oninput = on.reform(|event: InputEvent| scenarios::Command::Search(input_value(event)).into());
    let (words, progress) = (&cx.state.search, &cx.player.progress);
    let found = lessons::search(words);
    let count = text::count(found.len() as u64, "scenario", "scenarios");
    html! {
        <div class="library">
            <label class="search">
                <span class="unseen">{ "Search lessons" }</span>
                <input type="search" value={words.clone()} maxlength="120" autocomplete="off" spellcheck="false"
                    placeholder="Search, or ask a question" {oninput} />
            </label>
            <p class="unseen" role="status">{ if words.is_empty() { String::new() } else { count } }</p>
            { cx.view.slot(Slot::DueReviews, on) }
            <div class="lessons">
                for group in found.chunk_by(|one, other| one.topic == other.topic) {
                    { topic(group, cx, on) }
                }
                if words.is_empty() {
                    { practice(on) }
                    { common_questions(on) }
                    { user_study(&cx.view, on) }
                }
                if (progress.has_any() || progress.reviews.is_off) && words.is_empty() {
                    { progress_controls(cx.player, on) }
                }
                if found.is_empty() {
                    <p class="nothing">{ "No lesson has these words. Try other words, or fewer." }</p>
                }
            </div>
        </div>
    }
}

/// Links for visitors who already know Raft.
fn for_experts(address: &str, on: &Callback<Command>) -> Html {
    html! {
        <div class="also">
            <p>{ "Do you know Raft already?" }</p>
            { labeled_button(scenarios::Command::Show(ScenarioTab::Catch), "Catch the bug", on) }
            { labeled_button(opening::Command::PickFile, "Open logs", on) }
            if !address.is_empty() {
                <a href={format!("{address}?write")}>{ "Write Raft" }</a>
            }
        </div>
    }
}

/// Questions about new clusters.
fn practice(on: &Callback<Command>) -> Html {
    html! {
        <section aria-label="Practice">
            <h3>{ "Practice" }</h3>
            <p>{ "Each question is about a new cluster, and they get harder." }</p>
            <ul>
                for practice in Practice::ALL {
                    <li>{ labeled_button(practice::Command::Practice(practice), practice.title(), on) }</li>
                }
            </ul>
        </section>
    }
}

/// The questions that people ask in forums and bug trackers.
fn common_questions(on: &Callback<Command>) -> Html {
    html! {
        <section aria-label="Questions that people ask">
            <h3>{ "Questions that people ask" }</h3>
            <ul>
                for asked in ASKED {
                    <li>{ labeled_button(lesson::Command::Open(asked.lesson), asked.text, on) }</li>
                }
            </ul>
        </section>
    }
}

/// The questions of the Raft user study, and how the reader did.
fn user_study(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let all = study::lessons().count();
    let progress = &cx.player.progress;
    let is_done = study::lessons().all(|lesson| progress.has_done(lesson));
    let right = study::lessons().filter(|lesson| progress.was_right(lesson)).count();
    html! {
        <section aria-label="The Raft user study">
            <h3>{ "The Raft user study" }</h3>
            <p>
                { "In 2013, 45 students answered eight questions after an hour's lecture by Raft's authors. " }
                { format!("{all} of them are lessons here.") }
            </p>
            <ul>
                for lesson in study::lessons() {
                    { entry(lesson, cx.player, on) }
                }
            </ul>
            if is_done {
                <p role="status">
                    { format!("Your answers were right in {right} of {all}. ") }
                    { format!("{} of the 45 students got a smaller share of the points. ", study::surpassed(right, all)) }
                    { "They had an hour and wrote their answers in their own words, so this is only a rough comparison." }
                </p>
            }
        </section>
    }
}

/// The buttons to review, save, open and reset progress.
fn progress_controls(player: &Player, on: &Callback<Command>) -> Html {
    let is_off = player.progress.reviews.is_off;
    html! {
        <div class="progress">
            { button(practice::Command::AskAgain, None, on) }
            { labeled_button(lesson::Command::RemindMe(is_off), if is_off { "Turn on questions from last time" } else { "Turn off questions from last time" }, on) }
            <p>{ "Your progress stays in this browser." }</p>
            { button(scenarios::Command::SaveProgress, None, on) }
            { button(opening::Command::PickFile, None, on) }
            { button(scenarios::Command::ForgetProgress, None, on) }
        </div>
    }
}

fn topic(group: &[&'static Lesson], cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let name = group.first().map_or("", |lesson| lesson.topic);
    html! {
        <section key={name} aria-label={name}>
            <h3>{ name }</h3>
            <ul>
                for lesson in group.iter() {
                    { entry(lesson, cx.player, on) }
                }
            </ul>
            if cx.state.search.is_empty() && group.iter().any(|lesson| lesson.is_basic()) {
                { for_experts(&cx.screen.address, on) }
            }
        </section>
    }
}

fn entry(lesson: &'static Lesson, player: &Player, on: &Callback<Command>) -> Html {
    let control = Command::Lesson(lesson::Command::Open(lesson.name));
    let progress = &player.progress;
    let current = (player.lesson() == Some(lesson.name)).then_some("true");
    let (is_done, is_next) = (progress.has_done(lesson), progress.next() == Some(lesson));
    let class = classes!(is_done.then_some("done"), is_next.then_some("next"));
    html! {
        <li key={lesson.name} {class} aria-current={current}>
            <button type="button" data-control={control.id()} data-lesson={lesson.name}
                onclick={click(control, on)}>
                { lesson.title() }
                if is_done {
                    <span class="unseen">{ " (finished)" }</span>
                }
            </button>
            // What a lesson for beginners teaches would answer its question.
            if is_done || !lesson.is_basic() {
                <p>{ lesson.about() }</p>
            }
            if is_next {
                <span class="go" aria-hidden="true">{ if progress.has_any() { "Continue" } else { "Start" } }</span>
            }
        </li>
    }
}
