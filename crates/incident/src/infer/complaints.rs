//! The errors that we have no row for. This covers the causes that we haven't met.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{Analysis, count, distinct, shortened};
use crate::clue::{ClueKind, Remark};
use crate::model::{Complaint, Severity};
use crate::time::Millis;

/// The most kinds of warnings and errors in the list.
const MAX_LISTED: usize = 12;

/// The list, and a note about those that it has no room for.
pub(super) fn complaints(remarks: &[Remark]) -> (Vec<Complaint>, Option<String>) {
    let mut kinds: BTreeMap<(Severity, &str), Vec<&Remark>> = BTreeMap::new();
    for remark in remarks {
        if let ClueKind::Complains(severity) = remark.kind {
            kinds.entry((severity, &remark.message)).or_default().push(remark);
        }
    }
    let complaint = |((severity, message), remarks): ((Severity, &str), Vec<&Remark>)| Complaint {
        severity,
        message: message.to_owned(),
        count: remarks.len(),
        servers: distinct(remarks.iter().filter_map(|remark| remark.by)),
        first: remarks.iter().find_map(|remark| remark.at),
        lines: shortened(remarks.iter().map(|remark| remark.line).collect()),
    };
    let mut all: Vec<Complaint> = kinds.into_iter().map(complaint).collect();
    all.sort_by_key(|one| (one.severity != Severity::Fatal, Reverse((one.count, one.severity)), one.first));
    let listed = MAX_LISTED + all.partition_point(|one| one.severity == Severity::Fatal);
    let rest = all.len().checked_sub(listed).filter(|rest| 0 < *rest);
    all.truncate(listed);
    (
        all,
        rest.map(|rest| {
            format!(
                "{} not listed.",
                count(rest, "rarer warning or error is", "rarer warnings and errors are")
            )
        }),
    )
}

impl Analysis {
    /// The remarks between two times.
    pub(super) fn remarks_between(&self, from: Millis, to: Millis) -> &[Remark] {
        let begin = self.remarks.partition_point(|remark| remark.at < Some(from));
        &self.remarks[begin..self.remarks.partition_point(|remark| remark.at <= Some(to)).max(begin)]
    }

    /// The most serious complaint of a server between two times, and of those the first.
    pub(super) fn complaint(&self, server: usize, from: Millis, to: Millis) -> Option<&Remark> {
        let own = self.remarks_between(from, to).iter().filter(|remark| remark.by == Some(server));
        own.filter(|remark| matches!(remark.kind, ClueKind::Complains(_)))
            .min_by_key(|remark| Reverse(remark.kind))
    }

    /// What we say for lack of a cause. The logs may say why in a line that we don't know.
    pub(super) fn no_reason(&self) -> &'static str {
        if self.complaints.is_empty() {
            "the logs don't say why"
        } else {
            "only the other errors may say why"
        }
    }
}
