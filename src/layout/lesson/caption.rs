//! The caption of a lesson: a sentence, a question, or the verdict on the reader's answer.

use player::{Prompt, Quiz, QuizStage};

use super::announcements::{changes_in_picture, differing_logs, own_moves};
use super::earlier::{self, Current, Earlier};
use super::end::credit;
use crate::features::lesson::step::{self, Prose, said};
use crate::features::lesson::{desk, question, task};
use crate::features::prelude::*;
use crate::features::stage::plain;
use crate::layout::board::shows_logs;
use crate::layout::spoken;
use crate::ui::announcement::{Due, announcement, subject};
use crate::ui::{memo, only_spoken};
use crate::words::unmarked;

/// The content of the caption.
#[derive(PartialEq, Debug)]
enum Words {
    /// A sentence of the lesson.
    Sentence(String),
    /// A description of what is happening, for example after the reader has changed the cluster. This text changes faster than a screen
    /// reader can read it.
    Event(String),
    Question(Quiz),
    Verdict(Quiz),
}

fn words(cx: &ViewContext, phase: Phase) -> Words {
    let player = cx.player;
    match phase {
        Phase::Task | Phase::Failed => Words::Sentence(said(player)),
        Phase::Solved => Words::Sentence(player.replay_offer().unwrap_or_default()),
        // A finished task shows its result instead of the most recent event.
        Phase::Finished if player.is_hands_on_task() => Words::Sentence(if player.shows_solution() {
            said(player)
        } else {
            credit(player).to_owned() + &player.outcome_of_task().unwrap_or_default()
        }),
        Phase::Asked | Phase::Answered | Phase::OffCourse | Phase::Finished => match player.quiz() {
            Some(quiz) if player.is_at_question() && quiz.stage == QuizStage::Decided => Words::Verdict(quiz),
            Some(quiz) if player.is_at_question() => Words::Question(quiz),
            Some(_) | None => narration(cx),
        },
        Phase::Replaying => replay(player).unwrap_or_else(|| narration(cx)),
        Phase::Reading | Phase::Detour | Phase::Refuted => narration(cx),
    }
}

/// The caption for a replay of the reader's moves. The reader first made these moves with a Raft rule switched off, and the replay has that
/// rule switched on. If the rule has just changed the outcome, the caption says how. Otherwise the caption lists the moves so far.
fn replay(player: &Player) -> Option<Words> {
    if let Some(point) = player.turning_point() {
        return Some(Words::Sentence(tr!("Here the rule makes a difference. {}.", point.sentence.headline)));
    }
    Some(Words::Event(tr!("Replaying the moves with the rule: {}", player.latest_moves()?)))
}

/// The caption for an ordinary step. A lesson's sentence stays visible while the cluster plays to the next step. Events are described only
/// if the reader has changed the cluster.
fn narration(cx: &ViewContext) -> Words {
    let player = cx.player;
    let plays_as_written = player.is_moving() && !player.can_undo() && !player.is_hands_on_task();
    if plays_as_written && is_between_steps(player) && player.is_figure() {
        // In a figure (a captioned sequence of pictures), each caption describes one moment, and the next action may make it false. Between
        // steps, show the servers' roles instead.
        Words::Event(player::roles(player.world()))
    } else if plays_as_written && !player.is_past_last_step() || !is_between_steps(player) {
        Words::Sentence(said(player))
    } else if player.lesson().is_some() && player.is_past_last_step() && !player.has_changed_run() {
        // Events after the last step aren't part of the lesson, so show only the servers' roles.
        Words::Event(player::roles(player.world()))
    } else {
        Words::Event(event(cx))
    }
}

fn is_between_steps(player: &Player) -> bool {
    player.prompt() == Prompt::Event && (player.sentence().is_some() || player.is_over())
}

/// Whether this reader should get plain words instead of technical descriptions of events.
fn is_plain(cx: &ViewContext) -> bool {
    cx.screen.detail(cx.player) == Detail::Values || cx.player.names().are_given()
}

