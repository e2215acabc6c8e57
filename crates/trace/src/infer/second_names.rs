//! Finds servers that have two names in the log, such as an address and a number.

use raft::{Membership, ServerId, ServerSet};
use sim::{Report, Says, SeenRole, Told};

use crate::Unclear;
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;

/// Replaces second names by those under which the servers log their events. `names` has them by number, and `ids` tells
/// which of them are servers. In `claims`, a server calls itself by another name.
///
/// Returns whether there are any. Names that look alike belong to different servers.
pub(crate) fn replace(
    names: &mut [String],
    ids: &[Option<ServerId>],
    reports: &mut [Report],
    handled: &[Handled],
    claims: &[(ServerId, ServerId)],
    remarks: &mut Remarks,
) -> bool {
    let logs: ServerSet = reports.iter().map(|report| report.server).collect();
    let shapes: Vec<String> = names.iter().map(|name| shape(name)).collect();
    let all = || (1..=names.len() as u8).map(ServerId::new);
    let mut claims = claims.to_vec();
    claims.extend(own_votes(reports, handled));
    let has_pattern = are_alike(&shapes, mentioned(reports, handled).intersection(logs));
    let is_second = |server: ServerId| {
        ids[index(server)].is_some()
            && !logs.contains(server)
            && logs.iter().all(|log| shapes[index(log)] != shapes[index(server)])
            && (has_pattern || claims.iter().any(|(_, name)| *name == server))
    };
    let seconds: Vec<ServerId> = all().filter(|server| is_second(*server)).collect();
    if seconds.is_empty() {
        return false;
    }
    let find = |second: ServerId| {
        let claimed = only(claims.iter().filter(|(_, name)| *name == second).map(|(server, _)| *server));
        let number = only_number(&names[index(second)]);
        let numbered =
            || only(logs.iter().filter(|log| number.is_some() && only_number(&names[index(*log)]) == number));
        claimed.or_else(numbered)
    };
    let mut owners: Vec<(ServerId, Option<ServerId>)> =
        seconds.into_iter().map(|second| (second, find(second))).collect();
    match_rest(&mut owners, logs, |server| ids[index(server)]);
    if owners.iter().any(|(_, server)| server.is_none()) {
        mark_members_unknown(reports);
    }
    let mut found = Vec::new();
    for (second, server) in owners {
        let server = server.map(|server| names[index(server)].clone());
        let lines: Vec<u32> = reports
            .iter()
            .filter(|report| mentions(report, handled, second))
            .map(|report| report.line)
            .collect();
        if let Some(line) = lines.first() {
            let unclear = Unclear::SecondName { name: names[index(second)].clone(), server: server.clone() };
            remarks.add_all(*line, lines.chunk_by(u32::eq).count() as u32, unclear);
        }
        found.extend(server.map(|server| (second, server)));
    }
    for (second, server) in &found {
        names[index(*second)].clone_from(server);
    }
    !found.is_empty()
}

/// Says that the members may change, so that no majority is certain. Otherwise, a server with two names would count twice.
pub(crate) fn mark_members_unknown(reports: &mut [Report]) {
    let voters = reports.iter().map(|report| report.server).collect();
    if let Some(first) = reports.first_mut() {
        first.after.members.get_or_insert(Membership { voters, ..Membership::default() });
    }
}

/// Candidates and leaders, with the server that they vote for: itself. Before it asks for pre-votes, a candidate may have
/// voted for another one.
pub(crate) fn own_votes<'a>(
    reports: &'a [Report],
    handled: &[Handled],
) -> impl Iterator<Item = (ServerId, ServerId)> + 'a {
    let is_pre_vote = |message: &Handled| {
        matches!(
            message.letter.says,
            Says::RequestVote { pre_vote: true, .. } | Says::Vote { pre_vote: true, .. }
        )
    };
    let has_pre_votes = handled.iter().any(is_pre_vote);
    reports.iter().filter_map(move |Report { server, after, .. }| match (after.role, after.voted_for) {
        (Some(SeenRole::Leader), Some(Some(vote))) => Some((*server, vote)),
        (Some(SeenRole::Candidate), Some(Some(vote))) if !has_pre_votes => Some((*server, vote)),
        _ => None,
    })
}

/// Gives the names without an owner to the other servers. If there are several, both have to be in the same `order`.
fn match_rest(
    owners: &mut Vec<(ServerId, Option<ServerId>)>,
    logs: ServerSet,
    order: impl Fn(ServerId) -> Option<ServerId>,
) {
    let known: ServerSet = owners.iter().filter_map(|(_, server)| *server).collect();
    let mut rest: Vec<ServerId> = logs.difference(known).iter().collect();
    let unknown = owners.iter().filter(|(_, server)| server.is_none()).count();
    if known.is_empty() || unknown != rest.len() {
        return;
    }
    rest.sort_by_key(|server| order(*server));
    owners.sort_by_key(|(second, _)| order(*second));
    let mut rest = rest.into_iter();
    let all: Vec<_> =
        owners.iter().map(|(second, server)| (*second, server.or_else(|| rest.next()))).collect();
    if unknown == 1 || all.is_sorted_by_key(|(_, server)| server.and_then(&order)) {
        *owners = all;
    }
}

