//! Navigation within the site. This module gives each route a command that opens it, and draws links to routes.

use crate::features::prelude::*;
use crate::features::{help, lesson, look, practice, scenarios};

impl Route {
    /// The command that navigates to this route.
    pub fn command(self) -> Command {
        match self {
            Route::Scene(scene) => look::Command::Show(scene).into(),
            Route::Library(page) => look::Command::Browse(page).into(),
            Route::Lesson(lesson) => lesson::Command::Open(lesson.name).into(),
            Route::Practice(kind) => practice::Command::Practice(kind).into(),
            Route::Playground => look::Command::Play.into(),
            Route::Tool(tab) => look::Command::PlayWith(tab).into(),
            Route::Catch => scenarios::Command::Show(ScenarioTab::Catch).into(),
            Route::Help => help::Command::Toggle.into(),
        }
    }

    /// The lazily loaded code or lesson text that this route needs. If a visit begins at this route, the app waits until that is loaded,
    /// because the start page would otherwise flash briefly.
    pub(crate) fn need(self) -> Option<Need> {
        match self {
            Route::Scene(scene) => LazyFeature::of_scene(scene).map(LazyFeature::need),
            Route::Library(_) | Route::Catch => Some(Need::Part(Part::Library)),
            Route::Lesson(lesson) => Some(Need::Lesson(lesson)),
            Route::Practice(_) => Some(Need::Part(Part::Practice)),
            Route::Tool(tab) => tab.entry().pane.need(),
            Route::Playground | Route::Help => None,
        }
    }
}

impl ViewContext<'_> {
    /// Draws a link to a route. A click without modifier keys navigates without reloading the page.
    pub(crate) fn link(&self, route: Route, content: impl Into<Html>, on: &Callback<Command>) -> Html {
        link(route, self.screen.href(route), content.into(), on)
    }
}

fn link(route: Route, href: String, content: Html, on: &Callback<Command>) -> Html {
    let onclick = on.filter_reform(move |event: MouseEvent| {
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key());
        is_plain.then(|| {
            event.prevent_default();
            route.command()
        })
    });
    let lesson = if let Route::Lesson(lesson) = route { Some(lesson.name) } else { None };
    html! {
        <a {href} data-control={route.command().id()} data-lesson={lesson} onclick={move |event| _ = onclick.emit(event)}>{ content }</a>
    }
}
