//! Decodes text files.

use formats::utf16;

use crate::Scenario;

/// The text of a UTF-8 or UTF-16 file, with `\n` line ends and without a byte-order mark.
///
/// UTF-16 is detected even without a byte-order mark, because a scenario starts with an ASCII character.
///
/// # Errors
///
/// If the file is not a text file, is too large, or has another encoding.
pub fn text_of(bytes: &[u8]) -> Result<String, String> {
    if !is_text(bytes) {
        return Err("it is not a text file".to_owned());
    }
    if 2 * Scenario::MAX_BYTES + 2 < bytes.len() {
        return Err(format!("a scenario can have at most {} bytes", Scenario::MAX_BYTES));
    }
    let text = match utf16::decode(bytes) {
        Some(text) => text,
        None => str::from_utf8(bytes).map(str::to_owned).map_err(|error| {
            let before = String::from_utf8_lossy(&bytes[..error.valid_up_to()]);
            let line = with_newlines(&before).split('\n').count();
            format!("line {line} is not valid UTF-8: save the file as UTF-8 in your editor")
        })?,
    };
    Ok(with_newlines(text.trim_start_matches('\u{feff}')))
}

/// Whether `bytes` could be a text file. Images, PDFs, archives and office documents are recognized by their control characters.
#[must_use]
pub fn is_text(bytes: &[u8]) -> bool {
    // Allow whitespace and the escape character, because log files contain tabs and ANSI color codes.
    let is_control = |byte: &u8| *byte < 32 && !matches!(byte, 9..=13 | 27);
    !utf16::decode(bytes).as_ref().map_or(bytes, String::as_bytes).iter().any(is_control)
}

/// Converts Windows and classic Mac line ends to `\n`.
pub(crate) fn with_newlines(text: &str) -> String {
    text.replace("\r\n", "\n").replace('\r', "\n")
}
