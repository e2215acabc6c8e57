//! Limits the range of log indexes that a replay holds. A limit is needed because a trace can claim any index, and the built-in
//! servers in a replay keep every entry in memory, even entries that a snapshot has replaced.

use std::ops::RangeInclusive;

use raft::LogIndex;

use super::{Report, SeenLog, Trace};

impl Trace {
    /// The maximum number of placeholder entries in a replay. A placeholder stands in for an entry whose term the trace doesn't
    /// list.
    pub const MAX_ENTRIES: u64 = 200_000;

    /// The range of log indexes that a replay of `reports` supports for [`SeenLog::unlisted()`], the last entry whose term isn't listed.
    /// The replay's servers begin with a snapshot that covers all entries up to the start of this range.
    #[must_use]
    pub fn extent(reports: &[Report]) -> RangeInclusive<LogIndex> {
        /// The range starts this many entries below the lowest reported index. The margin is needed because late messages can refer to
        /// entries from before the first report.
        const MARGIN: u64 = 1_000;
        let logs = reports.iter().filter_map(|report| report.after.log.as_ref());
        let lowest = logs.map(SeenLog::unlisted).min().unwrap_or_default();
        LogIndex(lowest.0.saturating_sub(MARGIN))..=LogIndex(lowest.0.saturating_add(Trace::MAX_ENTRIES))
    }
}

impl SeenLog {
    /// The index of the last entry whose term the trace doesn't list, or 0 if all terms are listed.
    #[must_use]
    pub fn unlisted(&self) -> LogIndex {
        match self {
            SeenLog::Last(index) | SeenLog::Rest { after: index, .. } => *index,
            SeenLog::Terms(_) => LogIndex::ZERO,
        }
    }
}
