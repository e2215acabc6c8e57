use lessons::LESSONS;
use player::{ANSWER_FIRST, Quiz, QuizStage};
use scenario::{QuizAnswer, Scenario};

use super::*;
use crate::features::shared::options::Options;
use crate::features::tests::TestAction;
use crate::features::{cluster, lesson, look, scenarios, time};

fn page(query: &str) -> Page {
    let (options, notices) = Options::parse(query);
    assert_eq!(notices, [""; 0]);
    Page::new(&options, options.seed.unwrap_or(99), notices)
}

fn act(page: &mut Page, action: impl Into<Command>) {
    page.update(action, &mut Vec::new());
}

#[test]
fn a_lesson_opens_at_its_beginning_and_can_be_closed() {
    let mut page = page("servers=4&load=250&panels=all");
    act(&mut page, lesson::Command::Open("log-figure-7"));
    assert_eq!(page.player.scenario_title(), Some("Repairing logs that differ (Figure 7)"));
    assert_eq!((page.player.world().hosts().len(), page.player.world().now()), (7, raft::Time::ZERO));
    assert_eq!(
        (page.player.lesson(), page.player.is_playing(), page.player.has_past()),
        (Some("log-figure-7"), false, false)
    );
    act(&mut page, lesson::Command::Open("client-retry"));
    act(&mut page, lesson::Command::Leave);
    assert_eq!((page.player.scenario_title(), page.player.lesson()), (None, None));
    let setup = page.player.world().setup();
    assert_eq!((setup.servers, setup.seed), (4, 99), "free play is as it was");
    assert!(setup.load_interval.is_some());
}

#[test]
fn every_lesson_can_be_opened() {
    let mut page = page("");
    for lesson in LESSONS {
        act(&mut page, lesson::Command::Open(lesson.name));
        assert_eq!(page.player.lesson(), Some(lesson.name));
        assert_eq!(page.player.notices.list(), []);
    }
}

#[test]
fn start_again_and_random_run_keep_the_scenario() {
    let mut page = page("scenario=election-first");
    assert_eq!(page.player.seed(), 7, "its own");
    page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    assert_eq!(
        (page.player.lesson(), page.player.world().events(), page.player.seed()),
        (Some("election-first"), 0, 7)
    );
    page.update(Command::Cluster(cluster::Command::Start(8)), &mut Vec::new());
    assert_eq!(
        (page.player.lesson(), page.player.world().events(), page.player.seed()),
        (Some("election-first"), 0, 8)
    );
    assert!(page.player.has_scenario() && !page.player.is_playing());
}

#[test]
fn a_page_can_start_with_a_scenario_and_another_seed() {
    let page = page("scenario=election-first&seed=5&servers=3");
    assert_eq!((page.player.lesson(), page.player.seed()), (Some("election-first"), 5));
    assert_eq!(page.player.world().hosts().len(), 5, "its own");
}

fn frames(page: &mut Page, seconds: u32) {
    for _ in 0..seconds * 60 {
        page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
    }
}

fn sentence(page: &Page) -> &str {
    let index = page.player.sentence().expect("something was said");
    page.player.sentences().nth(index).expect("it is there").1.as_str()
}

/// Reads a lesson by pressing *Next* whenever it pauses, or *Show answer* at a question. Returns the index and the moment of each step.
fn read_through(page: &mut Page) -> Vec<(usize, Moment)> {
    let mut read = Vec::new();
    read.extend(page.player.sentence().map(|index| (index, page.player.run.moment())));
    while page.player.has_next_step() {
        act(page, page.next_without_answer());
        for _ in 0..10_000 {
            if !page.player.is_moving() || page.player.is_hands_on_task() {
                break;
            }
            page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
        }
        assert!(
            !page.player.is_moving() || page.player.is_hands_on_task(),
            "{:?} stops by itself",
            page.player.lesson()
        );
        let here = (page.player.sentence().expect("something was said"), page.player.run.moment());
        if read.last().map(|(index, _)| *index) != Some(here.0) {
            read.push(here);
        }
    }
    read
}

#[test]
fn every_lesson_can_be_read_step_by_step_and_back() {
    for lesson in LESSONS {
        let mut page = page(&format!("scenario={}&speed=1/2", lesson.name));
        let read = read_through(&mut page);
        let indexes: Vec<usize> = read.iter().map(|(index, _)| *index).collect();
        assert!(
            indexes.iter().copied().eq(0..page.player.sentences().count()),
            "{}: {indexes:?}",
            lesson.name
        );
        assert_eq!(page.player.run.failures(), [], "{}", lesson.name);
        for (index, moment) in read.iter().rev() {
            // *Back* may be needed twice, because it stops at a question's answer before it reaches the question.
            for _ in 0..2 {
                if (page.player.sentence(), page.player.run.moment()) != (Some(*index), *moment) {
                    act(&mut page, lesson::Command::Back);
                }
            }
            assert_eq!(
                (page.player.sentence(), page.player.run.moment()),
                (Some(*index), *moment),
                "{}",
                lesson.name
            );
        }
        assert_eq!(page.player.run.history().branches().len(), 1, "to read changes nothing");
    }
}

