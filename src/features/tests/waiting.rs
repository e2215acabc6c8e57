use std::pin::pin;
use std::task::{Context, Waker};

use player::LogCell;
use sim::ServerAction;

use crate::features::loading::{self, DownloadFailure};
use crate::features::prelude::*;
use crate::features::shared::options::Options;
use crate::features::{ARRIVED, Page, all, console, help, lesson, look, server, time};

/// Creates a page on which only the main bundle and the views have loaded, and no other lazy chunks.
fn first_file(query: &str) -> Page {
    ARRIVED.with(|arrived| arrived.iter().for_each(|part| part.set(None)));
    Page::new(&Options::parse(query).0, 1, Vec::new())
}

fn update(page: &mut Page, command: impl Into<Command>) -> Vec<SideEffect> {
    let mut effects = Vec::new();
    page.update(command, &mut effects);
    effects
}

/// Ends the download of a lazy chunk with `result`.
fn end(page: &mut Page, part: Part, result: Result<(), DownloadFailure>) {
    if result.is_ok() {
        assert!(pin!(part.load()).poll(&mut Context::from_waker(Waker::noop())).is_ready());
    }
    update(page, loading::Command::Ended(Need::Part(part), result));
}

/// Ends all downloads with `result`, including any further downloads that they trigger. Returns the lazy chunks that were requested.
fn download(page: &mut Page, result: Result<(), DownloadFailure>) -> Vec<Part> {
    let mut parts = Vec::new();
    while let needs @ [_, ..] = &page.start_downloads()[..] {
        for need in needs {
            let Need::Part(part) = *need else { panic!("all lessons are in this build") };
            end(page, part, result);
            parts.push(part);
        }
    }
    parts
}

#[test]
fn a_lesson_and_free_play_need_no_part() {
    for query in ["", "scenario=log-figure-8", "scenario=basics-1-crash"] {
        assert_eq!(first_file(query).start_downloads(), [], "{query}");
    }
}

#[test]
fn no_lesson_needs_a_part_for_its_first_step() {
    for lesson in lessons::LESSONS {
        let mut page = with_views(Views::Lesson, &format!("scenario={}", lesson.name));
        assert_eq!(page.start_downloads(), [], "{}", lesson.name);
    }
}

/// Creates a page on which only the main bundle and the group of views `own` have loaded.
fn with_views(own: Views, query: &str) -> Page {
    for views in [Views::Lesson, Views::Playing, Views::Details, Views::Drawer] {
        views.set_arrived(views == own);
    }
    first_file(query)
}

#[test]
fn free_play_needs_only_its_own_views() {
    assert_eq!(with_views(Views::Playing, "").start_downloads(), []);
}

#[test]
fn a_command_that_leads_to_the_other_kind_of_screen_waits_for_its_views() {
    let ways: [(Views, &str, Command, Views); 4] = [
        (Views::Playing, "", lesson::Command::Open("election-first").into(), Views::Lesson),
        (Views::Playing, "", lesson::Command::OpenText("say Hello.".to_owned()).into(), Views::Lesson),
        (Views::Lesson, "scenario=election-first", lesson::Command::Leave.into(), Views::Playing),
        (Views::Lesson, "scenario=election-first", look::Command::Play.into(), Views::Playing),
    ];
    for (own, query, command, other) in ways {
        let mut page = with_views(own, query);
        update(&mut page, command.clone());
        assert_eq!(page.player.has_scenario(), own == Views::Lesson, "{command:?}");
        assert_eq!(page.start_downloads(), [Need::Views(other)], "{command:?}");
        other.set_arrived(true);
        update(&mut page, loading::Command::Ended(Need::Views(other), Ok(())));
        assert_eq!(page.player.has_scenario(), other == Views::Lesson, "{command:?}");
    }
}

#[test]
fn a_screen_that_no_command_has_announced_downloads_its_views() {
    let mut page = with_views(Views::Lesson, "scenario=election-first");
    page.change(Player::leave_scenario);
    assert!(page.awaits_views());
    assert_eq!(page.start_downloads(), [Need::Views(Views::Playing)]);
}

/// Advances through a lesson until `is_there` returns true.
fn play_until(page: &mut Page, is_there: fn(&Player) -> bool) {
    while !is_there(&page.player) {
        assert!(page.player.has_next_step());
        update(page, lesson::Command::Next);
        update(page, time::Command::Pass(16_667));
    }
}

