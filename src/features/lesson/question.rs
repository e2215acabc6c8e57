//! A question of the lesson: its answers to choose from, and what the cluster has answered.

use std::collections::BTreeSet;

use lessons::Lesson;
use player::{Quiz, QuizStage};
use scenario::{AnswerKind, Decision, Measure, Quantity, QuizAnswer, QuizQuestion, Sentence};
use sim::Operation;

use crate::features::lesson;
use crate::features::prelude::*;
use crate::features::shared::draw::field;
use crate::ui::source;

/// The part of the lesson below the text of the question.
#[derive(PartialEq, Debug)]
pub(crate) enum QuizView {
    /// Time waits for an answer.
    Open(Choices),
    /// The cluster shows what happens, or the reader is back at the question.
    Answered {
        said: Option<String>,
        /// Whether the reader can change something.
        is_paused: bool,
    },
    /// The run has decided.
    Decided {
        said: Option<String>,
        answer: String,
        reply: Option<String>,
        reason: Option<Sentence>,
        can_try: bool,
    },
}

/// The answers to choose from.
#[derive(PartialEq, Debug)]
pub(crate) struct Choices {
    /// Answers with a button of their own.
    buttons: Vec<(QuizAnswer, String)>,
    /// The servers, if the answer can be several, and whether each one is chosen.
    servers: Vec<(ServerId, bool)>,
    /// The text in the field for a number, if there is one.
    typed: Option<String>,
    /// Why what was typed or chosen is not an answer yet.
    missing: Option<Unavailable>,
}

/// The question at which the reader is.
pub(crate) fn view(hall: &Hall) -> Option<QuizView> {
    let Quiz { question, stage, given } = hall.quiz()?;
    let said = given.map(|answer| words(&question, answer));
    Some(match (stage, question.answer) {
        (QuizStage::Open, _) => QuizView::Open(Choices::of(hall, &question)),
        (QuizStage::Decided, Some(right)) => QuizView::Decided {
            said,
            answer: words(&question, right),
            reply: given.and_then(|given| question.reply_to(given)).map(|reply| reply.as_str().to_owned()),
            reason: hall.reason_of_answer().cloned(),
            can_try: hall.offer(Command::Lesson(lesson::Command::TryIt)) == Offer::Yes,
        },
        _ => QuizView::Answered { said, is_paused: !hall.is_moving() },
    })
}

impl Choices {
    fn of(player: &Player, question: &QuizQuestion) -> Choices {
        let servers = || player.world().hosts().iter().map(Host::id);
        let most = player.most_servers(question);
        let mut answers: Vec<QuizAnswer> = match question.kind {
            AnswerKind::YesOrNo => vec![QuizAnswer::Yes, QuizAnswer::No],
            AnswerKind::Choice => (0..).zip(&question.choices).map(|(n, _)| QuizAnswer::Choice(n)).collect(),
            AnswerKind::Server => {
                servers().map(|id| QuizAnswer::Servers([id].into_iter().collect())).collect()
            }
            AnswerKind::Number => match most {
                Some(most) => (0..=most).map(QuizAnswer::Number).collect(),
                None => values(player, question).into_iter().map(QuizAnswer::Number).collect(),
            },
            AnswerKind::Servers => Vec::new(),
        };
        let typed = question.kind == AnswerKind::Number && answers.is_empty();
        if can_be_none(question) {
            answers.push(QuizAnswer::None);
        }
        let is_several = question.kind == AnswerKind::Servers;
        let chosen = |id: ServerId| (id, player.reading.chosen_servers().contains(id));
        Choices {
            buttons: answers.into_iter().map(|answer| (answer, words(question, answer))).collect(),
            servers: servers().filter(|_| is_several).map(chosen).collect(),
            typed: typed.then(|| player.reading.typed_answer().to_owned()),
            missing: player.missing_in_answer(),
        }
    }
}

