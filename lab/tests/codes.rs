//! `check-codes` with the table of a class.

use std::io::Write;
use std::process::{Command, Stdio};

use experiment::Experiment;
use homework::{Code, Number, Variant};
use lessons::Lesson;
use raft::ServerId;
use scenario::{Scenario, Statement};
use sim::{Action, ServerAction};

const LESSON: &str = "log-three-of-five";
const TASK: &str = "basics-8-your-turn";

/// The code of a student who gives the same answer to every question, and solves the task if there is one.
fn code(lesson: &str, number: &str, answer: &str) -> String {
    let (lesson, number) = (Lesson::named(lesson).unwrap(), Number::read(number).unwrap());
    let Variant { text, questions } = Variant::of(lesson, &number);
    let mut scenario = Scenario::parse(&text).unwrap();
    let solution = scenario.lines.iter().position(|line| line.statement == Statement::Solution);
    scenario.lines.truncate(solution.unwrap_or(usize::MAX));
    let mut experiment = Experiment::new(scenario).unwrap();
    while !experiment.director().has_ended() {
        experiment.step();
    }
    for server in (1..=4).take_while(|_| solution.is_some()) {
        experiment.act(Action::Server(ServerId::new(server), ServerAction::Crash)).unwrap();
    }
    experiment.step();
    let code = Code::of(lesson, &number, &text, &experiment, |_| questions[0].read(answer));
    code.expect("the lesson is over").to_string()
}

/// The exit status, the results without their first row, and the summary.
fn check(table: impl AsRef<[u8]>) -> (i32, Vec<String>, String) {
    check_with(&[], table)
}

/// Runs `check-codes` with extra arguments. Returns the exit status, the results and the summary.
fn check_with(arguments: &[&str], table: impl AsRef<[u8]>) -> (i32, Vec<String>, String) {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_raft-lab"));
    lab.args(["check-codes", "-"]).args(arguments);
    lab.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut lab = lab.spawn().expect("it is built");
    lab.stdin.take().expect("it is piped").write_all(table.as_ref()).expect("it reads everything");
    let output = lab.wait_with_output().expect("it ends");
    let text = |bytes| String::from_utf8(bytes).expect("it writes UTF-8");
    let results = text(output.stdout).lines().skip(1).map(str::to_owned).collect();
    (output.status.code().expect("it exits by itself"), results, text(output.stderr))
}

#[test]
fn a_table_is_checked_however_the_spreadsheet_saved_it() {
    let (right, wrong) = (code(LESSON, "0042", "2"), code(LESSON, "4711", "5"));
    let table = format!("Student;Code\r\n42;{right}\r\n;\r\n4711;{wrong}\r\n");
    let expected = [format!("2;42;0042;{LESSON};valid;1;1;;"), format!("4;4711;4711;{LESSON};valid;1;0;")];
    let spellings = [
        table.clone(),
        table.replace(';', ","),
        table.replace(';', "\t"),
        format!("\u{feff}{}", table.replace("\r\n", "\n")),
        format!("\"{}", table.replace(';', "\";\"").replace("\r\n", "\"\r\n\"")),
        format!("Time;{table}").replace("\r\n4", "\r\n2026-01-09 10:15;4"),
    ];
    let reply = Lesson::named(LESSON)
        .unwrap()
        .text()
        .lines()
        .find_map(|line| line.strip_prefix("reply 5: "))
        .unwrap();
    // The student's variant names other servers, and the results below have no commas.
    let start_of_reply = reply.split(['S', ',']).next().unwrap();
    for table in spellings {
        let (status, results, summary) = check(&table);
        let results: Vec<String> = results.iter().map(|row| row.replace([',', '\t'], ";")).collect();
        assert_eq!((status, results.len()), (0, 2), "{table}\n{results:?}");
        assert_eq!(results[0], expected[0], "{table}");
        assert!(results[1].starts_with(&expected[1]), "{table}\n{results:?}");
        assert!(results[1].contains(&format!("5: {start_of_reply}")), "{results:?}");
        assert!(summary.starts_with("2 codes, 2 valid\n"), "{summary}");
        assert!(summary.contains(&format!("    1 right\n      1 answered 5: {reply}")), "{summary}");
    }
}

