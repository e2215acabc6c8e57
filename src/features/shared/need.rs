//! Lazily loaded code and lesson texts that must be downloaded before a command can run or a view can be drawn.

use lessons::Lesson;
use scenario::Scenario;

use super::views::Views;
use crate::features::Part;

/// Something to download before a command can run or a view can be drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Need {
    /// A lazily loaded chunk of code.
    Part(Part),
    /// The code that draws one kind of screen, such as a lesson or free play.
    Views(Views),
    /// The text of a lesson.
    Lesson(&'static Lesson),
}

impl Need {
    /// The lazily loaded chunk of code that explains why the answer to a question is right.
    pub(crate) const REASONS: Need = Need::Part(Part::Cards);

    /// The chunk of code that is needed to parse `text`. The text is a scenario or a session, and only needs a chunk if it has `trace`
    /// lines.
    pub(crate) fn of_text(text: &str) -> Option<Need> {
        Scenario::has_log(text).then_some(Need::Part(Part::Traces))
    }

    /// The lesson text or chunk of code, if any, that must be loaded before a host page's scenario can be opened. `given` is the name of a
    /// lesson or the text of a scenario.
    pub(crate) fn of_scenario(given: &str) -> Option<Need> {
        Lesson::named(given.trim()).map(Need::Lesson).or_else(|| Need::of_text(given))
    }

    /// Whether the code or lesson text still has to be downloaded.
    pub(crate) fn is_missing(&self) -> bool {
        match self {
            Need::Part(part) => part.constructor().is_none(),
            Need::Views(views) => !views.have_arrived(),
            Need::Lesson(lesson) => lesson.loaded_text().is_none(),
        }
    }
}
