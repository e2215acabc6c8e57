//! The branches of the history: the current one, and below it the others, each starting where it splits off.

use web_sys::Element;

use super::label::Label;
use super::rows::{RowView, TimelineView};
use super::{WIDTH, bands, fraction};
use crate::features::prelude::*;
use crate::features::{branches, compare};
use crate::text::thousandths;
use crate::ui::{style, use_width};

/// The list of branches, if there are several.
pub(crate) fn branches(player: &Player, on: &Callback<Command>) -> Html {
    html! {
        if 1 < player.run.history().branches().len() {
            <Branches timeline={Rc::new(TimelineView::of_all_branches(player))} {on} />
        }
    }
}

#[derive(PartialEq, Properties)]
struct BranchesProps {
    timeline: Rc<TimelineView>,
    on: Callback<Command>,
}

#[component]
fn Branches(BranchesProps { timeline, on }: &BranchesProps) -> Html {
    let track = use_node_ref();
    let width = use_width(&track, WIDTH);
    let shown = &timeline.rows[0];
    html! {
        <div class="branched" role="group" aria-label={translated("Branches")}>
            <div class="row lane shown" data-branch={shown.branch.0.to_string()}>
                <Label branch={shown.branch} name={shown.name.clone()} is_shown={true} {on} />
                <p class="lane-state">{ translated("shown") }</p>
                <div class="lane-track" ref={track}>{ lane(timeline, shown, width, on) }</div>
            </div>
            for row in timeline.rows.iter().skip(1) {
                <div class="row lane" key={row.branch.0} data-branch={row.branch.0.to_string()}>
                    <Label branch={row.branch} name={row.name.clone()} is_shown={false} {on} />
                    <p class="lane-state">{ button(compare::Command::Compare(row.branch), None, on) }</p>
                    <div class="lane-track">{ lane(timeline, row, width, on) }</div>
                    { button(branches::Command::Delete(row.branch), None, on) }
                </div>
            }
        </div>
    }
}

/// Draws one branch as a thin timeline, with a line that connects it to the branch that it splits off from.
fn lane(timeline: &TimelineView, row: &RowView, width: u64, on: &Callback<Command>) -> Html {
    let scale = timeline.scale;
    let branch = row.branch;
    let (from, end) = (scale.percent(row.from), scale.percent(row.end));
    let clip = format!("clip-path: inset(0 {}% 0 {}%)", thousandths(100.0 - end), thousandths(from));
    let joint = format!("left: {}%; height: calc({} * var(--lane) - 5px)", thousandths(from), row.rise);
    let onclick = on.reform(move |event: MouseEvent| {
        let track = event.target_dyn_into::<Element>().and_then(|element| element.closest(".track").ok()?);
        let fraction = track.and_then(|track| fraction(&track, event.client_x()));
        branches::Command::GoTo(branch, fraction.map(|fraction| scale.time(fraction))).into()
    });
    html! {
        <div class="track" {onclick}>
            { bands(timeline, row, width, clip) }
            if 0 < row.rise {
                <i class="joint" ~style={style(joint)} />
            }
        </div>
    }
}
