use super::*;
use crate::features::tests::{page, update};
use crate::features::{cluster, lesson, look, time, world};

const S2: ServerId = ServerId::new(2);

fn show(page: &mut Page, scene: Scene) -> Vec<SideEffect> {
    update(page, Command::Look(look::Command::Show(scene)))
}

fn click(page: &mut Page, server: ServerId) {
    update(page, Command::Look(look::Command::Select(server)));
}

fn open(page: &mut Page, lesson: &'static str) {
    update(page, Command::Lesson(lesson::Command::Open(lesson)));
}

fn first_visit() -> Page {
    let mut page = page("load=250");
    page.welcome();
    page
}

#[test]
fn the_first_visit_shows_a_value_on_all_servers_and_heartbeats() {
    let mut page = first_visit();
    assert_eq!((page.scene, page.is_moving()), (Scene::Welcome, true));
    assert!(page.world().leader().is_some() && page.world().setup().load_interval.is_none());
    for host in page.world().hosts() {
        assert_eq!(host.key_value().iter().map(|(_, value)| value).collect::<Vec<_>>(), [7]);
    }
    click(&mut page, S2);
    assert!(page.world().server(S2).is_some(), "nothing else happens before the visitor wants to play");
    update(&mut page, Command::Look(look::Command::ReduceMotion(true)));
    assert!(!page.is_moving(), "the first view only moves for those who like it");
}

#[test]
fn a_click_crashes_and_restarts_a_server_while_beginners_play() {
    let mut page = first_visit();
    show(&mut page, Scene::Simple);
    assert!(page.is_moving());
    click(&mut page, S2);
    assert!(page.world().server(S2).is_none());
    click(&mut page, S2);
    assert!(page.world().server(S2).is_some() && page.selection.is_none());
}

#[test]
fn the_next_visit_begins_where_the_last_one_ended() {
    let mut first = first_visit();
    for (scene, moves) in [(Scene::Simple, true), (Scene::Lessons, false), (Scene::Full, true)] {
        let out = show(&mut first, scene);
        let Some(SideEffect::SavePreferences(preferences)) = out.first() else { panic!("{out:?}") };
        let mut next = page("");
        next.restore_preferences(preferences);
        next.welcome();
        assert_eq!((next.scene, next.is_moving()), (scene, moves));
    }
}

#[test]
fn clients_send_requests_with_all_tools_on_the_first_visit_as_on_later_ones() {
    let interval = |page: &Page| page.world().setup().load_interval;
    let later = page("load=250");
    assert!(interval(&later).is_some());
    let mut at_once = first_visit();
    show(&mut at_once, Scene::Full);
    let mut after_playing = first_visit();
    show(&mut after_playing, Scene::Simple);
    click(&mut after_playing, S2);
    assert_eq!(interval(&after_playing), None, "beginners send each request themselves");
    show(&mut after_playing, Scene::Full);
    let mut after_a_lesson = first_visit();
    open(&mut after_a_lesson, "basics-1-crash");
    show(&mut after_a_lesson, Scene::Full);
    update(&mut after_a_lesson, Command::Lesson(lesson::Command::Leave));
    for page in [&at_once, &after_playing, &after_a_lesson] {
        assert_eq!((interval(page), page.can_undo()), (interval(&later), page.world().server(S2).is_none()));
    }
    // They stay off after the visitor has stopped them.
    update(&mut at_once, Command::World(world::Command::LoadOff));
    show(&mut at_once, Scene::Simple);
    show(&mut at_once, Scene::Full);
    assert_eq!(interval(&at_once), None);
}

#[test]
fn beginners_open_panels_only_with_all_tools() {
    let mut page = first_visit();
    let world = Command::Look(look::Command::Open(Tab::World));
    for scene in [Scene::Welcome, Scene::Lessons, Scene::Simple] {
        show(&mut page, scene);
        assert_eq!((page.availability(&world), page.key("W")), (Availability::Hidden, None), "{scene:?}");
    }
    show(&mut page, Scene::Full);
    assert_eq!(page.availability(&world), Availability::Enabled);
}

#[test]
fn a_click_on_a_server_answers_a_question_about_servers() {
    let mut page = first_visit();
    open(&mut page, "basics-3-leader");
    assert_eq!(page.scene, Scene::Simple);
    while !page.waits_for_answer() {
        update(&mut page, Command::Lesson(lesson::Command::Next));
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    click(&mut page, S2);
    assert!(!page.waits_for_answer() && page.world().server(S2).is_some());
}

#[test]
fn lessons_beyond_the_basics_show_terms_and_logs() {
    let mut page = first_visit();
    open(&mut page, "basics-1-crash");
    assert!(page.is_plain() && !page.screen.visible(&page).shows(Panel::Tab(Tab::Logs)));
    open(&mut page, "log-figure-8");
    assert!(!page.is_plain() && page.screen.visible(&page).shows(Panel::Tab(Tab::Logs)));
    assert!(!page.screen.visible(&page).shows(Panel::Tab(Tab::World)));
}

#[test]
fn the_solution_of_a_goal_is_played_only_if_the_reader_asks() {
    let mut page = first_visit();
    open(&mut page, "basics-8-your-turn");
    let show_me = Command::Lesson(lesson::Command::ShowMe);
    while !page.is_hands_on_task() {
        let next = Command::from(page.next_without_answer());
        update(&mut page, next);
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    let crashed = |page: &Page| page.world().hosts().iter().filter(|host| host.server().is_none()).count();
    for _ in 0..100 {
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    assert_eq!((crashed(&page), page.is_moving()), (0, true), "it is the reader's turn");
    click(&mut page, S2);
    update(&mut page, show_me);
    while page.has_next_step() {
        update(&mut page, Command::Time(time::Command::Pass(100_000)));
    }
    assert_eq!(crashed(&page), 3, "the reader's own crash is undone");
}

#[test]
fn in_the_readers_turn_a_click_on_the_leader_lets_time_pass() {
    let mut page = first_visit();
    open(&mut page, "basics-8-your-turn");
    while !page.is_hands_on_task() {
        let next = Command::from(page.next_without_answer());
        update(&mut page, next);
        update(&mut page, time::Command::Pass(100_000));
    }
    update(&mut page, time::Command::Pause);
    let leader = page.world().leader().expect("the lesson has elected one");
    click(&mut page, leader);
    for _ in 0..300 {
        update(&mut page, time::Command::Pass(100_000));
    }
    assert!(page.world().leader().is_some_and(|next| next != leader));
}

#[test]
fn the_hint_leaves_after_the_first_action_with_all_tools() {
    let mut page = first_visit();
    show(&mut page, Scene::Simple);
    click(&mut page, S2);
    show(&mut page, Scene::Full);
    assert!(!page.features.look.has_acted, "here a click does something else");
    click(&mut page, S2);
    update(&mut page, look::Command::Close);
    assert!(page.features.look.has_acted);
}

#[test]
fn a_cluster_of_another_size_keeps_the_seed_and_the_load() {
    let mut page = first_visit();
    show(&mut page, Scene::Full);
    update(&mut page, cluster::Command::Resize(7));
    let setup = page.world().setup();
    assert_eq!((page.world().hosts().len(), setup.seed), (7, first_visit().seed()));
    assert_eq!(setup.load_interval, Some(Duration::from_millis(250)));
}
