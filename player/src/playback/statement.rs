//! Running a statement at the current moment, for the console or the host page.

use experiment::{Item, StatementRun};
use language::tr;
use raft::Time;
use scenario::{Sentence, Statement, narrate_refusal};

use super::motion::{Motion, Recipient, Running};
use crate::changed::Changed;
use crate::event::{Dropped, PlayerEvent, StatementResult};
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::{Player, text};

/// The maximum number of sentences in a statement's result. The visitor can find the remaining sentences in the event list.
const MAX_SENTENCES: usize = 4;

impl Player {
    /// Runs a statement that the visitor has typed. [`PlayerEvent::StatementFinished`] reports the result.
    pub fn run_typed(&mut self, statement: Statement) {
        self.start_statement(statement, Recipient::Console, MAX_EVENTS_PER_FRAME);
    }

    /// Runs the statements that belong to a button in a lesson's task. A single undo reverts all of these statements.
    pub fn run_button(&mut self, statements: Vec<Statement>) {
        if let Some(last) = statements.last().cloned() {
            self.stop();
            self.start_run(
                self.run.begin_statements(statements),
                last,
                Recipient::Button,
                MAX_EVENTS_PER_FRAME,
            );
        }
    }

    /// Runs at most `max_events` of the statement now, and the rest in the next frames.
    pub(crate) fn start_statement(&mut self, statement: Statement, recipient: Recipient, max_events: u64) {
        self.start_run(self.run.begin_statement(statement.clone()), statement, recipient, max_events);
    }

    fn start_run(
        &mut self,
        statement_run: StatementRun,
        statement: Statement,
        recipient: Recipient,
        max_events: u64,
    ) {
        let next_motion = std::mem::take(&mut self.playback.motion);
        let running = Running {
            statement_run,
            statement,
            recipient,
            from: self.here(),
            feed_count: self.run.feed().count(),
            before: self.world().clone(),
            next_motion,
        };
        self.continue_statement(Box::new(running), max_events);
    }

    /// Continues the running statement.
    pub(crate) fn continue_statement(&mut self, mut running: Box<Running>, max_events: u64) {
        let result = self.run.carry_out(&mut running.statement_run, max_events, |now, action| {
            self.events.extend(Dropped::by(action, now.world()).map(PlayerEvent::Dropped));
        });
        let outcome = match result {
            None => {
                self.playback.motion = Motion::Running(running);
                return;
            }
            Some(Ok(())) => StatementResult::Done(self.result_lines(&running)),
            Some(Err(failure)) => StatementResult::Refused(text::capitalize(&failure.message)),
        };
        self.conclude(*running, outcome);
    }

    /// Cancels the running statement.
    pub(super) fn cancel(&mut self, running: Running) {
        self.conclude(running, StatementResult::Refused(tr!("Canceled at {}", self.formatted_time())));
    }

    fn conclude(
        &mut self,
        Running { statement_run, recipient, from, before, next_motion, .. }: Running,
        outcome: StatementResult,
    ) {
        match recipient {
            Recipient::Console => self.events.push(PlayerEvent::StatementFinished(outcome)),
            Recipient::HostRequest => self.host_requests.conclude(outcome),
            Recipient::Button => {
                if let StatementResult::Refused(why) = outcome {
                    self.notify(why);
                }
            }
        }
        if statement_run.has_acted() {
            self.undo.record(from);
        }
        if before.now() != self.world().now() {
            return self.arrive(Some(before));
        }
        self.playback.motion = next_motion;
        if before.events() != self.world().events() {
            self.changed = Changed::since(before);
            self.caption.sync(self.run.feed());
            self.caption.flush();
        }
    }

    fn formatted_time(&self) -> String {
        format!("{} s", text::seconds(self.world().now()))
    }

    /// The lines of text that describe the result of a successful statement.
    fn result_lines(&self, running: &Running) -> Vec<String> {
        let refused =
            running.statement_run.refused().map(|refused| text::capitalize(&narrate_refusal(refused)));
        let has_acted = running.statement_run.has_acted();
        match &running.statement {
            Statement::Say(prose) => vec![prose.as_str().to_owned()],
            Statement::Expect(_) => vec![tr!("This is true")],
            Statement::ExpectRefused(_) if !has_acted => vec![tr!("This was refused, as expected")],
            Statement::Try(_) if !has_acted => {
                vec![
                    refused.unwrap_or_else(|| tr!("Nothing happened, because nothing matches the statement")),
                ]
            }
            Statement::Elect { .. } | Statement::Wait(_) | Statement::Until { .. } | Statement::At { .. } => {
                let now = self.world().now();
                let sentences = self.sentences_since(running.feed_count, Some(now));
                let heaviest = sentences.into_iter().rev().max_by_key(|sentence| sentence.weight);
                let time = self.formatted_time();
                vec![match heaviest {
                    Some(sentence) => tr!("At {time}: {}", sentence.headline),
                    None => tr!("At {time}"),
                }]
            }
            Statement::Do(_) | Statement::Try(_) | Statement::ExpectRefused(_) => {
                let mut sentences: Vec<_> =
                    self.sentences_since(running.feed_count, None).into_iter().map(full_text).collect();
                let more = sentences.len().saturating_sub(MAX_SENTENCES);
                sentences.truncate(MAX_SENTENCES);
                if 0 < more {
                    sentences.push(tr!("{more} more events"));
                }
                if sentences.is_empty() { vec![tr!("Done")] } else { sentences }
            }
            Statement::Never(_)
            | Statement::Goal(_)
            | Statement::Show(_)
            | Statement::Name(..)
            | Statement::Label(_)
            | Statement::Hint(_)
            | Statement::Solution
            | Statement::Quiz(_)
            | Statement::You(_)
            | Statement::DeadEnd(..)
            | Statement::Button(..)
            | Statement::Again(..)
            | Statement::Repeat(_)
            | Statement::End => Vec::new(),
        }
    }

    /// The sentences for the events in the run's feed, skipping the first `count` events. If `at` is given, only events at that time are
    /// included.
    fn sentences_since(&self, count: u64, at: Option<Time>) -> Vec<Sentence> {
        let items = self.run.feed().since(count, false).into_iter();
        let is_then = |item: &&Item| at.is_none_or(|at| item.moment().at == at);
        items.filter(is_then).filter_map(Item::sentence).collect()
    }
}

/// Joins a sentence's headline and its detail.
fn full_text(Sentence { headline, detail, .. }: Sentence) -> String {
    if detail.is_empty() { headline } else { tr!("{headline}. {detail}") }
}
