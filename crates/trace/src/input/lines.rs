//! Cuts a file into lines, whatever program has saved it.

use std::borrow::Cow;

use formats::utf16::Transcoder;

/// Collects chunks, which may be cut anywhere.
pub(crate) struct Lines {
    /// The maximum length of a line. The rest of a longer one is dropped.
    max_bytes: usize,
    transcoder: Transcoder,
    /// The beginning of the current line.
    line: Vec<u8>,
    /// Whether a part of the current line was dropped.
    is_cut: bool,
}

impl Default for Lines {
    fn default() -> Lines {
        // A program may write all its events as one list.
        Lines { max_bytes: 1 << 28, transcoder: Transcoder::default(), line: Vec::new(), is_cut: false }
    }
}

impl Lines {
    /// Calls `take` with each line that is complete now, without its line ending, and with whether its end was dropped.
    pub(crate) fn push(&mut self, bytes: &[u8], take: &mut impl FnMut(&str, bool)) {
        let bytes = self.transcoder.push(bytes);
        self.cut(&bytes, take);
    }

    /// Calls `take` with the last line at EOF, which may have no line ending.
    pub(crate) fn finish(mut self, take: &mut impl FnMut(&str, bool)) {
        let rest = self.transcoder.finish();
        self.cut(&rest, take);
        if !self.line.is_empty() {
            pass(&self.line, self.is_cut, take);
        }
    }

    fn cut(&mut self, mut bytes: &[u8], take: &mut impl FnMut(&str, bool)) {
        while let Some(end) = memchr::memchr(b'\n', bytes) {
            if self.line.is_empty() {
                pass(&bytes[..end], false, take);
            } else {
                self.keep(&bytes[..end]);
                pass(&self.line, std::mem::take(&mut self.is_cut), take);
                self.line.clear();
            }
            bytes = &bytes[end + 1..];
        }
        self.keep(bytes);
    }

    fn keep(&mut self, bytes: &[u8]) {
        let bytes_left = self.max_bytes - self.line.len();
        self.is_cut |= bytes_left < bytes.len();
        self.line.extend_from_slice(&bytes[..bytes.len().min(bytes_left)]);
    }
}

fn pass(line: &[u8], is_cut: bool, take: &mut impl FnMut(&str, bool)) {
    let line = line.strip_suffix(b"\r").unwrap_or(line);
    let is_plain = memchr::memchr2(b'\r', b'\x1b', line).is_none();
    // Checking first is faster.
    let line = str::from_utf8(line).map_or_else(|_| String::from_utf8_lossy(line), Cow::Borrowed);
    let line = line.trim_start_matches('\u{FEFF}');
    if is_plain {
        take(line.trim_end(), is_cut);
    } else {
        // Old programs end lines like this, and new ones show their progress with it.
        let plain = without_colors(line);
        let mut lines = plain.trim_end().split('\r').peekable();
        while let Some(line) = lines.next() {
            take(line.trim_end(), is_cut && lines.peek().is_none());
        }
    }
}

/// Terminals read `ESC [ 31 m` as a color: numbers, and a letter at the end.
fn without_colors(line: &str) -> String {
    let mut parts = line.split("\x1b[");
    let mut plain = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let code = part.find(|c: char| ('@'..='~').contains(&c)).map_or(part.len(), |end| end + 1);
        plain.push_str(&part[code..]);
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads the file in one piece, and then in two pieces, cut at every place.
    #[track_caller]
    fn check(file: &[u8], expected: &[&str]) {
        for cut in 0..=file.len() {
            let (mut lines, mut found) = (Lines::default(), Vec::new());
            let (start, end) = file.split_at(cut);
            lines.push(start, &mut |line, _| found.push(line.to_owned()));
            lines.push(end, &mut |line, _| found.push(line.to_owned()));
            lines.finish(&mut |line, _| found.push(line.to_owned()));
            assert_eq!(found, expected, "cut at {cut}");
        }
    }

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn lines_end_as_on_any_system() {
        check(b"a\nb\n", &["a", "b"]);
        check(b"a\r\nb", &["a", "b"]);
        check(b"a\rb\r", &["a", "b"]);
        check(b"\n\na", &["", "", "a"]);
        check(b"", &[]);
    }

    #[test]
    fn a_byte_order_mark_is_not_part_of_the_first_line() {
        check("\u{FEFF}é\n".as_bytes(), &["é"]);
    }

    #[test]
    fn utf_16_is_read_with_and_without_a_mark() {
        check(&utf16("\u{FEFF}a😀\r\nb", u16::to_le_bytes), &["a😀", "b"]);
        check(&utf16("\u{FEFF}a😀\r\nb", u16::to_be_bytes), &["a😀", "b"]);
        check(&utf16("a😀\r\nb", u16::to_le_bytes), &["a😀", "b"]);
    }

    #[test]
    fn damaged_characters_do_not_hide_the_rest_of_the_line() {
        check(b"\xFF\xC3a\nb", &["\u{FFFD}\u{FFFD}a", "b"]);
    }

    #[test]
    fn colors_are_removed() {
        check(b"\x1b[1;31mred\x1b[0m text\x1b[", &["red text"]);
    }

    #[test]
    fn the_end_of_a_very_long_line_is_dropped() {
        let (mut lines, mut found) = (Lines { max_bytes: 5, ..Lines::default() }, Vec::new());
        for chunk in ["abc", "def", "ghi\nj"] {
            lines.push(chunk.as_bytes(), &mut |line, is_cut| found.push((line.to_owned(), is_cut)));
        }
        lines.finish(&mut |line, is_cut| found.push((line.to_owned(), is_cut)));
        assert_eq!(found, [("abcde".to_owned(), true), ("j".to_owned(), false)]);
    }
}
