//! What happened to single servers: stops, freezes, slow disks, lost data, and changes of membership.

use super::activity::{is_sealed, sealed_since, takes_part};
use super::causes::NamedCause;
use super::leaders::Tenure;
use super::spells::is_sign;
use super::{Analysis, count, distinct, lines};
use crate::clue::ClueKind::*;
use crate::clue::{Cause, Delay, LinkError, Proof, Remark, between};
use crate::model::{Episode, EpisodeKind, UNREACHABLE};
use crate::read::Library;
use crate::time::{Millis, SECOND, at_least, duration};

/// A server writes its lines about starting or stopping within this time.
const LIFE_CYCLE: Millis = 10 * SECOND;
/// After an ordinary start, a server has a leader and reaches the others within this time.
const START_TIME: Millis = 60 * SECOND;
/// A shutdown of a server, or of a whole cluster, takes at most this long.
pub(super) const STOP_TIME: Millis = 15 * SECOND;
/// Slow operations that are closer than this are one episode.
const SAME_TROUBLE: Millis = 30 * SECOND;

pub(super) fn troubles(analysis: &Analysis, tenures: &[Tenure]) -> Vec<Episode> {
    let mut all = Vec::new();
    for server in 0..analysis.members.len() {
        all.extend(stops(analysis, server));
        all.extend(delays(analysis, server));
        all.extend(lost_data(analysis, server));
        all.extend(membership(analysis, server, tenures));
    }
    for freeze in
        tenures.array_windows().filter_map(|[leader, next]| late_resignation(analysis, leader, next))
    {
        let is_known = |other: &Episode| {
            matches!(other.kind, EpisodeKind::StandsStill | EpisodeKind::SlowDisk)
                && other.server == freeze.server
        };
        if !all.iter().any(|other| is_known(other) && other.touches(freeze.from, freeze.to)) {
            all.push(freeze);
        }
    }
    all
}

fn is_running(proof: &Proof) -> bool {
    proof.kind == Starts || takes_part(proof)
}

/// Old versions of hashicorp/raft log nothing at a start but that they follow.
pub(super) fn find_starts(proofs: &mut Vec<Proof>, servers: usize) {
    let mut stops: Vec<Option<Millis>> = vec![None; servers];
    let mut starts = Vec::new();
    for proof in proofs.iter() {
        match proof.kind {
            Stops => stops[proof.by] = Some(proof.latest),
            Starts => stops[proof.by] = None,
            Follows if stops[proof.by].take_if(|stop| *stop + SECOND < proof.at).is_some() => {
                starts.push(Proof { kind: Starts, ..*proof });
            }
            _ => {}
        }
    }
    for start in starts {
        proofs.insert(proofs.partition_point(|proof| proof.at < start.at), start);
    }
}

impl Analysis {
    /// Whether this time belongs to an ordinary start: the server had no leader yet, and soon there is one.
    pub(super) fn is_starting(&self, server: usize, from: Millis, to: Millis) -> bool {
        let is_start = |proof: &&Proof| {
            proof.kind == Starts || proof.kind == Follows && self.own[server][0].at == proof.at
        };
        between(&self.own[server], to - START_TIME, from + SECOND).iter().rfind(is_start).is_some_and(
            |start| {
                !between(&self.own[server], start.at, from - 1).iter().any(Proof::has_leader)
                    && between(&self.own[server], start.at, from)
                        .iter()
                        .all(|proof| proof.kind != MissesLeader)
                    && between(&self.proofs, from, start.at + START_TIME).iter().any(Proof::has_leader)
            },
        )
    }

    /// When the cluster first had a leader after a start of a server, if a time belongs to that start.
    pub(super) fn end_of_start(&self, server: usize, at: Millis) -> Option<Millis> {
        let near = between(&self.own[server], at - START_TIME, at + LIFE_CYCLE);
        let start = near.iter().rfind(|proof| proof.kind == Starts)?;
        let led =
            between(&self.proofs, start.at, start.at + START_TIME).iter().find(|proof| proof.has_leader())?;
        (at <= led.latest + LIFE_CYCLE / 2).then_some(led.at.max(at))
    }

