//! Reads logs as people write them. Each word and number gets a meaning, is named in a remark, or has its line refused.
//!
//! A text goes through `plain`, `token`, `lines`, `table`, `sheet` (with `row` and `name`) and `terms`, in this order.

mod lines;
mod name;
mod plain;
mod row;
mod sheet;
mod table;
mod terms;
mod token;

use std::collections::BTreeSet;
use std::fmt;
use std::str::FromStr;

use language::tr;

use crate::{GivenServer, Logs, NamedLogs};
use name::{Name, Style};
use sheet::Sheet;

pub(crate) use name::stem_and_number;

/// The size of a cluster of which the text has fewer logs than the smallest one has servers.
const USUAL_SERVERS: usize = 5;
/// No text with logs within the limits is longer.
const MAX_BYTES: usize = 4_000;

/// Why a text has no logs that we can judge.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogsError {
    /// The line with the mistake, if it is in one.
    pub line: Option<usize>,
    /// What is wrong, and what to do.
    pub message: String,
}

impl fmt::Display for LogsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.line {
            Some(line) => f.write_str(&tr!("Line {line}: {}", self.message)),
            None => f.write_str(&self.message),
        }
    }
}

impl std::error::Error for LogsError {}

impl FromStr for Logs {
    type Err = LogsError;

    fn from_str(text: &str) -> Result<Logs, LogsError> {
        text.parse().map(|named: NamedLogs| named.logs)
    }
}

impl FromStr for NamedLogs {
    type Err = LogsError;

    fn from_str(text: &str) -> Result<NamedLogs, LogsError> {
        if MAX_BYTES < text.len() {
            let message = tr!("This text is too long for {} logs. Paste only the logs.", Logs::SERVERS[1]);
            return Err(LogsError { line: None, message });
        }
        let is_link = !text.trim().contains(char::is_whitespace) && !text.contains("_,");
        let text = if is_link { unlinked(text) } else { text.replace("\r\n", "\n") };
        let tabs = |line: &str| line.find(|letter| letter != '\t');
        let indent = "\t".repeat(text.lines().filter_map(tabs).min().unwrap_or(0));
        let plain: Vec<_> = text
            .split(['\n', '\r', '\u{b}', '\u{c}', '\u{2028}', '\u{2029}'])
            .map(|line| plain::plain(line.strip_prefix(&indent).unwrap_or(line)))
            .collect();
        let (mut lines, mut remarks) = (Vec::new(), Vec::new());
        for (number, (line, comment)) in (1..).zip(&plain) {
            let comment = comment.trim_start_matches(['#', '/', '<', '-', '←']);
            let [mut line, comment] = [line, comment].map(|text| token::tokens(number, text));
            // A name may be a heading in Markdown, or a comment after a log that has none.
            if name::names(&line).0.is_empty()
                && let Some((name, length)) = name::name(&comment)
                && (name.style == Style::Server || name.style != Style::Word && line.is_empty())
                && comment[length..].iter().all(|token| token.is(":"))
            {
                let colon = line.first().map(|first| first.implied(token::Kind::Sign(':')));
                line = comment.into_iter().chain(colon).chain(line).collect();
            } else if !comment.is_empty() {
                remarks.push(token::ignored(&comment));
            }
            lines.extend((!line.is_empty()).then_some(line));
        }
        // `// S1: 1 1 2`, as in a test's source.
        if lines.is_empty()
            && let Some(first) = plain.iter().position(|(_, comment)| comment.contains(char::is_numeric))
        {
            return Err(LogsError {
                line: Some(first + 1),
                message: tr!("Every line is a comment. Remove the comment markers, such as // or #."),
            });
        }
        let body = table::body(&lines::one_log_each(lines))?;
        let mut sheet = Sheet::read(&body)?;
        let mut first = sheet.index_rows.first().map_or(1, |index_row| index_row[0].value());
        let mut named = cluster(&sheet, terms::terms(&sheet.rows, &mut first, is_link)?)?;
        remarks.append(&mut sheet.remarks);
        if sheet.rows.iter().any(|row| token::has(row.tokens, token::Kind::Leader)) {
            remarks.push(tr!("The word “leader” is ignored: any server may have led."));
        }
        if first != 1 {
            remarks.push(tr!(
                "Your entry {first} is entry 1 here. Any earlier ones must be the same in all logs."
            ));
        }
        remarks.dedup();
        named.remarks = remarks;
        Ok(named)
    }
}

/// A link as a line: `1,2_4/x_2` is `1,2@4;x@2`. In `S_1:1,2`, the `_` belongs to a name.
fn unlinked(text: &str) -> String {
    let word = |word: &str| {
        let is_name = word.starts_with(char::is_alphabetic) && word.ends_with([':', '=']);
        if is_name { word.to_owned() } else { word.replace('_', "@") }
    };
    text.replace('/', ";")
        .split_inclusive(|sign: char| !sign.is_alphanumeric() && sign != '_')
        .map(word)
        .collect()
}

