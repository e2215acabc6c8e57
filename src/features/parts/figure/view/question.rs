//! The controls for a step's question: a menu for choosing the question, and fields for the author's own text.

use super::controls::text_area;
use crate::control::icon;
use crate::features::parts::figure::Command as Do;
use crate::features::parts::figure::command::Edit;
use crate::features::parts::figure::model::{Facts, Step};
use crate::features::parts::figure::own_question::{OWN, OwnQuestion, answer_letter};
use crate::features::prelude::*;
use crate::features::shared::draw::icon;
use crate::ui::{input_value, menu};

/// Returns the question menu and, if a question is chosen, its input fields. `has_focus` is true for the step whose question the author
/// chose most recently.
pub(super) fn question(
    index: usize,
    step: &Step,
    facts: &Facts,
    has_focus: bool,
    on: &Callback<Command>,
) -> (Html, Option<Html>) {
    let on = on.reform(move |edit| Do::Edit(index, edit).into());
    let id = has_focus.then_some("figure-question-text");
    let (name, fields) = match (step.own_question(), step.ready_question(facts)) {
        (Some(own), _) => (tr!("Your own question"), Some(own_fields(own, id, &on))),
        (None, Some(ready)) => {
            let usual = facts.with_premise(ready);
            let words = step.wording().unwrap_or(&usual).clone();
            let fields = html! {
                <>
                    { text_area(id, tr!("Question"), usual, words, on.reform(Edit::Question)) }
                    <small>{ tr!("Answer: {}", ready.answer) }</small>
                </>
            };
            (tr!("Ask: {}", ready.text), Some(fields))
        }
        (None, None) => (tr!("Make it a question"), None),
    };
    let choice = |id: &'static str, key: &str, words: String, detail: String| {
        let is_chosen = step.question.as_deref() == Some(key);
        let key = key.to_owned();
        html! {
            <button type="button" data-control={id} aria-pressed={is_chosen.to_string()} onclick={on.reform(move |_| Edit::Ask(key.clone()))}>
                <span>{ words }</span>{ " " }<small>{ detail }</small>
            </button>
        }
    };
    let choices = html! {
        <>
            for question in &facts.questions {
                { choice("figure-ask", &question.key, question.text.clone(), tr!("Answer: {}", question.answer)) }
            }
            { choice("figure-ask-own", OWN, tr!("Your own question"), tr!("Type your own two to eight answers")) }
            if fields.is_some() {
                <button type="button" data-control="figure-ask-none" onclick={on.reform(|_| Edit::AskNothing)}>{ translated("No question") }</button>
            }
        </>
    };
    let class = classes!("figure-question", fields.is_some().then_some("asks"));
    let menu = menu(class, html! { <><span>{ name }</span>{ icon(icon::DOWN) }</> }, choices);
    (menu, fields.map(|fields| html! { <div class="figure-fields">{ fields }</div> }))
}

fn own_fields(own: &OwnQuestion, id: Option<&'static str>, on: &Callback<Edit>) -> Html {
    let answer = |index: usize| {
        let letter = answer_letter(index);
        let name = tr!("Answer {letter}");
        // The radio buttons have no common `name`, because Tab would then skip all but one of them.
        html! {
            <p key={index}>
                <input autocomplete="off" aria-label={name.clone()} placeholder={name} value={own.answers.get(index).cloned().unwrap_or_default()}
                    oninput={on.reform(move |event| Edit::Answer(index, input_value(event)))} />
                <label>
                    <input type="radio"  aria-label={tr!("Answer {letter} is right")} checked={own.right == Some(index)}
                        onchange={on.reform(move |_| Edit::MarkRight(index))} />
                    { translated("is right") }
                </label>
            </p>
        }
    };
    html! {
        <>
            { text_area(id, tr!("Question"), tr!("Question"), own.text.clone(), on.reform(Edit::Question)) }
            <div class="figure-fields">{ for (0..own.fields()).map(answer) }</div>
            { text_area(None, tr!("Why is that right?"), tr!("Why is that right?"), own.reason.clone(), on.reform(Edit::Reason)) }
            <small data-say="">{ own.complete().err().map(|lack| tr!("{}.", translated(lack))) }</small>
        </>
    }
}
