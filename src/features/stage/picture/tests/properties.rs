//! Property tests for the picture at many sizes. They parse the rendered SVG, so they also catch a label that was drawn without reserving
//! its position in `Space`.

use super::*;
use crate::ui::point::{ORIGIN, Rect};

const SIZES: [(u32, u32); 10] = [
    (346, 52),
    (346, 90),
    (346, 140),
    (700, 110),
    (200, 160),
    (320, 200),
    (378, 330),
    (480, 430),
    (700, 400),
    (1000, 760),
];

/// The shapes of a picture.
#[derive(Default, Clone)]
struct Drawn {
    /// The box of each label, with the CSS classes of its SVG group.
    plates: Vec<(Rect, String)>,
    /// The servers and the faces of the clients, each with its radius.
    discs: Vec<(Vector, f64)>,
    font_sizes: Vec<f64>,
    /// The texts of all labels, except the labels on outlines around groups of servers.
    words: Vec<String>,
}

fn svg(page: &Page) -> String {
    crate::prerender::render(picture(&(view(page), false, Callback::noop())))
}

fn drawn(page: &Page) -> Drawn {
    let (svg, mut drawn) = (svg(page), Drawn::default());
    let mut groups = vec![(ORIGIN, "")];
    for tag in svg.split('<') {
        let value = |name: &str| tag.split_once(&format!(" {name}=\""))?.1.split('"').next();
        let number = |name| value(name).unwrap().parse::<f64>().unwrap();
        let (origin, group) = *groups.last().unwrap();
        match (tag.split([' ', '>']).next().unwrap(), value("class").unwrap_or_default()) {
            ("g", class) => {
                let moved = value("transform")
                    .and_then(|all| all.strip_prefix("translate(")?.split_once(')')?.0.split_once(' '));
                groups.push((
                    origin + moved.map_or(ORIGIN, |(x, y)| vector(x.parse().unwrap(), y.parse().unwrap())),
                    class,
                ));
            }
            ("/g", _) => _ = groups.pop(),
            // Skip the tickets and disks of the ticket shop lessons, because they are scaled. A separate layout check measures them in the
            // browser.
            _ if groups.iter().any(|(_, class)| class.starts_with("ticket") || *class == "disk") => {}
            ("rect", "box") => {
                // The SVG's coordinates are rounded, so shrink the box slightly to avoid false overlaps.
                let area = Rect::new(origin, vector(number("width"), number("height"))).inflated(-0.2);
                drawn.plates.push((area, group.to_owned()));
            }
            ("text", _) if is_label(group) && !group.contains("of-group") => {
                drawn.words.push(tag.split_once('>').unwrap().1.to_owned())
            }
            ("circle", "body" | "face") => drawn.discs.push((origin, number("r"))),
            _ => drawn.font_sizes.extend(value("font-size").map(|_| number("font-size"))),
        }
    }
    drawn
}

fn is_label(class: &str) -> bool {
    class.split(' ').any(|class| class == "tag")
}

/// Describes the first problem with the labels, if there is one. There must not be too many labels. In free play, a label also must not be
/// too close to a server or to another label.
fn fault_of_labels(drawn: &Drawn, clearance: f64, is_phone: bool, is_free: bool) -> Option<String> {
    let labels: Vec<&(Rect, String)> = drawn.plates.iter().filter(|(_, class)| is_label(class)).collect();
    let different: std::collections::BTreeSet<&String> = drawn.words.iter().collect();
    let is_crowded = |(index, (area, _)): (usize, &&(Rect, String))| {
        drawn.discs.iter().any(|(center, radius)| area.distance(*center) < radius + clearance)
            || labels[..index].iter().any(|(other, _)| area.inflated(clearance).overlaps(*other))
    };
    let faults = [
        (labels.len() > if is_phone { 2 } else { 4 }, "too many"),
        (different.len() > 2, "too many different ones"),
        (labels.iter().filter(|(_, class)| class.contains("tally")).count() > 1, "two counters"),
        (is_free && labels.iter().enumerate().any(is_crowded), "too close"),
    ];
    faults.into_iter().find(|(is_wrong, _)| *is_wrong).map(|(_, fault)| format!("{fault}: {:?}", drawn.words))
}

