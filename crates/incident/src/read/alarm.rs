//! Tells from the words that all programs use whether a line reports trouble, and whether it may say why.

use super::pattern::number;
use crate::clue::ClueKind;
use crate::model::Severity::{self, Error, Info, Warning};

/// Words of trouble, each with the level that it gives to a line that has none.
#[rustfmt::skip]
const TROUBLE: [(&str, Severity); 43] = [
    ("error", Error), ("fatal", Error), ("panic", Error), ("fail", Error), ("exception", Error), ("segmentation fault", Error),
    ("out of memory", Error), ("caused by", Error),
    ("cannot", Warning), ("can't", Warning), ("could not", Warning), ("couldn't", Warning), ("unable", Warning),
    ("denied", Warning), ("refus", Warning), ("corrupt", Warning), ("invalid", Warning), ("mismatch", Warning),
    ("not found", Warning), ("no such", Warning), ("no space", Warning), ("not permitted", Warning), ("already in use", Warning),
    ("too many", Warning), ("unexpected", Warning), ("unsupported", Warning), ("exceeded", Warning), ("conflict", Warning),
    ("timed out", Info), ("expired", Info), ("rejected", Info), ("rejecting", Info), ("killed", Info), ("exited", Info), ("no leader", Info),
    ("quorum is", Info), ("stalled", Info), ("unreachable", Info), ("unhealthy", Info), ("dropp", Info), ("lost ", Info),
    ("missing", Info), ("crash", Info),
];

/// What any trouble elsewhere causes: no answer, no leader, or a supervisor's note that something has failed.
#[rustfmt::skip]
const SYMPTOMS: [&str; 24] = [
    "timeout", "timed out", "deadline", "cancel", "connection refused", "eof", "reset by peer", "broken pipe", "closed network",
    "no leader", "cluster leader", "not the leader", "leadership lost", "leader changed", "not ready", "waiting", "unavailable",
    "unhealthy", "health check", "healthcheck", "deprecated", "code=exited", "active: ", "job for ",
];

/// Looks for all words of trouble in one pass, as `Finder` does for longer ones.
pub(super) struct Alarms([bool; 1 << 12]);

fn slot(bytes: &[u8; 4]) -> usize {
    ((u32::from_le_bytes(*bytes) | 0x2020_2020).wrapping_mul(0x9e37_79b9) >> 20) as usize
}

impl Default for Alarms {
    fn default() -> Alarms {
        let mut slots = [false; 1 << 12];
        TROUBLE
            .iter()
            .filter_map(|(words, _)| words.as_bytes().first_chunk())
            .for_each(|key| slots[slot(key)] = true);
        Alarms(slots)
    }
}

impl Alarms {
    /// The level of the worst word in a line.
    pub(super) fn worst(&self, line: &[u8]) -> Option<Severity> {
        let starts = line.array_windows().enumerate().filter(|(_, key)| self.0[slot(key)]);
        let found = starts.filter_map(|(at, _)| {
            TROUBLE.iter().find(|(words, _)| begins_with(&line[at..], words) && !is_in_setting(line, at))
        });
        found.map(|(_, severity)| *severity).max()
    }
}

/// Whether a word is only in the name of a setting: `failSwapOn: false`, `--max-errors=3` or `"errors": 0`, unlike `errorCode: 5`.
fn is_in_setting(line: &[u8], at: usize) -> bool {
    const MAX_NAME: usize = 60;
    let is_of_name = |byte: &&u8| byte.is_ascii_alphanumeric() || b"_-".contains(byte);
    let begin = at - line[..at].iter().rev().take(MAX_NAME).take_while(is_of_name).count();
    let end = at + line[at..].iter().take(MAX_NAME).take_while(is_of_name).count();
    let ([b':' | b'=', rest @ ..] | [b'"', b':', rest @ ..]) = &line[end..] else { return false };
    let value =
        rest.split(|byte| b" \t\r\"',}".contains(byte)).find(|word| !word.is_empty()).unwrap_or_default();
    let name = &line[begin..end];
    let is_compound = name
        .windows(2)
        .any(|two| b"_-".contains(&two[0]) || two[0].is_ascii_lowercase() && two[1].is_ascii_uppercase());
    let is_report = ["code", "error", "exception", "failed"]
        .iter()
        .any(|end| name.to_ascii_lowercase().ends_with(end.as_bytes()));
    match value {
        b"false" | b"False" | b"[]" => true,
        b"true" | b"True" => is_compound,
        b"0" if !is_report => true,
        [] | [b'0'..=b'9', ..] => is_compound && !is_report,
        _ => false,
    }
}

