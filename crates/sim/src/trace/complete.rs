//! Finds out whether a log file shows every event that a server has seen. That requires two things. The events must have sequence numbers,
//! which prove that no line is missing. And there must be evidence that the logged program logs every kind of event.

use raft::{LogIndex, ServerId, ServerSet, Term};

use super::slots::{Slot, slot};
use super::{Letter, Report, Says, Seen, SeenLog, SeenRole, Sent, Told};
use crate::{Gap, Gaps};

/// For each report, whether the trace shows everything that the reporting server has seen up to that report.
pub(super) fn complete(reports: &[Report], has_all_kinds: bool) -> Vec<bool> {
    let numbers = Numbers::of(reports);
    if !numbers.exist() || !has_all_kinds {
        return vec![false; reports.len()];
    }
    let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
    let mut servers = vec![ServerLines::default(); usize::from(ServerId::MAX)];
    let mut known = ServerSet::first(ServerId::MAX);
    let names_only_members = all_named_report(reports);
    let mut complete = Vec::with_capacity(reports.len());
    for report in reports {
        let Report { server, number: Some(_), .. } = report else {
            complete.push(false);
            continue;
        };
        let lines = &mut servers[slot(*server)];
        let was_waiting = lines.is_waiting() || lines.last.is_none() && report.after.has_past();
        lines.add(report, handled(report, &messages), &numbers, names_only_members, |_| {
            known = known.without(*server);
        });
        complete.push(known.contains(*server) && !was_waiting && !lines.is_waiting());
    }
    complete
}

/// Whether each server that appears as a sender or receiver also logs its own state. If not, some of those servers may not be members of
/// the cluster. For example, a log file that begins in the middle of a run may name a server that has already left, or a server's old
/// address.
pub(super) fn all_named_report(reports: &[Report]) -> bool {
    let ends = |report: &Report| report.sent().map(|letter| [report.server, letter.to]);
    let named: ServerSet = reports.iter().filter_map(ends).flatten().collect();
    let reporting = first_states(reports).map(|first| first.server).collect();
    named.difference(reporting).is_empty()
}

/// For each server, the first report that shows the server's state.
pub(super) fn first_states(reports: &[Report]) -> impl Iterator<Item = &Report> {
    let mut seen = ServerSet::EMPTY;
    reports.iter().filter(move |report| {
        let is_first = report.sent().is_none() && !seen.contains(report.server);
        if is_first {
            seen.insert(report.server);
        }
        is_first
    })
}

/// Whether any server was already running before its first report.
pub(super) fn begins_midway(reports: &[Report]) -> bool {
    first_states(reports).any(|first| first.told != Told::Start && first.after.has_past())
}

/// The reasons why the trace doesn't show everything that a server has seen up to its report at `position`. This reads the whole
/// trace.
pub(super) fn gaps(reports: &[Report], position: usize) -> Gaps {
    let (numbers, mut gaps) = (Numbers::of(reports), Gaps::default());
    if !numbers.exist() {
        gaps.add(Gap::Numbers, 0);
    }
    missing_kinds(reports).iter().for_each(|(gap, line)| gaps.add(gap, line));
    let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
    let names_only_members = all_named_report(reports);
    let (mut lines, mut waited, mut inherited) = (ServerLines::default(), None, None);
    let is_own_event = |report: &&Report| {
        report.server == reports[position].server && (report.number.is_some() || report.sent().is_none())
    };
    for report in reports[..=position].iter().filter(is_own_event) {
        if numbers.exist() && report.number.is_none() {
            gaps.add(Gap::Unnumbered, report.line);
        }
        waited = lines.awaited;
        inherited = lines.inherited;
        lines.add(report, handled(report, &messages), &numbers, names_only_members, |gap| {
            gaps.add(gap, report.line);
        });
    }
    if let Some(first) = inherited.or(lines.inherited) {
        gaps.add(Gap::Beginning, first.line);
    }
    if let Some(AwaitedSnapshot { line, .. }) = waited.or(lines.awaited) {
        gaps.add(Gap::Snapshot, line);
    }
    gaps
}

/// Tracks the events of one server, to find out what information (`Gap`) the log file lacks about that server.
#[derive(Clone, Default)]
struct ServerLines<'a> {
    last: Option<&'a Report>,
    awaited: Option<AwaitedSnapshot>,
    /// The server's first report, if it shows the server as already being a candidate or leader. Such a server may have counted replies
    /// that arrived before the log file begins. This field is cleared once the server becomes a follower or enters a later term.
    inherited: Option<&'a Report>,
}

