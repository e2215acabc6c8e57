//! Remembers recent events that leave no trace in the servers' state: lost entries, votes and refusals. The event log (`Feed`)
//! can't serve this purpose, because it doesn't store log entries, and one second of elections pushes all other items out of
//! it.

use std::collections::VecDeque;
use std::mem::discriminant;
use std::sync::Arc;

use raft::{Entry, LogIndex, Reason, ServerId};
use sim::{Action, Event, EventKind, Host, Moment, ServerAction, World};

/// How many entries at the end of each log are remembered, so that they are still known if the log loses them.
const TAIL: usize = 12;
const MAX_DELETIONS: usize = 18;

/// The most recent log deletions, votes, refusals, restarts and actions, up to a given moment.
#[derive(Clone, Default, Debug)]
pub struct Recent {
    /// A copy of the last entries of each server's log, as of the latest step.
    tails: Vec<VecDeque<Entry>>,
    deletions: VecDeque<Arc<Deletion>>,
    responses: Arc<Vec<Response>>,
    restarts: Vec<(ServerId, Moment)>,
    last_action: Option<Moment>,
}

/// A server lost the entries at the end of its log: they conflicted with a leader's entries, or they were lost in a crash or
/// together with the disk. Compacting entries into a snapshot doesn't count.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deletion {
    /// The moment just after the entries were lost.
    pub moment: Moment,
    /// The server that lost the entries.
    pub server: ServerId,
    /// The index of the first lost entry.
    pub from: LogIndex,
    /// The lost entries. If very many were lost, only the last of them are included.
    pub entries: Vec<Entry>,
}

/// A server voted, refused something, installed a snapshot, or stepped down as leader.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Response {
    /// The moment just after the decision.
    pub moment: Moment,
    /// The server that made the decision.
    pub server: ServerId,
    /// The server whose request led to the decision. If no other server asked, this equals `server`.
    pub asker: ServerId,
    /// What the server decided, and why.
    pub reason: Reason,
}

impl Recent {
    /// The latest deletions, oldest first.
    pub fn deletions(&self) -> impl Iterator<Item = &Deletion> {
        self.deletions.iter().map(Arc::as_ref)
    }

    /// The servers' latest decisions (votes, refusals, snapshot installations and step-downs), oldest first. For each pair of deciding
    /// server and asking server, only the latest decision of each kind is kept.
    #[must_use]
    pub fn responses(&self) -> &[Response] {
        &self.responses
    }

    /// The moment after a server's latest restart.
    #[must_use]
    pub fn restarted(&self, server: ServerId) -> Option<Moment> {
        self.restarts.iter().find(|(other, _)| *other == server).map(|(_, moment)| *moment)
    }

    /// The moment just after the latest action, whether the visitor or the scenario performed it.
    #[must_use]
    pub fn last_action(&self) -> Option<Moment> {
        self.last_action
    }

    pub(crate) fn note(&mut self, happened: &[Event], world: &World) {
        let moment = Moment::of(world);
        let mut conflict = None;
        for event in happened {
            match event.kind {
                EventKind::Acted(ref action) => self.on_action(action, moment),
                EventKind::Explained { reason: Reason::DeletedConflict { from, .. }, .. } => {
                    conflict = Some(from)
                }
                EventKind::Explained { server, reason } if let Some(asker) = asker(server, reason) => {
                    self.add(Response { moment, server, asker, reason });
                }
                _ => {}
            }
        }
        self.tails.resize_with(world.hosts().len(), VecDeque::new);
        for (host, tail) in world.hosts().iter().zip(&mut self.tails) {
            let entries = follow(tail, host);
            let Some(first) = entries.first() else { continue };
            let from = first.index.min(conflict.unwrap_or(host.log().last_index().next()));
            if self.deletions.len() == MAX_DELETIONS {
                self.deletions.pop_front();
            }
            self.deletions.push_back(Arc::new(Deletion { moment, server: host.id(), from, entries }));
        }
    }

    fn on_action(&mut self, action: &Action, moment: Moment) {
        if let Action::Server(server, ServerAction::Restart) = *action {
            self.restarts.retain(|(other, _)| *other != server);
            self.restarts.push((server, moment));
        }
        self.last_action = Some(moment);
    }

    fn add(&mut self, new: Response) {
        let kind = |response: &Response| {
            let cause = if let Reason::RefusedVote { because, .. } = &response.reason {
                Some(discriminant(because))
            } else {
                None
            };
            (response.server, response.asker, discriminant(&response.reason), cause)
        };
        let responses = Arc::make_mut(&mut self.responses);
        responses.retain(|old| kind(old) != kind(&new));
        responses.push(new);
    }
}

/// Updates `tail`, which is a copy of the last entries in the server's log. Returns the entries that the log has lost since the
/// last update.
fn follow(tail: &mut VecDeque<Entry>, host: &Host) -> Vec<Entry> {
    let log = host.log();
    let mut lost = Vec::new();
    let is_lost =
        |entry: &mut Entry| entry.index > log.base_index() && log.term_at(entry.index) != Some(entry.term);
    while let Some(entry) = tail.pop_back_if(is_lost) {
        lost.insert(0, entry);
    }
    if !lost.is_empty() {
        tail.clear();
    }
    let last = log.last_index().0;
    let known = tail.back().map_or(0, |entry| entry.index.0).max(last.saturating_sub(TAIL as u64));
    for entry in (known..last).filter_map(|before| log.entry(LogIndex(before + 1))) {
        if tail.len() == TAIL {
            tail.pop_front();
        }
        tail.push_back(entry.clone());
    }
    lost
}

/// The server whose request led to this decision, or `server` itself if no other server asked. `None` if decisions of this kind
/// aren't recorded.
fn asker(server: ServerId, reason: Reason) -> Option<ServerId> {
    match reason {
        Reason::GrantedVote { candidate, pre_vote: false, .. }
        | Reason::RefusedVote { candidate, .. }
        | Reason::IgnoredCandidate { candidate, .. } => Some(candidate),
        Reason::RefusedStaleLeader { leader, .. }
        | Reason::RefusedMismatch { leader, .. }
        | Reason::InstalledSnapshot { leader, .. }
        | Reason::IgnoredOldSnapshot { leader, .. } => Some(leader),
        Reason::RefusedChange { .. }
        | Reason::RefusedCommand { .. }
        | Reason::Resigned { .. }
        | Reason::LostQuorum { .. }
        | Reason::LeftCluster { .. } => Some(server),
        _ => None,
    }
}