#[test]
fn two_steps_at_the_same_moment_are_shown_one_after_the_other() {
    let mut page = page("scenario=election-first");
    let begin = page.player.run.moment();
    assert!(sentence(&page).starts_with(words_of("election-first", "say", 0)));
    act(&mut page, lesson::Command::Next);
    assert!(sentence(&page).starts_with(words_of("election-first", "say", 1)));
    assert_eq!((page.player.run.moment(), page.player.is_playing()), (begin, false));
    act(&mut page, lesson::Command::Back);
    assert!(sentence(&page).starts_with(words_of("election-first", "say", 0)));
}

#[test]
fn pressing_next_twice_skips_to_the_next_step() {
    let mut page = page("scenario=election-first&speed=1/1000");
    act(&mut page, lesson::Command::Next);
    act(&mut page, lesson::Command::Next);
    assert!(page.player.is_playing());
    frames(&mut page, 1);
    assert!(
        page.player.is_playing() && sentence(&page).starts_with(words_of("election-first", "say", 1)),
        "it takes minutes at this speed"
    );
    act(&mut page, lesson::Command::Next);
    assert!(!page.player.is_moving());
    assert!(sentence(&page).starts_with(words_of("election-first", "say", 2)));
    let there = page.player.run.moment();
    act(&mut page, lesson::Command::Next);
    frames(&mut page, 1);
    act(&mut page, lesson::Command::Back);
    assert_eq!(page.player.run.moment(), there, "back to before things happened");
}

/// A scenario with narration only, and no questions or tasks.
const NARRATION: &str = "\
servers 5
seed 7
say Five servers have just started. They don't have a leader yet.
say Each one waits to hear from a leader, for a random time.
until a leader
say One timer expired first.
wait 2s
say Each heartbeat resets the timers.
";

#[test]
fn auto_play_shows_each_step_long_enough_to_read_it() {
    let mut page = page("speed=1");
    act(&mut page, lesson::Command::OpenText(NARRATION.to_owned()));
    act(&mut page, lesson::Command::StartAutoPlay);
    assert!(page.player.is_playing());
    frames(&mut page, 3);
    assert!(sentence(&page).starts_with("Five servers"), "eleven words take longer");
    frames(&mut page, 4);
    assert!(sentence(&page).starts_with("Each one waits"));
    frames(&mut page, 120);
    assert!(page.player.is_over() && !page.player.is_playing(), "it stops at its end");
    assert_eq!(page.player.sentence(), Some(page.player.sentences().count() - 1));
    assert!(!page.player.reading().is_auto_playing(), "the cluster is the visitor's");
}

#[test]
fn auto_play_never_waits_long_for_the_next_step() {
    let mut page = page("speed=1/1000");
    act(&mut page, lesson::Command::OpenText(NARRATION.to_owned()));
    act(&mut page, lesson::Command::StartAutoPlay);
    frames(&mut page, 120);
    assert!(page.player.is_over(), "two seconds of heartbeats would take half an hour at this speed");
}

#[test]
fn a_question_and_its_answer_are_one_step() {
    let mut page = asked("say One.\nask Two?\nreply no: R\nwait 100ms\ndecide no leader\nsay Three.\n");
    assert_eq!(page.player.sentences().count(), 3);
    come_to_question(&mut page);
    assert_eq!(page.player.sentence(), Some(1));
    answer(&mut page, lesson::Command::ShowMe);
    frames(&mut page, 1);
    assert_eq!(
        (page.player.sentence(), page.player.quiz().map(|quiz| quiz.stage)),
        (Some(1), Some(QuizStage::Decided))
    );
    act(&mut page, lesson::Command::Next);
    assert_eq!(page.player.sentence(), Some(2));
    act(&mut page, lesson::Command::Back);
    assert_eq!(page.player.quiz().map(|quiz| quiz.stage), Some(QuizStage::Decided));
    act(&mut page, lesson::Command::Back);
    assert_eq!(page.player.quiz().map(|quiz| quiz.stage), Some(QuizStage::Answered));
}

