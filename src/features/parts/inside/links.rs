//! The network controls on a server's card: a switch for each direction of each link, and buttons to join another side of a partition.

use player::servers::{all_servers, sides};

use super::command::Command::{Join, Switch};
use crate::features::prelude::*;

/// Draws the network controls. They are hidden during a lesson's question, because cutting a link could give away the answer, and during a
/// task, which has its own buttons.
pub(super) fn section(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Html {
    html! {
        if cx.player.world().hosts().len() > 1 && !cx.player.waits_for_answer() && cx.controls_of_task().is_none() {
            { switches(cx, server, on) }
            { other_sides(cx, server, on) }
        }
    }
}

/// Draws the link switches, unless they are locked.
fn switches(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Option<Html> {
    let world = cx.player.world();
    let others = all_servers(world).without(server);
    if others.iter().any(|other| cx.is_locked(Switch(server, other))) {
        return None;
    }
    let switch = |from, to, other: ServerId| {
        let is_cut = world.link(from, to).cut;
        html! {
            <button type="button" role="switch" aria-checked={(!is_cut).to_string()} aria-label={tr!("Link from {from} to {to}")}
                onclick={click(Switch(from, to), on)}>{ is_cut.then_some("✕") }{ other }</button>
        }
    };
    Some(html! {
        <>
            <div class="link-row">
                <p>{ tr!("Links from {server} to") }</p>{ for others.iter().map(|other| switch(server, other, other)) }
            </div>
            <div class="link-row">
                <p>{ tr!("Links to {server} from") }</p>{ for others.iter().map(|other| switch(other, server, other)) }
            </div>
        </>
    })
}

/// Draws a button for each other side of a partition that the server can join.
fn other_sides(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Option<Html> {
    let mut others = sides(cx.player.world());
    others.retain(|side| !side.contains(server) && !cx.is_locked(Join(server, *side)));
    let title = tr!("Move {server} to the side of");
    (!others.is_empty()).then(|| html! {
        <div class="link-row" role="group" aria-label={title.clone()}>
            <p>{ title }</p>
            for side in others {
                <button type="button" data-control="join-side" onclick={click(Join(server, side), on)}>{ text::servers(side) }</button>
            }
        </div>
    })
}
