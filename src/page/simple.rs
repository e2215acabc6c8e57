//! What beginners read above the cluster, and what they can do below it: on their first visit, in a lesson, and while
//! they play.

mod state;

use lessons::Lesson;
use player::servers::{all_servers, is_any_cut};
use player::{Audience, Prompt, Quiz, QuizStage};
use sim::{Operation, Status};

use crate::features::lesson::review::due;
use crate::features::lesson::step::{OFF_COURSE, StepText, flaws, live, said, sentence as step};
use crate::features::lesson::{class, code, question, task};
use crate::features::prelude::*;
use crate::features::shared::draw::labeled_button;
use crate::features::stage::plain;
use crate::features::{lesson, look, practice, scenarios, server, stage, time};
use crate::ui::{aloud, memo};

const RAFT: &str =
    "Raft is a way to keep the same data on several servers, so that it survives when some of them crash.";

/// The sentence above the cluster. It is the name of its group, so that a screen reader reads it if the focus goes there.
pub(super) fn sentence(cx: &ViewContext) -> Html {
    let text = words(cx.player);
    // At the end, the last sentence returns, which was read before.
    let is_new =
        prompt(cx.player) == Prompt::Step && (cx.player.is_at_step() || cx.player.sentence().is_none());
    let live = if is_new { live(cx.player) } else { "off" };
    html! {
        <div class="lesson" role="group" aria-labelledby="sentence" tabindex="-1">
            <div id="sentence" aria-live={live}>
                if cx.player.is_plain() {
                    <p class="sentence" data-sentence="" aria-atomic="true">{ text }</p>
                } else {
                    { memo(step, StepText { text, is_past: false, is_announced: false }) }
                }
            </div>
            { flaws(cx) }
        </div>
    }
}

/// What happens, for screen readers. It changes faster than they read, so they only hear it when something is due.
pub(super) fn spoken(player: &Player) -> Html {
    let words = match prompt(player) {
        _ if player.is_hands_on_task() && player.is_plain() => state::sentence(player.world()),
        _ if player.is_hands_on_task() => happened(player),
        Prompt::Event => words(player),
        Prompt::Step | Prompt::StepBefore => String::new(),
    };
    let words = aloud(words, player.caption.announcement_count());
    html! { <div class="unseen" aria-live={live(player)}>{ words }</div> }
}

fn prompt(player: &Player) -> Prompt {
    match player.scene {
        Scene::Welcome => Prompt::Step,
        _ if player.is_free() => Prompt::Event,
        _ => player.prompt(),
    }
}

fn words(player: &Player) -> String {
    match prompt(player) {
        _ if player.scene == Scene::Welcome => RAFT.to_owned(),
        Prompt::Step => said(player, 0),
        // The question itself is below the cluster.
        Prompt::StepBefore => said(player, 1),
        Prompt::Event if player.is_free() || player.is_hands_on_task() && player.is_plain() => {
            state::sentence(player.world())
        }
        Prompt::Event if player.is_plain() => state::event(player.world()),
        Prompt::Event => happened(player),
    }
}

fn happened(player: &Player) -> String {
    player.caption.shown().map_or_else(String::new, |sentence| sentence.headline.clone() + ".")
}

/// What the reader can do next, below the cluster.
pub(crate) fn turn(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let acts = match cx.player.scene {
        Scene::Welcome => welcome(cx, on),
        _ if cx.player.is_free() => play(cx.player, on),
        _ => next(cx, on),
    };
    html! {
        <div class="turn" role="group" aria-label="Your turn" tabindex="-1">
            // It is always there, because a screen reader only reads what changes in it.
            <div class="told" aria-live={live(cx.player)}>{ feedback(cx, on) }</div>
            { acts }
        </div>
    }
}

/// The question, its answer, and what to remember.
fn feedback(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let quiz = cx.player.quiz().filter(|_| cx.player.is_trying() || !cx.player.is_free());
    let is_open = quiz.as_ref().is_some_and(|quiz| quiz.stage == QuizStage::Open);
    html! {
        <>
            if let Some(quiz) = &quiz {
                { question::explained(cx.player, quiz) }
                if !is_open {
                    { class::votes(&cx.for_feature()) }
                }
            }
            if is_open && cx.player.is_plain() {
                <p class="unseen">{ plain::drawn(cx.player) }</p>
            }
            // Here it moves no button of the first picture to another place in the tree.
            if cx.player.scene == Scene::Welcome {
                { due(cx.player, on) }
            }
            if cx.player.has_diverged() {
                <p class="known">{ if cx.player.is_at_task() { task::BROKE_RULE } else { OFF_COURSE } }</p>
            } else if !cx.player.is_free() && is_at_end(cx.player) {
                { known(cx, on) }
            } else if !cx.player.is_free() {
                { task::hint(cx.player) }
            }
        </>
    }
}

/// Whether there is nothing left to do in a lesson.
fn is_at_end(player: &Player) -> bool {
    !player.has_next_step() && player.has_reached_goals()
}

