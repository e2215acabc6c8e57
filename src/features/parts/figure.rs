//! *Make a figure*: a run as steps with captions and questions, for a link, a page or a picture.
//!
//! # Invariants
//!
//! - The editor works on a `recording`, so the visitor's run stays as it is.
//! - A figure leaves as an ordinary scenario (`script`), so its readers need nothing of this part.
//! - Each edit goes into the `draft` at once, and on the site also into the browser's storage. The editor itself lasts only while it is shown.

mod captions;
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
use editor::Editor;
use sheet::Fit;

pub use command::Command;
use command::Paper;

/// The editor and its settings.
#[derive(Default)]
pub struct State {
    /// While it is shown: the editor, or why there is none.
    editor: Option<Result<Editor, &'static str>>,
    outputs: outputs::Outputs,
    /// The diagram of messages, while that kind of picture is chosen. It takes a replay, so it is kept.
    messages: Option<Rc<messages::Diagram>>,
    /// The room for the steps, while the browser prints.
    paper: Option<Paper>,
    /// All steps of the figure or the lesson that the visitor reads, while the browser prints.
    printed: Option<Html>,
    /// Whether the run plays on afterwards.
    was_playing: bool,
    /// Whether the author has paused free play, and so wants that moment as a step.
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
        self.editor = None;
        self.messages = None;
        self.outputs.chosen = outputs::Chosen::All;
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if player.scene != Scene::Figure {
            self.begin_run();
        } else if !screen.offers_figure(player) {
            self.editor = Some(Err(translatable("This run can't be turned into a figure.")));
        } else if self.editor.is_none() {
            self.editor =
                Some(Editor::open(player, &player.figure_draft, std::mem::take(&mut self.has_frozen)));
        }
        if let (Some(Ok(editor)), None) = (&mut self.editor, &self.messages) {
            self.messages = self.outputs.messages(editor);
        }
        let printed = self.printed.take();
        self.printed = self.paper.and_then(|paper| printed.or_else(|| for_print(player, screen, paper)));
    }
}

/// All steps of the open figure or lesson. The site's own pages print the text of a lesson instead.
fn for_print(player: &Player, screen: &Screen, paper: Paper) -> Option<Html> {
    let is_embedded = paper == Paper::Frame || screen.location.site.is_none();
    let has_steps = player.shows.steps && player.sentences().nth(1).is_some() && player.practice().is_none();
    if !screen.can_be_figure(player) || !(player.is_figure() || is_embedded && has_steps) {
        return None;
    }
    // What the reader has done is not printed. The recording of one of our lessons leaves that out by itself.
    let mut unchanged = Player::new(sim::Setup::default());
    unchanged.begin(Experiment::new(player.run.scenario().clone()).ok()?);
    let reader = if player.current_lesson().is_some() { player } else { &unchanged };
    let fit = match paper {
        Paper::Page => Fit::Cropped,
        Paper::Frame => Fit::Frame,
    };
    let sheet =
        outputs::Outputs { fit, ..Default::default() }.sheet(&mut Editor::open(reader, &[], false).ok()?);
    Some(html! { <div class="printed-steps"><h2>{ &sheet.title }</h2>{ sheet.draw() }</div> })
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