/// Checks the picture in each size.
fn check_sizes(page: &mut Page, moment: &str) {
    let has_rows = page.screen.plan.as_ref().is_some_and(|plan| plan.has_logs());
    let check = |(width, height, is_in_rows)| {
        let resize = if is_in_rows { stage::Command::ResizeRows } else { stage::Command::Resize };
        update(page, Command::Stage(resize(width, height)));
        let case = format!("{moment}, {width}×{height}");
        let picture = drawn(page);
        let Drawn { plates, discs, font_sizes, .. } = &picture;
        let layout = layout(StageInputs::of(&page.view_context().for_feature()));
        let (scale, least) =
            (f64::from(width) / layout.view.size.x, if page.player.shows.to_class { 18.0 } else { 12.0 });
        assert!(!discs.is_empty() && font_sizes.iter().all(|size| least <= size * scale), "{case}");
        let moment = page.player.run.moment();
        if let Some(fault) = fault_of_labels(&picture, 6.0 / scale, width < 440, page.player.is_free()) {
            panic!("{case}, {moment:?}: {fault}");
        }
        for (index, (area, class)) in plates.iter().enumerate() {
            assert!(layout.view.contains(*area), "{case}: {class} is cut off");
            let covered = discs.iter().filter(|(center, radius)| area.distance(*center) < *radius).count();
            assert_eq!(covered, 0, "{case}: {class} is on a server or a client");
            for (other, other_class) in &plates[..index] {
                assert!(!area.overlaps(*other), "{case}: {class} is on {other_class}");
            }

            let counts = class.contains("tally");
            assert!(!(counts && page.player.waits_for_answer()), "{case}: {class} answers the question");
        }
    };
    let in_rows = has_rows.then_some((382, 380, true));
    SIZES.into_iter().map(|(width, height)| (width, height, false)).chain(in_rows).for_each(check);
}

fn check_lesson(name: &str) {
    each_step(name, check_sizes);
}

#[test]
fn in_a_lesson_no_label_is_covered_or_cut_off() {
    [
        "election-same-candidate",
        "log-figure-7",
        "basics-6-split",
        "story-1-one-server",
        "disk-fsync",
        "read-you-answer",
    ]
    .into_iter()
    .for_each(check_lesson);
}

#[test]
#[ignore = "slow"]
fn sweep_in_every_lesson_no_label_is_covered_or_cut_off() {
    lessons::LESSONS.iter().for_each(|lesson| check_lesson(lesson.name));
}

/// Free play after a request, a split, a crash and a timeout.
fn troubled(servers: u8) -> Page {
    let mut page = page(&format!("servers={servers}&load=0"));
    until(&mut page, |page| page.player.world().leader().is_some());
    update(&mut page, Command::Stage(stage::Command::Send));
    until(&mut page, |page| {
        page.player.world().hosts().iter().all(|host| host.last_commit_index() != LogIndex::ZERO)
    });
    let leader = page.player.world().leader().unwrap();
    let others: Vec<ServerId> = ServerSet::first(servers).without(leader).iter().collect();
    update(&mut page, Command::Stage(stage::Command::Split(ServerSet::first(servers / 2))));
    page.act(sim::Action::Server(others[0], ServerAction::Crash));
    page.act(sim::Action::Server(others[others.len() - 1], ServerAction::TimeOut));
    page
}

#[test]
#[ignore = "slow"]
fn in_free_play_no_label_is_covered_or_cut_off_whether_presented_or_not() {
    for servers in [3, 5, 9] {
        let mut page = troubled(servers);
        for event in 0..6 {
            page.player.shows.to_class = event % 2 == 0;
            check_sizes(&mut page, &format!("{servers} servers, event {event}"));
            update(&mut page, Command::Time(time::Command::NextEvent));
        }
    }
}

#[test]
fn a_row_and_a_presented_ring_have_the_tear_and_restart() {
    let mut page = troubled(5);
    for (width, height, is_presenting) in [(346, 90, false), (950, 680, true)] {
        page.player.shows.to_class = is_presenting;
        update(&mut page, Command::Stage(stage::Command::Resize(width, height)));
        for part in ["class=\"tear\"", ">Restart"] {
            assert!(svg(&page).contains(part), "{width}×{height}: {part}");
        }
    }
}

/// Performs random actions and waits, and checks the picture after each. Returns the pictures at laptop size.
fn check_random_run(seed: u64) -> Vec<Drawn> {
    let servers = seed % 9 + 1;
    let mut page = page(&format!("servers={servers}&seed={seed}&load=0&paused"));
    let mut dice = raft::Dice::new(seed);
    let turn = |turn| {
        let [one, other] = [(); 2].map(|()| ServerId::new(dice.below(servers) as u8 + 1));
        let command = match dice.below(12) {
            0..3 => stage::Command::Send.into(),
            3 => stage::Command::Read.into(),
            4 => server::Command::TimeOutOne(one).into(),
            5 => server::Command::CrashOne(page.player.world().leader().unwrap_or(one)).into(),
            6 => server::Command::RestartOne(one).into(),
            7 => stage::Command::Split(page.player.smaller_side()).into(),
            8 | 9 => stage::Command::ToggleLink(one, other).into(),
            10 => look::Command::NextMessage.into(),
            _ => stage::Command::HealAll.into(),
        };
        update(&mut page, command);
        let wait = Duration::from_millis([0, 8, 20, 35, 120, 400][dice.below(6) as usize]);
        page.player.run.run_until(page.player.world().now() + wait, 5_000);
        check_sizes(&mut page, &format!("seed {seed}, turn {turn}"));
        drawn(&page)
    };
    (0..12).map(turn).collect()
}

