//! Finds servers that log some events under a name that no other server uses for them, such as `node-1` beside `1`.

use raft::{ServerId, ServerSet};
use sim::Report;

use crate::Unclear;
use crate::infer::second_names::{are_alike, mentioned, only, only_number, own_votes, shape};
use crate::order::merge::{Handled, index};
use crate::output::remark::Remarks;

/// Replaces such names by those that the others use. Events under a name that belongs to no other server are left out,
/// because the same server may have two then. Returns whether there are any.
pub(crate) fn replace(
    names: &mut [String],
    ids: &mut [Option<ServerId>],
    reports: &mut Vec<Report>,
    handled: &[Handled],
    claims: &[(ServerId, ServerId)],
    remarks: &mut Remarks,
) -> bool {
    let logs: ServerSet = reports.iter().map(|report| report.server).collect();
    let shapes: Vec<String> = names.iter().map(|name| shape(name)).collect();
    if are_alike(&shapes, logs) {
        return false;
    }
    let all: ServerSet =
        mentioned(reports, handled).iter().filter(|name| ids[index(*name)].is_some()).collect();
    let mentioned = all.intersection(logs);
    if !are_alike(&shapes, mentioned) {
        return false;
    }
    // If the others use no name that logs events, all servers have two.
    let known = if all.is_empty() { logs } else { mentioned };
    let Some(usual) = known.iter().next() else { return false };
    let is_label =
        |server: &ServerId| !mentioned.contains(*server) && shapes[index(*server)] != shapes[index(usual)];
    let labels: ServerSet = logs.iter().filter(is_label).collect();
    let mut dropped = ServerSet::EMPTY;
    for label in labels.iter() {
        let number = only_number(&names[index(label)]);
        let votes = own_votes(reports, handled);
        let claimed = claims.iter().copied().chain(votes).filter(|(server, _)| *server == label);
        let others = logs.difference(labels);
        let numbered =
            others.iter().filter(|other| number.is_some() && only_number(&names[index(*other)]) == number);
        let claimed = claimed.map(|(_, name)| name).filter(|name| *name != label);
        let owner = only(numbered).or_else(|| only(claimed));
        let lines: Vec<u32> =
            reports.iter().filter(|report| report.server == label).map(|report| report.line).collect();
        let (name, server) = (names[index(label)].clone(), owner.map(|owner| names[index(owner)].clone()));
        let unclear = match server {
            Some(server) => {
                names[index(label)].clone_from(&server);
                Unclear::SecondName { name, server: Some(server) }
            }
            None => {
                dropped.insert(label);
                ids[index(label)] = None;
                Unclear::OtherName { name }
            }
        };
        remarks.add_all(lines[0], lines.chunk_by(u32::eq).count() as u32, unclear);
    }
    reports.retain(|report| !dropped.contains(report.server));
    !labels.is_empty()
}

#[cfg(test)]
mod tests {
    use crate::transcript::{check, check_remarks};

    #[test]
    fn a_server_may_log_its_number_here_and_its_name_there() {
        let log = r#"{"server":1,"state":"candidate","currentTerm":1,"votedFor":1}
            {"server":2,"event":"RequestVote","args":{"term":1,"candidateId":1,"lastLogIndex":0,"lastLogTerm":0},"reply":{"term":1,"voteGranted":true},"votedFor":1}
            {"server":"node-1","state":"leader","currentTerm":1}"#;
        check(
            log,
            "0 S1 changes (Candidate, t1, for S1)
            0 S1 sends 1 to S2, arrives 1: t1 RequestVote i0 t0
            1 S2 handles 1 and agrees (for S1)
            1 S2 sends 2 to S1, lost: t1 Vote true
            2 S1 changes (Leader, t1)",
        );
        check_remarks(log, "3: “node-1” seems to be another name of “1”. Use the same name everywhere");
    }

    #[test]
    fn events_under_a_name_that_nothing_explains_are_left_out() {
        let log = r#"{"server":1,"state":"leader","currentTerm":1,"votedFor":1}
            {"server":"alice","state":"leader","currentTerm":1}"#;
        check(log, "0 S1 changes (Leader, t1, for S1)");
        check_remarks(
            log,
            "2: “alice” may be another name of a server, so its events are left out. Use the same name everywhere",
        );
    }
}
