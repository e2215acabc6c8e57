//! Reads round trips that name their two ends: in lines, as CSV, or as a matrix.

use formats::csv;

use crate::blueprint::Reading;
use crate::place::Place;
use crate::times::{LONGEST, micros};
use crate::{loose, ping};

/// Looking up the names of a longer text would block the page.
const MAX_BYTES: usize = 20_000;
const MAX_PAIR_BYTES: usize = 200;
/// What may stand between two names, the clearest first.
const JOINTS: [&str; 16] =
    ["<->", "<=>", "->", "=>", "↔", "→", "<>", " to ", " and ", " - ", "–", "—", "/", ",", "-", " "];
/// What the column with the round trips may be called, the best first.
const HEADINGS: [&str; 10] =
    ["avg", "average", "mean", "median", "p50", "rtt", "latency", "ping", "ms", "time"];

/// A round trip between two places, or inside one.
#[derive(Clone, Debug)]
pub(crate) struct Pair {
    pub(crate) ends: [Place; 2],
    pub(crate) time: u64,
}

/// The pairs in one line, from which they are read again.
pub(crate) fn write(pairs: &[Pair]) -> String {
    let write = |Pair { ends: [one, two], time }: &Pair| {
        format!("{} <-> {}: {}", one.name, two.name, crate::times::exact(*time))
    };
    pairs.iter().map(write).collect::<Vec<_>>().join(", ").replace(';', " ")
}

/// The pairs of a text, or `None` if it doesn't begin with one. The `known` places show where `us-east-1-us-west-2` divides.
pub(crate) fn read(text: &str, known: &[Place], reading: &mut Reading) -> Option<Result<Vec<Pair>, String>> {
    if text.len() > MAX_BYTES {
        return None;
    }
    // Markdown has a rule below the heading of a table.
    let has_words = |(_, line): &(usize, &str)| line.contains(char::is_alphanumeric);
    let lines: Vec<_> = ping::lines(text).filter(has_words).collect();
    let (&(_, first), rest) = lines.split_first()?;
    let mut reader = Reader { known, reading };
    let (form, body) = match Form::of_heading(first, rest.first().map_or("", |(_, second)| second)) {
        _ if reader.listed(first).is_some() => (Form::Lines, &lines[..]),
        heading => (heading?, rest),
    };
    let mut pairs = Vec::new();
    for (place, &numbered) in body.iter().enumerate() {
        match reader.line(numbered.1, &form) {
            Some(found) => pairs.extend(found),
            None if place == 0 => return None,
            None => {
                let line = ping::quoted(numbered);
                return Some(Err(format!(
                    "{line} doesn't fit the lines before it. Write two sites and their round trip, up to 10 s: oslo - rome: 40 ms"
                )));
            }
        }
    }
    (!pairs.is_empty()).then_some(Ok(pairs))
}

/// How the lines of a text are built.
enum Form {
    /// `oslo-rome 40 ms`
    Lines,
    /// `oslo,rome,38,40,45`, below `from,to,min,avg,max`
    Columns { time: usize, unit: &'static str },
    /// `oslo,0,40`, below `,oslo,rome`
    Matrix(Vec<Place>),
}

impl Form {
    fn of_heading(heading: &str, below: &str) -> Option<Form> {
        let mut titles = cells(heading);
        let row = cells(below);
        let has_two_names = row.get(1).is_some_and(|cell| !is_blank(cell) && loose::times(cell).is_none());
        if !has_two_names {
            let has_corner = titles.len() == row.len() || titles[0].is_empty();
            titles.drain(..usize::from(has_corner));
            let are_names = titles.len() > 1 && titles.iter().all(|title| is_name(title));
            return are_names.then(|| Form::Matrix(titles.iter().map(|title| Place::named(title)).collect()));
        }
        let has = |column: usize, word: &str| {
            titles[column].to_lowercase().split(|sign: char| !sign.is_alphanumeric()).any(|own| own == word)
        };
        let named = HEADINGS.iter().find_map(|word| (2..titles.len()).find(|column| has(*column, word)));
        let time = named.or((titles.len() == 3).then_some(2))?;
        let unit = loose::UNITS.iter().find(|(words, _)| words.iter().any(|word| has(time, word)));
        Some(Form::Columns { time, unit: unit.map_or("", |(_, unit)| unit) })
    }
}

/// The cells of a row of CSV or Markdown, or else its words.
fn cells(line: &str) -> Vec<String> {
    let line = line.strip_prefix('|').and_then(|inside| inside.strip_suffix('|')).unwrap_or(line);
    // Beside another separator, a comma is a decimal one.
    match csv::SEPARATORS.into_iter().chain(['|']).rfind(|separator| line.contains(*separator)) {
        Some(separator) => csv::cells(line, separator).iter().map(|cell| cell.trim().to_owned()).collect(),
        None => line
            .split_whitespace()
            .filter(|word| *word != "ms" || !line.contains(char::is_numeric))
            .map(str::to_owned)
            .collect(),
    }
}

fn is_blank(cell: &str) -> bool {
    ["", "-", "–", "—", "x", "n/a"].contains(&&*cell.to_lowercase())
}

struct Reader<'a> {
    known: &'a [Place],
    reading: &'a mut Reading,
}

