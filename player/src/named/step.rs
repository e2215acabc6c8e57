//! Decides which lines of a scenario determine what the picture of the cluster emphasizes at each step, question and answer.

use raft::ServerSet;
use scenario::focus::{Comment, Focus, Keyword};
use scenario::{AnswerKind, Instruction, Line, QuizLine, Statement, Text};

use super::argument::Argument;
use super::{Named, Target};
use crate::Player;
use crate::reading::Prompt;

/// The functions that are only needed while a scenario is open. They are called through function pointers, so that their code can be in a
/// lazily loaded chunk.
#[derive(Clone, Copy)]
struct StepReader {
    named: fn(&Player, Prompt) -> Named,
    argument: fn(&Player) -> Argument,
}

crate::linked! {
    static READ_STEP: StepReader = StepReader { named: Player::named_by, argument: Player::work_out_argument };
    fn step_reader();
    /// Registers the lazily loaded functions that find the servers and entries that a lesson step mentions. Free play doesn't need these
    /// functions, because it has no steps.
    pub fn link_steps();
}

impl Player {
    /// The servers, entries and other things that the current lesson step and its question mention. Once playback moves on from the step,
    /// the things that the step mentions are no longer included.
    pub fn named(&self) -> Named {
        if self.has_guests() && !self.is_moving() {
            return Named { entries: self.reading.guests_entries.clone(), ..Named::default() };
        }
        if let Some(point) = self.turning_point() {
            let entries = Vec::from_iter(point.entry.map(|index| (point.servers, index.0)));
            return Named { servers: point.servers, entries, ..Named::default() };
        }
        step_reader().map(|reader| (reader.named)(self, self.prompt())).unwrap_or_default()
    }

    /// The annotations that illustrate the current step.
    pub fn argument(&self) -> Argument {
        step_reader().map(|reader| (reader.argument)(self)).unwrap_or_default()
    }

    /// The servers, entries and other things that the latest lesson step mentions. Unlike `named`, this still returns them after playback
    /// has moved on from the step.
    pub fn named_by_latest_step(&self) -> Named {
        let prompt = if self.is_at_question() { Prompt::StepBefore } else { Prompt::Step };
        step_reader().map(|reader| (reader.named)(self, prompt)).unwrap_or_default()
    }

    fn named_by(&self, prompt: Prompt) -> Named {
        let mut named = Named::default();
        if self.replayed_moves().is_some() || self.is_free() {
            return named;
        }
        let steps = self.steps_in_focus(prompt);
        for step in &steps {
            let reason = || self.quiz().and_then(|quiz| quiz.question.reason);
            let text = step.statement.prose().cloned().or_else(reason);
            let comments = self.focus_of(step);
            named.add_step(text.as_ref().map_or("", Text::as_str), &comments, self.world());
            if !comments.iter().any(|comment| matches!(comment.focus, Focus::Subjects(..))) {
                named.changed_settings.extend(self.options_before(step).flat_map(settings_in));
            }
        }
        if !self.is_at_step() {
            // Playback has left the step's moment, so the author's labels on servers and messages may no longer be true. Remove those
            // labels.
            named.callouts.retain(|callout| matches!(callout.target, Target::Cluster | Target::Duration(_)));
        }
        if prompt == Prompt::StepBefore
            && let Some(premise) = self.premise().and_then(|line| line.statement.prose())
        {
            named.servers = named.servers.union(self.servers_named_in(premise.as_str()));
        }
        named.servers = named.servers.union(self.you().into_iter().collect());
        // Fall back to the servers in the step's `expect` lines. Don't do so at a question, where those lines would give away the
        // answer.
        if let [step] = steps[..]
            && named.servers.is_empty()
            && named.entries.is_empty()
            && !named.has_focus
            && self.quiz().is_none()
        {
            named.servers = self.expected_of(step.number);
        }
        if !steps.is_empty()
            && named.leaves_choice_to_run()
            && named.entries.is_empty()
            && named.commands.is_empty()
        {
            named.entries.extend(self.entry_in_the_news());
        }
        named
    }

    /// The entry that was most recently appended, replicated or committed since the previous step, with the servers that store it.
    fn entry_in_the_news(&self) -> Option<(ServerSet, u64)> {
        self.step_before(&self.run).filter(|_| self.is_at_step())?;
        let (index, term) = self.marks(&self.run)?.latest_entry()?;
        Some((self.world().servers_where(&|host| host.log().term_at(index) == Some(term)), index.0))
    }

    /// The steps whose text determines what the picture focuses on, the most important first.
    fn steps_in_focus(&self, prompt: Prompt) -> Vec<&Line> {
        if self.solved_task().is_some() {
            return Vec::from_iter(
                self.line_of_replay_offer()
                    .or_else(|| self.line_of_outcome())
                    .filter(|_| !self.has_own_move()),
            );
        }
        let Some(here) = self.current_line() else { return Vec::new() };
        let steps = match here.statement {
            Statement::Say(_) if prompt == Prompt::Event => vec![],
            _ if self.has_focus(here) => vec![Some(here)],
            Statement::Quiz(QuizLine::Decide(_)) => return self.steps_of_answer(here),
            Statement::Quiz(_) if prompt == Prompt::StepBefore => vec![self.premise(), Some(here)],
            _ => vec![Some(here)],
        };
        steps.into_iter().flatten().collect()
    }

