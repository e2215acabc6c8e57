use super::*;
use crate::features::tests::{page, texts, update};
use crate::features::{Page, time};

fn press(page: &mut Page, key: &str) {
    let command = page.key(key).expect("the key does something");
    update(page, command);
}

fn led() -> Page {
    let mut page = page("servers=3");
    while page.world().leader().is_none() {
        update(&mut page, time::Command::NextEvent);
    }
    page
}

/// The texts of the card, and how it is called.
fn card(page: &Page) -> (String, Vec<String>) {
    let texts = texts(tray(&page.view_context(), &Callback::noop()));
    (texts[0].clone(), texts)
}

/// The value of a fact in a group.
fn fact(page: &Page, group: &str, name: &str) -> Option<String> {
    let (_, texts) = card(page);
    let group = texts.iter().skip_while(|text| !group.is_empty() && *text != group).skip(1);
    group.skip_while(|text| *text != name).nth(1).cloned()
}

#[test]
fn a_crashed_server_shows_its_disk_and_can_only_be_restarted() {
    let mut page = led();
    let leader = page.world().leader().unwrap().to_string();
    press(&mut page, &leader[1..]);
    press(&mut page, "c");
    assert_eq!(card(&page).0, format!("{leader}, crashed · term 1"));
    assert_eq!(fact(&page, "disk", "term · vote"), Some(format!("1 · {leader}")));
    assert_eq!(fact(&page, "memory", "everything").as_deref(), Some("lost"));
    let makes_sense = [
        server::Command::Do(ServerAction::TimeOut),
        server::Command::Do(ServerAction::Crash),
        server::Command::Do(ServerAction::Restart),
    ]
    .map(|command| page.view_context().checked(command).1.is_none());
    assert_eq!(makes_sense, [false, false, true]);
}

#[test]
fn pending_writes_are_not_on_disk() {
    let mut page = page("servers=3");
    press(&mut page, "1");
    press(&mut page, "t");
    assert_eq!(card(&page).0, "S1, candidate · term 1");
    assert_eq!(fact(&page, "memory", "voted for").as_deref(), Some("S1"));
    assert_eq!(fact(&page, "memory", "votes").as_deref(), Some("3 waiting"));
    assert_eq!(fact(&page, "disk", "term · vote").as_deref(), Some("0 · none"));
    let writing = fact(&page, "disk", "being written").expect("its term and its vote");
    assert!(writing.contains("term 1, vote S1; done in "), "{writing}");
    update(&mut page, time::Command::NextEvent);
    assert_eq!(fact(&page, "disk", "term · vote").as_deref(), Some("1 · S1"));
    assert_eq!(fact(&page, "disk", "being written"), None);
    assert_eq!(fact(&page, "memory", "votes").as_deref(), Some("S1 ✓  2 waiting"));
}

#[test]
fn the_card_of_a_leader_shows_the_progress_of_each_follower() {
    let mut page = led();
    let leader = page.world().leader().unwrap();
    // Pace, next, match and in flight, below the heading of the last column.
    let paces = |page: &Page| -> Vec<String> {
        let (_, texts) = card(page);
        let rows = texts.into_iter().skip_while(|text| text != "heard").skip(1).collect::<Vec<_>>();
        rows.chunks(6).take(2).map(|row| row[1..5].join(" ")).collect()
    };
    press(&mut page, &leader.to_string()[1..]);
    assert_eq!(paces(&page), ["probe 1 0 1"; 2]);
    page.act(sim::Action::Set(sim::Setting::MaxInFlight(4)));
    let mut seen = Vec::new();
    for round in 1..=2 {
        press(&mut page, "r");
        let applied = |page: &Page| page.world().server(leader).map(|server| server.state().last_applied().0);
        while applied(&page) != Some(round) {
            update(&mut page, time::Command::NextEvent);
            seen.extend(paces(&page));
        }
    }
    for row in ["replicate 2 0 1", "replicate 2 1 0", "replicate 3 1 1", "replicate 3 2 0"] {
        assert!(seen.iter().any(|known| known == row), "{row} is not in {seen:?}");
    }
}

#[test]
fn a_card_shows_whether_its_server_is_paused_or_cut_off_and_its_clock() {
    let mut page = led();
    let leader = page.world().leader().unwrap();
    for key in [&leader.to_string()[1..], "p", "x"] {
        press(&mut page, key);
    }
    update(&mut page, server::Command::Type(server::ServerSetting::Clock, "50".to_owned()));
    update(&mut page, server::Command::Set(server::ServerSetting::Clock));
    assert_eq!(card(&page).0, format!("{leader}, leader · term 1 · paused · cut off"));
    assert_eq!(fact(&page, "timers", "clock").as_deref(), Some("50 %"));
    assert_eq!(fact(&page, "timers", "paused").as_deref(), Some("timers stopped"));
}

#[test]
fn a_message_shows_its_fields_as_named_in_the_paper() {
    let mut page = led();
    while !card(&page).0.starts_with("AppendEntries, ") {
        press(&mut page, "m");
    }
    assert_eq!(fact(&page, "", "prevLogIndex").as_deref(), Some("0"));
    assert_eq!(fact(&page, "", "entries").as_deref(), Some("none (heartbeat)"));
    assert!(fact(&page, "", "arrives in").is_some());
}

#[test]
fn a_held_message_shows_its_time_and_every_message_its_effect() {
    let mut page = led();
    press(&mut page, "m");
    assert!(card(&page).1.iter().any(|text| text.starts_with("If it arrived now")));
    assert_eq!(fact(&page, "", "held"), None);
    press(&mut page, "f");
    let since = format!("since {} s", crate::text::seconds(page.world().now()));
    assert_eq!(fact(&page, "", "held"), Some(since));
}

#[test]
fn the_hint_does_not_mention_locked_actions() {
    let (act, look) = (Some("to read, hold, drop or deliver it."), Some("to read it."));
    let hint = |page: &Page| card(page).1.into_iter().find(|text| text.starts_with("to read"));
    assert_eq!(hint(&led()).as_deref(), act);
    for (controls, expected) in
        [("all", act), ("-compact", act), ("-crash", look), ("-drop", look), ("look", look), ("none", None)]
    {
        assert_eq!(hint(&page(&format!("controls={controls}"))).as_deref(), expected, "{controls}");
    }
}
