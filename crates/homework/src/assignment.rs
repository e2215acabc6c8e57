//! What a lecturer has set, from the link that the students have got (`www/homework/homework-link.js`).

use base64ct::{Base64UrlUnpadded, Encoding};
use lessons::{Effort, Lesson, Stop};
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use scenario::Scenario;

use crate::counted;
use crate::own::{OWN, own_name};
use crate::task::has_goal;
use crate::written::WRITE;

/// The lessons of one homework.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Assignment {
    pub(crate) lessons: Vec<SetLesson>,
    own_texts: String,
}

/// A lesson, an own scenario or a task of *Write Raft* in a homework.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct SetLesson {
    /// Its name in codes.
    pub(crate) name: String,
    pub(crate) points: usize,
    /// Programming has no estimate.
    minutes: Option<usize>,
}

impl SetLesson {
    fn of(lesson: &'static Lesson) -> SetLesson {
        SetLesson {
            name: lesson.name.to_owned(),
            points: lesson.questions() + usize::from(lesson.is_task()),
            minutes: Some(Stop::Lesson(lesson).effort().minutes()),
        }
    }
}

impl Assignment {
    /// Reads the link to a homework.
    ///
    /// # Errors
    ///
    /// What is wrong with the link, and what to do.
    pub fn of_link(link: &str) -> Result<Assignment, String> {
        // Mail programs wrap a long link, and put it into brackets.
        let link = link
            .replace(char::is_whitespace, "")
            .replace("&amp;", "&")
            .replace("%7E", "~")
            .replace("%7e", "~");
        let settings = link.trim_end_matches(['>', ')', '"', '.']).split(['#', '&']);
        let mut assignment = Assignment::default();
        for name in settings.filter_map(|setting| setting.strip_prefix("do=")) {
            let lesson = match (name.strip_prefix('~'), Lesson::named(name)) {
                (Some(packed), _) => assignment
                    .add_own(packed.trim_start_matches('~'))
                    .ok_or("a scenario in the homework's link is damaged. Copy the whole link again")?,
                (None, Some(lesson)) => SetLesson::of(lesson),
                (None, None) if name.starts_with(WRITE) => {
                    SetLesson { name: name.to_owned(), points: 1, minutes: None }
                }
                (None, None) => {
                    return Err(format!(
                        "the homework's link names the unknown lesson “{name:.60}”. Copy the whole link again, or update your checker"
                    ));
                }
            };
            if !assignment.lessons.contains(&lesson) {
                assignment.lessons.push(lesson);
            }
        }
        if assignment.lessons.is_empty() {
            return Err("the homework's link names no lesson. Use the link that your students have got, with “homework.html#do=” in it".to_owned());
        }
        Ok(assignment)
    }

    /// The lecturer's own scenarios in it, to be appended to the list of a [`Past`](crate::Past).
    #[must_use]
    pub fn own_texts(&self) -> &str {
        &self.own_texts
    }

    /// How much work it is, such as “3 lessons, 4 points, about 12 minutes”.
    #[must_use]
    pub fn workload(&self) -> String {
        let points = self.lessons.iter().map(|lesson| lesson.points).sum();
        let minutes = self.lessons.iter().filter_map(|lesson| lesson.minutes).sum();
        let mut workload = format!("{}, {}", counted(self.lessons.len(), "lesson"), counted(points, "point"));
        if minutes > 0 {
            workload += &format!(", about {}", counted(minutes, "minute"));
            if self.lessons.iter().any(|lesson| lesson.minutes.is_none()) {
                workload += " plus the time for programming";
            }
        }
        workload
    }

