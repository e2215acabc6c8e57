//! Tests that no glossary term appears on a learning path before the step that teaches it.
//!
//! The glossary names a lesson for each term. The term counts as taught at the first step of that lesson that uses it. Only steps
//! that every reader sees count, so a hint, a wrong answer, a solution or a lesson's moral teaches nothing. A recap teaches the
//! terms that it prints in bold.

use lessons::{Lesson, Path, Stop};
use scenario::{Scenario, Statement};

use super::last_seat::{shown, wait};
use super::{update, visit};
use crate::features::lesson::Command::{Answer, Hint, Next, ShowMe};
use crate::features::prelude::*;
use crate::features::{Page, lesson};
use crate::words::glossary::{GlossaryWord, pieces};

/// What a reader sees or hears at one moment.
struct Sight {
    stop: Stop,
    text: String,
    teaches: Vec<&'static GlossaryWord>,
}

fn words(text: &str) -> impl Iterator<Item = &'static GlossaryWord> {
    pieces(text).into_iter().filter_map(|(_, word)| word)
}

fn open(stop: Stop) -> Page {
    let mut page = visit("");
    page.screen.location.site = Some("/".to_owned());
    update(&mut page, Route::from(stop).command());
    page
}

fn sights(stop: Stop) -> Vec<Sight> {
    let marked = match stop {
        Stop::Lesson(lesson) => return read(lesson, open(stop)),
        Stop::Recap(chapter) => chapter.notes().rules.as_flattened().join(" "),
        _ => String::new(),
    };
    let teaches = marked.split("**").skip(1).step_by(2).flat_map(words).collect();
    vec![Sight { stop, text: shown(&open(stop)), teaches }]
}

/// Goes through a lesson and records every screen, including each wrong answer that plays out, each hint, the solution and the replay.
fn read(lesson: &'static Lesson, mut page: Page) -> Vec<Sight> {
    let scenario = Scenario::clone(page.player.whole_scenario().expect(lesson.name));
    let questions = experiment::run(&scenario, &mut |_, _| {}).expect(lesson.name).questions;
    let mut answers = questions
        .iter()
        .flat_map(|question| question.detours.iter().map(|(_, wrong)| wrong).chain(&question.answer));
    let mut all = Vec::new();
    while all.len() < 500 {
        let player = &page.player;
        let Mode::Lesson(phase) = page.screen.mode(player) else { panic!("{} is closed", lesson.name) };
        let step = step(player, phase).unwrap_or_default();
        // The heading of a chapter may name what it will teach.
        let heading = lesson.chapter().expect(lesson.name).title();
        let text = Vec::from_iter(shown(&page).lines().filter(|line| *line != heading)).join("\n");
        all.push(Sight {
            stop: Stop::Lesson(lesson),
            text: format!("{text}\n{}", setbacks(player, phase).join("\n")),
            teaches: words(&step).filter(|word| word.lesson == Some(lesson.name)).collect(),
        });
        match phase {
            Phase::Finished => return all,
            Phase::Asked => _ = update(&mut page, Answer(*answers.next().expect(lesson.name))),
            Phase::Task if player.has_hint_left() => _ = update(&mut page, Hint),
            Phase::Task => _ = update(&mut page, ShowMe),
            _ if player.is_moving() => wait(&mut page, 2),
            _ => _ = update(&mut page, Next),
        }
    }
    panic!("{} doesn't end", lesson.name)
}

/// The text of the current step; `None` if only some readers see it, as after a wrong answer or in the solution.
fn step(player: &Player, phase: Phase) -> Option<String> {
    if phase == Phase::Solved {
        player.replay_offer()
    } else if player.is_on_detour() || player.shows_solution() && !player.is_replaying_moves() {
        None
    } else if let Some(sentence) = player.current_line()?.statement.prose() {
        Some(sentence.to_string())
    } else {
        Some(player.quiz()?.question.reason?.to_string())
    }
}

/// The feedback that a wrong answer or a wrong move would have shown at this point.
fn setbacks(player: &Player, phase: Phase) -> Vec<String> {
    let dead_end = |statement: &Statement| match statement {
        Statement::DeadEnd(_, text) => Some(text.to_string()),
        _ => None,
    };
    match (phase, player.quiz()) {
        (Phase::Task, _) => player.run.scenario().statements().filter_map(dead_end).collect(),
        (Phase::Asked, Some(quiz)) => {
            let replies = quiz.question.replies.iter().map(|(.., reply)| reply);
            replies.chain(&quiz.question.other_reply).map(ToString::to_string).collect()
        }
        _ => Vec::new(),
    }
}

/// Finds the terms that appear before they are taught. Returns each term once per page, with the page's path and the line that uses
/// the term.
fn too_early<'a>(sights: impl Iterator<Item = &'a Sight>) -> Vec<(String, &'static str, &'a str)> {
    let (mut taught, mut found) = (Vec::new(), Vec::new());
    for Sight { stop, text, teaches } in sights {
        taught.extend_from_slice(teaches);
        let place = Route::from(*stop).path();
        for (line, word) in text.lines().flat_map(|line| words(line).map(move |word| (line, word))) {
            if !taught.contains(&word)
                && !found.iter().any(|(at, name, _)| *at == place && *name == word.name)
            {
                found.push((place.clone(), word.name, line));
            }
        }
    }
    found
}

#[test]
#[ignore = "slow"]
fn no_path_shows_a_word_before_the_step_that_teaches_it() {
    // Skip the last page, because it mentions topics that the reader can learn next.
    let all: Vec<Sight> = Path::Core.stops().filter(|stop| *stop != Stop::End).flat_map(sights).collect();
    let mut found = Vec::new();
    for path in Path::ALL {
        let early = too_early(all.iter().filter(|sight| path.has(sight.stop)));
        found.extend(early.iter().map(|(at, word, text)| format!("{path:?}, {at}: “{word}” in: {text}")));
    }
    assert!(found.is_empty(), "\n{}", found.join("\n"));
}

#[test]
#[ignore = "slow"]
fn a_word_that_is_planted_too_early_is_found_wherever_it_stands() {
    let silence = Lesson::named("election-silence").unwrap();
    let is_found = |old: &str, new: &str| {
        assert!(silence.text().contains(old), "{old}");
        let mut page = visit("");
        update(&mut page, lesson::Command::OpenText(silence.text().replacen(old, new, 1)));
        too_early(read(silence, page).iter()).iter().any(|(_, word, _)| *word == "election timeout")
    };
    assert!(!is_found("", ""));
    for start in ["\nhint ", "\nbutton ", "\nlabel ", "\nname C2 ", "\nnever cuts 3: "] {
        assert!(is_found(start, &format!("{start}election timeout ")), "{start}");
    }
    let teaches = |line: &&str| line.starts_with("say") && line.contains("election timeout");
    assert!(
        is_found(silence.text().lines().find(teaches).unwrap(), "say It is short."),
        "only the moral has it"
    );
}
