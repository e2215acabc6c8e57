//! Tests what `show`, `label` and `reply` lines do in the player, and what they must not change.

use lessons::{LESSONS, Lesson};
use player::{LearningProgress, Place, Player, SessionSource, TaskState};
use raft::ServerId;
use scenario::{QuizAnswer, Symbol};
use sim::{Action, ServerAction, Setup};

use crate::features::{sessions, time};

fn run(player: &mut Player) {
    player.settle();
    while player.is_under_way() {
        player.frame(0, &mut |_| {});
        player.settle();
    }
}

fn opened(text: &str) -> Player {
    let mut player = Player::new(Setup::default());
    player.begin_text(text).expect(text);
    run(&mut player);
    player
}

fn next(player: &mut Player) {
    player.next_step();
    for _ in 0..10_000 {
        player.settle();
        if player.is_hands_on_task() || !player.is_moving() && !player.is_under_way() {
            return;
        }
        player.frame(250_000, &mut |_| {});
    }
    panic!("the step doesn't end");
}

fn read_to_end(player: &mut Player) {
    while player.has_next_step() {
        player.show_answer(None);
        next(player);
    }
}

fn text_of(lesson: &str) -> &'static str {
    Lesson::named(lesson).expect(lesson).text()
}

fn without_annotations(text: &str) -> String {
    text.split_inclusive('\n').filter(|line| !scenario::is_annotation(line.trim_end())).collect()
}

fn crash(player: &mut Player, server: u8) {
    player.act(Action::Server(ServerId::new(server), ServerAction::Crash));
    run(player);
}

fn states(player: &Player) -> Vec<TaskState> {
    player.task_lines().iter().map(|line| line.state).collect()
}

#[test]
fn a_symbol_is_shown_from_the_step_after_its_line() {
    let mut player = opened(
        "wait 1ms\nshow delays\nsay One\nshow timers\nsay Two\nwait 1ms\nshow commits\nwait 1ms\nsay Three",
    );
    let shown = |player: &Player| {
        [Symbol::Delays, Symbol::Timers, Symbol::Commits].map(|symbol| player.shows(symbol))
    };
    assert_eq!((player.sentence(), shown(&player)), (None, [true, false, false]));
    for expected in [[true, false, false], [true, true, false], [true, true, true]] {
        next(&mut player);
        assert_eq!(shown(&player), expected);
    }
    assert!(!player.shows(Symbol::Indexes));
}

#[test]
fn a_goal_counts_its_servers_until_it_is_reached() {
    let mut player = opened(text_of("basics-8-your-turn"));
    read_to_end(&mut player);
    assert_eq!(player.task_lines()[0].words, "More than half of the servers are down");
    for crashed in 0..4 {
        assert_eq!(states(&player), [TaskState::Open(Some((crashed.into(), 4)))]);
        crash(&mut player, crashed + 1);
    }
    assert_eq!(states(&player), [TaskState::Reached]);
}

#[test]
fn a_goal_has_no_count_if_more_than_servers_is_missing_or_if_it_is_about_committing() {
    let goals = "goal all log 1\ngoal majority log 1\ngoal all log 1 and a leader\ngoal majority commit 1\ngoal S1 log 1";
    let mut player = opened(&format!("servers 3\nstart\nstate S2 term 1 log 1\nsay Go\n{goals}"));
    read_to_end(&mut player);
    assert_eq!(states(&player), [Some((1, 3)), Some((1, 2)), None, None, None].map(TaskState::Open));
}

#[test]
fn rules_come_after_the_goals_and_only_the_broken_one_is_marked() {
    let mut player = opened(
        "elect S1\nsay Go\nnever S2 leads\nnever S3 is crashed\nlabel S3 keeps running\ngoal S4 leads",
    );
    read_to_end(&mut player);
    let words: Vec<_> = player.task_lines().into_iter().map(|line| line.words).collect();
    assert_eq!(words, ["S4 leads", "never S2 leads", "S3 keeps running"]);
    crash(&mut player, 3);
    assert_eq!(states(&player), [TaskState::Open(None), TaskState::Kept, TaskState::Broken]);
}

#[test]
fn a_line_that_a_host_page_names_is_the_same_moment_as_before_the_lesson_had_more_lines() {
    let mut past = include_str!("../../../crates/homework/past-lessons.txt").split("\n=== ");
    let released = past.find_map(|text| text.strip_prefix("election-you-terms\n"));
    let earlier = without_annotations(released.expect("it has changed"));
    let mut players = [text_of("election-you-terms"), &earlier].map(opened);
    for line in 1..60 {
        let [now, then] = players.each_mut().map(|player| {
            player.seek(Place::Line(line));
            run(player);
            player.run.moment()
        });
        assert_eq!(now, then, "line {line}");
    }
}

#[test]
fn a_wrong_answer_gets_its_reply_once_the_run_has_decided() {
    let text = "elect S1 term 1\nask Which term?\nreply 2: Not two.\nreply other: Not that.\nwait 1ms\ndecide S1 term";
    for (given, expected) in
        [(Some(2), Some("Not two.")), (Some(5), Some("Not that.")), (Some(1), None), (None, None)]
    {
        let mut player = opened(text);
        next(&mut player);
        player.show_answer(given.map(QuizAnswer::Number));
        assert_eq!(player.reply(), None);
        read_to_end(&mut player);
        assert_eq!(player.reply().as_deref(), expected);
    }
}

#[test]
fn a_session_with_earlier_words_and_no_annotations_opens_as_the_lesson_of_today() {
    let text = text_of("log-figure-8");
    let mut players = [&without_annotations(text).replace("\nsay ", "\nsay Once: "), text].map(opened);
    players.iter_mut().for_each(next);
    let [then, now] = players;
    let view = ["lesson log-figure-8", "scene frame"].map(str::to_owned);
    let session = experiment::Session::of(&then.run, view.into()).expect("it can be saved").to_string();
    let mut page = super::page("");
    super::update(&mut page, sessions::Command::OpenText(SessionSource::Link, Ok(session)));
    while page.player.is_opening() {
        super::update(&mut page, time::Command::Pass(16_667));
    }
    assert_eq!((page.player.lesson(), page.player.run.moment()), (now.lesson(), then.run.moment()));
    assert_eq!(page.player.run.scenario().lines, now.run.scenario().lines);
}

#[test]
fn a_task_whose_solution_was_shown_stays_undone_but_is_not_the_next_lesson() {
    let task = Lesson::named("basics-8-your-turn").expect("it exists");
    let mut player = opened(task.text());
    lessons::basics()
        .filter(|lesson| *lesson != task)
        .for_each(|lesson| player.progress.add(&format!("done {}", lesson.name)));
    player.progress.record_opened(task);
    read_to_end(&mut player);
    player.solve();
    run(&mut player);
    read_to_end(&mut player);
    let mut reloaded = LearningProgress::default();
    reloaded.add(&player.progress.text());
    for progress in [&player.progress, &reloaded] {
        let next = LESSONS.first();
        assert_eq!((progress.has_done(task), progress.left(), progress.next()), (false, None, next));
    }
}
