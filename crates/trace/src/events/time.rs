//! Reads times.

use formats::time::{days_since_epoch, decimal, parse_duration};
use raft::Time;

use crate::objects::json;

/// Whether a field has the time, under one of the names that loggers use. They may also stand for something else.
pub(crate) fn is_time(name: &str, value: &str) -> bool {
    matches!(name, "time" | "ts" | "timestamp" | "@timestamp")
        && json::text(value).is_some_and(|text| TimeReader::default().read(&text).is_some())
}

/// Reads the times of a run. All numbers have the unit of the first one.
#[derive(Clone, Copy, Default)]
pub(crate) struct TimeReader {
    unit: Option<TimeUnit>,
}

#[derive(Clone, Copy)]
enum TimeUnit {
    Seconds,
    Millis,
    Micros,
    Nanos,
}

impl TimeReader {
    /// A number, a duration such as `1.5s`, or a timestamp such as `2026-12-20T07:00:00.123Z`.
    pub(crate) fn read(&mut self, text: &str) -> Option<Time> {
        if text.contains(',') {
            // Some languages write a comma before the fraction.
            return self.read(&text.replace(',', "."));
        }
        let unit = self.unit.unwrap_or_else(|| TimeUnit::of(decimal(text, 0).unwrap_or_default()));
        let micros = match unit {
            TimeUnit::Seconds => decimal(text, 6),
            TimeUnit::Millis => decimal(text, 3),
            TimeUnit::Micros => decimal(text, 0),
            TimeUnit::Nanos => decimal(text, 0).map(|nanos| nanos / 1000),
        };
        if micros.is_some() {
            self.unit = Some(unit);
        }
        let duration = || parse_duration(text).and_then(|(micros, rest)| rest.is_empty().then_some(micros));
        micros.or_else(duration).or_else(|| timestamp(text)).map(Time::from_micros)
    }

    /// What its numbers are, if not milliseconds.
    pub(crate) fn taken(&self) -> Option<&'static str> {
        match self.unit? {
            TimeUnit::Seconds => Some("“time” is in seconds since 1970"),
            TimeUnit::Millis => None,
            TimeUnit::Micros => Some("“time” is in microseconds since 1970"),
            TimeUnit::Nanos => Some("“time” is in nanoseconds since 1970"),
        }
    }
}

impl TimeUnit {
    /// Milliseconds, unless the number is a time since 1970 in another unit.
    fn of(number: u64) -> TimeUnit {
        /// The years 2017 to 2039, in seconds.
        const NOW: std::ops::Range<u64> = 1_500_000_000..2_200_000_000;
        match number {
            _ if NOW.contains(&number) => TimeUnit::Seconds,
            _ if NOW.contains(&(number / 1_000_000)) => TimeUnit::Micros,
            _ if NOW.contains(&(number / 1_000_000_000)) => TimeUnit::Nanos,
            _ => TimeUnit::Millis,
        }
    }
}

/// A date, a time of day and a time zone. Microseconds since 1970, like most numbers.
fn timestamp(text: &str) -> Option<u64> {
    let (date, rest) = text.split_once(['T', 't', ' '])?;
    let mut date = date.splitn(3, ['-', '/']).map(|part| part.parse::<u16>().ok().map(i64::from));
    let (year, month, day) = (date.next()??, date.next()??, date.next()??);
    if 9999 < year || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }
    let days = u64::try_from(days_since_epoch(year, month, day)).ok()?;

    let zone = rest.find(['Z', 'z', '+', '-', ' ']).unwrap_or(rest.len());
    let (clock, zone) = rest.split_at(zone);
    let zone = zone.trim_start();
    let mut clock = clock.splitn(3, ':');
    let minutes = minutes(clock.next()?, clock.next()?)?;
    let seconds = decimal(clock.next().unwrap_or("0"), 6).filter(|micros| *micros < 61_000_000)?;
    let micros = (days * 24 * 60 + minutes) * 60_000_000 + seconds;

    let Some((sign, offset)) = zone.split_at_checked(1).filter(|(sign, _)| ["+", "-"].contains(sign)) else {
        return Some(micros);
    };
    let (hours, rest) = offset.split_at_checked(2)?;
    let offset = self::minutes(hours, rest.trim_start_matches(':').get(..2).unwrap_or("0"))? * 60_000_000;
    if sign == "+" { micros.checked_sub(offset) } else { micros.checked_add(offset) }
}

