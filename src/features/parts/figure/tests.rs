//! Tests that a figure reproduces its author's run, and that nothing the author writes is lost.

mod asking;
mod of_authors;
mod of_lessons;
mod points;
mod slices;

use player::SessionSource;
use raft::{Dice, Flaw};
use scenario::{QuizAnswer, Scenario, Statement};
use sim::{Action, Operation, ServerAction, Setting};

use super::command::Edit;
use super::{Command as Do, *};
use crate::features::tests::{update, visit};
use crate::features::{Page, lesson, sessions, stage, time};

fn free_play(seed: u64) -> Page {
    visit(&format!("at=playground/&seed={seed}"))
}

fn wait(page: &mut Page, millis: u64) {
    page.change(|player| {
        player.run.run_until(player.world().now() + Duration::from_millis(millis), u64::MAX)
    });
}

fn split(page: &mut Page) {
    let side = page.player.smaller_side();
    update(page, stage::Command::Split(side));
}

/// Opens the editor on a run in which the cluster idles for `calm_ms`, and then a partitioned leader loses a write.
fn lost_write(calm_ms: u64) -> Page {
    let mut page = free_play(7);
    wait(&mut page, calm_ms);
    split(&mut page);
    for command in [stage::Command::Send, stage::Command::Send, stage::Command::HealAll] {
        update(&mut page, command);
        wait(&mut page, 900);
    }
    update(&mut page, Do::Open);
    page
}

fn editor(page: &mut Page) -> &mut Editor {
    page.state_mut::<State>().editor.as_mut().expect("it is open").as_mut().expect("the run is short")
}

fn captions(page: &mut Page) -> Vec<String> {
    editor(page).steps().map(|(step, facts)| step.caption(facts).to_owned()).collect()
}

fn reword(step: usize, caption: &str) -> Do {
    Do::Edit(step, Edit::Caption(caption.to_owned()))
}

fn ask(step: usize, key: &str) -> Do {
    Do::Edit(step, Edit::Ask(key.to_owned()))
}

/// Returns a page with the figure editor open on this scenario.
pub(super) fn figure_of(text: &str) -> Page {
    let mut page = visit("");
    update(&mut page, lesson::Command::OpenText(text.to_owned()));
    update(&mut page, Do::Open);
    page
}

fn arrive(page: &mut Page) {
    while page.player.is_opening() || page.player.is_under_way() {
        update(page, time::Command::Pass(0));
    }
}

fn open(source: SessionSource, session: String) -> Page {
    let mut page = visit("");
    update(&mut page, sessions::Command::OpenText(source, Ok(session)));
    arrive(&mut page);
    page
}

fn reload(page: &Page) -> Page {
    open(SessionSource::Reload, page.own_session().unwrap())
}

fn follow_link(page: &mut Page) -> Page {
    open(SessionSource::Link, script::session(&editor(page).text()).unwrap())
}

#[test]
#[ignore = "slow"]
fn link_and_text_open_at_the_first_step_without_tools_or_notice_and_stop_at_the_end() {
    for calm_ms in [100, 70_000] {
        let (mut page, mut host) = (lost_write(calm_ms), visit(""));
        update(&mut host, lesson::Command::OpenText(editor(&mut page).text()));
        assert_eq!(host.player.sentence(), None, "a script that opens a text counts its steps");
        update(&mut host, crate::features::cluster::Command::StartAgain);
        arrive(&mut host);
        for mut reader in [follow_link(&mut page), host] {
            assert_eq!(
                (reader.player.sentence(), reader.screen.detail(&reader.player)),
                (Some(0), Detail::Logs)
            );
            assert!(reader.player.notices.list().is_empty() && !reader.player.has_previous_step());
            update(&mut reader, lesson::Command::StartAutoPlay);
            (0..600).for_each(|_| _ = update(&mut reader, time::Command::Pass(250_000)));
            let last = editor(&mut page).figure.steps.last().unwrap().moment;
            assert_eq!(Some(reader.player.world().digest()), editor(&mut page).recording.digest_at(last));
        }
    }
}

#[test]
fn the_recorded_run_of_a_host_page_has_no_notice_and_stops_at_its_end() {
    let mut page = lost_write(100);
    update(&mut page, Do::Close);
    update(&mut page, time::Command::Beginning);
    let mut reader = open(SessionSource::HostPage, page.session().unwrap());
    assert!(reader.player.notices.list().is_empty());
    update(&mut reader, time::Command::Play);
    (0..2_000).for_each(|_| _ = update(&mut reader, time::Command::Pass(250_000)));
    assert_eq!(reader.player.run.moment(), page.player.run.end());
}

