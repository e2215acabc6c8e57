//! The commands that edit and export a figure.

use player::SessionSource;
use player::account::words::Voice;
use player::account::words::caption::{about_cursor, rules_off};

use super::editor::Editor;
use super::model::Step;
use super::outputs::{Chosen, Outputs};
use super::pictures::{Show, Still};
use super::sheet::{self, Fit, Sheet};
use super::{State, captions, script};
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::{embed, sessions, share};
use crate::platform::figures;

/// The maximum number of characters in a caption or a title.
pub(super) const MAX_CAPTION: usize = 2_000;

/// A change to one step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    /// Change the step's caption.
    Caption(String),
    /// Switch the step's picture between two views: the whole cluster, and only what one server knows. That server is the one that has just
    /// made a decision.
    ToggleKnown,
    /// Make the step ask the question that this key identifies. If the step already asks that question, remove the question.
    Ask(String),
    /// Ask no question.
    AskNothing,
    /// Change the wording of the step's question.
    Question(String),
    /// Change an answer of the author's own question.
    Answer(usize, String),
    /// Mark the answer with this index as correct.
    MarkRight(usize),
    /// Change the explanation of the correct answer.
    Reason(String),
}

/// How much space a playground has for its steps when it is printed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Paper {
    /// The playground's element can grow downward on the page that embeds it, so the steps are printed at their normal size.
    Page,
    /// The playground is in an iframe, which can't grow, so the steps are scaled down to fit.
    Frame,
}

commands! {
    "share", "Sharing" {
        /// Open the editor, which shows the run as a series of steps.
        Open = button("make-figure", "Make a figure", "Turn this run into steps, pictures and questions");
        /// Go back to the run.
        Close;
        /// Change the title.
        Title(String);
        /// Continue editing a stored figure. The string is the saved session that contains the figure's run and edits.
        Reopen(String);
        /// Change a step.
        Edit(usize, Edit);
        /// Remove a step.
        Remove(usize);
        /// Bring back the step that was removed last.
        Undo;
        /// Move the timeline's cursor to this index in `Recording::changes`.
        Point(usize);
        /// Add a step at the timeline's cursor.
        Add;
        /// Add a step at this index in `Recording::changes`.
        AddAt(usize);
        /// Choose what the pictures show.
        Show(Show);
        /// Choose pages, slides or one picture.
        Fit(Fit);
        /// Choose the steps to save.
        Choose(Chosen);
        /// Hide or show the questions in the pictures.
        ToggleQuestions;
        /// Show the link to the figure. If the flag is true, also copy the link.
        Link(bool) = one_of(&["copy-link"]);
        /// Show the code that embeds the figure.
        Embed = one_of(&["embed"]);
        /// Save the figure as one HTML file.
        SaveFile = one_of(&["save-session"]);
        /// Save a picture of the figure.
        Save(PictureFormat);
        /// Save an animated SVG that shows one step after another.
        SaveAnimation;
        /// Save a picture of the current moment, without the editor.
        SaveMoment(PictureFormat);
        /// The browser has started printing (`Some`) or has finished (`None`).
        Print(Option<Paper>) = IDLE;
    }
}

