use experiment::{Item, News};
use raft::Reason;

use super::*;
use crate::features::shared::options::Options;
use crate::features::{event_list, time};

fn page() -> Page {
    let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
    for _ in 0..400 {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    page
}

fn find(page: &Page, is_it: impl Fn(&Reason) -> bool) -> Item {
    let is_it = |item: &&Item| matches!(&item.news, News::Explained(_, _, reason) if is_it(reason));
    page.player.run.feed().latest(true).find(is_it).expect("it has happened").clone()
}

#[test]
fn a_sentence_leads_to_its_moment_with_causes_and_effects() {
    let mut page = page();
    let item = find(&page, |reason| matches!(reason, Reason::BecameLeader { .. }));
    let tell = event_list::Command::Explain(item.moment(), Some(item.number));
    page.update(tell, &mut Vec::new());
    assert_eq!((page.player.run.moment(), page.player.is_playing()), (item.moment(), false));
    let story = page.player.inspection.spotlight.story().cloned().unwrap();
    assert_eq!(story.sentence, text::sentence(&item));
    let causes: Vec<&str> = story.causes.iter().map(|step| &*step.words).collect();
    assert!(causes[0].contains("election"), "an election led to it: {causes:?}");
    let [.., vote, disk] = causes[..] else { panic!("{causes:?}") };
    assert!(vote.contains("votes for") && disk.contains("has written this to disk and tells"), "{causes:?}");
    let consequences = story.consequences(&page.player.run);
    assert!(consequences.iter().all(|step| step.moment.is_some()), "they are known: {consequences:?}");
    assert!(2 <= consequences.len(), "both followers hear of it: {consequences:?}");
}

#[test]
fn a_message_in_flight_is_shown_as_such_and_later_with_its_effect() {
    let mut page = Page::new(&Options { servers: 3, ..Options::default() }, 1, Vec::new());
    while page.player.world().leader().is_none() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    let tell = event_list::Command::Explain(page.player.run.moment(), None);
    page.update(tell, &mut Vec::new());
    let story = page.player.inspection.spotlight.story().cloned().unwrap();
    let steps = story.consequences(&page.player.run);
    assert!(steps.iter().any(|step| step.moment.is_none() && step.words.starts_with("AppendEntries")));
    for _ in 0..12 {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    let steps = story.consequences(&page.player.run);
    assert!(steps.iter().all(|step| step.moment.is_some()), "they have arrived: {steps:?}");
    assert!(steps.iter().any(|step| step.words.contains("follows")), "{steps:?}");
}
#[test]
fn among_many_heartbeats_the_actual_cause_is_shown() {
    let mut page = page();
    let mut heartbeats = 0;
    while heartbeats < 4 {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
        let step = |item: &&Item| item.moment() == page.player.run.moment();
        let matched = page.player.run.feed().latest(true).filter(step).find_map(|item| match item.news {
            News::Explained(_, server, Reason::MatchedLeader { .. }) => Some(server),
            _ => None,
        });
        if let Some(server) = matched {
            let now = page.player.run.moment();
            page.player.explain(now, None);
            let story = page.player.inspection.spotlight.story().unwrap();
            let cause = &story.causes.last().unwrap().words;
            assert!(cause.ends_with(&format!("heartbeat to {server}")), "{server}: {cause}");
            heartbeats += 1;
        }
    }
}
