//! What lines show about whether a server is at work.

use super::Analysis;
use crate::clue::ClueKind::*;
use crate::clue::{Cause, Proof, Remark};
use crate::model::Severity;
use crate::read::LAST_MOMENTS;
use crate::time::{Millis, SECOND};

/// Whether a line shows that its server takes part in Raft. Some other lines come while it starts or stops.
pub(super) fn takes_part(proof: &Proof) -> bool {
    !matches!(
        proof.kind,
        Starts
            | Stops
            | Dies
            | Follows
            | HasLed
            | LostData
            | LacksEntries
            | Knows
            | Adds
            | Removes
            | Uses(_)
            | Misses(_)
            | Waits(..)
    )
}

/// When the process of a Vault started in this time, if it stayed sealed for longer than auto-unseal needs.
pub(super) fn sealed_since(analysis: &Analysis, server: usize, from: Millis, to: Millis) -> Option<Millis> {
    // A start that fails has the same lines.
    let has_failed = |at: Millis| {
        let near = analysis.remarks_between(at - 2 * SECOND, at + LAST_MOMENTS).iter();
        near.filter(|remark| remark.by == Some(server))
            .any(|remark| matches!(remark.kind, Complains(alarm) if alarm.severity == Severity::Fatal))
    };
    let starts =
        analysis.remarks_between(from + 1, to - 5 * SECOND).iter().filter(|remark| is_sealed(remark, server));
    starts.filter_map(|remark| remark.at).find(|at| !has_failed(*at))
}

pub(super) fn is_sealed(remark: &Remark, server: usize) -> bool {
    remark.by == Some(server) && matches!(remark.kind, Names(Cause::Sealed | Cause::StartsSealed))
}
