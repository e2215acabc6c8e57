//! Finds out whether a log has everything that a server has seen. That takes sequence numbers, which show that no event is
//! missing, and a sign that the program logs all kinds of events.

use raft::{ServerId, ServerSet};

use super::slots::slot;
use super::{Letter, Report, Says, Seen, SeenRole, Sent, Told};

/// For each report, whether the log has everything that its server has seen until then.
pub(super) fn complete(reports: &[Report], has_all_kinds: bool) -> Vec<bool> {
    let numbers = Numbers::of(reports);
    if !numbers.exist() || !has_all_kinds {
        return vec![false; reports.len()];
    }
    let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
    let mut last: Vec<Option<(&Seen, u64)>> = vec![None; usize::from(ServerId::MAX)];
    let mut known = ServerSet::first(ServerId::MAX);
    let mut complete = Vec::with_capacity(reports.len());
    for report in reports {
        let Report { server, number: Some(number), after, .. } = report else {
            complete.push(false);
            continue;
        };
        let message = handled(report, &messages);
        let is_continuous = match last[slot(*server)].replace((after, *number)) {
            Some((before, last)) => {
                numbers.are_all_there(last, *number)
                    && (report.told == Told::Start || before.may_become(after, message))
            }
            None => after.is_blank(),
        };
        let is_whole = after.is_whole() && message.is_none_or(|letter| letter.is_whole(report));
        if !is_continuous || !is_whole {
            known = known.iter().filter(|other| other != server).collect();
        }
        complete.push(known.contains(*server));
    }
    complete
}

/// For each report, whether no line of its server is missing since the one before.
pub(super) fn gapless(reports: &[Report]) -> Vec<bool> {
    let numbers = Numbers::of(reports);
    let mut last = vec![None; usize::from(ServerId::MAX)];
    let follows = |report: &Report| {
        report.number.is_some_and(|number| {
            last[slot(report.server)].replace(number).is_some_and(|last| numbers.are_all_there(last, number))
        })
    };
    reports.iter().map(follows).collect()
}

/// The sequence numbers of the events.
struct Numbers {
    sorted: Vec<u64>,
    /// Whether they were counted for all servers together.
    are_shared: bool,
}

impl Numbers {
    fn of(reports: &[Report]) -> Numbers {
        let mut sorted: Vec<u64> = reports.iter().filter_map(|report| report.number).collect();
        let count = sorted.len();
        sorted.sort_unstable();
        sorted.dedup();
        Numbers { are_shared: sorted.len() == count, sorted }
    }

    fn exist(&self) -> bool {
        !self.sorted.is_empty()
    }

    /// Whether nothing is missing between two events of a server.
    fn are_all_there(&self, from: u64, to: u64) -> bool {
        let below = |number| self.sorted.partition_point(|other| *other < number) as u64;
        to.checked_sub(from)
            .is_some_and(|count| count == 1 || self.are_shared && below(to) - below(from) == count)
    }
}

/// Whether the log has every kind of event that any run of Raft has, from members that stay the same.
pub(super) fn logs_all_kinds(reports: &[Report]) -> bool {
    let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
    let handles = |is_kind: fn(&Says) -> bool| {
        reports
            .iter()
            .filter_map(|report| handled(report, &messages))
            .any(|letter| !letter.partial && is_kind(&letter.says))
    };
    let has_leader = reports.iter().any(|report| report.after.role == Some(SeenRole::Leader))
        || messages.iter().any(|letter| matches!(letter.says, Says::AppendEntries { .. }));
    reports.iter().all(|report| report.after.members.is_none())
        && handles(|says| matches!(says, Says::RequestVote { .. }))
        && handles(|says| matches!(says, Says::Vote { .. }))
        && (!has_leader
            || handles(Says::is_heartbeat) && handles(|says| matches!(says, Says::Appended { .. })))
}

/// The message that a server handles in this report.
fn handled<'a>(report: &Report, messages: &[&'a Letter]) -> Option<&'a Letter> {
    let Told::Handle { message, .. } = report.told else { return None };
    messages.get((message.0 as usize).checked_sub(1)?).copied()
}

impl Report {
    /// The message that a server sends in this report.
    pub(super) fn sent(&self) -> Option<&Letter> {
        if let Told::Send(letter) = &self.told { Some(letter) } else { None }
    }
}

impl Says {
    fn is_heartbeat(&self) -> bool {
        match self {
            Says::AppendEntries { entries: Sent::Terms(terms), .. } => terms.is_empty(),
            Says::AppendEntries { entries: Sent::Count(count), .. } => *count == 0,
            _ => false,
        }
    }
}

impl Letter {
    /// Whether the log has all fields of the message that matter to its receiver, and the receiver's reply.
    fn is_whole(&self, handling: &Report) -> bool {
        let is_answered = matches!(handling.told, Told::Handle { grants: Some(_), .. });
        !self.partial
            && match &self.says {
                Says::RequestVote { .. } => is_answered,
                Says::AppendEntries { entries, .. } => is_answered && !matches!(entries, Sent::Count(1..)),
                Says::Vote { .. } | Says::Appended { .. } => true,
                Says::InstallSnapshot { .. } | Says::Installed { .. } | Says::TimeoutNow => false,
            }
    }
}

impl Seen {
    /// Whether a server can get from this state to `next` with this message, or without one: with a timeout, a won election
    /// or a new command. Otherwise, the log lacks another message.
    fn may_become(&self, next: &Seen, message: Option<&Letter>) -> bool {
        let is_same = self.log == next.log && self.commit == next.commit;
        match message.map(|letter| &letter.says) {
            Some(Says::Vote { pre_vote: true, .. }) => is_same,
            // This line includes a timeout, too.
            Some(_) if next.role == Some(SeenRole::Candidate) && self.term < next.term => false,
            Some(Says::AppendEntries { .. }) => true,
            Some(_) => is_same || next.role == Some(SeenRole::Leader),
            None => match next.role {
                Some(SeenRole::Leader) => self.role != Some(SeenRole::Follower) && self.term == next.term,
                Some(SeenRole::Candidate) => is_same,
                _ => is_same && self.term == next.term && self.role == next.role,
            },
        }
    }
}
