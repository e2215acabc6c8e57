//! The times in which a server says again and again that it has no leader.

use super::Analysis;
use crate::clue::ClueKind::*;
use crate::clue::{Cause, LinkError, Proof, VoteAnswer, between};
use crate::model::EpisodeKind;
use crate::read::Library;
use crate::time::{Millis, SECOND};

/// A shorter time may be an ordinary election.
pub(super) const MIN_DURATION: Millis = 3 * SECOND;
/// A server without a leader says so more often than this.
pub(super) const MAX_SILENCE: Millis = 30 * SECOND;

/// A line that shows that its server has no leader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Sign {
    pub(super) at: Millis,
    pub(super) line: usize,
    /// How many earlier lines show that the server has a leader.
    leaders: usize,
}

/// The spells of a server: the times in which its signs follow each other closely.
pub(super) struct Spells {
    server: usize,
    /// In the order of time.
    all: Vec<Vec<Sign>>,
    /// The lines that show that it has a leader.
    leaders: Vec<Proof>,
}

/// What is known of a spell at some moment.
pub(super) struct Spell {
    pub(super) first: Sign,
    pub(super) last: Sign,
    /// Whether it only ended because the server stopped.
    pub(super) has_stopped: bool,
}

pub(super) fn is_sign(proof: &Proof) -> bool {
    match proof.kind {
        // A request that times out may be of an election that was won long ago.
        VoteRequestFails(error) => error != LinkError::Timeout,
        kind => proof.is_campaign() || matches!(kind, LosesQuorum | IsRefused),
    }
}

impl Spells {
    pub(super) fn of(analysis: &Analysis, server: usize) -> Spells {
        let (mut signs, mut leaders) = (Vec::new(), Vec::new());
        for proof in &analysis.own[server] {
            if matches!(proof.kind, Wins | SeesLeader | Serves | Answers(VoteAnswer::HasLeader)) {
                leaders.push(*proof);
            } else if is_sign(proof) {
                signs.push(Sign { at: proof.at, line: proof.line, leaders: leaders.len() });
            }
        }
        let remarks = analysis.remarks.iter();
        let remarks =
            remarks.filter(|remark| (remark.by, remark.kind) == (Some(server), Names(Cause::NoLeader)));
        signs.extend(remarks.filter_map(|remark| {
            let at = remark.at?;
            let earlier = &leaders[..leaders.partition_point(|leader| leader.at <= at)];
            let is_stale = earlier.last().is_some_and(|leader| at < leader.latest + SECOND);
            (!is_stale).then_some(Sign { at, line: remark.line, leaders: earlier.len() })
        }));
        signs.sort_unstable();
        let goes_on = |one: &Sign, two: &Sign| {
            let was_stopped = || {
                let stop = analysis.troubles.find(EpisodeKind::Stopped, server, one.at, one.at + MAX_SILENCE);
                stop.is_some_and(|stop| two.at <= stop.to + MAX_SILENCE)
            };
            // A follower of hashicorp/raft may name its leader only when it misses it.
            let has_followed = between(&analysis.own[server], one.at + 1, two.at)
                .iter()
                .skip_while(|proof| proof.kind != Follows && !analysis.is_terse(server))
                .any(|proof| proof.kind == MissesLeader);
            // Only a leader steps down.
            let has_led = between(&analysis.own[server], one.at + SECOND, two.at)
                .iter()
                .any(|proof| proof.kind == LosesQuorum);
            // It may have had a leader in a pause, without a line that is left.
            one.leaders == two.leaders
                && !has_followed
                && !has_led
                && (two.at - one.at <= MAX_SILENCE || was_stopped())
        };
        Spells { server, all: signs.chunk_by(goes_on).map(<[Sign]>::to_vec).collect(), leaders }
    }

    /// The signs of the last spell that has begun by a time, up to that time.
    pub(super) fn until(&self, end: Millis) -> &[Sign] {
        let begun = &self.all[..self.all.partition_point(|signs| signs[0].at <= end)];
        begun.last().map_or(&[], |signs| &signs[..signs.partition_point(|sign| sign.at <= end)])
    }

    /// The spell that no leader has ended by `end`, from `after` on.
    pub(super) fn at(&self, analysis: &Analysis, after: Millis, end: Millis) -> Option<Spell> {
        let signs = self.until(end);
        let (first, last) = (*signs.get(signs.partition_point(|sign| sign.at < after))?, *signs.last()?);
        // hashicorp/raft only says that it follows again.
        let follows = |proof: &Proof| {
            analysis.library == Library::Hashicorp && proof.kind == Follows && last.at + 100 < proof.at
        };
        let later = between(&analysis.own[self.server], last.at, end.min(last.at + MAX_SILENCE));
        let change = later.iter().find(|proof| follows(proof) || proof.is_end());
        let lasts = match change {
            None => end <= last.at + MAX_SILENCE,
            Some(stop) => {
                let mut stops = analysis.troubles.between(stop.at, stop.at + MAX_SILENCE).into_iter();
                let is_away = stops.any(|away| {
                    (away.kind, away.server) == (EpisodeKind::Stopped, Some(self.server))
                        && end <= away.perhaps_to + MIN_DURATION
                });
                stop.is_end() && first.at + MIN_DURATION <= last.at && is_away
            }
        };
        let has_leader = self.leaders.get(last.leaders).is_some_and(|leader| leader.at <= end);
        (lasts && !has_leader).then_some(Spell { first, last, has_stopped: change.is_some() })
    }
}
