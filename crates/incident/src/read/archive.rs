//! Unpacks tar and zip archives, and the compressed files in them.

use std::io::{Cursor, Read};

use flate2::bufread::{DeflateDecoder, MultiGzDecoder};

/// The size limit of all that is unpacked from one archive, which is untrusted input.
const MAX_BYTES: u64 = 500_000_000;
/// A support bundle may be a zip archive of `.tar.gz` files with rotated logs.
const MAX_DEPTH: u8 = 4;

/// Calls `each` with each file's name and content, or with the reason why it can't be read.
pub(super) fn unpack(name: &str, bytes: &[u8], each: &mut impl FnMut(&str, Result<&[u8], String>)) {
    Unpacker { room: MAX_BYTES, each }.file(name, bytes, 0);
}

struct Unpacker<'a, F> {
    room: u64,
    each: &'a mut F,
}

impl<F: FnMut(&str, Result<&[u8], String>)> Unpacker<'_, F> {
    fn file(&mut self, name: &str, bytes: &[u8], depth: u8) {
        if MAX_DEPTH < depth {
            (self.each)(name, Err("it has too many nested archives".to_owned()));
        } else if bytes.starts_with(b"\x1f\x8b") {
            self.packed(name, MultiGzDecoder::new(bytes), depth);
        } else if bytes.starts_with(formats::zip::MAGIC) {
            let Some(files) = formats::zip::files(bytes, |_| true) else {
                // A document of an office program begins in the same way.
                let damaged = name.ends_with(".zip").then(|| "this zip archive is damaged".to_owned());
                return (self.each)(name, damaged.map_or(Ok(bytes), Err));
            };
            for file in files.iter().filter(|file| !file.name.ends_with('/')) {
                match file.is_stored {
                    true => self.packed(&file.name, file.data, depth),
                    false => self.packed(&file.name, DeflateDecoder::new(file.data), depth),
                }
            }
        } else if let Some(Tar { files, is_whole }) = untarred(bytes) {
            files.into_iter().for_each(|(name, bytes)| self.file(&name, bytes, depth + 1));
            if !is_whole {
                (self.each)(name, Err("this tar archive is damaged or cut off".to_owned()));
            }
        } else {
            (self.each)(name, other_packing(name, bytes).map_or(Ok(bytes), Err));
        }
    }

    fn packed(&mut self, name: &str, decoder: impl Read, depth: u8) {
        let mut content = Vec::new();
        let result = decoder.take(self.room).read_to_end(&mut content);
        self.room -= content.len() as u64;
        if self.room == 0 {
            (self.each)(
                name,
                Err(format!("unpacked, the archive has more than {} MB", MAX_BYTES / 1_000_000)),
            );
        } else if result.is_err() {
            (self.each)(name, Err("it is damaged, cut off or encrypted".to_owned()));
        }
        if !content.is_empty() {
            self.file(name, &content, depth + 1);
        }
    }
}

/// The content of a tar archive.
struct Tar<'a> {
    /// The name and the content of each file.
    files: Vec<(String, &'a [u8])>,
    is_whole: bool,
}

/// The content of a tar archive, if it is one. A truncated archive is read as far as it goes.
fn untarred(bytes: &[u8]) -> Option<Tar<'_>> {
    /// An archive ends with blocks of zeros.
    const END: [u8; 512] = [0; 512];
    let mut archive = tar::Archive::new(Cursor::new(bytes));
    let mut tar = Tar { files: Vec::new(), is_whole: bytes.ends_with(&END) };
    for entry in archive.entries_with_seek().ok()? {
        let Ok(entry) = entry else {
            tar.is_whole = false;
            break;
        };
        if entry.header().entry_type().is_file() {
            let start = usize::try_from(entry.raw_file_position()).unwrap_or(usize::MAX);
            let content = bytes.get(start..).unwrap_or_default();
            let size = usize::try_from(entry.size()).unwrap_or(usize::MAX).min(content.len());
            tar.files.push((String::from_utf8_lossy(&entry.path_bytes()).into_owned(), &content[..size]));
        }
    }
    (!tar.files.is_empty()).then_some(tar)
}

/// The error message for a compressed file that is neither gzip nor zip.
#[must_use]
pub fn other_packing(_name: &str, file: &[u8]) -> Option<String> {
    let signatures: [(&[u8], &str); 3] =
        [(b"\xfd7zXZ", "xz"), (b"\x28\xb5\x2f\xfd", "zstd"), (b"BZh91AY", "bzip2")];
    let (_, tool) = signatures.into_iter().find(|(mark, _)| file.starts_with(mark))?;
    Some(format!("it is packed with {tool}. Unpack it first; only gzip, tar and zip are read"))
}
