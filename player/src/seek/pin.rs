//! A short fingerprint of a moment in a run. An update to Raft Playground can change how a run unfolds. The fingerprint lets the new
//! version tell visitors whether that moment has changed, and how.

use std::fmt;
use std::str::FromStr;

use raft::{ServerId, Term};
use sim::{Setup, World};

use crate::text;

/// A fingerprint of a moment in a run, such as `1-0123456789abcdef-S3-t2-c5-e120`. If two fingerprints have the same `digest`, the moment
/// is unchanged. Different digests don't prove a change, so the other fields are compared in that case. The reason is that early versions
/// included the servers' `Reason`s in the digest, so it changed whenever a new kind of `Reason` was added.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pin {
    digest: u64,
    /// The leader, if any. `None` is printed as `S0`.
    leader: Option<ServerId>,
    /// The highest term.
    term: Term,
    /// The highest commit index of any server.
    commit: u64,
    /// The number of events.
    events: u64,
}

const FORMAT: &str = "1";

impl Pin {
    /// The fingerprint of a world.
    pub fn of(world: &World) -> Pin {
        Pin {
            digest: world.digest(),
            leader: world.leader(),
            term: world.highest_term(),
            commit: world.highest_commit().0,
            events: world.events(),
        }
    }

    /// Parses a fingerprint.
    ///
    /// # Errors
    ///
    /// Returns the reason if `text` is not a valid fingerprint.
    pub fn parse(text: &str) -> Result<Pin, String> {
        let (format, rest) = text.split_once('-').unwrap_or((text, ""));
        if format != FORMAT && !format.is_empty() && format.bytes().all(|byte| byte.is_ascii_digit()) {
            return Err(format!(
                "it uses format {format}, but this version of Raft Playground only supports {FORMAT}"
            ));
        }
        let pin = if format == FORMAT { read(rest) } else { None };
        pin.ok_or_else(|| "it is damaged. Copy it again".to_owned())
    }

    /// Describes how `now` differs from this fingerprint; `None` if there are no differences to report.
    pub fn differences(&self, now: &Pin) -> Option<String> {
        if self.digest == now.digest {
            return None;
        }
        let mut differences = Vec::new();
        let mut compare = |name: &str, then: String, now: String| {
            if then != now {
                differences.push(format!("the {name} was {then} then and is {now} now"));
            }
        };
        compare("leader", text::server(self.leader), text::server(now.leader));
        compare("term", self.term.to_string(), now.term.to_string());
        compare("commit index", self.commit.to_string(), now.commit.to_string());
        let what = "This moment has changed since the page was written, because Raft Playground was updated";
        (!differences.is_empty()).then(|| format!("{what}: {}", differences.join("; ")))
    }
}

fn read(text: &str) -> Option<Pin> {
    let mut parts = text.split('-');
    let digest = parts.next().filter(|digits| digits.len() == 16)?;
    let pin = Pin {
        digest: u64::from_str_radix(digest, 16).ok()?,
        leader: match number(&mut parts, 'S')? {
            0 => None,
            leader => {
                Some(ServerId::new(u8::try_from(leader).ok().filter(|leader| *leader <= Setup::MAX_SERVERS)?))
            }
        },
        term: Term(number(&mut parts, 't')?),
        commit: number(&mut parts, 'c')?,
        events: number(&mut parts, 'e')?,
    };
    parts.next().is_none().then_some(pin)
}

/// Parses the next part as the letter `prefix` followed by a number.
fn number<'a>(parts: &mut impl Iterator<Item = &'a str>, prefix: char) -> Option<u64> {
    u64::from_str(parts.next()?.strip_prefix(prefix)?).ok()
}

impl fmt::Display for Pin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Pin { digest, leader, term, commit, events } = self;
        let leader = leader.map_or(0, ServerId::number);
        write!(f, "{FORMAT}-{digest:016x}-S{leader}-t{term}-c{commit}-e{events}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PIN: Pin =
        Pin { digest: 0x1f, leader: Some(ServerId::new(3)), term: Term(2), commit: 5, events: 120 };

    #[test]
    fn a_pin_survives_printing_and_parsing() {
        assert_eq!(PIN.to_string(), "1-000000000000001f-S3-t2-c5-e120");
        let leaderless = Pin { digest: u64::MAX, leader: None, term: Term(0), commit: 0, events: 0 };
        assert_eq!(leaderless.to_string(), "1-ffffffffffffffff-S0-t0-c0-e0");
        for pin in [PIN, leaderless] {
            assert_eq!(Pin::parse(&pin.to_string()), Ok(pin));
        }
    }

    #[test]
    fn an_invalid_pin_is_reported() {
        let check = |text, expected: &str| {
            let error = Pin::parse(text).expect_err(text);
            assert!(error.starts_with(expected), "{text}: {error}");
        };
        check("2-anything", "it uses format 2, but this version of Raft Playground only supports 1");
        for text in [
            "",
            "x",
            "1",
            "1-",
            "1-1f-S3-t2-c5-e120",
            "1-000000000000001f-S3-t2-c5",
            "1-000000000000001f-S3-t2-c5-e120-x",
            "1-000000000000001f-S33-t2-c5-e120",
            "1-00000000000000ü-S3-t2-c5-e120",
            "1-000000000000001f-t2-S3-c5-e120",
            "1-000000000000001f-S3-t99999999999999999999-c5-e120",
        ] {
            check(text, "it is damaged");
        }
    }

    #[test]
    fn differences_are_described_in_words() {
        let check = |now: Pin, expected: &str| {
            let differences = PIN.differences(&now).expect("it is not the same");
            let (_, differences) = differences.split_once(": ").expect("it says what");
            assert_eq!(differences, expected);
        };
        assert_eq!(PIN.differences(&PIN), None);
        let other = Pin { digest: 1, ..PIN };
        assert_eq!(
            PIN.differences(&Pin { events: 99, ..other }),
            None,
            "nothing that the page could have written about"
        );
        check(Pin { leader: None, ..other }, "the leader was S3 then and is none now");
        check(
            Pin { leader: Some(ServerId::new(1)), term: Term(4), commit: 0, ..other },
            "the leader was S3 then and is S1 now; the term was 2 then and is 4 now; \
             the commit index was 5 then and is 0 now",
        );
    }
}
