//! Infers what happened from what single lines prove.
//!
//! `clusters` keeps different clusters apart, `clocks` aligns the clocks, `leaders` finds who led, `health` and `contact` find
//! each server's troubles, `gaps` the times between leaders, `spells` and `outage` those in which servers say that they have
//! none, and `elections` the failed elections. `causes` has the causes that lines spell out, `causes::recovery` finds their ends, and
//! `complaints` ranks all errors. `losses` names the cause of each change of leader, and `insights`, `errors` and `notes` have
//! the sentences. `hearsay`, `silence` and `causes::onset` keep late news and symptoms from being taken for proof.
//!
//! # Invariants
//!
//! - No step looks at all troubles for each leader, because the logs of a month have thousands of both. Steps query the
//!   `TroubleIndex` by time instead.

mod activity;
mod causes;
mod clocks;
mod clusters;
mod complaints;
mod contact;
mod elections;
mod errors;
mod gaps;
mod health;
mod hearsay;
mod insights;
mod leaders;
mod losses;
mod notes;
mod outage;
mod silence;
mod spells;
mod troubles;
mod voters;

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::clue::{ClueKind, Proof, Remark, Setting, between};
use crate::model::{Episode, EpisodeKind, Incident, InsightKind, Member};
use crate::plurals::count;
use crate::read::{BlindSpots, ClusterLogs, Library, Naming, RaftGroup, Roster};
use crate::time::{MINUTE, Millis, SECOND, WallClock};
use causes::NamedCause;
use troubles::TroubleIndex;
use voters::Suffrage;

/// The most lines that are kept for one episode.
const MAX_QUOTES: usize = 40;

/// What is known about a group so far.
struct Analysis {
    library: Library,
    /// The product, or else the library.
    system: String,
    members: Vec<Member>,
    clock: WallClock,
    /// All proofs in the order of time, by one clock.
    proofs: Vec<Proof>,
    /// The proofs of each server, in the order of time.
    own: Vec<Vec<Proof>>,
    /// In the order of time.
    remarks: Vec<Remark>,
    named: Vec<NamedCause>,
    complaints: Vec<complaints::Group>,
    suffrage: Suffrage,
    /// In the order of time.
    removals: Vec<silence::Removal>,
    /// Each server that returns with a new ID, and the server that it then is.
    successors: BTreeMap<usize, usize>,
    troubles: TroubleIndex,
    /// The latest of each kind comes first.
    settings: Vec<Setting>,
    unchecked_clocks: Vec<usize>,
    end: Millis,
    /// Whether somebody has picked the lines, so that each may matter.
    is_picked: bool,
    blind_spots: BlindSpots,
    /// The times of which most lines were left out.
    cuts: Vec<[Millis; 2]>,
}

impl ClusterLogs {
    /// What happened in a group.
    #[must_use]
    pub fn incident(&self, group: RaftGroup, naming: Naming) -> Incident {
        pauses::at_once(self.incident_with_pauses(group, naming, async |_| {}))
    }

    /// Like [`ClusterLogs::incident`], for a caller that must stay responsive. Awaits `pause` between the stages of the analysis, and tells
    /// it how many percent are done.
    pub async fn incident_with_pauses(
        &self,
        group: RaftGroup,
        naming: Naming,
        pause: impl AsyncFn(u64),
    ) -> Incident {
        incident(Roster::new(self, group, naming, &pause).await, group, &pause).await
    }
}

