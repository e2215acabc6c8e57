//! Infers what happened from what single lines prove.
//!
//! `clocks` aligns the clocks, `leaders` finds who led, `health` and `contact` find each server's troubles, `gaps` the times
//! without a leader, and `elections` the failed elections. `losses` names the cause of each change of leader, and `insights`
//! has the sentences.
//!
//! # Invariants
//!
//! - No step looks at all troubles for each leader, because the logs of a month have thousands of both. Steps query the
//!   `TroubleIndex` by time instead.

mod clocks;
mod contact;
mod elections;
mod gaps;
mod health;
mod insights;
mod leaders;
mod losses;
mod troubles;

use crate::clue::{ClueKind, Proof, Setting, between};
use crate::model::{Episode, EpisodeKind, Incident, Member};
use crate::read::{ClusterLogs, Library, Naming, RaftGroup, Roster};
use crate::time::{Millis, SECOND, WallClock};
use troubles::TroubleIndex;

/// The most lines that are kept for one episode.
const MAX_QUOTES: usize = 40;

/// What is known about a group so far.
struct Analysis {
    library: Library,
    members: Vec<Member>,
    clock: WallClock,
    /// All proofs in the order of time, by one clock.
    proofs: Vec<Proof>,
    /// The proofs of each server, in the order of time.
    own: Vec<Vec<Proof>>,
    troubles: TroubleIndex,
    /// The latest of each kind comes first.
    settings: Vec<Setting>,
    unchecked_clocks: Vec<usize>,
    end: Millis,
}

impl ClusterLogs {
    /// What happened in a group.
    #[must_use]
    pub fn incident(&self, group: RaftGroup, naming: Naming) -> Incident {
        incident(Roster::new(self, group, naming), group)
    }
}

fn incident(Roster { members, mut proofs, clock, unassigned }: Roster, group: RaftGroup) -> Incident {
    let settings = settings(&proofs);
    let may_be_pre_vote = group.library != Library::Hashicorp || !settings.contains(&Setting::PreVote(false));
    for proof in proofs.iter_mut().filter(|proof| proof.kind == ClueKind::MayCampaign) {
        proof.kind = if may_be_pre_vote { ClueKind::PreCampaigns } else { ClueKind::Campaigns };
    }
    let (mut notes, unchecked_clocks) = clocks::align(&mut proofs, &members);
    proofs.sort_by_key(|proof| proof.at);
    let (from, to) =
        (proofs.first().map_or(0, |first| first.at), proofs.last().map_or(0, |last| last.latest));
    let mut own = vec![Vec::new(); members.len()];
    proofs.iter().for_each(|proof| own[proof.by].push(*proof));
    let library = group.library;
    let mut analysis = Analysis {
        library,
        members,
        clock,
        proofs,
        own,
        troubles: TroubleIndex::default(),
        settings,
        unchecked_clocks,
        end: to,
    };

    let tenures = leaders::tenures(&analysis);
    analysis.troubles = TroubleIndex::new(health::troubles(&analysis, &tenures));
    let lost_contacts = contact::lost_contacts(&analysis);
    analysis.troubles = TroubleIndex::new(analysis.troubles.all.into_iter().chain(lost_contacts).collect());
    let successions = gaps::successions(&analysis, &tenures);
    let rounds = elections::rounds(&analysis, &successions);
    let mut insights = insights::insights(&analysis, &successions, &rounds);

    let mut episodes: Vec<Episode> = successions.iter().flat_map(|one| one.episodes(&analysis)).collect();
    episodes.extend(rounds.iter().map(|round| round.episode(&analysis)));
    notes.extend(missing_data_notes(&analysis, unassigned));
    notes.extend(leaders::contradiction(&analysis, &tenures));
    let system = analysis.product().map_or_else(|| group.to_string(), |(name, _)| name.to_owned());
    episodes.append(&mut analysis.troubles.all);
    episodes.sort_by_key(|episode| episode.from);
    let mut times = vec![0; analysis.proofs.iter().map(|proof| proof.line + 1).max().unwrap_or(0)];
    analysis.proofs.iter().enumerate().for_each(|(index, proof)| times[proof.line] = index);
    for lines in episodes
        .iter_mut()
        .map(|episode| &mut episode.lines)
        .chain(insights.iter_mut().map(|insight| &mut insight.lines))
    {
        lines.sort_by_key(|line| times[*line]);
        lines.dedup();
    }
    let Analysis { members, unchecked_clocks, .. } = analysis;
    Incident { system, members, insights, episodes, notes, unchecked_clocks, clock, from, to }
}

fn settings(proofs: &[Proof]) -> Vec<Setting> {
    let mut settings = Vec::new();
    for proof in proofs.iter().rev() {
        let setting = match proof.kind {
            ClueKind::Uses(setting) => setting,
            ClueKind::PreCampaigns => Setting::PreVote(true),
            _ => continue,
        };
        if !settings.contains(&setting) {
            settings.push(setting);
        }
    }
    settings
}

