//! Who led, and since when.

use super::Analysis;
use super::hearsay::Roles;
use crate::clue::ClueKind::*;
use crate::clue::{Proof, between};
use crate::time::{Millis, SECOND};

/// Lines about one election are at most this far apart.
const MAX_ELECTION_SPREAD: Millis = 2 * SECOND;

/// The time of one leader.
pub(super) struct Tenure {
    pub(super) server: usize,
    pub(super) term: Option<u64>,
    /// The first line about it.
    pub(super) first: Proof,
    /// Its own line that it has won.
    pub(super) win: Option<Proof>,
    /// When it is first and last known to lead. Some lines only say that it had led.
    pub(super) proven: Option<(Millis, Millis)>,
    pub(super) lines: Vec<usize>,
}

/// All tenures in the logs, oldest first.
pub(super) fn tenures(analysis: &Analysis) -> Vec<Tenure> {
    let roles = Roles::of(analysis);
    let mut all: Vec<Tenure> = Vec::new();
    for proof in &analysis.proofs {
        let (server, term, is_now) = match proof.kind {
            Wins => (Some(proof.by), proof.term.or_else(|| campaign(analysis, proof, SECOND - 1)), true),
            HandsOver => (Some(proof.by), proof.term, true),
            SeesLeader | TakesOver => (proof.other, proof.term, true),
            MissesLeader => (proof.other, missed_term(analysis, proof), false),
            HadLeader => (proof.other, None, false),
            HasLed | Resigns | LosesQuorum => (Some(proof.by), None, false),
            _ => continue,
        };
        let Some(server) = server else { continue };
        // Without a term, news that is out of date would look like another election.
        if proof.kind == SeesLeader && term.is_none() && roles.refutes(server, proof) {
            continue;
        }
        let new = || Tenure { server, term, first: *proof, win: None, proven: None, lines: Vec::new() };
        let index = match find(analysis, &all, proof, (server, term, is_now)) {
            _ if all.last().is_some_and(|last| has_led_again(analysis, last, proof)) => {
                all.push(new());
                all.len() - 1
            }
            Some(index) => index,
            None if !is_now
                && all.last().is_some_and(|last| may_be_remembered(analysis, last, server, proof)) =>
            {
                continue;
            }
            None if term.is_some() || is_now => {
                // A server that wakes up tells of an old leader.
                let is_later = |other: &&Tenure| proof.kind != Wins && term.is_some() && term < other.term;
                let index = all.len() - all.iter().rev().take_while(is_later).count();
                all.insert(index, new());
                index
            }
            // Without a term, an earlier leader only has a place before all others.
            None if all.iter().all(|other| proof.at <= other.first.latest + 100) => {
                all.insert(0, new());
                0
            }
            None => continue,
        };
        let tenure = &mut all[index];
        tenure.term = tenure.term.or(term);
        tenure.win = tenure.win.or((proof.kind == Wins).then_some(*proof));
        let is_late_news =
            proof.kind == SeesLeader && tenure.win.is_some() && roles.is_out_of_office(server, proof.at);
        if is_now && !is_late_news && (term.is_some() || proof.at - tenure.first.at <= MAX_ELECTION_SPREAD) {
            tenure.proven = Some((tenure.proven.map_or(proof.at, |(from, _)| from), proof.at));
        }
        tenure.lines.push(proof.line);
    }
    all
}

/// Whether a line ends a tenure after the `last` one, whose win the log level hides: a leader steps down only once.
fn has_led_again(analysis: &Analysis, last: &Tenure, proof: &Proof) -> bool {
    let has_stepped_down = || {
        between(&analysis.own[last.server], last.first.at, proof.at - MAX_ELECTION_SPREAD)
            .iter()
            .any(|own| own.kind == LosesQuorum)
    };
    proof.kind == LosesQuorum && analysis.is_terse(proof.by) && has_stepped_down()
}

/// Whether a line about an earlier leader may mean the `last` tenure, whose term isn't logged. A follower only misses its leader
/// some time after that has stepped down, which shows no other election.
fn may_be_remembered(analysis: &Analysis, last: &Tenure, server: usize, proof: &Proof) -> bool {
    let since = between(&analysis.own[server], last.first.latest + 1, proof.at);
    last.server == server && last.term.is_none() && !since.iter().any(Proof::is_campaign)
}

/// The tenure that a line is about, if it is known already.
fn find(
    analysis: &Analysis,
    all: &[Tenure],
    proof: &Proof,
    (server, term, is_now): (usize, Option<u64>, bool),
) -> Option<usize> {
    let mut own = all.iter().enumerate().rev().take(100).filter(|(_, tenure)| tenure.server == server);
    let is_recent =
        |tenure: &Tenure| proof.at - tenure.first.at <= MAX_ELECTION_SPREAD && tenure.proven.is_some();
    if let Some((index, same)) = own.clone().find(|(_, tenure)| term.is_some() && tenure.term == term) {
        // A cluster that is made anew has its terms again.
        return (proof.kind != Wins || is_recent(same)).then_some(index);
    }
    let (index, last) = own.next().filter(|(_, last)| term.is_none() || last.term.is_none())?;
    let has_ended = || {
        // A leader may log its hand-over just after its new state, but it can't have been elected again in between.
        let until = if proof.kind == HandsOver { proof.at - MAX_ELECTION_SPREAD } else { proof.at };
        let since = between(&analysis.own[server], last.first.latest + 1, until);
        // Of lines with the same timestamp, only the earlier ones count.
        let mut earlier = since.iter().take_while(|own| *own != proof);
        earlier.any(|own| own.is_campaign() || matches!(own.kind, Starts | Follows | Resigns | LosesQuorum))
    };
    let is_secondhand = last.proven.is_none() && last.first.by != server;
    let continues = index + 1 == all.len() && proof.kind != Wins && (term.is_none() || is_secondhand);
    (!is_now && term.is_none() || (is_recent(last) || continues || !is_now) && !has_ended()).then_some(index)
}

/// The term of the server's latest campaign, at most this long before a line.
fn campaign(analysis: &Analysis, proof: &Proof, within: Millis) -> Option<u64> {
    between(&analysis.own[proof.by], proof.at - within, proof.latest)
        .iter()
        .rfind(|own| own.is_campaign())?
        .term
}

/// A follower whose timer fires stands for the term after that of its leader.
fn missed_term(analysis: &Analysis, proof: &Proof) -> Option<u64> {
    let near = between(&analysis.own[proof.by], proof.at - 50, proof.latest + 50);
    let term = near.iter().find(|own| own.is_campaign())?.term?.checked_sub(1)?;
    proof.term.is_none_or(|own| (term..=term + 1).contains(&own)).then_some(term)
}

/// A term has one leader (§5.2), so two of them are probably of different clusters.
pub(super) fn contradiction(analysis: &Analysis, tenures: &[Tenure]) -> Option<String> {
    let mut wins: Vec<(u64, usize)> =
        tenures.iter().filter_map(|one| Some((one.win?.term?, one.server))).collect();
    wins.sort_unstable();
    let [(term, one), (_, two)] =
        *wins.array_windows().find(|[one, two]| one.0 == two.0 && one.1 != two.1)?;
    let names = analysis.names(&[one, two]);
    Some(format!(
        "Both {names} became leader of term {term}. If these are logs of different clusters, open them one by one."
    ))
}