#[test]
fn a_question_fetches_the_part_for_its_answer_without_waiting_for_it() {
    let mut page = first_file("scenario=log-figure-8");
    play_until(&mut page, Player::waits_for_answer);
    assert!(!page.is_loading());
    assert_eq!(download(&mut page, Ok(())), [Part::Cards]);
}

#[test]
fn if_a_question_cannot_fetch_that_part_the_answer_is_shown_and_tries_again() {
    let mut page = first_file("scenario=log-figure-8");
    play_until(&mut page, Player::waits_for_answer);
    assert_eq!(download(&mut page, Err(DownloadFailure::Network)), [Part::Cards]);
    assert!(!page.has_failed_to_load());
    update(&mut page, lesson::Command::ShowMe);
    play_until(&mut page, Player::is_at_decision);
    assert!(page.is_loading());
    assert_eq!(download(&mut page, Ok(())), [Part::Cards]);
}

#[test]
fn the_first_move_of_a_task_fetches_the_part_for_its_replay_which_waits_for_it() {
    let mut page = first_file("scenario=election-silence");
    play_until(&mut page, Player::is_hands_on_task);
    assert_eq!(page.start_downloads(), []);
    page.act(sim::Action::Server(ServerId::new(2), ServerAction::Crash));
    assert!(!page.is_loading());
    assert_eq!(download(&mut page, Err(DownloadFailure::Network)), [Part::Cards]);
    update(&mut page, lesson::Command::ShowMe);
    play_until(&mut page, |player| player.replay_offer().is_some());
    update(&mut page, lesson::Command::Next);
    assert!(page.is_loading() && !page.player.is_replaying_moves());
    assert_eq!(download(&mut page, Ok(())), [Part::Cards]);
    assert!(page.player.is_replaying_moves());
}

#[test]
fn a_question_for_beginners_needs_no_part() {
    let mut page = first_file("scenario=basics-1-crash");
    play_until(&mut page, Player::waits_for_answer);
    assert_eq!(page.start_downloads(), []);
    update(&mut page, lesson::Command::ShowMe);
    play_until(&mut page, Player::is_at_decision);
    assert_eq!(page.start_downloads(), []);
}

#[test]
fn a_selected_entry_needs_the_cards_unless_the_logs_are_hidden() {
    for (query, parts) in [("", &[Part::Cards][..]), ("panels=caption", &[])] {
        let mut page = first_file(query);
        let cell = LogCell { server: ServerId::new(1), index: None };
        page.change(|player| player.select_cell(Some(cell)));
        assert_eq!(download(&mut page, Ok(())), parts, "{query}");
    }
}

#[test]
fn a_panel_opens_when_its_part_has_arrived_and_the_cluster_works_meanwhile() {
    let mut page = first_file("");
    update(&mut page, look::Command::Open(Tab::World));
    update(&mut page, look::Command::Select(ServerId::new(1)));
    update(&mut page, server::Command::Do(ServerAction::Crash));
    assert!(
        page.is_loading()
            && page.screen.tab == Tab::Why
            && page.player.world().server(ServerId::new(1)).is_none()
    );
    assert_eq!(download(&mut page, Ok(())), [Part::Panels, Part::Inside]);
    assert!(!page.is_loading() && page.screen.tab == Tab::World);
}

#[test]
fn the_view_that_was_chosen_last_is_open_whatever_arrives_first() {
    let mut page = first_file("");
    for tab in [Tab::World, Tab::Scenario, Tab::Why] {
        update(&mut page, look::Command::Open(tab));
    }
    for part in [Part::Cards, Part::Library, Part::Panels] {
        end(&mut page, part, Ok(()));
    }
    assert_eq!(page.screen.tab, Tab::Why);
}

#[test]
fn a_second_click_while_waiting_does_not_close_the_dialog_again() {
    let mut page = first_file("");
    update(&mut page, help::Command::Toggle);
    update(&mut page, help::Command::Toggle);
    download(&mut page, Ok(()));
    assert!(page.screen.has_any_dialog());
}

#[test]
fn no_dialog_hides_the_wait() {
    let mut page = first_file("");
    update(&mut page, help::Command::Toggle);
    download(&mut page, Ok(()));
    update(&mut page, look::Command::Show(Scene::Lessons));
    assert!(page.is_holding() && !page.screen.has_any_dialog());
}