impl Reader<'_> {
    fn line(&mut self, line: &str, form: &Form) -> Option<Vec<Pair>> {
        let cells = cells(line);
        match form {
            Form::Lines => self.listed(line),
            Form::Columns { time, unit } => {
                let cell = cells.get(*time)?;
                let time = self.time(&format!("{cell}{unit}")).or_else(|| self.time(cell))?;
                Some(vec![Pair { ends: [Place::named(&cells[0]), Place::named(&cells[1])], time }])
            }
            Form::Matrix(columns) => {
                let (name, times) = cells.split_first()?;
                // Only spaces don't show which cells are empty.
                let has_borders = times.is_empty() || line.contains(csv::SEPARATORS) || line.contains('|');
                if times.len() > columns.len() || times.len() < columns.len() && !has_borders {
                    return None;
                }
                let row = Place::named(name.trim_end_matches(':'));
                let mut pairs = Vec::new();
                for (column, cell) in columns.iter().zip(times).filter(|(_, cell)| !is_blank(cell)) {
                    // A zero stands for what wasn't measured, such as the diagonal.
                    let time = self.time(cell)?;
                    pairs.extend((time > 0).then(|| Pair { ends: [row.clone(), column.clone()], time }));
                }
                Some(pairs)
            }
        }
    }

    /// `oslo,rome,40`, `oslo-rome 40`, or `oslo-rome 40, oslo-bern 30`
    fn listed(&mut self, line: &str) -> Option<Vec<Pair>> {
        let parts = line.split(';').flat_map(|part| part.split(", ")).filter(|part| !part.trim().is_empty());
        parts.map(|part| self.pair(part)).collect::<Option<_>>().or_else(|| {
            let [one, two, time] = &cells(line)[..] else { return None };
            Some(vec![Pair { ends: places(one, two)?, time: self.time(time)? }])
        })
    }

    /// Two names, and after them a time or the summary of `ping`.
    fn pair(&mut self, text: &str) -> Option<Pair> {
        if text.len() > MAX_PAIR_BYTES || text.contains('"') {
            return None;
        }
        if let Some(time) = ping::average(text) {
            return Some(Pair { ends: self.ends(text.split_once(':')?.0)?, time });
        }
        text.match_indices([' ', '\t', ':', '=']).find_map(|(at, _)| {
            let time = text[at..].trim_start_matches([' ', '\t', ':', '=', '-']);
            loose::times(time)?;
            Some(Pair { ends: self.ends(text[..at].trim_end_matches(','))?, time: self.time(time)? })
        })
    }

    /// Divides two names: where both are known, or else at the clearest joint, if that occurs only once.
    fn ends(&self, names: &str) -> Option<[Place; 2]> {
        let names = names.trim().trim_start_matches(['-', '*', ' ']).replace('\t', " ");
        let divisions = |joint: &str| -> Vec<_> {
            names
                .match_indices(joint)
                .filter_map(|(at, _)| places(&names[..at], &names[at + joint.len()..]))
                .collect()
        };
        let all = JOINTS.map(divisions);
        let is_known = |end: &Place| self.known.iter().any(|place| place.shares_site(end));
        let known = all.iter().flatten().find(|ends| ends.iter().all(is_known));
        let clearest = all.iter().find(|found| !found.is_empty()).filter(|found| found.len() == 1);
        known.or(clearest.and_then(|found| found.first())).cloned()
    }

    fn time(&mut self, text: &str) -> Option<u64> {
        // A cell has only one time, so `12,34` is no list.
        let is_decimal = text
            .split_once(',')
            .is_some_and(|(_, part)| part.bytes().take_while(u8::is_ascii_digit).count() < 3);
        let [loose] = &loose::times(&text.replacen(',', ".", usize::from(is_decimal)))?[..] else {
            return None;
        };
        let time = micros(&loose.plain).filter(|time| *time <= LONGEST)?;
        let note = loose.note(time).filter(|note| !self.reading.contains(note));
        self.reading.extend(note);
        Some(time)
    }
}

fn places(one: &str, two: &str) -> Option<[Place; 2]> {
    let names = [one.trim(), two.trim()];

    names.iter().all(|name| is_name(name)).then(|| names.map(Place::named))
}

fn is_name(text: &str) -> bool {
    text.contains(char::is_alphanumeric) && !text.contains([',', ':', '=']) && loose::times(text).is_none()
}