    /// Whether a server wrote a line after it was told to stop.
    pub(super) fn is_stopping(&self, server: usize, at: Millis, line: usize) -> bool {
        let near = between(&self.own[server], at - STOP_TIME, at + STOP_TIME);
        let (before, after) =
            near.split_at(near.partition_point(|proof| (proof.at, proof.line) <= (at, line)));
        let is_turn = |proof: &&Proof| proof.kind == Starts || proof.is_end();
        let is_stop = |turn: Option<&Proof>| turn.is_some_and(|turn| turn.kind == Stops);
        let is_order = |remark: &Remark| (remark.by, remark.kind) == (Some(server), Leaves);
        // Long after the last line of a shutdown, an error is of the next start.
        let (last, goes_on) = (before.iter().rfind(is_turn), is_stop(after.iter().find(is_turn)));
        is_stop(last.filter(|last| goes_on || at <= last.latest + 2 * SECOND))
            || goes_on && self.remarks_between(at - STOP_TIME, at).iter().any(is_order)
    }

    /// Whether a server's own log shows that it didn't run at a time, or hadn't been back for long enough to be reachable.
    pub(super) fn is_down(&self, server: usize, at: Millis) -> bool {
        let before = between(&self.own[server], Millis::MIN, at + SECOND).iter().rev();
        let mut turns = before.take_while(|proof| at - STOP_TIME < proof.at || !is_running(proof));
        // After a crash, the next line is that of a start. A server that ran would complain about the failed link, too.
        let mut later = between(&self.own[server], at, self.end).iter();
        let next = later.find(|proof| is_running(proof) || proof.is_end() || proof.link_error().is_some());
        turns.any(Proof::is_end) || next.is_some_and(|next| next.kind == Starts)
    }

    /// When a server stopped, if it didn't start again.
    pub(super) fn final_stop(&self, server: usize) -> Option<Millis> {
        let last_turn = self.own[server].iter().rfind(|proof| proof.is_end() || proof.kind == Starts)?;
        last_turn.is_end().then_some(last_turn.at)
    }

    /// Whether a stop is too late to be why a leader was lost: it came long after that, or its server already had no leader or
    /// a cause of its own.
    pub(super) fn is_after_loss(&self, stop: &Episode, loss: Millis) -> bool {
        let Some(server) = stop.server else { return false };
        let own = between(&self.own[server], loss - SECOND, stop.from);
        // Without a shutdown, it may have stopped right after its last line.
        let Some(end) = self.before_stop(stop).iter().find(|proof| proof.is_end()).or(own.last()) else {
            return false;
        };
        let is_earlier = |proof: &Proof| is_sign(proof) && proof.latest + SECOND < end.at;
        let was_failing = |named: &NamedCause| {
            named.is_of_raft() && named.concerns(server) && named.is_ongoing_failure(end.at - SECOND)
        };
        loss + STOP_TIME < end.at
            || loss < end.at && own.iter().any(is_earlier)
            || loss + SECOND < end.at && self.named.iter().any(was_failing)
    }

    /// When a server ran its Raft again after it had exited at this time, and didn't exit again right away.
    pub(super) fn back_after(&self, server: usize, exit: Millis) -> Option<Millis> {
        let later = |server: usize| between(&self.own[server], exit + SECOND, self.end);
        let survives = |proof: &Proof| {
            between(&self.own[proof.by], proof.at, proof.at + START_TIME).iter().all(|next| next.kind != Dies)
        };
        // A follower of Nomad or Vault logs nothing but that it follows.
        let is_back = |proof: &&Proof| takes_part(proof) || proof.kind == Follows && survives(proof);
        self.identities(server).flat_map(later).find(is_back).map(|proof| proof.at)
    }

