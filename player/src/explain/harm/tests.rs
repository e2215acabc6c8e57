//! Tests that a client's answer is reported as wrong (as a `Harm`) exactly when the run proves it wrong. The test oracle reads only the raw
//! events. It never reads the outcome (`Fate`) that the run has recorded for a request.

use std::collections::BTreeSet;

use raft::{ClientId, Command, Entry};
use scenario::Scenario;
use sim::EventKind;

use super::*;
use crate::explain::random_runs::{each_step, kind};

/// A request, reconstructed from the raw events.
struct Call {
    client: ClientId,
    serial: u64,
    operation: Operation,
    called: u64,
    answer: Option<(u64, Answer)>,
    executed: Vec<Entry>,
}

impl Call {
    fn is_done_before(&self, event: u64) -> bool {
        self.answer.is_some_and(|(done, answer)| done < event && !is_refused(self.operation, answer))
    }

    /// Whether the request was executed, but the log of `host` has none of the entries that executed the request.
    fn is_missing_on(&self, host: &Host) -> bool {
        let lacks = |entry: &Entry| {
            entry.index >= host.log().base_index() && host.log().term_at(entry.index) != Some(entry.term)
        };
        !self.executed.is_empty() && self.executed.iter().all(lacks)
    }

    fn is_dropped(&self, world: &World) -> bool {
        let leader = world.leader().and_then(|leader| world.host(leader));
        let is_later = |leader: &&Host| self.executed.iter().all(|entry| entry.term < leader.term());
        leader.filter(is_later).is_some_and(|leader| self.is_missing_on(leader))
    }
}

#[derive(Default)]
struct Oracle {
    calls: Vec<Call>,
    /// The indexes in `calls` of the requests whose entries were, at some point, missing from a later leader or from every server.
    dropped: BTreeSet<usize>,
    found: BTreeSet<String>,
}

impl Oracle {
    fn note(&mut self, run: &Experiment) {
        for event in run.happened() {
            let mut calls = self.calls.iter_mut();
            match &event.kind {
                &EventKind::Called { client, serial, operation } if client != World::LOAD => {
                    self.calls.push(Call {
                        client,
                        serial,
                        operation,
                        called: event.step,
                        answer: None,
                        executed: Vec::new(),
                    });
                }
                EventKind::Returned { client, serial, answer, .. } => {
                    if let Some(call) = calls.rfind(|call| (call.client, call.serial) == (*client, *serial)) {
                        call.answer = Some((event.step, *answer));
                    }
                }
                EventKind::Applied {
                    entry: entry @ Entry { command: Command::Client(command), .. },
                    executed: true,
                    ..
                } => {
                    if let Some(call) =
                        calls.rfind(|call| (call.client, call.serial) == (command.client, command.serial))
                        && !call.executed.contains(entry)
                    {
                        call.executed.push(entry.clone());
                    }
                }
                _ => {}
            }
        }
        let world = run.world();
        let is_gone =
            |call: &Call| call.is_dropped(world) || world.hosts().iter().all(|host| call.is_missing_on(host));
        self.dropped.extend((0..self.calls.len()).filter(|place| is_gone(&self.calls[*place])));
    }

    /// Whether a read returned the value of a `set` that another `set` had already overwritten before the read was sent.
    fn is_surely_stale(&self, read: &Call) -> bool {
        let Some((answered, Answer::Done { value })) = read.answer.filter(|_| read.operation.is_read())
        else {
            return false;
        };
        let writes = || {
            self.calls.iter().filter(|call| {
                !call.operation.is_read()
                    && call.operation.key() == read.operation.key()
                    && call.called < answered
            })
        };
        let sets_other = |write: &&Call| matches!(write.operation, Operation::Set { value: own, .. } if Some(own) != value);
        let sources = || writes().filter(|write| !sets_other(write));
        writes().filter(sets_other).any(|newer| {
            newer.is_done_before(read.called)
                && sources().all(|source| source.executed.len() == 1 && source.is_done_before(newer.called))
        })
    }

    fn check(&mut self, run: &Experiment, case: &str) {
        self.note(run);
        for receipt in run.chronicle().receipts() {
            let place = receipt.number as usize - 1;
            let call = &self.calls[place];
            let harm = Harm::of(receipt, run);
            let is_true = match harm {
                Some(Harm::Repeated(runs)) => runs <= call.executed.len(),
                Some(Harm::Lost) if call.operation.is_read() => self
                    .dropped
                    .iter()
                    .any(|write| self.calls[*write].operation.key() == call.operation.key()),
                Some(Harm::Lost) => call.is_done_before(u64::MAX) && self.dropped.contains(&place),
                Some(Harm::Stale(missed)) => {
                    let is_seen =
                        matches!(missed, Operation::Set { value, .. } if receipt.value() == Some(value));
                    !is_seen
                        && self
                            .calls
                            .iter()
                            .any(|write| write.operation == missed && write.is_done_before(call.called))
                }
                None => {
                    let is_lost = call.is_done_before(u64::MAX) && call.is_dropped(run.world());
                    call.executed.len() < 2 && !is_lost && !self.is_surely_stale(call)
                }
            };
            assert!(is_true, "{case}, {:?}: {harm:?} for {receipt:?}", run.moment());
            self.found.extend(harm.map(|harm| kind(&harm)));
        }
    }
}

#[test]
fn in_every_lesson_harm_is_marked_from_its_proof_on_and_never_without() {
    let mut found = BTreeSet::new();
    for lesson in lessons::LESSONS {
        let mut run = Experiment::new(Scenario::parse(lesson.text()).unwrap()).unwrap();
        let mut oracle = Oracle::default();
        run.run(raft::Time::from_micros(600_000_000), 100_000, |run| {
            oracle.check(run, lesson.name);
            run.director().has_ended()
        });
        found.extend(oracle.found);
    }
    assert_eq!(Vec::from_iter(found), ["Lost", "Repeated", "Stale"]);
}

fn check_runs(seeds: std::ops::Range<u64>) {
    let mut found = BTreeSet::new();
    for seed in seeds {
        let mut oracle = Oracle::default();
        each_step(seed, &mut |_, run| oracle.check(run, &format!("seed {seed}")));
        found.extend(oracle.found);
    }
    assert!(!found.is_empty());
}

#[test]
#[ignore = "slow"]
fn so_it_is_in_random_runs_with_flaws() {
    check_runs(0..24);
}

#[test]
#[ignore = "slow"]
fn sweep_so_it_is_in_many_random_runs() {
    check_runs(24..300);
}
