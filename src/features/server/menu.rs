//! The menu that a click on a server opens.

use player::Commits;
use player::servers::is_cut_off;
use sim::ServerAction::Resume;

use super::Command::{CrashOne, CutOffOne, Do, Reconnect, ReconnectOne, Request, RestartOne, TimeOutOne};
use super::actions;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::action_menu::{ActionMenu, item};
use crate::features::shared::card::condition;

/// The menu of a server.
pub(crate) fn menu(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> ActionMenu {
    let player = cx.player;
    let server = host.id();
    let has_card = cx.screen.has_server_cards(player);
    let has_note =
        has_card && host.server().is_some() && player.has_taught_entries() && !player.waits_for_answer();
    let note = has_note.then(|| {
        let known = Commits::of(&player.run).known_at(host);
        tr!("voted for {} · commitIndex {known}", translated(&text::server(host.vote())))
    });
    ActionMenu {
        title: server.to_string(),
        subtitle: condition(cx, host),
        note: note.unwrap_or_default(),
        items: actions::of_task(cx, host, on).unwrap_or_else(|| items(cx, host, on)),
        to_card: has_card.then(|| tr!("What {server} knows, and more")),
    }
}

/// The four usual actions. Each has a fixed place, which it shares with its opposite. Beginners can only crash and restart a server.
fn items(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Html {
    let server = host.id();
    let item = |command, symbol, label| item(cx, Command::Server(command), symbol, label, on);
    let power = match host.server() {
        Some(_) => item(CrashOne(server), icon::CRASH, tr!("Crash")),
        None => item(RestartOne(server), icon::RESTART, tr!("Restart")),
    };
    if cx.screen.detail(cx.player) == Detail::Values {
        return power;
    }
    let wake = match host.is_paused() {
        true => item(Do(Resume), icon::PLAY, tr!("Resume")),
        false => item(TimeOutOne(server), icon::TIMEOUT, tr!("Time out")),
    };
    // Cutting a link could give away the answer to a question.
    let network = if cx.player.world().hosts().len() < 2 || cx.player.waits_for_answer() {
        Html::default()
    } else if cx.player.run.cut_offs().contains(server) && !cx.is_locked(ReconnectOne(server)) {
        item(ReconnectOne(server), icon::HEAL, tr!("Reconnect"))
    } else if is_cut_off(cx.player.world(), server) {
        item(Reconnect, icon::HEAL, tr!("Heal links"))
    } else {
        item(CutOffOne(server), icon::PARTITION, tr!("Cut off"))
    };
    html! { <>{ wake }{ power }{ item(Request, icon::REQUEST, tr!("Send here")) }{ network }</> }
}
