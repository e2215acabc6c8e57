//! Reads one line: what it proves about Raft, which cause it names, and how much it complains.

use super::finder::{self, Finder, Meaning};
use super::pattern::{Hit, Library, Mention, link_error};
use super::{alarm, complaint, prefix, products, wordings};
use crate::clue::{Alarm, Cause, Clue, ClueKind, LinkError, Weight};
use crate::model::Severity;

/// Which program has written a line.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Origin {
    /// Any program, for example in the system log.
    Unknown,
    /// A server or one of its clients.
    Cluster,
    Server,
}

/// Why a line is read.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reason {
    Words,
    /// An exit follows it.
    EndsProcess,
    /// It is the last line of a file in which nothing stands out.
    EndsFile,
}

pub(super) fn read<'a>(finder: &Finder, line: &'a str, reason: Reason) -> Option<(Hit<'a>, Origin)> {
    let found: Vec<(usize, Meaning)> = finder.find(line.as_bytes()).collect();
    let (parsed, mut level) = (finder::parse(line, &found), complaint::level(line.as_bytes()));
    // Consul and Nomad exit after it.
    if let Some((severity @ Severity::Error, _)) = &mut level
        && line.contains("rror starting agent")
    {
        *severity = Severity::Fatal;
    }
    let (is_fatal, body) = (level.is_some_and(|(level, _)| level == Severity::Fatal), complaint::body(line));
    let written = complaint::with_logger(line);
    let is_foreign = parsed.is_none() && !is_fatal && wordings::is_foreign(written);
    let is_of_raft = parsed.is_some() || !is_foreign && wordings::is_of_raft(written);
    // Any program has the errors of Go, about anything. Those that need an exit are tied by it.
    let is_tied = |wording: &wordings::Wording| {
        wordings::library(wording).is_some()
            || is_of_raft
            || is_fatal
            || wording.1.needs_exit() && !is_foreign
    };
    let wording = found.iter().find_map(|(at, meaning)| match meaning {
        Meaning::Cause(wording) if wordings::fits(wording, line, *at) && is_tied(wording) => {
            Some((*at, *wording))
        }
        _ => None,
    });
    let cause = wording.map(|(at, wording)| wordings::cause(wording, &line[at..]));
    let step = found.iter().find_map(|(_, meaning)| match meaning {
        Meaning::Step((_, step, fits)) if fits(line) => Some(*step),
        _ => None,
    });
    let exit = level.is_none().then(|| alarm::exit(line)).flatten();
    let severity = match level {
        Some((Severity::Info, _)) => {
            // In a line that we read, the milder words are names of settings and counters.
            let least = if parsed.is_some() { Severity::Error } else { Severity::Info };
            finder.alarms.worst(line.as_bytes()).filter(|worst| least <= *worst).map(|_| Severity::Info)
        }
        Some((severity, _)) => Some(severity),
        None if reason != Reason::EndsFile && (alarm::is_frame(body) || alarm::is_setting(body)) => None,
        None => {
            finder.alarms.worst(line.as_bytes()).or((reason == Reason::EndsProcess).then_some(Severity::Info))
        }
    };
    let is_named = cause.is_some_and(|cause| cause != Cause::StartsSealed);
    let severity = severity.or((is_named || reason == Reason::EndsFile).then_some(Severity::Info));
    if wording.is_none() && severity.is_none() && (parsed.is_some() || step.is_none()) {
        return parsed.map(|hit| (Hit { step, ..hit }, Origin::Server));
    }

    let has_unknown_error = |hit: &Hit<'_>| {
        hit.clues.iter().any(|clue| clue.kind.link_error() == Some(LinkError::Other))
            && link_error(line) == Some(LinkError::Other)
    };
    let is_routine = found.iter().any(|(_, meaning)| matches!(meaning, Meaning::Routine));
    let has_pattern = is_routine || found.iter().any(|(_, meaning)| matches!(meaning, Meaning::Pattern(..)));
    let is_read =
        parsed.as_ref().map_or(has_pattern && link_error(line).is_none(), |hit| !has_unknown_error(hit));
    let is_of_supervisor = exit.is_some() || level.is_none() && prefix::program(line) == Some("systemd");
    let weight = match cause {
        Some(cause) if cause.is_symptom() && !is_fatal => Weight::Symptom,
        _ if is_named => Weight::Named,
        _ if is_fatal => Weight::Unknown,
        _ if is_routine || is_foreign || reason == Reason::EndsFile => Weight::Routine,
        _ if is_read || is_of_supervisor => Weight::Symptom,
        _ => Weight::Unknown,
    };
    let is_known = cause.is_some_and(|cause| !cause.needs_exit()) || is_routine || is_read;
    let is_explained = !is_fatal && (is_known || severity == Some(Severity::Info));

    let library = parsed.as_ref().map(|hit| hit.library);
    let library = library.or_else(|| wordings::library(wording?.1)).or_else(|| products::library(line));
    let is_of_kubernetes = level.is_some_and(|(_, end)| complaint::is_klog_date(&line.as_bytes()[end..]));
    let origin = match library {
        None => Origin::Unknown,
        _ if parsed.is_some() => Origin::Server,
        _ if is_of_kubernetes || cause == Some(Cause::Lease) => Origin::Cluster,
        _ if cause.is_some_and(|cause| !cause.needs_exit()) || is_fatal => Origin::Server,
        _ => Origin::Cluster,
    };
    // A program's own time comes before its message, and in JSON perhaps after it.
    let at = wording.map_or(line.len(), |(at, _)| at);
    let mut hit = parsed.unwrap_or_else(|| Hit::new(line, at..at, library.unwrap_or(Library::Etcd)));
    hit.step = step;
    if hit.own.is_empty() {
        hit.own.extend(hit.field("local-member-id").map(Mention::Id));
    }
    if let Some(cause) = cause {
        let kind =
            if wordings::is_over(cause, line) { ClueKind::Ends(cause) } else { ClueKind::Names(cause) };
        let other = hit.clues.iter().find_map(|clue| clue.other).or_else(|| peer(&hit).map(Mention::Id));
        hit.clues.push(Clue { kind, other, term: None });
        if cause == Cause::OtherCluster {
            super::etcd::note_cluster(&mut hit);
        }
    }
    // Only a line of the best origin proves anything, so the end of a client isn't taken for that of its server.
    if is_fatal && cause != Some(Cause::Lease) {
        hit.add(ClueKind::Dies, None);
    }
    exit.and_then(|exit| hit.add(exit, None));
    severity.and_then(|severity| {
        hit.add(ClueKind::Complains(Alarm { severity, weight, is_explained, is_of_raft }), None)
    });
    Some((hit, origin))
}

