//! Records the suspicious decisions in a replay, and tracks which servers' logs are known from the trace instead of guessed.

use std::mem::discriminant;

use raft::{LogIndex, Observed, ObservedRole, Reason, Server, Term};

use super::World;
use super::seen::BeforeEvent;
use crate::{Excuse, Mistake, Report, SeenLog, Suspicion, Told};

impl World {
    /// The first suspicion of each kind that the replay has found so far.
    #[must_use]
    pub fn suspicions(&self) -> &[Suspicion] {
        self.replay.as_ref().map_or(&[], |replay| &replay.suspicions)
    }

    /// Records a `Suspicion` for the first suspicious item in `mistakes`. These are possible mistakes that the trace doesn't prove. Skips a
    /// mistake if a suspicion of the same kind is already recorded.
    pub(super) fn suspect(&mut self, report: &Report, mistakes: &[Mistake]) {
        let Some(replay) = &mut self.replay else { return };
        let (at, events, server, line) = (self.now, self.events, report.server, report.line);
        let suspicion = mistakes.iter().find_map(|&mistake| {
            let is_new =
                replay.suspicions.iter().all(|known| discriminant(&known.mistake) != discriminant(&mistake));
            let knows_log = replay.known_logs.contains(server);
            let excuse = is_new.then(|| replay.evidence.suspects(replay.next - 1, &mistake, knows_log))??;
            Some(Suspicion { at, events, server, line, mistake, excuse })
        });
        replay.suspicions.extend(suspicion);
    }

    /// Records the suspicion that a server lost entries in a restart. This applies only if `report` is the restart that
    /// [`Trace::with_short_restart()`](crate::Trace::with_short_restart) marked, and the server had more entries before that restart.
    pub(super) fn suspect_short_restart(&mut self, before: &BeforeEvent, report: &Report) {
        if let Some(replay) = &mut self.replay
            && let Some((position, kept)) = replay.trace.short_restart
            && position == replay.next - 1
            && kept < before.last_index
        {
            let mistake = Mistake::ForgotEntries { from: kept.next(), last: before.last_index };
            let (at, events, server, excuse) = (self.now, self.events, report.server, Excuse::HiddenSnapshot);
            replay.suspicions.push(Suspicion { at, events, server, line: report.line, mistake, excuse });
        }
    }

    /// Whether the trace up to this report determines the terms in the server's log. `raft` is the built-in server after the event.
    pub(super) fn knows_log_after(&self, raft: &Server, report: &Report, observed: &Observed) -> bool {
        let Some(replay) = &self.replay else { return false };
        if let Told::Send(_) = report.told {
            return replay.known_logs.contains(report.server);
        }
        let leads = matches!(observed.role, ObservedRole::Leader(_));
        let is_shown = match &report.after.log {
            Some(SeenLog::Terms(_)) => true,
            Some(SeenLog::Rest { terms, .. }) if !terms.is_empty() => true,
            Some(SeenLog::Last(last) | SeenLog::Rest { after: last, .. }) => {
                let last_term = observed.entries.last().map(|entry| entry.term);
                let is_committed = Some(*last) <= report.after.commit;
                *last == LogIndex::ZERO
                    || is_committed
                        && last_term.is_some()
                        && last_term == replay.evidence.snapshot_term(*last)
            }
            // A leader appends entries without receiving a message, so its log is unknown unless the report shows it.
            None if leads => return false,
            None => report.after.term == Some(Term::ZERO),
        };
        let agrees = match (&report.told, self.decided(report.server).map(|own| own.reason)) {
            (
                Told::Handle { grants: Some(grants), .. },
                Some(Reason::MatchedLeader { .. } | Reason::AppendedEntries { .. }),
            ) => *grants,
            (
                Told::Handle { grants: Some(grants), .. },
                Some(Reason::RefusedMismatch { .. } | Reason::RefusedStaleLeader { .. }),
            ) => !grants,
            _ => true,
        };
        let is_same =
            observed.keeps == raft.state().log().last_index() && (leads || observed.entries.is_empty());
        is_shown
            || replay.known_logs.contains(report.server)
                && agrees
                && is_same
                && replay.evidence.shows_entries(report)
    }
}