#[test]
fn typed_text_is_never_lost() {
    let mut page = page("scenario=election-first");
    let typed = "title Mine\nservers 3\nelect S1\n";
    act(&mut page, scenarios::Command::Type(typed.to_owned()));
    page.update(Command::Time(time::Command::NextEvent), &mut Vec::new());
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    assert_eq!(
        (&*page.state::<scenarios::State>().text(&page.player), page.player.lesson()),
        (typed, Some("election-first"))
    );
    act(&mut page, lesson::Command::Open("log-figure-7"));
    assert!(page.state::<scenarios::State>().text(&page.player).starts_with("title Repairing logs"));
    assert!(page.player.notices.list()[0].text.contains("was saved"));
    act(&mut page, scenarios::Command::BringBack);
    assert_eq!(
        (
            &*page.state::<scenarios::State>().text(&page.player),
            page.screen.drafts.can_restore(crate::drafts::Editor::Scenario)
        ),
        (typed, false)
    );
    act(&mut page, scenarios::Command::Revert);
    assert!(page.state::<scenarios::State>().text(&page.player).starts_with("title Repairing logs"));
    act(&mut page, scenarios::Command::BringBack);
    assert_eq!(&*page.state::<scenarios::State>().text(&page.player), typed);
    act(&mut page, scenarios::Command::Run);
    assert_eq!(
        (
            page.player.scenario_title(),
            page.state::<scenarios::State>().edited.is_some(),
            page.player.lesson()
        ),
        (Some("Mine"), false, None)
    );
    assert!(page.player.is_playing(), "it has said nothing yet, so it goes on");
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    assert_eq!(page.player.scenario_title(), Some("Mine"));
}

#[test]
fn a_long_text_is_checked_when_the_typing_stops_or_when_it_is_run() {
    let ways: [fn(&mut Page); 2] = [|page| frames(page, 1), |page| act(page, scenarios::Command::Run)];
    for go_on in ways {
        let mut page = page("scenario=election-first");
        act(&mut page, scenarios::Command::Type("wait 1ms\n".repeat(3_000) + "crahs S1"));
        assert_eq!(page.state::<scenarios::State>().errors(), []);
        go_on(&mut page);
        assert_eq!(page.state::<scenarios::State>().errors()[0].line, 3_001);
    }
}

#[test]
fn a_text_with_errors_is_not_run_and_not_lost() {
    let mut page = page("scenario=election-first");
    let digest = page.player.world().digest();
    let broken = "title Mine\nservers 3\ncrahs S1\nsay ü\n";
    act(&mut page, scenarios::Command::Type(broken.to_owned()));
    let [error] = page.state::<scenarios::State>().errors() else {
        panic!("one line is wrong: {:?}", page.state::<scenarios::State>().errors())
    };
    assert_eq!((error.line, error.column, error.nearest), (3, 1, Some("crash")));
    assert_eq!(page.state::<scenarios::State>().announcement, "", "not at each key");
    frames(&mut page, 2);
    assert!(
        page.state::<scenarios::State>().announcement.starts_with("line 3, column 1: “crahs”"),
        "{}",
        page.state::<scenarios::State>().announcement
    );
    let mut out = Vec::new();
    page.update(Command::Scenarios(scenarios::Command::Run), &mut out);
    assert_eq!(out, [SideEffect::Focus(Focus::Text { line: 3, from: 21, until: 21 })]);
    assert!(page.player.notices.list()[0].text.contains("line 3"));
    assert_eq!(
        (page.player.world().digest(), &*page.state::<scenarios::State>().text(&page.player)),
        (digest, broken)
    );
    act(&mut page, scenarios::Command::Type(broken.replace("crahs", "crash")));
    assert_eq!(page.state::<scenarios::State>().errors(), []);
    act(&mut page, scenarios::Command::Run);
    frames(&mut page, 1);
    assert_eq!((page.player.scenario_title(), sentence(&page)), (Some("Mine"), "ü"));
}

#[test]
fn the_current_line_is_marked_even_without_the_original_text() {
    let mut page = page("");
    let text = "# one\n\n\nservers 3\n\n\nelect S1\n\nsay Done.\n";
    let scenario = Scenario::parse(text).expect("it can be read");
    page.change(|player| player.begin(Experiment::new(scenario).expect("it can work")));
    let text = page.state::<scenarios::State>().text(&page.player);
    let line = |number| text.lines().nth(page.player.line_in_text(number) as usize - 1);
    assert_eq!((line(7), line(9)), (Some("elect    S1"), Some("say      Done.")));
    assert_eq!((page.player.lesson(), page.state::<scenarios::State>().edited.is_some()), (None, false));
}

const LOST_LEADER: &str = "\
servers 3
seed 3
elect S1
say S1 leads.
ask Will S1 still lead in a second?
reply yes: S1 has crashed, and a majority is left.
crash S1
wait 1s
decide S1 leads
say That was it.
";

