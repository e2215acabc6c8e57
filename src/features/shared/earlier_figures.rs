//! A menu of the figures (captioned pictures of a run) that the visitor has edited on this site, or in this embedded playground.

use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::icon;
use crate::platform::figures::{self, StoredFigure};
use crate::ui::menu;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    /// The id of the figure that is open, which the menu leaves out.
    pub(crate) except: Option<u32>,
    /// See [`Drafts::suffix`](crate::drafts::Drafts::suffix).
    pub(crate) suffix: String,
    /// Called with the session of the figure that the visitor chooses.
    pub(crate) on_open: Callback<String>,
}

/// A menu of the stored figures, other than the open one. Renders nothing if there are none.
#[component]
pub(crate) fn EarlierFigures(Props { except, suffix, on_open }: &Props) -> Html {
    let stored = use_state(Vec::new);
    let setter = stored.setter();
    // Read the browser's storage in an effect, because effects don't run when the page is rendered without a browser.
    use_effect_with((*except, suffix.clone()), move |(_, suffix)| setter.set(figures::all(suffix)));
    let item = |figure: &StoredFigure| {
        let session = figure.session.clone();
        html! {
            <button type="button" data-control="figure-reopen" onclick={on_open.reform(move |_| session.clone())}>
                <span>{ text::short(&figure.title) }</span>{ " " }<small>{ figure.date() }</small>
            </button>
        }
    };
    let items: Vec<Html> = stored.iter().filter(|figure| Some(figure.id) != *except).map(item).collect();
    if items.is_empty() {
        return Html::default();
    }
    let name = html! { <>{ tr!("Your earlier figures ({})", items.len()) }{ icon(icon::DOWN) }</> };
    menu(classes!("earlier-figures"), name, items.into_iter().collect())
}
