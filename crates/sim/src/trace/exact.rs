//! Finds out whether a replay has to guess any state. Raft's guarantees are checked on the replay's built-in servers, so a wrong
//! guess can violate a guarantee that the logged servers kept.

use super::complete::{all_named_report, begins_midway, first_states, gapless};
use super::evidence::guessed_sendings;
use super::{Letter, Report, Says, Sent, Trace};

impl Trace {
    /// Whether the trace shows every state of every server. If it doesn't, the replay has to guess states, and a violated guarantee
    /// about the servers' states proves nothing. This reads the whole trace.
    #[must_use]
    pub fn is_exact(&self) -> bool {
        (self.code.is_exact)(self)
    }

    pub(crate) fn shows_every_state(&self) -> bool {
        let reports = self.reports();
        let has_whole_states = reports.iter().all(|report| match report.sent() {
            Some(letter) => letter.shows_entries(),
            None => report.after.missing_fields().next().is_none() && report.after.members.is_none(),
        });
        // The trace doesn't show the entries that a snapshot covers, so the replay has to invent them. The invented entries can't cause a
        // false violation if all servers begin with a snapshot up to the same index.
        let mut snapshots = first_states(reports).map(|first| first.after.log_start());
        let first_snapshot = snapshots.next();
        has_whole_states
            && snapshots.all(|snapshot| Some(snapshot) == first_snapshot)
            && all_named_report(reports)
            && !begins_midway(reports)
            && !self.may_lack_events()
    }

    /// Whether an event seems to be missing. If there are sequence numbers, the sign is a skipped number. Otherwise, the sign is a
    /// reply that is handled although no logged event sends it.
    fn may_lack_events(&self) -> bool {
        let reports = self.reports();
        if reports.iter().any(|report| report.number.is_some()) {
            let states = reports.iter().zip(gapless(reports)).filter(|(report, _)| report.sent().is_none());
            let after_gaps = states.filter(|(_, is_gapless)| !is_gapless);
            // `after_gaps` holds the logged states that don't directly follow the same server's previous state. It always includes each
            // server's first state, which has no predecessor. So events are missing only if `after_gaps` holds more than those first
            // states.
            return first_states(reports).count() < after_gaps.count();
        }
        let mut letters = reports.iter().filter_map(Report::sent).zip(guessed_sendings(self));
        letters.any(|(letter, is_guessed)| {
            is_guessed && matches!(letter.says, Says::Vote { .. } | Says::Appended { .. })
        })
    }
}

impl Letter {
    /// Whether the log file shows the whole message, including the term of each entry that the message carries.
    fn shows_entries(&self) -> bool {
        match &self.says {
            Says::AppendEntries { entries: Sent::Count(1..), .. } | Says::InstallSnapshot { .. } => false,
            _ => !self.partial,
        }
    }
}