fn asked(text: &str) -> Page {
    let mut page = page("speed=1");
    act(&mut page, lesson::Command::OpenText(text.to_owned()));
    page
}

fn answer(page: &mut Page, action: impl Into<crate::features::Command>) {
    act(page, action);
}

/// Presses *Next* until the lesson asks a question.
fn come_to_question(page: &mut Page) {
    for _ in 0..10 {
        if page.player.waits_for_answer() {
            return;
        }
        act(page, lesson::Command::Next);
        frames(page, 5);
    }
    panic!("no question came");
}

#[test]
fn time_stops_at_a_question_however_it_passes() {
    let next: fn(&mut Page) = come_to_question;
    let free: fn(&mut Page) = |page| {
        for _ in 0..3 {
            page.update(Command::Time(time::Command::Play), &mut Vec::new());
            frames(page, 10);
        }
    };
    let own: fn(&mut Page) = |page| {
        act(page, lesson::Command::StartAutoPlay);
        frames(page, 60);
    };
    for come in [next, free, own] {
        let mut page = asked(LOST_LEADER);
        come(&mut page);
        assert_eq!(sentence(&page), "Will S1 still lead in a second?");
        let there = page.player.run.moment();
        for action in [
            Command::Lesson(lesson::Command::Next),
            Command::Time(time::Command::Play),
            Command::Time(time::Command::NextEvent),
            Command::Time(time::Command::End),
        ] {
            page.update(action, &mut Vec::new());
            frames(&mut page, 1);
            assert_eq!(page.player.notices.list().last().map(|notice| &*notice.text), Some(ANSWER_FIRST));
            assert_eq!((page.player.run.moment(), page.player.is_playing()), (there, false));
        }
        assert_eq!(page.player.quiz().expect("it is asked").question.answer, None);
        assert!(page.player.run.is_at_end(), "nothing later is known");
    }
}

#[test]
fn an_answer_lets_the_run_decide() {
    for (given, remembered) in [
        (lesson::Command::Answer(QuizAnswer::Yes), Some(QuizAnswer::Yes)),
        (lesson::Command::Answer(QuizAnswer::No), Some(QuizAnswer::No)),
        (lesson::Command::ShowMe, None),
    ] {
        let mut page = asked(LOST_LEADER);
        come_to_question(&mut page);
        answer(&mut page, given);
        assert_eq!(page.player.quiz().map(|quiz| quiz.stage), Some(QuizStage::Answered));
        frames(&mut page, 3);
        let Quiz { question, stage, given } = page.player.quiz().expect("it is the same step");
        assert_eq!((stage, question.answer, given), (QuizStage::Decided, Some(QuizAnswer::No), remembered));
        assert!(!page.player.is_playing());
        let reason = page.player.reason_of_answer().expect("S1 does not lead");
        assert_eq!(reason.headline, "S1 has crashed");
        act(&mut page, lesson::Command::Next);
        frames(&mut page, 1);
        assert_eq!((sentence(&page), page.player.quiz()), ("That was it.", None));
    }
}

#[test]
fn without_a_rule_against_it_an_answer_shows_the_most_important_decision() {
    let mut page = asked(&LOST_LEADER.replace("decide S1 leads", "decide a leader"));
    come_to_question(&mut page);
    answer(&mut page, lesson::Command::ShowMe);
    frames(&mut page, 3);
    let reason = page.player.reason_of_answer().expect("there was an election");
    assert!(reason.headline.contains("leader of term 2"), "{}", reason.headline);
}

#[test]
fn the_first_answer_to_a_question_stays() {
    let mut page = asked(LOST_LEADER);
    come_to_question(&mut page);
    answer(&mut page, lesson::Command::Answer(QuizAnswer::Yes));
    frames(&mut page, 3);
    act(&mut page, lesson::Command::Back);
    let quiz = page.player.quiz().expect("this is the question");
    assert_eq!((quiz.stage, quiz.given), (QuizStage::Answered, Some(QuizAnswer::Yes)));
    answer(&mut page, lesson::Command::Answer(QuizAnswer::No));
    assert_eq!(page.player.quiz().and_then(|quiz| quiz.given), Some(QuizAnswer::Yes));
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    come_to_question(&mut page);
}

#[test]
fn a_reader_can_try_it_on_another_branch() {
    let mut page = asked(LOST_LEADER);
    come_to_question(&mut page);
    let there = page.player.run.moment();
    answer(&mut page, lesson::Command::Answer(QuizAnswer::Yes));
    frames(&mut page, 3);
    answer(&mut page, lesson::Command::TryIt);
    assert_eq!(
        (page.player.run.moment(), page.player.is_playing(), sentence(&page).ends_with('?')),
        (there, false, true)
    );
    let [s2, s3] = [2, 3].map(raft::ServerId::new);
    for server in [s2, s3] {
        page.act(sim::Action::Server(server, sim::ServerAction::Crash));
    }
    assert_eq!(page.player.run.history().branches().len(), 2);
    act(&mut page, lesson::Command::Next);
    frames(&mut page, 3);
    let quiz = page.player.quiz().expect("it is decided again");
    assert_eq!((quiz.stage, quiz.question.answer), (QuizStage::Decided, Some(QuizAnswer::No)));
}

