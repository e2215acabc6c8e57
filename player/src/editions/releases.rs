//! Records the lessons of a release for `cargo xtask record`, and tests today's lessons against all such records.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use experiment::{Experiment, News};
use homework::{Checked, Code, Naming, Number, Past, Variant, check_with, identity};
use lessons::{LESSONS, Lesson};
use scenario::Scenario;

use super::{NUMBER, released_number};

/// The file that lists the recorded commits, oldest first.
const RELEASES: &str = "tests/released/releases.txt";
const PAST_LESSONS: &str = "crates/homework/past-lessons.txt";
const FIRST_WORDINGS: &str = "crates/homework/first-wordings.txt";
/// The releases that generate each student's variant of a lesson with [`Naming::BySeed`].
const NAMED_BY_SEED: [&str; 3] = ["c4e93200", "4c5fc951", "b932b577"];

/// A lesson as it was released: a line of `tests/released/lessons-COMMIT.tsv`.
struct Record {
    commit: String,
    code: Code,
    /// The points that `code` earned, such as `2/2`.
    points: String,
    moments: Vec<u64>,
}

impl Record {
    fn all() -> Vec<Record> {
        let mut records = Vec::new();
        for commit in read(RELEASES).lines() {
            records
                .extend(read(&file_of(commit)).lines().map(|line| Record::parse(commit, line).expect(line)));
        }
        records
    }

    fn parse(commit: &str, line: &str) -> Option<Record> {
        let mut cells = line.split('\t');
        Some(Record {
            commit: commit.to_owned(),
            code: cells.next()?.parse().ok()?,
            points: cells.next()?.to_owned(),
            moments: cells.next()?.split(' ').map(|micros| micros.parse().ok()).collect::<Option<_>>()?,
        })
    }

    fn line_for(lesson: &Lesson) -> String {
        let code = best_code(lesson.name, lesson.text(), Naming::default());
        let points = points(&code, "").expect("today's codes are valid");
        let moments: Vec<String> = moments(lesson.text()).iter().map(u64::to_string).collect();
        format!("{code}\t{points}\t{}\n", moments.join(" "))
    }

    fn released_text(&self) -> String {
        let file = format!("{}:scenarios/{}.raft", self.commit, self.code.lesson);
        let shown = Command::new("git").args(["show", &file]).output().expect("Git is installed");
        assert!(shown.status.success(), "This clone lacks {file}; run `git fetch --unshallow`.");
        String::from_utf8(shown.stdout).expect("a lesson is text")
    }
}

fn file_of(commit: &str) -> String {
    format!("tests/released/lessons-{commit}.tsv")
}

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(file)
}

fn read(file: &str) -> String {
    fs::read_to_string(path(file)).expect(file)
}

/// Parses `list`, a file of earlier lesson texts such as `PAST_LESSONS`. Returns the name and the text of each lesson in the file.
fn texts_in(list: &str) -> impl Iterator<Item = (&str, &str)> {
    list.split("=== ").filter_map(|entry| entry.split_once('\n'))
}

fn entry(name: &str, text: &str) -> String {
    format!("=== {name}\n{text}")
}

fn todays_text(name: &str) -> &'static str {
    Lesson::named(name).expect(name).text()
}

/// The virtual time, in microseconds, at which each line of a lesson begins. A host page that seeks to the line arrives at that time. The
/// lines of the solution are left out.
pub(super) fn moments(text: &str) -> Vec<u64> {
    let mut moments = Vec::new();
    let outcome = experiment::run(&without_solution(text), &mut |_, item| {
        if let News::Line(moment, line) = &item.news {
            let number = released_number(text, line.number) as usize;
            moments.resize(number.max(moments.len()), moment.at.as_micros());
        }
    });
    outcome.expect("it runs");
    moments
}

fn without_solution(text: &str) -> Scenario {
    let mut scenario = Scenario::parse(text).expect("a lesson");
    scenario.lines.truncate(scenario.solution());
    scenario
}

fn played(scenario: Scenario) -> Experiment {
    let mut run = Experiment::new(scenario).expect("a lesson");
    while !run.director().has_ended() && run.step() {}
    run
}

/// The completion code of a student who gives the right answers and manually performs the actions of the solution.
fn best_code(name: &str, text: &str, naming: Naming) -> Code {
    let number = Number::read("4711").expect("a number");
    let Variant { text, questions } = Variant::with_naming(text, name, &number, naming);
    let actions = |run: &Experiment| run.history().actions(run.branch().id()).expect("it has this branch");
    let solved = played(Scenario::parse(&text).expect(name));
    let mut student = played(without_solution(&text));
    for timed in actions(&solved).split_off(actions(&student).len()) {
        while student.moment().events < timed.moment.events && student.step() {}
        student.rest_until(timed.moment.at);
        student.act(timed.action).expect(name);
    }
    while student.moment().events < solved.moment().events && student.step() {}
    let answer = |line| questions.iter().find(|question| question.line == line)?.answer;
    Code::of_named(name, &number, &text, &student, answer).expect(name)
}

/// The points that the current checker awards for a completion code, given the earlier lesson texts in `past`. Returns `None` if the
/// checker rejects the code.
fn points(code: &Code, past: &str) -> Option<String> {
    let checked = check_with(code, Past::new(past)).ok()?;
    Some(format!("{}/{}", checked.points(), checked.most_points()))
}

