//! The content of the small menu that opens beside a server or a message.

use crate::features::prelude::*;
use crate::features::shared::draw::icon;

/// The menu of a server or a message.
pub(crate) struct ActionMenu {
    pub(crate) title: String,
    pub(crate) subtitle: String,
    /// A gray line below the heading. May be empty.
    pub(crate) note: String,
    pub(crate) items: Html,
    /// The label of the item that opens the card, if there is a card.
    pub(crate) to_card: Option<String>,
}

/// An item of the menu; nothing if the host page has locked it. An unavailable item keeps its place.
pub(crate) fn item(
    cx: &ViewContext,
    command: impl Into<Command>,
    symbol: &'static str,
    label: String,
    on: &Callback<Command>,
) -> Html {
    let command = command.into();
    if cx.is_locked(&command) {
        return Html::default();
    }
    let (command, refusal) = cx.checked(command);
    html! {
        <button type="button" data-control={command.id()} title={refusal.map(Unavailable::sentence)} aria-disabled={refusal.map(|_| "true")}
            onclick={click(command, on)}>{ icon(symbol) }{ label }</button>
    }
}
