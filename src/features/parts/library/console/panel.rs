//! Draws the console at the bottom of the Scenario panel.

use player::StatementResult;
use web_sys::{HtmlElement, HtmlInputElement};

use super::State;
use super::line::{LineResult, Prompt};
use crate::features::console;
use crate::features::prelude::*;
use crate::platform::keyboard;

/// The DOM ids of the list of suggestions and of the hint. Other elements refer to these ids.
const WORDS: &str = "statement-words";
const HINT: &str = "statement-hint";

/// Draws the console: the input, the suggestions and the results.
pub(crate) fn console(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let line = &cx.state.line;
    let submit = on.clone();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        submit.emit(console::Command::Enter.into());
    };
    html! {
        <section class="console" aria-label={translated("Console")}>
            <form {onsubmit}>
                <label>
                    <span>{ translated("Statement") }</span>
                    { field(line, on) }
                </label>
                { cx.view.button(console::Command::Enter, on) }
            </form>
            <div class="offered">
                <Words words={Rc::from(line.words())} chosen={line.chosen()} {on} />
                <p class="hint" id={HINT}>{ hint(line) }</p>
            </div>
            <div class="answers" role="log" aria-label={translated("Results")} tabindex="0">
                // The newest result comes first, and the style sheet places it next to the input.
                for answer in line.answers().rev() {
                    { draw_result(answer) }
                }
            </div>
        </section>
    }
}

fn field(line: &Prompt, on: &Callback<Command>) -> Html {
    let oninput = on.reform(|event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let (line, caret) = (field.value(), field.selection_start().ok().flatten());
        let cursor = caret.map_or(line.len(), |caret| utf16_to_byte_offset(&line, caret));
        console::Command::Type(line, cursor).into()
    });
    let onkeydown = keys(line, on);
    let onblur = (!line.words().is_empty()).then(|| on.reform(|_| console::Command::CloseWords.into()));
    html! {
        <input data-field="statement" value={line.text().to_owned()} maxlength="2000" autocomplete="off"
            autocapitalize="off" spellcheck="false" placeholder={translated("Type one statement, such as heal")} enterkeyhint="go"
            role="combobox" aria-autocomplete="list" aria-controls={WORDS}
            aria-expanded={(!line.words().is_empty()).to_string()}
            aria-activedescendant={line.chosen().map(word_id)} aria-describedby={HINT}
            {oninput} {onkeydown} {onblur} />
    }
}

/// Handles the keys for suggestions and history. All other keys keep their default behavior.
fn keys(line: &Prompt, on: &Callback<Command>) -> Callback<KeyboardEvent> {
    let (on, is_open, is_chosen) = (on.clone(), !line.words().is_empty(), line.chosen().is_some());
    let length = line.text().encode_utf16().count() as u32;
    Callback::from(move |event: KeyboardEvent| {
        let at_end = || {
            let field: HtmlInputElement = event.target_unchecked_into();
            field.selection_start().ok().flatten() == Some(length)
        };
        let action = match &*keyboard::chord(&event) {
            "ArrowDown" => console::Command::Down,
            "ArrowUp" => console::Command::Up,
            "Tab" if is_chosen => console::Command::Accept,
            "ArrowRight" if is_chosen && at_end() => console::Command::Accept,
            // If no suggestions are open, Escape isn't handled here, and moves the focus out of the input.
            "Escape" if is_open => console::Command::CloseWords,
            _ => return,
        };
        event.prevent_default();
        on.emit(action.into());
    })
}

/// Converts a position in UTF-16 code units, which browsers use, to a byte offset.
fn utf16_to_byte_offset(text: &str, units: u32) -> usize {
    let mut left = units as usize;
    for (at, character) in text.char_indices() {
        if left < character.len_utf16() {
            return at;
        }
        left -= character.len_utf16();
    }
    text.len()
}

fn word_id(index: usize) -> String {
    format!("statement-word-{index}")
}

#[derive(PartialEq, Properties)]
struct WordsProps {
    words: Rc<[String]>,
    chosen: Option<usize>,
    on: Callback<Command>,
}

/// The list of suggestions. The selected suggestion is scrolled into view.
#[component]
fn Words(WordsProps { words, chosen, on }: &WordsProps) -> Html {
    let (list, here) = (use_node_ref(), use_node_ref());
    let nodes = (list.clone(), here.clone());
    use_effect_with((*chosen, words.clone()), move |_| {
        if let Some((list, here)) = nodes.0.cast::<HtmlElement>().zip(nodes.1.cast::<HtmlElement>()) {
            list.set_scroll_top(here.offset_top() - 4);
        }
    });
    // Keep the focus in the input when the visitor clicks a suggestion.
    let onmousedown = |event: MouseEvent| event.prevent_default();
    html! {
        <ul ref={list} id={WORDS} role="listbox" aria-label={translated("Suggestions")} hidden={words.is_empty()} {onmousedown}>
            for (index, word) in words.iter().enumerate() {
                <li ref={if Some(index) == *chosen { here.clone() } else { NodeRef::default() }} key={index}
                    id={word_id(index)} role="option" aria-selected={(Some(index) == *chosen).to_string()}
                    onclick={click(console::Command::Write(index), on)}>
                    { word }
                </li>
            }
        </ul>
    }
}

/// The hint for the input: a usage tip if the line is empty, and otherwise what is wrong or missing in the line.
fn hint(line: &Prompt) -> &str {
    match line.text() {
        _ if !line.words().is_empty() => "",
        "" => translated("Type any statement. Tab accepts a suggestion, and ↑ brings back earlier lines"),
        _ => line.problem().unwrap_or_default(),
    }
}

/// Draws an entered line and its result. The typed input is always rendered as text, never as HTML.
fn draw_result(LineResult { number, line, outcome }: &LineResult) -> Html {
    let (class, words) = match outcome {
        StatementResult::UnderWay => ("under-way", "…".to_owned()),
        StatementResult::Done(lines) => ("done", lines.join("\n")),
        StatementResult::Refused(why) => ("refused", why.clone()),
        StatementResult::Wrong(_, _, why) => ("wrong", why.clone()),
    };
    let typed = match *outcome {
        StatementResult::Wrong(from, to, _) => html! {
            <>{ &line[..from] }<mark>{ if from == to { "⌄" } else { &line[from..to] } }</mark>{ &line[to..] }</>
        },
        _ => line.into(),
    };
    html! {
        <div class={class} key={*number}>
            <code>{ typed }</code>
            <p>{ words }</p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_caret_is_at_the_position_that_the_browser_reports() {
        for (text, units, expected) in
            [("crash", 2, 2), ("aé€", 2, 3), ("😀x", 2, 4), ("😀x", 1, 0), ("x", 9, 1)]
        {
            assert_eq!(utf16_to_byte_offset(text, units), expected, "{text} {units}");
        }
    }
}
