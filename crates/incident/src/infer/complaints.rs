//! Groups all errors by their template, and ranks them. This needs no row for a cause, so it covers those that we haven't met.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::{Analysis, count, distinct, shortened};
use crate::clue::{Alarm, ClueKind, Remark, Weight};
use crate::model::{Complaint, EpisodeKind, Severity};
use crate::time::{MINUTE, Millis, SECOND};

/// The most errors in the list that we can't explain, and the most that we can.
const MAX_LISTED: usize = 12;
/// A cause may show this long before its effect.
const LEAD_TIME: Millis = 5 * MINUTE;
/// A good start this long before the trouble, or a shutdown this long after it began, has nothing to do with it.
const APART: Millis = 10 * SECOND;
/// So few lines were picked by their reader, so all of them are about the trouble.
const MAX_EXCERPT: usize = 30;
/// An error keeps recurring if this many of its lines are spread over at least this time.
const RECURRING: (usize, Millis) = (3, 10 * SECOND);

/// The lines of one template.
pub(super) struct Group {
    pub(super) complaint: Complaint,
    pub(super) alarm: Alarm,
    /// The words of its first line.
    pub(super) said: String,
    pub(super) last: Option<Millis>,
    /// The time of each line that has one, and the server in whose log it is.
    times: Vec<(Millis, Option<usize>)>,
    /// Whether many ordinary lines follow each of its lines.
    pub(super) has_passed: bool,
    /// If servers only log it when they start, the time by which the first such start had gone well.
    started: Option<Millis>,
    /// Whether servers only log it while they shut down.
    pub(super) is_of_stop: bool,
}

pub(super) fn groups(analysis: &Analysis) -> Vec<Group> {
    let mut kinds: BTreeMap<(Alarm, &str), Vec<&Remark>> = BTreeMap::new();
    for remark in &analysis.remarks {
        if let ClueKind::Complains(alarm) = remark.kind {
            kinds.entry((alarm, &remark.message.key)).or_default().push(remark);
        }
    }
    let started = |remark: &Remark| analysis.end_of_start(remark.by?, remark.at?);
    let is_of_stop = |remark: &&Remark| {
        remark.by.zip(remark.at).is_some_and(|(by, at)| analysis.is_stopping(by, at, remark.line))
    };
    let group = |((alarm, _), remarks): ((Alarm, &str), Vec<&Remark>)| Group {
        complaint: Complaint {
            severity: alarm.severity,
            message: remarks[0].message.template.clone(),
            count: remarks.iter().map(|remark| remark.count).sum(),
            servers: distinct(remarks.iter().filter_map(|remark| remark.by)),
            first: remarks.iter().find_map(|remark| remark.at),
            lines: shortened(remarks.iter().map(|remark| remark.line).collect()),
        },
        alarm,
        said: remarks[0].message.said.clone(),
        last: remarks[remarks.len() - 1].at,
        times: remarks.iter().filter_map(|remark| Some((remark.at?, remark.by))).collect(),
        has_passed: remarks.iter().all(|remark| remark.has_passed),
        started: started(remarks[0]).filter(|_| remarks.iter().all(|remark| started(remark).is_some())),
        is_of_stop: remarks.iter().all(is_of_stop),
    };
    kinds.into_iter().map(group).collect()
}

/// When the trouble is, if no line of Raft tells: at the last fatal error, or where the most errors are new.
fn outbreak(groups: &[Group]) -> Option<(Millis, Millis)> {
    let fatal = groups.iter().filter(|group| group.alarm.severity == Severity::Fatal);
    if let Some(group) = fatal.max_by_key(|group| group.last) {
        return group.complaint.first.zip(group.last);
    }
    let begin = groups.iter().filter_map(|group| group.complaint.first).min()?;
    let is_background = |group: &Group| {
        group.complaint.first < Some(begin + LEAD_TIME) && Some(begin + 2 * LEAD_TIME) < group.last
    };
    let news =
        groups.iter().filter(|group| Severity::Warning <= group.alarm.severity && !is_background(group));
    let mut firsts: Vec<Millis> = news.filter_map(|group| group.complaint.first).collect();
    firsts.sort_unstable();
    let followers = |index: &usize| firsts[*index..].partition_point(|at| *at <= firsts[*index] + MINUTE);
    (0..firsts.len()).max_by_key(followers).map(|index| (firsts[index], firsts[index]))
}

