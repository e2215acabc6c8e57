//! Editing a figure, and taking it elsewhere.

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

/// The most characters in a caption or a title.
pub(super) const MAX_CAPTION: usize = 2_000;

/// A change to one step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    /// Change its caption.
    Caption(String),
    /// Show only what the deciding server knows, or all again.
    ToggleKnown,
    /// Ask the question with this key, or no longer.
    Ask(String),
    /// Ask no question.
    AskNothing,
    /// Change the words of its question.
    Question(String),
    /// Change an answer of the author's own question.
    Answer(usize, String),
    /// Make this answer the right one.
    MarkRight(usize),
    /// Say why it is right.
    Reason(String),
}

/// The room that a printed playground has for its steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Paper {
    /// The element grows downward on its host page.
    Page,
    /// An iframe can't grow, so the steps shrink.
    Frame,
}

commands! {
    "share", "Sharing" {
        /// Show the run as steps.
        Open = button("make-figure", "Make a figure", "Turn this run into steps, pictures and questions");
        /// Go back to the run.
        Close;
        /// Change the title.
        Title(String);
        /// Go on with the stored figure that has this session.
        Reopen(String);
        /// Change a step.
        Edit(usize, Edit);
        /// Remove a step.
        Remove(usize);
        /// Bring back the step that was removed last.
        Undo;
        /// Move the timeline to this change.
        Point(usize);
        /// Make the moment on the timeline a step.
        Add;
        /// Make this change a step.
        AddAt(usize);
        /// Choose what the pictures show.
        Show(Show);
        /// Choose pages, slides or one picture.
        Fit(Fit);
        /// Choose the steps to save.
        Choose(Chosen);
        /// Leave the questions out of the pictures, or put them in.
        ToggleQuestions;
        /// Show the link to the figure, and perhaps copy it.
        Link(bool) = one_of(&["copy-link"]);
        /// Show the code that embeds the figure.
        Embed = one_of(&["embed"]);
        /// Save the figure as one HTML file.
        SaveFile = one_of(&["save-session"]);
        /// Save a picture of the figure.
        Save(PictureFormat);
        /// Save an SVG that shows the steps in turn.
        SaveAnimation;
        /// Save a picture of the current moment, without the editor.
        SaveMoment(PictureFormat);
        /// The browser begins to print on this paper, or has ended.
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
                // The session brings its own draft. That of the current figure is stored, too.
                player.figure_draft.clear();
                screen.then(sessions::Command::OpenText(SessionSource::Reload, Ok(session)));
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
                command.run_in(editor, outputs, player, screen);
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

    fn run_in(self, editor: &mut Editor, outputs: Outputs, player: &mut Player, screen: &mut Screen) {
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
                keep(editor, player, screen);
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

/// Puts the edits into the session. The site also stores the figure with its run, which the next run would take away.
fn keep(editor: &mut Editor, player: &mut Player, screen: &mut Screen) {
    player.figure_draft = editor.draft.write(&editor.figure, &mut editor.recording);
    if screen.location.site.is_some()
        && let (Some(id), Ok(session)) = (editor.draft.id, screen.own_session(player))
    {
        screen.effects.push(figures::store(id, editor.figure.title(&editor.facts), &session));
    }
    player.figure_draft.extend_from_slice(&editor.draft.others);
}

/// A text without control characters other than line breaks.
fn typed(text: &str, player: &mut Player) -> String {
    if MAX_CAPTION < text.chars().count() {
        player.notify(tr!("This text was shortened to {MAX_CAPTION} characters"));
    }
    text.chars()
        .take(MAX_CAPTION)
        .map(|character| if character.is_control() && character != '\n' { ' ' } else { character })
        .collect()
}

/// What the visitor sees, with the answers of an open question.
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