    /// *a had stopped, and b was unreachable until it restarted*
    pub(super) fn absence(&self, stops: &[&Episode]) -> String {
        let servers = |is_unreachable: bool| {
            distinct(
                stops
                    .iter()
                    .filter(|stop| stop.is_only_unreachable() == is_unreachable)
                    .filter_map(|stop| stop.server),
            )
        };
        let stopped = servers(false);
        let mut unreachable = servers(true);
        unreachable.retain(|server| !stopped.contains(server));
        let until =
            if unreachable.len() == 1 { "was unreachable until it" } else { "were unreachable until they" };
        let clauses = [
            (!stopped.is_empty()).then(|| format!("{} had stopped", self.names(&stopped))),
            (!unreachable.is_empty()).then(|| format!("{} {until} restarted", self.names(&unreachable))),
        ];
        clauses.into_iter().flatten().collect::<Vec<_>>().join(", and ")
    }

    /// Whether a server was told to stop, and had no fatal error.
    pub(super) fn is_clean(&self, stop: &Episode) -> bool {
        let has = |kind| self.before_stop(stop).iter().any(|proof| proof.kind == kind);
        stop.kind == EpisodeKind::Stopped && has(Stops) && !has(Dies)
    }
}

/// A server was stopped before each start, and may be so at the end.
fn stops(analysis: &Analysis, server: usize) -> Vec<Episode> {
    let own = &analysis.own[server];
    let mut episodes = Vec::new();
    let (mut begin, mut index) = (0, 0);
    while let Some(first) = (index..own.len()).find(|at| own[*at].kind == Starts) {
        let is_starting = |two: &[Proof; 2]| {
            two[1].at - two[0].at <= LIFE_CYCLE && !takes_part(&two[1]) && !two[1].is_end()
        };
        let starting =
            &own[first..=first + own[first..].array_windows().take_while(|two| is_starting(two)).count()];
        index = first + starting.len();
        let starts: Vec<&Proof> = starting.iter().filter(|proof| proof.kind == Starts).collect();
        let start = starts[starts.len() - 1];
        // The first lines of a start may come before the one that says so.
        let is_before = |proof: &Proof| proof.at < own[first].at - SECOND || proof.is_end();
        let life =
            &own[begin..own[..first].iter().rposition(is_before).map_or(0, |last| last + 1).max(begin)];
        let stop = stop(analysis, server, life, Some(start));
        if stop.is_some() || life.iter().any(takes_part) || start.term.is_some_and(|term| 0 < term) {
            let text = format!("{} started again at {}.", analysis.name(server), analysis.time(start.at));
            episodes.push(Episode::new(
                EpisodeKind::Restarts,
                server,
                (start.at, start.at),
                text,
                lines(starts),
            ));
        }
        episodes.extend(crash(analysis, life, &own[first]).filter(|_| stop.is_none()));
        episodes.extend(stop);
        begin = first;
    }
    episodes.extend(stop(analysis, server, &own[begin..], None));
    episodes
}

/// A server that ran, and starts without a shutdown. It has crashed, or else the lines of its shutdown are missing.
fn crash(analysis: &Analysis, life: &[Proof], start: &Proof) -> Option<Episode> {
    let last = life.last().filter(|last| last.latest + SECOND <= start.at)?;
    let has_run = life.iter().any(|proof| takes_part(proof) || proof.kind == Follows);
    // Vault also restarts its Raft within one process.
    let is_new_process = analysis.system != "Vault"
        || analysis
            .remarks_between(last.at + 1, start.at)
            .iter()
            .any(|remark| is_sealed(remark, start.by) && Some(last.at + SECOND) < remark.at);
    let [name, from, to] = [analysis.name(start.by), &analysis.time(last.at), &analysis.time(start.at)];
    let text = format!(
        "{name} restarted at {to} without logging a shutdown. Its previous line about Raft is from {from}."
    );
    (has_run && is_new_process && !life.iter().any(Proof::is_end)).then(|| {
        Episode::new(EpisodeKind::Crashed, start.by, (last.at, start.at), text, lines([last, start]))
    })
}

