//! Buttons, menus, inputs and switches for commands. If a command is not available, a click tells the visitor why.

use language::{tr, translated};
use player::Unavailable;
use yew::prelude::*;

use crate::features::Command;
use crate::features::shared::context::ViewContext;
use crate::features::shared::route::page_href;
use crate::ui::{Select, input_value};

impl ViewContext<'_> {
    /// Renders the note that says who made the translation. The note links to the manual if this build includes the manual. The single-file
    /// build, the npm package's page and a bundled playground don't include it.
    pub(crate) fn translation(&self) -> Html {
        let (root, location) = (self.screen.root(), &self.screen.location);
        let has_manual = root.is_some() || location.site.is_some() == location.address.is_empty();
        note(has_manual.then(|| page_href(TRANSLATING, root.unwrap_or_default(), &location.address)))
    }

    /// The button of a command, if it isn't locked.
    pub(crate) fn button(&self, command: impl Into<Command>, on: &Callback<Command>) -> Html {
        let (command, refusal) = self.checked(command);
        button(command, refusal, on)
    }

    /// A command as an item of a menu, with its key; `None` if it is locked or hidden.
    pub(crate) fn menu_item(
        &self,
        command: Command,
        label: &'static str,
        on: &Callback<Command>,
    ) -> Option<Html> {
        let (command, refusal) = self.checked_if_visible(command)?;
        let control = command.control();
        let title = refusal.map_or_else(|| translated(control.about()).to_owned(), Unavailable::sentence);
        Some(html! {
            <button type="button" data-control={control.id} {title} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
                { translated(label) }
                if let Some(key) = control.key() {
                    <kbd aria-hidden="true">{ key }</kbd>
                }
            </button>
        })
    }

    /// Whether the control `id` gets its own button instead of a menu item. A control gets a button if the host page has allowed it by its
    /// id, because the host page's text may refer to the button. There are two exceptions. The *Write Raft* page lists all allowed controls
    /// by id, so being listed there is nothing special. A presentation has no room for the buttons.
    pub(crate) fn keeps_button(&self, id: &str) -> bool {
        self.screen.allowed.names(id) && !self.player.shows.to_class && !self.player.has_guests()
    }

    /// The buttons of several commands, except the locked ones.
    pub(crate) fn buttons<C: Into<Command>>(
        &self,
        commands: impl IntoIterator<Item = C>,
        on: &Callback<Command>,
    ) -> Html {
        commands.into_iter().map(|command| self.button(command, on)).collect()
    }

    /// The buttons of several commands, except the locked and the hidden ones.
    pub(crate) fn visible_buttons<C: Into<Command>>(
        &self,
        commands: impl IntoIterator<Item = C>,
        on: &Callback<Command>,
    ) -> Html {
        let checked = commands.into_iter().filter_map(|command| self.checked_if_visible(command));
        checked.map(|(command, refusal)| button(command, refusal, on)).collect()
    }
}

/// Renders a button for a command. If the command is unavailable, `refusal` is the reason, which becomes the tooltip.
pub(crate) fn button(
    command: impl Into<Command>,
    refusal: Option<Unavailable>,
    on: &Callback<Command>,
) -> Html {
    any_button(command.into(), refusal, on)
}

/// The body of [`button`]. This function isn't generic, so it is compiled only once.
fn any_button(command: Command, refusal: Option<Unavailable>, on: &Callback<Command>) -> Html {
    if refusal == Some(Unavailable::Locked) {
        return Html::default();
    }
    let control = command.control();
    let title = match (refusal, control.key()) {
        (Some(why), _) => why.sentence(),
        (None, Some(key)) => tr!("{} ({key})", translated(control.about())),
        (None, None) => translated(control.about()).to_owned(),
    };
    // If the button's label is a symbol rather than a word, screen readers need an `aria-label` that names the button.
    let is_word = control.label.is_ascii() && 1 < control.label.len();
    let label = (!is_word).then_some(translated(control.name));
    // The `aria-description` below stays fixed, while the title changes to the reason why the button is unavailable. Otherwise a
    // screen reader would announce that reason right after a successful click. The button uses `aria-disabled`, because the
    // `disabled` attribute would take the focus away from a button that was just pressed.
    let disabled = refusal.map(|_| "true");
    // Give a lesson's main button no description. The focus returns to that button after every answer, so a screen reader would read the
    // description each time, before saying whether the answer was right. Use a space rather than an empty string, because otherwise the
    // screen reader would read the `title` instead.
    let description = if control.is_main_button { " " } else { translated(control.about()) };
    html! {
        <button type="button" data-control={control.id} {title} aria-label={label} aria-description={description}
            aria-disabled={disabled} onclick={click(command, on)}>
            { icon(control.icon) }{ translated(control.label) }
        </button>
    }
}

/// Renders a tool's overflow menu (⋯), or nothing if all of its items are locked.
pub(crate) fn overflow_menu(items: impl IntoIterator<Item = Option<Html>>) -> Html {
    let items: Vec<Html> = items.into_iter().flatten().collect();
    let name = html! { <><span class="unseen">{ translated("More actions") }</span>{ icon(crate::control::icon::DOTS) }</> };
    html! {
        if !items.is_empty() {
            { crate::ui::menu(classes!("of-items", "overflow"), name, items.into_iter().collect()) }
        }
    }
}

