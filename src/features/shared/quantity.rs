//! Values as people write them: *20 ms*, *10–20 ms*, *2.5 %*, *64*.

pub(crate) use sim::SettingValue as Value;

use crate::text::{decimal, parse_decimal};

/// The unit of a value.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DialUnit {
    /// Microseconds, written as milliseconds or seconds.
    Time,
    /// Thousandths, written as percent.
    Percent,
    /// A number of items.
    Number,
}

impl DialUnit {
    /// The value as people write it.
    pub(crate) fn write(self, Value { min, max }: Value) -> String {
        let (name, number): (&str, fn(u64) -> String) = match self {
            DialUnit::Time if min < 1_000_000 => (" ms", decimal),
            DialUnit::Time => (" s", |micros| decimal(micros / 1_000)),
            DialUnit::Percent => (" %", |permille| decimal(permille * 100)),
            DialUnit::Number => ("", |number| number.to_string()),
        };
        if min == max {
            format!("{}{name}", number(min))
        } else {
            format!("{}–{}{name}", number(min), number(max))
        }
    }

    /// Parses a value or a range. The default unit applies if none is written. A unit after the second end
    /// applies to both.
    pub(crate) fn read(self, text: &str) -> Option<Value> {
        let Some((first, second)) = ends(text) else {
            let (number, unit) = parts(text);
            return self.scaled(number, unit).map(Value::one);
        };
        let ((min, own), (max, unit)) = (parts(first), parts(second));
        let own = if own.is_empty() { unit } else { own };
        Some(Value { min: self.scaled(min, own)?, max: self.scaled(max, unit)? })
    }

    fn scaled(self, number: &str, unit: &str) -> Option<u64> {
        let value = parse_decimal(number)?;
        match (self, unit) {
            (DialUnit::Time, "" | "ms") => Some(value),
            (DialUnit::Time, "s") => Some(value * 1_000),
            (DialUnit::Time, "us" | "µs" | "μs") => whole(value, 1_000),
            (DialUnit::Percent, "" | "%") => whole(value, 100),
            (DialUnit::Number, "") => whole(value, 1_000),
            _ => None,
        }
    }
}

fn whole(value: u64, part: u64) -> Option<u64> {
    value.is_multiple_of(part).then_some(value / part)
}

/// The ends of a range: *10–20*, *10-20* or, as in scenarios, *10..20*.
fn ends(text: &str) -> Option<(&str, &str)> {
    // Without the string search of the standard library, which would make the page larger.
    let dots = text.as_bytes().windows(2).position(|two| two == b"..").map(|at| (at, 2));
    let dash = || {
        let found = text.char_indices().find(|(_, letter)| matches!(letter, '-' | '–'));
        found.map(|(at, letter)| (at, letter.len_utf8()))
    };
    let (at, length) = dots.or_else(dash)?;
    Some((&text[..at], &text[at + length..]))
}

/// A number and its unit.
fn parts(text: &str) -> (&str, &str) {
    let text = text.trim();
    let at = text.bytes().position(|byte| !byte.is_ascii_digit() && byte != b'.').unwrap_or(text.len());
    (&text[..at], text[at..].trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(unit: DialUnit, text: &str, expected: Option<(u64, u64)>) {
        assert_eq!(unit.read(text), expected.map(|(min, max)| Value { min, max }), "{text}");
    }

    #[test]
    fn durations_are_parsed_as_people_write_them() {
        for (text, expected) in [
            ("20", (20_000, 20_000)),
            ("20 ms", (20_000, 20_000)),
            ("0.5ms", (500, 500)),
            (" 1.5 s ", (1_500_000, 1_500_000)),
            ("250us", (250, 250)),
            ("250 µs", (250, 250)),
            ("10–20 ms", (10_000, 20_000)),
            ("10-20", (10_000, 20_000)),
            ("150ms..300ms", (150_000, 300_000)),
            ("800 ms – 1.2 s", (800_000, 1_200_000)),
            ("1..2 s", (1_000_000, 2_000_000)),
            ("20..10", (20_000, 10_000)),
            ("0", (0, 0)),
        ] {
            check(DialUnit::Time, text, Some(expected));
        }
        for text in [
            "",
            "ms",
            "-5",
            "–",
            "..",
            "5..",
            "..5",
            "1-2-3",
            "1...2",
            "1,5",
            "fast",
            "5 m",
            "5 h",
            "1e3",
            "0.5us",
            "9999999999999",
            "５",
            "5 %",
            "1.2345",
            "1 2",
            "1.2.3",
            "20 msx",
            "∞",
            "<b>",
        ] {
            check(DialUnit::Time, text, None);
        }
    }

    #[test]
    fn percentages_and_numbers_are_parsed_as_people_write_them() {
        for (text, expected) in [("5", 50), ("2.5 %", 25), ("0.1%", 1), ("100 %", 1_000), ("0", 0)] {
            check(DialUnit::Percent, text, Some((expected, expected)));
        }
        for text in ["0.05", "5 ms", "%", "five"] {
            check(DialUnit::Percent, text, None);
        }
        check(DialUnit::Number, "64", Some((64, 64)));
        for text in ["6.5", "64 x", "", "-1"] {
            check(DialUnit::Number, text, None);
        }
    }

    #[test]
    fn a_value_survives_printing_and_parsing() {
        for (unit, text) in [
            (DialUnit::Time, "0 ms"),
            (DialUnit::Time, "0.5 ms"),
            (DialUnit::Time, "10–20 ms"),
            (DialUnit::Time, "150–1500 ms"),
            (DialUnit::Time, "1.5–2 s"),
            (DialUnit::Percent, "2.5 %"),
            (DialUnit::Percent, "0–20 %"),
            (DialUnit::Number, "64"),
        ] {
            assert_eq!(unit.read(text).map(|value| unit.write(value)).as_deref(), Some(text));
        }
    }
}
