//! A second picture that shows the cluster on another branch, next to the picture of the current branch.

use player::Highlight;
use sim::BranchId;

use super::inputs::{MotionStyle, StageInputs};
use super::picture::{PictureView, background, picture, view};
use crate::features::look;
use crate::features::prelude::*;
use crate::ui::memo;

fn name(player: &Player, branch: BranchId) -> String {
    text::full_name(branch, player.branch_name(branch))
}

/// While two branches are compared, draws the cluster on the other branch at the same virtual time.
pub(crate) fn beside(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let Some(compare) = cx.player.comparison() else {
        return Html::default();
    };
    let (highlight, now) = (Highlight::NOTHING, compare.second.world().now());
    let mut inputs = StageInputs { run: &compare.second, ..StageInputs::at(cx.player) };
    inputs.marked.selection = cx.player.selected_server().map(Selected::Server);
    inputs.marked.highlight = &highlight;
    inputs.motion.style = MotionStyle::of(cx.screen, false);
    // If the other branch ended before the current time, its picture is frozen, so the browser must not keep animating it.
    inputs.motion.pace = cx.screen.motion.pace.filter(|_| now == cx.player.world().now());
    inputs.room.size = cx.for_feature::<super::State>().state.size;
    let end = (now < cx.player.world().now()).then(|| tr!(" at its end ({} s)", text::seconds(now)));
    let name = name(cx.player, compare.branches[1]) + &end.unwrap_or_default();
    html! { <Beside view={view(background(inputs), inputs)} {name} {on} /> }
}

/// Draws the name of the current branch, for use while two branches are compared.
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
        <div class="beside" role="group" aria-label={crate::ui::spoken(&tr!("Cluster on branch {name}"))}>
            <p class="branch-name">{ name }</p>
            { memo(picture, (view.clone(), false, on)) }
        </div>
    }
}
