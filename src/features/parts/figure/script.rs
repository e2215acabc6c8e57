//! Converts a figure (a captioned sequence of pictures) to an ordinary scenario, and any scenario to a figure.

use experiment::{Landmark, Session, SessionError};
use scenario::focus::{Placed, placed_in};
use scenario::{Claim, Condition, Fact, QuizAnswer, QuizLine, QuizQuestion, Scenario, Statement, Text};

use super::lesson_captions;
use super::model::{Facts, Figure, Step};
use super::own_question::{OWN, OwnQuestion, answer_words};
use super::questions::Question;
use super::recording::{Recording, Stop, names};
use super::step_names::letter;
use crate::features::prelude::*;
use crate::features::shared::job::Progress;
use crate::features::shared::screen::WITHOUT_TOOLS;

/// Writes a figure as a scenario that replays the run up to the last step. The text includes each step's `# focus` comments and the closing
/// summary. A line break in a caption becomes a space.
pub(super) fn write(figure: &Figure, facts: &[Facts], recording: &mut Recording) -> String {
    let placed = placed_in(&recording.text);
    let mut comments: Vec<Placed> = placed.iter().filter(|comment| comment.step == 0).cloned().collect();
    let (setup, mut lines) = (recording.source.setup.clone(), names(&recording.source));
    let (mut now, mut decision) = (recording.changes[0].moment, None);
    for (index, (step, facts)) in figure.steps.iter().zip(facts).enumerate() {
        let deeds = recording.deeds_between(now, step.moment).iter();
        let done: Vec<_> = deeds
            .map(|deed| (deed.timed.moment.events, deed.timed.moment.at, deed.timed.action.clone()))
            .collect();
        let way = scenario::scenario_of(&setup, &done, (step.moment.events, step.moment.at)).lines;
        let here = Statement::At { time: now.at, event: Some(now.events) };
        lines.extend(way.into_iter().map(|line| line.statement).skip_while(|statement| *statement == here));
        now = step.moment;

        lines.extend(decision.take().map(QuizLine::Decide).map(Statement::Quiz));
        let viewer = if step.is_as_known { facts.decider } else { None };
        lines.extend(viewer.map(|server| Statement::You(Some(server))));
        lines.extend(Text::new(step.caption(facts)).or_else(|| Text::new(&blank(index))).map(Statement::Say));
        let number = lines.iter().filter(|line| line.is_step()).count();
        comments.extend(focus_of(step, &placed, recording).map(|words| Placed::new(number, words)));
        lines.extend(viewer.map(|_| Statement::You(None)));
        if let Some(question) = step.question(facts) {
            let ask = Text::new(&question.text).map(QuizLine::Ask);
            let choices = question.choices.iter().filter_map(|(condition, words)| {
                Some(QuizLine::Choice(condition.clone(), Text::new(words)?))
            });
            let decided = figure.steps.get(index + 1).unwrap_or(step).moment;
            let is_reason_true =
                question.key == OWN || recording.flawed_since.is_none_or(|flawed| flawed > decided);
            let reason =
                if is_reason_true { Text::new(&question.reason).map(QuizLine::Reason) } else { None };
            let replies = replies(&question, step.moment, recording);
            lines.extend(ask.into_iter().chain(choices).chain(replies).chain(reason).map(Statement::Quiz));
            decision = Some(question.decision.clone());
        }
    }
    lines.extend(decision.map(QuizLine::Decide).map(Statement::Quiz));
    // Declare the safety violations as expected. Otherwise, if the figure shows what happens without a Raft rule, its exported scenario
    // would be reported as failed.
    let violations = recording.at(now).run.judges().violations();
    for (index, _) in player::broken(violations) {
        lines.push(Statement::Expect(Condition(vec![Claim {
            not: false,
            fact: Fact::Violation(violations[index].property),
        }])));
    }
    let scenario = Scenario::new(Text::new(figure.title(facts)), setup, lines);
    player::printed_with(&scenario, &comments, &lessons::translated_known(&recording.text))
}