    /// Keeps the text of a packed scenario.
    fn add_own(&mut self, packed: &str) -> Option<SetLesson> {
        let bytes =
            decompress_to_vec_with_limit(&Base64UrlUnpadded::decode_vec(packed).ok()?, Scenario::MAX_BYTES)
                .ok()?;
        let text = String::from_utf8(bytes).ok()?;
        // The student's page treats an unchanged copy of a lesson as that lesson.
        if let Some(lesson) = Lesson::with_text(&text) {
            return Some(SetLesson::of(lesson));
        }
        let scenario = Scenario::parse(&text).ok()?;
        self.own_texts += &format!("=== {OWN}\n{text}\n");
        Some(SetLesson {
            name: own_name(&text),
            points: scenario.questions().count() + usize::from(has_goal(&scenario)),
            minutes: Some(Effort::of_scenario(&text).minutes()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Class, Code, Number};

    fn link_to_own(text: &str) -> String {
        let packed = miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 6);
        format!("#do=%7E{}", Base64UrlUnpadded::encode_string(&packed))
    }

    fn class_with(task: &str) -> Class {
        let code = Code::of_written(task, &Number::read("4711").unwrap(), "code");
        let mut class = Class::check(format!("4711,{code}").as_bytes());
        class.take_verdicts([crate::RunVerdict::Passes]);
        class
    }

    #[test]
    fn the_total_counts_what_was_set_and_names_what_is_missing() {
        let mut class = class_with("7");
        assert!(class.completeness().contains("knows only what was handed in"));
        class.set_assignment(
            Assignment::of_link(
                "<https://a.example/homework.html#do=write-7&amp;do=log-fig\nure-8&do=write-7&like=1>",
            )
            .unwrap(),
        );
        assert_eq!(
            class.grades()[0],
            ["student", "write-7 (of 1)", "log-figure-8 (of 1)", "total (of 2)", "note"]
        );
        assert!(class.completeness().ends_with("4711: 1 of 2 points. Missing: log-figure-8"));
    }

    #[test]
    fn a_lesson_that_was_not_set_earns_no_point() {
        let mut class = class_with("8");
        class.set_assignment(Assignment::of_link("#do=write-7").unwrap());
        assert_eq!(class.grades()[1], ["4711", "0", "0", "write-7: missing; write-8: not in this homework"]);
    }

    #[test]
    fn a_link_brings_the_lecturers_own_scenario() {
        let text = "elect S1\nask Does S1 lead?\ndecide S1 leads\ngoal S2 leads";
        let link = link_to_own(text);
        let assignment = Assignment::of_link(&link).unwrap();
        assert_eq!((&assignment.lessons[0].name, assignment.lessons[0].points), (&own_name(text), 2));
        assert!(assignment.own_texts().contains(text));
        assert_eq!(Assignment::of_link(&link.replace("%7E", "%7E%7E")).unwrap(), assignment);
        assert!(Assignment::of_link(&link[..link.len() - 8]).unwrap_err().contains("damaged"));
    }

    #[test]
    fn an_unchanged_copy_of_a_lesson_counts_as_that_lesson() {
        let copy = link_to_own(Lesson::named("log-figure-8").unwrap().text());
        assert_eq!(Assignment::of_link(&copy), Assignment::of_link("#do=log-figure-8"));
    }

    #[test]
    fn the_workload_counts_own_scenarios_and_programming() {
        let workload = |link: &str| Assignment::of_link(link).unwrap().workload();
        // By the rule in docs/teaching.md, four questions take two minutes.
        let own = link_to_own(&format!("elect S1\n{}", "ask Yes?\ndecide S1 leads\n".repeat(4)));
        assert_eq!(workload(&own), "1 lesson, 4 points, about 2 minutes");
        assert_eq!(
            workload(&format!("{own}&do=write-7")),
            "2 lessons, 5 points, about 2 minutes plus the time for programming"
        );
        assert_eq!(workload("#do=write-7"), "1 lesson, 1 point");
    }

    #[test]
    fn a_wrong_link_says_what_to_do() {
        assert!(Assignment::of_link("https://a.example/check.html").unwrap_err().contains("names no lesson"));
        assert!(Assignment::of_link("#do=log-figu").unwrap_err().contains("“log-figu”"));
    }
}
