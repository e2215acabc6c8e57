//! The Gregorian calendar, and durations.

/// The days from 1970-01-01 to a date.
#[must_use]
pub fn days_since_epoch(year: i64, month: i64, day: i64) -> i64 {
    // Counting from March puts the leap day last.
    let (year, month) = if month <= 2 { (year - 1, month + 9) } else { (year, month - 3) };
    365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day - 719_469
}

/// The year, month and day that many days after 1970-01-01.
#[must_use]
pub fn date(days: i64) -> (i64, i64, i64) {
    let has_begun = |year, month| days_since_epoch(year, month, 1) <= days;
    let guess = 1970 + days * 400 / 146_097;
    let year = [guess + 1, guess].into_iter().find(|year| has_begun(*year, 1)).unwrap_or(guess - 1);
    let month = (1..=12).rfind(|month| has_begun(year, *month)).unwrap_or(1);
    (year, month, days - days_since_epoch(year, month, 1) + 1)
}

/// Parses a number such as `1.25` or `1.25e+12` as a fixed-point number with that many decimal `places`, rounded down.
#[must_use]
pub fn decimal(text: &str, places: u32) -> Option<u64> {
    let (text, places) = match text.split_once(['e', 'E']) {
        Some((text, exponent)) => (text, places.checked_add_signed(exponent.parse().ok()?)?),
        None => (text, places),
    };
    let (whole, part) = text.split_once('.').unwrap_or((text, ""));
    if !part.bytes().all(|letter| letter.is_ascii_digit()) {
        return None;
    }
    let part = part.get(..places as usize).unwrap_or(part);
    let digits: u64 = if part.is_empty() { 0 } else { part.parse().ok()? };
    let digits = digits.checked_mul(10_u64.checked_pow(places - part.len() as u32)?)?;
    whole.parse::<u64>().ok()?.checked_mul(10_u64.checked_pow(places)?)?.checked_add(digits)
}

/// Parses a duration as Go and Rust print it, such as `1m2.5s` or `150µs`, at the start of a text. Returns the
/// microseconds and the rest of the text.
#[must_use]
pub fn parse_duration(text: &str) -> Option<(u64, &str)> {
    const NANOS: [(&str, u64); 8] = [
        ("ns", 1),
        ("us", 1_000),
        ("µs", 1_000),
        ("μs", 1_000),
        ("ms", 1_000_000),
        ("s", 1_000_000_000),
        ("m", 60_000_000_000),
        ("h", 3_600_000_000_000),
    ];
    let (mut rest, mut micros) = (text, 0_u64);
    while rest.starts_with(|letter: char| letter.is_ascii_digit()) {
        let (number, after) =
            rest.split_at(rest.find(|letter: char| !letter.is_ascii_digit() && letter != '.')?);
        let (unit, nanos) = NANOS.into_iter().find(|(unit, _)| after.starts_with(unit))?;
        let part = u128::from(decimal(number, 6)?) * u128::from(nanos) / 1_000_000_000;
        micros = micros.checked_add(part.try_into().ok()?)?;
        rest = &after[unit.len()..];
    }
    (rest.len() < text.len()).then_some((micros, rest))
}

/// Formats `value / unit` with one decimal place, rounded: *13.6*.
#[must_use]
pub fn tenths(value: u64, unit: u64) -> String {
    let tenths = (10 * value + unit / 2) / unit;
    format!("{}.{}", tenths / 10, tenths % 10)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_day_has_its_own_date() {
        assert_eq!([date(0), date(11_016)], [(1970, 1, 1), (2000, 2, 29)]);
        for days in 0..40_000 {
            let (year, month, day) = date(days);
            assert_eq!(days_since_epoch(year, month, day), days);
            assert!((1..=31).contains(&day));
        }
    }

    #[test]
    fn a_duration_ends_after_its_last_unit() {
        assert_eq!(parse_duration("1h1m2.5s"), Some((3_662_500_000, "")));
        assert_eq!(parse_duration("505.97023ms) to"), Some((505_970, ") to")));
        assert_eq!(["soon", "5", "5 s", "1m2", "99999999999h"].map(parse_duration), [None; 5]);
    }
}