/// Notes about what is missing from the logs.
fn missing_data_notes(analysis: &Analysis, unassigned: usize) -> Vec<String> {
    let mut notes = Vec::new();
    let absent: Vec<usize> =
        (0..analysis.members.len()).filter(|server| !analysis.members[*server].has_log).collect();
    if !absent.is_empty() {
        notes.push(format!("There is no log of {}.", analysis.names(&absent)));
    }
    if !analysis.unchecked_clocks.is_empty() {
        notes.push(format!(
            "No line checks the clock of {}, so times are taken as they are.",
            analysis.names(&analysis.unchecked_clocks)
        ));
    }
    if analysis.proofs.iter().any(|proof| proof.at < proof.latest) {
        notes.push("Some lines have only whole seconds.".to_owned());
    }
    if 0 < unassigned {
        notes.push(format!(
            "{} left out: in a file of several servers, it isn't clear whose they are. One file for each server says more.",
            count(unassigned, "line is", "lines are")
        ));
    }
    if analysis.product().is_some_and(|(name, _)| name == "rqlite")
        && !analysis.proofs.iter().any(Proof::is_campaign)
    {
        notes.push("rqlite prints its elections only with -raft-log-level INFO.".to_owned());
    }
    notes
}

impl Analysis {
    fn name(&self, server: usize) -> &str {
        &self.members[server].name
    }

    /// *a, b and c*
    fn names(&self, servers: &[usize]) -> String {
        let names: Vec<&str> = servers.iter().map(|server| self.name(*server)).collect();
        formats::list(&names)
    }

    fn time(&self, at: Millis) -> String {
        self.clock.time(at)
    }

    fn product(&self) -> Option<(&'static str, Millis)> {
        self.settings.iter().find_map(|setting| match setting {
            Setting::Product(name, timeout) => Some((*name, *timeout)),
            _ => None,
        })
    }

    /// The minimum election timeout, if it is logged.
    fn election_timeout(&self) -> Option<Millis> {
        self.settings
            .iter()
            .find_map(|setting| if let Setting::ElectionTimeout(ms) = setting { Some(*ms) } else { None })
    }

    /// The servers that may vote at a time, as far as the logs name them.
    fn voters(&self, at: Millis) -> Vec<usize> {
        let is_out = |server| {
            let mut changes = self.troubles.changes.iter().filter(|change| change.server == Some(server));
            changes.any(
                |change| if change.kind == EpisodeKind::Joins { at < change.from } else { change.from < at },
            )
        };
        (0..self.members.len())
            .filter(|server| self.members[*server].id.is_some() && !is_out(*server))
            .collect()
    }

    /// How many servers vote. Clusters have an odd size, so with an even number the logs may not name one.
    fn size(&self, at: Millis) -> usize {
        self.voters(at).len().max(3) | 1
    }

    /// A majority. Without that many servers, there is none either.
    fn majority(&self, at: Millis) -> usize {
        self.size(at) / 2 + 1
    }

    fn was_shut_down(&self, stop: &Episode) -> bool {
        let before = stop
            .server
            .map_or(&[][..], |server| between(&self.own[server], stop.from - 11 * SECOND, stop.from));
        before.iter().any(|proof| proof.kind == ClueKind::Stops)
    }
}

impl Episode {
    fn new(
        kind: EpisodeKind,
        server: usize,
        (from, to): (Millis, Millis),
        text: String,
        lines: Vec<usize>,
    ) -> Episode {
        Episode { kind, server: Some(server), from, to, perhaps_to: to, text, lines: shortened(lines) }
    }

    /// After a shutdown, nothing may be logged for a while, and a start takes some time.
    fn likely_to(&self) -> Millis {
        self.perhaps_to.min(self.to + 30 * SECOND)
    }

    fn touches(&self, from: Millis, to: Millis) -> bool {
        self.from <= to && from <= self.to
    }
}

fn lines<'a>(proofs: impl IntoIterator<Item = &'a Proof>) -> Vec<usize> {
    proofs.into_iter().map(|proof| proof.line).collect()
}

/// Of many lines, the first and the last ones.
fn shortened(mut lines: Vec<usize>) -> Vec<usize> {
    if MAX_QUOTES < lines.len() {
        lines.drain(MAX_QUOTES / 2..lines.len() - MAX_QUOTES / 2);
    }
    lines
}

fn count(number: usize, one: &str, many: &str) -> String {
    format!("{number} {}", if number == 1 { one } else { many })
}

/// The servers in order, each once.
fn distinct(servers: impl IntoIterator<Item = usize>) -> Vec<usize> {
    let mut servers: Vec<usize> = servers.into_iter().collect();
    servers.sort_unstable();
    servers.dedup();
    servers
}
