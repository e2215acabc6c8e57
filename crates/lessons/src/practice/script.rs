//! Writes the scenario of a question. Servers count from 0 in the code, and from 1 in the scenario.

use std::fmt::{Arguments, Display, Write};

use raft::Dice;

/// A scenario with one question.
#[derive(Default)]
pub(super) struct Script {
    pub(super) text: String,
    /// The answer that the model explains, followed by those that have a reply.
    pub(super) answers: Vec<String>,
}

/// Adds lines to a script.
macro_rules! add {
    ($text:ident, $($line:tt)*) => { $text.add(format_args!($($line)*)) };
}

pub(super) use add;

/// Options with which no timer fires during a question, and a leader keeps sending without replies.
pub(super) const LONG_TIMEOUTS: &str =
    "option election-timeout 2s..3s\noption client-patience 10s\noption max-in-flight 9";

impl Script {
    pub(super) fn add(&mut self, line: Arguments<'_>) {
        // Writing to a string can't fail.
        _ = writeln!(self.text, "{line}");
    }

    pub(super) fn say(&mut self, words: &str) {
        add!(self, "say {words}");
    }

    /// Adds the question. The scenario doesn't contain the model's answer: the run decides.
    pub(super) fn ask(&mut self, right: &dyn Display, question: &str) {
        self.answers.push(right.to_string());
        add!(self, "ask {question}");
    }

    /// Adds the reply to an answer, unless that answer is right or already has one.
    pub(super) fn reply(&mut self, wrong: &dyn Display, why: &str) {
        let wrong = wrong.to_string();
        if !self.answers.contains(&wrong) {
            add!(self, "reply {wrong}: {why}");
            self.answers.push(wrong);
        }
    }

    /// Adds the reply to the wrong answers that have none of their own.
    pub(super) fn reply_to_others(&mut self, why: &str) {
        add!(self, "reply other: {why}");
    }

    /// What the reader sees of its lines.
    pub(super) fn prose(&self) -> impl Iterator<Item = &str> {
        self.text.lines().filter_map(|line| match line.split_once(' ')? {
            ("title" | "say" | "ask", words) => Some(words),
            ("choice" | "reply", reply) => reply.split_once(": ").map(|(_, why)| why),
            _ => None,
        })
    }

    /// Runs an action that makes the leader add an entry. It reaches only the servers whose logs are to be that long.
    pub(super) fn replicate(
        &mut self,
        leader: usize,
        lengths: &[usize],
        entry: usize,
        action: Arguments<'_>,
    ) {
        for server in servers_where(lengths.len(), &|server| lengths[server] + 1 == entry) {
            add!(self, "cut S{} -> S{}", leader + 1, server + 1);
        }
        let reached = servers_where(lengths.len(), &|server| entry <= lengths[server]);
        add!(self, "{action}\nuntil {} log {entry}\nwait 5ms", names(&reached));
    }

    /// Expects which servers of a group have each entry up to the last, and which don't.
    pub(super) fn expect_copies(&mut self, lengths: &[usize], group: &[usize], last: usize) {
        for entry in 1..=last {
            for (has, operator) in [(true, ">="), (false, "<")] {
                let some = servers_where(lengths.len(), &|server| {
                    group.contains(&server) && has == (entry <= lengths[server])
                });
                if !some.is_empty() {
                    add!(self, "expect {} log {operator} {entry}", names(&some));
                }
            }
        }
    }
}

/// A random number below the bound.
pub(super) fn below(dice: &mut Dice, bound: usize) -> usize {
    dice.below(bound as u64) as usize
}

/// Some of the servers that match a predicate, chosen at random, in order.
pub(super) fn pick(
    dice: &mut Dice,
    count: usize,
    servers: usize,
    test: &dyn Fn(usize) -> bool,
) -> Vec<usize> {
    let mut picked = servers_where(servers, test);
    while count < picked.len() {
        picked.remove(below(dice, picked.len()));
    }
    picked
}

/// The servers that match a predicate.
pub(super) fn servers_where(servers: usize, test: &dyn Fn(usize) -> bool) -> Vec<usize> {
    (0..servers).filter(|server| test(*server)).collect()
}

/// How many servers of a group have an entry.
pub(super) fn copies(lengths: &[usize], group: &[usize], entry: usize) -> usize {
    group.iter().filter(|server| entry <= lengths[**server]).count()
}

/// The last entry that a majority of a group has.
pub(super) fn on_majority(lengths: &[usize], group: &[usize]) -> usize {
    (1..).take_while(|entry| group.len() / 2 < copies(lengths, group, *entry)).count()
}

/// Formats servers for a statement: `S1 S3`, or `none`.
pub(super) fn names(servers: &[usize]) -> String {
    if servers.is_empty() {
        return "none".to_owned();
    }
    servers.iter().map(|server| format!("S{}", server + 1)).collect::<Vec<_>>().join(" ")
}

/// Formats servers for a sentence: `S1, S3 and S4`.
pub(super) fn list(servers: &[usize]) -> String {
    language::list(&names(servers).split(' ').collect::<Vec<_>>())
}
