//! Which log indexes a replay can hold. Our servers in a replay keep every entry in memory, even those that a snapshot has
//! replaced, and a trace can claim any index.

use std::ops::RangeInclusive;

use raft::LogIndex;

use super::{Report, SeenLog, Trace};

impl Trace {
    /// The most entries that a replay makes up for a log whose list doesn't show them.
    pub const MAX_ENTRIES: u64 = 200_000;

    /// The values of [`SeenLog::unlisted()`] that a replay of these reports can hold. Its servers begin with a snapshot
    /// up to the first of them.
    #[must_use]
    pub fn extent(reports: &[Report]) -> RangeInclusive<LogIndex> {
        /// Late messages can name entries from before the first report.
        const MARGIN: u64 = 1_000;
        let logs = reports.iter().filter_map(|report| report.after.log.as_ref());
        let lowest = logs.map(SeenLog::unlisted).min().unwrap_or_default();
        LogIndex(lowest.0.saturating_sub(MARGIN))..=LogIndex(lowest.0.saturating_add(Trace::MAX_ENTRIES))
    }
}

impl SeenLog {
    /// The last entry whose term isn't listed.
    #[must_use]
    pub fn unlisted(&self) -> LogIndex {
        match self {
            SeenLog::Last(index) | SeenLog::Rest { after: index, .. } => *index,
            SeenLog::Terms(_) => LogIndex::ZERO,
        }
    }
}
