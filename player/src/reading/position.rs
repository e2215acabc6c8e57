//! Where the reader is in the open scenario.

use experiment::{Experiment, Item, News};
use lessons::Lesson;
use raft::{LogIndex, ServerId};
use scenario::{Instruction, Line, Scenario, Statement, Symbol, Text};
use sim::{Moment, ServerAction};

use super::{AsideKind, Phase};
use crate::Player;
use crate::scene::Scene;

/// The minimum time for which a sentence must be visible to be read.
const MIN_VISIBLE_US: u64 = 700_000;

/// Which text determines what the picture of the cluster focuses on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Prompt {
    /// The text of the current step.
    Step,
    /// The current step is a question, so the picture also focuses on what the sentence before the question mentions.
    StepBefore,
    /// No lesson step applies, so the picture focuses on the events of the run.
    Event,
}

impl Player {
    /// The steps of the scenario in the order of its text, each with its line number.
    pub fn sentences(&self) -> impl Iterator<Item = (u32, &Text)> {
        let lines = self.run.scenario().lines.iter();
        lines.filter_map(|line| Some((line.number, line.statement.prose()?)))
    }

    /// The lines at which *Next* stops: the steps, and the answer to each question.
    pub fn stops(&self) -> impl Iterator<Item = &Line> {
        self.run.scenario().lines.iter().filter(|line| line.statement.is_step())
    }

    /// How many stops (the lesson's steps and the answers to its questions) the run has reached so far.
    fn stops_passed(&self) -> usize {
        let under_way = self.run.director().line().map_or(0, |line| line.number);
        self.stops().take_while(|line| line.number <= under_way).count()
    }

    /// How many stops (the lesson's steps and the answers to its questions) are at the current moment. No event happens between these
    /// stops.
    pub(crate) fn stops_here(&self) -> usize {
        let here = self.run.moment();
        let items = self.run.feed().latest(false).take_while(|item| item.moment() == here);
        items.filter(|item| matches!(&item.news, News::Line(_, line) if line.statement.is_step())).count()
    }

    /// The index of the current step; `None` before the first one.
    pub fn sentence(&self) -> Option<usize> {
        let stops = self.stops().take(self.current_stop()? + 1);
        stops.filter(|line| line.statement.prose().is_some()).count().checked_sub(1)
    }

    /// The index in `stops` of the line that the reader is at; `None` before the first stop.
    pub(crate) fn current_stop(&self) -> Option<usize> {
        let last = self.last_stop()?;
        let first = self.first_stop_here().unwrap_or(last);
        let index = match self.reading.chosen {
            Some((moment, index)) if moment == self.run.moment() => index.clamp(first, last),
            _ => first,
        };
        Some(self.first_owed_stop().map_or(index, |owed| index.min(owed)))
    }

    /// The index in `stops` of the first homework question that the student hasn't answered. The student stays at that question even if the
    /// host page has moved the run past it, by seeking or by acting on the cluster. Otherwise the student would lose the chance to score a
    /// point for the question.
    fn first_owed_stop(&self) -> Option<usize> {
        let line =
            self.first_owed_line().filter(|_| self.must_answer_first() && self.reading.aside.is_none())?;
        self.stops().position(|stop| stop.number == line)
    }

    /// Goes to one of the [stops](Player::stops) (the lesson's steps and the answers to its questions) at the current moment. Several stops
    /// can share a moment. `index` counts from the scenario's first stop.
    pub fn select_stop(&mut self, index: usize) {
        self.playback.waited_us = 0;
        self.reading.chosen = Some((self.run.moment(), index));
        self.sync_answer();
    }

    pub(crate) fn last_stop(&self) -> Option<usize> {
        self.stops_passed().checked_sub(1)
    }

    pub(crate) fn first_stop_here(&self) -> Option<usize> {
        let here = self.stops_here();
        (0 < here).then(|| self.stops_passed().saturating_sub(here))
    }

