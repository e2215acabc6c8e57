//! An embedded moment (`panels="moment"`) has one button instead of the actions of free play.

use crate::features::cluster;
use crate::features::prelude::*;

/// The button that adds the actions, if the visitor only watches and may act.
pub(super) fn try_it(cx: &ViewContext, on: &Callback<Command>) -> Html {
    html! {
        if cx.availability(cluster::Command::TryYourself) == Availability::Enabled {
            <div class="actions try-yourself">{ button(cluster::Command::TryYourself, None, on) }</div>
        }
    }
}
