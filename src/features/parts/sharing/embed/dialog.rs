//! The Embed dialog: what an embedded playground shows, what is locked, and where it starts, with a live
//! preview.

use player::Speed;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};

use super::State;
use super::settings::{EmbedSettings, Opening, PANELS, PRESETS, SIZES, StartChoice};
use super::snippet::{Form, Reproduction, Snippet};
use crate::features::embed;
use crate::features::prelude::*;
use crate::features::shared::controls::groups;
use crate::features::shared::draw::menu;
use crate::features::shared::local::local_only_warning;
use crate::features::shared::options::Theme;
use crate::features::shared::route::page_href;
use crate::ui::{input_value, style};

/// The dialog, while it is open.
pub(crate) fn embed(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    if cx.state.start_search.is_none() {
        return Html::default();
    }
    // The browser closes the dialog itself on Escape, so the `close` event must update the model.
    let onclose = on.reform(|_: Event| embed::Command::Close.into());
    let (settings, snippet) = (&cx.state.settings, cx.state.snippet(cx.screen));
    let notice = cx.screen.notice_in_dialog(cx.player).map(|notice| notice.text.clone());
    let title = if cx.state.figure.is_some() { "Embed this figure" } else { "Embed this playground" };
    html! {
        <dialog class="share embed" aria-labelledby="embed-title" {onclose}>
            <div class="card-top">
                <h2 id="embed-title">{ title }</h2>{ button(embed::Command::Close, None, on) }
            </div>
            <div class="made">
                <div class="result">
                    <p class="error" role="alert">{ cx.state.embed_error().unwrap_or_default() }</p>
                    if let Some(snippet) = &snippet {
                        { with_kit(snippet, &cx.view, on) }
                        { preview(snippet) }
                        { addresses(snippet, &cx.view, on) }
                    }
                </div>
                <div class="wishes">
                    { start(cx, on) }
                    { size(settings, on) }
                    { panels(cx, on) }
                    { locks(settings, on) }
                </div>
            </div>
            <p class="told" role="status">{ notice }</p>
        </dialog>
    }
}

// ── Settings ──

fn start(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let settings = &cx.state.settings;
    let here = format!("Now, {} s", text::seconds(cx.player.world().now()));
    let other = if let StartChoice::At(text) = &settings.start { text } else { "0s" };
    let starts = [
        (&*here, StartChoice::Here),
        ("Beginning", StartChoice::Beginning),
        ("Another moment or line", StartChoice::At(other.to_owned())),
    ];
    // When the visitor embeds a figure (a recorded run with captions), don't offer to start at the current moment. That moment belongs to
    // the visitor's run, but the figure is a separate scenario.
    let starts =
        starts.into_iter().filter(|(_, start)| cx.state.figure.is_none() || *start != StartChoice::Here);
    let starts = starts.map(|(name, start)| (name, EmbedSettings { start, ..settings.clone() }));
    let speeds = Speed::choices().map(|speed| (speed.label(), EmbedSettings { speed, ..settings.clone() }));
    html! {
        <fieldset>
            <legend>{ "Start" }</legend>
            <label>{ "Start at" }{ choose("embed-start", "Start at", starts, settings, on) }</label>
            if let StartChoice::At(text) = &settings.start {
                { typed("start", "Moment or line, such as 2.4s or line 12", text, changed(settings, on, |settings, text| settings.start = StartChoice::At(text))) }
            }
            { check("embed-autoplay", "Auto-play".to_owned(), settings.autoplay, changed(settings, on, |settings, is_on| settings.autoplay = is_on)) }
            <label>{ "Speed" }{ choose("embed-speed", "Speed", speeds, settings, on) }</label>
        </fieldset>
    }
}

fn size(settings: &EmbedSettings, on: &Callback<Command>) -> Html {
    let sizes = SIZES.into_iter().chain([("Custom", &*settings.width, &*settings.height)]);
    let sizes = sizes.map(|(name, width, height)| {
        (name, EmbedSettings { width: width.into(), height: height.into(), ..settings.clone() })
    });
    let themes = [("Same as the host page", Theme::Auto), ("Light", Theme::Light), ("Dark", Theme::Dark)];
    let themes = themes.map(|(name, theme)| (name, EmbedSettings { theme, ..settings.clone() }));
    html! {
        <fieldset>
            <legend>{ "Appearance" }</legend>
            <label>{ "Size" }{ choose("embed-size", "Size", sizes, settings, on) }</label>
            <div class="row">
                { typed("width", "Width in pixels", &settings.width, changed(settings, on, |settings, text| settings.width = text)) }
                { typed("height", "Height in pixels", &settings.height, changed(settings, on, |settings, text| settings.height = text)) }
            </div>
            <label>{ "Theme" }{ choose("embed-theme", "Theme", themes, settings, on) }</label>
        </fieldset>
    }
}

