//! How a leader sends its snapshot to a follower that lags behind the log (§7).

use crate::common::corners::reaches;
use crate::common::single::{Single, append, conflict, covers, matches, mismatch, wants};
use crate::common::{S2, S3, S4, command};
use raft::{Body, Config, Corner, Input, InstallOutcome, InstallSnapshotReply, LogIndex, Pace, Reason, Role};

/// A leader of term 3 whose log begins after a snapshot of five bytes that covers index 4, and that sends two
/// bytes per message.
fn compacted(max_in_flight: u32) -> Single {
    let config = Config { snapshot_chunk: 2, max_in_flight, ..Config::default() };
    let mut leader = Single::leader_with(config, 3, &[1, 1, 2]);
    leader.step(Input::Propose(command(4)));
    leader.sync();
    for follower in [S3, S4] {
        leader.receive(follower, 3, matches(4));
    }
    leader.step(Input::SnapshotTaken([1, 2, 3, 4, 5].into()));
    assert_eq!(
        (leader.server.state().log().base_index().0, leader.log(), leader.commit_index()),
        (4, vec![], 4)
    );
    leader
}

fn sent_piece(leader: &Single) -> Option<(u64, Vec<u8>, bool)> {
    leader.sent().iter().find_map(|(to, body)| match body {
        Body::InstallSnapshot(sent) if *to == S2 => Some((sent.offset, sent.data.to_vec(), sent.done)),
        _ => None,
    })
}

/// §7: "the leader must occasionally send snapshots to followers that lag behind", when it "has
/// already discarded the next log entry that it needs to send".
#[test]
fn a_follower_that_lags_behind_the_log_gets_the_snapshot_piece_by_piece() {
    for max_in_flight in [1, 4] {
        let mut leader = compacted(max_in_flight);
        leader.receive(S2, 3, mismatch(3));
        assert_eq!(sent_piece(&leader), Some((0, vec![1, 2], false)));
        leader.receive(S2, 3, wants(4, 2));
        assert_eq!(sent_piece(&leader), Some((2, vec![3, 4], false)));
        leader.receive(S2, 3, wants(4, 4));
        assert_eq!(sent_piece(&leader), Some((4, vec![5], true)));
        leader.receive(S2, 3, covers(4));
        leader.step(Input::Propose(command(5)));
        assert!(leader.sent().contains(&(S2, append((4, 3), &[3], 4))), "after the snapshot it gets entries");
    }
}

/// A piece that is lost, or its answer, is sent again with the next heartbeat.
#[test]
fn a_piece_that_is_not_answered_is_sent_again() {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3));
    leader.receive(S2, 3, wants(4, 2));
    for _ in 0..3 {
        leader.wait();
        assert_eq!(sent_piece(&leader), Some((2, vec![3, 4], false)));
    }
}

/// Duplicate replies send nothing twice, and a follower that lost its pieces starts over.
#[test]
fn the_follower_says_which_piece_comes_next() {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3));
    leader.receive(S2, 3, wants(4, 2));
    for ignored in [wants(4, 2), wants(3, 0), wants(9, 4)] {
        leader.receive(S2, 3, ignored.clone());
        assert_eq!(leader.sent(), [], "{ignored:?}");
    }
    leader.receive(S2, 3, wants(4, 0));
    assert_eq!(sent_piece(&leader), Some((0, vec![1, 2], false)));
}

/// A leader that has sent S2 two of the snapshot's five bytes when it takes the next snapshot.
fn compacted_again() -> Single {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3));
    leader.receive(S2, 3, wants(4, 2));
    leader.step(Input::Propose(command(5)));
    leader.sync();
    for follower in [S3, S4] {
        leader.receive(follower, 3, matches(5));
    }
    leader.step(Input::SnapshotTaken([6, 7, 8].into()));
    leader
}

/// Under load a leader compacts its log again and again. If each new snapshot restarted the transfer, a
/// follower might never get a complete one.
#[test]
fn a_transfer_that_has_begun_ends_before_a_newer_snapshot_is_sent() {
    let mut leader = compacted_again();
    leader.wait();
    assert_eq!(sent_piece(&leader), Some((2, vec![3, 4], false)));
    leader.receive(S2, 3, wants(4, 4));
    assert_eq!(sent_piece(&leader), Some((4, vec![5], true)));
    leader.receive(S2, 3, covers(4));
    assert_eq!(sent_piece(&leader), Some((0, vec![6, 7], false)), "entry 5 is compacted away");
    leader.receive(S2, 3, wants(5, 2));
    assert_eq!(sent_piece(&leader), Some((2, vec![8], true)));
}