#[test]
fn after_a_failure_nothing_is_downloaded_until_the_visitor_tries_again() {
    let mut page = first_file("");
    update(&mut page, look::Command::Open(Tab::World));
    assert_eq!(download(&mut page, Err(DownloadFailure::Network)), [Part::Panels]);
    assert!(
        page.has_failed_to_load()
            && page.availability(&loading::Command::Reload.into()) == Availability::Hidden
    );
    update(&mut page, loading::Command::Retry);
    download(&mut page, Ok(()));
    assert!(!page.has_failed_to_load() && page.screen.tab == Tab::World);
}

#[test]
fn a_command_whose_download_has_failed_runs_when_another_playground_gets_the_part() {
    let mut page = first_file("");
    update(&mut page, look::Command::Open(Tab::World));
    download(&mut page, Err(DownloadFailure::Network));
    end(&mut Page::new(&Options::default(), 1, Vec::new()), Part::Panels, Ok(()));
    update(&mut page, time::Command::Pass(16_667));
    assert!(!page.has_failed_to_load() && page.screen.tab == Tab::World);
}

#[test]
fn whatever_the_visitor_does_next_ends_a_failure() {
    for other in
        [look::Command::Close, look::Command::Open(Tab::Why), look::Command::Select(ServerId::new(1))]
    {
        let mut page = first_file("");
        update(&mut page, look::Command::Open(Tab::World));
        download(&mut page, Err(DownloadFailure::Outdated));
        update(&mut page, other);
        end(&mut page, Part::Panels, Ok(()));
        assert!(!page.has_failed_to_load() && page.screen.tab == Tab::Why);
    }
}

#[test]
fn a_view_that_the_settings_name_is_downloaded_at_once() {
    assert_eq!(download(&mut first_file("panels=world,logs"), Ok(())), [Part::Panels]);
    let mut page = first_file("plan");
    assert_eq!(download(&mut page, Ok(())), [Part::Plan]);
    assert_eq!(page.player.scene, Scene::Plan);
}

#[test]
fn a_locked_control_and_a_key_of_a_closed_panel_download_nothing() {
    let mut page = first_file("controls=-help");
    update(&mut page, help::Command::Toggle);
    assert!(page.key("]").is_none() && page.start_downloads().is_empty());
}

#[test]
fn what_is_typed_for_the_console_before_it_arrives_is_no_shortcut() {
    let mut page = first_file("");
    update(&mut page, console::Command::GoTo);
    assert_eq!(page.key("1"), None);
    assert_eq!(page.key("Escape"), Some(look::Command::Close.into()));
}

#[test]
fn the_preferences_of_a_part_survive_a_visit_without_it() {
    let remembered = |effects: Vec<SideEffect>| {
        effects
            .into_iter()
            .find_map(|effect| if let SideEffect::SavePreferences(text) = effect { Some(text) } else { None })
    };
    // The names of a log's fields belong to the part that opens files.
    let names = r#"{"fields":{"server":"who","currentTerm":"epoch"}}"#.to_owned();
    let mut page = first_file("");
    page.restore_preferences(&names);
    let saved = |page: &mut Page| {
        page.screen.preferences.has_changed = true;
        remembered(update(page, look::Command::Play))
    };
    assert_eq!(saved(&mut page), Some(names.clone()));
    end(&mut page, Part::Files, Ok(()));
    assert_eq!(saved(&mut page), Some(names));
}

#[test]
#[ignore = "slow"]
fn every_command_has_the_same_effect_whether_its_part_is_there_or_arrives_later() {
    let state = |page: &Page| {
        (page.session(), page.player.scene, page.screen.has_any_dialog(), page.player.notices.list().len())
    };
    for command in all().into_iter().flat_map(|group| group.commands).filter_map(|(command, _)| command) {
        let mut late = first_file("");
        update(&mut late, command.clone());
        download(&mut late, Ok(()));
        Part::ALL.iter().for_each(|part| end(&mut late, *part, Ok(())));
        let mut whole = Page::new(&Options::default(), 1, Vec::new());
        update(&mut whole, command.clone());
        assert_eq!(state(&late), state(&whole), "{command:?}");
    }
}