/// The time after the last of these lines in which the server was away: since its shutdown, or else since others missed it.
fn stop(analysis: &Analysis, server: usize, life: &[Proof], start: Option<&Proof>) -> Option<Episode> {
    let (name, last) = (analysis.name(server), life.last()?);
    let until = start.map_or(analysis.end, |start| start.at);
    let about =
        between(&analysis.proofs, last.latest + 1, until).iter().filter(|proof| proof.other == Some(server));
    let mut missed: Vec<&Proof> = Vec::new();
    for proof in about {
        match proof.kind {
            // The writer may be the one that stops.
            Misses(LinkError::Unsaid) => {}
            Misses(_) | VoteRequestFails(_) => missed.push(proof),
            // It may be back before its first line that is left.
            Reaches | Counts | Answers(_) | SeesHigherTerm(_) if proof.latest + 2 * SECOND < until => {
                missed.clear()
            }
            _ => {}
        }
    }
    let recent = || life.iter().rev().take_while(|proof| last.at - proof.at <= LIFE_CYCLE);
    let is_last = |stop: &&Proof| {
        !recent().any(|proof| stop.at + SECOND < proof.at && (takes_part(proof) || proof.kind == Adds))
    };
    let shutdown = recent().find(|proof| proof.is_end()).filter(is_last);
    let (from, how) = match (shutdown, start, missed.first()) {
        (Some(_), ..) => {
            // etcd also closes its server when its start fails.
            let how = match recent().any(|proof| proof.kind == Dies) {
                true => "exited",
                false if analysis.system == "Vault" => "was sealed or shut down",
                false => "was shut down",
            };
            (last.latest.min(until), format!("{name} {how}{}", analysis.at(last.at)))
        }
        (None, Some(_), Some(first)) => {
            let by = if first.link_error() == Some(LinkError::Closed) { "at" } else { "by" };
            (first.latest.min(until), format!("{name} {UNREACHABLE} {by} {}", analysis.time(first.at)))
        }
        _ => return None,
    };
    // Another error may come from a process that runs again.
    let absent = missed.iter().rfind(|proof| proof.link_error() != Some(LinkError::Other));
    let to = if start.is_some() { until } else { absent.map_or(from, |last| last.at.max(from)) };
    let is_restarted = shutdown.is_some_and(|shutdown| {
        let mut remarks = analysis.remarks_between(shutdown.at - SECOND, shutdown.latest).iter();
        remarks.any(|remark| (remark.by, remark.kind) == (Some(server), IsRestarted))
    });
    let mut later = analysis.remarks_between(from, until).iter().filter(|remark| remark.by == Some(server));
    let unsealed = later
        .find(|remark| remark.kind == Ends(Cause::Sealed) && last.line < remark.line)
        .and_then(|remark| remark.at);
    let end = match (sealed_since(analysis, server, from, until).map(|ran| analysis.time(ran)), start) {
        (Some(ran), Some(_)) => {
            format!(", ran again at {ran}, and stayed sealed until {}", analysis.time(to))
        }
        (_, None) if let Some(at) = unsealed => format!(", and was unsealed at {}", analysis.time(at)),
        (Some(ran), None) => format!(", ran again at {ran}, and stayed sealed"),
        (None, Some(_)) => format!(", and started again at {}", analysis.time(to)),
        (None, None) if is_restarted => ", and systemd started it again".to_owned(),
        (None, None) => ". The logs show no restart after that".to_owned(),
    };
    let lines = lines(shutdown.into_iter().chain(missed).chain(start));
    Some(Episode {
        perhaps_to: until,
        ..Episode::new(EpisodeKind::Stopped, server, (from, to), format!("{how}{end}."), lines)
    })
}

