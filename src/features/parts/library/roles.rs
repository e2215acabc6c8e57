//! The state diagram of the three roles (Figure 4 of the Raft paper), with each server shown in its current role.
//!
//! The diagram appears in two places. In the Roles panel, it shows the visitor's run. On the recap page of the elections chapter, there is
//! no run, so it shows a demo cluster (`sample`).

mod change;
mod command;
mod geometry;
mod picture;
mod sample;
mod tracker;

use crate::effect::PictureFormat;
use crate::features::prelude::*;
use crate::features::shared::draw::{labeled_button, overflow_menu};
use crate::features::shared::pane::{Backdrop, Drawing};
use picture::{Fitted, Picture};
use sample::Sample;
use tracker::Tracker;

pub use command::Command;

type On = Callback<crate::features::Command>;

pub(in crate::features) const PANEL: PanelEntry = PanelEntry {
    name: "roles",
    shows: "the three roles, with the servers moving between them",
    control: crate::control::button("open-roles", "Roles", "The three roles"),
    pane: Pane::lazy(Follows::Actions, LazyFeature::Roles),
};

/// The state of the Roles panel (`tracker`) and of the recap's demo cluster (`sample`). Each is `Some` only while it is visible.
#[derive(Default)]
pub struct State {
    tracker: Option<Tracker>,
    sample: Option<Sample>,
}

impl Feature for State {
    /// Draws the diagram and its buttons on the recap page of the elections chapter. Draws nothing on other pages.
    fn view(&self, cx: &ViewContext, on: &On) -> Html {
        let Some(sample) = &self.sample else { return Html::default() };
        let picture = Picture::of(sample.run.world(), &sample.tracker, cx.player, cx.screen);
        let news = picture.news();
        let buttons = sample.faults().map(|(fault, label)| {
            let disabled = sample.actions(fault).is_none().then_some("true");
            html! { <button type="button" aria-disabled={disabled} onclick={click(Command::Try(fault), on)}>{ label }</button> }
        });
        html! {
            <div class="roles-sample" role="group" aria-label={translated("The three roles")}>
                <p>{ translated("A server is always in one of three roles. Use the buttons to see how it changes roles.") }</p>
                <Fitted {picture} />
                <p class="roles-buttons">{ for buttons }</p>
                <p class="unseen" data-say="">{ news }</p>
            </div>
        }
    }

    fn drawing(&self, _: &ViewContext, _: &On) -> Drawing {
        Drawing::Moving(Box::new(RolesPanel))
    }

    fn begin_run(&mut self) {
        self.tracker = None;
    }

    fn on_step(&mut self, run: &Experiment) {
        if let Some(tracker) = &mut self.tracker {
            tracker.step(run);
        }
    }

    fn tick(&mut self, elapsed_us: u64, _: &mut Player, _: &mut Screen) {
        if let Some(tracker) = &mut self.tracker {
            tracker.pass(elapsed_us);
        }
        if let Some(sample) = &mut self.sample {
            sample.pass(elapsed_us);
        }
    }

    fn sync(&mut self, player: &mut Player, screen: &mut Screen) {
        if !screen.is_open(Tab::Roles) || screen.detail(player) != Detail::Tools {
            self.tracker = None;
        } else if !player.is_under_way() {
            self.tracker.get_or_insert_default().follow(&player.run);
        }
        let is_recap = matches!(screen.location.library_page, LibraryPage::Recap(chapter) if chapter.name() == "elections");
        if is_recap && player.scene == Scene::Lessons {
            self.sample.get_or_insert_with(Sample::new);
        } else {
            self.sample = None;
        }
    }

    fn is_busy(&self) -> bool {
        self.tracker.as_ref().is_some_and(Tracker::is_busy)
            || self.sample.as_ref().is_some_and(Sample::is_busy)
    }
}

/// The Roles panel. It caches nothing, because [`Fitted`] doesn't redraw a picture that hasn't changed.
struct RolesPanel;

impl Backdrop for RolesPanel {
    fn fits(&self, _: &ViewContext) -> bool {
        true
    }

    fn show(&self, cx: &ViewContext, on: &On) -> Html {
        let tracker = cx.for_feature::<State>().state.tracker.as_ref();
        let picture =
            Picture::of(cx.player.world(), tracker.unwrap_or(&Tracker::default()), cx.player, cx.screen);
        let formats =
            [(PictureFormat::Svg, translatable("Save SVG")), (PictureFormat::Png, translatable("Save PNG"))];
        let allowed = formats.into_iter().filter(|(format, _)| !cx.is_locked(Command::Save(*format)));
        html! {
            <div key="roles" class="roles-panel" role="group" aria-label={translated("Roles")} tabindex="0">
                <Fitted {picture} on={on.clone()} />
                <div class="tool-foot">
                    <span>{ translated("Figure 4 of the paper, with each server in its current role") }</span>
                    { overflow_menu(allowed.map(|(format, label)| Some(labeled_button(Command::Save(format), label, on)))) }
                </div>
            </div>
        }
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
