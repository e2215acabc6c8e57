//! Reads logs, which may be compressed.

use std::io::Read;

use miniz_oxide::inflate::stream::{InflateState, inflate};
use miniz_oxide::{DataFormat, MZFlush, MZStatus};

use crate::machine::Machine;

/// The most bytes of an unpacked log.
const MAX: usize = 2_000_000_000;

/// The content of a file; `-` is standard input.
pub(crate) fn content(name: &str, machine: &dyn Machine) -> Result<Vec<u8>, String> {
    let mut bytes = Vec::new();
    let read = machine.open(name).and_then(|mut source| source.read_to_end(&mut bytes));
    read.map_err(|why| format!("can't read this file: {why}"))?;
    match incident::other_packing(name, &bytes) {
        Some(why) => Err(why),
        None => unpacked(bytes),
    }
}

/// A file, unpacked if it is compressed. Files that were joined are read as one.
fn unpacked(file: Vec<u8>) -> Result<Vec<u8>, String> {
    if !file.starts_with(b"\x1f\x8b") {
        return Ok(file);
    }
    let (mut rest, mut content) = (&file[..], Vec::new());
    while rest.starts_with(b"\x1f\x8b") {
        let data = data(rest).ok_or("this gzip file is damaged")?;
        let length = unpack(data, &mut content)?;
        // A checksum and the size follow.
        rest = data.get(length + 8..).unwrap_or_default();
    }
    Ok(content)
}

/// What follows the header.
fn data(file: &[u8]) -> Option<&[u8]> {
    let flags = *file.get(3)?;
    let mut rest = file.get(10..)?;
    if flags & 4 != 0 {
        let length = usize::from(u16::from_le_bytes([*rest.first()?, *rest.get(1)?]));
        rest = rest.get(2 + length..)?;
    }
    // The name and a comment.
    for flag in [8, 16] {
        if flags & flag != 0 {
            rest = &rest[rest.iter().position(|byte| *byte == 0)? + 1..];
        }
    }
    if flags & 2 != 0 { rest.get(2..) } else { Some(rest) }
}

/// Adds the unpacked data, and returns the length of the packed data. The end of a log that is still being written may
/// be missing.
fn unpack(data: &[u8], content: &mut Vec<u8>) -> Result<usize, String> {
    let (mut state, mut part) = (InflateState::new_boxed(DataFormat::Raw), vec![0; 1 << 18]);
    let mut done = 0;
    loop {
        let result = inflate(&mut state, &data[done..], &mut part, MZFlush::None);
        done += result.bytes_consumed;
        content.extend_from_slice(&part[..result.bytes_written]);
        if MAX < content.len() {
            return Err(format!("unpacked, this file is larger than {} GB", MAX / 1_000_000_000));
        }
        match result.status {
            Ok(MZStatus::StreamEnd) => return Ok(done),
            Ok(_) if 0 < result.bytes_consumed + result.bytes_written => {}
            _ if done == data.len() && !content.is_empty() => return Ok(done),
            _ => return Err("this gzip file is damaged".to_owned()),
        }
    }
}