#[test]
fn a_question_can_be_decided_at_once() {
    let mut page =
        asked("elect S1\nask Who leads?\ndecide which servers leads\nsay Yes.\nask 1?\ndecide S1 term");
    come_to_question(&mut page);
    assert!(page.player.quiz().is_some_and(|quiz| quiz.question.answer.is_none()), "the answer is hidden");
    answer(&mut page, lesson::Command::EnterAnswer);
    assert!(page.player.waits_for_answer(), "no server is chosen");
    for server in [1, 2, 2] {
        answer(&mut page, lesson::Command::ChooseAnswer(raft::ServerId::new(server)));
    }
    answer(&mut page, lesson::Command::EnterAnswer);
    let quiz = page.player.quiz().expect("it is decided");
    assert_eq!((quiz.stage, quiz.given), (QuizStage::Decided, quiz.question.answer));
    act(&mut page, lesson::Command::Next);
    assert_eq!(sentence(&page), "Yes.");
    act(&mut page, lesson::Command::Next);
    answer(&mut page, lesson::Command::TypeAnswer("x".to_owned()));
    answer(&mut page, lesson::Command::EnterAnswer);
    assert!(page.player.waits_for_answer(), "this is no number");
    answer(&mut page, lesson::Command::TypeAnswer(" 1 ".to_owned()));
    answer(&mut page, lesson::Command::EnterAnswer);
    let quiz = page.player.quiz().expect("it is decided");
    assert_eq!(
        (quiz.given, quiz.question.answer),
        (Some(QuizAnswer::Number(1)), Some(QuizAnswer::Number(1)))
    );
    assert!(!page.player.has_next_step());
}

#[test]
fn a_page_that_shows_no_questions_does_not_wait_for_answers() {
    let mut page = page("panels=-caption&speed=1");
    act(&mut page, lesson::Command::OpenText(LOST_LEADER.to_owned()));
    for _ in 0..5 {
        act(&mut page, lesson::Command::Next);
        frames(&mut page, 3);
    }
    assert!(page.player.is_over());
}

#[test]
fn show_answer_does_not_give_away_a_task_that_begins_at_the_same_moment() {
    let mut page = asked(
        "servers 3\nelect S1\nask Who leads?\ndecide leader\nsay Stop it.\ngoal S1 is crashed\nsolution\ncrash S1",
    );
    act(&mut page, lesson::Command::ShowMe);
    assert!(!page.player.waits_for_answer() && !page.player.shows_solution());
}

#[test]
fn auto_play_goes_on_after_an_answer() {
    let mut page = asked(LOST_LEADER);
    act(&mut page, lesson::Command::StartAutoPlay);
    frames(&mut page, 60);
    answer(&mut page, lesson::Command::ShowMe);
    frames(&mut page, 60);
    assert_eq!((sentence(&page), page.player.is_over()), ("That was it.", true));
}

/// Checks the student's completion code, and returns the result.
fn checked(page: &Page) -> homework::Checked {
    let (number, code) = page.player.completion_code().expect("the lesson is over");
    assert_eq!(number.to_string(), "4711");
    homework::check(&code.parse().expect(code)).expect(code)
}

/// Checks that the lecturer's checker accepts the student's code, and that the code and the page agree on the outcome of the task.
#[track_caller]
fn check_accepted(page: &Page, way: &str) {
    let (_, code) =
        page.player.completion_code().unwrap_or_else(|| panic!("{:?}, {way}: no code", page.player.lesson()));
    assert!(homework::Class::check(format!("4711,{code}").as_bytes()).is_valid(), "{way}: {code}");
    assert_eq!(checked(page).task, page.player.completed_task(), "{way}: {code}");
}

/// Reads to the end of the lesson or to its task, and gives one of the offered answers to each question. If a question is asked
/// again after a wrong answer, presses *Show answer*.
fn answer_through(page: &mut Page, which: usize) {
    let mut last = None;
    for _ in 0..200 {
        if page.player.waits_for_answer() {
            let question = page.player.quiz().expect("it waits").question;
            let offered: Vec<_> =
                question.answer.into_iter().chain(question.replies.iter().map(|reply| reply.1)).collect();
            let is_new = last.replace(question.line) != Some(question.line);
            let answer = offered.get(which % offered.len().max(1)).copied().filter(|_| is_new);
            act(page, answer.map_or(lesson::Command::ShowMe, lesson::Command::Answer));
        } else if page.player.has_next_step() && !page.player.is_hands_on_task() {
            act(page, lesson::Command::Next);
        } else {
            return;
        }
        frames(page, 5);
    }
}

