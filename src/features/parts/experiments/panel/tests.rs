use sim::Setup;
use trials::{Question, Survey};

use super::*;
use crate::features::experiments::curves::Diagram;
use crate::features::experiments::job::work;
use crate::features::shared::options::Options;
use crate::features::{Page, experiments, lesson, time};

/// Runs a command, with a fake worker that completes one simulated run per request.
fn act(page: &mut Page, action: impl Into<crate::features::Command>) {
    act_within(page, action, 10);
}

/// Runs a command, with a fake worker that reports having spent `ms` milliseconds on each request.
fn act_within(page: &mut Page, action: impl Into<crate::features::Command>, ms: u64) {
    let mut effects = Vec::new();
    page.update(action, &mut effects);
    while let Some(SideEffect::Request(request, text)) = effects.pop() {
        let answer = work(&text, || true);
        page.update(Command::Experiments(experiments::Command::Answered(request, answer, ms)), &mut effects);
    }
}

#[test]
#[ignore = "slow"]
fn the_panel_measures_the_same_as_the_terminal() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    act(&mut page, experiments::Command::ChooseQuestion(Question::Commit));
    assert!(page.state::<experiments::State>().survey.is_none());
    act(&mut page, experiments::Command::Measure);
    let mut survey = Survey::new(Question::Commit, page.player.world().setup(), 200);
    while let Some(trial) = survey.next() {
        survey.note(trial.run());
    }
    let measured = page.state::<experiments::State>().survey.as_ref().expect("it is measured");
    assert_eq!(measured.table(), survey.table());
    assert_eq!(Diagram::new(measured), Diagram::new(&survey));
    assert_eq!(survey.base().seed, Setup::default().seed);
}

#[test]
#[ignore = "slow"]
fn the_panel_measures_the_cluster_on_the_screen() {
    let mut page = after(3, 300);
    let far = sim::LinkAction::SetLatency(sim::Span::millis(175, 175));
    page.act(sim::Action::Links(sim::Links::ALL, far));
    act(&mut page, experiments::Command::ChooseQuestion(Question::Commit));
    act(&mut page, experiments::Command::Measure);
    let table = page.state::<experiments::State>().survey.as_ref().expect("it is measured").table();
    let wait = &table[1][2];
    let ms: Option<u64> = wait.strip_suffix(" ms").and_then(|wait| wait.parse().ok());
    assert!(ms.is_some_and(|ms| 350 < ms), "there and back takes 350 ms: {table:?}");
}

#[test]
fn a_search_finds_a_violation_and_opens_its_evidence() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    act(&mut page, experiments::Command::ChooseFlaw(Some(Flaw::VoteTwice)));
    act(&mut page, experiments::Command::Search);
    assert!(
        search_summary(&page.view_context().for_feature()).contains("Found after"),
        "{}",
        search_summary(&page.view_context().for_feature())
    );
    let action_lines =
        action_lines(page.state::<experiments::State>().search.found.as_ref().expect("it was found"));
    assert!((1..10).contains(&action_lines.len()), "{action_lines:?}");
    act(&mut page, experiments::Command::WatchFound);
    while page.player.is_under_way() {
        page.update(Command::Time(time::Command::Pass(16_000)), &mut Vec::new());
    }
    assert!(!page.player.run.judges().violations().is_empty(), "{}", page.player.run.scenario());
    assert!(page.player.inspection.spotlight.evidence().is_some());
}

#[test]
fn a_search_describes_the_violation_of_the_shortened_run() {
    for flaw in [Flaw::VoteTwice, Flaw::SkipElectionRestriction] {
        let mut page = Page::new(&Options::default(), 1, Vec::new());
        act(&mut page, experiments::Command::ChooseFlaw(Some(flaw)));
        act(&mut page, experiments::Command::Search);
        let found = page.state::<experiments::State>().search.found.as_ref().expect("it was found");
        let violations = experiment::run(&found.scenario, &mut |_, _| {}).expect("it runs").violations;
        let summary = search_summary(&page.view_context().for_feature());
        let is_described = |verdict| summary.contains(&scenario::narrate_verdict(verdict).detail);
        assert!(violations.iter().any(is_described), "{summary}");
    }
}

