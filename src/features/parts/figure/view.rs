//! The editor's view: a card for each step, the timeline and the export options.

mod controls;
mod outputs;
mod question;

use web_sys::HtmlTextAreaElement;

use super::Command as Do;
use super::command::Edit;
use super::editor::Editor;
use super::model::{Facts, Step};
use super::pictures;
use super::recording::Outcome;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draft_bar;
use crate::features::shared::draw::icon;
use crate::features::shared::earlier_figures::EarlierFigures;
use crate::features::shared::job::Job;
use crate::ui::{input_value, menu, style};
use crate::words::term_class;
use controls::{Cx, action, checkbox, typed};
use outputs::outputs;

/// The editor warns about a caption that is longer than this, which is about six lines on a phone.
const LONG_CAPTION: usize = 240;

pub(super) fn view(cx: &Cx, on: &Callback<Command>) -> Html {
    let back = if cx.player.has_scenario() { translated("Go back") } else { translated("Back to playing") };
    let content = match &cx.state.editor {
        Some(Ok(editor)) => {
            html! { <>{ cards(cx, editor, on) }{ timeline(cx, editor, on) }{ outputs(cx, editor, on) }</> }
        }
        Some(Err(why)) => html! { <p class="error" role="alert">{ translated(why) }</p> },
        None => html! {
            <p class="figure-opening" role="status">
                { translated("Preparing the figure …") }
                <progress max="100" value={cx.state.opening.as_ref().map_or(0, Job::percent).to_string()} aria-hidden="true" />
            </p>
        },
    };
    html! {
        <div class="figure-editor">
            <div class="figure-head">
                <h2 tabindex="-1" data-control="figure-heading">{ translated("Make a figure") }</h2>
                if let Some(Ok(editor)) = &cx.state.editor {
                    <p>{ tr!("This figure shows your run in {}. Click a caption to edit it.", text::steps(editor.facts.len() as u64)) }</p>
                    { left_out(editor, on) }
                    <EarlierFigures except={editor.draft.id} suffix={cx.screen.drafts.suffix()}
                        on_open={on.reform(|session| Do::Reopen(session).into())} />
                    { action(cx, Do::Undo, "figure-undo", icon::UNDO, translated("Undo removal"), on) }
                }
                { action(cx, Do::Close, "figure-close", icon::BACK, back, on) }
            </div>
            if !cx.state.draft.is_empty() { { draft_bar::warning(&cx.view, Do::Link(true), translatable("Copy link"), on) } }
            { content }
        </div>
    }
}

/// Shows which parts of the run the figure (a recorded run with captions) leaves out. A menu lists the important moments that aren't steps
/// of the figure, so that the author can add them. A note says how many of the scenario's questions are missing.
fn left_out(editor: &Editor, on: &Callback<Command>) -> Html {
    const MAX_LISTED: usize = 100;
    let outcomes = editor.left_out();
    let item = |outcome: &&Outcome| {
        let add = Do::AddAt(editor.recording.change_at(outcome.moment));
        html! {
            <button type="button" data-control="figure-add-outcome" onclick={click(add, on)}>
                <span>{ &outcome.sentence }</span>{ " " }<small>{ format!("{} s", text::seconds(outcome.moment.at)) }</small>
            </button>
        }
    };
    let asked = editor.figure.steps.iter().filter(|step| step.question.is_some()).count();
    let questions = editor.recording.questions.len().saturating_sub(asked);
    let name = html! { <>{ tr!("Left out: {}", outcomes.len()) }{ icon(icon::DOWN) }</> };
    let items = html! { <><p>{ translated("These outcomes aren't in the figure. Choose one to add it as a step.") }</p>{ for outcomes.iter().take(MAX_LISTED).map(item) }</> };
    html! {
        <>
            if questions > 0 {
                <small>{ tr!("The figure leaves out {} from the scenario.", text::questions(questions as u64)) }</small>
            }
            if !outcomes.is_empty() {
                { menu(classes!("figure-left-out"), name, items) }
            }
        </>
    }
}