async fn incident(roster: Roster, group: RaftGroup, pause: &impl AsyncFn(u64)) -> Incident {
    let Roster {
        members,
        mut proofs,
        mut remarks,
        successors,
        product,
        clock,
        mut omissions,
        unassigned,
        is_picked,
        blind_spots,
    } = roster;
    pause(35).await;
    let settings: Vec<Setting> = product.into_iter().chain(settings(&proofs)).collect();
    let outsiders = clusters::separate(&mut proofs, &mut remarks, &successors);
    let may_be_pre_vote = group.library != Library::Hashicorp || !settings.contains(&Setting::PreVote(false));
    for proof in proofs.iter_mut().filter(|proof| proof.kind == ClueKind::MayCampaign) {
        proof.kind = if may_be_pre_vote { ClueKind::PreCampaigns } else { ClueKind::Campaigns };
    }
    pause(40).await;
    let (mut notes, unchecked_clocks) = clocks::align(&mut proofs, &mut remarks, &members);
    let ends: Vec<Millis> =
        remarks.iter().filter(|end| end.kind == ClueKind::Cut).filter_map(|end| end.at).collect();
    let cuts: Vec<[Millis; 2]> =
        ends.as_chunks().0.iter().map(|&[one, two]| [one.min(two), one.max(two)]).collect();
    pause(45).await;
    proofs.sort_by_key(|proof| proof.at);
    remarks.sort_by_key(|remark| remark.at);
    contact::drop_repeats(&mut proofs);
    if group.library == Library::Hashicorp {
        health::find_starts(&mut proofs, members.len());
    }
    pause(50).await;
    let removals = silence::removals(&proofs, members.len());
    let suffrage = Suffrage::take(&mut proofs, members.len(), &outsiders.non_members);
    // Other programs go on complaining when the cluster has long been silent.
    let telling = remarks.iter().filter(|remark| {
        proofs.is_empty()
            || group.library == Library::Other
            || matches!(remark.kind, ClueKind::Names(_) | ClueKind::Ends(_))
    });
    let times = telling
        .filter_map(|remark| remark.at)
        .chain(proofs.iter().flat_map(|proof| [proof.at, proof.latest]));
    let (from, to) = (times.clone().min().unwrap_or(0), times.max().unwrap_or(0));
    let mut own = vec![Vec::new(); members.len()];
    proofs.iter().for_each(|proof| own[proof.by].push(*proof));
    let library = group.library;
    let mut analysis = Analysis {
        library,
        system: group.to_string(),
        remarks,
        named: Vec::new(),
        complaints: Vec::new(),
        suffrage,
        removals,
        successors,
        members,
        clock,
        proofs,
        own,
        troubles: TroubleIndex::default(),
        settings,
        unchecked_clocks,
        end: to,
        is_picked,
        blind_spots,
        cuts,
    };
    if let Some((product, _)) = analysis.product() {
        product.clone_into(&mut analysis.system);
    }
    pause(55).await;
    analysis.complaints = complaints::groups(&analysis);
    pause(60).await;
    analysis.named = causes::named_causes(&analysis);

    let tenures = leaders::tenures(&analysis);
    pause(65).await;
    analysis.troubles = TroubleIndex::new(health::troubles(&analysis, &tenures));
    pause(70).await;
    let lost_contacts = contact::lost_contacts(&analysis);
    analysis.troubles = TroubleIndex::new(analysis.troubles.all.into_iter().chain(lost_contacts).collect());
    pause(75).await;
    let mut successions = gaps::successions(&analysis, &tenures);
    let outages = outage::outages(&analysis, &successions);
    for outage in outages.iter().filter(|outage| outage.is_total) {
        if let Some(last) =
            outage.succession.map(|index| &mut successions[index]).filter(|one| one.next.is_none())
        {
            last.end_by(outage.from);
        }
    }
    pause(80).await;
    let rounds = elections::rounds(&analysis, &successions);
    pause(85).await;
    let mut insights = insights::insights(&analysis, &successions, &rounds, &outages);

    pause(90).await;
    let mut episodes: Vec<Episode> = successions.iter().flat_map(|one| one.episodes(&analysis)).collect();
    episodes.extend(rounds.iter().map(|round| round.episode(&analysis)));
    episodes.extend(outages.iter().flat_map(|outage| outage.episodes(&analysis)));
    episodes.extend(analysis.named.drain(..).flat_map(NamedCause::into_episodes));
    let worst = insights.iter().max_by_key(|insight| insight.seriousness());
    let trouble = worst.filter(|worst| InsightKind::Errors < worst.kind).map(|worst| (worst.from, worst.to));
    let (ranked, complaints, unlisted) =
        complaints::listed(&complaints::ranked(&analysis.complaints, trouble));
    omissions.extend(notes::omissions(&analysis, unassigned, &outsiders.servers));
    omissions.extend(notes::premises(&analysis, &insights));
    notes.extend(omissions.iter().cloned().chain(unlisted).chain(notes::about_times(&analysis, &omissions)));
    let omissions: Arc<[String]> = omissions.into();
    insights.iter_mut().for_each(|insight| insight.omissions = omissions.clone());
    notes.extend(leaders::contradiction(&analysis, &tenures));
    episodes.append(&mut analysis.troubles.all);
    episodes.retain(|episode| !analysis.spans_cut(episode.from, episode.to));
    episodes.sort_by_key(|episode| episode.from);
    pause(95).await;
    let of_remarks = analysis.remarks.iter().map(|remark| (remark.line, remark.at));
    let times: BTreeMap<_, _> =
        of_remarks.chain(analysis.proofs.iter().map(|proof| (proof.line, Some(proof.at)))).collect();
    for lines in episodes
        .iter_mut()
        .map(|episode| &mut episode.lines)
        .chain(insights.iter_mut().map(|insight| &mut insight.lines))
    {
        lines.sort_by_key(|line| (times.get(line), *line));
        lines.dedup();
    }
    let Analysis { system, members, unchecked_clocks, .. } = analysis;
    Incident {
        system,
        members,
        insights,
        episodes,
        ranked,
        complaints,
        notes,
        unchecked_clocks,
        clock,
        from,
        to,
    }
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

impl Analysis {
    fn name(&self, server: usize) -> &str {
        &self.members[server].name
    }

    /// A server, and the servers that it becomes when it returns with a new ID.
    fn identities(&self, server: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(server), |server| self.successors.get(server).copied())
    }

    /// Whether none of the given logs can be that of a server.
    fn lacks_log(&self, server: usize) -> bool {
        !self.members[server].has_log && !self.blind_spots.unmatched.contains(&server)
    }

    /// Whether the log of a server has only warnings and errors.
    fn is_terse(&self, server: usize) -> bool {
        self.blind_spots.terse.contains(&server)
    }

    /// Whether the level of all logs hides who wins an election.
    fn hides_wins(&self) -> bool {
        let mut writers = (0..self.members.len()).filter(|server| self.members[*server].has_log);
        !self.blind_spots.terse.is_empty() && writers.all(|server| self.is_terse(server))
    }

    /// *a, b and c*
    fn names(&self, servers: &[usize]) -> String {
        let names: Vec<&str> = servers.iter().map(|server| self.name(*server)).collect();
        formats::list(&names)
    }

    /// A sentence as a clause of another one. A server's name keeps its capital letter.
    fn clause(&self, sentence: &str) -> String {
        let mut clause = sentence.trim_end_matches('.').replacen(": ", ", and ", 1);
        if !self.members.iter().any(|member| sentence.starts_with(&member.name)) {
            clause.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
        }
        clause
    }

    fn time(&self, at: Millis) -> String {
        self.clock.time(at)
    }

    /// * at 10:05:00*, if the lines have times.
    fn at(&self, at: Millis) -> String {
        if self.clock.has_times() { format!(" at {}", self.time(at)) } else { String::new() }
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

    /// Whether this time only seems so long because lines were left out.
    fn spans_cut(&self, from: Millis, to: Millis) -> bool {
        self.cuts
            .iter()
            .any(|[begin, end]| from <= begin + MINUTE && end - MINUTE <= to && begin + 2 * MINUTE < *end)
    }

    /// What a server has logged in the moments before it stopped.
    fn before_stop(&self, stop: &Episode) -> &[Proof] {
        stop.server.map_or(&[], |server| between(&self.own[server], stop.from - 11 * SECOND, stop.from))
    }

    fn was_shut_down(&self, stop: &Episode) -> bool {
        self.before_stop(stop).iter().any(Proof::is_end)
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
        Episode {
            kind,
            server: Some(server),
            from,
            to,
            perhaps_to: to,
            text: capitalized(text),
            lines: shortened(lines),
        }
    }

    /// After a shutdown, nothing may be logged for a while, and a start takes some time.
    fn likely_to(&self) -> Millis {
        self.perhaps_to.min(self.to + 6 * SECOND)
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

/// A server without a name may begin a sentence.
fn capitalized(text: String) -> String {
    format!(". {text}").replace(". this server", ". This server").split_off(2)
}

/// The servers in order, each once.
fn distinct(servers: impl IntoIterator<Item = usize>) -> Vec<usize> {
    let mut servers: Vec<usize> = servers.into_iter().collect();
    servers.sort_unstable();
    servers.dedup();
    servers
}
