//! Where the comments stand in a text. A printed [`Scenario`](crate::Scenario) has none, so sessions and figures carry them apart.

use super::PREFIX;

/// A comment, with the step that it belongs to.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Placed {
    /// The number of its step in the order of the text, from 1. It is 0 for a comment that follows no step.
    pub step: usize,
    /// What follows `# focus`.
    pub words: String,
}

impl Placed {
    /// A comment for a step. Control characters become spaces, so that it stays one line.
    #[must_use]
    pub fn new(step: usize, words: &str) -> Placed {
        Placed { step, words: words.replace(char::is_control, " ") }
    }
}

/// A line of a text that is a comment.
pub(super) struct CommentLine<'a> {
    pub(super) number: u32,
    pub(super) text: &'a str,
    /// The step that it follows, with only comments and empty lines in between.
    pub(super) step: Option<Step>,
}

#[derive(Clone, Copy)]
pub(super) struct Step {
    pub(super) line: u32,
    /// Its number among the steps, from 1.
    number: usize,
}

pub(super) fn comment_lines(text: &str) -> Vec<CommentLine<'_>> {
    let mut comments = Vec::new();
    let mut steps = 0;
    let mut step = None;
    for (number, line) in (1..).zip(text.trim_start_matches('\u{feff}').lines()) {
        let text = line.trim();
        if text.starts_with('#') {
            comments.push(CommentLine { number, text, step });
        } else if is_step(text) {
            steps += 1;
            step = Some(Step { line: number, number: steps });
        } else if !text.is_empty() {
            step = None;
        }
    }
    comments
}

fn is_step(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("say" | "ask" | "decide"))
}

/// The `# focus` comments of a text.
#[must_use]
pub fn placed_in(text: &str) -> Vec<Placed> {
    let placed = |comment: CommentLine<'_>| {
        Some(Placed::new(comment.step.map_or(0, |step| step.number), comment.text.strip_prefix(PREFIX)?))
    };
    comment_lines(text).into_iter().filter_map(placed).collect()
}

/// A text with comments after their steps. Those of no step come first.
#[must_use]
pub fn with_comments(text: &str, comments: &[Placed]) -> String {
    let mut whole = String::new();
    let add_comments = |step: usize, whole: &mut String| {
        for comment in comments.iter().filter(|comment| comment.step == step) {
            whole.extend([PREFIX, &comment.words, "\n"]);
        }
    };
    add_comments(0, &mut whole);
    let mut steps = 0;
    for line in text.lines() {
        whole.extend([line, "\n"]);
        if is_step(line) {
            steps += 1;
            add_comments(steps, &mut whole);
        }
    }
    whole
}