#[test]
fn the_chance_that_the_leader_leads_rises_at_one_event() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    while page.player.world().leader().is_none() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    act(&mut page, experiments::Command::Decide);
    let words = decision_summary(&page.view_context().for_feature());
    assert!(words.starts_with("The outcome was decided at the beginning"), "{words}");
    let leader = page.player.world().leader().unwrap();
    page.act(sim::Action::Server(leader, sim::ServerAction::Crash));
    while page.player.world().leader().is_none() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    act(&mut page, experiments::Command::Decide);
    let words = decision_summary(&page.view_context().for_feature());
    assert!(words.starts_with("At 0.") && words.contains(" leads from "), "{words}");
    assert!(20 < page.state::<experiments::State>().chances(&page.player).len());
    act(&mut page, experiments::Command::ToDecision);
    let step = page.state::<experiments::State>().decision.as_ref().unwrap().chances.step().unwrap();
    assert_eq!(page.player.run.moment(), step[1].moment);
}

#[test]
fn random_faults_keep_coming_while_time_passes() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    act(&mut page, experiments::Command::StartFaults);
    let frame = Command::Time(time::Command::Pass(100_000));
    for _ in 0..10_000 {
        page.update(frame.clone(), &mut Vec::new());
    }
    let actions = page.player.run.history().actions(page.player.run.branch().id()).unwrap();
    assert!(10 < actions.len(), "{}", actions.len());
    act(&mut page, experiments::Command::StopFaults);
    assert!(
        page.state::<experiments::State>().faults.is_none()
            && page.player.run.judges().violations().is_empty()
    );
}

#[test]
fn everything_that_can_happen_from_here_is_visited() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    let text = "servers 3\nflaw vote-twice\nelect S1 with S2\npause S1";
    let open = lesson::Command::OpenText(text.into());
    page.update(open, &mut Vec::new());
    while !page.player.run.director().has_ended() {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    for (limit, max) in [1, 0, 0].into_iter().enumerate() {
        act(&mut page, experiments::Command::SetLimit(limit, max));
    }
    act(&mut page, experiments::Command::Explore);
    let safe = exploration_summary(&page.view_context().for_feature());
    let found = "Within these limits, no guarantee can be broken. S2 and S3 can be elected.";
    assert!(safe.ends_with(found), "{safe}");
    act(&mut page, experiments::Command::SetLimit(2, 1));
    act(&mut page, experiments::Command::Explore);
    let broken = exploration_summary(&page.view_context().for_feature());
    assert!(broken.starts_with("Election Safety can be broken in "), "{broken}");
    let Some((Explored { end: Some(ExploreEnd::Broken(_, story)), .. }, _)) =
        page.state::<experiments::State>().explored(&page.player)
    else {
        panic!("{broken}")
    };
    assert!(story.iter().any(|line| line.contains("crashes and restarts")), "{story:?}");
}

/// A page in free play whose cluster has processed this many events.
fn after(servers: u8, events: u32) -> Page {
    let load = Some(raft::Duration::from_millis(250));
    let mut page = Page::new(&Options { servers, load, ..Options::default() }, 1, Vec::new());
    for _ in 0..events {
        page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    }
    page
}

#[test]
#[ignore = "slow"]
fn the_first_click_finds_out_who_can_be_elected_from_here() {
    let (three, five) = ("S1, S2 and S3", "S1, S2, S3, S4 and S5");
    for (servers, events, who) in [(3, 0, three), (3, 200, three), (5, 0, five)] {
        let mut page = after(servers, events);
        act_within(&mut page, experiments::Command::Explore, 50);
        let found = format!("Within these limits, no guarantee can be broken. {who} can be elected.");
        let (words, limits) = (
            exploration_summary(&page.view_context().for_feature()),
            page.state::<experiments::State>().limits(),
        );
        assert!(words.ends_with(&found), "{servers} servers after {events} events: {words}");
        assert!([1, 1, 0] <= limits, "more than one timeout was tried: {limits:?}");
    }
}

