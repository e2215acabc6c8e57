//! Editing a figure, and taking it elsewhere.

use super::editor::Editor;
use super::pictures::{self, Output, Show, Still, letter};
use super::{State, captions, script};
use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::{embed, share};

/// The most characters in a caption or a title.
pub(super) const MAX_CAPTION: usize = 2_000;

commands! {
    "share", "Sharing" {
        /// Show the run as steps.
        Open = button("make-figure", "Make a figure", "Turn this run into steps and pictures");
        /// Go back to the run.
        Close;
        /// Change the title.
        Title(String);
        /// Change the caption of a step.
        Reword(usize, String);
        /// Let a step ask the question with this key, or no longer.
        Ask(usize, String);
        /// Remove a step.
        Remove(usize);
        /// Bring back the step that was removed last.
        Undo;
        /// Move the timeline to this change.
        Point(usize);
        /// Make the moment on the timeline a step.
        Add;
        /// Choose what the pictures show.
        Show(Show);
        /// Choose the step to save; `None` for all.
        Choose(Option<usize>);
        /// Show the link to the figure, and perhaps copy it.
        Link(bool) = one_of(&["copy-link"]);
        /// Show the code that embeds the figure.
        Embed = one_of(&["embed"]);
        /// Save the figure as one HTML file.
        SaveFile = one_of(&["save-session"]);
        /// Save a picture of the figure.
        Save(Output);
        /// Save a picture of the current moment, without the editor.
        SaveMoment(PictureFormat);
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
            (Command::Undo, Some(Ok(editor))) => Availability::visible_if(!editor.removed.is_empty()),
            _ => Availability::Enabled,
        }
    }

    fn missing(&self, cx: &FeatureContext<State>) -> Option<&'static str> {
        let format = match *self {
            Command::Save(Output::Sheet(format) | Output::Step(_, format)) | Command::SaveMoment(format) => {
                format
            }
            Command::Save(Output::Animation) => PictureFormat::Svg,
            _ => return None,
        };
        let like =
            if format == PictureFormat::Png { share::Command::SavePng } else { share::Command::SaveSvg };
        cx.screen.allowed.missing(like.control())
    }

    fn run(self, state: &mut State, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Open => {
                screen.close_dialog(player);
                player.end_demonstration();
                state.was_playing = player.is_playing() && !player.has_scenario();
                player.show_scene(Scene::Figure);
                screen.focus(Focus::Control("figure-heading"));
            }
            Command::Close => {
                player.show_scene(Scene::Frame);
                player.set_playing(state.was_playing);
                screen.focus(Focus::Root);
            }
            Command::Show(show) => state.show = show,
            Command::Choose(step) => state.chosen = step,
            Command::SaveMoment(format) => screen.effects.push(save_moment(format, player)),
            command => {
                if let Some(Ok(editor)) = &mut state.editor {
                    let count = editor.facts.len();
                    command.run_in(editor, state.show, player, screen);
                    state.chosen.take_if(|_| count != editor.facts.len());
                }
            }
        }
    }
}

impl Command {
    fn run_in(self, editor: &mut Editor, show: Show, player: &mut Player, screen: &mut Screen) {
        match self {
            Command::Point(change) => editor.point_at(change),
            Command::Link(copies) => match script::session(editor.scenario()) {
                Ok(session) => screen.then(share::Command::OpenFigure(session, copies)),
                Err(error) => player.notify(error.to_string()),
            },
            Command::Embed => screen.then(embed::Command::OpenFigure(editor.scenario().to_string())),
            Command::SaveFile => screen.then(embed::Command::SaveFigure(editor.scenario().to_string())),
            Command::Save(output) => {
                let steps = editor.steps().map(|(step, facts)| pictures::Step {
                    still: facts.still.clone(),
                    caption: step.caption(facts).to_owned(),
                });
                screen.effects.push(pictures::save(
                    editor.figure.title(&editor.facts),
                    &Vec::from_iter(steps),
                    show,
                    output,
                ));
            }
            edit => {
                edit.edit(editor, player, screen);
                screen.tools.figure_draft = editor.draft();
            }
        }
    }

    fn edit(self, editor: &mut Editor, player: &mut Player, screen: &mut Screen) {
        let asked: Vec<Moment> = editor
            .steps()
            .filter(|(step, facts)| step.question(facts).is_some())
            .map(|(step, _)| step.moment)
            .collect();
        match self {
            Command::Title(title) => editor.figure.title = Some(typed(&title, player)),
            Command::Reword(index, caption) if let Some(step) = editor.figure.steps.get_mut(index) => {
                step.caption = Some(typed(&caption, player))
            }
            Command::Ask(index, key) if let Some(step) = editor.figure.steps.get_mut(index) => {
                step.question = (step.question.as_ref() != Some(&key)).then_some(key);
            }
            Command::Remove(index) => {
                editor.remove(index);
                screen.focus(Focus::Control("figure-undo"));
            }
            Command::Undo | Command::Add => {
                if self == Command::Add {
                    editor.add()
                } else {
                    editor.undo_removal()
                }
                screen.focus(Focus::Control("figure-current"));
            }
            _ => {}
        }
        let lost = editor.steps().position(|(step, facts)| {
            asked.contains(&step.moment) && step.question.is_some() && step.question(facts).is_none()
        });
        if let Some(index) = lost {
            player.inform(&tr!(
                "Step ({}) no longer asks its question, because no next step answers it",
                letter(index)
            ));
        }
    }
}

/// A text without control characters other than line breaks.
fn typed(text: &str, player: &mut Player) -> String {
    if MAX_CAPTION < text.chars().count() {
        player.notify(tr!("This text was cut after {MAX_CAPTION} characters"));
    }
    text.chars()
        .take(MAX_CAPTION)
        .map(|character| if character.is_control() && character != '\n' { ' ' } else { character })
        .collect()
}

fn save_moment(format: PictureFormat, player: &Player) -> SideEffect {
    let caption = match player.current_line().and_then(|line| line.statement.prose()) {
        Some(text) if player.is_at_step() => lesson_line(text.as_str()),
        _ if player.is_free_play() => captions::of_outcome(player, Vec::new(), None),
        _ => player::roles(player.world()),
    };
    let title =
        player.run.scenario().title.as_ref().map_or_else(String::new, |title| lesson_line(title.as_str()));
    pictures::save(
        &title,
        &[pictures::Step { still: Still::of(player), caption }],
        Show::default(),
        Output::Sheet(format),
    )
}
