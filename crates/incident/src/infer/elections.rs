//! The campaigns that didn't make a leader, and who refused them.

use super::gaps::Succession;
use super::{Dossier, distinct};
use crate::clue::ClueKind::*;
use crate::clue::{Ballot, Proof, between};
use crate::model::{Episode, EpisodeKind};
use crate::wall::{Millis, SECOND};

/// One request for votes to all, with its Pre-Vote.
pub(super) struct Candidacy {
    pub(super) server: usize,
    pub(super) at: Millis,
    term: Option<u64>,
    /// Whether it may be only a Pre-Vote.
    is_trial: bool,
    /// Each server that refused, with its answer, or `None` if it wasn't reached.
    pub(super) refusals: Vec<(usize, Option<Ballot>)>,
    pub(super) is_lost: bool,
    pub(super) lines: Vec<usize>,
}

/// The campaigns that aren't known to have won, in the order of time.
pub(super) fn rounds(known: &Dossier, successions: &[Succession<'_>]) -> Vec<Candidacy> {
    let mut all: Vec<Vec<Candidacy>> = known.members.iter().map(|_| Vec::new()).collect();
    for proof in &known.proofs {
        let is_refusal = matches!(proof.kind, Answers(ballot) if ballot != Ballot::Yes);
        // Without the candidate's log, the voters tell of it.
        let server = if proof.is_campaign() {
            Some(proof.by)
        } else {
            proof.other.filter(|other| is_refusal && !known.members[*other].has_log)
        };
        let Some(server) = server else { continue };
        let is_same = |last: &&mut Candidacy| {
            let within = if last.is_trial && proof.kind == Campaigns { 2 * SECOND } else { SECOND / 2 };
            proof.at - last.at < within && (last.term == proof.term || !proof.is_campaign())
        };
        match all[server].last_mut().filter(is_same) {
            Some(last) => {
                last.is_trial &= proof.kind != Campaigns;
                last.lines.push(proof.line);
            }
            None => {
                let (at, term, is_trial, lines) =
                    (proof.at, proof.term, proof.kind != Campaigns, vec![proof.line]);
                all[server].push(Candidacy {
                    server,
                    at,
                    term,
                    is_trial,
                    refusals: Vec::new(),
                    is_lost: false,
                    lines,
                });
            }
        }
    }
    for proof in &known.proofs {
        refuse(known, &mut all, proof);
    }
    let mut all: Vec<Candidacy> = all.into_iter().flatten().collect();
    all.sort_by_key(|round| round.at);
    all.retain_mut(|round| {
        let next = successions.partition_point(|one| one.leader.first.latest < round.at);
        let winner = successions.get(next).map(|one| one.leader);
        let has_won = winner.is_some_and(|winner| {
            let is_prompt = winner.first.at - round.at < SECOND
                && (winner.term.is_none() || round.term.is_none() || winner.term == round.term);
            winner.server == round.server
                && winner.proven.is_some()
                && (is_prompt || !round.is_trial && winner.term == round.term)
        });
        let before = next.checked_sub(1).map(|place| &successions[place]);
        // A Pre-Vote that succeeds is followed by an election at once.
        let is_repeated = round.is_trial && round.term.is_some() && {
            let mut later =
                between(&known.own[round.server], round.at + SECOND, round.at + 60 * SECOND).iter();
            later.find(|proof| proof.is_campaign()).is_some_and(|proof| proof.term == round.term)
        };
        let is_beaten = winner.is_some_and(|winner| {
            winner.server != round.server && round.term.is_some() && winner.term == round.term
        });
        let may_win = winner.filter(|winner| winner.proven.is_some()).is_none_or(|winner| {
            winner
                .term
                .zip(round.term)
                .is_none_or(|(won, own)| won < own || won == own && winner.server == round.server)
        });
        let is_inside = |(from, to): (Millis, Millis)| from <= round.at && round.at + SECOND < to;
        let is_in_gap = before
            .is_some_and(|before| before.is_direct && (!may_win || before.gap().is_some_and(is_inside)));
        round.is_lost =
            is_repeated || is_beaten || is_in_gap || known.majority(round.at) <= round.refusals.len();
        !has_won
    });
    all
}

/// Adds a refusal to the campaign that it answers.
fn refuse(known: &Dossier, all: &mut [Vec<Candidacy>], proof: &Proof) {
    let (candidate, voter, answer, within) = match (proof.kind, proof.other) {
        (Answers(Ballot::Yes), _) => return,
        (Answers(ballot), Some(candidate)) => (candidate, proof.by, Some(ballot), SECOND),
        // hashicorp/raft doesn't say whom it refuses a second vote.
        (Answers(ballot), None) => {
            let near = between(&known.proofs, proof.at - SECOND, proof.latest).iter();
            let Some(asker) = near
                .rev()
                .find(|other| other.is_campaign() && other.term == proof.term && other.by != proof.by)
            else {
                return;
            };
            (asker.by, proof.by, Some(ballot), SECOND)
        }
        (AsksInVain(_), Some(voter)) => {
            (proof.by, voter, None, if proof.term.is_some() { 11 * SECOND } else { SECOND })
        }
        _ => return,
    };
    let rounds = &mut all[candidate];
    let begun = rounds.partition_point(|round| round.at <= proof.latest + 100);
    let mut near = rounds[..begun].iter_mut().rev().take_while(|round| proof.at - round.at <= within);
    if let Some(round) =
        near.find(|round| proof.term.is_none() || round.term.is_none() || round.term == proof.term)
    {
        round.lines.push(proof.line);
        if round.refusals.iter().all(|(other, _)| *other != voter) {
            round.refusals.push((voter, answer));
        }
    }
}

impl Candidacy {
    pub(super) fn episode(&self, known: &Dossier) -> Episode {
        let name = known.name(self.server);
        let term = self.term.map(|term| format!(" for term {term}")).unwrap_or_default();
        let (kind, end) =
            if self.is_lost { (EpisodeKind::Loses, ", and didn't win") } else { (EpisodeKind::Asks, "") };
        let mut text = format!("At {}, {name} asked for votes{term}{end}.", known.time(self.at));
        for (voter, answer) in &self.refusals {
            text += &format!(" {}", refusal(known, *voter, name, *answer));
        }
        let is_explained =
            |server: &usize| *server == self.server || self.refusals.iter().any(|(voter, _)| voter == server);
        let is_stopped =
            |server: &usize| known.troubles.find(EpisodeKind::Stopped, *server, self.at, self.at).is_some();
        let stopped =
            distinct((0..known.members.len()).filter(|server| !is_explained(server) && is_stopped(server)));
        if !stopped.is_empty() {
            text += &format!(" {} had stopped.", known.names(&stopped));
        }
        Episode::new(kind, self.server, (self.at, self.at), text, self.lines.clone())
    }
}

/// *b refused: it still had a leader.*
pub(super) fn refusal(known: &Dossier, voter: usize, candidate: &str, answer: Option<Ballot>) -> String {
    let reason = match answer {
        None => return format!("{} didn't answer.", known.name(voter)),
        Some(Ballot::Behind) => format!(": the log of {candidate} lacked entries"),
        Some(Ballot::HasVoted) => ": it had already voted in this term".to_owned(),
        Some(Ballot::HasLeader) => ": it still had a leader".to_owned(),
        Some(Ballot::NoMember) => format!(": {candidate} isn't one of its voters"),
        Some(Ballot::Yes | Ballot::No) => String::new(),
    };
    format!("{} refused{reason}.", known.name(voter))
}
