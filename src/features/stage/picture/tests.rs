use raft::{Change, LogIndex};
use sim::ServerAction;

use super::*;
use crate::features::shared::options::Options;
use crate::features::stage::focus;
use crate::features::stage::servers::plain;
use crate::features::{Command, Page, lesson, look, server, stage, time};

#[cfg(not(target_arch = "wasm32"))]
mod course;
#[cfg(not(target_arch = "wasm32"))]
mod marks;
#[cfg(not(target_arch = "wasm32"))]
mod planned;
#[cfg(not(target_arch = "wasm32"))]
mod properties;
#[cfg(not(target_arch = "wasm32"))]
mod record;
#[cfg(not(target_arch = "wasm32"))]
mod subjects;

fn view(page: &Page) -> PictureView {
    let inputs = StageInputs::of(&page.view_context().for_feature());
    super::view(background(inputs), inputs)
}

/// What screen readers are told about the sides of a partition.
fn described_sides(page: &Page) -> Vec<String> {
    let inputs = StageInputs::of(&page.view_context().for_feature());
    sides::groups(page.player.world()).iter().map(|side| side.description(inputs)).collect()
}

fn page(query: &str) -> Page {
    let (options, notices) = Options::parse(query);
    Page::new(&options, 1, notices)
}

fn update(page: &mut Page, action: Command) {
    page.update(action, &mut Vec::new());
}

/// Steps until a condition is true.
fn until(page: &mut Page, holds: impl Fn(&Page) -> bool) {
    for _ in 0..10_000 {
        if holds(page) {
            return;
        }
        update(page, Command::Time(time::Command::NextEvent));
    }
    panic!("waited in vain");
}

fn add(page: &mut Page, server: u8) {
    let change = Change::AddVoter(ServerId::new(server));
    page.act(sim::Action::Cluster(sim::ClusterAction::ChangeMembership { via: None, change }));
}

#[test]
fn a_new_server_takes_its_place_in_the_ring() {
    let mut page = page("servers=3");
    until(&mut page, |page| page.player.world().leader().is_some());
    let before = view(&page);
    add(&mut page, 4);
    let after = view(&page);
    assert_eq!((before.background.servers.len(), after.background.servers.len()), (3, 4));
    assert_eq!(page.player.notices.list(), []);
    let positions: Vec<_> =
        after.background.servers.iter().map(|server| after.background.layout.position(server.id)).collect();
    assert!(
        positions.iter().enumerate().all(|(i, position)| !positions[..i].contains(position)),
        "{positions:?}"
    );
}

#[test]
fn a_candidate_shows_the_votes_of_its_configuration() {
    let mut page = page("servers=3");
    until(&mut page, |page| page.player.world().leader().is_some());
    // A leader changes the configuration only after it has committed an entry of its own term.
    update(&mut page, Command::Stage(stage::Command::Send));
    let leader = page.player.world().leader().unwrap();
    until(&mut page, |page| {
        page.player.world().server(leader).unwrap().state().commit_index() == LogIndex(1)
    });
    add(&mut page, 4);
    let s4 = ServerId::new(4);
    until(&mut page, |page| {
        page.player.world().server(s4).is_some_and(|server| server.state().membership().voters.len() == 4)
    });
    update(&mut page, Command::Look(look::Command::Select(s4)));
    update(&mut page, Command::Server(server::Command::Do(ServerAction::TimeOut)));
    assert_eq!(labels(&view(&page)), ["1 of 4 votes"]);
}

