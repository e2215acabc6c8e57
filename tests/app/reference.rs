//! The tables in docs/ and the prerendered picture of the page match the code. After a change, regenerate them with
//! `RENEW=1 cargo test --test app reference`.

use std::path::{Path, PathBuf};
use std::{env, fs};

use experiment::run;
use lessons::{Lesson, Stop, chapters};
use raft_playground::api::events::HostEvent;
use raft_playground::api::values;
use raft_playground::control::written;
use raft_playground::features::shared::allowed::STEP;
use raft_playground::features::shared::controls;
use raft_playground::features::shared::options::{ATTRIBUTES, Options};
use raft_playground::features::shared::panels::Panels;
use raft_playground::features::shared::route::Route;
use raft_playground::prerender::{glossary, start_page};
use scenario::{QuizLine, Scenario, Statement};

const EMBEDDING: &str = "docs/embedding.md";
const CONTROLS: &str = "docs/controls.md";
const TEACHING: &str = "docs/teaching.md";
const ANSWERS: &str = "docs/answers.md";
const GLOSSARY: &str = "docs/glossary.md";
const FIRST_PICTURE: &str = "www/site/first-picture.html";

/// The file and name of each table. It stands between `<!-- name: … -->` and `<!-- /name -->`.
fn tables() -> Vec<(&'static str, &'static str, String)> {
    vec![
        (EMBEDDING, "settings", settings()),
        (EMBEDDING, "scenarios", scenarios()),
        (EMBEDDING, "panels", panels()),
        (CONTROLS, "controls", controls()),
        (EMBEDDING, "values", values()),
        (EMBEDDING, "events", events()),
        (TEACHING, "paths", paths()),
        (ANSWERS, "questions", questions()),
        (GLOSSARY, "words", glossary()),
    ]
}

#[test]
fn the_generated_tables_match_the_code() {
    for file in [EMBEDDING, CONTROLS, TEACHING, ANSWERS, GLOSSARY] {
        let tables = tables().into_iter().filter(|(table_file, ..)| *table_file == file);
        renew(file, tables.fold(read(file), |text, (_, name, table)| put(file, &text, name, &table)));
    }
}

/// `www/site/poster.js` shows it, and the program continues from there.
#[test]
fn the_first_picture_is_what_the_program_draws_first() {
    // A line for each element, so that Git shows what has changed. The page must not get more spaces.
    renew(FIRST_PICTURE, start_page().replace("><", "\n><") + "\n");
}

/// `cargo xtask` writes a page for each line.
#[test]
fn the_list_of_routes_has_every_place_of_the_site() {
    let lines = Route::all().into_iter().skip(1).map(|route| format!("{} {}\n", route.path(), route.title()));
    renew("www/site/routes.txt", lines.collect());
}

fn read(file: &str) -> String {
    fs::read_to_string(path(file)).unwrap_or_else(|why| panic!("cannot read {file}: {why}"))
}

fn path(file: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(file)
}

/// Compares a generated file with what it must be, or writes it.
fn renew(file: &str, wanted: String) {
    // Writing the same text again would make cargo compile what includes it.
    if fs::read_to_string(path(file)).is_ok_and(|text| text == wanted) {
        return;
    }
    assert!(
        env::var_os("RENEW").is_some(),
        "{file} does not match the code; regenerate it with RENEW=1 cargo test --test app reference"
    );
    fs::write(path(file), wanted).unwrap_or_else(|why| panic!("cannot write {file}: {why}"));
}

/// The text of a file with a table in its place.
fn put(file: &str, text: &str, name: &str, table: &str) -> String {
    let no_marker = || panic!("{file} needs <!-- {name}: … --> and a <!-- /{name} --> after it");
    let begin = text.find(&format!("<!-- {name}:")).unwrap_or_else(no_marker);
    let begin = begin + text[begin..].find("-->\n").unwrap_or_else(no_marker) + "-->\n".len();
    let end = begin + text[begin..].find(&format!("<!-- /{name} -->")).unwrap_or_else(no_marker);
    format!("{}{}{}", &text[..begin], table, &text[end..])
}

fn table(head: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let cell = |text: &String| text.replace('|', "\\|");
    let line =
        |cells: Vec<String>| format!("| {} |\n", cells.iter().map(cell).collect::<Vec<_>>().join(" | "));
    let head = [head.iter().map(ToString::to_string).collect(), vec!["---".to_owned(); head.len()]];
    head.into_iter().chain(rows).map(line).collect()
}

fn code(text: &str) -> String {
    format!("`{text}`")
}

fn settings() -> String {
    let rows = ATTRIBUTES.iter().map(|setting| {
        let [kind, default, allowed, help] =
            [setting.kind, setting.default, setting.allowed, setting.help].map(str::to_owned);
        vec![code(setting.name), kind, default, allowed, help]
    });
    table(&["name", "type", "default", "values", "what it does"], rows)
}

