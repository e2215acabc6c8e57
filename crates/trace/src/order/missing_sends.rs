//! Works out when messages were sent whose sending isn't in the log.

use raft::{Duration, ServerId, Time};
use sim::{Report, Seen, Told};

use crate::events::rpc::{is_reply, is_request};
use crate::order::election_stage::ElectionStage;
use crate::order::merge::{Handled, NONE, index};

/// The maximum latency of a message whose sending isn't in the log.
const MAX_LATENCY: Duration = Duration::from_millis(20);

/// How many requests a server may have handled since the one that a reply belongs to.
const MAX_LOOKBACK: usize = 100;

/// A time, and the next position in the order.
type TimeAndPosition = (Time, u32);

/// What a server did, as far as it tells when it sent a message.
#[derive(Default)]
struct SenderHistory {
    periods: Vec<StagePeriod>,
    /// Requests that it handled, but the log doesn't have its reply.
    unanswered: Vec<(u32, TimeAndPosition)>,
}

/// The time in which a server could send the same kinds of messages.
struct StagePeriod {
    stage: ElectionStage,
    since: Time,
    /// Its last report.
    until: TimeAndPosition,
}

/// Adds a report for each message that was handled, but isn't sent in the log. Returns the new order.
pub(crate) fn add_sends(
    reports: &mut Vec<Report>,
    handled: Vec<Handled>,
    order: Vec<u32>,
    partners: &mut Vec<u32>,
) -> Vec<u32> {
    let mut histories: Vec<SenderHistory> = Vec::new();
    histories.resize_with(usize::from(ServerId::MAX), SenderHistory::default);
    let mut sends: Vec<(TimeAndPosition, u32)> = Vec::new();
    for (next, position) in (1..).zip(&order) {
        let position = *position as usize;
        let Report { at, line, server, ref told, ref after, .. } = reports[position];
        histories[index(server)].add(after, (at, next));
        let &Told::Handle { message, .. } = told else { continue };
        let Handled { from, letter } = &handled[message.0 as usize];

        let has_reply = reports.get(position + 1).is_some_and(|report| report.line == line);
        if is_request(&letter.says) && !has_reply {
            histories[index(server)].unanswered.push((position as u32, (at, next)));
        }
        if partners[position] == NONE {
            let history = &mut histories[index(*from)];
            let answers = |request: u32| match reports[request as usize].told {
                Told::Handle { message, .. } => {
                    let request = &handled[message.0 as usize];
                    request.from == server && is_reply(letter, &request.letter)
                }
                _ => false,
            };
            let sending = match history.take_request(answers) {
                Some((_, moment)) => moment,
                None => history.sending(ElectionStage::of_sender(letter).1, at),
            };
            sends.push((sending, position as u32));
        }
    }
    sends.sort_unstable();

    reports.reserve_exact(sends.len());
    partners.reserve_exact(sends.len());
    let mut all = Vec::with_capacity(order.len() + sends.len());
    let mut sends = sends.into_iter().peekable();
    for (next, position) in (0..).zip(order) {
        let now = (reports[position as usize].at, next);
        while let Some(((at, _), handling)) = sends.next_if(|(moment, _)| *moment <= now) {
            let Report { line, ref told, .. } = reports[handling as usize];
            let Told::Handle { message, .. } = told else { continue };
            let Handled { from, letter } = &handled[message.0 as usize];
            let (server, told) = (*from, Told::Send(letter.clone()));
            let sending = reports.len() as u32;
            all.push(sending);
            partners[handling as usize] = sending;
            partners.push(handling);
            reports.push(Report::new(at, line, server, told, Seen::default()));
        }
        all.push(position);
    }
    all
}

impl SenderHistory {
    fn add(&mut self, seen: &Seen, until: TimeAndPosition) {
        let before = self.periods.last().map(|period| period.stage);
        let stage = before.unwrap_or_default().after(seen);
        match self.periods.last_mut() {
            Some(period) if period.stage == stage => period.until = until,
            _ => self.periods.push(StagePeriod { stage, since: until.0, until }),
        }
    }

    /// The last request that a reply fits.
    fn take_request(&mut self, answers: impl Fn(u32) -> bool) -> Option<(u32, TimeAndPosition)> {
        let recent = self.unanswered.len().saturating_sub(MAX_LOOKBACK);
        let position = self.unanswered[recent..].iter().rposition(|(request, _)| answers(*request))?;
        Some(self.unanswered.remove(recent + position))
    }