fn panels(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let settings = &cx.state.settings;
    let with = |panels: &[&'static str], opening| EmbedSettings {
        panels: panels.to_vec(),
        opening,
        ..settings.clone()
    };
    let moment =
        ("Cluster, logs and playback; actions on request", with(&Opening::Moment.panels(), Opening::Moment));
    let usual = ("Text, cluster and logs; tools on request", with(&PANELS, Opening::Usual));
    let is_moment = cx.state.figure.is_none() && cx.player.is_free_play();
    let presets = is_moment.then_some(moment).into_iter().chain([usual]);
    let presets = presets.chain(PRESETS.map(|(name, panels)| (name, with(panels, Opening::Tools))));
    let presets = presets.chain([("Custom", settings.clone())]);
    html! {
        <fieldset>
            <legend>{ "Panels" }</legend>
            { choose("embed-panels", "Panels", presets, settings, on) }
            <div class="checks">
                for name in PANELS {
                    { check(name, label_text(name), settings.panels.contains(&name),
                        changed(settings, on, move |settings, is_on| settings.show(name, is_on))) }
                }
            </div>
        </fieldset>
    }
}

fn locks(settings: &EmbedSettings, on: &Callback<Command>) -> Html {
    let lock = |name: &'static str, label_text: String| {
        let lock = changed(settings, on, move |settings, is_on| settings.lock(name, is_on));
        check(name, label_text, settings.locked.contains(&name), lock)
    };
    html! {
        <fieldset>
            <legend>{ "Locked controls" }</legend>
            <div class="checks">
                for (group, _) in groups() {
                    { lock(group, label_text(group)) }
                }
            </div>
            <details>
                <summary>{ "Individual controls" }</summary>
                <div>
                    for (group, controls) in groups() {
                        if !settings.locked.contains(&group) {
                            <h3>{ label_text(group) }</h3>
                            <div class="checks">
                                // A control that has the same name as its group can't be locked separately.
                                for control in controls.into_iter().filter(|control| control.id != group) {
                                    { lock(control.id, control.name.to_owned()) }
                                }
                            </div>
                        }
                    }
                </div>
            </details>
        </fieldset>
    }
}

/// Returns a callback that applies `change` to a copy of the settings and emits the result as a command.
fn changed<T: 'static>(
    settings: &EmbedSettings,
    on: &Callback<Command>,
    change: impl Fn(&mut EmbedSettings, T) + 'static,
) -> Callback<T> {
    let settings = settings.clone();
    on.reform(move |value| {
        let mut settings = settings.clone();
        change(&mut settings, value);
        set_settings(settings)
    })
}

/// Draws a menu in which each item stands for a complete set of settings. The first item that equals the current settings is selected.
fn choose(
    id: &'static str,
    label: &'static str,
    items: impl IntoIterator<Item = (impl Into<String>, EmbedSettings)>,
    settings: &EmbedSettings,
    on: &Callback<Command>,
) -> Html {
    let items = items.into_iter().map(|(name, settings)| (name.into(), set_settings(settings)));
    menu(id, label, items.collect(), set_settings(settings.clone()), on)
}

fn set_settings(settings: EmbedSettings) -> Command {
    embed::Command::SetSettings(Box::new(settings)).into()
}

/// The label of a panel or a group of controls: *why-not* becomes *Why not*.
fn label_text(name: &str) -> String {
    match name {
        "look" => "View".to_owned(),
        "promises" => "Guarantees".to_owned(),
        "tape" => "Timeline".to_owned(),
        "transport" => "Playback".to_owned(),
        name => text::capitalize(&name.replace('-', " ")),
    }
}

fn check(id: &'static str, label_text: String, is_on: bool, on: Callback<bool>) -> Html {
    let onchange = on.reform(|event: Event| event.target_unchecked_into::<HtmlInputElement>().checked());
    html! { <label class="check"><input type="checkbox" data-check={id} checked={is_on} {onchange} />{ label_text }</label> }
}

fn typed(id: &'static str, label_text: &'static str, value: &str, on: Callback<String>) -> Html {
    html! { <label>{ label_text }<Typed {id} value={value.to_owned()} {on} /></label> }
}

#[derive(PartialEq, Properties)]
struct TypedProps {
    id: &'static str,
    value: String,
    on: Callback<String>,
}

