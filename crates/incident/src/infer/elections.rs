//! The campaigns that didn't make a leader, and who refused them.

use super::Analysis;
use super::gaps::Succession;
use crate::clue::ClueKind::*;
use crate::clue::{Proof, VoteAnswer, between};
use crate::model::{Episode, EpisodeKind};
use crate::time::{Millis, SECOND};

/// One request for votes to all, with its Pre-Vote.
pub(super) struct Candidacy {
    pub(super) server: usize,
    pub(super) at: Millis,
    term: Option<u64>,
    /// Whether it may be only a Pre-Vote.
    is_pre_vote: bool,
    /// Each server that refused, with its answer, or `None` if it wasn't reached.
    pub(super) refusals: Vec<(usize, Option<VoteAnswer>)>,
    /// Whether the lines prove that it didn't win.
    is_lost: bool,
    /// Whether it is lost, or another election follows and no line says that it won.
    pub(super) has_failed: bool,
    pub(super) lines: Vec<usize>,
}

/// The campaigns that aren't known to have won, in the order of time.
pub(super) fn rounds(analysis: &Analysis, successions: &[Succession<'_>]) -> Vec<Candidacy> {
    let mut all: Vec<Vec<Candidacy>> = analysis.members.iter().map(|_| Vec::new()).collect();
    for proof in &analysis.proofs {
        let is_refusal = matches!(proof.kind, Answers(ballot) if ballot != VoteAnswer::Yes);
        // Without the candidate's log, the voters tell of it.
        let server = if proof.is_campaign() {
            Some(proof.by)
        } else {
            proof.other.filter(|other| is_refusal && !analysis.members[*other].has_log)
        };
        let Some(server) = server else { continue };
        let is_same = |last: &&mut Candidacy| {
            let within = if last.is_pre_vote && proof.kind == Campaigns { 2 * SECOND } else { SECOND / 2 };
            proof.at - last.at < within && (last.term == proof.term || !proof.is_campaign())
        };
        match all[server].last_mut().filter(is_same) {
            Some(last) => {
                last.is_pre_vote &= proof.kind != Campaigns;
                last.lines.push(proof.line);
            }
            None => {
                let (at, term, is_pre_vote, lines) =
                    (proof.at, proof.term, proof.kind != Campaigns, vec![proof.line]);
                all[server].push(Candidacy {
                    server,
                    at,
                    term,
                    is_pre_vote,
                    refusals: Vec::new(),
                    is_lost: false,
                    has_failed: false,
                    lines,
                });
            }
        }
    }
    for proof in &analysis.proofs {
        refuse(analysis, &mut all, proof);
    }
    for own in &mut all {
        own.iter_mut().rev().skip(1).for_each(|round| round.has_failed = true);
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
                && (is_prompt || !round.is_pre_vote && winner.term == round.term)
        });
        let before = next.checked_sub(1).map(|index| &successions[index]);
        // A Pre-Vote that succeeds is followed by an election at once.
        let is_repeated = round.is_pre_vote && round.term.is_some() && {
            let mut later =
                between(&analysis.own[round.server], round.at + SECOND, round.at + 60 * SECOND).iter();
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
            is_repeated || is_beaten || is_in_gap || analysis.blocking(round.at) <= round.refusals.len();
        let may_have_led = may_win
            && winner.is_some_and(|winner| {
                let later = between(&analysis.own[round.server], round.at + SECOND, winner.first.at);
                winner.server == round.server && !later.iter().any(Proof::is_campaign)
            });
        round.has_failed = round.is_lost || !may_win || round.has_failed && !may_have_led;
        !has_won
    });
    all
}

/// Adds a refusal to the campaign that it answers.
fn refuse(analysis: &Analysis, all: &mut [Vec<Candidacy>], proof: &Proof) {
    let (candidate, voter, answer, within) = match (proof.kind, proof.other) {
        (Answers(VoteAnswer::Yes), _) => return,
        (Answers(ballot), Some(candidate)) => (candidate, proof.by, Some(ballot), SECOND),
        // hashicorp/raft doesn't say whom it refuses a second vote.
        (Answers(ballot), None) => {
            let near = between(&analysis.proofs, proof.at - SECOND, proof.latest).iter();
            let Some(asker) = near
                .rev()
                .find(|other| other.is_campaign() && other.term == proof.term && other.by != proof.by)
            else {
                return;
            };
            (asker.by, proof.by, Some(ballot), SECOND)
        }
        (IsRefused, Some(voter)) => (proof.by, voter, Some(VoteAnswer::No), SECOND),
        (VoteRequestFails(_), Some(voter)) => {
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
        match round.refusals.iter_mut().find(|(other, _)| *other == voter) {
            // The voter's own line has the reason.
            Some((_, known @ Some(VoteAnswer::No))) => *known = answer.or(*known),
            Some(_) => {}
            None => round.refusals.push((voter, answer)),
        }
    }
}

impl Candidacy {
    /// Whether it has failed, and not just because its cluster was still starting, or its server already shutting down.
    pub(super) fn is_trouble(&self, analysis: &Analysis) -> bool {
        // Without the candidate's log, only a voter can show a start.
        let voter = self.refusals.first().filter(|_| !analysis.members[self.server].has_log);
        self.has_failed
            && !analysis.is_starting(voter.map_or(self.server, |(voter, _)| *voter), self.at, self.at)
            && !analysis.is_stopping(self.server, self.at, self.lines[0])
    }

    pub(super) fn episode(&self, analysis: &Analysis) -> Episode {
        let name = analysis.name(self.server);
        let term = self.term.map(|term| format!(" for term {term}")).unwrap_or_default();
        let (kind, end) =
            if self.is_lost { (EpisodeKind::Loses, ", and didn't win") } else { (EpisodeKind::Asks, "") };
        let mut text = format!("At {}, {name} asked for votes{term}{end}.", analysis.time(self.at));
        for (voter, answer) in &self.refusals {
            text += &format!(" {}", refusal(analysis, *voter, name, *answer));
        }
        let is_explained =
            |server: &usize| *server == self.server || self.refusals.iter().any(|(voter, _)| voter == server);
        let stops: Vec<&Episode> = (0..analysis.members.len())
            .filter(|server| !is_explained(server))
            .filter_map(|server| analysis.troubles.find(EpisodeKind::Stopped, server, self.at, self.at))
            .collect();
        if !stops.is_empty() {
            text += &format!(" {}.", analysis.absence(&stops));
        }
        Episode::new(kind, self.server, (self.at, self.at), text, self.lines.clone())
    }
}

/// *b refused: it still had a leader.*
pub(super) fn refusal(
    analysis: &Analysis,
    voter: usize,
    candidate: &str,
    answer: Option<VoteAnswer>,
) -> String {
    let reason = match answer {
        None => return format!("{} didn't answer.", analysis.name(voter)),
        Some(VoteAnswer::Behind) => format!(": the log of {candidate} lacked entries"),
        Some(VoteAnswer::HasVoted) => ": it had already voted in this term".to_owned(),
        Some(VoteAnswer::HasLeader) => ": it still had a leader".to_owned(),
        Some(VoteAnswer::NoMember) => format!(": {candidate} isn't one of its voters"),
        Some(VoteAnswer::Yes | VoteAnswer::No) => String::new(),
    };
    format!("{} refused{reason}.", analysis.name(voter))
}
