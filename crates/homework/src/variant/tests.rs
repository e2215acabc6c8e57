use std::collections::BTreeMap;

use lessons::LESSONS;

use super::*;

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
        assert_eq!(of_words(&Variant::of(lesson, &number).text), short_hash(&before.text), "{}", lesson.name);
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
    let [_, earlier, now] = &Variant::accepted(text, &own_name(text), &number).collect::<Vec<_>>()[..] else {
        panic!("there are the original and two others");
    };
    assert_eq!(now.text, Variant::of_own(text, &number).text);
    assert_eq!([now, earlier].map(|variant| variant.text.contains("S2 到 S4")), [true, false]);
    assert_eq!(now.questions[0].choices[1].1.as_str(), "别人");
}

#[test]
fn servers_are_renamed_in_sentences_and_answers_too() {
    let text = "servers 3\nelect S1\nsay S1's arc and C1\nreply S3: no";
    assert_eq!(renamed(text, 3, 2), "servers 3\nelect S2\nsay S2's arc and C1\nreply S1: no");
    for range in
        ["servers 3\nsay S1 leads S2 to S3", "servers 3\nsay S1 领导 S2 到 S3", "servers 3\nsay S2至S3"]
    {
        assert!(Variant::of_own(range, &Number::read("4711").unwrap()).text.contains(range));
    }
}

#[test]
fn no_lesson_has_a_range_of_servers_that_its_variants_would_make_false() {
    for lesson in LESSONS.iter().filter(|lesson| !IN_ORDER.contains(&lesson.name)) {
        assert!(!has_range(lesson.text(), &RANGES), "{}: write “S2, S3 and S4”, not “S2 to S4”", lesson.name);
    }
}

/// Student numbers as universities hand them out: in a row, with gaps, and with letters.
fn class_of(size: u64) -> impl Iterator<Item = Number> {
    (0..size).map(|index| {
        let number = match index % 4 {
            0 | 1 => format!("{}", 4_711_000 + index),
            2 => format!("{}", 40 * index),
            _ => format!("s{index:04}"),
        };
        Number::read(&number).unwrap()
    })
}

fn servers_of(text: &str) -> usize {
    Scenario::parse(text).unwrap().setup.servers.into()
}

/// The name that a variant gives to the first server in the text.
fn first_name(text: &str) -> Option<&str> {
    let start = text.as_bytes().windows(2).position(|pair| matches!(pair, [b'S', b'1'..=b'9']))?;
    Some(&text[start..start + 2])
}

/// Checks that all `kinds` of values occur, and that each is at most three and a half standard deviations from its equal share.
#[track_caller]
fn assert_even<T: Ord + std::fmt::Debug>(values: impl Iterator<Item = T>, kinds: usize, what: &str) {
    let mut counts = BTreeMap::new();
    values.for_each(|value| *counts.entry(value).or_insert(0_usize) += 1);
    let all: usize = counts.values().sum();
    let is_near = |count: &usize| 4 * (count * kinds).abs_diff(all).pow(2) <= 49 * all * (kinds - 1);
    assert!(counts.len() == kinds && counts.values().all(is_near), "{what}: {counts:?}");
}

#[track_caller]
fn assert_names_are_even(lesson: &Lesson, variants: impl Iterator<Item = Variant>) {
    let names: Vec<String> = variants.map(|variant| first_name(&variant.text).unwrap().to_owned()).collect();
    assert!(names.iter().all(|name| Some(&**name) != first_name(lesson.text())), "{}", lesson.name);
    assert_even(names.into_iter(), servers_of(lesson.text()) - 1, lesson.name);
}

fn renamed_lessons() -> impl Iterator<Item = &'static Lesson> {
    LESSONS.iter().filter(|lesson| {
        !IN_ORDER.contains(&lesson.name)
            && servers_of(lesson.text()) > 2
            && first_name(lesson.text()).is_some()
    })
}

#[test]
fn a_class_gets_all_names_equally_often_with_three_four_and_five_servers() {
    for servers in [3, 4, 5] {
        let text = format!("servers\t{servers} # and a comment\nelect S1\n");
        let names =
            class_of(200).map(|number| first_name(&Variant::of_own(&text, &number).text).map(str::to_owned));
        assert_even(names, servers - 1, &text);
    }
}