/// An input that reports its text when it loses focus or the visitor presses Enter. Until then, it keeps the typed text, even if the dialog
/// is rendered again.
#[component]
fn Typed(TypedProps { id, value, on }: &TypedProps) -> Html {
    let draft = use_state_eq(|| None::<String>);
    let (drafted, ended, on) = (draft.setter(), draft.setter(), on.clone());
    let oninput = move |event: InputEvent| drafted.set(Some(input_value(event)));
    let onchange = move |event: Event| {
        on.emit(event.target_unchecked_into::<HtmlInputElement>().value());
        ended.set(None);
    };
    let text = draft.as_ref().unwrap_or(value).clone();
    html! { <input data-field={*id} value={text} maxlength="40" autocomplete="off" spellcheck="false" {oninput} {onchange} /> }
}

// ── Result ──

/// Draws a live preview of the `<raft-playground>` element that `snippet` creates.
fn preview(snippet: &Snippet) -> Html {
    let mut element = yew::virtual_dom::VTag::new("raft-playground");
    for (name, value) in snippet.attributes() {
        element.add_attribute(name, value.to_owned());
    }
    if let Reproduction::Text { text, .. } = &snippet.reproduction {
        element.add_attribute("scenario", text.clone());
    }
    // Keep key presses in the preview from reaching the outer playground.
    let onkeydown = |event: KeyboardEvent| event.stop_propagation();
    html! {
        <>
            <h3>{ "What your readers see" }</h3>
            <section class="preview" aria-label="Preview" {onkeydown}>
                <div ~style={style(snippet.style())}>{ Html::from(element) }</div>
            </section>
        </>
    }
}

/// Draws the instructions for embedding the playground on the author's own site. For authors who have no site, also offers a download as a
/// single HTML file.
fn with_kit(snippet: &Snippet, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let code = |form, label| snippet_with_button(snippet, form, label, cx, on);
    let download = |command: embed::Command, lead: &str, about: &str| {
        html! { <div class="download"><p><b>{ lead }</b>{ about }</p>{ cx.button(command, on) }</div> }
    };
    html! {
        <>
            { download(embed::Command::SaveKit, "To embed this on your own site, download the kit. ",
                "You need only one copy for all your figures. Unzip it, then follow the steps for HTML or MkDocs.") }
            <div class="recipes">
                <section>
                    <h3>{ "In an HTML page" }</h3>
                    <ol>
                        <li>{ "Put the raft-playground folder next to your page." }</li>
                        <li>{ code(Form::Tag, "Paste this into the page:") }</li>
                        <li>{ "Upload the page and the folder to your web server." }</li>
                    </ol>
                    if let Some(root) = cx.screen.root() {
                        <a href={page_href("course/recipes.html", root, &snippet.page)} target="_blank">{ "Recipes for Hugo, mdBook, slides and more" }</a>
                    }
                </section>
                <section>
                    <h3>{ "In MkDocs" }</h3>
                    <ol>
                        <li>{ "Put the raft-playground folder in your docs folder." }</li>
                        <li>{ code(Form::MkDocsSetting, "Add this to mkdocs.yml:") }</li>
                        <li>{ code(Form::Element, "Paste this into any Markdown page:") }</li>
                    </ol>
                </section>
            </div>
            { download(embed::Command::SavePage, "If you don't have a site, save a single HTML file. ",
                "You can open it offline or upload it to a learning platform.") }
        </>
    }
}

/// Draws the snippets that point to this site: an iframe, a link and a Markdown link. An author can use them without downloading any files.
fn addresses(snippet: &Snippet, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let forms = [
        (Form::Frame, "An iframe, for pages that don't allow scripts:"),
        (Form::Link, "A link:"),
        (Form::Markdown, "A link in Markdown:"),
    ];
    html! {
        if !snippet.page.is_empty() {
            <h3>{ "Without any download" }</h3>
            { local_only_warning("These snippets work", &snippet.page) }
            for (form, label) in forms {
                { snippet_with_button(snippet, form, label, cx, on) }
            }
        }
    }
}

/// A snippet, with a button that copies it.
fn snippet_with_button(
    snippet: &Snippet,
    form: Form,
    label: &str,
    cx: &ViewContext,
    on: &Callback<Command>,
) -> Html {
    let control = embed::Command::Copy(form);
    let select = |event: FocusEvent| event.target_unchecked_into::<HtmlTextAreaElement>().select();
    html! {
        <div class="snippet">
            <label><span>{ label }</span>
                <textarea readonly=true rows={if form.is_address() { "2" } else { "3" }} spellcheck="false" data-snippet={control.control().id}
                    value={snippet.write(form)} onfocus={select} />
            </label>
            { cx.button(control, on) }
        </div>
    }
}
