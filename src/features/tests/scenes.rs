use super::*;
use crate::features::tests::{texts, update, visit};
use crate::features::{cluster, lesson, look, server, share, stage, time};

const S2: ServerId = ServerId::new(2);

fn click(page: &mut Page, server: ServerId) {
    update(page, Command::Look(look::Command::Select(server)));
}

fn crash(page: &mut Page, server: ServerId) {
    click(page, server);
    update(page, server::Command::Do(sim::ServerAction::Crash));
}

fn route(page: &Page) -> Route {
    page.screen.route(&page.player)
}

fn open(page: &mut Page, lesson: &'static str) {
    update(page, Command::Lesson(lesson::Command::Open(lesson)));
}

fn first_visit() -> Page {
    let mut page = visit("load=250");
    page.welcome();
    page
}

#[test]
fn the_first_visit_shows_a_value_on_all_servers_and_heartbeats() {
    let mut page = first_visit();
    assert_eq!((page.player.scene, page.player.is_moving()), (Scene::Welcome, true));
    assert!(page.player.world().leader().is_some() && page.player.world().setup().load_interval.is_none());
    for host in page.player.world().hosts() {
        assert_eq!(host.key_value().iter().map(|(_, value)| value).collect::<Vec<_>>(), [7]);
    }
    update(&mut page, Command::Look(look::Command::ReduceMotion(true)));
    assert!(!page.player.is_moving(), "the first view only moves for those who like it");
}

#[test]
fn on_the_start_page_a_click_crashes_a_server_and_the_next_one_restarts_it() {
    let mut page = first_visit();
    for runs in [false, true] {
        click(&mut page, S2);
        assert_eq!(
            (route(&page), page.player.world().server(S2).is_some()),
            (Route::Scene(Scene::Welcome), runs)
        );
        assert!(page.player.selection().is_none() && page.player.is_moving());
    }
}

#[test]
fn free_play_on_the_site_opens_without_its_tools() {
    let mut page = first_visit();
    page.screen.location.site = Some("/".to_owned());
    update(&mut page, look::Command::Play);
    assert_eq!((route(&page), page.screen.detail(&page.player)), (Route::Playground, Detail::Logs));
}

#[test]
fn the_playground_has_no_client_but_the_visitor_even_with_the_tools() {
    let mut page = first_visit();
    open(&mut page, "log-figure-8");
    for command in [look::Command::Play, look::Command::ShowTools] {
        update(&mut page, command);
        assert_eq!((page.player.world().hosts().len(), page.player.world().setup().load_interval), (5, None));
    }
}

#[test]
fn the_drawer_opens_and_closes_without_losing_the_place_in_a_lesson() {
    let mut page = visit("scenario=basics-1-crash");
    while !page.player.waits_for_answer() {
        update(&mut page, lesson::Command::Next);
    }
    let place = |page: &Page| {
        (page.player.run.moment(), page.player.sentence(), page.player.waits_for_answer(), route(page))
    };
    let before = place(&page);
    for (command, detail) in
        [(page.key("W").unwrap(), Detail::Tools), (look::Command::HideTools.into(), Detail::Values)]
    {
        update(&mut page, command);
        assert_eq!((place(&page), page.screen.detail(&page.player)), (before, detail));
    }
}

#[test]
#[ignore = "slow"]
fn every_place_has_an_address_of_its_own_that_leads_there() {
    for place in Route::all().into_iter().filter(|place| *place != Route::Help) {
        assert_eq!(Route::parse(&place.path()), Some(place));
        // The *Why* tab is open by default, so its route is the same as the route of the plain playground.
        let reached = if place == Route::Tool(Tab::Why) { Route::Playground } else { place };
        assert_eq!(route(&visit(&format!("at={}", place.path()))), reached);
        let mut page = first_visit();
        update(&mut page, place.command());
        assert_eq!(route(&page), reached);
    }
}

#[test]
fn a_lesson_opens_at_its_first_step_without_tools_unless_the_host_page_names_panels() {
    let opens = |query| {
        let page = visit(query);
        (page.player.sentence(), page.screen.detail(&page.player))
    };
    assert_eq!(opens("scenario=log-figure-8"), (Some(0), Detail::Logs));
    assert_eq!(opens("scenario=log-figure-8&panels=all"), (None, Detail::Tools));
}