#[test]
fn each_problem_is_named_and_other_rows_with_the_same_code_are_found() {
    let own = code(LESSON, "4711", "shown");
    let changed = own.replace(".shown.", ".2.");
    let table = format!("4711,{own}\n4712,{own}\n4713,{changed}\n4714,I forgot it\n4715,\n");
    let (status, results, summary) = check(&table);
    let expected = [
        format!("1,4711,4711,{LESSON},valid,1,0,,2"),
        format!("2,4712,4711,{LESSON},made for another student's number,1,0,,1"),
        "3,4713,,,damaged: a part is missing or was changed,,,,".to_owned(),
        "4,4714,,,missing,,,,".to_owned(),
        "5,4715,,,missing,,,,".to_owned(),
    ];
    assert_eq!((status, results), (1, expected.to_vec()));
    assert!(
        summary.starts_with("3 codes, 1 valid, 1 made for another student, 1 damaged, 2 missing\n")
            && summary.contains("1 chose Show answer\n"),
        "{summary}"
    );
    let (status, grades, _) = check_with(&["--grades"], &table);
    let expected =
        [format!("4712,0,0,{LESSON}: made for another student"), format!("4713,0,0,{LESSON}: damaged")];
    assert_eq!((status, &grades[1..3]), (1, &expected[..]));
}

#[test]
fn the_actions_of_a_task_are_replayed() {
    let (status, results, _) = check(format!("4711,{}", code(TASK, "4711", "3")));
    assert_eq!((status, results), (0, vec![format!("1,4711,4711,{TASK},valid,1,1,,")]));
}

#[test]
fn a_copied_code_is_reported_for_the_student_who_handed_it_in() {
    let (anna, paul) = (code(LESSON, "0012345", "2"), code(LESSON, "99887", "2"));
    let table = |code| format!("Nr,Name,Number,Code\n1,Anna,0012345,{anna}\n2,Paul,0099887,{code}\n");
    let (status, results, _) = check(table(&anna));
    let expected = format!("3,0099887,0012345,{LESSON},made for another student's number,1,1,,2");
    assert_eq!((status, &results[1]), (1, &expected));
    assert_eq!(check(table(&paul)).0, 0);
}

#[test]
fn a_student_without_a_code_is_missing_and_not_invalid() {
    let table = format!("Number,Code\n4712,\n0012345,{}\n", code(LESSON, "0012345", "2"));
    let (status, results, summary) = check(table);
    assert_eq!((status, &*results[0]), (0, "2,4712,,,missing,,,,"));
    assert!(summary.starts_with("1 code, 1 valid, 1 missing\n"), "{summary}");
    let list = format!("Name,ID,Code\nAda,4711,{}\nBob,,-\nOverall average,,\n", code(LESSON, "4711", "2"));
    assert!(check(list).2.starts_with("1 code, 1 valid, 1 missing\n"), "an average is no student");
    assert_eq!(check("Number,Code\n4712,\n").0, 1, "no codes at all: this may be the wrong file");
}

#[test]
fn a_rounded_number_is_reported_as_such() {
    let table = format!("Number,Code\n1.23457E+11,{}\n", code(LESSON, "123456789012", "2"));
    assert!(check(table).1[0].contains(",the spreadsheet has rounded the student's number,"));
}

#[test]
fn a_class_without_numbers_in_the_table_has_not_copied() {
    let (one, other) = (code(LESSON, "4711", "2"), code(LESSON, "4712", "2"));
    let table = format!("Nr,Date,Name,Code\n1,2026-01-09,Ada,{one}\n2,2026-01-09,Bob,{other}\n");
    assert_eq!(check(table).0, 0);
}

/// A table with a row for each student: the number, and the text that they handed in.
fn class(
    students: &[(&str, [String; 3])],
    number: fn(&str) -> String,
    text: fn(&[String]) -> String,
    shape: usize,
) -> String {
    let mut table = ["Number,Code\n", "Homework 3\n\nTime,Nr,Code,Matr.,Note\n", ""][shape].to_owned();
    for (at, (student, codes)) in (1..).zip(students) {
        let (number, text) = (number(student), text(codes));
        table += &match shape {
            0 => format!("\"{number}\",\"{text}\"\n"),
            1 => format!("2026-01-09 10:15,{at},\"{text}\",\"{number}\",Thank you\n"),
            _ => format!("Name {at},\"{number}\",{}\n", codes.join(",")),
        };
    }
    table
}