#[test]
#[ignore = "slow"]
fn every_way_through_a_lesson_ends_with_a_code_that_the_checker_accepts() {
    check_every_way(12);
}

#[test]
#[ignore = "slow"]
fn sweep_every_way_through_every_lesson_ends_with_a_code_that_the_checker_accepts() {
    check_every_way(1);
}

/// Checks every `stride`th lesson without a task, and every `stride`th lesson with a task.
fn check_every_way(stride: usize) {
    let kind =
        |is_task: bool| LESSONS.iter().filter(move |lesson| lesson.is_task() == is_task).step_by(stride);
    for lesson in kind(false).chain(kind(true)) {
        let open = || page(&format!("scenario={}&for=4711&seed=1&speed=1", lesson.name));
        let mut page = open();
        assert_eq!((page.player.lesson(), page.player.completion_code()), (Some(lesson.name), None));
        read_through(&mut page);
        if !page.player.is_at_task() || !page.player.has_solution() {
            check_accepted(&page, "shown answers");
            let mut page = open();
            answer_through(&mut page, 1);
            check_accepted(&page, "own answers");
            continue;
        }
        for way in ["shown", "tried, then shown", "shown, and changed meanwhile", "shown, then started again"]
        {
            let mut page = open();
            answer_through(&mut page, way.len());
            if way.starts_with("tried") {
                crash(&mut page, 2);
            }
            act(&mut page, lesson::Command::ShowMe);
            frames(&mut page, 5);
            if way.ends_with("meanwhile") {
                page.act(sim::Action::Server(raft::ServerId::new(1), sim::ServerAction::TimeOut));
            } else if way.ends_with("again") {
                act(&mut page, cluster::Command::StartAgain);
                read_through(&mut page);
                act(&mut page, lesson::Command::ShowMe);
                frames(&mut page, 5);
            }
            read_through(&mut page);
            check_accepted(&page, way);
            assert_eq!(page.player.completed_task(), Some(homework::Task::Shown), "{}, {way}", lesson.name);
        }
    }
}

#[test]
fn a_students_first_answers_stay_when_the_lesson_starts_again() {
    let mut page = page("scenario=log-three-of-five&for=4711&speed=1");
    answer_through(&mut page, 1);
    let first = page.player.completion_code().map(|(_, code)| code.to_owned());
    act(&mut page, cluster::Command::StartAgain);
    answer_through(&mut page, 0);
    assert_eq!(page.player.completion_code().map(|(_, code)| code.to_owned()), first);
}

#[test]
fn a_lesson_that_is_set_as_a_file_ends_with_a_code() {
    let mut page = page("for=4711&speed=1");
    page.change(|player| player.open_host_text(lessons::Lesson::named("basics-1-crash").unwrap().text()));
    read_through(&mut page);
    check_accepted(&page, "as a file");
}

#[test]
fn a_code_has_the_first_answers_and_the_solution_of_the_reader() {
    let mut page = page("scenario=basics-8-your-turn&for=4711&speed=1");
    while !page.player.waits_for_answer() {
        act(&mut page, lesson::Command::Next);
        frames(&mut page, 5);
    }
    act(&mut page, lesson::Command::Answer(QuizAnswer::Number(3)));
    read_through(&mut page);
    // Start again at a point where the lesson has already changed one of the cluster's options.
    act(&mut page, cluster::Command::StartAgain);
    read_through(&mut page);
    assert!(
        page.player.is_hands_on_task() && page.player.completion_code().is_none(),
        "the goal isn't reached"
    );
    for server in 1..=4 {
        frames(&mut page, 1);
        let crash = sim::Action::Server(raft::ServerId::new(server), sim::ServerAction::Crash);
        TestAction::World(crash).carry_out(&mut page);
    }
    let result = checked(&page);
    assert!(result.is_solved && result.replies[0].is_right());
    check_accepted(&page, "solved");
    let mut out = Vec::new();
    page.update(Command::Lesson(lesson::Command::CopyCode), &mut out);
    assert!(
        matches!(&out[..], [SideEffect::SaveProgress, SideEffect::Copy(code)] if code.starts_with("raft1.basics-8-your-turn.4711."))
    );
}

#[test]
fn another_seed_is_not_homework() {
    let mut page = page("scenario=election-first&for=4711&speed=1");
    page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new());
    read_through(&mut page);
    assert!(checked(&page).is_solved);
    page.update(Command::Cluster(cluster::Command::Start(5)), &mut Vec::new());
    read_through(&mut page);
    assert_eq!(page.player.completion_code(), None);
}