#[test]
fn share_offers_the_short_address_until_the_visitor_changes_the_run() {
    for path in ["learn/log-figure-8/", "playground/"] {
        let mut page = visit(&format!("at={path}"));
        page.screen.location.site = Some("https://raft.example/".to_owned());
        let copied = |page: &mut Page| {
            update(page, share::Command::Open);
            update(page, share::Command::Packed("https://raft.example/#r1.long".to_owned()));
            let effects = update(page, share::Command::CopyLink);
            update(page, share::Command::Close);
            effects
        };
        let query = if page.player.is_free_play() { "?seed=1" } else { "" };
        assert_eq!(copied(&mut page), [SideEffect::Copy(format!("https://raft.example/{path}{query}"))]);
        update(&mut page, stage::Command::Send);
        assert_eq!(copied(&mut page), [SideEffect::Copy("https://raft.example/#r1.long".to_owned())]);
    }
}

#[test]
fn a_task_shows_only_the_actions_that_it_needs_and_an_action_lets_time_run() {
    let mut page = visit("scenario=task-snapshot");
    while !page.player.is_hands_on_task() {
        update(&mut page, lesson::Command::Next);
    }
    update(&mut page, time::Command::Pause);
    click(&mut page, S2);
    let menu = texts(page.view_context().feature_view(LazyFeature::Inside, &Callback::noop()));
    let has = |label| menu.iter().any(|text| text == label);
    assert_eq!(
        ["Crash", "Compact to a snapshot", "Request", "Time out", "More"].map(has),
        [true, true, true, false, false]
    );
    crash(&mut page, S2);
    assert!(page.player.is_playing());
}

#[test]
fn a_click_on_a_server_answers_a_question_about_servers() {
    let mut page = first_visit();
    open(&mut page, "basics-3-leader");
    assert_eq!(page.player.scene, Scene::Frame);
    while !page.player.waits_for_answer() {
        update(&mut page, Command::Lesson(lesson::Command::Next));
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    click(&mut page, S2);
    assert!(!page.player.waits_for_answer() && page.player.world().server(S2).is_some());
}

#[test]
fn lessons_beyond_the_basics_show_terms_and_logs() {
    let mut page = first_visit();
    open(&mut page, "basics-1-crash");
    assert!(
        page.screen.detail(&page.player) == Detail::Values
            && !page.screen.visible(&page.player).shows(Panel::Tab(Tab::Logs))
    );
    open(&mut page, "log-figure-8");
    assert!(
        page.screen.detail(&page.player) == Detail::Logs
            && page.screen.visible(&page.player).shows(Panel::Tab(Tab::Logs))
    );
    assert!(!page.screen.visible(&page.player).shows(Panel::Tab(Tab::World)));
}

#[test]
fn the_solution_of_a_goal_is_played_only_if_the_reader_asks() {
    let mut page = first_visit();
    open(&mut page, "basics-8-your-turn");
    let show_me = Command::Lesson(lesson::Command::ShowMe);
    while !page.player.is_hands_on_task() {
        let next = Command::from(page.next_without_answer());
        update(&mut page, next);
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    let crashed =
        |page: &Page| page.player.world().hosts().iter().filter(|host| host.server().is_none()).count();
    for _ in 0..100 {
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    assert_eq!((crashed(&page), page.player.is_moving()), (0, true), "it is the reader's turn");
    crash(&mut page, S2);
    update(&mut page, show_me);
    while page.player.has_next_step() {
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    assert_eq!(crashed(&page), 3, "the reader's own crash is undone");
}

#[test]
fn in_the_readers_turn_a_crash_of_the_leader_lets_time_pass() {
    let mut page = first_visit();
    open(&mut page, "basics-8-your-turn");
    while !page.player.is_hands_on_task() {
        let next = Command::from(page.next_without_answer());
        update(&mut page, next);
        update(&mut page, time::Command::Pass(100_000));
    }
    update(&mut page, time::Command::Pause);
    let leader = page.player.world().leader().expect("the lesson has elected one");
    crash(&mut page, leader);
    for _ in 0..300 {
        update(&mut page, time::Command::Pass(100_000));
    }
    assert!(page.player.world().leader().is_some_and(|next| next != leader));
}

#[test]
fn a_cluster_of_another_size_keeps_the_seed_and_the_load() {
    let mut page = visit("load=250");
    update(&mut page, cluster::Command::Resize(9));
    let setup = page.player.world().setup();
    assert_eq!((page.player.world().hosts().len(), setup.seed), (9, first_visit().player.seed()));
    assert_eq!(setup.load_interval, Some(Duration::from_millis(250)));
}