/// The shape of a name: `a-0.a` for `raft-1.svc`.
pub(crate) fn shape(name: &str) -> String {
    let mut shape = String::new();
    for c in name.chars() {
        let kind = match c {
            '0'..='9' => '0',
            _ if c.is_alphabetic() => 'a',
            _ => c,
        };
        if !shape.ends_with(kind) {
            shape.push(kind);
        }
    }
    shape
}

/// Whether the names of these servers have one shape. If even those that are certainly servers don't, another shape is no
/// sign of a second name.
pub(crate) fn are_alike(shapes: &[String], servers: ServerSet) -> bool {
    servers.is_empty() || only(servers.iter().map(|server| &shapes[index(server)])).is_some()
}

/// The number in a name that has only one.
pub(crate) fn only_number(name: &str) -> Option<u64> {
    only(name.split(|c: char| !c.is_ascii_digit()).filter_map(|digits| digits.parse().ok()))
}

/// The item, if all are equal.
pub(crate) fn only<T: PartialEq>(mut items: impl Iterator<Item = T>) -> Option<T> {
    let first = items.next()?;
    items.all(|item| item == first).then_some(first)
}

/// The servers that any report names, also as a member.
pub(crate) fn mentioned(reports: &[Report], handled: &[Handled]) -> ServerSet {
    let members = reports.iter().filter_map(|report| report.after.members);
    let named = reports.iter().flat_map(|report| named_in(report, handled)).flatten().collect();
    members.fold(named, |all, members| all.union(members.all()))
}

/// Whether a report names this server.
pub(crate) fn mentions(report: &Report, handled: &[Handled], server: ServerId) -> bool {
    named_in(report, handled).contains(&Some(server))
}

/// The other end of a report's message, and its server's vote.
fn named_in(report: &Report, handled: &[Handled]) -> [Option<ServerId>; 2] {
    let peer = match &report.told {
        Told::Send(letter) => Some(letter.to),
        Told::Handle { message, .. } => Some(handled[message.0 as usize].from),
        Told::Change | Told::Start => None,
    };
    [peer, report.after.voted_for.flatten()]
}

#[cfg(test)]
mod tests {
    use crate::transcript::{check, check_remarks};

    #[test]
    fn a_candidate_votes_for_itself_so_this_is_its_other_name() {
        let log = r#"{"server":"alice","state":"candidate","currentTerm":1,"votedFor":"10.0.0.7:80"}
            {"server":"bob","event":"RequestVote","args":{"term":1,"candidateId":"10.0.0.7:80","lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"votedFor":"10.0.0.7:80"}"#;
        check(
            log,
            "0 S1 changes (Candidate, t1, for S1)
            0 S1 sends 1 to S2, arrives 1: t1 RequestVote i0 t0
            1 S2 handles 1 and agrees (for S1)
            1 S2 sends 2 to S1, lost: t1 Vote true",
        );
        check_remarks(
            log,
            "1: “10.0.0.7:80” seems to be another name of “alice”. Use the same name everywhere (2 times)",
        );
    }

    #[test]
    fn a_server_that_handles_a_reply_is_the_caller() {
        check(
            r#"{"server":"alice","event":"RequestVote","from":2,"args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true}}
            {"server":"bob-2","currentTerm":1}"#,
            "0 S2 changes (t1)
            0 S2 sends 1 to S1, arrives 1: t1 Vote true
            1 S1 handles 1",
        );
    }

    #[test]
    fn names_and_servers_are_usually_in_the_same_order() {
        check_remarks(
            r#"{"server":"alice","state":"candidate","votedFor":7}
            {"server":"bob","votedFor":8}
            {"server":"carol","votedFor":9}"#,
            "1: “7” seems to be another name of “alice”. Use the same name everywhere
            2: “8” seems to be another name of “bob”. Use the same name everywhere
            3: “9” seems to be another name of “carol”. Use the same name everywhere",
        );
    }

    #[test]
    fn a_name_that_nothing_explains_is_reported() {
        check_remarks(
            r#"{"server":"alice","votedFor":7}"#,
            "1: “7” logs no events, and may be another name of a server that does. Use the same name everywhere",
        );
    }

    #[test]
    fn a_silent_server_with_a_similar_name_is_a_server() {
        check_remarks(r#"{"server":"alice","state":"candidate","votedFor":"bob"}"#, "");
        check_remarks(r#"{"server":1,"state":"candidate","votedFor":20}"#, "");
    }
}
