//! Clicks the servers on the start page in random order. Checks that no error appears, no caption is false, and no
//! server's value decreases.

use std::collections::{BTreeMap, BTreeSet};

use player::SessionSource;
use player::names::operation_in;
use raft::Dice;
use sim::{Operation, Status};

use super::caption;
use crate::features::prelude::*;
use crate::features::shared::classes::Extent;
use crate::features::shared::context::Narrator;
use crate::features::stage::plain::saved_value;
use crate::features::tests::{texts, update, visit};
use crate::features::{Page, look, sessions, time};
use crate::layout::{Drawings, layout, narrator};

fn start_page(seed: u64) -> Page {
    let mut page = visit(&format!("seed={seed}"));
    page.welcome();
    page
}

fn caption_of(page: &Page) -> String {
    let mut cx = page.view_context();
    cx.narrator = Some(Narrator { words: narrator::words, announcements: narrator::announcements });
    caption(&cx)
}

fn all_texts(page: &Page) -> Vec<String> {
    let on = Callback::noop();
    texts(layout(page, &Drawings::new(page, Extent::Whole, &on), &on))
}

fn pass(page: &mut Page) {
    update(page, time::Command::Pass(100_000));
}

fn tap(page: &mut Page, server: ServerId) {
    update(page, look::Command::Tap(server));
}

/// The page after a reload, or after the browser's Back button.
fn reopened(page: &Page) -> Page {
    let mut new = visit("");
    update(&mut new, sessions::Command::OpenText(SessionSource::Reload, Ok(page.session().unwrap())));
    while new.player.is_opening() {
        pass(&mut new);
    }
    new
}

/// The values in a server's log, oldest first.
fn values_in(host: &Host) -> Vec<i64> {
    let value = |operation| if let Operation::Set { value, .. } = operation { Some(value) } else { None };
    host.log().iter().filter_map(|entry| value(operation_in(&entry.command)?)).collect()
}

/// Replaces the server names in a sentence with `S` and the numbers with `N`. Returns that pattern, the servers and the numbers.
fn pattern_of(sentence: &str) -> (String, Vec<ServerId>, Vec<usize>) {
    let (mut pattern, mut servers, mut numbers) = (Vec::new(), Vec::new(), Vec::new());
    for word in sentence.split(' ') {
        let server = word.trim_end_matches(',').strip_prefix('S').and_then(|number| number.parse().ok());
        if let Some(server) = server {
            pattern.extend((pattern.last() != Some(&"S")).then_some("S"));
            servers.push(ServerId::new(server));
        } else if let Ok(number) = word.parse() {
            pattern.push("N");
            numbers.push(number);
        } else if word != "and" || pattern.last() != Some(&"S") {
            pattern.push(word);
        }
    }
    (pattern.join(" "), servers, numbers)
}

