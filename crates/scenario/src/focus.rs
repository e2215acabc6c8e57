//! The `# focus` comments, which say what the picture of a step shows. `docs/scenario-language.md` is the reference.
//!
//! They are comments, so older versions can still read the scenario, and completion codes don't depend on them. A mistake in one is
//! only a warning. [`Comments::parse`] reads them, and [`Names::in_sentence`] finds the exact names in a step's own text. Nothing
//! else is read from a sentence, so a scenario has the same pictures in every language.

mod group;
mod keywords;
mod mistakes;
mod names;
mod parse;
mod places;

use raft::{ClientId, ServerId, ServerSet, Term};
use sim::{Endpoint, Host, Key, Span, Status, World};

use mistakes::Mistake;

pub use group::{Count, Group, Half, Members};
pub use keywords::{Keyword, Need, Variable, Word};
pub use names::{NamedVariable, Names, Owner};
pub use places::{Placed, placed_in, with_comments};

/// Begins each of these comments.
pub const PREFIX: &str = "# focus ";

/// Stands for the count in the label of a group.
pub const COUNT: &str = "{count}";

/// All `# focus` comments of a scenario.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
#[non_exhaustive]
pub struct Comments {
    /// Those that belong to a step, in the order of the text.
    pub of_steps: Vec<Comment>,
    /// Whether the scenario asks for the ticket shop.
    pub has_shop: bool,
    /// The author's replacements for the words around a question.
    pub words: Vec<(Word, String)>,
    /// What was ignored, each with its line. [`Comments::warnings`] puts it into words.
    mistakes: Vec<(u32, Mistake)>,
}

/// A comment after a step.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Comment {
    /// Its line, from 1.
    pub line: u32,
    /// The line of its step.
    pub step: u32,
    /// What it asks for.
    pub focus: Focus,
}

/// What one comment asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Focus {
    /// `S2 entry 1, vote`: what to emphasize, instead of what the sentence names.
    Subjects(Names, Vec<Keyword>),
    /// `S2 S3: Voted`: the author's words.
    Label(Vec<Target>, Label),
    /// `group voted S3: {count} voted`: a drawing of the step's argument.
    Mark(Mark, Option<Label>),
    /// `sentence 2 needs logs`: sentences of the step, counted from 1, that a figure may have to leave out.
    Sentences(Vec<usize>, Need),
}

/// The text after the colon.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Label {
    /// True after ✓, and false after ✕.
    pub sign: Option<bool>,
    /// The rest, in any language.
    pub words: String,
}

/// What a label points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Target {
    /// `S3`
    One(Actor),
    /// `S1->S2`, with the sender first.
    Message(Actor, Actor),
    /// `100ms` or `150ms..300ms`, which is drawn as a bar.
    Duration(Span),
    /// `cluster`, for a rule of all servers.
    Cluster,
}

/// A server or a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Actor {
    /// `S3`
    Server(ServerId),
    /// `leader`: the leader of the latest term.
    Leader,
    /// `candidate`: the candidate of the latest term.
    Candidate,
    /// `C1`
    Client(ClientId),
}

/// A drawing of an argument.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Mark {
    /// `group voted S3`: an outline around servers.
    Group(Group),
    /// `compare last S1 S3`
    Comparison(Compared, [Actor; 2]),
    /// `value S1 x`: the key's value on each server. The named servers stand out.
    Value(Vec<Actor>, Key),
    /// `ghost S3 log 1 2 3`: a log with these terms, to compare with that of the server.
    Ghost(Actor, Vec<Term>),
    /// `ghost S3 before`: the entries that these servers have deleted.
    Deleted(Vec<Actor>),
}

/// What a comparison looks at in each server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Compared {
    /// `last`: the end of its log (§5.4.1).
    Last,
    /// `entry 2`: the term of this entry (§5.3).
    Entry(u64),
    /// `term`: its current term (§5.1).
    Term,
}

impl Comments {
    /// The comments after the step in a line.
    pub fn of_step(&self, line: u32) -> impl Iterator<Item = &Comment> {
        self.of_steps.iter().filter(move |comment| comment.step == line)
    }
}

impl Actor {
    /// The server that it stands for at this moment, if there is one.
    #[must_use]
    pub fn host(self, world: &World) -> Option<&Host> {
        match self {
            Actor::Server(server) => world.host(server),
            Actor::Leader => world.host(world.leader()?),
            Actor::Candidate => {
                let candidates = world.hosts().iter().filter(|host| host.status() == Status::Candidate);
                candidates.max_by_key(|host| host.term())
            }
            Actor::Client(_) => None,
        }
    }

    /// The server or the client that it stands for at this moment.
    #[must_use]
    pub fn endpoint(self, world: &World) -> Option<Endpoint> {
        match self {
            Actor::Client(client) => Some(Endpoint::Client(client)),
            _ => Some(Endpoint::Server(self.host(world)?.id())),
        }
    }

    /// The servers that some actors stand for at this moment.
    #[must_use]
    pub fn servers(actors: &[Actor], world: &World) -> ServerSet {
        actors.iter().filter_map(|actor| actor.host(world)).map(Host::id).collect()
    }
}

#[cfg(test)]
mod tests;
