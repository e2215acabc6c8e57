//! Variants of a lesson: other servers and another seed, so that readers can't just remember or copy the answers.

use experiment::{Outcome, run};
use lessons::{KEEP_ORDER, Lesson};
use raft::Dice;
use scenario::{QuizQuestion, Scenario};

use crate::Number;
use crate::own::{is_own, normalized, own_name};

/// Not every lesson works with every seed: some need a certain server to time out first.
const MAX_SEEDS: u64 = 40;
/// What makes a range of two servers, such as “S2 to S7”. Own scenarios can have other languages.
const RANGES: [&str; 10] =
    [" to S", " through S", " bis S", "–S", "-S", " 到 S", "到S", " 至 S", "至S", "～S"];
/// Students have codes of variants that were chosen with only this many of them.
const FIRST_RANGES: usize = 5;
/// The lessons whose servers keep their names, because they stand for the rows of Figure 7.
const IN_ORDER: [&str; 2] = ["election-figure-7", "log-figure-7"];

/// How the servers of a variant get their names.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Naming {
    /// The names follow from the seed. With three or five servers, nearly all students get the same names. Only homework that was
    /// begun or finished with an earlier release has such a variant.
    BySeed,
    /// The names are drawn for each student.
    #[default]
    Drawn,
    /// A lecturer's own scenario keeps its names and its seed, because its sentences may refer to the run in any words. Only the order
    /// of the choices differs.
    Original,
}

/// A variant of a lesson, in which everything happens as the text says.
#[derive(Clone, Debug)]
pub struct Variant {
    /// Its text.
    pub text: String,
    /// Its questions, with the right answers.
    pub questions: Vec<QuizQuestion>,
}

impl Variant {
    /// The variant for a student.
    #[must_use]
    pub fn of(lesson: &Lesson, number: &Number) -> Variant {
        Variant::of_text(lesson.text(), lesson.name, number)
    }

    /// The variant of a lecturer's own scenario for a student, if the lecturer has asked for other names.
    #[must_use]
    pub fn of_own(text: &str, number: &Number) -> Variant {
        Variant::of_text(text, &own_name(text), number)
    }

    /// The variant for a student, if the lesson with this name has this text.
    #[must_use]
    pub fn of_text(text: &str, name: &str, number: &Number) -> Variant {
        Variant::with_naming(text, name, number, Naming::Drawn)
    }

    /// Like [`Variant::of_text`], but also for homework that was begun with an earlier release.
    #[must_use]
    pub fn with_naming(text: &str, name: &str, number: &Number, naming: Naming) -> Variant {
        if naming == Naming::Original && is_own(name) {
            // The order of the choices and the digest in the code depend on the whole text.
            let text = format!("{}# For {number}\n", normalized(text));
            return Variant {
                questions: outcome(&text).map_or_else(Vec::new, |outcome| outcome.questions),
                text,
            };
        }
        Variant::for_student(text, name, number, Some(naming).filter(|_| !keeps_names(text, name)))
    }

    /// The variants that a student's code can be for: today's, and those of earlier releases. In some of those releases, other
    /// sentences kept the servers from being renamed.
    pub(crate) fn accepted(text: &str, name: &str, number: &Number) -> impl Iterator<Item = Variant> {
        let keeps_names_today = keeps_names(text, name);
        let kept_names =
            [keeps_names_today, has_range(text, &RANGES), has_range(text, &RANGES[..FIRST_RANGES])];
        let mut namings = Vec::new();
        if !keeps_names_today {
            namings.push(Some(Naming::Drawn));
        }
        if kept_names.contains(&false) {
            namings.push(Some(Naming::BySeed));
        }
        if kept_names.contains(&true) {
            namings.push(None);
        }
        let original = is_own(name).then(|| Variant::with_naming(text, name, number, Naming::Original));
        original
            .into_iter()
            .chain(namings.into_iter().map(|naming| Variant::for_student(text, name, number, naming)))
    }

    /// Without a naming, the servers keep their names.
    fn for_student(text: &str, name: &str, number: &Number, naming: Option<Naming>) -> Variant {
        // With fewer bits, the seeds can't overflow.
        let round = lessons::hash(&format!("{name} {number}")) >> 24;
        if !is_own(name) {
            return nth(text, round, naming, works);
        }
        let text = normalized(text);
        // The page runs own scenarios with warnings, too.
        let has_warning = outcome(&text).is_some_and(|outcome| outcome.has_misplaced_reply());
        nth(&text, round, naming, if has_warning { Outcome::is_success } else { works })
    }

    /// The variant with this number. If there is none, the lesson itself.
    #[must_use]
    pub fn nth(lesson: &Lesson, round: u64) -> Variant {
        let naming = (!IN_ORDER.contains(&lesson.name)).then_some(Naming::Drawn);
        nth(lesson.text(), round, naming, works)
    }

