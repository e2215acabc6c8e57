//! The feed is a bounded log of recent events. Its items are only turned into sentences when they are read.

use std::collections::VecDeque;
use std::sync::Arc;

use check::Verdict;
use raft::{Reason, Rule, ServerId};
use scenario::{Failure, Line, Remark, Sentence, Topic};
use sim::{Action, Endpoint, Event, EventKind, Moment};

/// The event log, limited to the most recent items. Its content at a given moment is the same whether the run played or jumped to
/// that moment.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Feed {
    notable: VecDeque<Item>,
    /// Routine items, kept separately. Otherwise an hour of heartbeats would push out everything else.
    routine: VecDeque<Item>,
    count: u64,
    /// Whether the run replays an imported log.
    pub(crate) is_of_log: bool,
    /// Whether the current step is an action of the scenario.
    pub(crate) is_scripted: bool,
}

/// An item of the feed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Item {
    /// The item's sequence number in the run, starting at 1.
    pub number: u64,
    /// What happened.
    pub news: News,
    /// A change that the event caused, and that its usual sentence doesn't mention.
    pub remark: Option<Remark>,
    /// Whether the item comes from an imported log, rather than from the visitor or the simulation.
    pub is_of_log: bool,
    /// Whether the item belongs to an action of the scenario, rather than an action of the visitor.
    pub is_scripted: bool,
}

/// The payload of a feed item.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum News {
    /// A line of the scenario started.
    Line(Moment, Arc<Line>),
    /// A server's decision with its reason. Most items are of this kind, so this variant is kept small.
    Explained(Moment, ServerId, Reason),
    /// An event that can be described in a sentence, but is not a server's decision.
    Happened(Arc<Event>),
    /// A property was broken.
    Violated(Moment, Arc<Verdict>),
    /// A line of the scenario failed.
    Failed(Moment, Arc<Failure>),
}

impl Item {
    /// When the item happened.
    #[must_use]
    pub fn moment(&self) -> Moment {
        match &self.news {
            News::Happened(event) => moment_of(event),
            News::Explained(moment, ..)
            | News::Line(moment, _)
            | News::Violated(moment, _)
            | News::Failed(moment, _) => *moment,
        }
    }

    /// The sentence that describes the item. `None` for scenario lines other than `say` and `ask`.
    #[must_use]
    pub fn sentence(&self) -> Option<Sentence> {
        let sentence = match &self.news {
            News::Line(_, line) => scenario::narrate_line(line),
            News::Explained(moment, server, reason) => {
                scenario::narrate(&explained(*moment, *server, *reason))
            }
            News::Happened(event) => scenario::narrate(event),
            News::Violated(_, verdict) => Some(scenario::narrate_verdict(verdict)),
            News::Failed(_, failure) => Some(scenario::narrate_failure(failure)),
        }?;
        Some(self.remark.into_iter().fold(sentence, |sentence, remark| remark.add_to(sentence)))
    }

    /// The item's topic. `None` if the item belongs to all topics.
    #[must_use]
    pub fn topic(&self) -> Option<Topic> {
        match &self.news {
            News::Explained(_, _, reason) => Some(Topic::of_reason(reason)),
            News::Happened(event) => Some(Topic::of(event)),
            News::Line(..) | News::Violated(..) | News::Failed(..) => None,
        }
    }

    /// Whether the item is a decision in which a server applied `rule`.
    #[must_use]
    pub fn follows(&self, rule: Rule) -> bool {
        matches!(&self.news, News::Explained(_, _, reason) if reason.rules().any(|known| known == rule))
    }

    /// Whether the item involves `server`, for example as the server that decided, the target of an action, or part of a violation.
    #[must_use]
    pub fn is_about(&self, server: ServerId) -> bool {
        match &self.news {
            News::Explained(_, decided, _) => *decided == server,
            News::Happened(event) => is_about(&event.kind, server),
            News::Violated(_, verdict) => verdict.servers.contains(&server),
            News::Line(..) | News::Failed(..) => false,
        }
    }
}

/// The moment after an event.
pub(crate) fn moment_of(event: &Event) -> Moment {
    Moment { events: event.step, at: event.at }
}

