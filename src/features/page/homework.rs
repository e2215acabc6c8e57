//! Disables the commands that would reveal an answer to a student, until the points for the homework lesson are final.

use crate::features::prelude::*;
use crate::features::shared::pane::HOMEWORK_FIRST;
use crate::features::{Page, cluster, console, embed, figure, look, scenarios, share, time};

impl Page {
    /// Asks the command's feature whether the command is available, and then disables the command if it would reveal a homework answer.
    pub(super) fn availability_in_lesson(&self, command: &Command) -> Availability {
        // Starting a presentation would reveal homework answers, because in a presentation the *Next* button shows the answer to a
        // question.
        let presents = matches!(command, Command::Look(look::Command::Present));
        let gives_away = self.player.has_open_homework() && (copies_lesson(command) || presents)
            || self.player.owes_answer() && looks_ahead(command, &self.player);
        match command.availability(self) {
            Availability::Enabled => Availability::disabled_if(gives_away, HOMEWORK_FIRST),
            other => other,
        }
    }
}

/// Whether a command runs the lesson ungraded or exposes the lesson's text. That text contains the solution and the
/// feedback on each answer.
fn copies_lesson(command: &Command) -> bool {
    matches!(
        command,
        Command::Share(share::Command::Open)
            | Command::Embed(embed::Command::Open)
            | Command::Figure(figure::Command::Open)
            | Command::Scenarios(scenarios::Command::Copy | scenarios::Command::Run)
            | Command::Console(console::Command::WhatIDid | console::Command::SaveWhatIDid)
            | Command::Cluster(cluster::Command::NewSeed)
    )
}

/// Whether a command can make the cluster go past a question without stopping there.
fn looks_ahead(command: &Command, player: &Player) -> bool {
    match command {
        // A question can come at the same moment as the lesson step before it. So at a step, simulating even one new event could skip the
        // question.
        Command::Time(time::Command::NextEvent) => player.run.is_at_end() && player.is_at_step(),
        Command::Time(time::Command::Scrub(time)) => player.run.end().at < *time,
        Command::Time(time::Command::To(time::Step::Next(_)) | time::Command::NextDecision)
        | Command::Console(console::Command::Enter)
        | Command::Message(_) => true,
        _ => false,
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use lessons::LESSONS;
    use scenario::QuizAnswer;

    use super::*;
    use crate::features::lesson;
    use crate::features::tests::{page, texts, update};

    fn act(page: &mut Page, command: impl Into<Command>) {
        update(page, command);
        for _ in 0..5 {
            update(page, time::Command::Pass(100_000));
        }
    }

    #[test]
    fn a_student_gets_the_text_of_a_lesson_only_with_its_completion_code() {
        let mut page = page("scenario=log-you-append&for=4711&speed=1");
        let ways: [Command; 6] = [
            look::Command::Present.into(),
            embed::Command::Open.into(),
            share::Command::Open.into(),
            scenarios::Command::Copy.into(),
            console::Command::SaveWhatIDid.into(),
            cluster::Command::NewSeed.into(),
        ];
        // Give one wrong answer. The lesson plays the consequences of a wrong answer in a separate run, and that run must not reveal the
        // answers either.
        let mut wrong = Some(lesson::Command::Answer(QuizAnswer::Choice(0)));
        for _ in 0..100 {
            let is_open = page.player.completion_code().is_none();
            let panel = page.view_context().feature_view(LazyFeature::Scenarios, &Callback::noop());
            assert_eq!(texts(panel).concat().contains(HOMEWORK_FIRST), is_open);
            for way in &ways {
                assert_eq!(page.availability(way) != Availability::Enabled, is_open, "{way:?}");
            }
            if !is_open {
                return;
            }
            assert!(update(&mut page, scenarios::Command::Copy).is_empty());
            let next =
                wrong.take_if(|_| page.player.waits_for_answer()).unwrap_or(page.next_without_answer());
            act(&mut page, next);
        }
        panic!("the lesson has no end");
    }

    #[test]
    fn no_key_for_time_takes_a_student_past_an_unanswered_question() {
        for lesson in LESSONS.iter().filter(|lesson| lesson.questions() != 0).step_by(8) {
            let mut page = page(&format!("scenario={}&for=4711&speed=1", lesson.name));
            for key in ["ArrowRight", "Shift+ArrowRight", "e", "k", "l", "v", "End", " "] {
                while !page.player.waits_for_answer() {
                    assert!(page.player.has_next_step(), "{}: {key}", lesson.name);
                    act(&mut page, lesson::Command::Next);
                }
                let asked = page.player.run.moment();
                act(&mut page, lesson::Command::Back);
                for _ in 0..3 {
                    let command = page.key(key).expect(key);
                    act(&mut page, command);
                    assert!(page.player.run.moment().events <= asked.events, "{}: {key}", lesson.name);
                }
            }
        }
    }

    #[test]
    fn a_student_who_changes_the_outcome_sees_the_points_that_the_lecturer_sees() {
        let text = "servers 1\nelect S1\nask Will S1 lead?\nwait 10ms\ndecide S1 leads\nsay That was it.\n";
        let mut page = page("for=4711&speed=1");
        page.change(|player| player.open_host_text(text));
        act(&mut page, lesson::Command::Next);
        let crash = player::HostRequest::read("crash S1", true).expect("a statement");
        act(&mut page, cluster::Command::CarryOut(crash));
        act(&mut page, lesson::Command::Answer(QuizAnswer::No));
        for _ in 0..5 {
            act(&mut page, lesson::Command::Next);
        }
        let (_, code) = page.player.completion_code().expect("the lesson is over");
        let checked = ::homework::check_own(&code.parse().expect(code), text).expect(code);
        assert_eq!((checked.points(), page.player.prediction_score().0), (0, 1));
        let shown = texts(lesson::code(&page.view_context(), &Callback::noop())).concat();
        assert!(shown.contains("Points: 0 of 1"), "{shown}");
    }
}
