//! Reads round trips that name their two ends: in lines, as CSV, or as a matrix.

mod cell;
mod layout;
mod matrix;
mod remarks;
mod table;

use unicode_normalization::UnicodeNormalization;

use crate::blueprint::Reading;
use crate::meaning::Meaning;
use crate::ping::Line;
use crate::place::Place;
use crate::times::{LONGEST, exact};
use crate::{loose, ping};
use cell::{cells, is_name, separator};
pub(crate) use remarks::Comment;
use table::Table;

/// Looking up the names of a longer text would block the page.
const MAX_BYTES: usize = 20_000;
const MAX_PAIR_BYTES: usize = 200;
/// How many lines may be above the heading of a table.
const MAX_CAPTIONS: usize = 5;
/// What may stand between two names, the clearest first.
const JOINTS: [&str; 16] =
    ["<->", "<=>", "->", "=>", "↔", "→", "<>", " to ", " and ", " - ", "–", "—", "/", ",", "-", " "];
/// How the error about a column that we don't understand ends.
pub(crate) const QUESTION: &str = "Are these round trips, and in which unit? Give the column a title that says so, such as rtt_ms, rtt_us or one_way_ms";
/// How the comment begins that answers the `QUESTION`.
pub(crate) const ANSWER: &str = "# The times are";

/// A round trip between two places, or inside one.
#[derive(Clone, Debug)]
pub(crate) struct Pair {
    pub(crate) ends: [Place; 2],
    pub(crate) time: u64,
}

/// The pairs in one line, from which they are read again.
pub(crate) fn write(pairs: &[Pair]) -> String {
    let write =
        |Pair { ends: [one, two], time }: &Pair| format!("{} <-> {}: {}", one.name, two.name, exact(*time));
    pairs.iter().map(write).collect::<Vec<_>>().join(", ").replace(';', " ")
}

/// Reads one text.
pub(crate) struct Reader<'a> {
    /// The places of the members and the clients. They show where `us-east-1-us-west-2` divides.
    pub(crate) known: &'a [Place],
    /// If the members have no names, each place in the text becomes a member.
    pub(crate) has_named_members: bool,
    pub(crate) comments: &'a [Comment<'a>],
    pub(crate) reading: &'a mut Reading,
}

/// A row of CSV without a heading: `oslo,rome,40,leased line`.
struct BareRow {
    ends: [Place; 2],
    time: String,
    notes: Vec<String>,
}

impl BareRow {
    fn of(line: &str) -> Option<BareRow> {
        let separator = separator(line);
        let [one, two, time, notes @ ..] = &cells(line, separator)[..] else { return None };
        // With only spaces between the cells, a note may be part of a name or of a time.
        let are_notes =
            notes.iter().all(|note| separator.is_some() && (note.is_empty() || cell::is_text(note)));
        cell::time(time).filter(|_| are_notes)?;
        Some(BareRow { ends: places(one, two)?, time: time.clone(), notes: notes.to_vec() })
    }
}

impl<'a> Reader<'a> {
    /// The pairs of a text, or `None` if it is neither a list of pairs nor a table.
    pub(crate) fn read(mut self, text: &str) -> Option<Result<Vec<Pair>, String>> {
        // Markdown has a rule below the heading of a table.
        let has_words = |(_, line): &Line<'_>| line.contains(char::is_alphanumeric);
        let start: String = text[..text.floor_char_boundary(MAX_BYTES)].nfc().collect();
        let lines: Vec<_> = ping::lines(&start).filter(has_words).collect();
        let last_line = ping::lines_with_comments(&start).count();
        self.comments =
            &self.comments[..self.comments.partition_point(|comment| comment.line.0 <= last_line)];
        let begins_with_pair = self.is_pair(lines.first()?.1);
        let is_ping = !begins_with_pair && lines.iter().any(|(_, line)| ping::is_output(line));
        // Two replies of `ping` have the shape of a matrix, but the lines above them are no captions.
        let max_captions = if is_ping { 0 } else { MAX_CAPTIONS };
        let pairs = if let Some(table) = Table::find(&lines, max_captions, |line| self.is_pair(line)) {
            table.read(&mut self)
        } else if !is_ping && lines.iter().any(|(_, line)| self.is_pair(line)) {
            self.list(&lines)
        } else {
            Err(layout::unknown_layout(&lines)?)
        };
        if is_ping && pairs.is_err() {
            return None;
        }
        if text.len() > MAX_BYTES {
            let limit = MAX_BYTES / 1_000;
            return Some(Err(format!(
                "the list of named round trips is limited to {limit} KB. Keep only those between your sites"
            )));
        }
        Some(pairs)
    }

