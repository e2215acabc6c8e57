//! The guide: the card beside the cluster that says what happens, and has the main button.

use player::{Prompt, Quiz, QuizStage};

use super::playing::is_free_play;
use super::{caption, playing, turn};
use crate::features::lesson::review::due;
use crate::features::lesson::step::{self, OFF_COURSE, StepText, flaws, has_words, is_led, live, said};
use crate::features::lesson::{class, question, task};
use crate::features::prelude::*;
use crate::features::shared::context::Slot;
use crate::features::stage::{plain, state, toolbar};
use crate::ui::{aloud, memo};
use crate::words::Looks;

const RAFT: &str = translatable(
    "Raft is a way to keep the same data on several servers, so that it survives when some of them crash.",
);

/// Whether it is at most a headline, and so stands above the cluster. Then the tools or the keys do the rest.
pub(super) fn is_brief(cx: &ViewContext) -> bool {
    let has_other_controls = cx.screen.detail(cx.player) == Detail::Tools || cx.player.is_presenting;
    !cx.screen.visible(cx.player).shows(Panel::Caption)
        || has_other_controls && !has_words(cx.player)
        || is_free_play(cx)
}

/// Whether the guide only has a sentence to read, and so can be the caption of the stage.
pub(super) fn is_caption(player: &Player) -> bool {
    let is_at_moral =
        step::is_at_end(player) && (player.current_lesson().is_some() || player.practice().is_some());
    is_led(player)
        && player.quiz().is_none()
        && !player.is_hands_on_task()
        && !player.has_diverged()
        && !player.is_at_end_of_detour()
        && !is_at_moral
}

/// The guide.
pub(super) fn guide(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let trace = player.shows_trace().then(|| cx.feature_view(LazyFeature::Traces, on));
    let tools =
        (cx.screen.detail(player) == Detail::Tools).then(|| toolbar(&cx.for_feature(), is_free_play(cx), on));
    if is_brief(cx) {
        let has_caption = cx.screen.visible(player).shows(Panel::Caption);
        return html! {
            <div class="guide">
                { trace }
                <div class={has_caption.then_some("caption")}>
                    { has_caption.then(|| caption::latest(cx)) }
                    { (!player.has_guests()).then(|| caption::spoken(player)) }
                </div>
                { is_free_play(cx).then(|| playing::actions(cx, on)) }
                { tools }
            </div>
        };
    }
    let (quiz, is_plain) = (quiz(player), cx.screen.detail(player) == Detail::Values);
    let (acts, way) = turn::turn(cx, on);
    let stage = quiz.as_ref().map(|quiz| if quiz.stage == QuizStage::Open { "asks" } else { "answered" });
    html! {
        <div class={classes!("guide", stage, (!player.has_scenario()).then_some("free"), has_task(player).then_some("tasked"), player.you().is_some().then_some("as-server"), words(player, is_plain).is_empty().then_some("wordless"))}>
            if is_led(player) {
                { step::position(cx, on) }
                { step::earlier(player, usize::from(repeats_sentence(player))) }
            }
            <div class="page"><div>
                { trace }
                <div class="caption">
                    { sentence(cx, is_plain) }
                    { has_task(player).then(|| task::progress(player)) }
                    // For beginners, the events have too many technical words.
                    { if is_plain || !is_led(player) || player.names().are_given() { spoken(player) } else { caption::spoken(player) } }
                </div>
                <div class="turn" role="group" aria-label={translated("Your turn")} tabindex="-1">
                    // It is always there, because a screen reader only reads what changes in it.
                    <div class="told" aria-live={live(player)}>{ feedback(cx, is_plain, on) }</div>
                    { acts }
                </div>
                <div class="after" aria-live={live(player)}>
                    if let Some(quiz) = quiz.filter(|_| is_led(player)) {
                        { (!is_plain).then(|| reason(cx, &quiz, on)) }
                        { question::try_it(cx, &quiz, on).filter(|_| !player.is_presenting) }
                    }
                    { turn::up_next(cx) }
                </div>
                { tools }
            </div></div>
            { way }
        </div>
    }
}

