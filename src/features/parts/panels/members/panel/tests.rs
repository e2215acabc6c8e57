use raft::Change;

use super::*;
use crate::features::shared::options::Options;
use crate::features::tests::texts;
use crate::features::{Page, stage, time};

fn at_start(servers: u8) -> Page {
    Page::new(&Options { servers, ..Options::default() }, 1, Vec::new())
}

/// The number, role and configuration text of each server in the table.
fn shown(page: &Page) -> Vec<(u8, String, String)> {
    let cx = page.view_context().for_feature();
    let servers = page.player.world().hosts().iter().map(Host::id).chain(newcomers(&cx));
    let describe = |server: ServerId| {
        let texts = texts(member(&page.view_context().for_feature(), server, &Callback::noop()));
        let after = |name: &str| texts.iter().position(|text| text == name).expect("its name") + 1;
        let index = after(&server.to_string());
        let uses = texts[index + 1].clone();
        (
            server.number(),
            texts[index].clone(),
            if uses.contains("onfiguration") || uses.starts_with("uses") { uses } else { String::new() },
        )
    };
    servers.map(describe).collect()
}

#[test]
fn a_chosen_server_is_visible_even_if_it_does_not_exist_yet() {
    let mut page = at_start(7);
    let choose = |page: &mut Page, number| {
        page.update(Command::Members(members::Command::ChooseVoter(ServerId::new(number))), &mut Vec::new());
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
        while !holds(page.player.world()) {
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
    let leader = page.player.world().leader().expect("it still leads").number();
    let row = |page: &Page, number: u8| shown(page).swap_remove(usize::from(number) - 1);
    let voters = [3].map(ServerId::new).into_iter().chain([ServerId::new(leader)]).collect();
    let replace = sim::ClusterAction::ChangeMembership { via: None, change: Change::Replace(voters) };
    page.act(sim::Action::Cluster(replace));
    let other = 3 - leader;
    let joint = format!("S1, S2 → S{leader}, S3 (joint)");
    assert_eq!(
        row(&page, leader),
        (leader, "voter, old and new".to_owned(), format!("uses {joint}, entry 2, not marked committed"))
    );
    assert_eq!(row(&page, other), (other, "voter, old".to_owned(), "uses S1, S2, from the start".to_owned()));
    assert_eq!(row(&page, 3), (3, "voter, new".to_owned(), "no configuration yet".to_owned()));
    step_until(&mut page, &|world| {
        world.host(ServerId::new(leader)).is_some_and(|host| {
            host.server().is_some_and(|server| server.state().commit_index() == LogIndex(3))
        })
    });
    assert_eq!(row(&page, leader), (leader, "voter".to_owned(), format!("uses S{leader}, S3, entry 3 ✓")));
    assert_eq!(row(&page, other).1, "not a member");
}
