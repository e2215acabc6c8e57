//! What a heading, a caption or a note says about the numbers beside it: their unit, and whether they are round trips.

use crate::loose::UNITS;
use crate::times::micros;

/// Words for a time between two sites.
const TIMES: &str =
    "rtt rtts roundtrip trip trips latency latencies delay delays ping pings time times values owd";
/// Words that may stand beside a unit in a cell that says nothing else.
const FILLERS: &str = "in unit units all one 1 two way oneway round unidirectional";
/// The other words that the title of a column of round trips may have.
const PLAIN_WORDS: &str = "avg average mean median typical min minimum max maximum percentile th value measured measurement \
     result of the per net network link icmp latenz latence latencia 延迟 时延 往返 往返时间 单向 单向延迟";
/// Words for what else is measured between two sites, or recorded with a measurement.
const OTHER_MEASURES: &str = "jitter loss lost stddev stdev std mdev deviation variance km miles distance bandwidth throughput \
     mbps gbps kbps mbit gbit bytes hops ttl cost price percent pct count samples packets timeout interval timestamp \
     forward reverse uplink downlink";
/// Units and factors that we don't convert.
const ODD_SCALES: &str = "minute minutes hour hours ticks cycles cs ds ps centiseconds deciseconds picoseconds tenths hundredths \
     thousands half halved doubled";
/// Units that are also ordinary words, or parts of names.
const AMBIGUOUS_UNITS: &str = "us s ns sec second micro nano";
/// Words beside which `us` is the country.
const DIRECTIONS: &str = "east west north south central the";

/// What is said about some numbers. `None` leaves the question open.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Meaning {
    unit: Option<&'static str>,
    is_one_way: Option<bool>,
}

/// A text says something about the numbers that we can't follow.
#[derive(Debug)]
pub(crate) struct Unclear;

/// A word in lower case, with what stands around it.
struct Word {
    text: String,
    was_lower_case: bool,
    /// The last sign between the previous word and this one, other than a space.
    before: Option<char>,
    after: Option<char>,
}

impl Word {
    fn is_in(&self, list: &str) -> bool {
        list.split(' ').any(|known| known == self.text)
    }

    /// Whether it is set off as in `RTT (s)` or `rtt_s`.
    fn is_marked(&self) -> bool {
        matches!(self.before, Some('(' | '[' | '_'))
    }

    fn is_number(&self) -> bool {
        self.text.trim_start_matches('x').parse::<u64>().is_ok()
    }

    fn unit(&self) -> Option<&'static str> {
        // Chinese has no spaces between its words.
        let is_it = |name: &&str| self.text == *name || !name.is_ascii() && self.text.ends_with(name);
        UNITS.iter().find(|(names, _)| names.iter().any(is_it)).map(|(_, unit)| *unit)
    }
}

/// The words of `RTT (µs)`, `one_way_ms`, `rttUs` or `100us`.
fn words(text: &str) -> Vec<Word> {
    let mut all = Vec::new();
    let mut rest = text;
    while let Some(start) = rest.find(char::is_alphanumeric) {
        let (gap, from_word) = rest.split_at(start);
        let (word, after) = from_word.split_at(word_length(from_word));
        // A capital letter divides `rttUs` as an underscore would.
        let is_hump =
            gap.is_empty() && !all.is_empty() && !text[..text.len() - rest.len()].ends_with(char::is_numeric);
        all.push(Word {
            text: word.to_lowercase(),
            was_lower_case: !word.contains(char::is_uppercase),
            before: if is_hump { Some('_') } else { gap.trim_end().chars().next_back() },
            after: after.chars().next(),
        });
        rest = after;
    }
    // `micro-seconds` is one unit.
    all.dedup_by(|second, prefix| prefix.is_in("milli micro nano") && second.unit() == Some("s"));
    all
}

/// The length in bytes of the word with which a text begins.
fn word_length(text: &str) -> usize {
    let mut neighbors = text.chars().zip(text.char_indices().skip(1)).enumerate();
    let end = neighbors.find(|&(count, (previous, (at, sign)))| {
        // `mS` and `uSec` are one word.
        let is_hump = previous.is_lowercase() && sign.is_uppercase() && count > 0;
        let follows_rtt = text[..at].eq_ignore_ascii_case("rtt") && sign != 's';
        !sign.is_alphanumeric() || is_hump || follows_rtt || previous.is_ascii_digit() && sign.is_alphabetic()
    });
    end.map_or(text.len(), |(_, (_, (at, _)))| at)
}