/// Without a time, a line proves nothing about Raft. So what it says isn't explained, and is quoted instead.
pub(super) fn without_time(hit: &mut Hit<'_>) {
    let has = |hit: &Hit<'_>, is_it: fn(ClueKind) -> bool| hit.clues.iter().any(|clue| is_it(clue.kind));
    if has(hit, |kind| matches!(kind, ClueKind::LostData | ClueKind::LacksEntries | ClueKind::Waits(..)))
        && !has(hit, |kind| matches!(kind, ClueKind::Complains(_)))
    {
        let alarm =
            Alarm { severity: Severity::Error, weight: Weight::Named, is_explained: false, is_of_raft: true };
        hit.add(ClueKind::Complains(alarm), None);
    }
    hit.clues.retain(|clue| clue.kind.is_remark());
}

/// The member of etcd that a line is about.
fn peer<'a>(hit: &Hit<'a>) -> Option<&'a str> {
    let fields = ["remote-peer-id", "remote-member-id", "remote-peer-id-from"]
        .into_iter()
        .find_map(|name| hit.field(name));
    let in_text = || {
        let words = ["peer[", "remote[", "from peer ", "of member "];
        words.into_iter().find_map(|words| super::etcd::hex(hit.line.split_once(words)?.1))
    };
    fields.or_else(in_text)
}
