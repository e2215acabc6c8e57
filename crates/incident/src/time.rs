//! Wall-clock time: how logs write it, and how we do.

use formats::time::{date, days_since_epoch, parse_duration, tenths};

/// Milliseconds: a duration, or a time since 1970 in UTC.
pub type Millis = i64;

pub(crate) const SECOND: Millis = 1_000;
pub(crate) const MINUTE: Millis = 60 * SECOND;
pub(crate) const HOUR: Millis = 60 * MINUTE;
pub(crate) const DAY: Millis = 24 * HOUR;

#[rustfmt::skip]
const MONTHS: [&str; 12] = [
    "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December",
];
/// How a date may be written before a time of day. The first format that fits counts.
///
/// | letter | meaning |
/// | --- | --- |
/// | `Y`, `y` | the year, with four or two digits |
/// | `M`, `D` | the month and the day, with one or two digits |
/// | `m`, `d` | the same, with exactly two |
/// | `N` | the name of the month, or its first three letters |
/// | `A`, `B` | the day and the month, in either order |
/// | `L` | the letter of a log level |
/// | `/` | a slash or a dash |
/// | `_` | a comma, an `@` or `at`, if there is one, and spaces |
#[rustfmt::skip]
const DATE_FORMATS: [&str; 17] = [
    "Y/M/DT", "Y/M/D_", "Y.M.DT", "Y.M.D_",
    // glog, CockroachDB and Kubernetes: I20261223, I261223 and I1223.
    "LYmd ", "Lymd ", "Lmd ",
    // Spreadsheets, Kibana and web servers.
    "D.M.Y_", "D.M.y_", "A/B/Y_", "D/N/Y_", "D/N/Y:", "D/N/y_", "D_N_Y_", "D. N_Y_", "N_D_Y_",
    // Syslog and journald.
    "N_D_",
];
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
    pub(crate) order: DateOrder,
}

/// What a date shows about the order of days and months in its file.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DateOrder {
    /// The order doesn't matter, or the format has only one.
    Fixed,
    /// `17/02/2026`
    DayFirst,
    /// `02/17/2026`
    MonthFirst,
    /// `03/04/2026`, which is read with the day first until [`Timestamp::in_order`] knows better.
    Either,
}

/// A date as a line has it.
struct Date {
    /// Where it begins in its line.
    begin: usize,
    year: Option<i64>,
    month: i64,
    day: i64,
    order: DateOrder,
}

impl Timestamp {
    /// For a line without a time.
    pub(crate) const NONE: Timestamp =
        Timestamp { at: 0, slack: 0, zone: None, has_year: false, order: DateOrder::Fixed };

    /// All times in a line, each with where it begins and ends.
    pub(crate) fn all_in(line: &str) -> impl Iterator<Item = (usize, usize, Timestamp)> {
        let bytes = line.as_bytes();
        memchr::memchr_iter(b':', bytes).filter_map(move |colon| {
            if bytes[..colon].ends_with(b"\"ts\"") { epoch(bytes, colon + 1) } else { calendar(bytes, colon) }
        })
    }

