//! Reads one line: what it proves about Raft, which cause it names, and whether it is an error that we don't know.

use super::finder::{self, Finder, Meaning};
use super::pattern::{Hit, Library, Mention, link_error};
use super::{complaint, products, wordings};
use crate::clue::{Cause, Clue, ClueKind, LinkError};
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

pub(super) fn read<'a>(finder: &Finder, line: &'a str) -> Option<(Hit<'a>, Origin)> {
    let found: Vec<(usize, Meaning)> = finder.find(line.as_bytes()).collect();
    let (parsed, level) = (finder::parse(line, &found), complaint::level(line.as_bytes()));
    let wording = found.iter().find_map(|(at, meaning)| match meaning {
        Meaning::Cause(wording) => Some((*at, *wording)),
        _ => None,
    });
    let has_unknown_error = |hit: &Hit<'_>| {
        link_error(line) == Some(LinkError::Other)
            && hit.clues.iter().any(|clue| clue.kind.link_error() == Some(LinkError::Other))
    };
    let is_known = wording.is_some()
        || found.iter().any(|(_, meaning)| matches!(meaning, Meaning::Routine))
        || parsed
            .as_ref()
            .map_or(!found.is_empty() && link_error(line).is_none(), |hit| !has_unknown_error(hit));
    let severity =
        level.map(|(severity, _)| severity).filter(|severity| *severity == Severity::Fatal || !is_known);
    if wording.is_none() && severity.is_none() {
        return parsed.map(|hit| (hit, Origin::Server));
    }

    let library = parsed.as_ref().map(|hit| hit.library);
    let library = library.or_else(|| wordings::library(wording?.1)).or_else(|| products::library(line));
    let cause = wording.map(|(_, wording)| wording.1);
    let is_of_kubernetes = level.is_some_and(|(_, end)| complaint::is_klog_date(&line.as_bytes()[end..]));
    let origin = match library {
        None => Origin::Unknown,
        _ if parsed.is_some() => Origin::Server,
        _ if is_of_kubernetes || cause == Some(Cause::Lease) => Origin::Cluster,
        _ if cause.is_some() || severity == Some(Severity::Fatal) => Origin::Server,
        _ => Origin::Cluster,
    };
    // A program's own time comes before its message, and in JSON perhaps after it.
    let at = wording.map_or(line.len(), |(at, _)| at);
    let mut hit = parsed.unwrap_or_else(|| Hit::new(line, at..at, library.unwrap_or(Library::Etcd)));
    if hit.own.is_empty() {
        hit.own.extend(hit.field("local-member-id").map(Mention::Id));
    }
    if let Some(cause) = cause {
        let is_alarm_over = ["disarmed", "deactivated"].iter().any(|words| line.contains(words));
        let kind = if is_alarm_over { ClueKind::Ends(cause) } else { ClueKind::Names(cause) };
        let other = hit.clues.iter().find_map(|clue| clue.other).or_else(|| peer(&hit).map(Mention::Id));
        hit.clues.push(Clue { kind, other, term: None });
    }
    if severity == Some(Severity::Fatal) && origin == Origin::Server {
        hit.add(ClueKind::Dies, None);
    }
    severity.and_then(|severity| hit.add(ClueKind::Complains(severity), None));
    Some((hit, origin))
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
