//! A dropdown menu that opens below its label.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, Node};
use yew::prelude::*;

use crate::platform::{focus, is_in};

/// Renders a menu with the label `name`, which opens `content` below that label. The menu closes after a choice, on Escape, and when the
/// focus moves elsewhere.
pub(crate) fn menu(class: Classes, name: Html, content: Html) -> Html {
    watched_menu(class, name, content, None)
}

/// Like [`menu`], but tells `on` when the menu opens (`true`) or closes.
pub(crate) fn watched_menu(class: Classes, name: Html, content: Html, on: Option<Callback<bool>>) -> Html {
    let ontoggle =
        on.map(|on| on.reform(|event: Event| event.target_unchecked_into::<Element>().has_attribute("open")));
    let onclick = |event: MouseEvent| {
        let Some((menu, target)) = menu_of(&event) else {
            return;
        };
        // Activating a button with the keyboard also fires `click`, but with a `detail` of 0.
        let by_pointer = event.detail() != 0;
        if is_in(&target, "summary") {
            event.prevent_default();
            if menu.has_attribute("open") {
                fold(&menu, by_pointer);
            } else {
                unfold(&menu, by_pointer);
            }
        } else if is_in(&target, "button") {
            fold(&menu, by_pointer);
        }
    };
    let onkeydown = |event: KeyboardEvent| {
        if let Some((menu, target)) = menu_of(&event)
            && event.key() == "Escape"
            && menu.has_attribute("open")
        {
            event.prevent_default();
            fold(&menu, target.class_name() == BODY);
        }
    };
    let onfocusout = |event: FocusEvent| {
        let next = event.related_target().and_then(|next| next.dyn_into::<Node>().ok());
        if let Some((menu, _)) = menu_of(&event)
            && next.is_some()
            && !menu.contains(next.as_ref())
        {
            close(&menu);
        }
    };
    html! {
        <details class={classes!("menu", class)} {onclick} {onkeydown} {onfocusout} {ontoggle}>
            <summary>{ name }</summary>
            <div class={BODY} tabindex="-1">{ content }</div>
        </details>
    }
}

const BODY: &str = "menu-body";

/// The menu that an event belongs to, and the event's target. `current_target` can't be used, because Yew handles all
/// events at the app's root.
fn menu_of(event: &Event) -> Option<(Element, Element)> {
    let target: Element = event.target()?.dyn_into().ok()?;
    // Choosing an item can remove its button from the DOM, so find the menu in the event's path instead of the button's ancestors.
    let mut path = event.composed_path().into_iter().filter_map(|node| node.dyn_into::<Element>().ok());
    Some((path.find(|element| element.tag_name() == "DETAILS")?, target))
}

/// Opens the menu. If it was opened by a click, the focus moves to the menu's content. If the focus stayed on the `<summary>`, the space
/// bar would close the menu.
fn unfold(menu: &Element, by_pointer: bool) {
    // This only fails for invalid attribute names.
    let _ = menu.set_attribute("open", "");
    if by_pointer {
        focus_child(menu.last_element_child());
    }
}

/// Closes the menu. The focus returns to the `<summary>` or, after a click, to the playground's root so that shortcuts work.
fn fold(menu: &Element, by_pointer: bool) {
    if by_pointer {
        focus::return_to_root(menu);
    } else {
        focus_child(menu.first_element_child());
    }
    close(menu);
}

fn close(menu: &Element) {
    // This only fails for invalid attribute names.
    let _ = menu.remove_attribute("open");
}

fn focus_child(child: Option<Element>) {
    if let Some(child) = child.and_then(|child| child.dyn_into::<HtmlElement>().ok()) {
        // This can't fail, because both the `<summary>` and the menu's content can take the focus.
        let _ = child.focus();
    }
}
