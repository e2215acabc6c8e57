//! The Cluster panel: the members, and the controls for the whole cluster.

use player::servers::membership;
use raft::{LogIndex, Membership};
use sim::{Event, EventKind, MessagePattern, Setup};

use super::State;
use crate::features::cluster;
use crate::features::prelude::*;

/// The panel.
pub(crate) fn cluster(room: &Room<State>, on: &Callback<Command>) -> Html {
    use cluster::Command::{LineUpTimers, ReplaceVoters, SpreadTimers};
    let world = room.world();
    let (leader, members) = (text::server(world.leader()), text::configuration(membership(world)));
    let chosen = text::configuration(Membership::of(room.own.chosen_voters(room)));
    html! {
        <div role="group" class="cluster" aria-label="Members and timers" tabindex="0">
            <h2>{ format!("Leader: {leader}. Members: {members}") }</h2>
            <ul class="members">
                for server in world.hosts().iter().map(Host::id).chain(newcomers(room)) {
                    { member(room, server, on) }
                }
            </ul>
            <div class="acts">
                { room.button(ReplaceVoters, on) }
                <span>{ "with " }{ chosen }{ ", through a joint configuration" }</span>
            </div>
            <h3>{ "Election timers" }</h3>
            <div class="acts">{ room.buttons([SpreadTimers, LineUpTimers], on) }</div>
            if !world.rules().is_empty() {
                <h3>{ "Rules for messages" }</h3>
                <ul class="waiting">
                    for (pattern, how) in world.rules() {
                        <li>
                            <span>{ rule(room, *pattern, *how) }</span>
                            { button(cluster::Command::EndRule(*pattern), None, on) }
                        </li>
                    }
                </ul>
            }
        </div>
    }
}

/// A rule for future messages in words.
fn rule(player: &Player, pattern: MessagePattern, how: sim::Interception) -> Option<String> {
    let action = sim::Action::Cluster(sim::ClusterAction::Intercept(pattern, how));
    let event = Event { at: player.world().now(), step: 0, kind: EventKind::Acted(action) };
    scenario::narrate(&event).map(|sentence| sentence.headline)
}

/// The servers that can be added: the next one, and if that or later ones are chosen, one more.
fn newcomers(room: &Room<State>) -> impl Iterator<Item = ServerId> {
    let there = room.world().hosts().len() as u8;
    let chosen = room.own.chosen_voters(room).iter().last().map_or(0, ServerId::number);
    (there + 1..=there.max(chosen) + 1).filter(|number| *number <= Setup::MAX_SERVERS).map(ServerId::new)
}

/// A server with its role in the current configuration, or the next one that can be added.
fn member(room: &Room<State>, server: ServerId, on: &Callback<Command>) -> Html {
    use cluster::Command::*;
    let (membership, host) = (membership(room.world()), room.world().host(server));
    let learns = membership.learners.contains(server);
    let role = match (membership.voters.contains(server), membership.outgoing.contains(server)) {
        (true, true) => "voter, old and new",
        (true, false) if membership.is_joint() => "voter, new",
        (true, false) => "voter",
        (false, true) => "voter, old",
        (false, false) if learns => "learner",
        (false, false) if host.is_none() => "not created",
        (false, false) => "not a member",
    };
    let controls = if membership.is_voter(server) {
        vec![HandOver(server), Demote(server), Remove(server)]
    } else if learns {
        vec![Promote(server), Remove(server)]
    } else {
        vec![AddVoter(server), AddLearner(server)]
    };
    let choose = ChooseVoter(server);
    let id = choose.control().id;
    let onchange = on.reform(move |_| choose.clone().into());
    html! {
        <li data-member={server.number().to_string()} key={server.number()}>
            <input type="checkbox" data-control={id} checked={room.own.chosen_voters(room).contains(server)}
                aria-label={format!("{server} is a new voter")} {onchange} />
            <b>{ server.to_string() }</b>
            <span>{ role }</span>
            <span class="uses">{ host.map(uses) }</span>
            <div class="acts">{ room.buttons(controls, on) }</div>
        </li>
    }
}

