//! The format of shared links: a URL fragment that consists of `#r1z.` followed by a saved run (a session), compressed and Base64-encoded.

use experiment::{Session, SessionError};

/// A saved run (a session), as it is stored in the URL fragment of a shared link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SessionLink {
    /// Whether the bytes are compressed.
    pub packing: Packing,
    /// The session's text, compressed as `packing` says.
    pub bytes: Vec<u8>,
}

/// Whether the saved run in a link is compressed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Packing {
    /// Compressed with DEFLATE (RFC 1951). Marked with `z` in the link.
    Deflate,
    /// Uncompressed, for browsers that can't compress. Marked with `t` in the link.
    Text,
}

/// The URL-safe Base64 alphabet of RFC 4648.
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

impl SessionLink {
    /// Parses a URL fragment, with or without its `#`. Returns `None` if the fragment doesn't have the format of a shared link.
    ///
    /// # Errors
    ///
    /// Fails if the link uses another format version, or is damaged or incomplete.
    pub fn read(fragment: &str) -> Option<Result<SessionLink, SessionError>> {
        let rest = fragment.trim_start_matches('#').strip_prefix('r')?;
        let payload = rest.trim_start_matches(|c: char| c.is_ascii_digit());
        let format: u32 = rest[..rest.len() - payload.len()].parse().ok()?;
        if format != Session::FORMAT {
            return Some(Err(SessionError::OtherFormat(format)));
        }
        Some(read_packed(payload).ok_or(SessionError::Damaged))
    }

    /// The fragment, with its `#`.
    pub fn write(&self) -> String {
        let letter = match self.packing {
            Packing::Deflate => 'z',
            Packing::Text => 't',
        };
        let mut text = format!("#r{}{letter}.", Session::FORMAT);
        for three in self.bytes.chunks(3) {
            let bits =
                three.iter().chain(&[0, 0]).take(3).fold(0, |bits, byte| bits << 8 | usize::from(*byte));
            // Base64 without padding: a group of n bytes needs n + 1 digits.
            let digits = [18, 12, 6, 0].map(|shift| char::from(DIGITS[bits >> shift & 63]));
            text.extend(&digits[..=three.len()]);
        }
        text
    }
}

fn read_packed(payload: &str) -> Option<SessionLink> {
    let (letter, digits) = payload.split_once('.')?;
    let packing = match letter {
        "z" => Packing::Deflate,
        "t" => Packing::Text,
        _ => return None,
    };
    // Ignore trailing punctuation, which may have been copied with a link that ended a sentence.
    let digits = digits.trim_end_matches(|c: char| digit(c as u32).is_none());
    let mut bytes = Vec::new();
    for four in digits.as_bytes().chunks(4) {
        let mut bits = 0;
        for byte in four {
            bits = bits << 6 | digit(u32::from(*byte))?;
        }
        bits <<= 6 * (4 - four.len());
        bytes.extend((1..four.len()).map(|index| (bits >> (24 - 8 * index)) as u8));
    }
    Some(SessionLink { packing, bytes })
}

fn digit(code: u32) -> Option<u32> {
    DIGITS.iter().position(|digit| u32::from(*digit) == code).map(|index| index as u32)
}

/// Formats settings as a URL query string.
pub fn query<'a>(settings: impl Iterator<Item = (&'static str, &'a str)>) -> String {
    let mut query = String::new();
    for (name, value) in settings {
        if !query.is_empty() {
            query.push('&');
        }
        query.push_str(name);
        if !value.is_empty() {
            query.push('=');
            encode(value, &mut query);
        }
    }
    query
}

/// Percent-encodes `text` and appends it to a query string. Safe characters stay as they are, to keep the query readable.
pub(crate) fn encode(text: &str, out: &mut String) {
    for byte in text.bytes() {
        match byte {
            b' ' => out.push('+'),
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'.' | b'_' | b'/' | b':' | b',' => {
                out.push(char::from(byte));
            }
            _ => *out += &format!("%{byte:02X}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_link_survives_printing_and_parsing() {
        for length in 0..70 {
            for packing in [Packing::Deflate, Packing::Text] {
                let bytes = (0..length).map(|index: u32| (index * 37 + length * 101) as u8).collect();
                let link = SessionLink { packing, bytes };
                let text = link.write();
                assert_eq!(SessionLink::read(&text), Some(Ok(link.clone())), "{text}");
                assert_eq!(SessionLink::read(&format!("{text}).")), Some(Ok(link)), "the end of a sentence");
            }
        }
        let link = SessionLink { packing: Packing::Text, bytes: b"raft?>~".to_vec() };
        assert_eq!(link.write(), "#r1t.cmFmdD8-fg");
    }

    #[test]
    fn other_fragments_are_ignored_and_broken_links_are_errors() {
        for fragment in ["", "#", "#main", "#r", "#raft", "#1", "#rx1z.AAAA", "#r99999999999z.AA"] {
            assert_eq!(SessionLink::read(fragment), None, "{fragment}");
        }
        for fragment in ["#r1", "#r1z", "#r1x.AAAA", "#r1.AAAA", "#r1z.AA!AA", "#r1zz.AAAA", "#r1z.ÄAA"] {
            assert_eq!(SessionLink::read(fragment), Some(Err(SessionError::Damaged)), "{fragment}");
        }
        assert_eq!(SessionLink::read("#r2q!"), Some(Err(SessionError::OtherFormat(2))));
    }
}
