//! Detects when a client got an answer that the run has proven wrong, such as a confirmation for a write that was later lost. The client
//! can't know that the answer is wrong, so the request would otherwise look like a success.

use experiment::{Experiment, Fate, Receipt, RequestEntry};
use language::tr;
use sim::{Answer, Host, Operation, World};

use crate::names::{Names, is_refused};

/// What is wrong with an answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Harm {
    /// The write's log entry is gone. For a read, this means that the read returned a value from a write whose entry is gone.
    Lost,
    /// The read missed this write, which had completed before the read was sent.
    Stale(Operation),
    /// The write was executed more than once. The value is the number of executions.
    Repeated(usize),
}

impl Harm {
    /// What the run has so far proven to be wrong with a request, if anything.
    pub fn of(receipt: &Receipt, run: &Experiment) -> Option<Harm> {
        if receipt.runs() > 1 {
            return Some(Harm::Repeated(receipt.runs()));
        }
        let (_, answer) = receipt.answer?;
        if is_refused(receipt.operation, answer) {
            return None;
        }
        if !receipt.operation.is_read() {
            return (receipt.fate == Fate::Lost || is_gone(receipt, run.world())).then_some(Harm::Lost);
        }
        if let Some(write) = receipt.missed.or_else(|| missed_lost_write(receipt, run)) {
            return Some(Harm::Stale(write));
        }
        let mut sources = writes(receipt, run).filter(|write| may_explain(write, receipt)).peekable();
        (sources.peek().is_some() && sources.all(|write| is_gone(write, run.world()))).then_some(Harm::Lost)
    }

    /// A label of a few words, such as *✕ lost*.
    pub fn name(self) -> String {
        match self {
            Harm::Lost => tr!("✕ lost"),
            Harm::Stale(_) => tr!("✕ out of date"),
            Harm::Repeated(runs) => format!("✕ {}", tr!("ran {}×", runs)),
        }
    }

    /// For a stale read, the value that it should have returned, as in *x was 8*.
    pub fn truth(self, names: Names<'_>) -> Option<String> {
        let Harm::Stale(Operation::Set { key, value } | Operation::Swap { key, value, .. }) = self else {
            return None;
        };
        let value = names.value(key, value).unwrap_or_else(|| value.to_string());
        Some(tr!("{} was {value}", crate::names::key_name(key)))
    }
}

/// The executed writes to the key that `read` asks for.
fn writes<'a>(read: &'a Receipt, run: &'a Experiment) -> impl DoubleEndedIterator<Item = &'a Receipt> {
    run.chronicle()
        .receipts()
        .filter(|write| write.runs() > 0 && write.operation.key() == read.operation.key())
}

/// Whether the value that `read` returned could have come from `write`.
fn may_explain(write: &Receipt, read: &Receipt) -> bool {
    let is_in_time =
        read.answer.is_some_and(|(answered, _)| write.asked < answered || write.entries.len() > 1);
    is_in_time
        && match write.operation {
            Operation::Set { value, .. } | Operation::Swap { value, .. } => read.value() == Some(value),
            Operation::Add { .. } | Operation::Get { .. } => read.value().is_some(),
        }
}

/// Finds a write that `read` should have seen, but didn't. That write must have completed before the read was sent. Also, every write that
/// could have produced the read's value must have completed before the missed write was sent. This search is needed because
/// `Receipt::missed` only considers what the server has applied, and so overlooks lost writes.
fn missed_lost_write(read: &Receipt, run: &Experiment) -> Option<Operation> {
    if run.judges().violations().is_empty() {
        return None;
    }
    let was_done_before = |write: &Receipt, later: &Receipt| matches!(write.answer, Some((done, answer @ Answer::Done { .. })) if done < later.asked && !is_refused(write.operation, answer));
    let last = writes(read, run).rfind(|write| was_done_before(write, read))?;
    let is_missed =
        writes(read, run).filter(|write| may_explain(write, read)).all(|write| was_done_before(write, last));
    // Don't report anything while automatic client requests are on. Those writes aren't recorded as `Receipt`s, and the read's value may
    // have come from one of them.
    (is_missed && run.world().setup().load_interval.is_none()).then_some(last.operation)
}

/// Whether a write was executed, but the cluster has continued without its entry: either a leader of a later term lacks the entry, or every
/// server lacks it.
fn is_gone(write: &Receipt, world: &World) -> bool {
    let lacks =
        |host: &Host, entry: &RequestEntry| entry.index > host.log().base_index() && !entry.is_in(host);
    let leader = world.leader().and_then(|leader| world.host(leader));
    // While all servers are down, the entry doesn't count as gone, because an operator may still restore a backup.
    let is_running = world.hosts().iter().any(|host| host.server().is_some());
    let is_dropped = |entry: &RequestEntry| {
        leader.is_some_and(|leader| leader.term() > entry.term && lacks(leader, entry))
            || is_running && world.hosts().iter().all(|host| lacks(host, entry))
    };
    write.runs() > 0 && write.entries.iter().filter(|entry| entry.is_executed).all(is_dropped)
}

#[cfg(test)]
mod tests;
