//! The editor's export options.

use super::controls::{Cx, action, checkbox, one_of};
use crate::effect::PictureFormat::{Pdf, Png, Svg};
use crate::features::parts::figure::Command as Do;
use crate::features::parts::figure::editor::Editor;
use crate::features::parts::figure::outputs::Chosen;
use crate::features::parts::figure::pictures::Show;
use crate::features::parts::figure::sheet::Fit;
use crate::features::prelude::*;
use crate::features::shared::draw::menu;
use crate::ui::input_value;

pub(super) fn outputs(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let output = |command, id, label| action(cx, command, id, "", label, on);
    let outputs = cx.state.outputs;
    let title = editor.figure.title(&editor.facts).to_owned();
    let kinds = [
        (Do::Show(Show::ClusterAndLogs), "figure-both", translated("cluster and logs")),
        (Do::Show(Show::Cluster), "figure-cluster", translated("cluster only")),
        (Do::Show(Show::Logs), "figure-logs", translated("logs only")),
        (Do::Show(Show::Messages), "figure-messages", translated("messages")),
    ];
    let fits = [
        (Do::Fit(Fit::Pages), "figure-page", translated("for a page")),
        (Do::Fit(Fit::Slides), "figure-slide", translated("for a slide")),
        (Do::Fit(Fit::Cropped), "figure-cropped", translated("one picture")),
    ];
    let has_question = editor.steps().any(|(step, facts)| step.question(facts).is_some());
    html! {
        <div class="figure-outputs">
            <label>
                <b>{ translated("Title") }</b>
                <input value={editor.figure.title.clone().unwrap_or_else(|| title.clone())} placeholder={title} autocomplete="off"
                    oninput={on.reform(|event| Do::Title(input_value(event)).into())} />
            </label>
            <section>
                <h3>{ translated("Interactive figure") }</h3>
                <p>{ output(Do::Link(true), "figure-link", translated("Copy link")) }{ output(Do::Embed, "figure-embed", translated("Embed")) }</p>
                { output(Do::SaveFile, "figure-file", translated("Save as one HTML file")) }
            </section>
            <section>
                <h3>{ translated("Pictures") }</h3>
                { one_of(&kinds, &Do::Show(outputs.show(editor)), on) }
                { one_of(&fits, &Do::Fit(outputs.fit), on) }
                { steps(cx, editor, on) }
                if has_question {
                    { checkbox("figure-questions", tr!("With the questions"), !outputs.hides_questions, Do::ToggleQuestions, on) }
                }
                <p>{ output(Do::Save(Svg), "figure-svg", "SVG") }{ output(Do::Save(Png), "figure-png", "PNG") }{ output(Do::Save(Pdf), "figure-pdf", "PDF") }</p>
                <small>{ about(outputs.fit) }</small>
                { output(Do::SaveAnimation, "figure-animation", translated("Animated SVG")) }
            </section>
        </div>
    }
}

/// The menus for choosing which steps to save.
fn steps(cx: &Cx, editor: &Editor, on: &Callback<Command>) -> Html {
    let count = editor.facts.len();
    let shown = cx.state.outputs.shown(editor);
    let between = |first, last| Do::Choose(Chosen::Between { first, last });
    let last = shown.end - 1;
    let range = between(shown.start, last);
    let mut items = vec![(tr!("All steps"), Do::Choose(Chosen::All).into())];
    items.extend(
        (0..count).map(|index| {
            (tr!("Only step ({})", editor.names.of(index)), Do::Choose(Chosen::One(index)).into())
        }),
    );
    items.push((tr!("From one step to another"), range.clone().into()));
    let firsts = (0..count)
        .map(|index| (tr!("from ({})", editor.names.of(index)), between(index, last.max(index)).into()));
    let lasts = (0..count)
        .map(|index| (tr!("to ({})", editor.names.of(index)), between(shown.start.min(index), index).into()));
    let chosen = cx.state.outputs.chosen;
    let has_ends = matches!(chosen, Chosen::Between { .. }) || cx.state.messages.is_some();
    html! {
        <>
            { menu("figure-which", translatable("Steps to save"), items, Do::Choose(chosen), on) }
            if has_ends {
                <p>
                    { menu("figure-from", translatable("First step"), firsts.collect(), range.clone(), on) }
                    { menu("figure-to", translatable("Last step"), lasts.collect(), range, on) }
                </p>
            }
        </>
    }
}

/// A description of the files that are saved for this format.
fn about(fit: Fit) -> &'static str {
    match fit {
        Fit::Pages => translated(
            "The pages fit A4 or Letter paper. Several SVG or PNG pages are saved as one ZIP file.",
        ),
        Fit::Slides => {
            translated("The slides are in 16:9 format. Several SVG or PNG slides are saved as one ZIP file.")
        }
        Fit::Cropped | Fit::Frame => translated("One cropped picture, for LaTeX or a web page."),
    }
}
