//! The Share dialog.

use experiment::SessionError;
use player::LONGEST_NOTE;
use web_sys::HtmlInputElement;

use super::{LONGEST_LINK, State};
use crate::features::prelude::*;
use crate::features::shared::local::only_here;
use crate::features::{embed, opening, share};
use crate::ui::typed_in;

const NO_PAGE: &str = "This page has no link, because its author has not set page, the address of a playground. Save a file \
     instead.";

/// The dialog, while it is open.
pub(crate) fn share(room: &Room<State>, on: &Callback<Command>) -> Html {
    use share::Command::{Close, CopyLink, PutAddress, SaveFile, SavePng, SaveSvg};
    let Some(session) = &room.own.session else { return Html::default() };
    // The browser closes the dialog on Escape, so the model is told.
    let onclose = on.reform(|_: Event| Close.into());
    let told = room.screen.told_in_dialog(room).map(|notice| notice.text.clone());
    let oninput = on.reform(|event: InputEvent| share::Command::Note(typed_in(event)).into());
    let is_useless = |link: &String| LONGEST_LINK < link.len() || link.starts_with('#');
    let has_no_link =
        session.is_err() || room.own.link.as_ref().is_some_and(is_useless) || room.is_locked(CopyLink);
    html! {
        <dialog class="share" aria-labelledby="share-title" {onclose}>
            <div class="card-top"><h2 id="share-title">{ "Share this moment" }</h2>{ button(Close, None, on) }</div>
            { link(session, room.own.link.as_deref().unwrap_or_default()) }
            if session.is_ok() {
                <label>
                    <span>{ "A line for the reader " }<small>{ "(optional)" }</small></span>
                    <input class="words-for-reader" value={room.own.note.clone()} maxlength={LONGEST_NOTE.to_string()} autocomplete="off" {oninput} />
                </label>
            }
            <p class="row">{ room.present([CopyLink], on) }</p>
            <details open={has_no_link}>
                <summary>{ "Files, pictures and embedding" }</summary>
                <div>
                    <p class="row">{ room.present([Command::from(SaveFile), opening::Command::PickFile.into(), PutAddress.into()], on) }</p>
                    <p>{ "A file has room for any session. You can also open the logs of a cluster or of your own Raft, which never leave this computer." }</p>
                    <p class="row">{ room.present([SaveSvg, SavePng], on) }{ room.present([embed::Command::Open], on) }</p>
                    <p>{ "Save a picture of the cluster, or embed this moment in your own page." }</p>
                </div>
            </details>
            <p class="told" role="status">{ told }</p>
        </dialog>
    }
}

/// The link, or why there is none.
fn link(session: &Result<String, SessionError>, link: &str) -> Html {
    let characters = |count: usize| text::count(count as u64, "character", "characters");
    let length = characters(link.len());
    let problem = match session {
        Err(error) => format!("Can't share this: {error}"),
        Ok(_) if LONGEST_LINK < link.len() => format!(
            "This link has {length}. Many programs cut links of more than {}, so save a file instead.",
            characters(LONGEST_LINK)
        ),
        Ok(_) if link.starts_with('#') => NO_PAGE.to_owned(),
        Ok(_) => String::new(),
    };
    if !problem.is_empty() {
        return html! { <p class="error" role="alert">{ problem }</p> };
    }
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let told = (!link.is_empty()).then(|| format!("{length}. The link opens this moment with its history."));
    html! {
        <>
            <label>
                <span>{ "Link" }</span>
                <input readonly=true autofocus=true value={link.to_owned()} onfocus={select} />
            </label>
            <p role="status">{ told }</p>
            { only_here("This link works", link) }
        </>
    }
}
