//! An editor for the scenario language, which highlights errors and the current line.

use scenario::ScenarioError;
use web_sys::HtmlTextAreaElement;

use crate::features::prelude::*;
use crate::platform::focus;
use crate::ui::style;

/// An error: its line, the 1-based column where it starts, and the message. For a warning, the column is 0.
pub(crate) type TextError = (u32, u32, String);

/// A text with more lines isn't wrapped. All its lines then have the same height, so only those in sight need to be drawn.
const MAX_WRAPPED_LINES: usize = 500;
/// How many lines of such a text are drawn. They fill a 4K screen.
const LINES_IN_SIGHT: usize = 120;

/// The errors that the parser has found.
pub(crate) fn text_errors(errors: &[ScenarioError]) -> Vec<TextError> {
    errors.iter().map(|error| (error.line, error.column, error.message())).collect()
}

#[derive(PartialEq, Properties)]
pub(crate) struct EditorProps {
    /// The accessible name.
    pub(crate) label: &'static str,
    pub(crate) text: Rc<str>,
    /// The current line, if this is the text of the open scenario.
    #[prop_or_default]
    pub(crate) under_way: Option<u32>,
    pub(crate) errors: Vec<TextError>,
    pub(crate) on_input: Callback<String>,
}

/// A text area with highlights. A `<textarea>` can't style parts of its text, so a highlighted copy of the text is drawn behind it.
#[component]
pub(crate) fn Editor(EditorProps { label, text, under_way, errors, on_input }: &EditorProps) -> Html {
    let node = use_node_ref();
    use_effect_with(*under_way, {
        let node = node.clone();
        move |line| {
            if let Some((text, line)) = node.cast::<HtmlTextAreaElement>().zip(*line)
                && !text.matches(":focus").unwrap_or(false)
            {
                focus::scroll_to_line(&text, line);
            }
        }
    });
    let oninput =
        on_input.reform(|event: InputEvent| event.target_unchecked_into::<HtmlTextAreaElement>().value());
    let lines = text.split('\n').count();
    let is_long = MAX_WRAPPED_LINES < lines;
    let hidden = use_state_eq(|| 0);
    let (above, drawn) = if is_long { (*hidden, LINES_IN_SIGHT) } else { (0, lines) };
    let follow = {
        let node = node.clone();
        let hidden = hidden.setter();
        move || node.cast().into_iter().for_each(|text| hidden.set(scroll_copy(&text, is_long)))
    };
    // Another number of lines may have scrolled the text area without an event.
    use_effect_with(is_long.then_some(lines), {
        let follow = follow.clone();
        move |lines| lines.iter().for_each(|_| follow())
    });
    let has_errors = errors.iter().any(|(_, column, _)| *column > 0);
    html! {
        <div class="editor" data-long={is_long.then_some("")}>
            <div class="drawn" aria-hidden="true" ~style={style(format!("counter-reset:line {above}"))}>
                for (number, line) in (1..).zip(text.split('\n')).skip(above).take(drawn) {
                    { draw(line, errors.iter().find(|(at, ..)| *at == number), *under_way == Some(number)) }
                }
            </div>
            <textarea ref={node} aria-label={*label} spellcheck="false" autocomplete="off"
                autocapitalize="off" value={text.to_string()} aria-invalid={has_errors.to_string()}
                aria-describedby={(!errors.is_empty()).then_some("text-errors")} {oninput} onscroll={move |_| follow()} />
        </div>
    }
}

/// Scrolls the highlighted copy to where the text area is. Returns how many lines the copy of a long text has to leave out at the top.
fn scroll_copy(text: &HtmlTextAreaElement, is_long: bool) -> usize {
    let Some(copy) = text.previous_element_sibling() else { return 0 };
    let mut top = text.scroll_top();
    let mut hidden = 0;
    if is_long {
        let line_height = copy.first_element_child().map_or(0, |line| line.client_height()).max(1);
        // The line above the first one in sight may reach into the padding.
        hidden = (top / line_height - 1).max(0);
        top -= hidden * line_height;
        copy.set_scroll_left(text.scroll_left());
    }
    copy.set_scroll_top(top);
    hidden as usize
}

fn draw(line: &str, error: Option<&TextError>, is_current: bool) -> Html {
    let class = classes!(error.map(|_| "wrong"), is_current.then_some("under-way"));
    match error.map(|(_, column, _)| word_at(line, *column)) {
        Some((before, marked, after)) => html! { <div {class}>{ before }<u>{ marked }</u>{ after }</div> },
        None => html! { <div {class}>{ line }</div> },
    }
}

/// Splits a line into the text before the word at `column`, the word itself, and the text after it. If the line has no such column,
/// the whole line counts as the word.
fn word_at(line: &str, column: u32) -> (&str, &str, &str) {
    let at =
        column.checked_sub(1).and_then(|before| line.char_indices().nth(before as usize)).map(|(at, _)| at);
    match at.map(|at| line.split_at(at)) {
        Some((before, rest)) => {
            let (word, after) = rest.split_at(rest.find(char::is_whitespace).unwrap_or(rest.len()));
            (before, word, after)
        }
        None => ("", line, ""),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_word_at_a_column_is_marked() {
        assert_eq!(word_at("crahs S1", 1), ("", "crahs", " S1"));
        assert_eq!(word_at("say “ö” x", 9), ("say “ö” ", "x", ""));
        assert_eq!(word_at("crash", 6), ("", "crash", ""));
        assert_eq!(word_at("", 1), ("", "", ""));
    }
}
