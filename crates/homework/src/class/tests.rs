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
    Code::of_unfinished(text, &number(student), ["yes"])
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
        class.take_results([true, true]);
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
    let code = Code::of_unfinished(QUESTION, &number("1001"), []);
    assert!(code.to_string().contains(".shown.unfinished."));
    let class = check(&format!("1001,{code}"));
    assert_eq!(overview(&class), "1 code, 0 valid, 1 unfinished");
    assert!(class.is_valid());
}
