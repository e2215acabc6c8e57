//! Reads the cells of an Excel workbook (`.xlsx`): a zip archive with an XML file for each sheet.

use formats::zip;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};

/// The largest table that is read, and the most that the sheets of a workbook may have together.
const MAX_BYTES: usize = 50_000_000;
/// The most cells and rows of a table together, because an empty one needs far more memory than its byte.
const MAX_CELLS: usize = 5_000_000;
const TOO_LARGE: &str =
    "it is too large: a table can have 50 MB and 5 million cells. Keep only the students and their codes";
/// How many times larger than a workbook its sheets can be. Those of Excel are about ten times larger.
const MAX_PACKING: usize = 200;
/// How many times larger than the sheets their table can be. Many cells can name one long text.
const MAX_GROWTH: usize = 20;
const TOO_REPETITIVE: &str = "the workbook repeats its texts too often. Save it as CSV";
/// Cells further to the right are read, too, but without the empty ones before.
const MAX_COLUMNS: usize = 200;
/// The most empty rows in a row that keep their place. They only matter for the numbers of the rows in the results.
const MAX_GAP: usize = 100;

/// The table in a file, as text: a workbook becomes CSV, and any other file stays as it is.
///
/// # Errors
///
/// What kind of file it is, and what to do.
pub fn table_of(file: Vec<u8>) -> Result<Vec<u8>, &'static str> {
    // The first file in such an archive is its media type, not compressed.
    let is_open_document =
        file.get(30..).is_some_and(|rest| rest.starts_with(b"mimetypeapplication/vnd.oasis"));
    let table = match file[..] {
        _ if MAX_BYTES < file.len() => Err(TOO_LARGE),
        [b'P', b'K', 3, 4, ..] if is_open_document => {
            Err("it is an OpenDocument file (.ods). Save it as .xlsx or CSV")
        }
        [b'P', b'K', 3, 4, ..] => table(&file).map(String::into_bytes),
        [0xd0, 0xcf, 0x11, 0xe0, ..] => Err(
            "it is an old workbook (.xls), or has a password. Save it as .xlsx or CSV, without a password",
        ),
        _ => Ok(file),
    }?;
    let cells = table.iter().filter(|byte| b",;\t\n\r<".contains(byte)).count();
    if MAX_CELLS < cells { Err(TOO_LARGE) } else { Ok(table) }
}

/// The cells of all sheets as CSV.
fn table(file: &[u8]) -> Result<String, &'static str> {
    let parts = unpack(file)?;
    let limit = MAX_BYTES.min(MAX_GROWTH.saturating_mul(parts.iter().map(|(_, xml)| xml.len()).sum()));
    let shared: Vec<String> = match parts.iter().find(|(name, _)| name.ends_with("sharedStrings.xml")) {
        Some((_, xml)) => elements(xml, "si").map(|(_, text)| cell_text(text)).collect(),
        None => Vec::new(),
    };
    let sheets: Vec<&String> =
        parts.iter().filter(|(name, _)| name.starts_with("xl/worksheets/")).map(|(_, xml)| xml).collect();
    if sheets.is_empty() {
        return Err("it isn't an Excel workbook. Save the table as CSV");
    }
    let mut table = String::new();
    for sheet in sheets {
        let mut previous: usize = 0;
        for (head, row) in elements(sheet, "row") {
            // Empty rows are left out, but the results name the row.
            let number = attribute(head, "r")
                .and_then(|number| number.parse().ok())
                .unwrap_or(previous.saturating_add(1));
            table += &"\n".repeat(number.saturating_sub(previous).saturating_sub(1).min(MAX_GAP));
            let room = limit.checked_sub(table.len());
            table += &room.and_then(|room| line(row, &shared, room)).ok_or(if limit == MAX_BYTES {
                TOO_LARGE
            } else {
                TOO_REPETITIVE
            })?;
            previous = number;
        }
    }
    Ok(table)
}

/// A row as CSV. `None` if its texts have more bytes than there is room for.
fn line(row: &str, shared: &[String], mut room: usize) -> Option<String> {
    let mut cells: Vec<String> = Vec::new();
    for (head, content) in elements(row, "c") {
        let letters = attribute(head, "r").unwrap_or_default().bytes().take_while(u8::is_ascii_uppercase);
        let column = letters.fold(0, |column: usize, letter| {
            column.saturating_mul(26).saturating_add(usize::from(letter - b'A') + 1)
        });
        while cells.len() + 1 < column.min(MAX_COLUMNS) {
            cells.push(String::new());
        }
        let value = || elements(content, "v").map(|(_, value)| unescaped(value)).collect::<String>();
        cells.push(match attribute(head, "t") {
            Some("s") => {
                value().parse().ok().and_then(|at: usize| shared.get(at).cloned()).unwrap_or_default()
            }
            Some("inlineStr") => cell_text(content),
            _ => value(),
        });
        room = room.checked_sub(cells.last()?.len())?;
    }
    let cells: Vec<String> = cells.iter().map(|cell| format!("\"{}\"", cell.replace('"', "\"\""))).collect();
    Some(cells.join(",") + "\n")
}

/// The text in a cell, without the pronunciation of Japanese words after it.
fn cell_text(text: &str) -> String {
    let text = text.split("<rPh").next().unwrap_or_default();
    elements(text, "t").map(|(_, text)| unescaped(text)).collect()
}