    /// The scenario line of the step, question or answer that the reader is at.
    pub fn current_line(&self) -> Option<&Line> {
        self.stops().nth(self.current_stop()?)
    }

    /// Whether `item` is the current step or a later step at the same moment (several steps can share a moment). Always false on a page
    /// that doesn't show the steps.
    pub fn is_current_or_unread(&self, item: &Item) -> bool {
        let is_later = |line: &Line| self.current_line().is_none_or(|here| here.number <= line.number);
        self.shows.steps
            && matches!(&item.news, News::Line(moment, line) if *moment == self.run.moment() && is_later(line))
    }

    /// Whether nothing has happened since the current step.
    pub fn is_at_step(&self) -> bool {
        0 < self.stops_here()
    }

    /// Whether the reader is currently reading a step of the lesson, or following the events between steps.
    pub fn prompt(&self) -> Prompt {
        let has_just_begun =
            self.is_playing() && self.playback.waited_us < MIN_VISIBLE_US && !self.is_at_decision();
        match self.asked_here() {
            _ if self.is_hands_on_task() && self.has_reached_goals() => Prompt::Event,
            // The reader has broken a rule of the task. Keep the picture focused on the current step, because the step's text states that
            // rule.
            _ if self.is_hands_on_task() && self.has_diverged() => Prompt::Step,
            Some(asked) if asked == self.run.moment() || has_just_begun => Prompt::StepBefore,
            None if self.is_past_last_step() => Prompt::Event,
            None if self.is_at_step() || !self.has_next_step() || has_just_begun => Prompt::Step,
            _ => Prompt::Event,
        }
    }

    /// Whether the run has moved past the end of the scenario, so that the last sentence may no longer be true. In a custom scenario, the
    /// last sentence may announce the actions that follow it, so it still applies while they run. In a built-in lesson, the last sentence
    /// only describes its own moment.
    pub fn is_past_last_step(&self) -> bool {
        let mut rest = self.run.scenario().lines.iter().rev().take_while(|line| !line.statement.is_step());
        !self.has_next_step()
            && !self.is_at_step()
            && !self.is_hands_on_task()
            && self.sentence().is_some()
            && (rest.all(|line| matches!(line.statement, Statement::Expect(_)))
                || self.has_changed_run()
                || self.lesson().is_some())
    }

    /// Whether the open scenario has steps, but no description to read before them.
    pub fn lacks_description(&self) -> bool {
        self.shows.steps && self.stops().next().is_some() && self.reading.about().is_empty()
    }

    /// Whether the open scenario is a recorded run with captions.
    pub fn is_figure(&self) -> bool {
        self.lacks_description()
            && self
                .run
                .scenario()
                .statements()
                .any(|statement| matches!(statement, scenario::Statement::At { event: Some(_), .. }))
    }

    /// In a figure (a recorded run with captions), a step can be drawn from one server's point of view. Returns that server for the current
    /// step, if any.
    pub fn viewpoint(&self) -> Option<ServerId> {
        self.you().filter(|_| self.is_figure() && self.is_at_step() && !self.is_at_question())
    }

    /// Whether the reader is at the first step of a scenario that has no description. Such a scenario opens at that step.
    pub(crate) fn is_at_opening_step(&self) -> bool {
        self.current_stop() == Some(0)
            && self.is_at_step()
            && self.lacks_description()
            && !self.has_changed_run()
    }

    /// Whether the lesson has a later step at the current moment of the run.
    pub(crate) fn has_more_to_read(&self) -> bool {
        self.current_stop() < self.last_stop()
    }

    /// Whether *Next* has anywhere to go.
    pub fn has_next_step(&self) -> bool {
        self.has_more_to_read()
            || !self.is_over()
            || self.is_trying()
            || self.is_on_detour()
            || self.has_diverged()
    }

