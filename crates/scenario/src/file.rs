//! Decodes text files.

use crate::Scenario;

/// The text of a UTF-8 or UTF-16 file, with `\n` line ends and without a byte-order mark.
///
/// UTF-16 is also detected without the mark, because a scenario starts with an ASCII character.
///
/// # Errors
///
/// If the file is no text, is too large, or has a different encoding.
pub fn text_of(bytes: &[u8]) -> Result<String, String> {
    if !is_text(bytes) {
        return Err("it is not a text file".to_owned());
    }
    if 2 * Scenario::MAX_BYTES + 2 < bytes.len() {
        return Err(format!("a scenario can have at most {} bytes", Scenario::MAX_BYTES));
    }
    let text = match unit_of(bytes) {
        Some(unit) => String::from_utf16_lossy(&units(bytes, unit).collect::<Vec<u16>>()),
        None => str::from_utf8(bytes).map(str::to_owned).map_err(|error| {
            let before = String::from_utf8_lossy(&bytes[..error.valid_up_to()]);
            let line = with_newlines(&before).split('\n').count();
            format!("line {line} is not valid UTF-8: save the file as UTF-8 in your editor")
        })?,
    };
    Ok(with_newlines(text.trim_start_matches('\u{feff}')))
}

/// Whether a file can be a text. Pictures, PDFs, archives and office documents have control characters.
#[must_use]
pub fn is_text(bytes: &[u8]) -> bool {
    // Logs have tabs and colors.
    let is_control = |unit: u16| unit < 32 && !matches!(unit, 9..=13 | 27);
    match unit_of(bytes) {
        Some(unit) => !units(bytes, unit).any(is_control),
        None => !bytes.iter().any(|byte| is_control(u16::from(*byte))),
    }
}

/// Puts the two bytes of a character in order.
type ByteOrder = fn([u8; 2]) -> u16;

/// How to read a file, if it is UTF-16.
fn unit_of(bytes: &[u8]) -> Option<ByteOrder> {
    match bytes {
        [0xff, 0xfe, ..] | [1..=255, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=255, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn units(bytes: &[u8], unit: ByteOrder) -> impl Iterator<Item = u16> {
    bytes.as_chunks().0.iter().copied().map(unit)
}

/// Converts Windows and classic Mac line ends to `\n`.
pub(crate) fn with_newlines(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
