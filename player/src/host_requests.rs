//! Statements that the host page sends. They run one at a time, and each request gets a reply.

mod request;

use std::collections::VecDeque;

use raft::Time;
use scenario::Statement;

use crate::event::{PlayerEvent, StatementResult};
use crate::{Player, text};

pub use request::{HostRequest, StatementError, read_statement};

/// The queue of requests from the host page (the page that embeds the playground) that have no reply yet.
#[derive(Default)]
pub(crate) struct HostRequests {
    current: Option<HostRequest>,
    waiting: VecDeque<HostRequest>,
    pub(crate) replies: Vec<PlayerEvent>,
}

/// The maximum length of the queue.
const MAX_HOST_REQUESTS: usize = 200;

impl HostRequests {
    /// Returns the next statement to run from the host page's requests. While looking for that statement, it replies to each request whose
    /// statements have all run. It also fails a request whose next statement isn't allowed because the host page has locked that command.
    pub(crate) fn next_statement(&mut self) -> Option<Statement> {
        loop {
            self.current = self.current.take().or_else(|| self.waiting.pop_front());
            let request = self.current.as_mut()?;
            match request.statements.front().cloned() {
                Some((_, Ok(statement))) => return Some(statement),
                Some((_, Err(why))) => self.conclude(StatementResult::Refused(why)),
                None => {
                    let results = std::mem::take(&mut request.results);
                    self.reply(Ok(results));
                }
            }
        }
    }

    /// Records the outcome of the current statement. If the statement was refused, its whole request fails.
    pub(crate) fn conclude(&mut self, outcome: StatementResult) {
        let Some(request) = &mut self.current else { return };
        let line = request.statements.pop_front().map_or(0, |(line, _)| line);
        match outcome {
            StatementResult::Done(results) => request.results.extend(results),
            StatementResult::Refused(why) if request.is_multiline => {
                self.reply(Err(format!("line {line}: {why}")))
            }
            StatementResult::Refused(why) => self.reply(Err(why)),
            StatementResult::UnderWay | StatementResult::Wrong(..) => {}
        }
    }

    fn reply(&mut self, reply: Result<Vec<String>, String>) {
        self.replies.extend(self.current.take().map(|request| PlayerEvent::Answered(request.id, reply)));
    }

    /// Cancels all requests, because the visitor did something else.
    pub(crate) fn cancel(&mut self, now: Time) {
        let stopped = self.current.take().into_iter().chain(self.waiting.drain(..));
        let why = || format!("Canceled at {} s", text::seconds(now));
        self.replies.extend(stopped.map(|request| PlayerEvent::Answered(request.id, Err(why()))));
    }
}

impl Player {
    /// Runs a host request after all earlier ones.
    pub fn enqueue_host_request(&mut self, request: HostRequest) {
        if self.host_requests.waiting.len() == MAX_HOST_REQUESTS {
            let why = format!("{MAX_HOST_REQUESTS} other commands are waiting: wait for their replies");
            return self.host_requests.replies.push(PlayerEvent::Answered(request.id, Err(why)));
        }
        self.host_requests.waiting.push_back(request);
    }
}