fn minutes(hours: &str, minutes: &str) -> Option<u64> {
    let (hours, minutes): (u64, u64) = (hours.parse().ok()?, minutes.parse().ok()?);
    (hours < 25 && minutes < 60).then_some(hours * 60 + minutes)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, micros: impl Into<Option<u64>>) {
        let time = TimeReader::default().read(text);
        assert_eq!(time.map(Time::as_micros), micros.into(), "{text}");
    }

    /// Microseconds from the first timestamp to the second one.
    #[track_caller]
    fn check_difference(first: &str, second: &str, micros: u64) {
        let [first, second] = [first, second].map(|text| TimeReader::default().read(text).expect(text));
        assert_eq!(second.since(first).as_micros(), micros);
    }

    #[test]
    fn milliseconds_may_have_fractions() {
        check("151", 151_000);
        check("151.2", 151_200);
        check("1766214000123.456789", 1_766_214_000_123_456);
        check("1.766214000123456e+12", 1_766_214_000_123_456);
        check("5E-3", 5);
        check("151,2", 151_200);
    }

    #[test]
    fn durations_have_units() {
        check("1.5s", 1_500_000);
        check("151.2ms", 151_200);
        check("150µs", 150);
        check("1h1m2.5s", 3_662_500_000);
        check("1500ns", 1);
    }

    #[test]
    fn times_since_1970_can_have_any_unit() {
        for text in [
            "1766214000.123456",
            "1766214000123.456",
            "1766214000123456",
            "1766214000123456789",
            "1.766214000123456789e18",
        ] {
            check(text, 1_766_214_000_123_456);
        }
        check("2025-12-20T07:00:00.123456Z", 1_766_214_000_123_456);
    }

    #[test]
    fn all_numbers_have_the_unit_of_the_first_one() {
        let mut clock = TimeReader::default();
        let times = ["1499999999", "1500000000"].map(|text| clock.read(text).expect(text));
        assert_eq!(times[1].since(times[0]).as_micros(), 1_000);
    }

    #[test]
    fn timestamps_are_read_as_programs_write_them() {
        let hour = 3_600_000_000;
        check_difference("2026-12-20T07:00:00.123Z", "2026-12-20T07:00:00.123456789Z", 456);
        check_difference("2026-12-20 07:00:00,1", "2026-12-20 07:00:00,123", 23_000);
        check_difference("2026-12-20T07:00:00Z", "2026-12-20T08:00:00", hour);
        check_difference("2026-12-20T07:00:00Z", "2026-12-20T07:00:00-01:00", hour);
        check_difference("2026-12-20T07:00:00+0100", "2026-12-20T07:00:00Z", hour);
        check_difference("2026-12-20 07:00:00.5 +0100 CET m=+0.012", "2026-12-20 06:00:00.5 +0000 UTC", 0);
        check_difference("2026/12/31 23:00:00", "2027-01-01 00:00:00.000 +0000 UTC", hour);
        check_difference("2028-02-28T00:00:00Z", "2028-03-01T00:00:00Z", 48 * hour);
        check_difference("2026-02-28T00:00:00Z", "2026-03-01T00:00:00Z", 24 * hour);
    }

    #[test]
    fn anything_else_is_no_time() {
        for text in [
            "",
            ".",
            "noon",
            "-5",
            "1e99",
            "1e-99",
            "e",
            "1.2.3",
            "5 s",
            "s",
            "99999999999999999999",
            "18446744073709551615",
        ] {
            check(text, None);
        }
        for text in [
            "2026-13-01T00:00:00Z",
            "2026-12-20T25:61:00Z",
            "2026-12-20",
            "2026-12-20T07",
            "T:",
            "2026-12-20T07:00:é",
        ] {
            check(text, None);
        }
    }
}
