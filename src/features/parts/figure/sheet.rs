//! The steps of a figure on one sheet, for a file or for print.

use std::ops::Range;

use super::own_question::answer_letter;
use super::pictures::{self, Show, Still, letter};
use super::questions::Question;
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::shared::screen::Paper;
use crate::platform::picture::save_offprint;
use crate::ui::style;

/// How long the animation shows a step: for its picture, and for each word.
const PICTURE_MS: usize = 2_000;
const WORD_MS: usize = 250;

/// A picture with its caption, which is plain text.
pub(super) struct Step {
    pub(super) still: Still,
    pub(super) caption: String,
    /// A question and its answers, without the right one.
    pub(super) question: Vec<String>,
}

/// All that a sheet is drawn from.
pub(super) struct Sheet {
    pub(super) title: String,
    /// All steps of the figure, so that the logs have the same columns on each of its sheets.
    pub(super) steps: Vec<Step>,
    pub(super) shown: Range<usize>,
    pub(super) show: Show,
    pub(super) paper: Paper,
    /// The diagram that takes the place of the pictures.
    pub(super) messages: Option<Html>,
    /// Whether it shows the steps in turn.
    pub(super) is_animated: bool,
}

/// The lines of a question on paper.
pub(super) fn question_lines(question: &Question) -> Vec<String> {
    let answers = question.choices.iter().map(|(_, words)| words.clone());
    [question.text.clone()].into_iter().chain(lettered(answers)).collect()
}

pub(super) fn lettered(answers: impl Iterator<Item = String>) -> impl Iterator<Item = String> {
    answers.enumerate().map(|(index, words)| format!("{}. {words}", answer_letter(index)))
}

impl Sheet {
    /// All steps, with the cluster and the logs, for a page.
    pub(super) fn new(title: String, steps: Vec<Step>) -> Sheet {
        Sheet {
            title,
            shown: 0..steps.len(),
            steps,
            show: Show::ClusterAndLogs,
            paper: Paper::Page,
            messages: None,
            is_animated: false,
        }
    }

    /// The side effect that saves it as a file.
    pub(super) fn save(&self, format: PictureFormat) -> SideEffect {
        save_offprint(self.draw(), self.file_name(), format)
    }

    /// Without a title, the last caption names it.
    fn name(&self) -> &str {
        let of_last = self.steps[self.shown.clone()]
            .last()
            .into_iter()
            .flat_map(|step| [&*step.caption, step.still.roles()]);
        [&*self.title].into_iter().chain(of_last).find(|text| !text.trim().is_empty()).unwrap_or("Raft")
    }

    pub(super) fn draw(&self) -> Html {
        let paper = if self.paper == Paper::Page { "for-page" } else { "for-slide" };
        let title = self.name().to_owned();
        if let Some(diagram) = self.messages.clone() {
            return html! {
                <div class={classes!("still-sheet", "of-messages", paper)} {title}>
                    { diagram }
                    <div class="captions">{ for self.shown.clone().map(|index| html! { <figure>{ self.caption(index) }</figure> }) }</div>
                </div>
            };
        }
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
        let across =
            if is_one_at_a_time { 1 } else { across_a_slide(count, has_logs && self.show != Show::Logs) };
        let class = classes!(
            "still-sheet",
            paper,
            is_one_at_a_time.then_some("one-step"),
            (!has_logs).then_some("no-logs")
        );
        html! {
            <div {class} ~style={style(format!("--across:{across}"))} {title}>
                { for self.shown.clone().map(figure) }
                { pictures::key(&stills, self.shown.clone(), self.show) }
            </div>
        }
    }

    fn caption(&self, index: usize) -> Html {
        let Step { caption, question, .. } = &self.steps[index];
        html! {
            <figcaption>
                if self.shown.len() > 1 {
                    <b>{ format!("({}) ", letter(index)) }</b>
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
            1 => format!("-{}", letter(self.shown.start)),
            _ => format!("-{}-{}", letter(self.shown.start), letter(self.shown.end - 1)),
        };
        [text::file_stem(self.name()).as_str(), kind, &steps, if self.is_animated { "-animated" } else { "" }]
            .concat()
    }
}

/// How many steps in a row are the largest on a slide of 16:9. A page leaves that to its style sheet.
fn across_a_slide(count: usize, has_both: bool) -> usize {
    const STEP_WIDTH: usize = 380;
    let step_height = if has_both { 500 } else { 350 };
    let slide_width =
        |across: &usize| (across * STEP_WIDTH).max(count.div_ceil(*across) * step_height * 16 / 9);
    (1..=count).min_by_key(slide_width).unwrap_or(1)
}

#[cfg(test)]
#[cfg(not(target_arch = "wasm32"))]
mod tests;
