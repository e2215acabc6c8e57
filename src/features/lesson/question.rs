//! A question of the lesson: its answers to choose from, and what the cluster has answered.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use lessons::Lesson;
use player::{Quiz, QuizStage};
use scenario::{AnswerKind, Decision, Measure, Quantity, QuizAnswer, QuizQuestion};
use sim::Operation;

use crate::features::lesson;
use crate::features::prelude::*;
use crate::features::shared::draw::field;
use crate::ui::source;
use crate::words::Looks;

/// The answers with a button of their own.
fn buttons(player: &Player, question: &QuizQuestion) -> Vec<QuizAnswer> {
    let mut answers: Vec<QuizAnswer> = match question.kind {
        AnswerKind::YesOrNo => vec![QuizAnswer::Yes, QuizAnswer::No],
        AnswerKind::Choice => (0..).zip(&question.choices).map(|(n, _)| QuizAnswer::Choice(n)).collect(),
        AnswerKind::Server => {
            let servers = player.world().hosts().iter().map(Host::id);
            servers.map(|id| QuizAnswer::Servers([id].into_iter().collect())).collect()
        }
        AnswerKind::Number => match player.max_servers(question) {
            Some(max) => (0..=max).map(QuizAnswer::Number).collect(),
            None if let Some(entries) = own_entries(player, question) => {
                entries.map(QuizAnswer::Number).collect()
            }
            None => values(player, question).into_iter().map(QuizAnswer::Number).collect(),
        },
        AnswerKind::Servers => Vec::new(),
    };
    answers.extend(can_be_none(question).then_some(QuizAnswer::None));
    answers
}

/// The indexes to choose from, if the reader is a server and is asked for a place in their own short log.
fn own_entries(player: &Player, question: &QuizQuestion) -> Option<RangeInclusive<i64>> {
    const MAX_ENTRIES: i64 = 6;
    let last = i64::try_from(player.world().host(player.you()?)?.log().last_index().0).ok()?;
    match question.decision.1 {
        Decision::Number(Quantity::Server(_, Measure::Next(_))) => Some(1..=last + 1),
        Decision::Number(Quantity::Server(_, Measure::Commit | Measure::Match(_))) => Some(0..=last),
        _ => None,
    }
    .filter(|_| last <= MAX_ENTRIES)
}

/// Whether the open question has a field for a number.
pub(crate) fn asks_for_number(player: &Player) -> bool {
    player.open_question().is_some_and(|question| is_typed(&question, &buttons(player, &question)))
}

/// Whether the answer is a number that has no button.
fn is_typed(question: &QuizQuestion, buttons: &[QuizAnswer]) -> bool {
    question.kind == AnswerKind::Number && matches!(buttons, [] | [QuizAnswer::None])
}

/// The values in all logs, if the question of a lesson is about one of them and there are few. Other questions have a field,
/// because the run may bring a value that isn't there yet.
fn values(player: &Player, question: &QuizQuestion) -> BTreeSet<i64> {
    const MAX_VALUES: usize = 5;
    let is_value = matches!(question.decision.1, Decision::Number(Quantity::Value(..) | Quantity::Answer(_)));
    if !is_value || !player.current_lesson().is_some_and(Lesson::is_basic) {
        return BTreeSet::new();
    }
    let entries = player.world().hosts().iter().flat_map(|host| host.log().iter());
    let value = |entry: &raft::Entry| {
        let raft::Command::Client(command) = &entry.command else { return None };
        let Operation::Set { value, .. } = Operation::from_bytes(&command.bytes)? else { return None };
        Some(value)
    };
    let values: BTreeSet<i64> = entries.filter_map(value).collect();
    if values.len() <= MAX_VALUES { values } else { BTreeSet::new() }
}

/// Whether the reader can choose that there is none. A number of entries is 0 then.
fn can_be_none(question: &QuizQuestion) -> bool {
    match &question.decision.1 {
        Decision::Number(quantity) => matches!(
            quantity,
            Quantity::Value(..) | Quantity::Answer(_) | Quantity::Server(_, Measure::Entry(_))
        ),
        _ => question.accepts(QuizAnswer::None),
    }
}

/// An answer as the reader sees it.
pub(crate) fn words(question: &QuizQuestion, answer: QuizAnswer) -> String {
    match answer {
        QuizAnswer::Choice(index) => {
            let choice = question.choices.get(usize::from(index));
            choice.map_or_else(String::new, |(_, text)| text::capitalize(&lesson_line(text.as_str())))
        }
        QuizAnswer::Servers(servers) => text::servers(servers),
        QuizAnswer::None if question.kind == AnswerKind::Number => tr!("No value"),
        QuizAnswer::None => tr!("None"),
        QuizAnswer::Yes => tr!("Yes"),
        QuizAnswer::No => tr!("No"),
        QuizAnswer::Number(number) => number.to_string(),
    }
}

