//! Which events are listed.

use experiment::Item;
use raft::{Rule, ServerId};
use scenario::Topic;
use sim::Moment;

/// A filter for the list of events.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub struct Filter {
    /// Whether the list shows individual events, instead of grouping them into episodes such as elections and requests.
    pub lists_events: bool,
    /// Only events between these two moments, inclusive.
    pub span: Option<(Moment, Moment)>,
    /// Only events of this server.
    pub server: Option<ServerId>,
    /// Only events about this topic.
    pub topic: Option<Topic>,
    /// Only decisions by this rule, including routine ones.
    pub rule: Option<Rule>,
    /// Include heartbeats and other routine events.
    pub routine: bool,
}

impl Filter {
    /// Whether heartbeats and other routine events are listed.
    pub fn has_routine(&self) -> bool {
        self.routine || self.rule.is_some()
    }

    /// Whether an item passes the filter; routine events are filtered elsewhere. Broken guarantees and the
    /// text of a lesson always pass.
    pub fn admits(&self, item: &Item) -> bool {
        let is_in_span =
            |(first, last): (Moment, Moment)| (first.events..=last.events).contains(&item.moment().events);
        self.span.is_none_or(is_in_span)
            && item.topic().is_none_or(|topic| {
                self.topic.is_none_or(|wanted| wanted == topic)
                    && self.server.is_none_or(|server| item.is_about(server))
                    && self.rule.is_none_or(|rule| item.follows(rule))
            })
    }
}
