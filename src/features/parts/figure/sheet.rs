//! The steps of a figure on one sheet, for a file or for print. `www/picture/pages.js` cuts a sheet into pages or slides.

use std::ops::Range;

use super::messages::Diagram;
use super::own_question::answer_letter;
use super::pictures::{self, Show, Still};
use super::questions::Question;
use super::step_names::StepNames;
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::platform::picture::save_offprint;
use crate::ui::style;

/// The animation shows a step for `PICTURE_MS`, plus `WORD_MS` for each word of its text.
const PICTURE_MS: usize = 2_000;
const WORD_MS: usize = 250;

/// The page format in which a figure's steps are exported or printed.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub enum Fit {
    /// Pages that print on A4 and on Letter.
    #[default]
    Pages,
    /// Slides in 16:9 format.
    Slides,
    /// A single picture that is as tall as its steps require.
    Cropped,
    /// The area of an iframe on a printed page. This area is wider than it is tall.
    Frame,
}

/// A picture with its caption, which is plain text.
pub(super) struct Step {
    pub(super) still: Still,
    pub(super) caption: String,
    /// The question, followed by its choices. The correct choice isn't marked.
    pub(super) question: Vec<String>,
}

/// Everything that is needed to draw a sheet, which shows the steps of a figure together for export or printing.
pub(super) struct Sheet {
    pub(super) title: String,
    /// All steps of the figure, including the steps outside the `shown` range. Those steps are needed so that the logs have the same
    /// columns, whichever steps are exported.
    pub(super) steps: Vec<Step>,
    pub(super) shown: Range<usize>,
    pub(super) show: Show,
    pub(super) fit: Fit,
    pub(super) names: StepNames,
    /// The message diagram. If present, it is drawn instead of the pictures.
    pub(super) messages: Option<Rc<Diagram>>,
    /// Whether the sheet is an animation that shows one step after another.
    pub(super) is_animated: bool,
}

/// The lines that are printed for a question: its text, then its lettered choices.
pub(super) fn question_lines(question: &Question) -> Vec<String> {
    let answers = question.choices.iter().map(|(_, words)| words.clone());
    [question.text.clone()].into_iter().chain(lettered(answers)).collect()
}

pub(super) fn lettered(answers: impl Iterator<Item = String>) -> impl Iterator<Item = String> {
    answers.enumerate().map(|(index, words)| format!("{}. {words}", answer_letter(index)))
}

impl Sheet {
    /// Creates a sheet that shows all steps in a single picture, with both the cluster and the logs.
    pub(super) fn new(title: String, steps: Vec<Step>) -> Sheet {
        Sheet {
            title,
            shown: 0..steps.len(),
            steps,
            show: Show::ClusterAndLogs,
            fit: Fit::Cropped,
            names: StepNames::default(),
            messages: None,
            is_animated: false,
        }
    }

    /// Returns the side effect that saves the sheet as a file.
    pub(super) fn save(&self, format: PictureFormat) -> SideEffect {
        save_offprint(self.draw(), self.file_name(), format)
    }

    /// The name of the sheet, which is normally its title. If the title is empty, uses the caption of the last shown step. If that is empty
    /// too, uses a description of the servers' roles in that step.
    fn name(&self) -> &str {
        let of_last = self.steps[self.shown.clone()]
            .last()
            .into_iter()
            .flat_map(|step| [&*step.caption, step.still.roles()]);
        [&*self.title].into_iter().chain(of_last).find(|text| !text.trim().is_empty()).unwrap_or("Raft")
    }

