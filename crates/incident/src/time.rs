//! Wall-clock time: how logs write it, and how we do.

use formats::time::{date, days_since_epoch, parse_duration, tenths};

/// Milliseconds: a duration, or a time since 1970 in UTC.
pub type Millis = i64;

pub(crate) const SECOND: Millis = 1_000;
pub(crate) const MINUTE: Millis = 60 * SECOND;
pub(crate) const HOUR: Millis = 60 * MINUTE;
pub(crate) const DAY: Millis = 24 * HOUR;

const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
/// The year of times that have none. It has a 29th of February.
const NO_YEAR: i64 = 2000;

/// The time in a line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Timestamp {
    /// Without a zone, it is taken as UTC.
    pub(crate) at: Millis,
    /// How much later it may really be: some logs have whole seconds.
    pub(crate) slack: Millis,
    /// How far its zone is ahead of UTC.
    pub(crate) zone: Option<Millis>,
    pub(crate) has_year: bool,
}

impl Timestamp {
    /// For a line without a time.
    pub(crate) const NONE: Timestamp = Timestamp { at: 0, slack: 0, zone: None, has_year: false };

    /// All times in a line, each with where it begins and ends.
    pub(crate) fn all_in(line: &str) -> impl Iterator<Item = (usize, usize, Timestamp)> {
        let bytes = line.as_bytes();
        memchr::memchr_iter(b':', bytes).filter_map(move |colon| {
            if bytes[..colon].ends_with(b"\"ts\"") { epoch(bytes, colon + 1) } else { calendar(bytes, colon) }
        })
    }

    /// The time itself, or without a year, that day in the year that is closest to `other`.
    pub(crate) fn near(self, other: Millis) -> Millis {
        if self.has_year {
            return self.at;
        }
        let ((year, ..), (_, month, day)) = (date_of(other), date_of(self.at));
        let times = [year - 1, year, year + 1]
            .map(|year| days_since_epoch(year, month, day) * DAY + self.at.rem_euclid(DAY));
        times.into_iter().min_by_key(|at| (at - other).abs()).unwrap_or(self.at)
    }
}

fn digits(bytes: &[u8]) -> Option<i64> {
    bytes
        .iter()
        .try_fold(0, |number, byte| byte.is_ascii_digit().then(|| 10 * number + i64::from(byte - b'0')))
}

/// The fraction of a second at this offset, if there is one, and where it ends.
fn fraction(bytes: &[u8], at: usize) -> (Option<Millis>, usize) {
    let after = bytes.get(at + 1..).unwrap_or_default();
    let length = after.iter().take_while(|byte| byte.is_ascii_digit()).count();
    if length == 0 || !matches!(bytes[at], b'.' | b',') {
        return (None, at);
    }
    let known = length.min(3);
    (digits(&after[..known]).map(|number| number * 10_i64.pow(3 - known as u32)), at + 1 + length)
}

/// `1797998615.057`
fn epoch(bytes: &[u8], at: usize) -> Option<(usize, usize, Timestamp)> {
    let (seconds, (Some(ms), end)) = (digits(bytes.get(at..at + 10)?)?, fraction(bytes, at + 10)) else {
        return None;
    };
    Some((at, end, Timestamp { at: seconds * SECOND + ms, slack: 0, zone: Some(0), has_year: true }))
}

/// A date and a time of day, around the colon after the hour.
fn calendar(bytes: &[u8], colon: usize) -> Option<(usize, usize, Timestamp)> {
    let two = |at: usize| digits(bytes.get(at..at + 2)?);
    let space = colon.checked_sub(3).filter(|_| bytes.get(colon + 3) == Some(&b':'))?;
    let time = two(colon - 2)? * HOUR + two(colon + 1)? * MINUTE + two(colon + 4)? * SECOND;
    let (begin, year, month, day) =
        date_before(&bytes[..space]).filter(|_| matches!(bytes[space], b' ' | b'T'))?;
    let year_or_any = year.unwrap_or(NO_YEAR);
    let exists = (1..=12).contains(&month)
        && date(days_since_epoch(year_or_any, month, day)) == (year_or_any, month, day);
    // Go writes a time that was never set as the year 1.
    if !exists || year_or_any < 1970 || DAY <= time || 59 < two(colon + 1)? || 60 < two(colon + 4)? {
        return None;
    }
    let (ms, mut end) = fraction(bytes, colon + 6);
    let sign = end + usize::from(bytes.get(end) == Some(&b' '));
    let minutes = sign + 3 + usize::from(bytes.get(sign + 3) == Some(&b':'));
    let zone = match (bytes.get(sign), two(sign + 1), two(minutes)) {
        (Some(b'Z'), ..) if sign == end => {
            end += 1;
            Some(0)
        }
        (Some(sign @ (b'+' | b'-')), Some(hours), Some(rest)) => {
            end = minutes + 2;
            Some((hours * HOUR + rest * MINUTE) * if *sign == b'+' { 1 } else { -1 })
        }
        _ => None,
    };
    let at = days_since_epoch(year_or_any, month, day) * DAY + time + ms.unwrap_or(0) - zone.unwrap_or(0);
    let slack = if ms.is_some() { 0 } else { SECOND - 1 };
    Some((begin, end, Timestamp { at, slack, zone, has_year: year.is_some() }))
}

