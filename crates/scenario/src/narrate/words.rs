//! Words that many sentences share.

use language::tr;
use raft::{ClientId, Duration, LogIndex, Membership, ServerId, ServerSet, majority};
use sim::{Operation, World};

/// The name of a client within a sentence.
#[must_use]
pub fn client_name(client: ClientId) -> String {
    if client == World::LOAD { tr!("the client") } else { tr!("client {}", client.0) }
}

/// The name of a client at the beginning of a sentence.
pub(crate) fn client_subject(client: ClientId) -> String {
    // Capitalizing `client_name` with `to_uppercase` would add Unicode case tables to the wasm file, so the names are spelled out again.
    if client == World::LOAD { tr!("A client") } else { tr!("Client {}", client.0) }
}

/// A client's operation as a verb phrase: *set x to 1*.
pub(crate) fn operation_phrase(operation: Operation) -> String {
    match operation {
        Operation::Set { key, value } => tr!("set {key} to {value}"),
        Operation::Add { key, by } => tr!("add {by} to {key}"),
        Operation::Swap { key, expected, value } => tr!("change {key} from {expected} to {value}"),
        Operation::Get { key } => tr!("read {key}"),
    }
}

/// The voters that a leader counts for an entry: *S2 and S3 have it*.
///
/// Other servers may have the entry, too: learners, servers that are being removed, and the leader itself before its disk has
/// finished the write.
pub(crate) fn held_by(leader: ServerId, holders: ServerSet, membership: Membership) -> String {
    let names = list(holders);
    let leader_votes = membership.voters.union(membership.outgoing).contains(leader);
    match holders.len() {
        0 => tr!("no voter has it on disk"),
        1 if leader_votes && !holders.contains(leader) => {
            tr!("{names} is the only voter that has it on disk")
        }
        1 => tr!("{names} is the only voter that has it"),
        _ if leader_votes && membership.learners.is_empty() => tr!("{} have it", names),
        _ => tr!("the voters {names} have it"),
    }
}

/// Says how many of the voters are in `servers`: *3 of 5*.
pub(crate) fn tally(membership: Membership, servers: ServerSet) -> String {
    let of = |half: ServerSet| tr!("{} of {}", servers.intersection(half).len(), half.len());
    if membership.is_joint() {
        tr!("{} old voters and {} new ones", of(membership.outgoing), of(membership.voters))
    } else {
        of(membership.voters)
    }
}

/// Describes `servers` as a number of votes, such as *3 of 5 votes*.
pub(crate) fn in_votes(membership: Membership, servers: ServerSet) -> String {
    let tally = tally(membership, servers);
    if membership.is_joint() { tr!("the votes of {tally}") } else { tr!("{tally} votes") }
}

/// Says how many more servers are needed for a quorum: *one more is needed*.
pub(crate) fn still_needed(membership: Membership, servers: ServerSet) -> String {
    let missing = majority(membership.voters).saturating_sub(servers.intersection(membership.voters).len());
    match missing {
        _ if membership.is_quorum(servers) => tr!("that is a majority"),
        _ if membership.is_joint() => tr!("it needs a majority of each"),
        1 => tr!("one more is needed"),
        missing => tr!("{missing} more are needed"),
    }
}

pub(crate) fn millis(duration: Duration) -> String {
    format!("{} ms", duration.as_millis())
}

/// A range of entries: *entry 3* or *entries 3–5*.
#[must_use]
pub fn range(first: LogIndex, last: LogIndex) -> String {
    if first == last { tr!("entry {first}") } else { tr!("entries {first}–{last}") }
}

/// A list of servers: *S1, S2 and S4*.
pub(crate) fn list(servers: ServerSet) -> String {
    let names: Vec<String> = servers.iter().map(|server| server.to_string()).collect();
    if names.is_empty() { tr!("no server") } else { language::list(&names) }
}

