//! What a crash undoes.

use std::collections::VecDeque;

use raft::{LogIndex, ServerId, Term};
use sim::{Report, Seen, SeenLog, Told};

use super::log::EtcdLog;
use super::message::EtcdMessage;

/// The states that a server may find on its disk.
///
/// etcd/raft hands over what has changed with each `Ready`. Only then it is written, and after that, replies are sent.
/// So a crash may undo everything that no reply has shown.
#[derive(Default)]
pub(super) struct EtcdDisk {
    states: VecDeque<EtcdDiskState>,
}

struct EtcdDiskState {
    term: Option<Term>,
    voted_for: Option<Option<ServerId>>,
    log: EtcdLog,
    /// The number of reports before it.
    reports: usize,
}

impl EtcdDiskState {
    fn is(&self, state: &Seen, last: LogIndex) -> bool {
        (self.term, self.voted_for, self.log.last) == (state.term, state.voted_for, last)
    }
}

impl EtcdDisk {
    /// A server writes at least once in so many changes.
    const MAX: usize = 1000;

    /// The server has this state, after this many reports.
    pub(super) fn write(&mut self, state: &Seen, log: &EtcdLog, reports: usize) {
        match self.states.back_mut() {
            Some(written) if written.is(state, log.last) && written.log == *log => written.reports = reports,
            _ => {
                if self.states.len() == EtcdDisk::MAX {
                    self.states.pop_front();
                }
                let Seen { term, voted_for, .. } = *state;
                self.states.push_back(EtcdDiskState { term, voted_for, log: log.clone(), reports });
            }
        }
    }

    /// A message has arrived, so the state that it shows was written.
    pub(super) fn mark_durable(&mut self, message: &EtcdMessage, to: ServerId) {
        while let Some(EtcdDiskState { term: Some(term), voted_for, log, .. }) = self.states.front()
            && (*term < message.term
                || *term == message.term
                    && (message.is_reply() && log.last < message.last()
                        || message.is_vote() && *voted_for != Some(Some(to))))
        {
            self.states.pop_front();
        }
    }

    /// The server restarts with this state. Leaves out what it did after it had the same one, and returns its log.
    pub(super) fn restart(&mut self, state: &Seen, start: usize, reports: &mut [Report]) -> Option<EtcdLog> {
        let Some(SeenLog::Last(last)) = state.log else { return None };
        let written = self.states.drain(..).rfind(|written| written.is(state, last))?;
        let server = reports[start].server;
        for report in reports[written.reports..start].iter_mut().filter(|report| report.server == server) {
            (report.told, report.after) = (Told::Change, Seen::default());
        }
        Some(written.log)
    }
}
