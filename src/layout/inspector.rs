//! The card for the selected server or message, shown while the tools are closed.

use crate::features::look;
use crate::features::prelude::*;
use crate::features::shared::card::InspectorCard;

pub(super) fn card(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    if let Some(host) = cx.player.selected_host() {
        return Some(inspected(LazyFeature::Inside, host.id().to_string(), cx, on));
    }
    let (_, flight) = cx.player.selected_flight()?;
    Some(inspected(LazyFeature::MessageCard, translated(text::kind(&flight.packet)).to_owned(), cx, on))
}

/// Renders the feature's card. Until the feature's lazy chunk has loaded, a placeholder card titled `name` is shown, so that the visitor
/// sees a response to the click.
fn inspected(feature: LazyFeature, name: String, cx: &ViewContext, on: &Callback<Command>) -> Html {
    cx.feature_view_if_loaded(feature, on).unwrap_or_else(|| {
        let top = html! { <><h2>{ &name }</h2>{ button(look::Command::Close, None, on) }</> };
        InspectorCard { class: Classes::new(), label: name, top, body: cx.placeholder(on), actions: None }
            .draw()
    })
}
