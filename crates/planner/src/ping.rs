//! Reads what `ping` printed, in any language: by its numbers and signs, not by its words.

use crate::blueprint::Reading;
use crate::loose;
use crate::times::{LONGEST, micros};

const ADVICE: &str =
    "Paste its last line, with min/avg/max, or write round trips in ms: 40 80 75, or oslo - rome: 40";

/// A line of a text, with its number.
pub(crate) type Line<'a> = (usize, &'a str);

/// The average of each run of `ping` on Linux, macOS or Windows, and the times that stand alone in a line.
pub(crate) fn round_trips(text: &str, reading: &mut Reading) -> Result<Vec<u64>, String> {
    let mut all = Vec::new();
    // The first line of a ping whose summary hasn't come yet, and the first line without any time.
    let (mut unfinished, mut foreign) = (None, None);
    let mut has_summary = false;
    // The latest reply up to its first `=`, such as `64 bytes from db1: icmp_seq=`.
    let mut reply_start = None;
    let no_summary = |line| format!("the ping in {} has no summary. {ADVICE}", quoted(line));
    for numbered @ (_, line) in lines(text) {
        let line = line.trim_end();
        // A long ping has thousands of replies. They change nothing after the first one, and reading each would block the page.
        if unfinished.is_some()
            && reply_start.is_some_and(|start| line.starts_with(start))
            && !line.contains('/')
        {
            continue;
        }
        if let Some(average) = average(line) {
            all.push(average);
            (unfinished, has_summary) = (None, true);
        } else if let Some(times) = bare_times(line) {
            all.extend(times?);
        } else if let Some(times) = loose::times(line) {
            for loose in times {
                let time = micros(&loose.plain).unwrap_or(u64::MAX);
                all.push(time);
                reading.extend(loose.note(time));
            }
        } else if has_failed(line) {
            return Err(format!(
                "a ping failed in {}. Repeat it, or write its round trip in ms",
                quoted(numbered)
            ));
        } else if line.contains('%') || line.starts_with("PING ") {
            // Each run has one such first line, and one with its losses.
            match unfinished {
                Some((earlier, true)) => return Err(no_summary(earlier)),
                Some((earlier, _)) if !line.contains('%') => return Err(no_summary(earlier)),
                _ => unfinished = Some((numbered, line.contains('%'))),
            }
        } else if !has_time(line) {
            foreign = foreign.or(Some(numbered));
        } else if line.contains(':') && line.contains(['=', '<']) {
            // A single reply.
            reply_start = line.split_inclusive('=').next();
            unfinished = unfinished.or(Some((numbered, false)));
        } else {
            return Err(format!("{} is not understood. {ADVICE}", quoted(numbered)));
        }
    }
    match (unfinished, foreign.filter(|_| !has_summary)) {
        (Some((line, _)), _) => Err(no_summary(line)),
        (_, Some(line)) => Err(format!("{} is not a ping summary. {ADVICE}", quoted(line))),
        _ if all.iter().any(|time| LONGEST < *time) => Err("a round trip can be 10 s at most".to_owned()),
        _ => Ok(folded(&all).unwrap_or(all)),
    }
}

/// Whether a line is one that only `ping` prints.
pub(crate) fn is_output(line: &str) -> bool {
    // `0% packet loss` or `(perte 0%)`, but not a table's cell with a percentage.
    let has_loss = line.split_once('%').is_some_and(|(before, after)| {
        let goes_on =
            after.starts_with(')') || after.trim_start_matches(' ').starts_with(char::is_alphabetic);
        before.trim_end().ends_with(|sign: char| sign.is_ascii_digit()) && goes_on
    });
    let is_reply = line.contains("icmp_seq") || line.to_ascii_lowercase().contains("ttl=");
    has_loss || is_reply || line.starts_with("PING ") || cannot_begin(line) || average(line).is_some()
}

/// The highest share of packets that a ping has lost, as it is written; `None` if none were.
pub(crate) fn loss(text: &str) -> Option<&str> {
    let shares =
        text.lines().filter_map(|line| line.split_once('%')?.0.trim_end().rsplit([' ', '(', '/']).next());
    shares.filter(|share| micros(share).is_some_and(|share| 0 < share)).max_by_key(|share| micros(share))
}

/// All lines, with their numbers.
pub(crate) fn lines_with_comments(text: &str) -> impl Iterator<Item = Line<'_>> {
    let lines =
        text.trim_start_matches('\u{feff}').lines().flat_map(|line| line.trim_end_matches('\r').split('\r'));
    (1..).zip(lines.map(str::trim_start))
}

/// A line without its comment, and that comment.
pub(crate) fn split_comment(line: &str) -> (&str, Option<&str>) {
    let parts = line.strip_prefix('#').map(|comment| ("", comment)).or_else(|| line.split_once(" #"));
    parts.map_or((line, None), |(content, comment)| (content, Some(comment)))
}

/// The lines that aren't empty, with their numbers and without comments.
pub(crate) fn lines(text: &str) -> impl Iterator<Item = Line<'_>> {
    // In a table, the tabs at the end of a line are empty cells.
    let is_space = |sign: char| sign.is_whitespace() && sign != '\t';
    let lines = lines_with_comments(text)
        .map(move |(number, line)| (number, split_comment(line).0.trim_end_matches(is_space)));
    lines.filter(|(_, line)| !line.is_empty())
}

/// The average in the summary of a run.
pub(crate) fn average(line: &str) -> Option<u64> {
    unix_average(line).or_else(|| windows_average(line))
}

