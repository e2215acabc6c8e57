//! Merges the reports of all servers, so that causes come before their effects.
//!
//! The reports of one server stay in their order. Those of different servers are merged by time, or by line. Where
//! this would put an effect before its cause, because clocks or files disagree, the effect waits.

use std::hash::{DefaultHasher, Hash, Hasher};

use raft::{LogIndex, ServerId, Time};
use sim::{Letter, Report, Says, Seen, SeenLog, Told};

use crate::events::rpc::last_new;
use crate::order::election_stage::ElectionStage;

/// Stands for no report. A run has fewer.
pub(crate) const NONE: u32 = u32::MAX;

/// A message that a server handled.
pub(crate) struct Handled {
    pub(crate) from: ServerId,
    pub(crate) letter: Letter,
}

/// The reports of one server that are left.
#[derive(Default)]
struct Queue {
    reports: Vec<u32>,
    next: usize,
    /// Each time it got further than before, in the order of the reports.
    progress: Vec<StageAndIndex>,
    reached: StageAndIndex,
}

/// How far a server has got, and its last entry.
type StageAndIndex = (ElectionStage, LogIndex);

/// Messages with the same sender, receiver and content.
#[derive(Clone, Copy)]
struct MessageGroup {
    /// How many sendings and handlings are left.
    to_send: u32,
    to_handle: u32,
    /// The last one that was sent and not handled yet. `Merge::below` has the one before.
    latest: u32,
    was_sent: bool,
}

/// Why a server's next report has to wait.
struct Wait {
    /// The server that has to continue first.
    cause: ServerId,
    /// Whether the log has the sending that it waits for. Otherwise, the sender should only get further.
    is_certain: bool,
}

/// The reports while they are merged.
pub(crate) struct Merge<'a> {
    reports: &'a [Report],
    handled: &'a [Handled],
    is_timed: bool,
    /// Whether each event has a number of its own, so that its program has seen all servers.
    is_counted: bool,
    queues: Vec<Queue>,
    /// For each report, the position in `messages`.
    group_ids: Vec<u32>,
    messages: Vec<MessageGroup>,
    below: Vec<u32>,
    merged: Merged,
}

/// The result of a merge.
pub(crate) struct Merged {
    /// The positions of the reports.
    pub(crate) order: Vec<u32>,
    /// For each handling the position of the sending, and the other way round.
    pub(crate) partners: Vec<u32>,
}

