//! Logs that a cluster can have after some terms.

use raft::Dice;

/// The log of each server, as the terms of its entries.
///
/// They follow Raft's rules: a server leads only with the votes of a majority (§5.4.1), and a follower replaces only
/// entries that conflict with the leader's (§5.3).
#[derive(Clone)]
pub(super) struct PracticeLogs {
    pub(super) logs: Vec<Vec<u64>>,
    /// The latest leader. Servers count from 0 here.
    pub(super) leader: usize,
}

impl PracticeLogs {
    pub(super) fn new(servers: usize, terms: u64, dice: &mut Dice) -> PracticeLogs {
        let mut past = PracticeLogs { logs: vec![vec![1]; servers], leader: 0 };
        for term in 2..=terms {
            past.lead(term, dice);
        }
        past
    }

    /// One term: the leader gets new entries, and some followers get a part of its log.
    fn lead(&mut self, term: u64, dice: &mut Dice) {
        let servers = self.logs.len();
        let first = dice.below(servers as u64) as usize;
        let candidates = (0..servers).map(|step| (first + step) % servers);
        self.leader = candidates.clone().find(|server| self.could_win(*server, &[])).unwrap_or(first);
        for _ in 0..=dice.below(2) {
            self.logs[self.leader].push(term);
        }
        for follower in candidates.filter(|server| *server != self.leader) {
            // Some followers are cut off.
            if dice.below(3) == 0 {
                continue;
            }
            let shared = self.shared(self.leader, follower);
            let missing = self.logs[self.leader].len() - shared;
            let sent = shared + dice.below(missing as u64 + 1) as usize;
            if shared < sent {
                self.logs[follower] = self.logs[self.leader][..sent].to_vec();
            }
        }
    }

    fn rank(&self, server: usize) -> (Option<&u64>, usize) {
        rank(&self.logs[server])
    }

    /// The running servers that would vote for this one.
    pub(super) fn voters(&self, candidate: usize, crashed: &[usize]) -> Vec<usize> {
        let running = (0..self.logs.len()).filter(|server| !crashed.contains(server));
        running.filter(|server| self.rank(*server) <= self.rank(candidate)).collect()
    }

    pub(super) fn could_win(&self, candidate: usize, crashed: &[usize]) -> bool {
        !crashed.contains(&candidate) && self.majority() <= self.voters(candidate, crashed).len()
    }

    pub(super) fn majority(&self) -> usize {
        self.logs.len() / 2 + 1
    }

    /// The last entry that two logs have in common.
    pub(super) fn shared(&self, one: usize, other: usize) -> usize {
        let pairs = self.logs[one].iter().zip(&self.logs[other]);
        pairs.take_while(|(one, other)| one == other).count()
    }

    /// Whether no leader, however many elections later, can be without the first entries of a server's log.
    ///
    /// Until one is, every leader has these entries. But a leader can send a part of its log and crash, and then its
    /// followers' logs can be less up-to-date than before. This assumes that every server could become such a leader, so
    /// it may say no too often, but never yes.
    pub(super) fn keeps(&self, server: usize, entries: usize) -> bool {
        let kept = &self.logs[server][..entries];
        let has_them = |log: &[u64]| log.starts_with(kept);
        let leaders: Vec<&[u64]> = self.logs.iter().map(|log| &log[..]).filter(|log| has_them(log)).collect();
        let futures: Vec<Vec<&[u64]>> = self.logs.iter().map(|log| futures(log, &leaders)).collect();
        let lowest: Vec<_> = futures.iter().map(|logs| logs.iter().map(|log| rank(log)).min()).collect();
        let rivals = futures.iter().flatten().filter(|log| !has_them(log));
        !rivals.into_iter().any(|rival| {
            let votes = lowest.iter().filter(|lowest| **lowest <= Some(rank(rival))).count();
            self.majority() <= votes
        })
    }

    /// The servers whose logs are the most up-to-date.
    pub(super) fn best(&self, crashed: &[usize]) -> Vec<usize> {
        self.greatest(crashed, |server| self.rank(server))
    }

    /// The servers with the longest logs.
    pub(super) fn longest(&self, crashed: &[usize]) -> Vec<usize> {
        self.greatest(crashed, |server| self.logs[server].len())
    }

    fn greatest<K: Ord>(&self, crashed: &[usize], key: impl Fn(usize) -> K) -> Vec<usize> {
        let running = || (0..self.logs.len()).filter(|server| !crashed.contains(server));
        let max = running().map(&key).max();
        running().filter(|server| Some(key(*server)) == max).collect()
    }
}

/// How up-to-date a log is: the term of the last entry counts first (§5.4.1).
fn rank(log: &[u64]) -> (Option<&u64>, usize) {
    (log.last(), log.len())
}

/// All logs that a server can have after these leaders have sent it parts of their logs, in any order.
fn futures<'a>(log: &'a [u64], leaders: &[&'a [u64]]) -> Vec<&'a [u64]> {
    let mut all = vec![log];
    let mut next = 0;
    while let Some(log) = all.get(next).copied() {
        next += 1;
        for leader in leaders {
            for sent in (1..=leader.len()).map(|sent| &leader[..sent]) {
                // A follower only replaces entries that conflict with the leader's (§5.3).
                if !log.starts_with(sent) && !all.contains(&sent) {
                    all.push(sent);
                }
            }
        }
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_is_only_safe_if_later_elections_cannot_replace_it_either() {
        let past =
            |logs: &[&[u64]]| PracticeLogs { logs: logs.iter().map(|log| log.to_vec()).collect(), leader: 0 };
        // S1 can't win now. But if S5 wins, sends S2 and S4 only its entry 3 and crashes, S1 can win with their votes.
        let two_steps = past(&[&[1, 4], &[1, 2, 5], &[1, 2, 5], &[1, 2, 5], &[1, 2, 3, 5]]);
        assert!(!two_steps.could_win(0, &[]) && !two_steps.keeps(4, 2) && two_steps.keeps(4, 1));
        let figure_8c = past(&[&[1, 2, 4], &[1, 2], &[1, 2], &[1], &[1, 3]]);
        assert!(figure_8c.keeps(0, 1) && !figure_8c.keeps(0, 2));
        let figure_8e = past(&[&[1, 2, 4], &[1, 2, 4], &[1, 2, 4], &[1], &[1, 3]]);
        assert!(figure_8e.keeps(0, 3));
    }
}