/// The words on the buttons.
pub(crate) fn labels(player: &Player, question: &QuizQuestion) -> Vec<String> {
    buttons(player, question).into_iter().map(|answer| words(question, answer)).collect()
}

/// The right answer in the same words, once the run has decided.
pub(crate) fn right_answer(quiz: &Quiz) -> Option<String> {
    right(quiz).map(|right| words(&quiz.question, right))
}

const CHANGE: &str = translatable("Change something in the cluster, or choose Next to see what happens.");

/// The right answer, once the run has decided.
fn right(quiz: &Quiz) -> Option<QuizAnswer> {
    quiz.question.answer.filter(|_| quiz.stage == QuizStage::Decided)
}

/// The button that goes back to a question that the run has decided, unless it is locked.
pub(crate) fn try_it(cx: &ViewContext, quiz: &Quiz, on: &Callback<Command>) -> Option<Html> {
    right(quiz).filter(|_| cx.player.you().is_none()).map(|_| cx.button(lesson::Command::TryIt, on))
}

/// The question with the reader's answer and the right one.
pub(crate) fn explained(player: &Player, quiz: &Quiz) -> Html {
    html! {
        <>
            if !player.is_question_the_step() {
                <p class="asked" aria-atomic="true">{ Looks::of(player.world()).text(&lesson_line(quiz.question.text.as_str())) }</p>
            }
            { lesson::desk::desk(player) }
            if quiz.stage != QuizStage::Open {
                { graded(player, quiz) }
            }
            if quiz.stage == QuizStage::Answered && !player.is_for_beginners() && !player.is_moving() && player.you().is_none() {
                <p class="said-reply">{ translated(CHANGE) }</p>
            }
        </>
    }
}

/// The rule that has decided the question.
pub(crate) fn rule(player: &Player, quiz: &Quiz) -> Option<Html> {
    let reason = right(quiz).and(player.reason_of_answer())?;
    Some(
        html! { <p class="rule">{ translated("Along the way: ") }<b>{ tr!("{}.", reason.headline) }</b>{ language::gap() }{ &reason.detail }{ language::gap() }{ source(reason.source) }</p> },
    )
}

/// The class of options that are words: sentences get a line each, and two short ones share one.
fn is_long(question: &QuizQuestion) -> Option<&'static str> {
    const MAX_SHORT: usize = 16;
    let is_short = |index: u8| language::width(&words(question, QuizAnswer::Choice(index))) <= MAX_SHORT;
    let are_short = (0..).zip(&question.choices).all(|(index, _)| is_short(index));
    (question.kind == AnswerKind::Choice).then_some(if are_short { "long halves" } else { "long" })
}

/// The options with the reader's answer marked. Once the run has decided, also the right one, and the verdict with its reply.
fn graded(player: &Player, quiz: &Quiz) -> Html {
    let (question, given, right) = (&quiz.question, quiz.given, right(quiz));
    let mut options = buttons(player, question);
    // An answer may have been typed, or the cluster may have changed since the question.
    for answer in [given, right].into_iter().flatten() {
        if !options.contains(&answer) {
            options.push(answer);
        }
    }
    let option = |answer| {
        let (class, mark) = match Some(answer) {
            answer if answer == right => ("right", "✓ "),
            answer if answer != given => ("other", ""),
            _ if right.is_some() => ("missed", "✕ "),
            _ => ("chosen", ""),
        };
        html! { <li {class}>{ mark }{ words(question, answer) }</li> }
    };
    let verdict = given
        .zip(right)
        .map(|(given, right)| if given == right { translated("Right. ") } else { translated("Not quite. ") });
    let bare = |answer| words(question, answer).trim_end_matches(['.', '。']).to_owned();
    html! {
        <>
            // A screen reader gets the marks as sentences.
            <ul class={classes!("graded", is_long(question))} aria-hidden="true">{ for options.into_iter().map(option) }</ul>
            <p class="said-reply" aria-atomic="true">
                <b>{ verdict }</b>
                <span class="unseen">
                    { given.map(|given| tr!("You said: {}. ", bare(given))) }
                    { right.filter(|_| given != right).map(|right| tr!("The answer: {}. ", bare(right))) }
                </span>
                { player.reply().map(|reply| Looks::of(player.world()).text(&reply)) }
                { player.reason_of_lesson().filter(|_| !player.is_question_the_step()).map(|reason| html! { <>{ language::gap() }{ Looks::of(player.world()).text(&reason) }</> }) }
                { (right.is_none() && player.is_moving() && !player.is_trying()).then_some(translated("Watch what happens.")) }
            </p>
        </>
    }
}

