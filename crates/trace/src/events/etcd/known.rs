//! What is known about a server of etcd/raft.

use std::collections::VecDeque;

use raft::{LogIndex, Membership, ServerId, ServerSet, Term};
use sim::{Report, Seen, SeenLog, SeenRole, Told};

use super::EtcdState;
use super::disk::EtcdDisk;
use super::log::{EtcdLog, Request};
use super::message::EtcdMessage;
use crate::objects::json;
use crate::order::election_stage::role_named;
use crate::runs::servers::NamedServers;

/// What is known about a server.
#[derive(Default)]
pub(crate) struct EtcdServer {
    state: Seen,
    log: EtcdLog,
    /// The last term that it led, and its log at the end of that.
    led: Option<(Term, EtcdLog)>,
    disk: EtcdDisk,
    open: Option<OpenReport>,
    /// The text of its last event.
    last: String,
    /// The requests that it has handled, unless the trace has its replies.
    unanswered: VecDeque<Unanswered>,
    reports_replies: bool,
    /// The voters in the last event, and what that means.
    conf: String,
    members: Option<Membership>,
}

/// A report that still needs the state after it.
struct OpenReport {
    /// The position of the report.
    report: usize,
    /// The message that the server handles.
    request: Option<Request>,
}

/// A request whose reply isn't in the trace.
struct Unanswered {
    /// The position of its report.
    report: usize,
    request: Request,
    /// Whether the server has another entry where the new ones begin.
    is_mismatch: bool,
}

impl EtcdServer {
    /// A leader doesn't wait for more replies than that.
    const MAX_UNANSWERED: usize = 100;

    pub(super) fn state(&self) -> &Seen {
        &self.state
    }

    /// What an event says about the state.
    pub(super) fn seen(&mut self, state: &EtcdState, servers: &mut NamedServers) -> Seen {
        if self.conf != state.conf {
            state.conf.clone_into(&mut self.conf);
            self.members = members(state.conf, servers);
        }
        Seen {
            role: state.role.as_deref().and_then(role),
            term: state.term.map(Term),
            voted_for: state.vote.as_deref().map(|vote| (vote != "0").then(|| servers.voted_for(vote))),
            log: state.last.map(|last| SeenLog::Last(LogIndex(last))),
            commit: state.commit.map(LogIndex),
            members: self.members,
        }
    }

    /// The state in the first event after a start. If the server isn't new, it still has to read its disk.
    pub(super) fn state_at_start(&self, state: Seen) -> Seen {
        if state.term < self.state.term { Seen::default() } else { state }
    }

    /// The report at this position gets its state from a later event.
    pub(super) fn wait(&mut self, report: usize, request: Option<Request>) {
        self.open = Some(OpenReport { report, request });
    }

    /// Whether this is the last event again. Some collectors deliver a line twice.
    pub(super) fn is_repeated(&mut self, event: &str) -> bool {
        let is_repeated = self.last == event;
        event.clone_into(&mut self.last);
        is_repeated
    }

    /// The report that still needs the state after it.
    pub(super) fn open_report(&self) -> Option<usize> {
        self.open.as_ref().map(|open| open.report)
    }

    /// Completes the open report with the state in this event. Returns whether the event itself changed the state.
    pub(super) fn settle(&mut self, event: &str, state: Seen, reports: &mut [Report]) -> bool {
        // It is reading its configuration from its disk or a snapshot.
        if event == "ApplyConfChange" && state.members.is_none() {
            return false;
        }
        let Some(open) = self.open.take() else {
            return self.enter(state, None);
        };
        let is_start = reports[open.report].told == Told::Start;
        match event {
            // The server entered the message's term, and hasn't handled the rest yet. It notes its vote after the reply.
            "BecomeFollower" | "SendRequestVoteResponse" if !is_start => self.open = Some(open),
            // This follows from a timeout, or from a message that isn't in the trace.
            "BecomeCandidate" => {
                self.enter(state, open.request);
                let after = &mut reports[open.report].after;
                let Seen { log, commit, members, .. } = self.state.clone();
                *after = Seen { log, commit, members, ..std::mem::take(after) };
                return true;
            }
            _ if is_start => {
                if let Some(log) = self.disk.restart(&state, open.report, reports) {
                    (self.log, self.state.log) = (log, None);
                }
                self.enter(state, None);
                reports[open.report].after = self.state.clone();
            }
            _ => {
                let request = open.request.as_ref().map(|request| Request { log: None, ..*request });
                self.enter(state, open.request);
                reports[open.report].after = self.state.clone();
                if let Some(request) = request.filter(|request| request.is_append && !self.reports_replies) {
                    let (previous, term) = request.previous;
                    let is_mismatch = self.log.term_at(previous).is_some_and(|own| own != term);
                    self.unanswered.push_back(Unanswered { report: open.report, request, is_mismatch });
                    if EtcdServer::MAX_UNANSWERED < self.unanswered.len() {
                        self.unanswered.pop_front();
                    }
                }
            }
        }
        false
    }

