//! Parses numbers, times, probabilities, servers and clients.

use language::{tr, translatable, translated};
use raft::{ClientId, Duration, ServerId, ServerSet, Term};
use sim::{ClockRate, Key, Permille, Span};

use super::words::{Expected, Parsed, Words};
use crate::{ScenarioError, Servers, Who, names};

/// The maximum time in a scenario: a day.
const MAX_TIME: Duration = Duration::from_millis(24 * 60 * 60 * 1_000);

impl Words<'_> {
    /// A whole number.
    pub(super) fn number(&mut self) -> Parsed<u64> {
        self.whole(translatable("expected a whole number, such as 3"))
    }

    /// A whole number of at most 32 bits.
    pub(super) fn small_number(&mut self) -> Parsed<u32> {
        self.whole(translatable("expected a whole number, such as 3, of at most 4294967295"))
    }

    pub(super) fn term(&mut self) -> Parsed<Term> {
        let term = self.take_if(term);
        term.ok_or_else(|| {
            self.error(translatable("expected a term: a whole number of at most 18 digits, such as 3"))
        })
    }

    fn whole<T: std::str::FromStr>(&mut self, problem: &str) -> Parsed<T> {
        self.take_if(digits).ok_or_else(|| self.error(problem))
    }

    /// A whole number within a range.
    pub(super) fn number_from(&mut self, min: u32, max: u32, what: &str) -> Parsed<u32> {
        let fits = |text: &str| digits(text).filter(|number| (min..=max).contains(number));
        self.take_if(fits)
            .ok_or_else(|| self.error(tr!("expected {}, from {min} to {max}", translated(what))))
    }

    /// Parses a value for the key-value store: a whole number, possibly negative.
    pub(super) fn value(&mut self) -> Parsed<i64> {
        self.take_if(value)
            .ok_or_else(|| self.error(translatable("expected a value: a whole number of at most 18 digits")))
    }

    pub(super) fn key(&mut self) -> Parsed<Key> {
        let key = self.take_if(|text| Key::new(text).ok());
        key.ok_or_else(|| self.error(translatable("expected a key: 1 to 8 letters or digits, such as x")))
    }

    pub(super) fn on_or_off(&mut self) -> Parsed<bool> {
        let on = self.take_named(&[("on", true), ("off", false)]);
        on.ok_or_else(|| self.expected(&["on", "off"]))
    }

    pub(super) fn duration(&mut self) -> Parsed<Duration> {
        let length = duration(self.peek().text).map_err(|problem| self.error(problem))?;
        self.next();
        Ok(length)
    }

    /// A range of durations: `5ms..9ms`, or `5ms` for a fixed one.
    pub(super) fn span(&mut self) -> Parsed<Span> {
        let span = span(self.peek().text).map_err(|problem| self.error(problem))?;
        self.next();
        Ok(span)
    }

    /// A probability.
    pub(super) fn permille(&mut self) -> Parsed<Permille> {
        let fits = |text: &str| thousandths(text).and_then(|n| Permille::new(u16::try_from(n).ok()?));
        self.take_if(fits)
            .ok_or_else(|| self.error(translatable("expected a percentage from 0% to 100%, such as 12.5%")))
    }

    /// The rate of a clock.
    pub(super) fn clock_rate(&mut self) -> Parsed<ClockRate> {
        let fits = |text: &str| thousandths(text).and_then(|n| ClockRate::new(u16::try_from(n).ok()?));
        self.take_if(fits).ok_or_else(|| {
            self.error(translatable(
                "expected a percentage from 10% to 1000%, such as 110%, or a jump, such as back 1s",
            ))
        })
    }

    /// A percentage, in thousandths.
    pub(super) fn thousandths(&mut self) -> Parsed<u32> {
        self.take_if(thousandths)
            .ok_or_else(|| self.error(translatable("expected a percentage, such as 12.5%")))
    }

    /// A server by its number.
    pub(super) fn server(&mut self) -> Parsed<ServerId> {
        self.server_as(Expected::Server)
    }

    /// Parses a server's name. The server doesn't have to exist yet.
    pub(super) fn any_server(&mut self) -> Parsed<ServerId> {
        self.server_as(Expected::AnyServer)
    }

    fn server_as(&mut self, expectation: Expected) -> Parsed<ServerId> {
        self.note_expected(expectation);
        self.take_if(server).ok_or_else(|| self.no_server(translatable("expected a server, such as S1")))
    }

    /// Servers by their numbers, or `none`.
    pub(super) fn server_list(&mut self) -> Parsed<ServerSet> {
        self.server_list_of(Expected::Server)
    }

    /// Servers by their numbers, or `none`. They may not exist yet.
    pub(super) fn any_server_list(&mut self) -> Parsed<ServerSet> {
        self.server_list_of(Expected::AnyServer)
    }

    fn server_list_of(&mut self, expectation: Expected) -> Parsed<ServerSet> {
        if self.take("none") {
            return Ok(ServerSet::EMPTY);
        }
        let mut servers = ServerSet::EMPTY;
        servers.insert(self.server_as(expectation)?);
        while looks_like_server(self.peek().text) {
            servers.insert(self.server_as(expectation)?);
        }
        self.note_expected(expectation);
        Ok(servers)
    }

    /// One server by number or role.
    pub(super) fn who(&mut self) -> Parsed<Who> {
        self.take_who()
            .ok_or_else(|| self.no_server(translatable("expected a server, such as S1, or leader")))
    }

    /// One server by number or role, if the next word is one.
    pub(super) fn take_who(&mut self) -> Option<Who> {
        let found = self.take_if(who);
        if found.is_none() {
            self.note_expected(Expected::Server);
            self.note_expected_words(["leader"]);
        }
        found
    }

    /// Parses a client's name, if the next word is such a name.
    pub(super) fn take_client(&mut self) -> Option<ClientId> {
        let found = self.take_if(client);
        if found.is_none() {
            self.note_expected(Expected::Client);
        }
        found
    }

    /// Parses a set of servers, given by number or by role.
    pub(super) fn servers(&mut self) -> Parsed<Servers> {
        self.servers_of(Expected::Server)
    }

    /// Some servers by number or role. They may not exist yet.
    pub(super) fn any_servers(&mut self) -> Parsed<Servers> {
        self.servers_of(Expected::AnyServer)
    }

    fn servers_of(&mut self, expectation: Expected) -> Parsed<Servers> {
        if let Some(named) = self.take_named(&names::SERVERS) {
            return Ok(named);
        }
        self.note_expected(expectation);
        let text = self.peek().text;
        if text == "none" || looks_like_server(text) {
            return self.server_list_of(expectation).map(Servers::These);
        }
        Err(self.error(translatable(
            "expected servers, such as S1 S2, leader, followers, majority, minority, members or all",
        )))
    }

    fn no_server(&self, problem: &str) -> ScenarioError {
        if looks_like_server(self.peek().text) {
            self.error(tr!("servers are S1 to S{}", ServerId::MAX))
        } else {
            self.error(problem)
        }
    }
}

