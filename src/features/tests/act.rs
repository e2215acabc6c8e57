use raft::{Change, ServerId};
use sim::{Action, ClusterAction, LinkAction, Links, ServerAction};

use crate::features::shared::options::Options;
use crate::features::{Page, time};

const S1: ServerId = ServerId::new(1);

/// Applies `actions` to a cluster of three servers, and returns the message that explains why a membership change is then impossible.
fn why(actions: &[Action], with_leader: bool) -> String {
    let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
    while with_leader && page.player.world().leader().is_none() {
        page.update(time::Command::NextEvent, &mut Vec::new());
    }
    actions.iter().for_each(|action| page.act(action.clone()));
    let change = ClusterAction::ChangeMembership { via: None, change: Change::Remove(S1) };
    page.player.check(Ok(Action::Cluster(change))).expect_err("it is refused").sentence()
}

#[test]
fn the_advice_can_be_followed() {
    let crash = |server| Action::Server(ServerId::new(server), ServerAction::Crash);
    assert_eq!(why(&[], false), "There is no leader: elect one first");
    assert_eq!(why(&[crash(1)], false), "There is no leader: elect one first");
    assert_eq!(
        why(&[crash(1), crash(2)], false),
        "There is no leader, and too few voters are running to elect one. Restart or resume a server first"
    );
    let cut = Action::Links(Links::ALL, LinkAction::Cut);
    let cut = [cut];
    assert_eq!(
        why(&cut, false),
        "There is no leader, and no majority of voters is connected. Heal the links first"
    );
    assert_eq!(
        why(&cut, true),
        "The leader can't commit anything, because it can't reach a majority. Heal the links first"
    );
}

#[test]
fn no_advice_names_another_server_if_there_is_none() {
    let mut page = Page::new(&Options { servers: 1, ..Options::default() }, 1, Vec::new());
    while page.player.world().leader().is_none() {
        page.update(time::Command::NextEvent, &mut Vec::new());
    }
    let why = |action| page.player.check(Ok(action)).expect_err("it is refused").sentence();
    let transfer = ClusterAction::TransferLeadership { via: None, to: S1 };
    assert_eq!(why(Action::Cluster(transfer)), "It is the only voter, so no other server can lead");
    assert_eq!(
        why(Action::Server(S1, ServerAction::TimeOut)),
        "It is already the leader, and leaders have no election timer"
    );
}