#[test]
fn timers_follow_the_clock_of_their_server() {
    // Returns how much of each timer elapses in 15 ms, in thousandths.
    let gone = |rate_of_s2| {
        let mut page = page("servers=3&paused&load=0");
        let rate = sim::ClockRate::new(rate_of_s2).unwrap();
        page.act(sim::Action::Server(ServerId::new(2), ServerAction::SetClock(rate)));
        let left = |page: &Page| {
            [0, 1, 2].map(|index| match view(page).timers[index].1 {
                Left::Thousandths(left) => left,
                Left::Runs(_) => panic!("time stands still"),
            })
        };
        let (before, later) = (left(&page), page.player.world().now() + Duration::from_millis(15));
        page.player.run.run(later, 1_000, |_| false);
        [0, 1, 2].map(|index| before[index] - left(&page)[index])
    };
    let (usual, fast) = (gone(1_000), gone(2_000));
    assert_eq!((usual[0], usual[2]), (fast[0], fast[2]));
    assert!(40 < usual[1] && fast[1].abs_diff(2 * usual[1]) <= 8, "{usual:?} and {fast:?}");
}

#[test]
fn a_dropped_message_leaves_a_mark_that_fades() {
    let mut page = page("servers=3&paused");
    until(&mut page, |page| 1 < page.player.world().flights().count());
    let (id, _) = page.player.world().flights().last().unwrap();
    page.act(sim::Action::Message(id, sim::MessageAction::Drop));
    let marks = |page: &Page| view(page).losses.iter().map(|loss| loss.id).collect::<Vec<_>>();
    assert_eq!(marks(&page), [id]);
    update(&mut page, Command::Time(time::Command::PreviousEvent));
    assert_eq!(marks(&page), [], "it is on its way again");
    until(&mut page, |page| view(page).losses.is_empty() && page.player.world().flight(id).is_none());
}

#[test]
fn a_paused_server_has_a_short_row_of_messages_however_many_wait() {
    let mut page = page("servers=3&load=0");
    until(&mut page, |page| page.player.world().leader().is_some());
    let leader = page.player.world().leader().unwrap();
    let paused = page.player.world().hosts().iter().map(Host::id).find(|server| *server != leader).unwrap();
    page.act(sim::Action::Server(paused, ServerAction::Pause));
    let waiting = |page: &Page| {
        let flights = page.player.world().flights().filter(|(_, flight)| flight.waits);
        flights.map(|(id, _)| id).collect::<Vec<_>>()
    };
    until(&mut page, |page| 50 < waiting(page).len());
    let ids = waiting(&page);
    let drawn = |page: &Page| {
        let views = view(page).messages;
        views
            .iter()
            .map(|(view, _)| view)
            .filter(|view| view.flight.waits)
            .map(|view| view.id)
            .collect::<Vec<_>>()
    };
    assert_eq!(drawn(&page), ids[..4], "the others would be on top of the fourth");
    update(&mut page, Command::Look(look::Command::SelectMessage(ids[40])));
    assert_eq!(drawn(&page), [&ids[..4], &ids[40..=40]].concat(), "the selected one is always visible");
}

#[test]
fn both_sides_of_a_partition_are_labelled() {
    let mut page = page("servers=5");
    until(&mut page, |page| page.player.world().leader().is_some());
    let leader = page.player.world().leader().unwrap();
    let parted = vec![[leader].into_iter().collect()];
    page.act(sim::Action::Cluster(sim::ClusterAction::Partition(parted)));
    let labels = described_sides(&page);
    assert_eq!(labels.len(), 2, "{labels:?}");
    let alone = format!("{leader}: cut off: 1 of 5, {leader} can't commit");
    assert!(labels.contains(&alone), "{labels:?}");
    assert!(labels.iter().any(|label| label.ends_with(": 4 of 5, majority")), "{labels:?}");
    let of_leader = view(&page).background.servers[usize::from(leader.number()) - 1].label.clone();
    assert!(of_leader.contains(", leader, ") && of_leader.contains(", cut off, "), "{of_leader}");
}