    /// The scenario lines that determine what the picture emphasizes when an answer is revealed. If the next sentence is at the same moment
    /// as the answer, that sentence explains the answer, so it is listed first. The question's own `# focus` comments aren't used, because
    /// they were written for an earlier moment.
    fn steps_of_answer<'a>(&'a self, answer: &'a Line) -> Vec<&'a Line> {
        let question = self.stops().take_while(|line| line.number < answer.number).last();
        if self.is_question_the_step() {
            let has_reason = self.quiz().is_some_and(|quiz| quiz.question.reason.is_some());
            return [answer].into_iter().chain(question.filter(|_| !has_reason)).collect();
        }
        let next = self.stops().find(|line| line.number > answer.number);
        let explanation = next.filter(|line| is_sentence(line) && self.has_more_to_read());
        let has_focus = |line: &&Line| self.has_focus(line);
        if let Some(explanation) = explanation.filter(has_focus) {
            return vec![explanation];
        }
        [explanation, Some(answer), question.filter(|line| !has_focus(line))].into_iter().flatten().collect()
    }

    /// The sentence (`say` line) directly before the current step, if any. Returns `None` if the reader answers a question in the role of a
    /// server. In that case, the picture only emphasizes what the question mentions, and later what the explanation of the answer mentions.
    fn premise(&self) -> Option<&Line> {
        let before = self.stops().nth(self.current_stop()?.checked_sub(1)?)?;
        (is_sentence(before) && !self.is_question_the_step()).then_some(before)
    }

    /// The last sentence of a task's solution, if the page shows that sentence to the reader.
    fn line_of_outcome(&self) -> Option<&Line> {
        let is_shown = self.shows_solution() || self.outcome_of_task().is_some();
        self.solution().iter().rfind(|line| is_sentence(line)).filter(|_| is_shown)
    }

    /// The `# focus` comments after a step.
    fn focus_of(&self, step: &Line) -> Vec<&Comment> {
        let Some((comments, whole)) = self.reading.comments().zip(self.whole_scenario()) else {
            return Vec::new();
        };
        if comments.of_steps.is_empty() {
            return Vec::new();
        }
        let all = whole
            .lines
            .iter()
            .flat_map(|line| [line].into_iter().chain(line.statement.block().unwrap_or_default()));
        // Find the step in the scenario's text by its statement, and use the line number only to break ties. The consequences of a wrong
        // answer are played in a separate scenario, whose steps may have different line numbers.
        let number = self.line_in_text(step.number);
        let written =
            all.filter(|line| line.statement == step.statement).min_by_key(|line| line.number != number);
        comments.of_step(written.map_or(number, |line| line.number)).collect()
    }

    /// Whether a `# focus` comment says what to draw for `step`.
    fn has_focus(&self, step: &Line) -> bool {
        self.focus_of(step).iter().any(|comment| !matches!(comment.focus, Focus::Sentences(..)))
    }

    /// The `option` lines between `step` and the previous step. Returns none for the first step, because the options before it are only
    /// the initial setup.
    fn options_before(&self, step: &Line) -> impl Iterator<Item = &Line> {
        let number = step.number;
        let from =
            self.stops().take_while(|line| line.number < number).last().map_or(number, |line| line.number);
        let is_option = |line: &&Line| matches!(line.statement, Statement::Do(Instruction::Set(_)));
        self.run
            .scenario()
            .lines
            .iter()
            .filter(move |line| (from..number).contains(&line.number))
            .filter(is_option)
    }

    /// Whether the previous step revealed the answer to a question, and did so at an earlier moment.
    pub(super) fn follows_verdict(&self) -> bool {
        let before = self.current_stop().and_then(|index| index.checked_sub(1));
        let is_verdict = |line: &Line| matches!(line.statement, Statement::Quiz(QuizLine::Decide(_)));
        before < self.first_stop_here()
            && before.and_then(|index| self.stops().nth(index)).is_some_and(is_verdict)
    }

    /// The servers that the `expect` lines after a step mention. Empty if any of those lines is about a group, such as `majority`.
    fn expected_of(&self, step: u32) -> ServerSet {
        const GROUPS: [&str; 8] =
            ["all", "majority", "minority", "followers", "leader", "logs", "some", "none"];
        let after = self.run.scenario().lines.iter().skip_while(|line| line.number <= step);
        let is_expected = |line: &&Line| matches!(line.statement, Statement::Expect(_));
        let code: Vec<String> =
            after.take_while(is_expected).map(|line| line.statement.to_string()).collect();
        let code = code.join(" ");
        if code.split(' ').any(|word| GROUPS.contains(&word)) {
            return ServerSet::EMPTY;
        }
        self.servers_named_in(&code)
    }

    /// Whether labels are limited to the messages of the servers that the lesson step mentions. False during a task, and while a question
    /// asks the reader to choose among all servers.
    pub fn narrows_focus(&self) -> bool {
        let is_choice = |kind| matches!(kind, AnswerKind::Server | AnswerKind::Servers);
        !self.is_hands_on_task() && !self.open_question().is_some_and(|question| is_choice(question.kind))
    }
}

fn is_sentence(line: &Line) -> bool {
    matches!(line.statement, Statement::Say(_))
}

/// The setting that an `option` line changes, if the picture can show it.
fn settings_in(option: &Line) -> Vec<Keyword> {
    option.statement.to_string().split_whitespace().filter_map(Keyword::named).collect()
}