/// The number of each name, if all have one and they count the same thing. `L1`, `F1` and `F2` don't.
fn numbers(names: &[Option<&Name>]) -> Option<Vec<usize>> {
    let stem = |name: &Name| {
        let stem = stem_and_number(&name.text).0.trim_end_matches([' ', '-', '_', '#']).to_lowercase();
        // `Server 1` is `S1`.
        if stem == "server" { "s".to_owned() } else { stem }
    };
    let all = || names.iter().flatten();
    let count_apart =
        all().any(|one| all().any(|two| one.number() == two.number() && stem(one) != stem(two)));
    if count_apart { None } else { names.iter().map(|name| name.and_then(Name::number)).collect() }
}

/// Gives each log its place: that of its number if all names count from 1, and otherwise that of its line.
fn cluster(sheet: &Sheet<'_>, logs: Vec<Vec<u64>>) -> Result<NamedLogs, LogsError> {
    let mut given = Vec::new();
    for (row, log) in sheet.rows.iter().zip(logs) {
        let server = GivenServer { log: (!row.is_unknown).then_some(log), term: row.term };
        given.extend(
            (0..row.names.len().max(1)).map(|place| (row.tokens[0], row.names.get(place), server.clone())),
        );
    }
    let Some((last, ..)) = given.last() else {
        return Err(LogsError {
            line: None,
            message: tr!("Write one log per line, listing the term of each entry: S1: 1 1 2"),
        });
    };
    let numbers = numbers(&given.iter().map(|(_, name, _)| *name).collect::<Vec<_>>()).unwrap_or_default();
    let is_from_zero = numbers.contains(&0);
    let [fewest, most] = Logs::SERVERS;
    let beyond = numbers.iter().position(|number| most < number + usize::from(is_from_zero));
    if given.len() <= most
        && let Some((token, Some(name), _)) = beyond.map(|order| &given[order])
    {
        return Err(token.error(tr!(
            "The number in “{}” is too high: a cluster can have {fewest} to {most} servers here. Number them from 1.",
            name.text
        )));
    }
    let least =
        given.len().max(numbers.iter().max().map_or(0, |highest| highest + usize::from(is_from_zero)));
    let (size, line) = sheet.size.unwrap_or((if least < fewest { USUAL_SERVERS } else { least }, last.line));
    if size < least {
        let given = least;
        return Err(LogsError {
            line: Some(line),
            message: tr!("A cluster of {size} servers can't have {given} logs. Correct the cluster size."),
        });
    }
    let mut logs = Logs::new(vec![GivenServer::default(); size.min(most + 1)])
        .map_err(|error| LogsError { line: Some(line), ..error })?;
    let mut names = vec![String::new(); size];
    for (order, (token, name, server)) in given.iter().enumerate() {
        let place = numbers.get(order).filter(|_| !is_from_zero).map_or(order, |number| number - 1);
        let mut text = name.map_or(String::new(), |name| name.text.clone());
        let namesakes = |end: usize| {
            given[..end]
                .iter()
                .filter(|other| other.1.is_some_and(|other| other.text.eq_ignore_ascii_case(&text)))
                .count()
        };
        if name.is_some_and(|name| name.style == Style::Role && name.number().is_none())
            && 1 < namesakes(given.len())
        {
            text = format!("{text} {}", namesakes(order + 1));
        } else if 0 < namesakes(order) || !names[place].is_empty() {
            return Err(token.error(tr!(
                "{} already has a log. Give each server only one log, and put # before any comment.",
                text
            )));
        }
        (names[place], logs.0[place]) = (text, server.clone());
        // After each log, so that the line that passes a limit is named.
        if let Err(error) = Logs::new(logs.0.clone()) {
            return Err(token.error(NamedLogs::new(logs, &names).rename(&error.message)));
        }
    }
    Ok(NamedLogs::new(logs, &names))
}

