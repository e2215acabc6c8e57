//! The *What happened* list: a run's episodes (such as elections and requests), from oldest to newest. The list expands the episode that
//! the current headline describes.
//!
//! Free play shows a brief version of this list beside the cluster, and *Details* shows the full version.

use player::account::words::Voice;
use player::account::words::rows::{self, When};
use player::account::{Account, Episode, KeyMoment, Kind, Milestone};
use web_sys::{Element, MouseEvent};
use yew::TargetCast;

use super::classes::term_class;
use crate::features::prelude::*;
use crate::platform::scroll;
use crate::ui::keyed;
use crate::ui::with_spoken_forms;

/// The maximum number of important events (key moments) that the brief list shows for an expanded episode, such as an election.
const MAX_BRIEF: usize = 4;

pub(crate) struct EpisodeList<'a> {
    pub(crate) cx: &'a ViewContext<'a>,
    /// Whether this is the brief version of the list. The brief list shows only the latest important events (key moments) of an episode. It
    /// also omits the explanations, because the headline already shows them.
    pub(crate) is_brief: bool,
    /// `visit` builds the command that jumps to an episode, such as an election. `visit_key_moment` builds the command that jumps to one of
    /// the episode's important events.
    pub(crate) visit: fn(u64, Moment) -> Command,
    pub(crate) visit_key_moment: fn(u64, Moment) -> Command,
    /// Renders the footer of an expanded episode, which appears below the list of the episode's important events.
    pub(crate) footer: &'a dyn Fn(&Episode, &Account) -> Html,
    pub(crate) on: &'a Callback<Command>,
}

/// The CSS classes for the marker of an `Episode`, such as an election. This list and the timeline both use them. The marker is solid if
/// the episode has succeeded, and otherwise an outline.
pub(crate) fn look_of(episode: &Episode) -> Classes {
    let shape = match episode.kind {
        Kind::Action { .. } | Kind::Message(_) => "acted",
        _ if episode.is_harm() => "harmed",
        _ if episode.has_succeeded() => "succeeded",
        _ => "unfinished",
    };
    marker(shape, episode)
}

fn marker(shape: &'static str, episode: &Episode) -> Classes {
    classes!(shape, term_class(episode.term().unwrap_or_default()))
}

/// The content of one row of the list. A row is redrawn only when this value changes, which is rare for most rows.
#[derive(PartialEq)]
struct Row {
    look: Classes,
    /// The time shown in the row; `None` for an episode that is in progress now.
    time: Option<Time>,
    headline: String,
    detail: String,
    numbers: String,
    is_later: bool,
    /// The command that jumps to the episode; `None` if the host page has locked moving through time.
    visit: Option<Command>,
    /// The content of an expanded row: the episode's important events (key moments) and the footer. `None` if the row is collapsed.
    inside: Option<Html>,
    on: Callback<Command>,
}