#[test]
#[ignore = "slow"]
fn slow_honest_students_are_valid_whatever_happened_to_the_table() {
    let numbers: [fn(&str) -> String; 5] = [
        str::to_owned,
        |number| number.trim_start_matches('0').to_owned(),
        |number| format!("=\"\"{number}\"\""),
        |number| format!("{number}@uni.example"),
        |number| match number {
            "0012345" => "1.2345E+04".to_owned(),
            "99887" => "99,887.0".to_owned(),
            other => other.to_uppercase(),
        },
    ];
    let texts: [fn(&[String]) -> String; 5] = [
        |codes| codes.join("+"),
        |codes| codes.join("\n"),
        |codes| format!("My codes: {}. Thank you!", codes.join(" and ")),
        |codes| codes.join("+").replace('.', "\u{200b}.") + "\u{a0}",
        |codes| codes.join(" + ").to_uppercase(),
    ];
    let codes = |student| {
        [(LESSON, "2"), ("election-one-vote", "1"), (TASK, "3")]
            .map(|(lesson, answer)| code(lesson, student, answer))
    };
    let students = ["0012345", "s1234567", "B-0042", "99887"].map(|student| (student, codes(student)));
    for (row, number) in numbers.into_iter().enumerate() {
        for (column, text) in texts.into_iter().enumerate() {
            let table = class(&students, number, text, (row + column) % 3);
            let (status, results, summary) = check(&table);
            assert_eq!((status, results.len()), (0, 12), "{table}\n{results:#?}");
            assert!(summary.starts_with("12 codes, 12 valid\n"), "{table}\n{summary}");
        }
    }
}

#[test]
fn the_table_has_the_points_of_each_student_in_each_lesson() {
    let one = [code(LESSON, "0042", "5"), code("election-one-vote", "0042", "1")];
    let other = code(TASK, "4711", "3");
    let table = format!(
        "Number;Code\n42;{}\n4711;{other}\n4712;\n4713;{}\n4711;{}\n",
        one.join("+"),
        one[0],
        code(LESSON, "4711", "2")
    );
    let (status, rows, _) = check_with(&["--table"], table);
    assert_eq!(
        (status, rows),
        (
            1,
            [
                "42;missing;1 of 1;0 of 1",
                "4711;1 of 1;missing;1 of 1",
                "4712;missing;missing;missing",
                "4713;missing;missing;invalid"
            ]
            .map(str::to_owned)
            .to_vec()
        )
    );
}

const OWN: &str = "title A\nservers 3\nelect S1\nask Does S1 lead?\ndecide S1 leads term 1\n";

#[test]
fn codes_of_an_own_scenario_need_its_file() {
    let number = Number::read("4711").unwrap();
    let variant = Variant::of_own(OWN, &number);
    let mut experiment = Experiment::new(Scenario::parse(&variant.text).unwrap()).unwrap();
    while !experiment.director().has_ended() {
        experiment.step();
    }
    let name = homework::own_name(OWN);
    let answer = |_| variant.questions[0].read("yes");
    let code = Code::of_named(&name, &number, &variant.text, &experiment, answer).unwrap();
    let table = format!("4711,{code}");
    let (status, results, _) = check(&table);
    assert!(
        status == 1 && results[0].contains(&format!("add the file (.raft) of your scenario {name}")),
        "{results:?}"
    );

    let file = format!("{}/own.raft", env!("CARGO_TARGET_TMPDIR"));
    std::fs::write(&file, OWN.replace('\n', "\r\n")).unwrap();
    let (status, results, summary) = check_with(&[&file], &table);
    assert_eq!((status, results), (0, vec![format!("1,4711,4711,{name},valid,1,1,,")]));
    assert!(summary.contains(&format!("A ({name}): 1 valid\n  Does S1 lead?")), "{summary}");
}