/// Whether a sentence is true of the servers as they are now. `subject` is the server that the caption began with.
fn is_true(sentence: &str, subject: Option<ServerId>, run: &Experiment) -> bool {
    let world = run.world();
    let (pattern, servers, numbers) = pattern_of(sentence);
    let host = |id: ServerId| world.host(id).unwrap();
    let are = |status| servers.iter().all(|id| host(*id).status() == status);
    let running = world.hosts().iter().filter(|host| host.server().is_some()).count();
    let has_majority = running >= 3;
    let has_leader = world.hosts().iter().any(|host| host.status() == Status::Leader);
    let last = run.judges().last_committed();
    let has_saved_writes =
        |id: ServerId| host(id).log().term_at(last).is_some_and(|term| run.judges().is_committed(last, term));
    match pattern.as_str() {
        "S copies each write to the others" => are(Status::Leader) && running == 5,
        "S is the leader" | "S leads now" | "S won the election" => are(Status::Leader),
        "What if S crashes" => are(Status::Leader),
        "The gray dots are heartbeats" | "What if the leader crashes" => {
            subject.is_some_and(|id| host(id).status() == Status::Leader)
        }
        "It has every write that was saved" => subject.is_some_and(has_saved_writes),
        "S has crashed" | "S have crashed" => are(Status::Crashed),
        "S is back" | "S is running again" => host(servers[0]).server().is_some(),
        "The leader sends S what it missed" => {
            let leader = world.leader().map(host);
            leader.is_some_and(|leader| host(servers[0]).log().end() != leader.log().end())
        }
        // Allow a lag of one entry, because a newer write may still be in flight.
        "S has caught up" => are(Status::Follower) && host(servers[0]).log().last_index().0 + 1 >= last.0,
        "S asks for votes, but can't win" | "S ask for votes, but can't win" => {
            let could_win = |id: &ServerId| scenario::could_win(world, *id) == Some(true);
            are(Status::Candidate) && !servers.iter().any(could_win)
        }
        "The cluster works as long as its leader can reach a majority"
        | "The others are still a majority" => has_leader && has_majority,
        "There is no leader" | "The first server whose timer runs out asks for votes" => !has_leader,
        "S asks for votes" | "S ask for votes" => are(Status::Candidate),
        "A candidate needs votes from a majority to become the leader" => has_majority,
        "The vote is split, so there is no winner" => !has_leader,
        "The servers will try again" => has_majority && !has_leader,
        "S heard about a newer election and stepped down" => !are(Status::Leader),
        "Only N of N servers are running" | "Only N of N servers is running" => numbers == [running, 5],
        "Without a majority, nobody can win an election, and no new write gets through" => !has_majority,
        "No server is running" | "A crash alone erases memory, but not the disk" => running == 0,
        _ => false,
    }
}

fn sentences_in(caption: &str) -> impl Iterator<Item = &str> {
    caption.split(['.', '?']).map(str::trim).filter(|sentence| !sentence.is_empty())
}

/// A caption with its server names and numbers replaced by placeholders.
fn shape_of(caption: &str) -> String {
    sentences_in(caption).map(|sentence| pattern_of(sentence).0 + ". ").collect()
}

fn is_true_caption(caption: &str, run: &Experiment) -> bool {
    let subject = pattern_of(&caption.replace('.', "")).1.first().copied();
    sentences_in(caption).all(|sentence| is_true(sentence, subject, run))
}

/// The texts that would tell a newcomer that something has gone wrong. A ✕ without text doesn't count, because it only
/// marks a message to a crashed server.
fn errors_on(page: &Page) -> Vec<String> {
    let is_error = |text: &String| {
        text.contains("✕ ")
            || ["ran 2", "no answer", "refused", "lost"].iter().any(|word| text.contains(word))
    };
    all_texts(page).into_iter().filter(is_error).collect()
}

/// For each server: the value that the visitor last saw on it, and whether it was down at that time.
#[derive(Default)]
struct Values([(Option<i64>, bool); 5]);

impl Values {
    fn check(&mut self, page: &Page, when: &str) {
        for (host, (before, was_down)) in page.player.world().hosts().iter().zip(&mut self.0) {
            let value = saved_value(&page.player.run, host).map(|(_, value)| value);
            let is_down = host.server().is_none();
            assert!(
                value.is_some() && value >= *before,
                "{when}: {} goes from {before:?} to {value:?}",
                host.id()
            );
            assert!(value == *before || !(is_down && *was_down), "{when}: the crashed {} changes", host.id());
            assert!(
                values_in(host).is_sorted_by(|one, next| one < next),
                "{when}: {} repeats a write",
                host.id()
            );
            (*before, *was_down) = (value, is_down);
        }
    }
}

/// The server that a visitor taps next. Most taps crash the leader or restart a server, so that the cluster keeps working.
fn choose(world: &World, dice: &mut Dice) -> ServerId {
    let any = ServerId::new(1 + dice.below(5) as u8);
    let crashed = world.servers_where(&|host| host.server().is_none()).iter().next();
    match dice.below(5) {
        0 | 1 => world.leader().or(crashed).unwrap_or(any),
        2 | 3 => crashed.unwrap_or(any),
        _ => any,
    }
}

