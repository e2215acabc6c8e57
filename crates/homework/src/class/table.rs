//! Tables as spreadsheets save them.

use std::collections::BTreeMap;

use formats::csv;

use super::html;
use crate::find;

/// A table with its rows, including empty ones.
pub(super) struct ClassTable {
    pub(super) rows: Vec<Vec<String>>,
    pub(super) separator: char,
}

impl ClassTable {
    /// Reads a table in UTF-8, UTF-16 or Latin-1: with commas, semicolons or tabs, or as HTML.
    pub(super) fn read(bytes: &[u8]) -> ClassTable {
        let text = decoded(bytes).replace("\r\n", "\n").replace('\r', "\n");
        if let Some(rows) = html::rows(&text) {
            return ClassTable { rows, separator: ',' };
        }
        let tables = csv::SEPARATORS.into_iter().map(|separator| {
            let table = ClassTable { rows: rows(text.trim_end_matches(['\n', ' ']), separator), separator };
            (table.evidence(), table)
        });
        tables.max_by_key(|(evidence, _)| *evidence).expect("there are separators").1
    }

    /// What speaks for its separator, the strongest first: the rows that it divides, those of the usual width, the codes
    /// that begin a cell, and all cells. So one remark with many commas counts only once.
    fn evidence(&self) -> [usize; 4] {
        let mut widths = BTreeMap::new();
        for row in self.rows.iter().filter(|row| 1 < row.len()) {
            *widths.entry(row.len()).or_insert(0) += 1;
        }
        let cells = || self.rows.iter().flatten();
        let codes = cells().filter(|cell| find::start(cell.as_bytes()) == Some(0)).count();
        [widths.values().sum(), widths.into_values().max().unwrap_or(0), codes, cells().count()]
    }

    /// A row in the same format.
    pub(super) fn line(&self, cells: &[String]) -> String {
        line(cells.iter().map(|cell| as_text(cell)), self.separator)
    }
}

/// A row of a table. It is the only rule for writing one, on the page and in the terminal.
pub(super) fn line(cells: impl Iterator<Item = String>, separator: char) -> String {
    let quoted = |cell: String| {
        if cell.contains(['"', separator]) { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell }
    };
    cells.map(quoted).collect::<Vec<_>>().join(&separator.to_string())
}

/// A cell in one line, which no spreadsheet runs as a formula. Otherwise, a student could send one.
pub(super) fn as_text(cell: &str) -> String {
    let cell = cell.replace(char::is_control, " ");
    if cell.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{cell}") } else { cell }
}

/// The cell for a student. A spreadsheet would drop the zeros of `0042`, round a long number, and take `12-3` for a date.
pub(super) fn as_student(cell: &str) -> String {
    /// The most digits that spreadsheets show without an exponent.
    const SHOWN_DIGITS: usize = 11;
    let is_numeric = cell.bytes().all(|byte| byte.is_ascii_digit() || b"/-".contains(&byte));
    let would_change = cell.starts_with('0') || SHOWN_DIGITS < cell.len() || cell.contains(['/', '-']);
    if is_numeric && would_change { format!("=\"{cell}\"") } else { as_text(cell) }
}

fn decoded(bytes: &[u8]) -> String {
    formats::utf16::decode(bytes).unwrap_or_else(|| match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        _ => str::from_utf8(bytes)
            .map_or_else(|_| bytes.iter().copied().map(char::from).collect(), str::to_owned),
    })
}

fn rows(text: &str, separator: char) -> Vec<Vec<String>> {
    let trimmed = |row: Vec<String>| row.iter().map(|cell| cell.trim().to_owned()).collect();
    csv::rows(text, separator).into_iter().map(trimmed).collect()
}

#[cfg(test)]
mod tests {
    use raft::Dice;

    use super::*;

    fn read(text: &str) -> Vec<Vec<String>> {
        ClassTable::read(text.as_bytes()).rows
    }

    #[test]
    fn tables_are_read_as_spreadsheets_save_them() {
        let expected = [vec!["Näme; \"A\"", "Code, please"], vec![""], vec!["1", "a\nb"]];
        let text = "\"Näme; \"\"A\"\"\";\"Code, please\"\r\n\r\n 1 ;\"a\r\nb\"\r\n\r\n";
        for separator in [",", ";", "\t"] {
            let text =
                text.replace("\";", &format!("\"{separator}")).replace(" 1 ;", &format!(" 1 {separator}"));
            let utf16 =
                "\u{feff}".encode_utf16().chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect();
            let latin1 = text.chars().map(|c| u8::try_from(c).unwrap()).collect();
            for bytes in [text.clone().into_bytes(), format!("\u{feff}{text}").into_bytes(), utf16, latin1] {
                assert_eq!(ClassTable::read(&bytes).rows, expected, "{text}");
            }
        }
    }

    #[test]
    fn a_remark_with_many_commas_does_not_choose_the_separator() {
        let remark = "1, 2, 3, 4, 5, 6, 7";
        assert_eq!(read(&format!("a;{remark}\nb;")), [["a", remark], ["b", ""]]);
        assert_eq!(read(&format!("a;raft1.x;{remark}")), [["a", "raft1.x", remark]]);
    }

    #[test]
    fn a_quote_that_stays_open_hides_no_row() {
        assert_eq!(read("a,\"an hour\nb,fine"), [["a", "\"an hour"], ["b", "fine"]]);
        assert_eq!(
            read("a,\"an hour\nb,\"x, y\"\nc,\"two"),
            [["a", "\"an hour"], ["b", "x, y"], ["c", "\"two"]]
        );
    }

    #[test]
    fn a_cell_is_quoted_if_necessary_and_never_a_formula() {
        let table = ClassTable::read(b"a;b");
        let cells = ["a,b", "a;b", "say \"a\"", "=1+1", "\t=1"].map(str::to_owned);
        assert_eq!(table.line(&cells), "a,b;\"a;b\";\"say \"\"a\"\"\";'=1+1;' =1");
    }

    #[test]
    fn only_a_number_that_a_spreadsheet_would_change_is_protected() {
        let written = ["4711", "0042", "12-3", "123456789012", "s0042", "=1", ""].map(as_student);
        assert_eq!(written, ["4711", "=\"0042\"", "=\"12-3\"", "=\"123456789012\"", "s0042", "'=1", ""]);
    }

    #[test]
    fn every_written_table_is_read_back_whatever_its_remarks_are() {
        for seed in 0..3_000 {
            let mut dice = Dice::new(seed);
            let separator = [',', ';', '\t'][dice.below(3) as usize];
            let mut remark = || -> String {
                let letters =
                    (0..dice.below(12)).map(|_| ['a', 'é', ',', ',', ';', '"', ' '][dice.below(7) as usize]);
                letters.collect::<String>().trim().to_owned()
            };
            let table: Vec<Vec<String>> = ["number", "1", "2", "3"]
                .map(|first| vec![first.to_owned(), "raft1.x".to_owned(), remark()])
                .into();
            let lines: Vec<String> = table.iter().map(|row| line(row.iter().cloned(), separator)).collect();
            assert_eq!(read(&lines.join("\r\n")), table, "seed {seed}");
        }
    }
}
