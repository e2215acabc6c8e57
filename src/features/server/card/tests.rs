use sim::ServerAction;

use super::*;
use crate::features::server;
use crate::features::tests::{page, texts, update};

#[test]
fn a_card_says_that_the_disk_is_full_and_offers_only_the_opposite() {
    let (mut page, s1) = (page("servers=3"), ServerId::new(1));
    update(&mut page, look::Command::Select(s1));
    for (action, heading, offered) in [
        (ServerAction::FillDisk, "S1, follower, term 0, disk full", "Free disk"),
        (ServerAction::FreeDisk, "S1, follower, term 0", "Fill disk"),
    ] {
        update(&mut page, server::Command::Do(action));
        let host = page.player.world().host(s1).unwrap();
        let mut texts = texts(panel(&page.view_context().for_feature(), host, &Callback::noop()));
        assert_eq!(texts[0], heading);
        texts.retain(|text| ["Fill disk", "Free disk"].contains(&text.as_str()));
        assert_eq!(texts, [offered]);
    }
}
