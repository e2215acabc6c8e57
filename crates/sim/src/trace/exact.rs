//! Finds out whether a replay has to guess any state. Guarantees are checked on the servers of the replay, so a guess can
//! break one that the logged servers have kept.

use super::complete::{all_named_report, begins_midway, first_states, gapless};
use super::evidence::guessed_sendings;
use super::{Letter, Report, Says, Sent, Trace};

impl Trace {
    /// Whether the log shows every state of every server. Only then does a guarantee about the servers' states that
    /// breaks in the replay prove anything. This reads the whole trace.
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
        // The entries in a snapshot are made up, which does no harm if all servers have the same ones.
        let mut snapshots = first_states(reports).map(|first| first.after.log_start());
        let first_snapshot = snapshots.next();
        has_whole_states
            && snapshots.all(|snapshot| Some(snapshot) == first_snapshot)
            && all_named_report(reports)
            && !begins_midway(reports)
            && !self.may_lack_events()
    }

    /// Whether the numbers show that an event is missing. Without numbers, a reply that no event has sent shows it.
    fn may_lack_events(&self) -> bool {
        let reports = self.reports();
        if reports.iter().any(|report| report.number.is_some()) {
            let states = reports.iter().zip(gapless(reports)).filter(|(report, _)| report.sent().is_none());
            let after_gaps = states.filter(|(_, is_gapless)| !is_gapless);
            // Each server's first state follows no other.
            return first_states(reports).count() < after_gaps.count();
        }
        let mut letters = reports.iter().filter_map(Report::sent).zip(guessed_sendings(self));
        letters.any(|(letter, is_guessed)| {
            is_guessed && matches!(letter.says, Says::Vote { .. } | Says::Appended { .. })
        })
    }
}

impl Letter {
    /// Whether the log has the whole message, with the term of each entry that it brings.
    fn shows_entries(&self) -> bool {
        match &self.says {
            Says::AppendEntries { entries: Sent::Count(1..), .. } | Says::InstallSnapshot { .. } => false,
            _ => !self.partial,
        }
    }
}