    /// Whether there is a moment or a step before this one.
    pub fn has_previous_step(&self) -> bool {
        self.has_past() && !self.is_at_opening_step()
            || self.reading.aside.is_some()
            || self.current_stop().is_some_and(|index| 0 < index)
    }

    /// Whether auto-play is currently showing a lesson step that the reader hasn't had time to read yet.
    pub(crate) fn is_reading(&self) -> bool {
        self.reading.is_auto_playing()
            && self.is_playing()
            && self.reading.finished_at != Some(self.run.moment())
            && 0 < self.stops_here()
    }

    /// Whether the visitor is in *Try it*, which lets them experiment with a question in a separate cluster.
    pub fn is_trying(&self) -> bool {
        matches!(self.reading.phase, Phase::Trying(_))
    }

    /// The lesson's run, even while the lesson is suspended and another run is shown.
    pub(crate) fn lesson_run(&self) -> &Experiment {
        match (&self.reading.phase, &self.reading.aside) {
            (Phase::Trying(trial), _) => &trial.0.run,
            (_, Some(aside)) => &aside.lesson.run,
            _ => &self.run,
        }
    }

    /// Whether the visitor plays freely with the cluster, either because no scenario is open or because they are in *Try it*.
    pub fn is_free(&self) -> bool {
        !self.has_scenario() || self.is_trying()
    }

    /// Whether the run shows the servers that a learner has implemented in *Write Raft*.
    pub fn has_guests(&self) -> bool {
        self.reading.has_guests
    }

    /// Whether any server has an entry.
    pub fn has_entry(&self) -> bool {
        self.world().hosts().iter().any(|host| host.log().last_index() != LogIndex::ZERO)
    }

    /// Whether any server has a log entry, or the open scenario will add one.
    pub fn expects_entries(&self) -> bool {
        fn adds(statement: &Statement) -> bool {
            match statement {
                Statement::Do(Instruction::Servers(action, _)) => {
                    matches!(action, ServerAction::SetState(..))
                }
                Statement::Do(what) => {
                    matches!(what, Instruction::Request { .. } | Instruction::Change { .. })
                }
                Statement::Button(_, actions) => actions.iter().any(adds),
                _ => false,
            }
        }
        let setup = self.world().setup();
        self.has_entry() || setup.config.no_op || setup.load_interval.is_some() || self.has_statement(adds)
    }

    /// Whether the visitor may be new to Raft: no lesson has explained terms and logs yet.
    pub fn is_for_beginners(&self) -> bool {
        self.scene == Scene::Welcome
            || self.is_trying()
            || self.current_lesson().is_some_and(Lesson::is_basic)
    }

    /// Whether the lesson has ended with a task: a goal that the reader must reach by acting on the cluster.
    pub fn is_hands_on_task(&self) -> bool {
        self.is_over() && !self.has_more_to_read() && !self.run.director().goals().is_empty()
    }

    /// Whether all goals of the lesson are reached.
    pub fn has_reached_goals(&self) -> bool {
        crate::run::are_goals_reached(&self.run)
    }

    /// Whether the open scenario has a solution to show.
    pub fn has_solution(&self) -> bool {
        !self.solution().is_empty()
    }

    /// Whether the scenario is playing its solution, which means that the reader didn't reach the goals on their own.
    pub fn shows_solution(&self) -> bool {
        self.lesson_run().scenario().has_solution()
    }

    /// The whole scenario, including the solution of its task. `None` until the task's goals are reached.
    pub(crate) fn solved_task(&self) -> Option<&Scenario> {
        if self.has_reached_goals() && self.is_hands_on_task() { Some(self.whole_scenario()?) } else { None }
    }

    /// The buttons of the open task, each as the statements that it runs and its translated label.
    pub fn task_buttons(&self) -> Vec<(Vec<Statement>, String)> {
        let (Some(whole), true) = (self.whole_scenario(), self.is_hands_on_task()) else { return Vec::new() };
        whole.all_buttons().map(|(label, actions)| (actions, language::lesson_line(label.as_str()))).collect()
    }

