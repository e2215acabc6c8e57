//! Election timeouts that are counted in ticks, as in etcd ([`Config::ticks`]). A tick lasts one heartbeat interval.

use crate::{Config, Dice, Duration, Term, Time};

/// A server's tick clock, which ticks once per heartbeat interval.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Ticker {
    /// A random offset, so that servers don't tick together.
    phase: u64,
    /// The random number that determines the election timeout, and the term in which the number was drawn.
    drawn: (u64, Term),
}

impl Ticker {
    /// Returns the ticker to use in `term`, given the previous ticker `before`. The phase never changes, but each new
    /// term draws a new random timeout.
    pub(crate) fn in_term(before: Option<Ticker>, term: Term, dice: &mut Dice) -> Ticker {
        match before {
            Some(same @ Ticker { drawn: (_, drawn_in), .. }) if drawn_in == term => same,
            _ => Ticker {
                phase: before.map_or_else(|| dice.roll(), |before| before.phase),
                drawn: (dice.roll(), term),
            },
        }
    }

    /// The time from `now` until the election timer expires. For example, with election timeouts of 1 s to 2 s and a
    /// heartbeat every 100 ms, the timer expires after 10 to 19 ticks.
    pub(crate) fn timeout(self, now: Time, config: &Config) -> Duration {
        let [min, max] =
            [config.election_timeout_min, config.election_timeout_max].map(|time| in_ticks(time, config));
        self.until(min + self.drawn.0 % (max - min).max(1), now, config)
    }

    /// The length of the shortest election timeout, counted in ticks, for a timer that starts at `since`.
    pub(crate) fn shortest(self, since: Time, config: &Config) -> Duration {
        self.until(in_ticks(config.election_timeout_min, config), since, config)
    }

    /// The time from `now` until `ticks` ticks have ended. The tick that is in progress at `now` counts as the first.
    fn until(self, ticks: u64, now: Time, config: &Config) -> Duration {
        let tick = config.heartbeat_interval.as_micros();
        Duration::from_micros(ticks * tick - (now.as_micros() + self.phase % tick) % tick)
    }
}

fn in_ticks(time: Duration, config: &Config) -> u64 {
    time.as_micros() / config.heartbeat_interval.as_micros()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(millis: u64) -> Time {
        Time::ZERO + Duration::from_millis(millis)
    }

    /// A clock that ticks at 70 ms, 170 ms and so on, with this random number.
    fn ticker(drawn: u64) -> Ticker {
        let last_whole_tick = u64::MAX - u64::MAX % 100_000;
        Ticker { phase: last_whole_tick + 30_000, drawn: (drawn, Term(1)) }
    }

    /// etcd's timeout is 10 to 19 ticks of 100 ms.
    #[test]
    fn the_timer_expires_at_the_tenth_to_the_nineteenth_tick() {
        let config = Config::like_etcd();
        for (drawn, expires_at) in [(0, 1_170), (3, 1_470), (9, 2_070), (10, 1_170), (24, 1_570)] {
            assert_eq!(at(220) + ticker(drawn).timeout(at(220), &config), at(expires_at), "{drawn}");
        }
        assert_eq!(at(220) + ticker(9).shortest(at(220), &config), at(1_170));
    }

    #[test]
    fn each_term_has_one_random_timeout_and_the_ticks_keep_their_times() {
        let mut dice = Dice::new(1);
        assert_eq!(Ticker::in_term(Some(ticker(3)), Term(1), &mut dice), ticker(3));
        let next = Ticker::in_term(Some(ticker(3)), Term(2), &mut dice);
        assert_eq!((next.phase, next.drawn.1), (ticker(3).phase, Term(2)));
    }
}