/// Says how many of the voters are in `servers`, and whether they are a quorum: *3 of 5, a majority*. A joint configuration needs a
/// majority of both the old and the new voters (§6). `servers` may also be too few for a quorum, because a server can act without one if it
/// has a deliberate bug or runs another Raft implementation.
pub(super) fn share(membership: Membership, servers: ServerSet) -> String {
    let tally = tally(membership, servers);
    match (membership.is_quorum(servers), membership.is_joint()) {
        (true, false) => tr!("{tally}, a majority"),
        (true, true) => tr!("{tally}, a majority of each"),
        (false, false) => tr!("{tally}, not a majority, but it ignores that"),
        (false, true) => tr!("{tally}, not a majority of each, but it ignores that"),
    }
}

/// A list of learners: *learner S6* or *learners S6 and S7*.
pub(crate) fn learner_list(learners: ServerSet) -> String {
    let names = list(learners);
    if learners.len() == 1 { tr!("learner {names}") } else { tr!("learners {names}") }
}

pub(crate) fn configuration(membership: Membership) -> String {
    let Membership { voters, outgoing, learners } = membership;
    let mut text = list(voters);
    if membership.is_joint() {
        text = tr!("{} jointly with {text}", list(outgoing));
    }
    if !learners.is_empty() {
        text = tr!("{text} with {}", learner_list(learners));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_majority_is_called_a_majority() {
        let check = |count, of, expected| {
            let membership = Membership::of(ServerSet::first(of));
            assert_eq!(share(membership, ServerSet::first(count)), expected);
        };
        check(3, 5, "3 of 5, a majority");
        check(1, 1, "1 of 1, a majority");
        check(1, 3, "1 of 3, not a majority, but it ignores that");
    }

    #[test]
    fn a_joint_configuration_needs_a_majority_of_the_old_and_of_the_new_voters() {
        let set = |servers: &[u8]| servers.iter().copied().map(ServerId::new).collect();
        let joint =
            Membership { voters: set(&[1, 4, 5]), outgoing: set(&[1, 2, 3]), ..Membership::default() };
        let check = |servers: &[u8], expected| assert_eq!(share(joint, set(servers)), expected);
        check(&[1, 2, 4], "2 of 3 old voters and 2 of 3 new ones, a majority of each");
        // These three servers are a majority of all five, but they include only one of the new voters.
        let few = "3 of 3 old voters and 1 of 3 new ones, not a majority of each, but it ignores that";
        check(&[1, 2, 3], few);
    }

    #[test]
    fn a_list_of_servers_reads_like_a_sentence() {
        let lists = [0, 1, 2, 3].map(|count| list(ServerSet::first(count)));
        assert_eq!(lists, ["no server", "S1", "S1 and S2", "S1, S2 and S3"]);
    }

    #[test]
    fn the_holders_of_an_entry_are_called_voters_if_other_servers_may_have_it() {
        let set = |servers: &[u8]| servers.iter().copied().map(ServerId::new).collect();
        let check = |voters: &[u8], learners: &[u8], holders: &[u8], expected| {
            let membership = Membership { learners: set(learners), ..Membership::of(set(voters)) };
            assert_eq!(held_by(ServerId::new(1), set(holders), membership), expected);
        };
        check(&[1, 2, 3], &[], &[], "no voter has it on disk");
        check(&[1, 2, 3], &[], &[1], "S1 is the only voter that has it");
        check(&[1, 2, 3], &[], &[2], "S2 is the only voter that has it on disk");
        check(&[1, 2, 3], &[], &[1, 2], "S1 and S2 have it");
        check(&[1, 2, 3], &[4], &[1, 2], "the voters S1 and S2 have it");
        check(&[2], &[], &[2], "S2 is the only voter that has it");
        check(&[2, 3], &[], &[2, 3], "the voters S2 and S3 have it");
    }

    #[test]
    fn a_range_of_one_entry_is_singular() {
        assert_eq!(range(LogIndex(3), LogIndex(3)), "entry 3");
        assert_eq!(range(LogIndex(3), LogIndex(5)), "entries 3–5");
    }
}
