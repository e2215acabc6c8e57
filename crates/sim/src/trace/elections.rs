//! An index of a trace's candidates, voters and followers, by term.

use std::collections::{BTreeMap, BTreeSet};

use raft::{ServerId, Term};

use super::complete::gapless;
use super::{Letter, Report, Says, Seen, SeenRole, Told};

/// What a trace shows about its elections.
#[derive(Debug, Default)]
pub(super) struct TraceElections {
    /// The servers that request votes, by term.
    pub(super) asking: BTreeSet<(Term, ServerId)>,
    /// The servers that report being a candidate or leader, by term.
    pub(super) standing: BTreeSet<(Term, ServerId)>,
    /// The first server that reports being the leader of each term.
    pub(super) first_leaders: BTreeMap<Term, ServerId>,
    /// For each term, the candidates that appear in any server's `voted_for` field.
    pub(super) recorded: BTreeSet<(Term, ServerId)>,
    /// For each term and server, the first report in which the server is a follower, as an index into `Trace::reports`. A term is left out
    /// if the server itself started that term as a candidate.
    pub(super) following: BTreeMap<(Term, ServerId), usize>,
    /// For each report, whether it directly follows the same server's previous report. This is true only if the sequence numbers show that
    /// no event of that server is missing in between.
    pub(super) is_gapless: Vec<bool>,
    /// Whether the logged program writes a line when it starts an election.
    pub(super) logs_timeouts: bool,
    /// Whether the logged program writes a line when it handles a RequestVote (element 0), and when it handles an AppendEntries
    /// (element 1).
    pub(super) logs_requests: [bool; 2],
}

impl TraceElections {
    /// Builds the index of elections from `reports`. For a report in which a server handles a message, `handled` returns that message.
    pub(super) fn of<'a>(
        reports: &[Report],
        handled: impl Fn(&Report) -> Option<&'a Letter>,
    ) -> TraceElections {
        let mut elections = TraceElections { is_gapless: gapless(reports), ..TraceElections::default() };
        for (position, report) in reports.iter().enumerate() {
            let Report { server, told, after: Seen { role, term, voted_for, .. }, .. } = report;
            if let Some(Letter { term, says: Says::RequestVote { pre_vote: false, .. }, .. }) = report.sent()
            {
                elections.asking.insert((*term, *server));
            }
            match handled(report).map(|letter| &letter.says) {
                Some(Says::RequestVote { .. }) => elections.logs_requests[0] = true,
                Some(Says::AppendEntries { .. }) => elections.logs_requests[1] = true,
                _ => {}
            }
            let Some(term) = *term else { continue };
            elections.recorded.extend(voted_for.flatten().map(|candidate| (term, candidate)));
            match role {
                Some(SeenRole::Follower) => {
                    let is_passive = matches!(told, Told::Start | Told::Handle { .. });
                    if is_passive && voted_for.is_none_or(|vote| vote != Some(*server)) {
                        elections.following.entry((term, *server)).or_insert(position);
                    }
                }
                Some(role) => {
                    elections.logs_timeouts |= *role == SeenRole::Candidate && *told == Told::Change;
                    elections.standing.insert((term, *server));
                    if *role == SeenRole::Leader {
                        elections.first_leaders.entry(term).or_insert(*server);
                    }
                }
                None => {}
            }
        }
        elections
    }
}