/// Whether a text has one of these lower-case words, which have spaces between them.
pub(crate) fn has_word(text: &str, list: &str) -> bool {
    words(text).iter().any(|word| word.is_in(list))
}

/// Whether the title of a column names something other than a time between two sites.
pub(crate) fn is_other_measure(title: &str) -> bool {
    title.contains('%') && !has_word(title, TIMES) || has_word(title, OTHER_MEASURES)
}

/// Whether we know every word in the title of a column, so that it hides no other unit or measure.
pub(crate) fn is_plain_title(title: &str) -> bool {
    let is_percentile =
        |word: &Word| word.text.trim_start_matches('p').parse::<u8>().is_ok_and(|rank| rank >= 50);
    let is_known = |word: &Word| {
        word.unit().is_some()
            || is_percentile(word)
            || [TIMES, FILLERS, PLAIN_WORDS].iter().any(|list| word.is_in(list))
    };
    words(title).iter().all(is_known)
}

/// Whether a caption says that the numbers are such a measure. `Latency and jitter` or `20 packets` doesn't.
pub(crate) fn is_about_other_measure(text: &str) -> bool {
    let words = words(text);
    let names_time = words.iter().any(|word| word.is_in(TIMES));
    let is_aside = words.iter().any(|word| word.is_in("no without") || word.unit().is_some());
    words.iter().enumerate().any(|(at, word)| {
        let has_number = words[at.saturating_sub(1)..].iter().take(3).any(Word::is_number);
        // `RTT jitter`, `ping_loss`
        let qualifies_time = at > 0 && words[at - 1].is_in(TIMES) && word.before != Some(',');
        if word.is_in("jitter stddev stdev mdev deviation loss") && !has_number {
            qualifies_time || !names_time && (word.text != "loss" || !is_aside)
        } else {
            word.is_in(OTHER_MEASURES) && !has_number && !names_time && !is_aside
        }
    })
}

/// Whether a cell is the name of a unit, but may also be an ordinary word: `us`, `second`.
pub(crate) fn is_ambiguous_unit(cell: &str) -> bool {
    matches!(&words(cell)[..], [only] if only.is_in(AMBIGUOUS_UNITS))
}

/// Whether a cell only says what the numbers in its row are: `µs`, `one way, in ms`.
pub(crate) fn is_statement(cell: &str) -> bool {
    words(cell).iter().all(|word| word.unit().is_some() || word.is_in(TIMES) || word.is_in(FILLERS))
}

/// Where a power of ten begins that stands before a unit: `100 µs`, `0.1 ms`.
fn factor(words: &[Word], unit: usize) -> Option<usize> {
    match &words[..unit] {
        [.., zero, one] if zero.text == "0" && one.is_in("1 01 001") => Some(unit - 2),
        [.., power] if power.is_in("10 100 1000 x10 x100 x1000") => Some(unit - 1),
        _ => None,
    }
}

/// Whether a word is where a sentence has its unit: in brackets, or after *in*.
fn is_announced(words: &[Word], at: usize) -> bool {
    words[at].is_marked() || at > 0 && words[at - 1].is_in("in of")
}

/// Whether the word at an index of a sentence is the unit of the table. In `every 5 s` or `from us-east`, it isn't.
fn is_unit_of_table(words: &[Word], at: usize) -> bool {
    let word = &words[at];
    let previous = at.checked_sub(1).map(|before| &words[before]);
    let is_marked = word.is_marked();
    if previous.is_some_and(Word::is_number) && !is_marked {
        return factor(words, at).is_some_and(|start| is_announced(words, start));
    }
    if !word.is_in(AMBIGUOUS_UNITS)
        || word.before == Some('_') && previous.is_some_and(|word| !word.is_in(DIRECTIONS))
    {
        return true;
    }
    let is_of_name = !word.was_lower_case
        || word.after == Some('-')
        || matches!(word.before, Some('-' | '\'' | '’')) && !previous.is_some_and(|word| word.is_in(TIMES))
        || previous.into_iter().chain(words.get(at + 1)).any(|other| other.is_in(DIRECTIONS));
    let follows_subject =
        previous.is_none_or(|previous| previous.is_in(TIMES) || previous.is_in("in unit units way"));
    let ends_sentence = at + 1 == words.len();
    let ends_title = ends_sentence && word.text != "second" && words.iter().any(|word| word.is_in(TIMES));
    !is_of_name && (is_marked || ends_title || follows_subject && (ends_sentence || previous.is_some()))
}