/// Where the date at the end of a text begins, and its year, month and day.
fn date_before(text: &[u8]) -> Option<(usize, Option<i64>, i64, i64)> {
    let last = |length: usize| Some((text.len().checked_sub(length)?, &text[text.len() - length..]));
    if let Some((begin, date @ [_, _, _, _, b'-' | b'/' | b'.', _, _, b'-' | b'/' | b'.', _, _])) = last(10) {
        return Some((begin, Some(digits(&date[..4])?), digits(&date[5..7])?, digits(&date[8..])?));
    }
    // glog: I20261223.
    if let Some((begin, [b'I' | b'W' | b'E' | b'F', date @ ..])) = last(9)
        && let Some(date) = digits(date)
    {
        return Some((begin, Some(date / 10_000), date / 100 % 100, date % 100));
    }
    // CockroachDB: I261223.
    if let Some((begin, [b'I' | b'W' | b'E' | b'F', date @ ..])) = last(7)
        && let Some(date) = digits(date)
    {
        return Some((begin, Some(2000 + date / 10_000), date / 100 % 100, date % 100));
    }
    // Kubernetes: I1223.
    if let Some((begin, [b'I' | b'W' | b'E' | b'F', date @ ..])) = last(5)
        && let Some(date) = digits(date)
    {
        return Some((begin, None, date / 100, date % 100));
    }
    // Syslog and journald: Dec 23. Web pages drop the second space before a short day.
    [6, 5].into_iter().filter_map(last).find_map(|(begin, date)| {
        let month = MONTHS.iter().position(|month| date[..3].eq_ignore_ascii_case(month.as_bytes()))?;
        Some((begin, None, month as i64 + 1, digits(date[3..].trim_ascii())?))
    })
}

/// Whether a word is the name of a month or a day, or a date in digits.
pub(crate) fn is_date_word(word: &str) -> bool {
    const DAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
    const LONG: &str = "January February March April June July August September October November December";
    let is_date = word.split(['-', '/']).count() == 3 && !word.contains(char::is_alphabetic);
    is_date
        || MONTHS.into_iter().chain(DAYS).chain(LONG.split(' ')).any(|name| name.eq_ignore_ascii_case(word))
}

fn date_of(at: Millis) -> (i64, i64, i64) {
    date(at.div_euclid(DAY))
}

/// Parses a duration such as `1m2.5s` at the start of a text. It is capped at a year, so that sums can't overflow.
pub(crate) fn go_duration(text: &str) -> Option<Millis> {
    let (micros, _) = parse_duration(text)?;
    Some(Millis::try_from(micros / 1_000).ok()?.min(365 * DAY))
}

/// A duration for people: *120 ms*, *13.6 s*, *2 min 5 s*.
pub(crate) fn duration(ms: Millis) -> String {
    let two = |large: Millis, large_name: &str, small: Millis, small_name: &str| match ms % large / small {
        0 => format!("{} {large_name}", ms / large),
        rest => format!("{} {large_name} {rest} {small_name}", ms / large),
    };
    match ms {
        ..950 => format!("{ms} ms"),
        950..100_000 => format!("{} s", tenths(ms.unsigned_abs(), 1_000)),
        100_000..HOUR => two(MINUTE, "min", SECOND, "s"),
        _ if ms < 2 * DAY => two(HOUR, "h", MINUTE, "min"),
        _ => two(DAY, "days", HOUR, "h"),
    }
}

/// A lower bound for people, which must not be rounded up: *at least 13.5 s*.
pub(crate) fn at_least(ms: Millis) -> String {
    format!("at least {}", duration(if ms < SECOND { ms.min(900) } else { ms - ms % 100 }))
}

/// Writes times in the zone of the logs.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct WallClock {
    /// How far it is ahead of UTC, if the logs say.
    pub(crate) zone: Option<Millis>,
    pub(crate) has_year: bool,
    pub(crate) is_missing: bool,
}

impl WallClock {
    pub(crate) const UTC: WallClock = WallClock { zone: Some(0), has_year: true, is_missing: false };

    /// Whether the lines have times. Otherwise, all times are written as empty texts.
    #[must_use]
    pub fn has_times(self) -> bool {
        !self.is_missing
    }

    fn if_known(self, text: String) -> String {
        if self.is_missing { String::new() } else { text }
    }

