//! What the views give to the announcer, which decides when it is said (`www/element/announcer.js`).

use player::{Player, Verbosity};
use yew::prelude::*;

use super::symbols::spoken;

/// When an announcement is made.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Due {
    /// As soon as its words change.
    WhenChanged,
    /// When its words have changed, and the previous announcement is over.
    AsNews,
    /// Like news, but only after other words about its subject, because these describe the usual state.
    AsReturnToUsual,
    /// As soon as its words change, or this number does.
    Again(u64),
}

/// The value of `data-say` for an element about a subject, unless the visitor has turned announcements off.
pub(crate) fn subject(player: &Player, name: &str) -> Option<String> {
    (player.caption.verbosity != Verbosity::Nothing).then(|| name.to_owned())
}

/// An announcement that has no place on the screen.
pub(crate) fn announcement(player: &Player, name: &str, due: Due, words: &str) -> Html {
    let again = if let Due::Again(number) = due { Some(number.to_string()) } else { None };
    let usual = (due == Due::AsReturnToUsual).then_some("");
    let news = (due == Due::AsNews).then_some("").or(usual);
    html! { <i hidden=true data-say={subject(player, name)} data-again={again} data-news={news} data-usual={usual} data-spoken={spoken(words)} /> }
}
