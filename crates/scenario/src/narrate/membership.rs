//! Text about membership changes and leadership transfers.

use language::{tr, translated};
use raft::{Change, ChangeRefusal, LogIndex, Membership, ServerId, TransferEnd, TransferRefusal};

use super::words::{learner_list, list};

/// Says when a configuration takes effect and, for a joint configuration, when it ends.
pub(super) fn when_effective(index: LogIndex, membership: Membership, leaves_joint: bool) -> String {
    if membership.is_joint() {
        tr!(
            "From entry {index} on, decisions need a majority of the old voters and a majority of the new ones, until the next configuration is in the log."
        )
    } else if leaves_joint {
        tr!("The joint configuration is committed, so from entry {index} on, the new voters decide alone.")
    } else {
        tr!("The configuration in entry {index} applies as soon as it is in the log.")
    }
}

/// The requested change as a verb phrase, such as *add S4 as a voter*.
#[must_use]
pub fn requested_change(change: Change) -> String {
    match change {
        Change::AddLearner(server) => tr!("add {server} as a learner"),
        Change::AddVoter(server) => tr!("add {server} as a voter"),
        Change::Remove(server) => tr!("remove {server}"),
        Change::Demote(server) => tr!("make {server} a learner"),
        Change::Replace(voters) => tr!("change the voters to {}", list(voters)),
        Change::Reconfigure { voters, learners } => {
            tr!("change the cluster to {} with {}", list(voters), learner_list(learners))
        }
    }
}

pub(super) fn why_change_refused(because: ChangeRefusal) -> &'static str {
    translated(match because {
        ChangeRefusal::ChangeUnderWay => "As far as it knows, the previous change is not committed yet.",
        ChangeRefusal::NoCommitInTerm => {
            "It has not committed an entry of its own term yet, so a previous leader's change may still be pending."
        }
        ChangeRefusal::NothingToChange => "There is nothing to change.",
        ChangeRefusal::OnlyWitnessesLeft => "Only witnesses would vote, and a witness can't lead.",
        ChangeRefusal::NoVoterLeft => "No voter would be left.",
        ChangeRefusal::NotCaughtUp => "As far as it knows, that server still lacks committed entries.",
        ChangeRefusal::TransferUnderWay => "It is transferring leadership.",
    })
}

/// Says how much of the log the target of a leadership transfer has, as far as the current leader knows.
pub(super) fn log_progress(to: ServerId, match_index: LogIndex, last_index: LogIndex) -> String {
    match match_index {
        _ if match_index == last_index => tr!("{to} already has the whole log."),
        LogIndex::ZERO => {
            tr!(
                "{to} needs the log up to entry {last_index}. The leader doesn't know yet how much of it {to} has."
            )
        }
        _ => tr!(
            "{to} needs the log up to entry {last_index}, and has confirmed it up to entry {match_index}."
        ),
    }
}

/// Why a leader refuses a transfer.
pub(super) fn why_transfer_refused(to: ServerId, because: TransferRefusal) -> String {
    match because {
        TransferRefusal::LeadsAlready => tr!("It is already the leader."),
        TransferRefusal::NotVoter => tr!("{to} is not a voter, so it can't lead."),
        TransferRefusal::Witness => tr!("{to} is a witness, so it has no data to lead with."),
        TransferRefusal::UnderWay { to } => tr!("It is already transferring leadership to {to}."),
    }
}

/// Why a leader stops a transfer.
pub(super) fn why_aborted(to: ServerId, because: TransferEnd) -> String {
    match because {
        TransferEnd::TooLate => tr!("{to} did not take over within an election timeout."),
        TransferEnd::NotVoter => tr!("{to} is no longer a voter, so it can't take over."),
    }
}
