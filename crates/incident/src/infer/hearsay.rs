//! Compares what a server says about a leader with that leader's own log.
//!
//! Consul's `New leader elected` travels by gossip, and any server may log a message that was sent long before. So such a line
//! can be later than the end of the leader that it names. With a clock that is behind, it can also be earlier than the election.

use super::Analysis;
use crate::clue::ClueKind::*;
use crate::clue::{Proof, between};
use crate::time::{Millis, SECOND};

/// Gossip usually reaches all servers within this time.
const GOSSIP_TIME: Millis = 30 * SECOND;
/// A server that steps down waits at least this long before it asks for votes again.
const MIN_ELECTION_TIMEOUT: Millis = SECOND;

/// For each server, its own lines that show whether it leads, in the order of time.
pub(super) struct Roles<'a> {
    analysis: &'a Analysis,
    turns: Vec<Vec<&'a Proof>>,
}

fn steps_down(proof: &Proof) -> bool {
    matches!(proof.kind, Resigns | LosesQuorum)
}

fn is_turn(proof: &&Proof) -> bool {
    steps_down(proof)
        || proof.is_campaign()
        || proof.is_end()
        || matches!(proof.kind, Wins | Follows | Starts)
}

impl<'a> Roles<'a> {
    pub(super) fn of(analysis: &'a Analysis) -> Roles<'a> {
        Roles {
            analysis,
            turns: analysis.own.iter().map(|own| own.iter().filter(is_turn).collect()).collect(),
        }
    }

    /// The turns of a server up to a time, and those after it.
    fn around(&self, server: usize, at: Millis) -> (&[&'a Proof], &[&'a Proof]) {
        self.turns[server].split_at(self.turns[server].partition_point(|turn| turn.at <= at))
    }

    /// Whether a server's last line about its role before a time says that it doesn't lead.
    pub(super) fn is_out_of_office(&self, server: usize, at: Millis) -> bool {
        self.around(server, at).0.last().is_some_and(|last| last.kind != Wins)
    }

    /// Whether the leader's own log shows that it didn't lead when the `news` says so.
    pub(super) fn refutes(&self, leader: usize, news: &Proof) -> bool {
        let (before, after) = self.around(leader, news.at);
        let Some(last) = before.last().filter(|last| last.kind != Wins) else { return false };
        if steps_down(last) && news.at < last.at + MIN_ELECTION_TIMEOUT {
            return true;
        }
        // The line of a win may be missing, because of the log level or because the log has a hole.
        let may_have_won = self.analysis.is_terse(leader)
            || after.first().is_some_and(|next| steps_down(next) && last.latest + SECOND < next.at);
        let goes_on = self.analysis.own[leader].last().is_some_and(|own| news.at <= own.at);
        // Where the leader's log has ended, a server's first news after a win is about that win.
        let mut recent = before.iter().rev().take_while(|turn| news.at - turn.at <= GOSSIP_TIME);
        let is_of_last_win = recent.find(|turn| turn.kind == Wins).is_some_and(|win| {
            let earlier = between(&self.analysis.own[news.by], win.at, news.at - 1);
            earlier.iter().all(|proof| (proof.kind, proof.other) != (SeesLeader, Some(leader)))
        });
        !may_have_won && (goes_on || is_of_last_win)
    }
}
