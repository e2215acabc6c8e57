//! Sentences about events.
//!
//! A headline is a few words without a full stop. A detail consists of complete sentences. In a detail, the word *it* refers to
//! the server that the headline is about.

mod actions;
mod contradiction;
mod elections;
mod flaws;
mod gaps;
mod interception;
mod lines;
mod membership;
mod mistakes;
mod reads;
mod reasons;
mod refusals;
mod remarks;
mod replication;
mod settings;
mod snapshots;
mod suspicions;
mod topic;
mod verdicts;
mod weight;
pub(crate) mod words;

use language::{tr, translated};
use raft::{ClientId, ServerId, Term};
use sim::{Answer, Endpoint, Event, EventKind, LossCause, MessageId, Operation, Packet};

use crate::Prediction;
use crate::servers::{OTHER_CLUSTER, describe_fault};
pub use contradiction::{narrate_contradiction, narrate_exchange};
pub use flaws::{flaw_does, rule_broken_by};
pub use gaps::narrate_gap;
pub use lines::{narrate_failure, narrate_line};
pub use membership::requested_change;
pub(crate) use mistakes::link_mistakes;
pub use mistakes::narrate_mistake;
pub(crate) use reasons::narrate_reason;
pub use refusals::{narrate_change_refusal, narrate_refusal, narrate_transfer_refusal};
pub use remarks::{Remark, Remarks};
pub use suspicions::narrate_suspicion;
pub use topic::Topic;
pub(crate) use verdicts::{narrate_clash, narrate_unreachable};
pub use verdicts::{narrate_misplaced, narrate_verdict};
pub use weight::{Weight, weigh};
pub use words::{client_name, range as entry_range};
use words::{client_subject, operation_phrase};

/// The description of an event: a headline, a detail, and the rule behind them.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sentence {
    /// What happened, in a few words: *S3 refuses to vote for S5 in term 4*.
    pub headline: String,
    /// Why it happened, including the numbers that decided the outcome. Empty if there is nothing to add.
    pub detail: String,
    /// Where the paper states the rule.
    pub source: Option<Source>,
    /// The server that the sentence is about.
    pub server: Option<ServerId>,
    /// The term that the event belongs to.
    pub term: Option<Term>,
    /// How important the sentence is.
    pub weight: Weight,
    /// What the sentence claims about the future. Only answers to *why not?* questions have predictions.
    pub predictions: Vec<Prediction>,
}

impl Sentence {
    /// Adds predictions.
    #[must_use]
    pub(crate) fn predicting(mut self, predictions: impl IntoIterator<Item = Prediction>) -> Sentence {
        self.predictions.extend(predictions);
        self
    }
}

/// Where the paper or the thesis states a rule. Both fields are in English, and the code that displays them translates them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Source {
    /// The section of the paper: *§5.4.1*.
    pub section: &'static str,
    /// The rule's name: *RequestVote 2*.
    pub rule: &'static str,
}

impl Sentence {
    /// Whether the sentence is about something that happens all the time, like a heartbeat.
    #[must_use]
    pub fn is_routine(&self) -> bool {
        self.weight == Weight::Routine
    }
}

/// The sentence for an event. Low-level events have none.
#[must_use]
pub fn narrate(event: &Event) -> Option<Sentence> {
    let weight = weigh(event)?;
    let sentence = match &event.kind {
        EventKind::Explained { server, reason } => narrate_reason(*server, reason),
        EventKind::Acted(action) => actions::describe(action),
        EventKind::Lost { packet, cause, id } => narrate_loss(*id, packet, *cause)?,
        EventKind::Intercepted { id, packet, how } => interception::describe(*id, packet, *how),
        EventKind::Called { client, serial, operation } => plain(
            tr!("{} asks to {}", client_subject(*client), operation_phrase(*operation)),
            tr!("This is request {serial}."),
        ),
        // Only the verdict names the line, because a log can consist of several files.
        EventKind::Mistook { server, mistake, .. } => narrate_mistake(*server, *mistake),
        EventKind::GaveUp { client, serial, operation } => narrate_giving_up(*client, *serial, *operation),
        EventKind::Returned { client, answer: Answer::NoSession, .. } => plain(
            tr!("{} is told that it has no session", client_subject(*client)),
            translated("Its session has expired or was never opened, so this attempt had no effect."),
        ),
        EventKind::Returned { client, serial, answer: Answer::Refused, .. } => plain(
            tr!("{} is told that nothing has changed", client_subject(*client)),
            tr!("This answers request {serial}."),
        ),
        EventKind::Returned { client, serial, operation, answer: Answer::Done { value } } => {
            narrate_answer(*client, *serial, *operation, *value)
        }
        EventKind::Returned { client, serial, answer: Answer::Accepted, .. } => plain(
            tr!("{} is told that it's done", client_subject(*client)),
            tr!("This answers request {serial}."),
        ),
        other => {
            let (server, headline, detail) = describe_fault(other)?;
            Sentence { server: Some(server), ..plain(headline, detail) }
        }
    };
    Some(Sentence { weight, ..sentence })
}

fn narrate_loss(MessageId(id): MessageId, packet: &Packet, cause: LossCause) -> Option<Sentence> {
    let detail = match cause {
        // The `drop` action has its own sentence, so the loss of the message needs none.
        LossCause::Dropped => return None,
        LossCause::ReceiverCrashed => translated("The receiver has crashed."),
        LossCause::LinkCut => translated("The link is cut."),
        LossCause::Chance => translated("The link drops some messages at random."),
        LossCause::OtherCluster => translated(OTHER_CLUSTER),
        LossCause::Intercepted => translated("A rule drops all messages of this kind."),
    };
    let server = match packet.to() {
        Endpoint::Server(server) => Some(server),
        Endpoint::Client(_) => None,
    };
    let message = server.map_or_else(|| tr!("Message {id}"), |to| tr!("Message {id} for {to}"));
    let headline =
        if cause == LossCause::OtherCluster { tr!("{message} is refused") } else { tr!("{message} is lost") };
    Some(Sentence { server, ..plain(headline, detail) })
}

