//! What a step names. That is the focus of its picture.
//!
//! It comes from the step's `# focus` comments and from the exact names in its sentence (`scenario::focus`). `step` finds those
//! texts, `pointers` gives the variables their values, and `argument` works out the marks.

pub mod argument;
pub(super) mod pointers;
pub(super) mod step;

use raft::{ClientId, ServerSet};
use scenario::focus::{self, Actor, Comment, Focus, Keyword, Label, Mark, Names, Owner, Variable};
use sim::{Endpoint, Span, World};

use crate::servers::all_servers;
use pointers::NamedIndex;

/// What a step names.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Named {
    /// The servers, as in *S7*.
    pub servers: ServerSet,
    /// The entries, as in *entry 10* or *entries 2 to 4*: in the logs of the servers that the same text names, or else in all.
    pub entries: Vec<(ServerSet, u64)>,
    /// The entries that it names by the labels of their cells, as in *x = 1*.
    pub commands: Vec<String>,
    /// The variables of the paper, as in *S2's commitIndex*.
    variables: Vec<NamedIndex>,
    /// The messages of the paper, such as *RequestVote*.
    pub messages: Vec<&'static str>,
    /// The clients, as in *client 2*.
    pub clients: Vec<ClientId>,
    /// The keywords of its comments.
    pub keywords: Vec<Keyword>,
    /// The labels that its author has written.
    pub callouts: Vec<Callout>,
    marks: Vec<(Mark, Option<Label>)>,
    /// Whether a comment says what to draw. Otherwise the picture shows what has happened since the previous step.
    pub has_focus: bool,
    /// The settings that `option` lines have changed since the previous step.
    changed_settings: Vec<Keyword>,
}

/// A label whose words the author has written, as in `# focus S3: Lies`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Callout {
    /// What it points at.
    pub target: Target,
    /// Its sign and its words, not yet translated.
    pub label: Label,
}

/// What a [`Callout`] points at in this run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// A server or a client.
    One(Endpoint),
    /// A message.
    Message {
        /// The sender.
        from: Endpoint,
        /// The receiver.
        to: Endpoint,
    },
    /// A bar below the cluster.
    Duration(Span),
    /// A note below the cluster.
    Cluster,
}

impl Named {
    /// A focus with only these keywords.
    pub fn about(keywords: &[Keyword]) -> Named {
        Named { keywords: keywords.to_vec(), ..Named::default() }
    }

    /// Whether one of its comments has a keyword.
    pub fn has(&self, keyword: Keyword) -> bool {
        self.keywords.contains(&keyword)
    }

    /// Whether it asks for a setting, such as `election-timeout`, or follows a line that changes it.
    pub fn asks_for(&self, setting: Keyword) -> bool {
        self.has(setting) || self.changed_settings.contains(&setting)
    }

    /// Whether it names a variable of the paper.
    pub fn has_variable(&self, variable: Variable) -> bool {
        self.variables.iter().any(|named| named.variable() == variable)
    }

    /// Whether the picture is to show what has happened, because the step asks for nothing else.
    pub fn leaves_choice_to_run(&self) -> bool {
        !self.has_focus && self.keywords.is_empty() && self.variables.is_empty()
    }

    /// Adds what a step names. Names in its comments replace those in its sentence, except for the servers.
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

    /// A value has no room for words, so its label stands at the named servers.
    fn add_mark(&mut self, mark: &Mark, label: Option<&Label>, world: &World) {
        if let (Mark::Value(actors, _), Some(label)) = (mark, label) {
            let targets: Vec<_> = actors.iter().map(|actor: &Actor| focus::Target::One(*actor)).collect();
            self.add_callouts(&targets, label, world);
        }
        self.marks.push((mark.clone(), label.cloned()));
    }
}
