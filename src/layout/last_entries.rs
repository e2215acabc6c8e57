//! On a phone, the *Details* view has no room for the full logs. Instead, the servers are drawn in a row, and each server shows the terms
//! of its last few entries.

use raft::LogIndex;

use crate::features::lesson::desk::deciding;
use crate::features::prelude::*;
use crate::features::shared::classes::term_class;
use crate::features::{look, stage};
use crate::ui::style;

const ENTRIES: usize = 3;

/// Renders the last entries of all servers as a single button, which opens the logs.
fn last_entries(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let player = cx.player;
    let open = look::Command::Open(Tab::Logs);
    let may_see_logs = cx.screen.panels.shows(Panel::Tab(Tab::Logs)) && deciding(player).is_none();
    let places =
        stage::places_in_row(&cx.for_feature()).filter(|_| may_see_logs && !cx.is_locked(open.clone()))?;
    let of_server = |(server, left): (ServerId, i32)| {
        let host = player.world().host(server)?;
        let committed = host.server().map_or(0, |server| server.state().commit_index().0);
        let newest_first = host.log().iter().rev().zip((0..=host.log().last_index().0).rev());
        let cells = newest_first.take(ENTRIES).map(|(entry, index)| {
            let look = match index <= committed {
                _ if player.hides_commits() => None,
                true => Some("done"),
                false => Some("open"),
            };
            html! { <i class={classes!("swatch", term_class(entry.term), look)}>{ entry.term.to_string() }</i> }
        });
        // If compaction left fewer than `ENTRIES` entries, show a snapshot marker, so that the compacted entries don't seem lost.
        let has_snapshot = host.log().iter().take(ENTRIES).count() < ENTRIES
            && LogIndex::ZERO < player.world().snapshot_index(host);
        let snapshot = has_snapshot.then(|| html! { <i class="swatch snapshot" /> });
        Some(
            html! { <span aria-hidden="true" ~style={style(format!("left:{left}px"))}>{ for cells }{ snapshot }</span> },
        )
    };
    Some(html! {
        <button type="button" class="last-entries" aria-label={translated("Logs")} onclick={click(open, on)}>
            { for places.into_iter().filter_map(of_server) }
        </button>
    })
}

pub(super) const PANE: Pane =
    Pane::new(Follows::Events, |cx, on| last_entries(cx, on).unwrap_or_default().into());
