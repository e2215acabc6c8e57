use player::{HostRequest, SessionSource};

use super::*;
use crate::features::tests::{page, update};
use crate::features::{cluster, console, look, time};

type Answer = (u64, Result<Vec<String>, String>);

const FRAME: Command = Command::Time(time::Command::Pass(16_667));

fn answers(out: Vec<SideEffect>) -> Vec<Answer> {
    let answer = |effect| match effect {
        SideEffect::Answer(id, answer) => Some((id, answer)),
        _ => None,
    };
    out.into_iter().filter_map(answer).collect()
}

fn request(page: &mut Page, id: u64, text: &str) -> Vec<Answer> {
    let mut request = HostRequest::read(text, true).expect(text);
    request.id = id;
    answers(update(page, Command::Cluster(cluster::Command::CarryOut(request))))
}

fn frames(page: &mut Page) -> Vec<Answer> {
    let mut told = Vec::new();
    while page.player.is_under_way() {
        told.extend(answers(update(page, FRAME)));
    }
    told
}

/// Three servers, paused, with the first as the leader.
fn with_leader() -> Page {
    let mut page = page("servers=3&seed=8&paused");
    assert!(request(&mut page, 0, "elect S1").is_empty() || page.player.world().leader().is_some());
    frames(&mut page);
    assert_eq!(page.player.world().leader(), Some(raft::ServerId::new(1)));
    page
}

fn said((_, answer): &Answer) -> String {
    answer.clone().map_or_else(|why| format!("refused: {why}"), |said| said.join(" "))
}

#[test]
fn an_instant_statement_gets_its_reply_at_once_and_can_be_undone() {
    let mut page = with_leader();
    let told = request(&mut page, 7, "crash leader");
    assert_eq!(told.len(), 1);
    assert!(told[0].0 == 7 && said(&told[0]).starts_with("S1 crashes"), "{told:?}");
    assert_eq!(said(&request(&mut page, 8, "crash S1")[0]), "refused: S1 has crashed: restart it first");
    assert_eq!(said(&request(&mut page, 9, "expect S1 is crashed")[0]), "This is true");
    update(&mut page, Command::Time(time::Command::Undo));
    frames(&mut page);
    assert_eq!(page.player.world().leader(), Some(raft::ServerId::new(1)));
    assert!(page.player.notices.list().is_empty(), "only the caller gets the reply");
    assert_eq!(page.state::<console::State>().line.answers().count(), 0);
}

#[test]
fn orders_run_one_after_the_other_and_each_gets_a_reply() {
    let mut page = with_leader();
    let mut told = request(&mut page, 1, "wait 60s");
    assert!(told.is_empty() && page.player.is_moving(), "it takes several frames");
    told.extend(request(&mut page, 2, "crash S1\nuntil S2 leads within 1ms\nrestart S1"));
    told.extend(request(&mut page, 3, "expect S1 is crashed"));
    assert!(told.is_empty());
    told.extend(frames(&mut page));
    assert_eq!(told.iter().map(|(id, _)| *id).collect::<Vec<_>>(), [1, 2, 3]);
    assert!(said(&told[1]).starts_with("refused: line 2: Timed out waiting until S2 leads"), "{told:?}");
    assert_eq!(said(&told[2]), "This is true", "what follows a failure is not carried out");
}

#[test]
fn an_order_with_several_lines_returns_all_results() {
    let mut page = with_leader();
    let told = request(&mut page, 1, "# two of them\ncrash S2\n\nsay Done.\n");
    assert!(said(&told[0]).starts_with("S2 crashes") && said(&told[0]).ends_with("Done."), "{told:?}");
}

#[test]
fn another_action_cancels_all_orders_and_each_gets_a_reply() {
    let others = [
        Command::Time(time::Command::Pause),
        Command::Time(time::Command::Beginning),
        Command::Cluster(cluster::Command::StartAgain),
        Command::Look(look::Command::Close),
        Command::Files(files::Command::OpenFile(Ok("servers 3\nwait 1s\n".to_owned()))),
    ];
    for other in others {
        let mut page = with_leader();
        request(&mut page, 1, "wait 600s");
        request(&mut page, 2, "crash S1");
        let told = answers(update(&mut page, other.clone()));
        assert_eq!(told.len(), 2, "{other:?}");
        for answer in &told {
            assert!(said(answer).starts_with("refused: Canceled at "), "{other:?}: {answer:?}");
        }
        assert!(frames(&mut page).is_empty());
    }
}

#[test]
fn an_order_waits_for_jumps_and_links() {
    let mut page = with_leader();
    let sent = page.session().expect("it can be told");
    request(&mut page, 1, "wait 60s");
    frames(&mut page);
    let far = page.session().expect("it can be told");
    update(&mut page, Command::Sessions(sessions::Command::OpenText(SessionSource::Link, Ok(sent))));
    frames(&mut page);
    update(&mut page, Command::Sessions(sessions::Command::OpenText(SessionSource::Link, Ok(far))));
    let mut told = request(&mut page, 2, "wait 1s\nexpect S1 is running");
    while page.wants_frames() {
        told.extend(answers(update(&mut page, FRAME)));
    }
    assert_eq!(told.len(), 1);
    assert!(told[0].1.is_ok() && raft::Time::from_micros(60_000_000) < page.player.world().now(), "{told:?}");
}

#[test]
fn the_queue_is_limited() {
    let mut page = with_leader();
    request(&mut page, 1, "wait 600s");
    for id in 0..200 {
        assert_eq!(request(&mut page, 10 + id, "say Later."), []);
    }
    let told = request(&mut page, 5, "say Too late.");
    assert!(said(&told[0]).starts_with("refused: 200 other commands are waiting"), "{told:?}");
}