/// The icon with this SVG path; nothing if the path is empty.
pub(crate) fn icon(path: &'static str) -> Html {
    html! {
        if !path.is_empty() {
            <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d={path} /></svg>
        }
    }
}

/// A button for a command, with a custom label instead of the label of the command's control.
pub(crate) fn labeled_button(
    command: impl Into<Command>,
    label: &'static str,
    on: &Callback<Command>,
) -> Html {
    let command = command.into();
    html! {
        <button type="button" data-control={command.id()} onclick={click(command, on)}>{ translated(label) }</button>
    }
}

/// Renders an item for a `<ul class="flags">`. The item shows `name`, a `line` of text to paste into a terminal, and a button that copies
/// the line.
pub(crate) fn line_to_copy(name: &str, line: &str, copy: impl Into<Command>, on: &Callback<Command>) -> Html {
    html! {
        <li>
            <span>{ name }</span><code>{ line }</code>
            <button type="button" aria-label={format!("Copy: {name}")} onclick={click(copy, on)}>{ "Copy" }</button>
        </li>
    }
}

/// A drop-down menu with a command for each item. It shows the item whose command is `chosen`, or the first item if none matches.
pub(crate) fn menu(
    id: &'static str,
    label: &'static str,
    items: Vec<(String, Command)>,
    chosen: impl Into<Command>,
    on: &Callback<Command>,
) -> Html {
    let chosen = chosen.into();
    let index = items.iter().position(|(_, command)| *command == chosen);
    let (names, commands): (Vec<String>, Vec<Command>) = items.into_iter().unzip();
    let on = on.reform(move |index: usize| commands[index].clone());
    html! { <Select {id} {label} {names} chosen={index.unwrap_or(0)} {on} /> }
}

/// A toggle button for a command.
pub(crate) fn choice(command: impl Into<Command>, is_chosen: bool, on: &Callback<Command>) -> Html {
    let command = command.into();
    let control = command.control();
    html! {
        <button type="button" data-control={control.id} title={translated(control.about())}
            aria-pressed={is_chosen.to_string()} onclick={click(command, on)}>
            { translated(control.label) }
        </button>
    }
}

/// A click handler that sends a command.
pub(crate) fn click(command: impl Into<Command>, on: &Callback<Command>) -> Callback<MouseEvent> {
    any_click(command.into(), on)
}

/// The body of [`click`]. It isn't generic, so that its closure is compiled only once.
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
    let oninput = typed.reform(input_value);
    let (submit, enter) = (on.clone(), command.clone());
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        submit.emit(enter.clone());
    };
    html! {
        <form class="field" {onsubmit}>
            <label>
                <span>{ translated(label) }</span>
                <input value={text.to_owned()} maxlength="40" autocomplete="off" spellcheck="false"
                    aria-invalid={error.is_some().to_string()} ~style={crate::ui::style(format!("--letters:{}", language::width(text)))} {oninput} />
            </label>
            { button(command, refusal, on) }
            <p class="error" role="alert">{ error.unwrap_or_default() }</p>
        </form>
    }
}

/// An on/off switch that sends a command.
pub(crate) fn switch(
    command: impl Into<Command>,
    is_on: bool,
    refusal: Option<Unavailable>,
    label: Html,
    on: &Callback<Command>,
) -> Html {
    let command = command.into();
    let (press, is_refused) = (click(command.clone(), on), refusal.is_some());
    let onclick = Callback::from(move |event: MouseEvent| {
        // If the command is unavailable, stop the browser from toggling the checkbox.
        if is_refused {
            event.prevent_default();
        }
        press.emit(event);
    });
    html! {
        <label class={classes!("switch", is_on.then_some("on"), is_refused.then_some("dim"))}>
            <input type="checkbox" role="switch" data-control={command.id()} checked={is_on}
                aria-disabled={is_refused.then_some("true")} {onclick} />
            <span class="says">{ label }</span>
            <span class="state" aria-hidden="true">{ translated(if is_on { "on" } else { "off" }) }</span>
        </label>
    }
}

/// The page of the manual that says how to correct a translation.
const TRANSLATING: &str = "manual/translating/";

/// Renders the note that says who made the translation, unless the page is in English. `root` is the path to the site's top folder
/// for the current language.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn translation(root: &str) -> Html {
    note(Some(page_href(TRANSLATING, root, "")))
}

fn note(manual: Option<String>) -> Html {
    html! {
        if language::tag() != "en" {
            <p class="translation">
                { translated("This is an AI translation. No native speaker has checked it.") }{ language::gap() }
                if let Some(href) = manual {
                    <a {href}>{ translated("Help improve it") }</a>
                }
            </p>
        }
    }
}

/// The `lang` attribute for an element of a translated page. Returns `en` if `stays` is true, which means that the element's text is left
/// in English. Returns `None` otherwise.
pub(crate) fn english(stays: bool) -> Option<&'static str> {
    (stays && language::tag() != "en").then_some("en")
}
