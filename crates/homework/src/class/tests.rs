use std::collections::{BTreeMap, BTreeSet};

use raft::{Dice, Time};
use sim::Moment;

use crate::code::with_checksum;
use crate::{Assignment, Class, Code, Number, Past, own_name};

const QUESTION: &str = "title A\nservers 3\nelect S1\nask Does S1 lead?\ndecide S1 leads term 1\n";
const TASK: &str = "title B\nservers 3\nelect S1\ngoal S2 leads\n";

fn number(student: &str) -> Number {
    Number::read(student).unwrap()
}

fn unfinished(text: &str, student: &str) -> Code {
    Code::of_saved(text, &number(student), "yes;v2")
}

fn finished(text: &str, student: &str) -> Code {
    let mut code = unfinished(text, student);
    code.answers.pop();
    code
}

fn damaged(student: &str) -> String {
    finished(QUESTION, student).to_string().replace(".yes.", ".no.")
}

fn program(task: &str, student: &str) -> Code {
    Code::of_written(task, &number(student), "return true;")
}

fn check(table: &str) -> Class {
    Class::check_with(table.as_bytes(), Past::new(&format!("=== own\n{QUESTION}=== own\n{TASK}")))
}

fn overview(class: &Class) -> String {
    class.summary().lines().next().unwrap().to_owned()
}

fn notes(class: &Class) -> Vec<String> {
    class.grades()[1..].iter().map(|cells| cells.last().unwrap().clone()).collect()
}

/// A kind of code that a student can hand in.
struct Kind {
    /// Its words in the summary and in a note.
    label: &'static str,
    /// How its cell in the column *result* begins.
    result: &'static str,
    make: fn(&str) -> String,
}

const KINDS: [Kind; 12] = [
    Kind { label: "valid", result: "valid", make: |student| finished(QUESTION, student).to_string() },
    Kind { label: "unfinished", result: "unfinished", make: |student| unfinished(TASK, student).to_string() },
    Kind {
        label: "made for another student",
        result: "made for another student's number",
        make: |_| finished(QUESTION, "9999").to_string(),
    },
    Kind {
        label: "made for another student",
        result: "made for another student's number",
        make: |_| program("1", "9999").to_string(),
    },
    Kind { label: "damaged", result: "damaged: ", make: damaged },
    Kind { label: "forged", result: "forged: ", make: |_| with_checksum("raft1.no-number".to_owned()) },
    Kind {
        label: "with actions that don't solve the task",
        result: "the task isn't solved by these actions",
        make: |student| {
            let too_late = Moment { events: u64::MAX, at: Time::from_micros(1) };
            Code { actions: vec![(too_late, "crash S1".to_owned())], ..finished(TASK, student) }.to_string()
        },
    },
    Kind {
        label: "made with another version of the lesson",
        result: "made with another version of the lesson",
        make: |student| Code { digest: 0, ..finished(QUESTION, student) }.to_string(),
    },
    Kind {
        label: "made with another version of the lesson",
        result: "made with another version of the lesson",
        make: |student| with_checksum(format!("raft2.later-format.{student}")),
    },
    Kind {
        label: "for a lesson that this checker doesn't know",
        result: "there is no lesson",
        make: |student| Code { lesson: "later-lesson".to_owned(), ..finished(QUESTION, student) }.to_string(),
    },
    Kind {
        label: "for a scenario whose file (.raft) you need to add",
        result: "add the file (.raft)",
        make: |student| finished("servers 1\n", student).to_string(),
    },
    Kind { label: "not run", result: "not run: ", make: |student| program("2", student).to_string() },
];

#[test]
#[ignore = "slow"]
fn the_summary_and_the_notes_name_every_planted_problem_and_no_other() {
    let students = ["1001", "1002", "1003", "1004"];
    let codes = students.map(|student| KINDS.map(|kind| (kind.make)(student)));
    for seed in 0..200 {
        let mut dice = Dice::new(seed);
        // The first student's valid code shows which column has the numbers.
        let mut planted: Vec<Vec<usize>> = vec![vec![0]];
        planted
            .extend((1..students.len()).map(|_| (0..KINDS.len()).filter(|_| dice.below(6) == 0).collect()));
        let mut table = String::new();
        for (index, kinds) in planted.iter().enumerate() {
            let handed_in: Vec<&str> = kinds.iter().map(|&kind| &*codes[index][kind]).collect();
            table += &format!("{},{}\n", students[index], handed_in.join("+"));
        }
        let class = check(&table);
        let all = || planted.iter().flatten().map(|&kind| &KINDS[kind]);

        let results = class.results().skip(1).map(|cells| cells[4].clone());
        let results: Vec<String> = results.filter(|result| result != "missing").collect();
        assert_eq!(results.len(), all().count(), "{table}");
        for (result, kind) in results.iter().zip(all()) {
            assert!(result.starts_with(kind.result), "{result} instead of {}\n{table}", kind.result);
        }

        let mut expected: BTreeMap<&str, usize> = BTreeMap::new();
        let absent = planted.iter().filter(|kinds| kinds.is_empty()).map(|_| "missing");
        for label in all().map(|kind| kind.label).chain(absent) {
            *expected.entry(label).or_default() += 1;
        }
        let line = overview(&class).replace(", because only check.html has a sandbox", "");
        let parts = line.split(", ").skip(1).map(|part| part.split_once(' ').unwrap());
        let counts: BTreeMap<&str, usize> =
            parts.map(|(count, label)| (label, count.parse().unwrap())).collect();
        assert_eq!(counts, expected, "{table}");

        let notes = notes(&class);
        assert_eq!(notes.len(), students.len(), "{table}");
        for (note, kinds) in notes.iter().zip(&planted) {
            let named: BTreeSet<&str> =
                KINDS.iter().map(|kind| kind.label).filter(|label| note.contains(label)).collect();
            let problems = kinds.iter().map(|&kind| KINDS[kind].label).filter(|label| *label != "valid");
            assert_eq!(named, problems.collect(), "{note}\n{table}");
        }
    }
}

