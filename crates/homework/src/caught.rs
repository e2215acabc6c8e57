//! The task to catch as many flaws as possible with one text.

use catch::{Suite, Test};
use raft::Flaw;
use scenario::{Scenario, Statement};

use crate::code::CATCH;
use crate::hash::short_hash;
use crate::packed::{pack, unpack};
use crate::{Code, Number, Problem};

/// Begins the packed text, so that a code in capitals can be read: see `find`.
const PREFIX: char = 'z';

impl Code {
    /// The code for a text that catches flaws ([`Suite`]). It contains the scenarios that are needed for that, without titles
    /// and comments, so [`check`](crate::check()) can replay them. None if they catch nothing.
    #[must_use]
    pub fn of_caught(number: &Number, suite: &Suite) -> Option<Code> {
        let catching: Vec<&Test> = Flaw::ALL.into_iter().filter_map(|flaw| suite.catches(flaw)).collect();
        let needed = suite.tests.iter().filter(|test| catching.iter().any(|other| other.line == test.line));
        let texts =
            (1..).zip(needed).filter_map(|(title, test)| Some(minified(title, test.scenario.as_ref().ok()?)));
        let text: String = texts.collect();
        (!text.is_empty()).then(|| Code::of_text(CATCH.to_owned(), number, &text))
    }

    /// A code that contains a student's text instead of answers and actions.
    pub(crate) fn of_text(lesson: String, number: &Number, text: &str) -> Code {
        let answers = vec![Some(packed_answer(text))];
        Code { lesson, number: number.clone(), digest: short_hash(text), answers, actions: Vec::new() }
    }
}

/// A scenario in its shortest form, with a number as its title.
fn minified(title: u32, scenario: &Scenario) -> String {
    let statements = scenario.lines.iter().map(|line| line.statement.clone());
    let statements = statements.filter(|statement| !matches!(statement, Statement::Say(_)));
    let text = Scenario::new(None, scenario.setup.clone(), statements.collect()).to_string();
    let lines = text.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" "));
    let lines = lines.filter(|line| !line.is_empty()).map(|line| format!("{line}\n"));
    format!("title {title}\n{}", lines.collect::<String>())
}

/// A text as the only answer of a code.
pub(crate) fn packed_answer(text: &str) -> String {
    format!("{PREFIX}{}", pack(text))
}

/// The student's text in a code, unpacked and checked against the digest.
pub(crate) fn text_in(code: &Code) -> Result<String, Problem> {
    let [Some(answer)] = &code.answers[..] else { return Err(Problem::Forged) };
    let text = answer.strip_prefix(PREFIX).and_then(unpack).ok_or(Problem::Forged)?;
    if short_hash(&text) == code.digest { Ok(text) } else { Err(Problem::Forged) }
}

/// The text in a code, and the flaws that it catches.
pub(crate) fn replay(code: &Code) -> Result<(String, Vec<Flaw>), Problem> {
    let text = text_in(code)?;
    let suite = Suite::read(&text);
    let caught = Flaw::ALL.into_iter().filter(|flaw| suite.catches(*flaw).is_some()).collect();
    Ok((text, caught))
}

#[cfg(test)]
mod tests {
    use catch::Level;

    use super::*;
    use crate::{check, codes_in};

    fn code(text: &str) -> Option<Code> {
        Code::of_caught(&Number::read("4711").unwrap(), &Suite::read(text))
    }

    fn solutions() -> String {
        Level::all().map(|level| format!("title {}\n{}\nsay Look\n\n", level.title, level.solution)).collect()
    }

    #[test]
    fn a_code_contains_the_scenarios_and_its_check_plays_them() {
        let code = code(&solutions()).unwrap();
        assert_eq!(check(&code).unwrap().caught.as_deref(), Some(&Flaw::ALL[..]));
        let text = code.to_string();
        assert!(text.starts_with("raft1.catch.4711.") && text.len() < 1_000, "{text}");
        for pasted in
            [text.clone(), text.to_uppercase(), format!("My code: {}\n{}!", &text[..99], &text[99..])]
        {
            assert_eq!(codes_in(&pasted), [Ok(code.clone())], "{pasted}");
        }
    }

    #[test]
    fn only_what_catches_something_is_in_the_code() {
        let wrong = "title Ada's tests # 1\nexpect no violation\ntitle Useless\nwait 1s\nexpect a leader\n";
        assert_eq!(code(wrong), None);
        let code = code(&format!("{wrong}title Good\n{}", Level::of(Flaw::VoteTwice).solution)).unwrap();
        // Students have such codes, so they must stay valid.
        assert_eq!(code.to_string(), "raft1.catch.4711.d6e72e84.zq00r90e3g0ad.35e4f6fa");
        let checked = check(&code).unwrap();
        assert_eq!(checked.text, "title 1\nservers 3\nelect S1\ncrash S2\nexpect S2 vote S1\n");
        assert_eq!(checked.caught, Some(vec![Flaw::VoteTwice, Flaw::ForgetTerm]));
    }

    #[test]
    fn a_code_with_a_text_that_was_not_packed_is_forged() {
        for part in ["z", "z0", "q00r90deg09o", "zzz", "no.no"] {
            let text = crate::code::with_checksum(format!("raft1.catch.4711.00000000.{part}"));
            assert_eq!(check(&text.parse().unwrap()).unwrap_err(), Problem::Forged, "{text}");
        }
    }
}