/// One time for each pair, if these are the rows of a matrix without names: each has its least time on the diagonal.
fn folded(times: &[u64]) -> Option<Vec<u64>> {
    let size = (3..=5).find(|size| size * size == times.len())?;
    let rows: Vec<&[u64]> = times.chunks(size).collect();
    let has_diagonal = rows.iter().enumerate().all(|(place, row)| row.iter().min() == Some(&row[place]));
    let mean = |(one, two): (usize, usize)| u64::midpoint(rows[one][two], rows[two][one]);
    has_diagonal.then(|| in_order(size).map(mean).collect())
}

/// 1–2, 1–3, 1–4, 2–3, …
fn in_order(places: usize) -> impl Iterator<Item = (usize, usize)> {
    (0..places).flat_map(move |one| (one + 1..places).map(move |two| (one, two)))
}

pub(crate) fn quoted((number, line): Line<'_>) -> String {
    let line = line.trim_end();
    let cut = line.char_indices().nth(70).map(|(end, _)| format!("{}…", &line[..end]));
    format!("line {number} (“{}”)", cut.as_deref().unwrap_or(line))
}

/// The number at the start of a text as milliseconds, and the rest.
fn leading_time(text: &str) -> Option<(u64, &str)> {
    let text = text.trim_start();
    let (number, rest) = text.split_at(
        text.find(|sign: char| !sign.is_ascii_digit() && !".,".contains(sign)).unwrap_or(text.len()),
    );
    Some((micros(number)?, rest.trim_start()))
}

fn starts_with_ms(text: &str) -> bool {
    ["ms", "мс", "毫秒"].iter().any(|unit| text.starts_with(unit))
}

fn has_time(line: &str) -> bool {
    line.split(|sign: char| sign.is_ascii_digit()).skip(1).any(|after| starts_with_ms(after.trim_start()))
}

/// `… = 19.1/20.5/22.0/0.4 ms`
fn unix_average(line: &str) -> Option<u64> {
    let (_, values) = line.rsplit_once('=')?;
    let mut times = values.split('/').map_while(leading_time).map(|(time, _)| time);
    let (min, average, max) = (times.next()?, times.next()?, times.next()?);
    // fping has its losses in the same form.
    (!values.contains('%') && (min..=max).contains(&average)).then_some(average)
}

/// `Minimum = 23ms, Maximum = 25ms, Mittelwert = 24ms`
fn windows_average(line: &str) -> Option<u64> {
    let time = |value| leading_time(value).filter(|(_, unit)| starts_with_ms(unit)).map(|(time, _)| time);
    let [min, max, average] = line.split('=').skip(1).map(time).collect::<Option<Vec<_>>>()?[..] else {
        return None;
    };
    (min..=max).contains(&average).then_some(average)
}

/// All packets are lost, or the program can't begin.
fn has_failed(line: &str) -> bool {
    let before_percent = line.split_once('%').map(|(before, _)| before.trim_end().trim_end_matches(".0"));
    before_percent.is_some_and(|before| before.ends_with("100")) || cannot_begin(line)
}

/// `ping: unknown host`, `Ping request could not find host db3. ….`
fn cannot_begin(line: &str) -> bool {
    line.starts_with("ping:") || line.starts_with("Ping") && line.ends_with('.')
}

/// The times of a line that has nothing else: `40 80`, `20 ms, 30 ms`, `120,150,200`.
fn bare_times(line: &str) -> Option<Result<Vec<u64>, String>> {
    let (mut times, line) = (Vec::new(), line.replace("ms", " "));
    for word in
        line.split([' ', '\t', ';']).map(|word| word.trim_matches(',')).filter(|word| !word.is_empty())
    {
        match word.split_once(',').filter(|(_, rest)| !rest.contains(',') && !word.contains('.')) {
            Some((whole, part)) if whole != "0" && 1 < part.len() && micros(word).is_some() => {
                return Some(Err(format!(
                    "is “{word}” one round trip or two? Write {whole}.{part}, or {whole} {part}"
                )));
            }
            Some(_) => times.push(micros(word)?),
            None => times.extend(word.split(',').map(micros).collect::<Option<Vec<_>>>()?),
        }
    }
    Some(Ok(times))
}

/// The two places of each result. One result is for all pairs, and has none. Two or four are from the first place to the others.
/// Otherwise there is one for each pair: 1–2, 1–3, 2–3.
pub(crate) fn pairs(results: usize) -> Result<Vec<(usize, usize)>, String> {
    let places = match results {
        1 => 0,
        2 | 3 => 3,
        6 => 4,
        4 | 10 => 5,
        other => {
            return Err(format!(
                "these are {other} round trips. Give 1 for all pairs, 2 or 4 from one member to the others, or 3, 6 or 10 for each pair"
            ));
        }
    };
    Ok(in_order(places).take(results).collect())
}

/// The round trips between this many places. Two without a result are as far apart as the further one is from the first.
pub(crate) fn table(results: &[u64], pairs: &[(usize, usize)], places: usize) -> Vec<Vec<u64>> {
    let given = |pair| pairs.iter().position(|other| *other == pair).map(|index| results[index]);
    let between = |one: usize, two: usize| {
        given((one.min(two), one.max(two))).or(given((0, one)).max(given((0, two)))).unwrap_or(results[0])
    };
    (0..places).map(|one| (0..places).map(|two| between(one, two)).collect()).collect()
}
