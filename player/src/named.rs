//! Finds the servers, entries and other things that a lesson step mentions. The picture of the cluster focuses on them.
//!
//! The mentions come from the step's `# focus` comments and from exact names in its sentence (`scenario::focus`). The `step` module
//! finds those texts, `pointers` looks up the values of variables, and `argument` computes the annotations that illustrate the step.

pub mod argument;
pub(super) mod pointers;
pub(super) mod step;

use raft::{ClientId, ServerSet};
use scenario::focus::{self, Actor, Comment, Focus, Keyword, Label, Mark, Names, Owner, Variable};
use sim::{Endpoint, Span, World};

use crate::servers::all_servers;
use pointers::NamedIndex;

/// The servers, entries and other things that a lesson step mentions.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Named {
    /// The servers that the step mentions, as in *S7*.
    pub servers: ServerSet,
    /// The indexes of the entries that the step mentions, as in *entry 10* or *entries 2 to 4*. Each index comes with the servers whose
    /// logs are meant: the servers that the same text mentions, or else all servers.
    pub entries: Vec<(ServerSet, u64)>,
    /// The entries that the step mentions by the label of their log cell, as in *x = 1*.
    pub commands: Vec<String>,
    /// The Raft variables that the step mentions, as in *S2's commitIndex*.
    variables: Vec<NamedIndex>,
    /// The Raft message types that the step mentions, such as *RequestVote*.
    pub messages: Vec<&'static str>,
    /// The clients that the step mentions, as in *client 2*.
    pub clients: Vec<ClientId>,
    /// The keywords in the step's `# focus` comments.
    pub keywords: Vec<Keyword>,
    /// The labels that the author has written for the step.
    pub callouts: Vec<Callout>,
    marks: Vec<(Mark, Option<Label>)>,
    /// Whether a `# focus` comment says what to draw. Otherwise the picture shows what has happened since the previous step.
    pub has_focus: bool,
    /// The settings that `option` lines have changed since the previous step.
    changed_settings: Vec<Keyword>,
}

/// A label whose words the author has written, as in `# focus S3: Lies`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Callout {
    /// What the label points at.
    pub target: Target,
    /// The label's text, not yet translated, and its leading ✓ or ✕ if it has one.
    pub label: Label,
}

/// What a [`Callout`] points at in this run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// A server or a client.
    One(Endpoint),
    /// A message between two endpoints.
    Message {
        /// The sender.
        from: Endpoint,
        /// The receiver.
        to: Endpoint,
    },
    /// A time span, drawn as a bar below the cluster.
    Duration(Span),
    /// The whole cluster. The label is drawn as a note below the cluster.
    Cluster,
}

impl Named {
    /// Creates a `Named` that contains only these keywords.
    pub fn about(keywords: &[Keyword]) -> Named {
        Named { keywords: keywords.to_vec(), ..Named::default() }
    }

    /// Whether one of the step's `# focus` comments contains `keyword`.
    pub fn has(&self, keyword: Keyword) -> bool {
        self.keywords.contains(&keyword)
    }

    /// Whether the step should show a setting such as `election-timeout`, either because a comment names the setting or because a line
    /// just before the step changed it.
    pub fn asks_for(&self, setting: Keyword) -> bool {
        self.has(setting) || self.changed_settings.contains(&setting)
    }

    /// Whether the step mentions this Raft variable.
    pub fn has_variable(&self, variable: Variable) -> bool {
        self.variables.iter().any(|named| named.variable() == variable)
    }

    /// Whether the step doesn't say what the picture should show. In that case, the picture shows what has happened in the run.
    pub fn leaves_choice_to_run(&self) -> bool {
        !self.has_focus && self.keywords.is_empty() && self.variables.is_empty()
    }

    /// Adds the servers, entries and other things that a step mentions. If the step's `# focus` comments name anything, only server names
    /// are taken from its sentence.
    fn add_step(&mut self, sentence: &str, comments: &[&Comment], world: &World) {
        let in_sentence = Names::in_sentence(sentence);
        let mut in_comments = Vec::new();
        for comment in comments {
            match &comment.focus {
                Focus::Subjects(names, keywords) => {
                    in_comments.push(names);
                    self.keywords.extend(keywords);
                }
                Focus::Label(targets, label) => self.add_callouts(targets, label, world),
                Focus::Mark(mark, label) => self.add_mark(mark, label.as_ref(), world),
                _ => {}
            }
            self.has_focus |= !matches!(comment.focus, Focus::Sentences(..));
        }
        let texts = if in_comments.is_empty() { vec![&in_sentence] } else { in_comments };
        let all = all_servers(world);
        let nearby = texts
            .iter()
            .fold(ServerSet::EMPTY, |nearby, names| nearby.union(names.servers))
            .intersection(all);
        for names in texts {
            let own = names.servers.intersection(all);
            let holders = [own, nearby].into_iter().find(|servers| !servers.is_empty()).unwrap_or(all);
            let holders_of = |owner| match owner {
                Owner::Servers(servers) => servers,
                Owner::Leader => world.leader().into_iter().collect(),
                Owner::All => all,
                _ => holders,
            };
            self.entries.extend(names.entries.iter().map(|(owner, index)| (holders_of(*owner), *index)));
            self.variables.extend(names.variables.iter().map(|variable| NamedIndex::new(*variable, nearby)));
            self.commands.extend_from_slice(&names.commands);
            self.messages.extend(&names.messages);
            self.clients.extend(&names.clients);
        }
        self.servers = self.servers.union(nearby).union(in_sentence.servers.intersection(all));
    }

    fn add_callouts(&mut self, targets: &[focus::Target], label: &Label, world: &World) {
        let callout = |target: &focus::Target| {
            let target = match *target {
                focus::Target::One(actor) => Target::One(actor.endpoint(world)?),
                focus::Target::Message(from, to) => {
                    Target::Message { from: from.endpoint(world)?, to: to.endpoint(world)? }
                }
                focus::Target::Duration(span) => Target::Duration(span),
                _ => Target::Cluster,
            };
            Some(Callout { target, label: label.clone() })
        };
        self.callouts.extend(targets.iter().filter_map(callout));
    }

    /// Adds an annotation from a `# focus` comment. A `Mark::Value` annotation has no room for a label, so its label is instead attached to
    /// each server that the annotation names.
    fn add_mark(&mut self, mark: &Mark, label: Option<&Label>, world: &World) {
        if let (Mark::Value(actors, _), Some(label)) = (mark, label) {
            let targets: Vec<_> = actors.iter().map(|actor: &Actor| focus::Target::One(*actor)).collect();
            self.add_callouts(&targets, label, world);
        }
        self.marks.push((mark.clone(), label.cloned()));
    }
}
