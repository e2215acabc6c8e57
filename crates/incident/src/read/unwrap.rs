//! Turns what other programs have made of a log back into its lines: indented JSON, arrays, the JSON of log shippers, and CSV.

use formats::csv;

use super::complaint;
use super::prefix::is_name;
use crate::time::{Timestamp, WallClock};

/// A longer object is cut off.
const MAX_OBJECT_BYTES: usize = 64_000;

/// What shippers and exports call each part of a line, the best name first. Capitals don't matter.
const MESSAGE: [&str; 9] =
    ["log", "message", "textPayload", "line", "_raw", "content", "body", "@message", "msg"];
#[rustfmt::skip]
const HOST: [&str; 11] = [
    "pod_name", "pod", "_hostname", "hostname", "host", "node", "server", "instance", "container_name", "host_name", "node_name",
];
const TIME: [&str; 7] = ["time", "timestamp", "@timestamp", "date", "_time", "ts", "__realtime_timestamp"];
const LEVEL: [&str; 4] = ["level", "@level", "severity", "status"];
/// An answer of an API has its records in an array of this name.
const LISTS: [&[u8]; 6] =
    [b"\"events\":[", b"\"hits\":[", b"\"entries\":[", b"\"logs\":[", b"\"records\":[", b"\"results\":["];

/// Puts each record of JSON that is indented or in an array on one line.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(super) struct Compactor {
    record: Vec<u8>,
    /// The line in which the record begins.
    number: u64,
    depth: usize,
    is_active: bool,
}

impl Compactor {
    /// Takes a line if it is a piece of such JSON, and calls `each` with the records that it completes.
    pub(super) fn take(&mut self, line: &[u8], number: u64, each: &mut impl FnMut(&[u8], u64)) -> bool {
        let line = line.strip_prefix("\u{feff}".as_bytes()).unwrap_or(line).trim_ascii();
        let begins = match line {
            b"{" | b"[" => true,
            [b'[', rest @ ..] => rest.starts_with(b"\"2") || rest.trim_ascii().starts_with(b"{"),
            [b'{', rest @ ..] => rest.ends_with(b"]}") && LISTS.iter().any(|list| rest.starts_with(list)),
            _ => false,
        };
        let goes_on = || {
            matches!(line, [b'"' | b'{' | b'}' | b']', ..]) || !line.iter().any(|byte| b": ".contains(byte))
        };
        if !(begins || self.is_active && goes_on()) {
            self.finish(each);
            return false;
        }
        self.is_active = true;
        let (mut is_in_text, mut is_escaped) = (false, false);
        for &byte in line {
            if !is_in_text && (byte.is_ascii_whitespace() || self.depth == 0 && !b"{\"".contains(&byte)) {
                continue;
            }
            if self.record.is_empty() {
                self.number = number;
            }
            if self.record.len() < MAX_OBJECT_BYTES {
                self.record.push(byte);
            }
            match byte {
                b'"' if !is_escaped => is_in_text = !is_in_text,
                _ if is_in_text => {}
                b'{' => self.depth += 1,
                b'}' => self.depth -= 1,
                b'[' if LISTS.iter().any(|list| self.record.ends_with(list)) => {
                    self.record.clear();
                    self.depth = 0;
                }
                _ => {}
            }
            is_escaped = byte == b'\\' && !is_escaped;
            if self.depth == 0 && !is_in_text {
                self.emit(each);
            }
        }
        true
    }

    /// Calls `each` with a record that was cut off.
    pub(super) fn finish(&mut self, each: &mut impl FnMut(&[u8], u64)) {
        self.emit(each);
        (self.depth, self.is_active) = (0, false);
    }

    fn emit(&mut self, each: &mut impl FnMut(&[u8], u64)) {
        match &self.record[..] {
            [] => {}
            [b'"', text @ ..] => each(unescaped(&String::from_utf8_lossy(text)).as_bytes(), self.number),
            object => each(object, self.number),
        }
        self.record.clear();
    }
}

/// A text of JSON, from after its first quotation mark.
fn unescaped(json: &str) -> String {
    let (mut text, mut chars) = (String::new(), json.chars());
    while let Some(c) = chars.next().filter(|c| *c != '"') {
        text.extend(match if c == '\\' { chars.next().ok_or(c) } else { Err(c) } {
            Ok('n' | 'r') => Some(' '),
            Ok('t') => Some('\t'),
            Ok('u') => {
                let digits: String = chars.by_ref().take(4).collect();
                u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32)
            }
            Ok(c) | Err(c) => Some(c),
        });
    }
    text
}

/// The value of the first field with one of these names, at any depth. This runs for every line of JSON, so it only visits the
/// colons.
fn after_key<'a>(object: &'a [u8], names: &[&str]) -> Option<&'a [u8]> {
    memchr::memchr_iter(b':', object).find_map(|colon| {
        let [key @ .., b'"'] = object[..colon].trim_ascii_end() else { return None };
        let is_key = |name: &&str| {
            let begin = key.len().saturating_sub(name.len());
            0 < begin && key[begin - 1] == b'"' && key[begin..].eq_ignore_ascii_case(name.as_bytes())
        };
        let value = names.iter().any(is_key).then(|| object[colon + 1..].trim_ascii_start());
        value.filter(|value| matches!(value, [b'"' | b'0'..=b'9', ..]))
    })
}