fn narrate_answer(client: ClientId, serial: u64, operation: Operation, value: Option<i64>) -> Sentence {
    let key = operation.key();
    let name = client_subject(client);
    if operation.is_read() {
        let headline = match value {
            Some(value) => tr!("{name} reads {key} = {value}"),
            None => tr!("{name} reads {key} and finds no value"),
        };
        return plain(headline, tr!("This answers request {serial}."));
    }
    let change = match (operation, value) {
        (Operation::Add { .. }, Some(value)) => tr!("It changed {key} to {value}."),
        (_, Some(value)) => tr!("Before, {key} was {value}."),
        (_, None) => tr!("Before, {key} had no value."),
    };
    match operation {
        Operation::Swap { expected, .. } if value != Some(expected) => plain(
            tr!("{name} gets its answer: nothing has changed"),
            tr!("Request {serial} had no effect. {change}"),
        ),
        _ => plain(tr!("{name} gets its answer: done"), tr!("Request {serial} took effect. {change}")),
    }
}

fn narrate_giving_up(client: ClientId, serial: u64, operation: Operation) -> Sentence {
    let detail = if operation.is_read() {
        tr!("Request {serial} got no answer.")
    } else {
        tr!("Request {serial} got no answer, but may still take effect.")
    };
    plain(tr!("{} gives up trying to {}", client_subject(client), operation_phrase(operation)), detail)
}

/// A sentence without source, server or term.
pub(crate) fn plain(headline: impl Into<String>, detail: impl Into<String>) -> Sentence {
    let (headline, detail) = (headline.into(), detail.into());
    let predictions = Vec::new();
    Sentence { headline, detail, source: None, server: None, term: None, weight: Weight::Minor, predictions }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft::{LogIndex, Membership, Reason, Refusal, ServerSet, Time};
    use sim::{Action, ServerAction};

    fn check(kind: EventKind, headline: &str, detail: &str, source: Option<(&str, &str)>) {
        let sentence = narrate(&Event { at: Time::ZERO, step: 1, kind }).expect(headline);
        assert_eq!((sentence.headline.as_str(), sentence.detail.as_str()), (headline, detail));
        assert_eq!(sentence.source.map(|source| (source.section, source.rule)), source);
    }

    const S3: ServerId = ServerId::new(3);
    const S5: ServerId = ServerId::new(5);

    #[test]
    fn a_refused_vote_shows_the_numbers_that_decided_it() {
        let because = Refusal::LogBehind {
            own_index: LogIndex(5),
            own_term: Term(3),
            their_index: LogIndex(3),
            their_term: Term(2),
        };
        let reason = Reason::RefusedVote { candidate: S5, term: Term(4), because, pre_vote: false };
        check(
            EventKind::Explained { server: S3, reason },
            "S3 refuses to vote for S5 in term 4",
            "Its last entry (index 5, term 3) is newer than S5's (index 3, term 2). A leader must have every committed entry.",
            Some(("§5.4.1", "RequestVote 2")),
        );
    }

    #[test]
    fn a_commit_names_the_servers_that_hold_the_entry() {
        let holders = [ServerId::new(2), S3, ServerId::new(4)].into_iter().collect();
        let committed = |entry_term| Reason::Committed {
            index: LogIndex(4),
            entry_term: Term(entry_term),
            term: Term(3),
            holders,
            of: 5,
            membership: Membership::of(ServerSet::first(5)),
        };
        for (entry_term, whose) in [
            (3, "The entry is from its own term, 3"),
            (2, "The entry is from term 2, not from its own term 3, but it ignores that"),
        ] {
            check(
                EventKind::Explained { server: S3, reason: committed(entry_term) },
                "S3 commits entry 4",
                &format!("As far as it knows, S2, S3 and S4 have it: 3 of 5, a majority. {whose}."),
                Some(("§5.4.2", "Leaders 4")),
            );
        }
    }

    #[test]
    fn a_vote_says_how_the_candidates_log_compares() {
        let vote = |up_to_date, pre_vote| EventKind::Explained {
            server: S3,
            reason: Reason::GrantedVote { candidate: S5, term: Term(4), up_to_date, pre_vote },
        };
        let source = Some(("§5.2", "RequestVote 2"));
        check(
            vote(true, false),
            "S3 votes for S5 in term 4",
            "It has no record of another vote in this term, and S5's log is at least as up-to-date as its own.",
            source,
        );
        check(
            vote(false, false),
            "S3 votes for S5 in term 4",
            "It has no record of another vote in this term. S5's log is less up-to-date than its own, but it ignores that.",
            source,
        );
        check(
            vote(true, true),
            "S3 would vote for S5 in term 4",
            "It doesn't hear from a leader, and S5's log is at least as up-to-date as its own. A pre-vote is not binding.",
            Some(("thesis 9.6", "Pre-Vote")),
        );
    }

    #[test]
    fn a_crash_says_what_the_server_keeps() {
        check(
            EventKind::Acted(Action::Server(S3, ServerAction::Crash)),
            "S3 crashes",
            "It keeps the term, vote and log that are on its disk. Its commit index and timers are lost.",
            None,
        );
    }
}