/// The lessons of each topic, with their questions and the replies to wrong answers.
fn questions() -> String {
    let section = |lessons: &'static [Lesson]| {
        let rows = lessons.iter().map(|lesson| {
            let scenario = Scenario::parse(lesson.text()).expect(lesson.name);
            let [mut asked, mut replies] = [Vec::new(), Vec::new()];
            let mut letter = b'A' - 1;
            for (place, line) in scenario.lines.iter().enumerate() {
                let is_after_goal = scenario.lines[..place]
                    .last()
                    .is_some_and(|before| matches!(before.statement, Statement::Goal(_)));
                match &line.statement {
                    Statement::Quiz(QuizLine::Ask(question)) => {
                        letter = b'A' - 1;
                        asked.push(question.to_string());
                    }
                    Statement::Quiz(QuizLine::Choice(_, choice)) => {
                        letter += 1;
                        asked.push(format!("{}: {choice}", char::from(letter)));
                    }
                    Statement::Quiz(QuizLine::Reply(answer, reply)) => {
                        replies.push(format!("**{answer}**: {reply}"))
                    }
                    Statement::Quiz(QuizLine::OtherReply(reply)) => {
                        replies.push(format!("**other**: {reply}"))
                    }
                    Statement::Label(label) if is_after_goal => asked.push(format!("Goal: {label}")),
                    _ => {}
                }
            }
            let outcome = run(&scenario, &mut |_, _| {}).expect(lesson.name);
            let answers = outcome.questions.iter().filter_map(|question| question.answer.as_ref());
            let right: Vec<String> = answers.map(ToString::to_string).collect();
            let name = format!("{}<br>{}", lesson.title(), code(lesson.name));
            vec![
                name,
                Stop::Lesson(lesson).effort().minutes().to_string(),
                asked.join("<br>"),
                right.join("<br>"),
                replies.join("<br>"),
            ]
        });
        let head = ["lesson", "minutes", "question", "answer", "replies to wrong answers"];
        format!("## {}\n\n{}\n", lessons[0].topic, table(&head, rows))
    };
    chapters().map(|chapter| chapter.lessons).map(section).collect()
}

/// The paths, each with its effort and the lessons that it adds to the shorter ones.
fn paths() -> String {
    let rows = lessons::Path::ALL.map(|path| {
        let effort = path.effort();
        let is_new = |lesson: &&'static Lesson| lessons::Path::Story.at(Stop::Lesson(lesson)) == Some(path);
        let added: Vec<String> =
            path.among(lessons::LESSONS).filter(is_new).map(|lesson| code(lesson.name)).collect();
        let figures = [
            path.minutes(),
            effort.words,
            effort.questions,
            effort.actions,
            effort.puzzles,
            effort.minutes(),
        ];
        figures.map(|figure| figure.to_string()).into_iter().chain([added.join(", ")]).collect()
    });
    table(&["path", "words", "questions", "actions", "puzzles", "minutes", "lessons that it adds"], rows)
}

/// Only their names, because the library shows their titles.
fn scenarios() -> String {
    let topics = chapters().map(|chapter| chapter.lessons);
    let names = |lessons: &[Lesson]| lessons.iter().map(|lesson| code(lesson.name)).collect::<Vec<_>>();
    let rows = topics.map(|lessons| vec![lessons[0].topic.to_owned(), names(lessons).join(", ")]);
    table(&["topic", "scenarios"], rows)
}

fn panels() -> String {
    let stage = vec![code("stage"), "the cluster; always visible".to_owned()];
    let rows = Panels::ALL.map(|(name, _, help)| vec![code(name), help.to_owned()]);
    table(&["panel", "what it shows"], [stage].into_iter().chain(rows))
}

/// A table of its own for each group.
fn controls() -> String {
    let steps = format!(
        "The group `{STEP}` contains all controls of `time` whose ids start with `next-`, `previous-` or `step-`. \
         Buttons that only close something or answer a question can't be locked.\n"
    );
    let groups = controls::groups().into_iter().map(|(group, controls)| {
        let rows = controls.into_iter().map(|control| {
            let keys: Vec<String> = control.keys.iter().map(|key| code(written(key))).collect();
            // There is one control for each server.
            let keys = if keys == ["`1`"] { "`1` to `9`".to_owned() } else { keys.join(" ") };
            vec![code(control.id), control.label.to_owned(), control.about().to_owned(), keys]
        });
        format!("\nGroup `{group}`:\n\n{}", table(&["id", "button", "what it does", "keys"], rows))
    });
    [steps].into_iter().chain(groups).collect()
}

fn values() -> String {
    let whole = values::WHOLE.iter().map(|(name, _, help)| vec![code(name), (*help).to_owned()]);
    let server = values::SERVER
        .iter()
        .map(|(name, _, help)| vec![format!("`S3 {name}`, `leader {name}`"), (*help).to_owned()]);
    let key = format!("`S3 {0} x`, `leader {0} x`", values::VALUE);
    let key = vec![key, "what its state machine holds for the key `x`, or `none`".to_owned()];
    table(&["value", "what it is"], whole.chain(server).chain([key]))
}

fn events() -> String {
    let rows =
        HostEvent::ALL.map(|event| vec![code(event.name()), event.about().to_owned(), code(event.detail())]);
    table(&["event", "when", "`detail`"], rows)
}

#[test]
fn every_id_of_the_reference_can_be_locked() {
    for (group, controls) in controls::groups() {
        for control in controls {
            let allowed = Options::parse(&format!("controls=-{}", control.id)).0.controls;
            assert!(!allowed.allows(control.id), "{group}: {}", control.id);
        }
    }
}