/// A snapshot that a server has received, but that its logged state doesn't show yet. The snapshot may arrive in chunks, or another
/// thread may install it.
#[derive(Clone, Copy)]
struct AwaitedSnapshot {
    line: u32,
    index: LogIndex,
    term: Term,
}

impl<'a> ServerLines<'a> {
    /// Whether the server may currently have state that the log file doesn't show: a received snapshot that isn't logged as installed yet,
    /// or replies from before the file begins. Later lines of the file can resolve both cases.
    fn is_waiting(&self) -> bool {
        self.awaited.is_some() || self.inherited.is_some()
    }

    /// Processes the server's next event, and calls `found` for each piece of information (`Gap`) that the log file lacks about it.
    /// `names_only_members` is the result of [`all_named_report`].
    fn add(
        &mut self,
        report: &'a Report,
        message: Option<&Letter>,
        numbers: &Numbers,
        names_only_members: bool,
        mut found: impl FnMut(Gap),
    ) {
        let Report { told, after, line, .. } = report;
        after.missing_fields().for_each(&mut found);
        if let Some(gap) = message.and_then(|letter| letter.gap(report)) {
            found(gap);
        }
        match self.last.replace(report) {
            Some(Report { number, after: before, .. }) => {
                let is_whole = |seen: &Seen| seen.missing_fields().next().is_none();
                let installs = self.awaited.is_some() && before.log_start() < after.log_start();
                if number.zip(report.number).is_some_and(|(from, to)| !numbers.are_all_there(from, to)) {
                    found(Gap::Skipped);
                } else if *told != Told::Start
                    && !installs
                    && !before.may_become(after, message)
                    && is_whole(before)
                    && is_whole(after)
                {
                    found(Gap::Unexplained);
                }
            }
            None if !after.has_past() => {}
            None if names_only_members => self.inherited = Some(report),
            None => found(Gap::Beginning),
        }
        // Once the server is a follower or enters a later term, the replies that it got before the log file begins no longer matter.
        // A follower doesn't count replies, and each term begins with no replies counted (Figure 2).
        self.inherited
            .take_if(|first| after.role == Some(SeenRole::Follower) || first.after.term < after.term);
        if let Some(letter) = message.filter(|letter| after.term == Some(letter.term))
            && let Says::InstallSnapshot { last_included_index: index, last_included_term: term } =
                letter.says
            && self.awaited.is_none_or(|earlier| earlier.index < index)
        {
            self.awaited = Some(AwaitedSnapshot { line: *line, index, term });
        }
        self.awaited.take_if(|AwaitedSnapshot { index, term, .. }| {
            *told == Told::Start || *index <= after.log_start() || after.slot(*index) == Slot::Entry(*term)
        });
    }
}

/// For each report, whether the sequence numbers show that no event of the same server is missing since that server's previous
/// report.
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
    /// Whether all servers share one counter, as opposed to each server numbering its own events.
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

    /// Whether no event is missing between two events of one server, which have the sequence numbers `from` and `to`.
    fn are_all_there(&self, from: u64, to: u64) -> bool {
        let below = |number| self.sorted.partition_point(|other| *other < number) as u64;
        to.checked_sub(from)
            .is_some_and(|count| count == 1 || self.are_shared && below(to) - below(from) == count)
    }
}

/// The information (`Gaps`) that is missing from the trace as a whole. Some kinds of messages occur in every run of Raft, so each such kind
/// that the trace lacks counts as a gap. It also counts as a gap if the membership may change during the trace.
pub(super) fn missing_kinds(reports: &[Report]) -> Gaps {
    let messages: Vec<&Letter> = reports.iter().filter_map(Report::sent).collect();
    let mut gaps = Gaps::default();
    let mut require = |gap: Gap, is_kind: fn(&Says) -> bool| {
        let all = reports.iter().filter_map(|report| Some((report.line, handled(report, &messages)?)));
        let mut of_kind = all.filter(|(_, letter)| is_kind(&letter.says));
        if of_kind.clone().all(|(_, letter)| letter.partial) {
            let (gap, line) = of_kind.next().map_or((gap, 0), |(line, _)| (Gap::Message, line));
            gaps.add(gap, line);
        }
    };
    require(Gap::VoteRequests, |says| matches!(says, Says::RequestVote { .. }));
    require(Gap::VoteReplies, |says| matches!(says, Says::Vote { .. }));
    let has_leader = reports.iter().any(|report| report.after.role == Some(SeenRole::Leader))
        || messages.iter().any(|letter| matches!(letter.says, Says::AppendEntries { .. }));
    if has_leader {
        require(Gap::Heartbeats, Says::is_heartbeat);
        require(Gap::AppendReplies, |says| matches!(says, Says::Appended { .. }));
    }
    if reports.iter().any(|report| report.after.members.is_some()) {
        gaps.add(Gap::Members, 0);
    }
    gaps
}