/// Opens a lesson for beginners, and checks that it shows the beginners' view.
fn lesson(name: &str) -> Page {
    let page = page(&format!("scenario={name}&speed=1"));
    assert_eq!(page.screen.detail(&page.player), Detail::Values);
    page
}

fn crash(page: &mut Page, server: u8) {
    let crash = sim::Action::Server(raft::ServerId::new(server), sim::ServerAction::Crash);
    page.act(crash);
}

fn crashed(page: &Page) -> usize {
    page.player.world().hosts().iter().filter(|host| host.server().is_none()).count()
}

#[test]
fn beginners_read_no_answer_before_the_run_has_given_it() {
    for basic in lessons::basics() {
        let mut page = lesson(basic.name);
        let mut asked = None;
        while page.player.has_next_step() {
            if page.player.waits_for_answer() {
                asked = Some(page.player.run.moment());
            }
            let next = page.next_without_answer();
            act(&mut page, next);
            for _ in 0..1_000 {
                let is_shown = page.player.quiz().is_some_and(|quiz| quiz.question.answer.is_some());
                assert!(!is_shown || asked < Some(page.player.run.moment()), "{}", basic.name);
                if !page.player.is_moving() || page.player.is_hands_on_task() {
                    break;
                }
                page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
            }
        }
    }
}

#[test]
fn the_answer_about_crashes_comes_after_the_crashes() {
    let mut page = lesson("basics-2-majority");
    come_to_question(&mut page);
    answer(&mut page, lesson::Command::Answer(QuizAnswer::Number(3)));
    let quiz = page.player.quiz().expect("it was asked");
    assert_eq!((crashed(&page), quiz.stage, quiz.question.answer), (0, QuizStage::Answered, None));
    frames(&mut page, 5);
    let quiz = page.player.quiz().expect("it stays");
    assert_eq!((crashed(&page), quiz.stage), (2, QuizStage::Decided));
    assert_eq!(
        (quiz.given, quiz.question.answer),
        (Some(QuizAnswer::Number(3)), Some(QuizAnswer::Number(2)))
    );
    assert!(sentence(&page).starts_with(words_of("basics-2-majority", "say", 1)));
    act(&mut page, lesson::Command::Back);
    assert_eq!((crashed(&page), page.player.quiz().map(|quiz| quiz.stage)), (0, Some(QuizStage::Answered)));
}

#[test]
fn a_goal_answers_its_question() {
    let mut page = lesson("basics-8-your-turn");
    come_to_question(&mut page);
    answer(&mut page, lesson::Command::Answer(QuizAnswer::Number(2)));
    frames(&mut page, 2);
    assert!(page.player.is_hands_on_task());
    assert_eq!(page.player.quiz().map(|quiz| quiz.question.answer), Some(None));
    crash(&mut page, 1);
    frames(&mut page, 2);
    assert!(page.player.world().leader().is_some(), "time goes on, and the others choose a leader");
    for server in 2..=4 {
        crash(&mut page, server);
    }
    frames(&mut page, 1);
    assert_eq!(page.player.quiz().map(|quiz| quiz.question.answer), Some(Some(QuizAnswer::Number(3))));
}

#[test]
fn beginners_try_a_question_with_a_cluster_of_their_own() {
    let mut page = lesson("basics-2-majority");
    come_to_question(&mut page);
    let asked = page.player.run.moment();
    answer(&mut page, lesson::Command::Answer(QuizAnswer::Number(3)));
    frames(&mut page, 5);
    let there = (page.player.run.moment(), page.player.sentence());
    answer(&mut page, lesson::Command::TryIt);
    assert_eq!((page.player.run.moment(), page.player.is_moving()), (asked, false));
    // The reader's answer is kept, and playback stays paused until the reader starts it.
    for server in [1, 2, 3] {
        crash(&mut page, server);
        frames(&mut page, 1);
        assert_eq!((page.player.world().now(), page.player.is_moving()), (asked.at, false));
        assert_eq!(page.player.quiz().and_then(|quiz| quiz.given), Some(QuizAnswer::Number(3)));
    }
    page.update(Command::Time(time::Command::Play), &mut Vec::new());
    frames(&mut page, 3);
    assert_eq!((crashed(&page), page.player.world().leader()), (3, None), "three are too many");
    assert!(!page.player.progress.has_done(page.player.current_lesson().expect("it is one")));
    act(&mut page, lesson::Command::Next);
    assert_eq!((page.player.run.moment(), page.player.sentence()), there);
    read_through(&mut page);
    assert_eq!(page.player.run.failures(), []);
}