/// The attributes and the content of all elements with this name.
fn elements<'a>(xml: &'a str, name: &str) -> impl Iterator<Item = (&'a str, &'a str)> {
    let (start, end) = (format!("<{name}"), format!("</{name}>"));
    let mut rest = xml;
    std::iter::from_fn(move || {
        loop {
            let at = rest.find(&start)? + start.len();
            rest = &rest[at..];
            // `<c` begins `<cols>`, too.
            if rest.starts_with([' ', '\n', '\r', '\t', '>', '/']) {
                let (head, content) = rest.split_once('>')?;
                if let Some(head) = head.strip_suffix('/') {
                    rest = content;
                    return Some((head, ""));
                }
                let (content, after) = content.split_once(&end)?;
                rest = after;
                return Some((head, content));
            }
        }
    })
}

fn attribute<'a>(head: &'a str, name: &str) -> Option<&'a str> {
    let (_, value) = head.split_once(&format!(" {name}=\""))?;
    value.split('"').next()
}

/// A text of XML or HTML without its entities. One that is unknown stays.
pub(crate) fn unescaped(text: &str) -> String {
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

/// The names and texts of the XML files with cells.
fn unpack(file: &[u8]) -> Result<Vec<(String, String)>, &'static str> {
    const DAMAGED: &str = "the workbook is damaged. Save it again, as .xlsx or CSV";
    let mut room = MAX_BYTES.min(MAX_PACKING.saturating_mul(file.len()));
    let too_much = if room == MAX_BYTES { TOO_LARGE } else { TOO_REPETITIVE };
    let mut unpacked = Vec::new();
    let has_cells = |name: &str| {
        name.ends_with(".xml") && (name.starts_with("xl/worksheets/") || name == "xl/sharedStrings.xml")
    };
    for zip::File { name, is_stored, data } in zip::files(file, has_cells).ok_or(DAMAGED)? {
        let bytes = if is_stored { Ok(data.to_vec()) } else { decompress_to_vec_with_limit(data, room) };
        let bytes = bytes
            .map_err(|error| if error.status == TINFLStatus::HasMoreOutput { too_much } else { DAMAGED })?;
        // Several names can lead to the same data.
        room = room.checked_sub(bytes.len().max(data.len())).ok_or(too_much)?;
        // Some programs write a prefix before each name.
        unpacked.push((name, String::from_utf8_lossy(&bytes).replace("<x:", "<").replace("</x:", "</")));
    }
    Ok(unpacked)
}

#[cfg(test)]
mod tests {
    use super::table_of;

    /// A workbook with one sheet in zip64: all sizes and offsets are marked, and stand elsewhere.
    fn zip64(sheet: &str) -> Vec<u8> {
        let (name, wide) = (b"xl/worksheets/sheet1.xml", |number: usize| (number as u64).to_le_bytes());
        let mut file = [&b"PK\x03\x04"[..], &[0; 22], &[24, 0, 0, 0], name, sheet.as_bytes()].concat();
        let directory = file.len();
        file.extend(
            [&b"PK\x01\x02"[..], &[0; 16], &[255; 8], &[24, 0, 33, 0], &[0; 10], &[255; 4], name].concat(),
        );
        file.extend(
            [&[7, 0, 1, 0, 9, 1, 0, 24, 0][..], &wide(sheet.len()), &wide(sheet.len()), &wide(0)].concat(),
        );
        let end = file.len();
        file.extend(
            [&b"PK\x06\x06"[..], &[0; 28], &wide(1), &wide(end - directory), &wide(directory)].concat(),
        );
        file.extend([&b"PK\x06\x07"[..], &[0; 4], &wide(end), &[1, 0, 0, 0]].concat());
        file.extend([&b"PK\x05\x06"[..], &[255; 16], &[0; 2]].concat());
        file
    }

    const SHEET: &str =
        r#"<row><c t="inlineStr"><is><t>山田</t><rPh><t>ヤマダ</t></rPh></is></c><c><v>7</v></c></row>"#;

    #[test]
    fn a_workbook_from_java_is_read_without_the_readings_of_japanese_names() {
        assert_eq!(table_of(zip64(SHEET)), Ok("\"山田\",\"7\"\n".into()));
    }

    #[test]
    fn no_damage_to_a_workbook_causes_a_panic() {
        let file = zip64(SHEET);
        for at in 4..file.len() {
            assert!(table_of(file[..at].to_vec()).is_err() || file.len() - at <= 18, "cut at {at}");
            for byte in [0, 127, 255] {
                let _ = table_of([&file[..at], &[byte], &file[at + 1..]].concat());
            }
        }
    }

    #[test]
    fn a_shared_text_is_copied_only_as_far_as_there_is_room() {
        let (row, shared) = ("<c t=\"s\"><v>0</v></c>".repeat(3), ["a".repeat(10)]);
        assert_eq!([29, 30].map(|room| super::line(&row, &shared, room).is_some()), [false, true]);
    }

    #[test]
    fn a_table_with_too_many_cells_is_refused_with_the_limit() {
        assert!(table_of(vec![b','; 5_000_001]).is_err_and(|why| why.contains("5 million cells")));
    }

    #[test]
    fn other_spreadsheets_are_named_with_what_to_do() {
        let open = [&b"PK\x03\x04"[..], &[0; 26], b"mimetypeapplication/vnd.oasis.opendocument.spreadsheet"]
            .concat();
        for (file, kind) in [(open, ".ods"), (b"\xd0\xcf\x11\xe0".to_vec(), ".xls")] {
            assert!(table_of(file).is_err_and(|why| why.contains(kind) && why.contains("Save it as")));
        }
    }
}
