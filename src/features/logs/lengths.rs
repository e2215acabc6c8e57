//! The lengths from which the table of logs is laid out. They are estimated from the text, and not measured, so that a figure or a
//! prerendered page gets the same table as the browser.

/// A length in hundredths of the table's font size. On a laptop, 100 are 12 pixels.
pub(crate) type Length = u32;

/// The space that the browser has for the table.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Room {
    /// The width to the right of the servers' names.
    pub width: Length,
    /// The height of a row.
    pub row: Length,
    /// The width below which a cell would be too small for a click. It is 0 where cells can't be clicked.
    pub target: Length,
}

impl Room {
    /// The room beside the servers of a lesson on a phone, without a height. The values of a key take a part of it.
    pub(super) fn of_phone(has_values: bool) -> Room {
        Room { width: if has_values { 2_000 } else { 2_400 }, row: 0, target: 0 }
    }

    /// The room before the browser has measured it. A prerendered picture uses it, and so shortens the same commands as a phone does.
    /// `values` is the width that a lesson reserves for the values of a key, from which `planned.css` makes their column.
    pub(super) fn unmeasured(values: Option<Length>) -> Room {
        let beside = |values: Length| 2_425_u32.saturating_sub((67 + values * 135 / 100).max(333));
        Room { width: values.map_or(Room::of_phone(false).width, beside), row: 240, target: 0 }
    }

    /// The room beside the cluster in a lesson's text, where nothing can be measured.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn of_text(has_values: bool) -> Room {
        Room { width: Room::of_phone(has_values).width - 200, ..Room::unmeasured(None) }
    }
}

/// The width of a text in DejaVu Sans, which is the widest of the usual system fonts.
pub(super) fn width_of(text: &str) -> Length {
    let of_character = |character| match character {
        'i' | 'l' | 'j' | ' ' | ',' | '.' | ':' => 30,
        'f' | 'r' | 't' | '(' | ')' | '-' => 39,
        'c' | 's' | 'z' | '–' => 53,
        'm' | 'w' | 'M' | 'W' => 90,
        'A'..='Z' => 70,
        '+' | '−' | '=' | '#' => 84,
        '←' | '→' | '✕' => 90,
        'a'..='z' => 60,
        _ if character.is_ascii() => 64,
        _ => 100,
    };
    text.chars().map(of_character).sum()
}

/// The width of a text in the larger, bold letters of a term.
pub(super) fn bold_width_of(text: &str) -> Length {
    width_of(text) * 5 / 4
}

/// Whether a command is so long that its cell draws the letters closer together.
pub(super) fn is_condensed(command: &str) -> bool {
    command.chars().count() > 5
}

/// The width of a command in a cell, with the letter spacing from the style sheet.
pub(super) fn command_width_of(command: &str) -> Length {
    let saved = if is_condensed(command) { 7 } else { 3 };
    width_of(command) - saved * command.chars().count() as Length
}

/// As much of a text as fits into `width`, followed by an ellipsis if that isn't all. It never ends within a number, because `x←1…` could
/// be read as `x←1`. It is empty if too little is left to recognize.
pub(super) fn shortened(text: &str, width: Length) -> String {
    const MIN_WIDTH: Length = 140;
    if width_of(text) <= width {
        return text.to_owned();
    }
    let starts = text.char_indices().rev().map(|(end, next)| (text[..end].trim_end(), next));
    let mut starts = starts.filter(|(start, next)| {
        let splits_name = next.is_ascii_digit() && start.ends_with(|last: char| last.is_ascii_alphanumeric());
        !splits_name && !start.ends_with(['←', '→', '=', '#', '(', '-'])
    });
    let fitting =
        starts.find(|(start, _)| (MIN_WIDTH..=width.saturating_sub(100)).contains(&width_of(start)));
    fitting.map_or_else(String::new, |(start, _)| format!("{start}…"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shortened_text_fits_and_has_only_whole_numbers() {
        let numbers = |text: &str| {
            let pieces = text.split(|character: char| !character.is_ascii_digit());
            pieces.filter(|piece| !piece.is_empty()).map(str::to_owned).collect::<Vec<_>>()
        };
        for text in ["x=11", "x=1234 y=-56 name=789", "add 100 (#12)", "x:120→121", "C-old,new", "快照 25"]
        {
            for width in (0..1_500).step_by(10) {
                let short = shortened(text, width);
                assert!(width_of(&short) <= width, "{short} in {width}");
                assert!(numbers(text).starts_with(&numbers(&short)), "{short} of {text}");
            }
            assert_eq!(shortened(text, 1_500), text);
        }
        assert_eq!(shortened("x=11 y=22", 400), "x=11…");
    }
}