impl CommandHandler<State> for Command {
    fn availability(&self, cx: &FeatureContext<State>) -> Availability {
        if self.missing(cx).is_some() {
            return Availability::Hidden;
        }
        match (self, &cx.state.editor) {
            (Command::Add, Some(Ok(editor))) => {
                editor.obstacle().map_or(Availability::Enabled, |why| Availability::Disabled(why.into()))
            }
            (Command::Remove(_), Some(Ok(editor))) => Availability::visible_if(1 < editor.facts.len()),
            (Command::Undo, Some(Ok(editor))) => Availability::visible_if(!editor.figure.removed.is_empty()),
            (Command::SaveAnimation, _) => Availability::visible_if(cx.state.messages.is_none()),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        let format = match *self {
            Command::Save(format) | Command::SaveMoment(format) => format,
            Command::SaveAnimation => PictureFormat::Svg,
            _ => return None,
        };
        let like =
            if format == PictureFormat::Png { share::Command::SavePng } else { share::Command::SaveSvg };
        cx.screen.allowed.missing(like.control())
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        let outputs = state.outputs;
        match self {
            Command::Open => {
                screen.close_dialog(player);
                player.end_demonstration();
                state.was_playing = player.is_playing() && !player.has_scenario();
                state.has_frozen = !player.is_playing() && !player.has_scenario();
                player.show_scene(Scene::Figure);
                screen.focus(Focus::Control("figure-heading"));
            }
            Command::Close => {
                player.show_scene(Scene::Frame);
                player.set_playing(state.was_playing);
                screen.focus(Focus::Root);
            }
            Command::Reopen(session) => {
                // The reopened session contains its own edits to the figure. Clearing the current edits (`draft`) loses nothing, because
                // they are already stored.
                state.draft.clear();
                screen.then(sessions::Command::OpenText(SessionSource::Figure, Ok(session)));
            }
            Command::Show(show) => state.outputs.show = Some(show),
            Command::Print(paper) => state.paper = paper,
            Command::Fit(fit) => state.outputs.fit = fit,
            Command::Choose(chosen) => state.outputs.chosen = chosen,
            Command::ToggleQuestions => state.outputs.hides_questions ^= true,
            Command::SaveMoment(format) => screen.effects.push(sheet_of_moment(player).save(format)),
            command => {
                let Some(Ok(editor)) = &mut state.editor else { return };
                let count = editor.facts.len();
                command.run_in(editor, &mut state.draft, outputs, player, screen);
                if count != editor.facts.len() {
                    state.outputs.chosen = Chosen::All;
                    state.messages = None;
                }
            }
        }
        if state.outputs != outputs {
            state.messages = None;
        }
    }
}

impl Command {
    /// The command for the browser's print events.
    pub(crate) fn print(is_printing: bool, is_in_frame: bool) -> Command {
        let paper = if is_in_frame { Paper::Frame } else { Paper::Page };
        Command::Print(is_printing.then_some(paper))
    }

    fn run_in(
        self,
        editor: &mut Editor,
        draft: &mut Vec<String>,
        outputs: Outputs,
        player: &mut Player,
        screen: &mut Screen,
    ) {
        match self {
            Command::Point(change) => editor.point_at(change),
            Command::Link(_)
            | Command::Embed
            | Command::SaveFile
            | Command::Save(_)
            | Command::SaveAnimation
                if let Some((index, lack)) = editor.unfinished() =>
            {
                player.notify(lack);
                editor.asking = Some(index);
                screen.focus(Focus::Control("figure-question-text"));
            }
            Command::Link(copies) => match script::session(&editor.text()) {
                Ok(session) => screen.then(share::Command::OpenFigure(session, copies)),
                Err(error) => player.notify(error.to_string()),
            },
            Command::Embed => screen.then(embed::Command::OpenFigure(editor.text())),
            Command::SaveFile => screen.then(embed::Command::SaveFigure(editor.text())),
            Command::Save(format) => screen.effects.push(outputs.sheet(editor).save(format)),
            Command::SaveAnimation => screen.effects.push(
                Sheet { is_animated: true, fit: Fit::Cropped, ..outputs.sheet(editor) }
                    .save(PictureFormat::Svg),
            ),
            edit => {
                edit.edit(editor, player, screen);
                *draft = keep(editor, player, screen);
            }
        }
    }

    fn edit(self, editor: &mut Editor, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Title(title) => editor.figure.title = Some(typed(&title, player)),
            Command::Edit(index, edit) if let Some(step) = editor.figure.steps.get_mut(index) => {
                edit.apply(step, player);
                match edit {
                    Edit::ToggleKnown => editor.refresh(),
                    Edit::Ask(_) if step.question.is_some() => {
                        editor.asking = Some(index);
                        screen.focus(Focus::Control("figure-question-text"));
                    }
                    _ => {}
                }
            }
            _ => self.change_steps(editor, player, screen),
        }
    }

