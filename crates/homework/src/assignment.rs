//! What a lecturer has set, from the link that the students have got (`www/homework/homework-link.js`).

use base64ct::{Base64UrlUnpadded, Encoding};
use lessons::Lesson;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use scenario::Scenario;

use crate::own::{OWN, own_name};
use crate::task::has_goal;
use crate::written::WRITE;

/// The lessons of one homework.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Assignment {
    /// The name of each lesson in codes, with its points.
    pub(crate) lessons: Vec<(String, usize)>,
    own_texts: String,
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
                    .add_own(packed)
                    .ok_or("a scenario in the homework's link is damaged. Copy the whole link again")?,
                (None, Some(lesson)) => {
                    (lesson.name.to_owned(), lesson.questions() + usize::from(lesson.is_task()))
                }
                (None, None) if name.starts_with(WRITE) => (name.to_owned(), 1),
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

    /// Keeps the text of a packed scenario, and returns its name and its points.
    fn add_own(&mut self, packed: &str) -> Option<(String, usize)> {
        let bytes =
            decompress_to_vec_with_limit(&Base64UrlUnpadded::decode_vec(packed).ok()?, Scenario::MAX_BYTES)
                .ok()?;
        let text = String::from_utf8(bytes).ok()?;
        let scenario = Scenario::parse(&text).ok()?;
        self.own_texts += &format!("=== {OWN}\n{text}\n");
        Some((own_name(&text), scenario.questions().count() + usize::from(has_goal(&scenario))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Class, Code, Number};

    fn class_with(task: &str) -> Class {
        let code = Code::of_written(task, &Number::read("4711").unwrap(), "code");
        let mut class = Class::check(format!("4711,{code}").as_bytes());
        class.take_results([true]);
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
        let link = format!(
            "#do=%7E{}",
            Base64UrlUnpadded::encode_string(&miniz_oxide::deflate::compress_to_vec(text.as_bytes(), 6))
        );
        let assignment = Assignment::of_link(&link).unwrap();
        assert_eq!(assignment.lessons, [(own_name(text), 2)]);
        assert!(assignment.own_texts().contains(text));
        assert!(Assignment::of_link(&link[..link.len() - 8]).unwrap_err().contains("damaged"));
    }

    #[test]
    fn a_wrong_link_says_what_to_do() {
        assert!(Assignment::of_link("https://a.example/check.html").unwrap_err().contains("names no lesson"));
        assert!(Assignment::of_link("#do=log-figu").unwrap_err().contains("“log-figu”"));
    }
}
