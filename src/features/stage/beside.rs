//! The cluster on another branch, beside the current one.

use player::{Commits, Lit};
use sim::BranchId;

use super::gaze::Gaze;
use super::picture::{PictureProps, PictureView, picture, view};
use crate::features::look;
use crate::features::prelude::*;
use crate::ui::memo;

fn name(player: &Player, branch: BranchId) -> String {
    text::full_name(branch, player.branch_name(branch))
}

/// The cluster on the other branch at the same time, during a comparison.
pub(crate) fn beside(hall: &Hall, on: &Callback<Command>) -> Html {
    let Some(compare) = hall.comparison() else {
        return Html::default();
    };
    let (lit, name) = (Lit::default(), name(hall, compare.branches[1]));
    let gaze = Gaze {
        selection: hall.selection.filter(|selected| matches!(selected, Selected::Server(_))),
        lit: &lit,
        feed: compare.second.feed(),
        commits: Commits::of(&compare.second),
        pace: hall.screen.pace,
        reduced_motion: hall.screen.reduced_motion,
        ..Gaze::at(hall)
    };
    let now = compare.second.world().now();
    let end = if now < hall.world().now() {
        format!(" at its end ({} s)", text::seconds(now))
    } else {
        String::new()
    };
    html! { <Beside view={view(compare.second.world(), gaze)} name={name + &end} {on} /> }
}

/// The name of the current branch, during a comparison.
pub(crate) fn name_of_shown(player: &Player) -> Html {
    html! { <p class="branch-name">{ name(player, player.run.branch().id()) }</p> }
}

#[derive(PartialEq, Properties)]
struct BesideProps {
    view: PictureView,
    name: String,
    on: Callback<Command>,
}

/// The picture of the other branch, read-only. All actions apply to the current branch.
#[component]
fn Beside(BesideProps { view, name, on }: &BesideProps) -> Html {
    let on = use_callback(on.clone(), |action: Command, on| {
        if let Command::Look(look::Command::Select(_) | look::Command::ChooseServer(_)) = action {
            on.emit(action);
        }
    });
    html! {
        <div class="beside" role="group" aria-label={format!("Cluster on branch {name}")}>
            <p class="branch-name">{ name }</p>
            { memo(picture, PictureProps { view: view.clone(), bar: None, on }) }
        </div>
    }
}
