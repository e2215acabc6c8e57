//! Draws the Members panel: the table of servers, and the controls that affect the whole cluster.

use player::servers::membership;
use raft::{LogIndex, Membership};
use sim::{Event, EventKind, MessagePattern, Setup};

use super::State;
use crate::features::prelude::*;
use crate::features::{cluster, members};

pub(super) fn cluster(cx: &FeatureContext<State>, on: &Callback<Command>) -> Html {
    use cluster::Command::{LineUpTimers, SpreadTimers};
    let world = cx.player.world();
    let (leader, members) = (text::server(world.leader()), text::configuration(membership(world)));
    let chosen = text::configuration(Membership::of(cx.state.chosen_voters(cx.player)));
    html! {
        <div role="group" class="cluster" aria-label={translated("Members and timers")} tabindex="0">
            <h2>{ tr!("Leader: {}. Members: {members}", translated(&leader)) }</h2>
            <table class="members">
                <thead>
                    <tr>
                        <th scope="col">{ translated("Server") }</th>
                        <th scope="col">{ translated("Role") }</th>
                        <th scope="col">{ translated("Configuration") }</th>
                        <th scope="col"><span class="unseen">{ translated("Change") }</span></th>
                        <th scope="col">{ translated("New voter") }</th>
                    </tr>
                </thead>
                <tbody>
                    // Adding a server is the main task in this panel, so the next server comes first. Further ones come last, so
                    // that ticking a box doesn't move the other rows.
                    for server in newcomers(cx).take(1).chain(world.hosts().iter().map(Host::id)).chain(newcomers(cx).skip(1)) {
                        { member(cx, server, on) }
                    }
                </tbody>
            </table>
            <div class="acts">
                { cx.view.button(members::Command::ReplaceVoters, on) }
                <span>{ tr!("with {chosen}, through a joint configuration") }</span>
            </div>
            <h3>{ translated("Election timers") }</h3>
            <div class="acts">{ cx.view.buttons([SpreadTimers, LineUpTimers], on) }</div>
            if !world.rules().is_empty() {
                <h3>{ translated("Rules for messages") }</h3>
                <ul class="waiting">
                    for (pattern, how) in world.rules() {
                        <li>
                            <span>{ rule(cx.player, *pattern, *how) }</span>
                            { button(cluster::Command::EndRule(*pattern), None, on) }
                        </li>
                    }
                </ul>
            }
        </div>
    }
}

/// Describes a rule that intercepts future messages, for display in the panel.
fn rule(player: &Player, pattern: MessagePattern, how: sim::Interception) -> Option<String> {
    let action = sim::Action::Cluster(sim::ClusterAction::Intercept(pattern, how));
    let event = Event { at: player.world().now(), step: 0, kind: EventKind::Acted(action) };
    scenario::narrate(&event).map(|sentence| sentence.headline)
}

/// The servers that don't exist yet, but get a row in the table so that the visitor can add them. The list ends with the first server
/// number above all existing servers and all servers chosen as new voters. No number exceeds `Setup::MAX_SERVERS`.
fn newcomers(cx: &FeatureContext<State>) -> impl Iterator<Item = ServerId> {
    let there = cx.player.world().hosts().len() as u8;
    let chosen = cx.state.chosen_voters(cx.player).iter().last().map_or(0, ServerId::number);
    (there + 1..=there.max(chosen) + 1).filter(|number| *number <= Setup::MAX_SERVERS).map(ServerId::new)
}

/// Draws a server's table row, with its role in the current configuration and buttons to change that role. The server may not exist yet.
fn member(cx: &FeatureContext<State>, server: ServerId, on: &Callback<Command>) -> Html {
    use cluster::Command::*;
    let (membership, host) = (membership(cx.player.world()), cx.player.world().host(server));
    let learns = membership.learners.contains(server);
    let role = translated(match (membership.voters.contains(server), membership.outgoing.contains(server)) {
        (true, true) => "voter, old and new",
        (true, false) if membership.is_joint() => "voter, new",
        (true, false) => "voter",
        (false, true) => "voter, old",
        (false, false) if learns => "learner",
        (false, false) if host.is_none() => "not created",
        (false, false) => "not a member",
    });
    let controls = if membership.is_voter(server) {
        vec![HandOver(server), Demote(server), Remove(server)]
    } else if learns {
        vec![Promote(server), Remove(server)]
    } else {
        vec![AddVoter(server), AddLearner(server)]
    };
    let choose = members::Command::ChooseVoter(server);
    let id = choose.control().id;
    let onchange = on.reform(move |_| choose.clone().into());
    html! {
        <tr data-member={server.number().to_string()} key={server.number()}>
            <th scope="row">{ server.to_string() }</th>
            <td>{ role }</td>
            <td class="uses">{ host.map(uses) }</td>
            <td><div class="acts">{ cx.view.buttons(controls, on) }</div></td>
            <td>
                <label><input type="checkbox" data-control={id} checked={cx.state.chosen_voters(cx.player).contains(server)}
                    aria-label={tr!("{server} is a new voter")} {onchange} /></label>
            </td>
        </tr>
    }
}

/// Describes the configuration that a server uses, which log entry it comes from, and whether the server knows that the entry is committed.
fn uses(host: &Host) -> String {
    let members = text::configuration(host.membership());
    let Some(server) = host.server() else {
        return tr!("uses {members}, on disk");
    };
    let state = server.state();
    match state.log().membership_index() {
        LogIndex::ZERO if host.membership() == Membership::default() => tr!("no configuration yet"),
        LogIndex::ZERO => tr!("uses {members}, from the start"),
        index if index <= state.commit_index() => tr!("uses {members}, entry {index} ✓"),
        index => tr!("uses {members}, entry {index}, not marked committed"),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
