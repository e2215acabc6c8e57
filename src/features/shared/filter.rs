//! Which events are listed.

use experiment::Item;
use player::servers::all_servers;
use player::{Player, moment_at_start_of, moment_in_line};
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

    /// The lines of a session that store this filter. `routine` has a line of its own, which embedded sessions have too.
    pub(crate) fn lines(&self) -> impl Iterator<Item = String> {
        let lines = [
            self.lists_events.then(|| "list events".to_owned()),
            self.span
                .map(|(first, last)| format!("list span {} {}", moment_in_line(first), moment_in_line(last))),
            self.server.map(|server| format!("list server {}", server.number())),
            self.topic.map(|topic| format!("list topic {}", topic.name())),
            self.rule.map(|rule| format!("list rule {}", rule.name())),
        ];
        lines.into_iter().flatten()
    }

    /// Restores what [`Filter::lines`] has stored. Unknown values are ignored.
    pub(crate) fn restore(&mut self, view: &[String], player: &Player) {
        *self = Filter { routine: self.routine, ..Filter::default() };
        for words in view.iter().filter_map(|line| line.strip_prefix("list ")) {
            match words.split_once(' ').unwrap_or((words, "")) {
                ("events", _) => self.lists_events = true,
                ("span", moments) => {
                    self.span = moment_at_start_of(moments)
                        .and_then(|(first, rest)| Some((first, moment_at_start_of(rest)?.0)))
                }
                ("server", number) => {
                    self.server = all_servers(player.world())
                        .iter()
                        .find(|server| number.parse() == Ok(server.number()))
                }
                ("topic", name) => self.topic = Topic::ALL.into_iter().find(|topic| topic.name() == name),
                ("rule", name) => self.rule = Rule::ALL.into_iter().find(|rule| rule.name() == name),
                _ => {}
            }
        }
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