impl<'a> Merge<'a> {
    pub(crate) fn new(reports: &'a [Report], handled: &'a [Handled], is_timed: bool) -> Merge<'a> {
        let mut queues: Vec<Queue> = Vec::new();
        for (position, report) in reports.iter().enumerate() {
            let server = index(report.server);
            queues.resize_with(queues.len().max(server + 1), Queue::default);
            queues[server].reports.push(position as u32);
            let queue = &mut queues[server];
            if queue.advance(&report.after) {
                queue.progress.push(queue.reached);
            }
        }
        for queue in &mut queues {
            queue.reached = StageAndIndex::default();
        }
        let (group_ids, messages) = group_messages(reports, handled);
        let merged = Merged { order: Vec::with_capacity(reports.len()), partners: vec![NONE; reports.len()] };
        let below = vec![NONE; reports.len()];
        let is_counted = are_counted_together(reports);
        Merge { reports, handled, is_timed, is_counted, queues, group_ids, messages, below, merged }
    }

    pub(crate) fn run(mut self) -> Merged {
        while let Some(server) = self.next() {
            let line = self.head(server).map(|(_, report)| report.line);
            // A server replies right after it has handled a request.
            while let Some((position, report)) =
                self.head(server).filter(|(_, report)| Some(report.line) == line)
            {
                self.take(server, position, report);
            }
        }
        self.merged
    }

    fn head(&self, server: usize) -> Option<(usize, &'a Report)> {
        let queue = &self.queues[server];
        let position = *queue.reports.get(queue.next)? as usize;
        Some((position, &self.reports[position]))
    }

    /// The server whose report is next: the earliest one that doesn't have to wait.
    fn next(&self) -> Option<usize> {
        let mut after = None;
        loop {
            let keys = (0..self.queues.len()).filter_map(|server| self.key(server));
            let key = keys.filter(|key| after.is_none_or(|after| after < *key)).min()?;
            let (_, position) = key;
            let server = index(self.reports[position].server);
            if self.can_continue(server) {
                return Some(server);
            }
            after = Some(key);
        }
    }

    fn key(&self, server: usize) -> Option<(Time, usize)> {
        let (position, report) = self.head(server)?;
        Some((if self.is_timed { report.at } else { Time::ZERO }, position))
    }

    /// Where servers wait for each other, one of them has to continue: rather one that waits for a guess.
    fn can_continue(&self, server: usize) -> bool {
        let Some(wait) = self.wait(server) else { return true };
        let own = (wait.is_certain, self.key(server));
        let mut cause = index(wait.cause);
        for _ in 0..self.queues.len() {
            if cause == server {
                return true;
            }
            let Some(wait) = self.wait(cause) else { return false };
            if (wait.is_certain, self.key(cause)) < own {
                return false;
            }
            cause = index(wait.cause);
        }
        false
    }

    fn wait(&self, server: usize) -> Option<Wait> {
        let (position, report) = self.head(server)?;
        let Told::Handle { message, .. } = report.told else { return None };
        let alike = self.messages[self.group_ids[position] as usize];
        let Handled { from, letter } = &self.handled[message.0 as usize];
        if alike.latest != NONE {
            return None;
        }
        if alike.to_send != 0 {
            // The network may deliver a message twice. Then there are usually more handlings than sendings.
            let is_missing = !alike.was_sent || !self.is_counted && alike.to_handle <= alike.to_send;
            return is_missing.then_some(Wait { cause: *from, is_certain: true });
        }
        let sender = self.queues.get(index(*from))?;
        let last = match &letter.says {
            Says::AppendEntries { prev_log_index, entries, .. } => last_new(*prev_log_index, entries),
            _ => LogIndex::ZERO,
        };
        // It may never report that far.
        let later = sender.progress.partition_point(|(stage, _)| stage.term <= letter.term);
        let (stage, last) = (ElectionStage::of_sender(letter).0, last).min(*sender.progress[..later].last()?);
        let is_missing = stage.term == letter.term && sender.reached < (stage, last);
        is_missing.then_some(Wait { cause: *from, is_certain: false })
    }

    fn take(&mut self, server: usize, position: usize, report: &Report) {
        self.merged.order.push(position as u32);
        let queue = &mut self.queues[server];
        queue.next += 1;
        queue.advance(&report.after);
        let partners = &mut self.merged.partners;
        match report.told {
            Told::Send(_) => {
                let alike = &mut self.messages[self.group_ids[position] as usize];
                self.below[position] = alike.latest;
                *alike = MessageGroup {
                    to_send: alike.to_send - 1,
                    latest: position as u32,
                    was_sent: true,
                    ..*alike
                };
            }
            Told::Handle { .. } => {
                let alike = &mut self.messages[self.group_ids[position] as usize];
                alike.to_handle -= 1;
                if alike.latest != NONE {
                    let sending = alike.latest as usize;
                    alike.latest = self.below[sending];
                    partners[sending] = position as u32;
                    partners[position] = sending as u32;
                }
            }
            Told::Change | Told::Start => {}
        }
    }
}

impl Queue {
    /// Notes how far the server has got. Returns false if it is no further than before.
    fn advance(&mut self, seen: &Seen) -> bool {
        let last = match &seen.log {
            Some(SeenLog::Last(last)) => *last,
            Some(SeenLog::Terms(terms)) => LogIndex(terms.len() as u64),
            Some(SeenLog::Rest { after, terms }) => LogIndex(after.0 + terms.len() as u64),
            None => LogIndex::ZERO,
        };
        let now = (self.reached.0.after(seen), last);
        let is_further = self.reached < now;
        self.reached = self.reached.max(now);
        is_further
    }
}

/// Whether no two events have the same number. Then the log has them in the order in which they happened.
fn are_counted_together(reports: &[Report]) -> bool {
    let mut numbers: Vec<u64> = reports.iter().filter_map(|report| report.number).collect();
    numbers.sort_unstable();
    !numbers.is_empty() && numbers.windows(2).all(|pair| pair[0] < pair[1])
}