fn check_random_taps(seeds: std::ops::Range<u64>) {
    let mut captions = BTreeSet::new();
    let mut rejected = BTreeSet::new();
    let mut wrong = BTreeMap::new();
    for seed in seeds {
        let mut page = start_page(seed);
        let mut dice = Dice::new(seed);
        let mut values = Values::default();
        for turn in 0..30 {
            let when = format!("seed {seed}, tap {turn}");
            let longest = [1, 12, 60, 120][dice.below(4) as usize];
            for _ in 0..=dice.below(longest) {
                values.check(&page, &when);
                let caption = caption_of(&page);
                if !is_true_caption(&caption, &page.player.run) {
                    wrong.entry(shape_of(&caption)).or_insert_with(|| format!("{when}: {caption}"));
                }
                captions.insert(caption);
                pass(&mut page);
            }
            // Test `is_true_caption` itself, by also giving it the captions from other moments. Those are often false at this moment, so
            // the function must reject each kind of caption at least once.
            rejected
                .extend(captions.iter().filter(|other| !is_true_caption(other, &page.player.run)).cloned());
            if dice.below(5) == 0 {
                assert_eq!(errors_on(&page), [""; 0], "{when}");
            }
            if dice.below(15) == 0 {
                page = reopened(&page);
            }
            let server = choose(page.player.world(), &mut dice);
            tap(&mut page, server);
        }
        update(&mut page, look::Command::Play);
        (0..100).for_each(|_| pass(&mut page));
        values.check(&page, "in free play");
        assert!(!page.player.world().setup().config.sessions);
        assert_eq!(page.player.receipts().len(), 1, "free play credits the visitor with no other write");
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
    let patterns = |captions: &BTreeSet<String>| -> BTreeSet<String> {
        captions.iter().map(|caption| shape_of(caption)).collect()
    };
    assert!(patterns(&captions).len() >= 15, "{captions:#?}");
    assert_eq!(patterns(&rejected), patterns(&captions), "no caption is true at every moment");
}

#[test]
#[ignore = "slow"]
fn random_taps_get_no_error_no_false_caption_and_no_falling_value() {
    check_random_taps(1..9);
}

#[test]
#[ignore = "slow"]
fn sweep_random_taps_get_no_error_no_false_caption_and_no_falling_value() {
    check_random_taps(9..200);
}

#[test]
fn a_write_runs_once_wherever_the_crash_of_the_leader_interrupts_it() {
    for frames in (0..40).step_by(2) {
        let mut page = start_page(198);
        (0..frames).for_each(|_| pass(&mut page));
        let leader = page.player.world().leader().unwrap();
        tap(&mut page, leader);
        let mut values = Values::default();
        while page.player.world().highest_commit().0 < 4 {
            values.check(&page, &format!("after {frames} frames"));
            pass(&mut page);
        }
        assert_eq!(errors_on(&page), [""; 0], "after {frames} frames");
    }
}

#[test]
fn a_client_that_retries_would_show_an_error_after_such_a_crash() {
    let shows_error = |frames| {
        let mut page = start_page(198);
        page.change(|player| player.send_with_retries(None));
        (0..frames).for_each(|_| pass(&mut page));
        let leader = page.player.world().leader().unwrap();
        tap(&mut page, leader);
        while page.player.run.operations().answered() < 2 {
            pass(&mut page);
        }
        errors_on(&page).iter().any(|error| error.contains("ran 2×"))
    };
    assert!((0..40).step_by(2).any(shows_error));
}

#[test]
fn after_a_reload_the_caption_still_tells_of_the_crashed_servers() {
    let mut page = start_page(198);
    [2, 3, 4].into_iter().for_each(|number| tap(&mut page, ServerId::new(number)));
    assert!(caption_of(&reopened(&page)).contains("Only 2 of 5 servers are running."));
}

#[test]
fn a_server_keeps_its_value_when_a_snapshot_replaces_its_log() {
    let mut page = start_page(198);
    let server = ServerId::new(2);
    page.act(sim::Action::Server(server, sim::ServerAction::Compact));
    (0..5).for_each(|_| pass(&mut page));
    tap(&mut page, server);
    let host = page.player.world().host(server).unwrap();
    assert!(host.log().is_empty());
    assert_eq!(saved_value(&page.player.run, host).map(|(_, value)| value), Some(7));
}
