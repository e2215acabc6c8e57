//! Measures the room that the style sheet gives the table of logs.

use web_sys::Element;

use super::lengths::Room;
use crate::features::logs;
use crate::features::prelude::*;
use crate::ui::use_size;

#[derive(PartialEq, Properties)]
pub(super) struct ProbesProps {
    pub(super) on: Callback<Command>,
}

/// Two invisible boxes that report the `Room`. The first is as wide as the table's cells together, and as high as a row. The second is
/// 100 em wide, and as high as the least width of a cell that can be clicked.
#[component]
pub(super) fn Probes(ProbesProps { on }: &ProbesProps) -> Html {
    let probes = [use_node_ref(), use_node_ref()];
    let (nodes, on) = (probes.clone(), on.clone());
    let measure = move |_, _| {
        let [Some(cells), Some(unit)] = nodes.each_ref().map(NodeRef::cast::<Element>) else { return };
        let length = |pixels: i32| (10_000 * pixels / unit.client_width().max(1)).unsigned_abs();
        let room = Room {
            width: length(cells.client_width()),
            row: length(cells.client_height()),
            target: length(unit.client_height()),
        };
        on.emit(logs::Command::Resize(room).into());
    };
    use_size(&probes[0], measure.clone());
    use_size(&probes[1], measure);
    html! { <span class="probes"><s ref={&probes[0]} /><s ref={&probes[1]} /></span> }
}