/// Groups the messages. Returns the position of each report's group, and the groups.
fn group_messages(reports: &[Report], handled: &[Handled]) -> (Vec<u32>, Vec<MessageGroup>) {
    let digest = |from: ServerId, letter: &Letter| {
        let mut hasher = DefaultHasher::new();
        (from, letter).hash(&mut hasher);
        hasher.finish()
    };
    let mut messages: Vec<(u64, u32)> = Vec::with_capacity(reports.len());
    for (position, report) in reports.iter().enumerate() {
        let digest = match &report.told {
            Told::Send(letter) => digest(report.server, letter),
            Told::Handle { message, .. } => {
                let Handled { from, letter } = &handled[message.0 as usize];
                digest(*from, letter)
            }
            Told::Change | Told::Start => continue,
        };
        messages.push((digest, position as u32));
    }
    messages.sort_unstable();

    let mut group_ids = vec![NONE; reports.len()];
    let mut groups = Vec::new();
    for group in messages.chunk_by(|(one, _), (other, _)| one == other) {
        let mut alike = MessageGroup { to_send: 0, to_handle: 0, latest: NONE, was_sent: false };
        for (_, position) in group {
            group_ids[*position as usize] = groups.len() as u32;
            match reports[*position as usize].told {
                Told::Send(_) => alike.to_send += 1,
                _ => alike.to_handle += 1,
            }
        }
        groups.push(alike);
    }
    (group_ids, groups)
}

pub(crate) fn index(server: ServerId) -> usize {
    usize::from(server.number()) - 1
}

#[cfg(test)]
mod tests {
    use crate::transcript::check;

    #[test]
    fn servers_are_merged_by_time() {
        check(
            r#"{"server":1,"time":30,"currentTerm":1}
            {"server":2,"time":10,"currentTerm":2}
            {"server":1,"time":31,"currentTerm":3}
            {"server":2,"time":30.5,"currentTerm":4}"#,
            "0 S2 changes (t2)
            20 S1 changes (t1)
            20.5 S2 changes (t4)
            21 S1 changes (t3)",
        );
    }

    #[test]
    fn without_times_the_order_of_the_lines_counts() {
        check(
            r#"{"server":2,"currentTerm":1}
            {"server":1,"time":5,"currentTerm":2}
            {"server":2,"currentTerm":3}"#,
            "0 S2 changes (t1)
            1 S1 changes (t2)
            2 S2 changes (t3)",
        );
    }

    #[test]
    fn a_server_keeps_its_order_when_its_clock_goes_back() {
        check(
            r#"{"server":1,"time":10,"currentTerm":1}
            {"server":1,"time":2,"currentTerm":2}
            {"server":1,"time":11,"currentTerm":3}"#,
            "0 S1 changes (t1)
            0 S1 changes (t2)
            1 S1 changes (t3)",
        );
    }

