use sim::EventKind;

use super::*;
use crate::explain::random_runs::{after, each_step};

fn since(first_event: u64, run: &Experiment) -> Marks<'_> {
    Marks { run, first_event, is_told: true, votes: Votes::New }
}

/// Checks the marks at each step of a random run. Returns the number of deleted entries and the number of refusals that occurred.
fn check_run(seed: u64) -> [usize; 2] {
    let mut seen = [0; 2];
    each_step(seed, &mut |before, run| {
        let marks = since(run.moment().events, run);
        for (old, host) in before.hosts().iter().zip(run.world().hosts()) {
            let is_lost = |entry: &&Entry| {
                entry.index > host.log().base_index() && host.log().term_at(entry.index) != Some(entry.term)
            };
            let lost: Vec<&Entry> = old.log().iter().filter(is_lost).collect();
            let marked = marks.deleted(host).map_or_else(Vec::new, |deleted| deleted.entries);
            let was_there = |entry: &Entry| lost.contains(&entry) || entry.index <= old.log().base_index();
            assert!(marked.iter().all(was_there), "seed {seed}: {marked:?}");
            assert!(lost.last().is_none_or(|last| marked.contains(last)), "seed {seed}: {lost:?}");

            let refusal = marks.refusals(host).pop();
            let is_said = |reason| {
                run.happened()
                    .iter()
                    .any(|event| event.kind == EventKind::Explained { server: host.id(), reason })
            };
            assert!(refusal.is_none_or(|refusal| is_said(refusal.reason)), "seed {seed}: {refusal:?}");
            seen[0] += lost.len();
            seen[1] += usize::from(refusal.is_some());
        }
    });
    seen
}

#[test]
fn each_step_marks_what_a_log_has_lost_and_only_real_refusals() {
    let seen: Vec<[usize; 2]> = (0..12).map(check_run).collect();
    assert!(seen.iter().any(|[deletions, refusals]| *deletions > 0 && *refusals > 0), "{seen:?}");
}

#[test]
fn of_many_deleted_entries_the_first_index_is_known() {
    let long = "1 ".repeat(30);
    let run = after(&format!(
        "servers 3; state S1 S2 term 2 log 1 2; state S3 term 2 log {long}; elect S1; until logs equal"
    ));
    let deleted = since(0, &run).deleted(&run.world().hosts()[2]).unwrap();
    assert_eq!((deleted.from, deleted.entries.last().unwrap().index), (LogIndex(2), LogIndex(30)));
}

#[test]
fn a_snapshot_deletes_nothing() {
    let run = after("servers 3; elect S1; request C1 S1 set x 1; until all commit 1; compact S1; wait 10ms");
    assert_eq!(since(0, &run).deleted(&run.world().hosts()[0]), None);
}