    /// When it sent a message that was handled at this time: after its last report, and shortly before.
    fn sending(&self, last: ElectionStage, handled: Time) -> TimeAndPosition {
        // A late message was sent before the server went on.
        let later = self.periods.partition_point(|period| period.stage <= last);
        let latest = self.periods.get(later).map_or(handled, |period| period.since);
        let (earliest, next) = self.periods[..later].last().map_or((Time::ZERO, 0), |period| period.until);
        (earliest.max(latest - MAX_LATENCY), next)
    }
}

#[cfg(test)]
mod tests {
    use crate::transcript::check;

    #[test]
    fn a_message_was_sent_at_most_20_ms_before_it_was_handled() {
        check(
            r#"{"server":1,"time":0,"state":"leader","currentTerm":1}
            {"server":2,"time":50,"event":"AppendEntries","args":{"term":1,"leaderId":1}}"#,
            "0 S1 changes (Leader, t1)
            30 S1 sends 1 to S2, arrives 50: t1 AppendEntries i0 t0 0 i0
            50 S2 handles 1",
        );
    }

    #[test]
    fn a_message_was_sent_after_the_last_event_of_the_sender() {
        check(
            r#"{"server":1,"time":0,"state":"leader","currentTerm":1}
            {"server":1,"time":45,"log":[1]}
            {"server":3,"time":45,"log":[]}
            {"server":2,"time":50,"event":"AppendEntries","args":{"term":1,"leaderId":1}}"#,
            "0 S1 changes (Leader, t1)
            45 S1 changes ([1])
            45 S1 sends 1 to S2, arrives 50: t1 AppendEntries i0 t0 0 i0
            45 S3 changes ([])
            50 S2 handles 1",
        );
    }

    #[test]
    fn a_late_message_was_sent_while_the_sender_was_in_its_term() {
        check(
            r#"{"server":1,"time":0,"state":"candidate","currentTerm":1}
            {"server":1,"time":30,"state":"follower","currentTerm":4}
            {"server":2,"time":50,"event":"RequestVote","args":{"term":1,"candidateId":1}}"#,
            "0 S1 changes (Candidate, t1)
            10 S1 sends 1 to S2, arrives 50: t1 RequestVote i0 t0
            30 S1 changes (Follower, t4)
            50 S2 handles 1",
        );
    }

    #[test]
    fn a_server_requests_votes_before_it_wins() {
        check(
            r#"{"server":1,"time":0,"state":"candidate","currentTerm":1}
            {"server":1,"time":3,"state":"leader","currentTerm":1}
            {"server":2,"time":5,"event":"RequestVote","args":{"term":1,"candidateId":1}}"#,
            "0 S1 changes (Candidate, t1)
            0 S1 sends 1 to S2, arrives 5: t1 RequestVote i0 t0
            3 S1 changes (Leader, t1)
            5 S2 handles 1",
        );
    }

    #[test]
    fn an_unreported_reply_follows_the_request_that_it_fits() {
        check(
            r#"{"server":2,"time":0,"event":"AppendEntries","args":{"term":1,"leaderId":1,"entries":1}}
            {"server":2,"time":5,"event":"AppendEntries","args":{"term":1,"leaderId":1,"entries":2}}
            {"server":1,"time":9,"event":"AppendEntries","from":2,"args":{"term":1,"leaderId":1,"entries":1},"reply":{"term":1,"success":false}}"#,
            "0 S1 sends 1 to S2, arrives 0: t1 AppendEntries i0 t0 1 i0
            0 S1 sends 2 to S2, arrives 5: t1 AppendEntries i0 t0 2 i0
            0 S2 handles 1
            0 S2 sends 3 to S1, arrives 9: t1 Appended false i1
            5 S2 handles 2
            9 S1 handles 3",
        );
    }

    #[test]
    fn a_reply_that_the_caller_never_reports_is_lost() {
        check(
            r#"{"server":2,"time":0,"event":"AppendEntries","args":{"term":1,"leaderId":1},"reply":{"term":1,"success":true}}"#,
            "0 S1 sends 1 to S2, arrives 0: t1 AppendEntries i0 t0 0 i0
            0 S2 handles 1 and agrees
            0 S2 sends 2 to S1, lost: t1 Appended true i0",
        );
    }
}
