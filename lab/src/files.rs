//! Reads logs, which may be compressed.

use std::io::{ErrorKind, Read};

use flate2::bufread::MultiGzDecoder;

use crate::platform::Platform;

/// The size limit of a decompressed log, which is untrusted input.
const MAX_BYTES: u64 = 2_000_000_000;
/// The first bytes of each member of a gzip file.
const GZIP_MAGIC: &[u8] = b"\x1f\x8b";
/// The length of a member's header without its optional fields.
const GZIP_HEADER_BYTES: usize = 10;

/// What a file has, after decompression.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Content {
    pub(crate) bytes: Vec<u8>,
    /// Whether it is a gzip file whose end is missing.
    pub(crate) is_cut_off: bool,
}

/// The bytes of [`read_content`].
pub(crate) fn read_log(name: &str, platform: &dyn Platform) -> Result<Vec<u8>, String> {
    read_content(name, platform).map(|content| content.bytes)
}

/// Reads a file, and decompresses it if it is gzip. `-` is standard input.
pub(crate) fn read_content(name: &str, platform: &dyn Platform) -> Result<Content, String> {
    let mut bytes = Vec::new();
    let read = platform.open(name).and_then(|mut source| source.read_to_end(&mut bytes));
    read.map_err(|why| format!("can't read this file: {why}"))?;
    match incident::other_packing(name, &bytes) {
        Some(why) => Err(why),
        None if bytes.starts_with(GZIP_MAGIC) => gunzip(&bytes, MAX_BYTES),
        None => Ok(Content { bytes, is_cut_off: false }),
    }
}

/// Decompresses all members of a gzip file, and verifies their checksums. It ignores padding after the last member, and
/// reads a log that is still being written as far as it goes.
fn gunzip(file: &[u8], max_bytes: u64) -> Result<Content, String> {
    let (mut decoder, mut content) = (MultiGzDecoder::new(file), Vec::new());
    let result = decoder.by_ref().take(max_bytes + 1).read_to_end(&mut content);
    if max_bytes < content.len() as u64 {
        return Err(format!("unpacked, this file is larger than {} GB", max_bytes / 1_000_000_000));
    }
    let Err(error) = result else { return Ok(Content { bytes: content, is_cut_off: false }) };
    let is_truncated = error.kind() == ErrorKind::UnexpectedEof;
    // The decoder reads padding as the header of another member, and rejects it.
    let last_header = &file[file.len().saturating_sub(decoder.get_ref().len() + GZIP_HEADER_BYTES)..];
    let is_padded = decoder.header().is_none() && !last_header.starts_with(GZIP_MAGIC);
    if (is_truncated || is_padded) && !content.is_empty() {
        Ok(Content { bytes: content, is_cut_off: !is_padded })
    } else {
        Err("this gzip file is damaged".to_owned())
    }
}

/// The text of a file that is no scenario. Its reader has its own limit, and its own words for that.
pub(crate) fn text_of_any_length(bytes: &[u8]) -> Result<String, String> {
    if bytes.len() > 2 * scenario::Scenario::MAX_BYTES && scenario::is_text(bytes) {
        return Ok(String::from_utf8_lossy(bytes).into_owned());
    }
    scenario::text_of(bytes)
}

#[cfg(test)]
mod tests {
    use std::io::Read;

    use flate2::Compression;
    use flate2::read::GzEncoder;

    use super::gunzip;

    #[test]
    fn the_size_limit_applies_to_all_members_together() {
        let mut member = Vec::new();
        GzEncoder::new(&[b'x'; 500][..], Compression::fast())
            .read_to_end(&mut member)
            .expect("it is in memory");
        let file = member.repeat(2);
        assert_eq!(gunzip(&file, 1_000).map(|content| content.bytes), Ok(vec![b'x'; 1_000]));
        assert!(gunzip(&file, 999).is_err_and(|error| error.contains("larger than")));
    }
}
