//! Describes what a server has done since the previous step, and any problem that it currently has.

use player::names::operation_in;
use raft::Reason;
use sim::{Operation, Status};

use crate::features::prelude::*;
use crate::features::shared::refusal::because;

use crate::features::stage::inputs::{Contents, StageInputs};

pub(crate) fn vote_in_words(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let marks = inputs.marks()?;
    let vote = text::servers(
        marks.forgotten_votes(host).or_else(|| Some(ServerSet::from_iter([marks.vote(host)?])))?,
    );
    Some(if host.vote().is_none() { tr!("voted {vote}, forgot it") } else { tr!("voted {vote}") })
}

/// A value that was deleted from a server's log since the previous step, for beginners who don't see the logs.
pub(crate) fn lost_value(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    if inputs.symbols.contents != Contents::Cells || inputs.player.shows_logs() {
        return None;
    }
    let names = inputs.player.names();
    let deleted = inputs.marks()?.deleted(host)?;
    Some(match deleted.entries.iter().rev().find_map(|entry| operation_in(&entry.command))? {
        operation if let Some(name) = names.written(operation) => name,
        Operation::Set { key, value } => format!("{key}={value}"),
        operation => text::operation(operation),
    })
}

/// A remark on one of these recent events at a server: a refused configuration change, stepping down, a restart, or a redirected client.
fn remark(host: &Host, inputs: StageInputs<'_>) -> Option<String> {
    let marks = inputs.marks()?;
    let refusals = marks.refusals(host);
    let has_done_more =
        marks.vote(host).is_some() || !refusals.is_empty() || host.status() != Status::Follower;
    if refusals.iter().any(|refusal| matches!(refusal.reason, Reason::RefusedChange { .. })) {
        Some(tr!("refused a change"))
    } else if marks.has_stepped_down(host) {
        Some(tr!("stepped down"))
    } else if has_done_more {
        None
    } else if marks.has_restarted(host) {
        Some(tr!("restarted"))
    } else {
        marks.has_redirected(host).then(|| tr!("redirected client"))
    }
}

/// Whether a server can send messages but can't receive any.
pub(crate) fn is_deaf(host: &Host, inputs: StageInputs<'_>) -> bool {
    let world = inputs.run.world();
    let others = || world.hosts().iter().map(Host::id).filter(|other| *other != host.id());
    inputs.viewpoint.sight.is_none()
        && inputs.viewpoint.alone.is_none()
        && host.status() != Status::Crashed
        && others().all(|other| world.link(other, host.id()).cut)
        && others().any(|other| !world.link(host.id(), other).cut)
}

/// Everything that has recently happened to a server, for screen readers.
pub(crate) fn in_words(host: &Host, inputs: StageInputs<'_>) -> impl Iterator<Item = String> {
    let marks = inputs.marks();
    let refusal = marks
        .and_then(|marks| marks.refusals(host).first().copied())
        .filter(|refusal| refusal.asker != host.id())
        .and_then(|refusal| {
            let why = match refusal.reason {
                Reason::RefusedMismatch { .. } => inputs.player.has_taught_entries().then(|| tr!("No match")),
                reason => because(reason, inputs.player),
            };
            Some(tr!("refused {} ({})", refusal.asker, why?))
        });
    let all = [
        lost_value(host, inputs).map(|value| tr!("deleted {}", value)),
        is_deaf(host, inputs).then(|| tr!("hears nobody")),
        vote_in_words(host, inputs),
        refusal,
        marks.and_then(|marks| marks.snapshot_from(host)).map(|leader| tr!("got a snapshot from {leader}")),
        remark(host, inputs),
        super::timers::length(host, inputs).map(|length| tr!("timeout {length}")),
    ];
    all.into_iter().flatten()
}
