//! The actions on a server, for its menu and its card.

use player::servers::{all_servers, membership_for};
use sim::ServerAction::{self, *};

use super::command::SERVER_ACTIONS;
use super::{ServerSetting, State, offers};
use crate::features::prelude::*;
use crate::features::shared::draw::field;
use crate::features::shared::request;
use crate::features::{cluster, look, server, stage};

/// The headings of the groups of actions in a server's card.
const GROUPS: [&str; 5] =
    translatable(["Leadership", "Network and clock", "Disk and log", "Other crashes", "Recovery"]);

/// The index of an action's group in [`GROUPS`].
fn group(command: &Command) -> usize {
    use server::Command::{CutOff, Do, Read, Reconnect, Set};
    let Command::Server(command) = command else { return 0 };
    match command {
        CutOff | Reconnect | Do(ClockForward(_) | ClockBack(_)) | Set(ServerSetting::Clock) => 1,
        Read
        | Do(Compact | WipeDisk | FillDisk | FreeDisk | Corrupt(_) | CorruptSnapshot | Repair | Truncate)
        | Set(_) => 2,
        Do(CrashSynced | CrashTorn | CrashLossy) => 3,
        Do(ForceNewCluster | BackUp | Restore) => 4,
        _ => 0,
    }
}

/// Draws the actions that the open task needs; `None` if there is no such task.
pub(super) fn of_task(cx: &ViewContext, host: &Host, on: &Callback<Command>) -> Option<Html> {
    let mut ids = cx.controls_of_task()?;
    // Offer these actions in pairs, so that the reader can reverse each of them.
    for pair in [["crash", "restart"], ["pause-server", "resume-server"]] {
        ids.extend(pair.iter().any(|id| ids.contains(id)).then_some(pair).into_iter().flatten());
    }
    let commands =
        common(host).into_iter().chain(rare(cx, host)).filter(|command| ids.contains(&command.id()));
    let requests = offers::buttons(cx, Some(host.id()), on);
    let has_field = requests.is_empty() && ids.contains(&server::Command::Request.control().id);
    Some(html! {
        <>
            { cx.buttons(commands, on) }
            { requests.into_iter().collect::<Html>() }
            { for cuttable(cx, host.id()).iter().map(|other| link_button(cx, host.id(), other, on)) }
            if has_field { { request_form(cx, on) } }
        </>
    })
}

fn common(host: &Host) -> [Command; 3] {
    let power = if host.server().is_some() { Crash } else { Restart };
    [TimeOut, power, if host.is_paused() { Resume } else { Pause }]
        .map(|action| server::Command::Do(action).into())
}

fn request_form(cx: &ViewContext, on: &Callback<Command>) -> Html {
    request::form(
        cx,
        server::Command::Request,
        on.reform(|text| server::Command::TypeRequest(text).into()),
        on,
    )
}

/// The servers for which the menu of server `id` shows a button that cuts the link to them. These buttons only appear in a task that
/// requires cutting a link. They are needed because on a phone, the links can't be tapped while the logs are shown.
fn cuttable(cx: &ViewContext, id: ServerId) -> ServerSet {
    let is_needed = cx.is_task_with(stage::Command::Cut) && !cx.player.has_own_buttons();
    let is_offered =
        is_needed && cx.screen.detail(cx.player) == Detail::Logs && !cx.is_locked(stage::Command::Cut);
    if is_offered { all_servers(cx.player.world()).without(id) } else { ServerSet::EMPTY }
}

fn link_button(cx: &ViewContext, id: ServerId, other: ServerId, on: &Callback<Command>) -> Html {
    let world = cx.player.world();
    let (one, another) = (id.min(other), id.max(other));
    let is_cut = world.link(id, other).cut || world.link(other, id).cut;
    let label = if is_cut { tr!("Heal {one}–{another}") } else { tr!("Cut {one}–{another}") };
    html! {
        <button type="button" data-link-to={other.number().to_string()} onclick={click(stage::Command::ToggleLink(one, another), on)}>{ label }</button>
    }
}