/// Slow writes, freezes, and what else was late.
fn delays(analysis: &Analysis, server: usize) -> Vec<Episode> {
    let of = |delay: Delay| {
        let took = move |proof: &Proof| {
            if let Waits(what, took) = proof.kind { (what == delay).then_some((*proof, took)) } else { None }
        };
        analysis.own[server].iter().filter_map(took).collect::<Vec<(Proof, Millis)>>()
    };
    let episode = |kind, waits: &[(Proof, Millis)], text: &dyn Fn(String) -> String| {
        let from = waits.iter().map(|(proof, took)| proof.at - took).min().unwrap_or_default();
        let longest = duration(waits.iter().map(|(_, took)| *took).max().unwrap_or(0));
        Episode::new(
            kind,
            server,
            (from, waits[waits.len() - 1].0.at),
            text(longest),
            lines(waits.iter().map(|(proof, _)| proof)),
        )
    };
    let is_near = |(one, _): &(Proof, Millis), (two, _): &(Proof, Millis)| two.at - one.at <= SAME_TROUBLE;
    let (name, mut all) = (analysis.name(server), Vec::new());
    let up_to = |number: usize| if number == 1 { "" } else { "up to " };
    for writes in of(Delay::Write).chunk_by(is_near) {
        let (number, up_to) = (count(writes.len(), "write", "writes"), up_to(writes.len()));
        all.push(episode(EpisodeKind::SlowDisk, writes, &|longest| {
            format!("The disk of {name} was slow: {number} took {up_to}{longest}.")
        }));
    }
    // A slow disk makes everything else late, too.
    let is_own = |all: &[Episode], (proof, took): &(Proof, Millis)| {
        let next = all.partition_point(|other| other.to < proof.at - took - SECOND);
        all.get(next).is_none_or(|other| proof.at + SECOND < other.from)
    };
    // There is a line for each follower.
    let (freezes, mut late): (Vec<_>, Vec<_>) = of(Delay::Heartbeat)
        .into_iter()
        .filter(|wait| is_own(&all, wait))
        .partition(|(_, took)| SECOND <= *took);
    for freeze in freezes.chunk_by(|(one, _), (two, _)| two.at - one.at < SECOND / 2) {
        all.push(episode(EpisodeKind::StandsStill, freeze, &|longest| {
            format!("{name} froze for {longest}.")
        }));
    }
    all.sort_by_key(|episode| episode.from);
    let mut requests = of(Delay::Request);
    [&mut late, &mut requests].into_iter().for_each(|waits| waits.retain(|wait| is_own(&all, wait)));
    // A healthy cluster is a little late now and then.
    let matters =
        |waits: &&[(Proof, Millis)]| analysis.is_picked || waits.iter().any(|(_, took)| SECOND <= *took);
    for late in late.chunk_by(is_near).filter(matters) {
        all.push(episode(EpisodeKind::Slow, late, &|longest| {
            format!("The heartbeats of {name} were up to {longest} late.")
        }));
    }
    for requests in requests.chunk_by(is_near).filter(matters) {
        let (number, up_to) = (count(requests.len(), "request", "requests"), up_to(requests.len()));
        all.push(episode(EpisodeKind::Slow, requests, &|longest| {
            format!("{name} was slow: {number} took {up_to}{longest}.")
        }));
    }
    all
}

/// A running leader steps down soon after it has lost its majority (thesis 6.2). This one still led much later, and its clock
/// is right.
fn late_resignation(analysis: &Analysis, leader: &Tenure, next: &Tenure) -> Option<Episode> {
    let (server, from) = (leader.server, next.first.latest);
    let own = between(&analysis.own[server], from, analysis.end);
    let first = own.first().filter(|_| next.server != server)?;
    let mut awake = own.iter().take_while(|proof| proof.at <= first.latest + SECOND / 2);
    let woken = awake
        .find(|proof| proof.kind == LosesQuorum || (proof.kind, proof.other) == (HadLeader, Some(server)))?;
    let about =
        |from, to| between(&analysis.proofs, from, to).iter().filter(|proof| proof.other == Some(server));
    // Another server reaches it again at that moment.
    let missed = about(from, first.at).find(|proof| proof.link_error() == Some(LinkError::Timeout));
    let witnesses =
        missed.zip(about(first.at - SECOND, first.at + 2 * SECOND).find(|proof| proof.kind == Reaches));
    let is_on_time = witnesses.is_some()
        || [server, next.first.by].iter().all(|one| !analysis.unchecked_clocks.contains(one));
    // hashicorp/raft needs 2.5 s at most. etcd needs two election timeouts, and some of its users have 5 s.
    let soon = if analysis.library == Library::Hashicorp {
        2_500
    } else {
        2 * analysis.election_timeout().unwrap_or(5 * SECOND)
    };
    let text = format!("{} froze for {}.", analysis.name(server), at_least(first.at - from));
    let lines =
        lines([&next.first].into_iter().chain(witnesses.into_iter().flat_map(<[_; 2]>::from)).chain([woken]));
    (is_on_time && soon + 2 * SECOND < first.at - from)
        .then(|| Episode::new(EpisodeKind::StandsStill, server, (from, first.at), text, lines))
}

