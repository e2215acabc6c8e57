//! Text about reads: how a leader makes sure that it is still the leader.

use language::tr;
use raft::{ReadProof, Round};

/// Says whether and how the leader confirms its leadership before it answers a read.
pub(super) fn pending_proof(proof: ReadProof) -> String {
    match proof {
        ReadProof::Round(Round(round)) => tr!(
            "Before it answers, a majority must confirm that it is still the leader, by answering heartbeat round {round}."
        ),
        ReadProof::Lease { .. } => {
            tr!(
                "A majority answered so recently that there can be no other leader yet, unless a clock is too fast or too slow."
            )
        }
        ReadProof::Nothing => tr!("It does not check whether it is still the leader."),
    }
}

/// Says whether and how the leader had confirmed its leadership when it answered a read.
pub(super) fn obtained_proof(proof: ReadProof) -> String {
    match proof {
        ReadProof::Round(Round(round)) => {
            tr!(
                "A majority has answered heartbeat round {round}, so it was still the leader when the read arrived."
            )
        }
        ReadProof::Lease { .. } => tr!("Its lease shows that it was still the leader when the read arrived."),
        ReadProof::Nothing => tr!("It did not check whether it was still the leader when the read arrived."),
    }
}
