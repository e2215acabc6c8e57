//! The headline of a log repair, which follows the leader's search for the last entry that both logs share (§5.3, §7).

use language::tr;
use raft::LogIndex;
use scenario::entry_range;

use super::Words;
use crate::account::{Mismatch, Repair};

/// The latest step of a repair. `None` if there is no search to follow: the follower hasn't refused yet, or is past its snapshot.
pub(super) fn latest(repair: &Repair) -> Option<Words> {
    let Repair { follower, leader, .. } = *repair;
    repair.progressed?;
    if let Some(index) = repair.snapshot {
        let headline = tr!("{follower} has {leader}'s snapshot up to entry {index}.");
        let is_latest = repair.stored.is_none();
        return is_latest.then(|| Words::new(headline, tr!("{leader} sends it everything after that.")));
    }
    if let Some(stored) = &repair.stored {
        let entries = entry_range(*stored.start(), *stored.end());
        let headline = match stored.start().0 - 1 {
            0 => tr!("{follower} shares no entry with {leader}, so it gets them all."),
            index => tr!("Entry {index} matches, so {follower} stores {entries}."),
        };
        return Some(Words::new(headline, tr!("{leader} sends it everything after that.")));
    }
    if let Some(index) = repair.snapshot_sent {
        let headline = match repair.mismatch {
            Some(mismatch) => tr!("{}, so {leader} sends a snapshot.", refusal(repair, mismatch)),
            None => tr!("{leader} sends {follower} a snapshot."),
        };
        return Some(Words::new(headline, tr!("{leader} has compacted its log up to entry {index}.")));
    }
    repair.mismatch.map(|mismatch| search(repair, mismatch))
}

/// The headline grows by the leader's reaction when the refusal reaches the leader, which is also when the pointer in the logs moves.
fn search(repair: &Repair, mismatch: Mismatch) -> Words {
    let Repair { follower, leader, .. } = *repair;
    let Mismatch { index, leaders_term, own_term, next_index } = mismatch;
    let refusal = refusal(repair, mismatch);
    let headline = match next_index {
        None => tr!("{}.", refusal),
        Some(LogIndex(..=1)) => tr!("{refusal}, so {leader} sends its whole log."),
        Some(next) if next < index => tr!("{refusal}, so {leader} skips to entry {}.", next.0 - 1),
        Some(next) => tr!("{refusal}, so {leader} tries entry {}.", next.0 - 1),
    };
    let detail = match own_term {
        _ if next_index.is_some_and(|next| next < index) => {
            tr!("{leader} goes back several entries at once, to where the logs may match.")
        }
        Some(own) => {
            tr!("{follower}'s entry {index} is from term {own}, and {leader}'s from term {leaders_term}.")
        }
        None => {
            tr!("{leader} goes back until their logs match. Then it sends {follower} everything after that.")
        }
    };
    Words::new(headline, detail)
}

fn refusal(Repair { follower, .. }: &Repair, Mismatch { index, own_term, .. }: Mismatch) -> String {
    match own_term {
        Some(_) => tr!("{follower}'s entry {index} differs"),
        None => tr!("{follower} has no entry {index}"),
    }
}