/// The reason for the answer, or a placeholder until its code has arrived.
fn reason(cx: &ViewContext, quiz: &Quiz, on: &Callback<Command>) -> Html {
    if cx.player.is_at_decision() && quiz.question.reason.is_none() && Need::REASONS.is_missing() {
        return cx.slot(Slot::Loading, on);
    }
    question::rule(cx.player, quiz).unwrap_or_default()
}

/// Whether the reader works on a task, which then has the card to itself.
fn has_task(player: &Player) -> bool {
    is_led(player) && player.is_hands_on_task() && !player.has_reached_goals()
}

fn quiz(player: &Player) -> Option<Quiz> {
    player.quiz().filter(|_| !has_task(player))
}

/// The sentence. It is the name of its group, so that a screen reader reads it if the focus goes there.
fn sentence(cx: &ViewContext, is_plain: bool) -> Html {
    let (player, looks) = (cx.player, Looks::of(cx.player.world()));
    let text = words(player, is_plain);
    // At the end, the last sentence returns, which was read before.
    let is_new = prompt(player) == Prompt::Step && (player.is_at_step() || player.sentence().is_none())
        || player.is_question_the_step()
        || player.replay_offer().is_some();
    html! {
        <div class="lesson" role="group" aria-labelledby="sentence" tabindex="-1">
            if player.scene == Scene::Welcome {
                <p class="motto"><span>{ translated("Servers crash.") }</span>{ language::gap() }<span>{ translated("Raft keeps the data.") }</span></p>
            }
            <div id="sentence" aria-live={if is_new { live(player) } else { "off" }}>
                if is_plain {
                    <p class="sentence" data-sentence="" aria-atomic="true">{ looks.text(&text) }</p>
                } else {
                    { memo(step::sentence, StepText { text, is_announced: step::is_announced(player), looks }) }
                }
            </div>
            if !is_plain && !is_led(player) {
                <p class="detail">{ happened(player) }</p>
            }
            // Beginners don't know Raft yet, so their lesson says in its own words what the servers do. So does one in which
            // the reader breaks a rule.
            { (!is_plain && !player.has_own_buttons() && player.you().is_none()).then(|| flaws(cx)) }
        </div>
    }
}

/// What happens, for screen readers. It changes faster than they read, so they only hear it when something is due.
fn spoken(player: &Player) -> Html {
    let words = match prompt(player) {
        _ if player.is_hands_on_task() && (player.is_for_beginners() || player.names().are_given()) => {
            event(player, true)
        }
        Prompt::Event => event(player, true),
        Prompt::Step | Prompt::StepBefore => String::new(),
    };
    let words = aloud(words, player.caption.announcement_count());
    html! { <div class="unseen" aria-live={live(player)}>{ words }</div> }
}

fn prompt(player: &Player) -> Prompt {
    match player.scene {
        Scene::Welcome => Prompt::Step,
        _ if !is_led(player) => Prompt::Event,
        _ if player.sentence().is_none() && !player.is_over() => Prompt::Step,
        _ => player.prompt(),
    }
}

/// Whether the sentence of the step before stands above a question. A reader has just read it, but a class needs both at once.
fn repeats_sentence(player: &Player) -> bool {
    let is_open =
        player.is_at_question() && player.quiz().is_none_or(|quiz| quiz.stage != QuizStage::Decided);
    is_open && player.is_presenting
}

/// A sentence stays while the cluster plays to the next one. Only a reader who has changed the cluster reads what follows from that.
fn words(player: &Player, is_plain: bool) -> String {
    let stays = has_task(player)
        || is_led(player) && player.is_moving() && !player.can_undo() && !player.is_hands_on_task();
    match prompt(player) {
        _ if player.scene == Scene::Welcome => translated(RAFT).to_owned(),
        _ if let Some(offer) = player.replay_offer() => offer,
        _ if player.is_question_the_step() => player.reason_of_lesson().unwrap_or_else(|| said(player, 0)),
        _ if is_led(player) && player.is_at_question() && !repeats_sentence(player) => String::new(),
        // The clients show how the story has ended.
        Prompt::Event if step::is_at_end(player) && player.names().are_given() => {
            if player.shows_solution() {
                said(player, 0)
            } else {
                String::new()
            }
        }
        Prompt::Event if !stays => event(player, is_plain),
        _ => said(player, usize::from(player.is_at_question())),
    }
}

