//! Functions that look up lessons, and that create and check the completion codes that students hand in. They are called by `homework.js`,
//! `check.js` and *Write Raft*.

use homework::{Assignment, Class, Code, Number, Past, Review, RunVerdict};
use lessons::{LESSONS, Lesson, Path, Stop};

use crate::features::shared::part::entry;

/// Each field implements the WebAssembly export of the same name. The exports are declared and documented in the `element` module.
pub(crate) struct HomeworkCode {
    pub(crate) check_codes: CheckCodes,
    pub(crate) course: fn() -> String,
    pub(crate) workload: fn(&str) -> Result<String, String>,
    pub(crate) review: fn(&str) -> String,
    pub(crate) unfinished_code: fn(&str, &str, &str) -> Option<String>,
    pub(crate) written_code: fn(&str, &str, &str) -> Option<String>,
}

type CheckCodes =
    fn(Vec<u8>, &str, &[u8], char, &str, &mut dyn FnMut(usize, usize)) -> Result<String, String>;

entry! {
    pub(crate) fn functions() -> &'static HomeworkCode, in homework {
        &HomeworkCode { check_codes, course, workload, review, unfinished_code, written_code }
    }
}

fn check_codes(
    file: Vec<u8>,
    past: &str,
    passes: &[u8],
    separator: char,
    link: &str,
    progress: &mut dyn FnMut(usize, usize),
) -> Result<String, String> {
    let assignment = (!link.trim().is_empty()).then(|| Assignment::of_link(link)).transpose()?;
    let texts = [past, assignment.as_ref().map_or("", Assignment::own_texts)].concat();
    let mut class = Class::check_with_progress(&homework::table_of(file)?, Past::new(&texts), progress);
    if let Some(assignment) = assignment {
        class.set_assignment(assignment);
    }
    class.show_titles(Past::new(&texts));
    // Each verdict arrives as a number. The meanings of the numbers must match those in `www/write/sandbox/grading.js`.
    class.take_verdicts(passes.iter().map(|verdict| match verdict {
        0 => RunVerdict::Fails,
        2 => RunVerdict::PassedEarlier,
        _ => RunVerdict::Passes,
    }));
    let to_run: Vec<Vec<String>> = class.to_run().map(|(task, text)| vec![task.to_owned(), text]).collect();
    let results: Vec<Vec<String>> = class.results().map(Vec::from).collect();
    let lines: Vec<String> = class.grade_lines_with(separator).collect();
    Ok(serde_json::to_string(&(
        class.summary(),
        class.grades(),
        results,
        to_run,
        lines,
        class.completeness(),
        class.totals(),
        class.warning(),
    ))
    .unwrap_or_default())
}

fn course() -> String {
    let row = |lesson: &'static Lesson| {
        let stop = Stop::Lesson(lesson);
        let path = Path::Story.at(stop).map(Path::minutes);
        let points = lesson.questions() + usize::from(lesson.is_task());
        (lesson.topic, lesson.name, lesson.title(), points, stop.effort().minutes(), path)
    };
    serde_json::to_string(&LESSONS.iter().map(row).collect::<Vec<_>>()).unwrap_or_default()
}

fn workload(link: &str) -> Result<String, String> {
    Ok(Assignment::of_link(link)?.workload())
}

fn review(text: &str) -> String {
    let Review { mistakes, doubts, names } = homework::review(text);
    serde_json::to_string(&vec![mistakes, doubts, names]).unwrap_or_default()
}

fn unfinished_code(lesson: &str, number: &str, answers: &str) -> Option<String> {
    Some(Code::of_saved(lesson, &Number::typed(number)?, answers).to_string())
}

fn written_code(task: &str, number: &str, text: &str) -> Option<String> {
    Some(Code::of_written(task, &Number::typed(number)?, text).to_string())
}
