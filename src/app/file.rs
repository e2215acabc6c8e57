//! The ways to choose files: the browser's dialog, dropping and pasting.

use player::FileChunk;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{
    ClipboardEvent, DragEvent, Event, EventTarget, File, FileList, HtmlInputElement, HtmlTextAreaElement,
};
use yew::Callback;

use crate::features::{Command, files};
use crate::platform::{create, document};

/// Opens the browser's file picker, and then opens the chosen files.
pub(crate) fn pick(on: &Callback<Command>) {
    let Some(input) = create::<HtmlInputElement>("input") else {
        return;
    };
    input.set_type("file");
    input.set_multiple(true);
    input.set_hidden(true);
    let (chosen, on) = (input.clone(), on.clone());
    let chosen = Closure::once_into_js(move || {
        chosen.remove();
        open_all(files_in(chosen.files()), &on);
    });
    for end in ["change", "cancel"] {
        // Ignore the result, because adding an event listener to an element never fails.
        let _ = input.add_event_listener_with_callback(end, chosen.unchecked_ref());
    }
    // On iPhones, the input only receives the chosen file if it is attached to the document.
    if let Some(body) = document().and_then(|document| document.body()) {
        drop(body.append_child(&input));
    }
    input.click();
}

/// Whether files are being dragged.
pub(crate) fn is_dragged(event: &DragEvent) -> bool {
    event.data_transfer().is_some_and(|data| data.types().includes(&"Files".into(), 0))
}

/// Opens dropped files.
pub(crate) fn open_dropped(event: &DragEvent, on: &Callback<Command>) {
    open_all(files_in(event.data_transfer().and_then(|data| data.files())), on);
}

/// Passes the files to the `files` feature, whose lazy chunk reads them.
fn open_all(files: Vec<File>, on: &Callback<Command>) {
    if !files.is_empty() {
        on.emit(files::Command::read(files, on.clone()).into());
    }
}

fn files_in(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

/// Opens a pasted file or pasted text. Does nothing if the visitor pastes into a text field.
pub(crate) fn open_pasted(event: &Event, on: &Callback<Command>) {
    let is_typed = |target: &EventTarget| {
        target.has_type::<HtmlInputElement>() || target.has_type::<HtmlTextAreaElement>()
    };
    if event.composed_path().get(0).dyn_ref().is_none_or(is_typed) {
        return;
    }
    let Some(data) = event.dyn_ref::<ClipboardEvent>().and_then(ClipboardEvent::clipboard_data) else {
        return;
    };
    if let Some(file) = data.files().and_then(|files| files.get(0)) {
        open_all(vec![file], on);
    } else if let Ok(text) = data.get_data("text/plain")
        && !text.is_empty()
    {
        let (name, size, bytes) = ("pasted text".to_owned(), text.len() as u64, text.into_bytes());
        on.emit(Command::Files(files::Command::OpenChunk(FileChunk { name, size, from: 0, bytes })));
    }
}
