//! Whether a connection error is how contact with a server was lost, or only came after that.
//!
//! When a container stops, its connections close first, and its name stops resolving later. When a machine dies, requests first
//! time out, and then there is no route to it. Only the first error of such a series can be its cause.

use std::collections::BTreeSet;

use super::{Scope, row};
use crate::clue::ClueKind::*;
use crate::clue::{Proof, Remark};
use crate::infer::Analysis;
use crate::infer::contact::MAX_RETRY_PAUSE;
use crate::time::Millis;

/// A time in which a server couldn't be reached, and whose first error names no cause.
struct Silence {
    /// The server that noticed it first.
    by: usize,
    from: Millis,
    /// When it ended, or when the errors would have been repeated.
    to: Millis,
}

/// For each server, its silences in the order of time.
pub(super) struct Silences(Vec<Vec<Silence>>);

impl Silences {
    pub(super) fn of(analysis: &Analysis) -> Silences {
        let names_cause =
            |remark: &&Remark| matches!(remark.kind, Names(cause) if row(cause).scope == Scope::Link);
        let named_lines: BTreeSet<usize> =
            analysis.remarks.iter().filter(names_cause).map(|remark| remark.line).collect();
        let of_server = |server: usize| {
            // Each series of errors, and whether its first one names a cause.
            let mut all: Vec<(Silence, bool)> = Vec::new();
            for proof in &analysis.proofs {
                let is_failure = proof.other == Some(server)
                    && (proof.link_error().is_some() || proof.kind == MissesLeader);
                let to = proof.at + MAX_RETRY_PAUSE;
                match all.last_mut().filter(|(last, _)| proof.at < last.to) {
                    Some((open, _)) if is_failure => open.to = to,
                    Some((open, _)) if ends(open, server, proof) => open.to = proof.at,
                    None if is_failure => {
                        all.push((
                            Silence { by: proof.by, from: proof.at, to },
                            named_lines.contains(&proof.line),
                        ));
                    }
                    _ => {}
                }
            }
            all.into_iter().filter(|(_, is_named)| !is_named).map(|(silence, _)| silence).collect()
        };
        let has_causes = !named_lines.is_empty();
        Silences(
            (0..analysis.members.len())
                .map(|server| if has_causes { of_server(server) } else { Vec::new() })
                .collect(),
        )
    }

    /// When contact with a server was lost, if that happened with another error before this time.
    pub(super) fn since(&self, server: usize, at: Millis) -> Option<Millis> {
        let begun = &self.0[server][..self.0[server].partition_point(|silence| silence.from <= at)];
        begun.last().filter(|silence| at < silence.to).map(|silence| silence.from)
    }
}

/// Whether a line shows that a silent server is back, or that the server that missed it has started anew.
fn ends(silence: &Silence, server: usize, proof: &Proof) -> bool {
    match proof.kind {
        Starts => proof.by == server || proof.by == silence.by,
        Reaches | Counts | IsRefused | SeesLeader => proof.other == Some(server) && proof.by == silence.by,
        _ => false,
    }
}
