use experiment::Landmark;
use sim::{Action, ServerAction};

use super::*;
use crate::features::shared::options::Options;
use crate::features::tests::texts;
use crate::features::{Command, Page, branches, clients, cluster, lesson, look, time};

fn update(page: &mut Page, action: impl Into<Command>) {
    page.update(action, &mut Vec::new());
}

fn press(page: &mut Page, control: Command) {
    update(page, control);
}

/// Opens a scenario.
fn opened(text: &str) -> Page {
    let scenario = scenario::Scenario::parse(text).unwrap_or_else(|errors| panic!("{errors}"));
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    page.change(|player| player.begin(experiment::Experiment::new(scenario).expect("it was parsed")));
    page
}

/// Opens a scenario and goes to its first violation.
fn broken(text: &str) -> Page {
    let mut page = opened(text);
    go(&mut page, time::Command::To(time::Step::Next(Landmark::Violation)));
    page
}

fn go(page: &mut Page, action: impl Into<crate::features::Command>) {
    update(page, action);
    while page.player.is_under_way() {
        update(page, Command::Time(time::Command::Pass(16_667)));
    }
}

const STALE: &str = include_str!("../../../../../../scenarios/read-stale.raft");

/// The texts in the linearizability verdict.
fn verdict_texts(page: &Page) -> Vec<String> {
    texts(verdict::verdict(&page.view_context().for_feature(), &Callback::noop()))
}

/// One line of text for each client, with the labels of its bars in the chart. The label of an operation that is involved in a
/// linearizability violation starts with a number, such as `(1)`.
fn bars(page: &Page) -> Vec<String> {
    chart::view(&page.view_context().for_feature()).lane_labels()
}

#[test]
fn contradicting_operations_are_explained_and_marked() {
    let mut page = broken(STALE);
    let verdict = verdict_texts(&page);
    for expected in [
        "Client 3 read x = 1, but asked only after client 2 had set x to 2, and no operation since then could have made it 1",
        "Client 2 set x to 2 and learned that it was 1 before.",
        "Client 3 read x = 1.",
    ] {
        assert!(verdict.iter().any(|text| text.starts_with(expected)), "{expected}: {verdict:?}");
    }
    assert!(verdict[0].starts_with("Not linearizable, "), "{verdict:?}");
    assert_eq!(bars(&page), ["C1: x←1", "C2: (1) x←2", "C3: (2) x=1"]);
    let violation = page.player.run.moment();

    // After going back to the first of the contradicting operations, the panel still shows the later violation.
    let found = page.state::<clients::State>().contradictions(&page.player)[0].clone();
    let first = found.operations[0].moment();
    go(&mut page, clients::Command::Follow(found.clone(), first));
    assert_eq!((page.player.run.moment(), page.player.run.judges().violations().len()), (first, 0));
    let verdict = verdict_texts(&page);
    assert_eq!(verdict[0], "Linearizable so far: 2 operations on 1 key.");
    assert!(verdict[1].starts_with("Not linearizable later, "), "{verdict:?}");
    assert_eq!(bars(&page), ["C1: x←1", "C2: (1) x←2"]);
    go(&mut page, clients::Command::Follow(found, violation));
    assert_eq!(page.player.run.moment(), violation);
    assert_eq!(page.state::<clients::State>().contradictions(&page.player).len(), 1, "it is told once");

    // On a branch where the violation doesn't happen, the panel doesn't mention it.
    go(&mut page, time::Command::GoTo(first));
    assert_eq!(page.state::<clients::State>().contradictions(&page.player).len(), 1);
    let branch = page.player.run.branch().id();
    page.act(Action::Server(ServerId::new(1), ServerAction::Crash));
    assert_eq!(page.state::<clients::State>().contradictions(&page.player).len(), 0);
    update(&mut page, Command::Branches(branches::Command::GoTo(branch, None)));
    assert_eq!(page.state::<clients::State>().contradictions(&page.player).len(), 1);
}

#[test]
fn a_command_that_took_effect_twice_is_reported() {
    let mut page = broken(include_str!("../../../../../../scenarios/client-retry-flaw.raft"));
    go(&mut page, time::Command::To(time::Step::Next(Landmark::Violation)));
    let verdict = verdict_texts(&page);
    assert!(verdict[1].ends_with("no operation could have made it 1 by then."), "{verdict:?}");
    let twice = "Client 1 added 1 to x and learned that this made it 2. It took effect 2 times.";
    assert!(verdict.iter().any(|text| text == twice), "{verdict:?}");
    assert_eq!(bars(&page), ["C1: (1) x+1=2"]);
}

