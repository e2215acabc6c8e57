//! Reads the files that the visitor has chosen. This code is in a lazy chunk to keep the main bundle small. Opening the files needs the
//! same chunk anyway.

use experiment::SessionError;
use js_sys::Uint8Array;
use player::text::short;
use player::{FileChunk, IncomingLog};
use wasm_bindgen_futures::JsFuture;
use web_sys::Blob;
use yew::Callback;

use super::kinds::is_short;
use super::progress;
use crate::features::{Command, files};
use crate::platform::compression::gunzip;
use crate::platform::when_done;

/// Files that haven't been read yet.
#[derive(Clone, PartialEq, Debug)]
pub struct ChosenFiles {
    pub(super) files: Vec<web_sys::File>,
    /// Receives the commands that open the files' contents.
    pub(super) on: Callback<Command>,
}

impl Eq for ChosenFiles {}

/// Opens a file, or several logs together.
pub(super) fn open_all(ChosenFiles { files, on }: ChosenFiles) {
    match &files[..] {
        [] => {}
        [file] => open(file, &on),
        _ => when_done(&on, async move {
            let mut read = Vec::new();
            let mut room = IncomingLog::MAX_BYTES;
            if (room as f64) < files.iter().map(|file| file.size()).sum() {
                return refuse(format!("together, the files are {}", too_large()));
            }
            for file in &files {
                match read_whole(file, room).await {
                    Ok(part) => {
                        room = room.saturating_sub(part.size);
                        read.push(part);
                    }
                    Err(why) => return refuse(why),
                }
            }
            files::Command::OpenFiles(read).into()
        }),
    }
}

const UNREADABLE: &str = "this browser can't read it. If it is a folder, choose a file in it";

/// A long file is read in chunks of this size. Each chunk is processed quickly, and the page stays responsive between chunks.
const PART_BYTES: f64 = 600e3;
/// The first chunk is smaller, because it is read several times to detect the kind of the file.
const FIRST_PART_BYTES: f64 = 200e3;

fn open(file: &web_sys::File, on: &Callback<Command>) {
    let file = file.clone();
    let on = on.clone();
    yew::platform::spawn_local(async move {
        let name = file.name();
        let size = file.size();
        let mut from = 0.0;
        let needs_all = |head: Vec<u8>| {
            let magics: [&[u8]; 3] = [&GZIP, formats::zip::MAGIC, progress::MAGIC];
            head.ends_with(b"ustar") || magics.iter().any(|magic| head.starts_with(magic))
        };
        if read(&file, 0.0, 262.0).await.is_some_and(needs_all) {
            let part = read_whole(&file, IncomingLog::MAX_BYTES).await.map(files::Command::OpenChunk);
            return on.emit(part.map_or_else(refuse, Command::from));
        }
        let mut length = if is_short(size as u64) { size } else { FIRST_PART_BYTES };
        loop {
            let Some(bytes) = read(&file, from, length).await else {
                return on.emit(refuse(UNREADABLE.to_owned()));
            };
            let part = FileChunk { name: name.clone(), size: size as u64, from: from as u64, bytes };
            on.emit(Command::Files(files::Command::OpenChunk(part)));
            (from, length) = (from + length, PART_BYTES);
            if size <= from {
                return;
            }
        }
    });
}

/// The magic number of gzip.
const GZIP: [u8; 2] = [0x1f, 0x8b];

/// Reads a whole file, and decompresses it if it is gzipped. Fails if the result is larger than `room` bytes.
async fn read_whole(file: &web_sys::File, room: u64) -> Result<FileChunk, String> {
    let name = short(&file.name());
    if (room as f64) < file.size() {
        return Err(format!("with {name}, it is {}", too_large()));
    }
    let mut bytes = read(file, 0.0, file.size()).await.ok_or(UNREADABLE)?;
    if bytes.starts_with(&GZIP) {
        bytes = gunzip(&bytes, room as usize).await.map_err(|error| match error {
            SessionError::TooLong => format!("with {name} unpacked, it is {}", too_large()),
            _ => format!("this browser can't unpack {name}: it is damaged, cut off, or has several parts. Unpack it with gunzip"),
        })?;
    }
    Ok(FileChunk { name: file.name(), size: bytes.len() as u64, from: 0, bytes })
}

fn too_large() -> String {
    format!("larger than {} MB. Keep the part around the failure", IncomingLog::MAX_BYTES / 1_000_000)
}

fn refuse(why: String) -> Command {
    files::Command::OpenFile(Err(why)).into()
}

async fn read(file: &Blob, from: f64, length: f64) -> Option<Vec<u8>> {
    let part = file.slice_with_f64_and_f64(from, from + length).ok()?;
    let bytes = JsFuture::from(part.array_buffer()).await.ok()?;
    Some(Uint8Array::new(&bytes).to_vec())
}
