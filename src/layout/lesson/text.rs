//! The area with the text of a lesson. It has one size for all steps, and scrolls if a step doesn't fit.

use scenario::Text;
use web_sys::Element;

use crate::features::prelude::*;
use crate::layout::title::{lacks_title, title};

/// Renders the text area, which contains the caption and the reader's answers or task (`turn`).
pub(super) fn area(cx: &ViewContext, caption: Html, turn: Html, on: &Callback<Command>) -> Html {
    let (player, mode) = (cx.player, cx.screen.mode(cx.player));
    let has_advice = mode == Mode::Lesson(Phase::Task) && (player.hint().is_some() || player.has_own_move());
    let advice = has_advice.then(|| player.hint().cloned());
    let title = lacks_title(cx).then(|| html! { <div class="lesson-title">{ title(cx, on) }</div> });
    let has_verdict = player.quiz().is_some_and(|quiz| quiz.stage == player::QuizStage::Decided);
    html! { <TextArea step={(mode, player.sentence())} {has_verdict} {advice}>{ title.unwrap_or_default() }{ caption }{ turn }</TextArea> }
}

#[derive(PartialEq, Properties)]
struct TextAreaProps {
    step: (Mode, Option<usize>),
    has_verdict: bool,
    /// Set while a task shows a hint, which is the value, or a warning.
    advice: Option<Option<Text>>,
    children: Html,
}

/// Scrolls to the top for each new step. For a hint or a warning, scrolls to the bottom instead, where it appears.
#[component]
fn TextArea(TextAreaProps { step, has_verdict, advice, children }: &TextAreaProps) -> Html {
    let node = use_node_ref();
    let area = node.clone();
    use_effect_with((*step, *has_verdict, advice.clone()), move |(_, _, advice)| {
        if let Some(area) = area.cast::<Element>() {
            area.set_scroll_top(if advice.is_some() { area.scroll_height() } else { 0 });
            crate::platform::scroll::show_in_low_window(&area, ".app:focus-within #sentence");
        }
    });
    html! { <div class="lesson-text" ref={node}>{ children.clone() }</div> }
}
