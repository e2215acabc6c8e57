//! The editor: a card for each step, the timeline, and the ways to take the figure elsewhere.

use web_sys::HtmlTextAreaElement;

use super::editor::Editor;
use super::model::{Facts, Step};
use super::pictures::{self, Output, Show, Still, letter};
use super::{Command as Do, State};
use crate::control::icon;
use crate::effect::PictureFormat::{Pdf, Png, Svg};
use crate::features::prelude::*;
use crate::features::shared::draw::{self, icon};
use crate::ui::{input_value, menu, style};
use crate::words::term_class;

/// About six lines on a phone.
const LONG_CAPTION: usize = 240;

type Cx<'a> = FeatureContext<'a, State>;

pub(super) fn view(cx: &Cx, on: &Callback<Command>) -> Html {
    let back = if cx.player.has_scenario() { translated("Go back") } else { translated("Back to playing") };
    let content = match &cx.state.editor {
        Some(Ok(editor)) => {
            html! { <>{ cards(cx, editor, on) }{ timeline(cx, editor, on) }{ outputs(cx, editor, on) }</> }
        }
        Some(Err(why)) => html! { <p class="error" role="alert">{ translated(why) }</p> },
        None => Html::default(),
    };
    html! {
        <div class="figure-editor">
            <div class="figure-head">
                <h2 tabindex="-1" data-control="figure-heading">{ translated("Make a figure") }</h2>
                if let Some(Ok(editor)) = &cx.state.editor {
                    <p>{ tr!("Your run in {}. Click a caption to write your own.", text::steps(editor.facts.len() as u64)) }</p>
                    { action(cx, Do::Undo, "figure-undo", icon::UNDO, translated("Undo removal"), on) }
                }
                { action(cx, Do::Close, "figure-close", icon::BACK, back, on) }
            </div>
            { content }
        </div>
    }
}

/// A button, unless its command is hidden. The labels aren't in `commands!`, which would put them into the first file.
fn action(
    cx: &Cx,
    command: Do,
    id: &'static str,
    path: &'static str,
    label: &str,
    on: &Callback<Command>,
) -> Html {
    let is_pressed =
        if let Do::Show(show) = command { Some((show == cx.state.show).to_string()) } else { None };
    let Some((command, refusal)) = cx.view.checked_if_visible(command) else { return Html::default() };
    html! {
        <button type="button" data-control={id} aria-pressed={is_pressed} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
            { icon(path) }<span>{ label }</span>
        </button>
    }
}

fn cards(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let stills: Vec<Still> = editor.facts.iter().map(|facts| facts.still.clone()).collect();
    let card = |(index, ((step, facts), picture)): (usize, ((&Step, &Facts), Html))| {
        let (letter, caption) = (letter(index), step.caption(facts).to_owned());
        let is_long = LONG_CAPTION < language::width(&caption);
        let current = (editor.recording.change_at(step.moment) == editor.cursor).then_some("figure-current");
        let oninput = on.reform(move |event: InputEvent| {
            Do::Reword(index, event.target_unchecked_into::<HtmlTextAreaElement>().value()).into()
        });
        // Typing replaces the narrator's words, but never the author's.
        let onfocus = step.caption.is_none().then(|| {
            Callback::from(|event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select())
        });
        html! {
            <li tabindex="-1" data-control={current}>
                <h3>{ format!("({letter})") }</h3>
                { action(cx, Do::Remove(index), "figure-remove", icon::CLOSE, &tr!("Remove step ({letter})"), on) }
                { picture }
                <textarea rows="3" aria-label={tr!("Caption of step ({letter})")} placeholder={translated("No caption")} value={caption} {oninput} {onfocus} />
                if is_long {
                    <small>{ translated("On a phone, a caption this long crowds out the cluster.") }</small>
                }
                { questions(index, step, facts, on) }
            </li>
        }
    };
    html! { <ol class="figure-steps">{ for editor.steps().zip(pictures::draw(&stills, cx.state.show)).enumerate().map(card) }</ol> }
}

fn questions(index: usize, step: &Step, facts: &Facts, on: &Callback<Command>) -> Html {
    if facts.questions.is_empty() {
        return Html::default();
    }
    let asked = step.question(facts);
    let name = asked.map_or_else(|| tr!("Make it a question"), |question| tr!("Ask: {}", question.text));
    let choices = html! {
        <>
            <p>{ &facts.premise }</p>
            for question in &facts.questions {
                <button type="button" data-control="figure-ask" aria-pressed={(asked == Some(question)).to_string()}
                    onclick={click(Do::Ask(index, question.key.clone()), on)}>
                    <span>{ &question.text }</span>{ " " }<small>{ tr!("Answer: {}", question.answer) }</small>
                </button>
            }
        </>
    };
    menu(
        classes!("figure-question", asked.map(|_| "asks")),
        html! { <>{ name }{ icon(icon::DOWN) }</> },
        choices,
    )
}

/// Each change of the picture gets the same room, so that a long calm doesn't crowd out an election.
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
                    <b aria-hidden="true" ~style={at(editor.recording.change_at(step.moment))}>{ letter(index) }</b>
                }
                <div class="figure-preview" aria-hidden="true" ~style={at(cursor)}>
                    { for pictures::draw(std::slice::from_ref(&preview.still), cx.state.show) }
                </div>
            </div>
            { action(cx, Do::Add, "figure-add", "M8 3v10M3 8h10", translated("Add this moment"), on) }
            <p>{ editor.obstacle().map_or_else(|| preview.caption.clone(), |why| tr!("{}.", translated(why))) }</p>
        </div>
    }
}

fn outputs(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let output = |command, id, label| action(cx, command, id, "", label, on);
    let save =
        |format| Do::Save(cx.state.chosen.map_or(Output::Sheet(format), |index| Output::Step(index, format)));
    let mut steps = vec![(tr!("All steps on one sheet"), Do::Choose(None).into())];
    steps.extend(
        (0..editor.facts.len())
            .map(|index| (tr!("Only step ({})", letter(index)), Do::Choose(Some(index)).into())),
    );
    let title = editor.figure.title(&editor.facts).to_owned();
    html! {
        <div class="figure-outputs">
            <label>
                <b>{ translated("Title") }</b>
                <input value={editor.figure.title.clone().unwrap_or_else(|| title.clone())} placeholder={title} autocomplete="off"
                    oninput={on.reform(|event| Do::Title(input_value(event)).into())} />
            </label>
            <section>
                <h3>{ translated("To step through") }</h3>
                { output(Do::Link(true), "figure-link", translated("Copy link")) }
                { output(Do::Embed, "figure-embed", translated("Embed in your page")) }
                { output(Do::SaveFile, "figure-file", translated("Save as one HTML file")) }
            </section>
            <section>
                <h3>{ translated("Pictures") }</h3>
                <p class="figure-show">
                    { output(Do::Show(Show::ClusterAndLogs), "figure-both", translated("cluster and logs")) }
                    { output(Do::Show(Show::Logs), "figure-logs", translated("logs only")) }
                </p>
                { draw::menu("figure-which", translatable("Steps to save"), steps, Do::Choose(cx.state.chosen), on) }
                <p>{ output(save(Svg), "figure-svg", "SVG") }{ output(save(Png), "figure-png", "PNG") }{ output(save(Pdf), "figure-pdf", "PDF") }</p>
                { output(Do::Save(Output::Animation), "figure-animation", translated("Animated SVG")) }
                if editor.steps().any(|(step, facts)| step.question(facts).is_some()) {
                    <small>{ translated("Pictures have no questions. To show one, type it into its caption.") }</small>
                }
            </section>
        </div>
    }
}