#[test]
fn keys_that_are_no_longer_checked_have_a_reason() {
    let page = broken_or_end(include_str!("../../../../../../scenarios/client-retry.raft"));
    let why = "Client answers about x are no longer checked: a command was sent twice without a session and may take effect twice, which Raft does not prevent (§8).";
    assert_eq!(verdict_texts(&page), ["Client answers are no longer checked.", why]);
}

fn broken_or_end(text: &str) -> Page {
    let mut page = opened(text);
    while !page.player.run.director().has_ended() {
        let show_me = Command::Lesson(lesson::Command::ShowMe);
        let next =
            if page.player.waits_for_answer() { show_me } else { Command::Time(time::Command::NextEvent) };
        update(&mut page, next);
    }
    page
}

#[test]
fn each_client_shows_its_request_its_server_and_its_queue() {
    let mut page = opened("servers 3\nseed 1\nelect S1\npartition S1 | S2 S3");
    while !page.player.run.director().has_ended() {
        update(&mut page, Command::Time(time::Command::NextEvent));
    }
    assert!(
        page.player.world().clients().is_empty()
            && page.state::<clients::State>().shown_operations(&page.player).is_empty()
    );
    assert_eq!(verdict_texts(&page), ["No client has sent a request yet."]);
    update(&mut page, Command::Clients(clients::Command::As(ClientId(9))));
    update(&mut page, Command::Clients(clients::Command::Via(Some(ServerId::new(1)))));
    for _ in 0..3 {
        press(&mut page, Command::Clients(clients::Command::Ask));
    }
    let give_up = Command::Cluster(cluster::Command::GiveUp(ClientId(9)));
    let row = |page: &Page| {
        let client = page.player.world().clients().last().expect("it has asked");
        texts(super::row(client, &Callback::noop()))
    };
    let waits =
        |what: &str, behind: &str| ["C9", what, "S1, 1 time", "none", behind, "Give up"].map(str::to_owned);
    assert_eq!(row(&page), waits("x←1", "2"));
    assert_eq!(bars(&page), ["C9: x←1 …"]);
    press(&mut page, give_up.clone());
    assert_eq!(row(&page), waits("x←2", "1"));
    assert_eq!(bars(&page), ["C9: x←1 ✕, x←2 …"]);
}

#[test]
fn earlier_operations_can_be_shown_and_stay_in_place() {
    let options = Options::parse("load=100&speed=10&seed=2").0;
    let mut page = Page::new(&options, 2, Vec::new());
    update(&mut page, Command::Look(look::Command::Open(Tab::Clients)));
    let play = |page: &mut Page| {
        for _ in 0..100 {
            update(page, Command::Time(time::Command::Pass(16_667)));
        }
    };
    play(&mut page);
    let count = |page: &Page| page.player.run.operations().count();
    assert!(80 < count(&page), "{}", count(&page));
    let newest = |page: &Page| {
        page.state::<clients::State>().shown_operations(&page.player).iter().map(|asked| asked.number).max()
    };
    assert_eq!(newest(&page), Some(count(&page)));
    press(&mut page, Command::Clients(clients::Command::Earlier));
    let before = newest(&page);
    assert!(before < Some(count(&page) - 30));
    play(&mut page);
    assert_eq!(newest(&page), before);
    while page.view_context().checked(clients::Command::Earlier).1.is_none() {
        press(&mut page, Command::Clients(clients::Command::Earlier));
    }
    assert_eq!(
        page.state::<clients::State>().shown_operations(&page.player).last().map(|asked| asked.number),
        Some(1)
    );
    press(&mut page, Command::Clients(clients::Command::Newest));
    assert_eq!(newest(&page), Some(count(&page)));
    assert!(page.view_context().checked_if_visible(clients::Command::Newest).is_none());
}

#[test]
fn bars_extend_from_the_request_to_the_answer() {
    let page = broken(STALE);
    for (from, effect, until) in chart::view(&page.view_context().for_feature()).spans() {
        assert!(from < effect && effect < until, "{from} {effect} {until}");
    }
}
