//! The title of the run, with its breadcrumbs. The title is normally in the top bar. While the *Details* tabs occupy that bar, a lesson
//! shows the title above its text.

use super::requests;
use crate::features::prelude::*;

/// The breadcrumbs, followed by the title of the run.
pub(super) fn title(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let title = cx.player.scenario_title().map_or_else(|| tr!("Playground"), lesson_line);
    html! { <><div class="crumbs">{ crumbs(cx, on) }</div><b class="played" dir={crate::words::direction(&title)}>{ title }</b></> }
}

/// Whether the *Details* tabs have replaced the scenario's title in the top bar.
pub(super) fn lacks_title(cx: &ViewContext) -> bool {
    cx.player.has_scenario() && cx.screen.has_drawer(cx.player) && cx.screen.panels.shows(Panel::Header)
}

/// The breadcrumbs, which link to where the run came from: a chapter, the practice page, a planned cluster or an incident. Homework with
/// questions shows its scoring rule here instead.
fn crumbs(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let list = |page: LibraryPage| {
        cx.screen.location.site.as_ref().map(|_| cx.link(Route::Library(page), page.title(), on))
    };
    if cx.player.first_answers().1 != 0 {
        return Some(html! { <span>{ translated("First answers count") }</span> });
    }
    if cx.player.is_review() {
        return Some(html! { <span>{ translated("Review question") }</span> });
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
