//! The `# focus` comments, which say what the picture of the cluster shows at each step of a lesson.
//! `docs/scenario-language.md` is the reference.
//!
//! Because they are comments, older versions can still read the scenario, and they don't affect a lesson's completion code. A
//! mistake in a `# focus` comment only causes a warning. [`Comments::parse`] reads the comments, and [`Names::in_sentence`]
//! finds names such as *S3* in a step's own text. Nothing else in that text affects the picture. Some names are English, such
//! as *entry 4*, so an author who writes in another language needs a comment for them.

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

/// The prefix of every `# focus` comment.
pub const PREFIX: &str = "# focus ";

/// The placeholder for the number of servers in a group's label.
pub const COUNT: &str = "{count}";

/// The most letters of a label that a narrow phone has room for.
pub const MAX_LABEL: usize = 30;

/// All `# focus` comments of a scenario.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub struct Comments {
    /// The comments that follow a step (a `say`, `ask` or `decide` line), in the order of the text.
    pub of_steps: Vec<Comment>,
    /// Whether the scenario has a `# focus shop` comment, which asks for the ticket shop that some lessons use as their example.
    pub has_shop: bool,
    /// The author's replacements for the fixed words that the page adds, such as *Yes* and *Not quite*.
    pub words: Vec<(Word, String)>,
    /// The mistakes that the parser skipped, each with its line number. [`Comments::warnings`] turns them into messages.
    mistakes: Vec<(u32, Mistake)>,
}

/// A `# focus` comment that follows a step (a `say`, `ask` or `decide` line).
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Comment {
    /// The comment's line number, starting at 1.
    pub line: u32,
    /// The line number of the step that the comment belongs to.
    pub step: u32,
    /// What the comment asks the picture to show.
    pub focus: Focus,
}

/// What a single `# focus` comment asks the picture to show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Focus {
    /// `S2 entry 1, vote`: what to emphasize. This overrides the names in the step's text.
    Subjects(Names, Vec<Keyword>),
    /// `S2 S3: Voted`: a label in the author's own words, and what it points at.
    Label(Vec<Target>, Label),
    /// `group voted S3: {count} voted`: a drawing that illustrates the step's reasoning, with an optional label.
    Mark(Mark, Option<Label>),
    /// `sentence 2 needs logs`: the step's second sentence only makes sense next to the table of logs, so a figure (a captioned
    /// sequence of pictures) may have to omit the sentence. Sentences are counted from 1.
    Sentences(Vec<usize>, Need),
}

/// A label: the text after the colon of a `# focus` comment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Label {
    /// `Some(true)` if the label starts with ✓, and `Some(false)` if it starts with ✕.
    pub sign: Option<bool>,
    /// The text of the label without the sign, in any language.
    pub words: String,
}

/// What a label points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Target {
    /// `S3`: a single server or client.
    One(Actor),
    /// `S1->S2`, with the sender first.
    Message(Actor, Actor),
    /// `100ms` or `150ms..300ms`, which is drawn as a bar.
    Duration(Span),
    /// `cluster`: the whole cluster, for a rule that applies to all servers.
    Cluster,
}

/// A server or a client.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Actor {
    /// `S3`: the server with this ID.
    Server(ServerId),
    /// `leader`: the leader of the latest term.
    Leader,
    /// `candidate`: the candidate of the latest term.
    Candidate,
    /// `C1`: the client with this ID.
    Client(ClientId),
}

/// A drawing that illustrates the reasoning of a step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Mark {
    /// `group voted S3`: an outline around servers.
    Group(Group),
    /// `compare last S1 S3`: a comparison of the same property on two servers.
    Comparison(Compared, [Actor; 2]),
    /// `value S1 x`: the key's value on each server. The named servers stand out.
    Value(Vec<Actor>, Key),
    /// `ghost S3 log 1 2 3`: an imaginary log whose entries have these terms, to compare with the server's real log.
    Ghost(Actor, Vec<Term>),
    /// `ghost S3 before`: the entries that these servers have deleted.
    Deleted(Vec<Actor>),
}

/// What a comparison looks at in each server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Compared {
    /// `last`: the last entry of the server's log (§5.4.1).
    Last,
    /// `entry 2`: the term of this entry (§5.3).
    Entry(u64),
    /// `term`: the server's current term (§5.1).
    Term,
}

impl Comments {
    /// The comments that belong to the step in the given line.
    pub fn of_step(&self, line: u32) -> impl Iterator<Item = &Comment> {
        self.of_steps.iter().filter(move |comment| comment.step == line)
    }
}

impl Actor {
    /// The server that this actor currently refers to, if there is one.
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

    /// The server or client that this actor currently refers to.
    #[must_use]
    pub fn endpoint(self, world: &World) -> Option<Endpoint> {
        match self {
            Actor::Client(client) => Some(Endpoint::Client(client)),
            _ => Some(Endpoint::Server(self.host(world)?.id())),
        }
    }

    /// The servers that `actors` currently refer to.
    #[must_use]
    pub fn servers(actors: &[Actor], world: &World) -> ServerSet {
        actors.iter().filter_map(|actor| actor.host(world)).map(Host::id).collect()
    }
}

#[cfg(test)]
mod tests;