#[test]
#[ignore = "slow"]
fn the_first_click_breaks_a_property_if_a_flaw_is_on() {
    let mut page = after(3, 200);
    let flaw = sim::Setting::Flaw(Flaw::VoteTwice, true);
    page.act(sim::Action::Set(flaw));
    act(&mut page, experiments::Command::Explore);
    let words = exploration_summary(&page.view_context().for_feature());
    assert!(words.starts_with("Election Safety can be broken in "), "{words}");
}

#[test]
#[ignore = "slow"]
fn what_an_english_worker_finds_is_told_in_the_language_of_the_page() {
    use experiments::Command::{Answered, ChooseFlaw, Explore, Search};
    let mut page = after(3, 200);
    page.act(sim::Action::Set(sim::Setting::Flaw(Flaw::VoteTwice, true)));
    language::install_texts(&[
        ("\x10 crashes and restarts", "\x10 崩溃并重启"),
        ("\x10 is broken", "\x10被破坏"),
    ]);
    for command in [Explore, ChooseFlaw(Some(Flaw::VoteTwice)), Search] {
        let mut effects = Vec::new();
        page.update(command, &mut effects);
        while let Some(SideEffect::Request(request, text)) = effects.pop() {
            let answer = language::in_english(|| work(&text, || true));
            page.update(Answered(request, answer, 10), &mut effects);
        }
    }
    let explored = format!("{:?}", page.state::<experiments::State>().explored(&page.player));
    assert!(explored.contains("崩溃并重启"), "{explored}");
    let found = search_summary(&page.view_context().for_feature());
    assert!(found.contains("被破坏"), "{found}");
}

#[test]
fn a_search_of_a_large_cluster_ends_with_what_is_certain() {
    let mut page = after(9, 300);
    act_within(&mut page, experiments::Command::Explore, 1_000);
    let words = exploration_summary(&page.view_context().for_feature());
    assert!(words.contains(" steps away. None of them breaks a guarantee."), "{words}");
    assert_eq!(page.state::<experiments::State>().task, None);
}

#[test]
fn a_result_says_from_when_on_it_holds_and_disappears_when_the_servers_change() {
    let mut page = after(3, 200);
    act_within(&mut page, experiments::Command::Explore, 1_000);
    let words = exploration_summary(&page.view_context().for_feature());
    let at = text::seconds(page.player.world().now());
    page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    assert_eq!(exploration_summary(&page.view_context().for_feature()), format!("From {at} s on: {words}"));
    let flaw = sim::Setting::Flaw(Flaw::VoteTwice, true);
    page.act(sim::Action::Set(flaw));
    assert_eq!(exploration_summary(&page.view_context().for_feature()), "");
}

#[test]
fn a_screen_reader_hears_the_start_the_end_and_little_in_between() {
    let mut page = Page::new(&Options::default(), 1, Vec::new());
    let mut announced = vec![announcement(&page.view_context().for_feature())];
    let mut record = |page: &Page| {
        let announcement = announcement(&page.view_context().for_feature());
        if announced.last().is_some_and(|last| last.1 != announcement.1) {
            announced.push(announcement);
        }
    };
    let mut effects = Vec::new();
    page.update(Command::Experiments(experiments::Command::Search), &mut effects);
    record(&page);
    // Correct Raft breaks no guarantee, so the search goes on until the visitor stops it.
    for _ in 0..240 {
        let Some(SideEffect::Request(request, _)) = effects.pop() else { panic!("it goes on") };
        let answer = "nothing 10 5000 0".to_owned();
        page.update(Command::Experiments(experiments::Command::Answered(request, answer, 125)), &mut effects);
        record(&page);
    }
    page.update(Command::Experiments(experiments::Command::StopMeasuring), &mut effects);
    record(&page);
    let announced: Vec<String> = announced.into_iter().map(|(words, _)| words).collect();
    let so_far = ["1,200 runs with 600,000 events", "2,400 runs with 1,200,000 events"];
    let so_far = so_far.map(|so_far| format!("{so_far}, and no violation."));
    let now_and_then = so_far.each_ref().map(|so_far| format!("Searching. {so_far}"));
    assert_eq!(announced, ["", "Searching. ", &now_and_then[0], &now_and_then[1], &so_far[1]]);
}
