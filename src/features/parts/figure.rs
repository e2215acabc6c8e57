//! *Make a figure*: turns a run into a series of steps with captions and questions, to share as a link, embed in a page or save as a
//! picture.
//!
//! # Invariants
//!
//! - The editor works on a copy of the run (`recording`), so the visitor's run never changes.
//! - A figure is exported as an ordinary scenario (`script`), so its readers don't need to download this module's code.
//! - Each edit is written to the `draft` immediately, and saved in the browser's storage. The editor itself exists only while it is shown.

mod captions;
mod card_pictures;
mod command;
mod draft;
mod editor;
mod lesson_captions;
mod messages;
mod model;
mod outputs;
mod own_question;
mod pictures;
mod questions;
mod recording;
mod script;
mod sheet;
mod step_names;
mod view;

use crate::features::prelude::*;
use crate::features::shared::job::Job;
use card_pictures::CardPictures;
use editor::Editor;
use recording::Original;
use sheet::Fit;

pub use command::Command;
use command::Paper;

/// The editor and its settings.
#[derive(Default)]
pub struct State {
    /// The editor, or the reason why it can't be opened. `None` while *Make a figure* isn't shown, or is still `opening`.
    editor: Option<Result<Editor, &'static str>>,
    opening: Option<Job<Result<Editor, &'static str>>>,
    pictures: CardPictures,
    /// The visitor's edits, in the line format of a saved session. They are kept after the editor closes.
    draft: Vec<String>,
    outputs: outputs::Outputs,
    /// The message diagram, while the author has chosen that kind of picture. It is cached because building it replays the run.
    messages: Option<Rc<messages::Diagram>>,
    /// How much space the printed steps can use. `Some` only while the browser is printing.
    paper: Option<Paper>,
    /// All steps of the open figure or lesson, rendered for printing. `Some` only while the browser is printing.
    printed: Option<Html>,
    /// Whether playback resumes when the editor closes.
    was_playing: bool,
    /// Whether free play was paused when the author opened the editor. If so, the paused moment is proposed as a step.
    has_frozen: bool,
}

impl Feature for State {
    fn view(&self, cx: &ViewContext, on: &Callback<crate::features::Command>) -> Html {
        match cx.player.scene {
            Scene::Figure => view::view(&cx.for_feature(), on),
            _ => self.printed.clone().unwrap_or_default(),
        }
    }

    fn begin_run(&mut self) {
        (self.editor, self.opening, self.messages) = (None, None, None);
        self.pictures = CardPictures::default();
        self.outputs.chosen = outputs::Chosen::All;
    }

    fn draft(&self) -> Option<&[String]> {
        Some(&self.draft)
    }

    fn claim_draft(&mut self, lines: &mut Vec<String>) {
        let restored = std::mem::take(lines);
        // Keep the current draft if there is one. The browser's *Back* button restores an older draft, which must not replace it.
        if self.draft.is_empty() {
            self.draft = restored;
        }
    }

    fn tick(&mut self, _: u64, _: &mut Player, _: &mut Screen) {
        self.pictures.draw_some();
        if let Some(editor) = Job::go_on(&mut self.opening) {
            self.editor = Some(editor);
        }
    }

    fn is_busy(&self) -> bool {
        self.opening.is_some() || self.pictures.is_busy()
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if player.scene != Scene::Figure {
            self.begin_run();
        } else if !screen.offers_figure(player) {
            self.editor = Some(Err(translatable("This run can't be turned into a figure.")));
        } else if editor::has_too_many_steps(player) {
            self.editor = Some(Err(translatable(
                "A figure can have at most 26 steps, and this scenario has more. Share it as a link instead.",
            )));
        } else if self.editor.is_none() && self.opening.is_none() {
            let original = Original::of(player);
            let draft = self.draft.clone();
            let has_frozen = std::mem::take(&mut self.has_frozen);
            self.opening = Some(Job::new(async move |progress| {
                Editor::open(original?, &draft, has_frozen, progress).await
            }));
            self.editor = Job::go_on(&mut self.opening);
        }
        if let (Some(Ok(editor)), None) = (&mut self.editor, &self.messages) {
            self.messages = self.outputs.messages(editor);
            if self.messages.is_none() {
                self.pictures.follow(editor.stills(), self.outputs.show(editor));
            }
        }
        let printed = self.printed.take();
        self.printed = self.paper.and_then(|paper| printed.or_else(|| for_print(player, screen, paper)));
    }
}

/// Renders all steps of the open figure or lesson for printing. Returns `None` for a lesson on the playground's own site, because the site
/// prints the lesson's text instead.
fn for_print(player: &Player, screen: &Screen, paper: Paper) -> Option<Html> {
    let is_embedded = paper == Paper::Frame || screen.location.site.is_none();
    let has_steps = player.shows.steps && player.sentences().nth(1).is_some() && player.practice().is_none();
    if !screen.can_be_figure(player) || !(player.is_figure() || is_embedded && has_steps) {
        return None;
    }
    // The reader's own actions must not be printed, so start a fresh run of the scenario. A built-in lesson doesn't need the fresh run,
    // because `Original::of` already ignores the reader's actions in a lesson.
    let mut unchanged = Player::new(sim::Setup::default());
    unchanged.begin(Experiment::new(player.run.scenario().clone()).ok()?);
    let reader = if player.current_lesson().is_some() { player } else { &unchanged };
    let fit = match paper {
        Paper::Page => Fit::Cropped,
        Paper::Frame => Fit::Frame,
    };
    let sheet =
        outputs::Outputs { fit, ..Default::default() }.sheet(&mut Editor::open_at_once(reader, &[]).ok()?);
    Some(html! { <div class="printed-steps"><h2>{ &sheet.title }</h2>{ sheet.draw() }</div> })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