fn event(player: &Player, is_plain: bool) -> String {
    match () {
        () if player.names().are_given() => state::roles(player.world()),
        () if !is_led(player) || player.is_hands_on_task() && player.is_for_beginners() => {
            state::sentence(player.world())
        }
        () if is_plain => state::event(player.world()),
        () => happened(player),
    }
}

fn happened(player: &Player) -> String {
    player.caption.shown().map_or_else(String::new, |sentence| tr!("{}.", sentence.headline))
}

/// The question, its answer, and what to remember.
fn feedback(cx: &ViewContext, is_plain: bool, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let quiz = quiz(player);
    let is_open = quiz.as_ref().is_some_and(|quiz| quiz.stage == QuizStage::Open);
    html! {
        <>
            if let Some(quiz) = &quiz {
                { question::explained(player, quiz) }
                if !is_open {
                    { class::votes(&cx.for_feature()) }
                }
            }
            if is_open && is_plain {
                <p class="unseen">{ plain::drawn(player) }</p>
            }
            // Here it moves no button of the first picture to another place in the tree.
            if player.scene == Scene::Welcome {
                { due(player, on) }
            }
            if player.has_diverged() {
                <p class="known">{ if player.is_at_task() { task::broken_rule(player) } else { translated(OFF_COURSE).to_owned() } }</p>
            } else if player.is_at_end_of_detour() {
                <p class="known verdict-of-detour"><small>{ translated("Not quite. ") }</small>{ " " }{ player.reply_of_detour() }</p>
            } else if player.replay_offer().is_some() {
                <p class="credit">{ turn::credit(player) }</p>
            } else if is_led(player) && step::is_at_end(player) {
                { turn::known(cx, on) }
            } else if is_led(player) {
                { task::hint(player) }
            }
            { step::results(cx, on) }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::Page;
    use crate::features::shared::options::Options;
    use crate::features::time;

    /// What the card shows, and what a screen reader hears besides, while a lesson plays from step to step. Without repetitions.
    fn read(name: &str) -> [Vec<String>; 2] {
        let (options, _) = Options::parse(&format!("scenario={name}"));
        let mut page = Page::new(&options, 1, Vec::new());
        let (mut shown, mut heard) = (vec![words(&page.player, true)], Vec::new());
        while page.player.has_next_step() {
            let next = page.next_without_answer();
            page.update(next, &mut Vec::new());
            loop {
                shown.push(words(&page.player, true));
                let is_before_answer = page.player.prediction_score().1 == 0;
                heard.extend(is_before_answer.then(|| event(&page.player, true)));
                if !page.player.is_moving() {
                    break;
                }
                page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
            }
        }
        shown.retain(|words| !words.is_empty());
        shown.dedup();
        [shown, heard]
    }

    #[test]
    fn a_sentence_stays_while_the_cluster_plays_to_the_next_one() {
        for name in ["basics-3-leader", "election-first"] {
            let text = lessons::Lesson::named(name).expect("it exists").text();
            let said: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("say ")).collect();
            assert_eq!(read(name)[0], said);
        }
    }

    #[test]
    fn a_question_does_not_repeat_the_sentence_before_it() {
        let (options, _) = Options::parse("scenario=last-challenge");
        let mut page = Page::new(&options, 1, Vec::new());
        assert!(words(&page.player, false).starts_with("Ben asked S1"));
        page.update(page.next_without_answer(), &mut Vec::new());
        assert!(page.player.waits_for_answer());
        assert_eq!(words(&page.player, false), "");
    }

    #[test]
    fn between_the_steps_a_screen_reader_hears_what_happens_but_no_answer() {
        let [_, heard] = read("basics-6-split");
        assert!(
            heard.iter().any(|words| words == "The network is split. S1 and S3 are leaders."),
            "{heard:?}"
        );
        assert_eq!(heard.iter().find(|words| words.contains("can't") || words.contains("safe")), None);
    }
}
