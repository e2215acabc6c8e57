//! The playback speed: how fast virtual time passes.

use std::fmt;

use language::tr;

/// A playback speed: the ratio of virtual time to wall-clock time.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Speed {
    /// The speed-up factor: virtual time runs this many times faster than wall-clock time.
    times: u64,
    /// The slowdown factor: virtual time runs this many times slower than wall-clock time. Either this field or `times` is 1.
    divisor: u64,
    /// Whether playback accelerates beyond this ratio while the cluster only waits for a timer.
    is_auto: bool,
}

impl Speed {
    /// The default speed, which is slow enough to follow a message: 15 ms take three quarters of a second. Playback accelerates while
    /// the cluster only waits for a timer.
    pub const AUTO: Speed = Speed { is_auto: true, ..Speed::over(50) };

    /// Half as fast as *auto*, and without accelerating while the cluster waits for a timer.
    pub const SLOW: Speed = Speed::over(100);
    /// As fast as a real cluster.
    pub const REAL: Speed = Speed::times(1);

    /// The fixed speeds, fastest first.
    pub const ALL: [Speed; 13] = [
        Speed::times(10),
        Speed::times(5),
        Speed::times(2),
        Speed::times(1),
        Speed::over(2),
        Speed::over(5),
        Speed::over(10),
        Speed::over(20),
        Speed::over(50),
        Speed::over(100),
        Speed::over(200),
        Speed::over(500),
        Speed::over(1000),
    ];

    const fn times(times: u64) -> Speed {
        Speed { times, divisor: 1, is_auto: false }
    }

    const fn over(divisor: u64) -> Speed {
        Speed { times: 1, divisor, is_auto: false }
    }

    /// The speeds to choose from.
    pub fn choices() -> impl Iterator<Item = Speed> {
        [Speed::AUTO].into_iter().chain(Speed::ALL)
    }

    /// The slowest speed that plays `virtual_us` of virtual time within `wall_us` of wall-clock time.
    pub(crate) fn showing(virtual_us: u64, wall_us: u64) -> Speed {
        match wall_us / virtual_us.max(1) {
            0 => Speed::times(virtual_us.div_ceil(wall_us)),
            divisor => Speed::over(divisor),
        }
    }

    /// The faster one of two speeds.
    pub(crate) fn at_least(self, other: Speed) -> Speed {
        if self.times * other.divisor < other.times * self.divisor { other } else { self }
    }

    pub(crate) fn is_auto(self) -> bool {
        self.is_auto
    }

    /// This speed as a fixed ratio. For the *auto* speed, that is the ratio without any acceleration. Host pages get this value, because
    /// they expect a ratio.
    pub fn ratio(self) -> Speed {
        Speed { is_auto: false, ..self }
    }

    /// The label of this speed in a menu, such as *1/50×*.
    pub fn label(self) -> String {
        if self.is_auto { tr!("auto") } else { format!("{self}×") }
    }

    /// Whether the eye can follow a single message. At speeds above 1/5, a message disappears within a few frames.
    pub fn is_readable(self) -> bool {
        5 <= self.divisor
    }

    /// Converts wall-clock time to virtual microseconds. Also returns the leftover fraction, to pass as `remainder` in the next call.
    pub const fn virtual_us(self, wall_us: u64, remainder: u64) -> (u64, u64) {
        let parts = wall_us * self.times + remainder;
        (parts / self.divisor, parts % self.divisor)
    }

    /// The wall-clock time that this much virtual time takes.
    pub const fn wall_us(self, virtual_us: u64) -> u64 {
        virtual_us * self.divisor / self.times
    }

    /// Parses what [`Speed`] prints: `auto`, or `1`, `10` or `1/50`, with or without the `×`.
    pub fn parse(text: &str) -> Option<Speed> {
        if text.trim() == "auto" {
            return Some(Speed::AUTO);
        }
        let text = text.trim().trim_end_matches(['x', '×']).trim_end();
        let number = |text: &str| text.trim().parse::<u64>().ok();
        let speed = match text.split_once('/') {
            None => Speed::times(number(text)?),
            Some((one, divisor)) if one.trim() == "1" => Speed::over(number(divisor)?),
            Some(_) => return None,
        };
        Speed::ALL.into_iter().find(|known| *known == speed)
    }

    /// The next faster speed, if there is one.
    pub fn faster(self) -> Option<Speed> {
        Speed::ALL.get(self.index().checked_sub(1)?).copied()
    }

    /// The next slower speed, if there is one.
    pub fn slower(self) -> Option<Speed> {
        Speed::ALL.get(self.index() + 1).copied()
    }

    fn index(self) -> usize {
        Speed::ALL.iter().position(|speed| *speed == self.ratio()).unwrap_or_default()
    }
}

impl Default for Speed {
    fn default() -> Speed {
        Speed::AUTO
    }
}

impl fmt::Display for Speed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.divisor {
            _ if self.is_auto => write!(f, "auto"),
            1 => write!(f, "{}", self.times),
            divisor => write!(f, "1/{divisor}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_speed_survives_printing_and_parsing() {
        for speed in Speed::choices() {
            assert_eq!(Speed::parse(&speed.to_string()), Some(speed));
        }
        assert_eq!(Speed::parse(" 1 / 20 × "), Some(Speed::over(20)));
        assert_eq!(Speed::parse("10×"), Some(Speed::times(10)));
        for text in ["", "3", "0", "1/3", "1/0", "2/50", "1/-2", "fast", "1/", "20"] {
            assert_eq!(Speed::parse(text), None, "{text}");
        }
    }

    #[test]
    fn faster_and_slower_stop_at_the_ends_of_the_list() {
        for pair in Speed::ALL.windows(2) {
            assert_eq!((pair[0].slower(), pair[1].faster()), (Some(pair[1]), Some(pair[0])));
        }
        assert_eq!((Speed::times(10).faster(), Speed::over(1000).slower()), (None, None));
        assert_eq!(
            (Speed::AUTO.faster(), Speed::AUTO.slower()),
            (Some(Speed::over(20)), Some(Speed::over(100)))
        );
    }

    #[test]
    fn virtual_time_follows_the_playback_speed() {
        for (speed, expected) in [("10", 10_000_000), ("1", 1_000_000), ("1/50", 20_000), ("1/1000", 1_000)] {
            let speed = Speed::parse(speed).unwrap();
            let (mut gone, mut remainder) = (0, 0);
            for wall_us in [16_667].repeat(59).into_iter().chain([1_000_000 - 59 * 16_667]) {
                let (more, rest) = speed.virtual_us(wall_us, remainder);
                (gone, remainder) = (gone + more, rest);
            }
            assert_eq!((gone, remainder), (expected, 0), "{speed}");
        }
    }
}
