//! Parses a position in a run's history as people write it: `2.4s`, `line 12`, `start`, `first-step`, `end`.

use raft::Time;
use scenario::Statement;

use crate::text::short;

/// A position in a run's history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// The beginning of the run.
    Start,
    /// The first sentence or question of the scenario, or the beginning if there is none.
    FirstStep,
    /// The end of the scenario, or of the branch if that is later.
    End,
    /// A time since the start of the run.
    At(Time),
    /// The beginning of a scenario line, by the number that an embedding page uses for that line. A lesson keeps those numbers in
    /// `# line` comments, so they stay the same when lines are added.
    Line(u32),
    /// The beginning of a scenario line, identified by its number in the running scenario. This number is unique, whereas several lines can
    /// share one of the numbers that host pages use.
    OwnLine(u32),
}

impl Place {
    /// Parses a position such as `2.4s`, `line 12` or `end`.
    ///
    /// # Errors
    ///
    /// If `text` is invalid, returns a message that lists the valid forms.
    pub fn parse(text: &str) -> Result<Place, String> {
        let text = text.trim();
        let line = text.strip_prefix("line").map(|number| number.trim().parse());
        match (text, line) {
            ("start", _) => Ok(Place::Start),
            ("first-step", _) => Ok(Place::FirstStep),
            ("end", _) => Ok(Place::End),
            (_, Some(Ok(number))) if number != 0 => Ok(Place::Line(number)),
            // Parse a time with the scenario language's `at` statement, so that both use the same format.
            _ => match Statement::parse(&format!("at {text}")) {
                Ok(Some(Statement::At { time, event: None })) => Ok(Place::At(time)),
                _ => Err(format!(
                    "“{}” is not a moment. Use a time such as 2.4s or 2400ms, “line 12”, start or end",
                    short(text)
                )),
            },
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn moments_and_lines_are_parsed() {
        let check = |text, expected| assert_eq!(Place::parse(text), Ok(expected), "{text}");
        check("2.4s", Place::At(Time::from_micros(2_400_000)));
        check(" 2400ms ", Place::At(Time::from_micros(2_400_000)));
        check("0s", Place::At(Time::ZERO));
        check("15us", Place::At(Time::from_micros(15)));
        check("line 12", Place::Line(12));
        check("line12", Place::Line(12));
        check("start", Place::Start);
        check("first-step", Place::FirstStep);
        check("end", Place::End);
    }

    #[test]
    fn an_invalid_moment_is_reported() {
        for text in [
            "",
            "2.4",
            "2.4 s",
            "2,4s",
            "line",
            "line 0",
            "line -1",
            "line 99999999999",
            "1s 2s",
            "at 1s",
            "100000000s",
            "2.4s event 3",
            "1s\nwait 1s",
        ] {
            let error = Place::parse(text).expect_err(text);
            assert!(
                error
                    .ends_with("is not a moment. Use a time such as 2.4s or 2400ms, “line 12”, start or end"),
                "{error}"
            );
        }
    }
}
