use crate::features::shared::route::Route;
use scenario::QuizAnswer;
use sim::{Action, ServerAction};

use super::last_seat::{self, enabled, shown, wait};
use super::update;
use crate::features::shared::options::Options;
use crate::features::{Page, lesson, look, practice, time};

const TASK: &str = "servers 3\nelect S1\nsay Make S3 the leader, without a crash.\nnever not all is running\ngoal S3 leads\n\
                    hint First\nhint Second\nsolution\ntimeout S3\nuntil S3 leads\nsay Done";

fn play(page: &mut Page) {
    for _ in 0..100 {
        update(page, time::Command::Pass(16_667));
    }
}

fn start_page(today: u32, progress: &str) -> Page {
    let mut page = Page::new(&Options::parse("speed=1").0, 1, Vec::new());
    page.player.progress.reviews.today = today;
    page.player.progress.add(progress);
    page.welcome();
    page
}

fn at_task() -> Page {
    let mut page = start_page(0, "");
    update(&mut page, lesson::Command::OpenText(TASK.to_owned()));
    read(&mut page, |_| None);
    assert!(page.player.is_hands_on_task() && page.player.is_at_task());
    page
}

/// Reads the open lesson to its end, and returns how many questions it asked.
fn read(page: &mut Page, answer: impl Fn(&Page) -> Option<QuizAnswer>) -> usize {
    let mut asked = 0;
    while page.player.has_next_step() {
        if page.player.waits_for_answer() {
            asked += 1;
            let command = answer(page).map_or(lesson::Command::ShowMe, lesson::Command::Answer);
            update(page, command);
        } else {
            update(page, lesson::Command::Next);
        }
        play(page);
    }
    asked
}

fn right(page: &Page) -> Option<QuizAnswer> {
    let scenario = scenario::Scenario::parse(page.player.reading().text()?).ok()?;
    let line = page.player.quiz()?.question.line;
    experiment::run(&scenario, &mut |_, _| {})
        .ok()?
        .questions
        .iter()
        .find(|question| question.line == line)?
        .answer
}

fn on(page: &mut Page, server: u8, action: ServerAction) {
    page.act(Action::Server(raft::ServerId::new(server), action));
    update(page, time::Command::Play);
    play(page);
}

#[test]
fn a_task_that_starts_again_still_has_its_solution() {
    let mut page = at_task();
    update(&mut page, crate::features::cluster::Command::StartAgain);
    read(&mut page, |_| None);
    assert!(page.player.is_at_task() && page.player.has_solution());
}

#[test]
#[ignore = "slow"]
fn the_turn_of_the_reader_begins_with_the_sentence_that_gives_the_task() {
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task()) {
        let mut page = start_page(0, "");
        update(&mut page, lesson::Command::Open(lesson.name));
        while !page.player.is_hands_on_task() {
            let next = page.next_without_answer();
            update(&mut page, next);
            play(&mut page);
        }
        assert_eq!(page.player.sentence(), Some(page.player.sentences().count() - 1), "{}", lesson.name);
    }
}

#[test]
#[ignore = "slow"]
fn show_me_how_plays_the_solution_at_once_and_takes_no_credit_for_the_reader() {
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task()) {
        let mut page = start_page(0, "");
        update(&mut page, lesson::Command::Open(lesson.name));
        read(&mut page, right);
        let task = page.player.sentence();
        update(&mut page, lesson::Command::ShowMe);
        assert!(page.player.shows_solution() && task <= page.player.sentence(), "{}", lesson.name);
        for _ in 0..2_000 {
            update(&mut page, time::Command::Pass(250_000));
            if !page.player.has_next_step() {
                break;
            }
        }
        assert!(page.player.has_reached_goals() && !page.player.has_next_step(), "{}", lesson.name);
        assert!(!page.player.progress.has_done(lesson), "{}", lesson.name);
        // After a reader has solved the task, playback continues while the last step is shown. The task's outcome must stay available
        // during that playback.
        if page.player.names().are_given() && page.player.replay_offer().is_none() {
            update(&mut page, time::Command::Play);
            for _ in 0..20 {
                assert!(page.player.outcome_of_task().is_some(), "{}", lesson.name);
                update(&mut page, time::Command::Pass(100_000));
            }
        }
    }
}

