//! Draws a lesson's question: the answers to choose from, and the correct answer once the simulation has decided it.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use lessons::Lesson;
use player::servers::all_servers;
use player::{Quiz, QuizStage};
use scenario::focus::Word;
use scenario::{AnswerKind, Decision, Measure, Quantity, QuizAnswer, QuizQuestion};
use sim::Operation;

use crate::features::lesson;
use crate::features::prelude::*;
use crate::features::shared::draw::field;
use crate::ui::source;
use crate::words::unmarked;

/// The answers that are offered as buttons.
fn buttons(player: &Player, question: &QuizQuestion) -> Vec<QuizAnswer> {
    if let Some(order) = player.choice_order(question.line).filter(|_| question.kind == AnswerKind::Choice) {
        return order.iter().copied().map(QuizAnswer::Choice).collect();
    }
    let numbers: Vec<i64> = match own_entries(player, question) {
        Some(entries) => entries.collect(),
        None => values(player, question).into_iter().collect(),
    };
    numbers
        .into_iter()
        .map(QuizAnswer::Number)
        .chain(fixed_answers(question, all_servers(player.world())))
        .collect()
}

/// The answers that are offered as buttons regardless of what the logs contain.
fn fixed_answers(question: &QuizQuestion, servers: ServerSet) -> Vec<QuizAnswer> {
    let counts_servers =
        matches!(question.decision.1, Decision::Number(Quantity::HowMany(_) | Quantity::CouldCrash));
    let mut answers: Vec<QuizAnswer> = match question.kind {
        AnswerKind::YesOrNo => vec![QuizAnswer::Yes, QuizAnswer::No],
        AnswerKind::Choice => (0..).zip(&question.choices).map(|(n, _)| QuizAnswer::Choice(n)).collect(),
        AnswerKind::Server => {
            servers.iter().map(|id| QuizAnswer::Servers([id].into_iter().collect())).collect()
        }
        AnswerKind::Number if counts_servers => (0..=servers.len().into()).map(QuizAnswer::Number).collect(),
        AnswerKind::Number | AnswerKind::Servers => Vec::new(),
    };
    answers.extend(can_be_none(question).then_some(QuizAnswer::None));
    answers
}

/// The log indexes to offer as answer buttons. This applies only if the reader acts as one of the servers, that server's log is short, and
/// the question asks for an index in that log.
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

/// Whether the reader must type the answer, because it is a number and there are no number buttons.
fn is_typed(question: &QuizQuestion, buttons: &[QuizAnswer]) -> bool {
    question.kind == AnswerKind::Number && matches!(buttons, [] | [QuizAnswer::None])
}

/// The values to offer as answer buttons. If a lesson for beginners asks for a value and the logs contain only a few values, each value
/// gets a button. Otherwise the set is empty and the reader types the answer, because the run may produce a value that isn't in any log
/// yet.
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
    // Use `extend`, because `collect` would add sorting code to the wasm bundle.
    let mut values = BTreeSet::new();
    values.extend(entries.filter_map(value));
    if values.len() <= MAX_VALUES { values } else { BTreeSet::new() }
}

