//! Tables as spreadsheets save them.

/// A table with its rows, including empty ones.
pub(super) struct ClassTable {
    pub(super) rows: Vec<Vec<String>>,
    separator: char,
}

impl ClassTable {
    /// Reads a table in UTF-8, UTF-16 or Latin-1, with commas, semicolons or tabs.
    pub(super) fn read(bytes: &[u8]) -> ClassTable {
        let text = decoded(bytes);
        let outside_quotes = || text.split('"').step_by(2);
        let count =
            |separator: &char| outside_quotes().map(|text| text.matches(*separator).count()).sum::<usize>();
        let separator = [',', ';', '\t'].into_iter().max_by_key(count).unwrap_or(',');
        ClassTable { rows: rows(&text, separator), separator }
    }

    /// A row in the same format.
    pub(super) fn line(&self, cells: &[String]) -> String {
        let cell = |cell: &String| {
            // Otherwise, a student could send a formula.
            let is_formula = cell.starts_with(['=', '+', '-', '@']);
            let cell =
                format!("{}{}", if is_formula { "'" } else { "" }, cell.replace(char::is_control, " "));
            let is_plain = !cell.contains(['"', self.separator]);
            if is_plain { cell } else { format!("\"{}\"", cell.replace('"', "\"\"")) }
        };
        cells.iter().map(cell).collect::<Vec<_>>().join(&self.separator.to_string())
    }
}

fn decoded(bytes: &[u8]) -> String {
    formats::utf16::decode(bytes).unwrap_or_else(|| match bytes {
        [0xef, 0xbb, 0xbf, rest @ ..] => String::from_utf8_lossy(rest).into_owned(),
        _ => str::from_utf8(bytes)
            .map_or_else(|_| bytes.iter().copied().map(char::from).collect(), str::to_owned),
    })
}

fn rows(text: &str, separator: char) -> Vec<Vec<String>> {
    let (mut rows, mut row, mut cell, mut is_quoted) = (Vec::new(), Vec::new(), String::new(), false);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let mut chars = text.trim_end().chars().peekable();
    while let Some(c) = chars.next() {
        match c {
            '"' if is_quoted && chars.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' if is_quoted || cell.trim().is_empty() => is_quoted = !is_quoted,
            c if is_quoted => cell.push(c),
            c if c == separator || c == '\n' => {
                row.push(std::mem::take(&mut cell).trim().to_owned());
                if c == '\n' {
                    rows.push(std::mem::take(&mut row));
                }
            }
            c => cell.push(c),
        }
    }
    row.push(cell.trim().to_owned());
    rows.push(row);
    rows
}

#[cfg(test)]
mod tests {
    use super::ClassTable;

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
    fn a_cell_is_quoted_if_necessary_and_never_a_formula() {
        let table = ClassTable::read(b"a;b");
        let cells = ["a,b", "a;b", "say \"a\"", "=1+1"].map(str::to_owned);
        assert_eq!(table.line(&cells), "a,b;\"a;b\";\"say \"\"a\"\"\";'=1+1");
    }
}
