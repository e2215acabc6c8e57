//! Variants of a lesson: other servers and another seed, so that readers can't just remember or copy the answers.

use experiment::{Outcome, run};
use lessons::Lesson;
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

    /// The variant of a lecturer's own scenario for a student.
    #[must_use]
    pub fn of_own(text: &str, number: &Number) -> Variant {
        Variant::of_text(text, &own_name(text), number)
    }

    /// The variant for a student, if the lesson with this name has this text.
    #[must_use]
    pub fn of_text(text: &str, name: &str, number: &Number) -> Variant {
        Variant::for_student(text, name, number, keeps_names(text, name))
    }

    /// The variants that a student's code can be for: today's, and that of a version in which other sentences kept the names.
    pub(crate) fn accepted(text: &str, name: &str, number: &Number) -> impl Iterator<Item = Variant> {
        let today = keeps_names(text, name);
        let earlier = [has_range(text, &RANGES), has_range(text, &RANGES[..FIRST_RANGES])];
        let other = earlier.into_iter().find(|earlier| *earlier != today);
        [today]
            .into_iter()
            .chain(other)
            .map(|keeps_names| Variant::for_student(text, name, number, keeps_names))
    }

    fn for_student(text: &str, name: &str, number: &Number, keeps_names: bool) -> Variant {
        // With fewer bits, the seeds can't overflow.
        let round = lessons::hash(&format!("{name} {number}")) >> 24;
        if !is_own(name) {
            return nth(text, round, keeps_names, works);
        }
        let text = normalized(text);
        // The page runs own scenarios with warnings, too.
        let has_warning = outcome(&text).is_some_and(|outcome| outcome.has_misplaced_reply());
        nth(&text, round, keeps_names, if has_warning { Outcome::is_success } else { works })
    }

    /// The variant with this number. If there is none, the lesson itself.
    #[must_use]
    pub fn nth(lesson: &Lesson, round: u64) -> Variant {
        nth(lesson.text(), round, IN_ORDER.contains(&lesson.name), works)
    }
}

/// Whether the servers have the same names in all variants. Only in an own scenario do the sentences decide that.
fn keeps_names(text: &str, name: &str) -> bool {
    if Lesson::named(name).is_some() { IN_ORDER.contains(&name) } else { has_range(text, &RANGES) }
}