impl EpisodeList<'_> {
    pub(crate) fn draw(&self) -> Html {
        let Some(account) = Account::at_end_of(&self.cx.player.run) else { return Html::default() };
        let subject = self.cx.player.subject().map(|episode| episode.number);
        let rows = rows::rows(&self.cx.player.run);
        let is_here = |row: &rows::Row| row.when == When::Past(self.cx.player.run.moment());
        let is_subject = |row: &rows::Row| subject == Some(row.episode.number);
        let has_row_here = rows.iter().any(|row| is_subject(row) && is_here(row));
        let rows = rows.into_iter().map(|row| {
            let key = format!("{} {}", row.episode.number, row.part);
            let is_open = is_subject(&row) && if has_row_here { is_here(&row) } else { row.part == 0 };
            keyed(key, draw_row, self.row(row, account, is_open))
        });
        html! { <ol class="episode-list" onclick={keep_choice_in_sight} aria-label={translated("What happened, oldest first")}>{ for rows }</ol> }
    }

    fn allowed(&self, command: Command) -> Option<Command> {
        (!self.cx.is_locked(command.clone())).then_some(command)
    }

    fn row(&self, row: rows::Row, account: &Account, is_open: bool) -> Row {
        let episode = row.episode;
        let moment = match row.when {
            When::Past(moment) | When::Later(moment) => Some(moment),
            When::Now => None,
        };
        let inside = is_open.then(|| self.inside(&row, account));
        Row {
            look: if row.is_action { marker("acted", episode) } else { look_of(episode) },
            time: moment.map(|moment| moment.at),
            headline: row.headline,
            detail: if self.is_brief { String::new() } else { row.detail },
            numbers: row.numbers.join(" · "),
            is_later: matches!(row.when, When::Later(_)),
            visit: self.allowed((self.visit)(episode.number, moment.unwrap_or(self.cx.player.run.moment()))),
            inside,
            on: self.on.clone(),
        }
    }

    fn inside(&self, row: &rows::Row, account: &Account) -> Html {
        let episode = row.episode;
        let run = &self.cx.player.run;
        // The brief list shows only server decisions and split votes. It omits actions, because each action has its own row. It omits the
        // episode's outcome, because the row's headline states it.
        let is_listed = |key: &&KeyMoment| {
            !self.is_brief || matches!(key.milestone, Milestone::Decided { .. } | Milestone::Tie { .. })
        };
        let keys: Vec<&KeyMoment> = row.key_moments().filter(is_listed).collect();
        let first = if self.is_brief { keys.len().saturating_sub(MAX_BRIEF) } else { 0 };
        let key_moment = |key: &&KeyMoment| {
            let words = html! {
                <>
                    <time>{ text::seconds(key.moment.at) }{ " s" }</time>
                    <span>{ with_spoken_forms(&episode.key_moment_in_words(key, run, Voice::Visitor)) }</span>
                </>
            };
            let visit = self.allowed((self.visit_key_moment)(episode.number, key.moment));
            html! { <li aria-current={(run.moment() == key.moment).then_some("step")}>{ line(words, visit, self.on) }</li> }
        };
        html! {
            <>
                <ol class="key-moments" aria-label={translated("Key moments")}>{ for keys[first..].iter().map(key_moment) }</ol>
                { (self.footer)(episode, account) }
            </>
        }
    }
}

/// Scrolls the clicked row into view. The list grows upward, so expanding a row can push that row out of view.
fn keep_choice_in_sight(event: MouseEvent) {
    let row = event
        .target_dyn_into::<Element>()
        .and_then(|target| target.closest(".episode-list > li > button").ok()?);
    if let Some(list) = row.and_then(|row| row.closest(".episodes").ok()?) {
        scroll::reveal(&list, ".episode-list > [aria-current] > button");
    }
}

fn draw_row(row: &Row) -> Html {
    let words = html! {
        <>
            <time>{ row.time.map_or_else(|| tr!("now"), |time| text::seconds(time) + " s") }</time>
            <i class={classes!("episode", row.look.clone())} />
            <span>
                <b>{ with_spoken_forms(&row.headline) }</b>{ " " }
                if row.is_later { <span class="unseen">{ translated(", later than now") }</span> }
                <small>{ with_spoken_forms(&row.numbers) }</small>
            </span>
        </>
    };
    html! {
        <li class={row.is_later.then_some("later")} data-heading={row.is_later.then(|| translated("Still to come"))} aria-current={row.inside.is_some().then_some("true")}>
            { line(words, row.visit.clone(), &row.on) }
            if !row.detail.is_empty() { <p>{ with_spoken_forms(&row.detail) }</p> }
            { row.inside.clone().unwrap_or_default() }
        </li>
    }
}

fn line(words: Html, visit: Option<Command>, on: &Callback<Command>) -> Html {
    match visit {
        Some(visit) => {
            html! { <button type="button" class="episode-line quiet" onclick={click(visit, on)}>{ words }</button> }
        }
        None => html! { <div class="episode-line">{ words }</div> },
    }
}

/// The button that returns to the present after the visitor has jumped to an earlier episode.
pub(crate) fn back_to_present(cx: &ViewContext, command: Command, on: &Callback<Command>) -> Html {
    let run = &cx.player.run;
    html! {
        if !run.is_at_end() && !cx.player.is_playing() && !cx.is_locked(command.clone()) {
            <button type="button" class="to-present" data-heir="[data-tape]" onclick={click(command, on)}>{ translated("Back to the present") }</button>
        }
    }
}