/// The message that the server receives and processes in `report`, if any. `messages` holds all messages in the order in which they were
/// sent.
pub(super) fn handled<'a>(report: &Report, messages: &[&'a Letter]) -> Option<&'a Letter> {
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
    /// The information that the log file lacks about this message, if any. The file may lack a field that matters to the receiver, or it
    /// may lack the receiver's reply.
    fn gap(&self, handling: &Report) -> Option<Gap> {
        let is_answered = matches!(handling.told, Told::Handle { grants: Some(_), .. });
        match &self.says {
            _ if self.partial => Some(Gap::Message),
            Says::RequestVote { .. } | Says::AppendEntries { .. } if !is_answered => Some(Gap::Message),
            Says::AppendEntries { entries: Sent::Count(1..), .. } => Some(Gap::EntryTerms),
            Says::TimeoutNow => Some(Gap::Unexplained),
            _ => None,
        }
    }
}

impl Seen {
    pub(super) fn missing_fields(&self) -> impl Iterator<Item = Gap> {
        let fields = [
            (self.role.is_some(), Gap::Role),
            (self.term.is_some(), Gap::Term),
            (self.voted_for.is_some(), Gap::Vote),
            (matches!(self.log, Some(SeenLog::Terms(_) | SeenLog::Rest { .. })), Gap::Log),
            (self.commit.is_some(), Gap::Commit),
        ];
        fields.into_iter().filter(|(has, _)| !has).map(|(_, gap)| gap)
    }

    /// Whether the server has a term above 0 or any entries, which shows that it is past its initial state.
    pub(super) fn has_past(&self) -> bool {
        self.term > Some(Term::ZERO) || self.log.as_ref().is_some_and(|log| LogIndex::ZERO < log.last_index())
    }

    /// Whether processing `message` can take a server from this state to the state `next`. If `message` is `None`, the change must be
    /// explained by a timeout, a won election, a new command, a snapshot or a step-down. A result of false means that some other message
    /// must have caused the change, and that this message is missing from the trace.
    fn may_become(&self, next: &Seen, message: Option<&Letter>) -> bool {
        // "Each server takes snapshots independently, covering just the committed entries in its log" (§7).
        let has_own_snapshot = next.log_start() <= self.committed();
        let is_same = || {
            let keeps_commit = self.commit == next.commit || next.commit == Some(self.committed());
            keeps_commit && has_own_snapshot && self.has_same_entries(next)
        };
        match message.map(|letter| &letter.says) {
            Some(Says::Vote { pre_vote: true, .. }) => is_same(),
            // Receiving a message can't make a server a candidate in a later term. So an election timeout must have fired too, and the log
            // file doesn't show that timeout as a separate event.
            Some(_) if next.role == Some(SeenRole::Candidate) && self.term < next.term => false,
            Some(Says::AppendEntries { prev_log_index, prev_log_term, entries, .. }) => {
                has_own_snapshot
                    || !self.slot(*prev_log_index).differs_from(*prev_log_term)
                        && next.log_start().0 <= prev_log_index.0.saturating_add(entries.count())
            }
            Some(Says::InstallSnapshot { .. }) => true,
            Some(_) => next.role == Some(SeenRole::Leader) || is_same(),
            None => match next.role {
                Some(SeenRole::Leader) => self.role != Some(SeenRole::Follower) && self.term == next.term,
                Some(SeenRole::Candidate) => is_same(),
                // In this case, the server may have just stepped down. It doesn't matter if the trace lacks the cause of a step-down,
                // because a server that steps down forgets the replies that it has counted.
                _ => self.term <= next.term && is_same(),
            },
        }
    }
}
