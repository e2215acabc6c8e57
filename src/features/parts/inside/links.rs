//! The network controls on a server's card: a switch for each direction of each link, and buttons to join another side of a partition.

use player::servers::{all_servers, sides};

use super::command::Command::{Join, Switch, Turn};
use super::{Side, State};
use crate::features::prelude::*;

/// Whether a server's card shows its network controls. The controls are hidden during a lesson's question, because cutting a link could
/// give away the answer. They are also hidden during a lesson's task, because a task has its own buttons.
pub(super) fn are_shown(cx: &ViewContext) -> bool {
    cx.player.world().hosts().len() > 1 && !cx.player.waits_for_answer() && cx.controls_of_task().is_none()
}

/// Draws the network section of the card. Returns `None` if none of its controls are available.
pub(super) fn section(cx: &FeatureContext<State>, server: ServerId, on: &Callback<Command>) -> Option<Html> {
    let join = join_button(cx, server, on);
    let switches = switches(&cx.view, server, on);
    if join.is_none() && switches.is_none() {
        return None;
    }
    let other_direction =
        if cx.state.side == Side::IncomingLinks { Side::Links } else { Side::IncomingLinks };
    let lists_sides = cx.state.side == Side::Sides && join.is_some();
    Some(html! {
        <section class="network">
            <h3>{ translated("You control") }</h3>
            if lists_sides {
                { side_buttons(&cx.view, server, on) }
            } else {
                { switches }
                <button type="button" class="flips" onclick={click(Turn(other_direction), on)}>{ translated("Other way") }</button>
            }
            { join }
        </section>
    })
}

/// Draws the link switches. Returns `None` if they are hidden or locked.
pub(super) fn switches(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Option<Html> {
    let world = cx.player.world();
    let others = all_servers(world).without(server);
    if !are_shown(cx) || others.iter().any(|other| cx.is_locked(Switch(server, other))) {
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
            <div class="link-row outward">
                <p>{ tr!("Links from {server} to") }</p>{ for others.iter().map(|other| switch(server, other, other)) }
            </div>
            <div class="link-row inward">
                <p>{ tr!("Links to {server} from") }</p>{ for others.iter().map(|other| switch(other, server, other)) }
            </div>
        </>
    })
}

fn other_sides(cx: &ViewContext, server: ServerId) -> Vec<ServerSet> {
    let mut others = sides(cx.player.world());
    others.retain(|side| are_shown(cx) && !side.contains(server) && !cx.is_locked(Join(server, *side)));
    others
}

/// Draws the *Join …* button, if the network is partitioned and the server can join another side.
pub(super) fn join_button(
    cx: &FeatureContext<State>,
    server: ServerId,
    on: &Callback<Command>,
) -> Option<Html> {
    let is_open = cx.state.side == Side::Sides;
    let onclick = click(Turn(if is_open { Side::Links } else { Side::Sides }), on);
    (!other_sides(&cx.view, server).is_empty()).then(|| {
        html! { <button type="button" class="lists-sides" aria-expanded={is_open.to_string()} {onclick}>{ translated("Join …") }</button> }
    })
}

fn side_buttons(cx: &ViewContext, server: ServerId, on: &Callback<Command>) -> Html {
    let title = tr!("Move {server} to the side of");
    html! {
        <div class="other-sides" role="group" aria-label={title.clone()}>
            <p>{ title }</p>
            for side in other_sides(cx, server) {
                <button type="button" data-control="join-side" onclick={click(Join(server, side), on)}>{ text::servers(side) }</button>
            }
        </div>
    }
}
