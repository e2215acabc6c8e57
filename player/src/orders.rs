//! Statements that the host page sends. They run one at a time, and each order gets a reply.

mod order;

use std::collections::VecDeque;

use raft::Time;
use scenario::Statement;

use crate::cue::{Cue, StatementResult};
use crate::{Player, text};

pub use order::{NoStatement, Order, read_statement};

/// The orders without a reply.
#[derive(Default)]
pub(crate) struct Orders {
    current: Option<Order>,
    waiting: VecDeque<Order>,
    pub(crate) answers: Vec<Cue>,
}

/// The most orders that can wait.
const MOST_ORDERS: usize = 200;

impl Orders {
    /// The next statement to run. Orders that have ended or may not go on get their reply on the way.
    pub(crate) fn next_statement(&mut self) -> Option<Statement> {
        loop {
            self.current = self.current.take().or_else(|| self.waiting.pop_front());
            let order = self.current.as_mut()?;
            match order.statements.front().cloned() {
                Some((_, Ok(statement))) => return Some(statement),
                Some((_, Err(why))) => self.conclude(StatementResult::Refused(why)),
                None => {
                    let said = std::mem::take(&mut order.said);
                    self.answer(Ok(said));
                }
            }
        }
    }

    /// A statement has finished.
    pub(crate) fn conclude(&mut self, outcome: StatementResult) {
        let Some(order) = &mut self.current else { return };
        let line = order.statements.pop_front().map_or(0, |(line, _)| line);
        match outcome {
            StatementResult::Done(said) => order.said.extend(said),
            StatementResult::Refused(why) if order.has_lines => {
                self.answer(Err(format!("line {line}: {why}")))
            }
            StatementResult::Refused(why) => self.answer(Err(why)),
            StatementResult::UnderWay | StatementResult::Wrong(..) => {}
        }
    }

    fn answer(&mut self, answer: Result<Vec<String>, String>) {
        self.answers.extend(self.current.take().map(|order| Cue::Answered(order.id, answer)));
    }

    /// Cancels all orders, because the visitor did something else.
    pub(crate) fn cancel(&mut self, now: Time) {
        let stopped = self.current.take().into_iter().chain(self.waiting.drain(..));
        let why = || format!("Canceled at {} s", text::seconds(now));
        self.answers.extend(stopped.map(|order| Cue::Answered(order.id, Err(why()))));
    }
}

impl Player {
    /// Runs an order after all earlier ones.
    pub fn take_order(&mut self, order: Order) {
        if self.orders.waiting.len() == MOST_ORDERS {
            let why = format!("{MOST_ORDERS} other commands are waiting: wait for their replies");
            return self.orders.answers.push(Cue::Answered(order.id, Err(why)));
        }
        self.orders.waiting.push_back(order);
    }
}