/// Whether "none" is a possible answer. If the question asks for a number of entries, the reader must answer 0 instead.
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
pub(crate) fn words(player: &Player, question: &QuizQuestion, answer: QuizAnswer) -> String {
    let own = |word| player.own_word(word).map(str::to_owned);
    match answer {
        QuizAnswer::Yes if let Some(words) = own(Word::Yes) => words,
        QuizAnswer::No if let Some(words) = own(Word::No) => words,
        QuizAnswer::None if let Some(words) = own(Word::None) => words,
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

/// The labels of the answer buttons.
pub(crate) fn labels(player: &Player, question: &QuizQuestion) -> Vec<String> {
    buttons(player, question).into_iter().map(|answer| words(player, question, answer)).collect()
}

/// The correct answer, worded like its button; `None` until the run has revealed the answer.
pub(crate) fn right_answer(player: &Player, quiz: &Quiz) -> Option<String> {
    right(quiz).map(|right| words(player, &quiz.question, right))
}

/// The instruction that is shown after the reader presses *Try it*.
const CHANGE: &str = translatable("Change something in the cluster, or choose Next to see what happens.");

/// The correct answer; `None` until the run has played far enough to reveal it.
fn right(quiz: &Quiz) -> Option<QuizAnswer> {
    quiz.question.answer.filter(|_| quiz.stage == QuizStage::Decided)
}

/// Draws the *Try it* button, which goes back to a question whose answer the run has already revealed. Returns `None` if
/// the button is locked.
pub(crate) fn try_it(cx: &ViewContext, on: &Callback<Command>) -> Option<Html> {
    let is_decided = right(&cx.player.quiz()?).is_some();
    let is_offered = is_decided
        && cx.player.you().is_none()
        && cx.availability(lesson::Command::TryIt) == Availability::Enabled;
    is_offered.then(|| cx.button(lesson::Command::TryIt, on))
}

/// Draws the text of the question.
pub(crate) fn asked(quiz: &Quiz) -> Html {
    let words = lesson_line(quiz.question.text.as_str());
    html! { <p class="asked">{ unmarked(&words) }</p> }
}

/// Draws the Raft rule that explains the answer. The rule is omitted if the scenario's author supplies their own wording for the answer.
/// Such a scenario may be in a language that the page isn't translated into, and the rule would then be in the wrong language.
pub(crate) fn rule(player: &Player, quiz: &Quiz) -> Option<Html> {
    if player.own_word(Word::Answer).is_some() {
        return None;
    }
    let reason = right(quiz).and(player.reason_of_answer())?;
    Some(html! {
        <p class="rule">
            { translated("Along the way: ") }<b>{ tr!("{}.", reason.headline) }</b>{ language::gap() }
            <span>{ &reason.detail }{ language::gap() }</span>{ source(reason.source) }
        </p>
    })
}

/// Whether the answers are so long that each needs its own line.
pub(super) fn has_long_choices(question: &QuizQuestion) -> bool {
    const MAX_SHORT: usize = 16;
    question.choices.iter().any(|(_, text)| MAX_SHORT < language::width(&lesson_line(text.as_str())))
}

/// Whether the question has so many choices that a phone needs a shorter version of the note about the lesson's deliberate bug.
fn has_many_choices(question: &QuizQuestion) -> bool {
    const MAX_FEW: usize = 4;
    MAX_FEW < question.choices.len()
}

/// A sentence that repeats the reader's answer (*You said: …*), or an empty string if the answer turned out to be correct. The lesson's
/// feedback is shown after this sentence, so the feedback can refer to the answer with the word *that*.
fn given(player: &Player, quiz: &Quiz) -> String {
    let given = quiz.given.filter(|given| Some(*given) != right(quiz));
    let Some(answer) = given.map(|given| quoted(player, &quiz.question, given)) else { return String::new() };
    own_sentence(player, Word::Said, &answer).unwrap_or_else(|| tr!("You said: {}. ", answer))
}

/// If the scenario's author supplied their own wording for the fixed text `word`, returns that wording with `answer` inserted and a
/// trailing space.
fn own_sentence(player: &Player, word: Word, answer: &str) -> Option<String> {
    const HOLE: &str = "{answer}";
    let words = player.own_word(word)?;
    Some(if words.contains(HOLE) { words.replace(HOLE, answer) + " " } else { format!("{words} {answer}. ") })
}

fn the_answer_is(player: &Player, answer: &str) -> String {
    own_sentence(player, Word::Answer, answer).unwrap_or_else(|| tr!("The answer is {answer}. "))
}

/// Formats an answer for use inside a sentence. Answers other than numbers and servers get quotation marks.
fn quoted(player: &Player, question: &QuizQuestion, answer: QuizAnswer) -> String {
    let words = words(player, question, answer);
    match answer {
        QuizAnswer::Number(_) | QuizAnswer::Servers(_) => words,
        _ => ["“", &words.trim_end_matches(['.', '。']).replace('“', "‘").replace('”', "’"), "”"].concat(),
    }
}

/// The text of a question, followed by its answer; `None` until the run has revealed the answer.
pub(crate) fn with_answer(player: &Player, question: &QuizQuestion) -> Option<String> {
    let answer = quoted(player, question, question.answer?);
    Some(lesson_line(question.text.as_str()) + language::gap() + &the_answer_is(player, &answer))
}

/// Draws the advice that the reader sees after answering, until the run reveals the correct answer.
pub(crate) fn pending(player: &Player, quiz: &Quiz) -> Html {
    let advice = if player.is_moving() {
        translated("Watch what happens.")
    } else if player.is_for_beginners() || player.you().is_some() {
        ""
    } else {
        translated(CHANGE)
    };
    // Hide the advice from screen readers during playback, because they already announce that the cluster is playing.
    let hidden = player.is_moving().then_some("true");
    html! { <p class="said-reply">{ given(player, quiz) }<span aria-hidden={hidden}>{ advice }</span></p> }
}

/// Draws the correct answer and whether the reader got it right. Then draws the lesson's feedback on the reader's answer. If the lesson has
/// no such feedback, draws the reason for the correct answer instead.
pub(crate) fn verdict(player: &Player, quiz: &Quiz) -> Html {
    let why = player.reply().or_else(|| player.reason_of_lesson()).unwrap_or_default();
    let opening = right(quiz).map(|right| {
        let answer = quoted(player, &quiz.question, right);
        let (class, word, usual) = if quiz.given == Some(right) {
            ("safe", Word::Right, translated("Right: "))
        } else {
            ("broken", Word::Wrong, translated("Not quite: "))
        };
        let grade = quiz
            .given
            .map(|_| player.own_word(word).map_or_else(|| usual.to_owned(), |own| format!("{own} ")));
        let answer = match player.own_word(word).or(player.own_word(Word::Answer)) {
            None if grade.is_some() => tr!("the answer is {answer}. "),
            _ => the_answer_is(player, &answer),
        };
        html! { <b class="graded"><span {class}>{ grade }</span>{ unmarked(&answer) }</b> }
    });
    html! { <p class="said-reply">{ opening }{ unmarked(&given(player, quiz)) }<span class="because">{ unmarked(&why) }</span></p> }
}

/// Draws the answers to choose from. In a presentation, each answer shows how many of the class voted for it.
pub(super) fn answers(
    player: &Player,
    question: &QuizQuestion,
    votes: &[(String, u32)],
    on: &Callback<Command>,
) -> Html {
    use lesson::Command::{Answer, ChooseAnswer, EnterAnswer, TypeAnswer};
    let (buttons, missing) = (buttons(player, question), player.answer_error());
    let (chosen, type_answer) =
        (player.reading().chosen_servers(), on.reform(|text| TypeAnswer(text).into()));
    let count = |(_, votes): &(String, u32)| html! { <>{ " " }<b class="count">{ votes }</b></> };
    html! {
        <div class={classes!("quiz", has_long_choices(question).then_some("long"), has_many_choices(question).then_some("many"))} role="group" aria-label={translated("Your answer")} tabindex="-1">
            if is_typed(question, &buttons) {
                { field(translatable("Number"), player.reading().typed_answer(), None, EnterAnswer, missing, type_answer, on) }
            }
            if question.kind == AnswerKind::Servers {
                for server in player.world().hosts().iter().map(Host::id) {
                    { answer(ChooseAnswer(server), server.to_string().into(), Some(chosen.contains(server)), on) }
                }
            }
            for (index, given) in buttons.into_iter().enumerate() {
                { answer(Answer(given), html! { <>{ unmarked(&words(player, question, given)) }{ votes.get(index).map(count) }</> }, None, on) }
            }
            if question.kind == AnswerKind::Servers {
                <div class="enter">{ button(EnterAnswer, missing, on) }</div>
            }
        </div>
    }
}

/// Draws a button that gives an answer, or that toggles one server in an answer with several servers.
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

    /// A question with value buttons has no input field. So if the correct value had no button, the reader couldn't give the correct
    /// answer.
    #[test]
    #[ignore = "slow"]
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
                        let answer = words(&page.player, &quiz.question, right);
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
