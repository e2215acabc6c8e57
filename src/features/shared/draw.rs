//! Buttons, menus, inputs and switches for commands. If a command is not available, a click tells the visitor why.

use player::Unavailable;
use yew::prelude::*;

use crate::features::Command;
use crate::features::shared::context::ViewContext;
use crate::ui::{Select, typed_in};

impl ViewContext<'_> {
    /// The button of a command, if it isn't locked.
    pub(crate) fn button(&self, command: impl Into<Command>, on: &Callback<Command>) -> Html {
        let (command, refusal) = self.checked(command);
        button(command, refusal, on)
    }

    /// The same for several commands.
    pub(crate) fn buttons<C: Into<Command>>(
        &self,
        commands: impl IntoIterator<Item = C>,
        on: &Callback<Command>,
    ) -> Html {
        commands.into_iter().map(|command| self.button(command, on)).collect()
    }

    /// The same for those that are on the page at the moment.
    pub(crate) fn visible_buttons<C: Into<Command>>(
        &self,
        commands: impl IntoIterator<Item = C>,
        on: &Callback<Command>,
    ) -> Html {
        let checked = commands.into_iter().filter_map(|command| self.checked_if_visible(command));
        checked.map(|(command, refusal)| button(command, refusal, on)).collect()
    }
}

/// A button for a command, with the reason if it is not available.
pub(crate) fn button(
    command: impl Into<Command>,
    refusal: Option<Unavailable>,
    on: &Callback<Command>,
) -> Html {
    any_button(command.into(), refusal, on)
}

/// Not generic, so that the program has it only once.
fn any_button(command: Command, refusal: Option<Unavailable>, on: &Callback<Command>) -> Html {
    if refusal == Some(Unavailable::Locked) {
        return Html::default();
    }
    let control = command.control();
    let title = match (refusal, control.key()) {
        (Some(why), _) => why.sentence(),
        (None, Some(key)) => format!("{} ({key})", control.about()),
        (None, None) => control.about().to_owned(),
    };
    // A symbol needs an accessible name; a word does not.
    let is_word = control.label.is_ascii() && 1 < control.label.len();
    let label = (!is_word).then_some(control.name);
    // The attribute `disabled` would take the focus away from a button that was just pressed.
    let disabled = refusal.map(|_| "true");
    html! {
        <button type="button" data-control={control.id} {title} aria-label={label}
            aria-disabled={disabled} onclick={click(command, on)}>
            { icon(control.icon) }{ control.label }
        </button>
    }
}

/// A picture on a button, if it has one.
pub(crate) fn icon(path: &'static str) -> Html {
    html! {
        if !path.is_empty() {
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg>
        }
    }
}

/// A button for a command, with other words on it.
pub(crate) fn worded(command: impl Into<Command>, words: &'static str, on: &Callback<Command>) -> Html {
    let command = command.into();
    html! {
        <button type="button" data-control={command.id()} onclick={click(command, on)}>{ words }</button>
    }
}

/// A menu with a command for each item. Unless one of them is chosen, it shows the first.
pub(crate) fn menu(
    id: &'static str,
    label: &'static str,
    items: Vec<(String, Command)>,
    chosen: impl Into<Command>,
    on: &Callback<Command>,
) -> Html {
    let chosen = chosen.into();
    let place = items.iter().position(|(_, command)| *command == chosen);
    let (names, commands): (Vec<String>, Vec<Command>) = items.into_iter().unzip();
    let on = on.reform(move |place: usize| commands[place].clone());
    html! { <Select {id} {label} {names} chosen={place.unwrap_or(0)} {on} /> }
}

/// The button of a command, which stays pressed.
pub(crate) fn choice(command: impl Into<Command>, is_chosen: bool, on: &Callback<Command>) -> Html {
    let command = command.into();
    let control = command.control();
    html! {
        <button type="button" data-control={control.id} title={control.about()}
            aria-pressed={is_chosen.to_string()} onclick={click(command, on)}>
            { control.label }
        </button>
    }
}

/// Sends a command on a click.
pub(crate) fn click(command: impl Into<Command>, on: &Callback<Command>) -> Callback<MouseEvent> {
    any_click(command.into(), on)
}

/// Not generic, so that the program has its closure only once.
fn any_click(command: Command, on: &Callback<Command>) -> Callback<MouseEvent> {
    on.reform(move |_| command.clone())
}

/// An input with a button. Enter does the same as the button.
pub(crate) fn field(
    label: &'static str,
    text: &str,
    error: Option<&str>,
    command: impl Into<Command>,
    refusal: Option<Unavailable>,
    typed: Callback<String>,
    on: &Callback<Command>,
) -> Html {
    let command = command.into();
    if refusal == Some(Unavailable::Locked) {
        return Html::default();
    }
    let oninput = typed.reform(typed_in);
    let (submit, enter) = (on.clone(), command.clone());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        submit.emit(enter.clone());
    };
    html! {
        <form class="field" {onsubmit}>
            <label>
                <span>{ label }</span>
                <input value={text.to_owned()} maxlength="40" autocomplete="off" spellcheck="false"
                    aria-invalid={error.is_some().to_string()} {oninput} />
            </label>
            { button(command, refusal, on) }
            <p class="error" role="alert">{ error.unwrap_or_default() }</p>
        </form>
    }
}

/// A switch with its label in `words`.
pub(crate) fn switch(
    command: impl Into<Command>,
    is_on: bool,
    refusal: Option<Unavailable>,
    words: Html,
    on: &Callback<Command>,
) -> Html {
    let command = command.into();
    let (press, is_refused) = (click(command.clone(), on), refusal.is_some());
    let onclick = Callback::from(move |event: MouseEvent| {
        // The checkbox keeps its state, whatever the browser does on a click.
        if is_refused {
            event.prevent_default();
        }
        press.emit(event);
    });
    html! {
        <label class={classes!("switch", is_on.then_some("on"), is_refused.then_some("dim"))}>
            <input type="checkbox" role="switch" data-control={command.id()} checked={is_on}
                aria-disabled={is_refused.then_some("true")} {onclick} />
            <span class="says">{ words }</span>
            <span class="state" aria-hidden="true">{ if is_on { "on" } else { "off" } }</span>
        </label>
    }
}