    #[test]
    fn a_request_is_not_handled_before_its_sender_could_send_it() {
        check(
            r#"{"server":2,"time":10,"event":"RequestVote","args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true}}
            {"server":1,"time":12,"state":"candidate","currentTerm":1}
            {"server":1,"time":14,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true},"state":"leader"}"#,
            "0 S1 changes (Candidate, t1)
            0 S1 sends 1 to S2, arrives 0: t1 RequestVote i0 t0
            0 S2 handles 1 and agrees
            0 S2 sends 2 to S1, arrives 2: t1 Vote true
            2 S1 handles 2 (Leader)",
        );
    }

    #[test]
    fn a_reply_is_not_handled_before_the_request() {
        check(
            r#"{"server":1,"time":0,"state":"candidate","currentTerm":1}
            {"server":1,"time":5,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true}}
            {"server":3,"time":6,"event":"start"}
            {"server":2,"time":8,"event":"RequestVote","args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true}}"#,
            "0 S1 changes (Candidate, t1)
            0 S1 sends 1 to S2, arrives 8: t1 RequestVote i0 t0
            6 S3 starts
            8 S2 handles 1 and agrees
            8 S2 sends 2 to S1, arrives 8: t1 Vote true
            8 S1 handles 2",
        );
    }

    #[test]
    fn one_log_after_the_other_is_one_run() {
        check(
            r#"{"server":2,"event":"start","currentTerm":0}
            {"server":2,"event":"RequestVote","args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true}}
            {"server":2,"event":"AppendEntries","args":{"term":1,"leaderId":1,"entries":[1]},"reply":{"term":1,"success":true}}
            {"server":1,"event":"start","currentTerm":0}
            {"server":1,"state":"candidate","currentTerm":1}
            {"server":1,"event":"RequestVote","from":2,"args":{"term":1,"candidateId":1},"reply":{"term":1,"voteGranted":true},"state":"leader"}
            {"server":1,"log":[1]}
            {"server":1,"event":"AppendEntries","from":2,"args":{"term":1,"leaderId":1,"entries":[1]},"reply":{"term":1,"success":true}}"#,
            "0 S2 starts (t0)
            1 S1 starts (t0)
            2 S1 changes (Candidate, t1)
            2 S1 sends 1 to S2, arrives 3: t1 RequestVote i0 t0
            3 S2 handles 1 and agrees
            3 S2 sends 2 to S1, arrives 4: t1 Vote true
            4 S1 handles 2 (Leader)
            5 S1 changes ([1])
            5 S1 sends 3 to S2, arrives 6: t1 AppendEntries i0 t0 [1] i0
            6 S2 handles 3 and agrees
            6 S2 sends 4 to S1, arrives 7: t1 Appended true i1
            7 S1 handles 4",
        );
    }

    #[test]
    fn of_equal_messages_the_latest_arrives() {
        let send = |time| {
            format!(
                r#"{{"server":1,"time":{time},"event":"AppendEntries","to":2,"args":{{"term":1,"leaderId":1}}}}"#
            )
        };
        let handle = |time| {
            format!(
                r#"{{"server":2,"time":{time},"event":"AppendEntries","args":{{"term":1,"leaderId":1}}}}"#
            )
        };
        check(
            &[send(0), send(50), handle(51), handle(52), send(100), handle(101), handle(102)].join("\n"),
            "0 S1 sends 1 to S2, arrives 52: t1 AppendEntries i0 t0 0 i0
            50 S1 sends 2 to S2, arrives 51: t1 AppendEntries i0 t0 0 i0
            51 S2 handles 2
            52 S2 handles 1
            100 S1 sends 3 to S2, arrives 101: t1 AppendEntries i0 t0 0 i0
            100 S1 sends 4 to S2, arrives 102: t1 AppendEntries i0 t0 0 i0
            101 S2 handles 3
            102 S2 handles 4",
        );
    }

    #[test]
    fn a_doubled_reply_does_not_wait_for_another_request_if_all_events_are_counted() {
        let rpc =
            r#""event":"AppendEntries","args":{"term":1,"leaderId":1},"reply":{"term":1,"success":true}"#;
        check(
            &format!(
                r#"{{"server":2,"time":0,"number":1,{rpc}}}
                {{"server":1,"time":5,"number":2,"from":2,{rpc}}}
                {{"server":1,"time":6,"number":3,"from":2,{rpc}}}
                {{"server":1,"time":7,"number":4,"event":"start"}}
                {{"server":2,"time":50,"number":5,{rpc}}}"#
            ),
            "0 S1 sends 1 to S2, arrives 0: t1 AppendEntries i0 t0 0 i0
            0 S2 handles 1 and agrees
            0 S2 sends 2 to S1, arrives 5: t1 Appended true i0
            0 S2 sends 3 to S1, arrives 6: t1 Appended true i0
            5 S1 handles 2
            6 S1 handles 3
            7 S1 starts
            30 S1 sends 4 to S2, arrives 50: t1 AppendEntries i0 t0 0 i0
            50 S2 handles 4 and agrees
            50 S2 sends 5 to S1, lost: t1 Appended true i0",
        );
    }

    #[test]
    fn servers_that_wait_for_each_other_go_on() {
        // Each one handles the other's request before it sends its own.
        check(
            r#"{"server":1,"time":0,"event":"RequestVote","args":{"term":1,"candidateId":2}}
            {"server":1,"time":1,"event":"RequestVote","to":2,"args":{"term":1,"candidateId":1}}
            {"server":2,"time":2,"event":"RequestVote","args":{"term":1,"candidateId":1}}
            {"server":2,"time":3,"event":"RequestVote","to":1,"args":{"term":1,"candidateId":2}}"#,
            "0 S2 sends 1 to S1, arrives 0: t1 RequestVote i0 t0
            0 S1 handles 1
            1 S1 sends 2 to S2, arrives 2: t1 RequestVote i0 t0
            2 S2 handles 2
            3 S2 sends 3 to S1, lost: t1 RequestVote i0 t0",
        );
    }
}
