//! Why an action is refused, and what to do instead.

use language::translatable;
use language::{gap, tr, translated, translated_with};
use raft::{ChangeRefusal, ClientId, ServerId, TransferRefusal};
use sim::{MessageId, Refused, Setup, SetupError, World};

use super::membership;

/// Why an action was refused, and what to do about it. The text is meant as the last part of a sentence, and has no full stop.
#[must_use]
pub fn narrate_refusal(refused: Refused) -> String {
    match refused {
        Refused::NoSuchServer(server) => tr!("there is no {server} in this cluster"),
        Refused::IsCrashed(server) => tr!("{server} has crashed: restart it first"),
        Refused::IsRunning(server) => tr!("{server} is running: crash it first"),
        Refused::IsPaused(server) => tr!("{server} is paused: resume it first"),
        Refused::IsNotPaused(server) => tr!("{server} is not paused"),
        Refused::Leads(server) => {
            tr!(
                "{server} is already the leader, and leaders have no election timer: crash it or choose another server"
            )
        }
        Refused::DoesNotVote(server) => {
            tr!("{server} is not a voter, so it has no election timer: add it as a voter first")
        }
        Refused::NoTimers => tr!("no running server has an election timer"),
        Refused::NotInFlight(MessageId(id)) => tr!("message {id} is no longer in flight"),
        Refused::IsHeld(MessageId(id)) => tr!("message {id} is already held"),
        Refused::IsNotHeld(MessageId(id)) => tr!("message {id} is not held"),
        Refused::NoSuchRule => tr!("there is no such intercept rule"),
        Refused::TooManyRules => {
            tr!("there are already {} intercept rules: end one first", World::MAX_RULES)
        }
        Refused::NoLeader => tr!("there is no leader: elect one first"),
        Refused::NothingToChange => tr!("nothing would change"),
        Refused::TooLong(length) => SetupError::TooLong(length).to_string(),
        Refused::NothingToTear(server) => {
            tr!("{server}'s disk is not writing, so there is no write to tear")
        }
        Refused::NothingToLose(server) => {
            tr!("{server}'s disk has written nothing yet, so there is no write to lose")
        }
        Refused::Unfit(server, why) => translated_with(why, &[&server]),
        Refused::NothingToCompact(server) => {
            tr!("{server} has applied no entries since its last snapshot")
        }
        Refused::NoSuchClient(ClientId(client)) => {
            tr!("there is no client C{client}: choose C1 to C9, or C11 to C40")
        }
        Refused::ClientIsBusy(client) if sim::Client::is_one_shot(client) => {
            tr!("C{} is busy with another request and has no queue: choose another client", client.0)
        }
        Refused::ClientIsBusy(ClientId(client)) => {
            tr!("client C{client} has too many waiting requests: let it get some answers first")
        }
        Refused::ClientIsIdle(ClientId(client)) => tr!("client C{client} is not waiting for an answer"),
        Refused::NotTheNextServer(server) => {
            tr!(
                "{server} can't be started: new servers get the next free number, up to S{}",
                Setup::MAX_SERVERS
            )
        }
        Refused::InTwoGroups(server) => tr!("{server} is in two groups"),
        Refused::TermsOutOfOrder(server) => {
            tr!("{server}'s log: terms start at 1, never decrease, and can't exceed the server's own term")
        }
        Refused::LogTooLong(server) => tr!("{server}'s log: at most 1,000 entries"),
        Refused::BeyondLog(server) => {
            tr!("{server}'s snapshot and commit index can't be past the end of its log")
        }
        Refused::NoSuchMembership(server) => {
            tr!(
                "{server}'s configuration: a server can't be both voter and learner, and a joint configuration needs voters on both sides"
            )
        }
        // The `sim` crate can't translate text. So if one of its error messages has placeholders, the message is repeated here
        // for translation.
        Refused::BadSetting(SetupError::SpanCrossed(span)) => {
            let [min, max] = [span.min, span.max].map(|end| format!("{end:?}"));
            tr!("from {min} to {max}: the longest must not be shorter than the shortest")
        }
        Refused::BadSetting(SetupError::LeaseAcrossTimeouts(server)) => {
            tr!(
                "lease-reads needs the same shortest election timeout on all servers, but {server}'s differs (thesis 6.4.1)"
            )
        }
        Refused::BadSetting(error) => translated(&error.to_string()).to_owned(),
        Refused::TooLate => {
            tr!(
                "this can only be set before the first entry, because all servers must execute entries the same way"
            )
        }
        Refused::TooManyBranches => {
            tr!("there are too many branches to open a new one: delete one, or go to the end of this one")
        }
    }
}

/// Why a leader refuses a membership change, and what to do about it. The text calls the leader *it*.
#[must_use]
pub fn narrate_change_refusal(because: ChangeRefusal) -> String {
    let remedy = translatable(match because {
        ChangeRefusal::ChangeUnderWay => {
            "Wait until it is committed. Without no-op, a new leader needs a client request first."
        }
        ChangeRefusal::NoCommitInTerm => "Send it a request, so that it commits one.",
        ChangeRefusal::NothingToChange => "The configuration would stay the same.",
        ChangeRefusal::OnlyWitnessesLeft => "Add a voter with data first.",
        ChangeRefusal::NoVoterLeft => "Keep at least one.",
        ChangeRefusal::NotCaughtUp => "Wait until it has them.",
        ChangeRefusal::TransferUnderWay => "Wait until that is done.",
    });
    format!("{}{}{}", membership::why_change_refused(because), gap(), translated(remedy))
}

/// Why a leader refuses a leadership transfer, and what to do about it. The text calls the leader *it*.
#[must_use]
pub fn narrate_transfer_refusal(to: ServerId, because: TransferRefusal) -> String {
    let remedy = translatable(match because {
        TransferRefusal::Witness => "Choose a server with data.",
        TransferRefusal::LeadsAlready => "Choose another server.",
        TransferRefusal::NotVoter => "Choose a voter.",
        TransferRefusal::UnderWay { .. } => "Wait until that is done.",
    });
    format!("{}{}{}", membership::why_transfer_refused(to, because), gap(), translated(remedy))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_leaders_refusal_says_why_and_what_to_do() {
        let to = ServerId::new(4);
        assert_eq!(
            narrate_change_refusal(ChangeRefusal::NotCaughtUp),
            "As far as it knows, that server still lacks committed entries. Wait until it has them."
        );
        assert_eq!(
            narrate_transfer_refusal(to, TransferRefusal::NotVoter),
            "S4 is not a voter, so it can't lead. Choose a voter."
        );
    }
}
