//! Short texts that several views share.

use experiment::translated_branch_name;
use language::tr;
use raft::Duration;
use sim::{BranchId, Host, Status};

pub use player::text::*;

/// The error message for an unknown name. It suggests the closest `known` name or, if none is close, appends `choice`.
pub(crate) fn unknown(name: &str, what: &str, known: &[&'static str], choice: &str) -> String {
    match scenario::nearest(name, known) {
        Some(known) => format!("“{}” is {what}. Did you mean “{known}”?", short(name)),
        None => format!("“{}” is {what}{choice}", short(name)),
    }
}

/// Returns `text` in native builds and an empty string in wasm. The reference docs are generated natively, so this
/// keeps their texts out of the download.
pub(crate) const fn only_in_docs(text: &'static str) -> &'static str {
    if cfg!(target_arch = "wasm32") { "" } else { text }
}

/// Formats a number of thousandths as a decimal without trailing zeros: 1500 becomes *1.5*.
pub(crate) fn decimal(thousandths: u64) -> String {
    let text = format!("{}.{:03}", thousandths / 1_000, thousandths % 1_000);
    text.trim_end_matches('0').trim_end_matches('.').to_owned()
}

/// Parses a decimal as thousandths: *1.5* is 1500.
pub(crate) fn parse_decimal(text: &str) -> Option<u64> {
    let (whole, rest) = text.trim().split_once('.').unwrap_or((text.trim(), ""));
    let is_number = |text: &str| text.bytes().all(|byte| byte.is_ascii_digit());
    if whole.is_empty() || 12 < whole.len() || 3 < rest.len() || !is_number(whole) || !is_number(rest) {
        return None;
    }
    format!("{whole}{rest:0<3}").parse().ok()
}

/// The values of a server's state machine: *x=3 y=2*.
pub fn machine(host: &Host) -> String {
    let pairs: Vec<String> = host.key_value().iter().map(|(key, value)| format!("{key}={value}")).collect();
    pairs.join(" ")
}

/// The symbol of a status, if it has one: *★* for a leader, *✕* for a crashed server.
pub fn sign(status: Status) -> &'static str {
    match status {
        Status::Leader => "★",
        Status::Crashed => "✕",
        Status::Follower | Status::Candidate => "",
    }
}

/// A duration: *71 ms*, or *3.4 ms* for short ones.
pub fn millis(length: Duration) -> String {
    match length.as_micros() {
        micros if micros < 10_000 => format!("{}.{} ms", micros / 1_000, micros % 1_000 / 100),
        _ => format!("{} ms", length.as_millis()),
    }
}

/// Formats a number with three decimals, such as *0.125*. The standard library's float formatting would add 5 KB to the download.
pub fn thousandths(value: f64) -> String {
    let all = (value * 1_000.0).round() as i64;
    format!("{}{}.{:03}", if all < 0 { "-" } else { "" }, all.abs() / 1_000, all.abs() % 1_000)
}

/// The letter of a branch: *A* for the first, *AA* for the 27th.
pub(crate) fn letter(branch: BranchId) -> String {
    let number = branch.0.saturating_sub(1);
    let last = char::from(b'A' + (number % 26) as u8).to_string();
    match number / 26 {
        0 => last,
        number => letter(BranchId(number)) + &last,
    }
}

/// The name of a branch with its letter: *B: crash S1 instead*.
pub(crate) fn full_name(branch: BranchId, name: &str) -> String {
    tr!("{}: {}", letter(branch), translated_branch_name(name))
}

#[cfg(test)]
mod tests {
    use raft::{Membership, ServerId, ServerSet, Time};

    use super::*;

    #[test]
    fn configurations_are_readable() {
        let set = |numbers: &[u8]| numbers.iter().map(|number| ServerId::new(*number)).collect::<ServerSet>();
        let check = |voters, outgoing, learners, expected| {
            let [voters, outgoing, learners] = [voters, outgoing, learners].map(set);
            assert_eq!(configuration(Membership { voters, outgoing, learners }), expected);
        };
        check(&[1, 2, 3, 4, 5], &[], &[], "S1–S5");
        check(&[1, 2, 4], &[], &[5], "S1, S2, S4 and the learner S5");
        check(&[1, 2], &[], &[3, 4], "S1, S2 and the learners S3, S4");
        check(&[3, 4, 5], &[1, 2, 3], &[], "S1–S3 → S3–S5 (joint)");
        check(&[], &[], &[], "no voters");
    }

    #[test]
    fn numbers_and_times_are_readable() {
        assert_eq!([0, 999, 1_204, 1_000_000].map(thousands), ["0", "999", "1,204", "1,000,000"]);
        let entries = [0, 1, 1_204].map(|number| count(number, "entry", "entries"));
        assert_eq!(entries, ["0 entries", "1 entry", "1,204 entries"]);
        assert_eq!(seconds(Time::from_micros(12_480_999)), "12.480");
        assert_eq!(seconds(Time::from_micros(7_000)), "0.007");
        assert_eq!(millis(Duration::from_micros(3_456)), "3.4 ms");
        assert_eq!(millis(Duration::from_micros(71_999)), "71 ms");
    }
}
