//! Finds which step each `# focus` comment belongs to. Printing a [`Scenario`](crate::Scenario) drops all comments, so saved
//! sessions and figures (captioned sequences of pictures) store the comments separately.

use super::PREFIX;

/// A comment, with the step that it belongs to.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Placed {
    /// The number of the comment's step, counted from 1 in the order of the text. 0 if the comment doesn't follow a step.
    pub step: usize,
    /// What follows `# focus`.
    pub words: String,
}

impl Placed {
    /// Creates a comment for a step. Control characters become spaces, so that the comment stays on one line.
    #[must_use]
    pub fn new(step: usize, words: &str) -> Placed {
        Placed { step, words: words.replace(char::is_control, " ") }
    }
}

/// A comment line in a scenario's text.
pub(super) struct CommentLine<'a> {
    pub(super) number: u32,
    pub(super) text: &'a str,
    /// The step that this comment follows, if only comments and empty lines are in between.
    pub(super) step: Option<Step>,
}

#[derive(Clone, Copy)]
pub(super) struct Step {
    pub(super) line: u32,
    /// The position of this step among all steps, starting at 1.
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

/// Inserts each comment into `text` after its step. Comments that belong to no step go at the top.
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
