//! Running a statement at the current moment, for the console or the host page.

use experiment::Item;
use raft::Time;
use scenario::{Sentence, Statement, narrate_refusal};

use super::motion::{Motion, Recipient, Running};
use crate::changed::Changed;
use crate::event::{Dropped, PlayerEvent, StatementResult};
use crate::run::MAX_EVENTS_PER_FRAME;
use crate::{Player, text};

/// The most sentences in a result. The list of events has the rest.
const MAX_SENTENCES: usize = 4;

impl Player {
    /// Runs a statement that the visitor has typed. [`PlayerEvent::Concluded`] tells its result.
    pub fn run_typed(&mut self, statement: Statement) {
        self.set_out_on(statement, Recipient::Console);
    }

    pub(crate) fn set_out_on(&mut self, statement: Statement, whose: Recipient) {
        let then = std::mem::take(&mut self.playback.motion);
        self.run_on(Box::new(Running {
            errand: self.run.errand(statement.clone()),
            statement,
            whose,
            from: self.here(),
            told: self.run.feed().count(),
            before: self.world().clone(),
            then,
        }));
    }

    /// Continues the running statement.
    pub(crate) fn run_on(&mut self, mut running: Box<Running>) {
        let result = self.run.carry_out(&mut running.errand, MAX_EVENTS_PER_FRAME, |now, action| {
            self.events.extend(Dropped::by(action, now.world()).map(PlayerEvent::Dropped));
        });
        let outcome = match result {
            None => {
                self.playback.motion = Motion::Running(running);
                return;
            }
            Some(Ok(())) => StatementResult::Done(self.what_came(&running)),
            Some(Err(failure)) => StatementResult::Refused(text::capital(&failure.message)),
        };
        self.conclude(*running, outcome);
    }

    /// Cancels the running statement.
    pub(super) fn cancel(&mut self, running: Running) {
        self.conclude(running, StatementResult::Refused(format!("Canceled at {}", self.moment())));
    }

    fn conclude(
        &mut self,
        Running { errand, whose, from, before, then, .. }: Running,
        outcome: StatementResult,
    ) {
        match whose {
            Recipient::Console => self.events.push(PlayerEvent::Concluded(outcome)),
            Recipient::HostRequest => self.host_requests.conclude(outcome),
        }
        if errand.has_acted() {
            self.undo.did(from);
        }
        if before.now() != self.world().now() {
            return self.arrive(Some(before));
        }
        self.playback.motion = then;
        if before.events() != self.world().events() {
            self.changed = Changed::since(before);
            self.caption.follow(self.run.feed());
            self.caption.speak();
        }
    }

    fn moment(&self) -> String {
        format!("{} s", text::seconds(self.world().now()))
    }

    /// The result of a statement.
    fn what_came(&self, running: &Running) -> Vec<String> {
        let refused = running.errand.refused().map(|refused| text::capital(&narrate_refusal(refused)));
        let has_acted = running.errand.has_acted();
        match &running.statement {
            Statement::Say(prose) => vec![prose.as_str().to_owned()],
            Statement::Expect(_) => vec!["This is true".to_owned()],
            Statement::ExpectRefused(_) if !has_acted => vec!["This was refused, as expected".to_owned()],
            Statement::Try(_) if !has_acted => {
                let nothing = "Nothing happened, because nothing matches the statement";
                vec![refused.unwrap_or_else(|| nothing.to_owned())]
            }
            Statement::Elect { .. } | Statement::Wait(_) | Statement::Until { .. } | Statement::At { .. } => {
                let now = self.world().now();
                let told = self.told_since(running.told, Some(now));
                let heaviest = told.into_iter().rev().max_by_key(|sentence| sentence.weight);
                let told = heaviest.map_or_else(String::new, |told| format!(": {}", told.headline));
                vec![format!("At {}{told}", self.moment())]
            }
            Statement::Do(_) | Statement::Try(_) | Statement::ExpectRefused(_) => {
                let mut told: Vec<_> = self.told_since(running.told, None).into_iter().map(whole).collect();
                let more = told.len().saturating_sub(MAX_SENTENCES);
                told.truncate(MAX_SENTENCES);
                if 0 < more {
                    told.push(format!("{more} more events"));
                }
                if told.is_empty() { vec!["Done".to_owned()] } else { told }
            }
            Statement::Never(_)
            | Statement::Goal(_)
            | Statement::Hint(_)
            | Statement::Solution
            | Statement::Quiz(_)
            | Statement::Repeat(_)
            | Statement::End => Vec::new(),
        }
    }

    /// The events in the feed since then, optionally only those at one time.
    fn told_since(&self, count: u64, at: Option<Time>) -> Vec<Sentence> {
        let items = self.run.feed().since(count, false).into_iter();
        let is_then = |item: &&Item| at.is_none_or(|at| item.moment().at == at);
        items.filter(is_then).filter_map(Item::sentence).collect()
    }
}

/// The headline and the reason.
fn whole(Sentence { headline, detail, .. }: Sentence) -> String {
    if detail.is_empty() { headline } else { format!("{headline}. {detail}") }
}