/// If the leader compacted the entries after a snapshot before the follower has them, the follower would need
/// another snapshot. A follower that does not answer does not delay this.
#[test]
fn the_log_is_needed_until_a_follower_that_answers_has_caught_up_from_its_snapshot() {
    let mut leader = compacted(1);
    let needs_log = |leader: &Single| leader.server.needs_log(leader.now);
    assert!(!needs_log(&leader));
    leader.receive(S2, 3, mismatch(3));
    assert!(needs_log(&leader));
    leader.step(Input::Propose(command(5)));
    leader.receive(S2, 3, covers(4));
    assert!(needs_log(&leader));
    let gone = leader.now + Config::default().election_timeout_max;
    assert!(!leader.server.needs_log(gone));
    leader.receive(S2, 3, matches(5));
    assert!(!needs_log(&leader));
}

#[test]
fn a_follower_that_lost_its_part_of_a_snapshot_gets_the_newest() {
    let _corner = reaches(Corner::SnapshotRenewed);
    let mut leader = compacted_again();
    leader.receive(S2, 3, wants(4, 0));
    assert_eq!(sent_piece(&leader), Some((0, vec![6, 7], false)));
}

/// A follower that already covers the snapshot, though the leader did not know it, gets entries.
#[test]
fn a_follower_that_needs_no_snapshot_goes_on_with_entries() {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3));
    leader.receive(S2, 3, matches(4));
    let Role::Leader(role) = leader.server.role() else { panic!("not a leader") };
    let (_, progress) = role.followers().find(|(server, _)| *server == S2).expect("a follower");
    assert_eq!(progress.next_index, LogIndex(5));
    assert!(matches!(progress.pace, Pace::Probe { .. }));
}

/// The reply to an AppendEntries that was sent before the snapshot doesn't show that the follower has the snapshot.
#[test]
fn a_late_match_below_the_snapshot_doesnt_start_it_again() {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3)).receive(S2, 3, wants(4, 2)).receive(S2, 3, matches(1));
    assert_eq!(sent_piece(leader.wait()), Some((2, vec![3, 4], false)));
}

#[test]
fn a_follower_that_has_lost_its_pieces_gets_the_same_snapshot_if_there_is_no_newer_one() {
    let mut leader = compacted(1);
    leader.receive(S2, 3, mismatch(3)).receive(S2, 3, wants(4, 2));
    drop(Corner::take_reached());
    assert_eq!(sent_piece(leader.receive(S2, 3, wants(4, 0))), Some((0, vec![1, 2], false)));
    assert!(!Corner::take_reached().contains(&Corner::SnapshotRenewed));
}

/// A reply to a piece shows as well as a reply to a heartbeat that the follower accepts this leader (§8).
#[test]
fn the_reply_to_a_piece_helps_to_confirm_a_read() {
    let mut leader = compacted(1);
    let round = leader.receive(S2, 3, mismatch(3)).read(7).round();
    assert_eq!(leader.receive(S3, 3, matches(4)).answers(), []);
    let outcome = InstallOutcome::Wants { last_included_index: LogIndex(4), next_offset: 2 };
    leader.receive(S2, 3, Body::InstallSnapshotReply(InstallSnapshotReply { round, outcome }));
    assert!(leader.reasons().iter().any(|reason| matches!(reason, Reason::ServedRead { .. })));
}

#[test]
fn a_follower_that_lags_but_has_needed_no_snapshot_doesnt_postpone_compaction() {
    let mut leader = compacted(1);
    leader.step(Input::Propose(command(5))).receive(S3, 3, matches(4));
    assert!(!leader.server.needs_log(leader.now));
}

/// The last entry of the snapshot is no longer in the log, so it can't fill the gap.
#[test]
fn a_gap_at_the_last_entry_of_the_snapshot_gets_the_snapshot() {
    let config = Config { snapshot_chunk: 2, max_in_flight: 4, ..Config::default() };
    let mut leader = Single::leader_with(config, 3, &[1]);
    leader
        .receive(S2, 3, matches(1))
        .step(Input::Propose(command(2)))
        .step(Input::Propose(command(3)))
        .sync();
    leader.receive(S3, 3, matches(2)).receive(S4, 3, matches(2)).step(Input::SnapshotTaken([1, 2, 3].into()));
    assert_eq!(sent_piece(leader.receive(S2, 3, conflict(2, None, 2))), Some((0, vec![1, 2], false)));
}
