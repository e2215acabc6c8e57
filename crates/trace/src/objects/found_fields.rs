//! Collects the fields of a log, so that a person can say what they mean.

use crate::objects::json;

/// A field in a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FoundField {
    /// Its name, after those of the objects around it: *raft.epoch*.
    pub name: String,
    /// The beginning of its first value, as JSON.
    pub example: String,
    /// What it may mean: one of [`Names::KNOWN`](crate::Names::KNOWN). The reader never relies on that.
    pub likely: Option<&'static str>,
}

/// The fields of the first lines.
#[derive(Default)]
pub(crate) struct FoundFields {
    pub(crate) all: Vec<FoundField>,
    lines: u32,
}

impl FoundFields {
    const MAX: usize = 60;
    const MAX_LINES: u32 = 200;

    /// Notes the fields of the first object in a line.
    pub(crate) fn note(&mut self, line: &str) {
        if self.lines < FoundFields::MAX_LINES
            && let Some(start) = line.find('{')
        {
            self.lines += 1;
            self.add(&line[start..], "", 3);
        }
    }

    fn add(&mut self, object: &str, outer: &str, depth: u8) {
        json::written_fields(object, |word, name, value| {
            if value.starts_with('{') && 1 < depth {
                return self.add(value, &[outer, name, "."].concat(), depth - 1);
            }
            let is_known = self.all.iter().any(|field| field.name.strip_prefix(outer) == Some(name));
            if !is_known && self.all.len() < FoundFields::MAX && !name.is_empty() && value != "null" {
                let likely = likely(word).filter(|_| outer.is_empty() || word != "term");
                self.all.push(FoundField {
                    name: [outer, name].concat(),
                    example: value.chars().take(60).collect(),
                    likely,
                });
            }
        });
    }
}

/// The field that a word usually stands for.
pub(crate) fn likely(word: &str) -> Option<&'static str> {
    Some(match word {
        "server" | "node" | "nodeid" | "serverid" | "peer" | "peerid" | "replica" | "replicaid" | "me"
        | "id" => "server",
        "time" | "ts" | "timestamp" | "@timestamp" => "time",
        "event" | "type" | "rpc" | "kind" => "event",
        "state" | "role" => "state",
        "currentterm" | "term" | "epoch" => "currentTerm",
        "votedfor" | "vote" => "votedFor",
        "commitindex" | "commit" | "committed" => "commitIndex",
        "log" | "entries" => "log",
        "args" | "request" => "args",
        "reply" | "response" => "reply",
        _ => return None,
    })
}
