//! Screen reader announcements. Views render them as `data-` attributes, and `www/element/announcer.js` decides when to speak them.

use player::{Player, Verbosity};
use yew::prelude::*;

use super::symbols::spoken;

/// When an announcement is made.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Due {
    /// As soon as the text changes.
    WhenChanged,
    /// When the text has changed and the previous announcement has finished.
    AsNews,
    /// Like `AsNews`, but for a text that describes the normal state, such as *All links work again*. It is spoken only if something else
    /// was announced about the same subject before.
    AsReturnToUsual,
    /// Like `AsReturnToUsual`, but without waiting for the previous announcement.
    WhenUsualAgain,
    /// As soon as the text or this number changes. Change the number to have the same text spoken again.
    Again(u64),
}

/// The value for the `data-say` attribute, which marks an element's text as a screen reader announcement about the subject `name`. Returns
/// `None` if the visitor has turned announcements off.
pub(crate) fn subject(player: &Player, name: &str) -> Option<String> {
    (player.caption.verbosity != Verbosity::Nothing).then(|| name.to_owned())
}

/// An announcement for screen readers that isn't visible on the screen.
pub(crate) fn announcement(player: &Player, name: &str, due: Due, words: &str) -> Html {
    let again = if let Due::Again(number) = due { Some(number.to_string()) } else { None };
    let usual = matches!(due, Due::AsReturnToUsual | Due::WhenUsualAgain).then_some("");
    let news = matches!(due, Due::AsNews | Due::AsReturnToUsual).then_some("");
    html! { <i hidden=true data-say={subject(player, name)} data-again={again} data-news={news} data-usual={usual} data-spoken={spoken(words)} /> }
}

/// Makes announcements count as said, without saying them.
pub(crate) fn silently(announcements: Html) -> Html {
    html! { <i hidden=true data-silent="">{ announcements }</i> }
}