#[test]
fn a_damaged_code_is_not_blamed_for_more_lessons_than_it_can_be_for() {
    let notes_with = |table: String| {
        let mut class = check(&table);
        class.set_assignment(Assignment::of_link("#do=write-1&do=write-2").unwrap());
        class.take_verdicts([crate::RunVerdict::Passes, crate::RunVerdict::Passes]);
        notes(&class).concat()
    };
    let damaged = damaged("1001");
    let [first, second] = ["1", "2"].map(|task| program(task, "1001"));
    assert_eq!(
        notes_with(format!("1001,{damaged}")),
        "write-1: missing or damaged; write-2: missing or damaged"
    );
    assert_eq!(notes_with(format!("1001,{first}+{damaged}")), "write-2: damaged");
    assert_eq!(notes_with(format!("1001,{first}+{second}+{damaged}")), "1 code damaged");
}

#[test]
fn a_code_under_two_names_is_named_although_the_table_has_no_numbers() {
    let [ada, eve] = ["1001", "1002"].map(|student| finished(QUESTION, student));
    let class = check(&format!("Ada,{ada}\nBob,{ada}\nEve,{eve}\n"));
    assert_eq!(overview(&class), "3 codes, 3 valid; 2 codes handed in more than once");
    assert_eq!(notes(&class), [format!("{}: handed in more than once", own_name(QUESTION)), String::new()]);
    assert!(class.is_valid());

    let twice_by_its_owner = check(&format!("1001,{ada}\n1001,{ada}\n"));
    assert_eq!(overview(&twice_by_its_owner), "2 codes, 2 valid");
}

#[test]
fn a_rounded_number_is_not_reported_as_a_copy() {
    let class = check(&format!("1.23457E+11,{}", finished(QUESTION, "123456789012")));
    let rounded = "with a student number that the spreadsheet has rounded";
    assert_eq!(overview(&class), format!("1 code, 0 valid, 1 {rounded}"));
    assert_eq!(notes(&class), [format!("{}: {rounded}", own_name(QUESTION))]);
}

#[test]
fn the_summary_names_valid_codes_for_lessons_that_were_not_set() {
    let mut class = check(&format!("1001,{}", finished(QUESTION, "1001")));
    class.set_assignment(Assignment::of_link("#do=write-1").unwrap());
    assert_eq!(overview(&class), "1 code, 1 valid; 1 code not in this homework");
}

#[test]
fn a_code_without_answers_stays_unfinished_although_its_lesson_may_never_have_been_opened() {
    let code = Code::of_saved(QUESTION, &number("1001"), "v2");
    assert!(code.to_string().contains(".shown.unfinished."));
    let class = check(&format!("1001,{code}"));
    assert_eq!(overview(&class), "1 code, 0 valid, 1 unfinished");
    assert!(class.is_valid());
}

/// A table in which each of these students hands in the code of the student who is `shift` rows further down.
fn shifted_table(students: usize, shift: usize) -> String {
    let number = |index: usize| (1001 + index % students).to_string();
    let row =
        |index| format!("{},{},{}\n", index + 1, number(index), finished(QUESTION, &number(index + shift)));
    (0..students).map(row).collect()
}

#[test]
fn a_shifted_column_earns_no_points_and_gets_a_warning() {
    for students in [2, 3, 30] {
        let class = check(&shifted_table(students, 0));
        assert!(class.is_valid() && class.warning().is_none());
        for shift in [1, students - 1] {
            let class = check(&shifted_table(students, shift));
            assert_eq!(
                overview(&class),
                format!("{students} codes, 0 valid, {students} made for another student")
            );
            assert!(!class.is_valid() && class.summary().contains("has probably been shifted"));
            assert_eq!(class.totals(), (vec![0; students], 1));
        }
    }
}