#[test]
fn paused_servers_empty_disks_and_slow_disks_are_labelled() {
    let mut page = page("servers=3&paused");
    let id = ServerId::new(2);
    let label = |page: &Page| view(page).background.servers[1].label.clone();
    let act = |page: &mut Page, action| page.act(sim::Action::Server(id, action));
    act(&mut page, ServerAction::Pause);
    assert!(label(&page).starts_with("S2, paused, follower, term 0"), "{}", label(&page));
    assert!(view(&page).timers.iter().all(|(server, _)| *server != id), "its timer stands still");
    act(&mut page, ServerAction::SetClock(sim::ClockRate::new(1_500).unwrap()));
    act(&mut page, ServerAction::SetDiskLatency(sim::Span::millis(40, 40)));
    assert!(label(&page).contains("clock ×1.5, disk 40 ms"), "{}", label(&page));
    act(&mut page, ServerAction::Crash);
    act(&mut page, ServerAction::WipeDisk);
    assert!(label(&page).starts_with("S2, crashed, disk empty"), "{}", label(&page));
}

#[test]
fn a_link_shows_its_cuts_and_faults() {
    let mut page = page("servers=3&paused");
    let only = |number| [ServerId::new(number)].into_iter().collect();
    let links = |from, to| sim::Links { from: only(from), to: only(to), both_ways: false };
    let act = |page: &mut Page, links, action| page.act(sim::Action::Links(links, action));
    act(&mut page, links(2, 1), sim::LinkAction::Cut);
    let loss = |permille| sim::LinkAction::SetLoss(sim::Permille::new(permille).unwrap());
    act(&mut page, links(1, 2), loss(200));
    let label = view(&page).background.links.links[0].label();
    assert_eq!(label, "Link S1–S2: cut from S2 to S1; S1 to S2: 20 % lost");
    assert_eq!(described_sides(&page), [""; 0], "they reach each other by way of S3");
    act(&mut page, sim::Links::ALL, loss(25));
    assert_eq!(view(&page).background.links.everywhere, "All links: 2.5 % lost");
    act(&mut page, links(1, 2), loss(200));
    let links = view(&page).background.links.clone();
    assert_eq!(links.everywhere, "Other links: 2.5 % lost");
    assert_eq!(links.links[0].label(), "Link S1–S2: cut from S2 to S1; S1 to S2: 20 % lost");
}

#[test]
fn queued_requests_are_counted_next_to_the_button() {
    let mut page = page("paused");
    for _ in 0..15 {
        update(&mut page, crate::features::clients::Command::Ask.into());
    }
    let toolbar = stage::toolbar(&page.view_context().for_feature(), true, None, &Callback::noop());
    assert!(crate::features::tests::texts(toolbar).contains(&"14 queued".to_owned()));
}

#[test]
fn what_a_question_depends_on_is_told_as_well_as_drawn() {
    let asked = |name: &str| {
        let mut page = page(&format!("scenario={name}"));
        while !page.player.waits_for_answer() {
            update(&mut page, Command::Lesson(lesson::Command::Next));
            update(&mut page, Command::Time(time::Command::Pass(100_000)));
        }
        page
    };
    let told = plain::drawn(&asked("basics-3-leader").player);
    let left = told.strip_prefix("Time left to wait: ").expect("it is about the timers");
    assert_eq!(left.matches(" %").count(), 5, "{told}");
    let unsaved = asked("basics-5-unsaved");
    assert_eq!(plain::drawn(&unsaved.player), "x=2 on S1 isn't safe yet.");
    let label = view(&unsaved).background.servers[0].label.clone();
    assert_eq!(label, "S1, crashed, x=1, x=2 (not safe yet)");
    // The picture hides which side of a partition has a majority, and so does the text for screen readers.
    assert_eq!(described_sides(&asked("basics-6-split"))[0], "S1 and S2 can reach each other");
}

/// Calls `check` at each step of a lesson, with the name of the step. Each question is answered with its first button.
fn each_step(name: &str, mut check: impl FnMut(&mut Page, &str)) {
    let mut page = page(&format!("scenario={name}"));
    loop {
        let step = format!("{name} {:?}", page.player.sentence());
        check(&mut page, &step);
        if !page.player.has_next_step() {
            return;
        }
        let next = page.next_without_answer();
        update(&mut page, Command::Lesson(next));
        while page.player.is_moving() && !page.player.is_hands_on_task() {
            update(&mut page, Command::Time(time::Command::Pass(250_000)));
        }
    }
}

