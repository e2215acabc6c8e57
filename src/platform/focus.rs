//! The keyboard focus.
//!
//! After a click, only what shows the focus keeps it; otherwise it returns to the playground. So shortcuts work wherever the
//! visitor clicks, and every control works with the keyboard.

use js_sys::{Function, Object, Reflect};
use wasm_bindgen::JsCast;
use web_sys::{
    Element, Event, HtmlDialogElement, HtmlElement, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement,
};

use crate::platform::find;

/// Whether the focus is in an element.
pub(crate) fn is_within(root: &HtmlElement) -> bool {
    root.matches(":focus-within").unwrap_or(false)
}

/// Whether the focus is on the main button of a lesson, or beside it.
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
    // None of this fails for an element.
    let _ = is_set.and(focus).and_then(|focus| focus.call1(element, &how));
}

/// Returns the focus to the playground that contains an element, so that its shortcuts work again.
pub(crate) fn return_to_root(from: &Element) {
    if let Some(root) = from.closest(".app").ok().flatten().and_then(|root| root.dyn_into().ok()) {
        put(&root, None);
    }
}

/// After a click or a choice with the pointer, the keys belong to the playground again. What shows that it has the
/// focus keeps it: a text field, or a control that was reached with the keyboard. Returns what has lost the focus.
pub(crate) fn release_after(event: &Event, root: &HtmlElement) -> Option<HtmlElement> {
    let menu = event.target().and_then(|target| target.dyn_into::<HtmlSelectElement>().ok());
    match menu {
        // A click only opens it.
        Some(_) if event.type_() == "click" => None,
        // It has returned the focus itself.
        Some(menu) if root.matches(":focus").unwrap_or(false) => Some(menu.into()),
        _ => release(root),
    }
}

fn release(root: &HtmlElement) -> Option<HtmlElement> {
    let held = find(root, ":focus:not(:focus-visible, dialog *, div[tabindex='-1'])")?;
    focus_without_scroll(root);
    Some(held)
}

/// What has the focus.
fn focused(root: &HtmlElement) -> Option<HtmlElement> {
    if root.matches(":focus").unwrap_or(false) { Some(root.clone()) } else { find(root, ":focus") }
}

/// A button that was reached with the keyboard, and the elements around it from the inside out. They are noted before it may go away.
#[derive(Default)]
pub(crate) struct Surroundings(Vec<Element>);

impl Surroundings {
    pub(crate) fn of(root: &HtmlElement) -> Surroundings {
        let button = find::<Element>(root, ":is(button, [role=button]):focus-visible");
        Surroundings(std::iter::successors(button, |inner| inner.parent_element()).collect())
    }

    /// Gives the focus of a button that is gone to what its `data-heir` selects. Without that, the nearest control gets the focus if
    /// it has fallen to the playground.
    pub(crate) fn take_focus(&self, root: &HtmlElement) {
        const CONTROL: &str = ":is(button, a[href], [tabindex='0']):not([inert] *)";
        if let Some(heir) = self.0.first().and_then(|button| button.get_attribute("data-heir")) {
            return put(root, Some(heir));
        }
        for around in self.0.iter().filter(|around| around.is_connected()) {
            // A hidden control doesn't take it.
            if root.matches(":focus").unwrap_or(false)
                && let Some(control) = find::<HtmlElement>(around, CONTROL)
            {
                focus_without_scroll(&control);
            }
        }
    }
}

/// The way back for the focus, after a shortcut or a dialog has moved it.
#[derive(Default)]
pub(crate) struct FocusHistory {
    /// What had the focus before.
    from: Option<HtmlElement>,
    /// Where it was moved to.
    to: Option<HtmlElement>,
    /// What has lost the focus to the playground. Tab continues there.
    pub(crate) left: Option<HtmlElement>,
}

impl FocusHistory {
    /// Moves the focus, and remembers where the visitor had it.
    pub(crate) fn track(&mut self, root: &HtmlElement, go: impl FnOnce()) {
        // The click that asks for this may not be over.
        self.left = release(root);
        let before = focused(root);
        go();
        let now = focused(root);
        if now != before {
            if before != self.to {
                self.from = before;
            }
            self.to = now;
        }
    }

