//! The Share dialog.

use experiment::SessionError;
use player::MAX_NOTE_LENGTH;
use web_sys::HtmlInputElement;

use super::{MAX_LINK_LENGTH, State};
use crate::features::prelude::*;
use crate::features::shared::local::local_only_warning;
use crate::features::{embed, figure, opening, share};
use crate::ui::input_value;

const NO_PAGE: &str = "Links aren't available because the author of this page hasn't set the “page” attribute \
    to a playground's URL. Save a file instead.";

/// The dialog, while it is open.
pub(crate) fn share(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use share::Command::{Close, CopyLink, Moment, ReplaceAddress, SaveFile, SavePng, SaveSvg};
    let Some(session) = &cx.state.session else { return Html::default() };
    // The browser closes the dialog itself on Escape, so the `close` event must update the model.
    let onclose = on.reform(|_: Event| Close.into());
    let notice = cx.screen.notice_in_dialog(cx.player).map(|notice| notice.text.clone());
    let oninput = on.reform(|event: InputEvent| share::Command::Note(input_value(event)).into());
    let is_useless = |link: &String| MAX_LINK_LENGTH < link.len() || link.starts_with('#');
    let has_cluster = !cx.player.scene.is_list();
    let is_moment = cx.state.place.is_none() && !cx.state.is_figure;
    let title = if is_moment && !cx.state.is_lesson { "Share this moment" } else { "Share" };
    let figure = (has_cluster && cx.screen.offers_figure(cx.player)).then_some(figure::Command::Open);
    let has_no_link =
        session.is_err() || cx.state.link.as_ref().is_some_and(is_useless) || cx.view.is_locked(CopyLink);
    html! {
        <dialog class="share" aria-labelledby="share-title" {onclose}>
            <div class="card-top"><h2 id="share-title">{ title }</h2>{ button(Close, None, on) }</div>
            { link(session, cx.state) }
            if session.is_ok() && is_moment {
                <label>
                    <span>{ "A note for the reader " }<small>{ "(optional)" }</small></span>
                    <input class="words-for-reader" value={cx.state.note.clone()} maxlength={MAX_NOTE_LENGTH.to_string()} autocomplete="off" {oninput} />
                </label>
            }
            <p class="row">{ cx.view.visible_buttons([CopyLink, Moment], on) }{ cx.view.visible_buttons([embed::Command::Open].into_iter().filter(|_| has_cluster), on) }{ cx.view.visible_buttons(figure.clone(), on) }</p>
            <details open={has_no_link}>
                <summary>{ "Files and pictures" }</summary>
                <div>
                    <p class="row">{ cx.view.visible_buttons([Command::from(SaveFile), opening::Command::PickFile.into(), ReplaceAddress.into()], on) }</p>
                    <p>{ "Use a file if the link gets too long. You can also open logs from a cluster or your \
                        own Raft. The logs never leave this computer." }</p>
                    if has_cluster {
                        <p class="row">{ cx.view.visible_buttons([SaveSvg, SavePng], on) }</p>
                        <p>{ "Save a picture of this moment." }{ figure.map(|_| " To export all steps or a PDF, \
                            choose Make a figure.") }</p>
                    }
                </div>
            </details>
            <p class="told" role="status">{ notice }</p>
        </dialog>
    }
}

/// Draws the link, or an error that says why there is no link.
fn link(session: &Result<String, SessionError>, state: &State) -> Html {
    let link = state.place.as_deref().or(state.link.as_deref()).unwrap_or_default();
    let characters = |count: usize| text::count(count as u64, "character", "characters");
    let length = characters(link.len());
    let problem = match session {
        Err(error) => format!("Can't share this: {error}"),
        Ok(_) if MAX_LINK_LENGTH < link.len() => format!(
            "This link has {length}. Many apps truncate links longer than {}, so save a file instead.",
            characters(MAX_LINK_LENGTH)
        ),
        Ok(_) if link.starts_with('#') => NO_PAGE.to_owned(),
        Ok(_) => String::new(),
    };
    if !problem.is_empty() {
        return html! { <p class="error" role="alert">{ problem }</p> };
    }
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let summary = match state.place {
        Some(_) => Some("The link opens this page without your progress.".to_owned()),
        None if state.is_lesson => Some("The link opens your lesson at its first step.".to_owned()),
        None if state.is_figure => {
            Some("The link opens your figure at its first step. Keep it to edit the figure later.".to_owned())
        }
        None => (!link.is_empty()).then(|| format!("{length}. The link opens this moment with its history.")),
    };
    html! {
        <>
            <label>
                <span>{ "Link" }</span>
                <input readonly=true value={link.to_owned()} onfocus={select} />
            </label>
            <p role="status">{ summary }</p>
            { local_only_warning("This link works", link) }
        </>
    }
}