/// The values in all logs, if the question of a lesson is about one of them and there are few. Other questions have a field,
/// because the run may bring a value that isn't there yet.
fn values(player: &Player, question: &QuizQuestion) -> BTreeSet<i64> {
    const MOST: usize = 5;
    let is_value = matches!(question.decision.1, Decision::Number(Quantity::Value(..) | Quantity::Answer(_)));
    if !is_value || !player.current_lesson().is_some_and(Lesson::is_basic) {
        return BTreeSet::new();
    }
    let entries = player.world().hosts().iter().flat_map(|host| host.log().iter());
    let values: BTreeSet<i64> = entries
        .filter_map(|entry| match &entry.command {
            raft::Command::Client(command) => Operation::from_bytes(&command.bytes),
            _ => None,
        })
        .filter_map(|operation| match operation {
            Operation::Set { value, .. } => Some(value),
            _ => None,
        })
        .collect();
    if values.len() <= MOST { values } else { BTreeSet::new() }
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
fn words(question: &QuizQuestion, answer: QuizAnswer) -> String {
    match answer {
        QuizAnswer::Choice(place) => {
            let choice = question.choices.get(usize::from(place));
            choice.map_or_else(String::new, |(_, text)| text::capital(text.as_str()))
        }
        QuizAnswer::Servers(servers) => text::servers(servers),
        QuizAnswer::None if question.kind == AnswerKind::Number => "No value".to_owned(),
        answer => text::capital(&answer.to_string()),
    }
}

const CHANGE: &str = "Change something in the cluster, or choose Next to see what happens.";

/// What the reader has said, and what the run has decided.
pub(crate) fn answered(question: &QuizView, on: &Callback<Command>) -> Html {
    match question {
        QuizView::Open(_) => Html::default(),
        QuizView::Answered { said, is_paused } => html! {
            <div class="answered">
                { you_said(said, None) }
                if *is_paused {
                    <p>{ CHANGE }</p>
                }
            </div>
        },
        QuizView::Decided { said, answer, reply, reason, can_try } => html! {
            <div class="answered">
                <p><b>{ "The answer: " }{ answer }</b></p>
                { you_said(said, reply.as_deref()) }
                if let Some(reason) = reason {
                    { rule(reason) }
                }
                if *can_try {
                    { button(Command::Lesson(lesson::Command::TryIt), None, on) }
                }
            </div>
        },
    }
}

/// The same below the cluster, with the question. Beginners don't read the rule, because it has technical words.
pub(crate) fn explained(text: &str, question: &QuizView, has_rules: bool) -> Html {
    let (answer, said, reply, reason) = match question {
        QuizView::Open(_) => (None, &None, None, None),
        QuizView::Answered { said, .. } => (None, said, None, None),
        QuizView::Decided { said, answer, reply, reason, .. } => {
            (Some(answer), said, reply.as_deref(), reason.as_ref().filter(|_| has_rules))
        }
    };
    html! {
        <>
            <p class="asked" aria-atomic="true">
                { text }
                if let Some(answer) = answer {
                    { " " }<b class="right">{ answer.trim_end_matches('.') }{ "." }</b>
                }
            </p>
            if answer.is_some() && said.as_ref() == answer {
                <p class="said-reply">{ "That's what you said." }</p>
            } else if said.is_some() {
                <div class="said-reply">{ you_said(said, reply) }</div>
            }
            if has_rules && matches!(question, QuizView::Answered { is_paused: true, .. }) {
                <p class="said-reply">{ CHANGE }</p>
            }
            { reason.map(rule) }
        </>
    }
}

fn rule(reason: &Sentence) -> Html {
    html! { <p class="rule"><b>{ &reason.headline }{ "." }</b>{ " " }{ &reason.detail }{ " " }{ source(reason.source) }</p> }
}

fn you_said(said: &Option<String>, reply: Option<&str>) -> Html {
    html! {
        if let Some(said) = said {
            <p>{ "You said “" }{ said.trim_end_matches('.') }{ "”. " }{ reply.unwrap_or_default() }</p>
        }
    }
}

/// The answers to choose from, and another button after them.
pub(crate) fn answers(
    Choices { buttons, servers, typed, missing }: &Choices,
    other: Html,
    on: &Callback<Command>,
) -> Html {
    let enter = Command::Lesson(lesson::Command::EnterAnswer);
    let type_answer = on.reform(|text| lesson::Command::TypeAnswer(text).into());
    html! {
        <div class="quiz" role="group" aria-label="Your answer" tabindex="-1">
            if let Some(typed) = typed {
                { field("Number", typed, None, &enter, *missing, type_answer, on) }
            }
            for (server, is_chosen) in servers.iter() {
                { answer(lesson::Command::ChooseAnswer(*server), &server.to_string(), Some(*is_chosen), on) }
            }
            if !servers.is_empty() {
                { button(&enter, *missing, on) }
            }
            for (given, words) in buttons.iter() {
                { answer(lesson::Command::Answer(*given), words, None, on) }
            }
            { other }
        </div>
    }
}

/// A button with an answer, or a part of one.
fn answer(control: lesson::Command, words: &str, is_chosen: Option<bool>, on: &Callback<Command>) -> Html {
    let control = Command::from(control);
    html! {
        <button type="button" data-control={control.id()} aria-pressed={is_chosen.map(|is_chosen| is_chosen.to_string())}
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
            if let Some(QuizView::Open(answers)) = view(&page.hall()) {
                return answers.buttons.into_iter().map(|(_, words)| words).collect();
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
                match view(&page.hall()) {
                    Some(QuizView::Open(answers)) => {
                        assert_eq!(answers.typed, None, "{}", lesson.name);
                        buttons = answers.buttons.into_iter().map(|(_, words)| words).collect();
                        page.update(Command::Lesson(lesson::Command::ShowMe), &mut Vec::new());
                    }
                    Some(QuizView::Decided { answer, .. }) if !buttons.is_empty() => {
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
