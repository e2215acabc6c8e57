//! The actions on a server, for its menu and its card.

use player::servers::{all_servers, membership_for};
use sim::ServerAction::{self, *};
use web_sys::Element;

use super::command::SERVER_ACTIONS;
use super::{ServerSetting, State, offers};
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::shared::draw::{field, icon};
use crate::features::shared::request;
use crate::features::{cluster, look, server, stage};

/// The headings of the groups of actions in the *More* section.
const GROUPS: [&str; 5] =
    translatable(["Leadership", "Network and clock", "Disk and log", "Other crashes", "Recovery"]);

/// The index of an action's group in [`GROUPS`].
fn group(command: &Command) -> usize {
    use server::Command::{CutOff, Do, Read, Reconnect, Set};
    let Command::Server(command) = command else { return 0 };
    match command {
        CutOff
        | Reconnect
        | Do(Pause | Resume | ClockForward(_) | ClockBack(_))
        | Set(ServerSetting::Clock) => 1,
        Read
        | Do(Compact | WipeDisk | FillDisk | FreeDisk | Corrupt(_) | CorruptSnapshot | Repair | Truncate)
        | Set(_) => 2,
        Do(CrashSynced | CrashTorn | CrashLossy) => 3,
        Do(ForceNewCluster | BackUp | Restore) => 4,
        _ => 0,
    }
}

/// Draws the common actions on the selected server, which are visible without opening *More*.
pub(crate) fn common_actions(cx: &ViewContext, on: &Callback<Command>) -> Html {
    use server::Command::{Request, TypeRequest};
    let Some(host) = cx.player.selected_host() else { return Html::default() };
    let requests = offers::buttons(cx, Some(host.id()), on);
    let (commands, has_field) = common_commands(cx, host, !requests.is_empty());
    html! {
        <>
            { cx.buttons(commands, on) }
            { requests.into_iter().collect::<Html>() }
            { for cuttable(cx, host.id()).iter().map(|other| link_button(cx, host.id(), other, on)) }
            if has_field {
                { request::form(cx, Request, on.reform(|text| TypeRequest(text).into()), on) }
            }
        </>
    }
}

/// The servers for which the card of server `id` shows a button that cuts the link to them. These buttons only appear in a task that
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

/// Whether a server's menu fits into one short row.
pub(crate) fn has_short_menu(cx: &ViewContext, id: ServerId) -> bool {
    const MAX_BUTTONS: usize = 2;
    let Some(host) = cx.player.world().host(id) else { return true };
    let requests = offers::buttons(cx, Some(id), &Callback::noop()).len();
    let (commands, has_field) = common_commands(cx, host, requests != 0);
    cx.controls_of_task().is_none()
        || !has_field && commands.len() + requests + cuttable(cx, id).len() as usize <= MAX_BUTTONS
}

/// Returns the common commands for a server, and whether to show an input field for a request. Beginners can only crash and restart a
/// server, and a task offers only the commands that its solution uses.
fn common_commands(cx: &ViewContext, host: &Host, has_requests: bool) -> (Vec<Command>, bool) {
    use server::Command::{Do, Request};
    let runs = Command::from(Do(if host.server().is_some() { Crash } else { Restart }));
    let (mut all, mut asks) = (vec![Do(TimeOut).into(), runs.clone()], true);
    if cx.screen.detail(cx.player) == Detail::Tools {
        all.push(Do(if host.is_paused() { Resume } else { Pause }).into());
    } else if let Some(mut ids) = cx.controls_of_task() {
        // Offer these actions in pairs, so that the reader can reverse each of them.
        for pair in [["crash", "restart"], ["pause-server", "resume-server"]] {
            ids.extend(pair.iter().any(|id| ids.contains(id)).then_some(pair).into_iter().flatten());
        }
        all.extend(rare(cx, host));
        all.retain(|command| ids.contains(&command.id()));
        asks = ids.contains(&Request.control().id) && !has_requests;
    } else if cx.screen.detail(cx.player) == Detail::Values {
        (all, asks) = (vec![runs], false);
    }
    (all, asks)
}

/// Whether to show an action. An action that fixes a fault is only shown while the server has that fault. An action that causes a fault is
/// only shown while the server doesn't have it.
fn is_relevant(action: &ServerAction, host: &Host, world: &World) -> bool {
    match action {
        TimeOut | Crash | Restart => false,
        Pause | Resume => host.is_paused() == (*action == Resume),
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

/// Draws the *More* section, with the less common actions in groups.
pub(super) fn more(cx: &FeatureContext<State>, host: &Host, on: &Callback<Command>) -> Html {
    let mut all = rare(&cx.view, host);
    all.push(look::Command::Open(Tab::WhyNot).into());
    all.extend(
        [ServerSetting::Clock, ServerSetting::Disk].map(|setting| server::Command::Set(setting).into()),
    );
    let is_common =
        |command: &Command| matches!(command, Command::Server(server::Command::Do(Pause | Resume)));
    all.retain(|command| !cx.view.is_locked(command) && !is_common(command));
    if all.is_empty() {
        return Html::default();
    }
    let draw = |command: &Command| match command {
        Command::Server(server::Command::Set(setting)) => value(cx, host.id(), *setting, on),
        command => cx.view.button(command, on),
    };
    html! {
        <More>
            for (index, title) in GROUPS.into_iter().map(translated).enumerate() {
                if all.iter().any(|command| group(command) == index) {
                    <div class="acts" role="group" aria-label={title}>
                        <h3 aria-hidden="true">{ title }</h3>
                        { for all.iter().filter(|command| group(command) == index).map(draw) }
                    </div>
                }
            }
        </More>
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
    field(label, &cx.state.0.value_of(dial, cx.player), cx.state.0.wrong(dial), set, refusal, typed, on)
}

#[derive(PartialEq, Properties)]
struct MoreProps {
    children: Html,
}

/// Actions that are hidden at first.
#[component]
fn More(MoreProps { children }: &MoreProps) -> Html {
    let is_open = use_state_eq(|| false);
    let opened = is_open.then_some("opened");
    let ontoggle = move |event: Event| {
        is_open.set(event.target_dyn_into::<Element>().is_some_and(|details| details.has_attribute("open")));
    };
    html! {
        <details class={classes!("more", opened)} {ontoggle}>
            <summary>{ translated("More") }{ icon(icon::DOWN) }</summary>
            { children.clone() }
        </details>
    }
}
