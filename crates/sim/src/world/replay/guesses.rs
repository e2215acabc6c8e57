//! When a trace is replayed, a built-in Raft server stands in for each logged server. This module finds the stand-in's decisions
//! that depend on a guess. A replay has to guess even if the trace has every event, because a trace never shows which entries a
//! snapshot contains, or why a server stepped down.

use std::iter::once;

use raft::{LogIndex, Reason, Refusal, Server, ServerId};

use super::World;
use super::seen::BeforeEvent;
use crate::{Report, Says, Seen, Sent, Told};

impl World {
    /// Whether the built-in server's decision depends on a guess, so that a correct server could have decided differently. `raft` is
    /// the built-in server after the event.
    pub(super) fn is_guess(&self, before: &BeforeEvent, raft: &Server, report: &Report) -> bool {
        let (Some(replay), Told::Handle { grants, .. }) = (&self.replay, &report.told) else { return false };
        let (evidence, server, accepts) = (&replay.evidence, report.server, *grants == Some(true));
        let Some(letter) = evidence.message(report) else { return false };
        let start = self.log_start_before(server);
        let own_term = |index| before.term_at(index, raft.state().log());
        match (&letter.says, self.decided(server).map(|own| own.reason)) {
            (_, Some(Reason::RefusedStaleLeader { .. })) => false,
            (Says::InstallSnapshot { .. }, _) => true,
            (Says::AppendEntries { prev_log_index, prev_log_term, entries, .. }, _) => {
                let terms = if let Sent::Terms(terms) = entries { &terms[..] } else { &[] };
                let mut covered = (prev_log_index.0..=start.0).zip(once(prev_log_term).chain(terms));
                // A server can't compare entries that its snapshot has replaced, so it may refuse the request.
                !accepts && *prev_log_index < report.after.log_start()
                    || LogIndex::ZERO < start
                        && covered.any(|(index, term)| own_term(LogIndex(index)) != Some(*term))
            }
            (Says::RequestVote { .. }, reason) => {
                // The trace doesn't say why the server stepped down. If it heard from a leader, it is allowed to ignore candidates
                // (thesis 4.2.3).
                let may_stick = replay.stepped_down.contains(server)
                    && !accepts
                    && report.after.term == Some(before.term);
                let compares_logs = match reason {
                    Some(Reason::GrantedVote { .. }) => !accepts,
                    Some(Reason::RefusedVote { because, .. }) => matches!(because, Refusal::LogBehind { .. }),
                    _ => false,
                };
                let knows_last_term = start == LogIndex::ZERO
                    || start < before.last_index
                    || evidence
                        .snapshot_term(start)
                        .map_or(replay.known_logs.contains(server), |term| own_term(start) == Some(term));
                may_stick || compares_logs && !knows_last_term
            }
            _ => false,
        }
    }

    /// The last index that a server's snapshot covered before the current report.
    pub(super) fn log_start_before(&self, server: ServerId) -> LogIndex {
        let before =
            self.replay.as_ref().and_then(|replay| replay.evidence.state_before(server, replay.next - 1));
        before.map_or(LogIndex::ZERO, Seen::log_start)
    }
}
