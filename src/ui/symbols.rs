//! The spoken forms of symbols. Screen readers skip ★ and ✕, and read *x←8* as *x 8* or *x left arrow 8*.

use language::tr;
use yew::prelude::*;

/// A text with words in place of its symbols, for an accessible name or an announcement.
pub(crate) fn spoken(mut text: &str) -> String {
    let mut words = String::new();
    while let Some(Symbol { before, spoken, after, .. }) = first_symbol(text) {
        words += before;
        words += &spoken;
        text = after;
    }
    words + text
}

/// Renders a text whose symbols stay visible, while screen readers read words in their place.
pub(crate) fn with_spoken_forms(text: &str) -> Html {
    let Some(Symbol { before, shown, spoken, after }) = first_symbol(text) else { return text.into() };
    html! { <>{ before }<span aria-hidden="true">{ shown }</span>{ only_spoken(spoken) }{ with_spoken_forms(after) }</> }
}

/// Text for screen readers only. The style sheet inserts it, so it isn't included when a visitor copies the surrounding text.
pub(crate) fn only_spoken(words: String) -> Html {
    html! { <span class="unseen" data-spoken={words} /> }
}

/// A symbol with the operands that belong to it, and the text around it.
struct Symbol<'a> {
    before: &'a str,
    shown: &'a str,
    spoken: String,
    after: &'a str,
}

fn first_symbol(text: &str) -> Option<Symbol<'_>> {
    let (at, sign) = text
        .char_indices()
        .find(|(_, sign)| matches!(sign, '←' | '→' | '★' | '✕' | '✓' | '⚠' | '§' | '·'))?;
    let (mut before, mut after) = (&text[..at], &text[at + sign.len_utf8()..]);
    let spoken = match sign {
        '←' => {
            let key = take_last(&mut before);
            let value = take_first(&mut after);
            tr!("set {key} to {value}")
        }
        '→' if let Some(mut start) = before.trim_end_matches(is_in_operand).strip_suffix(':') => {
            let expected = take_last(&mut before);
            let key = take_last(&mut start);
            let value = take_first(&mut after);
            before = start;
            tr!("change {key} from {expected} to {value}")
        }
        '→' if before.ends_with(' ') && !is_server(before.trim_end()) && !after.starts_with(" S") => {
            if after.starts_with(' ') {
                tr!("becomes")
            } else {
                tr!("becomes") + language::gap()
            }
        }
        '→' => tr!(" to "),
        '·' => {
            (before, after) = (before.trim_end(), after.trim_start());
            language::translated(", ").to_owned()
        }
        '§' => tr!("section "),
        '★' if is_server(before.trim_end()) => tr!("(leader)"),
        '✕' if is_server(before.trim_end()) => tr!("(crashed)"),
        '★' => tr!("(marked with a star)"),
        // A ✓, ✕ or ⚠ at the start of a phrase only emphasizes the words that follow, so the symbol isn't spoken.
        _ if (before.is_empty() || before.ends_with(", ")) && after.starts_with(' ') => {
            after = after.trim_start();
            String::new()
        }
        '✕' => tr!("(failed)"),
        '✓' => tr!("(OK)"),
        _ => tr!("(warning)"),
    };
    Some(Symbol { before, shown: &text[before.len()..text.len() - after.len()], spoken, after })
}

fn is_in_operand(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '-'
}

/// Cuts the operand off the end of a text.
fn take_last<'a>(text: &mut &'a str) -> &'a str {
    let operand;
    (*text, operand) = text.split_at(text.trim_end_matches(is_in_operand).len());
    operand
}

/// Cuts the operand off the beginning of a text.
fn take_first<'a>(text: &mut &'a str) -> &'a str {
    let operand;
    (operand, *text) = text.split_at(text.len() - text.trim_start_matches(is_in_operand).len());
    operand
}

/// Whether a text ends with the name of a server.
fn is_server(text: &str) -> bool {
    matches!(text.as_bytes(), [.., b'S', b'1'..=b'9'])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn commands_stars_crosses_and_section_signs_become_words() {
        for (text, words) in [
            ("Your write x←8 is committed.", "Your write set x to 8 is committed."),
            ("x←-3, then y←4", "set x to -3, then set y to 4"),
            ("entry 2, seat:0→1", "entry 2, change seat from 0 to 1"),
            ("S1→S2", "S1 to S2"),
            ("seat → Ana", "seat becomes Ana"),
            ("S1 ★", "S1 (leader)"),
            ("S5 ✕", "S5 (crashed)"),
            ("The leader ★ sends it.", "The leader (marked with a star) sends it."),
            ("x←9 ✓", "set x to 9 (OK)"),
            ("✓ You did it.", "You did it."),
            ("follower · term 2", "follower, term 2"),
            ("See §5.4.2.", "See section 5.4.2."),
            ("没有符号", "没有符号"),
        ] {
            assert_eq!(spoken(text), words);
        }
    }
}