#[test]
fn a_trial_is_over_with_its_lesson() {
    let ways: [fn(&mut Page); 4] = [
        |page| page.update(Command::Cluster(cluster::Command::StartAgain), &mut Vec::new()),
        |page| page.update(Command::Look(look::Command::Show(Scene::Lessons)), &mut Vec::new()),
        |page| act(page, lesson::Command::Open("basics-2-majority")),
        |page| act(page, lesson::Command::Back),
    ];
    for way in ways {
        let mut page = lesson("basics-1-crash");
        come_to_question(&mut page);
        answer(&mut page, lesson::Command::ShowMe);
        frames(&mut page, 5);
        answer(&mut page, lesson::Command::TryIt);
        let session = page.session().expect("it can be told");
        assert!(session.contains(words_of("basics-1-crash", "say", 2)), "a reload leads to the lesson");
        way(&mut page);
        assert!(!page.player.is_trying());
        let lines = &page.player.run.scenario().lines;
        assert!(
            lines.iter().any(|line| line.statement.prose().is_some_and(|text| text.as_str().contains("?")))
        );
    }
}

#[test]
#[ignore = "slow"]
fn whatever_the_visitor_does_to_the_cluster_every_lesson_can_be_read_to_its_end() {
    let deeds: [fn(&Page) -> sim::Action; 3] = [
        |_| sim::Action::Links(sim::Links::ALL, sim::LinkAction::Cut),
        |_| sim::Action::Server(raft::ServerId::new(1), sim::ServerAction::Crash),
        |_| sim::Action::Server(raft::ServerId::new(2), sim::ServerAction::WipeDisk),
    ];
    for (at, lesson) in LESSONS.iter().enumerate() {
        let mut page = page(&format!("scenario={}&speed=1", lesson.name));
        let steps = page.player.sentences().count();
        let mut has_changed = false;
        for _ in 0..10 * steps {
            if !page.player.has_next_step() {
                break;
            }
            assert!(!page.player.progress.has_done(lesson), "{}", lesson.name);
            if !has_changed
                && !page.player.waits_for_answer()
                && page.player.sentence().map_or(0, |index| index + 1) == at % steps
            {
                page.act(deeds[at % 3](&page));
                has_changed = true;
            }
            let next = page.next_without_answer();
            act(&mut page, next);
            for _ in 0..5_000 {
                if !page.player.is_moving() || page.player.is_hands_on_task() {
                    break;
                }
                page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
            }
        }
        assert!(!page.player.has_next_step() && page.player.is_over(), "{}", lesson.name);
        assert_eq!(page.player.run.failures(), [], "{}", lesson.name);
    }
}

#[test]
fn the_first_answers_of_a_student_stay_after_an_interruption() {
    let lesson = "scenario=log-three-of-five&for=4711&speed=1";
    let ask = |query: &str| {
        let mut page = page(query);
        while page.player.quiz().is_none() {
            act(&mut page, lesson::Command::Next);
            frames(&mut page, 5);
        }
        page
    };
    let mut first = ask(lesson);
    assert!(first.player.waits_for_answer() && first.player.answers_so_far().is_empty());
    act(&mut first, lesson::Command::Answer(QuizAnswer::Number(5)));
    assert_eq!(first.player.answers_so_far(), "5;v2");
    let mut again = ask(&format!("{lesson}&answers=5;v2"));
    assert!(!again.player.waits_for_answer(), "the answer is given");
    read_through(&mut again);
    assert_eq!(checked(&again).replies[0].given, Some(QuizAnswer::Number(5)));
}

#[test]
fn a_lecturers_own_scenario_ends_with_a_code() {
    let text = "title A\nelect S2\nask Does S2 lead?\ndecide S2 leads term 1\n";
    let options = Options { text: Some(text.to_owned()), ..Options::parse("for=4711&speed=1").0 };
    let mut page = Page::new(&options, 1, Vec::new());
    read_through(&mut page);
    let (_, code) = page.player.completion_code().expect("the scenario is over");
    let code = code.parse::<homework::Code>().expect(code);
    assert_eq!(code.lesson, homework::own_name(text));
    assert!(homework::check_own(&code, text).is_ok());
}

#[test]
fn a_lesson_that_is_asked_again_is_not_the_run_at_its_address() {
    let mut page = super::visit("scenario=election-one-vote");
    while page.player.has_next_step() || !page.player.is_over() {
        page.update(page.next_without_answer(), &mut Vec::new());
        page.update(time::Command::Pass(100_000), &mut Vec::new());
    }
    assert!(page.player.has_lessons_seed());
    page.update(crate::features::practice::Command::AskAgain, &mut Vec::new());
    assert!(!page.player.has_lessons_seed());
}