fn begins_with(text: &[u8], words: &str) -> bool {
    text.get(..words.len()).is_some_and(|there| there.eq_ignore_ascii_case(words.as_bytes()))
}

/// Whether a message only says that something else doesn't work. In a chain of errors, the last one counts.
pub(super) fn is_symptom(message: &str) -> bool {
    let message = message.to_ascii_lowercase();
    let reason = message.rsplit_once(": ").map_or(&*message, |(_, last)| last);
    let has = |text: &str| SYMPTOMS.iter().any(|words| text.contains(words));
    has(reason) || has(&message) && Alarms::default().worst(reason.as_bytes()) < Some(Warning)
}

/// The exit that a line of systemd, Docker Compose or the kernel reports, unless it is a clean one.
pub(super) fn exit(line: &str) -> Option<ClueKind> {
    let after = |words| line.split_once(words).map(|(_, rest)| rest);
    if let Some(status) = after("ain process exited, code=exited, status=").or(after(" exited with code ")) {
        // A shell adds 128 to a signal.
        return match number(status)? {
            0 | 130 | 143 => None,
            137 => Some(ClueKind::IsKilled),
            status => Some(ClueKind::Exits(u8::try_from(status).ok())),
        };
    }
    if line.contains("ain process exited, code=dumped") || line.contains("Failed with result 'exit-code'") {
        return Some(ClueKind::Exits(None));
    }
    // etcd ends its shutdown with the signal that it got.
    let is_stop_signal = line.contains("/TERM") || line.contains("/INT");
    let is_killed = line.contains("ain process exited, code=killed") && !is_stop_signal
        || line.contains("ut of memory: Kill");
    is_killed.then_some(ClueKind::IsKilled)
}

/// Whether the words of a line are a frame of a stack trace, in which `panic` and `error` are only names.
pub(super) fn is_frame(words: &str) -> bool {
    let first = words.split(' ').next().unwrap_or_default();
    let is_place = [".go:", ".rs:"].iter().any(|file| first.contains(file))
        && (words == first || words.contains(" +0x"));
    is_place
        || ["at ", "goroutine ", "created by ", "... ", "@ "].iter().any(|start| words.starts_with(start))
        || ["(0x", "({", "(...)", ".(*", "()"].iter().any(|call| first.contains(call))
            && !words.contains(": ")
}

/// Whether the words of a line are a setting, or what `journalctl -x` says about the line before it.
pub(super) fn is_setting(words: &str) -> bool {
    // `max_errors = 3`, `failurePolicy: Fail`, `Restart=on-failure`
    [" =", "Policy: ", "Restart="]
        .iter()
        .any(|sign| words.split_once(sign).is_some_and(|(name, _)| !name.contains(' ')))
        || ["-- ", "░░"].iter().any(|start| words.starts_with(start))
}

/// Whether a line without a level goes on with the error before it.
pub(super) fn continues(error: &str, words: &str) -> bool {
    let is_announced = error.ends_with(':') || error.ends_with("==");
    !is_frame(words)
        && (is_announced || ["|", "* ", "** ", "error=", "err="].iter().any(|start| words.starts_with(start)))
}

/// A hash of a line that ignores its words with digits. It is much cheaper than a template.
pub(super) fn shape(line: &[u8]) -> u64 {
    let (mut hash, mut with_word, mut has_digit) = (0_u64, 0_u64, false);
    for &byte in line.iter().chain(b" ") {
        if byte.is_ascii_alphanumeric() || byte == b'-' {
            has_digit |= byte.is_ascii_digit();
            with_word = (with_word ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3);
        } else {
            hash = if has_digit { hash } else { with_word };
            (with_word, has_digit) = (hash, false);
        }
    }
    hash
}
