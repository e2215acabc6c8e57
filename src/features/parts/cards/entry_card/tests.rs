use player::LogCell;

use super::*;
use crate::features::tests::{page, texts, update};
use crate::features::{Page, stage, time};

#[test]
fn an_entry_shows_where_it_is_stored_whether_it_is_committed_and_when_it_was_added() {
    let mut page = page("servers=3");
    while page.player.world().leader().is_none() {
        update(&mut page, time::Command::NextEvent);
    }
    update(&mut page, stage::Command::Send);
    while page.player.world().hosts().iter().any(|host| host.key_value().iter().next().is_none()) {
        update(&mut page, time::Command::NextEvent);
    }
    assert_eq!(texts(entry(&page.player, &Callback::noop())), [""; 0]);
    let choose = |page: &mut Page, server, index| {
        update(page, logs::Command::Choose(LogCell { server, index }));
        texts(entry(&page.player, &Callback::noop()))
    };
    let has =
        |card: &[String], start: &str| assert!(card.iter().any(|text| text.starts_with(start)), "{card:?}");
    let fact = |card: &[String]| -> Vec<String> {
        let known = card.iter().skip_while(|text| *text != "Close the entry").skip(1);
        known.take(2).cloned().collect()
    };
    let leader = page.player.world().leader().unwrap();
    let card = choose(&mut page, leader, Some(LogIndex(1)));
    assert_eq!(card[0], format!("Entry 1 on {leader}, term 1, set x to 1"));
    assert_eq!(fact(&card), ["on disk", "S1, S2 and S3"]);
    assert!(card.iter().any(|text| text.contains("committed")), "{card:?}");
    has(&card, &format!("Created by the leader {leader} at "));
    let follower = page.player.world().hosts().iter().map(Host::id).find(|id| *id != leader).unwrap();
    let card = choose(&mut page, follower, Some(LogIndex(1)));
    has(&card, &format!("Received from the leader {leader} at "));
    let card = choose(&mut page, follower, Some(LogIndex(99)));
    assert_eq!(card[0], format!("Entry 99 on {follower}, no entry"));
    assert!(!card.iter().any(|text| text == "on disk" || text == "missing"), "{card:?}");
    let card = choose(&mut page, follower, None);
    assert_eq!(fact(&card), ["values", "x=1"]);
}