/// Whether to show an action. An action that fixes a fault is only shown while the server has that fault. An action that causes a fault is
/// only shown while the server doesn't have it.
fn is_relevant(action: &ServerAction, host: &Host, world: &World) -> bool {
    match action {
        TimeOut | Crash | Restart | Pause | Resume => false,
        FillDisk | FreeDisk => host.is_disk_full() == (*action == FreeDisk),
        Prefer | StopPreferring => host.is_preferred() == (*action == StopPreferring),
        CorruptSnapshot => host.disk().corrupt().is_none() && host.snapshot().is_some(),
        Corrupt(_) | Repair | Truncate => host.disk().corrupt().is_some() == action.cure().is_none(),
        Restore => world.backup().is_some(),
        Resign => host.leading().is_some(),
        MakeWitness => !host.is_witness(),
        _ => true,
    }
}

/// The less common actions.
fn rare(cx: &ViewContext, host: &Host) -> Vec<Command> {
    use cluster::Command::{AddLearner, AddVoter, Promote, Remove};
    use server::Command::{CutOff, Do, HandOver, Read, Reconnect};
    let world = cx.player.world();
    let is_cut_off = cx.checked(CutOff).1.is_some() && cx.checked(Reconnect).1.is_none();
    let actions = SERVER_ACTIONS.iter().map(|(action, _)| action.clone());
    let actions = actions.filter(|action| is_relevant(action, host, world)).map(Do);
    let own = [HandOver, if is_cut_off { Reconnect } else { CutOff }, Read].into_iter().chain(actions);
    let mut all: Vec<Command> = own.map(Command::from).collect();
    // Offer membership changes here during a task, so that the reader doesn't need the members panel.
    if cx.player.is_hands_on_task() {
        let (id, members) = (host.id(), membership_for(host, world));
        let changes = match members.is_voter(id) {
            true => vec![Remove(id)],
            false if members.learners.contains(id) => vec![Promote(id), Remove(id)],
            false => vec![AddVoter(id), AddLearner(id)],
        };
        all.extend(changes.into_iter().map(Command::from));
    }
    all
}

/// Draws all actions on the selected server, for its card.
pub(crate) fn all_actions(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    let Some(host) = cx.player.selected_host() else { return Html::default() };
    if let Some(actions) = of_task(&cx.view, host, on) {
        return html! { <div class="acts">{ actions }</div> };
    }
    let mut all = rare(&cx.view, host);
    if cx.player.is_free() || cx.screen.detail(cx.player) == Detail::Tools {
        all.push(look::Command::Open(Tab::WhyNot).into());
        all.extend(
            [ServerSetting::Clock, ServerSetting::Disk].map(|setting| server::Command::Set(setting).into()),
        );
    } else {
        // The reader of a lesson hasn't met the other faults.
        all.retain(|command| ["read", "cut-off", "reconnect"].contains(&command.id()));
    }
    all.retain(|command| !cx.view.is_locked(command));
    let draw = |command: &Command| match command {
        Command::Server(server::Command::Set(setting)) => value(cx, host.id(), *setting, on),
        command => cx.view.button(command, on),
    };
    html! {
        <>
            <div class="acts">{ cx.view.buttons(common(host), on) }{ request_form(&cx.view, on) }</div>
            for (index, title) in GROUPS.into_iter().map(translated).enumerate() {
                if all.iter().any(|command| group(command) == index) {
                    <div class="acts" role="group" aria-label={title}>
                        <h3 aria-hidden="true">{ title }</h3>
                        { for all.iter().filter(|command| group(command) == index).map(draw) }
                    </div>
                }
            }
        </>
    }
}

/// Draws the input field for a setting of this server. The *World* panel has the same setting for all servers.
fn value(
    cx: &FeatureContext<State>,
    server: ServerId,
    setting: ServerSetting,
    on: &Callback<Command>,
) -> Html {
    let dial = setting.of(server);
    super::command::link_settings();
    let label = if setting == ServerSetting::Clock {
        translatable("Clock speed")
    } else {
        translatable("Disk latency")
    };
    let (set, refusal) = cx.view.checked(server::Command::Set(setting));
    let typed = on.reform(move |text| server::Command::Type(setting, text).into());
    field(
        label,
        &cx.state.typed.value_of(dial, cx.player),
        cx.state.typed.wrong(dial),
        set,
        refusal,
        typed,
        on,
    )
}
