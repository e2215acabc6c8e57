//! Time in ticks, as etcd counts it ([`Config::ticks`]).

use crate::{Config, Dice, Duration, Term, Time};

/// A server's ticks, each as long as a heartbeat interval.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Ticker {
    /// A random offset, so that servers don't tick together.
    phase: u64,
    /// The random number for the timeout, and the term in which it was drawn.
    drawn: (u64, Term),
}

impl Ticker {
    /// The ticker for a term: `before`, with a new timeout if the term is new.
    pub(crate) fn in_term(before: Option<Ticker>, term: Term, dice: &mut Dice) -> Ticker {
        match before {
            Some(same @ Ticker { drawn: (_, drawn_in), .. }) if drawn_in == term => same,
            _ => Ticker {
                phase: before.map_or_else(|| dice.roll(), |before| before.phase),
                drawn: (dice.roll(), term),
            },
        }
    }

    /// The election timeout: from 10 to 19 ticks for 1 s to 2 s with a heartbeat every 100 ms.
    pub(crate) fn timeout(self, now: Time, config: &Config) -> Duration {
        let [min, max] =
            [config.election_timeout_min, config.election_timeout_max].map(|time| in_ticks(time, config));
        self.until(min + self.drawn.0 % (max - min).max(1), now, config)
    }

    /// The shortest election timeout.
    pub(crate) fn shortest(self, since: Time, config: &Config) -> Duration {
        self.until(in_ticks(config.election_timeout_min, config), since, config)
    }

    /// The time until this many ticks have passed. The first one has already begun.
    fn until(self, ticks: u64, now: Time, config: &Config) -> Duration {
        let tick = config.heartbeat_interval.as_micros();
        Duration::from_micros(ticks * tick - (now.as_micros() + self.phase % tick) % tick)
    }
}

fn in_ticks(time: Duration, config: &Config) -> u64 {
    time.as_micros() / config.heartbeat_interval.as_micros()
}