#[test]
fn a_card_that_was_open_does_not_hide_the_logs_of_the_next_question() {
    let mut page = at_task();
    update(&mut page, look::Command::ChooseServer(raft::ServerId::new(3)));
    update(&mut page, practice::Command::Practice(lessons::Practice::Read));
    assert_eq!(page.player.selection(), None);
}

#[test]
fn hints_come_one_after_the_other_and_stay_after_starting_over() {
    let mut page = at_task();
    let hint = |page: &Page| page.player.hint().map(ToString::to_string);
    assert_eq!(hint(&page), None);
    for expected in ["First", "Second", "Second"] {
        update(&mut page, lesson::Command::Hint);
        assert_eq!(hint(&page).as_deref(), Some(expected));
    }
    update(&mut page, lesson::Command::StartOver);
    play(&mut page);
    assert_eq!(hint(&page).as_deref(), Some("Second"));
}

#[test]
fn a_goal_is_not_reached_by_breaking_a_rule_and_the_rule_ends_with_the_task() {
    let mut page = at_task();
    on(&mut page, 1, ServerAction::Crash);
    on(&mut page, 3, ServerAction::TimeOut);
    assert!(page.player.has_diverged() && !page.player.has_reached_goals());
    update(&mut page, lesson::Command::StartOver);
    play(&mut page);
    assert!(!page.player.has_diverged() && page.player.is_at_task());
    on(&mut page, 3, ServerAction::TimeOut);
    assert!(page.player.has_reached_goals());
    on(&mut page, 1, ServerAction::Crash);
    assert!(!page.player.has_diverged());
}

#[test]
fn after_a_failure_only_the_last_move_is_taken_back_and_the_task_goes_on() {
    let mut page = at_task();
    on(&mut page, 2, ServerAction::TimeOut);
    on(&mut page, 1, ServerAction::Crash);
    assert!(shown(&page).contains("Undo last move\nStart over"));
    update(&mut page, lesson::Command::UndoMove);
    play(&mut page);
    assert!(!page.player.has_diverged() && page.player.world().leader() == Some(raft::ServerId::new(2)));
    on(&mut page, 3, ServerAction::TimeOut);
    assert!(page.player.has_reached_goals() && !page.session().unwrap().contains("crash S1"));
}

/// An undone move must disappear from the history, because replays and completion codes are built from the history's actions.
#[test]
#[ignore = "slow"]
fn a_move_that_is_taken_back_leaves_no_trace_in_any_task() {
    let state = |Page { player, .. }: &Page| {
        let actions = player.run.history().actions(player.run.branch().id());
        (player.world().digest(), player.run.end(), actions, player.task_lines(), player.sentence())
    };
    let mut undone = 0;
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task()) {
        for first in 0..enabled(&last_seat::at_task(lesson.name)).len() {
            let (mut page, mut before) = (last_seat::at_task(lesson.name), Vec::new());
            for index in [first, 0] {
                let Some(command) = enabled(&page).into_iter().nth(index) else { break };
                before.push(state(&page));
                update(&mut page, command);
                wait(&mut page, 3);
            }
            while page.player.is_at_task()
                && let Some(expected) = before.pop()
            {
                update(&mut page, lesson::Command::UndoMove);
                assert_eq!(state(&page), expected, "{}, button {first}", lesson.name);
                assert_eq!(page.player.undoable_moves(), before.len());
                undone += 1;
            }
        }
    }
    assert!(50 < undone, "{undone}");
}

#[test]
fn each_help_appears_when_it_is_of_use() {
    let helps = |page: &Page| -> Vec<&str> {
        let (text, all) = (shown(page), ["Hint", "Show me how", "Play", "Pause", "Undo", "Start over"]);
        all.into_iter().filter(|help| text.lines().any(|line| line == *help)).collect()
    };
    assert_eq!(helps(&last_seat::at_task("election-silence")), ["Hint"]);
    let mut page = last_seat::at_task("story-1-one-server");
    for expected in [&["Hint", "Pause", "Undo"][..], &["Hint", "Pause", "Undo", "Start over"]] {
        let next = enabled(&page).remove(0);
        update(&mut page, next);
        assert_eq!(helps(&page), expected);
    }
    while page.player.has_hint_left() {
        update(&mut page, lesson::Command::Hint);
    }
    assert_eq!(helps(&page)[0], "Show me how");
}

