//! A lesson's earlier steps, which stay visible in gray above the current step. Only steps that fit completely are shown.

use scenario::{Line, QuizLine, Statement};
use web_sys::Element;

use crate::features::lesson::{question, step};
use crate::features::prelude::*;
use crate::ui::use_size;
use crate::words::unmarked;

/// The maximum number of earlier steps to render. No screen has room for this many.
const MAX_EARLIER: usize = 8;

/// What the caption shows below the earlier steps.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Current {
    Step,
    Question,
    /// A text that replaces the step's own text: either a task's outcome or a description of what is happening in the cluster.
    Outcome,
}

/// The texts of the earlier steps, the latest first. A question is followed by its answer.
pub(super) fn texts(player: &Player, current: Current) -> Vec<String> {
    // In a figure (a captioned sequence of pictures) or a presentation, the only earlier step to show is the step that sets up the current
    // question. A figure's captions make sense on their own, and a presentation's audience needs only the context of the question.
    if player.is_figure() || player.shows.to_class {
        return Vec::from_iter(
            step::premise(player).filter(|_| current == Current::Question).map(lesson_line),
        );
    }
    let Some((here, _)) = player.sentence().and_then(|index| player.sentences().nth(index)) else {
        return Vec::new();
    };
    // In lessons for beginners, the feedback on the reader's answer may still be visible below the next step's sentence. Don't repeat that
    // feedback among the earlier steps.
    let shown_verdict = player.quiz().map(|quiz| quiz.question.decision.0);
    let text = |line: &Line| match &line.statement {
        Statement::Say(text) => Some(lesson_line(text.as_str())),
        Statement::Quiz(QuizLine::Decide(_)) if shown_verdict != Some(line.number) => {
            question::with_answer(player, &player.run.director().question_of(line.number)?)
        }
        _ => None,
    };
    let mut texts: Vec<String> =
        player.stops().take_while(|line| line.number < here).filter_map(text).collect();
    texts.extend((current == Current::Outcome && player.is_hands_on_task()).then(|| step::said(player)));
    texts.into_iter().rev().take(MAX_EARLIER).collect()
}

#[derive(PartialEq, Properties)]
pub(super) struct EarlierProps {
    pub(super) texts: Vec<String>,
}

/// The list of earlier steps. It is laid out in reverse, so it starts scrolled to the latest step. The list is hidden from screen readers,
/// which have already read those steps. It is also left out of the tab order, because keyboard users reach each step with *Back*.
#[component]
pub(super) fn Earlier(EarlierProps { texts }: &EarlierProps) -> Html {
    let node = use_node_ref();
    let update = {
        let node = node.clone();
        Callback::from(move |()| node.cast::<Element>().iter().for_each(mark_cut_steps))
    };
    let on_size = update.clone();
    use_size(&node, move |_, _| on_size.emit(()));
    let on_texts = update.clone();
    use_effect_with(texts.clone(), move |_| on_texts.emit(()));
    html! {
        <div class="earlier" ref={node} aria-hidden="true" tabindex="-1" onscroll={update.reform(|_| ())}>
            for (index, text) in texts.iter().enumerate() {
                <p class={(index == 0).then_some("context")}>{ unmarked(text) }</p>
            }
        </div>
    }
}

/// Marks the steps whose first line is scrolled out of view, so that the style sheet can hide those steps completely.
fn mark_cut_steps(list: &Element) {
    /// A step can overflow by this many pixels before any letter is clipped.
    const SLACK: f64 = 3.0;
    let top = list.get_bounding_client_rect().top() - SLACK;
    for step in std::iter::successors(list.first_element_child(), Element::next_element_sibling) {
        let _ = step.toggle_attribute_with_force("data-cut", step.get_bounding_client_rect().top() < top);
    }
}