#[test]
fn a_table_without_the_numbers_of_its_codes_gets_a_warning_but_bare_codes_do_not() {
    let [ada, eve] = ["1001", "1002"].map(|student| finished(QUESTION, student));
    for table in [format!("Ada,{ada}\nEve,{eve}"), format!("7001,{ada}\n7002,{eve}"), format!("Ada,{ada}")] {
        let class = check(&table);
        assert!(
            class.is_valid() && class.summary().contains("can't tell whether students handed in their own"),
            "{table}"
        );
    }
    for table in [format!("{ada}\n{eve}"), format!("code\n{ada}"), format!("7001,{ada}")] {
        assert_eq!(check(&table).warning(), None, "{table}");
    }
}

#[test]
fn the_names_of_the_students_follow_the_other_columns() {
    let [ada, eve] = ["1001", "1002"].map(|student| finished(QUESTION, student));
    for table in [
        format!("Name,Number,Code\nAda Lovelace,1001,{ada}\n李明,1002,{eve}\nZoë O'Neil,1003,"),
        format!("1001;{ada};Ada Lovelace\n1002;{eve};李明\n1003;;Zoë O'Neil"),
        format!(
            "Group name,Full name,Course name,Number,Code\nRed,Ada Lovelace,Raft,1001,{ada}\nBlue,李明,Raft,1002,{eve}\n\
             Green,Zoë O'Neil,Raft,1003,"
        ),
        format!(
            "Your name as in the class list,Number,Economics\nAda Lovelace,1001,{ada}\n李明,1002,{eve}\nZoë O'Neil,1003,"
        ),
        format!("done,Ada,Lovelace,1001,{ada}\ndone,李明,,1002,{eve}\ndone,Zoë,O'Neil,1003,"),
        format!(
            "Remark,Vorname,Gruppe,Nachname,Benutzername,Code\nEasy,Ada,A,Lovelace,1001@uni.example,{ada}\n\
             Too hard,李明,B,,1002@uni.example,{eve}\nIll,Zoë,C,O'Neil,1003@uni.example,"
        ),
    ] {
        let class = check(&table);
        for (rows, width) in [(class.grades(), 5), (class.points(), 3)] {
            let names: Vec<&str> = rows.iter().map(|cells| &*cells[width - 1]).collect();
            assert_eq!(names, ["name", "Ada Lovelace", "李明", "Zoë O'Neil"], "{table}");
        }
        assert_eq!(class.grades()[0][2..4], ["total (of 1)", "note"]);
    }
    let without_names = check(&format!("1001,done,{ada}\n1002,done,{eve}"));
    assert_eq!(without_names.grades()[0].last().unwrap(), "note");
}

#[test]
fn with_titles_no_table_or_note_shows_the_name_of_a_lesson() {
    let twin = QUESTION.replace("term 1", "");
    let past = format!("=== own\n{QUESTION}=== own\n{twin}=== own\n{QUESTION}");
    let codes = [QUESTION, &twin, "log-figure-8"].map(|lesson| unfinished(lesson, "1001").to_string());
    let table = format!("1001,{}+{}\n1002,", codes.join("+"), program("7", "1001"));
    let mut class = Class::check_with(table.as_bytes(), Past::new(&past));
    class.show_titles(Past::new(&past));
    let figure_8 = lessons::Lesson::named("log-figure-8").unwrap().title();
    let titles = [figure_8, "A", &format!("A ({})", own_name(&twin)), "Write Raft, exercise 7"];
    assert_eq!(class.points()[0][1..], titles);
    assert_eq!(class.grades()[0][2], "A (of 1)");
    assert_eq!(notes(&class)[1], titles.map(|title| format!("{title}: missing")).join("; "));
    assert_eq!(class.results().nth(1).unwrap()[3], "A");
}

#[test]
fn a_name_under_its_heading_may_have_brackets_and_digits() {
    let code = finished(QUESTION, "1001");
    for name in ["Mara Lind (she/her)", "Teo Brandt 2nd", "Ana María de la Cruz y López Ortega"] {
        let grades = check(&format!("Name,Student number,Code\n{name},1001,{code}")).grades();
        assert_eq!(grades[1].last().unwrap(), name);
    }
}

#[test]
fn the_summary_counts_the_answers_of_an_unfinished_code_once() {
    let (early, whole) = (unfinished(QUESTION, "1001"), finished(QUESTION, "1001"));
    let summary =
        check(&format!("1001,{early}\n1001,{whole}\n1002,{}", unfinished(QUESTION, "1002"))).summary();
    assert!(summary.ends_with("): 1 valid, 1 unfinished\n  Does S1 lead?\n      2 right"), "{summary}");
}