/// The configuration that a server uses, its entry, and whether the server knows that it is committed.
fn uses(host: &Host) -> String {
    let members = text::configuration(host.membership());
    let Some(server) = host.server() else {
        return format!("uses {members}, on disk");
    };
    let state = server.state();
    match state.log().membership_index() {
        LogIndex::ZERO if host.membership() == Membership::default() => "no configuration yet".to_owned(),
        LogIndex::ZERO => format!("uses {members}, from the start"),
        index if index <= state.commit_index() => format!("uses {members}, entry {index} ✓"),
        index => format!("uses {members}, entry {index}, not committed"),
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use raft::Change;

    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::tests::texts;
    use crate::features::{Page, stage, time};

    fn at_start(servers: u8) -> Page {
        Page::new(&Options { servers, ..Options::default() }, 1, Vec::new())
    }

    /// The number of each server in the list, and what is said about it.
    fn shown(page: &Page) -> Vec<(u8, String, String)> {
        let room = page.hall().enter();
        let servers = page.world().hosts().iter().map(Host::id).chain(newcomers(&room));
        let told = |server: ServerId| {
            let texts = texts(member(&page.hall().enter(), server, &Callback::noop()));
            let after = |name: &str| texts.iter().position(|text| text == name).expect("its name") + 1;
            let place = after(&server.to_string());
            let uses = texts[place + 1].clone();
            (
                server.number(),
                texts[place].clone(),
                if uses.contains("onfiguration") || uses.starts_with("uses") { uses } else { String::new() },
            )
        };
        servers.map(told).collect()
    }

    #[test]
    fn a_chosen_server_is_visible_even_if_it_does_not_exist_yet() {
        let mut page = at_start(7);
        let choose = |page: &mut Page, number| {
            page.update(
                Command::Cluster(cluster::Command::ChooseVoter(ServerId::new(number))),
                &mut Vec::new(),
            );
            shown(page).into_iter().map(|(number, ..)| number).skip(7).collect::<Vec<_>>()
        };
        assert_eq!(shown(&page).len(), 8);
        assert_eq!(choose(&mut page, 8), [8, 9]);
        assert_eq!(choose(&mut page, 9), [8, 9]);
        assert_eq!(choose(&mut page, 8), [8, 9], "9 is still chosen");
        assert_eq!(choose(&mut page, 9), [8]);
        assert_eq!(shown(&at_start(9)).len(), 9, "no more than nine");
    }

    #[test]
    fn each_server_shows_its_configuration() {
        let mut page = at_start(2);
        let step_until = |page: &mut Page, holds: &dyn Fn(&World) -> bool| {
            while !holds(page.world()) {
                page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
            }
        };
        step_until(&mut page, &|world| world.leader().is_some());
        page.update(Command::Stage(stage::Command::Send), &mut Vec::new());
        let committed = |index| {
            move |world: &World| {
                let hosts = world.hosts().iter().take(2);
                hosts.filter_map(Host::server).all(|server| server.state().commit_index() == LogIndex(index))
            }
        };
        step_until(&mut page, &committed(1));
        let leader = page.world().leader().expect("it still leads").number();
        let row = |page: &Page, number: u8| shown(page).swap_remove(usize::from(number) - 1);
        let voters = [3].map(ServerId::new).into_iter().chain([ServerId::new(leader)]).collect();
        let replace = sim::ClusterAction::ChangeMembership { via: None, change: Change::Replace(voters) };
        page.act(sim::Action::Cluster(replace));
        let other = 3 - leader;
        let joint = format!("S1, S2 → S{leader}, S3 (joint)");
        assert_eq!(
            row(&page, leader),
            (leader, "voter, old and new".to_owned(), format!("uses {joint}, entry 2, not committed"))
        );
        assert_eq!(
            row(&page, other),
            (other, "voter, old".to_owned(), "uses S1, S2, from the start".to_owned())
        );
        assert_eq!(row(&page, 3), (3, "voter, new".to_owned(), "no configuration yet".to_owned()));
        step_until(&mut page, &|world| {
            world.host(ServerId::new(leader)).is_some_and(|host| {
                host.server().is_some_and(|server| server.state().commit_index() == LogIndex(3))
            })
        });
        assert_eq!(
            row(&page, leader),
            (leader, "voter".to_owned(), format!("uses S{leader}, S3, entry 3 ✓"))
        );
        assert_eq!(row(&page, other).1, "not a member");
    }
}