/// Describes what is happening, in words that suit the reader's level.
pub(super) fn event(cx: &ViewContext) -> String {
    let player = cx.player;
    if let Some((headline, _)) = spoken::narration(cx) {
        headline
    } else if is_plain(cx) {
        player::roles(player.world())
    } else {
        player.caption.shown().map_or_else(String::new, |sentence| tr!("{}.", sentence.headline))
    }
}

/// Renders the caption for the given phase.
pub(super) fn caption(cx: &ViewContext, phase: Phase, on: &Callback<Command>) -> Html {
    let player = cx.player;
    // Whether the text is new to the reader. The end of a lesson shows the last sentence again, which doesn't count as new.
    let is_unread = player.is_at_step()
        || player.sentence().is_none()
        || phase == Phase::Solved
        || phase == Phase::Finished && player.is_hands_on_task() && !player.shows_solution()
        || player.turning_point().is_some();
    let words = words(cx, phase);
    let earlier = match &words {
        Words::Question(_) => earlier::texts(player, Current::Question),
        Words::Sentence(text) | Words::Event(text) if *text != said(player) => {
            earlier::texts(player, Current::Outcome)
        }
        _ => earlier::texts(player, Current::Step),
    };
    let opening = opening(cx, phase, &words);
    let (kind, text, is_new, question) = match words {
        Words::Sentence(text) => ("", sentence(cx, text), is_unread, None),
        Words::Event(text) => ("changing", sentence(cx, text), false, None),
        Words::Question(quiz) => ("of-question", question::asked(&quiz), quiz.stage == QuizStage::Open, None),
        Words::Verdict(quiz) => {
            ("", question::verdict(player, &quiz), true, Some(lesson_line(quiz.question.text.as_str())))
        }
    };
    // The earlier steps and the answered question are hidden from screen readers, which have already read them.
    let context = html! {
        <>
            <Earlier texts={earlier} />
            if let Some(question) = question {
                <p class="answered" aria-hidden="true">{ memo(|text: &String| unmarked(text), question) }</p>
            }
        </>
    };
    let trace = player.shows_trace().then(|| cx.feature_view(LazyFeature::Traces, on));
    // The text of a question or task gets the focus. The Orca screen reader loses its position if the focused element's children change, so
    // each question or task gets its own key, which makes Yew create a new element.
    let takes_focus = matches!(phase, Phase::Asked | Phase::Task);
    let key = format!(
        "{} {}",
        player.runs(),
        player.sentence().filter(|_| takes_focus).map_or(0, |index| index + 1)
    );
    let step = html! {
        <div {key} class="lesson" tabindex="-1" data-say={subject(player, "step").filter(|_| is_new)} data-again={player.runs().to_string()}>
            <div id="sentence">{ only_spoken(crate::ui::spoken(&opening)) }{ text }</div>
        </div>
    };
    // Once the reader has changed the run, clear the step's announcement for screen readers. Going back to the step undoes the reader's
    // moves, and the step should then be announced again.
    let left_step =
        (!is_new && player.has_changed_run()).then(|| announcement(player, "step", Due::WhenChanged, ""));
    let may_tell_events = phase == Phase::Reading && is_between_steps(player) && !is_plain(cx);
    html! {
        <div class={classes!("caption", kind)}>
            { left_step.unwrap_or_default() }
            { own_moves(cx, may_tell_events) }
            { context }
            { step }
            { trace }
            { changes_in_picture(cx) }
            { task::announcements(player) }
        </div>
    }
}

/// Renders the caption during *Try it*, in which a beginner explores a lesson's question by acting on a separate cluster.
pub(super) fn of_trial(cx: &ViewContext) -> Html {
    html! {
        <div class="caption changing">
            { own_moves(cx, false) }
            <div class="lesson" tabindex="-1"><div id="sentence">{ sentence(cx, spoken::narrated(cx)) }</div></div>
            <p class="advice" aria-hidden="true">{ tr!("Or click a server or a message in the picture.") }</p>
            { changes_in_picture(cx) }
        </div>
    }
}

fn sentence(cx: &ViewContext, text: String) -> Html {
    memo(step::sentence, Prose::of(cx, text))
}

