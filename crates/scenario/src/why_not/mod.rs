//! Answers to *why not?* questions, from the current state of the world.
//!
//! The first sentence of an answer gives the deciding reason. The other sentences give the obstacles that would remain without
//! that reason.

mod answers;
mod commits;
mod elections;
mod facts;
mod fate;
mod prediction;

use std::fmt;

use check::Judges;
use language::{tr, translated};
use raft::{ClientId, LogIndex, Rule, ServerId};
use sim::World;

pub use prediction::Prediction;

use crate::narrate::{Sentence, Source, client_name, plain};

/// A question about why something isn't the case. `Display` formats it as a sentence, such as *Why isn't S3 the leader?*
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Question {
    /// Why isn't a server the leader?
    Leads(ServerId),
    /// Why doesn't a server start an election?
    Stands(ServerId),
    /// Why isn't a server's entry at an index committed?
    Commits(ServerId, LogIndex),
    /// Why is a client still waiting for its answer?
    Answers(ClientId),
}

/// The maximum number of sentences in an answer.
const MAX_SENTENCES: usize = 5;

/// Answers a question in one to five sentences, starting with the deciding reason. If the question's premise is wrong, the
/// answer is a single sentence that says so.
#[must_use]
pub fn why_not(world: &World, question: Question) -> Vec<Sentence> {
    answer(world, None, question)
}

/// Answers a question like [`why_not`], but also uses the history that the property checkers (`judges`) have recorded. For
/// example, an entry is still reported as committed after all servers that knew this have crashed.
#[must_use]
pub fn why_not_after(world: &World, judges: &Judges, question: Question) -> Vec<Sentence> {
    answer(world, Some(judges), question)
}

fn answer(world: &World, judges: Option<&Judges>, question: Question) -> Vec<Sentence> {
    if let Question::Commits(_, LogIndex::ZERO) = question {
        return vec![plain(translated("There is no entry 0: every log starts with entry 1"), "")];
    }
    let server = match question {
        Question::Leads(server) | Question::Stands(server) | Question::Commits(server, _) => Some(server),
        Question::Answers(_) => None,
    };
    if let Some(server) = server.filter(|server| world.host(*server).is_none()) {
        return vec![plain(tr!("There is no {server} in this cluster"), "")];
    }
    let mut sentences = match question {
        Question::Leads(server) => elections::why_no_leader(world, server),
        Question::Stands(server) => elections::why_no_candidate(world, server),
        Question::Commits(server, index) => commits::why_not_committed(world, judges, server, index),
        Question::Answers(client) => answers::why_not_answered(world, judges, client),
    };
    sentences.truncate(MAX_SENTENCES);
    if world.has_new_cluster() {
        warn_of_two_clusters(&mut sentences);
    }
    sentences
}

/// Adjusts an answer for a run in which a server was forced to start a new cluster without a majority. Drops the predictions that rely on
/// Raft's guarantees, and adds a warning.
fn warn_of_two_clusters(sentences: &mut Vec<Sentence>) {
    use Prediction::*;
    sentences.truncate(MAX_SENTENCES - 1);
    for sentence in sentences.iter_mut() {
        sentence.predictions.retain(|prediction| {
            !matches!(
                prediction,
                Stays { .. }
                    | NextLeaderHas { .. }
                    | NoLeaderHas { .. }
                    | Replaces { .. }
                    | LeadsAlone { .. }
                    | Needs { .. }
                    | NeedsBoth { .. }
                    | CommitsWith { .. }
            )
        });
    }
    let detail = translated(
        "If servers of the old one still run, they can use the same terms and entry numbers. Then Raft's guarantees don't \
                  hold, and these reasons may not either.",
    );
    sentences.push(plain(translated("A new cluster was started without a majority"), detail));
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&match *self {
            Question::Leads(server) => tr!("Why isn't {server} the leader?"),
            Question::Stands(server) => tr!("Why doesn't {server} start an election?"),
            Question::Commits(server, index) => tr!("Why hasn't {server} marked entry {index} as committed?"),
            Question::Answers(client) => tr!("Why is {} still waiting?", client_name(client)),
        })
    }
}

/// Builds a sentence that cites `rule` and its section as the source.
fn because(rule: Rule, headline: impl Into<String>, detail: impl Into<String>) -> Sentence {
    let source = Source { section: rule.section(), rule: rule.name() };
    Sentence { source: Some(source), ..plain(headline, detail) }
}
