//! Leaves out the logs that are too long for a replay.

use sim::{Report, Trace};

use crate::Unclear;
use crate::output::remark::Remarks;

/// Removes each log that ends beyond what a replay can hold. A shortened one would seem to have lost entries.
pub(crate) fn leave_out_long_logs(reports: &mut [Report], remarks: &mut Remarks) {
    let extent = Trace::extent(reports);
    for Report { line, after, .. } in reports {
        if after.log.take_if(|log| !extent.contains(&log.unlisted())).is_some() {
            remarks.add(*line, Unclear::LongLog);
        }
    }
}
