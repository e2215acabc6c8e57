//! The ready-made questions that a step of a figure (a recorded run with captions) can ask. They are generated from the differences between
//! the step and the next step. In the exported scenario, a `decide` line determines the answer.

use experiment::{Fate, Receipt};
use scenario::{Condition, Decision, Measure, Quantity, QuizQuestion, ServerFact, Traits, Who};
use sim::Status;

use crate::features::prelude::*;

/// A question about the next step.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Question {
    /// A single word that identifies the question in the author's saved edits. The word is the same in all languages.
    pub(super) key: String,
    pub(super) text: String,
    pub(super) choices: Vec<(Condition, String)>,
    pub(super) decision: Decision,
    /// The answer that the run will produce. It is shown to the author.
    pub(super) answer: String,
    /// The explanation of the answer, for the reader. A generated explanation is only true while no Raft rule is switched off.
    pub(super) reason: String,
}

impl Question {
    fn new(key: String, text: String, decision: Decision, answer: String, reason: String) -> Question {
        Question { key, text, choices: Vec::new(), decision, answer, reason }
    }

    /// Whether `asked` is the same question as this one, ignoring the wording.
    pub(super) fn is(&self, asked: &QuizQuestion) -> bool {
        self.decision == asked.decision.1
            && self.choices.iter().map(|choice| &choice.0).eq(asked.choices.iter().map(|choice| &choice.0))
    }
}

/// Generates questions about what happens between the simulation state `before` and the current moment of `run`. The most instructive
/// question comes first.
pub(super) fn between(before: &World, run: &Experiment) -> Vec<Question> {
    const MAX_WRITES: usize = 2;
    // Select the client requests whose outcome has changed since `before`. Also select requests with a committed entry, because at the
    // moment of the commit the client hasn't received its answer yet.
    let is_news = |receipt: &&Receipt| {
        receipt.changed > Moment::of(before) || receipt.entries.iter().any(|entry| entry.is_committed)
    };
    let receipts = run.chronicle().receipts().rev().filter(is_news);
    let (overwritten, others): (Vec<_>, Vec<_>) =
        receipts.partition(|receipt| receipt.fate == Fate::Overwritten);
    let fates = overwritten
        .into_iter()
        .chain(others)
        .filter_map(|receipt| fate(receipt, before, run))
        .take(MAX_WRITES);
    // Prefer the leader with the lowest term, because it is the most out of date.
    let oldest =
        before.hosts().iter().filter(|host| host.status() == Status::Leader).min_by_key(|host| host.term());
    let hosts =
        oldest.into_iter().chain(before.hosts()).filter_map(|old| Some((old, run.world().host(old.id())?)));
    let mut hosts = hosts.filter(|(_, new)| new.server().is_some());
    let value = hosts.clone().find_map(|(old, new)| value(old, new, run));
    fates
        .chain(leaders(before, run.world()))
        .chain(value.or_else(|| hosts.find_map(|(old, new)| term(old, new))))
        .collect()
}

/// Generates a question about what becomes of a write. The choices are conditions on the state of a single server, the one that accepted
/// the write. Returns `None` if that server's state doesn't reflect the write's real outcome.
fn fate(receipt: &Receipt, before: &World, run: &Experiment) -> Option<Question> {
    let (&[entry], server) = (&receipt.entries[..], receipt.server) else { return None };
    let (host, index, term) = (run.world().host(server)?, entry.index, entry.term);
    let has = format!("{server} entry {index} term {term}");
    let is_open = !entry.is_committed && entry.is_in(host);
    let all = [
        (format!("{has} and {server} commit >= {index}"), tr!("Committed"), entry.is_committed),
        (format!("not {has}"), tr!("Overwritten"), receipt.fate == Fate::Overwritten),
        (format!("{has} and {server} commit < {index}"), tr!("Neither yet"), is_open),
    ];
    let (mut choices, mut answer) = (Vec::new(), None);
    for (condition, words, is_true) in all {
        let condition = Condition::parse(&condition).ok()?;
        if run.director().holds(&condition, run.world(), run.judges()) != is_true {
            return None;
        }
        answer = answer.or(is_true.then(|| words.clone()));
        choices.push((condition, words));
    }
    let was_committed = before.hosts().iter().any(|old| entry.is_in(old) && index <= old.last_commit_index());
    let text = tr!("What becomes of {}?", text::operation(receipt.operation));
    let reason = if entry.is_committed {
        tr!("It has reached a majority, and a leader has committed it.")
    } else if is_open {
        tr!("It is in the log of {server}, but no leader has committed it yet.")
    } else {
        tr!("It was never committed, so the log of a newer leader replaces it.")
    };
    let question =
        Question::new(format!("write-{}", receipt.number), text, Decision::Choice, answer?, reason);
    (!was_committed).then_some(Question { choices, ..question })
}

fn leaders(before: &World, after: &World) -> Option<Question> {
    let [old, new] =
        [before, after].map(|world| world.servers_where(&|host| host.status() == Status::Leader));
    let leads = Traits::Are(vec![(false, ServerFact::Leads(None))]);
    let (text, decision, answer) = match new.len() {
        0 => (tr!("Who will lead?"), Decision::Server(leads), tr!("None")),
        1 => (tr!("Who will lead?"), Decision::Server(leads), text::servers(new)),
        count => (
            tr!("How many servers will think that they lead?"),
            Decision::Number(Quantity::HowMany(leads)),
            count.to_string(),
        ),
    };
    let reason = if 1 < new.len() {
        tr!("An old leader hasn't heard of the newer term yet.")
    } else {
        tr!("A server needs the votes of a majority to lead, and steps down when it hears of a newer term.")
    };
    // Skip the question if the next leader isn't in the cluster yet when the question is asked, because the reader couldn't choose that
    // server.
    (old != new && new.iter().all(|server| before.host(server).is_some()))
        .then(|| Question::new("leader".to_owned(), text, decision, answer, reason))
}

fn value(old: &Host, new: &Host, run: &Experiment) -> Option<Question> {
    let mut keys = run.chronicle().receipts().rev().map(|receipt| receipt.operation.key());
    let (server, key) = (new.id(), keys.find(|key| old.key_value().get(*key) != new.key_value().get(*key))?);
    let (decision, answer) =
        (Decision::Number(Quantity::Value(Who::Server(server), key)), new.key_value().get(key)?);
    Some(Question::new(
        format!("value-{server}-{key}"),
        tr!("What will {key} be on {server}?"),
        decision,
        answer.to_string(),
        tr!("A server applies a write only when it knows that the write is committed."),
    ))
}

fn term(old: &Host, new: &Host) -> Option<Question> {
    let server = new.id();
    let (text, decision) = (
        tr!("Which term will {server} be in?"),
        Decision::Number(Quantity::Server(Who::Server(server), Measure::Term)),
    );
    let reason = tr!("Each election has a new term, and a server adopts a higher term when it hears of one.");
    (old.term() != new.term())
        .then(|| Question::new(format!("term-{server}"), text, decision, new.term().to_string(), reason))
}
