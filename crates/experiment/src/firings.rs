//! Tracks when each server last applied each Raft rule. One application of a rule is called a firing.

use raft::{Rule, ServerId};
use sim::Moment;

/// For each server and each Raft rule, the most recent time that the server applied the rule.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Firings(Vec<Firing>);

/// The most recent time that a server applied a Raft rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Firing {
    server: ServerId,
    rule: Rule,
    /// The moment just after the server applied the rule.
    pub moment: Moment,
    /// The number of the corresponding item in the [`Feed`](crate::Feed).
    pub number: u64,
}

impl Firings {
    /// When `server` last applied `rule`. `None` if it hasn't yet.
    #[must_use]
    pub fn last(&self, server: ServerId, rule: Rule) -> Option<&Firing> {
        self.find(server, rule).ok().map(|index| &self.0[index])
    }

    /// Whether any server has applied `rule`.
    #[must_use]
    pub fn has(&self, rule: Rule) -> bool {
        self.0.iter().any(|firing| firing.rule == rule)
    }

    pub(crate) fn note(&mut self, server: ServerId, rule: Rule, moment: Moment, number: u64) {
        let firing = Firing { server, rule, moment, number };
        match self.find(server, rule) {
            Ok(index) => self.0[index] = firing,
            Err(index) => self.0.insert(index, firing),
        }
    }

    /// Finds the index of the record for this server and rule. Uses binary search, because this lookup runs for every decision
    /// of a server.
    fn find(&self, server: ServerId, rule: Rule) -> Result<usize, usize> {
        self.0.binary_search_by_key(&(server, rule), |firing| (firing.server, firing.rule))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Experiment, News};
    use sim::Setup;

    const S1: ServerId = ServerId::new(1);

    /// Searches the event log (`Feed`) for the last time that `server` applied `rule`. Returns the moment and the number of the feed item.
    /// The test runs are short, so the feed hasn't discarded any items.
    fn last_in_feed(experiment: &Experiment, server: ServerId, rule: Rule) -> Option<(Moment, u64)> {
        experiment.feed().latest(true).find_map(|item| match item.news {
            News::Explained(moment, by, _) if by == server && item.follows(rule) => {
                Some((moment, item.number))
            }
            _ => None,
        })
    }

    #[test]
    fn at_every_moment_a_rule_last_fired_when_the_feed_says_so() {
        let mut experiment = Experiment::bare(Setup { servers: 3, ..Setup::default() }).unwrap();
        let check = |experiment: &Experiment| {
            for server in (1..=3).map(ServerId::new) {
                for rule in Rule::ALL {
                    let last = experiment.firings().last(server, rule);
                    assert_eq!(
                        last.map(|firing| (firing.moment, firing.number)),
                        last_in_feed(experiment, server, rule),
                        "{server} {rule:?}"
                    );
                }
            }
        };
        let mut moments = Vec::new();
        for _ in 0..80 {
            check(&experiment);
            moments.push(experiment.moment());
            experiment.step();
        }
        assert!(experiment.firings().has(Rule::Candidates2) && !experiment.firings().has(Rule::Leaders4));
        for moment in moments.into_iter().rev().step_by(7) {
            experiment.seek(moment);
            check(&experiment);
        }
        experiment.seek(experiment.history().begins_at());
        assert_eq!(experiment.firings().last(S1, Rule::Followers2), None, "nothing has happened yet");
    }
}