fn nth(lesson: &str, round: u64, keeps_names: bool, works: fn(&Outcome) -> bool) -> Variant {
    let seeds = (0..MAX_SEEDS).map(|attempt| round.wrapping_mul(MAX_SEEDS).wrapping_add(attempt) + 1);
    let renamings = if keeps_names { 0 } else { MAX_SEEDS as usize };
    let others = seeds.clone().take(renamings).map(|seed| with_seed(&renamed(lesson, seed), seed));
    // Some lessons need the servers in their order.
    let mut texts = others.chain(seeds.map(|seed| with_seed(lesson, seed)));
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

/// Every server gets the name of another one, in statements and sentences alike.
fn renamed(text: &str, by: u64) -> String {
    let number = |line: &str| line.strip_prefix("servers ")?.trim().parse::<u64>().ok();
    let servers = text.lines().find_map(number).unwrap_or(5);
    let mut renamed = String::new();
    let mut chars = text.chars().peekable();
    while let Some(c) = chars.next() {
        renamed.push(c);
        let old = chars.peek().and_then(|digit| digit.to_digit(10)).map(u64::from);
        if let Some(old) = old.filter(|old| c == 'S' && (1..=servers).contains(old)) {
            chars.next();
            // Never the same name again.
            renamed.push_str(&((old + by % (servers - 1).max(1)) % servers + 1).to_string());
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
mod tests {
    use super::*;
    use lessons::LESSONS;

    #[test]
    fn every_lesson_for_beginners_can_be_asked_again_with_other_servers() {
        for lesson in lessons::basics() {
            let [one, other] = [1, 2].map(|round| Variant::nth(lesson, round).text);
            assert_ne!(one, lesson.text(), "{}", lesson.name);
            assert_ne!(one, other, "{}", lesson.name);
        }
    }

    #[test]
    fn every_lesson_has_a_variant_for_a_student_and_its_right_answers() {
        let number = Number::read("4711").unwrap();
        for lesson in LESSONS {
            let variant = Variant::of(lesson, &number);
            assert_ne!(variant.text, lesson.text(), "{}", lesson.name);
            let is_decided = |question: &QuizQuestion| question.answer.is_some();
            assert!(variant.questions.iter().all(is_decided), "{}", lesson.name);
            let asks = variant.text.lines().filter(|line| line.starts_with("ask ")).count();
            assert_eq!(variant.questions.len(), asks, "{}", lesson.name);
        }
    }

    #[test]
    #[ignore = "slow"]
    fn annotations_change_neither_the_variant_of_a_lesson_nor_its_digest() {
        use crate::digest::{of_words, without_annotations};
        use crate::hash::short_hash;
        let number = Number::read("4711").unwrap();
        for lesson in LESSONS {
            let before = Variant::of_text(&without_annotations(lesson.text()), lesson.name, &number);
            assert_eq!(
                of_words(&Variant::of(lesson, &number).text),
                short_hash(&before.text),
                "{}",
                lesson.name
            );
        }
    }

    #[test]
    fn students_get_their_own_variants_of_an_own_scenario() {
        let plain = "title A\nelect S2\nask Does S2 lead?\ndecide S2 leads term 1\n";
        let with_warning = plain.replace("decide", "reply yes: This is the right answer.\ndecide");
        for text in [plain, &plain.replace("title A", "title\tA\nseed\t7\nservers 3"), &with_warning] {
            let variants = ["4711", "4712", "4713", "4714"].map(|number| {
                let variant = Variant::of_own(text, &Number::read(number).unwrap());
                assert!(variant.questions[0].answer.is_some(), "{}", variant.text);
                variant.text
            });
            for (index, variant) in variants.iter().enumerate() {
                assert!(!variants[..index].contains(variant), "{variant}");
            }
            assert!(variants.iter().any(|variant| !variant.contains("elect S2")), "{variants:?}");
        }
    }

    #[test]
    fn a_chinese_range_stays_in_order_and_codes_of_its_renamed_variant_still_count() {
        let text = "title 选举\nservers 4\nelect S1\nsay S2 到 S4 是跟随者。\nask 谁是领导者？\nchoice S1 leads：S1\n\
            choice not S1 leads： 别人\nreply B：不对。\ndecide\n";
        let number = Number::read("4711").unwrap();
        let [now, earlier] = &Variant::accepted(text, &own_name(text), &number).collect::<Vec<_>>()[..]
        else {
            panic!("there are two");
        };
        assert_eq!(now.text, Variant::of_own(text, &number).text);
        assert_eq!([now, earlier].map(|variant| variant.text.contains("S2 到 S4")), [true, false]);
        assert_eq!(now.questions[0].choices[1].1.as_str(), "别人");
    }

    #[test]
    fn servers_are_renamed_in_sentences_and_answers_too() {
        let text = "servers 3\nelect S1\nsay S1's arc and C1\nreply S3: no";
        assert_eq!(renamed(text, 2), "servers 3\nelect S2\nsay S2's arc and C1\nreply S1: no");
        for range in
            ["servers 3\nsay S1 leads S2 to S3", "servers 3\nsay S1 领导 S2 到 S3", "servers 3\nsay S2至S3"]
        {
            assert!(Variant::of_own(range, &Number::read("4711").unwrap()).text.contains(range));
        }
    }

    #[test]
    fn no_lesson_has_a_range_of_servers_that_its_variants_would_make_false() {
        for lesson in LESSONS.iter().filter(|lesson| !IN_ORDER.contains(&lesson.name)) {
            assert!(
                !has_range(lesson.text(), &RANGES),
                "{}: write “S2, S3 and S4”, not “S2 to S4”",
                lesson.name
            );
        }
    }
}