    /// Forgets the way back.
    pub(crate) fn forget(&mut self) {
        (self.from, self.to) = (None, None);
    }

    /// Whether the element that it was moved to is gone.
    pub(crate) fn is_target_gone(&self) -> bool {
        self.to.as_ref().is_some_and(|to| !to.is_connected())
    }

    /// Returns the focus, unless the visitor has moved it since.
    pub(crate) fn back(&mut self, root: &HtmlElement) {
        let here = focused(root);
        if here.is_none() || here == self.to {
            self.leave(root);
        }
    }

    /// Takes the focus away from where it is: back to where the playground took it from, or else to the playground.
    pub(crate) fn leave(&mut self, root: &HtmlElement) {
        let here = focused(root);
        let from = self.from.take().filter(|from| from.is_connected());
        if (here.is_none() || here == self.to)
            && let Some(from) = from
        {
            focus_without_scroll(&name_of_closed_menu(&from).unwrap_or(from));
        }
        // What had the focus before may be hidden by now.
        if focused(root) == here {
            focus_without_scroll(root);
        }
        (self.left, self.to) = (here, None);
    }
}

/// The name of the closed menu that has this item. It stands for the item.
fn name_of_closed_menu(item: &HtmlElement) -> Option<HtmlElement> {
    item.closest(".menu:not([open])").ok()??.first_element_child()?.dyn_into().ok()
}

/// The Tab key goes on from the element that has lost the focus to the playground.
pub(crate) fn resume(root: &HtmlElement, left: &HtmlElement) {
    if root.matches(":focus").unwrap_or(false) {
        focus_without_scroll(left);
    }
}

/// Moves the focus to where the visitor goes on: the text of a question or a task, which their answers or moves follow, or else the
/// main button of a lesson, or the heading of a page without a cluster.
pub(crate) fn put_on_next_action(root: &HtmlElement) {
    const PLACES: [&str; 3] = [
        ":is([data-mode='asked'], [data-mode='task']) .lesson",
        ".forward > *",
        ".turn, .audience, .incident-head, .plan-head",
    ];
    put(root, PLACES.into_iter().find(|place| find::<Element>(root, place).is_some()).map(str::to_owned));
}

/// Moves the focus to the tab of the open tool, or to the menu that stands for it.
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

/// Moves the focus into an input, at this position.
pub(crate) fn put_caret(root: &HtmlElement, selector: &str, caret: u32) {
    if let Some(field) = find::<HtmlInputElement>(root, selector) {
        // Both only fail for elements without text.
        let _ = field.focus();
        let _ = field.set_selection_range(caret, caret);
    }
}

/// Opens the dialog and moves the focus into it.
pub(crate) fn show_dialog(root: &HtmlElement) {
    if let Some(dialog) = find::<HtmlDialogElement>(root, "dialog") {
        // This only fails if it is open already.
        let _ = dialog.show_modal();
        // Otherwise the link would get the focus, and a screen reader would spell out hundreds of characters.
        find::<HtmlElement>(&dialog, "[data-control='copy-link']").inspect(|button| _ = button.focus());
    }
}

/// Selects a part of the scenario text and scrolls to its line.
pub(crate) fn put_into_text(root: &HtmlElement, line: u32, from: u32, until: u32) {
    if let Some(text) = find::<HtmlTextAreaElement>(root, ".editor textarea") {
        // Both only fail for elements without text.
        let _ = text.focus();
        let _ = text.set_selection_range(from, until);
        scroll_to_line(&text, line);
    }
}

/// Scrolls to a line of the text, using the copy that is drawn behind it.
pub(crate) fn scroll_to_line(text: &HtmlTextAreaElement, line: u32) {
    let line = format!(".drawn > :nth-child({line})");
    let Some(drawn) = text.parent_element().and_then(|editor| find::<HtmlElement>(&editor, &line)) else {
        return;
    };
    let (top, height) = (drawn.offset_top(), text.client_height());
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
