//! The menu of a server in free play. All else that can be done to it is in the drawer.

use player::servers::is_cut_off;
use sim::ServerAction::{Crash, Restart, Resume, TimeOut};

use super::Command::{CutOff, Do, Read, Reconnect, Request};
use crate::features::prelude::*;
use crate::features::shared::card::card;
use crate::features::shared::draw::labeled_button;
use crate::features::{look, stage};

/// The actions that are possible and not locked.
pub(crate) fn menu(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Html {
    let id = host.id();
    let change_sides = cx.player.change_of_sides(id).map(|_| Command::from(stage::Command::ChangeSides(id)));
    let mut items: Vec<(Command, &'static str)> = if host.server().is_some() {
        vec![
            (Request.into(), translatable("Send here")),
            (Read.into(), translatable("Read here")),
            if host.is_paused() {
                (Do(Resume).into(), translatable("Resume"))
            } else {
                (Do(TimeOut).into(), translatable("Time out"))
            },
            (Do(Crash).into(), translatable("Crash")),
        ]
    } else {
        vec![(Do(Restart).into(), translatable("Restart"))]
    };
    if is_cut_off(cx.player.world(), id) {
        // With all of its links, it would bridge a split.
        items.push((change_sides.unwrap_or(Reconnect.into()), translatable("Reconnect")));
    } else {
        items.push((CutOff.into(), translatable("Cut off")));
        items.extend(change_sides.map(|command| (command, translatable("Change sides"))));
    }
    items.retain(|(command, _)| cx.availability(command) == Availability::Enabled);
    let has_room = items.len() < MAX_ITEMS && !cx.player.is_presenting && cx.screen.open_panel() != Tab::Logs;
    let actions = html! {
        <>
            { for items.into_iter().map(|(command, label)| labeled_button(command, label, on)) }
            if has_room {
                <button type="button" onclick={click(look::Command::ShowTools, on)}>{ translated("More") }</button>
            }
        </>
    };
    let close = button(look::Command::Close, None, on);
    card(
        &id.to_string(),
        translated(host.status().name()),
        host.term(),
        actions,
        Html::default(),
        None,
        close,
    )
}

/// So many fit on a phone. *More* gives way, since it only opens *Details*.
const MAX_ITEMS: usize = 6;
