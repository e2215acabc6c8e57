//! The buttons on a server's card. Actions that have no button here are available in the *Details* view.

use sim::{ServerAction, Status};

use super::command::Command::{CutOff, Reconnect, Turn};
use super::{Side, State, links};
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::server::{
    self,
    Command::{CrashOne, Do, Read, Request, RestartOne, TimeOutOne},
};
use crate::features::shared::context::Slot;
use crate::features::shared::draw::icon;

struct Action {
    command: Command,
    icon: &'static str,
    label: String,
    /// Whether this button is left out on a phone.
    is_spare: bool,
}

fn action(command: impl Into<Command>, icon: &'static str, label: String) -> Action {
    Action { command: command.into(), icon, label, is_spare: false }
}

/// Draws a button for each action that isn't locked. While the reader is solving a task in a lesson, draws only the buttons for the actions
/// in the task's solution.
pub(super) fn buttons(
    cx: &FeatureContext<State>,
    host: &Host,
    has_links: bool,
    on: &Callback<Command>,
) -> Html {
    if cx.view.controls_of_task().is_some() {
        return cx.view.slot(Slot::TaskActions, on);
    }
    let all = on_server(host).into_iter().chain(on_network(host.id(), &cx.view));
    let allowed = all.filter(|action| !cx.view.is_locked(&action.command));
    let is_turned = cx.state.side != Side::Front;
    let turn = click(Turn(if is_turned { Side::Front } else { Side::Links }), on);
    html! {
        <>
            { for allowed.map(|action| draw(action, &cx.view, on)) }
            { links::join_button(cx, host.id(), on) }
            if has_links {
                <button type="button" class="turns-over" aria-pressed={is_turned.to_string()} onclick={turn}>
                    { icon(icon::COMPARE) }{ translated("Links") }
                </button>
            }
        </>
    }
}

fn on_server(host: &Host) -> Vec<Action> {
    let server = host.id();
    if host.server().is_none() {
        return vec![action(RestartOne(server), icon::RESTART, tr!("Restart"))];
    }
    let serves_reads = host.status() == Status::Leader && !host.is_paused();
    let wake = if host.is_paused() {
        action(Do(ServerAction::Resume), icon::PLAY, tr!("Resume"))
    } else {
        action(TimeOutOne(server), icon::TIMEOUT, tr!("Time out"))
    };
    vec![
        action(Request, icon::REQUEST, tr!("Send here")),
        Action { is_spare: !serves_reads, ..action(Read, icon::READ, tr!("Read here")) },
        Action { is_spare: serves_reads, ..wake },
        action(CrashOne(server), icon::CRASH, tr!("Crash")),
    ]
}

fn on_network(server: ServerId, cx: &ViewContext) -> Option<Action> {
    if !links::are_shown(cx) {
        None
    } else if !cx.player.run.cut_offs().contains(server) {
        Some(action(CutOff(server), icon::PARTITION, tr!("Cut off")))
    } else if cx.is_locked(Reconnect(server)) {
        // The host page has locked `Reconnect`, so offer the command that heals all of the server's links at once.
        Some(action(server::Command::Reconnect, icon::HEAL, tr!("Heal links")))
    } else {
        Some(action(Reconnect(server), icon::HEAL, tr!("Reconnect")))
    }
}

fn draw(action: Action, cx: &ViewContext, on: &Callback<Command>) -> Html {
    let (command, refusal) = cx.checked(action.command);
    let id = Some(command.id()).filter(|id| !id.is_empty());
    html! {
        <button type="button" class={action.is_spare.then_some("spare")} data-control={id} title={refusal.map(Unavailable::sentence)}
            aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}>
            { icon(action.icon) }{ action.label }
        </button>
    }
}