    /// Whether the task defines its buttons with `button` lines. If so, the buttons aren't in the order of the solution.
    pub fn has_own_buttons(&self) -> bool {
        self.has_statement(|statement| matches!(statement, Statement::Button(..)))
    }

    /// Whether the reader plays the role of a server in any step of the open scenario.
    pub fn has_decisions(&self) -> bool {
        self.has_statement(|statement| matches!(statement, Statement::You(Some(_)))) && !self.is_figure()
    }

    /// The lines that solve the task of the open scenario, if it has one.
    pub fn solution(&self) -> &[Line] {
        self.whole_scenario().map_or(&[], |whole| &whole.lines[whole.solution()..])
    }

    /// The server whose role the reader plays, according to the latest `you` line before the current step.
    pub fn you(&self) -> Option<ServerId> {
        let you = |line: &Line| if let Statement::You(server) = line.statement { Some(server) } else { None };
        self.lines_before_step().filter_map(you).last()?.filter(|server| self.world().host(*server).is_some())
    }

    /// Whether a `show` line for `symbol` comes before the current step. A `show` line before the first step applies from the start of
    /// the run.
    pub fn shows(&self, symbol: Symbol) -> bool {
        self.lines_before_step()
            .any(|line| matches!(line.statement, Statement::Show(shown) if shown == symbol))
    }

    fn lines_before_step(&self) -> impl Iterator<Item = &Line> {
        // A replay repeats the reader's actions with an additional Raft rule switched on. In a replay, include the scenario's lines up to
        // the second step, so that the symbols for that rule are already visible while the actions are repeated.
        let is_replay =
            self.reading.aside.as_ref().is_some_and(|aside| matches!(aside.kind, AsideKind::Replay(_)));
        let first = self.stops().nth(is_replay.into()).map_or(u32::MAX, |line| line.number);
        let step = self.current_line().map_or(first, |line| line.number.max(first));
        self.run.scenario().lines.iter().take_while(move |line| line.number < step)
    }

    /// Whether beginners see the logs. A `show logs` line anywhere in the lesson applies to the whole lesson.
    pub fn shows_logs(&self) -> bool {
        self.run.scenario().lines.iter().any(|line| matches!(line.statement, Statement::Show(Symbol::Logs)))
    }

    fn hints(&self) -> impl Iterator<Item = &Text> {
        let lines = self.run.scenario().lines.iter();
        lines.filter_map(|line| if let Statement::Hint(hint) = &line.statement { Some(hint) } else { None })
    }

    /// The latest hint that the reader has asked for, while the task is open.
    pub fn hint(&self) -> Option<&Text> {
        self.hints().nth(self.reading.answers.hints.checked_sub(1)?).filter(|_| self.is_at_task())
    }

    /// Whether the open task has a hint that the reader hasn't seen.
    pub fn has_hint_left(&self) -> bool {
        self.is_at_task() && self.reading.answers.hints < self.hints().count()
    }

    /// Whether the scenario has ended with goals that aren't reached.
    pub fn is_at_task(&self) -> bool {
        self.is_over() && !self.has_reached_goals()
    }

    /// Whether the visitor has changed the cluster, and a line of the open scenario has then failed.
    pub fn has_diverged(&self) -> bool {
        self.run.director().failure().is_some() && self.manual_actions().next().is_some()
    }

    /// The moment just before each action of the visitor or the host page, up to the current moment.
    pub(crate) fn manual_actions(&self) -> impl Iterator<Item = Moment> {
        let (run, past) = (&self.run, self.beginning()..self.run.moment());
        let actions = run.history().actions(run.branch().id()).unwrap_or_default().into_iter();
        actions
            .filter(|timed| !timed.was_wanted)
            .map(|timed| timed.moment)
            .filter(move |at| past.contains(at))
    }
}
