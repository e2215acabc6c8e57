//! Turns keyboard events into shortcut names, and filters out keys that the browser or the page already handles.

use wasm_bindgen::JsCast;
use web_sys::{Element, KeyboardEvent};

/// The name of a key with its modifiers, as written in `Control::keys`: `ArrowLeft`, `?`, `E`, `Shift+ArrowLeft`, `Ctrl+z`, `Ctrl+Shift+z`.
/// The command key of a Mac counts as Ctrl. For letters and symbols, Shift is part of the character.
pub fn chord(event: &KeyboardEvent) -> String {
    let (key, ctrl) = (event.key(), event.ctrl_key() || event.meta_key());
    let key = latin(&key, &event.code(), event.shift_key()).unwrap_or(key);
    let is_character = key.chars().nth(1).is_none();
    match (ctrl, event.shift_key()) {
        (true, shift) => format!("Ctrl+{}{}", if shift { "Shift+" } else { "" }, key.to_ascii_lowercase()),
        (false, true) if !is_character => format!("Shift+{key}"),
        (false, _) => key,
    }
}

/// If a key types a non-Latin letter, such as Cyrillic or Greek, returns the letter that the same key has on an English keyboard.
fn latin(key: &str, code: &str, shift: bool) -> Option<String> {
    /// The last character of Latin Extended-B. Higher code points are treated as non-Latin.
    const LAST_LATIN: char = '\u{24f}';
    let letter = code.strip_prefix("Key").filter(|_| key.starts_with(|first| LAST_LATIN < first))?;
    Some(if shift { letter.to_owned() } else { letter.to_ascii_lowercase() })
}

/// The pressed key, if it is meant for the playground. Returns `None` if the key was already handled, or if the focused
/// input or button uses it.
pub(crate) fn pressed(event: &KeyboardEvent) -> Option<String> {
    if is_taken(event) {
        return None;
    }
    let target: Element = event.target()?.dyn_into().ok()?;
    // Shortcuts are disabled inside a dialog. The help dialog is the exception, so that the shortcut that opens it can also close it.
    if target.closest("dialog:not(.help)").ok()?.is_some() {
        return None;
    }
    let is_used = target.matches(":focus").unwrap_or(true) && uses(&target, &event.key());
    (!is_used).then(|| chord(event))
}

/// Whether the browser itself handles this key while the element has the focus.
fn uses(element: &Element, key: &str) -> bool {
    match (&*element.tag_name(), element.get_attribute("type").as_deref()) {
        ("A", _) => key == "Enter",
        ("BUTTON" | "SUMMARY", _) => key == " " || key == "Enter",
        ("INPUT", Some("checkbox")) => key == " ",
        ("INPUT", Some("range")) => moves(key),
        // Page Up and Page Down stay shortcuts, so that a presentation remote still works after the lecturer has typed in a field.
        ("INPUT", _) if key.starts_with("Page") => false,
        ("INPUT" | "SELECT" | "TEXTAREA", _) => key != "Escape",
        _ => false,
    }
}

/// Whether a key moves a slider.
pub(crate) fn moves(key: &str) -> bool {
    key.starts_with("Arrow") || key.starts_with("Page") || key == "Home" || key == "End"
}

/// Whether the key is Escape in a text field, which moves the focus out of the field.
pub(crate) fn leaves_text(event: &KeyboardEvent) -> bool {
    let field = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    // To detect a text field, check whether the browser itself handles the letter "a" in the element. A `<select>` also handles letters,
    // but isn't a text field.
    event.key() == "Escape"
        && field.is_some_and(|field| !field.matches("select").unwrap_or(true) && uses(&field, "a"))
}

/// Whether a key activates the element that it was pressed on. Enter and Space do, as on a button. If the element is already selected
/// (`is_chosen`), these keys don't activate it, and act as ordinary shortcuts.
pub(crate) fn activates(event: &KeyboardEvent, is_chosen: bool) -> bool {
    let key = chord(event);
    !is_taken(event) && !is_chosen && (key == "Enter" || key == " ")
}

fn is_taken(event: &KeyboardEvent) -> bool {
    event.alt_key() || event.default_prevented()
}

#[cfg(test)]
mod tests {
    use super::latin;

    #[test]
    fn letters_are_those_of_an_english_keyboard_if_the_key_writes_another_script() {
        let check = |key, code, shift, expected: Option<&str>| {
            assert_eq!(latin(key, code, shift).as_deref(), expected, "{key}");
        };
        check("с", "KeyC", false, Some("c"));
        check("У", "KeyE", true, Some("E"));
        check("ε", "KeyE", false, Some("e"));
        check("لا", "KeyB", false, Some("b"));
        // On a French keyboard, the A key is where an English keyboard has Q. A Latin letter is left as it is.
        check("a", "KeyQ", false, None);
        check("é", "Digit2", false, None);
        check("ж", "Semicolon", false, None);
        check("ArrowLeft", "ArrowLeft", false, None);
    }
}
