//! The guide: the card beside the cluster that says what happens, and has the main button.

use player::{Prompt, QuizStage};

use super::{caption, turn};
use crate::features::lesson::review::due;
use crate::features::lesson::step::{self, OFF_COURSE, StepText, flaws, has_words, is_led, live, said};
use crate::features::lesson::{class, question, task};
use crate::features::prelude::*;
use crate::features::shared::draw::english;
use crate::features::stage::{plain, state, toolbar};
use crate::ui::{aloud, memo};

const RAFT: &str = translatable(
    "Raft is a way to keep the same data on several servers, so that it survives when some of them crash.",
);

/// Whether it is at most a headline, and so stands above the cluster. Then the tools or the keys do the rest.
pub(super) fn is_brief(cx: &ViewContext) -> bool {
    let has_other_controls = cx.screen.detail(cx.player) == Detail::Tools || cx.player.is_presenting;
    !cx.screen.visible(cx.player).shows(Panel::Caption) || has_other_controls && !has_words(cx.player)
}

/// The guide.
pub(super) fn guide(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let trace = player.shows_trace().then(|| cx.feature_view(LazyFeature::Traces, on));
    let tools = (cx.screen.detail(player) == Detail::Tools).then(|| toolbar(&cx.for_feature(), on));
    if is_brief(cx) {
        let has_caption = cx.screen.visible(player).shows(Panel::Caption);
        return html! {
            <div class="guide">
                { trace }
                <div class={has_caption.then_some("caption")}>
                    { has_caption.then(|| caption::latest(cx)) }
                    { (!player.has_guests()).then(|| caption::spoken(player)) }
                </div>
                { tools }
            </div>
        };
    }
    let (quiz, is_plain) = (player.quiz(), cx.screen.detail(player) == Detail::Values);
    let (acts, way) = turn::turn(cx, on);
    let stage = quiz.as_ref().map(|quiz| if quiz.stage == QuizStage::Open { "asks" } else { "answered" });
    html! {
        <div class={classes!("guide", stage, (!player.has_scenario()).then_some("free"))}>
            if is_led(player) {
                { step::position(cx, on) }
            }
            <div class="page"><div>
                { trace }
                <div class="caption">
                    { sentence(cx, is_plain) }
                    // For beginners, the events have too many technical words.
                    { if is_plain || !is_led(player) { spoken(player) } else { caption::spoken(player) } }
                </div>
                <div class="turn" role="group" aria-label={translated("Your turn")} tabindex="-1">
                    // It is always there, because a screen reader only reads what changes in it.
                    <div class="told" aria-live={live(player)}>{ feedback(cx, is_plain, on) }</div>
                    { acts }
                </div>
                <div class="after" aria-live={live(player)}>
                    if let Some(quiz) = quiz.filter(|_| is_led(player)) {
                        { question::rule(player, &quiz).filter(|_| !is_plain) }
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

/// The sentence. It is the name of its group, so that a screen reader reads it if the focus goes there.
fn sentence(cx: &ViewContext, is_plain: bool) -> Html {
    let (player, text) = (cx.player, words(cx.player, is_plain));
    // At the end, the last sentence returns, which was read before.
    let is_new = prompt(player) == Prompt::Step && (player.is_at_step() || player.sentence().is_none());
    html! {
        <div class="lesson" role="group" aria-labelledby="sentence" tabindex="-1">
            <div id="sentence" lang={english(prompt(player) != Prompt::Event && player.practice().is_some())} aria-live={if is_new { live(player) } else { "off" }}>
                if is_plain {
                    <p class="sentence" data-sentence="" aria-atomic="true">{ text }</p>
                } else {
                    { memo(step::sentence, StepText { text, is_announced: step::is_announced(player) }) }
                }
            </div>
            if !is_plain && !is_led(player) {
                <p class="detail">{ happened(player) }</p>
            }
            { flaws(cx) }
        </div>
    }
}

/// What happens, for screen readers. It changes faster than they read, so they only hear it when something is due.
fn spoken(player: &Player) -> Html {
    let words = match prompt(player) {
        _ if player.is_hands_on_task() && player.is_for_beginners() => state::sentence(player.world()),
        Prompt::Event => words(player, true),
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

fn words(player: &Player, is_plain: bool) -> String {
    match prompt(player) {
        _ if player.scene == Scene::Welcome => translated(RAFT).to_owned(),
        Prompt::Step => said(player, 0),
        // The question itself follows.
        Prompt::StepBefore => said(player, 1),
        Prompt::Event if !is_led(player) || player.is_hands_on_task() && player.is_for_beginners() => {
            state::sentence(player.world())
        }
        Prompt::Event if is_plain => state::event(player.world()),
        // The rule below the answer says the same.
        Prompt::Event if player.quiz().is_some_and(|quiz| quiz.stage == QuizStage::Decided) => String::new(),
        Prompt::Event => happened(player),
    }
}

fn happened(player: &Player) -> String {
    player.caption.shown().map_or_else(String::new, |sentence| tr!("{}.", sentence.headline))
}

/// The question, its answer, and what to remember.
fn feedback(cx: &ViewContext, is_plain: bool, on: &Callback<Command>) -> Html {
    let player = cx.player;
    let quiz = player.quiz();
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

    /// What is above the cluster while a lesson plays from step to step, without repetitions.
    fn read(name: &str) -> Vec<String> {
        let (options, _) = Options::parse(&format!("scenario={name}"));
        let mut page = Page::new(&options, 1, Vec::new());
        let mut read = vec![words(&page.player, true)];
        let mut note = |page: &Page| {
            let words = words(&page.player, true);
            if read.last() != Some(&words) {
                read.push(words);
            }
        };
        while page.player.has_next_step() {
            let next = page.next_without_answer();
            page.update(next, &mut Vec::new());
            note(&page);
            while page.player.is_moving() && !page.player.is_hands_on_task() {
                page.update(Command::Time(time::Command::Pass(16_667)), &mut Vec::new());
                note(&page);
            }
        }
        read
    }

    #[test]
    fn the_sentence_says_what_happens_between_the_steps() {
        let read = read("basics-3-leader");
        let begins: Vec<&str> =
            read.iter().map(|words| words.split_once(", ").map_or(&**words, |(first, _)| first)).collect();
        assert_eq!(
            begins,
            [
                "Five servers have just started",
                "There is no leader.",
                "The ring around each server is its timer. It shows how much longer the server will wait for a leader.",
                "S3 asks the others for their votes.",
                "S3's timer ran out first",
                "Each election starts a new term",
                "S3 is the leader.",
                "The leader keeps sending messages",
            ]
        );
    }

    #[test]
    fn between_the_steps_the_sentence_answers_no_question() {
        let read = read("basics-6-split");
        for happens in
            ["The network is split. S1 is the leader.", "The network is split. S1 and S3 are leaders."]
        {
            assert!(read.iter().any(|words| words == happens), "{read:?}");
        }
        let asked = read
            .iter()
            .position(|words| words.starts_with("Now each side has a leader"))
            .expect("it is said");
        let spoiler = read[..asked].iter().find(|words| words.contains("can't") || words.contains("safe"));
        assert_eq!(spoiler, None);
    }
}