/// First the last words of a process, then what is new at the trouble, then what repeats. In each of these, an error that may
/// be a cause comes before the symptoms.
pub(super) fn ranked(groups: &[Group], trouble: Option<(Millis, Millis)>) -> Vec<&Group> {
    let is_excerpt = groups.iter().map(|group| group.complaint.count).sum::<usize>() <= MAX_EXCERPT;
    let trouble = trouble.or_else(|| outbreak(groups));
    let mut ranked: Vec<&Group> = groups.iter().collect();
    ranked.sort_by_key(|Group { complaint, alarm, last, started, is_of_stop, .. }| {
        let is_fatal = alarm.severity == Severity::Fatal;
        let is_near = |at: &Option<Millis>| {
            trouble.zip(*at).is_none_or(|((from, to), at)| (from - LEAD_TIME..=to + MINUTE).contains(&at))
        };
        let is_apart = !is_fatal
            && trouble.is_some_and(|(from, _)| {
                started.is_some_and(|at| at + APART < from)
                    || *is_of_stop && Some(from + APART) < complaint.first
            });
        let is_new = !is_apart && (is_excerpt || is_near(&complaint.first) || is_fatal && is_near(last));
        let is_minor = alarm.severity == Severity::Info && alarm.weight < Weight::Named;
        let repeats = if is_new { 0 } else { complaint.count };
        let order = (is_fatal && is_new, alarm.weight != Weight::Routine, !is_minor, is_new, alarm.weight);
        (Reverse((order, repeats, alarm.severity)), complaint.first, !alarm.is_of_raft, complaint.lines[0])
    });
    ranked
}

/// The list, those in it that we can't explain, and a note about those that it has no room for.
pub(super) fn listed(ranked: &[&Group]) -> (Vec<Complaint>, Vec<Complaint>, Option<String>) {
    let (mut all, mut unexplained, mut room) = (Vec::new(), Vec::new(), [MAX_LISTED; 2]);
    for Group { complaint, alarm, .. } in ranked {
        let room = &mut room[usize::from(alarm.is_explained)];
        if alarm.severity != Severity::Fatal {
            let Some(less) = room.checked_sub(1) else { continue };
            *room = less;
        }
        all.push(complaint.clone());
        unexplained.extend((!alarm.is_explained).then(|| complaint.clone()));
    }
    let rest = ranked.len() - all.len();
    let note =
        format!("{} not listed.", count(rest, "other warning or error is", "other warnings and errors are"));
    (all, unexplained, (0 < rest).then_some(note))
}

impl Analysis {
    /// Whether these are errors of Raft that keep recurring, whichever server leads. etcd logs most of its errors as warnings.
    pub(super) fn keeps_recurring(&self, Group { alarm, times, .. }: &Group) -> bool {
        let least = if alarm.is_explained { Severity::Error } else { Severity::Warning };
        if !alarm.is_of_raft || alarm.severity < least {
            return false;
        }
        // While a server is shut down or still starting, the others are expected to miss it.
        let is_expected = |at: Millis, by: Option<usize>| {
            let near = || self.troubles.between(at - APART, at + APART);
            by.is_some_and(|by| self.is_starting(by, at, at))
                || alarm.weight < Weight::Unknown
                    && near().iter().any(|stop| stop.kind == EpisodeKind::Stopped)
        };
        let times: Vec<Millis> =
            times.iter().filter(|(at, by)| !is_expected(*at, *by)).map(|(at, _)| *at).collect();
        let (lines, length) = RECURRING;
        times.len() >= lines && times[times.len() - 1] - times[0] >= length
    }

    /// The remarks between two times.
    pub(super) fn remarks_between(&self, from: Millis, to: Millis) -> &[Remark] {
        let begin = self.remarks.partition_point(|remark| remark.at < Some(from));
        &self.remarks[begin..self.remarks.partition_point(|remark| remark.at <= Some(to)).max(begin)]
    }

    /// The most serious complaint of a server between two times that we can't explain, and of those the first.
    pub(super) fn complaint(&self, server: usize, from: Millis, to: Millis) -> Option<&Remark> {
        let own = self.remarks_between(from, to).iter().filter(|remark| remark.by == Some(server));
        own.filter(|remark| matches!(remark.kind, ClueKind::Complains(alarm) if !alarm.is_explained && alarm.weight != Weight::Routine))
            .min_by_key(|remark| Reverse(remark.kind))
    }

    /// What we say for lack of a cause. The logs may say why in a line that we don't know.
    pub(super) fn no_reason(&self) -> &'static str {
        if self
            .complaints
            .iter()
            .all(|group| group.alarm.is_explained || group.alarm.weight == Weight::Routine)
        {
            "the logs don't say why"
        } else {
            "only the quoted errors may say why"
        }
    }
}