fn welcome(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let lessons = format!("{} short lessons, 10 minutes", lessons::basics().count());
    let next = cx.player.progress.next().or_else(|| lessons::basics().next());
    html! {
        <>
            if let Some(lesson) = next {
                { choice(lesson::Command::Open(lesson.name), "Learn Raft", if lesson.is_basic() { &lessons } else { lesson.title() }, on) }
            }
            { choice(look::Command::Show(Scene::Simple), "Let me play", "crash a server and watch", on) }
            <p class="audiences">{ cx.buttons(Audience::ALL.map(|audience| look::Command::Show(Scene::For(audience))), on) }</p>
        </>
    }
}

fn choice(control: impl Into<Command>, words: &'static str, about: &str, on: &Callback<Command>) -> Html {
    html! { <div class="choice">{ labeled_button(control, words, on) }<small>{ about }</small></div> }
}

// ── Lessons ──

/// A button that follows another one at the same place is pressed by mistake. So *Back* and *Next* have places of their
/// own at the bottom, and the place of *Next* stays empty at a question and at the end.
fn next(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let quiz = cx.player.quiz();
    let replacement = match &quiz {
        Some(Quiz { question, stage: QuizStage::Open, .. }) => {
            Some(class::answers(&cx.for_feature(), question, on))
        }
        _ if is_at_end(cx.player) => Some(html! {
            <>
                { code(cx, on) }
                if !cx.player.is_presenting {
                    <div class="onward">
                        { onward(cx, on) }
                        if !cx.is_locked(lesson::Command::Leave) {
                            { labeled_button(look::Command::Show(Scene::Simple), "Free play", on) }
                        }
                    </div>
                }
            </>
        }),
        _ if cx.player.is_hands_on_task() && cx.player.is_plain() => Some(html! {
            <>
                <p class="state">{ state::sentence(cx.player.world()) }</p>
                if !cx.player.is_presenting {
                    <p class="hint">{ click_hint(cx.player) }</p>
                }
            </>
        }),
        _ if cx.player.is_hands_on_task() => Some(tools_for_task(cx, on)),
        _ => None,
    };
    // In front of a class, Next does what the remote does.
    let has_next = replacement.is_none() || cx.player.is_presenting;
    let other = match quiz {
        _ if cx.player.is_presenting => None,
        _ if cx.player.is_hands_on_task() && !is_at_end(cx.player) => {
            Some(labeled_button(lesson::Command::ShowMe, "Show me how", on))
        }
        quiz => quiz.filter(|_| has_next).and_then(|quiz| question::try_it(cx, &quiz, on)),
    };
    html! {
        <>
            { replacement }
            <div class="way">
                <div>{ cx.button(lesson::Command::Back, on) }</div>
                <div class="forward">{ has_next.then(|| button(lesson::Command::Next, None, on)) }</div>
                <div>{ other }</div>
            </div>
        </>
    }
}

/// What the reader solves a task with. A phone has room for one line of words besides.
fn tools_for_task(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let words = match cx.player.is_at_step() {
        _ if cx.player.hint().is_some() || cx.player.has_diverged() => String::new(),
        true if cx.player.is_presenting => String::new(),
        true if has_long_timers(cx.player.world()) => "Click or tap a server for its actions. Some election timers are very long here, but Time out ends one.".to_owned(),
        true => format!("{} Then press Play.", click_hint(cx.player)),
        false => happened(cx.player),
    };
    html! {
        <>
            <p class="state task-state">{ words }</p>
            if !cx.player.is_presenting {
                { stage::task_tools(&cx.for_feature(), on) }
                <div class="task">{ cx.button(play_or_pause(cx.player), on) }{ task::help(cx, on) }</div>
            }
        </>
    }
}

/// Tasks lengthen timers so that no election spoils them. The reader must not wait for one.
fn has_long_timers(world: &World) -> bool {
    let is_long = |host: &Host| {
        Duration::from_millis(10_000) <= world.setup().of(host.id()).config.election_timeout_min
    };
    world.hosts().iter().any(is_long)
}

/// At the end of a lesson: what to remember, and what comes next.
fn known(cx: &ViewContext, on: &Callback<Command>) -> Html {
    let known = cx.player.reading.known();
    let credit = if cx.player.shows_solution() { "That is one way. " } else { "✓ You did it. " };
    let credit = cx.player.is_hands_on_task().then_some(credit);
    html! {
        <>
            if !known.is_empty() && cx.player.practice().is_none() {
                <p class="known">
                    <small>{ credit }{ "You now know" }</small>{ " " }{ known }
                </p>
            }
            if let Some((_, next)) = cx.player.current_lesson().and_then(|lesson| after(cx, lesson)) {
                <p class="hint">{ "Next: " }{ next.title() }</p>
            }
            if let Some(related) = task::related(cx, on) {
                <p class="related">{ related }</p>
            }
        </>
    }
}