/// The answers to choose from, each with its votes, and another button after them.
pub(super) fn answers(
    player: &Player,
    question: &QuizQuestion,
    votes: &[(String, u32)],
    other: Html,
    on: &Callback<Command>,
) -> Html {
    use lesson::Command::{Answer, ChooseAnswer, EnterAnswer, TypeAnswer};
    let (buttons, missing) = (buttons(player, question), player.answer_error());
    let (chosen, type_answer) =
        (player.reading().chosen_servers(), on.reform(|text| TypeAnswer(text).into()));
    let count = |(_, votes): &(String, u32)| html! { <>{ " " }<b class="count">{ votes }</b></> };
    html! {
        <div class={classes!("quiz", is_long(question))} role="group" aria-label={translated("Your answer")} tabindex="-1">
            if is_typed(question, &buttons) {
                { field(translatable("Number"), player.reading().typed_answer(), None, EnterAnswer, missing, type_answer, on) }
            }
            if question.kind == AnswerKind::Servers {
                for server in player.world().hosts().iter().map(Host::id) {
                    { answer(ChooseAnswer(server), server.to_string().into(), Some(chosen.contains(server)), on) }
                }
                { button(EnterAnswer, missing, on) }
            }
            for (index, given) in buttons.into_iter().enumerate() {
                { answer(Answer(given), html! { <>{ words(question, given) }{ votes.get(index).map(count) }</> }, None, on) }
            }
            { other }
        </div>
    }
}

/// A button with an answer, or a part of one.
fn answer(control: lesson::Command, words: Html, is_chosen: Option<bool>, on: &Callback<Command>) -> Html {
    html! {
        <button type="button" data-control={control.control().id} aria-pressed={is_chosen.map(|is_chosen| is_chosen.to_string())}
            onclick={click(control, on)}>
            { words }
        </button>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::features::shared::options::Options;
    use crate::features::{Page, time};

    /// The buttons for the answers to the question of a lesson.
    fn buttons(lesson: &str) -> Vec<String> {
        let (options, _) = Options::parse(&format!("scenario={lesson}"));
        let mut page = Page::new(&options, 1, Vec::new());
        loop {
            if let Some(Quiz { question, stage: QuizStage::Open, .. }) = page.player.quiz() {
                return labels(&page.player, &question);
            }
            page.update(Command::Lesson(lesson::Command::Next), &mut Vec::new());
            page.update(Command::Time(time::Command::Pass(100_000)), &mut Vec::new());
        }
    }

    /// Otherwise nobody could give the right answer.
    #[test]
    fn if_values_are_buttons_the_right_one_is_among_them() {
        let mut tried = 0;
        for lesson in lessons::basics() {
            let (options, _) = Options::parse(&format!("scenario={}", lesson.name));
            let mut page = Page::new(&options, 1, Vec::new());
            let mut buttons: Vec<String> = Vec::new();
            for _ in 0..5_000 {
                match page.player.quiz().map(|quiz| (right(&quiz), quiz)) {
                    Some((_, Quiz { question, stage: QuizStage::Open, .. })) => {
                        assert!(
                            !is_typed(&question, &super::buttons(&page.player, &question)),
                            "{}",
                            lesson.name
                        );
                        buttons = labels(&page.player, &question);
                        page.update(Command::Lesson(lesson::Command::ShowMe), &mut Vec::new());
                    }
                    Some((Some(right), quiz)) if !buttons.is_empty() => {
                        let answer = words(&quiz.question, right);
                        assert!(buttons.contains(&answer), "{}: {answer} of {buttons:?}", lesson.name);
                        tried += 1;
                        buttons.clear();
                    }
                    _ => page.update(Command::Lesson(lesson::Command::Next), &mut Vec::new()),
                }
                page.update(Command::Time(time::Command::Pass(100_000)), &mut Vec::new());
            }
        }
        assert!(3 < tried, "{tried}");
    }

    #[test]
    fn a_number_of_entries_is_0_and_not_no_value() {
        assert_eq!(buttons("log-next-index"), [""; 0]);
        assert_eq!(buttons("disk-lost-entry"), ["No value"]);
    }
}