    /// The indexes of a question's choices, in the order in which this variant shows them. Codes and saved answers always name a
    /// choice by its place in the text, so this order changes neither.
    #[must_use]
    pub fn choice_order(&self, question: &QuizQuestion) -> Vec<u8> {
        let mut order: Vec<u8> = (0..).take(question.choices.len()).collect();
        let mut own_lines = self.text.lines().take(question.decision.0 as usize).skip(question.line as usize);
        if own_lines.any(|line| line.trim() == KEEP_ORDER) {
            return order;
        }
        // The text has the student's seed.
        let mut dice = Dice::keyed(lessons::hash(&self.text), &[question.line.into()]);
        for last in 1..order.len() {
            order.swap(last, dice.below(last as u64 + 1) as usize);
        }
        order
    }
}

/// Whether the servers have the same names in all variants. Only in an own scenario do the sentences decide that.
pub(crate) fn keeps_names(text: &str, name: &str) -> bool {
    if Lesson::named(name).is_some() { IN_ORDER.contains(&name) } else { has_range(text, &RANGES) }
}

fn nth(lesson: &str, round: u64, naming: Option<Naming>, works: fn(&Outcome) -> bool) -> Variant {
    let seeds = (0..MAX_SEEDS).map(|attempt| round.wrapping_mul(MAX_SEEDS).wrapping_add(attempt) + 1);
    let drawn_shift = Dice::new(round).roll();
    let servers = Scenario::parse(lesson).map_or(0, |scenario| scenario.setup.servers.into());
    let drawn = |text: &str| renamed(text, servers, drawn_shift);
    let by_seed = |seed| renamed(lesson, servers_in_plain_line(lesson), seed);
    // Some lessons work only with certain names, because servers are served in the order of their names. So each way of naming
    // falls back on the next.
    let ways: [&dyn Fn(u64) -> String; 4] =
        [&|_| drawn(lesson), &|_| drawn(&mirrored(lesson, servers)), &by_seed, &|_| lesson.to_owned()];
    let ways = match naming {
        Some(Naming::Drawn | Naming::Original) => &ways[..],
        Some(Naming::BySeed) => &ways[2..],
        None => &ways[3..],
    };
    let mut texts =
        ways.iter().flat_map(|named| seeds.clone().map(move |seed| with_seed(&named(seed), seed)));
    let found = texts.find_map(|text| outcome(&text).filter(works).map(|outcome| (text, outcome)));
    let (text, outcome) =
        found.map_or_else(|| (lesson.to_owned(), outcome(lesson)), |(text, outcome)| (text, Some(outcome)));
    Variant { text, questions: outcome.map_or_else(Vec::new, |outcome| outcome.questions) }
}

fn outcome(text: &str) -> Option<Outcome> {
    run(&Scenario::parse(text).ok()?, &mut |_, _| {}).ok()
}

/// Other warnings don't count: a code names its variant, so a new warning must not change the choice.
fn works(outcome: &Outcome) -> bool {
    outcome.is_success() && !outcome.has_misplaced_reply()
}

/// The number of servers as [`Naming::BySeed`] reads it. It overlooks a line with a tab or a comment, and released codes depend on that.
fn servers_in_plain_line(text: &str) -> u64 {
    text.lines().find_map(|line| line.strip_prefix("servers ")?.trim().parse().ok()).unwrap_or(5)
}

/// Every server gets the name of another one, in statements and sentences alike. The names move around the ring, so neighbors
/// stay neighbors in the picture.
fn renamed(text: &str, servers: u64, by: u64) -> String {
    // Never the same name again.
    with_names(text, servers, |old| (old + by % (servers - 1).max(1)) % servers + 1)
}

/// S1 keeps its name, and the other names go around the ring in the opposite direction.
fn mirrored(text: &str, servers: u64) -> String {
    with_names(text, servers, |old| (servers + 1 - old) % servers + 1)
}

fn with_names(text: &str, servers: u64, new_name: impl Fn(u64) -> u64) -> String {
    let mut renamed = String::new();
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        renamed.push(c);
        let old = chars.peek().and_then(|digit| digit.to_digit(10)).map(u64::from);
        if let Some(old) = old.filter(|old| c == 'S' && (1..=servers).contains(old)) {
            chars.next();
            renamed.push_str(&new_name(old).to_string());
        }
    }
    renamed
}

/// Whether a sentence has a range such as “S2 to S7”, which needs the servers in their order.
fn has_range(text: &str, ranges: &[&str]) -> bool {
    ranges.iter().flat_map(|range| text.match_indices(range)).any(|(at, _)| {
        let before = text[..at].trim_end_matches(|c: char| c.is_ascii_digit());
        before.len() < at && before.ends_with('S')
    })
}

fn with_seed(text: &str, seed: u64) -> String {
    let line = |line: &str| {
        if line.split_whitespace().next() == Some("seed") {
            format!("seed {seed}\n")
        } else {
            format!("{line}\n")
        }
    };
    text.lines().map(line).collect()
}

#[cfg(test)]
mod tests;