    /// Takes on a state, after a message if there was one. Returns whether it is new.
    fn enter(&mut self, mut state: Seen, request: Option<Request>) -> bool {
        let led = self.state.term.filter(|_| self.state.role == Some(SeenRole::Leader));
        let leads = state.term.filter(|_| state.role == Some(SeenRole::Leader) && state.term == led);
        if led != leads {
            self.led = led.map(|term| (term, self.log.clone()));
        }
        if let Some(SeenLog::Last(last)) = state.log {
            let request = request.filter(|request| state.term == Some(request.term));
            let is_new = self.log.advance(last, request, leads.unwrap_or_default());
            let old = self.state.log.clone().filter(|_| !is_new);
            state.log = Some(old.unwrap_or_else(|| self.log.seen()));
        }
        let is_new = self.state != state;
        self.state = state;
        is_new
    }

    /// Its state may go to the disk now, after this many reports. In the middle of handling a message, it doesn't.
    pub(super) fn write(&mut self, reports: usize) {
        if self.open.is_none() {
            self.disk.write(&self.state, &self.log, reports);
        }
    }

    /// A message from this server has arrived.
    pub(super) fn on_delivered(&mut self, message: &EtcdMessage, to: ServerId) {
        self.disk.mark_durable(message, to);
    }

    /// The position of a request that this server can't have accepted, although the leader has received such a reply.
    pub(super) fn false_reply(&self, reply: &EtcdMessage, to: ServerId) -> Option<usize> {
        let mut requests = self.unanswered.iter().filter(|Unanswered { request, .. }| {
            request.from == to && request.term == reply.term && reply.confirms() == Some(request.last)
        });
        let first = requests.next().filter(|first| first.is_mismatch && !self.reports_replies)?;
        requests.all(|request| request.is_mismatch).then_some(first.report)
    }

    /// Its log while it leads this term.
    pub(super) fn log_in(&self, term: Term) -> Option<&EtcdLog> {
        if self.state.role == Some(SeenRole::Leader) && self.state.term == Some(term) {
            return Some(&self.log);
        }
        self.led.as_ref().filter(|(led, _)| *led == term).map(|(_, log)| log)
    }

    /// Notes whether the server agrees to the request that it handles.
    pub(super) fn note_reply(&mut self, reply: &EtcdMessage, to: ServerId, reports: &mut [Report]) {
        if let Some(OpenReport { report, request: Some(request) }) = &mut self.open
            && request.from == to
            && let Told::Handle { grants, .. } = &mut reports[*report].told
        {
            self.reports_replies = true;
            *grants = reply.agrees(request);
            if *grants != Some(true) {
                request.log = None;
            }
        }
    }
}

pub(super) fn role(name: &str) -> Option<SeenRole> {
    match name {
        // It asks whether it could win, but hasn't entered the next term.
        "StatePreCandidate" => Some(SeenRole::Follower),
        _ => role_named(name),
    }
}

/// The voters, unless there are none: a new server learns them from its log.
fn members(conf: &str, servers: &mut NamedServers) -> Option<Membership> {
    let mut sets = Vec::new();
    json::items(conf, |voters| {
        let mut set = ServerSet::EMPTY;
        json::items(voters, |voter| {
            if let Some(name) = json::text(voter) {
                set.insert(servers.id(&name));
            }
        });
        sets.push(set);
    });
    let [voters, outgoing] = sets[..] else { return None };
    servers.note_members(voters.union(outgoing));
    (!voters.is_empty()).then_some(Membership { voters, outgoing, learners: ServerSet::EMPTY })
}