/// Whether a word starts with `S` and a digit, and so must be a server.
pub(super) fn looks_like_server(text: &str) -> bool {
    text.strip_prefix('S').is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

pub(super) fn server(text: &str) -> Option<ServerId> {
    let number = digits(text.strip_prefix('S')?)?;
    (1..=ServerId::MAX).contains(&number).then(|| ServerId::new(number))
}

fn client(text: &str) -> Option<ClientId> {
    digits(text.strip_prefix('C')?).map(ClientId)
}

fn who(text: &str) -> Option<Who> {
    if text == "leader" { Some(Who::Leader) } else { server(text).map(Who::Server) }
}

pub(super) fn value(text: &str) -> Option<i64> {
    let unsigned = text.strip_prefix('-').unwrap_or(text);
    if all_digits(unsigned) { text.parse().ok() } else { None }
}

/// Parses a term of at most 18 digits, so that later elections can't overflow it.
pub(super) fn term(text: &str) -> Option<Term> {
    digits(text).filter(|_| text.len() <= 18).map(Term)
}

pub(super) fn digits<T: std::str::FromStr>(text: &str) -> Option<T> {
    if all_digits(text) { text.parse().ok() } else { None }
}

/// Whether `text` consists only of digits. `str::parse` alone would also accept a sign.
fn all_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|b| b.is_ascii_digit())
}

fn span(text: &str) -> Result<Span, String> {
    let (min, max) = text.split_once("..").unwrap_or((text, text));
    let (min, max) = (duration(min)?, duration(max)?);
    if max < min {
        return Err(translatable("the second time of a range can't be shorter than the first").to_owned());
    }
    Ok(Span { min, max })
}

fn duration(text: &str) -> Result<Duration, String> {
    const EXAMPLE: &str = translatable("expected a time with its unit, such as 150ms, 1.5s or 20us");
    let unit = text.find(|c: char| !c.is_ascii_digit() && c != '.').unwrap_or(text.len());
    let (number, unit) = text.split_at(unit);
    let decimals = match unit {
        "s" => 6,
        "ms" => 3,
        "us" => 0,
        _ => return Err(EXAMPLE.to_owned()),
    };
    let micros = decimal(number, decimals)
        .ok_or_else(|| tr!("{}; at most a day, in steps of 1us", translated(EXAMPLE)))?;
    let length = Duration::from_micros(micros);
    if length <= MAX_TIME {
        Ok(length)
    } else {
        Err(translatable("a time can be at most a day, 86400s").to_owned())
    }
}

/// Parses a percentage and returns it in thousandths. For example, `12.5%` gives 125.
fn thousandths(text: &str) -> Option<u32> {
    u32::try_from(decimal(text.strip_suffix('%')?, 1)?).ok()
}

/// Parses a number with at most `decimals` decimal places, and multiplies it by 10 to the power of `decimals`.
fn decimal(text: &str, decimals: u32) -> Option<u64> {
    let (whole, fraction) = text.split_once('.').unwrap_or((text, "0"));
    let whole: u64 = digits(whole)?;
    let missing = (decimals.max(1)).checked_sub(fraction.len() as u32)?;
    let fraction = digits::<u64>(fraction)? * 10_u64.pow(missing);
    if decimals == 0 {
        return (fraction == 0 && !text.contains('.')).then_some(whole);
    }
    whole.checked_mul(10_u64.pow(decimals))?.checked_add(fraction)
}
