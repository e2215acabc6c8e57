//! A lesson's text and buttons. There are three areas: the text (`caption`), the reader's answers or task (`turn`), and the navigation row
//! with the main button (`way`). Each area chooses its content with one `match` on the [`Phase`].

mod announcements;
mod caption;
mod earlier;
mod end;
mod text;
mod turn;
mod way;

use crate::features::lesson::{self, question};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;

/// Renders the lesson's text and buttons for the given phase.
pub(super) fn guide(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    html! {
        <>
            { text::area(cx, caption::caption(cx, phase, on), turn::turn(cx, phase, on), on) }
            { lesson::desk::desk(cx.player).unwrap_or_default() }
            { way::way(cx, phase, on) }
        </>
    }
}

/// Renders the lesson's text and buttons while a beginner explores a question by acting on the cluster. `actions` contains the action
/// buttons from free play.
pub(super) fn trial(cx: &ViewContext, actions: Html, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let told = player.quiz().map(|quiz| {
        html! { <>{ question::asked(&quiz) }{ question::verdict(player, &quiz) }</> }
    });
    let back = labeled_button(lesson::Command::Next, translatable("Back to the lesson"), on);
    html! {
        <>
            { text::area(cx, caption::of_trial(cx), turn::group(player, true, told.unwrap_or_default(), actions), on) }
            // This empty placeholder takes the position at which the `guide` function renders `desk`. Both functions then have the
            // navigation row at the same child index, so Yew reuses the row's element and the row keeps the focus.
            <></>
            { way::row(cx, way::play_or_pause(player, on), Html::default(), vec![back]) }
        </>
    }
}