impl Meaning {
    /// What the title of a column says about its cells.
    pub(crate) fn of_title(title: &str) -> Result<Meaning, Unclear> {
        let words = words(title);
        if words.iter().any(|word| word.is_in(ODD_SCALES)) {
            return Err(Unclear);
        }
        Meaning::of_words(&words, |_| true)
    }

    /// What a caption, a comment or a note says about the numbers.
    pub(crate) fn of_text(text: &str) -> Result<Meaning, Unclear> {
        let words = words(text);
        let is_scale = |at: usize| {
            let is_half = words[at].is_in("half") && words[at..].iter().take(5).any(|word| word.is_in(TIMES));
            words[at].is_in(ODD_SCALES) && is_announced(&words, at) || is_half
        };
        if (0..words.len()).any(is_scale) {
            return Err(Unclear);
        }
        // A row of units, such as `,us,us,us`, is no sentence.
        let has_only_units = is_statement(text);
        Meaning::of_words(&words, |at| {
            has_only_units && words[at].was_lower_case || is_unit_of_table(&words, at)
        })
    }

    fn of_words(words: &[Word], is_unit: impl Fn(usize) -> bool) -> Result<Meaning, Unclear> {
        let mut meaning = Meaning::default();
        for (at, word) in words.iter().enumerate() {
            let follows = |list: &str| at > 0 && words[at - 1].is_in(list);
            let unit = word.unit().filter(|_| is_unit(at));
            // `rtt_100us`, `0.1 ms` or `RTT/2`
            let has_factor = unit.is_some() && factor(words, at).is_some()
                || word.text == "2" && word.before == Some('/') && follows(TIMES)
                || word.is_in("x2 x10 x100 x1000") && follows(TIMES);
            if has_factor {
                return Err(Unclear);
            }
            let is_one_way = word.is_in("oneway owd unidirectional")
                || word.text == "way" && follows("one 1")
                || word.text.contains("单向");
            let is_round_trip =
                word.is_in("rtt rtts roundtrip") || word.is_in("trip trips way") && follows("round two");
            meaning = meaning
                .and(Meaning { unit, is_one_way: (is_one_way || is_round_trip).then_some(is_one_way) })?;
        }
        Ok(meaning)
    }

    /// What both say, unless they contradict each other.
    pub(crate) fn and(self, other: Meaning) -> Result<Meaning, Unclear> {
        let both = self.or(other);
        if both == other.or(self) { Ok(both) } else { Err(Unclear) }
    }

    /// This meaning, with the other's answers to what it leaves open.
    pub(crate) fn or(self, other: Meaning) -> Meaning {
        Meaning { unit: self.unit.or(other.unit), is_one_way: self.is_one_way.or(other.is_one_way) }
    }

    /// Whether numbers that are read with this meaning would be different ones with the `other`.
    pub(crate) fn is_changed_by(self, other: Meaning) -> bool {
        let usual = Meaning { unit: Some("ms"), is_one_way: Some(false) };
        self.or(usual).and(other).is_err()
    }

    pub(crate) fn has_unit(self) -> bool {
        self.unit.is_some()
    }

    /// Whether the numbers are usually in the thousands.
    pub(crate) fn has_small_unit(self) -> bool {
        matches!(self.unit, Some("us" | "ns"))
    }

    pub(crate) fn has_direction(self) -> bool {
        self.is_one_way.is_some()
    }

    pub(crate) fn is_one_way(self) -> bool {
        self.is_one_way == Some(true)
    }

    /// The round trip for a time, in microseconds. The time's own unit counts more than this one.
    pub(crate) fn round_trip(self, time: &str) -> Option<u64> {
        let unit = self.unit.filter(|_| !time.ends_with(char::is_alphabetic)).unwrap_or_default();
        Some(micros(&format!("{time}{unit}"))?.saturating_mul(if self.is_one_way() { 2 } else { 1 }))
    }

    /// *one-way times in µs, which are doubled*
    pub(crate) fn describe(self) -> String {
        let unit = self.unit.map(|unit| format!(" in {}", unit.replace("us", "µs"))).unwrap_or_default();
        if self.is_one_way() {
            format!("one-way times{unit}, which are doubled")
        } else {
            format!("the round trips{unit}")
        }
    }
}

impl Unclear {
    /// The error for a column or a line, which `what` names.
    pub(crate) fn error(what: &str) -> String {
        format!(
            "{what} may change what the numbers mean, and we can't tell how. Delete it, and write round trips in ms, or below a title with their unit, such as rtt_us"
        )
    }
}