/// What a screen reader says before the caption: the step's number. Before a question, it also describes the state of the cluster.
fn opening(cx: &ViewContext, phase: Phase, words: &Words) -> String {
    let player = cx.player;
    match words {
        Words::Question(quiz) => {
            let has_several = quiz.question.kind == scenario::AnswerKind::Servers;
            let advice = if has_several {
                translated("You can select several servers before you answer. ")
            } else {
                ""
            };
            let is_plain = cx.screen.detail(player) == Detail::Values;
            let picture = if is_plain { Some(plain::drawn(player)) } else { desk::in_words(player) };
            let knows_terms = !player.is_for_beginners() && player.has_taught_entries();
            let has_logs = picture.is_none() && knows_terms && shows_logs(cx);
            let logs = if has_logs { differing_logs(player.world()) } else { String::new() };
            step::heading(player, phase) + &logs + &step::as_sentence(&picture.unwrap_or_default()) + advice
        }
        Words::Sentence(text) if *text == said(player) => step::heading(player, phase),
        _ => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::tests::{page, update};
    use crate::features::{Page, time};

    fn shown(page: &Page) -> Words {
        let Mode::Lesson(phase) = page.screen.mode(&page.player) else { panic!("no lesson is open") };
        words(&page.view_context(), phase)
    }

    /// Plays a lesson from step to step. Returns the captions that were shown, and the additional texts for screen readers.
    fn read(name: &str) -> (Vec<Words>, Vec<String>) {
        let mut page = page(&format!("scenario={name}"));
        let (mut all, mut heard) = (vec![shown(&page)], Vec::new());
        while page.player.has_next_step() {
            page.update(page.next_without_answer(), &mut Vec::new());
            loop {
                all.push(shown(&page));
                if page.player.prediction_score().1 == 0 {
                    heard.push(event(&page.view_context()));
                }
                if !page.player.is_moving() {
                    break;
                }
                update(&mut page, time::Command::Pass(16_667));
            }
        }
        all.dedup();
        (all, heard)
    }

    #[test]
    fn the_last_sentence_gives_way_when_the_cluster_is_changed() {
        let mut page = page("scenario=log-replication&start=end");
        assert!(matches!(shown(&page), Words::Sentence(_)));
        page.act(sim::Action::Server(raft::ServerId::new(1), sim::ServerAction::Crash));
        assert!(matches!(shown(&page), Words::Event(_)));
    }

    #[test]
    fn a_sentence_stays_while_the_cluster_plays_to_the_next_one() {
        for name in ["basics-3-leader", "election-first"] {
            let text = lessons::Lesson::named(name).expect("it exists").text();
            let said =
                text.lines().filter_map(|line| Some(Words::Sentence(line.strip_prefix("say ")?.to_owned())));
            let (mut shown, _) = read(name);
            shown.retain(|words| matches!(words, Words::Sentence(_) | Words::Event(_)));
            assert_eq!(shown, said.collect::<Vec<_>>());
        }
    }

    #[test]
    fn the_caption_of_a_figure_gives_way_while_it_plays_to_the_next_one() {
        let mut page = page("seed=7");
        page.player
            .begin_text("servers 3\nat 1ms event 0\nsay All run.\ncrash S1\nwait 1s\nsay Two run.")
            .unwrap();
        page.player.skip_to_figure();
        page.player.next_step();
        (0..4).for_each(|_| _ = update(&mut page, time::Command::Pass(250_000)));
        assert!(matches!(shown(&page), Words::Event(words) if words.contains("S1")), "{:?}", shown(&page));
    }

    #[test]
    fn a_question_takes_the_place_of_the_sentence_and_the_verdict_that_of_the_question() {
        use Words::{Question, Sentence, Verdict};
        let (mut shown, _) = read("last-challenge");
        shown.dedup_by_key(|words| std::mem::discriminant(words));
        assert!(matches!(shown[..4], [Sentence(_), Question(_), Verdict(_), Sentence(_)]), "{shown:?}");
    }

    #[test]
    fn between_the_steps_a_screen_reader_hears_what_happens_but_no_answer() {
        let (_, heard) = read("basics-6-split");
        assert!(
            heard.iter().any(|words| words == "The network is split. S1 and S3 are leaders."),
            "{heard:?}"
        );
        assert_eq!(heard.iter().find(|words| words.contains("can't") || words.contains("safe")), None);
    }
}