fn cards(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let card = |(index, (step, facts)): (usize, (&Step, &Facts))| {
        let picture = if cx.state.messages.is_none() { cx.state.pictures.of(index) } else { Html::default() };
        // With a key, a card keeps its picture when an earlier step is added or removed.
        let twins =
            editor.figure.steps[..index].iter().filter(|other| other.moment.events == step.moment.events);
        let key = format!("{} {}", step.moment.events, twins.count());
        let letter = editor.names.of(index);
        let caption = step.caption(facts).to_owned();
        let not_drawn = cx.state.outputs.not_drawn(step, facts, editor);
        let is_long = language::width(&caption) > LONG_CAPTION.max(language::width(&facts.caption));
        let viewer = if cx.state.messages.is_none() { facts.decider } else { None };
        let current = (editor.recording.change_at(step.moment) == editor.cursor).then_some("figure-current");
        let oninput = on.reform(move |event| Do::Edit(index, Edit::Caption(typed(event))).into());
        let (questions, fields) = question::question(index, step, facts, editor.asking == Some(index), on);
        // When the field gets the focus, select the text of an automatically proposed caption, so that typing replaces it. Don't select a
        // caption that the author wrote.
        let onfocus = step.caption.is_none().then(|| {
            Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select())
        });
        html! {
            <li {key} tabindex="-1" data-control={current}>
                <div class="figure-step-head">
                    <h3>{ format!("({letter})") }</h3>
                    { questions }
                    { action(cx, Do::Remove(index), "figure-remove", icon::CLOSE, &tr!("Remove step ({letter})"), on) }
                </div>
                { picture }
                <textarea rows="3" aria-label={tr!("Caption of step ({letter})")} placeholder={translated("No caption")} value={caption} {oninput} {onfocus} />
                if is_long {
                    <small>{ translated("On a phone, a caption this long crowds out the cluster.") }</small>
                }
                if !not_drawn.is_empty() {
                    <small>{ tr!("The saved file leaves out a sentence that doesn't fit this kind of picture: “{}”", not_drawn.join(language::gap())) }</small>
                }
                if let Some(server) = viewer {
                    { checkbox("figure-known", tr!("Only what {server} knows"), step.is_as_known, Do::Edit(index, Edit::ToggleKnown), on) }
                }
                { fields }
            </li>
        }
    };
    html! {
        <div class="figure-work">
            { diagram(cx, editor) }
            <ol class="figure-steps">{ for editor.steps().enumerate().map(card) }</ol>
        </div>
    }
}

/// Draws the sequence diagram of the messages, if the figure's author has chosen that output. Each step is only labeled with its name,
/// because the editor's cards already show the captions.
fn diagram(cx: &Cx, editor: &Editor) -> Option<Html> {
    let diagram = cx.state.messages.as_ref()?;
    let first = cx.state.outputs.shown(editor).start;
    let name = |step: usize, is_first_piece: bool| {
        let name = is_first_piece.then(|| format!("({})", editor.names.of(first + step)));
        html! { <figcaption><b>{ name }</b></figcaption> }
    };
    let label = translated("Messages");
    Some(
        html! { <div class="of-messages" role="group" aria-label={label} tabindex="0">{ diagram.draw(&name) }{ diagram.key() }</div> },
    )
}

/// Draws the timeline. Each action and decision gets the same width, so that a long idle period doesn't crowd out an election.
fn timeline(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let (changes, cursor) = (&editor.recording.changes, editor.cursor);
    let Some(preview) = &editor.preview else { return Html::default() };
    let at = |change: usize| style(format!("--at:{change}"));
    let bands = changes.chunk_by(|one, next| one.leader == next.leader).map(|band| {
        let (class, words) =
            band[0].leader.map(|(leader, term)| (term_class(term), tr!("term {term} · {leader}"))).unzip();
        html! { <i {class} ~style={style(format!("flex-grow:{}", band.len()))}><span>{ words }</span></i> }
    });
    let oninput = on.reform(|event| Do::Point(input_value(event).parse().unwrap_or_default()).into());
    html! {
        <div class="figure-time" role="group" aria-label={translated("Timeline")}>
            { action(cx, Do::Point(cursor.saturating_sub(1)), "figure-earlier", icon::BACK, translated("Step back"), on) }
            { action(cx, Do::Point(cursor + 1), "figure-later", icon::FORWARD, translated("Step forward"), on) }
            <div class="figure-track" ~style={style(format!("--changes:{}", changes.len()))}>
                <div class="figure-bands" aria-hidden="true">{ for bands }</div>
                <input type="range" min="0" max={(changes.len() - 1).to_string()} value={cursor.to_string()} aria-label={translated("Time")}
                    aria-valuetext={format!("{} s: {}", text::seconds(changes[cursor].moment.at), preview.caption)} {oninput} />
                <i class="figure-knob" ~style={at(cursor)} />
                for (index, step) in editor.figure.steps.iter().enumerate() {
                    <b aria-hidden="true" ~style={at(editor.recording.change_at(step.moment))}>{ editor.names.of(index) }</b>
                }
                <div class="figure-preview" aria-hidden="true" ~style={at(cursor)}>
                    { for pictures::draw(std::slice::from_ref(&preview.still), cx.state.outputs.show(editor)) }
                </div>
            </div>
            { action(cx, Do::Add, "figure-add", "M8 3v10M3 8h10", translated("Add this moment"), on) }
            <p>{ editor.obstacle().map_or_else(|| preview.caption.clone(), |why| tr!("{}.", translated(why))) }</p>
        </div>
    }
}
