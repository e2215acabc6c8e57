//! When each server last followed each rule.

use raft::{Rule, ServerId};
use sim::Moment;

/// The latest decision of each server by each rule.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Firings(Vec<Firing>);

/// The latest decision of a server by a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Firing {
    server: ServerId,
    rule: Rule,
    /// The moment after it.
    pub moment: Moment,
    /// Its number in the [`Feed`](crate::Feed).
    pub number: u64,
}

impl Firings {
    /// When a server last followed a rule. None if it hasn't yet.
    #[must_use]
    pub fn last(&self, server: ServerId, rule: Rule) -> Option<&Firing> {
        self.find(server, rule).ok().map(|index| &self.0[index])
    }

    /// Whether any server has followed a rule.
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

    /// A binary search by server and rule, because a lookup runs for every decision.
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

    /// The latest moment of a decision in the feed, which remembers all of a short run.
    fn last_in_feed(experiment: &Experiment, server: ServerId, rule: Rule) -> Option<(Moment, u64)> {
        let fires = |item: &&crate::Item| {
            matches!(experiment.feed().staleness(item), None | Some(scenario::Staleness::OldTerm))
        };
        experiment.feed().latest(true).filter(fires).find_map(|item| match item.news {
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
