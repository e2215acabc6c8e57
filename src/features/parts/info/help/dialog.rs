//! The help dialog.

use lessons::Lesson;
use player::Verbosity;

use crate::features::parts::info::ACCESSIBILITY;
use crate::features::prelude::*;
use crate::features::shared::allowed::Allowed;
use crate::features::shared::context::Slot;
use crate::features::shared::draw::{menu, switch};
use crate::features::shared::keys::{HelpLine, shortcuts};
use crate::features::shared::route::PAGES;
use crate::features::shared::route::page_href;
use crate::features::{help, lesson, look};
use crate::words::glossary::{GlossaryWord, WORDS};
use crate::words::name_of;

/// The touch gestures and their effects.
const GESTURES: [[&str; 2]; 5] = translatable([
    ["Tap a server or a message", "See its details and actions"],
    ["Tap a line between two servers", "Cut or heal their connection"],
    ["Tap an event", "Jump to when it happened"],
    ["Tap a word with a dotted underline", "Read what it means"],
    ["Drag along the timeline", "Go back and forward in time"],
]);

/// Draws the help dialog: the symbols, the glossary, and the keyboard shortcuts or touch gestures. The browser keeps the focus
/// in the dialog while it is open.
pub(crate) fn help(cx: &ViewContext, begins_with_keys: bool, on: &Callback<Command>) -> Html {
    let allowed = &cx.screen.allowed;
    let levels = Verbosity::ALL
        .map(|level| (translated(level.name()).to_owned(), help::Command::SetVerbosity(level).into()));
    // The browser can close the dialog itself, for example on Escape, so the `close` event must update the model.
    let onclose = on.reform(|_: Event| Command::Help(help::Command::Toggle));
    let about = html! {
        <>
            <b>{ translated("Single-key shortcuts") }</b>
            <small>{ translated("Turn them off if they interfere with a screen reader or speech input. This browser \
                 remembers your choice.") }</small>
        </>
    };
    let keys = html! {
        <div class="keys">
            <h3>{ translated("Keyboard shortcuts") }</h3>
            { switch(help::Command::Shortcuts, !cx.screen.preferences.ignores_characters, None, about, on) }
            { shortcut_groups(allowed) }
        </div>
    };
    let (keys_first, keys_last) = if begins_with_keys { (Some(keys), None) } else { (None, Some(keys)) };
    html! {
        <dialog class="help" aria-labelledby="help-title" {onclose}>
            <div class="card-top"><h2 id="help-title">{ translated("Help") }</h2>{ button(look::Command::Close, None, on) }</div>
            if let Some(root) = cx.screen.root() {
                <p class="also">{ for PAGES.map(|(path, title, _)| html! { <a href={page_href(path, root, &cx.screen.location.address)}>{ translated(title) }</a> }) }</p>
            }
            { keys_first.clone().unwrap_or_default() }
            <h3>{ translated("Symbols") }</h3>
            <ul class="symbols">
                { cx.slot(Slot::Symbols, on) }
                <li><i class="swatch done" /><span>{ translated("A committed log entry. The color shows its term.") }</span></li>
                <li><i class="swatch open" /><span>{ translated("An entry that isn't committed, as far as this \
                    server knows.") }</span></li>
            </ul>
            <h3>{ translated("Words") }</h3>
            <dl class="glossary">
                for word in WORDS {
                    { glossary_entry(word, allowed, on) }
                }
            </dl>
            <div class="gestures">
                <h3>{ translated("Gestures") }</h3>
                <dl>
                    for [gesture, effect] in GESTURES {
                        { line(translated(gesture).into(), translated(effect).into()) }
                    }
                </dl>
            </div>
            { keys_last.clone().unwrap_or_default() }
            <label class="say">{ translated("Screen reader announces ") }
                { menu("say", translatable("What a screen reader announces"), levels.into(), help::Command::SetVerbosity(cx.player.caption.verbosity), on) }
            </label>
            if let Some(root) = cx.screen.root() {
                <p class="also"><a href={page_href(ACCESSIBILITY, root, &cx.screen.location.address)}>{ translated("Accessibility statement") }</a></p>
            }
        </dialog>
    }
}

/// Draws a glossary word and its definition. Adds a button for the related lesson if the visitor is allowed to open lessons.
fn glossary_entry(word: &GlossaryWord, allowed: &Allowed, on: &Callback<Command>) -> Html {
    let open = |lesson: &Lesson| Command::from(lesson::Command::Open(lesson.name));
    let lesson = word.lesson.and_then(Lesson::named);
    let lesson = lesson.filter(|lesson| allowed.missing(open(lesson).control()).is_none()).map(|lesson| {
        let on = on.clone();
        let onclick = move |_: MouseEvent| {
            on.emit(help::Command::Toggle.into());
            on.emit(open(lesson));
        };
        html! { <button type="button" data-lesson={lesson.name} {onclick}>{ tr!("Lesson: {}", lesson_line(lesson.title())) }</button> }
    });
    line(name_of(word).into(), html! { <>{ translated(word.meaning) }{ lesson }</> })
}

/// A line of a list: a word, gesture or key, and what it means or does.
fn line(name: Html, text: Html) -> Html {
    html! { <div><dt>{ name }</dt><dd>{ text }</dd></div> }
}

/// Draws the keyboard shortcuts in groups. They are generated from the definitions of the controls.
fn shortcut_groups(allowed: &Allowed) -> Html {
    html! {
        <div class="groups">
            for (title, lines) in shortcuts(allowed) {
                <section>
                    <h4>{ translated(title) }</h4>
                    <dl>
                        for HelpLine { first, last, text, .. } in lines {
                            { line(html! {
                                <>
                                    <kbd>{ first }</kbd>
                                    if let Some(last) = last {
                                        { " " }{ translated("to") }{ " " }<kbd>{ last }</kbd>
                                    }
                                </>
                            }, html! { text }) }
                        }
                    </dl>
                </section>
            }
        </div>
    }
}