#[test]
fn edits_outlast_playing_on_a_reload_and_another_run_but_stay_out_of_other_links() {
    let mut page = lost_write(100);
    let key = editor(&mut page).facts[1].questions[0].key.clone();
    for command in [Do::Title("Mine".into()), reword(1, "Secret"), ask(1, &key), Do::Remove(3)] {
        update(&mut page, command);
    }
    let edited = editor(&mut page).figure.clone();
    assert_eq!(editor(&mut reload(&page)).figure, edited);
    assert!(!page.session().unwrap().contains("Secret"));

    update(&mut page, Do::Close);
    page.change(Player::start_again);
    for command in [Do::Open, reword(0, "Other"), Do::Close] {
        update(&mut page, command);
    }
    update(&mut page, time::Command::Undo);
    update(&mut page, stage::Command::Send);
    wait(&mut page, 300);
    let mut page = reload(&page);
    update(&mut page, Do::Open);
    let figure = editor(&mut page).figure.clone();
    assert_eq!(
        (
            &figure.title,
            &figure.steps[figure.steps.iter().position(|step| *step == edited.steps[0]).unwrap()..]
                [..edited.steps.len()]
        ),
        (&edited.title, &edited.steps[..])
    );
    assert!(captions(&mut page).concat().contains("commits x←10."));
}

#[test]
fn the_draft_of_a_lesson_outlasts_its_rewording_and_one_with_a_hash_still_opens() {
    let mut page = visit("scenario=election-one-vote");
    update(&mut page, Do::Open);
    update(&mut page, reword(0, "Mine"));
    let edited = editor(&mut page).figure.clone();
    let session = page.own_session().unwrap();
    let lines: Vec<String> =
        session.lines().filter_map(|line| Some(line[line.find("figure election-")?..].to_owned())).collect();
    let mut recording = Editor::open_at_once(&page.player, &[]).unwrap().recording;

    let text = recording.source.to_string();
    let hash = text.bytes().fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
    let with_hash = |line: &String| format!("figure {hash} {}", line.splitn(3, ' ').last().unwrap());
    let released: Vec<String> = lines.iter().map(with_hash).collect();
    assert_eq!(draft::Draft::read(&released, &mut recording).1, edited);

    recording.source = Scenario::parse(&text.replace("\nsay ", "\nsay Look: ")).unwrap();
    assert_eq!(draft::Draft::read(&lines, &mut recording).1, edited);
}

#[test]
#[ignore = "slow"]
fn removing_is_undone_even_after_a_reload_and_no_key_reaches_the_hidden_cluster() {
    let mut page = lost_write(100);
    update(&mut page, reword(1, "Mine"));
    let before = captions(&mut page);
    [1, 2, 0, 0, 0, 0, 0, 0].into_iter().for_each(|index| _ = update(&mut page, Do::Remove(index)));
    assert_eq!((captions(&mut page).len(), page.key(" ")), (1, None));
    let undo = page.key("Ctrl+z").unwrap();
    let mut page = reload(&page);
    (0..8).for_each(|_| _ = update(&mut page, &undo));
    assert_eq!(captions(&mut page), before);
}

#[test]
fn captions_stay_text() {
    let (mut page, long) = (lost_write(100), "长".repeat(command::MAX_CAPTION));
    for caption in ["</script> & <!--", "# a #1", "one\ncrash S1\n[view]", "领导者", "", &long] {
        update(&mut page, reword(1, caption));
        assert_eq!(captions(&mut reload(&page))[1], caption);
        let mut reader = follow_link(&mut page);
        update(&mut reader, Do::Open);
        assert_eq!(captions(&mut reader)[1], caption.replace('\n', " "));
    }
    update(&mut page, reword(1, &(long + "!")));
    assert!(page.player.notices.list()[0].text.contains("was shortened"));
}

#[test]
fn homework_and_locked_pages_have_no_figure() {
    for query in ["scenario=election-one-vote&for=12", "controls=-share"] {
        let mut page = visit(query);
        page.change(|player| player.show_scene(Scene::Figure));
        assert!(matches!(page.state::<State>().editor, Some(Err(_))), "{query}");
    }
}

