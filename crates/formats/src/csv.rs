//! Tables with a sign between their cells (RFC 4180), as people and programs really write them.
//!
//! The usual libraries let a quote that isn't closed swallow all later rows. Here it is an ordinary character, because one careless
//! remark must not hide the rest of a class.

/// The signs that spreadsheets put between cells.
pub const SEPARATORS: [char; 3] = [',', ';', '\t'];

/// The cells of each row, with their spaces. Lines end with `\n`. There is at least one row, and each has at least one cell.
#[must_use]
pub fn rows(mut text: &str, separator: char) -> Vec<Vec<String>> {
    let mut rows = Vec::new();
    let mut row = Vec::new();
    loop {
        let (cell, rest) = quoted_cell(text, separator).unwrap_or_else(|| {
            let (cell, rest) = text.split_at(text.find([separator, '\n']).unwrap_or(text.len()));
            (cell.to_owned(), rest)
        });
        row.push(cell);
        if !rest.starts_with(separator) {
            rows.push(std::mem::take(&mut row));
        }
        let Some(rest) = rest.strip_prefix([separator, '\n']) else { return rows };
        text = rest;
    }
}

/// The cells of one line, for a reader that sees no more. Its last cell may go on in the next line.
#[must_use]
pub fn cells(line: &str, separator: char) -> Vec<String> {
    let line = line.trim_end_matches('\r');
    let has_open_cell = line.matches('"').count() % 2 == 1
        && line.split(separator).any(|cell| cell.starts_with('"') && cell.matches('"').count() % 2 == 1);
    rows(&[line, if has_open_cell { "\"" } else { "" }].concat(), separator).swap_remove(0)
}

/// The content of the quoted cell at the start of a text, and what follows it.
fn quoted_cell(text: &str, separator: char) -> Option<(String, &str)> {
    let inside = text.trim_start_matches(' ').strip_prefix('"')?;
    let mut end = inside.find('"')?;
    while inside[end + 1..].starts_with('"') {
        end += 2 + inside[end + 2..].find('"')?;
    }
    let rest = inside[end + 1..].trim_start_matches(' ');
    let ends_cell = rest.is_empty() || rest.starts_with([separator, '\n']);
    ends_cell.then(|| (inside[..end].replace("\"\"", "\""), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quoted_cell_may_have_separators_quotes_and_lines() {
        assert_eq!(rows("a,\"b, \"\"c\"\"\nd\"\n,", ','), [["a", "b, \"c\"\nd"], ["", ""]]);
    }

    #[test]
    fn a_single_line_keeps_the_beginning_of_a_cell_that_goes_on() {
        assert_eq!(cells("a,\"panic: b, c\r", ','), ["a", "panic: b, c"]);
        assert_eq!(cells("a,3\" disk", ','), ["a", "3\" disk"]);
    }
}