impl Logs {
    /// The logs of these servers.
    ///
    /// # Errors
    ///
    /// If they are beyond a limit, or an entry has term 0.
    pub fn new(servers: Vec<GivenServer>) -> Result<Logs, LogsError> {
        let (logs, [least, most]) = (Logs(servers), Logs::SERVERS);
        if !(least..=most).contains(&logs.0.len()) {
            return Err(LogsError {
                line: None,
                message: tr!("A cluster can have {least} to {most} servers here."),
            });
        }
        let terms: BTreeSet<u64> = logs.known().flat_map(|(_, log)| log.iter().copied()).collect();
        let message = if let Some((server, _)) = logs.known().find(|(_, log)| Logs::MAX_ENTRIES < log.len()) {
            tr!(
                "{server} has more than {} entries. Leave out some of the first entries that all logs share.",
                Logs::MAX_ENTRIES
            )
        } else if terms.contains(&0) {
            terms::zero_term()
        } else if Logs::HIGHEST_TERM < logs.highest_term() {
            tr!(
                "A term can be at most {} here. Subtract the same number from every term.",
                Logs::HIGHEST_TERM
            )
        } else if Logs::MAX_TERMS < terms.len() {
            tr!("The entries can have at most {} different terms here.", Logs::MAX_TERMS)
        } else {
            return Ok(logs);
        };
        Err(LogsError { line: None, message })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(text: &str) -> String {
        text.parse::<Logs>().map_or_else(|error| error.to_string(), |logs| logs.to_string())
    }

    #[test]
    fn logs_are_read_as_people_write_them() {
        for text in [
            "S1: 1 1 2\nS2: 1 1\nS3: 1",
            "[1,1,2]\r\n[1,1]\r\n[1]\r\n",
            "[[1, 1, 2], [1, 1], [1]]",
            "(a) 1,1,2\n(b) 1,1\n(c) 1",
            "index\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t1\t\nS3\t1\t\t",
            "| index | 1 | 2 | 3 |\n| --- | --- | --- | --- |\n| A | 1 | 1 | 2 |\n| B | 1 | 1 | - |\n| C | 1 | | |",
            "Server 3: t1\nServer 1 (leader): t1 t1 t2\nServer 2: t1 t1",
            "S0 = 112\nS1 = 1 1\nS2 = 1",
            "\u{feff}Ｓ１：１，１，２\n2: 1、1\nnode3 1 # behind",
            "1,1,2;1,1;1",
            "S1: 1.1 1.2 2.1    S2: 1.1 1.2    S3: 1.1",
            "10 11 12 13 <- entry\nS1: 1 1 2\nS2: 1 1\nS3: 1",
            "1. 1.1.2\n2) 1 1\n3. 1.",
            "log index 1 2 3\nterm 1 1 2\nterms: 1 1\nterm: 1",
        ] {
            assert_eq!(read(text), "1,1,2/1,1/1", "{text}");
        }
    }

    #[test]
    fn a_log_that_is_not_given_is_unknown_and_not_empty() {
        assert_eq!(read("S1: 1\nS2: []\nS4: ?"), "1/-/x/x");
        assert_eq!(read("1 2\n1 3"), "1,2/1,3/x/x/x");
        assert_eq!(read("3 servers\nS2: 1\nS3:"), "x/1/-");
    }

    #[test]
    fn a_current_term_is_optional_and_a_link_keeps_it() {
        let link = "1,2_4/1_3/x_2/-_1/1";
        assert_eq!(
            read("S1 term 4: 1 2\nS2: 1 (currentTerm = 3)\nS3: ? term 2\nS4 (current term 1): empty\nS5: 1"),
            link
        );
        assert_eq!(read(link), link);
        assert_eq!(read("leader for term 4  1 2\nterm 3: 1\n1"), "1,2_4/1_3/1");
    }

    #[test]
    fn what_the_logs_leave_out_is_said() {
        let left_out =
            |text: &str| text.parse::<NamedLogs>().map_or(String::new(), |named| named.remarks.join(" "));
        assert!(left_out("S1 (Leader): 1 2").contains("“leader” is ignored"));
        assert!(left_out("10 11 12\nS1: 3 3").contains("Your entry 10 is entry 1"));
        assert_eq!(left_out("index 1 2 3\nS1: 3 3") + &left_out("S1: 5 6 7\nS2: 5"), "");
    }

    #[test]
    fn a_refusal_says_what_is_wrong_and_where() {
        for (text, expected) in [
            ("", "Write one log per line"),
            ("S1: 1 1\nS2: 1 x<-3", "Line 2: “x” isn't a term"),
            ("S1: 1\nS1: 2", "Line 2: S1 already has a log"),
            ("S1 term", "Line 1: Write the current term"),
            ("1;1;1;1;1;1;1;1", "3 to 7 servers"),
            ("S4000000000: 1", "3 to 7 servers"),
            ("node101: 1\nnode102: 1\nnode103: 1", "Line 1: The number in “node101” is too high"),
            ("S0: 1\nS7: 1\nS1: 1", "Line 2: The number in “S7” is too high"),
            ("servers 3\nS5: 1", "A cluster of 3 servers can't have 5 logs"),
            ("1111111111111", "S1 has more than 12 entries"),
            ("0 1 1", "Terms begin at 1"),
            ("1 100", "at most 99"),
            ("1 2 3 4 5 6 7 8 9 10", "at most 9 different terms"),
            (&"1\n".repeat(3_000), "too long"),
        ] {
            assert!(read(text).contains(expected), "{text}: {}", read(text));
        }
    }
}