    pub(super) fn draw(&self) -> Html {
        let (class, paper) = match self.fit {
            Fit::Pages => ("for-page", Some("page")),
            Fit::Slides => ("for-slide", Some("slide")),
            Fit::Cropped => ("for-page", None),
            Fit::Frame => ("for-frame", None),
        };
        let (kind, content) = match &self.messages {
            Some(diagram) => (classes!("of-messages"), self.with_diagram(diagram)),
            None => self.with_pictures(),
        };
        let across = (self.fit == Fit::Frame).then(|| across_a_frame(self.shown.len()));
        html! {
            <div class={classes!("still-sheet", class, kind)} data-paper={paper} title={self.name().to_owned()}
                ~style={style(format!("--across:{}", across.unwrap_or(1)))}>
                if paper.is_some() {
                    <h2>{ &self.title }</h2>
                }
                { content }
            </div>
        }
    }

    fn with_diagram(&self, diagram: &Diagram) -> Html {
        let caption = |step: usize, is_first_piece: bool| {
            let index = self.shown.start + step;
            if is_first_piece {
                self.caption(index)
            } else {
                html! { <figcaption><b>{ tr!("({}) continued", self.names.of(index)) }</b></figcaption> }
            }
        };
        html! { <>{ diagram.draw(&caption) }{ diagram.key() }</> }
    }

    /// Returns the CSS classes for the layout, and the HTML of the steps and their legend.
    fn with_pictures(&self) -> (Classes, Html) {
        let stills: Vec<Still> = self.steps.iter().map(|step| step.still.clone()).collect();
        let pictures = pictures::draw(&stills, self.show);
        let has_logs = pictures::has_logs(&stills, self.show);
        let count = self.shown.len();
        let is_animated = self.is_animated && count > 1;
        let figure = |index: usize| {
            let Step { caption, question, .. } = &self.steps[index];
            let words = language::words(caption) + language::words(&question.join(" "));
            let duration = is_animated.then(|| (PICTURE_MS + WORD_MS * words).to_string());
            html! { <figure data-duration={duration}>{ pictures[index].clone() }{ self.caption(index) }</figure> }
        };
        let is_one_at_a_time = is_animated || count == 1;
        let kind = classes!(
            is_one_at_a_time.then_some("one-step"),
            (is_one_at_a_time || self.fit == Fit::Slides).then_some("beside"),
            (!has_logs).then_some("no-logs")
        );
        let key = pictures::key(&stills, self.shown.clone(), self.show);
        (kind, html! { <>{ for self.shown.clone().map(figure) }{ key }</> })
    }

    fn caption(&self, index: usize) -> Html {
        let Step { caption, question, .. } = &self.steps[index];
        html! {
            <figcaption>
                if self.shown.len() > 1 {
                    <b>{ format!("({}) ", self.names.of(index)) }</b>
                }
                { caption.trim() }
                for line in question {
                    <p>{ " " }{ line }</p>
                }
            </figcaption>
        }
    }

    pub(super) fn file_name(&self) -> String {
        let kind = match self.show {
            Show::ClusterAndLogs => "",
            Show::Cluster => "-cluster",
            Show::Logs => "-logs",
            Show::Messages => "-messages",
        };
        let steps = match self.shown.len() {
            count if count == self.steps.len() => String::new(),
            1 => format!("-{}", self.names.of(self.shown.start)),
            _ => format!("-{}-{}", self.names.of(self.shown.start), self.names.of(self.shown.end - 1)),
        };
        let form = match self.fit {
            Fit::Pages => "-pages",
            Fit::Slides => "-slides",
            Fit::Cropped if self.is_animated => "-animated",
            Fit::Cropped | Fit::Frame => "",
        };
        [text::file_stem(self.name()).as_str(), kind, &steps, form].concat()
    }
}

/// The number of steps per row that makes `count` steps as large as possible in a 16:9 frame.
fn across_a_frame(count: usize) -> usize {
    const STEP_WIDTH: usize = 380;
    const STEP_HEIGHT: usize = 500;
    let frame_width =
        |across: &usize| (across * STEP_WIDTH).max(count.div_ceil(*across) * STEP_HEIGHT * 16 / 9);
    (1..=count).min_by_key(frame_width).unwrap_or(1)
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
