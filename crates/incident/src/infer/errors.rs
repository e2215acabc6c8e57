//! The insights about what lines spell out: exits, named causes, Kubernetes' leases, and errors that we don't know.

use super::complaints::{Group, ranked};
use super::gaps::Succession;
use super::insights::InsightsBuilder;
use super::losses::{Diagnosis, crash_advice, exit_reason, last_words};
use super::{count, lines};
use crate::clue::{Cause, ClueKind, Proof, Remark, Weight, between};
use crate::model::{Episode, EpisodeKind, InsightKind, Severity};
use crate::plurals::times;
use crate::read::LAST_MOMENTS;
use crate::time::{MINUTE, SECOND};

/// Kubernetes' controllers give up after 10 s by default, and a slow request may have begun before that.
const LEASE_REACH: i64 = 30 * SECOND;
const LEASE: &str = "That isn't Raft's leader. The scheduler, the controller manager and each operator hold a lease that is stored \
    in etcd, and exit when they can't renew it.";
const LACKS_ENTRIES: &str = "Its log is shorter than the leader expects. If this server has run before, check its data directory \
    and its mount. A learner that was just added can also panic like this, without having lost anything.";

impl InsightsBuilder<'_> {
    /// Fatal errors of a server, and starts that end with one.
    pub(super) fn exits(&mut self, server: usize) {
        let (analysis, own) = (self.analysis, &self.analysis.own[server]);
        let mut deaths: Vec<&Proof> = own.iter().filter(|proof| proof.kind == ClueKind::Dies).collect();
        deaths.dedup_by(|two, one| two.at - one.at < SECOND);
        for deaths in deaths.chunk_by(|one, two| two.at - one.at <= 10 * MINUTE) {
            let (from, to) = (deaths[0].at, deaths[deaths.len() - 1].at);
            let is_own = |trouble: &&Episode| {
                trouble.server == Some(server) && (from - SECOND..=to + SECOND).contains(&trouble.from)
            };
            let troubles: Vec<&Episode> =
                analysis.troubles.between(from - SECOND, to + SECOND).into_iter().filter(is_own).collect();
            let stops: Vec<&Episode> =
                troubles.iter().copied().filter(|trouble| trouble.kind == EpisodeKind::Stopped).collect();
            // Of the last exit, there may only be the supervisor's line.
            let has_words = |death: &&&Proof| {
                let near = analysis.remarks_between(death.at, death.latest);
                !near.iter().any(|end| end.line == death.line && matches!(end.kind, ClueKind::Exits(_)))
            };
            let mut cause =
                exit_reason(analysis, server, deaths.iter().rfind(has_words).map_or(to, |death| death.at));
            let is_told = deaths.len() == 1
                && self.losses(from - MINUTE, to + MINUTE).any(|loss| loss.key_line == cause.key_line);
            if is_told || troubles.iter().any(|trouble| trouble.kind == EpisodeKind::LostData) {
                stops.iter().for_each(|stop| self.mark(stop));
                continue;
            }
            let ends =
                analysis.remarks_between(to, to + LAST_MOMENTS).iter().filter(|end| end.by == Some(server));
            let status = ends
                .clone()
                .find_map(|end| if let ClueKind::Exits(status) = end.kind { status } else { None });
            let status = status.map(|status| format!(" with status {status}")).unwrap_or_default();
            // The supervisor's line isn't the server's own.
            let last_words = cause.key_line.filter(|_| cause.named.is_empty());
            for end in ends.filter(|end| Some(end.line) == last_words) {
                let (summary, advice) = match end.kind {
                    ClueKind::IsKilled => (
                        "it was killed",
                        "Look in the system log for an out-of-memory kill, a watchdog or a time limit.",
                    ),
                    ClueKind::Exits(_) => (
                        "it logged no new error before that",
                        "Add that server's own log from just before the exit.",
                    ),
                    _ => continue,
                };
                (cause.summary, cause.advice) = (summary.to_owned(), advice.to_owned());
            }
            if between(own, from, to + SECOND).iter().any(|proof| proof.kind == ClueKind::LacksEntries) {
                LACKS_ENTRIES.clone_into(&mut cause.advice);
            }
            let what = if deaths.len() == 1 { "exited" } else { "failed at each start" };
            let back = analysis.back_after(server, to);
            let when = match (deaths.len(), back) {
                (1, _) => analysis.at(from),
                (_, Some(_)) => format!(" from {} to {}", analysis.time(from), analysis.time(to)),
                (_, None) => format!(" from {} on", analysis.time(from)),
            };
            cause.summary = format!("{} {what}{when}{status}: {}.", analysis.name(server), cause.summary);
            let exits = (1 < deaths.len()).then(|| {
                format!("It exited {}, most recently at {}.", times(deaths.len()), analysis.time(to))
            });
            let back = back.map(|back| format!("It was running again at {}.", analysis.time(back)));
            let detail: Vec<String> = exits.into_iter().chain(back).collect();
            cause.lines.extend(lines(deaths.iter().copied()));
            let kind = if cause.is_exit { InsightKind::Failure } else { InsightKind::Cause };
            self.add(
                kind,
                (from, to),
                detail.join(" "),
                Diagnosis { troubles: stops, causes: vec![server], ..cause },
            );
        }
    }

    /// Starts without a shutdown.
    pub(super) fn crashes(&mut self, server: usize) {
        let analysis = self.analysis;
        let is_own = |trouble: &&Episode| {
            (trouble.kind, trouble.server) == (EpisodeKind::Crashed, Some(server))
                && !self.is_reported(trouble)
        };
        let crashes: Vec<&Episode> = analysis.troubles.all.iter().filter(is_own).collect();
        for crashes in crashes.chunk_by(|one, two| two.to - one.to <= 10 * MINUTE) {
            let (from, to, name) = (crashes[0].to, crashes[crashes.len() - 1].to, analysis.name(server));
            let (kind, summary) = match crashes.len() {
                1 => (
                    InsightKind::Absent,
                    format!("{name} restarted{} without logging a shutdown.", analysis.at(from)),
                ),
                starts => (
                    InsightKind::Cause,
                    format!("{name} restarted {} without logging a shutdown.", times(starts)),
                ),
            };
            let advice = crash_advice(analysis, crashes).unwrap_or_default();
            self.add(
                kind,
                (from, to),
                String::new(),
                Diagnosis {
                    summary,
                    advice,
                    causes: vec![server],
                    troubles: crashes.to_vec(),
                    ..Diagnosis::default()
                },
            );
        }
    }

    /// The named causes that no other insight has.
    pub(super) fn named_causes(&mut self) {
        let analysis = self.analysis;
        for (index, named) in analysis.named.iter().enumerate() {
            let is_symptom =
                named.cause.is_symptom() && self.losses(named.from - LEASE_REACH, named.to).next().is_some();
            let Some(kind) = named.kind().filter(|_| !self.told_causes[index] && !is_symptom) else {
                continue;
            };
            let mut cause = Diagnosis { causes: named.servers(), ..Diagnosis::named(analysis, index) };
            let until = (SECOND <= named.to - named.from)
                .then(|| format!(", the last at {}", analysis.time(named.to)));
            let end = match named.ended_by {
                Some(at) if analysis.clock.has_times() => format!(" It had ended by {}.", analysis.time(at)),
                _ if named.is_lasting => " The logs don't show that it has ended.".to_owned(),
                _ => String::new(),
            };
            let mut detail = format!(
                "{} so{}.{end}",
                count(named.count, "line says", "lines say"),
                until.unwrap_or_default()
            );
            if let Some(lost_at) = named.lost_at {
                detail +=
                    &format!(" Contact had been lost at {}, with another error.", analysis.time(lost_at));
            }
            if named.cause == Cause::Lease {
                detail = LEASE.to_owned();
                self.blame_for_lease(named.from, &mut cause);
            }
            cause.summary = format!("{}: {}.", named.effect(analysis), cause.summary);
            self.add(kind, (named.from, named.to), detail, cause);
        }
    }

    /// Takes over the most serious trouble of etcd at the time when a lease was lost.
    fn blame_for_lease(&self, at: i64, cause: &mut Diagnosis<'_>) {
        cause.causes.clear();
        let kinds = [
            InsightKind::Slow,
            InsightKind::SlowDisk,
            InsightKind::Cause,
            InsightKind::LeaderLost,
            InsightKind::Failure,
            InsightKind::Outage,
        ];
        let near = self
            .insights
            .iter()
            .filter(|insight| insight.from <= at + SECOND && at - LEASE_REACH <= insight.to);
        if let Some(trouble) =
            near.filter(|insight| kinds.contains(&insight.kind)).max_by_key(|insight| insight.kind)
        {
            cause.summary = format!("in etcd, {}", self.analysis.clause(&trouble.headline));
            (cause.advice, cause.causes) = (trouble.advice.clone(), trouble.causes.clone());
            cause.lines.extend(&trouble.lines);
        }
    }

    /// The last fatal line, if it isn't known when or whose process it ended: a panic has no time, and no logger.
    pub(super) fn fatal_error(&mut self) {
        let analysis = self.analysis;
        let is_fatal = |remark: &&Remark| matches!(remark.kind, ClueKind::Complains(alarm) if alarm.severity == Severity::Fatal);
        let fatal: Vec<&Remark> = analysis.remarks.iter().filter(is_fatal).collect();
        // A panic repeats the line before it.
        let Some(last) = fatal.last().and_then(|last| fatal.iter().find(|first| first.at == last.at)) else {
            return;
        };
        let worst = self.insights.iter().map(|insight| insight.kind).max();
        let is_told = self.insights.iter().any(|insight| {
            insight.is_exit
                || insight.key_line == Some(last.line)
                || matches!(insight.kind, InsightKind::LostData | InsightKind::Lease)
        });
        let mut cause = last_words(analysis, last);
        cause.is_exit &= !last.is_foreign;
        let is_beside = last.is_foreign && (worst.is_some() || !self.successions.is_empty());
        if is_told || is_beside || !cause.is_exit && Some(InsightKind::Cause) <= worst {
            return;
        }
        let who = match last.by {
            Some(server) if last.is_foreign => format!("A program on {}", analysis.name(server)),
            Some(server) => analysis.name(server).to_owned(),
            None => "A program".to_owned(),
        };
        cause.summary = format!("{who} ended with a fatal error: {}.", cause.summary);
        let (kind, at) = (
            if cause.is_exit { InsightKind::Failure } else { InsightKind::Cause },
            last.at.unwrap_or(analysis.end),
        );
        self.add(kind, (at, at), String::new(), cause);
    }

    /// The first error in the ranking that may matter, if nothing else has gone wrong.
    pub(super) fn unknown_errors(&mut self) {
        let (analysis, leader) = (self.analysis, self.successions.last());
        if self.insights.iter().any(|insight| InsightKind::Planned < insight.kind) {
            return;
        }
        // A Vault tries to join until it can, and is unsealed only then. It warns of what it lacks while it catches up.
        let is_unsealed = analysis.remarks.iter().any(|end| end.kind == ClueKind::Ends(Cause::Sealed));
        let joined = analysis.proofs.first().filter(|_| is_unsealed).map(|first| first.at);
        let is_news = |Group { alarm, complaint, last, has_passed, is_of_stop, .. }: &&Group| {
            let (is_error, has_raft) = (Severity::Error <= alarm.severity, !analysis.proofs.is_empty());
            let lasts = complaint.first.zip(*last).is_some_and(|(first, last)| first + 2 * MINUTE < last);
            let is_of_start = || {
                let (first, last) = (complaint.first.unwrap_or_default(), last.unwrap_or_default());
                let start = analysis.proofs.first().filter(|proof| proof.kind == ClueKind::Starts);
                !is_error && start.is_some_and(|start| last <= start.at)
                    || joined.is_some_and(|begin| last <= begin + if is_error { 0 } else { 10 * SECOND })
                    || complaint.servers.iter().any(|server| analysis.is_starting(*server, first, last))
            };
            // A request that failed for lack of a leader is no news once its server serves requests.
            let is_over = || {
                let serves = |server: &usize| {
                    let later = between(&analysis.own[*server], last.unwrap_or(analysis.end), analysis.end);
                    later.iter().any(|proof| proof.kind == ClueKind::Serves)
                };
                alarm.weight == Weight::Symptom && alarm.is_explained && complaint.servers.iter().any(serves)
            };
            match leader {
                _ if *is_of_stop => false,
                // Raft works, so only its own errors count, and not those from before it worked or from its shutdown.
                Some(Succession { leader, end, .. }) => {
                    let works =
                        leader.first.at + 2 * SECOND..end.as_ref().map_or(i64::MAX, |end| end.at - SECOND);
                    is_error
                        && alarm.is_of_raft
                        && !alarm.is_explained
                        && last.is_none_or(|at| works.contains(&at))
                }
                None if alarm.weight == Weight::Routine => {
                    analysis.is_picked && !has_raft && Severity::Warning <= alarm.severity
                }
                None if is_of_start() || is_over() => false,
                None if analysis.is_picked => is_error || self.insights.is_empty(),
                None if is_error => !(has_raft && *has_passed),
                None => {
                    alarm.severity == Severity::Warning
                        && 3 <= complaint.count
                        && (!has_passed || lasts && 10 <= complaint.count)
                }
            }
        };
        let matters = |group: &&Group| is_news(group) || analysis.keeps_recurring(group);
        let Some(group) = ranked(&analysis.complaints, None).into_iter().find(matters) else { return };
        let first = &group.complaint;
        let said = |unnamed: &str| {
            let who =
                if first.servers.is_empty() { unnamed.to_owned() } else { analysis.names(&first.servers) };
            let like =
                if 1 < first.count && group.said != first.message { " or a similar message" } else { "" };
            format!("{who} logged “{}”{like} {}.", group.said, times(first.count))
        };
        let summary = match leader {
            Some(only) => {
                format!("{} was the leader, but {}", analysis.name(only.leader.server), said("a program"))
            }
            None => said("A program"),
        };
        let advice =
            "If this message doesn't say enough, add the logs of all servers from a few minutes before it."
                .to_owned();
        let (at, lines) = (first.first.unwrap_or(analysis.end), first.lines.clone());
        let cause =
            Diagnosis { summary, advice, key_line: lines.first().copied(), lines, ..Diagnosis::default() };
        self.add(InsightKind::Errors, (at, at), String::new(), cause);
    }
}
