//! The guide of a lesson. It has three places, each filled by one match on the [`Phase`]: the `caption` with its text, the
//! reader's `turn`, and the `way` with the main button.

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

/// The guide in one phase.
pub(super) fn guide(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    html! {
        <>
            { text::area(cx, caption::caption(cx, phase, on), turn::turn(cx, phase, on), on) }
            { lesson::desk::desk(cx.player).unwrap_or_default() }
            { way::way(cx, phase, on) }
        </>
    }
}

/// The guide while a beginner tries a question with the `actions` of free play.
pub(super) fn trial(cx: &ViewContext, actions: Html, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let told = player.quiz().map(|quiz| {
        html! { <>{ question::asked(&quiz) }{ question::verdict(player, &quiz) }</> }
    });
    let back = labeled_button(lesson::Command::Next, translatable("Back to the lesson"), on);
    html! {
        <>
            { text::area(cx, caption::of_trial(cx), turn::group(player, true, told.unwrap_or_default(), actions), on) }
            // The place of the desk, so that the way stays the same element and keeps the focus.
            <></>
            { way::row(cx, way::play_or_pause(player, on), Html::default(), vec![back]) }
        </>
    }
}