/// Checks three things about the exported scenario. At each step, it reaches the same simulation state as the `original` run. Its questions
/// have the answers that the author saw. It reopens as the same figure. Returns the number of questions.
fn check_figure(page: &mut Page, mut original: Experiment) -> usize {
    let text = editor(page).text();
    let mut run = Experiment::new(Scenario::parse(&text).expect(&text)).unwrap();
    let sentences = run.scenario().lines.iter().filter(|line| matches!(line.statement, Statement::Say(_)));
    let lines: Vec<u32> = sentences.map(|line| line.number).collect();
    assert_eq!(lines.len(), editor(page).facts.len());
    for (line, (step, facts)) in lines.into_iter().zip(editor(page).steps()) {
        while run.director().line().unwrap().number < line {
            assert!(!run.director().has_ended() && run.step(), "{:?} in\n{text}", run.failures());
        }
        original.seek(step.moment);
        assert_eq!((run.moment(), run.world().digest()), (step.moment, original.world().digest()), "{text}");
        let unquoted: String = facts.caption.split(['“', '”']).step_by(2).collect();
        assert!(!unquoted.to_lowercase().contains("you") && !unquoted.contains('?'), "{}", facts.caption);
    }
    assert!(run.director().has_ended() && run.failures().is_empty(), "{:?} in\n{text}", run.failures());
    let answers = run.director().questions().map(|question| match question.answer.unwrap() {
        QuizAnswer::Choice(index) => question.choices[usize::from(index)].1.to_string(),
        answer => text::capitalize(&answer.to_string()),
    });
    let promised: Vec<_> =
        editor(page).steps().filter_map(|(step, facts)| Some(step.question(facts)?.answer.clone())).collect();
    assert_eq!(Vec::from_iter(answers), promised, "{text}");
    let mut reader = follow_link(page);
    update(&mut reader, Do::Open);
    assert_eq!(editor(&mut reader).text(), text);
    promised.len()
}

fn check_random_runs(seeds: std::ops::Range<u64>) {
    let mut questions = 0;
    for seed in seeds.clone() {
        let (mut page, mut dice) = (free_play(seed), Dice::new(seed));
        for _ in 0..dice.below(16) {
            let any = ServerId::new(1 + dice.below(5) as u8);
            match dice.below(16) {
                0..5 => _ = update(&mut page, stage::Command::Send),
                5 => {
                    page.change(|player| player.send_operation(Some(any), Operation::parse("get x").unwrap()))
                }
                6 => page.change(|player| player.crash_as_seen(player.world().leader().unwrap_or(any))),
                7 => page.act(Action::Server(any, ServerAction::Restart)),
                8 => page.act(Action::Server(any, ServerAction::TimeOut)),
                9 => page.act(Action::Set(Setting::Flaw(Flaw::CommitWithoutQuorum, seed % 3 == 0))),
                10 => _ = update(&mut page, time::Command::Undo),
                11..14 => split(&mut page),
                _ => _ = update(&mut page, stage::Command::HealAll),
            }
            wait(&mut page, [0, 15, 120, 500][dice.below(4) as usize]);
        }
        update(&mut page, Do::Open);
        assert!(captions(&mut page).len() <= editor::MAX_PROPOSED);
        let mut below = |count: usize| dice.below(count.max(1) as u64) as usize;
        for command in
            [Do::Remove(below(9)), Do::Point(below(editor(&mut page).recording.changes.len())), Do::Add]
        {
            update(&mut page, command);
        }
        for index in 0..captions(&mut page).len() {
            let offered = editor(&mut page).facts[index].questions.clone();
            offered.get(below(offered.len())).map(|question| update(&mut page, ask(index, &question.key)));
        }
        let count = captions(&mut page).len();
        asking::ask_own(&mut page, below(count), &["One", "Two", "Three"], below(3));
        update(&mut page, Do::Edit(below(count), Edit::Question("In other words?".to_owned())));
        update(&mut page, Do::Edit(below(count), Edit::ToggleKnown));
        let original = page.player.run.clone();
        questions += check_figure(&mut page, original);
        assert_eq!(editor(&mut reload(&page)).figure, editor(&mut page).figure, "seed {seed}");
    }
    assert!(seeds.count() < questions);
}

fn check_lessons(every: usize) {
    for lesson in lessons::LESSONS.iter().step_by(every) {
        let mut original = Experiment::new(Scenario::parse(lesson.text()).unwrap()).unwrap();
        while !original.director().has_ended() && original.step() {}
        let mut page = visit(&format!("scenario={}", lesson.name));
        update(&mut page, Do::Open);
        let all = captions(&mut page);
        let comments = scenario::focus::Comments::parse(lesson.text());
        for line in &original.scenario().lines {
            if let Statement::Say(text) = &line.statement {
                let expected = lesson_captions::caption(text, line.number, original.scenario(), &comments);
                assert!(all.iter().any(|caption| caption.ends_with(&expected)), "{line:?}");
            }
        }
        check_figure(&mut page, original);
    }
}

#[test]
fn the_figures_of_a_few_runs_and_lessons_replay_them() {
    check_random_runs(1..3);
    check_lessons(80);
}

#[test]
#[ignore = "slow"]
fn the_figure_of_a_random_run_or_a_lesson_replays_it_and_opens_as_the_same_figure() {
    check_random_runs(1..20);
    check_lessons(15);
}

#[test]
#[ignore = "slow"]
fn sweep_the_figures_of_many_runs_and_all_lessons() {
    check_lessons(1);
    check_random_runs(20..300);
}