fn lost_data(analysis: &Analysis, server: usize) -> Vec<Episode> {
    let has_had_data = |proof: &&Proof| {
        proof.by == server && takes_part(proof) || (proof.kind, proof.other) == (Reaches, Some(server))
    };
    let since = analysis.proofs.iter().find(has_had_data);
    let is_empty = |proof: &Proof| {
        (proof.kind, proof.term) == (Starts, Some(0))
            && since.is_some_and(|since| since.at + 2 * SECOND < proof.at)
    };
    let own = &analysis.own[server];
    let lost_at = own.iter().find(|proof| proof.kind == LostData || is_empty(proof)).map(|proof| proof.at);
    let shows_loss = |proof: &&Proof| match proof.kind {
        LostData => true,
        // A new learner may panic in the same way, although it has never had any data.
        LacksEntries => lost_at.is_some_and(|at| at <= proof.at),
        // hashicorp/raft starts with an empty log, and doesn't complain.
        _ => analysis.library == Library::Hashicorp && is_empty(proof),
    };
    let proofs: Vec<&Proof> = own.iter().filter(shows_loss).collect();
    let episode = |proofs: &[&Proof]| {
        let (first, last) = (proofs[0].at, proofs[proofs.len() - 1].at);
        let again = if SECOND < last - first {
            format!(", and failed again at {}", analysis.time(last))
        } else {
            String::new()
        };
        let text = format!(
            "{} had lost its data when it started at {}{again}.",
            analysis.name(server),
            analysis.time(first)
        );
        Episode::new(EpisodeKind::LostData, server, (first, last), text, lines(proofs.iter().copied()))
    };
    proofs.chunk_by(|one, two| two.at - one.at <= 600 * SECOND).map(episode).collect()
}

/// A server that starts repeats all earlier changes. A leader doesn't, and a server that was removed long ago is in no other line.
fn membership(analysis: &Analysis, server: usize, tenures: &[Tenure]) -> Vec<Episode> {
    let mut mentions =
        analysis.proofs.iter().filter(|proof| proof.by == server || proof.other == Some(server));
    let Some(first) = mentions.clone().next() else { return Vec::new() };
    let is_by_leader = |proof: &&Proof| {
        let leader = tenures.iter().rfind(|tenure| tenure.first.at + SECOND < proof.at);
        let has_started = |leader: &Tenure| {
            between(&analysis.own[proof.by], leader.first.at, proof.at)
                .iter()
                .any(|own| matches!(own.kind, Starts | Follows))
        };
        let leader = leader.filter(|leader| leader.proven.is_some_and(|(_, last)| proof.at <= last + SECOND));
        leader.is_some_and(|leader| leader.server == proof.by && proof.by != server && !has_started(leader))
    };
    let added = mentions
        .clone()
        .take_while(|proof| proof.at <= first.at + SECOND)
        .filter(|proof| proof.kind == Adds)
        .find(is_by_leader);
    let removed = mentions.find(|proof| proof.kind == Removes && proof.other.unwrap_or(proof.by) == server);
    // In hashicorp/raft, a server comes back under the same ID.
    let is_final = |removed: &&Proof| {
        first.at + 2 * SECOND < removed.at
            && mentions
                .all(|proof| proof.by != server || proof.at < removed.at + LIFE_CYCLE || !takes_part(proof))
    };
    let episode = |kind, what: &str, proof: &Proof| {
        let text =
            format!("{} was {what} the cluster at {}.", analysis.name(server), analysis.time(proof.at));
        Episode::new(kind, server, (proof.at, proof.at), text, vec![proof.line])
    };
    let removed = removed.filter(is_final).map(|proof| episode(EpisodeKind::Removed, "removed from", proof));
    added.map(|proof| episode(EpisodeKind::Joins, "added to", proof)).into_iter().chain(removed).collect()
}