#[test]
fn one_random_run_has_few_labels_that_keep_their_distance() {
    assert!(check_random_run(0).iter().any(|picture| !picture.words.is_empty()));
}

#[test]
#[ignore = "slow"]
fn a_random_run_has_few_labels_that_keep_their_distance_and_planted_faults_are_found() {
    let pictures: Vec<Drawn> = (0..9).flat_map(check_random_run).collect();
    assert!(
        2 * pictures.iter().filter(|picture| !picture.words.is_empty()).count() > pictures.len(),
        "most moments have a label"
    );
    let full = pictures
        .iter()
        .find(|picture| picture.words.len() > 2)
        .expect("a laptop has more labels than a phone");
    let (label, _) = *full.plates.iter().find(|(_, class)| is_label(class)).unwrap();
    let mut on_server = full.clone();
    on_server.discs.push((label.max() + vector(43.0, 0.0), 40.0));
    let mut wordy = full.clone();
    wordy.words.extend(["one".to_owned(), "more".to_owned()]);
    for (picture, is_phone) in [(full, true), (&on_server, false), (&wordy, false)] {
        assert!(fault_of_labels(picture, 6.0, is_phone, true).is_some());
    }
}

#[test]
#[ignore = "slow"]
fn sweep_a_random_run_has_few_labels_that_keep_their_distance() {
    for seed in 9..135 {
        check_random_run(seed);
    }
}

#[test]
fn a_split_vote_shows_every_vote_without_covering_anything_or_moving_a_server() {
    const PHONE: (u32, u32) = (378, 240);
    let is_split = |page: &Page| {
        let election = page.player.account().and_then(|account| account.open_election()?.election());
        let world = page.player.world();
        let has_voted = |host: &Host| host.server().is_none() || host.term() == world.highest_term();
        election.is_some_and(|election| election.standing_tie().is_some())
            && world.hosts().iter().all(has_voted)
    };
    let mut has_voter = false;
    for seed in 0..12 {
        let servers = [5, 3, 5, 4][seed % 4];
        let mut page = page(&format!("servers={servers}&seed={seed}&load=0"));
        until(&mut page, |page| page.player.world().leader().is_some());
        let leader = page.player.world().leader().unwrap();
        update(&mut page, server::Command::CrashOne(leader).into());
        update(&mut page, crate::features::cluster::Command::LineUpTimers.into());
        if seed % 4 == 2 {
            // Two of the four servers ask first, and each reaches another voter first.
            let others: Vec<ServerId> = ServerSet::first(servers).without(leader).iter().collect();
            for (candidate, far) in [(others[0], others[3]), (others[1], others[2])] {
                let [from, to] = [candidate, far].map(|server| ServerSet::from_iter([server]));
                let slow = Duration::from_millis(60);
                let latency = sim::LinkAction::SetLatency(sim::Span { min: slow, max: slow });
                page.act(sim::Action::Links(sim::Links { from, to, both_ways: false }, latency));
                page.act(sim::Action::Server(candidate, ServerAction::TimeOut));
            }
        }
        update(&mut page, Command::Stage(stage::Command::Resize(PHONE.0, PHONE.1)));
        let before = drawn(&page).discs;
        until(&mut page, is_split);
        assert_eq!(drawn(&page).discs, before, "seed {seed}");
        for (width, height) in [PHONE, (370, 330), (700, 400)] {
            update(&mut page, Command::Stage(stage::Command::Resize(width, height)));
            let svg = svg(&page);
            for host in page.player.world().hosts().iter().filter(|host| host.id() != leader) {
                let vote = host.vote().expect("every running server has voted");
                let (_, drawing) =
                    svg.split_once(&format!("data-server=\"{}\"", host.id().number())).unwrap();
                let label =
                    drawing.split("data-server").next().unwrap().split("vote\"").nth(1).unwrap_or_default();
                let is_own = vote == host.id();
                has_voter |= !is_own;
                let names_vote =
                    label.contains(&format!(" {vote}<")) || is_own && label.contains("for itself");
                assert!(names_vote, "seed {seed}, {width}×{height}: {label}");
            }
        }
        check_sizes(&mut page, &format!("seed {seed}"));
        until(&mut page, |page| page.player.world().leader().is_some());
        let svg = svg(&page);
        assert!(!svg.contains("plate vote"), "seed {seed}: {svg}");
    }
    assert!(has_voter);
}