#[test]
fn every_task_whose_timers_wait_says_so_until_the_reader_acts() {
    for lesson in lessons::LESSONS.iter().filter(|lesson| lesson.is_task() && !lesson.is_basic()) {
        let mut page = last_seat::at_task(lesson.name);
        wait(&mut page, 5);
        let (world, text) = (page.player.world(), shown(&page));
        let waits = world.hosts().iter().any(|host| crate::features::stage::timers::is_long(world, host));
        let notes = ["In this task, you choose which", "Here, no server asks", "timers are very long here"];
        assert_eq!(notes.iter().any(|note| text.contains(note)), waits, "{}", lesson.name);
    }
}

#[test]
fn a_solved_task_ends_with_the_sentence_of_its_solution_only_if_that_is_true() {
    let text = "servers 3\nname C1 Ana\nelect S1\nsay Replace S1.\ngoal S1 is follower\n\
                solution\nelect S3\nsay The third has won.\nexpect S3 leads";
    for server in [2, 3] {
        let mut page = start_page(0, "");
        update(&mut page, lesson::Command::OpenText(text.to_owned()));
        read(&mut page, |_| None);
        on(&mut page, server, ServerAction::TimeOut);
        assert_eq!(shown(&page).contains("You did it. The third has won."), server == 3);
    }
}

#[test]
fn a_request_does_not_wait_behind_one_that_gets_no_answer() {
    let mut page = at_task();
    page.act(Action::Links(sim::Links::ALL, sim::LinkAction::Cut));
    for _ in 0..2 {
        page.change(|player| player.send(Some(raft::ServerId::new(1))));
    }
    assert_eq!(page.player.world().clients().iter().filter(|client| client.call().is_some()).count(), 2);
}

#[test]
fn a_wrong_answer_comes_back_the_next_day_with_other_servers_and_a_right_one_does_not() {
    let mut page = start_page(100, "");
    update(&mut page, lesson::Command::Open("log-three-indexes"));
    let first = page.player.reading().text().cloned();
    assert_eq!(read(&mut page, |page| right(page).filter(|_| page.player.prediction_score().1 == 0)), 2);
    assert_eq!(page.player.progress.reviews.due(), []);

    let mut page = start_page(101, &page.player.progress.text());
    assert_eq!(page.player.progress.reviews.due().len(), 1);
    update(&mut page, practice::Command::Review);
    assert!(
        page.player.lesson() == Some("log-three-indexes") && page.player.reading().text().cloned() != first
    );
    assert_eq!(read(&mut page, right), 1);
    assert_eq!(page.player.progress.reviews.due(), []);
    assert_eq!(start_page(106, &page.player.progress.text()).player.progress.reviews.due().len(), 2);
}

#[test]
fn a_round_ends_after_five_questions() {
    let missed: String = lessons::basics().map(|lesson| format!("done {} missed\n", lesson.name)).collect();
    let (mut page, mut asked) = (start_page(100, &missed), 0);
    while asked == 0 || page.player.reviews_left() != 0 {
        update(&mut page, practice::Command::Review);
        asked += read(&mut page, right);
    }
    assert_eq!(asked, 5);
}

#[test]
fn a_wrong_answer_in_practice_brings_another_question_of_its_kind() {
    let mut page = start_page(100, "");
    update(&mut page, practice::Command::Practice(lessons::Practice::Read));
    read(&mut page, |_| None);
    let mut page = start_page(101, &page.player.progress.text());
    update(&mut page, practice::Command::Review);
    assert_eq!(page.player.practice(), Some(lessons::Practice::Read));
}

#[test]
fn a_lesson_about_a_bug_leads_to_its_level() {
    let mut page = start_page(0, "");
    update(&mut page, look::Command::Play);
    update(&mut page, crate::features::catch::Command::Open(raft::Flaw::VoteTwice));
    assert_eq!(page.screen.route(&page.player), Route::Catch);
}