/// Whether the open lesson is the last one of its chapter, on a page that has the map of the course.
fn ends_chapter(cx: &ViewContext) -> bool {
    let is_last = |lesson: &Lesson| lesson.next().is_none_or(|next| next.topic != lesson.topic);
    let is_reading = !cx.player.is_review() && !cx.player.is_presenting && cx.player.student().is_none();
    cx.screen.has_address && is_reading && cx.player.current_lesson().is_some_and(is_last)
}

/// The lesson that follows, with the words on its button. After the last lesson for beginners, it is the next one that
/// isn't finished.
fn after(cx: &ViewContext, lesson: &'static Lesson) -> Option<(&'static str, &'static Lesson)> {
    let following = match lesson.next().filter(|next| next.is_basic() || !lesson.is_basic()) {
        _ if cx.player.reviews_left() != 0 || ends_chapter(cx) => return None,
        _ if cx.player.is_review() => ("Continue the course", cx.player.progress.next()?),
        Some(next) => ("Next lesson", next),
        None => ("More lessons", cx.player.progress.next()?),
    };
    (cx.availability(lesson::Command::Open(following.1.name)) != Availability::Hidden).then_some(following)
}

/// The way to the next lesson or question.
fn onward(cx: &ViewContext, on: &Callback<Command>) -> Html {
    if cx.player.reviews_left() != 0 {
        return cx.button(practice::Command::Review, on);
    }
    if let Some(practice) = cx.player.practice() {
        return labeled_button(practice::Command::Practice(practice), "Next question", on);
    }
    match cx.player.current_lesson().and_then(|lesson| after(cx, lesson)) {
        Some((words, next)) => labeled_button(lesson::Command::Open(next.name), words, on),
        None if ends_chapter(cx) => button(scenarios::Command::EndChapter, None, on),
        None if cx.screen.has_address => {
            labeled_button(look::Command::Show(Scene::Lessons), "More lessons", on)
        }
        None => Html::default(),
    }
}

// ── Playing ──

fn click_hint(player: &Player) -> &'static str {
    match player.is_plain() {
        true => "Click or tap a server to crash it, and again to restart it.",
        false => "Click or tap a server to see what you can do with it.",
    }
}

fn play_or_pause(player: &Player) -> time::Command {
    if player.is_playing() { time::Command::Pause } else { time::Command::Play }
}

fn play(player: &Player, on: &Callback<Command>) -> Html {
    let world = player.world();
    html! {
        <>
            { button(play_or_pause(player), None, on) }
            if let Ok(Operation::Set { key, value }) = player.request.operation() {
                { act(format!("Set {key} to {value}"), stage::Command::Send, on) }
            }
            { network(world, on) }
            if !player.is_trying() {
                { restarts(world, on) }
            }
            <p class="hint">{ click_hint(player) }{ (!player.is_playing()).then_some(" Press Play to see what happens.") }</p>
            if player.is_trying() {
                <div class="way">
                    <div />
                    <div class="forward">{ labeled_button(lesson::Command::Next, "Back to the lesson", on) }</div>
                </div>
            }
        </>
    }
}

/// A button for each crashed server.
fn restarts(world: &World, on: &Callback<Command>) -> Html {
    let restart = |id| act(format!("Restart {id}"), server::Command::RestartOne(id), on);
    state::with(world, Status::Crashed).iter().map(restart).collect()
}

/// Splits the network, with the leader on the smaller side, or connects all servers again.
fn network(world: &World, on: &Callback<Command>) -> Html {
    if is_any_cut(world) {
        return act("Reconnect".to_owned(), stage::Command::HealAll, on);
    }
    let smaller = world.hosts().len().saturating_sub(1) / 2;
    let others = all_servers(world).iter().filter(|server| Some(*server) != world.leader());
    let group: ServerSet = world.leader().into_iter().chain(others).take(smaller).collect();
    act("Split the network".to_owned(), stage::Command::Split(group), on)
}

fn act(words: String, command: impl Into<Command>, on: &Callback<Command>) -> Html {
    let command = command.into();
    html! { <button type="button" data-control={command.id()} onclick={click(command, on)}>{ words }</button> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::Page;
    use crate::features::shared::options::Options;

    /// What is above the cluster while a lesson plays from step to step, without repetitions.
    fn read(name: &str) -> Vec<String> {
        let (options, _) = Options::parse(&format!("scenario={name}"));
        let mut page = Page::new(&options, 1, Vec::new());
        let mut read = vec![words(&page)];
        let mut note = |page: &Page| {
            let words = words(page);
            if read.last() != Some(&words) {
                read.push(words);
            }
        };
        while page.has_next_step() {
            let next = page.next_without_answer();
            page.update(next, &mut Vec::new());
            note(&page);
            while page.is_moving() && !page.is_hands_on_task() {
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
                "The arc around each server shows how much longer it will wait for a leader.",
                "S3 asks the others for their votes.",
                "S3's arc ran out first",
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
