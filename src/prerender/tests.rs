use lessons::LESSONS;
use player::Scene;
use scenario::{QuizLine, Scenario, Statement};

use super::*;
use crate::features::shared::options::Options;
use crate::features::{self, Page};

/// A text with HTML escaping applied.
fn escaped(text: &str) -> String {
    render(html! { text })
}

#[test]
#[ignore = "slow"]
fn the_text_of_each_lesson_is_whole_and_its_answers_are_folded() {
    for lesson in LESSONS {
        let Place { text, picture, description, .. } = place(Route::Lesson(lesson)).expect(lesson.name);
        let (open, folded) = text.split_once("<details>").unwrap_or((&text, ""));
        let scenario = Scenario::parse(lesson.text()).expect(lesson.name);
        let mut is_answer = false;
        for line in &scenario.lines {
            is_answer |= matches!(line.statement, Statement::Hint(_) | Statement::Solution);
            let words = match &line.statement {
                Statement::Quiz(QuizLine::Choice(..)) => continue,
                statement => statement.prose().map(|words| escaped(words.as_str())),
            };
            let part = if is_answer { folded } else { open };
            assert!(words.iter().all(|words| part.contains(words)), "{}: {words:?}", lesson.name);
            is_answer |= matches!(line.statement, Statement::Quiz(QuizLine::Ask(_)));
        }
        assert_eq!(text.matches(">The answer<").count(), lesson.questions(), "{}", lesson.name);
        assert!(open.contains("<svg") && picture.contains("<svg"), "{}", lesson.name);
        let known = escaped(&lesson.known());
        assert!(text.contains(&known), "{}", lesson.name);
        if is_answer {
            assert!(!open.contains(&escaped(lesson.about())), "{}", lesson.name);
            assert!(!open.contains(&known) && !description.contains(&lesson.known()), "{}", lesson.name);
        }
    }
}

#[test]
fn the_answer_comes_with_the_rule_of_the_paper_and_a_picture() {
    let lesson = lessons::Lesson::named("log-figure-8").unwrap();
    let text = crate::features::tests::without_spoken_symbols(&place(Route::Lesson(lesson)).unwrap().text);
    let (open, folded) = text.split_once("<details>").unwrap();
    assert!(open.contains("Commit it: three are a majority") && !open.contains("class=\"rule\""));
    let (answer, _) = folded.split_once("class=\"figure").unwrap();
    assert!(answer.contains("Wait: it's from an earlier term") && answer.contains("§5.4.2"), "{answer}");
}

#[test]
fn a_question_about_timers_has_the_picture_of_its_own_moment() {
    let text = place(Route::Lesson(lessons::Lesson::named("basics-3-leader").unwrap())).unwrap().text;
    let step = crate::features::tests::words_of("basics-3-leader", "say", 1);
    let (_, rest) = text.split_once(step).unwrap();
    assert!(rest.split_once("class=\"question").unwrap().0.contains("class=\"figure"));
}

/// Applies `change` to every text in a scenario that the reader sees.
fn reworded(text: &str, change: fn(&str) -> String) -> String {
    let reword = |line: &str| {
        let (head, words) = match line.split(' ').next() {
            Some("title" | "say" | "ask" | "hint") => line.split_at(line.find(' ')?),
            Some("choice" | "reply") => line.split_at(line.find(": ")? + 1),
            _ => return None,
        };
        Some(format!("{head}{}", change(words)))
    };
    text.lines().map(|line| reword(line).unwrap_or(line.to_owned()) + "\n").collect()
}

/// Plays a scenario. For each step, returns the run's digest and the CSS classes of everything drawn, including the view for beginners. Two
/// things that depend on the wording are left out: glossary underlines, and whether two answers are short enough to share a line.
fn behavior(text: &str) -> Vec<(u64, Vec<String>)> {
    // The page only recognizes a built-in lesson by its exact text, so it doesn't recognize a reworded lesson. Append an empty comment so
    // that it doesn't recognize the original either, and treats both versions alike.
    let mut page =
        Page::new(&Options { text: Some(format!("{text}#\n")), ..Options::default() }, 1, Vec::new());
    let mut steps = Vec::new();
    loop {
        let (own, scene) =
            (picture::first_picture(&page, None), std::mem::replace(&mut page.player.scene, Scene::Welcome));
        let html = own + &picture::first_picture(&page, None);
        page.player.scene = scene;
        let classes = html.split(" class=\"").skip(1).filter_map(|rest| rest.split('"').next());
        steps.push((
            page.player.world().digest(),
            classes.filter(|class| *class != "word").map(str::to_owned).collect(),
        ));
        let next = match () {
            () if page.player.waits_for_answer() => features::lesson::Command::ShowMe,
            () if page.player.has_next_step() && !page.player.is_hands_on_task() => {
                features::lesson::Command::Next
            }
            () => return steps,
        };
        lesson::play(&mut page, &[next]);
    }
}

/// Rewording a lesson never changes its run. Rewording can change the picture, though, because the picture shows anything that a step's
/// text mentions by its exact name (`player/src/named.rs`).
#[test]
#[ignore = "slow"]
fn sweep_no_words_change_the_run_of_a_lesson_and_words_that_name_nothing_change_no_picture() {
    let digests = |steps: &[(u64, Vec<String>)]| Vec::from_iter(steps.iter().map(|(digest, _)| *digest));
    for lesson in LESSONS.iter().step_by(12) {
        let original = behavior(lesson.text());
        let garbled = behavior(&reworded(lesson.text(), |words| words.to_uppercase().replace(' ', " z")));
        assert_eq!(digests(&garbled), digests(&original), "{}", lesson.name);
        let longer = behavior(&reworded(lesson.text(), |words| format!("{words} Arcs.")));
        assert_eq!(longer, original, "{}", lesson.name);
    }
}

#[test]
fn a_statement_changes_what_a_lesson_draws() {
    let lesson = lessons::Lesson::named("log-next-index").expect("it exists");
    assert_ne!(behavior(&lesson.text().replace("show indexes", "")), behavior(lesson.text()));
}
