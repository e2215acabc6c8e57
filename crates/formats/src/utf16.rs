//! UTF-16, which PowerShell writes when it redirects output, and Excel when it saves *Unicode text*.

use std::borrow::Cow;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Encoding {
    Other,
    LittleEndian,
    BigEndian,
}

impl Encoding {
    /// Without a byte-order mark, the zero next to a first ASCII character shows that it is UTF-16.
    fn detect(start: &[u8]) -> Encoding {
        match start {
            [0xff, 0xfe, ..] | [1..=255, 0, ..] => Encoding::LittleEndian,
            [0xfe, 0xff, ..] | [0, 1..=255, ..] => Encoding::BigEndian,
            _ => Encoding::Other,
        }
    }

    fn units(self, bytes: &[u8]) -> Vec<u16> {
        let unit = if self == Encoding::BigEndian { u16::from_be_bytes } else { u16::from_le_bytes };
        bytes.as_chunks().0.iter().copied().map(unit).collect()
    }
}

/// Decodes a whole file, without its byte-order mark. `None` if it isn't UTF-16.
#[must_use]
pub fn decode(file: &[u8]) -> Option<String> {
    let units = Some(Encoding::detect(file)).filter(|encoding| *encoding != Encoding::Other)?.units(file);
    Some(String::from_utf16_lossy(units.strip_prefix(&[0xfeff]).unwrap_or(&units)))
}

/// Converts a stream to UTF-8 if it is UTF-16, and passes any other through. A byte-order mark is kept.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Transcoder {
    /// `None` until two bytes have arrived.
    encoding: Option<Encoding>,
    /// The first byte of the stream, or the beginning of a character.
    pending: Vec<u8>,
}

impl Transcoder {
    /// Converts the next chunk, which may end anywhere.
    pub fn push<'a>(&mut self, chunk: &'a [u8]) -> Cow<'a, [u8]> {
        let bytes = match std::mem::take(&mut self.pending) {
            pending if pending.is_empty() => Cow::Borrowed(chunk),
            pending => Cow::Owned([&pending, chunk].concat()),
        };
        if self.encoding.is_none() && bytes.len() < 2 {
            self.pending = bytes.into_owned();
            return Cow::default();
        }
        let encoding = *self.encoding.get_or_insert(Encoding::detect(&bytes));
        if encoding == Encoding::Other {
            return bytes;
        }
        let mut units = encoding.units(&bytes);
        // The second half of a surrogate pair is in the next chunk.
        units.pop_if(|unit| (0xd800..0xdc00).contains(unit));
        self.pending = bytes[2 * units.len()..].to_vec();
        Cow::Owned(String::from_utf16_lossy(&units).into_bytes())
    }

    /// Returns the bytes that are left at EOF.
    pub fn finish(&mut self) -> Vec<u8> {
        std::mem::take(&mut self.pending)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_byte_orders_are_decoded_with_or_without_a_mark_wherever_a_chunk_ends() {
        for text in ["a😀é", "\u{feff}a😀é"] {
            for bytes in [u16::to_le_bytes, u16::to_be_bytes] {
                let file: Vec<u8> = text.encode_utf16().flat_map(bytes).collect();
                assert_eq!(decode(&file).as_deref(), Some("a😀é"));
                for (start, end) in (0..=file.len()).map(|cut| file.split_at(cut)) {
                    let mut stream = Transcoder::default();
                    assert_eq!([stream.push(start), stream.push(end)].concat(), text.as_bytes());
                }
            }
        }
    }

    #[test]
    fn other_encodings_pass_through() {
        assert_eq!(decode("aé".as_bytes()), None);
        let mut stream = Transcoder::default();
        assert_eq!([stream.push(b"a"), stream.push(b"\xe9")].concat(), b"a\xe9");
        let mut stream = Transcoder::default();
        assert_eq!([stream.push(b"a").into_owned(), stream.finish()].concat(), b"a");
    }
}
