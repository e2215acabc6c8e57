//! Statements that the host page sends. They run one at a time, and each order gets a reply.

mod request;

use std::collections::VecDeque;

use raft::Time;
use scenario::Statement;

use crate::event::{PlayerEvent, StatementResult};
use crate::{Player, text};

pub use request::{HostRequest, StatementError, read_statement};

/// The orders without a reply.
#[derive(Default)]
pub(crate) struct HostRequests {
    current: Option<HostRequest>,
    waiting: VecDeque<HostRequest>,
    pub(crate) answers: Vec<PlayerEvent>,
}

/// The most orders that can wait.
const MAX_HOST_REQUESTS: usize = 200;

impl HostRequests {
    /// The next statement to run. Orders that have ended or may not go on get their reply on the way.
    pub(crate) fn next_statement(&mut self) -> Option<Statement> {
        loop {
            self.current = self.current.take().or_else(|| self.waiting.pop_front());
            let request = self.current.as_mut()?;
            match request.statements.front().cloned() {
                Some((_, Ok(statement))) => return Some(statement),
                Some((_, Err(why))) => self.conclude(StatementResult::Refused(why)),
                None => {
                    let said = std::mem::take(&mut request.said);
                    self.answer(Ok(said));
                }
            }
        }
    }

    /// A statement has finished.
    pub(crate) fn conclude(&mut self, outcome: StatementResult) {
        let Some(request) = &mut self.current else { return };
        let line = request.statements.pop_front().map_or(0, |(line, _)| line);
        match outcome {
            StatementResult::Done(said) => request.said.extend(said),
            StatementResult::Refused(why) if request.has_lines => {
                self.answer(Err(format!("line {line}: {why}")))
            }
            StatementResult::Refused(why) => self.answer(Err(why)),
            StatementResult::UnderWay | StatementResult::Wrong(..) => {}
        }
    }

    fn answer(&mut self, answer: Result<Vec<String>, String>) {
        self.answers.extend(self.current.take().map(|request| PlayerEvent::Answered(request.id, answer)));
    }

    /// Cancels all orders, because the visitor did something else.
    pub(crate) fn cancel(&mut self, now: Time) {
        let stopped = self.current.take().into_iter().chain(self.waiting.drain(..));
        let why = || format!("Canceled at {} s", text::seconds(now));
        self.answers.extend(stopped.map(|request| PlayerEvent::Answered(request.id, Err(why()))));
    }
}

impl Player {
    /// Runs an order after all earlier ones.
    pub fn enqueue_host_request(&mut self, request: HostRequest) {
        if self.host_requests.waiting.len() == MAX_HOST_REQUESTS {
            let why = format!("{MAX_HOST_REQUESTS} other commands are waiting: wait for their replies");
            return self.host_requests.answers.push(PlayerEvent::Answered(request.id, Err(why)));
        }
        self.host_requests.waiting.push_back(request);
    }
}
