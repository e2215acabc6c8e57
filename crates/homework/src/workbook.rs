//! Reads the cells of an Excel workbook (`.xlsx`): a zip archive with an XML file for each sheet.

use formats::zip;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use quick_xml::Reader;
use quick_xml::escape::unescape;
use quick_xml::events::{BytesStart, Event};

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
const DAMAGED: &str = "the workbook is damaged. Save it again, as .xlsx or CSV";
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
    let mut shared = Vec::new();
    if let Some((_, xml)) = parts.iter().find(|(name, _)| name.ends_with("sharedStrings.xml")) {
        let mut xml = Xml::new(xml);
        while xml.find("si", "sst")?.is_some() {
            shared.push(xml.text("si")?);
        }
    }
    let sheets: Vec<&String> =
        parts.iter().filter(|(name, _)| name.starts_with("xl/worksheets/")).map(|(_, xml)| xml).collect();
    if sheets.is_empty() {
        return Err("it isn't an Excel workbook. Save the table as CSV");
    }
    let mut table = String::new();
    for sheet in sheets {
        let (mut xml, mut previous) = (Xml::new(sheet), 0_usize);
        while let Some(row) = xml.find("row", "sheetData")? {
            // Empty rows are left out, but the results name the row.
            let number = attribute(&row, "r").parse().unwrap_or(previous.saturating_add(1));
            table += &"\n".repeat(number.saturating_sub(previous).saturating_sub(1).min(MAX_GAP));
            let too_much = if limit == MAX_BYTES { TOO_LARGE } else { TOO_REPETITIVE };
            table +=
                &line(&mut xml, &shared, limit.checked_sub(table.len()).ok_or(too_much)?)?.ok_or(too_much)?;
            previous = number;
        }
    }
    Ok(table)
}

/// The rest of a row as CSV. `None` if its texts have more bytes than there is room for.
fn line(xml: &mut Xml, shared: &[String], mut room: usize) -> Result<Option<String>, &'static str> {
    let mut cells: Vec<String> = Vec::new();
    while let Some(cell) = xml.find("c", "row")? {
        let letters = attribute(&cell, "r").into_bytes().into_iter().take_while(u8::is_ascii_uppercase);
        let column = letters.fold(0, |column: usize, letter| {
            column.saturating_mul(26).saturating_add(usize::from(letter - b'A') + 1)
        });
        while cells.len() + 1 < column.min(MAX_COLUMNS) {
            cells.push(String::new());
        }
        let own = xml.text("c")?;
        let text = match &*attribute(&cell, "t") {
            "s" => own.parse().ok().and_then(|at: usize| shared.get(at)).map_or("", String::as_str),
            _ => &own,
        };
        let Some(left) = room.checked_sub(text.len()) else { return Ok(None) };
        room = left;
        cells.push(text.replace('"', "\"\""));
    }
    let cells: Vec<String> = cells.iter().map(|cell| format!("\"{cell}\"")).collect();
    Ok(Some(cells.join(",") + "\n"))
}

/// Reads a file from its beginning to its end, without a tree: a sheet can have millions of cells. Prefixes of names are ignored.
struct Xml<'a>(Reader<&'a [u8]>);

impl<'a> Xml<'a> {
    fn new(text: &'a str) -> Xml<'a> {
        let mut reader = Reader::from_str(text);
        reader.config_mut().expand_empty_elements = true;
        Xml(reader)
    }

    /// The next element that begins before `parent` ends.
    fn next(&mut self, parent: &str) -> Result<Option<BytesStart<'a>>, &'static str> {
        loop {
            match self.0.read_event().or(Err(DAMAGED))? {
                Event::Start(element) => return Ok(Some(element)),
                Event::End(element) if element.local_name().as_ref() == parent.as_bytes() => return Ok(None),
                Event::Eof => return Ok(None),
                _ => {}
            }
        }
    }

    /// The next such element with this name.
    fn find(&mut self, name: &str, parent: &str) -> Result<Option<BytesStart<'a>>, &'static str> {
        loop {
            let next = self.next(parent)?;
            if next.as_ref().is_none_or(|element| element.local_name().as_ref() == name.as_bytes()) {
                return Ok(next);
            }
        }
    }

    /// The value or the text up to the end of `parent`, without the pronunciation of Japanese words.
    fn text(&mut self, parent: &str) -> Result<String, &'static str> {
        let mut text = String::new();
        while let Some(element) = self.next(parent)? {
            match element.local_name().as_ref() {
                b"v" | b"t" => {
                    text += &unescape(&self.0.read_text(element.name()).or(Err(DAMAGED))?).or(Err(DAMAGED))?
                }
                b"rPh" => _ = self.0.read_to_end(element.name()).or(Err(DAMAGED))?,
                _ => {}
            }
        }
        Ok(text)
    }
}

/// The value of an attribute, or nothing.
fn attribute(element: &BytesStart, name: &str) -> String {
    let found = element.try_get_attribute(name).ok().flatten();
    found.map_or(String::new(), |found| String::from_utf8_lossy(&found.value).into_owned())
}

/// The names and texts of the XML files with cells.
fn unpack(file: &[u8]) -> Result<Vec<(String, String)>, &'static str> {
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
        unpacked.push((name, String::from_utf8_lossy(&bytes).into_owned()));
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
        assert_eq!(
            [29, 30].map(|room| super::line(&mut super::Xml::new(&row), &shared, room).unwrap().is_some()),
            [false, true]
        );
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
