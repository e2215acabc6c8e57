use lessons::{LESSONS, Lesson};
use scenario::{Line, QuizLine, Scenario, Statement, Text};

use super::identity;
use crate::{Class, Code, Number, Past, Problem, Variant, check, check_with, digest};

/// All lines of a text, also those in blocks.
fn statements(text: &str) -> Vec<Line> {
    let with_block = |line: Line| match &line.statement {
        Statement::Again(_, block) | Statement::Quiz(QuizLine::If(_, block)) => {
            [vec![line.clone()], block.0.clone()].concat()
        }
        _ => vec![line],
    };
    Scenario::parse(text).expect(text).lines.into_iter().flat_map(with_block).collect()
}

/// What the parser takes for words.
fn prose(statement: &Statement) -> Option<&Text> {
    use QuizLine::{Ask, Choice, OtherReply, Reason, Reply};
    use Statement::{Button, DeadEnd, Hint, Label, Name, Quiz, Say};
    match statement {
        Say(text) | Hint(text) | Label(text) | Name(_, text) | Button(text, _) | DeadEnd(_, text) => {
            Some(text)
        }
        Quiz(Ask(text) | Choice(_, text) | Reply(_, text) | OtherReply(text) | Reason(text)) => Some(text),
        _ => None,
    }
}

/// The text with other words everywhere, and with each step split in two.
fn reworded(text: &str) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for Line { number, statement } in statements(text) {
        let Some(old) = prose(&statement).map(Text::as_str) else { continue };
        let line = &mut lines[number as usize - 1];
        let start =
            if let Statement::Button(..) = statement { line.find(old) } else { line.rfind(old) }.expect(old);
        line.replace_range(start..start + old.len(), &format!("Words {number}"));
        if let Statement::Say(_) = statement {
            line.push_str("\n\n# A comment\nsay Look: S1 to S3 have request #2.");
        }
    }
    lines.join("\n").replacen("title ", "title New: ", 1)
}

fn student(number: &str) -> Number {
    Number::read(number).unwrap()
}

/// The code of a student who always chooses *Show answer*, in a version whose lesson has this text.
fn code(lesson: &Lesson, text: &str, number: &str) -> Code {
    let number = student(number);
    let variant = Variant::of_text(text, lesson.name, &number);
    Code {
        lesson: lesson.name.to_owned(),
        digest: digest::of_variant(lesson.name, &variant.text),
        number,
        answers: vec![None; variant.questions.len()],
        actions: Vec::new(),
    }
}

#[test]
#[ignore = "slow"]
fn a_reworded_lesson_gives_a_student_the_same_variant_and_the_same_code() {
    for lesson in LESSONS {
        let texts = [lesson.text(), &reworded(lesson.text())];
        assert_ne!(texts[0], texts[1]);
        let [before, after] = texts.map(|text| {
            let variant = Variant::of_text(text, lesson.name, &student("4711"));
            (identity(text), identity(&variant.text), code(lesson, text, "4711"))
        });
        assert_eq!(before, after, "{}", lesson.name);
    }
}

#[test]
#[ignore = "slow"]
fn each_line_that_is_more_than_words_counts() {
    for lesson in LESSONS {
        let whole = identity(lesson.text());
        for Line { number, statement } in statements(lesson.text()) {
            let mut lines: Vec<&str> = lesson.text().lines().collect();
            let removed = lines.remove(number as usize - 1);
            let is_only_words =
                statement.is_annotation() || matches!(statement, Statement::Say(_) | Statement::Hint(_));
            assert_eq!(identity(&lines.join("\n")) == whole, is_only_words, "{}: {removed}", lesson.name);
        }
    }
}

#[test]
fn the_setup_the_conditions_and_the_order_of_choices_count() {
    let choices = "choice S1 leads: One\nchoice S2 leads: Two";
    let text = format!(
        "servers 3\nseed 1\nelect S1\nask Who?\n{choices}\nreply B: No.\ndecide\nnever S3 leads: Lost.\nbutton Stop: crash S1\n"
    );
    // Codes contain it, so it must never change.
    assert_eq!(identity(&text), 0x9cc1_b797);
    assert_eq!(
        identity(&text.replace("elect S1", " elect  S1 # a comment").replace('\n', "\r\n")),
        identity(&text)
    );
    for (old, new) in [
        ("servers 3", "servers 4"),
        ("seed 1", "seed 2"),
        ("S2 leads", "S3 leads"),
        (choices, "choice S2 leads: Two\nchoice S1 leads: One"),
        ("reply B", "reply A"),
        ("never S3", "never S2"),
        ("crash S1", "crash S2"),
    ] {
        assert_ne!(identity(&text.replace(old, new)), identity(&text), "{new}");
    }
}

#[test]
fn the_code_of_a_lesson_with_other_actions_needs_its_text_in_any_wording() {
    let lesson = Lesson::named("election-one-vote").unwrap();
    let changed = format!("{}wait 1ms\n", lesson.text());
    let code = code(lesson, &changed, "4711");
    assert_eq!(check(&code).unwrap_err(), Problem::OtherVersion);
    let past = format!("=== {}\n{}", lesson.name, reworded(&changed));
    assert!(check_with(&code, Past::new(&past)).is_ok());
}

#[test]
fn the_summary_of_a_class_has_all_wordings_of_a_lesson_together() {
    let lesson = Lesson::named("election-one-vote").unwrap();
    let earlier = reworded(lesson.text());
    let variant = Variant::of_text(&earlier, lesson.name, &student("4712"));
    let old = Code { digest: digest::of_words(&variant.text), ..code(lesson, &earlier, "4712") };
    let table = format!("{old}\n{}\n", code(lesson, lesson.text(), "4711"));
    let past = format!("=== {}\n{earlier}", lesson.name);
    let summary = Class::check_with(table.as_bytes(), Past::new(&past)).summary();
    assert!(summary.contains("(election-one-vote): 2 valid"), "{summary}");
}