/// The feedback that the author's scenario gives on wrong answers to the question at `moment`. In the author's own question, feedback
/// follows the words of its answer, because the answers may have been reordered or changed.
fn replies(question: &Question, moment: Moment, recording: &Recording) -> Vec<QuizLine> {
    let is_here = |asked: &&QuizQuestion| {
        recording.stops.iter().any(|stop| stop.moment == moment && stop.line.number == asked.line)
    };
    let is_same = |asked: &&QuizQuestion| {
        if question.key == OWN { asked.text.as_str() == question.text.trim() } else { question.is(asked) }
    };
    let here = || recording.questions.iter().filter(is_here);
    let reworded = || here().next().filter(|_| question.key == OWN && here().count() == 1);
    let Some(asked) = here().find(is_same).or_else(reworded).filter(|_| recording.lesson.is_none()) else {
        return Vec::new();
    };
    let in_figure = |answer: QuizAnswer| {
        if question.key != OWN {
            return Some(answer);
        }
        let words = answer_words(asked, answer).filter(|words| *words != question.answer)?;
        let index = question.choices.iter().position(|(_, choice)| *choice == words)?;
        Some(QuizAnswer::Choice(index as u8))
    };
    let replies = asked
        .replies
        .iter()
        .filter_map(|(_, answer, text)| Some(QuizLine::Reply(in_figure(*answer)?, text.clone())));
    replies.chain(asked.other_reply.clone().map(QuizLine::OtherReply)).collect()
}

/// The `# focus` comments of the scenario step that the figure's `step` was made from. Comments that refer to a sentence by its number are
/// left out, because the caption may not have the same sentences as the scenario's text.
fn focus_of<'a>(step: &Step, placed: &'a [Placed], recording: &Recording) -> impl Iterator<Item = &'a str> {
    let line = step.stop.and_then(|stop| recording.stops.get(stop)).map(|stop| stop.line.number);
    let source = recording.source.lines.iter();
    let all = source.flat_map(|line| [line].into_iter().chain(line.statement.block().unwrap_or_default()));
    let index = all.filter(|line| line.statement.is_step()).position(|other| Some(other.number) == line);
    let own = placed.iter().filter(move |comment| index.is_some_and(|index| comment.step == index + 1));
    own.map(|comment| &*comment.words).filter(|words| !words.starts_with("sentence "))
}

