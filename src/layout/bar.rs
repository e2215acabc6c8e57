//! The bar above the frame: breadcrumbs, the run's title, whether all guarantees hold, and the button that opens the tools.

use super::requests;
use super::screens;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{self, labeled_button};
use crate::features::{figure, help, look, share};

/// Renders the bar. While the drawer is open, the bar shares a row with the tabs, and the title moves to the *More* menu. On the
/// playground's own site, *Share* and *Help* are in the site's header instead.
fn bar(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (player, has_tools) = (cx.player, cx.screen.detail(cx.player) == Detail::Tools);
    let has_drawer = cx.screen.has_drawer(player);
    let has_more = cx.screen.has_more(player);
    let by_hand = screens::of_playing().filter(|_| cx.screen.plays_by_hand(player));
    let is_figure =
        player.lacks_description() && player.practice().is_none() && !cx.player.origin().is_drawn_logs();
    let playing = if has_tools || !player.has_scenario() { screens::of_playing() } else { None };
    html! {
        <div class="top">
            if !has_drawer {
                { title(cx, on) }
            }
            if by_hand.is_some() {
                // Hidden from screen readers: the list comes much later in the reading order, and has its own heading there.
                <h2 aria-hidden="true">{ translated("What happened") }</h2>
            } else if let Some(playing) = playing && !has_more {
                { (playing.sizes)(cx, on) }
            }
            <span class="grow" />
            if let Some(playing) = by_hand {
                { (playing.named_controls)(cx, on) }
                { (playing.signs)(cx, on) }
            } else if let Some(details) = screens::of_details(cx) && !has_drawer {
                { (details.signs_in_bar)(cx, on) }
            }
            if let Some(playing) = playing {
                { (playing.verdict)(cx, on) }
            }
            if is_figure && !has_tools && cx.screen.location.site.is_some() && cx.screen.offers_figure(player) {
                { labeled_button(figure::Command::Open, translatable("Edit figure"), on) }
            }
            if player.student().is_none() && !has_more {
                { button(look::Command::Present, None, on) }
            }
            { toggle(cx, has_tools, on) }
            if cx.screen.location.site.is_none() && !has_more {
                { button(share::Command::Open, None, on) }
                { button(help::Command::Toggle, None, on) }
            }
        </div>
    }
}

/// The breadcrumbs, followed by the title of the run.
pub(super) fn title(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let title = cx.player.scenario_title().map_or_else(|| tr!("Playground"), lesson_line);
    html! { <><div class="crumbs">{ crumbs(cx, on) }</div><b class="played">{ title }</b></> }
}

/// Whether the tabs of *Details* have taken the place of a scenario's title.
pub(super) fn lacks_title(cx: &ViewContext) -> bool {
    cx.player.has_scenario() && cx.screen.has_drawer(cx.player) && cx.screen.panels.shows(Panel::Header)
}

/// The breadcrumbs, which link to where the run came from: a chapter, the practice page, a plan or an incident. Homework with questions
/// shows its scoring rule here instead.
fn crumbs(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let list = |page: LibraryPage| {
        cx.screen.location.site.as_ref().map(|_| cx.link(Route::Library(page), page.title(), on))
    };
    if cx.player.first_answers().1 != 0 {
        return Some(html! { <span>{ translated("First answers count") }</span> });
    }
    match (cx.player.current_lesson(), cx.player.practice()) {
        (Some(lesson), _) => {
            let page = LibraryPage::Chapter(lesson.chapter()?);
            let (path, number, all) = cx.player.progress.path.position(lesson);
            // A phone has room for either the learning path's name or the chapter's name, but not both.
            let (count, chapter) = match path {
                Some(path) => (tr!("{}-minute path, {number} of {all}", path.minutes()), None),
                None => (tr!("{number} of {all}"), Some(page.title())),
            };
            Some(html! { <>{ list(page)? }<span data-chapter={chapter}>{ count }</span></> })
        }
        (_, Some(_)) => list(LibraryPage::Practice),
        _ if cx.player.origin().is_drawn_logs() => {
            Some(cx.link(Route::Scene(Scene::Exam), translated("Your logs"), on))
        }
        _ if !cx.player.origin().regions().is_empty() => {
            Some(cx.link(Route::Scene(Scene::Plan), translated("Your plan"), on))
        }
        _ => requests::has_incident(cx)
            .then(|| cx.link(Route::Scene(Scene::Incident), translated("Your logs"), on)),
    }
}

/// The button that opens or closes the drawer.
fn toggle(cx: &ViewContext, is_open: bool, on: &Callback<Command>) -> Html {
    let command = if is_open { look::Command::HideTools } else { look::Command::ShowTools };
    let control = command.control();
    html! {
        // If the host page lists only a few panels, that choice is fixed, so there is no button.
        if cx.screen.open_panel() != Tab::Logs {
            <button type="button" data-control={control.id} title={translated(control.about())} aria-expanded={is_open.to_string()}
                onclick={click(command, on)}>
                <span class={if is_open { "unseen" } else { "of-tools" }}>{ translated(control.label) }</span>
                // If there is no room for the *What happened* list, this button opens it and gets this label.
                if cx.screen.plays_by_hand(cx.player) { <span class="of-account">{ translated("What happened") }</span> }
                { draw::icon(if is_open { icon::CLOSE } else { icon::FORWARD }) }
            </button>
        }
    }
}

pub(super) const PANE: Pane = Pane::new(Follows::Time, |cx, on| bar(cx, on).into());