    fn change_steps(self, editor: &mut Editor, player: &mut Player, screen: &mut Screen) {
        let asking = editor.steps().filter(|(step, facts)| step.ready_question(facts).is_some());
        let asked: Vec<Moment> = asking.map(|(step, _)| step.moment).collect();
        match self {
            Command::Remove(index) => editor.remove(index),
            Command::Undo => editor.undo_removal(),
            Command::Add => editor.add(),
            Command::AddAt(change) => {
                editor.point_at(change);
                match editor.obstacle() {
                    Some(why) => return player.notify(translated(why).to_owned()),
                    None => editor.add(),
                }
            }
            _ => return,
        }
        screen.focus(Focus::Control(if matches!(self, Command::Remove(_)) {
            "figure-undo"
        } else {
            "figure-current"
        }));
        let lost = editor.steps().position(|(step, facts)| {
            asked.contains(&step.moment) && step.question.is_some() && step.question(facts).is_none()
        });
        if let Some(index) = lost {
            player.inform(&tr!(
                "The question in step ({}) is no longer asked, because there is no next step that answers it",
                editor.names.of(index)
            ));
        }
    }
}

impl Edit {
    fn apply(&self, step: &mut Step, player: &mut Player) {
        match self {
            Edit::Caption(caption) => step.caption = Some(typed(caption, player)),
            Edit::ToggleKnown => step.is_as_known ^= true,
            Edit::Ask(key) => step.question = (step.question.as_ref() != Some(key)).then(|| key.clone()),
            Edit::AskNothing => step.question = None,
            Edit::Question(words) => {
                if let Some(key) = step.question.clone() {
                    step.reword_question(&key, typed(words, player));
                }
            }
            Edit::Answer(index, words) => step.own.set_answer(*index, typed(words, player)),
            Edit::MarkRight(index) => step.own.right = Some(*index),
            Edit::Reason(reason) => step.own.reason = typed(reason, player),
        }
    }
}

/// Serializes the edits to a figure (a recorded run with captions) as lines for a saved session. Also saves the figure and its run in the
/// browser's storage, so that they aren't lost when the visitor starts another run.
fn keep(editor: &mut Editor, player: &Player, screen: &mut Screen) -> Vec<String> {
    let mut lines = editor.draft.write(&editor.figure, &mut editor.recording);
    if let (Some(id), Ok(session)) = (editor.draft.id, screen.session_with_draft(&lines, player)) {
        screen.effects.push(figures::store(id, editor.figure.title(&editor.facts), &session));
    }
    lines.extend_from_slice(&editor.draft.others);
    lines
}

/// Cleans up typed text: shortens it to `MAX_CAPTION` characters and replaces control characters, except line breaks, with spaces.
fn typed(text: &str, player: &mut Player) -> String {
    if MAX_CAPTION < text.chars().count() {
        player.notify(tr!("This text was shortened to {MAX_CAPTION} characters"));
    }
    text.chars()
        .take(MAX_CAPTION)
        .map(|character| if character.is_control() && character != '\n' { ' ' } else { character })
        .collect()
}

/// Builds a `Sheet` with a single picture, which shows the current moment. If a question is waiting for an answer, the sheet includes the
/// question and its choices.
fn sheet_of_moment(player: &Player) -> Sheet {
    let mut caption = match player.current_line().and_then(|line| line.statement.prose()) {
        Some(text) if player.is_at_step() => lesson_line(text.as_str()),
        _ if player.is_free_play() => {
            let subject = player.subject().map(|episode| episode.words(&player.run, Voice::Reader));
            let picture = subject
                .map_or_else(|| about_cursor(&player.run, None), |words| vec![words.headline, words.detail]);
            captions::caption(&rules_off(player.world()), &picture, "")
        }
        _ => player::roles(player.world()),
    };
    let mut question = Vec::new();
    if let Some(open) = player.open_question() {
        question.push(std::mem::take(&mut caption));
        question.extend(sheet::lettered(open.choices.iter().map(|(_, words)| lesson_line(words.as_str()))));
    }
    let title =
        player.run.scenario().title.as_ref().map_or_else(String::new, |title| lesson_line(title.as_str()));
    Sheet::new(title, vec![sheet::Step { still: Still::alone(player), caption, question }])
}