#[test]
#[ignore = "slow"]
fn homework_and_reviews_spread_the_names_evenly_in_lessons_with_three_four_and_five_servers() {
    for servers in [3, 4, 5] {
        let lessons = renamed_lessons().filter(|lesson| servers_of(lesson.text()) == servers);
        for lesson in lessons.filter(|lesson| lesson.questions() != 0).take(2) {
            assert_names_are_even(lesson, class_of(200).map(|number| Variant::of(lesson, &number)));
            // A review counts its rounds in days, and a reader may come back every other day.
            assert_names_are_even(lesson, (0..200).map(|day| Variant::nth(lesson, 20_822 + 2 * day)));
        }
    }
}

#[test]
#[ignore = "slow"]
fn sweep_every_lesson_spreads_the_names_evenly_or_keeps_them_as_the_manual_says() {
    // They wait for the shortest timer, which `timers spread` always gives to S1.
    const ON_LEASES: [&str; 2] = ["read-lease-drift", "read-lease-transfer"];
    for lesson in renamed_lessons() {
        let mut variants = class_of(200).map(|number| Variant::of(lesson, &number));
        if ON_LEASES.contains(&lesson.name) {
            let name = first_name(lesson.text());
            assert!(variants.all(|variant| first_name(&variant.text) == name), "{}", lesson.name);
        } else {
            assert_names_are_even(lesson, variants);
        }
    }
}

#[test]
fn a_lesson_whose_replies_come_in_the_order_of_the_names_has_both_other_leaders() {
    let lesson = Lesson::named("log-replication").unwrap();
    assert_names_are_even(lesson, class_of(12).map(|number| Variant::of(lesson, &number)));
}

#[test]
fn a_class_gets_all_orders_of_the_choices_equally_often_unless_the_author_keeps_the_order() {
    let question = |comment: &str| {
        format!(
            "ask Who?\n{comment}choice S1 leads: One\nchoice S2 leads: Two\nchoice S3 leads: Three\ndecide\n"
        )
    };
    let text = format!("servers 3\nelect S1\n{}{}{}", question(""), question("# keep order\n"), question(""));
    let variants: Vec<Variant> = class_of(200).map(|number| Variant::of_own(&text, &number)).collect();
    let orders =
        |index: usize| variants.iter().map(move |variant| variant.choice_order(&variant.questions[index]));
    assert_even(orders(0), 6, "the first question");
    assert!(orders(1).all(|order| order == [0, 1, 2]));
    assert_even(orders(0).zip(orders(2)).map(|(first, last)| (first[0], last[0])), 9, "both questions");
}

#[test]
fn the_checker_accepts_the_variant_of_either_naming() {
    let lesson = Lesson::named("election-missing-entry").unwrap();
    let mut changed = 0;
    for number in class_of(4) {
        let accepted: Vec<String> =
            Variant::accepted(lesson.text(), lesson.name, &number).map(|variant| variant.text).collect();
        let variants = [Naming::Drawn, Naming::BySeed]
            .map(|naming| Variant::with_naming(lesson.text(), lesson.name, &number, naming));
        assert!(variants.iter().all(|variant| accepted.contains(&variant.text)));
        assert_eq!(variants[1].questions[0].answer.unwrap().to_string(), "S1 S4");
        changed += usize::from(variants[0].text != variants[1].text);
    }
    assert!(changed > 0);
}

#[test]
fn by_default_every_student_sees_the_lecturers_own_run_and_gets_its_answers() {
    for seed in 1..=5 {
        let text = format!(
            "title A\nservers 3\nseed {seed}\nstart\nuntil a leader within 2s\nask Which server leads?\n\
             choice S1 leads: Server 1\nchoice S2 leads: Server 2\nchoice S3 leads: Server 3\ndecide\n"
        );
        let written = outcome(&text).unwrap();
        let naming = crate::SavedAnswers::of_own("").naming;
        let mut orders = std::collections::BTreeSet::new();
        for number in class_of(20) {
            let variant = Variant::with_naming(&text, &own_name(&text), &number, naming);
            assert_eq!(outcome(&variant.text).unwrap().digest, written.digest);
            orders.insert(variant.choice_order(&variant.questions[0]));
            let answer = written.questions[0].answer.unwrap();
            let code = crate::Code::of_saved(&text, &number, &format!("{answer};v3"));
            assert_eq!(crate::check_own(&code, &text).unwrap().points(), 1);
        }
        assert!(1 < orders.len());
    }
}