    /// The time in a file that has this order of days and months.
    pub(crate) fn in_order(self, month_first: bool) -> Timestamp {
        if !month_first || self.order != DateOrder::Either {
            return self;
        }
        let (year, month, day) = date_of(self.at + self.zone.unwrap_or(0));
        let days = days_since_epoch(year, day, month) - days_since_epoch(year, month, day);
        Timestamp { at: self.at + days * DAY, order: DateOrder::MonthFirst, ..self }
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
    Some((
        at,
        end,
        Timestamp { at: seconds * SECOND + ms, slack: 0, zone: Some(0), has_year: true, ..Timestamp::NONE },
    ))
}

/// A date and a time of day, around the colon after the hour.
fn calendar(bytes: &[u8], colon: usize) -> Option<(usize, usize, Timestamp)> {
    let two = |at: usize| digits(bytes.get(at..at + 2)?);
    bytes.get(colon + 3).filter(|byte| **byte == b':')?;
    let (minute, second) = (two(colon + 1)?, two(colon + 4)?);
    let (before, mut hour) = number_at_end(&bytes[..colon], 1, 2)?;
    let Date { begin, year, month, day, order } =
        DATE_FORMATS.iter().find_map(|format| date_at_end(before, format))?;
    let year_or_any = year.unwrap_or(NO_YEAR);
    let exists = (1..=12).contains(&month)
        && date(days_since_epoch(year_or_any, month, day)) == (year_or_any, month, day);
    // Go writes a time that was never set as the year 1.
    if !exists || year_or_any < 1970 || hour > 23 || minute > 59 || second > 60 {
        return None;
    }
    let (ms, mut end) = fraction(bytes, colon + 6);
    // Browsers put a narrow space before AM and PM.
    let gap = [" ", "\u{202f}"]
        .iter()
        .find(|gap| bytes[end..].starts_with(gap.as_bytes()))
        .map_or(0, |gap| gap.len());
    if let [half @ (b'A' | b'P' | b'a' | b'p'), b'M' | b'm', after @ ..] = &bytes[end + gap..]
        && matches!(after, [] | [b' ' | b'\t' | b'"' | b',' | b']', ..])
    {
        hour = hour % 12 + if half.eq_ignore_ascii_case(&b'P') { 12 } else { 0 };
        end += gap + 2;
    }
    let time = hour * HOUR + minute * MINUTE + second * SECOND;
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
    Some((begin, end, Timestamp { at, slack, zone, has_year: year.is_some(), order }))
}

/// The number with `min` to `max` digits at the end of a text, and the text before it.
fn number_at_end(text: &[u8], min: usize, max: usize) -> Option<(&[u8], i64)> {
    let length = text.iter().rev().take(max).take_while(|byte| byte.is_ascii_digit()).count();
    let (before, number) = text.split_at(text.len() - length);
    (length >= min).then_some((before, digits(number)?))
}

/// The month whose name is at the end of a text, and the text before it.
fn month_at_end(text: &[u8]) -> Option<(&[u8], i64)> {
    (1..).zip(MONTHS).find_map(|(month, name)| {
        [name.len(), if month == 9 { "Sept".len() } else { 3 }, 3].into_iter().find_map(|length| {
            let (before, word) = text.split_at(text.len().checked_sub(length)?);
            word.eq_ignore_ascii_case(name.as_bytes().get(..length)?).then_some((before, month))
        })
    })
}

/// The date at the end of a text, if it has this one of the `DATE_FORMATS`.
fn date_at_end(mut text: &[u8], format: &str) -> Option<Date> {
    let mut date = Date { begin: 0, year: None, month: 0, day: 0, order: DateOrder::Fixed };
    for letter in format.bytes().rev() {
        let sign = |signs: &[u8]| {
            text.split_last().filter(|(last, _)| signs.contains(last)).map(|(_, before)| (before, 0))
        };
        let value;
        (text, value) = match letter {
            b'Y' => number_at_end(text, 4, 4)?,
            b'y' | b'm' | b'd' => number_at_end(text, 2, 2)?,
            b'M' | b'D' | b'A' | b'B' => number_at_end(text, 1, 2)?,
            b'N' => month_at_end(text)?,
            b'L' => sign(b"IWEF")?,
            b'/' => sign(b"/-")?,
            b'_' => {
                let before = sign(b" ")?.0.trim_ascii_end();
                (
                    [",", " @", " at"]
                        .iter()
                        .find_map(|word| before.strip_suffix(word.as_bytes()))
                        .unwrap_or(before),
                    0,
                )
            }
            _ => sign(&[letter])?,
        };
        match letter {
            b'Y' => date.year = Some(value),
            b'y' => date.year = Some(2000 + value),
            b'M' | b'm' | b'N' | b'B' => date.month = value,
            b'D' | b'd' | b'A' => date.day = value,
            _ => {}
        }
    }
    // A day that begins a date isn't the end of a longer number, or of an address such as 10.1.2.26.
    if format.starts_with(['D', 'A']) && matches!(text, [.., b'0'..=b'9' | b'.']) {
        return None;
    }
    if format.starts_with('A') && date.day != date.month {
        date.order = match (date.day, date.month) {
            (13.., _) => DateOrder::DayFirst,
            (_, 13..) => DateOrder::MonthFirst,
            _ => DateOrder::Either,
        };
    }
    if date.order == DateOrder::MonthFirst {
        (date.day, date.month) = (date.month, date.day);
    }
    Some(Date { begin: text.len(), ..date })
}

/// Whether a word is the name of a month or a day, or a date in digits.
pub(crate) fn is_date_word(word: &str) -> bool {
    const DAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];
    let is_date = word.split(['-', '/']).count() == 3 && !word.contains(char::is_alphabetic);
    let is_month = month_at_end(word.as_bytes()).is_some_and(|(before, _)| before.is_empty());
    is_date || is_month || DAYS.iter().any(|name| name.eq_ignore_ascii_case(word))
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
            (_, month, day) => format!("{} {day}", &MONTHS[month as usize - 1][..3]),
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