/// The picture at one of a lesson's `say` statements. The parameter `say` is the index of that statement.
fn at_step(name: &str, say: usize) -> PictureView {
    let sentence = crate::features::tests::words_of(name, "say", say);
    let mut found = None;
    each_step(name, |page, _| {
        if found.is_none() && crate::features::lesson::step::said(&page.player).starts_with(sentence) {
            update(page, Command::Stage(stage::Command::Resize(660, 430)));
            found = Some(view(page));
        }
    });
    found.expect("the lesson has this step")
}

fn words(view: &PictureView) -> Vec<&str> {
    view.messages.iter().filter_map(|(message, _)| Some(&*message.plate()?.words)).collect()
}

/// The texts of the labels that don't move with a message.
fn labels(view: &PictureView) -> Vec<String> {
    crate::features::tests::texts(view.background.placed.labels.iter().cloned().collect())
}

#[test]
fn messages_say_what_they_are() {
    assert_eq!(words(&at_step("log-replication", 1)), ["AppendEntries"; 2], "its sentence has that name");
    assert_eq!(words(&at_step("log-replication", 3)), ["✓ Stored"; 2]);
    assert!(words(&at_step("election-first", 3)).contains(&"Heartbeat"));
}

#[test]
fn only_the_messages_of_the_servers_that_a_step_names_have_words() {
    let text = "servers 3\nelect S1\nwait 100ms\nuntil message S1->S3 AppendEntries\nsay S1 tells S3 that it leads.\n# focus heartbeat";
    let mut page = Page::new(&Options { text: Some(text.to_owned()), ..Options::default() }, 1, Vec::new());
    crate::features::tests::inventing::read_until(&mut page, |player| !player.has_next_step());
    let view = view(&page);
    assert_eq!(view.messages.len(), 2);
    for (message, _) in &view.messages {
        let is_for_s3 = message.flight.packet.to() == sim::Endpoint::Server(ServerId::new(3));
        assert_eq!(message.plate().is_some(), is_for_s3);
    }
}

#[test]
fn the_votes_of_an_election_stay_until_the_next_step() {
    let voters = |say| {
        at_step("election-first", say)
            .background
            .servers
            .iter()
            .filter(|server| server.label.contains("voted S"))
            .count()
    };
    assert_eq!([voters(3), voters(5)], [4, 0]);
}

#[test]
fn a_timer_is_drawn_in_free_play_and_once_a_lesson_says_so() {
    assert!(at_step("log-replication", 1).timers.is_empty());
    assert_eq!(view(&page("servers=3")).timers.len(), 3);
}

#[test]
fn in_free_play_heartbeats_are_dots_and_an_entry_is_a_cell_and_the_answer_carries_its_value() {
    let mut page = page("servers=3&load=0");
    update(&mut page, Command::Stage(stage::Command::Resize(700, 430)));
    until(&mut page, |page| page.player.world().now() > Time::from_micros(1_000_000));
    until(&mut page, |page| {
        view(page).messages.iter().filter(|(message, _)| message.look == Look::Quiet).count() == 2
    });
    assert_eq!(words(&view(&page)), [""; 0]);
    update(&mut page, Command::Stage(stage::Command::Send));
    until(&mut page, |page| words(&view(page)) == ["x←1"; 2]);
    until(&mut page, |page| page.player.receipts()[0].answer.is_some());
    assert_eq!(labels(&view(&page)), ["✓ x = 1"]);
}

#[test]
fn a_step_draws_the_lost_answer_the_requests_for_votes_and_the_refusals_that_it_speaks_of() {
    for (name, say, words) in [
        ("election-first", 2, "Vote for me?"),
        ("election-missing-entry", 1, "✕ Refused"),
        ("client-retry", 0, "✕ Answer lost"),
    ] {
        let texts = labels(&at_step(name, say));
        assert!(texts.contains(&words.to_owned()), "{name}: {texts:?}");
    }
}
