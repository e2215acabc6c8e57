//! The way to each place of the site: its command, and a link to it.

use crate::features::prelude::*;
use crate::features::{help, lesson, look, practice, scenarios};

impl Route {
    /// The command that leads there.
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

    /// What must be downloaded before a visit can begin there. Otherwise the start page would flash.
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
    /// A link to a place. A plain click goes there without loading a page.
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
