//! The kinds of screens. Each draws its own guide: the text and the buttons around the cluster.

use super::{lesson, playing, welcome};
use crate::features::prelude::*;

/// The guide for where the visitor is.
pub(super) fn guide(cx: &ViewContext, mode: Mode, on: &Callback<Command>) -> Html {
    match mode {
        Mode::Welcome => welcome::guide(cx, on),
        Mode::Playing => playing::guide(cx, playing::actions(cx, on), on),
        Mode::Watching => playing::guide(cx, Html::default(), on),
        Mode::Trying => lesson::trial(cx, playing::actions(cx, on), on),
        Mode::Lesson(phase) => lesson::guide(cx, phase, on),
    }
}
