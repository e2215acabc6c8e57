//! Times, as people write them and as a report shows them. All are in microseconds.

use formats::time::{decimal, parse_duration, tenths};

/// The limit of a round trip, and of a write to disk.
pub(crate) const LONGEST: u64 = 10_000_000;

/// A time with a unit, or in milliseconds: *0.8*, *12 ms*, *1,5s*.
pub(crate) fn micros(text: &str) -> Option<u64> {
    let text = text.replace(',', ".");
    let joined =
        |(number, unit): (&str, &str)| unit.starts_with(char::is_alphabetic).then(|| [number, unit].concat());
    let text = text.split_once(' ').and_then(|(number, unit)| joined((number, unit.trim()))).unwrap_or(text);
    decimal(&text, 3)
        .or_else(|| parse_duration(&text).filter(|(_, rest)| rest.is_empty()).map(|(time, _)| time))
}

/// The time of a number without a unit, if that counts seconds.
pub(crate) fn as_seconds(text: &str) -> Option<u64> {
    decimal(&text.replace(',', "."), 6).filter(|time| 0 < *time)
}

/// *2.7 ms*, *152 ms*, *1.8 s*
pub(crate) fn rounded(micros: u64) -> String {
    match micros {
        ..9_950 => format!("{} ms", tenths(micros, 1_000)),
        9_950..999_500 => format!("{} ms", (micros + 500) / 1_000),
        _ => format!("{} s", tenths(micros, 1_000_000)),
    }
}

/// *0.045 ms*, *1250 ms*
pub(crate) fn exact(micros: u64) -> String {
    let number = format!("{}.{:03}", micros / 1_000, micros % 1_000);
    format!("{} ms", number.trim_end_matches('0').trim_end_matches('.'))
}