/// Builds a figure from the steps of the scenario that was played.
///
/// A lesson's question is kept only if the editor can generate the same question. It is never converted to an `OwnQuestion` (a question
/// that the author writes). An `OwnQuestion` has a fixed answer, whereas the answer to a lesson's question is determined by the run.
/// Also returns the facts of the steps, if the questions needed them.
pub(super) async fn read(recording: &mut Recording, progress: &Progress) -> (Figure, Vec<Facts>) {
    let Recording { source, stops, questions, comments, .. } = &*recording;
    // An author's scenario may be in any language, but an automatic caption would be in the page's language. To avoid mixing languages,
    // steps without text get an empty caption.
    let no_caption = || (recording.lesson.is_none() && !stops.is_empty()).then(String::new);
    let title = |title: &Text| match recording.lesson {
        Some(_) => lesson_captions::title(title, source),
        None => lesson_line(title.as_str()),
    };
    let mut figure = Figure { title: source.title.as_ref().map(title), ..Figure::default() };
    let whole = Scenario::parse(&recording.text).ok();
    let mut asked = Vec::new();
    for (index, Stop { moment, line, line_in_text, is_as_known, .. }) in stops.iter().enumerate() {
        let question = questions
            .iter()
            .find(|question| [question.line, question.decision.0].contains(&line.number))
            .cloned();
        let has_sentence = stops
            .iter()
            .any(|other| other.moment == *moment && matches!(other.line.statement, Statement::Say(_)));
        let text = match &line.statement {
            Statement::Say(text) => Some(text.clone()),
            Statement::Quiz(QuizLine::Ask(_)) => {
                // A step can have only one question, and the question must be about that step's picture.
                let has_step = figure.steps.last().is_some_and(|step| step.moment == *moment)
                    && asked.last().is_none_or(|(step, _)| step + 1 < figure.steps.len());
                if !has_step && recording.lesson.is_none() {
                    figure.steps.push(Step { stop: Some(index), caption: no_caption(), ..Step::at(*moment) });
                }
                asked.extend(figure.steps.len().checked_sub(1).zip(question));
                continue;
            }
            _ if has_sentence => continue,
            _ => question.and_then(|question| question.reason),
        };
        let words = |text: Text| {
            if text.as_str() == blank(figure.steps.len()) {
                return Some(String::new());
            }
            let caption =
                lesson_captions::caption(&text, *line_in_text, whole.as_ref().unwrap_or(source), comments);
            if recording.lesson.is_none() {
                return Some(caption);
            }
            (!caption.is_empty())
                .then(|| question_before(index, &text, recording).unwrap_or_default() + &caption)
        };
        figure.steps.push(Step {
            caption: text.and_then(words).or_else(no_caption),
            stop: Some(index),
            is_as_known: *is_as_known,
            ..Step::at(*moment)
        });
    }
    // If a lesson switches off a Raft rule, the lesson's page says so next to the text. A figure has no such notice, so say it in the first
    // caption.
    if let (Some(_), Some(Step { caption: Some(first), .. })) = (recording.lesson, figure.steps.first_mut()) {
        *first = [recording.rules_off.as_slice(), std::slice::from_ref(first)].concat().join(language::gap());
    }
    // A lesson may end with the solution to a task. A solution without text adds no step to the figure, so add a final step that shows the
    // result of the solution.
    let end = recording.source_end;
    if figure
        .steps
        .last()
        .is_some_and(|last| last.moment < end && last.moment < recording.last_visible_change)
    {
        figure.steps.push(Step { caption: no_caption(), ..Step::at(end) });
    }
    if asked.is_empty() {
        return (figure, Vec::new());
    }
    let facts = figure.facts(Vec::new(), recording, progress).await;
    for (index, asked) in asked {
        let step = &mut figure.steps[index];
        let ready = facts[index].questions.iter().find(|question| question.is(&asked));
        step.question = ready.map(|question| question.key.clone());
        match (ready, OwnQuestion::of(&asked)) {
            _ if recording.lesson.is_some() => {}
            (Some(ready), _) if facts[index].with_premise(ready) != asked.text.as_str() => {
                step.reword_question(&ready.key, asked.text.as_str().to_owned())
            }
            (None, Some(own)) => {
                step.question = Some(OWN.to_owned());
                step.own = own;
            }
            _ => {}
        }
    }
    (figure, facts)
}

/// If the `text` of a lesson step starts with a one- or two-word answer such as “None.”, returns the question that it answers. Without that
/// question, the step's caption would make no sense.
fn question_before(stop: usize, text: &Text, recording: &Recording) -> Option<String> {
    let Stop { line, still: Some(_), .. } = &recording.stops[stop.checked_sub(1)?] else { return None };
    let question = recording
        .source
        .questions()
        .find(|question| [question.line, question.decision.0].contains(&line.number))?;
    let is_curt = text.as_str().split(['.', ':']).next()?.split(' ').count() <= 2;
    is_curt.then(|| lesson_line(question.text.as_str()) + language::gap())
}

/// Converts a figure's scenario `text` to a saved run (session) that can be shared as a link. The session opens at the first step, with the
/// tools hidden.
pub(super) fn session(text: &str) -> Result<String, SessionError> {
    let scenario = Scenario::parse(text).map_err(|_| SessionError::TooLong)?;
    let mut view = player::comments_for_view(text, &scenario);
    view.insert(0, WITHOUT_TOOLS.to_owned());
    let mut run = Experiment::new(scenario).map_err(|_| SessionError::Damaged)?;
    while run.last(Landmark::Sentence).is_none() && run.step() {}
    Ok(Session::of(&run, view)?.to_string())
}

/// The placeholder text for a step without a caption. It is needed because a `say` statement can't be empty.
fn blank(index: usize) -> String {
    format!("({})", letter(index))
}