fn is_about(happened: &EventKind, server: ServerId) -> bool {
    match happened {
        EventKind::Acted(Action::Server(whose, _)) => *whose == server,
        EventKind::Acted(Action::Links(links, _)) => links.from.contains(server) || links.to.contains(server),
        EventKind::Lost { packet, .. } | EventKind::Intercepted { packet, .. } => {
            [packet.from(), packet.to()].contains(&Endpoint::Server(server))
        }
        other => other.server() == Some(server),
    }
}

pub(crate) fn explained(moment: Moment, server: ServerId, reason: Reason) -> Event {
    Event { at: moment.at, step: moment.events, kind: EventKind::Explained { server, reason } }
}

impl From<&Event> for News {
    fn from(event: &Event) -> News {
        match event.kind {
            EventKind::Explained { server, reason } => News::Explained(moment_of(event), server, reason),
            _ => News::Happened(Arc::new(event.clone())),
        }
    }
}

impl Feed {
    /// The maximum number of non-routine items that the feed keeps. The items of the latest simulation step don't count toward this
    /// limit.
    pub const KEPT: usize = 192;

    /// The maximum number of routine items (such as heartbeats) that the feed keeps. The items of the latest simulation step don't
    /// count toward this limit.
    pub const KEPT_ROUTINE: usize = 64;

    /// The total number of items added so far, including items that have since been dropped.
    #[must_use]
    pub fn count(&self) -> u64 {
        self.count
    }

    /// The kept items, newest first. Routine items such as heartbeats are included only if `routine` is true.
    pub fn latest(&self, routine: bool) -> impl Iterator<Item = &Item> {
        let mut notable = self.notable.iter().rev().peekable();
        let mut all = self.routine.iter().rev().take_while(move |_| routine).peekable();
        std::iter::from_fn(move || match (notable.peek(), all.peek()) {
            (Some(item), Some(other)) if item.number < other.number => all.next(),
            (None, _) => all.next(),
            _ => notable.next(),
        })
    }

    /// The items that are still in the feed and whose number is greater than `count`, oldest first. The items of the most recent
    /// simulation step are never missing, because old items are only dropped before a step.
    pub fn since(&self, count: u64, routine: bool) -> Vec<&Item> {
        let mut items: Vec<&Item> = self.latest(routine).take_while(|item| count < item.number).collect();
        items.reverse();
        items
    }

    pub(crate) fn push(&mut self, news: News, remark: Option<Remark>, routine: bool) {
        self.count += 1;
        let list = if routine { &mut self.routine } else { &mut self.notable };
        list.push_back(Item {
            number: self.count,
            news,
            remark,
            is_of_log: self.is_of_log,
            is_scripted: self.is_scripted,
        });
    }

    /// Drops old items. Runs before a step, so that all items of the step are available after it.
    pub(crate) fn prune(&mut self) {
        for (list, kept) in [(&mut self.notable, Feed::KEPT), (&mut self.routine, Feed::KEPT_ROUTINE)] {
            while kept < list.len() {
                list.pop_front();
            }
        }
    }
}

#[cfg(test)]
mod tests {

    /// Runs a scenario, and returns the rule that the feed cites for the last ignored message.
    fn cited(lines: &str) -> Option<&'static str> {
        let scenario = scenario::Scenario::parse(&format!(
            "servers 3\nstate S1 S3 term 1 log 1\nstate S2 term 1\n{lines}"
        ))
        .unwrap();
        let mut last = None;
        let outcome = crate::run(&scenario, &mut |_, item| {
            if matches!(item.news, crate::News::Explained(_, _, raft::Reason::IgnoredStaleReply { .. })) {
                last = item.sentence();
            }
        });
        assert_eq!(outcome.unwrap().failures, []);
        last.expect(lines).source.map(|source| source.rule)
    }

    #[test]
    fn only_an_answer_from_an_earlier_term_cites_the_rule_about_terms() {
        let refusal = "S2->S1 AppendEntriesReply";
        assert_eq!(
            cited(&format!("elect S1\nuntil message {refusal}\nduplicate {refusal}\ndeliver all {refusal}")),
            Some("Leaders 3")
        );
        assert_eq!(cited("timeout S1\nwait 100ms"), Some("Candidates 2"));
        let vote = "S2->S1 RequestVoteReply";
        assert_eq!(
            cited(&format!("timeout S1\nuntil message {vote}\ntimeout S1\ndeliver {vote}")),
            Some("Terms")
        );
    }
}
