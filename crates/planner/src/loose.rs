//! Times that are not exact, as people write them from memory: `~18ms`, `about 12 ms`, `< 5ms`, `10-15ms`.

use formats::time::decimal;

use crate::times::{exact, micros};

const ABOUT: &str = "as if it were exact";
const AT_MOST: &str = "its upper limit";
const AT_LEAST: &str = "its lower limit: expect worse results";

/// What may stand before a time, and how that is then taken. A word comes before any that it begins with.
const BEFORE: [(&[&str], &str); 3] = [
    (
        &[
            "~",
            "∼",
            "～",
            "≈",
            "about",
            "around",
            "approximately",
            "approx.",
            "approx",
            "roughly",
            "circa",
            "ca.",
            "nearly",
            "almost",
        ],
        ABOUT,
    ),
    (
        &[
            "<=",
            "<",
            "≤",
            "under",
            "below",
            "less than",
            "up to",
            "at most",
            "max.",
            "max",
            "sub-",
            "sub",
            "between",
        ],
        AT_MOST,
    ),
    (&[">=", ">", "≥", "over", "above", "more than", "at least"], AT_LEAST),
];
const AFTER: [(&[&str], &str); 3] =
    [(&["or so", "ish"], ABOUT), (&["or less", "at most", "max"], AT_MOST), (&["or more", "+"], AT_LEAST)];
/// The names of each unit. A name comes before any that it begins with, and `秒` after those that end with it.
#[rustfmt::skip]
pub(crate) const UNITS: [(&[&str], &str); 4] = [
    (&["millisecondes", "milisegundos", "milliseconds", "millisecond", "millisekunden", "millis", "milli", "msecs", "msec", "ms", "мс", "毫秒"], "ms"),
    (&["microsecondes", "microsegundos", "microseconds", "microsecond", "mikrosekunden", "micros", "micro", "usecs", "usec", "µsec", "μsec", "us", "µs", "μs", "мкс", "微秒"], "us"),
    (&["nanoseconds", "nanosecond", "nanosekunden", "nanos", "nano", "nsecs", "nsec", "ns", "纳秒"], "ns"),
    (&["secondes", "segundos", "seconds", "second", "sekunden", "secs", "sec", "s", "秒"], "s"),
];

/// One time of a text.
pub(crate) struct LooseTime {
    entered: String,
    /// The time that counts, with its unit if it has one.
    pub(crate) plain: String,
    /// How it was taken, unless it is exact.
    how: Option<&'static str>,
}

impl LooseTime {
    /// The row of a report that says how it was read.
    pub(crate) fn note(&self, time: u64) -> Option<[String; 2]> {
        self.how.map(|how| [self.entered.clone(), format!("{}, {how}", exact(time))])
    }
}

/// The rest of a text.
#[derive(Clone, Copy)]
struct Scanner<'a>(&'a str);

impl Scanner<'_> {
    fn skip(&mut self, words: &[&str]) -> bool {
        let rest = words.iter().find_map(|word| self.0.trim_start().strip_prefix(word));
        self.0 = rest.unwrap_or(self.0);
        rest.is_some()
    }

    fn one_of(&mut self, table: &[(&[&str], &'static str)]) -> Option<&'static str> {
        table.iter().find(|(words, _)| self.skip(words)).map(|(_, meaning)| *meaning)
    }

    /// A number and its unit.
    fn number(&mut self) -> Option<(String, Option<&'static str>)> {
        let text = self.0.trim_start();
        let end =
            text.find(|sign: char| !sign.is_ascii_digit() && !".,".contains(sign)).unwrap_or(text.len());
        let number = text[..end].trim_end_matches(['.', ',']);
        if let Some((scientific, rest)) = with_exponent(text, number.len()) {
            self.0 = rest;
            return Some((without_exponent(scientific)?, self.one_of(&UNITS)));
        }
        // `40,80` may be one number or two.
        if number.split_once(',').is_some_and(|(whole, part)| whole != "0" && 1 < part.len()) {
            return None;
        }
        self.0 = &text[number.len()..];
        micros(number).map(|_| (number.to_owned(), self.one_of(&UNITS)))
    }

    fn time(&mut self) -> Option<LooseTime> {
        let start = self.0;
        let mut how = std::iter::from_fn(|| self.one_of(&BEFORE)).last();
        let (number, unit) = self.number()?;
        let mut plain = [&number, unit.unwrap_or_default()].concat();
        let is_between = start.trim_start().starts_with("between");
        if self.skip(&["-", "–", "—", "..", "to"])
            || is_between && self.skip(&["and"])
            // In East Asia, a tilde between two numbers is a dash.
            || self.0.starts_with(['~', '～']) && self.skip(&["~", "～"])
        {
            let (upper, last_unit) = self.number()?;
            plain = upper + last_unit.or(unit).unwrap_or_default();
            if micros(&plain)? < micros(&(number + unit.or(last_unit).unwrap_or_default()))? {
                return None;
            }
            how = Some("the upper end of the range");
        } else if self.skip(&["±", "+/-", "+-"]) {
            plain = number + unit.or(self.number()?.1).unwrap_or_default();
            how = Some("without its spread");
        }
        let how = self.one_of(&AFTER).or(how);
        self.skip(&["rtt"]);
        Some(LooseTime { entered: start[..start.len() - self.0.len()].trim().to_owned(), plain, how })
    }
}

/// Splits a text after the exponent that follows its first bytes, as in `1.25e+01 ms`.
fn with_exponent(text: &str, mantissa_bytes: usize) -> Option<(&str, &str)> {
    let exponent = text[mantissa_bytes..].strip_prefix('e').filter(|_| mantissa_bytes > 0)?;
    let digits = exponent.strip_prefix(['+', '-']).unwrap_or(exponent);
    let rest = digits.trim_start_matches(|sign: char| sign.is_ascii_digit());
    (rest.len() < digits.len()).then(|| text.split_at(text.len() - rest.len()))
}

/// `12.5` for `1.25e+01` or `1,25e+01`.
fn without_exponent(number: &str) -> Option<String> {
    let billionths = decimal(&number.replace(',', "."), 9)?;
    let plain = format!("{}.{:09}", billionths / 1_000_000_000, billionths % 1_000_000_000);
    Some(plain.trim_end_matches('0').trim_end_matches('.').to_owned())
}

/// The times of a text that has nothing else.
pub(crate) fn times(text: &str) -> Option<Vec<LooseTime>> {
    let text = text.to_lowercase();
    let (mut scanner, mut all) = (Scanner(&text), Vec::new());
    while !scanner.0.trim().is_empty() {
        all.push(scanner.time()?);
        scanner.skip(&[",", ";", "and"]);
    }
    Some(all)
}
