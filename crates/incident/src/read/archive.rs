//! Unpacks tar and zip archives, and the compressed files in them.

use std::io::{Cursor, Read};

use flate2::bufread::{DeflateDecoder, MultiGzDecoder};

use super::ClusterLogs;
use super::finder::Finder;

/// The size limit of all that is unpacked from one archive, which is untrusted input.
const MAX_BYTES: u64 = 500_000_000;
/// A support bundle may be a zip archive of `.tar.gz` files with rotated logs.
const MAX_DEPTH: u8 = 4;

/// How many bytes are unpacked or read between two pauses.
const PIECE_BYTES: usize = 50_000;

/// Reads a file, or all files in an archive. See [`ClusterLogs::add_with_pauses`].
pub(super) async fn read(logs: &mut ClusterLogs, name: &str, bytes: &[u8], pause: impl AsyncFn(u64)) {
    let finder = Finder::new(!logs.ignores_causes);
    Unpacker { room: MAX_BYTES, logs, finder, pause }
        .file(name, bytes, Place { depth: 0, from: 0, to: 100 })
        .await;
}

struct Unpacker<'a, F> {
    room: u64,
    logs: &'a mut ClusterLogs,
    finder: Finder,
    pause: F,
}

/// Where a file is: in how many archives, and between which percentages of the whole work.
#[derive(Clone, Copy)]
struct Place {
    depth: u8,
    from: u64,
    to: u64,
}

impl Place {
    fn percent(self, done: usize, total: usize) -> u64 {
        self.from + (self.to - self.from) * done as u64 / total as u64
    }

    /// The place of a file in this archive, which has `count` files.
    fn inner(self, index: usize, count: usize) -> Place {
        Place { depth: self.depth + 1, from: self.percent(index, count), to: self.percent(index + 1, count) }
    }
}

impl<F: AsyncFn(u64)> Unpacker<'_, F> {
    async fn file(&mut self, name: &str, bytes: &[u8], place: Place) {
        if MAX_DEPTH < place.depth {
            self.fail(name, "it has too many nested archives");
        } else if bytes.starts_with(b"\x1f\x8b") {
            self.packed(name, &mut MultiGzDecoder::new(bytes), place.inner(0, 1)).await;
        } else if bytes.starts_with(formats::zip::MAGIC) {
            let Some(files) = formats::zip::files(bytes, |_| true) else {
                // A document of an office program begins in the same way.
                return match name.ends_with(".zip") {
                    true => self.fail(name, "this zip archive is damaged"),
                    false => self.text(name, bytes, place).await,
                };
            };
            for (index, file) in files.iter().enumerate().filter(|(_, file)| !file.name.ends_with('/')) {
                let mut content: Box<dyn Read> = match file.is_stored {
                    true => Box::new(file.data),
                    false => Box::new(DeflateDecoder::new(file.data)),
                };
                self.packed(&file.name, &mut content, place.inner(index, files.len())).await;
            }
        } else if let Some(Tar { files, is_whole }) = untarred(bytes) {
            for (index, (name, bytes)) in files.iter().enumerate() {
                Box::pin(self.file(name, bytes, place.inner(index, files.len()))).await;
            }
            if !is_whole {
                self.fail(name, "this tar archive is damaged or cut off");
            }
        } else if let Some(why) = other_packing(name, bytes) {
            self.fail(name, &why);
        } else {
            self.text(name, bytes, place).await;
        }
    }

    async fn packed(&mut self, name: &str, decoder: &mut dyn Read, place: Place) {
        let mut content = Vec::new();
        let mut decoder = decoder.take(self.room);
        let result = loop {
            match decoder.by_ref().take(PIECE_BYTES as u64).read_to_end(&mut content) {
                Ok(PIECE_BYTES) => (self.pause)(place.from).await,
                end => break end,
            }
        };
        self.room -= content.len() as u64;
        if self.room == 0 {
            self.fail(name, &format!("unpacked, the archive has more than {} MB", MAX_BYTES / 1_000_000));
        } else if result.is_err() {
            self.fail(name, "it is damaged, cut off or encrypted");
        }
        if !content.is_empty() {
            Box::pin(self.file(name, &content, place)).await;
        }
    }

    async fn text(&mut self, name: &str, bytes: &[u8], place: Place) {
        self.logs.begin(name);
        self.logs.note_system(bytes);
        for (index, piece) in bytes.chunks(PIECE_BYTES).enumerate() {
            (self.pause)(place.percent(index * PIECE_BYTES, bytes.len())).await;
            self.logs.read_part(&self.finder, piece, false);
        }
        self.logs.read_part(&self.finder, &[], true);
    }

    fn fail(&mut self, name: &str, why: &str) {
        self.logs.has_bad_archive = true;
        self.logs.note_unread(name, why);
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