/// A workbook as Excel writes it, but not compressed.
fn workbook(files: &[(&str, String)]) -> Vec<u8> {
    let (mut archive, mut directory) = (Vec::new(), Vec::new());
    for (name, text) in files {
        let start = u32::try_from(archive.len()).unwrap().to_le_bytes();
        let [size, length] = [text.len(), name.len()].map(|size| u32::try_from(size).unwrap().to_le_bytes());
        let common = [&[0; 14][..], &size, &size, &length].concat();
        archive.extend([&b"PK\x03\x04\x0a\0"[..], &common[2..], name.as_bytes(), text.as_bytes()].concat());
        let entry = [&b"PK\x01\x02\x0a\0"[..], &common, &[0; 10], &start, name.as_bytes()];
        directory.extend(entry.concat());
    }
    let [start, size] =
        [archive.len(), directory.len()].map(|size| u32::try_from(size).unwrap().to_le_bytes());
    let count = u16::try_from(files.len()).unwrap().to_le_bytes();
    [&archive[..], &directory, b"PK\x05\x06\0\0\0\0", &count, &count, &size, &start, &[0; 2]].concat()
}

#[test]
fn an_excel_workbook_is_read_like_a_table() {
    let code = code(LESSON, "0042", "2");
    let sheet = format!(
        "<worksheet><cols><col/></cols><sheetData><row r=\"1\"><c r=\"A1\" t=\"s\"><v>0</v></c></row><row r=\"3\">\
         <c r=\"B3\"><v>42</v></c><c r=\"C3\" s=\"1\"/><c r=\"D3\" t=\"inlineStr\"><is><t>{code}</t></is></c></row></sheetData>"
    );
    let shared = "<sst><si><r><t>Gr</t></r><r><t>&amp;&#x41;</t></r></si></sst>".to_owned();
    let file = workbook(&[("xl/sharedStrings.xml", shared), ("xl/worksheets/sheet1.xml", sheet)]);
    let (status, results, _) = check(&file);
    assert_eq!((status, results), (0, vec![format!("3,42,0042,{LESSON},valid,1,1,,")]));
    assert_eq!(check(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1").0, 1, "an old workbook");
    // A damaged file is an error, and not a crash.
    for length in 4..file.len() {
        if length % 97 == 0 {
            assert_eq!(check(&file[..length]).0, 1, "{length}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn slow_a_gradebook_gets_numbers_and_a_total_also_for_shown_and_unfinished_work() {
    let unfinished = Code::of_saved(LESSON, &Number::read("4712").unwrap(), "2;v2");
    let shown = "raft1.basics-8-your-turn.4711.ed22b023.3.aa0ed342";
    let table = format!(
        "4711,{shown}%2B{}\n4712,{}+{unfinished}\n4713,\n",
        code(LESSON, "4711", "5"),
        code(TASK, "4712", "3")
    );
    let (status, grades, summary) = check_with(&["--grades"], &table);
    assert_eq!(
        grades,
        [
            "4711,1,0,1,basics-8-your-turn: solution shown",
            "4712,2,1,3,log-three-of-five: unfinished",
            "4713,0,0,0,basics-8-your-turn: missing; log-three-of-five: missing",
        ]
    );
    assert!(summary.starts_with("4 codes, 3 valid, 1 unfinished, 1 missing"), "{summary}");
    assert!(status == 0 && summary.contains("1 chose Show me how"), "{summary}");
}

#[test]
fn no_student_vanishes_in_an_untidy_table() {
    let [alpha, beta] = ["0012301", "0012302"].map(|number| code(LESSON, number, "2"));
    for table in [
        format!(
            "Name;Nummer;Code;Kommentar\nAlpha;0012301;{alpha};{}\nBeta;0012302;{beta};\n",
            "1, ".repeat(20)
        ),
        format!("name,number,code,remark\nAlpha,0012301,{alpha},\"took an hour\nBeta,0012302,{beta},fine\n"),
        format!(
            "<table><tr><td>Alpha</td>\n<td height=\"17\">0012301</td>\n<td>{alpha}</td></tr><tr><td>Beta<td>0012302<td>{beta}"
        ),
    ] {
        let (status, grades, summary) = check_with(&["--grades"], &table);
        let students: Vec<&str> = grades.iter().filter_map(|line| line.split([',', ';']).next()).collect();
        assert_eq!(students, [r#""=""0012301""""#, r#""=""0012302""""#], "{table}");
        assert!(status == 0 && summary.starts_with("2 codes, 2 valid\n"), "{summary}");
    }
}