/// The line inside the JSON of Docker, journald or a log shipper.
pub(super) fn shipped(line: &[u8]) -> Option<String> {
    let object = &line[memchr::memchr(b'{', line).filter(|_| line.trim_ascii_end().ends_with(b"}"))?..];
    // The last two are where etcd and HashiCorp's products have their own messages.
    let names = &MESSAGE[..MESSAGE.len() - 2];
    let is_of_etcd = object.starts_with(b"{\"level\":")
        && object.get(..30).is_some_and(|head| head.array_windows().any(|key| key == b"\"ts\":"));
    (!is_of_etcd).then(|| after_key(object, names))??;
    let value = |names: &[&str]| {
        let value = names.iter().find_map(|name| after_key(object, &[name]));
        let value = String::from_utf8_lossy(value?);
        Some(
            value
                .strip_prefix('"')
                .map_or_else(|| value.chars().take_while(char::is_ascii_digit).collect(), unescaped),
        )
    };
    let (message, prefix) = (value(names)?, String::from_utf8_lossy(&line[..line.len() - object.len()]));
    // A program's own JSON has the rest of what it says in other fields.
    let is_own = complaint::level(prefix.as_bytes()).is_some()
        || value(&["level", "@level", "msg", "error"]).is_some()
            && Timestamp::all_in(&message).next().is_none();
    (!is_own).then(|| prefix.into_owned() + &assembled(&message, value))
}

/// A message with those of its host, time, program and level that it doesn't have itself.
fn assembled(message: &str, value: impl Fn(&[&str]) -> Option<String>) -> String {
    let mut line = value(&HOST).filter(|host| is_name(host)).map(|host| host + "  | ").unwrap_or_default();
    if let Some(time) = value(&TIME).filter(|_| Timestamp::all_in(message).next().is_none()) {
        // A table may have a column for the date, and one for the time of day.
        let date = value(&["date"]).filter(|date| *date != time && Timestamp::all_in(&time).next().is_none());
        let time = date.map_or(time.clone(), |date| format!("{date} {time}"));
        // Seconds since 1970, or a finer unit.
        let ms = format!("{}000", time.replacen('.', "", 1)).get(..13).and_then(|ms| ms.parse().ok());
        line += &ms.map_or(time, |ms| WallClock::UTC.standard(ms));
        line += " ";
        if let Some((host, program)) = value(&HOST).zip(value(&["syslog_identifier"])) {
            line += &format!("{host} {program}[{}]: ", value(&["_pid"]).unwrap_or_default());
        }
    }
    let level = value(&LEVEL).map(|level| format!("[{}] ", level.to_uppercase()));
    let is_missing = |level: &String| {
        complaint::level(level.as_bytes()).is_some() && complaint::level(message.as_bytes()).is_none()
    };
    line + &level.filter(is_missing).unwrap_or_default() + message
}

/// The columns of a CSV file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Columns {
    names: Vec<String>,
    separator: char,
    message: usize,
}

impl Columns {
    /// The columns that a line names, if it is the heading of a table. Below other lines, a heading needs more than one known name.
    pub(super) fn of_heading(line: &[u8], is_first: bool) -> Option<Columns> {
        let line = String::from_utf8_lossy(line);
        csv::SEPARATORS.into_iter().chain(['|']).find_map(|separator| {
            let names: Vec<String> =
                first_cells(&line, separator)?.iter().map(|title| column_name(title)).collect();
            let message = position(&names, &MESSAGE)?;
            let is_heading = is_first || position(&names, &TIME).or(position(&names, &HOST)).is_some();
            (is_heading && !line.contains(':')).then_some(Columns { names, separator, message })
        })
    }

    /// The columns of a table without a heading, if this is its first row. Only quotes show that it is one.
    pub(super) fn of_row(line: &[u8]) -> Option<Columns> {
        let line = String::from_utf8_lossy(line);
        csv::SEPARATORS.into_iter().find_map(|separator| {
            let cells = first_cells(&line, separator)?;
            let message = (0..cells.len()).max_by_key(|index| cells[*index].len())?;
            let name = |cell: &String| if Timestamp::all_in(cell).next().is_some() { "time" } else { "host" };
            let mut names: Vec<String> = cells.iter().map(|cell| name(cell).to_owned()).collect();
            names[message].clear();
            (line.starts_with('"') && line.contains(&format!("\"{separator}\""))).then_some(Columns {
                names,
                separator,
                message,
            })
        })
    }

    /// The line in a row. The further lines of a cell are no rows.
    pub(super) fn line(&self, row: &[u8]) -> Option<String> {
        let mut cells = csv::cells(&String::from_utf8_lossy(row), self.separator);
        // Some exports don't quote the message.
        let surplus = cells.len().checked_sub(self.names.len())?;
        let parts: Vec<String> =
            cells.splice(self.message..=self.message + surplus, [String::new()]).collect();
        let value = |names: &[&str]| Some(cells[position(&self.names, names)?].trim().to_owned());
        Some(assembled(&parts.join(&self.separator.to_string()), value))
    }
}

/// The cells at the start of a line, if there are several.
fn first_cells(line: &str, separator: char) -> Option<Vec<String>> {
    let line = line[..line.floor_char_boundary(4_000)].trim_start_matches('\u{feff}');
    Some(csv::cells(line, separator)).filter(|cells| cells.len() > 1)
}

/// A title as our lists have it: `Time (UTC)` is *time*, and Kibana's `kubernetes.pod.name` is *pod_name*.
fn column_name(title: &str) -> String {
    let title = title.split('(').next().unwrap_or_default().trim().to_ascii_lowercase();
    let title = title.replace(".name", "_name").replace(" name", "_name");
    title.rsplit('.').next().unwrap_or_default().to_owned()
}

/// The column with the first of these names that any column has.
fn position(columns: &[String], names: &[&str]) -> Option<usize> {
    names.iter().find_map(|name| columns.iter().position(|column| column.eq_ignore_ascii_case(name)))
}