/// Makes sure that completion codes (which students hand in as homework) from earlier releases stay valid. If the checker rejects a
/// recorded code, adds the released text of that code's lesson to `PAST_LESSONS`. Also removes the entries of `FIRST_WORDINGS` that no
/// longer match their lesson, because students don't need them any more.
fn keep_released_texts(records: &[Record]) {
    let mut past = read(PAST_LESSONS);
    for record in records {
        if points(&record.code, &past).is_none() {
            let released = entry(&record.code.lesson, &record.released_text());
            assert!(points(&record.code, &released).is_some(), "{} fails with its own text", record.code);
            past += &released;
        }
    }
    let wordings = read(FIRST_WORDINGS);
    let in_use = texts_in(&wordings).filter(|(name, text)| identity(text) == identity(todays_text(name)));
    let in_use: String = in_use.map(|(name, text)| entry(name, text)).collect();
    for (file, text) in [(PAST_LESSONS, past), (FIRST_WORDINGS, in_use)] {
        if text != read(file) {
            fs::write(path(file), text).expect(file);
        }
    }
}

#[test]
#[ignore = "`cargo xtask record` runs it"]
fn by_hand_record_the_lessons() {
    let file = file_of(&env::var("RELEASE").expect("RELEASE names the commit"));
    fs::write(path(&file), LESSONS.iter().map(Record::line_for).collect::<String>()).expect(&file);
}

#[test]
fn each_released_code_keeps_its_points() {
    let records = Record::all();
    assert!(records.len() >= 159);
    if env::var_os("RENEW").is_some() {
        keep_released_texts(&records);
    }
    let past = read(PAST_LESSONS);
    let changed =
        records.iter().filter(|record| points(&record.code, &past).as_ref() != Some(&record.points));
    let changed: Vec<String> =
        changed.map(|record| format!("{} of {}", record.code.lesson, record.commit)).collect();
    assert_eq!(changed, [""; 0], "`RENEW=1 cargo test -p raft-player released` keeps their old texts");
}

#[test]
#[ignore = "slow"]
fn a_student_who_does_what_the_solution_does_gets_all_points() {
    for lesson in LESSONS {
        for naming in [Naming::Drawn, Naming::BySeed] {
            let checked = homework::check(&best_code(lesson.name, lesson.text(), naming)).expect(lesson.name);
            assert_eq!(checked.points(), checked.most_points(), "{}", lesson.name);
        }
    }
}

/// The parts of a completion code that record what the student did. The digest and the checksum are left out.
fn work_in(code: &Code) -> Vec<String> {
    let mut parts: Vec<String> = code.to_string().split('.').skip(4).map(str::to_owned).collect();
    parts.pop();
    parts
}

#[test]
#[ignore = "slow"]
fn a_lesson_that_does_what_it_did_gives_a_student_who_has_begun_it_the_same_variant() {
    for Record { commit, code, .. } in Record::all() {
        let Ok(then) = homework::check(&code) else { continue };
        let naming = if NAMED_BY_SEED.contains(&&*commit) { Naming::BySeed } else { Naming::Drawn };
        let today = best_code(&code.lesson, todays_text(&code.lesson), naming);
        assert_eq!(work_in(&today), work_in(&code), "{code}");
        let now = homework::check(&today).expect("today's codes are valid");
        let questions =
            |checked: Checked| checked.replies.into_iter().map(|reply| reply.question).collect::<Vec<_>>();
        assert_eq!(questions(now), questions(then), "{code}");
    }
}

#[test]
#[ignore = "slow"]
fn in_each_lesson_a_code_from_before_a_change_of_its_actions_is_refused_unless_the_old_text_is_kept() {
    for lesson in LESSONS {
        // Simulate a lesson that has changed since its release. The test can't change the current text, which is built into the homework
        // checker. So it modifies a copy of the text, and treats that copy as the released version.
        let released = format!("{}timers spread\n", lesson.text());
        let code = best_code(lesson.name, &released, Naming::default());
        assert_eq!(points(&code, ""), None, "{}", lesson.name);
        assert!(points(&code, &entry(lesson.name, &released)).is_some(), "{}", lesson.name);
    }
}

#[test]
fn each_released_line_of_a_lesson_keeps_its_moment() {
    let past = read(PAST_LESSONS);
    // The earliest releases have no `Record`, so take their lesson texts from `PAST_LESSONS`. That list is in chronological order. Skip the
    // entries before `read-you-answer`, because their line numbers aren't guaranteed to be stable.
    let unrecorded = texts_in(&past).skip_while(|(name, _)| *name != "read-you-answer");
    let unrecorded = unrecorded.map(|(name, text)| (name.to_owned(), moments(text)));
    let recorded = Record::all().into_iter().map(|record| (record.code.lesson, record.moments));
    let moved = unrecorded.chain(recorded).filter_map(|(name, then)| {
        let now = moments(todays_text(&name));
        let line = (0..then.len()).find(|line| then.get(*line) != now.get(*line))?;
        Some(format!("{name}, line {}", line + 1))
    });
    assert_eq!(moved.collect::<Vec<_>>(), [""; 0], "a comment `{NUMBER}N` gives a line its number back");
}
