//! Reads the directory of a zip archive.

/// The first bytes of an archive.
pub const MAGIC: &[u8] = b"PK\x03\x04";

/// A file in an archive.
#[derive(Debug)]
pub struct File<'a> {
    /// Its path.
    pub name: String,
    /// Whether it isn't compressed.
    pub is_stored: bool,
    /// Its bytes, usually compressed with DEFLATE. Several files can have the same ones.
    pub data: &'a [u8],
}

/// The files in an archive whose names are wanted, unless the directory or one of them is damaged.
pub fn files(file: &[u8], is_wanted: fn(&str) -> bool) -> Option<Vec<File<'_>>> {
    // In wasm, a larger number is outside of any file, too.
    let number = |at: usize, bytes: usize| {
        let bytes = file.get(at..at.checked_add(bytes)?)?;
        Some(
            bytes.iter().rev().fold(0, |number: usize, byte| number.saturating_mul(256) | usize::from(*byte)),
        )
    };
    let read_offset = |at, bytes| number(at, bytes).filter(|offset| *offset < file.len());
    // The directory is at the end, before a comment. In zip64, as Java writes it, a second end has the real numbers.
    let end = file.windows(4).rposition(|bytes| bytes == b"PK\x05\x06")?;
    let (count, mut at) = match end.checked_sub(20).filter(|at| file[*at..].starts_with(b"PK\x06\x07")) {
        Some(locator) => {
            read_offset(locator + 8, 8).and_then(|end| number(end + 32, 8).zip(read_offset(end + 48, 8)))?
        }
        None => (number(end + 10, 2)?, read_offset(end + 16, 4)?),
    };
    let mut files = Vec::new();
    for _ in 0..count {
        let [name_length, more, comment] = [28, 30, 32].map(|offset| number(at + offset, 2));
        let extra = at + 46 + name_length?;
        let (name, next) = (String::from_utf8_lossy(file.get(at + 46..extra)?).into_owned(), extra + more?);
        // Zip64 has the size, the compressed size and the start in an extra field with the id 1, as far as they are marked.
        let mut wide = extra;
        while wide < next && number(wide, 2)? != 1 {
            wide += 4 + number(wide + 2, 2)?;
        }
        let [_, size, start] = [24, 20, 42].map(|offset| match number(at + offset, 4)? {
            0xffff_ffff => {
                wide += 8;
                read_offset(wide - 4, 8)
            }
            narrow => Some(narrow).filter(|narrow| *narrow < file.len()),
        });
        if is_wanted(&name) {
            let (size, start) = (size?, start?);
            let data = start + 30 + number(start + 26, 2)? + number(start + 28, 2)?;
            let data = file.get(data..data.checked_add(size)?)?;
            files.push(File { name, is_stored: number(at + 10, 2)? == 0, data });
        }
        at = next + comment?;
    }
    Some(files)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_damaged_file_that_is_not_wanted_does_no_harm() {
        let entry = |name: u8, size: u8| {
            let mut entry = [0; 47];
            (entry[20], entry[28], entry[46]) = (size, 1, name);
            entry
        };
        let end = b"PK\x05\x06\0\0\0\0\0\0\x02\0\0\0\0\0\x1f\0\0\0";
        let archive = [&[0; 30][..], b"x", &entry(b'a', 255), &entry(b'b', 1), end].concat();
        assert_eq!(super::files(&archive, |name| name == "b").unwrap()[0].data, b"x");
        assert!(super::files(&archive, |_| true).is_none());
    }
}
