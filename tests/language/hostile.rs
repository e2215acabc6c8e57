//! The parser must survive random and malicious texts.

use proptest::prelude::*;
use scenario::Scenario;

use super::values;

fn only_error(text: &str) -> String {
    let errors = Scenario::parse(text).expect_err("it is too much");
    assert_eq!(errors.0.len(), 1);
    errors.0[0].to_string()
}

#[test]
fn a_text_that_is_too_large_gives_one_error() {
    let text = "#".repeat(Scenario::MAX_BYTES + 1);
    assert_eq!(only_error(&text), "line 1, column 1: a scenario can have at most 1048576 bytes");
    assert!(Scenario::parse(&text[1..]).is_ok_and(|scenario| scenario.lines.is_empty()));

    let long = format!("say {}", "a".repeat(Scenario::MAX_LINE));
    assert_eq!(only_error(&long), "line 1, column 1: “say”: a line can have at most 32768 bytes");

    let many = "wait 1ms\n".repeat(Scenario::MAX_STATEMENTS);
    assert!(Scenario::parse(&many).is_ok());
    assert_eq!(
        only_error(&format!("{many}{many}")),
        "line 10001, column 1: “wait”: a scenario can have at most 10000 statements"
    );
}

#[test]
fn unusual_characters_are_spaces_or_errors() {
    assert!(Scenario::parse("\u{feff}title\tA tab\r\ncrash\tS1\r\n\r\n").is_ok());
    for text in
        ["crash\0S1", "\0", "crash S\u{661}", "wait \u{661}s", "#17", "->", "| | |", "crash S1->", "«»"]
    {
        let errors = Scenario::parse(text).expect_err(text);
        assert!(!errors.to_string().contains('\0'), "{text:?}");
    }
    let word = "x".repeat(30_000);
    let errors = Scenario::parse(&word).expect_err("no such word").to_string();
    assert!(errors.len() < 200, "an error repeats only the beginning of a long word");
}

proptest! {
    #[test]
    fn the_parser_survives_any_bytes(bytes in prop::collection::vec(any::<u8>(), 0..600)) {
        let _ = Scenario::parse(&String::from_utf8_lossy(&bytes));
    }

    #[test]
    fn the_parser_survives_keywords_in_any_order(
        words in prop::collection::vec(values::any_word(), 0..60),
    ) {
        let _ = Scenario::parse(&words.join(""));
    }

    #[test]
    #[ignore = "slow"]
    fn the_parser_survives_mutated_scenarios_and_prints_what_it_accepts(
        scenario in values::scenario(),
        edits in prop::collection::vec((any::<prop::sample::Index>(), any::<char>(), 0..3), 1..6),
    ) {
        let mut text: Vec<char> = scenario.to_string().chars().collect();
        for (position, character, kind) in edits {
            if text.is_empty() {
                break;
            }
            let position = position.index(text.len());
            match kind {
                0 => text[position] = character,
                1 => text.insert(position, character),
                _ => drop(text.remove(position)),
            }
        }
        let text: String = text.into_iter().collect();
        if let Ok(read) = Scenario::parse(&text) {
            let again = Scenario::parse(&read.to_string());
            prop_assert_eq!(again.map(|again| again.to_string()), Ok(read.to_string()));
        }
    }
}
