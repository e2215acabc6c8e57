//! The keyboard focus.
//!
//! After a click, an element keeps the focus only if it shows a focus indicator. Otherwise the focus returns to the playground's root. As a
//! result, shortcuts work wherever the visitor clicks, and every control still works with the keyboard.

use js_sys::{Function, Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{
    Element, Event, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};

use crate::platform::find;

/// Whether `root` or one of its descendants has the focus.
pub(crate) fn is_within(root: &HtmlElement) -> bool {
    root.matches(":focus-within").unwrap_or(false)
}

/// Whether the focus is on a lesson's main button or on a button next to it.
pub(crate) fn is_on_main_button(root: &HtmlElement) -> bool {
    find::<Element>(root, ".forward :focus").is_some()
}

/// Moves the focus to the first match of a selector, or else to the root.
pub(crate) fn put(root: &HtmlElement, selector: Option<String>) {
    match selector.and_then(|selector| find::<HtmlElement>(root, &selector)) {
        // This only fails for elements that cannot have the focus.
        Some(found) => _ = found.focus(),
        None => focus_without_scroll(root),
    }
}

/// Moves the focus without scrolling: otherwise the page would jump to the top of the playground.
fn focus_without_scroll(element: &HtmlElement) {
    let how = Object::new();
    let is_set = Reflect::set(&how, &"preventScroll".into(), &true.into());
    let focus = Reflect::get(element, &"focus".into()).and_then(JsCast::dyn_into::<Function>);
    // These calls can't fail on an HTML element.
    let _ = is_set.and(focus).and_then(|focus| focus.call1(element, &how));
}

/// Moves the focus to the root of the playground that contains `from`, so that the playground's shortcuts work again.
pub(crate) fn return_to_root(from: &Element) {
    if let Some(root) = from.closest(".app").ok().flatten().and_then(|root| root.dyn_into().ok()) {
        put(&root, None);
    }
}

/// Moves the focus to the playground's root after a click or a selection with the pointer, so that shortcuts work again. The focus
/// stays on an element that shows a focus indicator, such as a text field or a control reached with the keyboard. Returns the
/// element that lost the focus.
pub(crate) fn release_after(event: &Event, root: &HtmlElement) -> Option<HtmlElement> {
    let menu = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
    match menu {
        // A click on a `<select>` only opens it, so it must keep the focus.
        Some(_) if event.type_() == "click" => None,
        // The `<select>` has already returned the focus to the root.
        Some(menu) if root.matches(":focus").unwrap_or(false) => Some(menu.into()),
        _ => release(root),
    }
}

fn release(root: &HtmlElement) -> Option<HtmlElement> {
    let held = focused_as(root, ":not(:focus-visible, dialog *, div[tabindex='-1'])")?;
    focus_without_scroll(root);
    Some(held)
}

/// The focused element, if it is the root or inside the root.
fn focused(root: &HtmlElement) -> Option<HtmlElement> {
    let active = Reflect::get(&root.get_root_node(), &"activeElement".into()).ok()?;
    is_within(root).then(|| active.unchecked_into())
}

/// The focused element, if it matches `selector`. This is much quicker than searching the playground for `:focus`.
fn focused_as(root: &HtmlElement, selector: &str) -> Option<HtmlElement> {
    focused(root).filter(|focused| focused.matches(selector).unwrap_or(false))
}

/// The button that has the keyboard focus, followed by its ancestors, innermost first. These elements are recorded before each render, so
/// that the focus can move to a nearby control if the render removes the button.
#[derive(Default)]
pub(crate) struct Surroundings(Vec<Element>);

impl Surroundings {
    pub(crate) fn of(root: &HtmlElement) -> Surroundings {
        let button = focused_as(root, ":is(button, [role=button]):focus-visible").map(Element::from);
        Surroundings(std::iter::successors(button, |inner| inner.parent_element()).collect())
    }

    /// Moves the focus after a render has removed the focused button. If the button has a `data-heir` attribute, the element that matches
    /// this selector gets the focus. Otherwise, if the focus has fallen back to the playground's root, the nearest control gets the focus.
    pub(crate) fn take_focus(&self, root: &HtmlElement) {
        const CONTROL: &str = ":is(button, a[href], [tabindex='0']):not([inert] *)";
        if let Some(heir) = self.0.first().and_then(|button| button.get_attribute("data-heir")) {
            return put(root, Some(heir));
        }
        for around in self.0.iter().filter(|around| around.is_connected()) {
            // A hidden control can't take the focus. In that case the focus stays on the root, and the next ancestor is tried.
            if root.matches(":focus").unwrap_or(false)
                && let Some(control) = find::<HtmlElement>(around, CONTROL)
            {
                focus_without_scroll(&control);
            }
        }
    }
}

/// Remembers where to return the focus after a shortcut or a dialog has moved it.
#[derive(Default)]
pub(crate) struct FocusHistory {
    /// The element that had the focus before the playground moved it.
    from: Option<HtmlElement>,
    /// The element that the playground moved the focus to.
    to: Option<HtmlElement>,
    /// The element that lost the focus to the playground's root. The Tab key continues from this element.
    pub(crate) left: Option<HtmlElement>,
}

impl FocusHistory {
    /// Calls `go` to move the focus, and remembers which element had the focus before.
    pub(crate) fn track(&mut self, root: &HtmlElement, go: impl FnOnce()) {
        // After a click, the focus normally returns to the playground's root. The click that caused this call may still be in progress, so
        // return the focus now.
        self.left = release(root);
        let before = focused(root);
        go();
        let now = focused(root);
        if now != before {
            // If the focused element has been replaced, as a menu is by its card, the way back stays the same.
            if before != self.to && !(before.is_none() && self.is_target_gone()) {
                self.from = before;
            }
            self.to = now;
        }
    }

    /// Forgets where to return the focus.
    pub(crate) fn forget(&mut self) {
        (self.from, self.to) = (None, None);
    }

    /// Whether the element that the focus was moved to has been removed from the document.
    pub(crate) fn is_target_gone(&self) -> bool {
        self.to.as_ref().is_some_and(|to| !to.is_connected())
    }

    /// Returns the focus to the previous element, unless the visitor has moved the focus in the meantime.
    pub(crate) fn back(&mut self, root: &HtmlElement) {
        let here = focused(root);
        if here.is_none() || here == self.to {
            self.leave(root);
        }
    }

    /// Moves the focus away from the current element: back to the element that had it before, or else to the playground's root.
    pub(crate) fn leave(&mut self, root: &HtmlElement) {
        let here = focused(root);
        let from = self.from.take().filter(|from| from.is_connected());
        if (here.is_none() || here == self.to)
            && let Some(from) = from
        {
            focus_without_scroll(&name_of_closed_menu(&from).unwrap_or(from));
        }
        // If the focus hasn't moved, for example because the previous element is hidden, fall back to the root.
        if focused(root) == here {
            focus_without_scroll(root);
        }
        (self.left, self.to) = (here, None);
    }
}

/// If `item` is inside a closed menu, returns the menu's `<summary>`, which takes the focus in place of the hidden item.
fn name_of_closed_menu(item: &HtmlElement) -> Option<HtmlElement> {
    item.closest(".menu:not([open])").ok()??.first_element_child()?.dyn_into().ok()
}

/// If the playground's root has the focus, gives the focus back to `left`, which had it before. The Tab key then continues from `left`.
pub(crate) fn resume(root: &HtmlElement, left: &HtmlElement) {
    if root.matches(":focus").unwrap_or(false) {
        focus_without_scroll(left);
    }
}

/// Moves the focus to where the visitor acts next. The preferred target is the text of a question or task, because its buttons come right
/// after that text. The fallbacks are a lesson's main button, and then the heading of a page that has no cluster.
pub(crate) fn put_on_next_action(root: &HtmlElement) {
    const PLACES: [&str; 3] = [
        ":is([data-mode='asked'], [data-mode='task']) .lesson",
        ".forward > *",
        ".turn, .audience, .incident-head, .plan-head",
    ];
    put(root, PLACES.into_iter().find(|place| find::<Element>(root, place).is_some()).map(str::to_owned));
}

/// Moves the focus to the open tool's tab, or to the menu of tools if that tab isn't visible.
pub(crate) fn put_on_open_tab(root: &HtmlElement) {
    const TAB: &str = ".tabs [aria-selected='true']";
    let is_shown = find::<HtmlElement>(root, TAB).is_some_and(|tab| 0 < tab.offset_width());
    put(root, Some(if is_shown { TAB } else { ".tabs summary" }.to_owned()));
}

/// Moves the focus into the open panel, and into its search field if it has one.
pub(crate) fn put_into_panel(root: &HtmlElement) {
    let has_search = find::<Element>(root, SEARCH).is_some();
    put(root, Some(if has_search { SEARCH } else { ".panel" }.to_owned()));
}

const SEARCH: &str = ".panel [type='search']";

/// Focuses the input that matches `selector`, and puts the caret at the offset `caret`.
pub(crate) fn put_caret(root: &HtmlElement, selector: &str, caret: u32) {
    if let Some(field) = find::<HtmlInputElement>(root, selector) {
        // These two calls only fail for elements that can't hold text.
        let _ = field.focus();
        let _ = field.set_selection_range(caret, caret);
    }
}

/// Opens the dialog and moves the focus into it.
pub(crate) fn show_dialog(root: &HtmlElement) {
    if let Some(dialog) = find::<HtmlDialogElement>(root, "dialog") {
        // This only fails if the dialog is already open.
        let _ = dialog.show_modal();
        // Focus the copy button. Otherwise the link would get the focus, and a screen reader would spell out hundreds of characters.
        find::<HtmlElement>(&dialog, "[data-control='copy-link']").inspect(|button| _ = button.focus());
    }
}

/// Selects a part of the scenario text and scrolls to its line.
pub(crate) fn put_into_text(root: &HtmlElement, line: u32, from: u32, until: u32) {
    if let Some(text) = find::<HtmlTextAreaElement>(root, ".editor textarea") {
        // These two calls only fail for elements that can't hold text.
        let _ = text.focus();
        let _ = text.set_selection_range(from, until);
        scroll_to_line(&text, line);
    }
}

/// Scrolls the editor to a line. The line's position is measured in the rendered copy of the text behind the textarea.
pub(crate) fn scroll_to_line(text: &HtmlTextAreaElement, line: u32) {
    let Some(editor) = text.parent_element() else { return };
    // The copy of a long text has only the lines in sight, and they all have the same height.
    let is_long = editor.has_attribute("data-long");
    let drawn = format!(".drawn > :nth-child({})", if is_long { 1 } else { line });
    let Some(drawn) = find::<HtmlElement>(&editor, &drawn) else { return };
    let above = if is_long { (line as i32 - 1) * drawn.offset_height() } else { 0 };
    let top = above + drawn.offset_top();
    let height = text.client_height();
    let is_in_sight = (text.scroll_top()..text.scroll_top() + height - drawn.offset_height()).contains(&top);
    if !is_in_sight {
        text.set_scroll_top(top - height / 3);
    }
}

/// Focuses a field, so that typing replaces its text.
pub(crate) fn select_all(root: &HtmlElement, selector: &str) {
    if let Some(field) = find::<HtmlInputElement>(root, selector) {
        let _ = field.focus();
        field.select();
    }
}
