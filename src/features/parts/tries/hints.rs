//! The hint, the related lesson and the related rule for each item of *Things to try*.

use experiment::Feat;
use lessons::Lesson;
use raft::Flaw;

use crate::features::prelude::*;

pub(super) fn hint(feat: Feat) -> &'static str {
    translatable(match feat {
        Feat::Commit => "Press Send.",
        Feat::NewLeader => "Crash the leader, and wait.",
        Feat::TwoLeaders => "Split the network, and wait.",
        Feat::Overwritten => {
            "Split the network and send a write. When there is a second leader, send another. Then heal."
        }
        Feat::SplitVote => "Pause, crash the leader and time out three servers. Then press play.",
        Feat::CannotWin => {
            "Crash a follower and send a write. Then pause, restart the follower, time it out and press play."
        }
        Feat::CrashAll => "Commit a write. Crash all servers, and restart them.",
        Feat::Deposed => "Tap a follower and cut it off. When it asks for votes, heal its links.",
        Feat::RunsTwice => {
            "Send a write and crash the leader while the copies are in flight. Send a write to the next leader. Then ask again for the first write."
        }
        Feat::FigureEight => {
            "Split the network and send a write. Cut off the new leader, send another write, crash that leader and heal. When a majority has the first write, pause and crash the current leader. Restart the other server and time it out until its term is the highest."
        }
        Feat::LostWrite => {
            "Switch the rule off. Split the network, send a write and wait for a second leader."
        }
        _ => {
            "Switch the rule off and split the network. Tap the new leader and send a write. Then tap the old leader and read."
        }
    })
}

/// The lesson that explains an item of *Things to try*.
pub(super) fn lesson(feat: Feat) -> Option<&'static Lesson> {
    Lesson::named(match feat {
        Feat::Commit => "log-replication",
        Feat::NewLeader => "election-silence",
        Feat::TwoLeaders => "log-partition",
        Feat::Overwritten => "task-replace-entry",
        Feat::SplitVote => "election-split-vote",
        Feat::CannotWin => "election-missing-entry",
        Feat::CrashAll => "log-apply-again",
        Feat::Deposed => "election-disruption-pre-vote",
        Feat::RunsTwice => "client-charged-twice",
        Feat::FigureEight => "log-figure-8",
        Feat::LostWrite => "log-you-sell",
        _ => "task-stale-read",
    })
}

/// If a Raft rule makes this item of *Things to try* impossible, returns the rule's label and the flaw that switches the rule off.
pub(super) fn rule(feat: Feat) -> Option<(&'static str, Flaw)> {
    match feat {
        Feat::LostWrite => Some((translatable("Rule: commit only on a majority"), Flaw::CommitWithoutQuorum)),
        Feat::StaleRead => {
            Some((translatable("Rule: ask a majority before a read"), Flaw::ReadWithoutQuorum))
        }
        _ => None,
    }
}
