//! Formats and parses values with units, such as *20 ms*, *10–20 ms*, *2.5 %* and *64*.

use sim::SettingUnit::{self, Count, Duration, Percent, Span, Switch};
pub(crate) use sim::SettingValue as Value;

use crate::text::{decimal, parse_decimal};

/// Formats a value with its unit.
pub(crate) fn write(unit: SettingUnit, Value { min, max }: Value) -> String {
    let (name, number): (&str, fn(u64) -> String) = match unit {
        Span | Duration if min < 1_000_000 => (" ms", decimal),
        Span | Duration => (" s", |micros| decimal(micros / 1_000)),
        Percent => (" %", |permille| decimal(permille * 100)),
        Count | Switch => ("", |number| number.to_string()),
    };
    let both = if min == max { number(min) } else { format!("{}–{}", number(min), number(max)) };
    both + name
}

/// Parses a value or a range. If the text has no unit, the default unit applies. If only the second number of a range has a unit,
/// that unit applies to both numbers.
pub(crate) fn read(unit: SettingUnit, text: &str) -> Option<Value> {
    let (first, second) = split_range(text).unwrap_or((text, text));
    let ((min, first_name), (max, name)) = (split_unit(first), split_unit(second));
    let first_name = if first_name.is_empty() { name } else { first_name };
    Some(Value { min: scaled(unit, min, first_name)?, max: scaled(unit, max, name)? })
}

fn scaled(unit: SettingUnit, number: &str, name: &str) -> Option<u64> {
    let value = parse_decimal(number)?;
    match (unit, name) {
        (Span | Duration, "" | "ms") => Some(value),
        (Span | Duration, "s") => Some(value * 1_000),
        (Span | Duration, "us" | "µs" | "μs") => divide_exactly(value, 1_000),
        (Percent, "" | "%") => divide_exactly(value, 100),
        (Count | Switch, "") => divide_exactly(value, 1_000),
        _ => None,
    }
}

fn divide_exactly(value: u64, divisor: u64) -> Option<u64> {
    value.is_multiple_of(divisor).then_some(value / divisor)
}

/// Splits a range into its two ends. The range can be written as *10–20*, as *10-20* or, as in scenarios, as *10..20*.
fn split_range(text: &str) -> Option<(&str, &str)> {
    // Search by hand, because the standard library's substring search would make the wasm bundle larger.
    let dots = text.as_bytes().windows(2).position(|two| two == b"..").map(|at| (at, 2));
    let dash = || {
        let found = text.char_indices().find(|(_, character)| matches!(character, '-' | '–'));
        found.map(|(at, character)| (at, character.len_utf8()))
    };
    let (at, length) = dots.or_else(dash)?;
    Some((&text[..at], &text[at + length..]))
}

/// Splits a text into its number and its unit.
fn split_unit(text: &str) -> (&str, &str) {
    let text = text.trim();
    let at = text.bytes().position(|byte| !byte.is_ascii_digit() && byte != b'.').unwrap_or(text.len());
    (&text[..at], text[at..].trim())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(unit: SettingUnit, text: &str, expected: Option<(u64, u64)>) {
        assert_eq!(read(unit, text), expected.map(|(min, max)| Value { min, max }), "{text}");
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
            check(Span, text, Some(expected));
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
            check(Span, text, None);
        }
    }

    #[test]
    fn percentages_and_numbers_are_parsed_as_people_write_them() {
        for (text, expected) in [("5", 50), ("2.5 %", 25), ("0.1%", 1), ("100 %", 1_000), ("0", 0)] {
            check(Percent, text, Some((expected, expected)));
        }
        for text in ["0.05", "5 ms", "%", "five"] {
            check(Percent, text, None);
        }
        check(Count, "64", Some((64, 64)));
        for text in ["6.5", "64 x", "", "-1"] {
            check(Count, text, None);
        }
    }

    #[test]
    fn a_value_survives_printing_and_parsing() {
        for (unit, text) in [
            (Span, "0 ms"),
            (Span, "0.5 ms"),
            (Span, "10–20 ms"),
            (Span, "150–1500 ms"),
            (Span, "1.5–2 s"),
            (Percent, "2.5 %"),
            (Percent, "0–20 %"),
            (Count, "64"),
        ] {
            assert_eq!(read(unit, text).map(|value| write(unit, value)).as_deref(), Some(text));
        }
    }
}
