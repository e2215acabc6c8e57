//! The mistakes in `# focus` comments, and the warnings about them. Playing a lesson doesn't need the warnings, so their text
//! is only built on request.

use language::tr;

use super::keywords::FORMS;
use super::names::MESSAGES;
use super::{Comment, Comments, Focus, Keyword, MAX_LABEL, Mark, Need, PREFIX, Target, Variable, Word};
use crate::{Failure, nearest};

const ACTORS: [&str; 2] = ["leader", "candidate"];
const IN_MARKS: [&str; 16] = [
    "voted", "side", "reaches", "has", "entry", "voters", "running", "of", "old", "new", "last", "term",
    "log", "before", "needs", "entries",
];
/// The maximum number of warnings for one scenario.
const MAX_WARNINGS: usize = 50;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Mistake {
    /// The comment doesn't follow a step.
    NoStep,
    /// A step is followed by a comment that doesn't start with `# focus`. This only counts as a mistake if the comment's first
    /// word, which is stored here, looks like `focus`.
    OtherComment(String),
    /// A word before a label's colon that is not a valid target for the label.
    Target(String),
    /// A word that is neither a name nor a keyword.
    Subject(String),
    /// The comment starts with a known keyword, but the remaining `words` don't follow the form of `example`.
    Form { words: String, example: &'static str },
}

impl Comments {
    /// A warning for each comment or word that was ignored, with the reason, and for each label that is too long.
    #[must_use]
    pub fn warnings(&self) -> Vec<Failure> {
        let warning =
            |(line, mistake): &(u32, Mistake)| Some(Failure { line: *line, message: mistake.words()? });
        let long_labels = self.of_steps.iter().filter_map(too_long);
        self.mistakes.iter().filter_map(warning).chain(long_labels).take(MAX_WARNINGS).collect()
    }
}

/// The warning about a label in the picture that a phone has to shorten. Notes and bars below the cluster have a whole line.
fn too_long(Comment { line, focus, .. }: &Comment) -> Option<Failure> {
    let label = match focus {
        Focus::Label(targets, label) if matches!(targets[..], [Target::One(_) | Target::Message(..), ..]) => {
            label
        }
        Focus::Mark(Mark::Group(_) | Mark::Value(..), Some(label)) => label,
        _ => return None,
    };
    let message = || {
        tr!(
            "phones cut this label short: use at most {} letters, and move the rest into the step's text",
            MAX_LABEL
        )
    };
    (language::width(&label.words) > MAX_LABEL).then(|| Failure { line: *line, message: message() })
}

impl Mistake {
    fn words(&self) -> Option<String> {
        Some(match self {
            Mistake::NoStep => {
                tr!("this comment is ignored: put it directly after a say, ask or decide line")
            }
            Mistake::OtherComment(word) => {
                nearest(word, &["focus"])?;
                suggested(tr!("this comment is ignored"), Some(PREFIX.trim_end()))
            }
            Mistake::Target(word) if let [b'S' | b'C', _, b'-', b'S' | b'C', _] = word.as_bytes() => {
                suggested(unknown(word, &[]), Some(&word.replace('-', "->")))
            }
            Mistake::Target(word) => unknown(word, &[&["cluster"]]),
            Mistake::Subject(word) => {
                unknown(word, &[Keyword::WORDS, Variable::WORDS, &MESSAGES, &["entry", "entries", "shop"]])
            }
            Mistake::Form { words, example } => wrong_form(words, example),
        })
    }
}

fn suggested(problem: String, word: Option<&str>) -> String {
    match word {
        Some(word) => tr!("{problem}; did you mean “{word}”?"),
        None => problem,
    }
}

/// The warning about an unknown word. If a similar word is in `known`, `FORMS` or `ACTORS`, the warning suggests that word.
fn unknown(word: &str, known: &[&[&'static str]]) -> String {
    let known = [&known.concat()[..], &FORMS.map(|(word, _)| word), &ACTORS].concat();
    let word: String = word.chars().take(30).collect();
    let meant = nearest(&word, &known).filter(|meant| *meant != word);
    suggested(tr!("“{word}” means nothing here, so it is ignored"), meant)
}

fn wrong_form(words: &str, example: &str) -> String {
    let known = [&IN_MARKS[..], &ACTORS, Need::WORDS, Word::WORDS].concat();
    let mut strange = words.split_whitespace().filter(|word| !known.contains(word));
    let meant = strange.find_map(|word| nearest(word, &known));
    suggested(tr!("this comment is ignored: write it like “{}”", [PREFIX, example].concat()), meant)
}