    fn is_known(&self, end: &Place) -> bool {
        self.known.iter().any(|place| place.shares_site(end))
    }

    fn is_pair(&self, line: &str) -> bool {
        Reader { reading: &mut Reading::new(), ..*self }.listed(line, Meaning::default()).is_some()
    }

    /// The comments that have a line of their own.
    fn captions(&self) -> Vec<Line<'a>> {
        self.comments.iter().filter(|comment| comment.is_caption()).map(|comment| comment.line).collect()
    }

    fn has_answer(&self) -> bool {
        self.captions().iter().any(|(_, caption)| caption.starts_with(ANSWER))
    }

    /// Reads a text that has only pairs.
    fn list(&mut self, lines: &[Line<'_>]) -> Result<Vec<Pair>, String> {
        let mut meaning = Meaning::default();
        for caption in self.captions() {
            remarks::check_subject(caption)?;
            meaning = self.with_caption(meaning, caption)?;
        }
        let mut pairs = Vec::new();
        for &line in lines {
            let notes = BareRow::of(line.1).map(|row| row.notes).unwrap_or_default();
            let meaning = self.with_row(meaning, notes.into_iter().map(|note| ("", note)), line)?;
            let found = self.listed(line.1, meaning).ok_or_else(|| {
                format!(
                    "{} isn't two sites and their round trip. Write it like oslo - rome: 40 ms, or delete it",
                    ping::quoted(line)
                )
            })?;
            found.iter().try_for_each(|pair| check_limit(line, pair.time))?;
            pairs.extend(found);
        }
        Ok(pairs)
    }

    /// `oslo,rome,40`, `oslo-rome 40`, or `oslo-rome 40, oslo-bern 30`
    fn listed(&mut self, line: &str, meaning: Meaning) -> Option<Vec<Pair>> {
        let parts = line.split(';').flat_map(|part| part.split(", ")).filter(|part| !part.trim().is_empty());
        parts.map(|part| self.pair(part, meaning)).collect::<Option<_>>().or_else(|| {
            let BareRow { ends, time, .. } = BareRow::of(line)?;
            Some(vec![Pair { ends, time: self.time(&time, meaning)? }])
        })
    }

    /// Two names, and after them a time or the summary of `ping`.
    fn pair(&mut self, text: &str, meaning: Meaning) -> Option<Pair> {
        if text.len() > MAX_PAIR_BYTES || text.contains('"') {
            return None;
        }
        if let Some(time) = ping::average(text) {
            return Some(Pair { ends: self.ends(text.split_once(':')?.0)?, time });
        }
        text.match_indices([' ', '\t', ':', '=']).find_map(|(at, _)| {
            let time = text[at..].trim_start_matches([' ', '\t', ':', '=', '-']);
            loose::times(time)?;
            Some(Pair { ends: self.ends(text[..at].trim_end_matches(','))?, time: self.time(time, meaning)? })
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
        let known = all.iter().flatten().find(|ends| ends.iter().all(|end| self.is_known(end)));
        let clearest = all.iter().find(|found| !found.is_empty()).filter(|found| found.len() == 1);
        known.or(clearest.and_then(|found| found.first())).cloned()
    }

    fn time(&mut self, text: &str, meaning: Meaning) -> Option<u64> {
        let loose = cell::time(text)?;
        let time = meaning.round_trip(&loose.plain)?;
        if let Some(note) = loose.note(time) {
            self.note(note);
        }
        Some(time)
    }

    fn note(&mut self, note: [String; 2]) {
        if !self.reading.contains(&note) {
            self.reading.push(note);
        }
    }
}

fn check_limit(line: Line<'_>, time: u64) -> Result<(), String> {
    if time > LONGEST {
        return Err(format!(
            "{} has a round trip of {}, but the limit is 10 s. If the number isn't in ms, add its unit",
            ping::quoted(line),
            exact(time)
        ));
    }
    Ok(())
}

fn places(one: &str, two: &str) -> Option<[Place; 2]> {
    let names = [one.trim(), two.trim()];
    names.iter().all(|name| is_name(name)).then(|| names.map(Place::named))
}
