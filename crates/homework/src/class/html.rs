//! Tables in HTML. Learning platforms export them with the ending `.xls`.

/// The rows of all tables in a text. `None` if it isn't HTML with a table.
pub(super) fn rows(text: &str) -> Option<Vec<Vec<String>>> {
    let tags = text.trim_start().strip_prefix('<')?.split('<');
    let mut rows: Vec<Vec<String>> = Vec::new();
    let mut is_in_cell = false;
    for (tag, words) in tags.map(|piece| piece.split_once('>').unwrap_or(("", piece))) {
        let name =
            tag.split_whitespace().next().unwrap_or_default().trim_end_matches('/').to_ascii_lowercase();
        match (&*name, rows.last_mut()) {
            ("tr", _) => {
                rows.push(Vec::new());
                is_in_cell = false;
            }
            ("td" | "th", Some(row)) => {
                row.push(String::new());
                is_in_cell = true;
            }
            ("/td" | "/th" | "/tr" | "/table", _) => is_in_cell = false,
            _ => {}
        }
        if let Some(cell) = rows.last_mut().and_then(|row| row.last_mut()).filter(|_| is_in_cell) {
            cell.extend(matches!(&*name, "br" | "p" | "div").then_some(' '));
            *cell += &unescaped(words);
        }
    }
    let cells = |row: Vec<String>| {
        row.iter().map(|cell| cell.split_whitespace().collect::<Vec<_>>().join(" ")).collect()
    };
    rows.iter().any(|row| !row.is_empty()).then(|| rows.into_iter().map(cells).collect())
}

/// A text without its entities. One that is unknown stays.
fn unescaped(text: &str) -> String {
    let mut parts = text.split('&');
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, after) = part.split_once(';').unwrap_or(("", part));
        let code = match name.strip_prefix("#x") {
            Some(digits) => u32::from_str_radix(digits, 16).ok(),
            None => name.strip_prefix('#').and_then(|digits| digits.parse().ok()),
        };
        let character = match name {
            "amp" => Some('&'),
            "lt" => Some('<'),
            "gt" => Some('>'),
            "quot" => Some('"'),
            "apos" => Some('\''),
            "nbsp" => Some(' '),
            _ => code.and_then(char::from_u32),
        };
        plain.push(character.unwrap_or('&'));
        plain += if character.is_some() { after } else { part };
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::rows;

    #[test]
    fn the_cells_have_no_tags_and_the_rest_of_the_page_is_left_out() {
        let page = "<!doctype html><style>td { color: red }</style><h1>Class</h1><TABLE>\n<tr><th>name<th>code</tr>\n\
            <tr><td align=\"left\"><b>Ada</b>&nbsp;&amp; Bo<br/>L&#246;w</td> <td>raft1.<wbr>x</td></table>the end";
        assert_eq!(rows(page).unwrap(), [["name", "code"], ["Ada & Bo Löw", "raft1.x"]]);
    }

    #[test]
    fn a_table_with_html_in_a_cell_is_no_page() {
        for text in ["4711,<table><tr><td>raft1.x</td></tr></table>", "<ada@example.org>,<p>raft1.x</p>"] {
            assert_eq!(rows(text), None, "{text}");
        }
    }
}