    pub(crate) fn local(self, at: Millis) -> Millis {
        at + self.zone.unwrap_or(0)
    }

    /// *05:04:23*
    #[must_use]
    pub fn time(self, at: Millis) -> String {
        let time = self.local(at).rem_euclid(DAY);
        self.if_known(format!("{:02}:{:02}:{:02}", time / HOUR, time / MINUTE % 60, time / SECOND % 60))
    }

    /// *05:04:23.482*
    #[must_use]
    pub fn exact(self, at: Millis) -> String {
        self.if_known(format!("{}.{:03}", self.time(at), at.rem_euclid(SECOND)))
    }

    /// *2026-12-23*, or *Dec 23* if the logs have no year.
    #[must_use]
    pub fn date(self, at: Millis) -> String {
        match date_of(self.local(at)) {
            _ if self.is_missing => String::new(),
            (year, month, day) if self.has_year => format!("{year}-{month:02}-{day:02}"),
            (_, month, day) => format!("{} {day}", MONTHS[month as usize - 1]),
        }
    }

    /// *UTC* or *UTC+09:00*, if the logs say.
    #[must_use]
    pub fn zone(self) -> Option<String> {
        self.zone.map(|zone| if zone == 0 { "UTC".to_owned() } else { format!("UTC{}", offset(zone)) })
    }

    /// RFC 3339, without the parts that the logs don't have: *--12-23T05:04:23.000* has no year and no zone.
    #[must_use]
    pub fn standard(self, at: Millis) -> String {
        let (year, month, day) = date_of(self.local(at));
        let year = if self.has_year { year.to_string() } else { "-".to_owned() };
        let zone = self.zone.map(|zone| if zone == 0 { "Z".to_owned() } else { offset(zone) });
        self.if_known(format!("{year}-{month:02}-{day:02}T{}{}", self.exact(at), zone.unwrap_or_default()))
    }

    /// *2026-12-23, 05:04:23 to 05:04:37 UTC*
    #[must_use]
    pub fn span(self, from: Millis, to: Millis) -> String {
        if self.is_missing {
            return "without times".to_owned();
        }
        let until = match (self.date(to) == self.date(from), self.time(to) == self.time(from)) {
            (true, true) => String::new(),
            (true, false) => format!(" to {}", self.time(to)),
            (false, _) => format!(" to {}, {}", self.date(to), self.time(to)),
        };
        let zone = self.zone().map(|zone| format!(" {zone}")).unwrap_or_default();
        format!("{}, {}{until}{zone}", self.date(from), self.time(from))
    }
}

fn offset(zone: Millis) -> String {
    format!("{}{:02}:{:02}", if zone < 0 { '-' } else { '+' }, zone.abs() / HOUR, zone.abs() / MINUTE % 60)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(line: &str) -> Timestamp {
        Timestamp::all_in(line).next().expect(line).2
    }

    #[test]
    fn every_form_of_a_time_means_the_same_moment() {
        for line in [
            "2026-12-23T05:03:35.057Z",
            "2026-12-23 05:03:35.057123 I | raft",
            "2026-12-23T14:03:35.057+0900",
            "[2026/12/22 23:33:35.057 -05:30]",
            "I261223 05:03:35.057000 14 raft.go",
            "E20261223 05:03:35.057000 14 raft.cpp",
            r#"{"ts":1798002215.057,"#,
        ] {
            assert_eq!(WallClock::UTC.standard(read(line).at), "2026-12-23T05:03:35.057Z", "{line}");
        }
    }

    #[test]
    fn a_time_without_a_year_follows_the_others_over_new_year() {
        let eve = read("2026-12-31T23:59:59Z").at;
        for line in ["Jan  1 00:00:01 host", "Jan 1 00:00:01 host", "jan 01 00:00:01 host"] {
            assert_eq!(read(line).near(eve) - eve, 2 * SECOND, "{line}");
        }
    }

    #[test]
    fn an_impossible_time_is_not_taken() {
        for line in [
            "2026-02-30 05:00:00",
            "2026-04-00 05:00:00",
            "2026-03-04 25:00:00",
            "Mar 4 05:61:00",
            "0001-01-01T00:00:00Z",
        ] {
            assert_eq!(Timestamp::all_in(line).next(), None, "{line}");
        }
    }

    #[test]
    fn durations_are_read_as_go_writes_them_and_a_lower_bound_is_rounded_down() {
        let read = ["1m2.5s", "505.97023ms", "9.828274448s,", "12µs", "soon"].map(go_duration);
        assert_eq!(read, [Some(62_500), Some(505), Some(9_828), Some(0), None]);
        assert_eq!([13_590, 125_000, 5 * HOUR].map(duration), ["13.6 s", "2 min 5 s", "5 h"]);
        assert_eq!([13_590, 990].map(at_least), ["at least 13.5 s", "at least 900 ms"]);
    }
}
