//! The text and buttons of free play. One click sends a request, times out a server, crashes a server or splits the network.

use player::servers::is_any_cut;

use super::narrator::narrator;
use crate::control::icon;
use crate::features::prelude::*;
use crate::features::server::ActionButton;
use crate::features::shared::draw::{self, labeled_button};
use crate::features::{evidence_card, server, stage, time};

/// Renders the headline and the buttons for a run outside a lesson.
pub(super) fn guide(cx: &ViewContext, actions: Html, on: &Callback<Command>) -> Html {
    let (has_caption, (headline, spoken)) = (cx.screen.panels.shows(Panel::Caption), narrator(cx, on));
    html! {
        <>
            <div class={if has_caption { "caption" } else { "no-caption" }}>
                if cx.player.shows_trace() {
                    { cx.feature_view(LazyFeature::Traces, on) }
                }
                if has_caption {
                    <div class={classes!("narrator", cx.player.is_at_harm().then_some("harmed"))}>{ headline }</div>
                }
                { spoken }
            </div>
            // Use an empty node instead of `None`. Yew matches children starting from the last one, so a missing child would make it
            // rebuild all the children before it.
            { cx.feature_view_if_loaded(LazyFeature::Tries, on).unwrap_or_default() }
            { actions }
            { stage::requests_card(&cx.for_feature(), on).unwrap_or_default() }
        </>
    }
}

/// Renders the four action buttons of free play, except any that the host page has locked. The buttons are hidden during a *Show me*
/// demonstration, which has its own buttons. If the run pauses because a client got a wrong result, they are replaced by buttons that
/// control a replay with the disabled Raft rule switched on. Those buttons stay during the replay.
pub(super) fn actions(cx: &ViewContext, on: &Callback<Command>) -> Html {
    if cx.player.is_demonstrating() {
        return Html::default();
    }
    // One button element is reused throughout the replay, so that it keeps the focus.
    if let Some((command, label)) =
        way_through_replay(cx.player).filter(|(command, _)| !cx.is_locked(command.clone()))
    {
        return html! {
            <div class="actions at-harm">
                { labeled_button(command, label, on) }
                if cx.player.is_at_harm() {
                    <button type="button" onclick={click(time::Command::Play, on)}>{ translated("Play on") }</button>
                }
            </div>
        };
    }
    let target = |button| server::target(&cx.for_feature(), button);
    let all = [
        (Some(ActionButton::Send), Some(send(target(ActionButton::Send)))),
        (Some(ActionButton::TimeOut), target(ActionButton::TimeOut).map(time_out)),
        (Some(ActionButton::Crash), crash(target(ActionButton::Crash), cx.player.world())),
        (None, network(cx.player)),
    ];
    let point_at = |button| on.reform(move |_: PointerEvent| server::Command::PointAt(button).into());
    let button = |(kind, action): (Option<ActionButton>, Option<Action>)| {
        let (command, icon, label, short) = action?;
        let (command, refusal) = cx.checked(command);
        Some(html! {
            if refusal != Some(Unavailable::Locked) {
                <button type="button" data-control={command.id()} aria-disabled={refusal.map(|_| "true")} onclick={click(command, on)}
                    onpointerenter={point_at(kind)} onpointerleave={point_at(None)}>
                    { draw::icon(icon) }<span data-short={short}><span>{ label }</span></span>
                </button>
            }
        })
    };
    html! { <div class="actions">{ for all.into_iter().filter_map(button) }</div> }
}

/// The command and label of the main button before and during a replay with the disabled Raft rule switched on. Returns `None` if the
/// visitor has paused the replay, so that the usual action buttons are shown again.
fn way_through_replay(player: &Player) -> Option<(Command, &'static str)> {
    if player.is_at_harm() {
        Some((evidence_card::Command::WithoutFlaws.into(), translatable("Replay with the rule")))
    } else if player.is_playing() {
        Some((time::Command::GoTo(player.turning_moment()?).into(), translatable("Skip ahead")))
    } else {
        player.turning_point().map(|_| (time::Command::Play.into(), translatable("Play on")))
    }
}

/// An action button, as `(command, icon, label, short label)`. The short label is used if the button is narrow.
type Action = (Command, &'static str, String, String);

fn send(target: Option<ServerId>) -> Action {
    match target {
        Some(server) => (
            stage::Command::SendTo(server).into(),
            icon::REQUEST,
            tr!("Send to {server}"),
            tr!("Send to {server}"),
        ),
        None => (stage::Command::Send.into(), icon::REQUEST, tr!("Send a request"), tr!("Send")),
    }
}

fn time_out(server: ServerId) -> Action {
    (
        server::Command::TimeOutOne(server).into(),
        icon::TIMEOUT,
        tr!("Time out {server}"),
        tr!("Time out {server}"),
    )
}

/// The button that crashes the leader, or another running server if there is no leader. If all servers have crashed, the button restarts
/// the first server instead. In all other cases it doesn't need to offer a restart, because each crashed server has its own *Restart*
/// button.
fn crash(target: Option<ServerId>, world: &World) -> Option<Action> {
    let leaders = world.servers_where(&|host| host.leading().is_some());
    Some(match target {
        Some(server) => {
            let is_only_leader = leaders.len() == 1 && leaders.contains(server);
            let label = if is_only_leader { tr!("Crash the leader") } else { tr!("Crash {server}") };
            (server::Command::CrashOne(server).into(), icon::CRASH, label, tr!("Crash {server}"))
        }
        None => {
            let first = world.hosts().first()?.id();
            (
                server::Command::RestartOne(first).into(),
                icon::RESTART,
                tr!("Restart {}", first),
                tr!("Restart {}", first),
            )
        }
    })
}

/// Splits the network, with the leader on the smaller side, or heals it.
fn network(player: &Player) -> Option<Action> {
    let world = player.world();
    if is_any_cut(world) {
        return Some((stage::Command::HealAll.into(), icon::HEAL, tr!("Heal all"), tr!("Heal")));
    }
    (1 < world.hosts().len()).then(|| {
        (
            stage::Command::Split(player.smaller_side()).into(),
            icon::PARTITION,
            tr!("Split the network"),
            tr!("Split"),
        )
    })
}
