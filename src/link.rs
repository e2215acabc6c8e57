//! The fragment of an address that is a link: `#r1z.` followed by a packed session.

use experiment::{Session, SessionError};

/// A packed session, as it appears in an address.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SessionLink {
    /// How it is packed.
    pub packing: Packing,
    /// The packed bytes.
    pub bytes: Vec<u8>,
}

/// How a session is packed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Packing {
    /// DEFLATE (RFC 1951): `z`.
    Deflate,
    /// Not compressed, for browsers without support: `t`.
    Text,
}

/// The URL-safe alphabet of RFC 4648.
const DIGITS: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

impl SessionLink {
    /// Parses a fragment, with or without its `#`; `None` if it is not a link.
    ///
    /// # Errors
    ///
    /// If the link has another format or is incomplete.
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
            // One byte needs two digits, two need three, and three need four.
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
    // Punctuation at the end of a sentence may have become part of the link.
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

/// Settings as a query.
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

/// Adds a text to a query. Harmless characters are not encoded, to keep it readable.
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
